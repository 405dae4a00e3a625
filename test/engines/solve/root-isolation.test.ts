import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  add,
  coefficients,
  constantPolynomial,
  evaluate,
  multiply,
  type Polynomial,
  unknownPolynomial,
  ZERO,
} from '../../../src/engines/solve/algebra/polynomial.js';
import {
  type Rational,
  rational,
  toNumber,
  toRational,
} from '../../../src/engines/solve/algebra/rational-number.js';
import { findRoots } from '../../../src/engines/solve/algebra/root-isolation.js';
import { requireCases } from '../../support/require-cases.js';

/** Builds a polynomial from ascending coefficients. Decimals are exact, so 0.5 is 1/2. */
const of = (...ascending: (number | bigint)[]): Polynomial =>
  ascending.reduceRight<Polynomial>(
    (all, one) =>
      add(
        multiply(all, unknownPolynomial()),
        constantPolynomial(typeof one === 'bigint' ? rational(one) : toRational(one)),
      ),
    ZERO,
  );
const product = (...factors: Polynomial[]): Polynomial => factors.reduce(multiply, of(1));
const roots = findRoots;
const values = (polynomial: Polynomial) => roots(polynomial).map(({ value }) => value);

const sign = (one: bigint): number => Number(one > 0n) - Number(one < 0n);
const less = (a: Rational, b: Rational): boolean => a.numerator * b.denominator < b.numerator * a.denominator;

describe('findRoots on polynomials with known roots', () => {
  test('returns the roots between 0 and 1 in ascending order', () => {
    expect(values(product(of(-1, 2), of(-1, 3), of(3, 4), of(-7, 2), of(-9, 10)))).toEqual([1 / 3, 0.5, 0.9]);
  });

  test('returns a root exactly if bisection hits it', () => {
    const [half] = roots(of(-1, 2));
    expect(half).toEqual({
      value: 0.5,
      between: [
        { numerator: 1n, denominator: 2n, value: 0.5 },
        { numerator: 1n, denominator: 2n, value: 0.5 },
      ],
      polynomial: ['1', '-2'],
    });
  });

  test('excludes 0 and 1, whatever their multiplicity', () => {
    const p = of(0, 1);
    const q = of(1, -1);
    expect(values(product(p, p, p, q))).toEqual([]);
    expect(values(product(p, q, q, q, of(-1, 4)))).toEqual([0.25]);
    expect(roots(product(p, q, q, of(-1, 4)))[0]?.polynomial).toEqual(['1', '-4']);
  });

  test('returns a multiple root only once', () => {
    const third = of(-1, 3);
    const half = of(-1, 2);
    expect(values(product(third, third))).toEqual([1 / 3]);
    expect(values(product(third, third, third, half, half))).toEqual([1 / 3, 0.5]);
    expect(roots(product(third, third, half))[0]?.polynomial).toEqual(['1', '-5', '6']);
  });

  test('returns an empty list if there is no root between 0 and 1', () => {
    expect(values(of(1, 0, 1))).toEqual([]);
    expect(values(of(7))).toEqual([]);
    expect(values(of(-2, 1))).toEqual([]);
  });

  test('matches the quadratic formula', () => {
    // 1 − 6p + 3p² = 3(1 − p)² − 2.
    expect(values(of(1, -6, 3))[0]).toBeCloseTo(1 - Math.sqrt(2 / 3), 15);
    // The golden ratio minus one.
    expect(values(of(-1, 1, 1))[0]).toBeCloseTo((Math.sqrt(5) - 1) / 2, 15);
  });

  test('matches the trigonometric roots of the cubics 8x³ − 6x ± 1', () => {
    const degrees = (angle: number) => Math.cos((angle * Math.PI) / 180);
    expect(values(of(-1, -6, 0, 8))).toHaveLength(1);
    expect(values(of(-1, -6, 0, 8))[0]).toBeCloseTo(degrees(20), 15);
    const [small, large] = values(of(1, -6, 0, 8));
    expect(small).toBeCloseTo(degrees(80), 15);
    expect(large).toBeCloseTo(degrees(40), 15);
  });

  test('finds all 20 roots of the ill-conditioned Wilkinson polynomial, scaled to 1/21 … 20/21', () => {
    const factors = Array.from({ length: 20 }, (_, i) => of(-(i + 1), 21));
    expect(values(product(...factors))).toEqual(factors.map((_, i) => (i + 1) / 21));
  });

  test('separates two roots that are 10⁻³⁰ apart', () => {
    const near = roots(product(of(-1, 2), of(-(10n ** 30n + 2n), 2n * 10n ** 30n)));
    expect(near.map(({ value }) => value)).toEqual([0.5, 0.5]);
    expect(less((near[0] as (typeof near)[0]).between[1], (near[1] as (typeof near)[0]).between[1])).toBe(
      true,
    );
  });

  test('finds a root as small as 10⁻³⁰', () => {
    expect(values(of(-1n, 10n ** 30n))).toEqual([1e-30]);
  });
});

describe('findRoots on random polynomials', () => {
  const fractions = fc
    .tuple(fc.integer({ min: -20, max: 60 }), fc.integer({ min: 1, max: 40 }))
    .map(([a, b]) => ({ a, b }));
  const powers = fc.integer({ min: 1, max: 3 });
  /** Without real roots: (x − c)² + d, d > 0. */
  const hills = fc.array(fc.tuple(fc.integer({ min: -3, max: 3 }), fc.integer({ min: 1, max: 5 })), {
    maxLength: 3,
  });

  test('finds exactly the planted roots, each inside its isolating interval', () => {
    const meet = requireCases('several roots');
    fc.assert(
      fc.property(fc.array(fc.tuple(fractions, powers), { maxLength: 6 }), hills, (linear, without) => {
        const made = product(
          ...linear.flatMap(([{ a, b }, times]) => Array.from({ length: times }, () => of(-a, b))),
          ...without.map(([c, d]) => of(c * c + d, -2 * c, 1)),
        );
        const known = [...new Set(linear.map(([{ a, b }]) => a / b))]
          .filter((root) => root > 0 && root < 1)
          .sort((x, y) => x - y);
        const found = roots(made);
        meet('several roots', known.length > 1);
        expect(found.map(({ value }) => value)).toEqual(known);
        for (const { between, value } of found) {
          const exact = linear
            .map(([{ a, b }]) => rational(BigInt(a), BigInt(b)))
            .find((one) => toNumber(one) === value) as Rational;
          expect(less(exact, between[0]) || less(between[1], exact)).toBe(false);
          expect(between.map((end) => end.value)).toEqual([value, value]);
        }
      }),
    );
  });

  test("finds a root at every sign change, and no more than Descartes' rule of signs allows", () => {
    const meet = requireCases('a sign change');
    fc.assert(
      fc.property(fc.array(fc.integer({ min: -9, max: 9 }), { minLength: 2, maxLength: 8 }), (ascending) => {
        fc.pre(ascending.some((one) => one !== 0));
        const found = roots(of(...ascending));
        // At multiples of 1/997: the value times 997^7, without rounding.
        const signAt = (i: number) =>
          sign(
            ascending.reduce(
              (sum, one, power) => sum + BigInt(one) * BigInt(i) ** BigInt(power) * 997n ** BigInt(7 - power),
              0n,
            ),
          );
        for (let i = 1; i < 996; i++) {
          if (signAt(i) * signAt(i + 1) >= 0) continue;
          meet('a sign change');
          expect(found.some(({ value }) => value * 997 >= i && value * 997 <= i + 1)).toBe(true);
        }
        // Descartes: of (1 + x)^n f(1/(1 + x)), whose positive roots are those of f between 0 and 1.
        const turned = ascending.reduceRight(
          (sum, one, power) =>
            add(sum, multiply(of(one), product(...Array(ascending.length - 1 - power).fill(of(1, 1))))),
          ZERO,
        );
        const signs = coefficients(turned).flatMap(({ numerator }) => sign(numerator) || []);
        expect(found.length).toBeLessThanOrEqual(
          signs.filter((one, i) => i > 0 && one !== signs[i - 1]).length,
        );
      }),
    );
  });

  test('returns each root with a polynomial that changes sign across its isolating interval', () => {
    const meet = requireCases('an interval', 'an exact root');
    fc.assert(
      fc.property(fc.array(fc.integer({ min: -9, max: 9 }), { minLength: 2, maxLength: 8 }), (ascending) => {
        fc.pre(ascending.some((one) => one !== 0));
        for (const { polynomial, between } of roots(of(...ascending))) {
          const [low, high] = between.map((end) =>
            sign(evaluate(of(...polynomial.map(BigInt)), [end]).numerator),
          ) as [number, number];
          meet('an interval', less(...between));
          meet('an exact root', !less(...between));
          if (less(...between)) expect(low * high).toBe(-1);
          else expect(low).toBe(0);
        }
      }),
    );
  });
});
