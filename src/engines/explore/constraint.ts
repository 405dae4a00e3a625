import { checkFunction, checkInteger } from '../../util/argument-checks.js';
import type { Predicate, Property } from '../state-space/properties.js';

/**
 * Which states a search expands. Those outside are counted, and properties are asked about them, but they are not expanded.
 */
export interface Constraint {
  /** What has to hold in a state, as a question with a name of its own in errors. */
  readonly within: Predicate | undefined;
  /** How many copies of one message may be in flight. */
  readonly copies: number;
}

/**
 * Checks the constraint that a user gave; undefined where there is none.
 *
 * @throws ArgumentError for what is no function, or no number from 1
 */
export function checkConstraint(within: unknown, copies: unknown): Constraint | undefined {
  if (within === undefined && copies === undefined) return undefined;
  if (within !== undefined) {
    checkFunction('within of explore', within, 'from the states of the nodes to true or false');
  }
  const holds = within as Property['holds'] | undefined;
  return {
    within: holds && { name: 'within', called: 'The constraint within', holds },
    copies: copies === undefined ? Number.POSITIVE_INFINITY : checkInteger('copies of limits', copies, 1),
  };
}
