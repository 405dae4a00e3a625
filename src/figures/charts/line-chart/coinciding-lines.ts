/*
 * Keeps a line visible that others cover for most of its course. No line is moved: along the part that they share, their markers stand
 * side by side. Most curves share only an end or a plateau and can still be followed, so their markers stay on their points.
 */
import { distinct } from '../../../util/collections.js';
import {
  distanceToSegment,
  listSegments,
  measurePath,
  measureSegment,
  type Point,
  type Segment,
  walkPath,
} from '../../core/geometry.js';
import type { Frame } from '../../core/margins.js';
import { FONT_SIZE, HEIGHT, MARGIN, MARKER, WIDTH } from '../../core/theme.js';
import { createProjection } from './labels.js';
import { type ChartPoint, type Cluster, getPath, type LineChart, type Series } from './series.js';

/** In pixels: lines coincide if they stay within NEAR of each other for REACH. Lines that only meet or cross do not. */
const NEAR = 4;
const REACH = 24;
/** A line is hidden if others cover more than this share of its points and of the midpoints between them. */
const HIDDEN_SHARE = 0.75;
/** Limits the work for a line of many points. */
const MAX_PROBES = 60;
/** In pixels: from one marker of a cluster to the next, and between the clusters of lines that have no other markers. */
const PITCH = MARKER + 3;
const DENSE_SPACING = 90;
/** Overlaps are detected at the default size, so that resizing changes neither the caption nor the legend. */
const STANDARD_FRAME: Frame = { width: WIDTH, height: HEIGHT, margin: MARGIN, fontSize: FONT_SIZE };

const listVertices = ({ points, exact }: Series): readonly Point[] => (points.length > 0 ? points : exact);

/**
 * Gives each hidden line, and those that cover it, the clusters in which their points coincide.
 *
 * @param panels the panel of each line, if the chart is split
 */
export function findClusters(chart: LineChart, panels: readonly string[] = []): LineChart {
  if (chart.x.categories) return chart;
  const { toPixels, width, height } = createProjection(chart, STANDARD_FRAME);
  const isInside = ({ x, y }: Point): boolean => x >= 0 && x <= width && y >= 0 && y <= height;
  const lines = chart.series.map((one, index) => ({
    index,
    one,
    segments: listSegments(getPath(one).map(toPixels)),
    vertices:
      one.isReference || one.isScattered
        ? []
        : listVertices(one).map((point) => ({ point, ...toPixels(point) })),
    clusters: new Map<Point, Cluster>(),
  }));
  const isHidden = lines.map(({ index, vertices }) =>
    isMostlyCovered(
      listProbes(vertices).filter(isInside),
      lines.filter(
        (other) =>
          other.index !== index && other.vertices.length > 0 && panels[other.index] === panels[index],
      ),
    ),
  );
  for (const line of lines) {
    const others = lines.filter(({ index }) => index > line.index && panels[index] === panels[line.index]);
    let last: Point | undefined;
    for (const vertex of others.length > 0 ? line.vertices : []) {
      const { point } = vertex;
      if (line.clusters.has(point) || !isInside(vertex) || (last && measureSegment([last, vertex]) < NEAR))
        continue;
      last = vertex;
      const findPath = (one: Series): readonly Point[] => ((point as ChartPoint).isBound ? [] : getPath(one));
      const path = findPath(line.one);
      const move = followPath(path.map(toPixels), vertex);
      const sides = [move(-REACH), move(REACH)];
      const partners = others.flatMap(({ index, one: series, vertices, segments, clusters }) => {
        const twin = vertices.find((one) => measureSegment([one, vertex]) < NEAR && !clusters.has(one.point));
        const covers = (side: Point): boolean =>
          path.length < 2 ? isInside(side) : segments.some((one) => distanceToSegment(side, one) < NEAR);
        const [before, after] = twin ? sides.map(covers) : [];
        return twin && (before || after)
          ? [{ index, point: twin.point, path: findPath(series), before, after }]
          : [];
      });
      if (partners.length === 0) continue;
      const members = [{ index: line.index, point, path }, ...partners];
      // Markers of upper bounds are always set apart: equal numbers of trials give equal bounds, and no line identifies them.
      if (!(point as ChartPoint).isBound && !members.some(({ index }) => isHidden[index])) continue;
      const balance =
        Number(partners.every(({ before }) => before)) - Number(partners.every(({ after }) => after));
      const cluster = { members, shareBefore: (1 + balance) / 2 };
      for (const member of members) lines[member.index]?.clusters.set(member.point, cluster);
    }
  }
  if (lines.every(({ clusters }) => clusters.size === 0)) return chart;
  return {
    ...chart,
    series: lines.map(({ one, clusters }) => (clusters.size > 0 ? { ...one, clusters } : one)),
  };
}

const CLUSTER_NOTE = 'Overlapping markers are set apart.';

/** Adds to a caption that markers were moved, if any of its charts has clusters. */
export function noteClusters(caption: string, charts: readonly LineChart[]): string {
  const hasClusters = charts.some(({ series }) => series.some(({ clusters }) => clusters));
  return hasClusters && !caption.includes(CLUSTER_NOTE) ? `${caption} ${CLUSTER_NOTE}` : caption;
}

function isMostlyCovered(
  probes: readonly Point[],
  covers: readonly { readonly segments: readonly Segment[]; readonly vertices: readonly Point[] }[],
): boolean {
  const covered = probes.filter((probe) =>
    covers.some(
      ({ segments, vertices }) =>
        segments.some((segment) => distanceToSegment(probe, segment) < NEAR) ||
        vertices.some((vertex) => measureSegment([vertex, probe]) < NEAR),
    ),
  );
  return covered.length > HIDDEN_SHARE * probes.length;
}

function listProbes(vertices: readonly Point[]): Point[] {
  const step = Math.ceil(vertices.length / MAX_PROBES);
  return vertices.flatMap((vertex, i) => {
    if (i % step !== 0) return [];
    const next = vertices[i + 1];
    return next ? [vertex, { x: (vertex.x + next.x) / 2, y: (vertex.y + next.y) / 2 }] : [vertex];
  });
}

/** The priority for placement: larger clusters first, then those where lines merge or diverge. */
const weigh = ({ members, shareBefore }: Cluster): number => members.length + Math.abs(shareBefore - 0.5);

/** Places the markers of the clusters that have room. */
export function placeClusters(chart: LineChart, frame: Frame, scale: number): Map<Point, Point> {
  const { toPixels, toData } = createProjection(chart, frame);
  const clusters = distinct(chart.series.flatMap(({ clusters }) => [...(clusters?.values() ?? [])]));
  const least = chart.series.some(({ isDense }) => isDense) ? DENSE_SPACING : 0;
  const places = new Map<Point, Point>();
  const centres: (Point & { readonly index: number; readonly room: number })[] = [];
  for (const { members, shareBefore } of clusters.sort((a, b) => weigh(b) - weigh(a))) {
    // The lines may part before a large cluster ends, and a marker on another's line would show a wrong value.
    const move = ({ point, path }: Cluster['members'][number], rank: number): Point =>
      followPath(
        path.map(toPixels),
        toPixels(point),
      )(scale * PITCH * (rank - shareBefore * (members.length - 1)));
    const centre = move(members[0] as Cluster['members'][number], (members.length - 1) / 2);
    const room = scale * Math.max(least, PITCH * (members.length + 1));
    const isCrowded = centres.some(
      (other) =>
        members.some(({ index }) => index === other.index) && measureSegment([other, centre]) < other.room,
    );
    for (const [rank, member] of isCrowded ? [] : members.entries()) {
      centres.push({ ...centre, index: member.index, room });
      places.set(member.point, toData(move(member, rank)));
    }
  }
  return places;
}

/** Returns a function that moves `start` by a number of pixels parallel to a path, or horizontally if there is none. */
function followPath(path: readonly Point[], start: Point): (distance: number) => Point {
  if (measurePath(path) === 0) return (distance) => ({ x: start.x + distance, y: start.y });
  const distances = path.map((point) => measureSegment([point, start]));
  const nearest = distances.reduce((best, one, i) => (one < (distances[best] as number) ? i : best), 0);
  const [from, before] = [path[nearest] as Point, measurePath(path.slice(0, nearest + 1))];
  return (distance) => {
    const to = walkPath(path, before + distance);
    return { x: start.x + to.x - from.x, y: start.y + to.y - from.y };
  };
}
