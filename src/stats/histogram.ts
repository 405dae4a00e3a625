import { formatValue, isRecord } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { formatThrown } from '../util/user-values.js';
import { checkConfidence, normalQuantile } from './confidence-interval.js';

/** The number of occurrences of each value. Histograms of separate batches can be added. */
export type Histogram = { readonly [value: string]: number };

/** Summary statistics of a quantity measured once per run. */
export interface Measured {
  /** The number of runs that produced a value. */
  readonly trials: number;
  /** NaN if no run produced a value. */
  readonly mean: number;
  /** The confidence interval of the mean. It uses the normal approximation, which needs a few hundred runs. */
  readonly low: number;
  readonly high: number;
  /** The confidence level, such as 0.95. */
  readonly confidence: number;
  /** The 95th percentile: the smallest value that at least 95% of the runs do not exceed. */
  readonly p95: number;
}

/** A measure that keeps all its values, as those in the rows of `compare` do. */
export interface Distributed extends Measured {
  /** The middle value, or the mean of the two middle ones. NaN if no run produced a value. */
  readonly median: number;
  /** Each value that occurred, in ascending order, with the number of runs that had it. */
  readonly distribution: readonly { readonly value: number; readonly count: number }[];
}

export function isMeasured(value: unknown): value is Measured {
  return isRecord(value) && ['mean', 'low', 'high', 'confidence', 'p95'].every((part) => part in value);
}

/** Computes the mean, its confidence interval and the 95th percentile. */
export function summarizeHistogram(histogram: Histogram, confidence: number): Measured {
  checkConfidence(confidence);
  const values = listValues(histogram);
  const trials = values.reduce((sum, { count }) => sum + count, 0);
  const mean = values.reduce((sum, { value, count }) => sum + value * count, 0) / trials;
  const squares = values.reduce((sum, { value, count }) => sum + (value - mean) ** 2 * count, 0);
  const half = trials > 1 ? normalQuantile(confidence) * Math.sqrt(squares / (trials - 1) / trials) : 0;
  return {
    trials,
    mean,
    low: mean - half,
    high: mean + half,
    confidence,
    p95: findRanked(values, 0.95 * trials),
  };
}

/** Like {@link summarizeHistogram}, with the median and the values themselves. */
export function describeHistogram(histogram: Histogram, confidence: number): Distributed {
  const summary = summarizeHistogram(histogram, confidence);
  const distribution = listValues(histogram);
  const lower = findRanked(distribution, summary.trials / 2);
  const upper = findRanked(distribution, (summary.trials + 1) / 2);
  return { ...summary, median: (lower + upper) / 2, distribution };
}

const listValues = (histogram: Histogram): Distributed['distribution'] =>
  Object.entries(histogram)
    .map(([value, count]) => ({ value: Number(value), count }))
    .sort((a, b) => a.value - b.value);

/** Finds the smallest value that at least `rank` runs do not exceed. NaN if there is none. */
function findRanked(values: Distributed['distribution'], rank: number): number {
  let seen = 0;
  for (const { value, count } of values) {
    seen += count;
    if (seen >= rank) return value;
  }
  return Number.NaN;
}

export function addToHistogram(histogram: { [value: string]: number }, value: number, times: number): void {
  histogram[value] = (histogram[value] ?? 0) + times;
}

export function mergeHistograms(a: Histogram, b: Histogram): Histogram {
  const both = { ...a };
  for (const [value, times] of Object.entries(b)) addToHistogram(both, Number(value), times);
  return both;
}

/** Whether two histograms have the same counts, in any order. */
export const areHistogramsEqual = (a: Histogram, b: Histogram): boolean =>
  Object.keys({ ...a, ...b }).every((value) => a[value] === b[value]);

/** Calls a user-supplied measure and validates its result. */
export function evaluateMeasure<Input>(
  what: string,
  measure: (input: Input) => unknown,
  input: Input,
): number | null {
  let result: unknown;
  try {
    result = measure(input);
  } catch (error) {
    throw new ArgumentError(`${what} threw ${formatThrown(error)}.`, { cause: error });
  }
  if (result === null || (typeof result === 'number' && Number.isFinite(result))) return result;
  throw new ArgumentError(
    `${what} must return a finite number, or null for no value, but returned ${formatValue(result)}.`,
  );
}
