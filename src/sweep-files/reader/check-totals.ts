/* A row of totals below a table would be plotted as one more run. */
import { sum } from '../../util/collections.js';
import { ArgumentError } from '../../util/errors.js';
import type { TextTable } from './find-table.js';

/** Spreadsheets leave the label empty, or use one of these. Locust writes 'Aggregated'. */
const LABEL = /^((grand )?totals?|sum|summe|gesamt|average|avg|mean|aggregated|all|overall|):?$/i;

/** A total may be rounded. */
const TOLERANCE = 0.005;

/**
 * The label alone proves nothing, because 'total' is also an order of delivery.
 *
 * @param values the parsed columns
 * @param text the columns that the user has declared to be labels
 * @throws ArgumentError if the last row has such a label, and the sum or the mean of a column
 */
export function checkTotals(
  file: string,
  { columns }: TextTable,
  values: readonly (readonly unknown[])[],
  text: readonly string[],
): void {
  const at = Math.max(
    0,
    columns.findIndex(({ cells }) => cells.at(-1)?.text !== '' || cells.at(-2)?.text !== ''),
  );
  const { heading = '', cells = [] } = columns[at] ?? {};
  const labels = columns.slice(at, at + 2).map((column) => column.cells.at(-1)?.text ?? '');
  const label = labels.find((one) => one !== '' && LABEL.test(one)) ?? labels[0] ?? '';
  const isNew = cells.slice(0, -1).every((cell) => cell.text !== label);
  if (cells.length < 3 || columns.length < 2 || !LABEL.test(label) || !isNew || text.includes(heading))
    return;
  const summed = values.findIndex((column) => {
    const [last, above] = [column.at(-1), column.slice(0, -1).filter(Number.isFinite) as number[]];
    const isClose = (expected: number): boolean =>
      Math.abs(Number(last) - expected) <= TOLERANCE * Math.abs(expected);
    const isMean = new Set(above).size > 1 && isClose(sum(above) / above.length);
    return typeof last === 'number' && above.length > 1 && ((last !== 0 && isClose(sum(above))) || isMean);
  });
  if (summed === -1) return;
  throw new ArgumentError(
    `${file}, line ${cells.at(-1)?.line}: this seems to be a row of totals, because its ${columns[summed]?.heading} sums up the rows above. Delete it. If it is data, move it up, or add the option text: ['${heading}'].`,
  );
}
