/*
 * Arithmetic on quotients of polynomials (`polynomial.ts`), the form of every result of `solve`. Reducing to lowest
 * terms needs a greatest common divisor (`polynomial-gcd.ts`), which is costly, so `plus` and `times` leave that to
 * their callers.
 */
import {
  add,
  degree,
  derivative,
  divide,
  evaluate,
  isConstant,
  MAX_UNKNOWNS,
  multiply,
  negative,
  ONE,
  type Polynomial,
  ZERO,
} from './polynomial.js';
import { polynomialGcd } from './polynomial-gcd.js';
import { type Rational, rational } from './rational-number.js';

/** A quotient of two polynomials, needed for runs of unbounded length and for conditional probabilities. */
export interface RationalFunction {
  readonly numerator: Polynomial;
  /** Not zero. */
  readonly denominator: Polynomial;
}

export const ZERO_FUNCTION: RationalFunction = { numerator: ZERO, denominator: ONE };
export const ratioOf = (numerator: Polynomial, denominator: Polynomial = ONE): RationalFunction => ({
  numerator,
  denominator,
});

/** Whether the denominator is constant. */
export const isPolynomial = ({ denominator }: RationalFunction): boolean => isConstant(denominator);

/**
 * Reduces to lowest terms: coprime polynomials with integer coefficients, where the denominator's lowest coefficient is
 * positive. A polynomial gets the denominator 1.
 */
export function lowestTerms(ratio: RationalFunction): RationalFunction {
  const { numerator, denominator } = ratio;
  if (numerator.terms.size === 0) return ZERO_FUNCTION;
  if (denominator === ONE) return ratio;
  const above = scaleTerms(numerator.terms, denominator.denominator);
  const below = scaleTerms(denominator.terms, numerator.denominator);
  const common = polynomialGcd(above, below, findLastUnknown(above, below));
  const top = divide(above, common) as Polynomial;
  const bottom = divide(below, common) as Polynomial;
  const lowest = bottom.terms.get(Math.min(...bottom.terms.keys())) as bigint;
  const [a, b] = lowest > 0n ? [top, bottom] : [negative(top), negative(bottom)];
  const number = b.terms.get(0);
  return b.terms.size === 1 && number !== undefined
    ? ratioOf({ terms: a.terms, denominator: number })
    : ratioOf(a, b);
}

const scaleTerms = (terms: Polynomial['terms'], by: bigint): Polynomial => ({
  terms: by === 1n ? terms : new Map(Array.from(terms, ([term, coefficient]) => [term, coefficient * by])),
  denominator: 1n,
});

/** The highest index of an unknown that occurs. */
function findLastUnknown(...polynomials: readonly Polynomial[]): number {
  for (let unknown = MAX_UNKNOWNS - 1; unknown > 0; unknown--) {
    if (polynomials.some((polynomial) => degree(polynomial, unknown) > 0)) return unknown;
  }
  return 0;
}

/** Returns the sum, not reduced to lowest terms. */
export function plus(a: RationalFunction, b: RationalFunction): RationalFunction {
  if (a.numerator.terms.size === 0) return b;
  if (b.numerator.terms.size === 0) return a;
  if (isSame(a.denominator, b.denominator)) return ratioOf(add(a.numerator, b.numerator), a.denominator);
  const below = a.denominator;
  const other = b.denominator;
  const common = polynomialGcd(below, other, findLastUnknown(below, other));
  const left = divide(other, common) as Polynomial;
  const right = divide(below, common) as Polynomial;
  return ratioOf(add(multiply(a.numerator, left), multiply(b.numerator, right)), multiply(below, left));
}

function isSame(a: Polynomial, b: Polynomial): boolean {
  if (a === b) return true;
  if (a.denominator !== b.denominator || a.terms.size !== b.terms.size) return false;
  for (const [term, coefficient] of a.terms) if (b.terms.get(term) !== coefficient) return false;
  return true;
}

/** Returns the product, not reduced to lowest terms. */
export const times = (a: RationalFunction, b: RationalFunction): RationalFunction =>
  ratioOf(multiply(a.numerator, b.numerator), multiply(a.denominator, b.denominator));

/** Returns a / b in lowest terms. `b` must not be zero. */
export const quotient = (a: RationalFunction, b: RationalFunction): RationalFunction =>
  lowestTerms(ratioOf(multiply(a.numerator, b.denominator), multiply(a.denominator, b.numerator)));

/** Returns 1 / (1 − a), the expected number of visits to a state whose self-loop has probability a. */
export const geometricSeries = ({ numerator, denominator }: RationalFunction): RationalFunction =>
  lowestTerms(ratioOf(denominator, add(denominator, negative(numerator))));

/** The derivative, by the quotient rule. */
export const differentiate = (
  { numerator, denominator }: RationalFunction,
  unknown: number,
): RationalFunction =>
  lowestTerms(
    ratioOf(
      add(
        multiply(derivative(numerator, unknown), denominator),
        negative(multiply(numerator, derivative(denominator, unknown))),
      ),
      multiply(denominator, denominator),
    ),
  );

/** Evaluates at `values`. Returns null at a pole. */
export function valueAt(
  { numerator, denominator }: RationalFunction,
  values: readonly Rational[],
): Rational | null {
  const above = evaluate(numerator, values);
  const below = evaluate(denominator, values);
  if (below.numerator === 0n) return null;
  const sign = below.numerator < 0n ? -1n : 1n;
  return rational(sign * above.numerator * below.denominator, sign * below.numerator * above.denominator);
}
