/* Tests a formula against the points that it is drawn through, and reports the lines that it misses. */

import { isEstimate, normalQuantile, rulesOut, wilson } from '../../stats/confidence-interval.js';
import { isMeasured, type Measured } from '../../stats/histogram.js';
import { formatValue } from '../../util/argument-checks.js';
import { distinct, groupBy, sum } from '../../util/collections.js';
import { formatList } from '../../util/format-text.js';
import { printWarning } from '../../util/warn-in-cell.js';
import { isShare } from '../core/format-text.js';
import {
  type ChartAxis,
  type DataPoint,
  type Interval,
  listLabels,
  PERCENT_UNIT,
  PLAIN_UNIT,
  type Plotted,
  type PlottedLine,
} from './line-chart/series.js';

/** The chance of rejecting a formula although it is right, for all points together. */
const FORMULA_RISK = 1e-4;

/** The interval of a value for a smaller chance of missing the truth. */
export function widenInterval(
  { y, interval }: DataPoint,
  reduce: (risk: number) => number,
): Pick<Interval, 'low' | 'high'> {
  if (interval === null) return { low: y, high: y };
  const confidence = 1 - reduce(1 - interval.confidence);
  if (isEstimate(interval)) return wilson(interval.count, interval.trials, confidence);
  const factor = normalQuantile(confidence) / normalQuantile(interval.confidence);
  return { low: y - factor * (y - interval.low), high: y + factor * (interval.high - y) };
}

/**
 * Whether chance can explain the distance between a point and the `y` of a formula.
 *
 * @param margin widens the interval of anything but a rate, whose test is valid for any number of trials
 */
function fitsPoint(value: DataPoint, y: number, risk: number, margin = 0): boolean {
  if (isEstimate(value.interval)) return !rulesOut(value.interval, y, risk);
  const { low, high } = widenInterval(value, () => risk);
  const slack = margin + 1e-9 * Math.max(1, Math.abs(value.y));
  return y >= low - slack && y <= high + slack;
}

/** Whether a line's exact curve may stand in for its points. A formula that misses the data must not. */
export function isConfirmed({ values, exact }: PlottedLine): boolean {
  if (exact === undefined) return false;
  return values.every((value) => {
    const y = exact.at(value.x);
    // A solved curve was tested when it was solved.
    return exact.origin === 'protocol'
      ? Number.isFinite(y)
      : fitsPoint(value, y, FORMULA_RISK / values.length);
  });
}

/** The share of the y axis that is about the size of a marker. */
const VISIBLE_DISTANCE = 0.02;

/**
 * Finds the lines whose formula misses a point by more than chance, and visibly. That takes more evidence than to
 * leave a formula unconfirmed, because a false alarm would discredit a right theory.
 */
export function findMissedLines({ lines, shares }: Plotted, axis: ChartAxis): PlottedLine[] {
  const { scale } = shares ? PERCENT_UNIT : PLAIN_UNIT;
  // A log axis has no place for 0, so its lower end stands for it.
  const locate = (y: number): number => (axis.log ? Math.log(y > 0 ? y : Math.min(axis.low, axis.high)) : y);
  const leastDistance = VISIBLE_DISTANCE * Math.abs(locate(axis.high) - locate(axis.low));
  const risk = FORMULA_RISK / sum(lines.map(({ values }) => values.length));
  return lines.filter(({ values, exact }) => {
    if (exact === undefined || exact.origin === 'protocol') return false;
    const spread = values.reduce(
      (most, { interval }) => Math.max(most, isMeasured(interval) ? estimateSpread(interval) : 0),
      0,
    );
    return values.some((value) => {
      const y = exact.at(value.x);
      const isVisible = Math.abs(locate(scale(y)) - locate(scale(value.y))) > leastDistance;
      return (
        Number.isFinite(y) &&
        isVisible &&
        !fitsPoint(value, y, risk, allowForRareRuns(value, y, spread, risk))
      );
    });
  });
}

/**
 * Estimates how far apart the runs behind a mean are, which a `Measured` does not keep. If they have two values, as when a timeout
 * strikes some of them, the distance is `tail + variance / tail`. A tail that is longer grows with the number of runs.
 */
function estimateSpread({ mean, high, p95, trials, confidence }: Measured): number {
  const variance = trials * ((high - mean) / normalQuantile(confidence)) ** 2;
  if (!(variance > 1e-18)) return 0;
  const tail = Math.abs(p95 - mean);
  // The 95th percentile is one run in 20, and an exponential tail grows with the logarithm.
  const growth = Math.max(1, Math.log(trials) / Math.log(20));
  // No run deviates by more than all of them together.
  return Math.min(growth * (tail + variance / tail), Math.sqrt(trials * variance));
}

/** A fault is rare if all trials of a point escape it with at least this chance. */
const ESCAPE_CHANCE = 1e-3;

/**
 * Returns how far the runs that a sample has missed could move its mean towards `y`. The interval knows only the runs that
 * occurred, so it is too narrow for a skewed measure, and has no width if they all agree. Infinite if the point cannot tell.
 *
 * @param spread how far apart the runs are, at the point of the line where they differ most
 */
function allowForRareRuns(
  { interval, parameters = {} }: DataPoint,
  y: number,
  spread: number,
  risk: number,
): number {
  if (interval === null) return Infinity;
  // An interval that came with the data has no number of runs.
  if (!isMeasured(interval)) return interval.high - interval.low || Infinity;
  const { mean, trials } = interval;
  if (trials < 2) return Infinity;
  // An event of up to this probability may have occurred in no run.
  const unseen = Math.log(1 / risk) / trials;
  const hasRareFault = Object.entries(parameters).some(
    ([name, rate]) => isShare(name) && Number(rate) > 0 && (1 - Number(rate)) ** trials > ESCAPE_CHANCE,
  );
  // A fault that no run has met may cost any amount, but can save no more than the mean.
  if (hasRareFault) return y > mean ? Infinity : unseen * Math.max(spread, Math.abs(mean));
  // If all runs agree, a rare one might still count one more.
  return unseen * (spread || 1);
}

const isFunctionOfX = ({ exact }: PlottedLine): boolean => exact?.origin === 'given' && !exact.parameters;

const ONE_FORMULA_PER_LINE =
  'In curve(), a formula receives only x. If the lines need different formulas, give `exact` an array with a function or null for each line.';

/** Warns of the lines that their formula misses, and returns a sentence to append to the caption. Empty if there are none. */
export function reportMissedLines(missed: readonly PlottedLine[], { lines }: Plotted): string {
  if (missed.length === 0) return '';
  const whose = lines.length > 1 ? ` for ${listLabels(missed)}` : '';
  const sentence = `The formula misses the points${whose} by more than chance.`;
  printWarning(
    [
      sentence,
      ...describeBooleans(lines),
      ...(lines.length > 1 && missed.some(isFunctionOfX) ? [ONE_FORMULA_PER_LINE] : []),
      'Check the formula and the protocol. If it is a bound or an approximation, give it as `reference` instead of `exact`.',
    ].join(' '),
  );
  return ` ${sentence}`;
}

/** A grid's boolean reaches a formula as a word, but that of a user's row stays a boolean. Each fails the test that suits the other. */
function describeBooleans(lines: readonly PlottedLine[]): string[] {
  const received = lines
    .flatMap(({ exact }) => Object.entries<unknown>(exact?.parameters ?? {}))
    .filter(([, value]) => typeof value === 'boolean' || value === 'true' || value === 'false');
  return Array.from(
    groupBy(received, ([name]) => name),
    ([name, entries]) => {
      const values = distinct(entries.map(([, value]) => value));
      const column = /^[A-Za-z_$][\w$]*$/.test(name) ? `row.${name}` : `row[${formatValue(name)}]`;
      const [kind, test] = values.every((value) => typeof value === 'string')
        ? ['a word', `\`${column} === 'true'\`, because the word 'false' counts as true in a condition`]
        : values.every((value) => typeof value === 'boolean')
          ? ['a boolean', `\`${column} === true\`, without quotes`]
          : ['a word or a boolean', `\`String(${column}) === 'true'\``];
      const listed = formatList(
        values.map((value) => formatValue(value)),
        'or',
      );
      return `The formula received \`${name}\` as ${kind} (${listed}). Test it with ${test}.`;
    },
  );
}
