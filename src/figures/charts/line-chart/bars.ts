/* Draws the series of a chart with words along x: as bars, or as markers if the y axis does not start at zero. */
import { groupBy } from '../../../util/algorithms/collections.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeLines, escapeMarkup, formatNumeral, formatShare, formatWord } from '../../core/format-text.js';
import { type Frame, measurePlotArea } from '../../core/margins.js';
import { LINE_HEIGHT, measureWidest, wrapText } from '../../core/text-layout.js';
import { HAIRLINE, INK, MARKER, PAPER, type SeriesStyle } from '../../core/theme.js';
import { createTrace } from '../../core/traces.js';
import { computeRange, type Ticks } from './axes.js';
import { drawIntervals } from './intervals.js';
import type { ChartPoint, LineChart, Series } from './series.js';

/** The share of a word's room that its bars fill. */
const GROUP_WIDTH = 0.76;

/** In degrees, for words that are too long to stand side by side. */
const SLANT = 40;

/** Hatching tells bars apart in grey, as markers do for lines. */
const PATTERNS: { readonly [symbol: string]: string } = {
  square: '/',
  diamond: '-',
  'triangle-up': '\\',
  'triangle-down': 'x',
  pentagon: '+',
  cross: '|',
};

export const drawBarMarker = ({ colour, symbol }: SeriesStyle): PlotlyPart => ({
  color: colour,
  ...(symbol in PATTERNS && {
    pattern: {
      shape: PATTERNS[symbol],
      fillmode: 'overlay',
      fgcolor: PAPER,
      fgopacity: 0.8,
      size: 9,
      solidity: 0.3,
    },
  }),
});

/** The most series that any word has. */
const countBars = ({ series, x }: LineChart): number =>
  Math.max(1, ...(x.categories ?? []).map((_, at) => series.filter((one) => hasPlace(one, at)).length));

const hasPlace = ({ points, gaps = [] }: Series, at: number): boolean =>
  gaps.includes(at) || points.some(({ x }) => x === at);

/** Moves the points of each word side by side. A point without a value keeps its place. */
export function dodgeSeries(chart: LineChart): LineChart {
  const width = GROUP_WIDTH / countBars(chart);
  const series = chart.series.map((one) => ({
    ...one,
    points: one.points.map((point) => {
      const group = chart.series.filter((other) => hasPlace(other, point.x));
      return { ...point, x: point.x + width * (group.indexOf(one) - (group.length - 1) / 2) };
    }),
  }));
  return { ...chart, series };
}

/** @param chart as it was before `dodgeSeries` */
export const measureBar = (chart: LineChart): number => Math.min(0.6, GROUP_WIDTH / countBars(chart));

/** @param words the style of each word's bar, if the figure's legend has it */
export function drawBarSeries(
  { label, points }: Series,
  width: number,
  style: SeriesStyle,
  words?: readonly SeriesStyle[],
): PlotlyPart[] {
  const styleOf = ({ x }: ChartPoint): SeriesStyle => words?.[x] ?? style;
  const bars = Array.from(groupBy(points, styleOf), ([own, some]) => ({
    type: 'bar',
    name: escapeMarkup(label),
    legendgroup: label,
    showlegend: false,
    meta: some.some(({ low }) => low !== undefined) ? 'sampled' : 'computed',
    x: some.map(({ x }) => x),
    y: some.map(({ y }) => y),
    width: 0.94 * width,
    offset: -0.47 * width,
    marker: drawBarMarker(own),
    hoverinfo: 'text',
    hovertext: some.map(({ hover }) => escapeLines(hover)),
    ...(some.some(({ low = 0, high = 0 }) => low < high) && drawIntervals(some, INK, 4)),
  }));
  const doubtful = points.filter(({ caveat }) => caveat !== undefined);
  const marker = { symbol: 'circle', size: MARKER, color: PAPER, line: { color: INK, width: HAIRLINE } };
  const rings = createTrace(doubtful, {
    mode: 'markers',
    meta: 'caveat',
    legendgroup: label,
    showlegend: false,
    cliponaxis: false,
    marker,
  });
  return doubtful.length > 0 ? [...bars, rings] : bars;
}

/** Writes each bar's value at its end, if all fit. A bar of height zero would otherwise look like a missing one. */
export function labelBars(chart: LineChart, width: number, frame: Frame): PlotlyPart[] {
  const { x, y, series } = chart;
  const [bottom, top] = computeRange(y);
  const isInside = (point: ChartPoint): boolean => point.y >= bottom && (point.high ?? point.y) <= top;
  const format = ({ y: value }: ChartPoint): string =>
    y.unit
      ? formatShare(value / 100).replace('%', '')
      : formatNumeral(Math.abs(value) >= 1000 ? Math.round(value) : Number(value.toPrecision(3)));
  const room = (width * measurePlotArea(frame).width) / (x.high - x.low);
  const size = Math.round(0.9 * frame.fontSize);
  const fits =
    measureWidest(
      series.flatMap(({ points }) => points.filter(isInside).map(format)),
      size,
    ) <= room;
  return series.flatMap<PlotlyPart>(({ label, points }) => {
    const shown = points.filter((point) => isInside(point) && (fits || point.y === 0));
    if (shown.length === 0) return [];
    const ends = shown.map((point) => ({ x: point.x, y: (point.y < 0 ? point.low : point.high) ?? point.y }));
    // Unlike an annotation, a trace is hidden together with its bars. The invisible marker keeps the text clear of them.
    return createTrace(ends, {
      mode: 'markers+text',
      meta: 'values',
      legendgroup: label,
      showlegend: false,
      cliponaxis: false,
      marker: { size: 3, opacity: 0, color: INK },
      text: shown.map((point) => escapeMarkup(format(point))),
      textposition: shown.map((point) => (point.y < 0 ? 'bottom center' : 'top center')),
      textfont: { size, color: INK },
    });
  });
}

interface WordTicks extends Ticks {
  readonly height: number;
  /** How far the labels reach beyond the left end of the axis, in pixels. */
  readonly overhang: number;
  /** Whether they overlap even when they are upright. */
  readonly isCrowded: boolean;
}

const toRadians = (degrees: number): number => (degrees * Math.PI) / 180;

/** Wraps the words to their room on an axis of `length` pixels, or else slants them. */
export function planWordTicks(categories: readonly string[], length: number, fontSize: number): WordTicks {
  const words = categories.map(formatWord);
  const spacing = Math.max(0, length) / words.length;
  const room = spacing - 0.3 * fontSize;
  // The tabs allow a break after a hyphen or a colon.
  const wrap = (word: string): string[] =>
    wrapText(escapeMarkup(word).replace(/(?<=\w[-:])(?=\w)/g, '\t'), fontSize, room)
      .text.replaceAll('\t', '')
      .split('<br>');
  const lines = words.map(wrap);
  const isSlanted = measureWidest(lines.flat(), fontSize) > room || lines.some(({ length }) => length > 3);
  const ticktext = isSlanted ? words.map(escapeMarkup) : lines.map((own) => own.join('<br>'));
  const values = [...words.keys()];
  const slant = spacing * Math.sin(toRadians(SLANT)) < 0.9 * fontSize ? 90 : SLANT;
  const overhangs = ticktext.map(
    (text, i) =>
      (measureWidest([text], fontSize) + fontSize) * Math.cos(toRadians(slant)) - (i + 0.5) * spacing,
  );
  return {
    values,
    labels: [],
    layout: {
      tickmode: 'array',
      tickvals: values,
      ticktext,
      tickangle: isSlanted ? -slant : 0,
      // By default, plotly hides a label that a wider font pushes past the figure's edge.
      ticklabeloverflow: 'allow',
    },
    overhang: isSlanted ? Math.ceil(Math.max(...overhangs)) : 0,
    isCrowded: isSlanted && spacing < 0.9 * fontSize,
    height: isSlanted
      ? Math.ceil(measureWidest(ticktext, fontSize) * Math.sin(toRadians(slant)) + fontSize)
      : Math.ceil(Math.max(...lines.map(({ length }) => length)) * LINE_HEIGHT * fontSize),
  };
}
