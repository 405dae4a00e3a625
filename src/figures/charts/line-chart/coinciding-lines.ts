/* Keeps lines that coincide visible without moving them: each has larger markers than those drawn over it. */
import { distanceTo, type Point, type Segment } from '../../core/geometry.js';
import type { Frame } from '../../core/margins.js';
import { LINE } from '../../core/theme.js';
import { createProjection, toSegments } from './labels.js';
import { getPath, type LineChart, type Series } from './series.js';

/** A line is hidden if others cover this share of it. Most curves share their ends, and can still be followed. */
const HIDDEN_SHARE = 0.75;
/** In pixels: what one layer adds to the width, and the most that all layers add. */
const LAYER_WIDTH = 7;
const MAX_WIDENING = 22;

/**
 * Computes how many pixels wider the markers of each line must be.
 *
 * @param layers the series from back to front
 */
export function widenHiddenLines(chart: LineChart, layers: readonly Series[], frame: Frame): number[] {
  const { toPixels, width, height } = createProjection(chart, frame);
  const paths = layers.map((one) =>
    chart.x.categories || one.isReference || one.isScattered ? [] : toSegments(getPath(one).map(toPixels)),
  );
  const depths = layers.map(() => 0);
  for (let i = layers.length - 2; i >= 0; i--) {
    const probes = (paths[i] as Segment[])
      .flatMap(([from, to]) => [from, { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, to])
      .filter(({ x, y }) => x >= 0 && x <= width && y >= 0 && y <= height);
    const covering = probes
      .map((probe) => paths.findIndex((path, j) => j > i && touches(path, probe)))
      .filter((j) => j >= 0);
    if (covering.length > HIDDEN_SHARE * probes.length)
      depths[i] = 1 + Math.max(...covering.map((j) => depths[j] as number));
  }
  const step = Math.min(LAYER_WIDTH, MAX_WIDENING / Math.max(...depths));
  return depths.map((depth) => depth * step);
}

function touches(path: readonly Segment[], point: Point): boolean {
  const box = { ...point, width: 0, height: 0, angle: 0 };
  return path.some((segment) => distanceTo(box, segment, LINE) < LINE);
}
