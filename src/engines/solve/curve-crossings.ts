import { checkNumber, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import {
  add,
  constantPolynomial,
  multiply,
  negative,
  ONE,
  type Polynomial,
  ZERO,
} from './algebra/polynomial.js';
import { rational, toRational } from './algebra/rational-number.js';
import { findRoots, type Root } from './algebra/root-isolation.js';

/** A place where two curves are equal: they cross there, or touch. */
export type Crossing = Root;

/** The parts of a curve that are needed here. */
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
 * Every place strictly between 0 and 1 where a curve in one unknown is equal to another, or to a number, ascending.
 *
 * @throws ArgumentError for what is neither, for another unknown, for several, and where both are equal everywhere
 */
export function findCrossings(one: Curve, other: Curve | number): Crossing[] {
  const [here, there] = [ratioOf(one), ratioOf(other)];
  const names = new Set([one, other].flatMap((of) => (typeof of === 'number' ? [] : of.unknowns)));
  if (names.size > 1) {
    throw new ArgumentError(
      `crossings needs curves in one unknown, the same in both, but these are in ${[...names].join(' and ')}.`,
    );
  }
  const difference = add(
    multiply(here.numerator, there.denominator),
    negative(multiply(there.numerator, here.denominator)),
  );
  if (difference.terms.size > 0) return findRoots(difference);
  throw new ArgumentError('crossings needs two different curves, but these are equal everywhere.');
}

/** A curve as one polynomial over another. */
function ratioOf(given: unknown): { readonly numerator: Polynomial; readonly denominator: Polynomial } {
  if (typeof given === 'number') {
    return {
      numerator: constantPolynomial(
        toRational(checkNumber('What crossings are asked with', given, -1e300, 1e300)),
      ),
      denominator: ONE,
    };
  }
  const { numerator, denominator, unknowns } = (given ?? {}) as Partial<Curve>;
  if (numerator === undefined || denominator === undefined || !Array.isArray(unknowns)) {
    throw new ArgumentError(
      'crossings takes another curve, such as solve(paxosRound({ nodes: 3 })).outcomes.success, or a number, ' +
        `but was given ${formatValue(given)}.`,
    );
  }
  return { numerator: polynomialOf(numerator.terms), denominator: polynomialOf(denominator.terms) };
}

/** Turns the public form of a polynomial back into the internal one. */
const polynomialOf = (terms: Terms): Polynomial =>
  terms.reduce<Polynomial>((sum, { coefficient, powers }) => {
    const [above = '0', below = '1'] = coefficient.split('/');
    const [power = 0] = Object.values(powers);
    const number = constantPolynomial(rational(BigInt(above), BigInt(below)));
    return add(sum, multiply(number, { terms: new Map([[power, 1n]]), denominator: 1n }));
  }, ZERO);
