import {
  checkInteger,
  invalidArgument,
  isRecord,
  suggestFraction,
} from '../util/arguments/argument-checks.js';
import { erfinv } from './stdlib/special-functions.js';

/** The observed rate of an outcome, with a confidence interval from `low` to `high` for its true probability. */
export interface Estimate {
  readonly count: number;
  readonly trials: number;
  /** count / trials. */
  readonly rate: number;
  readonly low: number;
  readonly high: number;
  /** The confidence level, such as 0.95. */
  readonly confidence: number;
}

/** Rejects a confidence level that is not strictly between 0 and 1. */
export function checkConfidence(confidence: unknown): void {
  if (typeof confidence === 'number' && confidence > 0 && confidence < 1) return;
  throw invalidArgument(
    'confidence',
    'a number between 0 and 1',
    confidence,
    suggestFraction(confidence) || 'For 95%, write 0.95.',
  );
}

/** Returns the two-sided critical value z of the standard normal distribution for a confidence level. */
export function normalQuantile(confidence: number): number {
  const tail = (1 - confidence) / 2;
  // Very close to 1, the upper quantile is lost to rounding, so use the symmetric lower one.
  return 1 - tail < 1 ? invertNormalCdf(1 - tail) : -invertNormalCdf(tail);
}

const invertNormalCdf = (probability: number): number => Math.SQRT2 * erfinv(2 * probability - 1);

/**
 * Approximates the two-sided critical value of Student's t distribution by the Cornish–Fisher expansion. At 95% and
 * with 9 or more degrees of freedom, it is at most 0.2% too low.
 */
export function studentQuantile(confidence: number, degrees: number): number {
  const z = normalQuantile(confidence);
  return z + (z ** 3 + z) / (4 * degrees) + (5 * z ** 5 + 16 * z ** 3 + 3 * z) / (96 * degrees ** 2);
}

export function isEstimate(value: unknown): value is Estimate {
  return (
    isRecord(value) &&
    // JSON turns a missing rate into null.
    (typeof value.rate === 'number' || (value.rate === null && value.trials === 0)) &&
    ['count', 'low', 'high', 'confidence'].every((part) => part in value)
  );
}

/** False for an estimate of no trials, such as `undecided` where no run could count. */
export const hasRate = ({ rate }: Estimate): boolean => Number.isFinite(rate);

/**
 * Computes the Wilson score interval for `count` successes in `trials` trials. Unlike "rate ± 2 standard errors", it
 * stays accurate near 0 and 1 and never leaves that range.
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

/**
 * Whether an estimate rules out a probability. The true one is ruled out with a chance of at most `risk`, by the Chernoff
 * bound. A Wilson interval would not do: however wide, it often misses a tiny probability after a single occurrence.
 */
export function rulesOut({ count, trials }: Estimate, probability: number, risk: number): boolean {
  const clamped = Math.min(1, Math.max(0, probability));
  if (!(Math.abs(probability - clamped) < 1e-9)) return true;
  const diverge = (seen: number, share: number): number =>
    seen === 0 ? 0 : seen * Math.log(seen / (trials * share));
  return diverge(count, clamped) + diverge(trials - count, 1 - clamped) > Math.log(2 / risk);
}
