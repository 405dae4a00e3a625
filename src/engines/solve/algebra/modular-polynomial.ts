/*
 * Dense univariate polynomials modulo a prime below 2^26, so that a product of two residues is exact in a float.
 * Coefficients are in ascending order without trailing zeros, so the zero polynomial is the empty array.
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

/** Returns the quotient and leaves the remainder in `a`. */
function divideInPlace(a: number[], b: readonly number[], prime: number): number[] {
  const by = inverse(b.at(-1) as number, prime);
  const quotient = new Array<number>(Math.max(a.length - b.length + 1, 0)).fill(0);
  chargeWork(8 + (quotient.length * b.length) / 4);
  while (a.length >= b.length) {
    const factor = ((a.at(-1) as number) * by) % prime;
    const shift = a.length - b.length;
    quotient[shift] = factor;
    for (const [i, coefficient] of b.entries()) {
      a[i + shift] = ((a[i + shift] as number) + (prime - factor) * coefficient) % prime;
    }
    trim(a);
  }
  return quotient;
}

export const divideExactly = (a: readonly number[], b: readonly number[], prime: number): number[] =>
  divideInPlace([...a], b, prime);

/** Returns the monic greatest common divisor, by Euclid's algorithm. */
export function univariateGcd(a: readonly number[], b: readonly number[], prime: number): number[] {
  let [longer, shorter] = a.length >= b.length ? [[...a], [...b]] : [[...b], [...a]];
  while (shorter.length > 0) {
    divideInPlace(longer, shorter, prime);
    [longer, shorter] = [shorter, longer];
  }
  const by = longer.length === 0 ? 0 : inverse(longer.at(-1) as number, prime);
  return longer.map((coefficient) => (coefficient * by) % prime);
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
  a.reduceRight((all, coefficient) => (all * at + coefficient) % prime, 0);

/**
 * Returns a function that interpolates values at `points` by Newton's divided differences. The inverses depend only on
 * the points, so they are computed once.
 */
export function createInterpolator(
  points: readonly number[],
  prime: number,
): (values: readonly number[]) => number[] {
  const inverses = points.map((point, i) =>
    points.slice(0, i).map((other) => inverse((point - other + prime) % prime, prime)),
  );
  return (values) => {
    chargeWork(points.length ** 2 / 4);
    const differences = [...values];
    for (let step = 1; step < points.length; step++) {
      for (let i = points.length - 1; i >= step; i--) {
        const above = ((differences[i] as number) - (differences[i - 1] as number) + prime) % prime;
        differences[i] = (above * (inverses[i]?.[i - step] as number)) % prime;
      }
    }
    // Horner's scheme, from the last difference to the first.
    const all = new Array<number>(points.length).fill(0);
    for (let i = points.length - 1; i >= 0; i--) {
      const negatedPoint = prime - (points[i] as number);
      for (let j = points.length - 1; j > 0; j--) {
        all[j] = ((all[j - 1] as number) + (all[j] as number) * negatedPoint) % prime;
      }
      all[0] = ((all[0] as number) * negatedPoint + (differences[i] as number)) % prime;
    }
    return trim(all);
  };
}

function trim(a: number[]): number[] {
  while (a.length > 0 && a.at(-1) === 0) a.pop();
  return a;
}
