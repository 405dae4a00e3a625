import {
  type Box,
  boxesOverlap,
  distanceTo,
  isWithin,
  type Point,
  type Region,
  type Segment,
} from '../core/geometry.js';
import { textWidth } from '../core/text-width.js';

/** A label to place along an arrow. Coordinates are pixels, with y pointing down. */
export interface ArrowText {
  readonly text: string;
  readonly arrow: Segment;
  /** Arrows in one group have the same text, so one label is enough. */
  readonly group: string;
}

/** A label to place beside a marker. */
export interface MarkText {
  readonly text: string;
  readonly at: Point;
}

/** The region that labels must stay in, and the obstacles in it. */
export interface Scene extends Region {
  readonly size: number;
  readonly nodeLines: readonly Segment[];
  readonly marks: readonly Point[];
}

/** The distance from an arrow to its label. */
const GAP = 4;
const MARK_RADIUS = 9;
/** A marker label that occurs more often than this may not cover arrows. */
const MAX_COVERING = 8;
/** With more arrows than this, no label would fit and the search would be slow. */
const MAX_ARROWS = 400;

/**
 * Places arrow and marker labels greedily where they touch nothing else. A label that does not fit is
 * omitted; its arrow is still identified by colour and dash.
 *
 * @returns a box, or null, for each arrow and each marker
 */
export function placeTexts(
  arrows: readonly ArrowText[],
  marks: readonly MarkText[],
  scene: Scene,
): { arrows: (Box | null)[]; marks: (Box | null)[] } {
  const placed: Box[] = [];
  const lines = arrows.map(({ arrow }) => arrow);
  const free = (box: Box, own: number, room: number): boolean =>
    isWithin(box, scene) &&
    !placed.some((other) => boxesOverlap(inflate(box, 3), other)) &&
    lines.every((line, i) => distanceTo(box, line, room) >= (i === own ? GAP - 1 : room)) &&
    scene.nodeLines.every((line) => distanceTo(box, line, 2) >= 2);
  const clearOfMarks = (box: Box): boolean =>
    scene.marks.every((mark) => distanceTo(box, [mark, mark], MARK_RADIUS) >= MARK_RADIUS);
  const take = (boxes: readonly Box[], own: number, room: number): Box | null => {
    const found = boxes.find((box) => free(box, own, room) && clearOfMarks(box)) ?? null;
    if (found !== null) placed.push(found);
    return found;
  };

  // Marker labels go first, because nothing else conveys them. If one has no free position, it covers as few
  // arrows as possible, unless it is so frequent that it would hide most of them.
  const isFrequent = (text: string) => marks.filter((mark) => mark.text === text).length > MAX_COVERING;
  const covered = (box: Box) => lines.filter((line) => distanceTo(box, line, 1) < 1).length;
  const fewestFirst = (boxes: readonly Box[]): Box[] =>
    boxes
      .map((box) => ({ box, covers: covered(box) }))
      .sort((a, b) => a.covers - b.covers)
      .map(({ box }) => box);
  const markBoxes = marks.map(
    (mark) =>
      take(listBoxesBesideMark(mark, scene.size), -1, 3) ??
      (isFrequent(mark.text) ? null : take(fewestFirst(listCoveringBoxes(mark, scene.size)), -1, -1)),
  );
  const arrowBoxes: (Box | null)[] = arrows.map(() => null);
  if (arrows.length > MAX_ARROWS) return { arrows: arrowBoxes, marks: markBoxes };
  const labelled = new Set<string>();
  // Label one arrow of each group first. The arrow of a lost message is short, so in the last pass a label may
  // extend beyond its arrow.
  const passes = [{ room: 7 }, { room: 3 }, { room: 7, extend: true }];
  for (const { room, extend } of passes) {
    for (const [i, { text, arrow, group }] of arrows.entries()) {
      if (labelled.has(group)) continue;
      const segment = extend ? extendArrow(arrow, textWidth(text, scene.size)) : arrow;
      arrowBoxes[i] = take(listBoxesAlongArrow(text, segment, scene.size), i, room);
      if (arrowBoxes[i] !== null) labelled.add(group);
    }
  }
  // The other arrows get labels only where there is plenty of space.
  for (const [i, { text, arrow }] of arrows.entries()) {
    arrowBoxes[i] ??= take(listBoxesAlongArrow(text, arrow, scene.size), i, 12);
  }
  return { arrows: arrowBoxes, marks: markBoxes };
}

/** Candidate positions along an arrow, preferring above to below and the middle to the ends. */
function listBoxesAlongArrow(text: string, [from, to]: Segment, size: number): Box[] {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy);
  const [width, height] = [textWidth(text, size), size];
  if (length < width) return [];
  const angle = Math.atan2(dy, dx);
  const off = height / 2 + GAP;
  const free = (length - width) / length / 2;
  return [-1, 1].flatMap((side) =>
    STEPS.map((step) => {
      const t = 0.5 + step * free;
      return {
        x: from.x + t * dx - side * off * Math.sin(angle),
        y: from.y + t * dy + side * off * Math.cos(angle),
        width,
        height,
        angle,
      };
    }),
  );
}

/** Extends an arrow to `length`, if that at most doubles it. */
function extendArrow([from, to]: Segment, length: number): Segment {
  const own = Math.hypot(to.x - from.x, to.y - from.y);
  const by = (1.02 * length) / own;
  if (own === 0 || by < 1 || by > 2) return [from, to];
  return [from, { x: from.x + by * (to.x - from.x), y: from.y + by * (to.y - from.y) }];
}

const STEPS = [0, -0.2, 0.2, -0.4, 0.4, -0.55, 0.55, -0.7, 0.7, -0.85, 0.85, -1, 1];

/** Candidate positions beside a marker: a coarse grid, nearest first, then the positions in between. */
const listBoxesBesideMark = (mark: MarkText, size: number): Box[] =>
  [
    [0, -0.25, 0.25, -0.5, 0.5, -0.62, 0.62],
    [-0.12, 0.12, -0.38, 0.38, -0.75, 0.75],
  ].flatMap((across) => listBoxesOnGrid(mark, size, [23, 28, 36], across));

/**
 * Candidates for a label that covers arrows. They are further away, so that its background does not hide the
 * marker.
 */
const listCoveringBoxes = (mark: MarkText, size: number): Box[] =>
  listBoxesOnGrid(mark, size, [29, 36], [0, -0.12, 0.12, -0.25, 0.25, -0.38, 0.38, -0.5, 0.5, -0.62, 0.62]);

function listBoxesOnGrid(
  { text, at }: MarkText,
  size: number,
  away: readonly number[],
  across: readonly number[],
): Box[] {
  const [width, height] = [textWidth(text, size), size];
  return away.flatMap((down) =>
    [1, -1].flatMap((side) =>
      across.map((share) => ({
        x: at.x + share * width,
        y: at.y + side * down,
        width,
        height,
        angle: 0,
      })),
    ),
  );
}

function inflate(box: Box, by: number): Box {
  return { ...box, width: box.width + 2 * by, height: box.height + 2 * by };
}
