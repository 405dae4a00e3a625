/* Decides what the x column of a user's rows is: a numeric parameter, a word, or a result. */
import { listRowDetails, nameColumn } from '../../../engines/compare/rows.js';
import { distinct } from '../../../util/collections.js';
import { ArgumentError } from '../../../util/errors.js';
import { isShare } from '../../core/format-text.js';
import { isSimulated } from '../../core/provenance.js';
import type { PointRow } from '../heat-map/cells.js';
import { type Drawn, rejectValue } from '../row-formula.js';
import {
  areRound,
  countValues,
  hasType,
  isCounter,
  isEvenlySpaced,
  isMonotonic,
  listPlainColumns,
  measureScatter,
  splitRows,
} from './columns.js';

export type XColumn =
  | { readonly kind: 'number' | 'word'; readonly name: string }
  /** A measured number that no parameter explains. Its points are not joined. */
  | { readonly kind: 'cloud'; readonly name: string }
  /** Its points are joined in the order of the parameter `along`. Without one, each row is a point of its own. */
  | { readonly kind: 'result'; readonly along: string | undefined };

export interface RowSelection {
  readonly x: Drawn<PointRow>;
  readonly drawn: readonly Drawn<PointRow>[];
  readonly by?: readonly string[] | undefined;
  readonly along?: string | undefined;
  /** Whether an option, such as `exact`, treats y as a function of x. */
  readonly isFunction?: boolean;
}

/** With more points than this in no order, a line through them would be a scribble. */
const CLOUD_POINTS = 24;

/** @throws ArgumentError if a row lacks a value for x or for `along` */
export function classifyX(rows: readonly PointRow[], selection: RowSelection): XColumn {
  const { x, drawn, by = [], along, isFunction } = selection;
  const check = (column: string, isValid: (value: unknown) => boolean): void => {
    const i = rows.findIndex((row) => !isValid(row[column]));
    if (i >= 0) rejectValue(rows[i] as PointRow, i, column, rows[i]?.[column]);
  };
  if (typeof x === 'string' && (hasType(rows, x, 'string') || hasType(rows, x, 'boolean'))) {
    if (along !== undefined)
      throw new ArgumentError(`\`along\` does not apply, because '${x}' has words and gets bars. Remove it.`);
    const i = rows.findIndex((row) => !/string|boolean|number/.test(typeof row[x]));
    if (i >= 0)
      throw new ArgumentError(
        `Row ${i} has no word in '${x}', so its bar has no place. Give it one, or filter it out.`,
      );
    return { kind: 'word', name: x };
  }
  if (along !== undefined) {
    check(along, Number.isFinite);
    return { kind: 'result', along };
  }
  const plain = listPlainColumns(rows, [x, ...drawn, ...by]);
  const numeric = plain.filter((column) => rows.every((row) => Number.isFinite(row[column])));
  const swept = listRowDetails(rows).flatMap(({ point }) => Object.keys(point).map(nameColumn));
  const chooseSwept = (): XColumn => ({
    kind: 'result',
    along: numeric
      .filter((column) => swept.length === 0 || swept.includes(column))
      .sort((a, b) => countValues(rows, [b]) - countValues(rows, [a]))[0],
  });
  const words = [
    ...by,
    ...plain.filter(
      (column) => hasType(rows, column, 'string') && 2 * countValues(rows, [column]) <= rows.length,
    ),
  ];
  if (typeof x !== 'string') {
    if (rows.some(isSimulated)) return chooseSwept();
    const values = rows.map((row) => ({ ...row, '': x(row) }));
    return { kind: 'result', along: findParameter(values, '', numeric, words) };
  }
  if (rows.some((row) => typeof (row[x] ?? 0) === 'object')) return chooseSwept();

  const measured = rows.filter((row) => Number.isFinite(row[x]));
  const counts = splitRows(measured, [x]).map(({ length }) => length);
  const isSet = isFunction || isShare(x) || swept.includes(x) || counts.every((count) => count > 1);
  const isVaried = counts.length >= 0.75 * measured.length;
  if (!isSet && isVaried && swept.length > 0) return chooseSwept();
  const lines = splitRows(measured, words).map((line) => line.map((row) => row[x]));
  const isInOrder = (line: readonly number[]): boolean =>
    distinct(line).length === line.length && (isMonotonic(line) || isEvenlySpaced(line));
  const isNumber = isSet || swept.length > 0 || lines.every(isInOrder);
  const parameter = isNumber ? undefined : findParameter(measured, x, numeric, words);
  if (parameter !== undefined) return { kind: 'result', along: parameter };
  check(x, Number.isFinite);
  const isCloud =
    !isNumber && isVaried && lines.some((line) => line.length > CLOUD_POINTS && !isMonotonic(line));
  return { kind: isCloud ? 'cloud' : 'number', name: x };
}

/** Finds the column that was set while x was measured: one whose runs have similar values of x, or one that the rows follow. */
function findParameter(
  rows: readonly PointRow[],
  x: string,
  numeric: readonly string[],
  words: readonly string[],
): string | undefined {
  const measure = (...columns: string[]): number =>
    measureScatter(rows, [...words, ...columns], (row) => row[x]);
  const lines = splitRows(rows, words);
  const looksChosen = areRound(rows.map((row) => row[x]));
  const isSteady = lines.every((line) => isMonotonic(line.map((row) => row[x])));
  const isMeasured = !looksChosen && !isSteady && 4 * countValues(rows, [x]) >= 3 * rows.length;
  const recurring = numeric.filter(
    (column) => isMeasured && 2 * countValues(rows, [...words, column]) <= rows.length,
  );
  // In a grid, each value has as many rows as any other, and only the parameters together explain x.
  const grid = recurring.filter(
    (column) =>
      !isCounter(rows, column) && new Set(splitRows(rows, [column]).map(({ length }) => length)).size === 1,
  );
  const repeated = recurring
    .filter((column) => 2 * (grid.includes(column) ? measure(...grid) : measure(column)) < measure())
    .sort(
      (a, b) =>
        Number(grid.includes(b)) - Number(grid.includes(a)) ||
        countValues(rows, [b]) - countValues(rows, [a]),
    );
  const ordered = numeric.filter((column) => {
    // A running number gives the order in which the rows were written, and nothing else.
    if (isCounter(rows, column) && (looksChosen || isSteady || countValues(rows, [column]) > CLOUD_POINTS))
      return false;
    return lines
      .map((line) => line.map((row) => row[column]))
      .every((line) => {
        const isChosen = isEvenlySpaced(line) || (!looksChosen && areRound(line) && isMonotonic(line));
        return line.length > 3 && distinct(line).length === line.length && isChosen;
      });
  });
  return repeated[0] ?? ordered[0];
}
