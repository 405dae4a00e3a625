/* Finds the columns of a user's rows that say which line each row belongs to. */

import { isComparison } from '../../../engines/compare/rows.js';
import { sampleOrigins } from '../../../engines/simulate/result-provenance.js';
import type { Parameters } from '../../../model/system.js';
import { distinct, groupBy } from '../../../util/collections.js';
import { printWarning } from '../../../util/warn-in-cell.js';
import type { PointRow } from '../heat-map/cells.js';
import { readNumber, type Value } from '../row-formula.js';

/** A column with more values than this is taken for a result or a running number, and not for a parameter. */
const MAX_PARAMETER_VALUES = 24;

/** Columns of a sample that are results. */
const SAMPLE_RESULTS = ['violations', 'unfinished', 'warning', 'point'];

const read = (row: PointRow, column: string): number | string =>
  typeof row[column] === 'number' ? row[column] : String(row[column] ?? '');

const identify = (row: PointRow, columns: readonly string[]): string =>
  JSON.stringify(columns.map((column) => read(row, column)));

/**
 * Gives each row the values that tell it from the other rows with its x. Of the columns that can, those with the fewest
 * values are chosen, because a parameter repeats and a result does not.
 *
 * @param drawn the columns and formulas along y
 * @param heights the first of them, in each row
 */
export function findKeys(
  rows: readonly PointRow[],
  x: string,
  drawn: readonly unknown[],
  heights: readonly Value[],
): Parameters[] {
  const count = (columns: readonly string[]): number =>
    new Set(rows.map((row) => identify(row, columns))).size;
  const has = (column: string, type: string): boolean => rows.some((row) => typeof row[column] === type);
  const sampled = Object.values(rows[0] ?? {}).flatMap((value) =>
    Object.keys(sampleOrigins.get(value)?.parameters ?? {}),
  );
  const candidates = distinct(rows.flatMap((row) => Object.keys(row)))
    .filter((column) => ![x, ...drawn, ...SAMPLE_RESULTS].includes(column))
    .filter((column) =>
      rows.every((row) => row[column] === null || !/object|function/.test(typeof row[column])),
    )
    .map((column) => ({ column, values: count([column]) }))
    .filter(({ values }) => values > 1 && values <= MAX_PARAMETER_VALUES)
    .filter(({ column, values }) => values <= rows.length / 1.5 || has(column, 'string') || count([x]) === 1);
  // Of two columns that do the same, a parameter of the sampled system stays, then one that is no boolean, then the first.
  const rank = (column: string): number => (sampled.includes(column) ? 0 : has(column, 'boolean') ? 2 : 1);
  const ranked = candidates.toSorted((a, b) => a.values - b.values || rank(a.column) - rank(b.column));

  let chosen = candidates.map(({ column }) => column);
  const separated = count([x, ...chosen]);
  for (const { column } of ranked.toReversed()) {
    const others = chosen.filter((other) => other !== column);
    const isRequired = column === 'protocol' && isComparison(rows);
    if (!isRequired && count([x, ...others]) === separated) chosen = others;
  }
  for (const column of chosen.filter((one) => !sampled.includes(one))) {
    const rival = ranked.find(({ column: other }) => {
      const swapped = chosen.map((one) => (one === column ? other : one));
      return (
        count([x, ...swapped]) === separated &&
        count(swapped) === count(chosen) &&
        count([...chosen, other]) > count(chosen)
      );
    });
    if (rival === undefined) continue;
    printWarning(
      `The rows are split into lines by '${column}', but '${rival.column}' would give other lines. Remove the column that is not a parameter from the rows.`,
    );
  }

  // Two variants may have been run at different sizes, so that no x repeats. One line through both would be a saw.
  const points = rows
    .flatMap((row, i) => {
      const height = heights[i] ?? null;
      return height === null ? [] : { row, y: readNumber(height) };
    })
    .sort((a, b) => a.row[x] - b.row[x]);
  const split = (columns: readonly string[]) => [
    ...groupBy(points, ({ row }) => identify(row, columns)).values(),
  ];
  const measureLength = (columns: readonly string[]): number =>
    split(columns)
      .flatMap((line) => line.map(({ y }, i) => Math.abs(y - (line[i - 1]?.y ?? y))))
      .reduce((a, b) => a + b, 0);
  for (const { column } of ranked) {
    const more = [...chosen, column];
    const changes = split(chosen).flatMap((line) =>
      line.filter(({ row }, i) => i > 0 && read(row, column) !== read(line[i - 1]?.row ?? row, column)),
    );
    const alternates = changes.length > split(more).length - split(chosen).length;
    const isSaw = alternates && measureLength(more) < 0.6 * measureLength(chosen);
    if (isSaw && split(more).every((line) => line.length > 1)) chosen = more;
  }
  const columns = candidates.map(({ column }) => column).filter((column) => chosen.includes(column));
  return rows.map((row) => Object.fromEntries(columns.map((column) => [column, read(row, column)])));
}
