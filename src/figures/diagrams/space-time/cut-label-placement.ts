import { type Box, boxesOverlap } from '../../core/geometry.js';
import { textWidth } from '../../core/text-width.js';

/** A cut's label, and the x of its two ends in pixels; null for an end outside the window. */
export interface CutEnd {
  readonly text: string;
  readonly top: number | null;
  readonly bottom: number | null;
}

/**
 * Places each cut's label above its line, or below it if the top is taken. A label that does not fit is
 * omitted; the hover text still has it.
 *
 * @param room the horizontal limits and the y of the two label rows, in pixels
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
