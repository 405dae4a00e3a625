import {
  type Box,
  boxesOverlap,
  distanceTo,
  isWithin,
  type Point,
  type Region,
  type Segment,
} from '../../core/geometry.js';
import { textWidth } from '../../core/text-width.js';

/** A label to place beside a path (a curve or a single point). Coordinates are pixels, with y pointing down. */
export interface LabelRequest {
  readonly text: string;
  readonly path: readonly Point[];
}

/** The region that labels must stay in, the lines they must not touch, and the markers they should not cover. */
export interface Obstacles extends Region {
  readonly size: number;
  readonly lines: readonly Segment[];
  readonly marks: readonly Segment[];
}

/** The distance from a path to its label, which clears the markers on the path. */
const GAP = 10;
/** Anything closer than this counts as touching. */
const TOUCHING = 4;
const MARK_RADIUS = 9;
/** A label is unambiguous if it is this much closer to its own path than to any other. */
const CLEAR_MARGIN = 34;
const FORBIDDEN = 1000;
/** The cost of a leader that crosses another line. Crossing two is forbidden. */
const CROSSED = 60;
/** The cost of a label that could belong to two lines, which is worse than a leader. */
const AMBIGUOUS = 150;
/** A single point may be the star of a guess, so a leader stops short of it. */
const STAR_RADIUS = 14;

/** The centre of a label, and its leader line if it is not next to its path. */
export interface Placement {
  readonly centre: Point;
  readonly leader: Segment | null;
}

interface Choice extends Placement {
  readonly box: Box;
  readonly cost: number;
}

/**
 * Places labels greedily, choosing for each the cheapest candidate position that collides with no other.
 * Candidates lie all along a path, because curves often meet at both ends. A path between close neighbours
 * gets a leader line.
 *
 * @returns null for a label that does not fit
 */
export function placeLabels(requests: readonly LabelRequest[], obstacles: Obstacles): (Placement | null)[] {
  const paths = requests.map(({ path }) => toSegments(path));
  const choices = requests.map((label, i) =>
    [...listAdjacent(label, i, paths, obstacles), ...listDistant(label, i, paths, obstacles)]
      .filter(({ cost }) => cost < FORBIDDEN)
      .sort((a, b) => a.cost - b.cost)
      .slice(0, 1500),
  );
  const chosen: (Choice | null)[] = requests.map(() => null);
  // Place the most constrained labels first. A second pass lets each move once all the others are placed.
  const order = choices
    .map((_, i) => i)
    .sort((a, b) => (choices[a]?.length ?? 0) - (choices[b]?.length ?? 0));
  for (const i of [...order, ...order]) {
    const others = chosen.filter((choice, j): choice is Choice => choice !== null && j !== i);
    chosen[i] = choices[i]?.find((choice) => !others.some((other) => collide(choice, other))) ?? null;
  }
  return chosen;
}

function collide(a: Choice, b: Choice): boolean {
  const under = (leader: Segment | null, box: Box): boolean =>
    leader !== null && distanceTo(box, leader) < TOUCHING;
  return boxesOverlap(a.box, b.box) || under(a.leader, b.box) || under(b.leader, a.box);
}

/** The points of a path that are within the axis ranges. */
function listAnchors({ path }: LabelRequest, { left, top, right, bottom }: Region): Point[] {
  return resample(path, 40).filter(
    ({ x, y }) => x >= left - TOUCHING && x <= right && y >= top && y <= bottom + TOUCHING,
  );
}

/** Candidates next to the path. */
function listAdjacent(
  label: LabelRequest,
  own: number,
  paths: readonly Segment[][],
  obstacles: Obstacles,
): Choice[] {
  const gap = label.path.length > 1 ? GAP : STAR_RADIUS;
  return listAnchors(label, obstacles).flatMap((point) =>
    listBoxesAround(label, point, obstacles, gap).map((box) => {
      const { toOwn, toOther, cost } = computeCost(box, own, paths, obstacles);
      const ambiguous = Math.max(0, 1 - (toOther - toOwn) / CLEAR_MARGIN);
      return { box, centre: box, leader: null, cost: cost + toOwn + AMBIGUOUS * ambiguous ** 2 };
    }),
  );
}

/** Candidates further away, with a leader to where the path is farthest from all others. */
function listDistant(
  label: LabelRequest,
  own: number,
  paths: readonly Segment[][],
  obstacles: Obstacles,
): Choice[] {
  const others = paths.filter((_, i) => i !== own).flat();
  const farthest = listAnchors(label, obstacles)
    .map((point) => ({ point, away: measureDistance({ ...point, width: 0, height: 0, angle: 0 }, others) }))
    .sort((a, b) => b.away - a.away)
    .slice(0, 14);
  return farthest.flatMap(({ point, away }) =>
    [28, 44, 64, 90, 120].flatMap((distance) =>
      listBoxesAround(label, point, obstacles, distance).map((box) => {
        const leader = computeLeader(box, point, label.path.length > 1 ? 0 : STAR_RADIUS);
        const crossed = paths.filter(
          (path, i) => i !== own && path.some((segment) => crosses(segment, leader)),
        ).length;
        const { cost } = computeCost(box, own, paths, obstacles);
        // A vertical leader would be read as a confidence interval.
        const isVertical = Math.abs(leader[0].x - leader[1].x) < 0.3 * Math.abs(leader[0].y - leader[1].y);
        const isMisleading = crossed > 1 || (isVertical && label.path.length > 1);
        const crossingCost = isMisleading ? FORBIDDEN : CROSSED * crossed;
        const total = cost + 22 + distance / 4 + crossingCost + Math.max(0, 16 - away);
        return { box, centre: box, leader, cost: total };
      }),
    ),
  );
}

function listBoxesAround({ text }: LabelRequest, { x, y }: Point, obstacles: Obstacles, gap: number): Box[] {
  const [width, height] = [textWidth(text, obstacles.size), obstacles.size * 1.15];
  // Keep the label within the left and right edges of the plot.
  return DIRECTIONS.map(([across, down]) => ({
    x: clamp(
      x + across * (width / 2 + (down === 0 ? gap : gap * 0.6)),
      obstacles.left + width / 2,
      obstacles.right - width / 2,
    ),
    y: y + down * (height / 2 + (across === 0 ? gap : gap * 0.6)),
    width,
    height,
    angle: 0,
  })).filter((box) => isWithin(box, obstacles));
}

const clamp = (value: number, low: number, high: number): number => Math.min(Math.max(value, low), high);

const DIRECTIONS = [-1, 0, 1].flatMap((across) =>
  [-1, 0, 1].filter((down) => across !== 0 || down !== 0).map((down) => [across, down] as const),
);

function computeCost(box: Box, own: number, paths: readonly Segment[][], { lines, marks }: Obstacles) {
  const toOwn = measureDistance(box, paths[own] ?? []);
  const toOther = Math.min(
    measureDistance(box, lines),
    ...paths.map((path, i) => (i === own ? Infinity : measureDistance(box, path))),
  );
  const covered = marks.filter((mark) => distanceTo(box, mark, MARK_RADIUS) < MARK_RADIUS - 3).length;
  const star = paths[own]?.length === 1;
  const touches = toOwn < (star ? STAR_RADIUS - 4 : TOUCHING) || toOther < TOUCHING;
  return { toOwn, toOther, cost: touches ? FORBIDDEN : 80 * Math.min(covered, 10) };
}

function measureDistance(box: Box, segments: readonly Segment[]): number {
  return segments.reduce((least, segment) => Math.min(least, distanceTo(box, segment, least)), Infinity);
}

/** A line from a label's edge to `point`, ending `short` pixels before it. */
function computeLeader(box: Box, point: Point, short: number): Segment {
  const edge = {
    x: clamp(point.x, box.x - box.width / 2, box.x + box.width / 2),
    y: clamp(point.y, box.y - box.height / 2, box.y + box.height / 2),
  };
  const part = short / Math.max(short, Math.hypot(edge.x - point.x, edge.y - point.y), 1);
  return [edge, { x: point.x + part * (edge.x - point.x), y: point.y + part * (edge.y - point.y) }];
}

function crosses([a, b]: Segment, [c, d]: Segment): boolean {
  const side = (p: Point, q: Point, r: Point) =>
    Math.sign((q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x));
  return side(a, b, c) !== side(a, b, d) && side(c, d, a) !== side(c, d, b);
}

export function toSegments(path: readonly Point[]): Segment[] {
  // Resampling would cut the corners of a line through few points.
  const points = path.length > 2 && path.length <= 60 ? path : resample(path, 60);
  const [first] = points;
  if (first === undefined) return [];
  if (points.length === 1) return [[first, first]];
  return points.slice(1).map((point, i) => [points[i] as Point, point] as const);
}

/** Resamples a path to `count` segments, interpolating between its points. */
function resample(path: readonly Point[], count: number): Point[] {
  if (path.length < 2) return [...path];
  return Array.from({ length: count + 1 }, (_, i) => {
    const place = (i / count) * (path.length - 1);
    const from = path[Math.floor(place)] as Point;
    const to = path[Math.ceil(place)] as Point;
    const part = place - Math.floor(place);
    return { x: from.x + part * (to.x - from.x), y: from.y + part * (to.y - from.y) };
  });
}
