import { checkNumber, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { add, constantPolynomial, multiply, negative, type Polynomial, ZERO } from './algebra/polynomial.js';
import { type RationalFunction, ratioOf } from './algebra/rational-function.js';
import { rational, toRational } from './algebra/rational-number.js';
import { findRoots, type Root } from './algebra/root-isolation.js';

/** A point at which two curves cross or touch. */
export type Crossing = Root;

/** The subset of `ExactCurve` used here. */
interface Curve {
  readonly unknowns: readonly string[];
  readonly numerator: { readonly terms: Terms };
  readonly denominator: { readonly terms: Terms };
}

type Terms = readonly {
  readonly coefficient: string;
  readonly powers: { readonly [unknown: string]: number };
}[];

/**
 * Finds the points strictly between 0 and 1 at which two curves in one unknown are equal, in ascending order.
 *
 * @throws ArgumentError if `other` is not a curve or a number, the unknowns differ, or the curves are identical
 */
export function findCrossings(one: Curve, other: Curve | number): Crossing[] {
  const [a, b] = [toRationalFunction(one), toRationalFunction(other)];
  const names = new Set([one, other].flatMap((of) => (typeof of === 'number' ? [] : of.unknowns)));
  if (names.size > 1) {
    throw new ArgumentError(
      `crossings() needs curves in the same single unknown, but these have the unknowns ${[...names].join(' and ')}.`,
    );
  }
  const difference = add(
    multiply(a.numerator, b.denominator),
    negative(multiply(b.numerator, a.denominator)),
  );
  if (difference.terms.size > 0) return findRoots(difference);
  throw new ArgumentError('crossings() needs two different curves, but these are equal everywhere.');
}

function toRationalFunction(given: unknown): RationalFunction {
  if (typeof given === 'number') {
    const value = checkNumber('The argument of crossings()', given, -1e300, 1e300);
    return ratioOf(constantPolynomial(toRational(value)));
  }
  const { numerator, denominator, unknowns } = (given ?? {}) as Partial<Curve>;
  if (numerator === undefined || denominator === undefined || !Array.isArray(unknowns)) {
    throw new ArgumentError(
      'crossings() takes another curve, such as solve(paxosRound({ nodes: 3 })).outcomes.success, or a number, ' +
        `but was given ${formatValue(given)}.`,
    );
  }
  return ratioOf(parsePolynomial(numerator.terms), parsePolynomial(denominator.terms));
}

/** Converts a polynomial from its public form to the internal one. */
const parsePolynomial = (terms: Terms): Polynomial =>
  terms.reduce<Polynomial>((sum, { coefficient, powers }) => {
    const [above = '0', below = '1'] = coefficient.split('/');
    const [power = 0] = Object.values(powers);
    const number = constantPolynomial(rational(BigInt(above), BigInt(below)));
    return add(sum, multiply(number, { terms: new Map([[power, 1n]]), denominator: 1n }));
  }, ZERO);
