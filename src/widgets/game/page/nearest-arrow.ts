/* Decides at which message the pointer aims. Arrows run so close together that a hit area around each would cover its neighbours. */
import type { ArrowLine } from './diagram-labels.js';
import { type Box, overlaps, type Point } from './label-layout.js';

/** How far the pointer may be from an arrow, in pixels. */
const REACH = 14;
/** Up to this distance, the pointer is on a line. */
const ON_LINE = 3;

/**
 * Returns the arrow that is nearest to the pointer, followed by those in flight that are about as near. It returns none unless
 * the nearest is within reach and in flight. A label counts as part of its arrow. Where lines cross, one in flight comes first.
 *
 * @param labels by the numbers of their messages
 */
export function findNearestArrows(
  pointer: Point,
  lines: readonly ArrowLine[],
  labels: ReadonlyMap<number, Box>,
): ArrowLine[] {
  const measure = (line: ArrowLine): number => {
    const label = labels.get(line.arrow.number);
    const isOnLabel = label !== undefined && overlaps(label, { ...pointer, width: 1, height: 1, angle: 0 });
    const distance = Math.min(measureDistance(pointer, line), isOnLabel ? ON_LINE : Infinity);
    return line.state === 'flying' ? distance : Math.max(distance, ON_LINE + 1);
  };
  const sorted = lines.toSorted((a, b) => measure(a) - measure(b));
  const [nearest] = sorted;
  if (nearest?.state !== 'flying' || measure(nearest) > REACH) return [];
  return sorted.filter((line) => line.state === 'flying' && measure(line) < measure(nearest) + ON_LINE);
}

function measureDistance({ x, y }: Point, { from, to }: ArrowLine): number {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const along = ((x - from.x) * dx + (y - from.y) * dy) / (dx * dx + dy * dy || 1);
  const share = Math.max(0, Math.min(1, along));
  return Math.hypot(x - from.x - share * dx, y - from.y - share * dy);
}
