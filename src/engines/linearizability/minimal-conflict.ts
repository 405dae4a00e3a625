import type { SequentialObject } from '../../model/sequential-object.js';
import type { TimedCall } from './history.js';
import { findLinearization, type LinearizeOptions } from './linearize.js';

/**
 * The operations of a history that contradict one another: no single machine could have given their answers at their
 * times, whatever the other operations did. Each of them is needed for that. Where there are other such sets, this is one
 * that was complete as early as any.
 *
 * That the others may have done anything means: each may have taken effect at any time, or not at all, and have got any
 * answer. So a read of 5 is no conflict by itself where somebody wrote 5, early or late.
 *
 * @param history as `linearize` takes it
 * @param object what a single machine would do
 * @returns the history's own entries, in the order of their calls; none where the history is linearizable
 * @throws ArgumentError as `linearize` does, also where a search takes more than `mostSteps`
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
  // biome-ignore lint/suspicious/noExplicitAny: a history out of a run knows its operations as plain data only
  object: SequentialObject<any, any>,
  options: LinearizeOptions = {},
): Timed[] {
  return findConflict('conflictIn', history, object, options);
}

/** The same, for another function to call: errors name it as `what`. */
export function findConflict<Timed extends TimedCall<unknown>>(
  what: string,
  history: readonly Timed[],
  // biome-ignore lint/suspicious/noExplicitAny: as above
  object: SequentialObject<any, any>,
  options: LinearizeOptions,
): Timed[] {
  const isPossible = (some: readonly Timed[]) => findLinearization(what, some, object, options) !== null;
  if (isPossible(history)) return [];
  const contradict = (some: readonly Timed[]) =>
    !isPossible(history.map((call) => (some.includes(call) ? call : freed(call))));
  // The shortest beginning of the history that contradicts itself needs its last operation. Of what is before that one, the
  // shortest beginning that contradicts itself together with it needs its last one, too; and so on.
  const end = ({ answered }: Timed) => answered ?? Number.MAX_VALUE;
  let rest = [...history].sort((a, b) => end(a) - end(b));
  const needed: Timed[] = [];
  while (!contradict(needed)) {
    let [few, enough] = [0, rest.length];
    while (enough - few > 1) {
      const half = (few + enough) >> 1;
      if (contradict([...needed, ...rest.slice(0, half)])) enough = half;
      else few = half;
    }
    needed.push(rest[enough - 1] as Timed);
    rest = rest.slice(0, enough - 1);
  }
  return needed.sort((a, b) => a.called - b.called);
}

/**
 * The same operation, free to take effect at any time or not at all. Left out altogether it would be missed: a read of what
 * it wrote would look wrong.
 */
const freed = <Timed extends TimedCall<unknown>>(call: Timed): Timed => ({
  ...call,
  answer: null,
  called: 0,
  answered: null,
});
