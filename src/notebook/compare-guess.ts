import { warnOfPercentages } from '../figures/charts/check-units.js';
import { escapeMarkup } from '../figures/core/format-text.js';
import { type Displayable, html, metadataSymbol } from '../jupyter/display.js';
import { disableMath } from '../jupyter/html-bundle.js';
import {
  checkNumber,
  checkOptionNames,
  checkString,
  formatValue,
} from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { formatPercent } from '../util/text/format-text.js';

/** Options of {@link guessed}. */
export interface GuessedOptions {
  /** The unit: '%' for fractions from 0 to 1, or a unit such as 'ms'. Default: none. */
  readonly unit?: string;
  /** A sentence that explains the answer. */
  readonly why?: string;
  /** The largest difference that counts as close. Default: 0.05 for '%', and otherwise a fifth of the answer. */
  readonly close?: number;
}

/**
 * Tells the reader whether a guess is right, close or wrong, and gives the answer. Two numbers are equal if they agree
 * when displayed with one decimal place.
 *
 * @param guess the reader's guess, or null if there is none. The answer is then given without a verdict.
 * @param actual the correct answer, of the same type
 * @throws ArgumentError unless guess and answer are both finite numbers or both strings, or if an option is unknown
 * @example
 * // Not so: you said 80.0%, and it is 41.0%.
 * show(guessed(0.8, 0.4096, { unit: '%' }));
 * // Result: 41.0%.
 * show(guessed(null, 0.4096, { unit: '%' }));
 * // Close: you said 9 ms, and it is 10 ms.
 * show(guessed(9, 10, { unit: 'ms' }));
 */
export function guessed(guess: number | null, actual: number, options?: GuessedOptions): Displayable;
export function guessed(guess: string | null, actual: string, options?: GuessedOptions): Displayable;
export function guessed(
  guess: number | string | null,
  actual: number | string,
  options: GuessedOptions = {},
): Displayable {
  checkOptionNames('guessed()', options, ['unit', 'why', 'close']);
  const isValid = (value: unknown): boolean => typeof value === 'string' || Number.isFinite(value);
  if (!isValid(actual) || (guess !== null && !(isValid(guess) && typeof guess === typeof actual))) {
    throw new ArgumentError(
      `guessed() compares two numbers or two strings, but was given ${formatValue(guess)} and ${formatValue(actual)}.`,
    );
  }
  const { unit = '', why = '' } = options;
  if (unit !== '') checkString('unit of guessed()', unit);
  if (why !== '') checkString('why of guessed()', why);
  if (unit === '%') {
    for (const [what, value] of Object.entries({
      'The guess': guess,
      'The answer': actual,
      '`close`': options.close,
    })) {
      if (typeof value === 'number') warnOfPercentages(what, [value]);
    }
  }
  const answer = (verdict: string, words: string) =>
    html(disableMath(`<b>${verdict}</b>: ${escapeMarkup(why === '' ? `${words}.` : `${words}. ${why}`)}`));
  const format = (value: number | string) => formatGuess(value, unit);
  if (guess === null) return answer('Result', format(actual));
  if (format(guess) === format(actual)) return markAsVerdict(answer('Right', `it is ${format(actual)}`));
  const verdict = isClose(guess, actual, unit, options.close) ? 'Close' : 'Not so';
  return markAsVerdict(answer(verdict, `you said ${format(guess)}, and it is ${format(actual)}`));
}

/** The workbook's JupyterLab announces an output with this mark to a screen reader. */
function markAsVerdict(shown: Displayable): Displayable {
  return Object.assign(shown, { [metadataSymbol]: () => ({ quorumlab: { judgesGuess: true } }) });
}

function formatGuess(value: number | string, unit: string): string {
  if (typeof value === 'string') return value;
  if (unit === '%') return formatPercent(value, 1);
  const number = String(Math.round(10 * value) / 10);
  return unit === '' ? number : `${number} ${unit}`;
}

function isClose(guess: unknown, actual: unknown, unit: string, close: number | undefined): boolean {
  if (typeof guess !== 'number' || typeof actual !== 'number') return false;
  const tolerance = close ?? (unit === '%' ? 0.05 : Math.abs(actual) / 5);
  checkNumber('close of guessed()', tolerance, 0);
  return Math.abs(guess - actual) <= tolerance;
}
