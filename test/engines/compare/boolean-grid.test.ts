import { expect, test } from 'vitest';
import {
  compare,
  curve,
  distribution,
  explain,
  heatMap,
  lossCurve,
  machine,
  sweep,
  system,
  table,
} from '../../../src/index.js';
import { displaySymbol } from '../../../src/jupyter/display.js';

/** Node 1 decides the first of two numbers that reaches it. */
const role = machine<{ done: boolean }, { type: 'Number'; value: number }>({
  state: () => ({ done: false }),
  start(_me, node) {
    if (node.id === 0) for (const value of [1, 2]) node.send(1, { type: 'Number', value });
  },
  on: {
    Number(me, { value }, _from, node) {
      if (!me.done) node.decide(value);
      me.done = true;
    },
  },
});
const build = ({ fifo, loss = 0 }: { fifo: boolean; loss?: number }) =>
  system({
    nodes: 2,
    role,
    network: { fifo, loss, delay: 'uniform:1:4' },
    outcomes: { success: ({ nodes }) => nodes[1]?.decided === 1 },
  });
const grid = { fifo: [true, false], loss: [0, 0.5] };
const rows = compare(build, grid, { workers: 1 });

test('a boolean reaches the function and the rows as a boolean', () => {
  expect(rows.map(({ fifo }): boolean => fifo)).toEqual([true, true, false, false]);
  // Without FIFO, the first number must arrive, and the second be lost or slower.
  for (const [i, rate] of [1, 0.5, 0.5, 0.5 * 0.75].entries())
    expect(rows[i]?.success.rate).toBeCloseTo(rate, 1);
});

test('each value gets a line that names the parameter', () => {
  const figures = [
    lossCurve(rows),
    curve(rows, { x: 'loss', y: 'time' }),
    curve(rows, { x: 'loss', y: 'time p95' }),
    distribution(
      rows.filter(({ loss }) => loss === 0),
      'time',
    ),
    lossCurve(sweep(build, grid, { trials: 100 })),
  ];
  for (const { data } of figures)
    for (const word of ['yes', 'no']) expect(JSON.stringify(data)).toContain(`fifo: ${word}`);
});

test('a boolean can be an axis', () => {
  for (const { data, layout } of [
    curve(rows, { x: 'fifo', y: 'success' }),
    heatMap(rows, { x: 'loss', y: 'fifo' }),
  ])
    expect(JSON.stringify([data, layout])).toMatch(/"yes ?"/);
});

test('a table and a replay name the value', async () => {
  expect((await table(rows)[displaySymbol]())['text/plain']).toMatch(
    /fifo.*\b(true|yes)\b.*\b(false|no)\b/is,
  );
  expect(String(explain(rows[2]!).opening)).toContain('fifo: no');
});

test('a fault cannot be a boolean', () => {
  expect(() => compare(build, { fifo: true, crashed: true })).toThrow(/`crashed`/);
});
