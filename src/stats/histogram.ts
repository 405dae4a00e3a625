import { formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { checkConfidence, normalQuantile } from './confidence-interval.js';

/** How often each value came about, by the value. Those of two parts of a sample add up. */
export type Histogram = { readonly [value: string]: number };

/** A number that each run has one of, over many runs. */
export interface Measured {
  /** Runs that have such a number. */
  readonly trials: number;
  /** NaN where no run has one. */
  readonly mean: number;
  /** The mean's interval, by the normal distribution: for some hundred runs or more. */
  readonly low: number;
  readonly high: number;
  /** Such as 0.95. */
  readonly confidence: number;
  /** The 95th percentile: the least value that 95 % of the runs do not exceed. */
  readonly p95: number;
}

/** Whether a value is a number measured over many runs. */
export function isMeasured(value: unknown): value is Measured {
  return (
    typeof value === 'object' &&
    value !== null &&
    ['mean', 'low', 'high', 'confidence', 'p95'].every((part) => part in value)
  );
}

/** What a histogram comes to. */
export function summarizeHistogram(histogram: Histogram, confidence: number): Measured {
  checkConfidence(confidence);
  const values = Object.entries(histogram)
    .map(([value, times]) => ({ value: Number(value), times }))
    .sort((a, b) => a.value - b.value);
  const trials = values.reduce((sum, { times }) => sum + times, 0);
  const mean = values.reduce((sum, { value, times }) => sum + value * times, 0) / trials;
  const squares = values.reduce((sum, { value, times }) => sum + (value - mean) ** 2 * times, 0);
  const half = trials > 1 ? normalQuantile(confidence) * Math.sqrt(squares / (trials - 1) / trials) : 0;
  let seen = 0;
  const p95 = values.find(({ times }) => {
    seen += times;
    return seen >= 0.95 * trials;
  });
  return { trials, mean, low: mean - half, high: mean + half, confidence, p95: p95?.value ?? Number.NaN };
}

/** Counts one more, or several, of a value. */
export function addToHistogram(histogram: { [value: string]: number }, value: number, times: number): void {
  histogram[value] = (histogram[value] ?? 0) + times;
}

/** The histogram of two parts of a sample together. */
export function mergeHistograms(a: Histogram, b: Histogram): Histogram {
  const both = { ...a };
  for (const [value, times] of Object.entries(b)) addToHistogram(both, Number(value), times);
  return both;
}

/** Whether two histograms have the same counts, in any order. */
export const areHistogramsEqual = (a: Histogram, b: Histogram): boolean =>
  Object.keys({ ...a, ...b }).every((value) => a[value] === b[value]);

/**
 * What somebody's formula measures.
 *
 * @throws ArgumentError where it throws, or answers neither with a number nor with null
 */
export function evaluateMeasure<Asked>(
  what: string,
  formula: (asked: Asked) => unknown,
  asked: Asked,
): number | null {
  let answer: unknown;
  try {
    answer = formula(asked);
  } catch (error) {
    throw new ArgumentError(`${what} threw ${String(error)}.`, { cause: error });
  }
  if (answer === null || (typeof answer === 'number' && Number.isFinite(answer))) return answer;
  throw new ArgumentError(
    `${what} must answer with a number, or with null for none, but answered ${formatValue(answer)}.`,
  );
}
