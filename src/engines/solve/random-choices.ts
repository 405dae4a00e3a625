import type { Network } from '../../model/network.js';
import type { LocalEffect } from '../simulate/step-cache.js';
import { add, complement, constantPolynomial, multiply, type Polynomial } from './algebra/polynomial.js';
import { rational } from './algebra/rational-number.js';
import type { Unknowns } from './unknowns.js';

/** One result of a random choice, with its probability as a polynomial in the unknowns. */
export interface Chance<What> {
  readonly chance: Polynomial;
  readonly what: What;
}

const dropImpossible = <What>(chances: Chance<What>[]): Chance<What>[] =>
  chances.filter(({ chance }) => chance.terms.size > 0);

/** The distribution of a toss over its faces. */
export function listTossChances(
  { name, sides, chance }: Extract<LocalEffect, { action: 'toss' }>,
  unknowns: Unknowns,
): Chance<number>[] {
  const one = unknowns.flip(name, chance);
  if (one !== undefined) return bernoulli(one);
  const each = constantPolynomial(rational(1n, BigInt(sides)));
  return Array.from({ length: sides }, (_, what) => ({ what, chance: each }));
}

/** The distribution that is 1 with probability `yes`, and otherwise 0. */
export const bernoulli = (yes: Polynomial): Chance<number>[] =>
  dropImpossible([
    { what: 0, chance: complement(yes) },
    { what: 1, chance: yes },
  ]);

/** The distribution of the number of copies of a message that arrive over a link. */
export function createArrivalChances(
  { loss }: Network,
  unknowns: Unknowns,
): (from: number, to: number) => Chance<number>[] {
  const twice = unknowns.duplication();
  const byRate = new Map<number, Chance<number>[]>();
  return (from, to) => {
    const rate = typeof loss === 'number' ? loss : (loss[from]?.[to] as number);
    const known = byRate.get(rate) ?? listCopyChances(unknowns.loss(rate), twice);
    byRate.set(rate, known);
    return known;
  };
}

/** Each copy is lost independently. */
function listCopyChances(lost: Polynomial, twice: Polynomial): Chance<number>[] {
  const arrives = complement(lost);
  const once = complement(twice);
  const two = (a: Polynomial, b: Polynomial) => multiply(twice, multiply(a, b));
  const one = two(lost, arrives);
  return dropImpossible([
    { what: 0, chance: add(multiply(once, lost), two(lost, lost)) },
    { what: 1, chance: add(multiply(once, arrives), add(one, one)) },
    { what: 2, chance: two(arrives, arrives) },
  ]);
}
