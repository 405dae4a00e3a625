/** Estimates the height of plotly's table trace. A browser scrolls to the rows that do not fit, but a file loses them. */
import type { PlotlyPart } from './figure-types.js';
import { readPart } from './layout-overrides.js';
import { TABLE_HEIGHTS } from './plot-template.js';
import { wrapText } from './text-layout.js';

/** Plotly's space around the text of a cell. */
const PADDING = 8;
/** Room for the line below the last row. */
const BORDER = 2;
/** How much taller the box of a text is than its lines, in em. */
const OVERHANG = 0.15;

const toList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [value]);

/** Returns the height that the plot area needs, given its `width`, so that the table shows all its rows. */
export function measureTable(table: PlotlyPart, width: number, fontSize: number): number {
  const readColumns = (part: string) => toList(readPart(table, part).values ?? []).map(toList);
  const count = Math.max(readColumns('header').length, readColumns('cells').length);
  const given = toList(table.columnwidth);
  const weights = Array.from({ length: count }, (_, i) => Number(given[i] ?? given.at(-1)) || 1);
  const unit = (width * measureShare(table, 'x')) / weights.reduce((sum, weight) => sum + weight, 0);

  let total = BORDER;
  for (const part of ['header', 'cells'] as const) {
    const { height = TABLE_HEIGHTS[part], font } = readPart(table, part);
    const size = Math.max(
      ...toList((font as PlotlyPart | null)?.size ?? fontSize)
        .flat()
        .map(Number),
    );
    const columns = readColumns(part);
    // Plotly draws a header even if it has no values.
    const rows = Math.max(1, ...columns.map(({ length }) => length));
    for (let row = 0; row < rows; row++) {
      const cells = columns.map((column, i) => measureCell(column[row], size, unit * (weights[i] as number)));
      total += Math.max(Number(height), ...cells);
    }
  }
  return Math.ceil(total / measureShare(table, 'y')) || 0;
}

/** Plotly enlarges a row only for a text that has spaces or markup. */
function measureCell(value: unknown, size: number, width: number): number {
  if (typeof value !== 'string' || !/[ <>&]/.test(value)) return 0;
  return wrapText(value, size, width - 2 * PADDING).height + OVERHANG * size + 2 * PADDING;
}

/** The share of the plot area that the table has. */
function measureShare(table: PlotlyPart, direction: 'x' | 'y'): number {
  const [from, to] = toList(readPart(table, 'domain')[direction]);
  return Math.max(Number(to) - Number(from), 0) || 1;
}
