import {
  geometricSeries,
  lowestTerms,
  plus,
  type RationalFunction,
  times,
  ZERO_FUNCTION,
} from '../algebra/rational-function.js';
import { chargeWork } from '../work-limit.js';

/**
 * How often each state of a cycle is visited, from how often the cycle is entered there: the v with v = b + vT, where T
 * are the transition probabilities within the cycle. States are eliminated one after the other: the paths through each
 * become direct transitions. Then they are put back, the last one first.
 *
 * Source: J. Kemeny and J. Snell, "Finite Markov chains" (1960), chapter 3, for what is solved; elimination is Gauss's.
 *
 * @param entered b, by state
 * @param ways T: from each state to others of the cycle, by number
 */
export function* solveComponent(
  entered: ReadonlyMap<number, RationalFunction>,
  ways: ReadonlyMap<number, ReadonlyMap<number, RationalFunction>>,
): Generator<undefined, Map<number, RationalFunction>, undefined> {
  const inflow = new Map(entered);
  const to = new Map(Array.from(ways, ([one, others]) => [one, new Map(others)]));
  const from = new Map(Array.from(to.keys(), (one) => [one, new Set<number>()]));
  for (const [one, others] of to) for (const other of others.keys()) from.get(other)?.add(one);
  const waysInto = (one: number) => [...(from.get(one) as Set<number>)].filter((other) => other !== one);
  const waysOut = (one: number) =>
    [...(to.get(one) as Map<number, RationalFunction>)].filter(([other]) => other !== one);
  const takenOut: { one: number; again: RationalFunction | null; into: [number, RationalFunction][] }[] = [];

  while (to.size > 0) {
    chargeWork(to.size / 2);
    const one = leastBy(to, (some, out) => (from.get(some) as Set<number>).size * out.size);
    const loop = to.get(one)?.get(one);
    const again = loop === undefined ? null : geometricSeries(loop);
    const into = waysInto(one).map((before): [number, RationalFunction] => [
      before,
      to.get(before)?.get(one) as RationalFunction,
    ]);
    for (const [after, way] of waysOut(one)) {
      const past = again === null ? way : lowestTerms(times(again, way));
      const put = (sum: RationalFunction | undefined, often: RationalFunction) =>
        lowestTerms(plus(sum ?? ZERO_FUNCTION, times(often, past)));
      inflow.set(after, put(inflow.get(after), inflow.get(one) ?? ZERO_FUNCTION));
      for (const [before, often] of into) {
        to.get(before)?.set(after, put(to.get(before)?.get(after), often));
        from.get(after)?.add(before);
      }
      from.get(after)?.delete(one);
    }
    for (const [before] of into) to.get(before)?.delete(one);
    to.delete(one);
    from.delete(one);
    takenOut.push({ one, again, into });
    yield;
  }

  const visits = new Map<number, RationalFunction>();
  for (const { one, again, into } of takenOut.reverse()) {
    const came = into.reduce(
      (sum, [before, often]) => plus(sum, times(visits.get(before) as RationalFunction, often)),
      inflow.get(one) ?? ZERO_FUNCTION,
    );
    visits.set(one, lowestTerms(again === null ? came : times(again, came)));
    yield;
  }
  return visits;
}

/** The first key for which the measure is least. */
function leastBy<Value>(
  some: ReadonlyMap<number, Value>,
  measure: (one: number, value: Value) => number,
): number {
  let [least, size] = [-1, Infinity];
  for (const [one, value] of some) {
    const measured = measure(one, value);
    if (measured < size) [least, size] = [one, measured];
  }
  return least;
}
