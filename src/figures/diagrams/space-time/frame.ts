import type { Run } from '../../../engines/simulate/run.js';
import { chooseStep } from '../../charts/line-chart/axes.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeLines, escapeMarkup } from '../../core/format-text.js';
import { textWidth, WIDEST_FONT, wrapText } from '../../core/text-layout.js';
import { applyTheme, FAINT, FONT_SIZE, HAIRLINE, INK, PAPER } from '../../core/theme.js';
import { getTimeAxis } from '../../core/time-axis.js';
import { formatTimes } from '../../narration/rounds.js';
import { locateTime } from './pauses.js';
import { BOTTOM, formatNodeName, type PixelLayout, SMALL_FONT } from './pixel-layout.js';
import type { TimeWindow } from './prepare-run.js';

/** A part of the run, and where it is drawn. */
export interface Row {
  readonly window: TimeWindow;
  readonly pixels: PixelLayout;
}

interface Contents {
  readonly annotations: readonly PlotlyPart[];
  readonly shapes: readonly PlotlyPart[];
  /** The entries of the legend; empty for no legend. */
  readonly legend: readonly string[];
  /** Sentences to print below the axis. */
  readonly footnotes: readonly string[];
}

const TICK = 7;
/** Limits for the round times on an axis with pauses. */
const MAX_TICKS = 8;
const MAX_DECIMALS = 12;
const LEGEND_ROW = 30;
/** The width of a legend entry's symbol and padding, in pixels. */
const LEGEND_SYMBOL = 62;

/** Builds the layout around the rows: axes, legend and footnote. */
export function buildFrame(
  run: Run,
  names: readonly string[],
  rows: readonly Row[],
  contents: Contents,
): PlotlyPart {
  const { pixels, window } = rows.at(-1) as Row;
  const { width, left, right, plotWidth, spacing, top, rowHeight, steps, pauses } = pixels.size;
  const { legend } = contents;
  const above = LEGEND_ROW * countLegendRows(legend, plotWidth);
  // A quoted note may have a word, such as JSON, that is longer than a line.
  const fullLine = new RegExp(`[!-~]{${Math.floor(width / (0.7 * SMALL_FONT))}}(?=\\S)`, 'g');
  const sentences = contents.footnotes.join(' ').replace(fullLine, '$&\n');
  const footnote = wrapText(escapeLines(sentences), SMALL_FONT, width - 12);
  const below = BOTTOM + footnote.height;
  const height = pixels.offset + rowHeight;
  const clock = getTimeAxis(run);
  const ticks = (pauses.length > 0 ? listTicksAroundPauses : listStepTicks)({ pixels, window });
  const axes = rows.slice(0, -1).map(drawRowAxis);
  const note = {
    text: footnote.text,
    showarrow: false,
    xref: 'paper',
    x: 0,
    xanchor: 'left',
    xshift: 6 - left,
    align: 'left',
    yref: 'paper',
    y: 0,
    yanchor: 'top',
    yshift: 4 - BOTTOM,
    font: { size: SMALL_FONT, color: INK },
  };
  return applyTheme({
    width,
    height: above + height + below,
    margin: { l: left, r: right, t: above, b: below },
    showlegend: legend.length > 0,
    ...(legend.length > 0 && {
      legend: {
        orientation: 'h',
        x: 0,
        xanchor: 'left',
        y: 1,
        yanchor: 'bottom',
        itemwidth: 44,
        tracegroupgap: 0,
      },
    }),
    xaxis: {
      title: {
        text: steps !== null && pixels.size.clock ? 'Time (ms), not to scale' : clock.title,
      },
      range:
        steps === null
          ? [pixels.start, pixels.end].map((x) => pixels.toAxes({ x, y: 0 }).x)
          : [left, left + plotWidth],
      ...(steps === null && pauses.length === 0
        ? clock.ticks(window.from, window.to)
        : {
            tickmode: 'array',
            tickvals: ticks.map(({ x }) => x),
            ticktext: ticks.map(({ text }) => text),
            tickangle: 0,
            tickfont: { size: SMALL_FONT },
          }),
    },
    yaxis: {
      range: [(height - top) / spacing, -top / spacing],
      showgrid: false,
      showline: false,
      ticks: '',
      tickmode: 'array',
      tickvals: rows.flatMap((row) => names.map((_, y) => row.pixels.toAxes({ x: 0, y }).y)),
      ticktext: rows.flatMap(() =>
        names.map((_, node) => `${escapeMarkup(formatNodeName(run, names, node))} `),
      ),
    },
    annotations: [
      ...axes.flatMap(({ labels }) => labels),
      ...drawAxisBreaks(pixels),
      ...(footnote.text ? [note] : []),
      ...contents.annotations,
    ],
    shapes: [...axes.flatMap(({ lines }) => lines), ...rows.flatMap(drawEdges), ...contents.shapes],
  });
}

/** Plotly gives all entries the width of the widest once they no longer fit in one row. */
function countLegendRows(entries: readonly string[], plotWidth: number): number {
  const widths = entries.map((entry) => WIDEST_FONT * textWidth(entry, FONT_SIZE) + LEGEND_SYMBOL);
  const total = widths.reduce((sum, width) => sum + width, 0);
  if (total <= plotWidth) return Math.min(1, entries.length);
  const columns = Math.max(1, Math.floor(plotWidth / Math.max(...widths)));
  return Math.ceil(entries.length / columns);
}

/** The ticks of unevenly spaced steps. If not all numbers fit, every second, fifth or tenth is printed. */
function listStepTicks({ window, pixels }: Row): { x: number; text: string }[] {
  if (pixels.size.steps === null) return [];
  if (pixels.size.clock) return listClockTicks({ window, pixels }, pixels.size.clock);
  const ticks: { x: number; step: number }[] = [];
  for (let time = Math.ceil(window.from); time <= window.to; time++)
    ticks.push({ x: pixels.toAxes({ x: time, y: 0 }).x, step: time + 1 });
  const areApart = (some: typeof ticks, room: number) =>
    some.every(({ x }, i) => x - (some[i - 1]?.x ?? -Infinity) >= room);
  const room = WIDEST_FONT * textWidth(String(ticks.at(-1)?.step), SMALL_FONT) + 6;
  const selectEvery = (interval: number) => ticks.filter(({ step }) => step % interval === 0);
  const interval = [1, 2, 5, 10, 20, 50].find((one) => areApart(selectEvery(one), room)) ?? 100;
  return (areApart(ticks, TICK) ? ticks : selectEvery(interval)).map(({ x, step }) => ({
    x,
    text: step % interval === 0 ? String(step) : '',
  }));
}

/** The ticks of an attack give simulated times: those of its timeouts, then of its lies, then others, as far as they fit. */
function listClockTicks({ window, pixels }: Row, clock: readonly number[]): { x: number; text: string }[] {
  const texts = formatTimes(clock);
  const { events, messages } = window.run;
  const candidates = [
    ...events.filter(({ kind }) => kind === 'timer' || kind === 'start').map(({ time }) => time),
    ...messages.flatMap(({ sentBy, arrived }) => (sentBy === null && arrived !== null ? arrived : [])),
    ...events.map(({ time }) => time),
  ];
  const ticks = candidates
    .filter((time) => time >= window.from && time <= window.to)
    .map((time) => ({ time, text: texts[time] as string }));
  return selectTicks(ticks, pixels, 2);
}

/** The times at which the pauses end come first, and then round times outside them. */
function listTicksAroundPauses({ window: { from, to }, pixels }: Row): { x: number; text: string }[] {
  const { pauses } = pixels.size;
  const edges = [from, ...pauses.flatMap((pause) => [pause.from, pause.until]), to];
  const interval = chooseStep((locateTime(pauses, to) - from) / MAX_TICKS);
  const round = edges.flatMap((start, i) => {
    const first = Math.ceil(start / interval);
    const length = i % 2 === 0 ? Math.floor((edges[i + 1] as number) / interval) - first + 1 : 0;
    return Array.from({ length }, (_, step) => (first + step) * interval);
  });
  const decimals = Math.min(MAX_DECIMALS, Math.max(0, Math.ceil(1 - Math.log10(interval))));
  const ticks = [...pauses.map(({ until }) => until), ...round].map((time) => ({
    time,
    text: String(Number(time.toFixed(decimals))),
  }));
  return selectTicks(ticks, pixels, 8);
}

/** Keeps each tick that has room beside the earlier ones, with `padding` pixels on either side. */
function selectTicks(
  candidates: readonly { time: number; text: string }[],
  pixels: PixelLayout,
  padding: number,
): { x: number; text: string }[] {
  const measure = (text: string): number => (WIDEST_FONT * textWidth(text, SMALL_FONT)) / 2 + padding;
  const locate = (time: number): number => pixels.px({ x: time, y: 0 }).x;
  const ticks: { time: number; text: string }[] = [];
  for (const { time, text } of candidates) {
    const fits = ticks.every(
      (tick) =>
        tick.text !== text &&
        Math.abs(locate(tick.time) - locate(time)) >= measure(tick.text) + measure(text),
    );
    if (fits) ticks.push({ time, text });
  }
  return ticks
    .sort((a, b) => a.time - b.time)
    .map(({ time, text }) => ({ x: pixels.toAxes({ x: time, y: 0 }).x, text }));
}

function drawAxisBreaks(pixels: PixelLayout): PlotlyPart[] {
  const style = { yref: 'paper', y: 0, bgcolor: PAPER, borderpad: 0, borderwidth: 0 };
  return pixels.size.pauses.map(({ from, until }) =>
    pixels.text(pixels.px({ x: (from + until) / 2, y: 0 }), '//', INK, FONT_SIZE, style),
  );
}

/** Plotly draws only the last row's axis, because the rows share one pair of axes. */
function drawRowAxis(row: Row): { lines: PlotlyPart[]; labels: PlotlyPart[] } {
  const { pixels } = row;
  const { left, plotWidth, rowHeight, top, spacing } = pixels.size;
  const y = pixels.offset + rowHeight;
  const line = (x0: number, x1: number, drop: number) => ({
    type: 'line',
    x0,
    x1,
    y0: (y - top) / spacing,
    y1: (y + drop - top) / spacing,
    line: { color: INK, width: HAIRLINE },
  });
  const ticks = listStepTicks(row);
  return {
    lines: [line(left, left + plotWidth, 0), ...ticks.map(({ x }) => line(x, x, TICK + 1))],
    labels: ticks.flatMap(({ x, text }) =>
      text ? [pixels.text({ x, y: y + TICK + 12 }, text, INK, SMALL_FONT)] : [],
    ),
  };
}

/** Faint lines where a row clips the run. */
function drawEdges({ window: { from, to, endsEarly }, pixels }: Row): PlotlyPart[] {
  const { top, spacing, rowHeight } = pixels.size;
  return [...(from > 0 ? [from] : []), ...(endsEarly ? [to] : [])].map((x) => {
    const [upper, lower] = [-top, rowHeight - top].map((y) => pixels.toAxes({ x, y: y / spacing }));
    return {
      type: 'line',
      layer: 'below',
      x0: upper?.x,
      x1: lower?.x,
      y0: upper?.y,
      y1: lower?.y,
      line: { color: FAINT, width: HAIRLINE, dash: '2px,6px' },
    };
  });
}
