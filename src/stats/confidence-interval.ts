import { checkInteger, formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { erfinv } from './stdlib/special-functions.js';

/** A share of trials, with an interval that holds the true probability with the confidence stated. */
export interface Estimate {
  readonly count: number;
  readonly trials: number;
  /** count / trials. */
  readonly rate: number;
  readonly low: number;
  readonly high: number;
  /** Such as 0.95. */
  readonly confidence: number;
}

/** Refuses what is not a confidence, such as 0.95. */
export function checkConfidence(confidence: unknown): void {
  if (typeof confidence === 'number' && confidence > 0 && confidence < 1) return;
  throw new ArgumentError(`confidence must be a number between 0 and 1, but is ${formatValue(confidence)}.`);
}

/** How many standard deviations to either side of the mean hold the share `confidence` of a normal distribution. */
export function normalQuantile(confidence: number): number {
  const tail = (1 - confidence) / 2;
  // So near to 1 that the upper quantile is lost to rounding; the lower one, as far from the mean, is not.
  return 1 - tail < 1 ? quantileAt(1 - tail) : -quantileAt(tail);
}

const quantileAt = (probability: number): number => Math.SQRT2 * erfinv(2 * probability - 1);

/**
 * The same for Student's distribution, by the first terms of the Cornish–Fisher expansion: at 95 % and with 9 degrees of freedom or
 * more it is 0.2 % too low at most.
 */
export function studentQuantile(confidence: number, degrees: number): number {
  const z = normalQuantile(confidence);
  return z + (z ** 3 + z) / (4 * degrees) + (5 * z ** 5 + 16 * z ** 3 + 3 * z) / (96 * degrees ** 2);
}

/** Whether a value is an estimate. */
export function isEstimate(value: unknown): value is Estimate {
  return (
    typeof value === 'object' &&
    value !== null &&
    typeof (value as Estimate).rate === 'number' &&
    ['count', 'low', 'high', 'confidence'].every((part) => part in value)
  );
}

/**
 * Wilson's score interval for a proportion. Unlike "rate ± 2 standard errors" it is right near 0
 * and 1 too, and never leaves that range.
 *
 * Source: E. B. Wilson, "Probable inference, the law of succession, and statistical inference",
 * Journal of the American Statistical Association 22 (1927), 209–212.
 *
 * @param confidence between 0 and 1
 * @throws ArgumentError unless 0 ≤ count ≤ trials, trials ≥ 1 and 0 < confidence < 1
 * @example
 * wilson(0, 10).high   // 0.2775…: ten failures in ten trials do not prove that it never works
 */
export function wilson(count: number, trials: number, confidence = 0.95): Estimate {
  checkInteger('trials', trials, 1);
  checkInteger('count', count, 0, trials);
  checkConfidence(confidence);
  const rate = count / trials;
  const z = normalQuantile(confidence);
  const spread = (z * z) / trials;
  const centre = (rate + spread / 2) / (1 + spread);
  const half = (z * Math.sqrt((rate * (1 - rate)) / trials + spread / (4 * trials))) / (1 + spread);
  return {
    count,
    trials,
    rate,
    low: count === 0 ? 0 : Math.max(0, centre - half),
    high: count === trials ? 1 : Math.min(1, centre + half),
    confidence,
  };
}
