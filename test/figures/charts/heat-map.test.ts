import { expect, test } from 'vitest';
import { heatMap } from '../../../src/figures/charts/heat-map/heat-map.js';
import { wilson } from '../../../src/stats/confidence-interval.js';
import { axisOf, labelsOf, the, tracesOf } from '../inspect-figure.js';

const rows = [3, 4, 5].flatMap((nodes) =>
  [0.1, 0.2].map((loss) => ({ nodes, loss, success: (nodes - 3) / 2, kind: 'here' })),
);
const shapesOf = (figure: ReturnType<typeof heatMap>) =>
  figure.layout.shapes as {
    name?: string;
    fillcolor?: string;
    x0: number;
    x1: number;
    y0: number;
    y1: number;
  }[];

test('draws a labelled cell for each row, darker for higher values', () => {
  const figure = heatMap(rows, { x: 'nodes', y: 'loss', value: 'success', percent: true });
  const lightness = (nodes: number) =>
    Number(/\d+/.exec(shapesOf(figure).find(({ x0 }) => x0 === nodes - 3)?.fillcolor ?? '')?.[0]);
  expect(lightness(5)).toBeLessThan(lightness(4));
  expect(lightness(3)).toBe(255);
  expect(labelsOf(figure)).toEqual(['0', '0', '50', '50', '100', '100', 'Success rate (%)']);
  expect(axisOf(figure, 'x').ticktext).toEqual(['3', '4', '5']);
  // Loss rates are shown as percentages, as on every axis.
  expect(axisOf(figure, 'y')).toMatchObject({
    title: { text: 'Message loss (%)' },
    ticktext: ['10 ', '20 '],
  });
  expect(tracesOf(figure, 'cells')[0]?.hovertext).toContain('4 nodes, loss 20%<br>success: 50%');
  expect(figure.alt).toBe(
    'Heat map of success, 0 to 100%, by nodes, 3 to 5, and message loss, 10 to 20%. From 0% to 100%.',
  );
  expect(figure.rows).toHaveLength(6);
});

test('does not use the blue of a proof for any value, since a high one may be a rate of failures', () => {
  const figure = heatMap(rows, { x: 'nodes', y: 'loss', value: 'success', percent: true });
  const colours = shapesOf(figure).map(({ fillcolor }) => fillcolor?.match(/\d+/g)?.map(Number) ?? []);
  expect(colours).toHaveLength(rows.length);
  expect(colours.filter(([red = 0, , blue = 0]) => blue > red)).toEqual([]);
});

test('draws a boundary line only between cells for which the `boundary` predicate differs', () => {
  const boundary = (row: { nodes: number; loss: number }) => row.nodes > 3 && row.loss < 0.15;
  const figure = heatMap(rows, {
    x: 'nodes',
    y: 'loss',
    value: 'success',
    percent: true,
    boundary,
    boundaryLabel: 'enough',
  });
  const edges = shapesOf(figure).flatMap(({ name, x0, y0, x1, y1 }) =>
    name === 'boundary' ? [[x0, y0, x1, y1]] : [],
  );
  expect(edges).toEqual(
    expect.arrayContaining([
      [1, 0, 1, 1],
      [1, 1, 2, 1],
      [2, 1, 3, 1],
    ]),
  );
  expect(edges).toHaveLength(3);
  expect(labelsOf(figure)).toEqual(expect.arrayContaining(['Success rate (%)<br>Right of the line: enough']));
  expect(figure.alt).toContain('From 50% to 100% with enough and from 0% to 100% elsewhere.');
});

test('the legend says on which side of a vertical boundary the `boundary` condition holds', () => {
  const boundary = (row: { nodes: number }) => row.nodes < 5;
  const figure = heatMap(rows, {
    x: 'nodes',
    y: 'loss',
    value: 'success',
    percent: true,
    boundary,
    boundaryLabel: 'few',
  });
  expect(labelsOf(figure)).toContain('Success rate (%)<br>Left of the line: few');
});

test('draws several maps side by side, and shows the intervals of sampled rates', () => {
  const counted = ['a <b>', 'c'].flatMap((kind) =>
    rows.map((row) => ({ ...row, kind, success: wilson(5, 10, 0.95) })),
  );
  const figure = heatMap(counted, { x: 'nodes', y: 'loss', value: 'success', beside: 'kind' });
  const [left, right] = tracesOf(figure, 'cells');
  const places = [left, right].map((trace) => the(trace).x as number[]);
  expect(Math.max(...the(places[0]))).toBeLessThan(Math.min(...the(places[1])));
  expect(labelsOf(figure)).toEqual(expect.arrayContaining(['a &lt;b&gt;', 'c']));
  expect(left?.hovertext[0]).toContain('95% interval: 24% to 76%');
  expect(figure.caption).toContain('10 trials per cell');
  expect(() => heatMap(counted, { x: 'nodes', y: 'loss', value: 'success' })).toThrow(
    /Two rows of a heat map/,
  );
});

test('the legend says on which side of a horizontal boundary the `boundary` condition holds', () => {
  const figure = heatMap(rows, {
    x: 'nodes',
    y: 'loss',
    value: 'success',
    percent: true,
    boundary: ({ loss }) => loss < 0.15,
    boundaryLabel: 'low',
  });
  expect(labelsOf(figure).join()).toContain('Below the line: low');
});

test('the caption explains the boundary line and the asterisks, and a tiny rate is shown as <0.01, not 0', () => {
  const rows = [0, 1].flatMap((a) => [0, 1].map((b) => ({ a, b, success: b === 0 ? 1 : a * 1e-12 })));
  const marked = { flag: ({ a, b }: { a: number; b: number }) => a + b === 0, flagLabel: 'sampled' };
  const figure = heatMap(rows, {
    x: 'a',
    y: 'b',
    value: 'success',
    percent: true,
    boundary: ({ b }) => b < 1,
    boundaryLabel: 'low',
    ...marked,
  });
  expect(labelsOf(figure).slice(0, 4).sort()).toEqual(['&lt;0.01', '0', '100', '100*']);
  expect(figure.caption).toContain('Below the line: low. * sampled.');
});
