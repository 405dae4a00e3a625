/** Checks and copies a user's own traces and layout. Plotly does not reject a mistake: it draws empty axes, or another plot. */
import { checkArray, checkRecord, invalidArgument } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { removePlace } from './colour-bars.js';
import type { FigureParts, PlotlyPart } from './figure-types.js';
import { isPlain } from './theme.js';

/** The types of plotly's traces. It draws any other as a scatter plot. */
export const TRACE_TYPES: readonly string[] = `bar barpolar box candlestick carpet choropleth choroplethmap
  cone contour contourcarpet densitymap funnel funnelarea heatmap histogram histogram2d histogram2dcontour
  icicle image indicator isosurface mesh3d ohlc parcats parcoords pie quiver sankey scatter scatter3d
  scattercarpet scattergeo scattergl scattermap scatterpolar scatterpolargl scattersmith scatterternary splom
  streamtube sunburst surface table treemap violin volume waterfall`.split(/\s+/);

/** The attributes of a trace that hold its numbers or categories. */
const COLUMNS = ['x', 'y', 'z', 'r', 'theta', 'values', 'labels'];
/** The attributes that hold a user's own records, whose field `title` is not plotly's. */
const RECORDS = ['customdata', 'meta'];

/**
 * Returns a copy as plain data, which later changes to the user's arrays do not reach.
 *
 * @throws ArgumentError for a value that plotly would misread
 */
export function parsePlot(data: unknown, layout: unknown): Pick<FigureParts, 'data' | 'layout'> {
  return {
    data: checkArray('data of a figure', data).map((trace, i) => parseTrace(`data[${i}]`, trace)),
    layout: copyPart('layout', layout, 'an object'),
  };
}

function parseTrace(path: string, given: unknown): PlotlyPart {
  const trace = copyPart(path, given, 'a trace, such as { x: [0, 1], y: [5, 3] }');
  const { type = 'scatter', x, y } = trace;
  if (!TRACE_TYPES.includes(type as string)) {
    const expected = "a type that plotly has, such as 'bar', 'histogram', 'box', 'pie' or 'heatmap'";
    throw invalidArgument(
      `${path}.type of a figure`,
      expected,
      type,
      "For lines and points, write 'scatter'.",
    );
  }
  if (trace.type === undefined && x === undefined && y === undefined) {
    throw new ArgumentError(
      `\`${path}\` of a figure has no x, y or type. Write a trace such as { x: [0, 1], y: [5, 3] }, or plot rows with curve(rows, { x: 'column', y: 'column' }).`,
    );
  }
  for (const key of COLUMNS) checkColumn(`${path}.${key}`, trace[key]);
  if (/^(scatter(gl)?|bar)$/.test(String(type))) checkPairs(path, trace, 'x', 'y');
  if (type === 'pie') checkPairs(path, trace, 'labels', 'values');
  if (/^(heatmap|contour|surface)$/.test(String(type))) refuseTransposed(path, trace);
  return trace;
}

function checkColumn(path: string, column: unknown): void {
  // Plotly for Python writes an array of numbers as an object with base64 data.
  if (column === undefined || column === null || (isPlain(column) && 'bdata' in column)) return;
  for (const [i, item] of checkArray(`${path} of a figure`, column).entries()) {
    if (Array.isArray(item)) checkColumn(`${path}[${i}]`, item);
    else if (isPlain(item)) {
      const hint = `Choose one of its fields: ${Object.keys(item).join(', ')}.`;
      throw invalidArgument(`${path}[${i}] of a figure`, 'a number, a string or a date', item, hint);
    }
  }
}

function checkPairs(path: string, trace: PlotlyPart, one: string, other: string): void {
  const [first, second] = [trace[one], trace[other]];
  if (!Array.isArray(first) || !Array.isArray(second) || first.length === second.length) return;
  // An axis with two levels of categories has an array for each.
  if (Array.isArray(first[0]) || Array.isArray(second[0])) return;
  throw new ArgumentError(
    `\`${path}\` of a figure has ${first.length} values in ${one} but ${second.length} in ${other}. Give both the same length.`,
  );
}

/** Plotly would take a surplus value of x or y for the edge of a cell, and label the cells wrongly. */
function refuseTransposed(path: string, { x, y, z, transpose }: PlotlyPart): void {
  if (!Array.isArray(x) || !Array.isArray(y) || !Array.isArray(z) || !Array.isArray(z[0]) || transpose)
    return;
  if (x.length === y.length || z.length !== x.length || z[0].length !== y.length) return;
  throw new ArgumentError(
    `\`${path}.z\` of a figure has a row for each value of x, but plotly expects one for each value of y. Swap x and y.`,
  );
}

/** Plotly draws a date in local time, whereas JSON would write it in UTC. */
const formatLocalTime = (date: Date): string | null =>
  new Date(date.getTime() - 60_000 * date.getTimezoneOffset()).toJSON()?.replace('Z', '') ?? null;

const copyPart = (path: string, part: unknown, expected: string): PlotlyPart =>
  copyValue(path, checkRecord(`${path} of a figure`, part, expected), false) as PlotlyPart;

function copyValue(path: string, value: unknown, isRecord: boolean): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (typeof value !== 'function' && (typeof value !== 'object' || value === null)) return value;
  if (Array.isArray(value) || ArrayBuffer.isView(value))
    return Array.from(value as unknown[], (item, i) => copyValue(`${path}[${i}]`, item, isRecord));
  if (value instanceof Date) return formatLocalTime(value);
  if (typeof value === 'function' || Symbol.iterator in value || value instanceof Promise) {
    const hint =
      Symbol.iterator in value ? 'Make an array of it with Array.from.' : 'Pass its result instead.';
    throw invalidArgument(`${path} of a figure`, 'plain data', value, hint);
  }
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.fromEntries(
    fields.map(([key, field]) => {
      // Most examples write a title as a string, which plotly has ignored since version 3.
      if (key === 'title' && typeof field === 'string' && !isRecord) return [key, { text: field }];
      return [key, copyValue(`${path}.${key}`, removePlace(field), isRecord || RECORDS.includes(key))];
    }),
  );
}
