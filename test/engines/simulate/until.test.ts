// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { defeat } from '../../../src/adversaries/defeat.js';
import { explore } from '../../../src/engines/explore/explore.js';
import { sometimes } from '../../../src/engines/properties/properties.js';
import { everyRun } from '../../../src/engines/simulate/enumerate-runs.js';
import { measure } from '../../../src/engines/simulate/measure.js';
import { run } from '../../../src/engines/simulate/run.js';
import { sample } from '../../../src/engines/simulate/sample.js';
import { solve } from '../../../src/engines/solve/solve.js';
import { sweep } from '../../../src/engines/sweep/sweep.js';
import { paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { broadcast, cancelTimer, setTimer } from '../../../src/model/actions.js';
import { constant, exponential } from '../../../src/model/network.js';
import { role } from '../../../src/model/role.js';
import { type End, system } from '../../../src/model/system.js';
import { sampleInParallel, sweepInParallel } from '../../../src/parallel/sample-in-parallel.node.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { systems } from '../random-systems.js';
import { isLikely } from '../statistics.js';
import { referenceRun } from './reference-simulator.js';

/** Counts a heartbeat every 10 ms, forever. */
const heart = role<{ beats: number }, never>({
  start: () => [{ beats: 0 }, setTimer('beat', 10)],
  timer: { beat: ({ beats }) => [{ beats: beats + 1 }, setTimer('beat', 10)] },
});
const beating = system({
  nodes: 1,
  role: heart,
  outcomes: { thrice: ({ nodes }: End<{ beats: number }>) => nodes[0]?.state.beats === 3 },
});
const beatsBy = (until: number) =>
  run(beating, { until }).end.nodes.map(({ state }) => (state as { beats: number }).beats)[0];

describe('the `until` time limit', () => {
  test('includes events at exactly that time, and none later', () => {
    expect([0, 9.999, 10, 10.001, 29, 30, 39.9, 40].map(beatsBy)).toEqual([0, 0, 1, 1, 2, 3, 3, 4]);
  });

  test('marks an endless run as finished and records when it was stopped', () => {
    const one = run(beating, { until: 35 });
    expect(one).toMatchObject({ finished: true, stoppedAt: 35, outcomes: { thrice: true } });
    expect(one.events.map(({ time }) => time)).toEqual([0, 10, 20, 30]);
    expect(sample(beating, { trials: 5, until: 35 })).toMatchObject({
      thrice: { rate: 1 },
      until: 35,
      unfinished: 0,
    });
  });

  test('does not change a run that has ended by then', () => {
    const round = paxosRound({ nodes: 3, loss: 0.2 });
    for (let trial = 0; trial < 20; trial++) {
      const whole = run(round, { trial });
      const { time } = whole.events.at(-1) as { time: number };
      expect(run(round, { trial, until: time })).toEqual(whole);
    }
  });

  test('does not treat a cancelled timer as a pending event', () => {
    const calm = role<object, never>({
      start: () => [{}, setTimer('late', 100), cancelTimer('late')],
      timer: { late: (me) => me },
    });
    expect(run(system({ nodes: 1, role: calm }), { until: 5 })).not.toHaveProperty('stoppedAt');
  });

  test('does not count later events towards the event limit', () => {
    // The start and three beats.
    expect(run(beating, { until: 35, limits: { events: 4 } })).toMatchObject({
      finished: true,
      stoppedAt: 35,
    });
    const cut = run(beating, { until: 35, limits: { events: 3 } });
    expect(cut.finished).toBe(false);
    expect(cut).not.toHaveProperty('stoppedAt');
  });

  test('leaves undelivered messages in flight', () => {
    const shout = role<object, { type: 'Hey' }>({
      start: ({ id }) => (id === 0 ? [{}, broadcast({ type: 'Hey' })] : {}),
    });
    const one = system({ nodes: 2, role: shout, network: { delay: constant(4) } });
    expect(run(one, { until: 3 }).messages).toMatchObject([{ arrived: null, lost: false }]);
    expect(run(one, { until: 4 }).messages).toMatchObject([{ arrived: 4 }]);
  });
});

/** A timer with an exponentially distributed delay, by default of mean 20 ms. */
const waiting = (mean = 20) =>
  system({
    nodes: 1,
    role: role<{ rang: boolean }, never>({
      start: () => [{ rang: false }, setTimer('wake', exponential(mean))],
      timer: { wake: () => ({ rang: true }) },
    }),
    outcomes: { rang: ({ nodes }: End<{ rang: boolean }>) => nodes[0]?.state.rang === true },
  });

test.each([1, 10, 20, 60])(
  'an exponential timer with mean 20 ms fires by %d ms with the expected probability',
  (until) => {
    const { rang } = sample(waiting(), { trials: 20_000, until });
    expect(isLikely(rang.count, 20_000, 1 - Math.exp(-until / 20))).toBe(true);
  },
);

test('sample with `until` counts the same outcomes as the individual runs', () => {
  const counted = sample(waiting(), { trials: 200, seed: 3, until: 15 });
  const runs = Array.from({ length: 200 }, (_, trial) => run(waiting(), { seed: 3, trial, until: 15 }));
  expect(runs.filter(({ outcomes }) => outcomes.rang)).toHaveLength(counted.rang.count);
  expect(runs.filter(({ stoppedAt }) => stoppedAt === 15)).toHaveLength(200 - counted.rang.count);
});

test('measure receives runs that are stopped at `until`', () => {
  const { events, last } = measure(
    beating,
    { events: (one) => one.events.length, last: (one) => one.events.at(-1)?.time ?? null },
    { trials: 3, until: 25 },
  );
  expect([events.mean, last.mean]).toEqual([3, 20]);
});

test('the run of a random system stopped at `until` matches the reference simulator', () => {
  const meet = requireCases('a run that is stopped', 'a run that ends earlier');
  const where = fc.record({ seed: fc.integer(), until: fc.constantFrom(0, 0.5, 1, 2, 3.5, 8) });
  fc.assert(
    fc.property(systems(), where, (one, options) => {
      const found = run(one, { ...options, limits: { events: 150 } });
      const expected = referenceRun(one, { ...options, maxEvents: 150 });
      meet('a run that is stopped', found.stoppedAt === options.until);
      meet('a run that ends earlier', found.finished && found.stoppedAt !== options.until);
      expect(found.events).toEqual(expected.events);
      expect(found.messages).toEqual(expected.messages);
      expect([found.finished, found.stoppedAt]).toEqual([expected.finished, expected.stoppedAt]);
    }),
    { numRuns: chooseByTier({ ci: 75, release: 150 }) },
  );
});

describe('a sweep with `until`', () => {
  const grid = { nodes: 3, loss: [0, 0.5] };

  test('evaluates every point at that time, and omits closed forms that hold only for complete runs', () => {
    const early = sweep(paxosRound, grid, { trials: 50, until: 3 });
    expect(early.until).toBe(3);
    // The last message that a leader needs arrives after 4 ms.
    expect(early.points.map(({ sample, exact }) => [sample.success.count, exact])).toEqual([
      [0, {}],
      [0, {}],
    ]);
    expect([early.exactAt, early.systemAt]).toEqual([undefined, undefined]);
    expect(sweep(paxosRound, grid, { trials: 50 }).points[0]?.exact).toEqual({ success: 1 });
  });

  test('returns the same result with the parallel API, as does a sample', async () => {
    const options = { trials: 60, seed: 2, until: 4 };
    const { points, until } = await sweepInParallel('paxos-round', grid, { ...options, workers: 1 });
    expect({ points, until }).toEqual({ points: sweep(paxosRound, grid, options).points, until: 4 });
    expect(
      await sampleInParallel('paxos-round', { nodes: 3, loss: 0.2 }, { ...options, workers: 1 }),
    ).toEqual(sample(paxosRound({ nodes: 3, loss: 0.2 }), options));
  });
});

describe('a system with its own `until` time', () => {
  const short = system({ nodes: 1, role: heart, outcomes: beating.outcomes, until: 35 });

  test('is evaluated at that time unless the caller overrides it', () => {
    expect([run(short).stoppedAt, run(short, { until: 20 }).stoppedAt]).toEqual([35, 20]);
    expect(sample(short, { trials: 3 })).toMatchObject({ thrice: { rate: 1 }, until: 35, unfinished: 0 });
    expect(sample(short, { trials: 3, until: 20 })).toMatchObject({ thrice: { rate: 0 }, until: 20 });
    const times = measure(short, { events: ({ events }) => events.length }, { trials: 1 });
    expect(times.events.mean).toBe(4);
  });

  test('is rejected by solve, but accepted by explore, which ignores time', () => {
    expect(() => solve(short)).toThrow(
      'solve needs complete runs, but system is cut off at 35 ms by its until option. Use sample instead.',
    );
    const twice = sometimes<{ beats: number } | null>('twice', ({ nodes }) => nodes[0]?.state?.beats === 2);
    expect(explore(short, { properties: [twice] }).properties[0]?.verdict).toBe('found');
  });

  test('is stopped at that time by defeat and everyRun', () => {
    expect(defeat(short, 'thrice')).toMatchObject({ lost: [], run: { stoppedAt: 35 } });
    expect(everyRun(short)).toMatchObject({ runs: 1, outcomes: { thrice: { count: 1 } } });
  });

  test('is rejected if the time is negative', () => {
    expect(() => system({ nodes: 1, role: heart, until: -1 })).toThrow(/`until` of a system/);
  });
});

test.each([-1, Infinity, Number.NaN, '1000'])('run rejects %s as the `until` time', (until) => {
  expect(() => run(beating, { until: until as number })).toThrow(/^`until` must be a number of at least 0/);
});
