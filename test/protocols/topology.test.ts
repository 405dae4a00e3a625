import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  channelsOf,
  distancesFrom,
  isStronglyConnected,
  randomTopology,
  type Topology,
  topology,
} from '../../src/protocols/topology.js';
import { requireCases } from '../support/require-cases.js';

const SIZES = [1, 2, 3, 4, 7];

describe('the built-in topologies', () => {
  test.each(SIZES)('have the expected channel counts and distances with %i nodes', (n) => {
    const count = (shape: 'complete' | 'ring' | 'line' | 'star') => channelsOf(topology(shape, n)).length;
    expect(count('complete')).toBe(n * (n - 1));
    expect(count('ring')).toBe(n === 1 ? 0 : n);
    expect(count('line')).toBe(2 * (n - 1));
    expect(count('star')).toBe(2 * (n - 1));

    const farthest = (shape: 'complete' | 'ring' | 'line' | 'star', from: number) =>
      Math.max(...distancesFrom(topology(shape, n), from));
    for (let from = 0; from < n; from++) {
      expect(farthest('complete', from)).toBe(n === 1 ? 0 : 1);
      expect(farthest('ring', from)).toBe(n - 1);
      expect(farthest('line', from)).toBe(Math.max(from, n - 1 - from));
      expect(farthest('star', from)).toBe(n === 1 ? 0 : from === 0 || n === 2 ? 1 : 2);
    }
  });

  test('are strongly connected', () => {
    for (const n of SIZES) {
      for (const shape of ['complete', 'ring', 'line', 'star'] as const) {
        expect(isStronglyConnected(topology(shape, n)), `${shape} ${n}`).toBe(true);
      }
    }
  });
});

const digraphs = fc
  .record({
    nodes: fc.integer({ min: 1, max: 7 }),
    chance: fc.constantFrom(0, 0.1, 0.3, 0.6, 1),
    seed: fc.nat(),
  })
  .map(({ nodes, chance, seed }) => randomTopology(nodes, chance, seed));

/** Computes all distances with the Floyd–Warshall algorithm. */
function allDistances({ out }: Topology): number[][] {
  const far = out.map((_, a) => out.map((_, b) => (a === b ? 0 : out[a]?.includes(b) ? 1 : Infinity)));
  const at = (a: number, b: number) => far[a]?.[b] as number;
  for (const k of out.keys()) {
    for (const row of far.keys()) {
      for (const to of out.keys()) {
        (far[row] as number[])[to] = Math.min(at(row, to), at(row, k) + at(k, to));
      }
    }
  }
  return far;
}

test('distances and strong connectivity match the Floyd–Warshall algorithm', () => {
  const meet = requireCases('a connected graph', 'a disconnected graph');
  fc.assert(
    fc.property(digraphs, (graph) => {
      const all = allDistances(graph);
      for (const from of graph.out.keys()) expect(distancesFrom(graph, from)).toEqual(all[from]);
      meet('a connected graph', graph.out.length > 2 && isStronglyConnected(graph));
      meet('a disconnected graph', !isStronglyConnected(graph));
      expect(isStronglyConnected(graph)).toBe(all.flat().every(Number.isFinite));
    }),
  );
});

describe('randomTopology()', () => {
  test('includes channels with the given probability, and returns the same graph for the same seed', () => {
    expect(channelsOf(randomTopology(40, 0, 1))).toEqual([]);
    expect(randomTopology(5, 1, 1)).toEqual(topology('complete', 5));
    expect(randomTopology(9, 0.5, 'a')).toEqual(randomTopology(9, 0.5, 'a'));
    expect(randomTopology(9, 0.5, 'a')).not.toEqual(randomTopology(9, 0.5, 'b'));
    // 9,900 channels: five standard deviations are 243.
    const { length } = channelsOf(randomTopology(100, 0.4, 3));
    expect(Math.abs(length - 0.4 * 9900)).toBeLessThan(5 * Math.sqrt(9900 * 0.4 * 0.6));
  });
});
