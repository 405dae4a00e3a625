import type { Local } from '../model/local-step.js';
import type { Value } from '../model/value.js';

/*
 * Why a search may not end: usually a number in a node's state, such as a term or the length of a log, grows without a bound.
 * That cannot be proved, but observed: among the local states of a node, in the order in which they were found, the number
 * sets a new maximum again and again, up to the last ones.
 */

/** A number with so many maxima, one after the other, counts as growing. */
const TIMES = 4;

/**
 * A number in the nodes' states, or the length of a list, that keeps growing, in words; null where there is none.
 *
 * @param locals for each node its local states, in the order in which they were found
 */
export function describeGrowth(locals: readonly (readonly Local[])[]): string | null {
  const growing = locals.flatMap((states, node) =>
    [...recordsIn(states)].flatMap(([what, records]) => {
      const last = records.at(-1) as Record;
      const goesOn = records.length >= TIMES && last.at >= states.length / 2;
      return goesOn ? [{ node, what, records }] : [];
    }),
  );
  // The number with the smallest steps is the likely cause; others grow with it.
  const slope = ({ records }: { readonly records: readonly Record[] }) =>
    ((records.at(-1) as Record).value - (records[0] as Record).value) / records.length;
  const [first] = growing.sort((a, b) => slope(a) - slope(b) || b.records.length - a.records.length);
  if (first === undefined) return null;
  const values = first.records.slice(0, TIMES).map(({ value }) => value);
  return `${first.what} of node ${first.node} keeps growing: ${values.join(', ')}, …`;
}

interface Record {
  readonly value: number;
  /** The index of the first state with this value. */
  readonly at: number;
}

/** For each number in the states, by its name, its maxima so far, one after the other. */
function recordsIn(states: readonly Local[]): ReadonlyMap<string, readonly Record[]> {
  const records = new Map<string, Record[]>();
  for (const [at, { state }] of states.entries()) {
    for (const [what, value] of numbersIn(state, '')) {
      const known = records.get(what);
      if (known === undefined) records.set(what, [{ value, at }]);
      else if (value > (known.at(-1) as Record).value) known.push({ value, at });
    }
  }
  return records;
}

/** The numbers in a state, and the lengths of its lists, with their names. Elements of lists are left out. */
function* numbersIn(value: Value, name: string): Generator<readonly [string, number]> {
  if (typeof value === 'number') yield [name, value];
  else if (Array.isArray(value)) yield [`the length of ${name}`, value.length];
  else if (typeof value === 'object' && value !== null) {
    for (const [key, part] of Object.entries(value)) yield* numbersIn(part, name ? `${name}.${key}` : key);
  }
}
