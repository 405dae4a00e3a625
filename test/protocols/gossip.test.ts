// @module-tag long
import { describe, expect, test } from 'vitest';
import { sample } from '../../src/engines/simulate/sample.js';
import { solve } from '../../src/engines/solve/solve.js';
import { gossip } from '../../src/experiments/gossip.js';
import { exchanges } from '../../src/protocols/gossip.js';
import { addForRelease } from '../support/release-tier.js';

/** A random number generator that is independent of the library (Marsaglia's xorshift). */
function createRandom(seed: number): () => number {
  let x = seed;
  return () => {
    x ^= x << 13;
    x ^= x >>> 17;
    x ^= x << 5;
    return (x >>> 0) / 2 ** 32;
  };
}

describe('gossip', () => {
  /* An independent simulation of one round, which processes pushes and pulls in a FIFO queue. */
  const shareReached = (
    exchange: string,
    nodes: number,
    fanout: number,
    loss: number,
    random: () => number,
  ) => {
    const informed = new Set([0]);
    const queue: [isPush: boolean, from: number, to: number][] = [];
    const contactPeers = (from: number) => {
      for (let i = 0; i < fanout; i++) {
        let to = from;
        while (to === from) to = Math.floor(random() * nodes);
        queue.push([informed.has(from), from, to]);
      }
    };
    for (let node = 0; node < nodes; node++)
      if (exchange !== (node === 0 ? 'pull' : 'push')) contactPeers(node);
    for (const [isPush, from, to] of queue) {
      if (random() < loss) continue;
      if (!isPush && informed.has(to)) queue.push([true, to, from]);
      if (!isPush || informed.has(to)) continue;
      informed.add(to);
      if (exchange !== 'pull') contactPeers(to);
    }
    return informed.size / nodes;
  };

  test.each(exchanges)(
    'in %s mode reaches the same share of nodes as an independent simulation',
    (exchange) => {
      const trials = 600;
      for (const loss of [0, ...addForRelease(0.2), 0.5]) {
        const random = createRandom(1987 + 10 * loss);
        const shares = Array.from({ length: trials }, () => shareReached(exchange, 50, 3, loss, random));
        const mean = shares.reduce((sum, share) => sum + share, 0) / trials;
        const variance = shares.reduce((sum, share) => sum + (share - mean) ** 2, 0) / (trials - 1);
        const { measured } = sample(gossip({ nodes: 50, exchange, fanout: 3, loss }), { trials });
        // Five standard errors of the difference of two such means.
        expect(Math.abs((measured.reached?.mean as number) - mean), `loss ${loss}`).toBeLessThanOrEqual(
          5 * Math.sqrt((2 * variance) / trials),
        );
      }
    },
  );

  test('in push mode reaches the share of nodes that the epidemic model predicts', () => {
    const nodes = 200;
    const trials = 150;
    const fanout = 4;
    const loss = 0.5;
    let r = 1;
    let s = 1;
    for (let i = 0; i < 200; i++) {
      r = 1 - Math.exp(-fanout * (1 - loss) * r);
      s = 1 - (1 - (1 - loss) * s) ** fanout;
    }
    const { measured } = sample(gossip({ nodes, fanout, loss }), { trials });
    const error = r * Math.sqrt((s * (1 - s)) / trials);
    expect(Math.abs((measured.reached?.mean as number) - r * s)).toBeLessThan(5 * error + 1 / nodes);
  });

  test('in pull mode spreads over several rounds as a Markov chain model predicts', () => {
    const nodes = 12;
    const rounds = 4;
    const fanout = 2;
    const loss = 0.1;
    // The distribution of the number of informed nodes. Each other node is informed independently with probability q.
    let chances = Array.from({ length: nodes + 1 }, (_, informed) => Number(informed === 1));
    for (let round = 0; round < rounds; round++) {
      const next = chances.map(() => 0);
      for (const [informed, chance] of chances.entries()) {
        const q = 1 - (1 - ((1 - loss) ** 2 * informed) / (nodes - 1)) ** fanout;
        let ways = 1;
        for (let more = 0; more <= nodes - informed; more++) {
          next[informed + more] =
            (next[informed + more] as number) +
            chance * ways * q ** more * (1 - q) ** (nodes - informed - more);
          ways = (ways * (nodes - informed - more)) / (more + 1);
        }
      }
      chances = next;
    }
    const trials = 4000;
    const pulling = gossip({ nodes, exchange: 'pull', rounds, fanout, loss });
    const { everyone, measured } = sample(pulling, { trials });
    const all = chances[nodes] as number;
    const mean = chances.reduce((sum, chance, informed) => sum + (chance * informed) / nodes, 0);
    expect(Math.abs(everyone.rate - all)).toBeLessThan(5 * Math.sqrt((all * (1 - all)) / trials));
    expect(Math.abs((measured.reached?.mean as number) - mean)).toBeLessThan(5 * (0.5 / Math.sqrt(trials)));
  });

  test('between two nodes fails exactly when every push and every pull is lost', () => {
    for (const [exchange, isPush, isPull] of [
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
          const once = loss ** isPush * (1 - (1 - loss) ** 2) ** isPull;
          expect(everyone.at(loss).value).toBeCloseTo(1 - once ** (fanout * rounds), 12);
        }
      }
    }
  });
});
