/*
 * The arithmetic in which `solve` computes probabilities. The *unknowns* are the variables, such as the loss rate, and
 * are numbered from 0. In this folder, a `term` is a monomial's exponents as the digits of one number in base 2^16.
 *
 * For example, with the unknowns x and y, xy² is the term 1 + 2 · 65536 = 131073. So (3 − xy²) / 2 has the `terms`
 * {0 → 3, 131073 → −1} and the `denominator` 2.
 *
 * A library could replace this folder only if it had both correct factoring and exact real roots, which nerdamer-prime 1.5,
 * compute-engine 0.140 and algebrite 1.4 do not.
 */
import { chargeWork } from '../work-limit.js';
import { arithmeticCost, greatestCommonDivisor, type Rational, rational } from './rational-number.js';

/**
 * An exact polynomial in up to three unknowns, with integer coefficients over a common denominator. The exponents of a
 * term are packed into one number, so multiplying terms adds these numbers.
 */
export interface Polynomial {
  /** The nonzero coefficients, by packed exponents. */
  readonly terms: ReadonlyMap<number, bigint>;
  /** Positive. */
  readonly denominator: bigint;
}

/** The exclusive upper bound on an exponent. */
const BASE = 2 ** 16;

export const MAX_UNKNOWNS = 3;
const UNKNOWNS = Array.from({ length: MAX_UNKNOWNS }, (_, unknown) => unknown);

/** The packed exponents of the monomial x, for the unknown x. */
export const unitTerm = (unknown: number): number => BASE ** unknown;

/** The exponent of an unknown in a term. */
export const exponent = (term: number, unknown: number): number =>
  Math.floor(term / unitTerm(unknown)) % BASE;

export const ZERO: Polynomial = { terms: new Map(), denominator: 1n };
export const ONE: Polynomial = { terms: new Map([[0, 1n]]), denominator: 1n };

export const constantPolynomial = ({ numerator, denominator }: Rational): Polynomial =>
  numerator === 0n ? ZERO : { terms: new Map([[0, numerator]]), denominator };

/** Whether a polynomial is a nonzero constant. */
export const isConstant = ({ terms }: Polynomial): boolean => terms.size === 1 && terms.has(0);

/** The polynomial x, for the unknown x. */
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
  const terms = new Map(rescale(a, common));
  for (const [term, coefficient] of rescale(b, common)) addTerm(terms, term, coefficient);
  return { terms, denominator: common };
}

/** Rescales the terms to the denominator `to`, a multiple of the polynomial's own. */
function rescale({ terms, denominator }: Polynomial, to: bigint): ReadonlyMap<number, bigint> {
  if (denominator === to) return terms;
  const by = to / denominator;
  return new Map(Array.from(terms, ([term, coefficient]) => [term, coefficient * by]));
}

function addTerm(terms: Map<number, bigint>, term: number, coefficient: bigint): void {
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
    for (const [left, x] of a.terms) addTerm(terms, left + right, y === 1n ? x : x * y);
  return { terms, denominator };
}

/** Cancels the factors that the denominator shares with all coefficients. */
export function cancelDenominator(polynomial: Polynomial): Polynomial {
  const { terms, denominator } = polynomial;
  let common = denominator;
  for (const coefficient of terms.values()) {
    if (common === 1n) break;
    common = greatestCommonDivisor(coefficient, common);
  }
  if (common === 1n) return polynomial;
  return {
    terms: new Map(Array.from(terms, ([term, coefficient]) => [term, coefficient / common])),
    denominator: denominator / common,
  };
}

export const negative = ({ terms, denominator }: Polynomial): Polynomial => ({
  terms: new Map(Array.from(terms, ([term, coefficient]) => [term, -coefficient])),
  denominator,
});

/** Returns 1 − `chance`. */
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

/** Returns the terms by ascending total degree. Ties put higher powers of the first unknown first. */
export const sortedTerms = ({ terms }: Polynomial): [number, bigint][] =>
  [...terms].sort(([a], [b]) => sumOfExponents(a) - sumOfExponents(b) || a - b);

/** Views a polynomial as univariate in `unknown` and returns its coefficients in ascending order. */
export function coefficientsIn(polynomial: Polynomial, unknown: number): Polynomial[] {
  const { terms, denominator } = polynomial;
  const byPower = Array.from({ length: degree(polynomial, unknown) + 1 }, () => new Map<number, bigint>());
  for (const [term, coefficient] of terms) {
    const power = exponent(term, unknown);
    byPower[power]?.set(term - power * unitTerm(unknown), coefficient);
  }
  return byPower.map((one) => ({ terms: one, denominator }));
}

/** Divides `a` by a nonzero `b` over the integers. Returns null if the division is not exact. */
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
    const factor = coefficient / by;
    quotient.set(highest - first, factor);
    for (const [term, one] of b.terms) addTerm(rest, term + highest - first, -factor * one);
  }
  return { terms: quotient, denominator: 1n };
}

/** Returns the leading term in lexicographic order, last unknown first. Multiplication preserves this order. */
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

/** Evaluates a polynomial exactly at `values`. */
export function evaluate({ terms, denominator }: Polynomial, values: readonly Rational[]): Rational {
  // Bring every term to a common denominator, so that the sum needs only integers.
  const highest = values.map((_, unknown) => degree({ terms, denominator }, unknown));
  const powers = values.map((value, unknown) => ({
    up: listPowers(value.numerator, highest[unknown] as number),
    down: listPowers(value.denominator, highest[unknown] as number),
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

function listPowers(base: bigint, highest: number): bigint[] {
  const powers = [1n];
  for (let power = 1; power <= highest; power++) powers.push((powers.at(-1) as bigint) * base);
  return powers;
}
