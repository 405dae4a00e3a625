import { formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { type Estimate, normalQuantile } from './confidence-interval.js';

/** How exact a sample is to be. */
export interface Precision {
  /** What stands behind the ±: no end of an interval is farther from its rate. */
  readonly precision: number;
  /** Of the intervals. */
  readonly confidence: number;
  /** The most trials that may be spent; undefined for as many as it takes. */
  readonly trials?: number | undefined;
}

/** Finer than this, trials could not be numbered. */
const FINEST = 1e-7;

/** Refuses what is not a precision, such as 0.01. */
export function checkPrecision(precision: unknown): void {
  if (typeof precision === 'number' && precision >= FINEST && precision < 0.5) return;
  throw new ArgumentError(
    `precision must be a number from ${FINEST} to below 0.5, such as 0.01, but is ${formatValue(precision)}.`,
  );
}

/**
 * How many more trials a sample needs, after those that were counted; 0 where it is precise enough, or may spend no more.
 *
 * The first stage has as many trials as suffice where an outcome never comes about. Each further one is as long as the rates
 * so far ask for, so mostly there are three. To look at the rates and then go on could cost the intervals their confidence;
 * with so few looks it does not: `test/stats/sample-size.test.ts` computes the coverage exactly.
 *
 * @param counts how often each outcome came about
 */
export function countRemainingTrials(
  counts: { readonly [outcome: string]: number },
  counted: number,
  { precision, confidence, trials = Number.MAX_SAFE_INTEGER }: Precision,
): number {
  const rates = counted === 0 ? [0] : Object.values(counts).map((count) => count / counted);
  const needed = Math.max(1, ...rates.map((rate) => trialsFor(rate, precision, confidence)));
  return Math.max(0, Math.min(needed, trials) - counted);
}

/**
 * The fewest trials with which Wilson's interval around a rate reaches no farther than `precision`. An end of it is the
 * probability from which the rate is z standard errors away.
 */
function trialsFor(rate: number, precision: number, confidence: number): number {
  const ends = [rate - precision, rate + precision].filter((end) => end > 0 && end < 1);
  const variance = Math.max(...ends.map((end) => end * (1 - end)));
  return Math.ceil((normalQuantile(confidence) / precision) ** 2 * variance);
}

/** Says that the trials did not suffice for the precision, and what was reached; null where they did. */
export function formatPrecisionWarning(estimates: readonly Estimate[], precision: number): string | null {
  const wide = estimates.filter(
    ({ rate, trials, confidence }) => trialsFor(rate, precision, confidence) > trials,
  );
  const [first] = wide;
  if (first === undefined) return null;
  const reached = Math.max(...wide.map(({ rate, low, high }) => Math.max(high - rate, rate - low)));
  return (
    `${first.trials.toLocaleString('en-US')} trials were too few for ± ${precision}: ` +
    `an interval reaches ${reached.toPrecision(2)} from its rate.`
  );
}
