/** Whatever a chart is given can be seen in it: each line, label and step. */
import { describe, expect, test } from 'vitest';
import { curve, distribution, type Figure, heatMap, panels, range } from '../../../src/index.js';
import { labelsOf, the, tracesOf } from '../inspect-figure.js';

const plotLines = (names: string[], cost: (nodes: number, line: number) => number): Figure =>
  curve(
    names.flatMap((protocol, line) =>
      [1, 2, 3, 4].map((nodes) => ({ protocol, nodes, cost: cost(nodes, line) })),
    ),
    { x: 'nodes', y: 'cost', by: 'protocol' },
  );

describe('lines', () => {
  const readSizes = (figure: Figure): number[] =>
    tracesOf(figure, 'computed').map(({ marker }) => Number(the(marker).size));

  test.each([0, 0.001])('that are %s apart are each larger than the next, and keep their values', (gap) => {
    const figure = plotLines(['A', 'B', 'C'], (nodes, line) => nodes + gap * line);
    const [back = 0, middle = 0, front = 0] = readSizes(figure);
    expect(Math.min(back - middle, middle - front)).toBeGreaterThan(5);
    expect(tracesOf(figure, 'computed')[0]?.y).toEqual([1, 2, 3, 4]);
  });

  test('that only meet are not widened', () => {
    const figure = plotLines(['A', 'B', 'C'], (nodes, line) => (nodes - 1) * line);
    expect(new Set(readSizes(figure)).size).toBe(1);
  });

  test('without markers are widened too', () => {
    const figure = distribution({ A: [1, 2, 5], B: [1, 2, 5] }, 'latency');
    const [back, front] = tracesOf(figure, 'computed').map(({ line }) => Reflect.get(the(line), 'width'));
    expect(back).toBeGreaterThan(2 * the(front));
  });
});

test('only the panels that share a name share a legend', () => {
  const groups = [
    ['A', 'B'],
    ['B', 'C'],
    ['X', 'Y'],
  ];
  const figure = panels(groups.map((names) => plotLines(names, (nodes, line) => nodes + 3 * line)));
  expect(figure.data.flatMap(({ showlegend, name }) => (showlegend === false ? [] : name))).toEqual([
    'A',
    'B',
    'C',
  ]);
  expect(labelsOf(figure)).toEqual(expect.arrayContaining(['X', 'Y']));
});

test.each([8, 22, 50])('each of %i bars has its label', async (count) => {
  const rows = range(1, count, 1).map((time) => ({ scenario: `Leader crashes during commit ${time}`, time }));
  const svg = await curve(rows, { x: 'scenario', y: 'time' }).svg();
  expect(rows.filter(({ scenario }) => !svg.includes(`>${scenario}<`))).toEqual([]);
  // A picture grows around text that its margins have no room for.
  expect(svg).toContain('viewBox="0 0 640 ');
});

test('the numbers of bars are in the legend group of their bars', () => {
  const rows = ['A', 'B'].flatMap((protocol) => [3, 5].map((nodes) => ({ protocol, nodes, cost: nodes })));
  const figure = curve(rows, { x: 'protocol', y: 'cost', by: 'nodes' });
  expect(tracesOf(figure, 'values')).toMatchObject([
    { legendgroup: '3 nodes', text: ['3', '3'] },
    { legendgroup: '5 nodes', text: ['5', '5'] },
  ]);
  expect(labelsOf(figure)).toEqual([]);
});

test('a mark keeps its label where lines leave no room', () => {
  const rows = range(0, 40, 1).map((nodes) => ({ nodes, cost: nodes % 2 }));
  const marks = [{ x: 20, y: 0.5, label: 'the middle' }];
  expect(labelsOf(curve(rows, { x: 'nodes', y: 'cost', marks }))).toContain('the middle');
});

test('a distribution draws every percentile at its value', () => {
  const latencies = range(1, 10_000, 1).map((rank) => 1000 / Math.sqrt(10_001 - rank));
  const { x, y } = the(tracesOf(distribution(latencies, 'latency'), 'computed')[0]);
  for (const rank of [2, 5003, 9990, 9999])
    expect(x[y.findIndex((share) => Number(share) >= rank / 100 - 1e-9)]).toBe(latencies[rank - 1]);
});

describe('booleans', () => {
  const rows = [false, true].flatMap((fifo) => [1, 2].map((q1) => ({ fifo, q1, safe: fifo && q1 > 1 })));

  test('are words in a heat map, which then needs no colour bar', () => {
    const figure = heatMap(rows, { x: 'q1', y: 'fifo', value: 'safe' });
    expect(labelsOf(figure)).toEqual(['no', 'no', 'no', 'yes', 'Safe']);
    expect(figure.layout).toMatchObject({
      xaxis: { title: { text: 'q1' } },
      yaxis: { ticktext: ['no ', 'yes '] },
    });
    expect(figure.alt).toContain('Yes in 1 of 4 cells');
  });

  test('are words in the label of a line, whose name in `crossings` stays as it was released', () => {
    const runs = rows.map((row) => ({ ...row, latency: 5 }));
    const figure = distribution(runs, 'latency', { by: ['fifo', 'q1'], level: 0.5 });
    expect(tracesOf(figure, 'computed')[0]?.name).toContain('fifo: no, q1 = 1');
    expect(figure.crossings?.[0]?.line).toBe('false, q1 1');
  });
});
