import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Box, boxesOverlap, corners, distanceTo, isWithin } from '../../../src/figures/core/geometry.js';
import { requireCases } from '../../support/require-cases.js';

const box = (x: number, y: number, width: number, height: number, angle = 0): Box => ({
  x,
  y,
  width,
  height,
  angle,
});
const anyBox = fc
  .record({
    x: fc.integer({ min: -50, max: 50 }),
    y: fc.integer({ min: -50, max: 50 }),
    width: fc.integer({ min: 1, max: 60 }),
    height: fc.integer({ min: 1, max: 60 }),
    angle: fc.integer({ min: -90, max: 90 }),
  })
  .map(({ angle, ...rest }) => ({ ...rest, angle: (angle * Math.PI) / 180 }));

test('adjacent boxes overlap when they touch, but not when there is a gap', () => {
  expect(boxesOverlap(box(0, 0, 10, 10), box(10, 0, 10, 10))).toBe(true);
  expect(boxesOverlap(box(0, 0, 10, 10), box(10.1, 0, 10, 10))).toBe(false);
});

test('the overlap test accounts for rotation', () => {
  expect(boxesOverlap(box(0, 0, 10, 10), box(11.5, 0, 10, 10))).toBe(false);
  expect(boxesOverlap(box(0, 0, 10, 10), box(11.5, 0, 10, 10, Math.PI / 4))).toBe(true);
});

test('the overlap test is symmetric', () => {
  const meet = requireCases('an overlap', 'no overlap');
  fc.assert(
    fc.property(anyBox, anyBox, (a, b) => {
      meet('an overlap', boxesOverlap(a, b));
      meet('no overlap', !boxesOverlap(a, b));
      expect(boxesOverlap(a, b)).toBe(boxesOverlap(b, a));
    }),
  );
});

test('measures the distance from a box to a segment, which is 0 if they intersect', () => {
  expect(
    distanceTo(box(0, 0, 10, 10), [
      { x: -20, y: 0 },
      { x: 20, y: 1 },
    ]),
  ).toBe(0);
  expect(
    distanceTo(box(0, 0, 10, 10), [
      { x: -20, y: 8 },
      { x: 20, y: 8 },
    ]),
  ).toBe(3);
  expect(
    distanceTo(box(0, 0, 10, 10), [
      { x: 8, y: 9 },
      { x: 8, y: 9 },
    ]),
  ).toBe(5);
});

test('no point of a segment is closer to a box than the computed distance', () => {
  const spot = fc.record({ x: fc.integer({ min: -90, max: 90 }), y: fc.integer({ min: -90, max: 90 }) });
  fc.assert(
    fc.property(anyBox, spot, spot, fc.double({ min: 0, max: 1, noNaN: true }), (a, p, q, t) => {
      const on = { x: p.x + t * (q.x - p.x), y: p.y + t * (q.y - p.y) };
      expect(distanceTo(a, [on, on])).toBeGreaterThanOrEqual(distanceTo(a, [p, q]) - 1e-6);
    }),
  );
});

test('a box is within a region when all its corners are', () => {
  expect(corners(box(5, 5, 10, 10))).toEqual([
    { x: 0, y: 0 },
    { x: 10, y: 0 },
    { x: 10, y: 10 },
    { x: 0, y: 10 },
  ]);
  const region = { left: 0, top: 0, right: 10, bottom: 10 };
  expect(isWithin(box(5, 5, 10, 10), region)).toBe(true);
  expect(isWithin(box(5, 5, 10, 10, 0.1), region)).toBe(false);
});
