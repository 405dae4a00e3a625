/*
 * The second stage of `solve-chain.ts`: computes how often a run is expected to visit each state of the chain
 * (`build-chain.ts`). A run takes an edge as often as it visits its source, times the edge's probability. It enters a
 * final state at most once, so the sum over the edges into one is the probability of ending, or being *absorbed*,
 * there.
 *
 * For example, let the initial state return to itself with probability p, and otherwise lead to a final state. It is
 * visited 1 + p + p² + … = 1 / (1 − p) times, so the final state has the probability (1 − p) / (1 − p) = 1.
 */
import { add, cancelDenominator, ONE, type Polynomial, ZERO } from '../algebra/polynomial.js';
import {
  geometricSeries,
  lowestTerms,
  plus,
  type RationalFunction,
  ratioOf,
  times,
  ZERO_FUNCTION,
} from '../algebra/rational-function.js';
import { chargeWork } from '../work-limit.js';
import type { Chain, Component } from './build-chain.js';

export interface Visits {
  /** The absorption probability of each final state. */
  readonly ends: readonly RationalFunction[];
  /** The expected number of times that each step is taken. */
  readonly steps: ReadonlyMap<number, RationalFunction>;
}

/**
 * Computes the expected visits to each state, one component at a time, and from them the absorption probabilities.
 *
 * @param components in topological order; none may be closed
 * @param counting whether to compute `steps`
 */
export function* computeVisits(
  { edges, ends }: Chain,
  components: readonly Component[],
  counting: boolean,
): Generator<undefined, Visits, undefined> {
  const visits: (RationalFunction | undefined)[] = [ratioOf(ONE)];
  const absorption = ends.map(() => ZERO_FUNCTION);
  const steps = new Map<number, RationalFunction>();
  for (const component of components) {
    const inside = new Set(component.isCycle ? component.states : []);
    if (component.isCycle) {
      const entered = new Map(
        component.states.map((state) => [state, lowestTerms(visits[state] ?? ZERO_FUNCTION)]),
      );
      const transitions = new Map(
        component.states.map((state) => [state, sumTransitionsWithin(inside, edges[state] ?? [])]),
      );
      // QuickJS, which runs the library in the grader's sandbox, cannot compile a `yield` in the head of a loop.
      const solved = yield* solveComponent(entered, transitions);
      for (const [state, expected] of solved) visits[state] = expected;
    }
    for (const state of component.states) {
      for (const { to, chance, step } of edges[state] ?? []) {
        const expected = times(visits[state] as RationalFunction, ratioOf(chance));
        if (counting && step !== null) steps.set(step, plus(steps.get(step) ?? ZERO_FUNCTION, expected));
        if (to < 0) absorption[~to] = plus(absorption[~to] as RationalFunction, expected);
        else if (!inside.has(to)) visits[to] = plus(visits[to] ?? ZERO_FUNCTION, expected);
      }
      // Free the memory: the value may be large and is not needed again.
      delete visits[state];
    }
    yield;
  }
  return { ends: absorption, steps };
}

/** Returns the probabilities of the `edges` that stay inside a component, by target. */
function sumTransitionsWithin(
  inside: ReadonlySet<number>,
  edges: Chain['edges'][number],
): Map<number, RationalFunction> {
  const chances = new Map<number, Polynomial>();
  for (const { to, chance } of edges) {
    if (inside.has(to)) chances.set(to, add(chances.get(to) ?? ZERO, chance));
  }
  return new Map(Array.from(chances, ([to, chance]) => [to, ratioOf(chance)]));
}

/** The work units for updating one entry of the matrix, apart from the arithmetic. */
const ENTRY_COST = 40;

/**
 * Solves v = b + vT for the expected visits v to the states of one strongly connected component. Gaussian elimination
 * removes one state at a time, replacing the paths through it by direct transitions. The pivots are the states with the
 * least fill-in. Back substitution then gives the visits.
 *
 * Source: J. Kemeny and J. Snell, "Finite Markov chains" (1960), chapter 3.
 *
 * @param entered b: the expected entries into the component at each state
 * @param transitions T: the transition probabilities within the component
 */
function* solveComponent(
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

  const fillIn = (state: number) => (from.get(state)?.size as number) * (to.get(state)?.size as number);
  for (const state of choosePivots(to, fillIn)) {
    chargeWork(ENTRY_COST * fillIn(state));
    const loop = to.get(state)?.get(state);
    const loopFactor = loop === undefined ? null : geometricSeries(loop);
    const into = predecessors(state).map((before): [number, RationalFunction] => [
      before,
      to.get(before)?.get(state) as RationalFunction,
    ]);
    for (const [after, probability] of successors(state)) {
      const onward = loopFactor === null ? probability : simplify(times(loopFactor, probability));
      const accumulate = (sum: RationalFunction | undefined, weight: RationalFunction) =>
        simplify(plus(sum ?? ZERO_FUNCTION, times(weight, onward)));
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
    visits.set(state, simplify(loopFactor === null ? arrivals : times(loopFactor, arrivals)));
    yield;
  }
  return visits;
}

/** `lowestTerms` leaves a polynomial as it is, but products of unreduced fractions would grow with every elimination. */
const simplify = (ratio: RationalFunction): RationalFunction =>
  ratio.denominator === ONE ? ratioOf(cancelDenominator(ratio.numerator)) : lowestTerms(ratio);

/**
 * Yields the states in `remaining`, which the caller removes. Each pass takes all whose cost is at most the least cost at
 * its start, so the long deterministic paths of a synchronous round go in one pass.
 */
function* choosePivots(
  remaining: ReadonlyMap<number, unknown>,
  costOf: (state: number) => number,
): Generator<number> {
  while (remaining.size > 0) {
    chargeWork(remaining.size);
    let least = Infinity;
    for (const state of remaining.keys()) least = Math.min(least, costOf(state));
    for (const state of remaining.keys()) if (costOf(state) <= least) yield state;
  }
}
