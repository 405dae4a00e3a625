import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import cdf from '@stdlib/stats-base-dists-binomial-cdf';
import { describe, expect, it } from 'vitest';
import { gridPoints } from '../../src/engines/builders/grid.js';
import { sample } from '../../src/engines/simulate/sample.js';
import type { Sweep } from '../../src/engines/sweep/sweep.js';
import { experimentNamed } from '../../src/experiments/registry.js';
import type { Estimate } from '../../src/stats/confidence-interval.js';
import { parseRecorded, recorded, recordedNames } from '../../src/sweep-files/load-sweep.node.js';
import { csvMetadata, sweepCsv } from '../../src/sweep-files/tabulate-sweep.js';
import { root } from '../cli/run-cli.js';

const data = (file: string): string => readFileSync(join(root, 'data', file), 'utf8');

type Values = { readonly [name: string]: number };

/** The probability of at least `least` successes in n, added up term by term. */
function atLeast(least: number, n: number, p: number): number {
  let sum = 0;
  let ways = 1;
  for (let k = 0; k <= n; k++) {
    if (k >= least) sum += ways * p ** k * (1 - p) ** (n - k);
    ways = (ways * (n - k)) / (k + 1);
  }
  return sum;
}

const round = ({ nodes = 0, loss = 0 }: Values): number =>
  atLeast(Math.floor(nodes / 2), nodes - 1, (1 - loss) ** 2) ** 2;

/** The closed forms, implemented independently of src/. */
const closedForms: {
  readonly [experiment: string]: (values: Values) => { readonly [outcome: string]: number };
} = {
  'two-generals': ({ messages: m = 0, loss = 0 }) => {
    const q = 1 - loss;
    return { both: q ** m, alone: loss * q ** (m - 1), neither: 1 - q ** (m - 1) };
  },
  'two-generals-resend': ({ tries: r = 0, loss = 0 }) => {
    const q = 1 - loss;
    return { both: 1 - (1 - q * q) ** r, alone: (1 - q * q) ** r - loss ** r, neither: loss ** r };
  },
  'paxos-round': (values) => ({ success: round(values) }),
  paxos: (values) => ({ success: 1 - (1 - round(values)) ** (values.rounds ?? 0) }),
};

/** The two-sided tail probability of a count, given the true probability `p`. */
function tail(count: number, trials: number, p: number): number {
  if (p <= 0 || p >= 1) return count === trials * p ? 1 : 0;
  const upTo = cdf(count, trials, p);
  // Sum the other tail, to avoid cancellation in 1 − (almost 1).
  const from = cdf(trials - count, trials, 1 - p);
  return Math.min(1, 2 * Math.min(upTo, from));
}

const names = recordedNames();
const estimates = names.flatMap((name) =>
  recorded(name).points.flatMap((point) => Object.keys(point.sample)),
);

it('the recorded sweeps cover the two-generals and Paxos experiments', () => {
  expect(names).toEqual(['paxos', 'paxos-round', 'two-generals', 'two-generals-resend']);
});

describe.each(names)('data/%s.csv', (name) => {
  const sweep = recorded(name);
  const { provenance } = sweep;
  const experiment = experimentNamed(sweep.name);

  it('records its provenance and the command that reproduces it', () => {
    expect(provenance).toMatchObject({ experiment: name, trials: 1_000_000, seed: 1 });
    expect(provenance.version).toMatch(/^\d+\.\d+\.\d+$/);
    // The command sets only parameters, trials, seed and file, so it is reproducible.
    expect(data(`${name}.csv-metadata.json`)).toBe(csvMetadata(`${name}.csv`, experiment, provenance));
    const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
      scripts: { [name: string]: string };
    };
    expect(scripts[`data:${name}`]).toBe(
      provenance.command.replace('npx --no-install quorumlab', 'node scripts/quorumlab.mjs'),
    );
    expect(scripts.data).toContain(`npm run data:${name}`);
    expect(provenance.command).toContain(`--out data/${basename(name)}.csv`);
    expect(data('README.md')).toContain(provenance.command);
  });

  it('contains every point of its parameter grid, with loss rates from 0 to 1', () => {
    expect(sweep.points.map((point) => point.parameters)).toEqual(gridPoints(provenance.parameters));
    const losses = new Set(sweep.points.map((point) => point.parameters.loss));
    expect(losses).toEqual(new Set(Array.from({ length: 21 }, (_, i) => i / 20)));
  });

  it('has rates that match the closed-form probabilities within sampling error', () => {
    const closedForm = closedForms[name] as (values: Values) => { [outcome: string]: number };
    for (const { parameters, sample: counted, exact } of sweep.points) {
      const expected = closedForm(parameters as Values);
      expect(Object.keys(counted)).toEqual(Object.keys(expected));
      for (const [outcome, { count, trials, rate }] of Object.entries(counted)) {
        const p = Math.min(1, Math.max(0, expected[outcome] as number));
        expect(exact[outcome]).toBeCloseTo(p, 10);
        expect(rate).toBe(count / trials);
        // A false alarm rate of one in a million over all points.
        const likely = tail(count, trials, p);
        expect(likely, `${JSON.stringify(parameters)} ${outcome}`).toBeGreaterThan(1e-6 / estimates.length);
      }
    }
  });

  // A different point in each file, avoiding the deterministic ones at a loss of 0 or 1.
  const places = [7, sweep.points.length - 5, sweep.points.length / 2 + 3].map(Math.floor);
  it.each([places[names.indexOf(name) % places.length] as number])(
    'has rows for grid point %i that sampling again reproduces byte for byte',
    (index) => {
      const { parameters } = sweep.points[index] as (typeof sweep.points)[number];
      expect([0, 1]).not.toContain(parameters.loss);
      const system = experiment(parameters as Values);
      const point = { parameters, exact: system.exact };
      const { trials, seed } = provenance;
      const again: Sweep = {
        name,
        varied: sweep.varied,
        outcomes: sweep.outcomes,
        points: [{ ...point, sample: sample(system, { trials, seed, point: index }) }],
        trials,
        seed,
      };
      const lines = data(`${name}.csv`).split('\n');
      const first = 1 + index * sweep.outcomes.length;
      const kept = [lines[0], ...lines.slice(first, first + sweep.outcomes.length), ''].join('\n');
      expect(sweepCsv(again)).toBe(kept);
    },
  );
});

describe('recorded()', () => {
  it('rejects an unknown name and lists the available sweeps', () => {
    expect(() => recorded('zab')).toThrow(/no recorded sweep 'zab'\. The built-in ones are .*two-generals/);
    expect(() => recorded('../package')).toThrow(/no recorded sweep/);
  });

  it('reports the location of an error in a corrupt file', () => {
    const metadata = data('paxos.csv-metadata.json');
    const csv = data('paxos.csv');
    expect(() => parseRecorded('a.csv', csv.replace('count', 'counts'), metadata)).toThrow(
      /^a\.csv must have the columns nodes, rounds, loss, outcome, count, .* but has .*counts/,
    );
    const lines = csv.split('\n');
    lines[4] = (lines[4] as string).replace(/success,\d+/, 'success,some');
    expect(() => parseRecorded('a.csv', lines.join('\n'), metadata)).toThrow(
      "a.csv, line 5: count must be a number, but is 'some'.",
    );
  });

  it('returns estimates with the same fields as sample()', () => {
    const [point] = recorded('two-generals').points;
    const expected: Estimate = { ...(point?.sample.both as Estimate) };
    expect(Object.keys(expected).sort()).toEqual(['confidence', 'count', 'high', 'low', 'rate', 'trials']);
  });
});

it('every CSV file listed in data/README.md exists', () => {
  for (const [, file] of data('README.md').matchAll(/\| `([^`]+\.csv)`/g)) {
    expect(existsSync(join(root, 'data', file as string))).toBe(true);
  }
});
