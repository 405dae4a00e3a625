import type { PlotlyPart } from '../../core/figure-types.js';
import { applyLayout, readPart } from '../../core/layout-overrides.js';
import { drawTitle, type Frame, type Margin, wrapTitle } from '../../core/margins.js';
import type { Style } from '../../core/options.js';
import type { Plot, Recipe } from '../../core/redraw-with-style.js';
import { applyTheme, deepMerge, FONT_SIZE } from '../../core/theme.js';
import { annotateAbove, wrapText } from '../../core/wrap-text.js';
import { embedPanel } from './embed-subplot.js';

/** The default size of a chart next to others, in pixels. Two fit into a cell in a window of 1280 px. */
const PANEL = { width: 420, height: 370 };

export const formatPanelLabel = (index: number): string => `(${String.fromCharCode(97 + index)})`;

const readFrame = ({ layout }: Plot): Frame => layout as unknown as Frame;
const readFontSize = ({ layout }: Plot): number => readPart(layout, 'font').size as number;
const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

export function drawPanels(recipes: readonly Recipe[], columns: number, style: Style): Plot {
  const rows = Array.from({ length: Math.ceil(recipes.length / columns) }, (_, i) =>
    recipes.slice(i * columns, (i + 1) * columns),
  );
  const measure = (group: readonly Recipe[], side: 'width' | 'height'): number =>
    Math.max(
      ...group.map((recipe) =>
        recipe.resizable && columns > 1
          ? (recipe.style[side] ?? PANEL[side])
          : readFrame(drawPanel(recipe, {}))[side],
      ),
    );
  const width = style.width ?? columns * measure(recipes, 'width');
  const columnWidth = width / columns;
  const fontSize =
    style.fontSize ??
    Math.max(
      4,
      Math.min(
        FONT_SIZE,
        Math.floor(columnWidth / 14),
        Math.floor((style.height ?? Infinity) / rows.length / 10),
      ),
    );
  const title = wrapTitle(style, fontSize, width);
  const headings = rows.map((row, i) =>
    row.map((recipe, j) =>
      wrapText(
        `<b>${formatPanelLabel(i * columns + j)}</b> ${recipe.style.title ?? ''}`,
        fontSize,
        columnWidth - fontSize,
      ),
    ),
  );
  const headingHeights = headings.map((row) => 6 + Math.max(...row.map((heading) => heading.height)));
  const rowHeights = rows.map((row) => measure(row, 'height'));
  const reserved = title.height + sum(headingHeights);
  const height = style.height ?? reserved + sum(rowHeights);

  const margin = { l: 0, r: 0, t: 0, b: 0, autoexpand: false };
  let whole: Plot = {
    data: [],
    layout: applyTheme({ width, height, margin, font: { size: fontSize }, ...drawTitle(title) }),
  };
  const labels: PlotlyPart[] = [];
  let top = title.height;
  for (const [i, row] of rows.entries()) {
    for (const [j, heading] of (headings[i] ?? []).entries()) {
      labels.push({ ...annotateAbove(heading, -top - 4), yanchor: 'top', x: j / columns, xshift: 6 });
    }
    top += headingHeights[i] as number;
    const rowHeight = ((rowHeights[i] as number) * (height - reserved)) / sum(rowHeights);
    const shared = {
      width: columnWidth,
      height: rowHeight,
      ...(style.fontSize !== undefined && { fontSize }),
    };
    for (const [j, panel] of drawRow(row, shared).entries()) {
      whole = embedPanel(whole, panel, i * columns + j, { x: j * columnWidth, y: top });
    }
    top += rowHeight;
  }
  return { data: whole.data, layout: applyLayout(whole.layout, { annotations: labels }) };
}

function drawPanel({ draw, style }: Recipe, changes: Partial<Style>): Plot {
  return draw(deepMerge(style, { ...changes, title: '', hideGuess: true }) as Style);
}

/** Gives the charts of a row one font size, and aligns the tops and bottoms of their plot areas. */
function drawRow(row: readonly Recipe[], shared: Partial<Style>): Plot[] {
  let drawn = row.map((recipe) => ({ recipe, plot: drawPanel(recipe, shared) }));
  const listCharts = (): Plot[] => drawn.flatMap(({ recipe, plot }) => (recipe.resizable ? [plot] : []));
  // Placing labels is slow, so only the charts that differ are drawn again.
  const redraw = (changes: Partial<Style>, differs: (plot: Plot) => boolean): void => {
    drawn = drawn.map(({ recipe, plot }) => ({
      recipe,
      plot: differs(plot) ? drawPanel(recipe, { ...shared, ...changes }) : plot,
    }));
  };
  const maxFontSize = Math.min(...listCharts().map(readFontSize));
  redraw({ maxFontSize }, (plot) => readFontSize(plot) > maxFontSize);
  const largest = (side: keyof Margin): number =>
    Math.max(...listCharts().map((plot) => readFrame(plot).margin[side]));
  const [t, b] = [largest('t'), largest('b')];
  redraw(
    { maxFontSize, minMargin: { t, b } },
    (plot) => readFrame(plot).margin.t < t || readFrame(plot).margin.b < b,
  );
  return drawn.map(({ plot }) => plot);
}
