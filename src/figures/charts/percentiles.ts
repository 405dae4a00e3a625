/* Columns such as 'time median' and 'time p95', which rows need not have because they follow from `time`. */
import { sampleOrigins } from '../../engines/results/result-provenance.js';
import { type Distributed, findRanked, isMeasured, type Measured } from '../../stats/histogram.js';

/** Matches a statistic of a measure, as a table or a formula names it: 'time p95' or 'time.p95'. */
export const STATISTIC = /^(.+)[ .](mean|median|p[1-9]\d|lowest|highest)$/;

/** A median or percentile. It stands in the place of the mean, so it gets the same markers, but it has no interval. */
interface Percentile extends Measured {
  readonly statistic: string;
}

export const isPercentile = (value: unknown): value is Percentile =>
  isMeasured(value) && 'statistic' in value;

/** Splits 'time p95' into its column and its statistic, unless the rows have a column of that name. */
export function parseStatistic(
  rows: readonly object[],
  quantity: unknown,
): { column?: string; statistic?: string } {
  if (typeof quantity !== 'string') return {};
  const [, column, statistic] = STATISTIC.exec(quantity) ?? [];
  return column && statistic && !rows.some((row) => quantity in row) ? { column, statistic } : {};
}

/** Returns undefined if the measure has not kept the values that the statistic needs. */
export function selectStatistic(
  measure: Measured & Partial<Distributed>,
  statistic: string,
): Measured | undefined {
  if (statistic === 'mean' || measure.trials === 0) return measure;
  const { distribution, trials } = measure;
  const value: number | undefined =
    Reflect.get(measure, statistic) ??
    (distribution && statistic.startsWith('p')
      ? findRanked(distribution, (Number(statistic.slice(1)) * trials) / 100)
      : undefined);
  if (value === undefined) return undefined;
  const percentile: Percentile = { ...measure, statistic, mean: value, low: Number.NaN, high: Number.NaN };
  const origin = sampleOrigins.get(measure);
  if (origin !== undefined) sampleOrigins.set(percentile, origin);
  return percentile;
}
