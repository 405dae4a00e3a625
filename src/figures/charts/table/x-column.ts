/* Decides what the x column of a user's rows is: a numeric parameter, a word, or a result. */
import { listRowDetails, nameColumn } from '../../../engines/compare/rows.js';
import { distinct } from '../../../util/collections.js';
import { ArgumentError } from '../../../util/errors.js';
import { isShare } from '../../core/format-text.js';
import { isSimulated } from '../../core/provenance.js';
import type { PointRow } from '../heat-map/cells.js';
import { type Drawn, rejectValue } from '../row-formula.js';
import {
  countValues,
  hasType,
  isCounter,
  isMonotonic,
  listPlainColumns,
  listSteps,
  splitRows,
  sum,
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
    check(x, (value) => /string|boolean|number/.test(typeof value));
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

  check(x, Number.isFinite);
  const isSet = isFunction || isShare(x) || swept.includes(x) || countValues(rows, [x]) < 0.75 * rows.length;
  if (isSet) return { kind: 'number', name: x };
  if (swept.length > 0) return chooseSwept();
  const lines = splitRows(rows, words).map((line) => line.map((row) => row[x]));
  if (lines.every((line) => isMonotonic(line) || isEvenlySpaced(line))) return { kind: 'number', name: x };
  const parameter = findParameter(rows, x, numeric, words);
  if (parameter !== undefined) return { kind: 'result', along: parameter };
  return { kind: lines.some((line) => line.length > CLOUD_POINTS) ? 'cloud' : 'number', name: x };
}

/** Finds the column that was set while x was measured: one that the rows follow, or whose runs have similar values of x. */
function findParameter(
  rows: readonly PointRow[],
  x: string,
  numeric: readonly string[],
  words: readonly string[],
): string | undefined {
  const measureScatter = (columns: readonly string[]): number =>
    sum(
      splitRows(rows, columns).flatMap((runs) => {
        const mean = sum(runs.map((row) => row[x])) / runs.length;
        return runs.map((row) => (row[x] - mean) ** 2);
      }),
    );
  const isRound = rows.every((row) => Number(Number(row[x]).toPrecision(2)) === row[x]);
  const repeated = numeric
    .filter((column) => !isRound && 2 * countValues(rows, [...words, column]) <= rows.length)
    .filter((column) => 2 * measureScatter([...words, column]) < measureScatter(words))
    .sort((a, b) => measureScatter([...words, a]) - measureScatter([...words, b]));
  const ordered = numeric.filter((column) => {
    // A running number gives the order in which the rows were written, and nothing else.
    if (isCounter(rows, column) && (isRound || countValues(rows, [column]) > CLOUD_POINTS)) return false;
    return splitRows(rows, words)
      .map((line) => line.map((row) => row[column]))
      .every((line) => distinct(line).length === line.length && (isMonotonic(line) || isEvenlySpaced(line)));
  });
  return repeated[0] ?? ordered[0];
}

/** Whether the values, once sorted, have equal differences or equal ratios. */
function isEvenlySpaced(values: readonly number[]): boolean {
  const sorted = distinct(values).sort((a, b) => a - b);
  return [sorted, sorted.map(Math.log)]
    .map(listSteps)
    .some(([first = 0, ...others]) => others.every((step) => Math.abs(step - first) <= 1e-9 * first));
}
