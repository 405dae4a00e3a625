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
   * Two exact fractions with the root between them, so close that they are the same float; both are the root where it
   * is a fraction.
   */
  readonly between: readonly [Exact, Exact];
  /** Whole coefficients, ascending, of a polynomial of which it is a simple root. */
  readonly polynomial: readonly string[];
}

/** Whole coefficients, ascending; the last is not 0. Zero has none. */
type Whole = readonly bigint[];

/**
 * Every root of a polynomial in one unknown strictly between 0 and 1, ascending.
 *
 * First the factors p, 1 − p and 2 − p are removed, which have no root there, and repeated factors are kept once. Then
 * Sturm's theorem tells how many roots an interval has, and halving separates them.
 *
 * Source: C. Sturm, "Mémoire sur la résolution des équations numériques", 1829; D. Knuth, "The art of computer
 * programming", volume 2, section 4.6.1.
 *
 * @param given not zero
 */
export function findRoots(given: Polynomial): Root[] {
  const polynomial = withoutRepeats(inside(wholeOf(given)));
  const texts = polynomial.map(String);
  return separated(sturmChain(polynomial), rational(0n), rational(1n)).map(([low, high]) => {
    const between = narrowed(polynomial, low, high);
    return { value: between[0].value, between, polynomial: texts };
  });
}

/** The smallest multiple of a polynomial that has whole coefficients. */
function wholeOf(polynomial: Polynomial): Whole {
  const given = coefficients(polynomial);
  const common = given.reduce((all, { denominator }) => all * denominator, 1n);
  return primitive(given.map(({ numerator, denominator }) => numerator * (common / denominator)));
}

/** Divides all coefficients by their common divisor. */
function primitive(given: Whole): Whole {
  const highest = given.findLastIndex((coefficient) => coefficient !== 0n);
  const common = given.reduce(greatestCommonDivisor, 0n);
  return given.slice(0, highest + 1).map((coefficient) => coefficient / common);
}

/**
 * Removes the roots 0, 1 and 2, and makes the first coefficient positive. The root 2 is outside the interval, but common:
 * 1 − q², the probability that a message or its answer is lost, is p (2 − p).
 */
function inside(given: Whole): Whole {
  const rest = [0n, 1n, 2n].reduce(withoutRoot, given);
  return (rest[0] ?? 0n) < 0n ? rest.map((coefficient) => -coefficient) : rest;
}

function withoutRoot(given: Whole, root: bigint): Whole {
  let rest = given;
  while (rest.length > 1 && signAt(rest, rational(root)) === 0) rest = quotient(rest, [-root, 1n]);
  return rest;
}

/** A polynomial with the same roots, each once. */
function withoutRepeats(given: Whole): Whole {
  const common = sturmChain(given).at(-1) as Whole;
  return inside(quotient(given, common));
}

/**
 * The Sturm chain: a polynomial, its derivative, and the negated remainders of Euclid's algorithm, each up to a
 * positive factor.
 */
function sturmChain(given: Whole): Whole[] {
  const chain = [given];
  let next = primitive(given.slice(1).map((coefficient, power) => coefficient * BigInt(power + 1)));
  while (next.length > 0) {
    chain.push(next);
    const rest = remainder(chain.at(-2) as Whole, next);
    next = primitive(rest.map((coefficient) => -coefficient));
  }
  return chain;
}

const leading = (of: Whole): bigint => of.at(-1) as bigint;

/** The remainder of a division, up to a positive factor that keeps all numbers whole. */
function remainder(of: Whole, by: Whole): Whole {
  let rest = of;
  const sign = leading(by) < 0n ? -1n : 1n;
  const first = sign * leading(by);
  while (rest.length >= by.length) {
    const [times, shift] = [leading(rest) * sign, rest.length - by.length];
    rest = primitive(
      rest.map((coefficient, power) => coefficient * first - times * (by[power - shift] ?? 0n)),
    );
  }
  return rest;
}

/** The quotient of a division without a remainder, in which all coefficients are whole. */
function quotient(of: Whole, by: Whole): Whole {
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
function signAt(polynomial: Whole, { numerator, denominator }: Rational): -1 | 0 | 1 {
  let [sum, scale] = [0n, 1n];
  for (let power = polynomial.length - 1; power >= 0; power--) {
    sum = sum * numerator + (polynomial[power] as bigint) * scale;
    scale *= denominator;
  }
  return sum < 0n ? -1 : sum > 0n ? 1 : 0;
}

/** How often the signs of a chain change at a point. It falls by one at each root (Sturm). */
function changesAt(chain: readonly Whole[], at: Rational): number {
  const signs = chain.map((one) => signAt(one, at)).filter((sign) => sign !== 0);
  return signs.filter((sign, i) => i > 0 && sign !== signs[i - 1]).length;
}

const middle = (a: Rational, b: Rational): Rational =>
  rational(a.numerator * b.denominator + b.numerator * a.denominator, 2n * a.denominator * b.denominator);

/** Intervals with one root each, above the lower end and up to the upper one. */
function separated(chain: readonly Whole[], low: Rational, high: Rational): [Rational, Rational][] {
  const roots = changesAt(chain, low) - changesAt(chain, high);
  if (roots === 0) return [];
  if (roots === 1) return [[low, high]];
  const half = middle(low, high);
  return [...separated(chain, low, half), ...separated(chain, half, high)];
}

/** An interval with one root, halved until its ends are the same float. */
function narrowed(polynomial: Whole, from: Rational, to: Rational): [Exact, Exact] {
  const withValue = (exact: Rational): Exact => ({ ...exact, value: toNumber(exact) });
  let [low, high] = [withValue(from), withValue(to)];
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
