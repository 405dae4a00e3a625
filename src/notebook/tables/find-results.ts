/* Finds the columns of a table that are results with confidence intervals. */
import { RANGE_ENDS, type Range } from '../../engines/trials/extremes.js';
import { hasRate, isEstimate } from '../../stats/confidence-interval.js';
import { isMeasured } from '../../stats/histogram.js';
import type { Fields } from '../../util/arguments/argument-checks.js';

/** A rate or a mean, by the names of its columns. */
export interface Result {
  /** What was measured, such as 'time' for the column `time mean`. */
  readonly name: string;
  readonly value: string;
  readonly low: string;
  readonly high: string;
  /** All columns that have its unit, by what they add to its name: '', 'low', 'p95'. */
  readonly statistics: ReadonlyMap<string, string>;
  readonly isRate: boolean;
}

const STATISTICS = ['low', 'high', 'median', 'p90', 'p95', 'p99', 'exact', ...RANGE_ENDS];

/** Replaces each estimate by its rate and each measure by its mean, and adds columns such as `time low` for their other fields. */
export function flattenRow(row: Fields): Fields {
  const cells = new Map(Object.entries(row));
  for (const [column, cell] of Object.entries(row)) {
    if (!isMeasured(cell) && !isEstimate(cell)) continue;
    const value = isMeasured(cell) ? cell.mean : cell.rate;
    cells.set(column, Number.isNaN(value) ? null : value);
    const isMissing = isEstimate(cell) && !hasRate(cell);
    for (const [field, part] of Object.entries(cell)) {
      const name = `${column} ${field}`;
      if ([...STATISTICS, 'count', 'trials'].includes(field) && !cells.has(name))
        cells.set(name, isMissing ? null : part);
    }
  }
  return Object.fromEntries(cells);
}

/** Adds the two ends of its range after each measure that an adversary can change, because the mean alone would pass for the worst case. */
export const addRangeColumns = (columns: readonly string[], rows: readonly Fields[]): string[] =>
  columns.flatMap((column) => {
    const isRanged = rows.some(({ [column]: cell }) => {
      const { lowest, highest } = (isMeasured(cell) ? cell : {}) as Partial<Range>;
      return lowest !== highest;
    });
    const ends = isRanged ? RANGE_ENDS.map((end) => `${column} ${end}`) : [];
    return [column, ...ends.filter((name) => !columns.includes(name))];
  });

/**
 * Recognizes results by the names that figures and sweep files give their columns: `success` beside `success low` and
 * `success high`, `time mean` beside `time low`, and `rate` beside `low`.
 *
 * @param rows the rows as given
 * @param flat the same rows after {@link flattenRow}
 */
export function findResults(
  rows: readonly Fields[],
  flat: readonly Fields[],
  columns: readonly string[],
): Result[] {
  return columns.flatMap((value): Result[] => {
    const name = value.replace(/ mean$/, '');
    const prefix = value === 'rate' && !columns.includes('rate low') ? '' : `${name} `;
    const [low, high] = [`${prefix}low`, `${prefix}high`];
    if (!columns.includes(low) || !columns.includes(high)) return [];
    const statistics = new Map([[value, ''], ...STATISTICS.map((part) => [prefix + part, part] as const)]);
    const isMean = name !== value || columns.includes(`${prefix}p95`);
    const intervals = flat
      .map((row) => [row[low], row[value], row[high]])
      .filter((cells): cells is number[] => cells.every(Number.isFinite));
    const isRate =
      !isMean &&
      (rows.some((row) => isEstimate(row[value])) ||
        (intervals.length > 0 && intervals.every(isWilsonInterval)));
    return [{ name, value, low, high, statistics, isRate }];
  });
}

/**
 * Tells a rate from another number between 0 and 1, such as a time in seconds. At any confidence level, the odds of a rate are the
 * geometric mean of the odds of its Wilson interval's ends.
 */
function isWilsonInterval([low = 0, rate = 0, high = 0]: readonly number[]): boolean {
  const difference = low * high * (1 - rate) ** 2 - (1 - low) * (1 - high) * rate ** 2;
  return low >= 0 && high <= 1 && Math.abs(difference) < 1e-5 * (high - low) ** 2;
}
