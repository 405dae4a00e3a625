/* Finds where the highest line of a chart changes. The ends of the lines do not show it. */

import { distinct } from '../../../util/algorithms/collections.js';
import {
  type ChartAxis,
  type ChartPoint,
  getPath,
  type LineChart,
  type Series,
} from '../line-chart/series.js';

/** Lines that are the highest from some place on. There are several if they tie. */
export interface Lead {
  readonly lines: readonly Series[];
  /** In the units of the x axis. */
  readonly from: number;
}

/** A line's height at one place and the ends of its interval, as shares of the y axis. */
interface Band {
  readonly y: number;
  readonly low: number;
  readonly high: number;
  /** False if the ends are only a margin around the height. */
  readonly hasInterval: boolean;
}

/** Consecutive places, by their indices, at which no other line is clearly above this one. */
interface Stretch {
  readonly line: Series;
  /** The line's band at each place of the chart; undefined where it is not drawn. */
  readonly bands: readonly (Band | undefined)[];
  readonly start: number;
  readonly end: number;
}

/** The share of the axis by which two values without intervals must differ. A user's numbers may hide some noise. */
const MIN_DIFFERENCE = { exact: 0.005, given: 0.02 };

/**
 * Lists the highest lines from left to right. It is empty unless two of them cross, which means that each is clearly above the other somewhere.
 *
 * @param isUncertain whether a sampled point has no interval that can be trusted, so that it neither leads nor trails
 * @param limit the number of leads after which the list stops
 */
export function listLeads(
  { series, x, y }: Pick<LineChart, 'series' | 'x' | 'y'>,
  isUncertain: (line: Series, point: ChartPoint) => boolean,
  limit: number,
): Lead[] {
  if (series.length < 2) return [];
  const places = distinct(series.flatMap((line) => getPath(line).map((point) => point.x))).sort(
    (a, b) => a - b,
  );
  const bands = series.map((line) =>
    traceBands(line, places, x, (point) => measureBand(point, y, line, isUncertain)),
  );
  const stretches = series.flatMap((line, i) => listStretches(line, bands[i] as Stretch['bands'], bands));
  const isLast = ({ end }: Stretch): boolean => end === places.length - 1;

  // Each group holds the stretches that tie for one lead.
  const groups = [stretches.filter(({ start }) => start === 0)];
  let latest = groups[0] as Stretch[];
  while (!latest.some(isLast) && groups.length < limit) {
    const successors = stretches.filter((next) => latest.some((one) => takesOver(one, next)));
    if (successors.length === 0) return [];
    const end = successors.reduce((most, next) => Math.max(most, next.end), 0);
    const next = successors.filter((one) => one.end === end);
    groups[groups.length - 1] = latest.filter((one) => next.some((other) => takesOver(one, other)));
    groups.push(next);
    latest = next;
  }

  const crossings = groups.map((group, i) => {
    const pairs = (groups[i - 1] ?? []).flatMap((one) => group.map((next) => [one, next] as const));
    return pairs.find(([one, next]) => crosses(one, next));
  });
  if (crossings.every((pair) => pair === undefined)) return [];
  const isCount =
    x.unit === undefined && series.every(({ points }) => points.every((point) => Number.isInteger(point.x)));
  // No lead begins at 4.6 nodes, nor at a count at which the lines are level.
  const round = (at: number): number => (isCount ? Math.floor(at + 1e-9) + 1 : Number(at.toPrecision(3)));
  return groups.map((group, i) => {
    const pair = crossings[i];
    const start = Math.max(group[0]?.start ?? 0, (groups[i - 1]?.[0]?.end ?? -1) + 1);
    return {
      lines: group.map(({ line }) => line),
      from: pair ? round(locateCrossing(...pair, places, x)) : (places[start] as number),
    };
  });
}

const scale = ({ log }: ChartAxis, value: number): number => (log ? Math.log(Math.max(0, value)) : value);

function measureBand(
  point: ChartPoint,
  axis: ChartAxis,
  line: Series,
  isUncertain: (line: Series, point: ChartPoint) => boolean,
): Band {
  const span = Math.abs(scale(axis, axis.high) - scale(axis, axis.low)) || 1;
  const toShare = (value: number): number => scale(axis, value) / span;
  const y = toShare(point.y);
  const isExact = line.exact.length > 0;
  if (!isExact && isUncertain(line, point)) return { y, low: -Infinity, high: Infinity, hasInterval: true };
  if (point.isBound) return { y, low: -Infinity, high: y, hasInterval: true };
  const { low = point.y, high = point.y } = point;
  if (low < high) return { y, low: toShare(low), high: toShare(high), hasInterval: true };
  const margin = MIN_DIFFERENCE[isExact ? 'exact' : 'given'] / 2;
  return { y, low: y - margin, high: y + margin, hasInterval: false };
}

/** Between two points, a line may be anywhere from the lower to the higher. Otherwise one curve, measured on two grids, would cross itself. */
function traceBands(
  line: Series,
  places: readonly number[],
  axis: ChartAxis,
  measure: (point: ChartPoint) => Band,
): (Band | undefined)[] {
  const path = getPath(line) as readonly ChartPoint[];
  const gaps = line.exact.length > 0 ? [] : (line.gaps ?? []);
  let next = 0;
  return places.map((x) => {
    while ((path[next]?.x ?? Infinity) < x) next++;
    const [left, right] = [path[next - 1], path[next]];
    if (right?.x === x) return measure(right);
    if (!left || !right || gaps.some((gap) => gap > left.x && gap < right.x)) return undefined;
    const [a, b] = [measure(left), measure(right)];
    const share = (scale(axis, x) - scale(axis, left.x)) / (scale(axis, right.x) - scale(axis, left.x));
    return {
      y: a.y + share * (b.y - a.y),
      low: Math.min(a.low, b.low),
      high: Math.max(a.high, b.high),
      hasInterval: a.hasInterval || b.hasInterval,
    };
  });
}

/**
 * Tells whether one value is above another by more than their uncertainty:
 *
 * - If both have confidence intervals, these must not overlap.
 * - If only one has an interval, they must not overlap if both had one of that width.
 * - Exact curves, and a user's numbers without intervals, must differ by `MIN_DIFFERENCE`.
 * - A percentile or mean without an interval, or a simulated mean of few runs, is never clearly above or below.
 */
function isClearlyAbove(upper: Band | undefined, lower: Band | undefined): boolean {
  if (!upper || !lower || upper.low <= lower.high) return false;
  if (upper.hasInterval === lower.hasInterval) return true;
  // One 95% interval in twenty misses the true curve, so a value without an interval borrows that of its rival.
  return upper.y - lower.y > 2 * (upper.hasInterval ? upper.y - upper.low : lower.high - lower.y);
}

function listStretches(line: Series, bands: Stretch['bands'], all: readonly Stretch['bands'][]): Stretch[] {
  const isOnTop = bands.map(
    (band, i) => band !== undefined && !all.some((other) => isClearlyAbove(other[i], band)),
  );
  return isOnTop.flatMap((isOn, start) => {
    if (!isOn || isOnTop[start - 1]) return [];
    const after = isOnTop.indexOf(false, start);
    return { line, bands, start, end: (after < 0 ? bands.length : after) - 1 };
  });
}

/** Returns the first place of a stretch at which its line is clearly above another, or -1. */
function findLead({ bands, start, end }: Stretch, other: Stretch): number {
  for (let i = start; i <= end; i++) if (isClearlyAbove(bands[i], other.bands[i])) return i;
  return -1;
}

const crosses = (one: Stretch, next: Stretch): boolean =>
  findLead(one, next) >= 0 && findLead(next, one) >= 0;

/** The highest line also changes where a line ends or begins. */
function takesOver(one: Stretch, next: Stretch): boolean {
  if (next.start > one.end + 1 || next.end <= one.end) return false;
  const isEnding = one.bands[one.end + 1] === undefined;
  const isBeginning = next.start > 0 && next.bands[next.start - 1] === undefined;
  return isEnding || isBeginning || crosses(one, next);
}

/** Finds where the drawn lines last meet before `next` is clearly the higher. */
function locateCrossing(one: Stretch, next: Stretch, places: readonly number[], axis: ChartAxis): number {
  const measureLead = (i: number): number =>
    (next.bands[i]?.y ?? Number.NaN) - (one.bands[i]?.y ?? Number.NaN);
  let first = findLead(next, one);
  while (measureLead(first - 1) > 0) first--;
  const [before, after] = [measureLead(first - 1), measureLead(first)];
  const [left, right] = [places[first - 1] as number, places[first] as number];
  if (Number.isNaN(before)) return right;
  const share = before / (before - after);
  return axis.log ? left * (right / left) ** share : left + share * (right - left);
}
