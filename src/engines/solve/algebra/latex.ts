import {
  add,
  coefficientsIn,
  complement,
  exponent,
  multiply,
  type Polynomial,
  sortedTerms,
  unitTerm,
  unknownPolynomial,
  ZERO,
} from './polynomial.js';
import { isPolynomial, type RationalFunction } from './rational-function.js';
import { type Rational, rational } from './rational-number.js';

const LETTERS: { readonly [kind: string]: string } = { loss: 'p', duplication: 'd', crash: 'c', toss: 't' };

/**
 * A polynomial, or a quotient of two, as LaTeX. Powers of each unknown, and of 1 minus it, are factored out. The letters are
 * p for a loss rate, d for duplication, c for crashes and t for tosses; where there are several of a kind, each has an index.
 *
 * @param unknowns their names
 * @param letter p, or q for 1 − p: where there is one unknown, for 1 minus it
 */
export function formatLatex(ratio: RationalFunction, unknowns: readonly string[], letter: 'p' | 'q'): string {
  const isTurned = (name: string) => letter === 'q' && (unknowns.length === 1 || name.startsWith('loss'));
  const symbols = unknowns.map((name) => symbolOf(name, unknowns, isTurned(name) ? 'q' : undefined));
  const turned = (polynomial: Polynomial) =>
    unknowns.reduce((all, name, i) => (isTurned(name) ? inComplement(all, i) : all), polynomial);
  const [above, below] = [ratio.numerator, ratio.denominator].map((one) => product(turned(one), symbols));
  return isPolynomial(ratio) ? (above as string) : `\\frac{${above}}{${below}}`;
}

function symbolOf(name: string, all: readonly string[], turned: string | undefined): string {
  const [kind = '', ...rest] = name.split(' ');
  // A single unknown needs no letter of its own.
  const letter = turned ?? (all.length === 1 ? LETTERS.loss : LETTERS[kind]) ?? kind;
  if (all.filter((other) => other.split(' ')[0] === kind).length === 1) return letter;
  const of = rest.join(' ');
  return `${letter}_{${Number.isNaN(Number(of)) ? `\\text{${escaped(of)}}` : of}}`;
}

/** A name as text in a formula: characters that are commands of LaTeX are escaped. */
const escaped = (name: string): string =>
  name.replace(/[\\^~]/g, ' ').replace(/[#$%&_{}]/g, (sign) => `\\${sign}`);

/** The same polynomial in 1 minus an unknown. */
function inComplement(polynomial: Polynomial, unknown: number): Polynomial {
  const other = complement(unknownPolynomial(unknown));
  return coefficientsIn(polynomial, unknown).reduceRight((all, one) => add(multiply(all, other), one), ZERO);
}

function product(polynomial: Polynomial, symbols: readonly string[]): string {
  if (polynomial.terms.size === 0) return '0';
  let rest = polynomial;
  const factors: string[] = [];
  for (const [unknown, symbol] of symbols.entries()) {
    const [less, often] = withoutPowers(rest, unknown);
    const [turned, oftenTurned] = withoutPowers(inComplement(less, unknown), unknown);
    rest = oftenTurned > 0 ? inComplement(turned, unknown) : less;
    factors.push(power(symbol, often), power(`(1 - ${symbol})`, oftenTurned));
  }
  // Variables come before brackets.
  const taken = factors
    .filter((factor) => factor !== '')
    .sort((a, b) => Number(a.startsWith('(')) - Number(b.startsWith('(')))
    .join(' ');
  const terms = termsOf(rest, symbols);
  if (taken === '') return joined(terms);
  if (terms.length > 1) return `${taken} \\left(${joined(terms)}\\right)`;
  const [only] = terms as [string];
  // A factor that stands alone needs no brackets.
  if (only === '1') return /^\([^()]*\)$/.test(taken) ? taken.slice(1, -1) : taken;
  return only === '-1' ? `-${taken}` : `${only} ${taken}`;
}

/** Divides a polynomial, not zero, by the highest power of an unknown that divides it; also returns this power. */
function withoutPowers({ terms, denominator }: Polynomial, unknown: number): [Polynomial, number] {
  const often = Math.min(...Array.from(terms.keys(), (term) => exponent(term, unknown)));
  const less = Array.from(terms, ([term, number]) => [term - often * unitTerm(unknown), number] as const);
  return [{ terms: new Map(less), denominator }, often];
}

const power = (base: string, often: number): string =>
  often === 0 ? '' : often === 1 ? base : `${base}^{${often}}`;

/** The lowest degree first. */
function termsOf(polynomial: Polynomial, symbols: readonly string[]): string[] {
  return sortedTerms(polynomial).map(([term, coefficient]) => {
    const number = inLatex(rational(coefficient, polynomial.denominator));
    const variables = symbols.map((symbol, unknown) => power(symbol, exponent(term, unknown)));
    const variable = variables.filter((one) => one !== '').join(' ');
    if (variable === '') return number;
    return number === '1' ? variable : number === '-1' ? `-${variable}` : `${number} ${variable}`;
  });
}

const joined = (terms: readonly string[]): string =>
  terms.reduce((text, term) => (term.startsWith('-') ? `${text} - ${term.slice(1)}` : `${text} + ${term}`));

function inLatex({ numerator, denominator }: Rational): string {
  if (denominator === 1n) return String(numerator);
  const size = numerator < 0n ? -numerator : numerator;
  return `${numerator < 0n ? '-' : ''}\\frac{${size}}{${denominator}}`;
}
