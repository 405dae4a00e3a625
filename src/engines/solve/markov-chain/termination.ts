import { evaluate, type Polynomial } from '../algebra/polynomial.js';
import type { Rational } from '../algebra/rational-number.js';
import type { Chain } from './build-chain.js';

/**
 * Whether a run may never terminate at these values of the unknowns. For example, a protocol that resends until it is
 * acknowledged terminates at every loss rate except 1.
 */
export function mayNotTerminate({ edges }: Chain, values: readonly Rational[]): boolean {
  // Strictly between 0 and 1 every transition is possible, and the chain is known to be absorbing.
  if (values.every(({ numerator, denominator }) => numerator !== 0n && numerator !== denominator))
    return false;
  const cache = new Map<Polynomial, boolean>();
  const isPossible = (chance: Polynomial): boolean => {
    const possible = cache.get(chance) ?? evaluate(chance, values).numerator !== 0n;
    cache.set(chance, possible);
    return possible;
  };
  const reached = new Set([0]);
  const predecessors = new Map<number, number[]>();
  for (const state of reached) {
    for (const { to, chance } of edges[state] ?? []) {
      if (!isPossible(chance)) continue;
      const sources = predecessors.get(to) ?? [];
      predecessors.set(to, sources);
      sources.push(state);
      if (to >= 0) reached.add(to);
    }
  }
  const terminating = new Set([...predecessors.keys()].filter((to) => to < 0));
  for (const state of terminating)
    for (const earlier of predecessors.get(state) ?? []) terminating.add(earlier);
  return [...reached].some((state) => !terminating.has(state));
}
