import { distinct } from '../../util/algorithms/collections.js';
import { checkOptionNames, formatValue, suggestFraction } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatList } from '../../util/text/format-text.js';
import {
  formatLineLabel,
  formatNumeral,
  formatSetting,
  formatShare,
  isShare,
  toAxisUnits,
  toPercent,
} from '../core/format-text.js';
import { findCrossing, findHeightAt, type Point } from '../core/geometry.js';
import { ANSWER_PREFIX } from '../core/guess-marks.js';
import { type ChartPoint, getPath, type Series } from './line-chart/series.js';
import { type Line, QUANTITY, SWEEP } from './table/table.js';

/**
 * The trend from a line's first to its last value ('more', 'fewer' or 'less', 'same'), or the last value
 * itself. A proportion is a number from 0 to 1.
 */
export type Guess = string | number;

/** Whether the reader has filled in a guess at a point of a curve. An empty one is null, or has a null field. */
export function isGuessComplete(
  guess: Readonly<Record<string, Guess | null>> | null | undefined,
): guess is Readonly<Record<string, Guess>> {
  return guess !== undefined && guess !== null && !Object.values(guess).includes(null);
}

export interface Feedback {
  /** Shown above the plot, and at the end of the caption. */
  readonly answer?: string;
  /** Follows the answer in the caption. */
  readonly more?: string;
  /** The position of the guess's marker. */
  readonly guess?: Point;
}

/**
 * Compares a reader's guess with the first line. Returns the feedback text and, for a numeric guess, the position of
 * its marker. Two estimates whose intervals overlap count as the same.
 *
 * @throws ArgumentError for an invalid guess
 */
export function evaluateGuess(
  guess: Guess | null | undefined,
  series: readonly Series[],
  shares: boolean,
): Feedback {
  if (guess === undefined || guess === null) return {};
  const { label, points } = series[0] as Series;
  const includeLabel = series.length > 1;
  const format = (value: number): string => (shares ? formatShare(value / 100) : formatNumeral(value));
  const first = points[0] as ChartPoint;
  const last = points.at(-1) as ChartPoint;
  const from = `${includeLabel ? `${label}: ` : ''}${format(first.y)} to ${format(last.y)}`;
  if (typeof guess === 'number') {
    if (!Number.isFinite(guess) || (shares && (guess < 0 || guess > 1))) {
      throw new ArgumentError(
        `\`guess\` must be a finite number (between 0 and 1 for a rate), but is ${formatValue(guess)}. ${suggestFraction(guess)}`.trimEnd(),
      );
    }
    const height = shares ? guess * 100 : guess;
    return {
      answer: `${ANSWER_PREFIX} ${format(height)} at the end; it is ${format(last.y)}${includeLabel ? ` (${label})` : ''}.`,
      guess: { x: last.x, y: height },
    };
  }
  if (!['more', 'fewer', 'less', 'same'].includes(guess)) {
    throw new ArgumentError(
      `\`guess\` must be 'more', 'fewer' (or 'less'), 'same' or a number, but is ${formatValue(guess)}. ${shares ? suggestFraction(guess) : ''}`.trimEnd(),
    );
  }
  const fewer = guess === 'less' ? 'less' : 'fewer';
  const found = classifyTrend(first, last, fewer);
  return {
    answer:
      guess === found
        ? `${ANSWER_PREFIX} ${guess}, and so it is (${from}).`
        : `${ANSWER_PREFIX} ${guess}; it is ${found} (${from}).`,
  };
}

function classifyTrend(first: ChartPoint, last: ChartPoint, fewer: string): string {
  const overlap =
    (last.low ?? last.y) <= (first.high ?? first.y) && (first.low ?? first.y) <= (last.high ?? last.y);
  if (overlap && (last.y === first.y || first.low !== undefined)) return 'same';
  return last.y > first.y ? 'more' : fewer;
}

/**
 * Compares a reader's guess with its line, and returns the position of its marker and the feedback text.
 *
 * @param asked the guessed quantity: the outcome's rate (the default), or `x` for where that rate is reached
 * @throws ArgumentError if the guess does not identify one outcome and one line
 */
export function evaluatePointGuess(
  lines: readonly Line[],
  series: readonly Series[],
  x: string,
  guess: { readonly [name: string]: number | string },
  asked?: string,
): Feedback {
  const { [SWEEP]: _sweep, [QUANTITY]: _quantity, ...parameters } = lines[0]?.key ?? {};
  const groups = Object.keys(parameters);
  const outcomes = distinct(lines.map(({ key }) => String(key[QUANTITY])));
  checkOptionNames('`guess`', guess, [x, ...groups, ...outcomes]);
  const named = outcomes.filter((outcome) => guess[outcome] !== undefined);
  const [outcome] = named;
  const example = `{ ${x}: …, ${groups.map((name) => `${name}: …, `).join('')}${outcomes[0]}: … }`;
  if (named.length !== 1 || outcome === undefined || typeof guess[x] !== 'number') {
    throw new ArgumentError(
      `\`guess\` must give ${x} and one of ${formatList(outcomes)}, such as ${example}.`,
    );
  }
  const guessedX = guess[x];
  const share = guess[outcome];
  if (typeof share !== 'number' || !(share >= 0 && share <= 1)) {
    throw new ArgumentError(
      `guess.${outcome} must be a number from 0 to 1, but is ${formatValue(share)}. ${suggestFraction(share)}`.trimEnd(),
    );
  }
  const found = lines.filter(
    (line) =>
      line.key[QUANTITY] === outcome &&
      groups.every((name) => guess[name] === undefined || guess[name] === line.key[name]),
  );
  const [line] = found;
  for (const name of groups) {
    const values = [...new Set(lines.map((one) => one.key[name]))];
    if (guess[name] !== undefined && !values.includes(guess[name])) {
      const there = formatList(values.map(String));
      throw new ArgumentError(
        `guess.${name} is ${formatValue(guess[name])}, but the plot has lines only for ${there}.`,
      );
    }
  }
  if (line === undefined || found.length > 1) {
    throw new ArgumentError(`\`guess\` must identify one line, such as ${example}.`);
  }
  const path = getPath(series[lines.indexOf(line)] as Series);
  const place = toAxisUnits(x, guessedX);
  const actual = findHeightAt(path, place);
  if (actual === null) {
    throw new ArgumentError(
      `The guess is at ${formatSetting(x, guessedX)}, outside the range of the sweep. Change guess.${x}, or extend the sweep. ${isShare(x) ? suggestFraction(guessedX) : ''}`.trimEnd(),
    );
  }
  const group = groups.length > 0 ? `${formatLineLabel({ ...line.key, [QUANTITY]: '' })}, ` : '';
  // If the reader guessed x, the feedback is the x at which the line has the given rate.
  const crossing = findCrossing(path, toPercent(share));
  const there =
    crossing === null ? null : isShare(x) ? crossing / 100 : path.find((spot) => spot.x >= crossing)?.x;
  const spot = { x: place, y: toPercent(share) };
  if (asked === x) {
    // Omit the parameter's name, which the axis shows, so that the feedback fits above the plot.
    const format = (value: number) => (isShare(x) ? formatShare(value) : formatSetting(x, value));
    const actually = typeof there === 'number' ? `it is ${format(there)}` : 'it is nowhere';
    const answer = `${ANSWER_PREFIX} ${format(guessedX)}; ${actually} (${group}${outcome} ${formatShare(share)}).`;
    return { guess: spot, answer };
  }
  return {
    guess: spot,
    answer: `${ANSWER_PREFIX} ${formatShare(share)}; it is ${formatShare(actual / 100)} (${group}${formatSetting(x, guessedX)}).`,
    more:
      typeof there === 'number'
        ? ` It passes ${formatShare(share)} at ${isShare(x) ? `${x} ${formatShare(there)}` : formatSetting(x, there)}.`
        : '',
  };
}
