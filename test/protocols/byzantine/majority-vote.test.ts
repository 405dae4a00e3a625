import cdf from '@stdlib/stats-base-dists-binomial-cdf';
import { describe, expect, test } from 'vitest';
import { everyRun } from '../../../src/engines/simulate/enumerate-runs.js';
import { majorityVote } from '../../../src/experiments/byzantine/majority-vote.js';

describe('a majority vote', () => {
  test('tolerates k crashes with 2k + 1 nodes, and succeeds with the closed-form probability with fewer nodes', () => {
    for (const [nodes, traitors] of [
      [3, 1],
      [5, 2],
      [7, 3],
      [2, 1],
      [4, 2],
      [5, 3],
      [6, 4],
    ] as const) {
      const vote = majorityVote({ nodes, traitors, strategy: 'silent' });
      const { runs, outcomes } = everyRun(vote);
      for (const outcome of ['agreement', 'validity', 'both'] as const) {
        expect(outcomes[outcome].count / runs).toBe(vote.exact[outcome]);
      }
      expect(vote.exact.both === 1).toBe(nodes > 2 * traitors);
    }
  });

  test('loses agreement exactly when k colluding traitors can tip the majority', () => {
    const chance = (nodes: number, traitors: number) => {
      const most = Math.floor(nodes / 2);
      const upTo = (ones: number) => (ones < 0 ? 0 : cdf(ones, nodes - traitors, 0.5));
      return 1 - (upTo(most) - upTo(most - traitors));
    };
    for (const [nodes, traitors] of [
      [3, 1],
      [4, 1],
      [7, 2],
      [8, 3],
    ] as const) {
      const { runs, outcomes } = everyRun(majorityVote({ nodes, traitors, strategy: 'collude' }));
      expect(outcomes.agreement.count / runs).toBeCloseTo(chance(nodes, traitors), 12);
    }
  });
});
