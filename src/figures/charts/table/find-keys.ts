/* Finds the columns of a user's rows that say which line each row belongs to. */

import { isComparison } from '../../../engines/compare/rows.js';
import { sampleOrigins } from '../../../engines/simulate/result-provenance.js';
import type { Parameters } from '../../../model/system.js';
import { distinct, sum } from '../../../util/collections.js';
import { printWarning } from '../../../util/warn-in-cell.js';
import { isSimulated } from '../../core/provenance.js';
import type { PointRow } from '../heat-map/cells.js';
import { readNumber, type Value } from '../row-formula.js';
import {
  areRound,
  countValues,
  hasType,
  isCounter,
  isEvenlySpaced,
  isMonotonic,
  listPlainColumns,
  MAX_PARAMETER_VALUES,
  measureVariation,
  numberRows,
  readSetting,
  splitRows,
} from './columns.js';
import { classifyColumn, findParametersOfRuns, warnOfMixing } from './runs.js';
import { ORIGIN } from './table.js';

export const OWN_DATA = 'own data';

/** The most lines that have a name each, and too few rows for it to repeat. */
const MAX_NAMES = 7;

interface Question {
  /** The columns that locate a point on its line: x, both axes of a heat map, or none for a distribution or a cloud of points. */
  readonly axes: readonly string[];
  /** The other columns and formulas that are plotted. */
  readonly drawn: readonly unknown[];
  /** The value of each plotted quantity in each row. */
  readonly quantities: readonly (readonly Value[])[];
  /** The user's choice. Simulated rows are split by their other parameters too, because they are no runs. */
  readonly by?: readonly string[] | undefined;
}

/** Gives each row the values that name its line. The rows of a line that share a point are runs. */
export function findKeys(rows: readonly PointRow[], question: Question): Parameters[] {
  const { quantities, by } = question;
  // The quantity that varies most shows best which columns matter.
  const [heights = []] = quantities.toSorted((a, b) => new Set(b).size - new Set(a).size);
  const heightOf = new Map(rows.map((row, i) => [row, heights[i] ?? null]));
  const simulated = rows.filter(isSimulated);
  const own = rows.filter((row) => !isSimulated(row));
  const isMixed = simulated.length > 0 && own.length > 0;
  const columns = distinct([
    ...(isMixed && hasType(rows, 'protocol', 'string') && !question.axes.includes('protocol')
      ? ['protocol']
      : []),
    ...(by ?? []),
    ...(simulated.length > 0 ? chooseColumns(simulated, question, heightOf) : []),
    ...(own.length > 0 && by === undefined ? chooseColumns(own, question, heightOf) : []),
  ]);
  const protocols = new Set(simulated.map(({ protocol }) => protocol));
  const needsOrigin =
    isMixed && (protocols.has(undefined) || own.some(({ protocol }) => !protocol || protocols.has(protocol)));
  return rows.map((row) => ({
    ...Object.fromEntries(columns.map((column) => [column, readSetting(row, column)])),
    ...(needsOrigin && { [ORIGIN]: isSimulated(row) ? 'simulated' : OWN_DATA }),
  }));
}

function chooseColumns(
  rows: readonly PointRow[],
  { axes, drawn }: Question,
  heightOf: ReadonlyMap<PointRow, Value>,
): string[] {
  const count = (columns: readonly string[]): number => countValues(rows, columns);
  const arePoints = rows.some((row) => isSimulated(row) || typeof (heightOf.get(row) ?? 0) === 'object');
  const plain = listPlainColumns(rows, [...axes, ...drawn]);
  const candidates = plain.filter((column) => {
    const values = count([column]);
    const repeats = values <= rows.length / 1.5;
    if (values > MAX_PARAMETER_VALUES) return !arePoints && repeats && isCounter(rows, column);
    if (repeats || (arePoints && count(axes) === 1)) return true;
    // Many different words are ids or dates. Different numbers at a single point are a parameter if they look chosen.
    if (hasType(rows, column, 'string')) return arePoints || values <= MAX_NAMES;
    const numbers = rows.map((row) => row[column]);
    return count(axes) === 1 && isMonotonic(numbers) && (areRound(numbers) || isEvenlySpaced(numbers));
  });
  const ranked = rankColumns(rows, candidates);
  const chosen = dropRedundant(rows, axes, ranked);
  const measured = rows.filter((row) => heightOf.get(row) !== null);
  const readHeight = (row: PointRow): number => readNumber(heightOf.get(row) ?? Number.NaN);

  const areApart = count([...axes, ...chosen]) === rows.length;
  if (arePoints && !areApart && axes.length > 0) {
    printWarning(
      `Several rows have the same ${axes.join(' and ')}, and no parameter tells them apart, so their mean is drawn. For a line each, give them a column with their names, or name a column in the option \`by\`.`,
    );
  }
  if (!arePoints) {
    const splitRuns = (suspect?: string): string[] =>
      findParametersOfRuns(rows, axes, plain, readHeight, suspect);
    if (!areApart) return splitRuns();
    const numeric = chosen.filter((column) => !hasType(rows, column, 'string'));
    if (!isGrid(rows, axes, chosen)) return splitRuns(numeric.length === 1 ? numeric[0] : undefined);
    const listOthers = (column: string): string[] =>
      candidates.filter((other) => other !== column && chosen.includes(other));
    const kinds = chosen.map((column) =>
      classifyColumn(column, splitRows(measured, [...axes, ...listOthers(column)]), readHeight),
    );
    if (kinds.includes('runs')) return listOthers(chosen[kinds.lastIndexOf('runs')] as string);
    const doubtful = chosen[kinds.lastIndexOf('doubtful')];
    if (doubtful !== undefined) {
      warnOfMixing(doubtful, listOthers(doubtful));
      return listOthers(doubtful);
    }
    // Without an axis, a line needs several runs.
    if (axes.length === 0) return splitRuns();
  }
  warnOfRivals(rows, axes, chosen, ranked);
  const [x] = axes;
  const isNumeric = axes.length === 1 && x !== undefined && !hasType(rows, x, 'string');
  const all = isNumeric
    ? splitSaws(
        measured.toSorted((a, b) => a[x] - b[x]),
        chosen,
        ranked,
        readHeight,
      )
    : chosen;
  return candidates.filter((column) => all.includes(column));
}

const listSampledParameters = ([first = {}]: readonly PointRow[]): string[] =>
  Object.values(first).flatMap((value) => Object.keys(sampleOrigins.get(value)?.parameters ?? {}));

/**
 * Sorts the likeliest parameter first. That has the fewest values, because a parameter repeats and a result does not. In a
 * tie, it is a parameter of the sampled system, then one that is no boolean, then the first.
 */
function rankColumns(rows: readonly PointRow[], columns: readonly string[]): string[] {
  const sampled = listSampledParameters(rows);
  return columns
    .map((column) => ({
      column,
      values: countValues(rows, [column]),
      rank: sampled.includes(column) ? 0 : hasType(rows, column, 'boolean') ? 2 : 1,
    }))
    .sort((a, b) => a.values - b.values || a.rank - b.rank)
    .map(({ column }) => column);
}

/** Keeps the likeliest columns that tell as many rows apart as all of them do. */
function dropRedundant(
  rows: readonly PointRow[],
  axes: readonly string[],
  ranked: readonly string[],
): string[] {
  const separated = countValues(rows, [...axes, ...ranked]);
  let chosen = [...ranked];
  for (const column of ranked.toReversed()) {
    const others = chosen.filter((other) => other !== column);
    const isRequired = column === 'protocol' && isComparison(rows);
    if (!isRequired && countValues(rows, [...axes, ...others]) === separated) chosen = others;
  }
  return chosen;
}

/**
 * Whether most lines have most points, or the rows come line after line. Measured columns can tell runs apart too, but only by
 * chance.
 */
function isGrid(rows: readonly PointRow[], axes: readonly string[], chosen: readonly string[]): boolean {
  const words = chosen.filter((column) => hasType(rows, column, 'string'));
  const sizes = splitRows(rows, words).map((some) => countValues(some, axes) * countValues(some, chosen));
  const isInOrder = isMonotonic(numberRows(rows, chosen)) && 1.5 * countValues(rows, chosen) <= rows.length;
  return 2 * rows.length > sum(sizes) || isInOrder;
}

function warnOfRivals(
  rows: readonly PointRow[],
  axes: readonly string[],
  chosen: readonly string[],
  ranked: readonly string[],
): void {
  const count = (columns: readonly string[]): number => countValues(rows, columns);
  const sampled = listSampledParameters(rows);
  for (const column of chosen.filter((one) => !sampled.includes(one))) {
    const rival = ranked.find((other) => {
      const swapped = chosen.map((one) => (one === column ? other : one));
      return (
        count([...axes, ...swapped]) === count([...axes, ...chosen]) &&
        count(swapped) === count(chosen) &&
        count([...chosen, other]) > count(chosen)
      );
    });
    if (rival === undefined) continue;
    printWarning(
      `The rows are split into lines by '${column}', but '${rival}' would give other lines. Name the parameters with the option \`by\`.`,
    );
  }
}

/**
 * Two variants may have been run at different sizes, so that no x repeats. One line through both would be a saw.
 *
 * @param rows in ascending order of x
 */
function splitSaws(
  rows: readonly PointRow[],
  columns: readonly string[],
  ranked: readonly string[],
  readHeight: (row: PointRow) => number,
): readonly string[] {
  const measure = (lines: readonly PointRow[][]): number =>
    sum(lines.map((line) => measureVariation(line.map(readHeight))));
  let chosen = columns;
  for (const column of ranked.filter((one) => countValues(rows, [one]) <= MAX_PARAMETER_VALUES)) {
    const [before, after] = [splitRows(rows, chosen), splitRows(rows, [...chosen, column])];
    const changes = before.flatMap((line) =>
      line.filter((row, i) => readSetting(row, column) !== readSetting(line[i - 1] ?? row, column)),
    );
    const alternates = changes.length > after.length - before.length;
    const isSaw = alternates && measure(after) < 0.6 * measure(before);
    if (isSaw && after.every((line) => line.length > 1)) chosen = [...chosen, column];
  }
  return chosen;
}
