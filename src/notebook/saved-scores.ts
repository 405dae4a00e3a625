import { listNames, type Numbered, upgradeId } from '../assignments/editions/editions.js';
import { listCheckedIds } from '../assignments/editions/read-assignments.js';
import { type FileCell, toRecord } from '../jupyter/parse-ipynb.js';
import { type Fields, isRecord } from '../util/arguments/argument-checks.js';
import { VERDICT_TYPE } from './display-feedback.js';

/** The result of a check, as a cell's saved output shows it. */
export interface SavedScore extends Numbered {
  readonly isRight: boolean;
  readonly points: number;
  readonly of: number;
}

/** How notebooks from before verdicts were stored as data show a score. */
const PRINTED_SCORE = /(✓ right )?\(assignment (\S+), ([\d.]+) of ([\d.]+) points?\)/g;

/** Reads the results in a cell's outputs. Those of earlier releases have a number, but no id. */
export function readSavedScores({ source, outputs = [], printed }: FileCell): SavedScore[] {
  const stored = outputs.map(({ data }) => toRecord(data)[VERDICT_TYPE]).filter(isRecord);
  const shown = Array.from(
    printed.matchAll(PRINTED_SCORE),
    ([, right, assignment, points, of]): Fields => ({ assignment, verdict: right && 'right', points, of }),
  );
  return (stored.length > 0 ? stored : shown).flatMap(({ id, assignment, verdict, points, of }) => {
    if (typeof assignment !== 'string') return [];
    const called = listCheckedIds(source).find((one) => listNames(one).includes(assignment));
    return {
      id: typeof id === 'string' ? id : (called ?? upgradeId(assignment)),
      assignment,
      isRight: verdict === 'right',
      points: Number(points),
      of: Number(of),
    };
  });
}
