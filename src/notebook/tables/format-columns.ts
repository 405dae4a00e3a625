/* Gives a table's columns their headings, units and rounding. */
import { RANGE_ENDS } from '../../engines/trials/extremes.js';
import { describeColumn, formatTitle } from '../../figures/charts/axis-titles.js';
import { capitalize, decapitalize, isShare } from '../../figures/core/format-text.js';
import {
  type Fields,
  formatValue,
  invalidArgument,
  suggestFraction,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatRate, roundSignificant } from '../../util/text/format-text.js';
import type { Result } from './find-results.js';

/** A table as its reader sees it. Every cell is text: nothing in it is read as markup. */
export interface TableText {
  readonly columns: readonly string[];
  readonly cells: readonly (readonly string[])[];
  /** The indices of the columns that are aligned right. */
  readonly numeric: readonly number[];
}

/** A column to show, with what the user chose for it. */
export interface ChosenColumn {
  readonly name: string;
  readonly heading?: string | undefined;
  readonly digits?: number | undefined;
}

export interface Presentation {
  readonly results: readonly Result[];
  /** The simulated systems. It is empty for a user's own numbers, whose times may be in any unit. */
  readonly systems: readonly string[];
  readonly intervals: boolean;
  /** The columns that do not come from these systems, such as `time: row.time.mean / 1000`. */
  readonly computed?: ReadonlySet<string>;
  /** Those of them that are named after a parameter but have other values, such as `loss: 100 * row.loss`. */
  readonly converted?: ReadonlySet<string>;
}

const PLAIN: Presentation = { results: [], systems: [], intervals: false };
const NO_VALUE = '–';

export function formatColumns(
  rows: readonly Fields[],
  chosen: readonly ChosenColumn[],
  presentation = PLAIN,
): TableText {
  const formatted = chosen.map((column) => formatColumn(rows, column, presentation));
  return {
    columns: formatted.map(({ heading }) => heading),
    cells: rows.map((_, i) => formatted.map(({ cells }) => cells[i] as string)),
    numeric: chosen.flatMap(({ name }, i) => (isNumeric(rows.map((row) => row[name])) ? [i] : [])),
  };
}

function formatColumn(
  rows: readonly Fields[],
  { name, heading, digits }: ChosenColumn,
  { results, systems, intervals, computed, converted }: Presentation,
): { heading: string; cells: string[] } {
  const result = results.find(({ statistics }) => statistics.has(name));
  const isPercentage =
    result?.isRate === true ||
    (results.length > 0 &&
      isShare(name) &&
      !converted?.has(name) &&
      !rows.some((row) => Number(row[name]) > 1));
  if (isPercentage) checkFractions(rows, name);
  // Without a decimal, an interval near 0 or 100 would mix precisions: 99 [95, 99.8].
  const least = intervals && result?.isRate ? 1 : 0;
  // The end of a range is no estimate, so the mean's interval does not round it.
  const isRangeEnd = RANGE_ENDS.some((end) => end === result?.statistics.get(name));
  const decimals = result && !isRangeEnd ? chooseDecimals(rows, result, results, least) : undefined;
  const cells = rows.map((row, i) => {
    const format = (value: unknown): string =>
      typeof value === 'number' && Number.isFinite(value)
        ? formatNumber(value, isPercentage, digits ?? decimals?.[i])
        : formatCell(name, value);
    // In a column with intervals, a value that never varies gets one too, so that the numbers line up.
    const hasInterval =
      intervals &&
      name === result?.value &&
      Number.isFinite(row[result.low]) &&
      rows.some((other) => Number(other[result.low]) < Number(other[result.high]));
    return (
      format(row[name]) + (hasInterval ? ` [${format(row[result.low])}, ${format(row[result.high])}]` : '')
    );
  });
  if (results.length === 0) return { heading: heading ?? name, cells };

  const { quantity, unit } = nameQuantity(result?.name ?? name, computed?.has(name) ? [] : systems);
  const title = heading ?? (result === undefined ? quantity : nameStatistic(rows, name, result, quantity));
  if (isPercentage) return { heading: title.includes('%') ? title : `${title} (%)`, cells };
  return {
    heading: unit === '' || unit.startsWith('%') || /\(|\bms\b/.test(title) ? title : `${title} (${unit})`,
    cells,
  };
}

/** A user's own rows may stand beside simulated ones, and give the same rate in per cent. */
function checkFractions(rows: readonly Fields[], column: string): void {
  for (const [i, { [column]: value }] of rows.entries()) {
    if (typeof value === 'number' && value > 1 + 1e-9)
      throw invalidArgument(
        `The column '${column}' in row ${i + 1} of a table`,
        'a fraction from 0 to 1',
        value,
        suggestFraction(value),
      );
  }
}

/** Names a column as a chart names its axis, unless it is a symbol or already a phrase. */
function nameQuantity(name: string, systems: readonly string[]): { quantity: string; unit: string } {
  if (!/^[a-z]{3}\w*$/i.test(name)) return { quantity: name.replace(/^[a-z]{3}/, capitalize), unit: '' };
  const { unit = '', ...words } = describeColumn(name, systems);
  return { quantity: formatTitle(words), unit };
}

function nameStatistic(rows: readonly Fields[], column: string, result: Result, quantity: string): string {
  const statistic = result.statistics.get(column);
  if (statistic !== '') return column === statistic ? capitalize(column) : `${quantity}, ${statistic}`;
  const isMean =
    column !== result.name ||
    rows.some((row) => `${column} p95` in row || (!result.isRate && `${column} trials` in row));
  return isMean && !/^mean/i.test(quantity) ? `Mean ${decapitalize(quantity)}` : quantity;
}

/**
 * Chooses the decimal places of a result in each row. They end at the first digit of the interval's half-width, or at the second
 * if that starts with 1.0 to 1.4. A row gets one more if that lines it up with the others, and all rates line up with each other.
 */
function chooseDecimals(
  rows: readonly Fields[],
  result: Result,
  all: readonly Result[],
  least: number,
): (number | undefined)[] {
  const listNeeded = ({ low, high, isRate }: Result): (number | undefined)[] =>
    rows.map((row) => {
      const halfWidth = ((Number(row[high]) - Number(row[low])) / 2) * (isRate ? 100 : 1);
      // A narrower interval is the rounding error of a value that never varies.
      const isUncertain = halfWidth > 1e-12 * Math.abs(Number(row[high]));
      return isUncertain ? Math.min(20, Math.max(least, Math.ceil(-Math.log10(halfWidth / 1.5)))) : undefined;
    });
  const aligned = (result.isRate ? all.filter(({ isRate }) => isRate) : [result]).flatMap(listNeeded);
  const most = aligned.reduce((a: number, b) => Math.max(a, b ?? 0), 0);
  return listNeeded(result).map((needed, i) => {
    if (needed !== undefined) return Math.min(most, needed + 1);
    // A value without an interval loses no digits to its neighbours.
    const value = Number(rows[i]?.[result.value]) * (result.isRate ? 100 : 1);
    return Number(value.toFixed(most)) === roundSignificant(value, 6) ? most : undefined;
  });
}

function formatNumber(value: number, isPercentage: boolean, decimals: number | undefined): string {
  const shown = isPercentage ? 100 * value : value;
  if (decimals === undefined) return String(Number.isInteger(shown) ? shown : roundSignificant(shown, 6));
  return isPercentage
    ? formatRate(shown, decimals, 100)
    : shown.toFixed(decimals).replace(/^-(?=[0.]*$)/, '');
}

const isMissing = (value: unknown): boolean => value === null || value === undefined || Number.isNaN(value);

function formatCell(column: string, value: unknown): string {
  if (isMissing(value)) return NO_VALUE;
  if (['number', 'string', 'boolean'].includes(typeof value)) return String(value);
  throw new ArgumentError(
    `The column '${column}' of a table holds ${formatValue(value)}, but a cell must be a number, a string or a boolean.`,
  );
}

/** Whether the values are numbers or numeric strings, such as '74.6%', apart from empty cells and dashes. */
function isNumeric(values: readonly unknown[]): boolean {
  const hasNumber = values.some((value) => typeof value === 'number');
  const pattern = hasNumber ? /^(-?\d[\d.,]*(e-\d+)? ?%?|[-–—]?)$/ : /^-?\d[\d.,]*(e-\d+)? ?%?$/;
  return values.every(
    (value) => isMissing(value) || typeof value === 'number' || pattern.test(String(value)),
  );
}
