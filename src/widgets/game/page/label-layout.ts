/* Finds a free place for each label of the board's diagram. All lengths are in pixels. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A rectangle, turned around its centre by `angle` radians. */
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
  readonly angle: number;
}

/** Returns the thin box that covers a line, turned so that text along it reads from left to right. */
export function coverLine(from: Point, to: Point): Box {
  return {
    x: (from.x + to.x) / 2,
    y: (from.y + to.y) / 2,
    width: Math.hypot(to.x - from.x, to.y - from.y),
    height: 2,
    angle: Math.atan2(to.y - from.y, Math.abs(to.x - from.x)),
  };
}

/** Returns half the length of a box's shadow on an axis with the direction `angle`. */
const measureReach = (box: Box, angle: number): number =>
  (Math.abs(box.width * Math.cos(box.angle - angle)) + Math.abs(box.height * Math.sin(box.angle - angle))) /
  2;

/** Two rectangles are apart if their shadows are, along one of their four sides (the separating axis theorem). */
export function overlaps(a: Box, b: Box): boolean {
  return [a.angle, a.angle + Math.PI / 2, b.angle, b.angle + Math.PI / 2].every((angle) => {
    const distance = Math.abs((b.x - a.x) * Math.cos(angle) + (b.y - a.y) * Math.sin(angle));
    return distance < measureReach(a, angle) + measureReach(b, angle);
  });
}

/** Places labels one after another, so that none covers another or leaves the frame. */
export class LabelLayout {
  readonly #frame: Box;
  readonly #lines: readonly Box[];
  readonly #taken: Box[];

  /**
   * @param lines what a label may cross if it must
   * @param obstacles what no label may cover
   */
  constructor(frame: Box, lines: readonly Box[], obstacles: readonly Box[]) {
    this.#frame = frame;
    this.#lines = lines;
    this.#taken = [...obstacles];
  }

  /**
   * Takes the free candidate that crosses the fewest lines, and of those the first. Returns undefined if none is free.
   *
   * @param wanted the places that later labels would like, which count as lines
   */
  place(candidates: readonly Box[], wanted: readonly Box[] = []): Box | undefined {
    const free = candidates.filter(
      (box) => this.#isInside(box) && !this.#taken.some((one) => overlaps(box, one)),
    );
    const avoided = [...this.#lines, ...wanted];
    const crossings = free.map((box) => avoided.filter((line) => overlaps(box, line)).length);
    const best = free[crossings.indexOf(Math.min(...crossings))];
    if (best) this.#taken.push(best);
    return best;
  }

  #isInside(box: Box): boolean {
    const { x, y, width, height } = this.#frame;
    return (
      Math.abs(box.x - x) + measureReach(box, 0) <= width / 2 &&
      Math.abs(box.y - y) + measureReach(box, Math.PI / 2) <= height / 2
    );
  }
}

/** Lists the places of a label that lies along a line, from the middle outwards. It stays clear of both ends. */
export function listPlacesAlong(line: Box, width: number, height: number): Box[] {
  const slack = (line.width - width) / 2 - END_CLEARANCE;
  if (slack < 0) return [];
  const [dx, dy] = [Math.cos(line.angle), Math.sin(line.angle)];
  return [0, -0.25, 0.25, -0.5, 0.5, -0.75, 0.75, -1, 1].map((share) => ({
    x: line.x + share * slack * dx,
    y: line.y + share * slack * dy,
    width,
    height,
    angle: line.angle,
  }));
}

/** Lists the places of a level label below a point (`side` 1) or above it (-1). */
export function listPlacesBeside({ x, y }: Point, width: number, height: number, side: number): Box[] {
  return [0, -0.25, 0.25, -0.48, 0.48].map((shift) => ({
    x: x + shift * width,
    y: y + side * (height / 2 + END_CLEARANCE),
    width,
    height,
    angle: 0,
  }));
}

/** The distance of a label from the centre of an event's point. */
const END_CLEARANCE = 8;
