/* Answers to the Byzantine lab, as the text of a cell. A mistake is a solution with a few edits. */
import { readFileSync } from 'node:fs';
import { applyEdits, type Edit, evaluateAfter } from '../shared/edit-cell.ts';
import { RULE_CELLS } from './rule-designs.ts';

/** The argument of each check that takes a role. The warm-ups have the same checks as their retired versions. */
export const ARGUMENTS = {
  splitVote: 'myTraitor',
  oralOne: 'myGeneral(1)',
  oralMany: 'myGeneral',
  reliableBroadcast: 'myBroadcast',
};
const WARM_UPS: Record<string, string> = { warmUpOral: 'myGeneral', warmUpBroadcast: 'myBroadcast' };
export const SOLUTIONS = ['textbook', 'eager', 'frugal'] as const;

export type Stage = keyof typeof ARGUMENTS;
export type Solution = (typeof SOLUTIONS)[number];
export type { Edit };

/** Returns a solution as one cell that answers every stage. */
export function buildCell(solution: Solution, edits: readonly Edit[] = []): string {
  const source = readFileSync(new URL(`solutions/${solution}.ts`, import.meta.url), 'utf8');
  return applyEdits(source.replace(/^export /gm, ''), edits);
}

/** Runs such a cell, and returns its answer to a stage. */
export const evaluateCell = (cell: string, library: object, stage: Stage): never =>
  evaluateAfter(cell, library, ARGUMENTS[stage]);

/** Returns the cells that answer the stages with points, by check. */
export const buildAnswers = (solution: Solution): Record<string, string> => ({
  splitVote: `${buildCell(solution)}\ncheck.splitVote(myTraitor);`,
  ...RULE_CELLS,
});

/** Returns the lab's notebook with the solution in place of the stubs, and without outputs. */
export function buildNotebook(solution: Solution): object {
  const file = new URL('../../../notebooks/lab-2-byzantine.ipynb', import.meta.url);
  const notebook = JSON.parse(readFileSync(file, 'utf8'));
  for (const cell of notebook.cells) {
    if (cell.cell_type !== 'code') continue;
    cell.outputs = [];
    const stage = /^check\.(\w+)/m.exec([cell.source].flat().join(''))?.[1];
    if (stage === undefined) continue;
    cell.source = buildAnswers(solution)[stage] ?? `check.${stage}(${WARM_UPS[stage]});`;
  }
  return notebook;
}
