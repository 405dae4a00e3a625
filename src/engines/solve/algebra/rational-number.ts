/*
 * Exact fractions of big integers, for the coefficients and values of the formulas of `solve`. `../work-limit.ts`
 * defines the work units.
 */
import { chargeWork } from '../work-limit.js';

/** An exact fraction in lowest terms, with a positive denominator. */
export interface Rational {
  readonly numerator: bigint;
  readonly denominator: bigint;
}

const LONG = 2n ** 512n;

/** The work units of one operation on a non-negative integer of this length. */
export const arithmeticCost = (value: bigint): number => (value < LONG ? 1 : value.toString(16).length / 128);

export const greatestCommonDivisor = (a: bigint, b: bigint): bigint => {
  let x = a < 0n ? -a : a;
  let y = b < 0n ? -b : b;
  const cost = arithmeticCost(y);
  while (y !== 0n) {
    chargeWork(cost);
    [x, y] = [y, x % y];
  }
  return x;
};

/** @param denominator above 0 */
export function rational(numerator: bigint, denominator = 1n): Rational {
  const common = greatestCommonDivisor(numerator, denominator);
  return { numerator: numerator / common, denominator: denominator / common };
}

export const sum = (a: Rational, b: Rational): Rational =>
  rational(a.numerator * b.denominator + b.numerator * a.denominator, a.denominator * b.denominator);

/** Converts a number by its decimal representation, so that 0.2 is exactly 1/5. */
export function toRational(value: number): Rational {
  const [digits = '0', exponent = '0'] = String(value).split('e');
  const [whole = '0', fraction = ''] = digits.split('.');
  const shift = Number(exponent) - fraction.length;
  const numerator = BigInt(whole + fraction);
  return shift < 0 ? rational(numerator, 10n ** BigInt(-shift)) : rational(numerator * 10n ** BigInt(shift));
}

/** Formats a fraction, as in '3' or '-1/2'. */
export const formatRational = ({ numerator, denominator }: Rational): string =>
  denominator === 1n ? String(numerator) : `${numerator}/${denominator}`;

/** The precision of the quotient. It exceeds a float's, so that rounding is correct except at exact ties. */
const BITS = 80;

/** Returns the nearest float, even if the numerator or denominator would overflow one. */
export function toNumber({ numerator, denominator }: Rational): number {
  const size = (one: bigint) => one.toString(16).replace('-', '').length * 4;
  const shift = BITS + size(denominator) - size(numerator);
  const quotient =
    shift >= 0 ? (numerator << BigInt(shift)) / denominator : numerator / (denominator << BigInt(-shift));
  // 2 ** -shift may be too small for a float although the product is not, so it is multiplied in two steps.
  const half = Math.trunc(shift / 2);
  return Number(quotient) * 2 ** -half * 2 ** -(shift - half);
}
