/**
 * Makes room for the text around the axes of a user's own plot. Plotly enlarges only the outer margins for it, and wraps no title.
 * The labels are not known until the plot is drawn, so their sizes are generous estimates.
 */
import { measureColourBars, placeColourBars } from './colour-bars.js';
import type { PlotlyPart, Size } from './figure-types.js';
import { readPart } from './layout-overrides.js';
import { listAxes, nameAxis } from './plot-template.js';
import { LINE_HEIGHT, measureWidest, wrapText } from './text-layout.js';

/** In multiples of the font size: the least size of a subplot, and the space around its text. */
const SUBPLOT = { width: 12, height: 9, padding: 1.6 };
/** Plotly's gaps, as a share of a subplot with its gap. Pies and plots that share their axes need no more. */
const DEFAULT_GAP = 0.1;
/** In a figure whose own size leaves no room for the text, the plots keep the rest. */
const MAX_GAP = 0.7;
/** In pixels: what a legend needs beside its names. */
const LEGEND_SYMBOL = 60;

export interface PlotFrame {
  readonly fontSize: number;
  readonly margin: Readonly<Record<'l' | 'r' | 't' | 'b', number>>;
  /** The size without a grid, or the user's own. */
  readonly size: Size;
  /** Whether the user has given the width, and the height. */
  readonly isFixed: Readonly<Record<keyof Size, boolean>>;
}

interface Axis {
  readonly name: string;
  readonly settings: PlotlyPart;
  /** The values of its traces. */
  readonly values: readonly unknown[];
}

/** One direction of a grid, in pixels. A plot without a grid has one cell. */
interface Track {
  readonly count: number;
  readonly total: number;
  /** The room for the text before the first cell, and after the last. */
  readonly outer: readonly [number, number];
  readonly cell: number;
  /** As plotly takes it: a share of a cell with its gap. */
  readonly gap: number;
}

/** Returns the plot with wrapped axis titles, a size, the gaps of its `grid`, and places for its colour bars. The user's own values stay. */
export function fitSubplots(
  layout: PlotlyPart,
  data: readonly PlotlyPart[],
  frame: PlotFrame,
): { data: readonly PlotlyPart[]; layout: PlotlyPart } {
  const measure = (wrapped: PlotlyPart) => measureTracks(wrapped, data, frame);
  // A wrapped title needs a wider gap, which changes the length of the other axis only if the size is fixed.
  const wrapped = wrapTitles(layout, data, measure(layout), frame.fontSize);
  const { x, y } = measure(wrapped);
  const grid = layout.grid && { grid: { ...readPart(layout, 'grid'), xgap: x.gap, ygap: y.gap } };
  const sized = { ...wrapped, width: x.total, height: y.total, ...(grid as object) };
  return placeColourBars(data, sized, { x, y }, frame.fontSize);
}

/** Returns the margin that a fitted plot needs where plotly cannot enlarge it. */
export function measureMargin(layout: PlotlyPart, data: readonly PlotlyPart[]): PlotFrame['margin'] {
  const { x, y } = measureTracks(layout, data, {
    fontSize: Number(readPart(layout, 'font').size),
    margin: layout.margin as PlotFrame['margin'],
    size: layout as unknown as Size,
    isFixed: { width: true, height: true },
  });
  return { l: x.outer[0], r: x.outer[1], t: y.outer[0], b: y.outer[1] };
}

function readAxes(layout: PlotlyPart, data: readonly PlotlyPart[], letter: string): Axis[] {
  return listAxes(data, layout)
    .filter((name) => name.startsWith(letter))
    .map((name) => ({
      name,
      settings: readPart(layout, name),
      values: data
        .filter((trace) => nameAxis(trace, letter) === name)
        .flatMap((trace) => listValues(trace, letter)),
    }));
}

/** A box without positions stands at its name, and a histogram counts its samples. */
function listValues(trace: PlotlyPart, letter: string): unknown[] {
  if (trace[letter] !== undefined) return [trace[letter]].flat(2);
  const samples = [trace.x ?? trace.y ?? []].flat().length;
  if (trace.type === 'box' || trace.type === 'violin') return [trace.name ?? 'trace 0'];
  return [0, trace.histnorm ? 0.05 : samples];
}

function measureTracks(
  layout: PlotlyPart,
  data: readonly PlotlyPart[],
  { fontSize, margin, size, isFixed }: PlotFrame,
): Record<'x' | 'y', Track> {
  const grid = readPart(layout, 'grid');
  const { rows, columns } = countCells(grid);
  const [xAxes, yAxes] = [readAxes(layout, data, 'x'), readAxes(layout, data, 'y')];
  const padding = SUBPLOT.padding * fontSize;
  const line = LINE_HEIGHT * fontSize;

  /** The room that the axes on one side of the plots need for their ticks and titles. */
  const measureSide = (axes: readonly Axis[], isFar: boolean, measureTicks: (axis: Axis) => number): number =>
    axes
      .filter(({ settings }) => /right|top/.test(String(settings.side)) === isFar)
      .reduce((most, axis) => Math.max(most, measureTicks(axis) + measureTitle(axis, fontSize) + padding), 0);

  const measureWidth = (axis: Axis): number => measureWidest(listLabels(axis), readTickSize(axis, fontSize));
  const [left, right] = [measureSide(yAxes, false, measureWidth), measureSide(yAxes, true, measureWidth)];
  const bars = measureColourBars(data, layout, fontSize);
  const x = fitTrack({
    count: columns,
    outer: [
      Math.max(margin.l, left),
      Math.max(margin.r, right + bars + measureLegend(layout, data, fontSize)),
    ],
    // The last label of an x axis reaches beyond its plot.
    inner: bars + (hasInnerAxes(grid, 'y') ? left + Math.max(right, fontSize / 2) : 0),
    leastCell: SUBPLOT.width * fontSize,
    total: size.width,
    isFixed: isFixed.width,
    gap: grid.xgap,
  });

  // Plotly turns names that do not fit side by side.
  const measureHeight = (axis: Axis): number => {
    const isTurned = axis.settings.tickangle || listLabels(axis).length * measureWidth(axis) > x.cell;
    return isTurned ? measureWidth(axis) : LINE_HEIGHT * readTickSize(axis, fontSize);
  };
  const [bottom, top] = [measureSide(xAxes, false, measureHeight), measureSide(xAxes, true, measureHeight)];
  // Plotly has no titles for subplots, so annotations serve as those.
  const heading = Array.isArray(layout.annotations) && layout.annotations.length > 0 ? 1.5 * line : 0;
  const y = fitTrack({
    count: rows,
    outer: [Math.max(margin.t, top), Math.max(margin.b, bottom)],
    inner: (hasInnerAxes(grid, 'x') ? bottom + top : line) + heading,
    leastCell: SUBPLOT.height * fontSize,
    total: size.height,
    isFixed: isFixed.height,
    gap: grid.ygap,
  });
  return { x, y };
}

function countCells({ rows, columns, subplots, xaxes, yaxes }: PlotlyPart): {
  rows: number;
  columns: number;
} {
  const count = (list: unknown): number => (Array.isArray(list) ? list.length : 0);
  return {
    rows: Number(rows) || count(subplots) || count(yaxes) || 1,
    columns: Number(columns) || count((subplots as unknown[] | undefined)?.[0]) || count(xaxes) || 1,
  };
}

/** Whether axes stand between the plots, because a row has several y axes, or a column several x axes. */
function hasInnerAxes({ pattern, subplots }: PlotlyPart, letter: 'x' | 'y'): boolean {
  if (!Array.isArray(subplots)) return pattern === 'independent';
  const axes = subplots.flatMap((row, i) =>
    [row].flat().flatMap((name, j) => {
      const axis = String(name).match(`${letter}\\d*`)?.[0];
      return axis === undefined ? [] : { axis, line: letter === 'y' ? i : j };
    }),
  );
  return axes.some((one) => axes.some(({ axis, line }) => line === one.line && axis !== one.axis));
}

interface TrackNeeds {
  readonly count: number;
  readonly outer: Track['outer'];
  /** The room for the text between two cells. */
  readonly inner: number;
  readonly leastCell: number;
  readonly total: number;
  readonly isFixed: boolean;
  /** The user's own. */
  readonly gap: unknown;
}

function fitTrack({ count, inner, leastCell, isFixed, ...given }: TrackNeeds): Track {
  const outer = given.outer[0] + given.outer[1];
  const needed = Math.ceil(outer + count * leastCell + (count - 1) * inner);
  const total = isFixed || count === 1 ? given.total : Math.max(given.total, needed);
  const room = Math.max(total - outer, 1);
  const fitting = Math.min(Math.max((count * inner) / (room + inner), DEFAULT_GAP), MAX_GAP);
  const gap = typeof given.gap === 'number' ? given.gap : Math.ceil(1000 * fitting) / 1000;
  return { count, total, outer: given.outer, gap, cell: (room * (1 - gap)) / (count - gap) };
}

/** Lists an axis's names, or one number that is as long as its longest. */
function listLabels({ settings, values }: Axis): string[] {
  const { ticktext, range, tickprefix = '', ticksuffix = '', tickformat, showticklabels, visible } = settings;
  if (showticklabels === false || visible === false) return [];
  const shown = [ticktext ?? (settings.type === 'log' ? values : (range ?? values))].flat();
  const numbers = shown.map(Number).filter(Number.isFinite);
  const isNamed =
    ticktext !== undefined || shown.some((value) => value !== null && Number.isNaN(Number(value)));
  const labels = isNamed
    ? [...new Set(shown.map(String))]
    : [formatLongest(numbers) + (tickformat ? '00%' : '')];
  return labels.map((label) => `${tickprefix}${label}${ticksuffix}`);
}

/** Plotly shortens large and small numbers, as in 2.5M and 500μ, unless the range is narrow. */
function formatLongest(numbers: readonly number[]): string {
  const low = numbers.reduce((a, b) => Math.min(a, b), Infinity);
  const high = numbers.reduce((a, b) => Math.max(a, b), -Infinity);
  const largest = Math.max(-low, high, 0);
  const step = (high > low ? high - low : 2) / 5;
  const plain = largest.toFixed(Math.min(Math.max(Math.ceil(-Math.log10(step)), 0), 20));
  const digits = Math.max(Math.ceil(Math.log10(largest / step)), 0);
  return (low < 0 ? '−' : '') + plain.slice(0, Math.max(digits + 3, 6));
}

const readTickSize = ({ settings }: Axis, fontSize: number): number =>
  Number(readPart(settings, 'tickfont').size ?? fontSize);

const readTitleSize = ({ settings }: Axis, fontSize: number): number =>
  Number(readPart(readPart(settings, 'title'), 'font').size ?? fontSize);

const readTitle = ({ settings }: Axis): string => String(readPart(settings, 'title').text ?? '');

const measureTitle = (axis: Axis, fontSize: number): number =>
  wrapText(readTitle(axis), readTitleSize(axis, fontSize), Infinity).height;

/** By default, a legend stands to the right of the plots. */
function measureLegend(layout: PlotlyPart, data: readonly PlotlyPart[], fontSize: number): number {
  const names = data.flatMap(({ name, labels, showlegend }, i) =>
    showlegend === false ? [] : [labels ?? name ?? `trace ${i}`].flat().map(String),
  );
  const isShown = (layout.showlegend ?? names.length > 1) && readPart(layout, 'legend').orientation !== 'h';
  return isShown ? measureWidest([...new Set(names)], fontSize) + LEGEND_SYMBOL : 0;
}

function wrapTitles(
  layout: PlotlyPart,
  data: readonly PlotlyPart[],
  tracks: Record<'x' | 'y', Track>,
  fontSize: number,
): PlotlyPart {
  const wrapped = (['x', 'y'] as const).flatMap((letter) =>
    readAxes(layout, data, letter).flatMap((axis) => {
      const { name, settings } = axis;
      const [from = 0, to = 1] = Array.isArray(settings.domain) ? (settings.domain as number[]) : [];
      // A title may reach a little beyond the ends of its axis.
      const room = tracks[letter].cell * (to - from) + fontSize;
      const { text } = wrapText(readTitle(axis), readTitleSize(axis, fontSize), room);
      // A break would split a formula.
      if (!text.includes('<br>') || /\$.*\$/.test(text)) return [];
      return [[name, { ...settings, title: { ...readPart(settings, 'title'), text } }]];
    }),
  );
  return { ...layout, ...Object.fromEntries(wrapped) };
}
