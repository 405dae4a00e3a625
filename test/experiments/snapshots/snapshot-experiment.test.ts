// @module-tag long
import cdf from '@stdlib/stats-base-dists-binomial-cdf';
import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { always, sometimes } from '../../../src/engines/properties/properties.js';
import { type Run, run } from '../../../src/engines/simulate/run.js';
import { sample } from '../../../src/engines/simulate/sample.js';
import { snapshot } from '../../../src/experiments/snapshots/snapshot-experiment.js';
import { exponential, pareto, uniform } from '../../../src/model/network.js';
import type { Shape } from '../../../src/protocols/topology.js';

const LOSSES = [0, 0.01, 0.2, 0.5, 0.77, 1];

const isMarker = ({ message }: { message: unknown }) => (message as { type: string }).type === 'Marker';

/** The number of channels, derived independently of the library. */
const CHANNELS: { readonly [shape in Shape]: (n: number) => number } = {
  complete: (n) => n * (n - 1),
  ring: (n) => n,
  line: (n) => 2 * (n - 1),
  star: (n) => 2 * (n - 1),
};

describe('the closed-form probabilities of the snapshot outcomes', () => {
  /** Runs every pattern of marker losses once, and returns its loss counts and outcomes. */
  function listLossPatterns(one: ReturnType<typeof snapshot>, lose: readonly number[] = []) {
    const { messages, outcomes }: Run<'finished' | 'consistent' | 'conserved'> = run(one, { lose });
    const markers = messages.filter(isMarker);
    const after = markers.filter(({ number }) => number > (lose.at(-1) ?? 0));
    const found: { lost: number; kept: number; outcomes: typeof outcomes }[] = [
      { lost: lose.length, kept: markers.length - lose.length, outcomes },
      ...after.flatMap(({ number }) => listLossPatterns(one, [...lose, number])),
    ];
    return found;
  }

  test.each<[Shape, number, number]>([
    ['ring', 2, 1],
    ['ring', 4, 1],
    ['ring', 3, 2],
    ['line', 3, 1],
    ['star', 4, 1],
    ['complete', 3, 1],
  ])(
    'match a brute-force sum over all marker losses on a %s graph with %i nodes and %i initiators',
    (topology, nodes, initiators) => {
      const all = listLossPatterns(snapshot({ nodes, topology, initiators, loss: 0 }));
      for (const loss of LOSSES) {
        const { exact } = snapshot({ nodes, topology, initiators, loss });
        const sum = (wanted: (one: (typeof all)[number]) => boolean) =>
          all.filter(wanted).reduce((sum, { lost, kept }) => sum + loss ** lost * (1 - loss) ** kept, 0);
        expect(sum(() => true)).toBeCloseTo(1, 12);
        expect(exact.finished).toBeCloseTo(
          sum(({ outcomes }) => outcomes.finished),
          12,
        );
        expect(exact.consistent).toBeCloseTo(
          sum(({ outcomes }) => outcomes.consistent),
          12,
        );
        expect(exact.conserved).toBeCloseTo(
          sum(({ outcomes }) => outcomes.conserved),
          12,
        );
        expect(exact.finished).toBeCloseTo((1 - loss) ** (CHANNELS[topology](nodes) * initiators), 12);
      }
    },
  );
});

/** Checks exact binomial bounds, each with a false alarm rate of one in two million. */
function expectLikelyCount({ count, trials }: { count: number; trials: number }, rate: number) {
  expect(cdf(count, trials, rate), `${count} are too few`).toBeGreaterThan(5e-7);
  expect(count === 0 ? 1 : 1 - cdf(count - 1, trials, rate), `${count} are too many`).toBeGreaterThan(5e-7);
}

describe('sampled snapshots', () => {
  test.each<[Shape, number, number]>([
    ['complete', 3, 1],
    ['complete', 4, 1],
    ['ring', 6, 1],
    ['line', 5, 2],
    ['star', 5, 2],
  ])(
    'are correct and finish with the closed-form probability on a %s topology with %i nodes and %i initiators',
    (topology, nodes, initiators) => {
      for (const loss of [0, 0.02, 0.1, 0.4]) {
        const one = snapshot({ topology, nodes, initiators, loss });
        const found = sample(one, { trials: 4000, seed: `${topology} ${loss}` });
        expect(found.unfinished).toBe(0);
        expectLikelyCount(found.finished, one.exact.finished as number);
        expect([found.consistent.rate, found.conserved.rate]).toEqual([1, 1]);
      }
    },
  );

  test('are correct and finish with the closed-form probability for every delay distribution', () => {
    for (const delay of [uniform(0, 5), exponential(2), pareto({ least: 0.5, shape: 1.1 })]) {
      const one = snapshot({ nodes: 3, initiators: 2, loss: 0.05, delay });
      const found = sample(one, { trials: 1000, seed: delay.law });
      expectLikelyCount(found.finished, 0.95 ** 12);
      expect([found.consistent.rate, found.conserved.rate]).toEqual([1, 1]);
    }
  });

  const markers = (given: Parameters<typeof snapshot>[0], trials: number) => {
    const one = snapshot(given);
    const found = sample(one, { trials });
    return snapshot.means(one.parameters as never, found).markers;
  };

  test('each send exactly one marker per channel if no marker is lost', () => {
    for (const topology of ['complete', 'ring', 'line', 'star'] as const) {
      expect(markers({ topology, nodes: 4, initiators: 2, loss: 0 }, 3)).toBe(2 * CHANNELS[topology](4));
    }
  });

  test('send 1 + q + q² + … markers on average in a ring with delivery probability q', () => {
    const n = 6;
    const q = 0.7;
    const trials = 20_000;
    const expected = (1 - q ** n) / (1 - q);
    // A count between 1 and n has a standard deviation of at most (n − 1) / 2.
    const deviation = (n - 1) / 2 / Math.sqrt(trials);
    expect(
      Math.abs((markers({ topology: 'ring', nodes: n, loss: 1 - q }, trials) as number) - expected),
    ).toBeLessThan(5 * deviation);
  });
});

test('exhaustive search with marker loss shows that a snapshot can finish and is never incorrect', () => {
  const one = snapshot({ nodes: 3, topology: 'ring', loss: 0.5 });
  const { outcomes } = one;
  const ended = (name: keyof typeof outcomes) => (at: Parameters<typeof outcomes.finished>[0]) =>
    outcomes[name](at);
  const found = explore(one, {
    properties: [
      sometimes('finished', ended('finished')),
      always('consistent', ended('consistent')),
      always('conserved', ended('conserved')),
    ],
  });
  expect(found.complete).toBe(true);
  expect(found.properties.map(({ verdict }) => verdict)).toEqual(['found', 'holds', 'holds']);
});
