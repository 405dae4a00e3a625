/*
 * Explains why a history is not linearizable, for the public `conflictIn` and for the timeline figure. It runs the
 * checker of `linearize.ts` again and again on copies of the history in which only some operations keep their times and
 * answers, until it has a set of which none can be spared.
 */
import type { SequentialObject } from '../../model/sequential-object.js';
import type { TimedCall } from './history.js';
import { decideHistory, findLinearization, type LinearizeOptions } from './linearize.js';
import { findKeyed } from './per-key.js';
import { SearchLimitError } from './search-budget.js';

/**
 * Finds a minimal set of operations that make a history non-linearizable: no single machine could have given their
 * answers at their times, whatever the other operations did. Among several such sets, it returns one that completes
 * earliest. With `perKey`, it leaves out the keys on which a search exceeds a limit, if the others have a conflict.
 *
 * Each operation outside the set may take effect at any time or never, with any answer. A read of 5 is therefore not a
 * conflict by itself if any operation writes 5, whether earlier or later.
 *
 * @param history the operations, as for `linearize`
 * @param object the sequential specification
 * @returns entries of `history` in call order, or an empty array if it is linearizable
 * @throws ArgumentError as `linearize` does, including when a search exceeds `limits.steps`
 * @example
 * const register: SequentialObject<number, number | 'read'> = {
 *   name: 'register',
 *   first: 0,
 *   apply: (value, operation) => (operation === 'read' ? [value, value] : [operation, 'written']),
 * };
 * const write = { node: 0, operation: 5, answer: 'written', called: 0, answered: 4 };
 * const early = { node: 1, operation: 'read' as const, answer: 0, called: 1, answered: 2 };
 * const late = { node: 1, operation: 'read' as const, answer: 0, called: 6, answered: 8 };
 * conflictIn([write, early, late], register).map(({ called }) => called)   // [0, 6]: 5 was written by 4 ms
 * conflictIn([write, early], register)                                     // []
 */
export function conflictIn<Timed extends TimedCall<unknown>>(
  history: readonly Timed[],
  // biome-ignore lint/suspicious/noExplicitAny: the operations of a recorded history are untyped
  object: SequentialObject<any, any>,
  options: LinearizeOptions = {},
): Timed[] {
  return findConflict('conflictIn', history, object, options);
}

/** Implements `conflictIn`. `what` names the calling function in errors. */
export function findConflict<Timed extends TimedCall<unknown>>(
  what: string,
  history: readonly Timed[],
  // biome-ignore lint/suspicious/noExplicitAny: as above
  object: SequentialObject<any, any>,
  options: LinearizeOptions,
): Timed[] {
  const decided = decideHistory(what, history, object, options);
  if (decided.order !== null) return [];
  const isPossible = (some: readonly Timed[]) =>
    findLinearization(what, some, decided.object, options) !== null;
  const keyOf = findKeyed(decided.object)?.keyOf;
  for (let rest = history; ; ) {
    try {
      return narrowConflict(rest, isPossible);
    } catch (error) {
      if (!(error instanceof SearchLimitError) || keyOf === undefined) throw error;
      rest = rest.filter(({ operation }) => !error.keys.includes(keyOf(operation)));
      if (isPossible(rest)) throw error;
    }
  }
}

/** Returns a minimal conflict of a history that is not linearizable. */
function narrowConflict<Timed extends TimedCall<unknown>>(
  history: readonly Timed[],
  isPossible: (history: readonly Timed[]) => boolean,
): Timed[] {
  const nobody = history.reduce((most, { node }) => Math.max(most, node), 0) + 1;
  const conflicts = (some: readonly Timed[]) =>
    !isPossible(history.map((call) => (some.includes(call) ? call : relax(call, nobody))));
  // The last operation of the shortest conflicting prefix is needed. Find it by binary search, then repeat on the
  // operations before it.
  const end = ({ answered }: Timed) => answered ?? Number.MAX_VALUE;
  let rest = [...history].sort((a, b) => end(a) - end(b));
  const needed: Timed[] = [];
  while (!conflicts(needed)) {
    let low = 0;
    let high = rest.length;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (conflicts([...needed, ...rest.slice(0, middle)])) high = middle;
      else low = middle;
    }
    needed.push(rest[high - 1] as Timed);
    rest = rest.slice(0, high - 1);
  }
  return needed.sort((a, b) => a.called - b.called);
}

/**
 * Lets an operation take effect at any time or never. Removing it instead would make a read of its value look wrong.
 * It moves to a node without other calls, so that it need not follow an answer at time 0.
 */
const relax = <Timed extends TimedCall<unknown>>(call: Timed, node: number): Timed => ({
  ...call,
  node,
  answer: null,
  called: 0,
  answered: null,
});
