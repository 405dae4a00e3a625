/*
 * A heuristic that explains why a search of `explore` or `solve` does not terminate. The usual cause is an unbounded
 * number in a node's state, such as a term or a log length. It shows as a value that keeps reaching new maxima, up to
 * the most recently found states.
 */

import type { Local } from '../../model/step/local-step.js';
import type { Value } from '../../model/values/value.js';

/** A value counts as growing once it has reached this many successive maxima, and more than a count of the nodes can. */
const MIN_MAXIMA = 4;

/**
 * Describes a number or list length in the nodes' states that keeps growing. Returns null if there is none.
 *
 * @param locals each node's local states, in order of discovery
 */
export function describeGrowth(locals: readonly (readonly Local[])[]): string | null {
  const least = Math.max(MIN_MAXIMA, locals.length + 2);
  const growing = locals.flatMap((states, node) =>
    [...listMaxima(states)].flatMap(([what, maxima]) => {
      const last = maxima.at(-1) as Maximum;
      const isGrowing = maxima.length >= least && last.at >= states.length / 2;
      return isGrowing ? [{ node, what, maxima }] : [];
    }),
  );
  // A bounded number stops rising, so the longest series is the likeliest cause.
  const [first] = growing.sort((a, b) => b.maxima.length - a.maxima.length);
  if (first === undefined) return null;
  const values = first.maxima.slice(0, MIN_MAXIMA).map(({ value }) => value);
  return `${first.what} of node ${first.node} keeps growing: ${values.join(', ')}, …`;
}

interface Maximum {
  readonly value: number;
  /** The index of the first state with this value. */
  readonly at: number;
}

/** Lists the successive maxima of each number in the states, by its path. */
function listMaxima(states: readonly Local[]): ReadonlyMap<string, readonly Maximum[]> {
  const maxima = new Map<string, Maximum[]>();
  for (const [at, { state }] of states.entries()) {
    for (const [what, value] of listNumbers(state, '')) {
      const known = maxima.get(what);
      if (known === undefined) maxima.set(what, [{ value, at }]);
      else if (value > (known.at(-1) as Maximum).value) known.push({ value, at });
    }
  }
  return maxima;
}

/** Yields the numbers and list lengths in a state, with their paths. List elements are skipped. */
function* listNumbers(value: Value, name: string): Generator<readonly [string, number]> {
  if (typeof value === 'number') yield [name, value];
  else if (Array.isArray(value)) yield [`the length of ${name}`, value.length];
  else if (typeof value === 'object' && value !== null) {
    for (const [key, part] of Object.entries(value)) yield* listNumbers(part, name ? `${name}.${key}` : key);
  }
}
