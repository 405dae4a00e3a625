import { describe, expect, test } from 'vitest';
import { defeat } from '../../../src/adversaries/defeat.js';
import { explore } from '../../../src/engines/explore/explore.js';
import { everyRun } from '../../../src/engines/simulate/enumerate-runs.js';
import { createRunner, run } from '../../../src/engines/simulate/run.js';
import { sample } from '../../../src/engines/simulate/sample.js';
import { solve } from '../../../src/engines/solve/solve.js';
import { broadcast, cancelTimer, setTimer } from '../../../src/model/actions.js';
import { constant, type Delay, exponential, pareto, uniform } from '../../../src/model/network.js';
import { role } from '../../../src/model/role.js';
import { type End, system } from '../../../src/model/system.js';
import { isLikely, ksBound, ksDistance } from '../statistics.js';

/** A role whose only timer fires once, after the given delay. */
const waiting = (delay: number | Delay) =>
  role<{ rang: boolean }, never>({
    start: () => [{ rang: false }, setTimer('wake', delay)],
    timer: { wake: () => ({ rang: true }) },
  });
const alone = (delay: number | Delay) => system({ nodes: 1, role: waiting(delay) });
/** Returns the time at which the timer fires in each trial. */
const times = (delay: Delay, trials: number) => {
  const one = createRunner(alone(delay), 10);
  return Array.from({ length: trials }, (_, trial) => one({ trial }).events[1]?.time as number);
};

describe('a timer with a random delay', () => {
  test.each<[Delay, (t: number) => number]>([
    [uniform(150, 300), (t) => Math.min(1, Math.max(0, (t - 150) / 150))],
    [exponential(20), (t) => 1 - Math.exp(-t / 20)],
    [pareto({ least: 5, shape: 1.5 }), (t) => (t < 5 ? 0 : 1 - (5 / t) ** 1.5)],
  ])('fires at times that follow the distribution %j', (delay, cdf) => {
    expect(ksDistance(times(delay, 4_000), cdf)).toBeLessThan(ksBound(4_000));
  });

  test('draws the same delay as a message with the same distribution and seed', () => {
    // One node sets a timer; in the other system it sends a message: both are the first draw of their trials.
    const sending = role<object, { type: 'Hey' }>({
      start: ({ id }) => (id === 0 ? [{}, broadcast({ type: 'Hey' })] : {}),
    });
    for (const delay of [uniform(0, 7), exponential(3), pareto({ least: 2, shape: 1.2 })]) {
      const one = createRunner(system({ nodes: 2, role: sending, network: { delay } }), 10);
      const arrivals = Array.from({ length: 300 }, (_, trial) => one({ trial }).messages[0]?.arrived);
      expect(times(delay, 300)).toEqual(arrivals);
    }
  });

  test('uses the delays listed in the `timers` option first, and random delays afterwards', () => {
    const twice = role<{ rung: number }, never>({
      start: () => [{ rung: 0 }, setTimer('wake', uniform(1, 2))],
      timer: {
        wake: ({ rung }) => [{ rung: rung + 1 }, ...(rung === 0 ? [setTimer('wake', uniform(1, 2))] : [])],
      },
    });
    const two = system({ nodes: 1, role: twice });
    const getEventTimes = (timers?: readonly number[]) =>
      run(two, timers ? { timers } : {}).events.map(({ time }) => time);
    const [, first, second] = getEventTimes() as [number, number, number];
    expect(getEventTimes([7, 0])).toEqual([0, 7, 7]);
    const [, scripted, byChance] = getEventTimes([7]) as [number, number, number];
    expect([scripted, byChance - 7]).toEqual([7, expect.closeTo(second - first, 9)]);
  });

  test('behaves like a fixed delay and consumes no random number if the distribution is constant', () => {
    const shouting = (delay: number | Delay) =>
      role<object, { type: 'Hey' }>({
        start: () => [{}, setTimer('wake', delay), broadcast({ type: 'Hey' })],
        timer: { wake: (me) => me },
      });
    const network = { loss: 0.5, delay: exponential(2) };
    const [withDistribution, number] = [constant(5), 5].map((delay) =>
      system({ nodes: 4, role: shouting(delay), network }),
    );
    for (let trial = 0; trial < 20; trial++) {
      expect(run(withDistribution as never, { trial })).toEqual(run(number as never, { trial }));
    }
  });

  test('is replaced, with a new random delay, when it is set again', () => {
    const restless = role<{ rang: number }, never>({
      start: () => [
        { rang: 0 },
        setTimer('wake', uniform(1, 2)),
        setTimer('wake', uniform(10, 20)),
        setTimer('never', exponential(1)),
        cancelTimer('never'),
      ],
      timer: { wake: ({ rang }) => ({ rang: rang + 1 }), never: () => ({ rang: 99 }) },
    });
    for (let trial = 0; trial < 50; trial++) {
      const { events, end } = run(system({ nodes: 1, role: restless }), { trial });
      expect(end.nodes[0]?.state).toEqual({ rang: 1 });
      expect(events[1]?.time).toBeGreaterThanOrEqual(10);
    }
  });

  test('wins a race between two exponential timers in proportion to its rate', () => {
    const racing = role<object, { type: 'Won' }>({
      start: ({ id }) => [{ first: null }, setTimer('go', exponential(id === 0 ? 1 : 3))],
      on: { Won: (_, __, from) => [{ first: from }, cancelTimer('go')] },
      timer: { go: (_, { id }) => [{ first: id }, broadcast({ type: 'Won' })] },
    });
    const race = system({
      nodes: 2,
      role: racing,
      network: { delay: constant(0) },
      outcomes: { quick: ({ nodes }: End<{ first: number }>) => nodes[1]?.state.first === 0 },
    });
    const { quick } = sample(race, { trials: 20_000 });
    expect(isLikely(quick.count, 20_000, 3 / 4)).toBe(true);
  });
});

describe('random timers in engines that do not sample', () => {
  const two = (delay: number | Delay) =>
    system({ nodes: 2, role: waiting(delay), outcomes: { any: () => true } });

  test('explore treats a random timer like a fixed one', () => {
    const [random, constant] = [uniform(150, 300), 150].map((delay) => explore(two(delay)));
    expect([random?.states, random?.transitions]).toEqual([constant?.states, constant?.transitions]);
    // Each node has not started, waits, or is awake.
    expect(random?.states).toBe(9);
  });

  test.each([
    ['solve', () => solve(two(uniform(150, 300))), /^solve needs timers with constant delays/],
    [
      'everyRun',
      () => everyRun(two(uniform(150, 300))),
      /^everyRun supports no randomness other than tosses/,
    ],
    [
      'defeat',
      () => defeat(two(uniform(150, 300)), 'any'),
      /^defeat\(\) needs runs that depend only on message losses/,
    ],
  ])(
    '%s rejects a random timer, names its node and suggests a constant delay',
    (_, attempt, messageStart) => {
      expect(attempt).toThrow(messageStart);
      expect(attempt).toThrow(
        /node 0 sets its timer wake to uniform\(150, 300\)\. Use a constant delay, such as setTimer\('wake', 225\)/,
      );
    },
  );

  test('the error from solve shows the delay distribution as it is written in code', () => {
    expect(() => solve(two(pareto({ least: 3, shape: 1.5 })))).toThrow(
      /to pareto\(\{ least: 3, shape: 1\.5 \}\)\. .*setTimer\('wake', 3\)/,
    );
    expect(() => solve(two(exponential(4)))).toThrow(/to exponential\(4\)\. .*setTimer\('wake', 4\)/);
  });

  test('solve accepts a constant distribution', () => {
    expect(solve(two(constant(4))).outcomes.any.coefficients).toEqual(['1']);
  });
});
