import { check } from '../notebook/check-assignments.js';
import type { DisplayableFeedback } from '../notebook/display-feedback.js';

export type Check = (...given: readonly unknown[]) => DisplayableFeedback;

const checks = check as unknown as { readonly [name: string]: Check | undefined };
export const findCheck = (name: string): Check | undefined =>
  Object.hasOwn(checks, name) ? checks[name] : undefined;

export interface Assignment {
  /** The assignment's number, such as `4.1`. */
  readonly assignment: string;
  /** The maximum number of points. */
  readonly of: number;
}

/** Finds calls such as `check.bothAttack(mine)` or `check.survives('covering', mine)` in a cell's source. */
export function findAssignments(cell: string): Assignment[] {
  return [...cell.matchAll(/\bcheck\s*\.\s*(\w+)\s*\(\s*(?:'([^']*)'|"([^"]*)")?/g)].flatMap(
    ([, name = '', ...literals]) => {
      // A check reports its assignment even when it is called without an answer.
      const feedback = findCheck(name)?.(...literals.filter((word) => word !== undefined));
      return feedback === undefined ? [] : [{ assignment: feedback.assignment, of: feedback.of }];
    },
  );
}
