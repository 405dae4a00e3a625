/*
 * The formulas that `solve` returns. `build-solutions.ts` has each rational function (`algebra/`) wrapped here as a
 * *curve*, which a user can evaluate, differentiate, print as LaTeX or intersect with another. The *unknowns* are its
 * variables (`unknowns.ts`).
 */
import {
  checkChoice,
  checkNumber,
  checkProbability,
  formatValue,
  suggestFraction,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatList } from '../../util/text/format-text.js';
import { formatLatex } from './algebra/latex.js';
import {
  add,
  coefficients,
  constantPolynomial,
  exponent,
  multiply,
  negative,
  ONE,
  type Polynomial,
  sortedTerms,
  totalDegree,
  ZERO,
} from './algebra/polynomial.js';
import {
  differentiate,
  isPolynomial,
  type RationalFunction,
  ratioOf,
  valueAt,
} from './algebra/rational-function.js';
import { formatRational, type Rational, rational, toNumber, toRational } from './algebra/rational-number.js';
import { findRoots, type Root } from './algebra/root-isolation.js';

/** The value of a curve at one point, as an exact fraction and as a float. */
export interface CurveValue {
  readonly numerator: bigint;
  /** Always positive. The fraction is in lowest terms. */
  readonly denominator: bigint;
  /** The nearest float. */
  readonly value: number;
}

/** A term of a polynomial: a coefficient times powers of the unknowns. `powers` omits exponents of 0. */
export interface CurveTerm {
  /** An integer, or a fraction such as '1/2'. */
  readonly coefficient: string;
  readonly powers: { readonly [unknown: string]: number };
}

/** An exact polynomial or rational function in the unknowns, usually the loss rate. */
export interface ExactCurve {
  /** The names of the unknowns. */
  readonly unknowns: readonly string[];
  /**
   * The coefficients of 1, p, p², … of a polynomial in one unknown p, as integers or fractions such as '1/2'. Throws
   * for any other curve.
   */
  readonly coefficients: readonly string[];
  /** The terms of a polynomial in any number of unknowns, lowest degree first. Throws for a rational function. */
  readonly terms: readonly CurveTerm[];
  /** The numerator in lowest terms; for a polynomial, the polynomial itself. */
  readonly numerator: ExactCurve;
  /** The denominator in lowest terms; for a polynomial, the constant 1. */
  readonly denominator: ExactCurve;
  /** The total degree of the numerator or the denominator, whichever is higher. */
  readonly degree: number;
  /**
   * Evaluates the curve at `value`, a number from 0 to 1 or an object with such a number for each unknown. Numbers are
   * read as decimals, so 0.2 is exactly 1/5. Throws if the curve is undefined at that point, because runs may never
   * terminate or the condition has probability 0. A curve without unknowns has one value, `at({})`, and refuses another loss rate than
   * its system's.
   */
  at(value: number | { readonly [unknown: string]: number }): CurveValue;
  /** Returns the derivative with respect to `unknown`, which is optional if there is only one. */
  derivative(unknown?: string): ExactCurve;
  /**
   * Formats the curve as LaTeX in the loss rate p (the default) or in q = 1 − p. Any other single unknown is also
   * written as p or q. With several unknowns, d is duplication, c a crash and t a toss.
   */
  toLatex(letter?: 'p' | 'q'): string;
  /**
   * Returns the points strictly between 0 and 1 at which the curve equals `other`, a curve or a number, in ascending
   * order. Both curves must have the same single unknown. A probability is a fraction: 0.9 for 90%.
   */
  crossings(other: ExactCurve | number): readonly Crossing[];
}

/**
 * The probability of an outcome or the expected value of a count. If `solve` reached a limit, only the bounds `lower`
 * and `upper` are available, and reading the formula throws. The bounds hold for all values of the unknowns. For an
 * exact solution, both equal the curve itself.
 */
export interface Solution extends ExactCurve {
  readonly lower: ExactCurve;
  readonly upper: ExactCurve;
}

export interface CurveContext {
  readonly unknowns: readonly string[];
  /** Throws if a curve without unknowns does not hold at this loss rate. */
  readonly checkLoss?: (loss: number) => void;
  /** False for a mean or a derivative, which can exceed 1. */
  readonly isProbability?: boolean;
  /** Returns the reason why the curve is undefined at `point`, or null. A zero denominator is detected separately. */
  readonly whyUndefined?: (point: readonly Rational[]) => string | null;
}

/** @param ratio in lowest terms */
export function exactCurve(ratio: RationalFunction, context: CurveContext): ExactCurve {
  const { numerator, denominator } = ratio;
  const { unknowns } = context;
  const isPoly = isPolynomial(ratio);
  const curve: ExactCurve = {
    unknowns,
    get coefficients() {
      if (isPoly && unknowns.length <= 1) return coefficients(numerator).map(formatRational);
      throw new ArgumentError(
        isPoly
          ? `This polynomial has several unknowns (${unknowns.join(', ')}), so it has no list of coefficients. Use .terms instead.`
          : formatNotPolynomial('coefficients'),
      );
    },
    get terms() {
      if (isPoly) return listTerms(numerator, unknowns);
      throw new ArgumentError(formatNotPolynomial('terms'));
    },
    get numerator() {
      return isPoly ? curve : exactCurve(ratioOf(numerator), { unknowns });
    },
    get denominator() {
      return exactCurve(ratioOf(isPoly ? ONE : denominator), { unknowns });
    },
    degree: Math.max(totalDegree(numerator), totalDegree(denominator)),
    at(value) {
      const point = parsePoint(value, unknowns);
      if (unknowns.length === 0 && typeof value === 'number') context.checkLoss?.(value);
      const whyUndefined = context.whyUndefined?.(point) ?? null;
      const exact = valueAt(ratio, point);
      if (whyUndefined === null && exact !== null) return { ...exact, value: toNumber(exact) };
      throw new ArgumentError(
        `The curve is undefined at this point, because ${whyUndefined ?? 'its denominator is 0'}. Evaluate it at another point.`,
      );
    },
    derivative: (unknown) =>
      exactCurve(differentiate(ratio, indexOfUnknown(unknown, unknowns)), {
        ...context,
        isProbability: false,
      }),
    toLatex: (letter = 'p') =>
      formatLatex(ratio, unknowns, checkChoice('The argument of toLatex()', letter, ['p', 'q']) as 'p' | 'q'),
    crossings(other) {
      if (context.isProbability && typeof other === 'number' && other > 1) {
        throw new ArgumentError(
          `crossings(${other}) can find nothing, because a probability is at most 1. ${suggestFraction(`${other}%`)}`.trimEnd(),
        );
      }
      return findCrossings(curve, other);
    },
  };
  return exposeForms(
    curve,
    isPoly ? [unknowns.length <= 1 ? 'coefficients' : 'terms'] : ['numerator', 'denominator'],
  );
}

const FORMS = ['coefficients', 'terms', 'numerator', 'denominator'] as const;

/**
 * Makes only `forms` enumerable, for printing and copying. The other getters throw or, since a polynomial is its own
 * numerator, recurse forever.
 */
function exposeForms(curve: ExactCurve, forms: readonly (typeof FORMS)[number][]): ExactCurve {
  for (const form of FORMS) {
    const descriptor = forms.includes(form)
      ? { value: curve[form], enumerable: true }
      : { enumerable: false };
    Object.defineProperty(curve, form, descriptor);
  }
  return curve;
}

const formatNotPolynomial = (property: string): string =>
  `This curve is a rational function, not a polynomial. Use .numerator.${property} and .denominator.${property} instead.`;

const listTerms = (polynomial: Polynomial, unknowns: readonly string[]): CurveTerm[] =>
  sortedTerms(polynomial).map(([term, coefficient]) => ({
    coefficient: formatRational(rational(coefficient, polynomial.denominator)),
    powers: Object.fromEntries(
      unknowns.map((name, i) => [name, exponent(term, i)] as const).filter(([, power]) => power > 0),
    ),
  }));

/** @throws ArgumentError if a value is missing, out of range or not an unknown's */
function parsePoint(given: unknown, unknowns: readonly string[]): Rational[] {
  const checked = (name: string, value: unknown) => {
    const what = name === 'loss' ? 'The loss rate passed to at()' : `The value of ${name} passed to at()`;
    return toRational(checkProbability(what, value));
  };
  if (typeof given !== 'object' || given === null) {
    if (unknowns.length < 2) return [checked(unknowns[0] ?? 'loss', given)];
    const example = unknowns.map((name) => `'${name}': 0.1`).join(', ');
    throw new ArgumentError(
      `at() needs a value for each of ${formatList(unknowns)}, such as { ${example} }, but was given ${formatValue(given)}.`,
    );
  }
  const values = given as { readonly [unknown: string]: unknown };
  for (const name of Object.keys(values)) {
    if (unknowns.includes(name)) continue;
    const hint =
      unknowns.length === 0 ? 'This curve has no unknowns' : `The unknowns are: ${unknowns.join(', ')}`;
    throw new ArgumentError(`at() was given a value for '${name}', which is not an unknown. ${hint}.`);
  }
  return unknowns.map((name) => {
    if (name in values) return checked(name, values[name]);
    throw new ArgumentError(
      `at() needs a value for the unknown '${name}'. Add it to the object, as in '${name}': 0.1.`,
    );
  });
}

/** @throws ArgumentError if `unknown` is not one of `unknowns`, or is omitted although there are several */
function indexOfUnknown(unknown: string | undefined, unknowns: readonly string[]): number {
  if (unknown === undefined && unknowns.length < 2) return 0;
  return unknowns.indexOf(checkChoice('The argument of derivative()', unknown, unknowns));
}

/** @param ratio in lowest terms */
export function buildExactSolution(ratio: RationalFunction, context: CurveContext): Solution {
  const curve = exactCurve(ratio, context);
  // Spreading the curve would call the getters of forms that it does not have.
  const bound = { value: curve, enumerable: true };
  const descriptors = { ...Object.getOwnPropertyDescriptors(curve), lower: bound, upper: bound };
  return Object.defineProperties({}, descriptors) as Solution;
}

/**
 * @param lower in lowest terms, or null if there is no lower bound
 * @param upper likewise
 * @param why the reason why the solver stopped, as a phrase
 */
export function buildBoundedSolution(
  lower: RationalFunction | null,
  upper: RationalFunction | null,
  why: string,
  context: CurveContext,
): Solution {
  const known =
    lower !== null && upper !== null
      ? 'this outcome has no exact formula. Use its .lower and .upper bounds'
      : lower !== null
        ? 'this count has only a lower bound. Use .lower'
        : 'this count has no bounds, because it can decrease. Raise the limits';
  const unsolved = (): never => {
    throw new ArgumentError(`solve ${why}, so ${known}.`);
  };
  const methods = { at: unsolved, derivative: unsolved, toLatex: unsolved, crossings: unsolved };
  const bound = (one: RationalFunction | null) =>
    one === null ? { get: unsolved } : { value: exactCurve(one, context), enumerable: true };
  const solution: object = { unknowns: context.unknowns, ...methods };
  return Object.defineProperties(solution, {
    ...Object.fromEntries([...FORMS, 'degree'].map((name) => [name, { get: unsolved }])),
    lower: bound(lower),
    upper: bound(upper),
  }) as Solution;
}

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
function findCrossings(one: Curve, other: Curve | number): Crossing[] {
  const a = toRationalFunction(one);
  const b = toRationalFunction(other);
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
