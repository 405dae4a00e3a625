import { evaluate, type Polynomial } from '../algebra/polynomial.js';
import type { Rational } from '../algebra/rational-number.js';
import type { Chain } from './build-chain.js';

/**
 * Whether runs may never end where the unknowns have these values: a protocol that resends until it is acknowledged
 * ends at every loss rate but 1.
 */
export function mayNotTerminate({ edges }: Chain, values: readonly Rational[]): boolean {
  // Strictly between 0 and 1, every transition is possible; and a chain that can always reach an end does end.
  if (values.every(({ numerator, denominator }) => numerator !== 0n && numerator !== denominator))
    return false;
  const known = new Map<Polynomial, boolean>();
  const isPossible = (chance: Polynomial): boolean => {
    const possible = known.get(chance) ?? evaluate(chance, values).numerator !== 0n;
    known.set(chance, possible);
    return possible;
  };
  const reached = new Set([0]);
  const before = new Map<number, number[]>();
  for (const one of reached) {
    for (const { to, chance } of edges[one] ?? []) {
      if (!isPossible(chance)) continue;
      const those = before.get(to) ?? [];
      before.set(to, those);
      those.push(one);
      if (to >= 0) reached.add(to);
    }
  }
  const ending = new Set([...before.keys()].filter((to) => to < 0));
  for (const one of ending) for (const earlier of before.get(one) ?? []) ending.add(earlier);
  return [...reached].some((one) => !ending.has(one));
}
