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
 * Solves v = b + vT for the expected visits v to the states of one strongly connected component. Gaussian elimination
 * removes one state at a time, replacing the paths through it by direct transitions. The pivot is the state with the
 * least fill-in. Back substitution then gives the visits.
 *
 * Source: J. Kemeny and J. Snell, "Finite Markov chains" (1960), chapter 3.
 *
 * @param entered b: the expected entries into the component at each state
 * @param transitions T: the transition probabilities within the component
 */
export function* solveComponent(
  entered: ReadonlyMap<number, RationalFunction>,
  transitions: ReadonlyMap<number, ReadonlyMap<number, RationalFunction>>,
): Generator<undefined, Map<number, RationalFunction>, undefined> {
  const inflow = new Map(entered);
  const to = new Map(Array.from(transitions, ([state, others]) => [state, new Map(others)]));
  const from = new Map(Array.from(to.keys(), (state) => [state, new Set<number>()]));
  for (const [state, others] of to) for (const other of others.keys()) from.get(other)?.add(state);
  const predecessors = (state: number) =>
    [...(from.get(state) as Set<number>)].filter((other) => other !== state);
  const successors = (state: number) =>
    [...(to.get(state) as Map<number, RationalFunction>)].filter(([other]) => other !== state);
  const eliminated: {
    state: number;
    loopFactor: RationalFunction | null;
    into: [number, RationalFunction][];
  }[] = [];

  while (to.size > 0) {
    chargeWork(to.size / 2);
    const state = argMin(to, (key, out) => (from.get(key) as Set<number>).size * out.size);
    const loop = to.get(state)?.get(state);
    const loopFactor = loop === undefined ? null : geometricSeries(loop);
    const into = predecessors(state).map((before): [number, RationalFunction] => [
      before,
      to.get(before)?.get(state) as RationalFunction,
    ]);
    for (const [after, probability] of successors(state)) {
      const onward = loopFactor === null ? probability : lowestTerms(times(loopFactor, probability));
      const accumulate = (sum: RationalFunction | undefined, weight: RationalFunction) =>
        lowestTerms(plus(sum ?? ZERO_FUNCTION, times(weight, onward)));
      inflow.set(after, accumulate(inflow.get(after), inflow.get(state) ?? ZERO_FUNCTION));
      for (const [before, weight] of into) {
        to.get(before)?.set(after, accumulate(to.get(before)?.get(after), weight));
        from.get(after)?.add(before);
      }
      from.get(after)?.delete(state);
    }
    for (const [before] of into) to.get(before)?.delete(state);
    to.delete(state);
    from.delete(state);
    eliminated.push({ state, loopFactor, into });
    yield;
  }

  const visits = new Map<number, RationalFunction>();
  for (const { state, loopFactor, into } of eliminated.reverse()) {
    const arrivals = into.reduce(
      (sum, [before, weight]) => plus(sum, times(visits.get(before) as RationalFunction, weight)),
      inflow.get(state) ?? ZERO_FUNCTION,
    );
    visits.set(state, lowestTerms(loopFactor === null ? arrivals : times(loopFactor, arrivals)));
    yield;
  }
  return visits;
}

/** Returns the first key with the smallest measure. */
function argMin<Value>(
  map: ReadonlyMap<number, Value>,
  measure: (state: number, value: Value) => number,
): number {
  let [least, size] = [-1, Infinity];
  for (const [state, value] of map) {
    const measured = measure(state, value);
    if (measured < size) [least, size] = [state, measured];
  }
  return least;
}
