// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  constant,
  decide,
  type End,
  exponential,
  paxosRound,
  rare,
  role,
  type System,
  sample,
  send,
  setTimer,
  solve,
  system,
  toss,
  twoGenerals,
  twoGeneralsResend,
  uniform,
} from '../../../src/index.js';

/** Node 0 decides once it has heard the votes of more than half of all nodes, itself included. */
const majority = (nodes: number, loss: number, network: object = {}) =>
  system({
    nodes,
    role: role<{ votes: number }, { type: 'Vote' }>({
      start: ({ id }) => (id === 0 ? { votes: 1 } : [{ votes: 0 }, send(0, { type: 'Vote' })]),
      on: {
        Vote: ({ votes }, _, __, self) => {
          const isMajority = 2 * votes < self.nodes && 2 * (votes + 1) > self.nodes;
          return [{ votes: votes + 1 }, ...(isMajority ? [decide('yes')] : [])];
        },
      },
    }),
    network: { loss, ...network },
    outcomes: { decided: ({ nodes }: End) => nodes[0]?.decided === 'yes' },
  });

/** The number of times that A's proposal was lost, or null once one has arrived. */
const proposalsLost = ({ nodes }: End<{ tries?: number; arrived?: number }>) =>
  nodes.some(({ state }) => (state.arrived ?? 0) > 0)
    ? null
    : Math.max(...nodes.map(({ state }) => state.tries ?? 0));

/** The distance of an estimate from the exact value, in standard errors on a log scale. */
const errors = ({ rate, high }: { rate: number; high: number }, exact: number) =>
  Math.abs(Math.log(rate / exact)) / (Math.log(high / rate) / 1.96);

describe('the rare-event estimator rare()', () => {
  test.each<[string, System, string, number, object]>([
    ['two generals who resend', twoGeneralsResend({ tries: 12, loss: 0.1 }), 'alone', 0.1, {}],
    [
      'two generals who resend, with a level function',
      twoGeneralsResend({ tries: 9, loss: 0.1 }),
      'neither',
      0.1,
      { level: proposalsLost },
    ],
    ['a majority vote', majority(13, 0.99), 'decided', 0.99, { population: 1_000 }],
    ['a Paxos round', paxosRound({ nodes: 5, loss: 0.95 }), 'success', 0.95, {}],
  ])('matches the exact probability from solve for %s', (_, rarely, outcome, loss, options) => {
    const exact = solve(rarely).outcomes[outcome]?.at(loss).value as number;
    expect(exact).toBeLessThan(1e-8);
    const found = rare(rarely, { outcome, population: 400, ...options });
    expect(errors(found, exact)).toBeLessThan(4);
    expect(found.runs).toBeLessThan(1e6);
    // So the interval is narrow.
    expect(found).not.toHaveProperty('warning');
  });

  test('matches the exact probability with FIFO channels and random delays', () => {
    const exact = solve(majority(13, 0.99)).outcomes.decided.at(0.99).value;
    const found = rare(majority(13, 0.99, { fifo: true, delay: uniform(1, 9) }), { population: 400 });
    expect(errors(found, exact)).toBeLessThan(4);
  });

  test('is unbiased with a small population and any level function', () => {
    const plan = twoGenerals({ messages: 4, loss: 0.8 });
    const arrived = ({ nodes }: End) =>
      nodes.reduce((sum, { state }) => sum + JSON.stringify(state).length, 0);
    for (const level of [undefined, arrived, () => 0]) {
      const options = {
        outcome: 'both',
        population: 10,
        repetitions: 5000,
        ...(level ? { level } : {}),
      } as const;
      expect(errors(rare(plan, options), 0.2 ** 4)).toBeLessThan(4);
    }
  });

  test('has confidence intervals that contain the exact probability about 95 times in 100', () => {
    const plan = twoGenerals({ messages: 4, loss: 0.9 });
    const seeds = 50;
    let covered = 0;
    for (let seed = 1; seed <= seeds; seed++) {
      const { low, high } = rare(plan, { outcome: 'both', seed, population: 50, repetitions: 20 });
      if (low <= 1e-4 && 1e-4 <= high) covered++;
    }
    expect(covered / seeds).toBeGreaterThan(0.95 - 4 * Math.sqrt((0.95 * 0.05) / seeds));
  });

  test('agrees with sample under loss, duplication, random delays, FIFO channels and crashes', () => {
    const asking = role<{ heard: number }, { type: 'Ask' } | { type: 'Answer' }>({
      start: ({ id }) => [{ heard: 0 }, ...(id === 0 ? [setTimer('again', uniform(1, 4))] : [])],
      timer: { again: ({ heard }) => [{ heard }, toss('whom', 2), setTimer('again', exponential(3))] },
      toss: { whom: (me, face) => [me, send(face + 1, { type: 'Ask' })] },
      on: {
        Ask: (me, _, from) => [me, send(from, { type: 'Answer' })],
        Answer: ({ heard }) => ({ heard: heard + 1 }),
      },
    });
    const outcomes = { often: ({ nodes }: End<{ heard: number }>) => (nodes[0]?.state?.heard ?? 0) > 3 };
    const matrix = [
      [0, 0.2, 0.7],
      [0.1, 0, 0],
      [0.6, 0, 0],
    ];
    for (const network of [
      { loss: 0.4, duplication: 0.2, delay: exponential(2) },
      { loss: 0.4, fifo: true, delay: uniform(0, 9) },
      { loss: matrix, fifo: true, delay: constant(2) },
    ]) {
      const faults = { crash: [{ node: 1, at: 8, chance: 0.5 }] };
      const asked = system({ nodes: 3, role: asking, network, faults, outcomes, until: 20 });
      const { rate, low, high } = rare(asked, { population: 100, repetitions: 50 });
      const counted = sample(asked, { trials: 10_000 }).often;
      const one = (high - low) / 4;
      const other = (counted.high - counted.low) / 4;
      expect(Math.abs(rate - counted.rate)).toBeLessThan(4 * Math.hypot(one, other));
    }
  });

  test('warns that no run reached the outcome if that outcome depends on a single unlikely toss', () => {
    const lottery = role<{ won: boolean }, never>({
      start: () => [{ won: false }, toss('ticket', 1e9)],
      toss: { ticket: (_, face) => ({ won: face === 7 }) },
    });
    const outcomes = { won: ({ nodes }: End<{ won: boolean }>) => nodes[0]?.state.won === true };
    const { rate, high, warning } = rare(system({ nodes: 1, role: lottery, outcomes }), {
      population: 100,
    });
    expect(rate).toBe(0);
    expect(high).toBeGreaterThan(1e-9);
    expect(warning).toMatch(
      /^No run reached the outcome 'won'\. .* Neither helps if a single random draw decides the outcome\.$/,
    );
  });

  test('returns the same result for the same seed', () => {
    const round = paxosRound({ nodes: 3, loss: 0.9 });
    const found = rare(round, { seed: 'a', population: 100 });
    expect(rare(round, { seed: 'a', population: 100 })).toEqual(found);
    expect(rare(round, { seed: 'b', population: 100 }).rate).not.toBe(found.rate);
  });
});
