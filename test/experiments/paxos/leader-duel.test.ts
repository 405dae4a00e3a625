// @module-tag long
import cdf from '@stdlib/stats-base-dists-binomial-cdf';
import { describe, expect, test } from 'vitest';
import { sample } from '../../../src/engines/simulate/sample.js';
import { solve } from '../../../src/engines/solve/solve.js';
import { duel } from '../../../src/experiments/paxos/leader-duel.js';
import { constant, uniform } from '../../../src/model/network.js';
import { type Backoff, backoffs } from '../../../src/protocols/paxos/paxos-node.js';

describe('two duelling Paxos leaders', () => {
  const sizes = backoffs.flatMap((backoff) =>
    [2, 3, 5].flatMap((nodes) =>
      [1, 2, 3].map((rounds): [Backoff, number, number] => [backoff, nodes, rounds]),
    ),
  );

  test.each(sizes)(
    'decide with the closed-form probability, given back-off "%s", %d nodes and %d rounds',
    (backoff, nodes, rounds) => {
      const two = duel({ leaders: 2, nodes, backoff, rounds });
      const { decided } = solve(two, { unknowns: [] }).outcomes;
      expect(decided.at(0).value).toBeCloseTo(two.exact.decided as number, 12);
    },
  );

  test.each([constant(0.5), constant(7)])(
    'decide with a probability that does not depend on the constant delay',
    (delay) => {
      const two = duel({ backoff: 'random', rounds: 2, delay });
      expect(solve(two, { unknowns: [] }).outcomes.decided.at(0).value).toBeCloseTo(1 - 1 / 4 ** 3, 12);
    },
  );

  test('need 7/3 rounds on average with random back-off', () => {
    const { rounds } = sample(duel({ backoff: 'random', rounds: 20 }), { trials: 20_000 }).measured;
    // The standard deviation is √(1/4) / (3/4) = 2/3. Allow five standard errors.
    expect(Math.abs((rounds?.mean as number) - 7 / 3)).toBeLessThan((5 * 2) / 3 / Math.sqrt(20_000));
  });

  test('use all their rounds without deciding if they do not back off', () => {
    const { decided, measured } = sample(duel({ backoff: 'none', rounds: 6 }), { trials: 10 });
    expect([decided.rate, measured.rounds?.mean]).toEqual([0, 12]);
  });
});

test('a single leader decides in one round', () => {
  for (const backoff of backoffs) {
    const { decided, measured } = sample(duel({ leaders: 1, backoff }), { trials: 10 });
    expect([decided.rate, measured.rounds?.mean]).toEqual([1, 1]);
  }
});

test('three or five competing leaders decide only with back-off, and three do so with the predicted probability', () => {
  // The first leader is preempted twice and the second once. The third succeeds if none of these back-offs is 0.
  const { count } = sample(duel({ leaders: 3, backoff: 'random', rounds: 1 }), { trials: 20_000 }).decided;
  expect(cdf(count, 20_000, (3 / 4) ** 3)).toBeGreaterThan(5e-7);
  expect(1 - cdf(count - 1, 20_000, (3 / 4) ** 3)).toBeGreaterThan(5e-7);
  for (const leaders of [3, 5]) {
    const outcome = (backoff: Backoff) =>
      sample(duel({ leaders, nodes: 5, backoff, rounds: 8 }), { trials: 200 }).decided.rate;
    expect(outcome('none')).toBe(0);
    expect(outcome('exponential')).toBeGreaterThan(0.9);
  }
});

test('with random delays, leaders decide less often without back-off than with it', () => {
  const rate = (backoff: Backoff) =>
    sample(duel({ backoff, rounds: 3, delay: uniform(0.5, 1.5) }), { trials: 2_000 }).decided.rate;
  expect(rate('none')).toBeLessThan(rate('random') - 0.2);
});
