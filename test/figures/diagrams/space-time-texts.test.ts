/** The hover texts and the alternative text of a space-time diagram agree with its run. */
import { expect, test } from 'vitest';
import { distanceToSegment, listSegments } from '../../../src/figures/core/geometry.js';
import { attackIn, machine, oralMessages, run, spaceTime, system, tolerance } from '../../../src/index.js';
import { pathsOf, tracesOf } from '../inspect-figure.js';

test('each hover point lies on an arrow, although the steps of an attack are unevenly spaced', () => {
  const figure = spaceTime(attackIn(tolerance(oralMessages, { nodes: [4], traitors: [2] })).run);
  const arrows = ['arrived', 'lost', 'under way', 'cut'].flatMap((kind) => tracesOf(figure, kind));
  const segments = arrows.flatMap(pathsOf).flatMap(listSegments);
  const points = tracesOf(figure, 'hover').flatMap(pathsOf).flat();
  expect(points.length).toBeGreaterThan(10);
  // The unit of y is the distance between two nodes.
  for (const point of points)
    expect(Math.min(...segments.map((one) => distanceToSegment(point, one)))).toBeLessThan(0.02);
});

test.each([
  [5, 1, '; 5 nodes decide.'],
  [2, 3, '; 2 nodes decide, 6 times in all.'],
  [1, 5, '; 1 node decides, 5 times in all.'],
])('the alternative text counts %i nodes that each decide %i times', (nodes, times, text) => {
  const role = machine<{ count: number }, never>({
    state: () => ({ count: 0 }),
    start: (_, node) => node.setTimer('decide', 1),
    timer: {
      decide(me, node) {
        node.decide(++me.count);
        if (me.count < times) node.setTimer('decide', 1);
      },
    },
  });
  expect(spaceTime(run(system({ nodes, role }))).alt).toContain(text);
});
