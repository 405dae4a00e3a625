/* Puts each colour bar of a grid beside its subplot. Plotly draws them all in one place. */
import type { PlotlyPart } from './figure-types.js';
import { readPart } from './layout-overrides.js';
import { measureWidest } from './text-layout.js';

export interface ColourBar {
  /** The index of its trace, or of the last one that shares it. */
  readonly trace: number;
  /** What has the key `colorbar`: the trace, its marker, or a colour axis of the layout such as 'coloraxis2'. */
  readonly owner: string;
  readonly settings: PlotlyPart;
}

/** One direction of a grid. `cell` is in pixels, and `gap` is a share of a cell with its gap. */
interface Track {
  readonly count: number;
  readonly cell: number;
  readonly gap: number;
}

const HAS_SCALE = /^(heatmap|contour|histogram2d|histogram2dcontour)$/;
/** In pixels. */
const BAR = { thickness: 18, padding: 24 };

/** The user's own settings behind each `colorbar` that has been placed. */
const ownSettings = new WeakMap<object, PlotlyPart>();

/** Returns a placed `colorbar` as the user wrote it, because its place holds only in its own grid. Returns any other value as it is. */
export const removePlace = (value: unknown): unknown => ownSettings.get(value as object) ?? value;

export function listColourBars(data: readonly PlotlyPart[], layout: PlotlyPart): ColourBar[] {
  const bars = data.flatMap((trace, i): ColourBar[] => {
    const hasScale = HAS_SCALE.test(String(trace.type));
    const part = hasScale ? trace : readPart(trace, 'marker');
    const axis = typeof part.coloraxis === 'string' ? part.coloraxis : undefined;
    const scale = axis ? readPart(layout, axis) : part;
    const isDefault = hasScale || axis !== undefined || (Array.isArray(part.color) && 'colorbar' in part);
    const owner = axis ?? (hasScale ? 'trace' : 'marker');
    return (scale.showscale ?? isDefault) ? [{ trace: i, owner, settings: readPart(scale, 'colorbar') }] : [];
  });
  return bars.filter((bar) => !isShared(bar) || bar === bars.findLast((other) => other.owner === bar.owner));
}

const isShared = ({ owner }: ColourBar): boolean => owner.startsWith('coloraxis');

/** Lists the bars of a grid that the user has not placed, each with its cell and its place among that cell's bars. */
function locateBars(data: readonly PlotlyPart[], layout: PlotlyPart) {
  const all = listColourBars(data, layout);
  if (layout.grid === undefined || all.length < 2) return [];
  const bars = all
    .filter(({ settings }) => ['x', 'y', 'xref', 'yref', 'orientation'].every((key) => !(key in settings)))
    .map((bar) => ({ ...bar, ...findCell(data[bar.trace] as PlotlyPart, readPart(layout, 'grid')) }));
  return bars.map((bar, i) => ({
    ...bar,
    place: bars.slice(0, i).filter(({ row, column }) => row === bar.row && column === bar.column).length,
  }));
}

function findCell(trace: PlotlyPart, grid: PlotlyPart): { row: number; column: number } {
  const [x = '', y = ''] = ['x', 'y'].map((letter) =>
    String(trace[`${letter}axis`] ?? letter).replace(/^(.)1$/, '$1'),
  );
  const { subplots, pattern, columns = 1 } = grid;
  if (Array.isArray(subplots)) {
    const row = Math.max(
      0,
      subplots.findIndex((names) => names.includes(x + y)),
    );
    return { row, column: Math.max(0, subplots[row]?.indexOf(x + y) ?? 0) };
  }
  const findIndex = (axis: string, axes: unknown): number =>
    Array.isArray(axes) ? Math.max(0, axes.indexOf(axis)) : Number(axis.slice(1) || 1) - 1;
  const column = findIndex(x, grid.xaxes);
  return pattern === 'independent'
    ? { row: Math.floor(column / Number(columns)), column: column % Number(columns) }
    : { row: findIndex(y, grid.yaxes), column };
}

/** The title stands above the bar, and the ticks beside it. */
function measureBar(bars: readonly ColourBar[], fontSize: number): number {
  const titles = bars.map(({ settings }) => String(readPart(settings, 'title').text ?? ''));
  const ticks = BAR.thickness + measureWidest(['−0.000'], fontSize);
  return BAR.padding + Math.max(ticks, measureWidest(titles, fontSize));
}

/** Returns the room in pixels that the bars need to the right of a subplot. */
export function measureColourBars(data: readonly PlotlyPart[], layout: PlotlyPart, fontSize: number): number {
  const bars = locateBars(data, layout);
  return Math.max(0, ...bars.map(({ place }) => (place + 1) * measureBar(bars, fontSize)));
}

export function placeColourBars(
  data: readonly PlotlyPart[],
  layout: PlotlyPart,
  { x, y }: Readonly<Record<'x' | 'y', Track>>,
  fontSize: number,
): { data: readonly PlotlyPart[]; layout: PlotlyPart } {
  const bars = locateBars(data, layout);
  if (bars.length === 0) return { data, layout };
  const [width, height] = [x, y].map(({ count, gap }) => (1 - gap) / (count - gap)) as [number, number];
  const traces = [...data];
  // The legend must leave the place beside the last column to its bar.
  const legend = readPart(layout, 'legend');
  const isLegendFree = legend.orientation !== 'h' && !('x' in legend);
  let placed = isLegendFree
    ? { ...layout, legend: { xref: 'container', x: 1, xanchor: 'right', ...legend } }
    : layout;
  for (const bar of bars) {
    const { trace, owner, row, column, place, settings } = bar;
    const fromTop = readPart(layout, 'grid').roworder === 'bottom to top' ? y.count - 1 - row : row;
    const colorbar = {
      x: column / (x.count - x.gap) + width * (1 + (place * measureBar(bars, fontSize)) / x.cell),
      y: 1 - fromTop / (y.count - y.gap) - height / 2,
      len: height,
      thickness: BAR.thickness,
      ypad: 0,
      ...settings,
    };
    ownSettings.set(colorbar, settings);
    const addTo = (part: PlotlyPart): PlotlyPart =>
      owner === 'trace'
        ? { ...part, colorbar }
        : { ...part, [owner]: { ...readPart(part, owner), colorbar } };
    if (isShared(bar)) placed = addTo(placed);
    else traces[trace] = addTo(traces[trace] as PlotlyPart);
  }
  return { data: traces, layout: placed };
}
