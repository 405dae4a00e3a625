import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeMarkup } from '../../core/format-text.js';
import type { Point, Segment } from '../../core/geometry.js';
import { type Frame, measurePlotArea } from '../../core/margins.js';
import { INK, type SeriesStyle } from '../../core/theme.js';
import { findHeightAt } from '../describe-trends.js';
import { type ChartPoint, getPath, type LineChart, type Mark, type Series } from './chart-types.js';
import { type LabelRequest, placeLabels, toSegments } from './label-placement.js';
import { computeRange, toPosition } from './ticks.js';
import { GUESS, THIN } from './traces.js';

/** The least distance between the centres of stacked labels, in em. */
const SPACING = 1.2;

/** Converts data to pixels from the top left of the plot area, and pixels to the coordinates of annotations. */
function createProjection({ x, y }: LineChart, frame: Frame) {
  const { width, height } = measurePlotArea(frame);
  const [[left, right], [bottom, top]] = [computeRange(x), computeRange(y)];
  return {
    width,
    height,
    toPixels: (spot: Point): Point => ({
      x: ((toPosition(x, spot.x) - left) / (right - left)) * width,
      y: y.log && spot.y <= 0 ? height : ((top - toPosition(y, spot.y)) / (top - bottom)) * height,
    }),
    fromPixels: (spot: Point): Point => ({
      x: left + (spot.x / width) * (right - left),
      y: top - (spot.y / height) * (top - bottom),
    }),
  };
}

/** Where each line ends or crosses the right edge, in pixels. */
function findEnds(chart: LineChart, frame: Frame): Point[] {
  const { toPixels, width, height } = createProjection(chart, frame);
  return chart.series.map((one) => {
    const path = getPath(one)
      .map(toPixels)
      .sort((a, b) => a.x - b.x);
    const y = findHeightAt(path, width);
    return y === null ? (path.at(-1) ?? { x: 0, y: height }) : { x: width, y };
  });
}

/** Whether all lines reach the right edge, far enough apart to be labelled there. */
export function areEndsApart(chart: LineChart, frame: Frame): boolean {
  const { width, height } = measurePlotArea(frame);
  const ends = findEnds(chart, frame).sort((a, b) => a.y - b.y);
  return ends.every(
    ({ x, y }, i) =>
      x >= 0.9 * width &&
      x <= width &&
      y >= 0 &&
      y <= height &&
      y - (ends[i - 1]?.y ?? -Infinity) >= SPACING * frame.fontSize,
  );
}

/** Labels in the right margin, moved apart where they would overlap. */
export function labelEnds(chart: LineChart, frame: Frame, styles: readonly SeriesStyle[]): PlotlyPart[] {
  const { fromPixels, height } = createProjection(chart, frame);
  const ends = findEnds(chart, frame).map(({ y }) => ({ x: 0, y }));
  const gap = Math.min(SPACING * frame.fontSize, height / ends.length);
  let free = 1;
  for (const [rank, end] of ends.toSorted((a, b) => a.y - b.y).entries()) {
    end.y = Math.min(Math.max(end.y, free), height - 1 - (ends.length - 1 - rank) * gap);
    free = end.y + gap;
  }
  return chart.series.map(({ label }, i) => ({
    ...createLabel(label, styles[i]?.text ?? INK, frame.fontSize),
    xref: 'paper',
    x: 1,
    y: fromPixels(ends[i] as Point).y,
    xanchor: 'left',
    xshift: Math.round(frame.fontSize / 2),
  }));
}

/**
 * Labels beside the lines, the marks and the guess, or null if there is no room for the label of a line.
 *
 * @param styles of the lines; empty to leave the lines unlabelled
 */
export function labelAlong(
  chart: LineChart,
  frame: Frame,
  styles: readonly SeriesStyle[],
): PlotlyPart[] | null {
  const { series, marks = [], guess } = chart;
  const { toPixels, fromPixels, width, height } = createProjection(chart, frame);
  const trace = (one: Series): Point[] => getPath(one).map(toPixels);
  const bar = ({ x, y, low = y, high = y }: ChartPoint): Segment => [
    toPixels({ x, y: low }),
    toPixels({ x, y: high }),
  ];
  const spots: readonly Mark[] = [...marks, ...(guess === undefined ? [] : [{ ...guess, label: GUESS }])];
  const requests: LabelRequest[] = [
    ...series.slice(0, styles.length).map((one) => ({ text: one.label, path: trace(one) })),
    ...spots.map((spot) => ({ text: spot.label, path: [toPixels(spot)] })),
  ];
  const places = placeLabels(requests, {
    left: 6,
    top: 0,
    right: width,
    bottom: height - 4,
    size: frame.fontSize,
    lines: series.slice(styles.length).flatMap((one) => toSegments(trace(one))),
    marks: [
      ...series.flatMap((one) => [...one.points, ...one.recorded].map(bar)),
      ...spots.map((spot): Segment => [toPixels(spot), toPixels(spot)]),
    ],
  });
  if (places.slice(0, styles.length).includes(null)) return null;
  return requests.flatMap(({ text }, i) => {
    const place = places[i];
    if (!place) return [];
    const { centre, leader } = place;
    const colour = styles[i]?.text ?? INK;
    return [
      { ...createLabel(text, colour, frame.fontSize), ...fromPixels(centre), xanchor: 'center' },
      ...(leader === null ? [] : [drawLeader(fromPixels(leader[0]), fromPixels(leader[1]), colour)]),
    ];
  });
}

function createLabel(text: string, colour: string, size: number): PlotlyPart {
  return {
    text: escapeMarkup(text),
    showarrow: false,
    xref: 'x',
    yref: 'y',
    yanchor: 'middle',
    font: { size, color: colour },
  };
}

/** A leader line, drawn as an annotation arrow. */
function drawLeader(from: Point, to: Point, colour: string): PlotlyPart {
  return {
    text: '',
    showarrow: true,
    arrowhead: 6,
    arrowsize: 0.5,
    arrowwidth: THIN,
    arrowcolor: colour,
    ...{ x: to.x, y: to.y, xref: 'x', yref: 'y' },
    ...{ ax: from.x, ay: from.y, axref: 'x', ayref: 'y' },
  };
}
