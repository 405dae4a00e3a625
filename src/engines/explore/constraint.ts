import { checkFunction, checkInteger } from '../../util/argument-checks.js';
import { buildEnd } from '../end-state.js';
import type { Behaviour } from '../state-space/local-transitions.js';
import { evaluatePredicate, type Predicate, type Property } from '../state-space/properties.js';
import { countCopies, type GlobalState } from '../state-space/successors.js';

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

/** Returns a function that tests whether a state satisfies the constraint. */
export function createConstraintCheck(
  constraint: Constraint | undefined,
  behaviour: Behaviour,
): (state: GlobalState) => boolean {
  if (constraint === undefined) return () => true;
  const { within, copies } = constraint;
  const isWithin = within ? cachePredicate(within, behaviour) : () => true;
  return (state) => [...countCopies(state).values()].every((count) => count <= copies) && isWithin(state);
}

/** Returns a function that evaluates a predicate once per combination of local states. */
export function cachePredicate(predicate: Predicate, behaviour: Behaviour): (state: GlobalState) => boolean {
  const { system } = behaviour;
  const cache = new Map<string, boolean>();
  return ({ locals }) => {
    const key = locals.join();
    const result =
      cache.get(key) ?? evaluatePredicate(predicate, buildEnd(system, behaviour.localStates(locals)), system);
    cache.set(key, result);
    return result;
  };
}
