import { escapeMarkup } from '../../core/format-text.js';
import { readPart } from '../../core/layout-overrides.js';
import { adjustMargin, type Frame, readFontSize, wrapTitle } from '../../core/margins.js';
import type { Style } from '../../core/options.js';
import { ANSWER_HEIGHT, FONT_SIZE, HEIGHT, MARGIN, WIDTH } from '../../core/theme.js';
import { LINE_HEIGHT, type TextBlock, wrapText } from '../../core/wrap-text.js';
import type { LineChart } from './chart-types.js';
import { chooseTicks, measureWidest, type Ticks } from './ticks.js';

/** Where the lines are named. */
export type Naming = 'none' | 'ends' | 'along' | 'legend';

export interface Plan extends Frame {
  readonly title: TextBlock;
  readonly notes: TextBlock;
  readonly x: { readonly title: TextBlock; readonly ticks: Ticks };
  readonly y: { readonly title: TextBlock; readonly ticks: Ticks };
  readonly legend: { readonly entrywidth: number; readonly itemwidth: number; readonly height: number };
}

/** What plotly adds to the text and line sample of a legend entry, in pixels. */
export const LEGEND_GAP = 15;

/** Computes the margins that the text around the plot needs. */
export function planFrame(chart: LineChart, style: Style, naming: Naming, fontSize: number): Plan {
  const scale = (pixels: number): number => Math.round((pixels * fontSize) / FONT_SIZE);
  const sizeOf = (path: string): number => readFontSize(style, path, fontSize);
  const width = style.width ?? WIDTH;
  const title = wrapTitle(style, fontSize, width);
  const labels = chart.series.map(({ label }) => escapeMarkup(label));
  const entrywidth = measureWidest(labels, sizeOf('legend.font'));
  const itemwidth = Math.min(44, Math.max(30, scale(44)));
  const right = naming === 'ends' ? scale(18) + measureWidest(labels, fontSize) : scale(MARGIN.r);
  const overrides = readPart(style.layout, 'margin');

  // Margins and wrapping depend on each other. The side margins only grow, so this ends.
  for (let sides = { l: scale(MARGIN.l), r: right, ...overrides }; ; ) {
    const plotWidth = width - sides.l - sides.r;
    const columns = Math.max(1, Math.floor(plotWidth / (entrywidth + itemwidth + LEGEND_GAP)));
    const rows = naming === 'legend' && !placesLegend(style) ? Math.ceil(labels.length / columns) : 0;
    const titleRows = rows > 0 && 'title' in readPart(style.layout, 'legend') ? 1 : 0;
    const legend = {
      // Spare room goes to the entries, because a browser may substitute a wider font.
      entrywidth: Math.max(
        entrywidth,
        Math.floor(Math.min(1.2 * entrywidth, plotWidth / columns - itemwidth - LEGEND_GAP)),
      ),
      itemwidth,
      height: Math.ceil((rows + titleRows) * measureLegendRow(sizeOf('legend.font'))),
    };
    const notes = wrapText((chart.notes ?? []).join('<br>'), fontSize, width - sides.l);
    const xTitle = wrapText(
      style.xTitle ?? escapeMarkup(chart.x.title),
      sizeOf('xaxis.title.font'),
      plotWidth + 2 * Math.min(sides.l, sides.r),
    );
    const header =
      title.height + (chart.answer === undefined ? 0 : ANSWER_HEIGHT) + legend.height + notes.height;
    const height = style.height ?? HEIGHT + header;
    const bottom = scale(20) + Math.ceil(LINE_HEIGHT * sizeOf('xaxis.tickfont')) + xTitle.height;
    const margin = adjustMargin(style, { ...sides, t: scale(MARGIN.t) + header, b: bottom });
    const plotHeight = height - margin.t - margin.b;
    const yTitle = wrapText(
      style.yTitle ?? escapeMarkup(chart.y.title),
      sizeOf('yaxis.title.font'),
      plotHeight + 2 * scale(MARGIN.t),
    );
    const x = { title: xTitle, ticks: chooseTicks(chart.x, plotWidth, sizeOf('xaxis.tickfont'), 'x') };
    const y = { title: yTitle, ticks: chooseTicks(chart.y, plotHeight, sizeOf('yaxis.tickfont'), 'y') };
    const needed = {
      l: Math.max(
        sides.l,
        scale(26) + yTitle.height + measureWidest(y.ticks.labels, sizeOf('yaxis.tickfont')),
      ),
      r: Math.max(sides.r, Math.ceil(measureWidest(x.ticks.labels.slice(-1), sizeOf('xaxis.tickfont')) / 2)),
      ...overrides,
    };
    if (needed.l === sides.l && needed.r === sides.r) {
      const overflows = rows > 0 && entrywidth + itemwidth + LEGEND_GAP > width - sides.l;
      return { width, height, margin, fontSize, overflows, title, notes, legend, x, y };
    }
    sides = needed;
  }
}

export const measureLegendRow = (fontSize: number): number => Math.max(16, LINE_HEIGHT * fontSize) + 3;

/** Whether the user's layout positions the legend, which then starts from plotly's defaults. */
export const placesLegend = ({ layout }: Style): boolean =>
  ['x', 'y', 'orientation'].some((key) => key in readPart(layout, 'legend'));
