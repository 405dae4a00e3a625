// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  compare,
  constant,
  curve,
  type Experiment,
  experiments,
  floodSet,
  gossip,
  longestDelay,
  paxos,
  run,
  sample,
  silent,
  slowerThan,
  sweep,
  system,
  uniform,
} from '../../src/index.js';
import { parseDelay } from '../../src/model/network.js';
import { addForRelease } from '../support/release-tier.js';

describe('a number is a constant delay', () => {
  test('wherever a delay is taken', () => {
    const readDelay = (delay: number | string) =>
      system({ nodes: 1, role: silent, network: { delay } }).network.delay;
    expect([5, '5', 'constant:5', 'uniform:1:4'].map(readDelay)).toEqual([
      constant(5),
      constant(5),
      constant(5),
      uniform(1, 4),
    ]);
    expect([parseDelay(5), parseDelay(' 5 '), parseDelay(constant(5))]).toEqual(Array(3).fill(constant(5)));
    expect([longestDelay(5), slowerThan(5, 4), slowerThan(3 * 0.1, 0.3)]).toEqual([5, 1, 0]);
    for (const one of experiments) expect(one({ delay: 5 }).network.delay).toEqual(constant(5));
  });

  test('unless it is negative or not finite', () => {
    for (const delay of [-1, '-1', Infinity, Number.NaN])
      expect(() => paxos({ delay })).toThrow(/A constant delay must be/);
  });

  test('so Paxos can be plotted against it, and takes four delays', () => {
    const delay = [0.1, 1, 5, 20];
    const rows = compare(paxos, { delay }, { trials: 10 });
    expect(rows.map((row) => [row.delay, row.time.mean])).toEqual(delay.map((ms) => [ms, 4 * ms]));
    expect(JSON.stringify(curve(rows, { x: 'delay', y: 'time' }).layout)).toContain('Message delay (ms)');
    expect(sweep(paxos, { delay }, { trials: 10 }).points.map(({ parameters }) => parameters.delay)).toEqual(
      delay,
    );
  });
});

/** What these measure is the effect of the delay on fixed times. */
const ABOUT_DELAY = ['failure-detector', 'replicas', 'raft'];

/** Parameters with which the experiments succeed that usually fail even without faults. */
const SUCCEEDING: Record<string, object> = {
  duel: { leaders: 1 },
  gossip: { nodes: 5, exchange: 'pull', rounds: 20 },
  'signed-messages': { signatures: 'symbolic' },
};

const FAULTS = ['loss', 'crash', 'crashed', 'traitors', 'probability'];

test.each(
  experiments
    .filter(({ experiment }) => !ABOUT_DELAY.includes(experiment))
    .map((one): [string, Experiment] => [one.experiment, one]),
)('%s succeeds without faults at any bounded delay', (name, experiment) => {
  const delays = [0.1, 1, 100, 'uniform:1:4', ...addForRelease(0.5, 5, 20)];
  const rows = compare(experiment, { ...SUCCEEDING[name], delay: delays }, { trials: 20, workers: 1 });
  expect(rows.map(({ success }) => success.rate)).toEqual(delays.map(() => 1));

  const faults = FAULTS.filter((fault) => fault in experiment.parameters).map((fault) => [fault, 0]);
  const values = { ...Object.fromEntries(faults), ...SUCCEEDING[name] };
  const sampleAt = (delay?: number | string) =>
    Object.values(sample(experiment({ ...values, delay }), { trials: 20, workers: 1 }).outcomes).map(
      ({ rate }) => rate,
    );
  const usual = sampleAt();
  for (const delay of delays) expect(sampleAt(delay), `delay ${delay}`).toEqual(usual);
});

describe('a default timeout', () => {
  test('grows only if it is too short for a bounded delay', () => {
    const delays = [0.5, 1.5, 2, 5, 'uniform:1:4', 'exponential:5'];
    expect(delays.map((delay) => floodSet({ delay }).parameters.step)).toEqual([2, 2, 3, 6, 5, 2]);
    expect(gossip({ delay: 5, exchange: 'pull' }).parameters.every).toBe(11);
    expect(gossip({ delay: 5 }).parameters.every).toBe(3);
  });

  test('yields to a given one', () => {
    expect(run(floodSet({ delay: 5, step: 2, crashed: 0 })).outcomes.agreed).toBe(false);
  });

  test('also enters the closed form and the proven range', () => {
    expect(floodSet({ delay: 5 }).exact).toEqual({ agreed: 1 });
    expect(floodSet.unproven({ delay: 5 })).toBeUndefined();
  });
});
