import { ArgumentError } from '../../../util/errors.js';
import { formatNumeral, formatQuantity } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import { readPart } from '../../core/layout-overrides.js';
import type { Style } from '../../core/options.js';
import type { ChartAxis, ChartPoint, LineChart, Series } from './chart-types.js';
import { FIT_BELOW, roundOutwards } from './ticks.js';

/** Applies the axis options and fits the y axis. What a reader could overlook as a result is put in `notes`. */
export function resolveAxes(given: LineChart, style: Style): LineChart {
  const isDrawable = ({ x, y }: Point): boolean =>
    (style.xType !== 'log' || x > 0) && (style.yType !== 'log' || y > 0);
  const prepare = (points: readonly ChartPoint[]): ChartPoint[] =>
    (style.yType === 'log' ? points.map(boundZeroCount) : points).filter(isDrawable);
  const series = given.series.map((one) => ({
    ...one,
    points: prepare(one.points),
    recorded: prepare(one.recorded),
    exact: one.exact.filter(isDrawable),
  }));
  const points = listPoints(series);
  const spots = [...(given.marks ?? []), ...(given.guess ? [given.guess] : [])];
  if (points.length === 0 || !spots.every(isDrawable)) {
    const problem = points.length === 0 ? 'no data point is positive' : 'a mark or guess is at 0 or below';
    throw new ArgumentError(`A log axis needs positive values, but ${problem}. Use a linear axis.`);
  }

  const x = resolveAxis(
    'x',
    given.x,
    points.map((point) => point.x),
    style,
  );
  const y = resolveAxis('y', given.y, listHeights(series, spots, x, style), style);
  const isVisible = (spot: Point): boolean =>
    (!x.fixed || contains(x, spot.x)) && (!y.fixed || contains(y, spot.y));
  const omitted = listPoints(given.series).length - points.length;
  const notes = [
    ...(y.fitted ? [`y axis zoomed to ${y.low}–${y.high}${y.unit ?? ''}`] : []),
    ...(points.some((point) => point.isBound && isVisible(point))
      ? ['Open triangles: upper bounds (count 0)']
      : []),
    ...(omitted > 0 ? [`Log axis omits ${formatQuantity(omitted, 'point')} ≤ 0`] : []),
  ];
  return { ...given, series, x, y, notes, marks: (given.marks ?? []).filter(isVisible) };
}

/** The notes as sentences to append to a caption. */
export const formatNotes = ({ notes = [] }: LineChart): string =>
  notes.map((note) => ` ${note.replace(/^y axis/, 'The y axis is')}.`).join('');

export const formatRange = ({ low, high, unit = '', log }: ChartAxis): string =>
  `${formatNumeral(low)} to ${formatNumeral(high)}${unit}${log ? ' on a log scale' : ''}`;

const listPoints = (series: readonly Series[]): ChartPoint[] =>
  series.flatMap(({ points, recorded }) => [...points, ...recorded]);

const contains = ({ low, high }: ChartAxis, value: number): boolean => (value - low) * (value - high) <= 0;

function boundZeroCount(point: ChartPoint): ChartPoint {
  const { x, y, low, high = 0, hover } = point;
  return y === 0 && low === 0 && high > 0
    ? { x, y: high, isBound: true, hover: `${hover}\nShown: upper bound` }
    : point;
}

/** The values that the y axis should cover. */
function listHeights(
  series: readonly Series[],
  spots: readonly Point[],
  x: ChartAxis,
  style: Style,
): number[] {
  const log = style.yType === 'log';
  const curves = series.flatMap(({ exact, points }) => {
    if (!log) return exact;
    // A curve that tends to zero would add decades without any point in them.
    const inner = points.filter(
      (point) => point.x >= (exact[0]?.x ?? 0) && point.x <= (exact.at(-1)?.x ?? 0),
    );
    return exact.filter(
      (spot) => spot.x >= (inner[0]?.x ?? -Infinity) && spot.x <= (inner.at(-1)?.x ?? Infinity),
    );
  });
  const all: readonly Omit<ChartPoint, 'hover'>[] = [...listPoints(series), ...curves, ...spots];
  const visible = all.filter((spot) => contains(x, spot.x));
  return (visible.length > 0 ? visible : all)
    .flatMap(({ y, low = y, high = y }) => [low, y, high])
    .filter((value) => !log || value > 0);
}

function resolveAxis(
  name: 'x' | 'y',
  natural: ChartAxis,
  values: readonly number[],
  style: Style,
): ChartAxis {
  const { ticks: _, ...base } = natural;
  const [min, max] = [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
  const log = style[`${name}Type`] === 'log';
  const range = style[`${name}Range`];
  if (readPart(style.layout, `${name}axis`).autorange) {
    throw new ArgumentError(
      `Labels cannot be placed with layout.${name}axis.autorange. Use ${name}Range; a descending one reverses the axis.`,
    );
  }
  if (range !== undefined) {
    const [low, high] = range as [number, number];
    if (log && !range.every((end) => end > 0 && end < Infinity)) {
      throw new ArgumentError(`\`${name}Range\` must be positive on a log axis, but is [${low}, ${high}].`);
    }
    if (Math.max(low, high) < min || Math.min(low, high) > max) {
      throw new ArgumentError(
        `${name}Range [${low}, ${high}] shows none of the data, which span ${formatRange({ ...base, low: min, high: max })}. ` +
          'Give the range in the units of the axis.',
      );
    }
    return { ...base, low, high, log, fixed: true };
  }
  if (log) return { ...base, log, low: min < max ? min : min / 2, high: min < max ? max : max * 2 };
  const share = (max - min) / (natural.high - natural.low);
  // Below the lower limit, the differences are rounding errors.
  if (name === 'x' || share >= FIT_BELOW || share < 1e-9) return natural;
  return { ...base, ...roundOutwards(min, max), fitted: true };
}
