/* Queries on the columns of a user's rows. */
import { distinct, sum } from '../../../util/collections.js';
import type { PointRow } from '../heat-map/cells.js';

/** A column with more values than this is taken for a result or a running number, and not for a parameter. */
export const MAX_PARAMETER_VALUES = 24;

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
  return distinct(rows.flatMap((row) => Object.keys(row)))
    .filter((column) => !plotted.includes(column) && !SAMPLE_RESULTS.includes(column))
    .filter((column) =>
      rows.every(
        (row) =>
          row[column] === null || (typeof row[column] !== 'object' && typeof row[column] !== 'function'),
      ),
    )
    .filter((column) => countValues(rows, [column]) > 1);
}

/** Whether a column counts up in steps of 1, as the number of a run or its seed does. From 2 to 19, that is more often a size. */
export function isCounter(rows: readonly PointRow[], column: string): boolean {
  const values = distinct(rows.map((row) => row[column])).sort((a, b) => a - b);
  const [first] = values;
  return (
    Number.isInteger(first) && (first <= 1 || first >= 20) && values.every((value, i) => value === first + i)
  );
}

/** Whether the values have at most two significant digits, as those that people choose mostly do. */
export const areRound = (values: readonly number[]): boolean =>
  values.every((value) => Number(Number(value).toPrecision(2)) === value);

/** Whether the values, once sorted, have equal differences or equal ratios. */
export function isEvenlySpaced(values: readonly number[]): boolean {
  const sorted = distinct(values).sort((a, b) => a - b);
  return [sorted, sorted.map(Math.log)]
    .map(listSteps)
    .some(([first = 0, ...others]) => others.every((step) => Math.abs(step - first) <= 1e-9 * first));
}

export const listSteps = (values: readonly number[]): number[] =>
  values.slice(1).map((value, i) => value - (values[i] as number));

export function isMonotonic(values: readonly number[]): boolean {
  const steps = listSteps(values);
  return steps.every((step) => step >= 0) || steps.every((step) => step <= 0);
}

/** Adds up how far a line rises and falls. */
export const measureVariation = (values: readonly number[]): number => sum(listSteps(values).map(Math.abs));

/** Adds up the squared deviations of a number from its mean among the rows that agree in these columns. */
export function measureScatter(
  rows: readonly PointRow[],
  columns: readonly string[],
  read: (row: PointRow) => number,
): number {
  return sum(
    splitRows(rows, columns).map((runs) => {
      const values = runs.map(read).filter(Number.isFinite);
      const mean = sum(values) / values.length;
      return sum(values.map((value) => (value - mean) ** 2));
    }),
  );
}
