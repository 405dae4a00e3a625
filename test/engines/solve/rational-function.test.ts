import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  add,
  complement,
  constantPolynomial,
  degree,
  divide,
  evaluate,
  multiply,
  negative,
  ONE,
  type Polynomial,
  totalDegree,
  unknownPolynomial,
  ZERO,
} from '../../../src/engines/solve/algebra/polynomial.js';
import { polynomialGcd } from '../../../src/engines/solve/algebra/polynomial-gcd.js';
import {
  differentiate,
  geometricSeries,
  isPolynomial,
  lowestTerms,
  plus,
  ratioOf,
  times,
  valueAt,
} from '../../../src/engines/solve/algebra/rational-function.js';
import { type Rational, rational } from '../../../src/engines/solve/algebra/rational-number.js';
import { requireCases } from '../../support/require-cases.js';

const whole = fc.bigInt({ min: -9n, max: 9n });
const fraction = fc.tuple(whole, fc.bigInt({ min: 1n, max: 9n })).map(([a, b]) => rational(a, b));
const power = (unknown: number, exponent: number): Polynomial =>
  Array.from({ length: exponent }).reduce<Polynomial>(
    (product) => multiply(product, unknownPolynomial(unknown)),
    ONE,
  );

/** Generates polynomials with up to five terms in the given number of unknowns. */
const polynomials = (unknowns: number, coefficient: fc.Arbitrary<Rational>) =>
  fc.array(fc.tuple(coefficient, fc.tuple(fc.nat(3), fc.nat(2), fc.nat(2))), { maxLength: 5 }).map((terms) =>
    terms.reduce(
      (sum, [one, exponents]) =>
        add(
          sum,
          exponents
            .slice(0, unknowns)
            .reduce((product, exponent, i) => multiply(product, power(i, exponent)), constantPolynomial(one)),
        ),
      ZERO,
    ),
  );
const wholePolynomials = (unknowns: number) =>
  polynomials(
    unknowns,
    whole.map((one) => rational(one)),
  );
const isZero = ({ terms }: Polynomial) => terms.size === 0;
const points = fc.tuple(fraction, fraction, fraction);
const product = (a: Rational, b: Rational) =>
  rational(a.numerator * b.numerator, a.denominator * b.denominator);
const sum = (a: Rational, b: Rational) =>
  rational(a.numerator * b.denominator + b.numerator * a.denominator, a.denominator * b.denominator);
const quotient = (a: Rational, b: Rational) => {
  const sign = b.numerator < 0n ? -1n : 1n;
  return rational(sign * a.numerator * b.denominator, sign * b.numerator * a.denominator);
};

describe.each([1, 2, 3])('for polynomials in %i unknowns', (unknowns) => {
  const last = unknowns - 1;

  test('the GCD divides both arguments and leaves coprime quotients', () => {
    const meet = requireCases('a common divisor that is not constant');
    fc.assert(
      fc.property(
        wholePolynomials(unknowns),
        wholePolynomials(unknowns),
        wholePolynomials(unknowns),
        (a, b, shared) => {
          const x = multiply(a, shared);
          const y = multiply(b, shared);
          if (isZero(x) || isZero(y)) return;
          const found = polynomialGcd(x, y, last);
          const left = divide(x, found);
          const right = divide(y, found);
          if (left === null || right === null) throw new Error('it does not divide them');
          meet('a common divisor that is not constant', totalDegree(shared) > 0);
          // Every common divisor divides the GCD.
          expect(divide(found, shared)).not.toBeNull();
          expect(totalDegree(polynomialGcd(left, right, last))).toBe(0);
        },
      ),
    );
  });

  test('division inverts multiplication, and returns null if there is a remainder', () => {
    const meet = requireCases('a remainder');
    fc.assert(
      fc.property(wholePolynomials(unknowns), wholePolynomials(unknowns), (a, b) => {
        if (isZero(b)) return;
        const back = divide(multiply(a, b), b);
        expect(back === null ? null : isZero(add(back, negative(a)))).toBe(true);
        meet('a remainder', totalDegree(b) > 0);
        if (totalDegree(b) > 0) expect(divide(add(multiply(a, b), ONE), b)).toBeNull();
      }),
    );
  });

  test('reducing a rational function preserves its value and leaves it in lowest terms', () => {
    const meet = requireCases('a factor to cancel', 'a polynomial');
    fc.assert(
      fc.property(
        polynomials(unknowns, fraction),
        polynomials(unknowns, fraction),
        wholePolynomials(unknowns),
        points,
        (a, b, shared, at) => {
          const above = multiply(a, shared);
          const below = multiply(b, shared);
          if (isZero(below)) return;
          const small = lowestTerms(ratioOf(above, below));
          const value = evaluate(below, at);
          meet('a factor to cancel', totalDegree(shared) > 0 && value.numerator !== 0n && !isZero(above));
          if (value.numerator !== 0n) {
            expect(valueAt(small, at)).toEqual(quotient(evaluate(above, at), value));
          }
          const rest = polynomialGcd(
            { ...small.numerator, denominator: 1n },
            { ...small.denominator, denominator: 1n },
            last,
          );
          if (!isZero(small.numerator)) expect(totalDegree(rest)).toBe(0);
          meet('a polynomial', isPolynomial(small));
          if (isPolynomial(small)) expect(small.denominator).toEqual(ONE);
          const lowest = Math.min(...small.denominator.terms.keys());
          expect((small.denominator.terms.get(lowest) as bigint) > 0n).toBe(true);
        },
      ),
    );
  });
});

test('finds the GCD of high-degree polynomials whose coefficients have hundreds of digits', () => {
  const q = complement(unknownPolynomial());
  const some = add(multiply(constantPolynomial(rational(10n ** 40n + 7n)), power(0, 3)), ONE);
  const raised = (base: Polynomial, exponent: number) =>
    Array.from({ length: exponent }).reduce<Polynomial>((all) => multiply(all, base), ONE);
  const a = multiply(raised(q, 30), raised(some, 8));
  const b = multiply(raised(q, 12), raised(some, 10));
  expect(degree(polynomialGcd(a, b, 0))).toBe(12 + 3 * 8);
});

test('finds the common factor of two large polynomials in three unknowns', () => {
  const [x, y, z] = [0, 1, 2].map((unknown) => unknownPolynomial(unknown)) as [
    Polynomial,
    Polynomial,
    Polynomial,
  ];
  const raised = (base: Polynomial, exponent: number) =>
    Array.from({ length: exponent }).reduce<Polynomial>((all) => multiply(all, base), ONE);
  const large = constantPolynomial(rational(3n ** 50n));
  const a = add(multiply(x, y), complement(z));
  const b = add(multiply(large, x), multiply(y, z));
  const c = complement(multiply(x, multiply(y, z)));
  const shared = multiply(raised(a, 3), multiply(raised(complement(x), 4), b));
  const found = polynomialGcd(multiply(shared, raised(c, 2)), multiply(shared, raised(b, 2)), 2);
  expect(divide(found, shared)?.terms).toEqual(new Map([[0, divide(found, shared)?.terms.get(0)]]));
  expect(totalDegree(found)).toBe(3 * 2 + 4 + 2);
});

describe('rational functions', () => {
  const some = fc
    .tuple(polynomials(2, fraction), wholePolynomials(2))
    .filter(([, below]) => !isZero(below))
    .map(([above, below]) => lowestTerms(ratioOf(above, below)));

  test('support sums, products and geometric series consistently with evaluation', () => {
    const meet = requireCases('a geometric series');
    fc.assert(
      fc.property(some, some, points, (a, b, at) => {
        const x = valueAt(a, at);
        const y = valueAt(b, at);
        if (x === null || y === null) return;
        expect(valueAt(plus(a, b), at)).toEqual(sum(x, y));
        expect(valueAt(times(a, b), at)).toEqual(product(x, y));
        const rest = sum(rational(1n), product(rational(-1n), x));
        meet('a geometric series', rest.numerator !== 0n && x.numerator !== 0n);
        if (rest.numerator !== 0n)
          expect(valueAt(geometricSeries(a), at)).toEqual(quotient(rational(1n), rest));
      }),
    );
  });

  test('can be differentiated: the derivative of p / (1 − p)² is (1 + p) / (1 − p)³', () => {
    const p = unknownPolynomial();
    const q = complement(p);
    const found = differentiate(lowestTerms(ratioOf(p, multiply(q, q))), 0);
    expect(found).toEqual(lowestTerms(ratioOf(add(ONE, p), multiply(q, multiply(q, q)))));
  });

  test('have no value at a pole', () => {
    const p = unknownPolynomial();
    expect(valueAt(ratioOf(ONE, complement(p)), [rational(1n)])).toBeNull();
    expect(valueAt(ratioOf(p, complement(p)), [rational(0n)])).toEqual(rational(0n));
  });
});
