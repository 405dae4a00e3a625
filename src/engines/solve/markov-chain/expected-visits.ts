import { add, ONE, type Polynomial, ZERO } from '../algebra/polynomial.js';
import {
  lowestTerms,
  plus,
  type RationalFunction,
  ratioOf,
  times,
  ZERO_FUNCTION,
} from '../algebra/rational-function.js';
import type { Chain } from './build-chain.js';
import type { Component } from './components.js';
import { solveComponent } from './gaussian-elimination.js';

/** What a chain leads to, by number. */
export interface Visits {
  /** How likely each end is. */
  readonly ends: readonly RationalFunction[];
  /** How often each step is taken in a run, on average. */
  readonly steps: ReadonlyMap<number, RationalFunction>;
}

/**
 * Works out how often a run visits each state of a chain on average, part by part from the beginning to the ends, and
 * so how likely the ends are.
 *
 * @param parts in order; none closed
 * @param counting whether to add up how often each step is taken
 */
export function* computeVisits(
  { edges, ends }: Chain,
  parts: readonly Component[],
  counting: boolean,
): Generator<undefined, Visits, undefined> {
  const visits: (RationalFunction | undefined)[] = [ratioOf(ONE)];
  const ending = ends.map(() => ZERO_FUNCTION);
  const steps = new Map<number, RationalFunction>();
  for (const part of parts) {
    const inside = new Set(part.isCycle ? part.states : []);
    if (part.isCycle) {
      const entered = new Map(part.states.map((one) => [one, lowestTerms(visits[one] ?? ZERO_FUNCTION)]));
      const ways = new Map(part.states.map((one) => [one, waysWithin(inside, edges[one] ?? [])]));
      for (const [one, often] of yield* solveComponent(entered, ways)) visits[one] = often;
    }
    for (const one of part.states) {
      for (const { to, chance, step } of edges[one] ?? []) {
        const often = times(visits[one] as RationalFunction, ratioOf(chance));
        if (counting && step !== null) steps.set(step, plus(steps.get(step) ?? ZERO_FUNCTION, often));
        if (to < 0) ending[~to] = plus(ending[~to] as RationalFunction, often);
        else if (!inside.has(to)) visits[to] = plus(visits[to] ?? ZERO_FUNCTION, often);
      }
      // It is not needed again, and may be large.
      delete visits[one];
    }
    yield;
  }
  return { ends: ending, steps };
}

/** The probabilities of the transitions from one state of a cycle to the others. */
function waysWithin(
  inside: ReadonlySet<number>,
  edges: Chain['edges'][number],
): Map<number, RationalFunction> {
  const chances = new Map<number, Polynomial>();
  for (const { to, chance } of edges) {
    if (inside.has(to)) chances.set(to, add(chances.get(to) ?? ZERO, chance));
  }
  return new Map(Array.from(chances, ([to, chance]) => [to, ratioOf(chance)]));
}
