import { chargeWork } from '../work-limit.js';
import { arithmeticCost, greatestCommonDivisor, type Rational, rational } from './rational-number.js';

/**
 * An exact polynomial: whole coefficients over one common denominator. The unknowns have the numbers 0 to 2. All exponents of
 * a term are packed into one number, so two terms are multiplied by adding these numbers.
 */
export interface Polynomial {
  /** The coefficients, by packed exponents. None is 0. */
  readonly terms: ReadonlyMap<number, bigint>;
  /** Above 0. */
  readonly denominator: bigint;
}

/** An exponent is below this. */
const BASE = 2 ** 16;

/** How many unknowns a polynomial may have. */
export const MAX_UNKNOWNS = 3;
const UNKNOWNS = Array.from({ length: MAX_UNKNOWNS }, (_, unknown) => unknown);

/** The packed exponents of an unknown itself. */
export const unitTerm = (unknown: number): number => BASE ** unknown;

/** The exponent of an unknown in a term. */
export const exponent = (term: number, unknown: number): number =>
  Math.floor(term / unitTerm(unknown)) % BASE;

export const ZERO: Polynomial = { terms: new Map(), denominator: 1n };
export const ONE: Polynomial = { terms: new Map([[0, 1n]]), denominator: 1n };

export const constantPolynomial = ({ numerator, denominator }: Rational): Polynomial =>
  numerator === 0n ? ZERO : { terms: new Map([[0, numerator]]), denominator };

/** The polynomial that is an unknown itself. */
export const unknownPolynomial = (unknown = 0): Polynomial => ({
  terms: new Map([[unitTerm(unknown), 1n]]),
  denominator: 1n,
});

/** The work units of one pass over the terms. Long polynomials have long coefficients, which cost up to twice as much. */
const termsCost = ({ terms: { size } }: Polynomial): number => size * Math.min(2, 1 + size / 512);

export function add(a: Polynomial, b: Polynomial): Polynomial {
  if (a.terms.size === 0) return b;
  if (b.terms.size === 0) return a;
  const common =
    a.denominator === b.denominator
      ? a.denominator
      : (a.denominator / greatestCommonDivisor(a.denominator, b.denominator)) * b.denominator;
  chargeWork((termsCost(a) + termsCost(b)) * arithmeticCost(common));
  const terms = new Map(scaled(a, common));
  for (const [term, coefficient] of scaled(b, common)) plus(terms, term, coefficient);
  return { terms, denominator: common };
}

/** A polynomial's terms over another denominator, a multiple of its own. */
function scaled({ terms, denominator }: Polynomial, to: bigint): ReadonlyMap<number, bigint> {
  if (denominator === to) return terms;
  const by = to / denominator;
  return new Map(Array.from(terms, ([term, coefficient]) => [term, coefficient * by]));
}

function plus(terms: Map<number, bigint>, term: number, coefficient: bigint): void {
  const known = terms.get(term);
  const sum = known === undefined ? coefficient : known + coefficient;
  if (sum === 0n) terms.delete(term);
  else terms.set(term, sum);
}

export function multiply(a: Polynomial, b: Polynomial): Polynomial {
  if (a === ONE) return b;
  if (b === ONE) return a;
  const denominator = a.denominator * b.denominator;
  chargeWork(termsCost(a) * termsCost(b) * arithmeticCost(denominator));
  const terms = new Map<number, bigint>();
  for (const [right, y] of b.terms)
    for (const [left, x] of a.terms) plus(terms, left + right, y === 1n ? x : x * y);
  return { terms, denominator };
}

export const negative = ({ terms, denominator }: Polynomial): Polynomial => ({
  terms: new Map(Array.from(terms, ([term, coefficient]) => [term, -coefficient])),
  denominator,
});

/** The probability that something does not happen. */
export const complement = (chance: Polynomial): Polynomial => add(ONE, negative(chance));

export function derivative({ terms, denominator }: Polynomial, unknown = 0): Polynomial {
  const of = new Map<number, bigint>();
  for (const [term, coefficient] of terms) {
    const power = exponent(term, unknown);
    if (power > 0) of.set(term - unitTerm(unknown), coefficient * BigInt(power));
  }
  return { terms: of, denominator };
}

/** The highest exponent of an unknown; 0 for a constant, and for zero. */
export function degree({ terms }: Polynomial, unknown = 0): number {
  let highest = 0;
  for (const term of terms.keys()) highest = Math.max(highest, exponent(term, unknown));
  return highest;
}

/** The highest sum of the exponents of a term; 0 for zero. */
export const totalDegree = ({ terms }: Polynomial): number =>
  [...terms.keys()].reduce((highest, term) => Math.max(highest, sumOfExponents(term)), 0);

const sumOfExponents = (term: number): number =>
  UNKNOWNS.reduce((sum, unknown) => sum + exponent(term, unknown), 0);

/** The terms as one writes them: those with the lowest exponents first; of these, those with more of the first unknown. */
export const sortedTerms = ({ terms }: Polynomial): [number, bigint][] =>
  [...terms].sort(([a], [b]) => sumOfExponents(a) - sumOfExponents(b) || a - b);

/** The coefficients of the powers of one unknown, ascending: polynomials without that unknown. */
export function coefficientsIn(polynomial: Polynomial, unknown: number): Polynomial[] {
  const { terms, denominator } = polynomial;
  const apart = Array.from({ length: degree(polynomial, unknown) + 1 }, () => new Map<number, bigint>());
  for (const [term, coefficient] of terms) {
    const power = exponent(term, unknown);
    apart[power]?.set(term - power * unitTerm(unknown), coefficient);
  }
  return apart.map((one) => ({ terms: one, denominator }));
}

/**
 * Divides one polynomial with whole coefficients by another, which is not zero; null where the quotient has no whole
 * coefficients, or there is a remainder.
 */
export function divide(a: Polynomial, b: Polynomial): Polynomial | null {
  const first = highestTerm(b.terms);
  const by = b.terms.get(first) as bigint;
  const rest = new Map(a.terms);
  const quotient = new Map<number, bigint>();
  while (rest.size > 0) {
    chargeWork(b.terms.size + rest.size / 16);
    const highest = highestTerm(rest);
    const coefficient = rest.get(highest) as bigint;
    const fits = UNKNOWNS.every((unknown) => exponent(highest, unknown) >= exponent(first, unknown));
    if (!fits || coefficient % by !== 0n) return null;
    const often = coefficient / by;
    quotient.set(highest - first, often);
    for (const [term, one] of b.terms) plus(rest, term + highest - first, -often * one);
  }
  return { terms: quotient, denominator: 1n };
}

/** By the exponent of the last unknown, then of the one before it: the same order after a multiplication. */
export function highestTerm(terms: ReadonlyMap<number, unknown>): number {
  let highest = 0;
  for (const term of terms.keys()) highest = Math.max(highest, term);
  return highest;
}

/** The coefficients of a polynomial in one unknown, ascending from the constant. */
export function coefficients(polynomial: Polynomial): Rational[] {
  const { terms, denominator } = polynomial;
  return Array.from({ length: degree(polynomial) + 1 }, (_, power) =>
    rational(terms.get(power) ?? 0n, denominator),
  );
}

/** The value where the unknowns have these values. */
export function evaluate({ terms, denominator }: Polynomial, values: readonly Rational[]): Rational {
  // Only whole numbers are needed: each term is extended to the common denominator.
  const highest = values.map((_, unknown) => degree({ terms, denominator }, unknown));
  const powers = values.map((value, unknown) => ({
    up: powersOf(value.numerator, highest[unknown] as number),
    down: powersOf(value.denominator, highest[unknown] as number),
  }));
  let sum = 0n;
  for (const [term, coefficient] of terms) {
    let product = coefficient;
    for (const [unknown, { up, down }] of powers.entries()) {
      const power = exponent(term, unknown);
      product *= (up[power] as bigint) * (down[(highest[unknown] as number) - power] as bigint);
    }
    sum += product;
  }
  const below = powers.reduce((all, { down }) => all * (down.at(-1) as bigint), denominator);
  return rational(sum, below);
}

function powersOf(base: bigint, highest: number): bigint[] {
  const powers = [1n];
  for (let power = 1; power <= highest; power++) powers.push((powers.at(-1) as bigint) * base);
  return powers;
}
