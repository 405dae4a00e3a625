/** Percentiles of runs, and the rows that a figure saves. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import {
  compare,
  curve,
  distribution,
  type Figure,
  heatMap,
  lossCurve,
  paxosRound,
  range,
  readRows,
  table,
} from '../../../src/index.js';
import { tracesOf } from '../inspect-figure.js';

const folder = mkdtempSync(join(tmpdir(), 'quorumlab-'));
afterAll(() => rmSync(folder, { recursive: true }));

const runs = [3, 5].flatMap((nodes) =>
  [0, 0.1].flatMap((loss) => range(1, 10, 1).map((i) => ({ nodes, loss, wait: nodes + i * i }))),
);
const compared = compare(
  paxosRound,
  { nodes: [3, 5], loss: [0.1, 0.5], delay: 'uniform:1:4' },
  { trials: 100 },
);

test.each([
  ['wait median', (25 + 36) / 2],
  ['wait p90', 81],
  ['wait p95', 100],
])("'%s' is computed from a user's runs", (y, square) => {
  for (const { rows } of [
    curve(runs, { x: 'loss', y }),
    lossCurve(runs, { measure: y }),
    heatMap(runs, { x: 'loss', y: 'nodes', value: y }),
  ])
    expect(rows.map((row) => row[y])).toEqual([3, 3, 5, 5].map((nodes) => nodes + square));
});

test('a saved mean does not pass for a median', () => {
  const { rows } = curve(runs, { x: 'loss', y: 'wait' });
  expect(() => curve(rows, { x: 'loss', y: 'wait median' })).toThrow("'wait median' must be a number");
});

test('a percentile has the open markers of the mean', () => {
  const own = [5, null, null, 1, 2, 3].map((time, i) => ({ loss: i < 3 ? 0.5 : 0.1, time }));
  for (const rows of [compared, own])
    for (const measure of ['time', 'time median', 'time p95'])
      expect(new Set(tracesOf(lossCurve(rows, { measure }), 'caveat').flatMap(({ x }) => x))).toEqual(
        new Set([50]),
      );
});

test.each<[string, () => Figure]>([
  ['wait', () => curve(runs, { x: 'loss', y: 'wait' })],
  ['time mean', () => curve(compared, { x: 'loss', y: 'time' })],
  ['rate', () => lossCurve(compared, { exact: false })],
])("a figure's CSV file has each point once, and keeps the intervals of '%s'", async (y, plot) => {
  const readBars = (figure: Figure) =>
    tracesOf(figure, 'sampled').flatMap(({ error_y }) => error_y?.array ?? []);
  const [figure, path] = [plot(), join(folder, 'figure.csv')];
  await figure.save(path);
  expect(readRows(path)).toHaveLength(4);
  expect(readBars(figure)).toHaveLength(4);
  expect(readBars(curve(readRows(path), { x: 'loss', y, percent: y === 'rate' }))).toEqual(
    readBars(figure).map((bar) => expect.closeTo(bar)),
  );
});

test("a figure's rows keep a user's columns `fraction` and `runs`", () => {
  const rows = [4, 6].map((time) => ({ fraction: 0.1, runs: 7, time }));
  expect(distribution(rows, 'time', { by: ['fraction', 'runs'] }).rows[0]).toEqual({
    ...rows[0],
    'runs (2)': 1,
    'fraction (2)': 0.5,
  });
  expect(curve(rows, { x: 'runs', y: 'time' }).rows).toMatchObject([{ runs: 7, 'runs (2)': 2 }]);
});

test.each(['time', 'time p95'])(
  "the table of a figure of '%s' has the percentile only if it is plotted",
  async (y) => {
    const path = await table(curve(compared, { x: 'loss', y }).rows).save(join(folder, 'table.md'));
    expect(readFileSync(path, 'utf8').match(/p95|95th/g) ?? []).toHaveLength(y === 'time' ? 0 : 1);
  },
);
