/*
 * Implements `toLatex` of the curves that `solve` returns (`../solution.ts`). For example, p² − p³ becomes
 * `p^{2} (1 - p)`.
 */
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
 * Formats a rational function as LaTeX, factoring out powers of x and of 1 − x for each unknown x. The letters are p
 * for loss, d for duplication, c for crashes and t for tosses, with subscripts if there are several of a kind.
 *
 * @param unknowns the names of the unknowns
 * @param letter 'q' substitutes q = 1 − p for each loss rate, or for the only unknown
 */
export function formatLatex(ratio: RationalFunction, unknowns: readonly string[], letter: 'p' | 'q'): string {
  const isComplemented = (name: string) =>
    letter === 'q' && (unknowns.length === 1 || name.startsWith('loss'));
  const symbols = unknowns.map((name) =>
    chooseSymbol(name, unknowns, isComplemented(name) ? 'q' : undefined),
  );
  const complemented = (polynomial: Polynomial) =>
    unknowns.reduce(
      (all, name, i) => (isComplemented(name) ? substituteComplement(all, i) : all),
      polynomial,
    );
  const [above, below] = [ratio.numerator, ratio.denominator].map((one) =>
    formatFactored(complemented(one), symbols),
  );
  return isPolynomial(ratio) ? (above as string) : `\\frac{${above}}{${below}}`;
}

function chooseSymbol(name: string, all: readonly string[], complemented: string | undefined): string {
  const [kind = '', ...rest] = name.split(' ');
  // A single unknown needs no letter of its own.
  const letter = complemented ?? (all.length === 1 ? LETTERS.loss : LETTERS[kind]) ?? kind;
  if (all.filter((other) => other.split(' ')[0] === kind).length === 1) return letter;
  const of = rest.join(' ');
  return `${letter}_{${Number.isNaN(Number(of)) ? `\\text{${escapeLatex(of)}}` : of}}`;
}

/** Escapes LaTeX's special characters in a name. */
const escapeLatex = (name: string): string =>
  name.replace(/[\\^~]/g, ' ').replace(/[#$%&_{}]/g, (sign) => `\\${sign}`);

/** Substitutes 1 − x for the unknown x. */
function substituteComplement(polynomial: Polynomial, unknown: number): Polynomial {
  const other = complement(unknownPolynomial(unknown));
  return coefficientsIn(polynomial, unknown).reduceRight((all, one) => add(multiply(all, other), one), ZERO);
}

function formatFactored(polynomial: Polynomial, symbols: readonly string[]): string {
  if (polynomial.terms.size === 0) return '0';
  let rest = polynomial;
  const factors: string[] = [];
  for (const [unknown, symbol] of symbols.entries()) {
    const [lowered, count] = factorOutPowers(rest, unknown);
    const [complemented, complementCount] = factorOutPowers(substituteComplement(lowered, unknown), unknown);
    rest = complementCount > 0 ? substituteComplement(complemented, unknown) : lowered;
    factors.push(formatPower(symbol, count), formatPower(`(1 - ${symbol})`, complementCount));
  }
  // Variables come before brackets.
  const prefix = factors
    .filter((factor) => factor !== '')
    .sort((a, b) => Number(a.startsWith('(')) - Number(b.startsWith('(')))
    .join(' ');
  const terms = formatTerms(rest, symbols);
  if (prefix === '') return joinTerms(terms);
  if (terms.length > 1) return `${prefix} \\left(${joinTerms(terms)}\\right)`;
  const [only] = terms as [string];
  // A factor that stands alone needs no brackets.
  if (only === '1') return /^\([^()]*\)$/.test(prefix) ? prefix.slice(1, -1) : prefix;
  return only === '-1' ? `-${prefix}` : `${only} ${prefix}`;
}

/** Divides a nonzero polynomial by the highest possible power of an unknown. Returns the quotient and the exponent. */
function factorOutPowers({ terms, denominator }: Polynomial, unknown: number): [Polynomial, number] {
  const count = Math.min(...Array.from(terms.keys(), (term) => exponent(term, unknown)));
  const lowered = Array.from(terms, ([term, number]) => [term - count * unitTerm(unknown), number] as const);
  return [{ terms: new Map(lowered), denominator }, count];
}

const formatPower = (base: string, count: number): string =>
  count === 0 ? '' : count === 1 ? base : `${base}^{${count}}`;

/** Formats the terms, lowest degree first. */
function formatTerms(polynomial: Polynomial, symbols: readonly string[]): string[] {
  return sortedTerms(polynomial).map(([term, coefficient]) => {
    const number = formatFraction(rational(coefficient, polynomial.denominator));
    const variables = symbols.map((symbol, unknown) => formatPower(symbol, exponent(term, unknown)));
    const variable = variables.filter((one) => one !== '').join(' ');
    if (variable === '') return number;
    return number === '1' ? variable : number === '-1' ? `-${variable}` : `${number} ${variable}`;
  });
}

const joinTerms = (terms: readonly string[]): string =>
  terms.reduce((text, term) => (term.startsWith('-') ? `${text} - ${term.slice(1)}` : `${text} + ${term}`));

function formatFraction({ numerator, denominator }: Rational): string {
  if (denominator === 1n) return String(numerator);
  const size = numerator < 0n ? -numerator : numerator;
  return `${numerator < 0n ? '-' : ''}\\frac{${size}}{${denominator}}`;
}
