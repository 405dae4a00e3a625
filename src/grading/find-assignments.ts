import { check } from '../notebook/check-assignments.js';
import type { DisplayableFeedback } from '../notebook/display-feedback.js';

export type Check = (...given: readonly unknown[]) => DisplayableFeedback;

const checks = check as unknown as { readonly [name: string]: Check | undefined };
export const findCheck = (name: string): Check | undefined =>
  Object.hasOwn(checks, name) ? checks[name] : undefined;

/** An assignment that a cell hands in. */
export interface Assignment {
  /** Such as `4.1`. */
  readonly assignment: string;
  /** How many points there are. */
  readonly of: number;
}

/** What a cell hands in, as it stands there: `check.bothAttack(mine)`, `check.survives('covering', mine)`. */
export function findAssignments(cell: string): Assignment[] {
  return [...cell.matchAll(/\bcheck\s*\.\s*(\w+)\s*\(\s*(?:'([^']*)'|"([^"]*)")?/g)].flatMap(
    ([, name = '', ...words]) => {
      // The check says which one it is, even of nothing.
      const feedback = findCheck(name)?.(...words.filter((word) => word !== undefined));
      return feedback === undefined ? [] : [{ assignment: feedback.assignment, of: feedback.of }];
    },
  );
}
