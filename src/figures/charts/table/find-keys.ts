/*
 * Finds the columns of a user's rows that say which line each row belongs to, by the rule of "Which rows make a line" in
 * docs/figures.md. Neither the plotted values nor the order of the rows have a say.
 */
import { sampleOrigins } from '../../../engines/simulate/result-provenance.js';
import type { Parameters } from '../../../model/system.js';
import { formatValue } from '../../../util/argument-checks.js';
import { distinct } from '../../../util/collections.js';
import { formatList } from '../../../util/format-text.js';
import { printWarning } from '../../../util/warn-in-cell.js';
import { isSimulated } from '../../core/provenance.js';
import type { PointRow } from '../heat-map/cells.js';
import { findExtent } from '../line-chart/axes.js';
import { findRole } from './column-roles.js';
import {
  countValues,
  hasFewValues,
  hasType,
  listPlainColumns,
  measureCoverage,
  readSetting,
  recurs,
  splitRows,
} from './columns.js';
import { ORIGIN } from './table.js';

export const OWN_DATA = 'own data';

/** The most lines that a column with an unknown name gives, if nearly every point has all its values. */
const MAX_GRID_VALUES = 24;

interface Question {
  /** The columns that locate a point on its line: x, both axes of a heat map, or none for a distribution or a cloud of points. */
  readonly axes: readonly string[];
  /** The other columns and formulas that are plotted. */
  readonly drawn: readonly unknown[];
  /** Whether each row summarizes many runs already, as an estimate does. */
  readonly areSummaries: boolean;
  /** The user's choice. Simulated rows are split by their other parameters too, because they are no runs. */
  readonly by?: readonly string[] | undefined;
}

/** Gives each row the values that name its line. The rows of a line that share a point are runs. */
export function findKeys(rows: readonly PointRow[], question: Question): Parameters[] {
  const { by } = question;
  const simulated = rows.filter(isSimulated);
  const own = rows.filter((row) => !isSimulated(row));
  const isMixed = simulated.length > 0 && own.length > 0;
  const columns = distinct([
    ...(isMixed && hasType(rows, 'protocol', 'string') && !question.axes.includes('protocol')
      ? ['protocol']
      : []),
    ...(by ?? []),
    ...(simulated.length > 0 ? separateSimulated(simulated, question) : []),
    ...(own.length > 0 && by === undefined ? chooseColumns(own, question) : []),
  ]);
  if (by === undefined) warnOfPooling(own, question, columns);
  const protocols = new Set(simulated.map(({ protocol }) => protocol));
  const needsOrigin =
    isMixed && (protocols.has(undefined) || own.some(({ protocol }) => !protocol || protocols.has(protocol)));
  return rows.map((row) => ({
    ...Object.fromEntries(columns.map((column) => [column, readSetting(row, column)])),
    ...(needsOrigin && { [ORIGIN]: isSimulated(row) ? 'simulated' : OWN_DATA }),
  }));
}

function chooseColumns(rows: readonly PointRow[], { axes, drawn, areSummaries }: Question): string[] {
  const count = (columns: readonly string[]): number => countValues(rows, [...axes, ...columns]);
  const plain = listPlainColumns(rows, [...axes, ...drawn]);
  const counters = plain.filter((column) => findRole(column) === 'run' && recurs(rows, column));
  const parameters = plain.filter((column) => findRole(column) === 'parameter');
  const point = [...axes, ...parameters];
  const isOnePoint = axes.length > 0 && count([]) === 1;
  const mayBeParameter = (column: string): boolean => {
    const role = findRole(column);
    if (role === 'run' || role === 'parameter') return false;
    if (areSummaries && counters.length === 0) return true;
    if (role === 'measurement') return false;
    const [isFew, isRecurring] = [hasFewValues(rows, column), recurs(rows, column)];
    const isInGrid =
      countValues(rows, [column]) <= MAX_GRID_VALUES && measureCoverage(rows, point, column) >= 0.8;
    if (role === 'ambiguous') return isFew && isRecurring && isInGrid;
    if (!hasType(rows, column, 'string')) return isFew ? isRecurring || isOnePoint : isRecurring && isInGrid;
    // Words with digits that do not recur are ids or dates.
    return isRecurring || (isFew && (isOnePoint || !hasDigits(rows, column)));
  };
  const others = sortBy(
    plain.filter(mayBeParameter),
    (column) => -measureCoverage(rows, [...point, ...counters], column),
  );
  for (const column of sortBy(others, (one) => Number(!isSetting(rows, one)))) {
    // Once the runs' numbers tell the rows apart, but for a few that were repeated, the remaining columns were measured.
    const isComplete = counters.length > 0 && count([...parameters, ...counters]) + 1 >= 0.95 * rows.length;
    if (!isComplete || isSetting(rows, column)) parameters.push(column);
  }
  const ranked = sortBy(parameters, (column) =>
    isSetting(rows, column) ? countValues(rows, [column]) : rows.length,
  );
  const chosen = dropRedundant(rows, axes, ranked);
  warnOfUnevenLines(rows, axes, chosen);
  return plain.filter((column) => chosen.includes(column));
}

/** Simulated rows are no runs, so any column may tell them apart. That with the fewest values is preferred. */
function separateSimulated(rows: readonly PointRow[], { axes, drawn }: Question): string[] {
  const plain = listPlainColumns(rows, [...axes, ...drawn]);
  const sampled = rows
    .flatMap(Object.values)
    .flatMap((value) => Object.keys(sampleOrigins.get(value)?.parameters ?? {}));
  const likeliest = sortBy(plain, (column) =>
    sampled.includes(column) ? 0 : hasType(rows, column, 'boolean') ? 2 : 1,
  );
  const chosen = dropRedundant(
    rows,
    axes,
    sortBy(likeliest, (column) => countValues(rows, [column])),
  );
  if (axes.length > 0 && countValues(rows, [...axes, ...chosen]) < rows.length) {
    printWarning(
      `Several rows have the same ${axes.join(' and ')}, and no parameter tells them apart, so their mean is drawn. For a line each, give them a column with their names.`,
    );
  }
  return plain.filter((column) => chosen.includes(column));
}

const hasDigits = (rows: readonly PointRow[], column: string): boolean =>
  rows.every((row) => /\d/.test(row[column] || 0));

const sortBy = (columns: readonly string[], rank: (column: string) => number): string[] =>
  columns
    .map((column) => ({ column, rank: rank(column) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ column }) => column);

/** Whether a column has the name of a parameter, or holds labels. */
const isSetting = (rows: readonly PointRow[], column: string): boolean =>
  findRole(column) === 'parameter' || (findRole(column) === 'unknown' && hasType(rows, column, 'string'));

/** Drops the columns that only follow x or the others, as a quorum follows the number of nodes. It starts with the last. */
function dropRedundant(
  rows: readonly PointRow[],
  axes: readonly string[],
  ranked: readonly string[],
): string[] {
  const points = countValues(rows, [...axes, ...ranked]);
  const [x = ''] = axes;
  const isNumeric = axes.length === 1 && !hasType(rows, x, 'string');
  let chosen = [...ranked];
  for (const column of ranked.toReversed()) {
    const others = chosen.filter((other) => other !== column);
    const isNeeded =
      column.toLowerCase() === 'protocol' ||
      countValues(rows, [...axes, ...others]) < points ||
      (isNumeric &&
        isSetting(rows, column) &&
        splitRows(rows, others).some((line) => alternates(line, x, column)));
    if (!isNeeded) chosen = others;
  }
  return chosen;
}

/** Whether the values of a column take turns along x, as those of two variants that were run at different sizes do. */
function alternates(rows: readonly PointRow[], x: string, column: string): boolean {
  const values = rows.toSorted((a, b) => a[x] - b[x]).map((row) => readSetting(row, column));
  return (
    recurs(rows, column) && values.filter((value, i) => value !== values[i - 1]).length > new Set(values).size
  );
}

const formatBy = (columns: readonly string[]): string => `\`by: [${columns.map(formatValue).join(', ')}]\``;

function warnOfPooling(
  rows: readonly PointRow[],
  { axes, drawn }: Question,
  chosen: readonly string[],
): void {
  const point = [...axes, ...chosen];
  const mixed = listPlainColumns(rows, [...point, ...drawn]).filter((column) => {
    const role = findRole(column);
    // Runs that are called 'before' and 'after' may be two experiments.
    if (role === 'run' && hasDigits(rows, column)) return false;
    const isFew = hasFewValues(rows, column);
    const mayBeParameter = recurs(rows, column)
      ? isFew || role === 'unknown'
      : isFew && isSetting(rows, column);
    return mayBeParameter && countValues(rows, [...point, column]) > countValues(rows, point);
  });
  const [first] = mixed;
  if (first === undefined) return;
  printWarning(
    `Rows that differ in ${formatList(mixed.map(formatValue))} are taken for runs of one experiment. To keep them apart, add ${formatBy([...chosen, first])} to the options. If they are runs, add ${formatBy(chosen)}.`,
  );
}

/** A measured count with an unknown name gives lines too. Its values are seldom equally frequent. */
function warnOfUnevenLines(
  rows: readonly PointRow[],
  axes: readonly string[],
  chosen: readonly string[],
): void {
  const doubtful = chosen.filter((column) => !isSetting(rows, column));
  const [least, most] = findExtent(splitRows(rows, [...axes, ...chosen]).map(({ length }) => length));
  if (doubtful.length === 0 || most <= 2 * least) return;
  printWarning(
    `The rows are split by ${formatList(doubtful.map(formatValue))}. If that was measured and not set, add ${formatBy(chosen.filter((column) => !doubtful.includes(column)))} to the options, and otherwise ${formatBy(chosen)}.`,
  );
}
