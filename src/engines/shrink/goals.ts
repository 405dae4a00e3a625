/*
 * Tells the shrinker (`shrink.ts`) which failure to preserve while it shortens a run: a state that violates or
 * satisfies a property, or an error. A *witness* is a run that shows it. Other searches also use `isUserError`, to tell
 * a mistake in the user's code from a bug in the library.
 */
import { ArgumentError, ProtocolError } from '../../util/arguments/errors.js';
import { evaluatePredicate, type Property } from '../properties/properties.js';
import type { Execution } from '../state-space/execution.js';

/** What a shorter run must still show. */
export interface Goal {
  /** Judges the state after a move: true ends the run as a witness, false rejects it, and null continues. */
  readonly check: (execution: Execution) => boolean | null;
  /** Judges a run that has made all its moves. It may continue the execution. Default: false. */
  readonly finish?: (execution: Execution) => boolean;
  /** Whether an error from a move or from `check` makes the run a witness. Default: false. */
  readonly isWanted?: (error: UserError) => boolean;
}

/** An error of a handler or a property. */
export type UserError = ProtocolError | ArgumentError;

export const isUserError = (error: unknown): error is UserError =>
  error instanceof ProtocolError || error instanceof ArgumentError;

/** Evaluates a property, once for each combination of local states. Shrinking revisits the same states many times. */
export function memoizeProperty(property: Property): (execution: Execution) => boolean {
  type Trie = Map<number, Trie | boolean>;
  const root: Trie = new Map();
  return (execution) => {
    const { locals, cache } = execution;
    let trie = root;
    for (const [node, { id }] of locals.entries()) {
      let next = trie.get(id);
      if (next === undefined) {
        const isLast = node === locals.length - 1;
        next = isLast ? evaluatePredicate(property, execution.end(), cache.system) : new Map();
        trie.set(id, next);
      }
      if (typeof next === 'boolean') return next;
      trie = next;
    }
    return false;
  };
}

/** The goal of a state that violates an `always` property or satisfies a `sometimes` property. */
export function createStateGoal(property: Property): Goal {
  const holds = memoizeProperty(property);
  const wanted = property.kind === 'sometimes';
  return { check: (execution) => holds(execution) === wanted || null };
}

/** The goal of raising the same error again, from the same handler or from one of the properties. */
export function createErrorGoal(error: UserError, properties: readonly Property[]): Goal {
  const checks = error instanceof ProtocolError ? [] : properties.map(memoizeProperty);
  return {
    check: (execution) => {
      for (const check of checks) check(execution);
      return null;
    },
    isWanted: (other) =>
      error instanceof ProtocolError
        ? other instanceof ProtocolError && other.handler === error.handler
        : other instanceof ArgumentError,
  };
}
