// @module-tag long
import { describe, expect, test } from 'vitest';
import { sample } from '../../../src/engines/simulate/sample.js';
import { sweep } from '../../../src/engines/sweep/sweep.js';
import type { Estimate, System } from '../../../src/index.js';
import { lossCurve, paxosRound, twoGenerals } from '../../../src/index.js';
import { parseRecorded } from '../../../src/sweep-files/load-sweep.node.js';
import { csvMetadata, sweepCsv } from '../../../src/sweep-files/tabulate-sweep.js';

const paxos = paxosRound({ nodes: 3, loss: 0.2 });

describe('a sample with the precision option', () => {
  test.each<[string, System, string]>([
    ['paxos-round', paxosRound({ nodes: 3, loss: 0.1 }), 'success'],
    ['two-generals', twoGenerals({ messages: 3, loss: 0.4 }), 'alone'],
  ])(
    'has confidence intervals that contain the exact probability about 95 times in 100: %s',
    (_, system, outcome) => {
      const exact = system.exact[outcome] as number;
      const seeds = 400;
      let covered = 0;
      for (let seed = 1; seed <= seeds; seed++) {
        const { low, high, rate } = sample(system, { precision: 0.03, seed }).outcomes[outcome] as Estimate;
        expect(Math.max(high - rate, rate - low)).toBeLessThan(0.03 + 1e-12);
        if (low <= exact && exact <= high) covered++;
      }
      // Four standard deviations to either side.
      expect(Math.abs(covered / seeds - 0.95)).toBeLessThan(4 * Math.sqrt((0.95 * 0.05) / seeds));
    },
  );

  test('equals a sample with the same fixed number of trials', () => {
    const found = sample(paxos, { precision: 0.02, seed: 'half' });
    expect(found).toEqual(sample(paxos, { trials: found.trials, seed: 'half' }));
  });

  test('warns if the trial limit is too low to reach the precision', () => {
    const { trials, warning } = sample(paxos, { precision: 0.001, trials: 400 });
    expect(trials).toBe(400);
    expect(warning).toMatch(
      /^400 trials were too few for ± 0.001: the widest interval is ± 0.0\d+\. Allow more trials/,
    );
  });

  test.each([0, -1, 0.5, Number.NaN, '0.1'])('rejects the precision %s', (precision) => {
    expect(() => sample(paxos, { precision: precision as number })).toThrow(
      /^`precision` must be a number from/,
    );
  });
});

describe('a sweep with the precision option', () => {
  const grid = { nodes: 3, loss: [0, 0.2, 0.5, 1] };
  const swept = sweep<string>(paxosRound, grid, { precision: 0.02 });
  const trials = swept.points.map(({ sample }) => sample.trials);

  test('runs more trials at points with higher variance', () => {
    const [never, some, half, always] = trials as [number, number, number, number];
    expect(never).toBe(always);
    expect(some).toBeGreaterThan(5 * never);
    expect(half).toBeGreaterThan(2 * never);
    expect(swept.trials).toBe(Math.max(...trials));
  });

  test('states the range of trials per point in its caption, also for recorded data', () => {
    const range = `${Math.min(...trials)} to ${Math.max(...trials).toLocaleString('en-US')} trials`;
    const provenance = {
      experiment: 'paxos-round',
      parameters: grid,
      seed: 1,
      trials: swept.trials,
      precision: 0.02,
      version: '1.0.0',
      command: '',
    };
    const metadata = csvMetadata('paxos.csv', paxosRound, provenance, swept);
    const recorded = parseRecorded('paxos.csv', sweepCsv(swept), metadata);
    expect(recorded.points.map(({ sample }) => sample.success?.trials)).toEqual(trials);
    const { caption } = lossCurve(swept, { recorded });
    expect(caption).toContain(`${range} per point`);
    expect(caption).toContain(`White dots are from ${range} each`);
  });
});
