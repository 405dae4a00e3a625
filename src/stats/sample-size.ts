import { invalidArgument, suggestFraction } from '../util/arguments/argument-checks.js';
import { type Estimate, normalQuantile } from './confidence-interval.js';

/** The target precision of a sample. */
export interface Precision {
  /** The maximum distance from a rate to either end of its confidence interval. */
  readonly precision: number;
  /** The confidence level of the intervals. */
  readonly confidence: number;
  /** The maximum number of trials, or undefined for no limit. */
  readonly trials?: number | undefined;
}

/** A finer precision would need more trials than can be numbered exactly. */
const MIN_PRECISION = 1e-7;

export function checkPrecision(precision: unknown): void {
  if (typeof precision === 'number' && precision >= MIN_PRECISION && precision < 0.5) return;
  const isPercentage = typeof precision === 'number' && precision >= 0.5 && precision < 50;
  const advice = isPercentage ? suggestFraction(`${precision}%`) : '';
  throw invalidArgument(
    'precision',
    `a number from ${MIN_PRECISION} to below 0.5, such as 0.01`,
    precision,
    advice,
  );
}

/**
 * Returns the number of further trials that a sample needs after `counted` trials, or 0 if it is precise enough or has
 * reached its limit.
 *
 * The first stage is sized for an outcome that never occurs, and each later stage for the rates observed so far, so
 * there are usually three stages. Sequential stopping can reduce the coverage of an interval, but not with this few
 * stages: `test/stats/sample-size.test.ts` computes the coverage exactly.
 *
 * @param counts the number of occurrences of each outcome
 */
export function countRemainingTrials(
  counts: { readonly [outcome: string]: number },
  counted: number,
  { precision, confidence, trials = Number.MAX_SAFE_INTEGER }: Precision,
): number {
  const rates = counted === 0 ? [0] : Object.values(counts).map((count) => count / counted);
  const needed = Math.max(1, ...rates.map((rate) => countTrialsNeeded(rate, precision, confidence)));
  return Math.max(0, Math.min(needed, trials) - counted);
}

/**
 * Returns the smallest number of trials for which the Wilson interval around `rate` extends at most `precision` to each
 * side. Each end of that interval is the probability from which the rate is z standard errors away.
 */
function countTrialsNeeded(rate: number, precision: number, confidence: number): number {
  const ends = [rate - precision, rate + precision].filter((end) => end > 0 && end < 1);
  const variance = Math.max(...ends.map((end) => end * (1 - end)));
  return Math.ceil((normalQuantile(confidence) / precision) ** 2 * variance);
}

/** Formats a warning if the trial limit prevented reaching `precision`. Returns null otherwise. */
export function formatPrecisionWarning(estimates: readonly Estimate[], precision: number): string | null {
  const wide = estimates.filter(
    ({ rate, trials, confidence }) => countTrialsNeeded(rate, precision, confidence) > trials,
  );
  const [first] = wide;
  if (first === undefined) return null;
  const reached = Math.max(...wide.map(({ rate, low, high }) => Math.max(high - rate, rate - low)));
  return (
    `${first.trials.toLocaleString('en-US')} trials were too few for ± ${precision}: ` +
    `the widest interval is ± ${reached.toPrecision(2)}. Allow more trials or ask for less precision.`
  );
}
