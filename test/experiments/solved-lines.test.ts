import { describe, expect, test } from 'vitest';
import { type Grid, gridPoints, range, sweep } from '../../src/engines/simulate/sweep.js';
import { solve } from '../../src/engines/solve/solve.js';
import type { Experiment } from '../../src/experiments/define-experiment.js';
import { experiments } from '../../src/experiments/registry.js';
import { lossCurve } from '../../src/figures/charts/loss-curve/loss-curve.js';
import { mutants } from '../../src/protocols/paxos/reference-paxos.js';

/*
 * Two ways to the same number that have nothing in common: the closed form, derived on paper, and the protocol, solved.
 */

/** Of each experiment, the sizes that are compared. */
const sizes: { readonly [experiment: string]: Grid } = {
  'two-generals': { messages: [1, 2, 3, 5, 8, 13, 40] },
  'two-generals-resend': { tries: [1, 2, 3, 5, 8, 25] },
  'paxos-round': { nodes: range(1, 11, 1) },
  paxos: { nodes: [1, 2, 3, 4, 5], rounds: [1, 2, 3] },
  'paxos-crash': { nodes: [3, 4, 5], crashed: [0, 1, 2], rounds: [1, 2] },
  'reference-paxos': { leaders: 1, acceptors: [1, 2, 3, 4], mutant: [...mutants] },
  candidates: {
    candidate: ['always-zero', 'own-bit', 'wait-for-all', 'majority-by-deadline', 'leader-decides'],
    nodes: [2, 3, 4],
    crashed: [0, 1, 2],
  },
  snapshot: { nodes: [2, 3], topology: ['ring', 'line'], initiators: [1, 2] },
  commit: { participants: [2, 3, 4], protocol: ['two-phase', 'paxos'] },
  replicas: { nodes: 3, updates: [1, 2, 3], ordered: ['no', 'yes'] },
  'failure-detector': { delay: ['constant:1', 'constant:3'], timeout: [0, 1, 2.5] },
};

/** The largest of each size: a figure gives up where a protocol has too many states. Words name different protocols. */
const largest = (grid: Grid): Grid =>
  Object.fromEntries(
    Object.entries(grid).map(([name, values]) => {
      const all = [values].flat();
      return [name, all.every((value) => typeof value === 'number') ? Math.max(...all) : all];
    }),
  );

/** What the parameter `loss` is in the system; the loss rate of its network where nothing is said. */
const lost: { readonly [experiment: string]: readonly string[] } = { snapshot: ['toss marker lost'] };

/** The probability that they are solved for; none where all chance is the protocol's own. */
const rateOf = ({ parameters }: Experiment) => ['loss', 'crash'].find((name) => name in parameters);

const RATES = [...range(0, 1, 0.05), 0.001, 0.123456789, 0.999];

/** The others have no line along a loss rate: their own tests hold them against their closed forms. */
const lossy = experiments.filter(({ experiment, parameters }) => 'loss' in parameters && experiment in sizes);

describe.each(lossy.map((one): [string, Experiment] => [one.experiment, one]))('%s', (name, build) => {
  const grid = sizes[name] as Grid;
  const rate = rateOf(build);

  test('solved is its closed form, at every size and rate', () => {
    for (const size of gridPoints(grid)) {
      const { outcomes, complete } = solve(build(size), {
        unknowns: lost[name] ?? (rate === undefined ? [] : [rate]),
      });
      expect(complete).toBe(true);
      for (const value of RATES) {
        const closed = Object.entries(build(rate === undefined ? size : { ...size, [rate]: value }).exact);
        expect(closed.length).toBeGreaterThan(0);
        for (const [outcome, formula] of closed) {
          const solved = outcomes[outcome]?.at(value).value as number;
          const off = Math.abs(solved - (formula as number));
          // A difference of floats, such as 1 − 0.999…, has lost what is left of it: so below 1e-3 it is what is off that counts.
          expect(off, `${outcome} at ${JSON.stringify(size)}, ${rate} ${value}`).toBeLessThanOrEqual(
            1e-12 * Math.max(1e-3, solved),
          );
        }
      }
    }
  });

  // A figure solves along the network's rate only; else it draws the closed form.
  if (lost[name] === undefined && rate !== undefined) {
    test('the line of its figure is the solved one', () => {
      const swept = sweep(build, { ...largest(grid), [rate]: [0, 0.5, 1] }, { trials: 10 });
      for (const outcome of swept.outcomes) {
        const { caption, rows } = lossCurve(swept, { outcomes: outcome });
        expect(caption).toContain('Lines are exact, solved from the protocol. Bars');
        expect(rows.every(({ exact }) => typeof exact === 'number')).toBe(true);
      }
    });
  }
});
