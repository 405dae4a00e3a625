/* Queries on the columns of a user's rows. */
import { distinct } from '../../../util/algorithms/collections.js';
import type { PointRow } from '../heat-map/cells.js';
import { parseStatistic } from '../percentiles.js';

/** The most values that count as few. */
const FEW_VALUES = 12;

/** Columns of a sample that are results. */
const SAMPLE_RESULTS = ['violations', 'unfinished', 'warning', 'point'];

export const readSetting = (row: PointRow, column: string): number | string =>
  typeof row[column] === 'number'
    ? row[column]
    : typeof row[column] === 'object'
      ? ''
      : String(row[column] ?? '');

/** Numbers the different combinations of values in these columns from 0, and gives each row its number. */
export function numberRows(rows: readonly PointRow[], columns: readonly string[]): number[] {
  let numbers = rows.map(() => 0);
  for (const column of columns) {
    const [values, pairs] = [new Map<unknown, number>(), new Map<number, number>()];
    numbers = numbers.map((number, i) =>
      intern(pairs, number * rows.length + intern(values, rows[i]?.[column] ?? '')),
    );
  }
  return numbers;
}

function intern<Key>(known: Map<Key, number>, key: Key): number {
  const number = known.get(key) ?? known.size;
  if (number === known.size) known.set(key, number);
  return number;
}

/** Groups the rows that agree in these columns, and keeps their order. */
export function splitRows(rows: readonly PointRow[], columns: readonly string[]): PointRow[][] {
  const groups: PointRow[][] = [];
  for (const [i, number] of numberRows(rows, columns).entries()) {
    groups[number] ??= [];
    groups[number].push(rows[i] as PointRow);
  }
  return groups;
}

export const countValues = (rows: readonly PointRow[], columns: readonly string[]): number =>
  1 + numberRows(rows, columns).reduce((a, b) => Math.max(a, b), -1);

export const hasType = (rows: readonly PointRow[], column: string, type: string): boolean =>
  rows.some((row) => typeof row[column] === type);

/** Lists the columns that vary and could be parameters, because they hold plain values and are not plotted. */
export function listPlainColumns(rows: readonly PointRow[], plotted: readonly unknown[]): string[] {
  const names = plotted.map((quantity) => parseStatistic(rows, quantity).column ?? quantity);
  return distinct(rows.flatMap((row) => Object.keys(row)))
    .filter((column) => !names.includes(column) && !SAMPLE_RESULTS.includes(column))
    .filter((column) =>
      rows.every(
        (row) =>
          row[column] === null || (typeof row[column] !== 'object' && typeof row[column] !== 'function'),
      ),
    )
    .filter((column) => countValues(rows, [column]) > 1);
}

export const hasFewValues = (rows: readonly PointRow[], column: string): boolean =>
  countValues(rows, [column]) <= FEW_VALUES;

/** Whether most rows share their value in this column with another row. */
export const recurs = (rows: readonly PointRow[], column: string): boolean =>
  2 * splitRows(rows, [column]).filter(({ length }) => length === 1).length < rows.length;

/** The share of a column's values that the average point has. In a full grid, it is 1. */
export const measureCoverage = (
  rows: readonly PointRow[],
  point: readonly string[],
  column: string,
): number => countValues(rows, [...point, column]) / (countValues(rows, point) * countValues(rows, [column]));

export const listSteps = (values: readonly number[]): number[] =>
  values.slice(1).map((value, i) => value - (values[i] as number));

export function isMonotonic(values: readonly number[]): boolean {
  const steps = listSteps(values);
  return steps.every((step) => step >= 0) || steps.every((step) => step <= 0);
}
