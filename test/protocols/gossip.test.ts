import { describe, expect, test } from 'vitest';
import { sample } from '../../src/engines/simulate/sample.js';
import { solve } from '../../src/engines/solve/solve.js';
import { gossip } from '../../src/experiments/gossip.js';
import { exchanges } from '../../src/protocols/gossip.js';

/** Small random numbers of the test's own (Marsaglia's xorshift). */
function dice(seed: number): () => number {
  let x = seed;
  return () => {
    x ^= x << 13;
    x ^= x >>> 17;
    x ^= x << 5;
    return (x >>> 0) / 2 ** 32;
  };
}

describe('a rumour', () => {
  /*
   * One round, by hand: who tells and who asks are put in a row, one after the other, and whatever follows is put behind them.
   */
  const shareReached = (
    exchange: string,
    nodes: number,
    fanout: number,
    loss: number,
    random: () => number,
  ) => {
    const heard = new Set([0]);
    const row: [tells: boolean, from: number, to: number][] = [];
    const speak = (from: number) => {
      for (let i = 0; i < fanout; i++) {
        let to = from;
        while (to === from) to = Math.floor(random() * nodes);
        row.push([heard.has(from), from, to]);
      }
    };
    for (let node = 0; node < nodes; node++) if (exchange !== (node === 0 ? 'pull' : 'push')) speak(node);
    for (const [tells, from, to] of row) {
      if (random() < loss) continue;
      if (!tells && heard.has(to)) row.push([true, to, from]);
      if (!tells || heard.has(to)) continue;
      heard.add(to);
      if (exchange !== 'pull') speak(to);
    }
    return heard.size / nodes;
  };

  test.each(exchanges)('by %s reaches as many as in a simulation written apart', (exchange) => {
    const trials = 600;
    for (const loss of [0, 0.2, 0.5]) {
      const random = dice(1987 + 10 * loss);
      const shares = Array.from({ length: trials }, () => shareReached(exchange, 50, 3, loss, random));
      const mean = shares.reduce((sum, share) => sum + share, 0) / trials;
      const variance = shares.reduce((sum, share) => sum + (share - mean) ** 2, 0) / (trials - 1);
      const { measured } = sample(gossip({ nodes: 50, exchange, fanout: 3, loss }), { trials });
      // Five standard errors of the difference of two such means.
      expect(Math.abs((measured.reached?.mean as number) - mean), `loss ${loss}`).toBeLessThanOrEqual(
        5 * Math.sqrt((2 * variance) / trials),
      );
    }
  });

  test('by push comes to an epidemic with the chance s, which then reaches the share r', () => {
    const [nodes, trials] = [200, 150];
    const [fanout, loss] = [4, 0.5];
    let [r, s] = [1, 1];
    for (let i = 0; i < 200; i++) {
      r = 1 - Math.exp(-fanout * (1 - loss) * r);
      s = 1 - (1 - (1 - loss) * s) ** fanout;
    }
    const { measured } = sample(gossip({ nodes, fanout, loss }), { trials });
    const error = r * Math.sqrt((s * (1 - s)) / trials);
    expect(Math.abs((measured.reached?.mean as number) - r * s)).toBeLessThan(5 * error + 1 / nodes);
  });

  test('by pull grows from round to round as the paper says', () => {
    const [nodes, rounds, fanout, loss] = [12, 4, 2, 0.1];
    // The chance of each number of nodes that have heard: one that has not hears it with the chance q, each for itself.
    let chances = Array.from({ length: nodes + 1 }, (_, heard) => Number(heard === 1));
    for (let round = 0; round < rounds; round++) {
      const next = chances.map(() => 0);
      for (const [heard, chance] of chances.entries()) {
        const q = 1 - (1 - ((1 - loss) ** 2 * heard) / (nodes - 1)) ** fanout;
        let ways = 1;
        for (let more = 0; more <= nodes - heard; more++) {
          next[heard + more] =
            (next[heard + more] as number) + chance * ways * q ** more * (1 - q) ** (nodes - heard - more);
          ways = (ways * (nodes - heard - more)) / (more + 1);
        }
      }
      chances = next;
    }
    const trials = 4000;
    const pulling = gossip({ nodes, exchange: 'pull', rounds, fanout, loss });
    const { everyone, measured } = sample(pulling, { trials });
    const all = chances[nodes] as number;
    const mean = chances.reduce((sum, chance, heard) => sum + (chance * heard) / nodes, 0);
    expect(Math.abs(everyone.rate - all)).toBeLessThan(5 * Math.sqrt((all * (1 - all)) / trials));
    expect(Math.abs((measured.reached?.mean as number) - mean)).toBeLessThan(5 * (0.5 / Math.sqrt(trials)));
  });

  test('between two nodes fails where all that is told is lost, and all that is asked or answered', () => {
    for (const [exchange, tells, asks] of [
      ['push', 1, 0],
      ['pull', 0, 1],
      ['push-pull', 1, 1],
    ] as const) {
      for (const [fanout, rounds] of [
        [1, 1],
        [2, 1],
        [1, 3],
      ] as const) {
        const { everyone } = solve(gossip({ nodes: 2, exchange, fanout, rounds })).outcomes;
        for (const loss of [0, 0.2, 0.5, 1]) {
          const once = loss ** tells * (1 - (1 - loss) ** 2) ** asks;
          expect(everyone.at(loss).value).toBeCloseTo(1 - once ** (fanout * rounds), 12);
        }
      }
    }
  });
});
