/*
 * A file of results often has a row for each run. Its parameters name the lines, and its other columns were measured. The
 * two are told apart by their layout: a loop sets a parameter, whereas a measured value comes as it will.
 */

import { wilson } from '../../../stats/confidence-interval.js';
import { summarizeValues } from '../../../stats/histogram.js';
import { distinct } from '../../../util/collections.js';
import { printWarning } from '../../../util/warn-in-cell.js';
import type { PointRow } from '../heat-map/cells.js';
import { findExtent } from '../line-chart/axes.js';
import { readNumber, type Value } from '../row-formula.js';
import {
  countValues,
  hasType,
  isCounter,
  isMonotonic,
  listSteps,
  MAX_PARAMETER_VALUES,
  measureVariation,
  numberRows,
  splitRows,
  sum,
} from './columns.js';

/**
 * Averages the runs at each point. If each is 0 or 1, the mean is a rate.
 *
 * @param points the values of the runs at each point
 */
export function averageRuns(points: readonly (readonly Value[])[]): Value[] {
  const present = points.map((runs) => runs.filter((value) => value !== null));
  const numbers = present.flat().filter((value) => typeof value === 'number');
  const areOutcomes =
    present.some((runs) => runs.length > 1) && numbers.every((value) => value === 0 || value === 1);
  return present.map((runs) => {
    const [first = null] = runs;
    if (areOutcomes && typeof first === 'number') return wilson(sum(runs.map(readNumber)), runs.length);
    return runs.length > 1 ? summarizeValues(runs.map(readNumber)) : first;
  });
}

/**
 * Whether a column of a full grid only numbers the runs. The height depends on a parameter steadily, or in the same way at
 * each point. Along the number of a run, it is noise.
 *
 * @param points the rows that differ only in this column
 */
export function numbersRuns(
  column: string,
  points: readonly (readonly PointRow[])[],
  readHeight: (row: PointRow) => number,
): boolean {
  const rows = points.flat();
  const count = countValues(rows, [column]);
  const counts = isCounter(rows, column);
  // Seeds need not count up, but a few arbitrary numbers are more often sizes.
  if (!rows.every((row) => Number.isInteger(row[column])) || count < (counts ? 3 : 5)) return false;
  const longest = findExtent(points.map((runs) => runs.length))[1];
  const profiles = points
    .filter((runs) => runs.length === longest)
    .map((runs) => runs.toSorted((a, b) => a[column] - b[column]).map(readHeight))
    .flatMap((heights) => {
      const variation = measureVariation(heights);
      return variation > 0 ? [heights.map((height) => height / variation)] : [];
    });
  if (profiles.length === 0) return counts && longest > 2;
  if (profiles.every(isMonotonic)) return false;
  const mean = (profiles[0] ?? []).map(
    (_, i) => sum(profiles.map((one) => one[i] as number)) / profiles.length,
  );
  // Each profile varies by 1. Their mean does too if they agree, and by less if noise cancels.
  if (measureVariation(mean) < 0.8) return true;
  const turns = listSteps(listSteps(mean).map(Math.sign)).filter((change) => Math.abs(change) === 2);
  return counts && turns.length > 1;
}

/** Chooses the parameters among the columns of runs, and warns if the means mix the values of another likely one. */
export function findParametersOfRuns(
  rows: readonly PointRow[],
  axes: readonly string[],
  columns: readonly string[],
): string[] {
  const few = columns.filter((column) => countValues(rows, [column]) <= MAX_PARAMETER_VALUES);
  const chosen: string[] = [];
  const splits = (column: string): boolean =>
    countValues(rows, [...axes, ...chosen, column]) > countValues(rows, [...axes, ...chosen]);
  const isWord = (column: string): boolean => !hasType(rows, column, 'number');
  const isSet = (column: string): boolean =>
    comesInBlocks(rows, [...axes, ...chosen], column) ||
    (isWord(column) && isBalanced(rows, [...axes, ...chosen], column, 0.75));
  // An inner loop shows its blocks only once the outer ones are known.
  for (;;) {
    const next = few.find((column) => splits(column) && isSet(column));
    if (next === undefined) break;
    chosen.push(next);
  }
  const parameters = columns.filter((column) => chosen.includes(column));
  const doubtful = columns.find((column) => {
    const count = countValues(rows, [...axes, ...chosen, column]);
    if (hasType(rows, column, 'string')) return few.includes(column) && count < rows.length && splits(column);
    // Numbers that never repeat were measured, or count the rows.
    const repeats = 2 * countValues(rows, [column]) <= rows.length;
    return repeats && splits(column) && isBalanced(rows, [...axes, ...chosen], column, 1);
  });
  if (doubtful !== undefined) {
    const format = (names: readonly string[]): string =>
      `by: [${names.map((name) => `'${name}'`).join(', ')}]`;
    printWarning(
      `Rows that differ in '${doubtful}' are taken for runs of one experiment. If it is a parameter, add \`${format([...parameters, doubtful])}\` to the options, and otherwise \`${format(parameters)}\`.`,
    );
  }
  return parameters;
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
