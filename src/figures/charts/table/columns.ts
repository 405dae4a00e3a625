/* Queries on the columns of a user's rows. */
import { distinct, groupBy } from '../../../util/collections.js';
import type { PointRow } from '../heat-map/cells.js';

/** Columns of a sample that are results. */
const SAMPLE_RESULTS = ['violations', 'unfinished', 'warning', 'point'];

export const readSetting = (row: PointRow, column: string): number | string =>
  typeof row[column] === 'number' ? row[column] : String(row[column] ?? '');

export const identify = (row: PointRow, columns: readonly string[]): string =>
  JSON.stringify(columns.map((column) => readSetting(row, column)));

/** Groups the rows that agree in these columns, and keeps their order. */
export const splitRows = (rows: readonly PointRow[], columns: readonly string[]): PointRow[][] => [
  ...groupBy(rows, (row) => identify(row, columns)).values(),
];

export const countValues = (rows: readonly PointRow[], columns: readonly string[]): number =>
  new Set(rows.map((row) => identify(row, columns))).size;

export const hasType = (rows: readonly PointRow[], column: string, type: string): boolean =>
  rows.some((row) => typeof row[column] === type);

/** Lists the columns that vary and could be parameters, because they hold plain values and are not plotted. */
export function listPlainColumns(rows: readonly PointRow[], plotted: readonly unknown[]): string[] {
  return distinct(rows.flatMap((row) => Object.keys(row)))
    .filter((column) => !plotted.includes(column) && !SAMPLE_RESULTS.includes(column))
    .filter((column) =>
      rows.every((row) => row[column] === null || !/object|function/.test(typeof row[column])),
    )
    .filter((column) => countValues(rows, [column]) > 1);
}

/** Whether a column counts up from 0 or 1, as the number of a run does. */
export function isCounter(rows: readonly PointRow[], column: string): boolean {
  const values = distinct(rows.map((row) => row[column])).sort((a, b) => a - b);
  return (values[0] === 0 || values[0] === 1) && values.every((value, i) => value === values[0] + i);
}

export const listSteps = (values: readonly number[]): number[] =>
  values.slice(1).map((value, i) => value - (values[i] as number));

export function isMonotonic(values: readonly number[]): boolean {
  const steps = listSteps(values);
  return steps.every((step) => step >= 0) || steps.every((step) => step <= 0);
}

export const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** Adds up how far a line rises and falls. */
export const measureVariation = (values: readonly number[]): number => sum(listSteps(values).map(Math.abs));
