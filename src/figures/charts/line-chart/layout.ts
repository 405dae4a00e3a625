import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeMarkup } from '../../core/format-text.js';
import { readPart } from '../../core/layout-overrides.js';
import { adjustMargin, type Frame, readFontSize, wrapTitle } from '../../core/margins.js';
import type { Style } from '../../core/options.js';
import { LINE_HEIGHT, measureWidest, type TextBlock, WIDEST_FONT, wrapText } from '../../core/text-layout.js';
import { ANSWER_HEIGHT, FONT_SIZE, HEIGHT, INK, MARGIN, WIDTH } from '../../core/theme.js';
import { chooseTicks, type Ticks } from './axes.js';
import { planWordTicks } from './bars.js';
import type { LegendEntries } from './encoding.js';
import type { LineChart } from './series.js';

/** Where the lines are labelled. */
export type LabelPosition = 'none' | 'ends' | 'along' | 'legend';

export interface Plan extends Frame {
  readonly title: TextBlock;
  readonly notes: TextBlock;
  readonly x: { readonly title: TextBlock; readonly ticks: Ticks };
  readonly y: { readonly title: TextBlock; readonly ticks: Ticks };
  readonly legend: LegendPlan;
  /** The height of the x axis's labels and title. */
  readonly axisHeight: number;
}

/** Computes the margins that the text around the plot needs. */
export function planFrame(
  chart: LineChart,
  style: Style,
  labelPosition: LabelPosition,
  fontSize: number,
  entries: LegendEntries,
): Plan {
  const scale = (pixels: number): number => Math.round((pixels * fontSize) / FONT_SIZE);
  const sizeOf = (path: string): number => readFontSize(style, path, fontSize);
  const width = style.width ?? WIDTH;
  const title = wrapTitle(style, fontSize, width);
  const labels = chart.series.map(({ label }) => escapeMarkup(label));
  const right =
    labelPosition === 'ends'
      ? scale(18) + Math.ceil(WIDEST_FONT * measureWidest(labels, fontSize))
      : scale(MARGIN.r);
  const overrides = readPart(style.layout, 'margin');

  // Margins and wrapping depend on each other. The side margins only grow, so this ends.
  for (let sides = { l: scale(MARGIN.l), r: right, ...overrides }; ; ) {
    const plotWidth = width - sides.l - sides.r;
    const notes = wrapText((chart.keys ?? []).map(escapeMarkup).join('<br>'), fontSize, width - sides.l);
    const xTitle = wrapText(
      style.hideXTitle ? '' : (style.xTitle ?? escapeMarkup(chart.x.title)),
      sizeOf('xaxis.title.font'),
      plotWidth + 2 * Math.min(sides.l, sides.r),
    );
    const words =
      chart.x.categories && planWordTicks(chart.x.categories, plotWidth, sizeOf('xaxis.tickfont'));
    const axisHeight =
      scale(20) + (words?.height ?? Math.ceil(LINE_HEIGHT * sizeOf('xaxis.tickfont'))) + xTitle.height;
    const room = { plotWidth, rowWidth: width - sides.l, axisHeight };
    const legend = planLegend(labelPosition === 'legend' ? entries : { items: [] }, style, fontSize, room);
    const header =
      title.height + (chart.answer === undefined ? 0 : ANSWER_HEIGHT) + legend.above + notes.height;
    const slant = words ? Math.max(0, words.height - 3 * fontSize) : 0;
    const height = style.height ?? HEIGHT + header + legend.below + legend.stretch + slant;
    const margin = adjustMargin(style, {
      ...sides,
      t: scale(MARGIN.t) + header,
      b: axisHeight + legend.below,
    });
    const plotHeight = height - margin.t - margin.b;
    const yTitle = wrapText(
      style.hideYTitle ? '' : (style.yTitle ?? escapeMarkup(chart.y.title)),
      sizeOf('yaxis.title.font'),
      plotHeight + 2 * scale(MARGIN.t),
    );
    const x = {
      title: xTitle,
      ticks: words ?? chooseTicks(chart.x, plotWidth, sizeOf('xaxis.tickfont'), 'x', style.xTitle),
    };
    const y = {
      title: yTitle,
      ticks: chooseTicks(chart.y, plotHeight, sizeOf('yaxis.tickfont'), 'y', style.yTitle),
    };
    const needed = {
      l: Math.max(
        sides.l,
        words?.overhang ?? 0,
        scale(26) + yTitle.height + measureWidest(y.ticks.labels, sizeOf('yaxis.tickfont')),
      ),
      r: Math.max(
        sides.r,
        legend.right,
        Math.ceil(measureWidest(x.ticks.labels.slice(-1), sizeOf('xaxis.tickfont')) / 2),
      ),
      ...overrides,
    };
    if (needed.l === sides.l && needed.r === sides.r) {
      const canShrink = style.fontSize === undefined && style.layout.margin === undefined;
      const overflows = legend.overflows || (canShrink && words?.isCrowded === true);
      return { width, height, margin, fontSize, overflows, title, notes, legend, axisHeight, x, y };
    }
    sides = needed;
  }
}

/** All lengths are in pixels. */
interface LegendPlan {
  readonly entrywidth: number;
  readonly itemwidth: number;
  readonly fontSize: number;
  /** The height of its title and entries. */
  readonly height: number;
  /** What it adds to the top margin, to the bottom margin and to the height of the plot. */
  readonly above: number;
  readonly below: number;
  readonly stretch: number;
  /** Set if the user has put the legend directly above the plot. The keys, which are normally there, then go above the legend. */
  readonly displacesKeys?: boolean;
  /** The minimum right margin. */
  readonly right: number;
  /** Whether one entry is wider than the room for a row. */
  readonly overflows: boolean;
}

/** The frame around the legend, in pixels. */
interface LegendSpace {
  readonly plotWidth: number;
  /** From the left edge of the plot to the right edge of the figure. */
  readonly rowWidth: number;
  /** The height of the x axis's labels and title. */
  readonly axisHeight: number;
}

/** What plotly adds to the text and line sample of a legend entry, in pixels. */
export const LEGEND_GAP = 15;
/** Plotly's padding above and below the entries together, and between a legend and the figure's edge. */
const PADDING = 10;
const EDGE = 12;
const PLOT_HEIGHT = HEIGHT - MARGIN.t - MARGIN.b;

export const measureLegendRow = (fontSize: number): number => Math.max(16, LINE_HEIGHT * fontSize) + 3;

/** The share of a legend that lies above its `y`. */
export function findShareAbove(yanchor: unknown, y: number): number {
  if (yanchor === 'top' || yanchor === 'middle') return yanchor === 'top' ? 0 : 0.5;
  return yanchor === 'bottom' || y <= 1 / 3 ? 1 : y < 2 / 3 ? 0.5 : 0;
}

/** Where the layout puts the legend, in plotly's terms and with plotly's defaults. Undefined if it does not move it. */
function readPosition({ layout }: Style) {
  const legend = readPart(layout, 'legend');
  if (!['x', 'y', 'orientation'].some((key) => key in legend)) return undefined;
  const isHorizontal = legend.orientation === 'h';
  const { x = isHorizontal ? 0 : 1.02, y = isHorizontal ? undefined : 1 } = legend as Partial<
    Record<string, number>
  >;
  // Plotly would let the rows of a legend above the plot hang down into it.
  const rowAnchor = y !== undefined && y > 1 ? 'bottom' : 'top';
  const { xanchor = 'left', yanchor = isHorizontal ? rowAnchor : 'auto' } = legend;
  const followsPlot = legend.xref !== 'container' && legend.yref !== 'container';
  return { isHorizontal, followsPlot, x, y, xanchor, yanchor };
}

/** @param entries without items for a chart that has no legend */
export function planLegend(
  entries: LegendEntries,
  style: Style,
  fontSize: number,
  room: LegendSpace,
): LegendPlan {
  const { plotWidth, rowWidth, axisHeight } = room;
  const labels = entries.items.map(({ label }) => escapeMarkup(label));
  const position = readPosition(style);
  const itemwidth = Math.min(44, Math.max(30, Math.round((44 * fontSize) / FONT_SIZE)));
  // Entries that must line up may use a slightly smaller font.
  const fit =
    (plotWidth / (entries.columns ?? 1) - itemwidth - LEGEND_GAP - 1) / measureWidest(labels, fontSize);
  const shrinks = entries.columns !== undefined && style.fontSize === undefined && fit >= 0.8 && fit < 1;
  const size = readFontSize(style, 'legend.font', shrinks ? Math.floor(fit * fontSize) : fontSize);
  const widest = measureWidest(labels, size);
  const width = widest + itemwidth + LEGEND_GAP;
  const fitting = position?.isHorizontal === false ? 1 : Math.max(1, Math.floor(plotWidth / width));
  const columns = Math.min(fitting, entries.columns ?? fitting);
  const rows = Math.ceil(labels.length / columns) + ('title' in readPart(style.layout, 'legend') ? 1 : 0);
  const height = Math.ceil(rows * measureLegendRow(size));
  // Spare room goes to the entries, because a browser may substitute a wider font.
  const full = plotWidth / columns - itemwidth - LEGEND_GAP;
  const spare = Math.floor(columns === entries.columns ? full : Math.min(1.2 * widest, full));
  const sizes = { entrywidth: Math.max(widest, spare), itemwidth, height, fontSize: size };
  const plan = { ...sizes, above: 0, below: 0, stretch: 0, right: 0, overflows: false };
  if (labels.length === 0) return plan;
  if (position === undefined) return { ...plan, above: height, overflows: width > rowWidth };

  const { isHorizontal, followsPlot, x, y, xanchor, yanchor } = position;
  const outer = height + PADDING;
  if (!followsPlot) return { ...plan, stretch: isHorizontal ? 0 : Math.max(0, outer - HEIGHT) };
  if (y === undefined) return { ...plan, below: outer + EDGE };
  const share = findShareAbove(yanchor, y);
  const right = !isHorizontal && x >= 1 && xanchor === 'left' ? Math.ceil((x - 1) * plotWidth) + width : 0;
  if (y < 0) {
    // `y` is a share of the plot's height, so a somewhat taller plot can move the legend clear of the axis.
    const needed = Math.ceil((axisHeight + share * outer) / -y);
    const plotHeight = needed <= 1.6 * PLOT_HEIGHT ? Math.max(needed, PLOT_HEIGHT) : PLOT_HEIGHT;
    const below = Math.max(0, Math.ceil(-y * plotHeight + (1 - share) * outer + EDGE - axisHeight));
    return { ...plan, right, below, stretch: plotHeight - PLOT_HEIGHT };
  }
  const isAbove = y > 1 || (y === 1 && share === 1);
  const above = isAbove ? Math.ceil((y - 1) * PLOT_HEIGHT + share * outer) : 0;
  const beside = isAbove ? (1 - share) * outer : outer;
  return {
    ...plan,
    right,
    above,
    displacesKeys: isAbove,
    stretch: Math.max(0, Math.ceil(beside - PLOT_HEIGHT)),
  };
}

/** The figure around a planned legend, in pixels. */
interface Surroundings {
  readonly height: number;
  readonly plotHeight: number;
  readonly axisHeight: number;
  readonly notesHeight: number;
}

export function drawLegend(plan: LegendPlan, style: Style, frame: Surroundings): PlotlyPart {
  const position = readPosition(style);
  const plotHeight = Math.max(1, frame.plotHeight);
  const common = {
    font: { size: plan.fontSize, color: INK },
    itemwidth: plan.itemwidth,
    traceorder: 'normal',
    // Without this, a long legend would scroll in a cell.
    maxheight: frame.height,
  };
  const rows = {
    ...common,
    orientation: 'h',
    x: 0,
    xanchor: 'left',
    entrywidth: plan.entrywidth,
    bgcolor: 'rgba(0,0,0,0)',
    title: { side: 'top' },
  };
  if (position === undefined)
    return { ...rows, y: 1 + (frame.notesHeight + 2) / plotHeight, yanchor: 'bottom' };
  const { isHorizontal, followsPlot, x, y, xanchor, yanchor } = position;
  if (!followsPlot) return common;
  // Plotly's defaults are written out, because `panels` has others.
  if (!isHorizontal) return { ...common, x, y, xanchor };
  const { bgcolor: _, ...opaque } = rows;
  if (y !== undefined) return { ...opaque, yanchor };
  const depth = frame.axisHeight + findShareAbove(yanchor, 0) * (plan.height + PADDING);
  return { ...rows, y: -depth / plotHeight, yanchor };
}
