import type { ProtocolSize, ToleranceRow } from '../../engines/fuzz/tolerance.js';
import { checkFunction, checkString, formatValue, isRecord } from '../../util/argument-checks.js';
import { groupBy } from '../../util/collections.js';
import { ArgumentError } from '../../util/errors.js';
import { formatList } from '../../util/format-text.js';
import { isSweep } from '../core/check-arguments.js';
import type { Figure } from '../core/figure.js';
import type { FigureSource, PlotlyPart } from '../core/figure-types.js';
import { escapeLines, escapeMarkup, formatQuantity } from '../core/format-text.js';
import { FIGURE_OPTIONS, type FigureOptions, type OptionTable, parseOptions } from '../core/options.js';
import { textWidth, WIDEST_FONT } from '../core/text-layout.js';
import { applyTheme, FONT_SIZE, INK, pixelCanvas, WIDTH } from '../core/theme.js';
import { createTrace } from '../core/traces.js';
import {
  describeSearched,
  describeSize,
  explainDoubts,
  isDoubtful,
  type NamedRow,
  summarizeDoubts,
} from '../narration/format-tolerance.js';
import { summariseAttack } from '../narration/tell-attack.js';
import { createDiagram, drawNotes, drawText, wrapNotes } from './create-diagram.js';

export interface ToleranceMapOptions extends FigureOptions {
  /**
   * Whether theory says that a size is safe, such as `({ nodes, traitors }) => nodes > 3 * traitors`. A line marks the change.
   * `protocol` is the name of the result, or '' if it has none. Return false for a control, so that it gets no line.
   */
  readonly boundary?: (size: ProtocolSize & { readonly protocol: string }) => boolean;
  /** The text for that line in the key, such as 'n > 3k'. */
  readonly boundaryLabel?: string;
  /** Names the figure's files. Default 'tolerance-map'. */
  readonly name?: string;
}

const OPTIONS: OptionTable<ToleranceMapOptions> = {
  boundary: {
    check: (name, value) =>
      checkFunction(`${name} of toleranceMap()`, value, 'from { nodes, traitors } to true or false'),
  },
  boundaryLabel: { check: (name, value) => checkString(`${name} of toleranceMap()`, value) },
  name: {},
  ...FIGURE_OPTIONS,
};

/** The result of `tolerance`, or several by the name of their protocol. */
export type ToleranceResults =
  | readonly ToleranceRow[]
  | { readonly [protocol: string]: readonly ToleranceRow[] };

/** The fills differ in lightness too, for print. */
const STYLES = {
  violated: { label: 'broken', fill: '#f6b895', ink: '#5c2100' },
  withoutTraitors: { label: 'broken without traitors', fill: '#d9d9d9', ink: INK },
  open: { label: 'no attack found', fill: '#eaf2f8', ink: '#004a75' },
};

/** Lengths are in pixels. */
const ROW_HEIGHT = 52;
const LINE_HEIGHT = 28;
const PROTOCOL_GAP = 14;
const MARGIN = 8;
const PADDING = 18;

/**
 * Draws the result of `tolerance`, with a row for each number of nodes and a column for each number of traitors. A cell says
 * "broken" or "needs no traitor", with the property, or "no attack found", with the effort. Notes say what was searched,
 * and why a marked cell may mislead. In JupyterLab, hovering over a broken cell tells its attack; `attackIn` returns the run.
 *
 * @param results the rows, or several results by name, such as a protocol and a broken control
 * @throws ArgumentError for anything but such rows, or an unknown option
 * @example
 * // Oral messages, in which the commander's order is one of `values`.
 * const oral = ({ nodes, traitors }: ProtocolSize) => generals({ nodes, depth: traitors, order: 1 });
 * const rows = tolerance(oral, { nodes: [3, 4], traitors: [1] }, {
 *   properties: [consistency, obedience], timing: 'synchronous', values: [0, 1], limits: { steps: 20_000 },
 * });
 * const map = toleranceMap(rows);
 * show(map);
 * map.rows.map(({ result }) => result)   // ['broken', 'no attack found']
 */
export function toleranceMap(results: ToleranceResults, options: ToleranceMapOptions = {}): Figure {
  const rows = listToleranceRows('toleranceMap()', results);
  const style = parseOptions('toleranceMap()', options, OPTIONS);
  const { boundary, boundaryLabel = 'bound in theory' } = options;

  const grid = layOutGrid(rows);
  const { columns, sizes, top, cellWidth, width } = grid;
  const bottom = top + sizes.length * ROW_HEIGHT;
  const searched = describeSearched(rows);
  const notes = wrapNotes([...listFootnotes(rows), ...searched], width - 2 * MARGIN);
  const notesTop = bottom + MARGIN + (boundary ? LINE_HEIGHT : 0);
  const height = notesTop + notes.height + MARGIN;
  const locate = ({ protocol, traitors, nodes }: NamedRow) => ({
    x:
      (columns.find((one) => one.protocol === protocol && one.traitors === traitors) as Column).left +
      cellWidth / 2,
    y: top + (sizes.indexOf(nodes) + 0.5) * ROW_HEIGHT,
  });
  const write = (text: string, x: number, y: number, xanchor = 'center', ink = INK): PlotlyPart =>
    drawText(escapeLines(text), { x, y }, ink, { xanchor, yanchor: 'middle' });
  const protocols = [...new Set(rows.map(({ protocol }) => protocol))].filter((name) => name !== '');
  const keyY = bottom + MARGIN + LINE_HEIGHT / 2;
  const left = (columns[0] as Column).left;

  return createDiagram(style, {
    name: options.name ?? 'tolerance-map',
    data: [
      createTrace(rows.map(locate), {
        mode: 'markers',
        marker: { symbol: 'square', size: ROW_HEIGHT - 4, opacity: 0 },
        hoverlabel: { align: 'left' },
        hovertext: rows.map(formatHover),
      }),
    ],
    layout: applyTheme({
      ...pixelCanvas(width, height),
      shapes: [
        ...rows.map((row) => {
          const { x, y } = locate(row);
          const [dx, dy] = [cellWidth / 2 - 1, ROW_HEIGHT / 2 - 1];
          const fillcolor = STYLES[classify(row)].fill;
          return {
            type: 'rect',
            layer: 'below',
            x0: x - dx,
            x1: x + dx,
            y0: y - dy,
            y1: y + dy,
            fillcolor,
            line: { width: 0 },
          };
        }),
        ...(boundary ? [...drawBoundary(grid, boundary), drawLine(left, keyY, left + 30, keyY)] : []),
      ],
      annotations: [
        ...protocols.map((name) => {
          const own = columns.filter(({ protocol }) => protocol === name);
          return write(
            name,
            (own[0] as Column).left + (own.length * cellWidth) / 2,
            MARGIN + LINE_HEIGHT / 2,
          );
        }),
        ...columns.map((one) =>
          write(formatQuantity(one.traitors, 'traitor'), one.left + cellWidth / 2, top - LINE_HEIGHT / 2),
        ),
        ...sizes.map((nodes, i) =>
          write(formatQuantity(nodes, 'node'), left - MARGIN, top + (i + 0.5) * ROW_HEIGHT, 'right'),
        ),
        ...rows.map((row) =>
          write(labelCell(row).join('\n'), locate(row).x, locate(row).y, 'center', STYLES[classify(row)].ink),
        ),
        ...(boundary ? [write(boundaryLabel, left + 38, keyY, 'left')] : []),
        ...(notes.text === '' ? [] : [drawNotes(notes, { x: MARGIN, y: notesTop })]),
      ],
    }),
    alt: formatAltText(rows),
    caption: `Random search, seed ${formatList([...new Set(rows.map(({ seed }) => String(seed)))])}. A size at which no attack was found is not proved safe.${searched.map((line) => ` ${line}`).join('')}`,
    rows: tabulateToleranceRows(rows),
    sources: describeSources(rows),
  });
}

/** One source for each protocol and seed. Its trials are the runs of the search at each size. */
function describeSources(rows: readonly NamedRow[]): FigureSource[] {
  const groups = groupBy(rows, ({ protocol, system, seed }) => JSON.stringify([protocol, system, seed]));
  return [...groups.values()].map((group) => {
    const { protocol, system, seed } = group[0] as NamedRow;
    const runs = group.map((row) => row.runs);
    const [min, max] = [Math.min(...runs), Math.max(...runs)];
    const parameters = (['nodes', 'traitors', 'properties', 'timing', 'values'] as const)
      .map((name) => [name, [...new Set(group.flatMap((row): unknown => row[name] ?? []))]] as const)
      .filter(([, values]) => values.length > 0);
    return {
      system: protocol || system,
      parameters: Object.fromEntries(parameters),
      seed,
      trials: min === max ? min : [min, max],
    };
  });
}

/** Validates the results of `tolerance`, and lists their rows. */
export function listToleranceRows(what: string, results: ToleranceResults): NamedRow[] {
  if ([results, ...Object.values(results ?? {})].some(isSweep)) {
    throw new ArgumentError(
      `${what} takes the rows that tolerance() returns, but was given a sweep. For the rates of a sweep, write heatMap(swept) or table(swept). ` +
        'To search for attacks, write tolerance(protocol, { nodes: [3, 4], traitors: [1] }, { properties: [consistency], values: [0, 1] }).',
    );
  }
  const named: [string, unknown][] = isRecord(results) ? Object.entries(results) : [['', results]];
  const isRow = (row: Partial<ToleranceRow> | null): boolean =>
    typeof row?.nodes === 'number' &&
    typeof row.traitors === 'number' &&
    typeof row.steps === 'number' &&
    (row.verdict === 'open' || (row.verdict === 'violated' && typeof row.property === 'string'));
  if (
    named.length === 0 ||
    !named.every(([, rows]) => Array.isArray(rows) && rows.length > 0 && rows.every(isRow))
  ) {
    throw new ArgumentError(
      `${what} takes the rows that tolerance() returns, or several results by name, but was given ${formatValue(results)}.`,
    );
  }
  const rows = named.flatMap(([protocol, own]) =>
    (own as ToleranceRow[]).map((row) => ({ ...row, protocol })),
  );
  const keys = rows.map(({ protocol, nodes, traitors }) => `${protocol} ${nodes} ${traitors}`);
  const repeated = rows.find((_, i) => keys.indexOf(keys[i] as string) !== i);
  if (repeated === undefined) return rows;
  throw new ArgumentError(
    `${what} was given two rows for ${describeSize(repeated)}. To compare results, name them: { correct: rows, broken: otherRows }.`,
  );
}

/** The rows of a table or a CSV file. They have a `note` only if one of them needs it. */
export function tabulateToleranceRows(rows: readonly NamedRow[]) {
  const hasNotes = rows.some((row) => summarizeDoubts(row) !== '');
  return rows.map((row) => ({
    ...(row.protocol !== '' && { protocol: row.protocol }),
    nodes: row.nodes,
    traitors: row.traitors,
    result: row.verdict === 'open' ? 'no attack found' : 'broken',
    property: row.property ?? '',
    steps: row.steps,
    runs: row.runs,
    seed: row.seed,
    warning: row.warning === undefined ? 'no' : 'yes',
    ...(hasNotes && { note: summarizeDoubts(row) }),
  }));
}

const classify = ({ verdict, withoutTraitors }: ToleranceRow): keyof typeof STYLES =>
  withoutTraitors ? 'withoutTraitors' : verdict;

/** The footnote mark of a cell. */
const getMark = (row: ToleranceRow): string => (!isDoubtful(row) ? '' : row.verdict === 'open' ? '*' : '†');

function labelCell(row: ToleranceRow): string[] {
  const heading = `${row.withoutTraitors ? 'needs no traitor' : STYLES[row.verdict].label}${getMark(row)}`;
  if (row.verdict === 'violated') return [heading, row.property as string];
  const runs = formatQuantity(row.runs, 'run');
  if (row.caveats?.includes('no decisions')) return [heading, 'nobody decided'];
  return [heading, row.caveats?.includes('few runs') ? `in only ${runs}` : `in ${runs}`];
}

const listFootnotes = (rows: readonly NamedRow[]): string[] => [
  ...new Set(rows.flatMap((row) => explainDoubts(row).map((text) => `${getMark(row)} ${text}`))),
];

interface Column {
  readonly protocol: string;
  readonly traitors: number;
  readonly left: number;
}

interface Grid {
  readonly columns: readonly Column[];
  /** The number of nodes in each row. */
  readonly sizes: readonly number[];
  readonly top: number;
  readonly cellWidth: number;
  readonly width: number;
}

function layOutGrid(rows: readonly NamedRow[]): Grid {
  const sortDistinct = (numbers: readonly number[]): number[] => [...new Set(numbers)].sort((a, b) => a - b);
  const measure = (texts: readonly string[]): number =>
    Math.ceil(Math.max(...texts.map((text) => textWidth(text, FONT_SIZE))));
  const sizes = sortDistinct(rows.map(({ nodes }) => nodes));
  const groups = [...new Set(rows.map(({ protocol }) => protocol))].map((protocol) => ({
    protocol,
    counts: sortDistinct(rows.flatMap((row) => (row.protocol === protocol ? row.traitors : []))),
  }));
  const rowLabels = sizes.map((nodes) => formatQuantity(nodes, 'node'));
  const start = MARGIN + Math.ceil(WIDEST_FONT * measure(rowLabels)) + MARGIN;
  const fixed = start + (groups.length - 1) * PROTOCOL_GAP + MARGIN;
  const count = groups.reduce((sum, { counts }) => sum + counts.length, 0);
  const cellWidth = Math.ceil(
    Math.max(
      measure(rows.flatMap(labelCell)) + PADDING,
      Math.min(200, (WIDTH - fixed) / count),
      ...groups.map(({ protocol, counts }) => measure([protocol]) / counts.length),
    ),
  );
  const width = Math.max(WIDTH, fixed + count * cellWidth);
  const margin = (width - fixed - count * cellWidth) / 2;
  const columns = groups
    .flatMap(({ protocol, counts }, group) => counts.map((traitors) => ({ protocol, traitors, group })))
    .map(({ group, ...column }, i) => ({
      ...column,
      left: margin + start + i * cellWidth + group * PROTOCOL_GAP,
    }));
  const top = MARGIN + LINE_HEIGHT * (groups[0]?.protocol === '' ? 1 : 2);
  return { columns, sizes, top, cellWidth, width };
}

const drawLine = (x0: number, y0: number, x1: number, y1: number): PlotlyPart => ({
  type: 'line',
  x0,
  y0,
  x1,
  y1,
  line: { color: INK, width: 3 },
});

/** Draws the edges between neighbouring cells on which `boundary` differs. */
function* drawBoundary(
  { columns, sizes, top, cellWidth }: Grid,
  boundary: NonNullable<ToleranceMapOptions['boundary']>,
) {
  for (const [c, { protocol, traitors, left }] of columns.entries()) {
    const next = columns[c + 1];
    const right = left + cellWidth;
    for (const [r, nodes] of sizes.entries()) {
      const [isSafe, y] = [boundary({ protocol, nodes, traitors }), top + r * ROW_HEIGHT];
      const above = sizes[r - 1];
      if (above !== undefined && boundary({ protocol, nodes: above, traitors }) !== isSafe)
        yield drawLine(left, y, right, y);
      if (next?.protocol === protocol && boundary({ protocol, nodes, traitors: next.traitors }) !== isSafe)
        yield drawLine(right, y, right, y + ROW_HEIGHT);
    }
  }
}

function formatHover(row: NamedRow): string {
  const effort = `${formatQuantity(row.steps, 'step')} in ${formatQuantity(row.runs, 'run')}`;
  const attack = row.attack?.run
    ? summariseAttack(row.attack)
    : [`${labelCell(row)[0]}: ${effort}.`, ...describeSearched([row])];
  const lines = [
    describeSize(row),
    ...attack,
    ...(row.verdict === 'open' && isDoubtful(row) ? [`Warning: ${row.warning}`] : []),
  ].flatMap((sentence) => sentence.match(/\S.{0,70}(?=\s|$)|\S+/g) ?? []);
  return lines.map(escapeMarkup).join('<br>');
}

function formatAltText(rows: readonly NamedRow[]): string {
  const findings = layOutGrid(rows).columns.map(({ protocol, traitors }) => {
    const own = rows.filter((row) => row.protocol === protocol && row.traitors === traitors);
    const results = Object.entries(STYLES).flatMap(([kind, { label }]) => {
      const sizes = own.filter((row) => classify(row) === kind).map((row) => `${row.nodes}${getMark(row)}`);
      return sizes.length === 0 ? [] : [`${label} at ${formatList(sizes)} nodes`];
    });
    const heading = protocol === '' ? 'With' : `${protocol} with`;
    return `${heading} ${formatQuantity(traitors, 'traitor')}: ${results.join('; ')}.`;
  });
  return ['Map of attacks by the numbers of nodes and traitors.', ...findings, ...listFootnotes(rows)].join(
    ' ',
  );
}
