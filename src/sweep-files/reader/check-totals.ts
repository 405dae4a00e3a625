/* A row of totals below a table would be plotted as one more run. */
import { sum } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { TextTable } from './find-table.js';

/** Spreadsheets leave the label empty, or use one of these. Locust writes 'Aggregated'. */
const LABEL = /^((grand )?totals?|sum|summe|gesamt|average|avg|mean|aggregated|all|overall|):?$/i;

/** These may also name a setting, such as an order of delivery or a level of consistency. */
const AMBIGUOUS_LABEL = /^(total|all|)$/i;

/** A total may be rounded. */
const TOLERANCE = 0.005;

/**
 * @param values the parsed columns
 * @param text the columns that the user has declared to be labels
 * @throws ArgumentError if the table ends with such labels, and the first of those rows has the sum or the mean of a column. After
 *   an ambiguous label, most of its numbers must be that.
 */
export function checkTotals(
  file: string,
  { columns }: TextTable,
  values: readonly (readonly unknown[])[],
  text: readonly string[],
): void {
  const [first, second] = columns;
  if (first === undefined || second === undefined || text.includes(first.heading)) return;
  const labels = first.cells.map((cell, row) => {
    const next = second.cells[row]?.text ?? '';
    return cell.text === '' && LABEL.test(next) ? next : cell.text;
  });
  const row = labels.findLastIndex((one) => !LABEL.test(one)) + 1;
  const label = labels[row];
  if (label === undefined || row < 2 || labels.indexOf(label) < row) return;
  const numeric = values.filter((column) => Number.isFinite(column[row]));
  const summed = numeric.filter((column) => isSummary(column[row] as number, column.slice(0, row)));
  if (summed.length <= (AMBIGUOUS_LABEL.test(label) ? numeric.length / 2 : 0)) return;
  throw new ArgumentError(
    `${file}, line ${first.cells[row]?.line}: this seems to be a row of totals, because it sums up the rows above. Delete it. If it is data, add the option text: ['${first.heading}'].`,
  );
}

function isSummary(value: number, above: readonly unknown[]): boolean {
  const numbers = above.filter(Number.isFinite) as number[];
  const isClose = (expected: number): boolean => Math.abs(value - expected) <= TOLERANCE * Math.abs(expected);
  const isMean = new Set(numbers).size > 1 && isClose(sum(numbers) / numbers.length);
  return numbers.length > 1 && ((value !== 0 && isClose(sum(numbers))) || isMean);
}
