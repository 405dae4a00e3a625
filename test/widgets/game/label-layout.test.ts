/** The placement of the labels in a board's diagram. */
import { expect, test } from 'vitest';
import { type Box, coverLine, LabelLayout, overlaps } from '../../../src/widgets/game/page/label-layout.js';

const createSquare = (x: number, y: number, width = 10): Box => ({ x, y, width, height: width, angle: 0 });

test('a slanted line overlaps only the boxes that it runs through', () => {
  const line = coverLine({ x: 0, y: 0 }, { x: 100, y: 100 });
  const boxes = [createSquare(50, 50), createSquare(80, 20), createSquare(120, 120)];
  expect(boxes.map((box) => overlaps(line, box))).toEqual([true, false, false]);
});

test('a label crosses a line only if it must, and never covers another label or leaves the frame', () => {
  const layout = new LabelLayout(
    createSquare(50, 50, 100),
    [coverLine({ x: 0, y: 20 }, { x: 100, y: 20 })],
    [],
  );
  const [outside, crossed, clear] = [createSquare(98, 50), createSquare(50, 20), createSquare(50, 70)];
  const placed = Array.from({ length: 3 }, () => layout.place([outside, crossed, clear]));
  expect(placed).toEqual([clear, crossed, undefined]);
});
