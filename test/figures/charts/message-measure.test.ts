// @module-tag long
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { addCounts, areCountsEqual, countOutcomes } from '../../../src/engines/simulate/count-outcomes.js';
import * as library from '../../../src/index.js';

const { curve, generals, heatMap, lossCurve, oralGeneral, oralMessages, paxosRound, sweep, system } = library;

const FEW = { trials: 20 };
const BY_NODES = { x: 'nodes', measure: 'messages' };
const listMeans = ({ rows }: library.Figure) => [...new Set(rows.map((row) => row['messages mean']))];
const buildFrom =
  (role: library.AnyRole, options = {}) =>
  ({ nodes }: { nodes: number }) =>
    system({ nodes, role, inputs: Array(nodes).fill(1), ...options });

test('every chart plots the messages of a sweep that has a parameter of that name, without intervals', () => {
  const swept = sweep(library.twoGenerals, { messages: [2, 3], loss: [0, 1] }, FEW);
  const before = JSON.stringify(swept);
  for (const figure of [
    lossCurve(swept, { measure: 'messages' }),
    curve(swept, { x: 'messages', y: 'messages' }),
    heatMap(swept, { value: 'messages' }),
  ]) {
    expect(listMeans(figure).sort()).toEqual([1, 2, 3]);
    expect(figure.rows[0]?.['messages low'] ?? null).toBeNull();
    expect(JSON.stringify([figure.data, figure.layout, figure.caption, figure.alt])).not.toMatch(
      /NaN|% interval/,
    );
  }
  expect(JSON.stringify(swept)).toBe(before);
});

const general = oralGeneral(2, 2);
test.each<[string, (size: { nodes: number }) => library.System]>([
  ['oralMessages', ({ nodes }) => oralMessages({ nodes, depth: 2, traitors: 2, loss: 0.2 })],
  ['generals', ({ nodes }) => generals({ nodes, depth: 2 })],
  ['oralGeneral', buildFrom(general)],
  ['together', buildFrom(library.together({ general }))],
  ['perhaps', buildFrom(library.perhaps(0.5, general, general))],
  ['lying', buildFrom(library.lying(general, () => 0))],
  ['stopping', buildFrom(library.stopping(general, { after: 100 }))],
])('%s counts the orders of OM(2)', (_, build) => {
  const figure = lossCurve(sweep(build, { nodes: [7, 13] }, FEW), BY_NODES);
  expect(listMeans(figure)).toEqual([6 + 6 * 5 + 6 * 5 * 4, 12 + 12 * 11 + 12 * 11 * 10]);
});

test("a user's message is a bundle only if it is declared one, and a user's measure wins", () => {
  const plot = (declaration: object, options = {}) => {
    const role = library.machine<object, { type: 'Orders'; orders: string }>({
      state: () => ({}),
      start: (_, node) => node.toEveryone({ type: 'Orders', orders: '10' }),
      ...declaration,
    });
    return listMeans(lossCurve(sweep(buildFrom(role, options), { nodes: [2, 3] }, FEW), BY_NODES));
  };
  expect(plot({})).toEqual([2, 6]);
  expect(plot({ bundles: { Orders: 'orders' } })).toEqual([4, 12]);
  expect(plot({}, { measures: { messages: () => 77 } })).toEqual([77]);
});

test('points with cut-off trials are left out', () => {
  const cutOff = (events: number) =>
    sweep(paxosRound, { nodes: [3, 30], loss: [0] }, { ...FEW, limits: { events } });
  for (const figure of [lossCurve(cutOff(25), BY_NODES), heatMap(cutOff(25), { value: 'messages' })]) {
    expect(listMeans(figure)).toEqual([8]);
    expect(figure.caption).toMatch(/Not shown: 1 point .* cut off/);
  }
  expect(() => lossCurve(cutOff(2), BY_NODES)).toThrow('cut off at every point');
});

test('a loaded sweep says how to get the counts', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'messages-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const path = await library.saveSweep(sweep(paxosRound, { nodes: [3, 5] }, FEW), join(folder, 'sweep.csv'));
  expect(() => lossCurve(library.recorded(path), BY_NODES)).toThrow('Run sweep() again');
});

test('batches add their orders, and one from an older checkpoint is accepted but leaves the total unknown', () => {
  const counts = countOutcomes(oralMessages({ nodes: 7, depth: 2 }), { trials: 1 });
  const { unbundled: _, ...older } = counts;
  expect(addCounts(counts, counts).unbundled).toBe(2 * 156);
  expect(areCountsEqual(counts, older)).toBe(true);
  expect(addCounts(counts, older)).not.toHaveProperty('unbundled');
});
