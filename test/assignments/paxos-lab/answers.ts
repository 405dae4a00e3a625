/* Answers to the Paxos lab, as the text of a cell. A mistake is a solution with a few edits. */
import { readFileSync } from 'node:fs';
import { applyEdits, type Edit, evaluateAfter } from '../shared/edit-cell.ts';

export const WARM_UPS = ['warmUpBasic', 'warmUpSafety', 'warmUpRecovery', 'warmUpLiveness'] as const;
export const STORE_STAGES = ['storeFailover', 'storePartitions', 'storeRecovery', 'storeCompaction'] as const;
export type Stage = (typeof WARM_UPS | typeof STORE_STAGES)[number];

export const PAXOS_SOLUTIONS = [
  'classic-paxos',
  'composed-paxos',
  'rotating-paxos',
  'timer-paxos',
  'learner-paxos',
] as const;
export const STORE_SOLUTIONS = ['multi-paxos-store', 'per-slot-store', 'elected-leader-store'] as const;

type LeaderSolution =
  | 'snapshot-store'
  | 'raft-store'
  | 'stable-leader-store'
  | 'viewstamped-store'
  | 'ticking-raft-store';

export type Solution = (typeof PAXOS_SOLUTIONS | typeof STORE_SOLUTIONS)[number] | LeaderSolution;
export type { Edit };

const readSource = (name: string): string =>
  readFileSync(new URL(`solutions/${name}.ts`, import.meta.url), 'utf8');

/** Returns a solution as one cell that declares `myPaxos` or `myStore`. */
export function buildCell(solution: Solution, edits: readonly Edit[] = []): string {
  const files = solution.endsWith('store') ? ['state-machine', solution] : [solution];
  const source = files.map(readSource).join('\n');
  const imported = [...source.matchAll(/^import \{([^}]*)\} from 'quorumlab'/gm)].flatMap(
    ([, names = '']) => names.match(/\w+/g) ?? [],
  );
  const cell = applyEdits(
    source.replace(/^import \{[^}]*\} .*\n|^import type .*\.js';\n|^export /gm, ''),
    edits,
  );
  return `import { ${[...new Set(imported)].join(', ')} } from 'quorumlab';\n${cell}`;
}

/** Runs such a cell, and returns its role. */
export function evaluateCell(cell: string, library: object): never {
  return evaluateAfter(cell, library, cell.includes('myStore') ? 'myStore' : 'myPaxos');
}

/** Returns the lab's notebook with its two stubs replaced, and without outputs. */
export function buildNotebook(
  paxos: string,
  store: string,
): { cells: { id: string; cell_type: string; source: string }[] } {
  const notebook = JSON.parse(
    readFileSync(new URL('../../../notebooks/lab-1-paxos.ipynb', import.meta.url), 'utf8'),
  );
  const answers: Record<string, string> = {
    'my-paxos': `import { check } from 'quorumlab';\n${paxos}`,
    'my-store': store,
  };
  for (const cell of notebook.cells) {
    cell.source = answers[cell.id] ?? [cell.source].flat().join('');
    if (cell.cell_type === 'code') cell.outputs = [];
  }
  return notebook;
}
