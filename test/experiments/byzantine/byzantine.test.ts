// @module-tag long
import { describe, expect, test } from 'vitest';
import { everyRun } from '../../../src/engines/simulate/enumerate-runs.js';
import { run } from '../../../src/engines/simulate/run.js';
import { sample } from '../../../src/engines/simulate/sample.js';
import { solve } from '../../../src/engines/solve/solve.js';
import { bracha } from '../../../src/experiments/byzantine/bracha-broadcast.js';
import { majorityVote } from '../../../src/experiments/byzantine/majority-vote.js';
import { oralMessages } from '../../../src/experiments/byzantine/oral-messages.js';
import { phaseKing } from '../../../src/experiments/byzantine/phase-king.js';
import { signedMessages } from '../../../src/experiments/byzantine/signed-messages.js';
import { traitorProbability } from '../../../src/experiments/byzantine/traitor-probability.js';
import { strategies } from '../../../src/experiments/byzantine/traitor-strategies.js';
import { exponential, uniform } from '../../../src/model/network.js';
import type { System } from '../../../src/model/system.js';
import type { SignedOrder } from '../../../src/protocols/byzantine/signed-messages.js';
import { addForRelease, chooseByTier, runsReleaseTier } from '../../support/release-tier.js';

const first = ['loyal', 'traitor'] as const;
const trials = { trials: 100, seed: 9 };

/** Checks that every outcome has probability 1, both in closed form and when sampled. */
const expectAlwaysCorrect = (one: System) => {
  expect(Object.keys(one.exact)).toEqual(Object.keys(one.outcomes));
  const found = sample(one, trials);
  for (const outcome of Object.keys(one.outcomes)) {
    expect(one.exact[outcome]).toBe(1);
    expect(found[outcome], `${one.name} ${JSON.stringify(one.parameters)}: ${outcome}`).toMatchObject({
      rate: 1,
    });
  }
};

describe('with enough loyal nodes, the Byzantine protocols', () => {
  test.each(strategies)('tolerate the traitor strategy %s', (strategy) => {
    const few = strategy !== 'worst';
    for (const one of first) {
      expectAlwaysCorrect(oralMessages({ nodes: 4, commander: one, strategy }));
      if (few && runsReleaseTier)
        expectAlwaysCorrect(oralMessages({ nodes: 7, traitors: 2, depth: 2, commander: one, strategy }));
      expectAlwaysCorrect(signedMessages({ nodes: 3, commander: one, strategy }));
      expectAlwaysCorrect(signedMessages({ nodes: 4, traitors: 2, depth: 2, commander: one, strategy }));
      if (few || one === 'loyal') expectAlwaysCorrect(phaseKing({ nodes: 5, king: one, strategy }));
      if (few && runsReleaseTier)
        expectAlwaysCorrect(phaseKing({ nodes: 9, traitors: 2, depth: 2, king: one, strategy }));
      expectAlwaysCorrect(bracha({ nodes: 4, sender: one, strategy }));
      expectAlwaysCorrect(bracha({ nodes: 4, sender: one, strategy, delay: exponential(1) }));
    }
  });
});

describe('when a Byzantine protocol has more traitors than it tolerates,', () => {
  const worst = { strategy: 'worst' } as const;
  test.each<[string, System]>([
    ['the oral messages algorithm OM(1) with three nodes', oralMessages({ nodes: 3, ...worst })],
    [
      'the oral messages algorithm OM(1) with two traitors among seven nodes',
      oralMessages({ nodes: 7, traitors: 2, depth: 1, commander: 'traitor', ...worst }),
    ],
    [
      'the signed messages algorithm SM(1) with two traitors',
      signedMessages({ nodes: 4, traitors: 2, depth: 1, commander: 'traitor', ...worst }),
    ],
    ['the phase king algorithm with four nodes', phaseKing({ nodes: 4, king: 'traitor', ...worst })],
    ['reliable broadcast with three nodes', bracha({ nodes: 3, ...worst })],
    ['a majority vote, even with nine nodes', majorityVote({ nodes: 9, ...worst })],
  ])('the worst-case strategy breaks %s', (_, one) => {
    const found = sample(one, trials);
    expect(Math.min(...Object.keys(one.outcomes).map((outcome) => found[outcome]?.rate ?? 0))).toBeLessThan(
      0.95,
    );
    expect(Object.values(one.exact)).toEqual([]);
  });

  test('no other traitor strategy causes more failed runs than the strategy `worst`', () => {
    const both = (strategy: (typeof strategies)[number]) =>
      everyRun(phaseKing({ nodes: 4, king: 'traitor', strategy: strategy === 'random' ? 'liar' : strategy }));
    const share = (strategy: (typeof strategies)[number]) => {
      const { runs, outcomes } = both(strategy);
      return outcomes.both.count / runs;
    };
    const least = share('worst');
    for (const strategy of strategies) expect(least).toBeLessThanOrEqual(share(strategy));
  });
});

test('message counts match the textbook formulas', () => {
  const countMessages = (one: System) => run(one).messages.length;
  for (const nodes of [4, 7, 9]) {
    // All-to-all messages, plus the king's broadcast in each phase.
    expect(countMessages(majorityVote({ nodes, traitors: 0 }))).toBe(nodes * (nodes - 1));
    expect(countMessages(phaseKing({ nodes, traitors: 0, depth: 2 }))).toBe(
      3 * (nodes * (nodes - 1) + (nodes - 1)),
    );
    expect(countMessages(bracha({ nodes, traitors: 0 }))).toBe(nodes - 1 + 2 * nodes * (nodes - 1));
    // Each lieutenant relays a loyal commander's order once, to those who have not signed it.
    expect(countMessages(signedMessages({ nodes, traitors: 0, depth: 0 }))).toBe(nodes - 1);
    expect(countMessages(signedMessages({ nodes, traitors: 0, depth: 2 }))).toBe(
      nodes - 1 + (nodes - 1) * (nodes - 2),
    );
  }
});

describe('signatures', () => {
  test('cause a tampered order to be ignored', () => {
    for (const signatures of ['ed25519', 'symbolic'] as const) {
      const one = run(signedMessages({ nodes: 4, strategy: 'liar', signatures }));
      const order = one.end.nodes[0]?.decided;
      const forged = one.messages.filter(({ message }) => (message as unknown as SignedOrder).bit !== order);
      expect(forged.map(({ from, to }) => [from, to])).toEqual([
        [3, 1],
        [3, 2],
      ]);
      for (const { receivedBy } of forged) {
        const { before, after } = one.events[receivedBy as number] as (typeof one.events)[number];
        expect(after).toEqual(before);
      }
      expect(one.outcomes.both).toBe(true);
    }
  });

  test('lead to the same decisions with Ed25519 as with the symbolic scheme', () => {
    const ends = (signatures: 'ed25519' | 'symbolic') =>
      Array.from({ length: chooseByTier({ ci: 8, release: 20 }) }, (_, trial) => {
        const scenario = signedMessages({
          nodes: 5,
          traitors: 2,
          commander: 'traitor',
          strategy: 'random',
          signatures,
        });
        return run(scenario, { trial }).end.nodes.map(({ decided }) => decided);
      });
    expect(ends('ed25519')).toEqual(ends('symbolic'));
  });
});

test('sample(), solve() and everyRun() agree on the failure rate caused by a traitor that sends random values', () => {
  const three = oralMessages({ nodes: 3, strategy: 'random' });
  // It fails in one case of four: the commander orders 1, and the traitor relays 0.
  expect(solve(three).outcomes.both.at(0)).toMatchObject({ numerator: 3n, denominator: 4n });
  const { runs, outcomes } = everyRun(three);
  expect([runs, outcomes.both.count]).toEqual([4, 3]);
  expect(sample(three, { trials: 20_000 }).both.rate).toBeCloseTo(0.75, 1);
});

test('if each node is a traitor with some probability, the share of runs with a tolerable number of traitors matches its formula and is a lower bound on the success rate', () => {
  for (const protocol of ['oral-messages', 'phase-king', 'majority-vote'] as const) {
    for (const nodes of [4, 5, ...addForRelease(7)]) {
      const scenario = traitorProbability({ nodes, protocol, probability: 0.2 });
      const found = sample(scenario, { trials: 400, seed: 2, confidence: 0.9999 });
      const { low, high } = found['within-threshold'];
      expect(scenario.exact['within-threshold']).toBeGreaterThan(low);
      expect(scenario.exact['within-threshold']).toBeLessThan(high);
      expect(found.both.count).toBeGreaterThanOrEqual(found['within-threshold'].count);
    }
  }
});

test('synchronous protocols deliver every message before the next round starts, and reject unbounded delays', () => {
  const late = { delay: uniform(2, 5) };
  for (const one of [oralMessages, signedMessages, phaseKing, majorityVote, traitorProbability]) {
    // Signed orders are relayed immediately. The other protocols wait for the end of a round.
    const { messages } = one === signedMessages ? { messages: [] } : run(one(late) as System);
    for (const { sent, arrived } of messages) {
      const next = messages.map((other) => other.sent).filter((time) => time > sent);
      if (next.length > 0) expect(arrived).toBeLessThan(Math.min(...next));
    }
    expect(() => one({ delay: exponential(1) })).toThrow(/the delay must have a bound/);
  }
});
