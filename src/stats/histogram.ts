import { formatValue, isRecord } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { formatThrown } from '../util/arguments/user-values.js';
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

/** The 97.5% quantiles of Student's t for 1 to 5 degrees of freedom, where the series below is too coarse. */
const T_QUANTILES = [12.706205, 4.302653, 3.182446, 2.776445, 2.570582];

/** Summarizes some values. The 95% interval is Student's, because they may be few, and NaN for a single one. */
export function summarizeValues(values: readonly number[]): Measured {
  const summary = summarizeHistogram(createHistogram(values), 0.95);
  const z = normalQuantile(0.95);
  const degrees = values.length - 1;
  // Abramowitz and Stegun, Handbook of Mathematical Functions, 26.7.5.
  const terms = [
    (z ** 3 + z) / 4,
    (5 * z ** 5 + 16 * z ** 3 + 3 * z) / 96,
    (3 * z ** 7 + 19 * z ** 5 + 17 * z ** 3 - 15 * z) / 384,
    (79 * z ** 9 + 776 * z ** 7 + 1482 * z ** 5 - 1920 * z ** 3 - 945 * z) / 92160,
  ];
  if (degrees === 0) return { ...summary, low: Number.NaN, high: Number.NaN };
  const t = T_QUANTILES[degrees - 1] ?? z + terms.reduceRight((sum, term) => (sum + term) / degrees, 0);
  const half = ((summary.high - summary.mean) * t) / z;
  return { ...summary, low: summary.mean - half, high: summary.mean + half };
}

const listValues = (histogram: Histogram): Distributed['distribution'] =>
  Object.entries(histogram)
    .map(([value, count]) => ({ value: Number(value), count }))
    .sort((a, b) => a.value - b.value);

/** Finds the smallest value that at least `rank` runs do not exceed. NaN if there is none. */
export function findRanked(values: Distributed['distribution'], rank: number): number {
  let seen = 0;
  for (const { value, count } of values) {
    seen += count;
    if (seen >= rank) return value;
  }
  return Number.NaN;
}

export function createHistogram(values: readonly number[]): Histogram {
  const histogram = {};
  for (const value of values) addToHistogram(histogram, value, 1);
  return histogram;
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

/** The two kinds of measure are easily confused, which shows as a TypeError or an undefined result. */
const ARGUMENTS = {
  end: 'Its argument is the end of a run, as in ({ nodes }) => …; only measure() passes the whole run.',
  run: 'Its argument is the whole run, whose final nodes are in run.end.nodes.',
};

/** Calls a user-supplied measure and validates its result. */
export function evaluateMeasure<Input>(
  what: string,
  measure: (input: Input) => unknown,
  input: Input,
  argument: keyof typeof ARGUMENTS,
): number | null {
  let result: unknown;
  try {
    result = measure(input);
  } catch (error) {
    throw new ArgumentError(
      `${what} threw ${formatThrown(error)}.${error instanceof TypeError ? ` ${ARGUMENTS[argument]}` : ''}`,
      { cause: error },
    );
  }
  if (result === null || (typeof result === 'number' && Number.isFinite(result))) return result;
  throw new ArgumentError(
    `${what} must return a finite number, or null for no value, but returned ${formatValue(result)}.${result === undefined ? ` ${ARGUMENTS[argument]}` : ''}`,
  );
}
