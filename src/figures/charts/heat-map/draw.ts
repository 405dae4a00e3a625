import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeMarkup, roundValue } from '../../core/format-text.js';
import { readPart } from '../../core/layout-overrides.js';
import {
  adjustMargin,
  drawAxisText,
  drawTitle,
  fitFrame,
  measurePlotArea,
  readFontSize,
  wrapTitle,
} from '../../core/margins.js';
import type { Style } from '../../core/options.js';
import type { Plot } from '../../core/redraw.js';
import { annotateAbove, LINE_HEIGHT, measureWidest, wrapText } from '../../core/text-layout.js';
import { applyTheme, FAINT, FONT_SIZE, HAIRLINE, INK, MAX_WIDTH, PAPER, WIDTH } from '../../core/theme.js';
import { createTrace } from '../../core/traces.js';
import { describeColumn, formatTitle } from '../axis-titles.js';
import { formatCategory, formatHover, formatKey } from './captions.js';
import {
  type Cell,
  computeDarkness,
  formatCell,
  type HeatMap,
  isFullScale,
  mixColour,
  placeOnScale,
} from './cells.js';

/** In pixels at the default font size. */
const CELL = { width: 64, minHeight: 34, maxHeight: 54 };
const MAP_GAP = 30;

const MAX_PLOT_HEIGHT = 560;
/** Numbers that would be smaller than this share of the font size give way to a colour bar. */
const MIN_NUMBER_SCALE = 0.7;
/** On a darker cell, white text has more contrast than black. */
const WHITE_TEXT_ABOVE = 0.61;
const BAR_STEPS = 32;
/** As a share of the colour scale. */
const ROUNDING_ERROR = 1e-9;

type Plan = ReturnType<typeof planFrame>;

/** Draws cells as shapes: plotly's own heat map is a bitmap, and needs a browser. */
export function drawHeatMap<R>(map: HeatMap<R>, style: Style): Plot {
  const { cells, xs, scale, boundary } = map;
  const planFor = (bar: boolean): Plan => fitFrame(style, (size) => planFrame(map, style, bar, size));
  const hasBar = style.showlegend ?? (!(isFullScale(scale) || scale.isBoolean) || !planFor(false).hasNumbers);
  const plan = planFor(hasBar);
  const { width, height, margin, fontSize, cell } = plan;
  const startOf = (i: number): number => i * (xs.length + plan.gap / cell.width);
  const drawAxis = (name: 'x' | 'y', starts: readonly number[]): PlotlyPart => {
    const { title, labels, stride, angle } = plan[name];
    const ticks = starts.flatMap((start) =>
      labels.flatMap((text, i) => (i % stride === 0 ? [{ text, at: start + i + 0.5 }] : [])),
    );
    return {
      ...drawAxisText(title, fontSize),
      range: [0, (starts.at(-1) as number) + labels.length],
      showline: false,
      showgrid: false,
      ticks: '',
      tickmode: 'array',
      tickangle: angle,
      tickvals: ticks.map(({ at }) => at),
      ticktext: ticks.map(({ text }) => text),
      fixedrange: true,
    };
  };
  const numbers = cells.flatMap((group, i) =>
    group.map(({ column, line, value, row, unproven, hasFewRuns }) => ({
      text:
        (plan.hasNumbers ? escapeMarkup(formatCell(scale, value)) : '') +
        formatFlag(map, row) +
        (unproven.length > 0 ? '<sup>†</sup>' : '') +
        (hasFewRuns ? '<sup>‡</sup>' : ''),
      x: startOf(i) + column + 0.5,
      y: line + 0.5,
      xref: 'x',
      yref: 'y',
      showarrow: false,
      font: {
        size: plan.hasNumbers ? plan.numberSize : Math.ceil(MIN_NUMBER_SCALE * fontSize),
        color: computeDarkness(scale, value) > WHITE_TEXT_ABOVE ? PAPER : INK,
      },
    })),
  );
  // An empty cell is white, like the lowest value.
  const strokes = cells.flatMap((group, i) => {
    const filled = new Set(group.map(({ column, line }) => `${column} ${line}`));
    return map.ys.flatMap((_, line) =>
      [...xs.keys()]
        .filter((column) => !filled.has(`${column} ${line}`))
        .map((column) => ({
          type: 'line',
          name: 'no value',
          xref: 'x',
          yref: 'y',
          x0: startOf(i) + column,
          x1: startOf(i) + column + 1,
          y0: line,
          y1: line + 1,
          line: { color: FAINT, width: HAIRLINE },
        })),
    );
  });
  const headings = plan.headings.map((heading, i) => ({
    ...annotateAbove(heading, 4),
    xref: 'x',
    x: startOf(i) + xs.length / 2,
    xanchor: 'center',
    align: 'center',
  }));
  const bar = hasBar ? drawColourBar(map, fontSize) : { shapes: [], annotations: [] };
  return {
    data: cells.map((group, i) =>
      createTrace(
        group.map(({ column, line }) => ({ x: startOf(i) + column + 0.5, y: line + 0.5 })),
        {
          mode: 'markers',
          meta: 'cells',
          name: escapeMarkup(map.headings[i] ?? map.label),
          showlegend: false,
          // Shapes have no hover text, so invisible markers provide it.
          marker: {
            symbol: 'square',
            size: Math.max(1, Math.min(cell.width, cell.height) - 6),
            opacity: 0,
            color: INK,
          },
          hover: group.map((one) => formatHover(one, map)),
        },
      ),
    ),
    layout: applyTheme({
      width,
      height,
      margin,
      font: { size: fontSize },
      ...drawTitle(plan.title),
      xaxis: drawAxis(
        'x',
        cells.map((_, i) => startOf(i)),
      ),
      yaxis: drawAxis('y', [0]),
      shapes: [
        ...cells.flatMap((group, i) =>
          group.map((one) => drawCell(one, startOf(i), mixColour(computeDarkness(scale, one.value)))),
        ),
        ...strokes,
        ...(boundary ? cells.flatMap((group, i) => drawBoundary(group, boundary, startOf(i))) : []),
        ...bar.shapes,
      ],
      annotations: [
        ...numbers.filter(({ text }) => text !== ''),
        annotateAbove(plan.key, plan.keyOffset),
        ...headings,
        ...bar.annotations,
      ],
    }),
  };
}

function planFrame<R>(map: HeatMap<R>, style: Style, hasBar: boolean, fontSize: number) {
  const { cells, x, y, xs, ys } = map;
  const scale = (pixels: number): number => Math.round((pixels * fontSize) / FONT_SIZE);
  const sizeOf = (path: string): number => readFontSize(style, path, fontSize);
  const [xFont, yFont] = [sizeOf('xaxis.tickfont'), sizeOf('yaxis.tickfont')];
  const xLabels = xs.map((value) => escapeMarkup(formatCategory(x, value)));
  const yLabels = ys.map((value) => `${escapeMarkup(formatCategory(y, value))} `);
  const overrides = readPart(style.layout, 'margin');
  const yRoom = (style.height ?? ys.length * scale(CELL.maxHeight) + scale(130)) - scale(40);
  const { systems } = map;
  const titleAxis = (name: string): string =>
    formatTitle(describeColumn(name, systems, systems.length > 0 || map.isSimulated));
  const yTitle = wrapText(style.yTitle ?? escapeMarkup(titleAxis(y)), sizeOf('yaxis.title.font'), yRoom);
  const { l, r } = {
    l: scale(22) + yTitle.height + measureWidest(yLabels, yFont),
    r: hasBar ? scale(44) + measureWidest(listBarLabels(map), fontSize) : scale(16),
    ...overrides,
  };
  const [columns, gap] = [cells.length * xs.length, scale(MAP_GAP)];
  const surround = l + r + (cells.length - 1) * gap;
  const width = style.width ?? Math.min(MAX_WIDTH, Math.max(WIDTH, columns * scale(CELL.width) + surround));
  const cellWidth = Math.max(0.1, (width - surround) / columns);

  // Numeric labels can be skipped; each word must be shown.
  const [xWords, yWords] = [xs, ys].map((values) => values.some((value) => typeof value === 'string'));
  const xWidest = measureWidest(xLabels, xFont) + scale(8);
  const rotates = xWords && xWidest > cellWidth;
  const xTitle = wrapText(
    style.xTitle ?? escapeMarkup(titleAxis(x)),
    sizeOf('xaxis.title.font'),
    width - l - r,
  );
  const title = wrapTitle(style, fontSize, width);
  const key = wrapText(formatKey(map).map(escapeMarkup).join('<br>'), fontSize, width - l - r);
  const headings = map.headings.map((heading) =>
    wrapText(escapeMarkup(heading), fontSize, xs.length * cellWidth),
  );
  const keyOffset = scale(6) + Math.max(0, ...headings.map((heading) => heading.height));
  const b = scale(18) + xTitle.height + (rotates ? xWidest : Math.ceil(LINE_HEIGHT * xFont));
  const margin = adjustMargin(style, { l, r, t: title.height + key.height + keyOffset + scale(10), b });
  const preferred = ys.length * Math.min(scale(CELL.maxHeight), Math.max(scale(CELL.minHeight), cellWidth));
  const height =
    style.height ??
    Math.round(margin.t + margin.b + (yWords ? preferred : Math.min(MAX_PLOT_HEIGHT, preferred)));
  const cell = {
    width: cellWidth,
    height: Math.max(0.1, measurePlotArea({ width, height, margin }).height / ys.length),
  };

  const widest = measureWidest(
    cells.flat().map(({ value, row }) => escapeMarkup(formatCell(map.scale, value)) + formatFlag(map, row)),
    fontSize,
  );
  const numberSize = Math.floor(
    Math.min(fontSize, (fontSize * (cell.width - 4)) / widest, cell.height / 1.1),
  );
  const hasNumbers = numberSize >= MIN_NUMBER_SCALE * fontSize;
  return {
    width,
    height,
    margin,
    fontSize,
    title,
    key,
    keyOffset,
    headings,
    gap,
    cell,
    numberSize,
    hasNumbers,
    overflows: Boolean(
      (rotates && cell.width < xFont) ||
        (yWords && cell.height < yFont) ||
        (style.showlegend === false && !hasNumbers),
    ),
    x: {
      title: xTitle,
      labels: xLabels,
      stride: xWords ? 1 : Math.ceil(xWidest / cell.width),
      angle: rotates ? -90 : 0,
    },
    y: {
      title: yTitle,
      labels: yLabels,
      stride: yWords ? 1 : Math.ceil((1.1 * yFont) / cell.height),
      angle: 0,
    },
  };
}

const formatFlag = <R>({ flag }: HeatMap<R>, row: R): string => (flag?.(row) ? '*' : '');

/** Labels the light end, the middle and the dark end. An end whose colour also stands for values beyond it says so: '≤ 90'. */
function listBarLabels<R>({ scale, cells }: HeatMap<R>): string[] {
  const { low, high, isBoolean } = scale;
  if (isBoolean) return ['no', '', 'yes'];
  const places = cells.flat().map(({ value }) => placeOnScale(scale, value));
  const [lighter, darker] = low < high ? ['≤ ', '≥ '] : ['≥ ', '≤ '];
  return [
    `${places.some((place) => place < -ROUNDING_ERROR) ? lighter : ''}${low}`,
    String(roundValue((low + high) / 2)),
    `${places.some((place) => place > 1 + ROUNDING_ERROR) ? darker : ''}${high}`,
  ];
}

function drawColourBar<R>(
  map: HeatMap<R>,
  size: number,
): { shapes: PlotlyPart[]; annotations: PlotlyPart[] } {
  const { scale } = map;
  const paper = { xref: 'paper', yref: 'paper' };
  const bar = {
    ...paper,
    type: 'rect',
    name: 'colour bar',
    xsizemode: 'pixel',
    xanchor: 1,
    x0: 0.7 * size,
    x1: 1.6 * size,
    y1: 1,
  };
  // Each step reaches to the top, so that antialiasing leaves no seams.
  const steps = Array.from({ length: BAR_STEPS }, (_, i) => ({
    ...bar,
    y0: i / BAR_STEPS,
    fillcolor: mixColour(scale.isBoolean ? Number(i >= BAR_STEPS / 2) : i / (BAR_STEPS - 1)),
    line: { width: 0 },
  }));
  return {
    shapes: [...steps, { ...bar, y0: 0, line: { color: FAINT, width: 1 } }],
    annotations: listBarLabels(map).map((text, i) => ({
      ...annotateAbove({ text, size }, 0),
      x: 1,
      y: i / 2,
      yanchor: 'middle',
      xshift: 1.8 * size,
    })),
  };
}

const drawCell = <R>({ column, line }: Cell<R>, start: number, fillcolor: string): PlotlyPart => ({
  type: 'rect',
  layer: 'below',
  x0: start + column,
  x1: start + column + 1,
  y0: line,
  y1: line + 1,
  fillcolor,
  line: { color: '#c9c9c9', width: 1.5 },
});

/** The edges between neighbouring cells for which `boundary` differs. */
function drawBoundary<R>(
  cells: readonly Cell<R>[],
  boundary: (row: R) => boolean,
  start: number,
): PlotlyPart[] {
  const side = new Map(cells.map(({ column, line, row }) => [`${column} ${line}`, boundary(row)]));
  const edge = (x0: number, y0: number, x1: number, y1: number): PlotlyPart => ({
    type: 'line',
    name: 'boundary',
    x0: start + x0,
    x1: start + x1,
    y0,
    y1,
    line: { color: '#d55e00', width: 2 * HAIRLINE },
  });
  return cells.flatMap(({ column, line }) => {
    const [here, right, above] = [`${column} ${line}`, `${column + 1} ${line}`, `${column} ${line + 1}`].map(
      (at) => side.get(at),
    );
    return [
      ...(right !== undefined && right !== here ? [edge(column + 1, line, column + 1, line + 1)] : []),
      ...(above !== undefined && above !== here ? [edge(column, line + 1, column + 1, line + 1)] : []),
    ];
  });
}
