/** Finds the student's cells on which a cell depends, according to the grader's dependency graph. */
import { Script } from 'node:vm';
import type { FileCell } from '../../jupyter/parse-ipynb.js';
import { assumeEffects, type Statement } from '../../syntax/statement-effects.js';
import { compileCell } from '../runner/compile-cell.node.js';
import { DependencyGraph } from '../runner/dependency-graph.js';
import { type CodeFingerprints, fingerprint, normalizeSource } from '../text/fingerprint.node.js';

/** The analysis runs in the process that holds the results, so its memory and time are limited. */
const MAX_CHARACTERS = 500_000;
const MAX_STEPS = 5_000_000;
/** Only for the parser, which counts no steps, and takes exponential time on some nested expressions. */
const TIMEOUT_MS = 20_000;

const RUN = new Script('run()');

export interface UsedCode {
  /** Lists the student's earlier cells on which a cell depends. If the notebook exceeds a limit, that is all of them. */
  readonly listUsed: (cell: FileCell) => readonly FileCell[];
  readonly fingerprintUsed: (cell: FileCell) => CodeFingerprints;
}

/**
 * Traces the dependencies of the student's code cells, and of the cells with checks.
 *
 * @param own the student's code cells
 */
export function traceUsedCode(
  cells: readonly FileCell[],
  own: ReadonlySet<FileCell>,
  checks: readonly FileCell[],
  timeout = TIMEOUT_MS,
): UsedCode {
  const hashes = new Map([...own].map((cell) => [cell, fingerprint([normalizeSource(cell.source)])]));
  const above = new Map<FileCell, string>();
  let chain = '';
  for (const cell of cells) {
    above.set(cell, chain);
    if (own.has(cell)) chain = fingerprint([chain, hashes.get(cell)]);
  }
  const found = own.size === 0 ? new Map<FileCell, FileCell[]>() : findUsed(cells, own, checks, timeout);
  const listUsed = (cell: FileCell): FileCell[] =>
    found ? (found.get(cell) ?? []) : cells.slice(0, cells.indexOf(cell)).filter((one) => own.has(one));
  function fingerprintUsed(cell: FileCell): CodeFingerprints {
    const all = above.get(cell) ?? '';
    return { used: found ? fingerprint(listUsed(cell).map((one) => hashes.get(one))) : all, above: all };
  }
  return { listUsed, fingerprintUsed };
}

/** A cell with a syntax error never runs, but a marker gives points for what it was meant to do. */
function listStatements(source: string): readonly Statement[] {
  const { statements, failure } = compileCell(source);
  return failure ? [assumeEffects(source)] : statements;
}

/** Returns undefined if the notebook exceeds a limit. */
function findUsed(
  cells: readonly FileCell[],
  own: ReadonlySet<FileCell>,
  checks: readonly FileCell[],
  timeout: number,
): Map<FileCell, FileCell[]> | undefined {
  const sources = cells.map(({ isCode, source, id }) => (isCode && id !== 'quorumlab-checks' ? source : ''));
  if (sources.reduce((sum, { length }) => sum + length, 0) > MAX_CHARACTERS) return undefined;
  function run(): Map<FileCell, FileCell[]> {
    const graph = new DependencyGraph(sources.map(listStatements), MAX_STEPS);
    const trace = (at: number): FileCell[] => {
      // An import says nothing about an answer, and often stands in the cell of another one.
      const indexes = [...graph.findDependencies(graph.cells[at] ?? [], at)].flatMap(({ kind, cell }) =>
        kind === 'import' || cell === at ? [] : cell,
      );
      const used = [...new Set(indexes)].sort((a, b) => a - b).map((i) => cells[i] as FileCell);
      return used.filter((cell) => own.has(cell));
    };
    return new Map(
      cells.flatMap((cell, i) => (own.has(cell) || checks.includes(cell) ? [[cell, trace(i)]] : [])),
    );
  }
  try {
    return RUN.runInNewContext({ run }, { timeout });
  } catch {
    // It has run out of steps, time or stack.
    return undefined;
  }
}
