import cdf from '@stdlib/stats-base-dists-binomial-cdf';
import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { consistency, termination } from '../../../src/engines/properties/properties.js';
import { run } from '../../../src/engines/simulate/run.js';
import { sample } from '../../../src/engines/simulate/sample.js';
import { solve } from '../../../src/engines/solve/solve.js';
import { range, sweep } from '../../../src/engines/sweep/sweep.js';
import { commit, lockTimes } from '../../../src/experiments/commit/atomic-commit.js';
import { lossCurve } from '../../../src/figures/charts/loss-curve.js';
import { constant, exponential, pareto, uniform } from '../../../src/model/network.js';

const protocols = ['two-phase', 'paxos'] as const;

describe.each(protocols)('atomic commit with the %s protocol', (protocol) => {
  test('commits if nothing crashes; a coordinator crash blocks two-phase commit but not Paxos', () => {
    for (const participants of range(2, 8, 1)) {
      const without = run(commit({ participants, protocol, crash: 0 }));
      expect(without.outcomes).toEqual({ atomic: true, blocked: false, committed: true });
      expect(without.end.nodes.every(({ decided }) => decided === 'commit')).toBe(true);
      const { end, outcomes } = run(commit({ participants, protocol, crash: 1 }));
      expect(end.nodes.map(({ crashed }) => crashed)).toEqual([true, ...Array(participants).fill(false)]);
      expect(outcomes).toEqual({ atomic: true, blocked: protocol === 'two-phase', committed: false });
    }
  });

  test('has sampled rates that match the closed form for every delay distribution', () => {
    const trials = 4000;
    for (const delay of [constant(1), uniform(0, 5), exponential(3), pareto({ least: 1, shape: 1.1 })]) {
      const one = commit({ protocol, crash: 0.3, delay });
      const { atomic, blocked, unfinished } = sample(one, { trials, seed: delay.law });
      expect({ atomic: atomic.rate, unfinished }).toEqual({ atomic: 1, unfinished: 0 });
      const rate = one.exact.blocked as number;
      // Each bound has a false alarm rate of one in two million.
      expect(cdf(blocked.count, trials, rate)).toBeGreaterThan(5e-7);
      expect(blocked.count === 0 ? 1 : 1 - cdf(blocked.count - 1, trials, rate)).toBeGreaterThan(5e-7);
    }
  });
});

test('the exact blocking probability is the crash probability for two-phase commit, and 0 for Paxos', () => {
  const [locked, free] = protocols.map(
    (protocol) => solve(commit({ protocol }), { unknowns: ['crash'] }).outcomes.blocked,
  );
  expect(locked?.coefficients).toEqual(['0', '1']);
  expect(free?.coefficients).toEqual(['0']);
});

test('two-phase commit stays atomic under any single crash, but may not terminate', () => {
  const options = { properties: [consistency, termination], faults: { crash: 1 } };
  const { properties } = explore(commit(), options);
  expect(properties.map(({ verdict }) => verdict)).toEqual(['holds', 'violated']);
  const alike = explore(commit(), { ...options, properties: [consistency], reduce: { symmetry: true } });
  expect(alike.properties[0]?.verdict).toBe('holds');
  expect(alike.complete).toBe(true);
});

test('lossCurve() plots a sweep of the commit experiment against the crash probability', () => {
  const swept = sweep(commit, { crash: [0, 0.5, 1], protocol: ['two-phase', 'paxos'] }, { trials: 50 });
  const { alt } = lossCurve(swept, { outcomes: 'blocked' });
  expect(alt).toMatch(/blocked, 0 to 100%, against crash probability, 0 to 100%\./);
});

describe('with 1 ms message delays, participants hold their locks', () => {
  const times = (protocol: (typeof protocols)[number], crash: number, recoverAfter?: number) => {
    const one = commit({ protocol, crash, participants: 3 });
    const [stops] = one.faults.crash as [(typeof one.faults.crash)[number]];
    const back = recoverAfter === undefined ? stops : { ...stops, recoverAfter };
    return lockTimes(run({ ...one, faults: { ...one.faults, crash: [back] } }));
  };

  test('for 2 ms with two-phase commit and 6 ms with Paxos if nothing crashes', () => {
    expect(times('two-phase', 0)).toEqual([2, 2, 2]);
    expect(times('paxos', 0)).toEqual([6, 6, 6]);
  });

  test('until the crashed coordinator recovers, or forever if it does not, under two-phase commit', () => {
    expect(times('two-phase', 1)).toEqual([Infinity, Infinity, Infinity]);
    expect(times('two-phase', 1, 50)).toEqual([52, 52, 52]);
  });

  test('for one timeout plus one Paxos round if the coordinator crashes under commit by Paxos', () => {
    // The leader of the highest round learns the result one message delay before the others.
    expect(times('paxos', 1)).toEqual([12, 12, 11]);
    expect(times('paxos', 1, 50)).toEqual([12, 12, 11]);
  });

  test('only if they have voted yes', () => {
    expect(lockTimes(run(commit({ crash: 0 }), { lose: [1, 2, 3] }))).toEqual([]);
  });
});
