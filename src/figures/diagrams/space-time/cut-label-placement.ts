import { type Box, boxesOverlap } from '../../core/geometry.js';
import { textWidth } from '../../core/text-width.js';

/** The end of a cut's line: what is to stand there, and where it is, in px; null where it is not in the picture. */
export interface CutEnd {
  readonly text: string;
  readonly top: number | null;
  readonly bottom: number | null;
}

/**
 * Places for the names of cuts: above the end of its line, or below the other end where another name is there already.
 * One that finds none is left out: it is told to who points at the line.
 *
 * @param room from left to right, and the middle of the row for names at the top and at the bottom, in px
 */
export function placeCutLabels(
  ends: readonly CutEnd[],
  room: {
    readonly left: number;
    readonly right: number;
    readonly top: number;
    readonly bottom: number | null;
  },
  size: number,
): (Box | null)[] {
  const placed: Box[] = [];
  return ends.map(({ text, top, bottom }) => {
    const width = textWidth(text, size);
    const rows = [
      [top, room.top],
      [bottom, room.bottom],
    ] as const;
    const found = rows
      .flatMap(([x, y]) =>
        x === null || y === null
          ? []
          : [0, 0.2, -0.2, 0.35, -0.35, 0.5, -0.5].map((share) => ({
              x: x + share * width,
              y,
              width,
              height: size,
              angle: 0,
            })),
      )
      .find(
        (box) =>
          box.x - width / 2 >= room.left &&
          box.x + width / 2 <= room.right &&
          !placed.some((other) => boxesOverlap({ ...box, width: width + 16 }, other)),
      );
    if (found !== undefined) placed.push(found);
    return found ?? null;
  });
}
