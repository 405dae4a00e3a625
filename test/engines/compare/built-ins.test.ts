// @module-tag long
import { expect, test } from 'vitest';
import {
  benOr,
  compare,
  experiments,
  floodSet,
  lossCurve,
  paxos,
  raft,
  traitorProbability,
} from '../../../src/index.js';
import { captureWarnings } from './protocols.js';

test.each(experiments.map((one) => [one.experiment, one] as const))(
  '%s can succeed, and cannot under total loss',
  (name, experiment) => {
    captureWarnings();
    const grid = {
      loss: [0, 1],
      ...(name === 'duel' && { leaders: 1 }),
      ...(name === 'gossip' && { nodes: 5 }),
    };
    const [reliable, silent] = compare(experiment, grid, { trials: 10 });
    const isTextbook = /^(candidates|floodset|ben-or|majority-vote|phase-king|\w+-messages)$/.test(name);
    expect(lossCurve([reliable!, silent!]).caption.includes('Success means')).toBe(!isTextbook);
    expect(reliable!.success.rate).toBeGreaterThan(0);
    // Two-phase commit aborts, and half of the random orders equal the default.
    if (name !== 'commit')
      expect(silent!.success.rate).toBeLessThan(name === 'traitor-probability' ? 1 : 0.01);
    expect(silent!.success.count + silent!.unsafe.count + silent!.undecided.count).toBe(10);
  },
);

test('Ben-Or tolerates a minority of crashes, and each one leaves less room for loss', () => {
  const measure = (loss: number) =>
    compare(benOr, { nodes: 5, down: [0, 2, 3], loss }, { trials: 100 }).map(({ success }) => success.rate);
  expect(measure(0)).toEqual([1, 1, 0]);
  const [none, two] = measure(0.05);
  expect(none).toBeGreaterThan(two! + 0.3);
});

test('random traitors give no success without a loyal node, and a run that is cut off does no harm', () => {
  captureWarnings();
  const rows = compare(traitorProbability, { probability: [0, 1] }, { trials: 20 });
  expect(rows.map(({ success }) => success.rate)).toEqual([1, 0]);
  expect(compare(traitorProbability, {}, { trials: 20, until: 1 })[0]!.undecided.rate).toBe(1);
});

test('the option until cannot erase an axis', () => {
  expect(() => compare(raft, { within: [200, 1000] }, { until: 2000 })).toThrow(/varies the length of a run/);
});

test('Paxos with nodes that are down keeps a closed form, which agrees with the samples', () => {
  const rows = compare(
    paxos,
    { nodes: 41, rounds: 2, down: 9, loss: [0.15, 0.2] },
    { trials: 200, confidence: 0.999 },
  );
  for (const [i, { exact }] of lossCurve(rows).rows.entries()) {
    expect(exact).toBeGreaterThan(rows[i]!.success.low);
    expect(exact).toBeLessThan(rows[i]!.success.high);
  }
});

test('FloodSet in one round survives a node that is down, but neither its own crash nor the worst one', () => {
  captureWarnings();
  const measure = (protocol: Parameters<typeof compare>[0], fault: object) =>
    compare(protocol, { nodes: 4, rounds: 1, ...fault }, { trials: 50 })[0]!.success.rate;
  const own = measure(() => floodSet({ crashed: 1 }), {});
  expect(own).toBeGreaterThan(0);
  expect(own).toBeLessThan(1);
  expect([measure(floodSet, { down: 1 }), measure(floodSet, { crashed: 1 })]).toEqual([1, 0]);
});
