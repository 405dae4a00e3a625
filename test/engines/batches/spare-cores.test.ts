/** `compare` and `tolerance` on several threads. This tests the built library, which is what workers import. */
// @module-tag long
import { availableParallelism } from 'node:os';
import { expect, test, vi } from 'vitest';
import {
  compare,
  consistency,
  machine,
  oralMessages,
  system,
  together,
  tolerance,
} from '../../../dist/index.js';
import { waitForWorkers } from './wait-for-workers.js';

/** Node 0 tells the others its input, and they decide what they hear, which a traitor can exploit. */
const follower = machine<{ heard: boolean[] }, { type: 'Order'; bit: number }, number>({
  state: () => ({ heard: [] }),
  start: (_, node) => (node.id === 0 ? node.toEveryone({ type: 'Order', bit: node.input }) : undefined),
  on: {
    Order(me, { bit }, from, node) {
      if (from !== 0 || me.heard.length > 0) return;
      me.heard.push(bit === 1);
      node.decide(bit === 1 ? 1 : 0);
    },
  },
});
const combined = together({ follower });
const build = ({ nodes }: { nodes: number }) =>
  system({ nodes, role: combined, inputs: Array(nodes).fill(1) });

const grid = { nodes: 4, traitors: [0, 1], loss: [0, 0.1, 0.3] };
const small = { trials: 60, plans: 6, limits: { steps: 2_000 } };

test.each([
  ['a built-in protocol', oralMessages],
  ["a user's machines", build],
])('compare gives the same rows for %s on one thread and on three', (_, protocol) => {
  vi.spyOn(console, 'warn').mockImplementation(() => {});
  const alone = compare(protocol, grid, { ...small, workers: 1 });
  const batches = waitForWorkers();
  expect(JSON.stringify(compare(protocol, grid, { ...small, workers: 3 }))).toBe(JSON.stringify(alone));
  expect(batches.answered).toBeGreaterThan(2);
});

test('compare silently stays on one thread if a protocol cannot be copied', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const sizes = new WeakMap([[build, 3]]);
  const uncopyable = () => build({ nodes: sizes.get(build) as number });
  const alone = compare({ uncopyable }, { loss: grid.loss }, { ...small, workers: 1 });
  const batches = waitForWorkers();
  const rows = compare({ uncopyable }, { loss: grid.loss }, { ...small, workers: 2 });
  expect(JSON.stringify(rows)).toBe(JSON.stringify(alone));
  expect(batches.answered).toBe(0);
  expect(warn.mock.calls.join()).not.toMatch(/thread/);
});

test.skipIf(availableParallelism() < 2)('tolerance gives the same rows with the cores that it finds', () => {
  const sizes = { nodes: [3, 4, 5], traitors: [0, 1] };
  const options = { properties: [consistency], values: [0, 1], limits: { steps: 3_000 } };
  const alone = tolerance(build, sizes, { ...options, workers: 1 });
  expect(new Set(alone.map(({ verdict }) => verdict))).toEqual(new Set(['open', 'violated']));
  const batches = waitForWorkers();
  expect(JSON.stringify(tolerance(build, sizes, options))).toBe(JSON.stringify(alone));
  expect(batches.answered).toBeGreaterThan(2);
});
