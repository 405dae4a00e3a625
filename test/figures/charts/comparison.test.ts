// @module-tag long
import { expect, test } from 'vitest';
import {
  compare,
  curve,
  type Figure,
  heatMap,
  lossCurve,
  oralMessages,
  paxos,
  table,
  twoGenerals,
} from '../../../src/index.js';
import { announce } from '../../engines/compare/protocols.js';

const rows = compare(
  { Paxos: paxos, Mine: announce() },
  { nodes: 3, rounds: [1, 2], loss: [0, 0.2, 0.4, 1] },
  { trials: 100 },
);
const display = (value: object) => Reflect.get(value, Symbol.for('Jupyter.display'))();
const readLines = ({ alt }: Figure) => /lines \((.*?)\)/.exec(alt)?.[1];

test('each protocol gets a line for each parameter that it takes, and the caption says what success means', () => {
  const figure = lossCurve(rows);
  expect(readLines(figure)).toBe('Paxos, 1 round, Paxos, 2 rounds and Mine');
  expect(figure.caption).toMatch(/“Paxos”, success means that the leader/);
  expect(curve(rows, { x: 'loss', y: 'success' }).data).toEqual(figure.data);
});

test('filtered and copied rows keep their exact lines', () => {
  const mine = rows.filter(({ protocol }) => protocol === 'Mine').map((row) => ({ ...row }));
  expect(lossCurve(mine, { level: 0.81 }).crossings[0]!.value).toBeCloseTo(0.1, 6);
});

test('a system that is too large to solve keeps its closed form, and a line with traitors is not called exact', () => {
  const draw = (protocol: typeof paxos | typeof oralMessages, grid: object) =>
    lossCurve(compare(protocol, { ...grid, loss: [0.1, 0.2] }, { trials: 5, plans: 2 })).alt;
  expect(draw(paxos, { nodes: 41 })).toContain('by the closed form');
  expect(draw(oralMessages, { traitors: 1 })).not.toContain('exact');
});

test("the axis says that only loyal nodes' messages count if some nodes lie", () => {
  const readTitle = (traitors: number[]) => {
    const counted = compare(oralMessages, { nodes: [4, 5], traitors }, { trials: 5 });
    return JSON.stringify(curve(counted, { x: 'nodes', y: 'messages' }).layout.yaxis).replaceAll('<br>', ' ');
  };
  expect(readTitle([0, 1])).toContain('Mean loyal messages per run');
  expect(readTitle([0])).toContain('Mean messages per run');
});

test('a point without a time is left out, and the axis has its unit', () => {
  const figure = curve(rows, { x: 'loss', y: 'time' });
  expect(figure.caption).toContain('3 points without a value');
  expect(JSON.stringify(figure.layout)).toContain('Mean time to success (ms)');
});

test('a formula or an added column still gets a line for each protocol', () => {
  const extended = rows
    .filter(({ rounds }) => rounds === 1)
    .map((row) => ({ ...row, load: row.messages.mean / row.nodes }));
  expect(readLines(curve(extended, { x: 'loss', y: 'load' }))).toBe('Paxos and Mine');
  expect(readLines(curve(extended, { x: 'loss', y: (row) => row.messages.p95 }))).toBe('Paxos and Mine');
});

test('a parameter that is named like a result can be the x axis', () => {
  const figure = curve(compare(twoGenerals, { messages: [1, 2, 3], loss: 0.5 }, { trials: 50 }), {
    x: 'messages',
    y: 'success',
  });
  expect(figure.rows.map(({ exact }) => exact)).toEqual([0.5, 0.25, 0.125]);
});

test('rows of two calls with the same labels are refused', () => {
  expect(() => lossCurve([...rows, ...rows])).toThrow(/different labels/);
});

test('a heat map has a map for each protocol, and a table a line for each row', () => {
  expect(heatMap(rows).rows.map(({ protocol }) => protocol)).toEqual(rows.map(({ protocol }) => protocol));
  const lines = display(table(rows))['text/plain'].split('\n\n')[0].split('\n');
  expect(lines).toHaveLength(1 + rows.length);
  const [protocol, ...numbers] = lines[1].split(/ +/);
  expect([protocol, ...numbers.map(Number)]).toEqual(['Paxos', 3, 1, 0, 100, 0, 0, 8, 4]);
});

test('the rows display as a figure, or as a table if nothing varies', async () => {
  expect(await display(rows)).toHaveProperty(['image/svg+xml']);
  expect((await display(compare({ '<b>': paxos }, {})))['text/html']).toMatch(
    /<table .*&lt;b&gt;.*Success means/,
  );
});

test('the caption says for how many traitors the sizes were built', () => {
  const costs = compare(oralMessages, { nodes: [4, 5, 7] });
  expect(curve(costs, { x: 'nodes', y: 'messages' }).caption).toContain('built to tolerate 1 traitor');
});
