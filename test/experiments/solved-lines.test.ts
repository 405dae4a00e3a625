// @module-tag long
import { describe, expect, test } from 'vitest';
import { type Grid, gridPoints } from '../../src/engines/builders/grid.js';
import { solve } from '../../src/engines/solve/solve.js';
import { range, sweep } from '../../src/engines/sweep/sweep.js';
import type { Experiment } from '../../src/experiments/define-experiment.js';
import { experiments } from '../../src/experiments/registry.js';
import { lossCurve } from '../../src/figures/charts/loss-curve.js';
import { mutants } from '../../src/protocols/paxos/reference-paxos.js';

/* Compares two independent results: the closed form derived on paper, and the exact solution of the protocol. */

/** The sizes to compare for each experiment. */
const sizes: { readonly [experiment: string]: Grid } = {
  'two-generals': { messages: [1, 2, 3, 5, 8, 13, 40] },
  'two-generals-resend': { tries: [1, 2, 3, 5, 8, 25] },
  'paxos-round': { nodes: range(1, 11, 1) },
  paxos: { nodes: [1, 2, 3, 4, 5], rounds: [1, 2, 3] },
  'paxos-crash': { nodes: [3, 4, 5], down: [0, 1, 2], rounds: [1, 2] },
  'reference-paxos': { leaders: 1, acceptors: [1, 2, 3, 4], mutant: [...mutants] },
  candidates: {
    candidate: ['always-zero', 'own-bit', 'wait-for-all', 'majority-by-deadline', 'leader-decides'],
    nodes: [2, 3, 4],
    crashed: [0, 1, 2],
  },
  snapshot: { nodes: [2, 3], topology: ['ring', 'line'], initiators: [1, 2] },
  'failure-detector': { delay: ['constant:1', 'constant:3'], timeout: [0, 1, 2.5] },
};

/** Keeps only the largest numeric values, since figures give up on large state spaces, and all string values. */
const largest = (grid: Grid): Grid =>
  Object.fromEntries(
    Object.entries(grid).map(([name, values]) => {
      const all = [values].flat();
      return [name, all.every((value) => typeof value === 'number') ? Math.max(...all) : all];
    }),
  );

/** The unknowns that represent `loss`, for experiments in which it is not the network's loss rate. */
const lost: { readonly [experiment: string]: readonly string[] } = { snapshot: ['toss marker lost'] };

/** The probability parameter to solve for, or undefined if all randomness comes from the protocol. */
const rateOf = ({ parameters }: Experiment) => ['loss', 'crash'].find((name) => name in parameters);

const RATES = [...range(0, 1, 0.05), 0.001, 0.123456789, 0.999];

/** The other experiments are compared with their closed forms in their own tests. */
const lossy = experiments.filter(({ experiment }) => experiment in sizes);

describe.each(lossy.map((one): [string, Experiment] => [one.experiment, one]))(
  'the experiment %s',
  (name, build) => {
    const grid = sizes[name] as Grid;
    const rate = rateOf(build);

    test('gets probabilities from solve() that equal its closed-form formulas at every tested size and loss rate', () => {
      for (const size of gridPoints(grid)) {
        // Without loss, the snapshot's nodes toss no coin.
        const { outcomes, complete } = solve(build(name in lost ? { ...size, loss: 0.2 } : size), {
          unknowns: lost[name] ?? (rate === undefined ? [] : [rate]),
        });
        expect(complete).toBe(true);
        for (const value of RATES) {
          const closed = Object.entries(build(rate === undefined ? size : { ...size, [rate]: value }).exact);
          expect(closed.length).toBeGreaterThan(0);
          for (const [outcome, formula] of closed) {
            const solved = outcomes[outcome]?.at(value).value as number;
            const off = Math.abs(solved - (formula as number));
            // Subtractions such as 1 − 0.999… lose precision, so use an absolute tolerance below 1e-3.
            expect(off, `${outcome} at ${JSON.stringify(size)}, ${rate} ${value}`).toBeLessThanOrEqual(
              1e-12 * Math.max(1e-3, solved),
            );
          }
        }
      }
    });

    // Figures solve only for the network's loss rate, and otherwise draw the closed form.
    if (lost[name] === undefined && rate !== undefined) {
      test('is plotted by lossCurve() with exact lines computed by solve()', () => {
        const swept = sweep(build, { ...largest(grid), [rate]: [0, 0.5, 1] }, { trials: 10 });
        for (const outcome of swept.outcomes) {
          const { alt, rows } = lossCurve(swept, { outcomes: outcome });
          expect(alt).toContain('exact, solved from the protocol: ');
          expect(rows.every(({ exact }) => typeof exact === 'number')).toBe(true);
        }
      });
    }
  },
);
