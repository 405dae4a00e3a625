/*
 * Implements `crossings` of the curves that `solve` returns: `../solution.ts` subtracts two curves, and asks here where
 * the numerator of the difference is 0. All decisions use exact arithmetic, so no root is missed, even where the curves
 * only touch.
 */
import { coefficients, type Polynomial } from './polynomial.js';
import { greatestCommonDivisor, type Rational, rational, toNumber } from './rational-number.js';

/** A fraction, and the float nearest to it. */
interface Exact extends Rational {
  readonly value: number;
}

/** A root of a polynomial. */
export interface Root {
  /** The nearest float. */
  readonly value: number;
  /**
   * Two fractions that enclose the root and round to the same float. Both equal the root if bisection hits it exactly.
   */
  readonly between: readonly [Exact, Exact];
  /** The integer coefficients, in ascending order, of a polynomial that has this as a simple root. */
  readonly polynomial: readonly string[];
}

/** A dense polynomial with integer coefficients, in ascending order and without trailing zeros. */
type IntegerPolynomial = readonly bigint[];

/**
 * Finds the roots of a univariate polynomial strictly between 0 and 1, in ascending order.
 *
 * It removes the factors p, 1 − p and 2 − p and takes the square-free part. Sturm's theorem then counts the roots in an
 * interval, and bisection isolates them.
 *
 * Source: C. Sturm, "Mémoire sur la résolution des équations numériques", 1829; D. Knuth, "The art of computer
 * programming", volume 2, section 4.6.1.
 *
 * @param input must not be zero
 */
export function findRoots(input: Polynomial): Root[] {
  const polynomial = squareFreePart(removeTrivialRoots(toIntegerPolynomial(input)));
  const digits = polynomial.map(String);
  return isolateRoots(sturmChain(polynomial), rational(0n), rational(1n)).map(([low, high]) => {
    const between = refineRoot(polynomial, low, high);
    return { value: between[0].value, between, polynomial: digits };
  });
}

/** Returns the smallest multiple of a polynomial that has integer coefficients. */
function toIntegerPolynomial(polynomial: Polynomial): IntegerPolynomial {
  const input = coefficients(polynomial);
  const common = input.reduce((all, { denominator }) => all * denominator, 1n);
  return primitivePart(input.map(({ numerator, denominator }) => numerator * (common / denominator)));
}

/** Returns the primitive part: the coefficients divided by their greatest common divisor. */
function primitivePart(input: IntegerPolynomial): IntegerPolynomial {
  const highest = input.findLastIndex((coefficient) => coefficient !== 0n);
  const common = input.reduce(greatestCommonDivisor, 0n);
  return input.slice(0, highest + 1).map((coefficient) => coefficient / common);
}

/**
 * Removes the roots 0, 1 and 2, and makes the first coefficient positive. The root 2 is outside the interval, but common:
 * 1 − q², the probability that a message or its answer is lost, is p (2 − p).
 */
function removeTrivialRoots(input: IntegerPolynomial): IntegerPolynomial {
  const rest = [0n, 1n, 2n].reduce(removeRoot, input);
  return (rest[0] ?? 0n) < 0n ? rest.map((coefficient) => -coefficient) : rest;
}

function removeRoot(input: IntegerPolynomial, root: bigint): IntegerPolynomial {
  let rest = input;
  while (rest.length > 1 && signAt(rest, rational(root)) === 0) rest = quotient(rest, [-root, 1n]);
  return rest;
}

function squareFreePart(input: IntegerPolynomial): IntegerPolynomial {
  const common = sturmChain(input).at(-1) as IntegerPolynomial;
  return removeTrivialRoots(quotient(input, common));
}

/**
 * The Sturm chain: a polynomial, its derivative, and the negated remainders of Euclid's algorithm, each up to a
 * positive factor.
 */
function sturmChain(input: IntegerPolynomial): IntegerPolynomial[] {
  const chain = [input];
  let next = primitivePart(input.slice(1).map((coefficient, power) => coefficient * BigInt(power + 1)));
  while (next.length > 0) {
    chain.push(next);
    const rest = remainder(chain.at(-2) as IntegerPolynomial, next);
    next = primitivePart(rest.map((coefficient) => -coefficient));
  }
  return chain;
}

const leading = (of: IntegerPolynomial): bigint => of.at(-1) as bigint;

/** Returns the pseudo-remainder: the remainder up to a positive factor that keeps the coefficients integers. */
function remainder(of: IntegerPolynomial, by: IntegerPolynomial): IntegerPolynomial {
  let rest = of;
  const sign = leading(by) < 0n ? -1n : 1n;
  const first = sign * leading(by);
  while (rest.length >= by.length) {
    const times = leading(rest) * sign;
    const shift = rest.length - by.length;
    rest = primitivePart(
      rest.map((coefficient, power) => coefficient * first - times * (by[power - shift] ?? 0n)),
    );
  }
  return rest;
}

/** Returns the quotient of an exact division over the integers. */
function quotient(of: IntegerPolynomial, by: IntegerPolynomial): IntegerPolynomial {
  const rest = [...of];
  const found: bigint[] = [];
  for (let shift = of.length - by.length; shift >= 0; shift--) {
    const times = (rest[shift + by.length - 1] as bigint) / leading(by);
    found.unshift(times);
    for (const [power, coefficient] of by.entries()) {
      rest[shift + power] = (rest[shift + power] as bigint) - times * coefficient;
    }
  }
  return found;
}

/** The sign of the value at a fraction. */
function signAt(polynomial: IntegerPolynomial, { numerator, denominator }: Rational): -1 | 0 | 1 {
  let sum = 0n;
  let scale = 1n;
  for (let power = polynomial.length - 1; power >= 0; power--) {
    sum = sum * numerator + (polynomial[power] as bigint) * scale;
    scale *= denominator;
  }
  return sum < 0n ? -1 : sum > 0n ? 1 : 0;
}

/** Counts the sign changes of a Sturm chain at a point. The count drops by one at each root. */
function countSignChanges(chain: readonly IntegerPolynomial[], at: Rational): number {
  const signs = chain.map((one) => signAt(one, at)).filter((sign) => sign !== 0);
  return signs.filter((sign, i) => i > 0 && sign !== signs[i - 1]).length;
}

const middle = (a: Rational, b: Rational): Rational =>
  rational(a.numerator * b.denominator + b.numerator * a.denominator, 2n * a.denominator * b.denominator);

/** Bisects (low, high] into intervals that contain one root each. */
function isolateRoots(
  chain: readonly IntegerPolynomial[],
  low: Rational,
  high: Rational,
): [Rational, Rational][] {
  const roots = countSignChanges(chain, low) - countSignChanges(chain, high);
  if (roots === 0) return [];
  if (roots === 1) return [[low, high]];
  const half = middle(low, high);
  return [...isolateRoots(chain, low, half), ...isolateRoots(chain, half, high)];
}

/** Bisects an interval with one root until its ends round to the same float. */
function refineRoot(polynomial: IntegerPolynomial, from: Rational, to: Rational): [Exact, Exact] {
  const withValue = (exact: Rational): Exact => ({ ...exact, value: toNumber(exact) });
  let low = withValue(from);
  let high = withValue(to);
  // The lower end may be another root, so only the sign at the upper end tells on which side of the root a point is.
  const above = signAt(polynomial, high);
  if (above === 0) return [high, high];
  while (low.value !== high.value) {
    const half = withValue(middle(low, high));
    const sign = signAt(polynomial, half);
    if (sign === 0) return [half, half];
    if (sign === above) high = half;
    else low = half;
  }
  return [low, high];
}
