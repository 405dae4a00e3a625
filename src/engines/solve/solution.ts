import { checkChoice, checkProbability, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { formatList } from '../../util/format-list.js';
import { formatLatex } from './algebra/latex.js';
import {
  coefficients,
  exponent,
  ONE,
  type Polynomial,
  sortedTerms,
  totalDegree,
} from './algebra/polynomial.js';
import {
  differentiate,
  isPolynomial,
  type RationalFunction,
  ratioOf,
  valueAt,
} from './algebra/rational-function.js';
import { formatRational, type Rational, rational, toNumber, toRational } from './algebra/rational-number.js';
import { type Crossing, findCrossings } from './curve-crossings.js';

/** The value of a curve at one point: exactly, and as a float. */
export interface CurveValue {
  readonly numerator: bigint;
  /** Above 0; the fraction is in lowest terms. */
  readonly denominator: bigint;
  /** The nearest float. */
  readonly value: number;
}

/** A term of a polynomial: a number times powers of the unknowns. Unknowns that do not occur are left out. */
export interface CurveTerm {
  /** A whole number, or a fraction such as '1/2'. */
  readonly coefficient: string;
  readonly powers: { readonly [unknown: string]: number };
}

/** An exact polynomial in the unknowns, usually the loss rate; or a quotient of two. */
export interface ExactCurve {
  /** The names of the unknowns. */
  readonly unknowns: readonly string[];
  /**
   * For a polynomial in one unknown p, the coefficients of 1, p, p², …: whole numbers, or fractions such as '1/2'. For any
   * other curve this throws an error that says what to use instead.
   */
  readonly coefficients: readonly string[];
  /** For a polynomial in any number of unknowns, its terms, those with the lowest powers first. */
  readonly terms: readonly CurveTerm[];
  /** The numerator in lowest terms; for a polynomial, the polynomial itself. */
  readonly numerator: ExactCurve;
  /** The denominator in lowest terms; for a polynomial, the constant 1. */
  readonly denominator: ExactCurve;
  /** The highest sum of powers in a term, of the numerator or the denominator. */
  readonly degree: number;
  /**
   * The value at a number from 0 to 1; with several unknowns, at a number for each, by name. Numbers are read as they are
   * written: 0.2 is 1/5. Where there is no value it throws an error that says why: runs never end there, or the condition
   * never holds.
   */
  at(value: number | { readonly [unknown: string]: number }): CurveValue;
  /** The derivative; with several unknowns, the partial derivative for this one. */
  derivative(unknown?: string): ExactCurve;
  /**
   * The formula as LaTeX, in the loss rate p or in q = 1 − p; default p. Any other single unknown is written so, too. With
   * several unknowns, d is for duplication, c for crashes and t for tosses.
   */
  toLatex(letter?: 'p' | 'q'): string;
  /**
   * All points strictly between 0 and 1 at which the curve is equal to another one, or to a number, ascending. Both curves
   * must have the same single unknown.
   */
  crossings(other: ExactCurve | number): readonly Crossing[];
}

/**
 * An exact answer: the probability of an outcome, or the average of a count. Where a limit stopped `solve`, the answer lies
 * between `lower` and `upper`, for all values of the unknowns; there is no formula, and to ask for one throws an error. Where
 * it is solved, both bounds are the curve itself.
 */
export interface Solution extends ExactCurve {
  readonly lower: ExactCurve;
  readonly upper: ExactCurve;
}

/** What a curve needs beside its formula. */
export interface CurveContext {
  readonly unknowns: readonly string[];
  /**
   * Why there is no value at a point, in words; null where there is one. Default: there is one unless the denominator is 0.
   */
  readonly trouble?: (point: readonly Rational[]) => string | null;
}

/** @param ratio in lowest terms */
export function exactCurve(ratio: RationalFunction, about: CurveContext): ExactCurve {
  const { numerator, denominator } = ratio;
  const { unknowns } = about;
  const whole = isPolynomial(ratio);
  const curve: ExactCurve = {
    unknowns,
    get coefficients() {
      if (whole && unknowns.length <= 1) return coefficients(numerator).map(formatRational);
      throw new ArgumentError(
        whole
          ? `This is a polynomial in ${formatList(unknowns)}: ask for its terms in place of coefficients.`
          : quotient('coefficients'),
      );
    },
    get terms() {
      if (whole) return termsOf(numerator, unknowns);
      throw new ArgumentError(quotient('terms'));
    },
    get numerator() {
      return whole ? curve : exactCurve(ratioOf(numerator), { unknowns });
    },
    get denominator() {
      return exactCurve(ratioOf(whole ? ONE : denominator), { unknowns });
    },
    degree: Math.max(totalDegree(numerator), totalDegree(denominator)),
    at(value) {
      const point = pointOf(value, unknowns);
      const trouble = about.trouble?.(point) ?? null;
      const exact = valueAt(ratio, point);
      if (trouble === null && exact !== null) return { ...exact, value: toNumber(exact) };
      throw new ArgumentError(`It has no value there: ${trouble ?? 'its denominator is 0'}.`);
    },
    derivative: (unknown) => exactCurve(differentiate(ratio, numberOf(unknown, unknowns)), about),
    toLatex: (letter = 'p') =>
      formatLatex(ratio, unknowns, checkChoice('The letter of toLatex', letter, ['p', 'q']) as 'p' | 'q'),
    crossings: (other) => findCrossings(curve, other),
  };
  return showing(
    curve,
    whole ? [unknowns.length <= 1 ? 'coefficients' : 'terms'] : ['numerator', 'denominator'],
  );
}

const FORMS = ['coefficients', 'terms', 'numerator', 'denominator'] as const;

/**
 * Makes only the forms that a curve has enumerable, for printing and copying. A polynomial is its own numerator, which would
 * print without end.
 */
function showing<Curve extends ExactCurve>(curve: Curve, forms: readonly (typeof FORMS)[number][]): Curve {
  for (const form of FORMS) {
    const seen = forms.includes(form) ? { value: curve[form], enumerable: true } : { enumerable: false };
    Object.defineProperty(curve, form, seen);
  }
  return curve;
}

const quotient = (asked: string): string =>
  `This is one polynomial over another: ask for numerator.${asked} and denominator.${asked}.`;

const termsOf = (polynomial: Polynomial, unknowns: readonly string[]): CurveTerm[] =>
  sortedTerms(polynomial).map(([term, coefficient]) => ({
    coefficient: formatRational(rational(coefficient, polynomial.denominator)),
    powers: Object.fromEntries(
      unknowns.map((name, i) => [name, exponent(term, i)] as const).filter(([, power]) => power > 0),
    ),
  }));

/** @throws ArgumentError for a value out of range, an unknown without a value and a value without an unknown */
function pointOf(given: unknown, unknowns: readonly string[]): Rational[] {
  const checked = (name: string, value: unknown) => {
    const what = name === 'loss' ? 'The loss rate of at' : `The value of ${name} in at`;
    return toRational(checkProbability(what, value));
  };
  if (typeof given !== 'object' || given === null) {
    if (unknowns.length < 2) return [checked(unknowns[0] ?? 'loss', given)];
    const example = unknowns.map((name) => `'${name}': 0.1`).join(', ');
    throw new ArgumentError(
      `at needs a value for each of ${formatList(unknowns)}, such as { ${example} }, but was given ${formatValue(given)}.`,
    );
  }
  const values = given as { readonly [unknown: string]: unknown };
  for (const name of Object.keys(values)) {
    if (unknowns.includes(name)) continue;
    const there = unknowns.length === 0 ? 'there is none' : `there is ${formatList(unknowns)}`;
    throw new ArgumentError(`at was given a value for '${name}', which is no unknown: ${there}.`);
  }
  return unknowns.map((name) => {
    if (name in values) return checked(name, values[name]);
    throw new ArgumentError(`at needs a value for '${name}', and was given none.`);
  });
}

/** @throws ArgumentError for a name that is no unknown, or none where there are several */
function numberOf(unknown: string | undefined, unknowns: readonly string[]): number {
  if (unknown === undefined && unknowns.length < 2) return 0;
  return unknowns.indexOf(checkChoice('The unknown of derivative', unknown, unknowns));
}

/** @param ratio in lowest terms */
export function exactSolution(ratio: RationalFunction, about: CurveContext): Solution {
  const curve = exactCurve(ratio, about);
  // Spreading the curve would call the getters of forms that it does not have.
  const bound = { value: curve, enumerable: true };
  const whole = { ...Object.getOwnPropertyDescriptors(curve), lower: bound, upper: bound };
  return Object.defineProperties({}, whole) as Solution;
}

/**
 * @param lower in lowest terms; null where nothing is known of it
 * @param upper the same
 * @param why what stopped the walk, in words
 */
export function boundedSolution(
  lower: RationalFunction | null,
  upper: RationalFunction | null,
  why: string,
  about: CurveContext,
): Solution {
  const known =
    lower !== null && upper !== null
      ? 'of this outcome it knows lower and upper, and no polynomial between them'
      : lower !== null
        ? 'of this count it knows lower, what was counted up to there, and nothing beyond'
        : 'of this count, which also falls, it knows nothing beyond';
  const unsolved = (): never => {
    throw new ArgumentError(`solve ${why}: ${known}.`);
  };
  const solution: ExactCurve = {
    unknowns: about.unknowns,
    get coefficients(): readonly string[] {
      return unsolved();
    },
    get terms(): readonly CurveTerm[] {
      return unsolved();
    },
    get numerator(): ExactCurve {
      return unsolved();
    },
    get denominator(): ExactCurve {
      return unsolved();
    },
    get degree(): number {
      return unsolved();
    },
    at: unsolved,
    derivative: unsolved,
    toLatex: unsolved,
    crossings: unsolved,
  };
  const bound = (one: RationalFunction | null) =>
    one === null ? { get: unsolved } : { value: exactCurve(one, about), enumerable: true };
  return Object.defineProperties(showing(solution, []), {
    degree: { enumerable: false },
    lower: bound(lower),
    upper: bound(upper),
  }) as Solution;
}
