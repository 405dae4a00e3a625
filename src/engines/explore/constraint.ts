/*
 * The options `within` and `limits.copies` of `explore`, which let it search a finite part of an unbounded protocol.
 * `explore.ts` validates them here. The main search and the search for liveness test them on their own forms of a
 * state, so the test in this file serves only `state-graph.ts`.
 */
import { checkFunction, checkInteger } from '../../util/arguments/argument-checks.js';
import type { Predicate, Property } from '../properties/properties.js';
import type { Behaviour } from '../state-space/local-transitions.js';
import { evaluateOnLocals } from '../state-space/local-transitions.js';
import { countCopies, type GlobalState } from '../state-space/successors.js';

/** Restricts which states a search expands. States outside it are still counted and checked. */
export interface Constraint {
  readonly within: Predicate | undefined;
  /** The maximum number of copies of one message in flight. */
  readonly copies: number;
}

/** Validates the options `within` and `limits.copies`. Returns undefined if neither is given. */
export function checkConstraint(within: unknown, copies: unknown): Constraint | undefined {
  if (within === undefined && copies === undefined) return undefined;
  if (within !== undefined) {
    checkFunction('within of explore', within, 'from the states of the nodes to true or false');
  }
  const holds = within as Property['holds'] | undefined;
  return {
    within: holds && { name: 'within', called: 'The constraint `within`', holds },
    copies: copies === undefined ? Number.POSITIVE_INFINITY : checkInteger('limits.copies', copies, 1),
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
function cachePredicate(predicate: Predicate, behaviour: Behaviour): (state: GlobalState) => boolean {
  const cache = new Map<string, boolean>();
  return ({ locals }) => {
    const key = locals.join();
    const result = cache.get(key) ?? evaluateOnLocals(predicate, behaviour, locals);
    cache.set(key, result);
    return result;
  };
}
