/*
 * A file of results often has a row for each run. Its parameters name the lines, and its other columns were measured. The
 * two are told apart by their layout: a loop sets a parameter, whereas a measured value comes as it will.
 */

import { wilson } from '../../../stats/confidence-interval.js';
import { summarizeValues } from '../../../stats/histogram.js';
import { distinct, sum } from '../../../util/collections.js';
import { printWarning } from '../../../util/warn-in-cell.js';
import type { PointRow } from '../heat-map/cells.js';
import { findExtent } from '../line-chart/axes.js';
import { readNumber, type Value } from '../row-formula.js';
import {
  countValues,
  hasType,
  isCounter,
  MAX_PARAMETER_VALUES,
  measureScatter,
  measureVariation,
  numberRows,
  splitRows,
} from './columns.js';

/**
 * Averages the runs at each point.
 *
 * @param points the values of the runs at each point
 * @param mayBeRates whether runs that are all 0 or 1 are outcomes, whose mean is a rate
 */
export function averageRuns(points: readonly (readonly Value[])[], mayBeRates: boolean): Value[] {
  const numbers = points.flat().filter((value) => typeof value === 'number');
  const areOutcomes =
    mayBeRates &&
    points.some((runs) => runs.length > 1) &&
    numbers.every((value) => value === 0 || value === 1);
  return points.map((runs) => {
    const present = runs.filter((value) => value !== null);
    const [first = null] = present;
    if (areOutcomes && typeof first === 'number') return wilson(sum(present.map(readNumber)), present.length);
    return runs.length > 1 && first !== null ? summarizeValues(present.map(readNumber)) : first;
  });
}

/**
 * Tells whether a column of a full grid is a parameter, or only numbers the runs. The height depends on a parameter steadily, or
 * in the same way at each point. Along the number of a run, it is noise. A counter is doubtful if its lines could not be read: they are
 * very many, or many and in no order, or they coincide.
 *
 * @param points the rows that differ only in this column
 */
export function classifyColumn(
  column: string,
  points: readonly (readonly PointRow[])[],
  readHeight: (row: PointRow) => number,
): 'parameter' | 'runs' | 'doubtful' {
  const longest = findExtent(points.map((runs) => runs.length))[1];
  if (longest < 2 || !isCounter(points.flat(), column)) return 'parameter';
  const profiles = points
    .filter((runs) => runs.length === longest)
    .map((runs) => runs.toSorted((a, b) => a[column] - b[column]).map(readHeight))
    .filter((heights) => measureVariation(heights) > 0);
  if (profiles.length === 0) return longest > 2 ? 'runs' : 'parameter';
  const span = sum(profiles.map(findExtent).map(([least, most]) => most - least));
  const isSteady = span >= (longest > 3 ? 0.85 : 0.99) * sum(profiles.map(measureVariation));
  // Scaled, each profile varies by 1. Their mean does too if they agree, and by less if noise cancels.
  const scales = profiles.map((heights) => profiles.length * measureVariation(heights));
  const mean = Array.from({ length: longest }, (_, i) =>
    sum(profiles.map((heights, at) => (heights[i] as number) / (scales[at] as number))),
  );
  if (!isSteady && measureVariation(mean) < 0.8) return 'runs';
  const [least, most] = findExtent(points.flat().map(readHeight));
  // The lines must be close on a linear axis and on a log axis.
  const coincide = profiles
    .map(findExtent)
    .every(
      ([low, high]) => (high - low) / (longest - 1) < Math.min(0.02 * (most - least), 0.05 * Math.abs(high)),
    );
  return coincide || longest > (isSteady ? MAX_PARAMETER_VALUES : 7) ? 'doubtful' : 'parameter';
}

/**
 * Chooses the parameters among the columns of runs, and warns if the means mix the values of another likely one.
 *
 * @param suspect a column that is in doubt already
 */
export function findParametersOfRuns(
  rows: readonly PointRow[],
  axes: readonly string[],
  columns: readonly string[],
  readHeight: (row: PointRow) => number,
  suspect?: string,
): string[] {
  const few = columns.filter((column) => countValues(rows, [column]) <= MAX_PARAMETER_VALUES);
  const known = [...axes];
  const splits = (column: string): boolean =>
    countValues(rows, [...known, column]) > countValues(rows, known);
  const repeats = (column: string): boolean => 2 * countValues(rows, [...known, column]) <= rows.length;
  const measureVariance = (groups: readonly string[]): number =>
    measureScatter(rows, groups, readHeight) / (rows.length - countValues(rows, groups));
  const matters = (column: string): boolean =>
    repeats(column) && measureVariance([...known, column]) < 0.5 * measureVariance(known);
  const isSet = (column: string): boolean =>
    comesInBlocks(rows, known, column) ||
    (hasType(rows, column, 'number')
      ? isBalanced(rows, known, column, 1) && matters(column)
      : isBalanced(rows, known, column, 0.75) && repeats(column));
  // An inner loop shows its blocks only once the outer ones are known.
  for (;;) {
    const next = few.find((column) => splits(column) && isSet(column));
    if (next === undefined) break;
    known.push(next);
  }
  const parameters = columns.filter((column) => known.includes(column));
  const doubtful = columns.filter(splits).find((column) => {
    if (column === suspect) return true;
    // Values that never recur were measured, or count the rows.
    if (2 * countValues(rows, [column]) > rows.length) return false;
    return hasType(rows, column, 'string') ? few.includes(column) : isBalanced(rows, known, column, 1);
  });
  if (doubtful !== undefined) warnOfMixing(doubtful, parameters);
  return parameters;
}

export function warnOfMixing(column: string, parameters: readonly string[]): void {
  const format = (names: readonly string[]): string => `by: [${names.map((name) => `'${name}'`).join(', ')}]`;
  printWarning(
    `Rows that differ in '${column}' are taken for runs of one experiment. If it is a parameter, add \`${format([...parameters, column])}\` to the options, and otherwise \`${format(parameters)}\`.`,
  );
}

/** Whether the runs at each point have the values of a column one block after the other, in blocks of similar length. */
function comesInBlocks(rows: readonly PointRow[], axes: readonly string[], column: string): boolean {
  const points = splitRows(rows, axes);
  const blocks = points.flatMap((runs) => {
    const values = numberRows(runs, [column]);
    return values.filter((value, i) => value !== values[i - 1]);
  });
  if (blocks.length > countValues(rows, [...axes, column])) return false;
  const lengthsByValue = splitRows(rows, [column]).map((some) =>
    splitRows(some, axes).map(({ length }) => length),
  );
  const [shortest] = findExtent(lengthsByValue.flat());
  // A loop over the runs may be the outermost.
  if (isCounter(rows, column) && lengthsByValue.length > shortest) return false;
  const isAlone = ({ length }: readonly number[]): boolean => length === 1 && points.length > 1;
  const isEven = (lengths: readonly number[]): boolean => {
    const [least, most] = findExtent(lengths);
    return 2 * least >= most;
  };
  // One variant may have been run once, and another often.
  if (hasType(rows, column, 'string'))
    return lengthsByValue.every((lengths) => isEven(lengths) && !(isAlone(lengths) && lengths[0] === 1));
  return shortest > 1 && isEven(lengthsByValue.flat()) && !lengthsByValue.some(isAlone);
}

/** Whether each value has about as many runs at each point: at least `share` of the most. */
function isBalanced(
  rows: readonly PointRow[],
  axes: readonly string[],
  column: string,
  share: number,
): boolean {
  const counts = splitRows(rows, [...axes, column]).map(({ length }) => length);
  const [least, most] = findExtent(counts);
  const cells = countValues(rows, axes) * distinct(rows.map((row) => row[column])).length;
  return least >= share * most && counts.length >= share * cells;
}
