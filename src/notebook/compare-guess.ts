import { escapeMarkup } from '../figures/core/format-text.js';
import { type Displayable, html } from '../jupyter/display.js';
import { checkNumber, checkOptionNames, checkString, formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { percent } from './table.js';

export interface GuessedOptions {
  /** What the numbers are: '%' for shares from 0 to 1, or a unit such as 'ms'. Default: none. */
  readonly unit?: string;
  /** Why it is so, in a sentence. */
  readonly why?: string;
  /** How far off a number may be and still count as close. Default: 0.05 for shares, else a fifth of the answer. */
  readonly close?: number;
}

/**
 * The answer to a reader's guess: right, close or not, what it is, and why. A number is right where it is written like
 * the answer, with one digit after the point.
 *
 * @param guess what the reader thinks
 * @param actual what it is; of the same kind
 * @throws ArgumentError where the two are not both numbers or both texts, or for an unknown option
 * @example
 * // Not so: you said 80.0 %, and it is 41.0 %.
 * show(guessed(0.8, 0.4096, { unit: '%' }));
 * // Close: you said 9 ms, and it is 10 ms.
 * show(guessed(9, 10, { unit: 'ms' }));
 */
export function guessed(guess: number, actual: number, options?: GuessedOptions): Displayable;
export function guessed(guess: string, actual: string, options?: GuessedOptions): Displayable;
export function guessed(
  guess: number | string,
  actual: number | string,
  options: GuessedOptions = {},
): Displayable {
  checkOptionNames('guessed', options, ['unit', 'why', 'close']);
  if (
    typeof guess !== typeof actual ||
    !(typeof guess === 'string' || (Number.isFinite(guess) && Number.isFinite(actual)))
  ) {
    throw new ArgumentError(
      `guessed compares two numbers or two texts, but was given ${formatValue(guess)} and ${formatValue(actual)}.`,
    );
  }
  const { unit = '', why = '' } = options;
  if (unit !== '') checkString('unit of guessed', unit);
  if (why !== '') checkString('why of guessed', why);
  const answer = (verdict: string, words: string) =>
    html(`<b>${verdict}</b>: ${escapeMarkup(why === '' ? `${words}.` : `${words}. ${why}`)}`);
  const say = (value: number | string) => written(value, unit);
  if (say(guess) === say(actual)) return answer('Right', `it is ${say(actual)}`);
  const verdict = isClose(guess, actual, unit, options.close) ? 'Close' : 'Not so';
  return answer(verdict, `you said ${say(guess)}, and it is ${say(actual)}`);
}

function written(value: number | string, unit: string): string {
  if (typeof value === 'string') return value;
  if (unit === '%') return percent(value);
  const number = String(Math.round(10 * value) / 10);
  return unit === '' ? number : `${number} ${unit}`;
}

function isClose(guess: unknown, actual: unknown, unit: string, close: number | undefined): boolean {
  if (typeof guess !== 'number' || typeof actual !== 'number') return false;
  const most = close ?? (unit === '%' ? 0.05 : Math.abs(actual) / 5);
  checkNumber('close of guessed', most, 0);
  return Math.abs(guess - actual) <= most;
}
