/*
 * Polynomials whose coefficients are remainders modulo a prime. The prime is below 2^26, so that a product of two remainders
 * is exact in a float. Here an array holds the coefficients of a polynomial in one unknown, ascending; the last is not 0,
 * and zero has none.
 */

import { chargeWork } from '../work-limit.js';

export const inverse = (a: number, prime: number): number => power(a, prime - 2, prime);

function power(base: number, exponent: number, prime: number): number {
  let result = 1;
  for (let square = base, left = exponent; left > 0; left = Math.floor(left / 2)) {
    if (left % 2 === 1) result = (result * square) % prime;
    square = (square * square) % prime;
  }
  return result;
}

/** Divides; afterwards `a` is the remainder. */
function divided(a: number[], b: readonly number[], prime: number): number[] {
  const by = inverse(b.at(-1) as number, prime);
  const quotient = new Array<number>(Math.max(a.length - b.length + 1, 0)).fill(0);
  chargeWork(8 + (quotient.length * b.length) / 4);
  while (a.length >= b.length) {
    const often = ((a.at(-1) as number) * by) % prime;
    const shift = a.length - b.length;
    quotient[shift] = often;
    for (const [i, one] of b.entries()) {
      a[i + shift] = ((a[i + shift] as number) + (prime - often) * one) % prime;
    }
    trim(a);
  }
  return quotient;
}

/** The quotient of a division without a remainder. */
export const divideExactly = (a: readonly number[], b: readonly number[], prime: number): number[] =>
  divided([...a], b, prime);

/** The greatest common divisor, by Euclid's algorithm; its last coefficient is 1. */
export function univariateGcd(a: readonly number[], b: readonly number[], prime: number): number[] {
  let [longer, shorter] = a.length >= b.length ? [[...a], [...b]] : [[...b], [...a]];
  while (shorter.length > 0) {
    divided(longer, shorter, prime);
    [longer, shorter] = [shorter, longer];
  }
  const by = longer.length === 0 ? 0 : inverse(longer.at(-1) as number, prime);
  return longer.map((one) => (one * by) % prime);
}

export function product(a: readonly number[], b: readonly number[], prime: number): number[] {
  if (a.length === 0 || b.length === 0) return [];
  const all = new Array<number>(a.length + b.length - 1).fill(0);
  for (const [i, x] of a.entries()) {
    for (const [j, y] of b.entries()) all[i + j] = ((all[i + j] as number) + x * y) % prime;
  }
  return all;
}

export const valueAt = (a: readonly number[], at: number, prime: number): number =>
  a.reduceRight((all, one) => (all * at + one) % prime, 0);

/**
 * The polynomial of the lowest degree that has these values at these points: by Newton's divided differences, whose divisors
 * are the same whatever the values.
 */
export function createInterpolator(
  points: readonly number[],
  prime: number,
): (values: readonly number[]) => number[] {
  const apart = points.map((point, i) =>
    points.slice(0, i).map((other) => inverse((point - other + prime) % prime, prime)),
  );
  return (values) => {
    chargeWork(points.length ** 2 / 4);
    const differences = [...values];
    for (let step = 1; step < points.length; step++) {
      for (let i = points.length - 1; i >= step; i--) {
        const above = ((differences[i] as number) - (differences[i - 1] as number) + prime) % prime;
        differences[i] = (above * (apart[i]?.[i - step] as number)) % prime;
      }
    }
    // Horner's scheme, from the last difference to the first.
    const all = new Array<number>(points.length).fill(0);
    for (let i = points.length - 1; i >= 0; i--) {
      const less = prime - (points[i] as number);
      for (let j = points.length - 1; j > 0; j--) {
        all[j] = ((all[j - 1] as number) + (all[j] as number) * less) % prime;
      }
      all[0] = ((all[0] as number) * less + (differences[i] as number)) % prime;
    }
    return trim(all);
  };
}

function trim(a: number[]): number[] {
  while (a.length > 0 && a.at(-1) === 0) a.pop();
  return a;
}
