/** A protocol behaves the same whatever the unit of its times. The expected results are those with whole numbers. */
// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { AuditedSimulation } from '../../dist/engines/simulate/audited-simulation.js';
import { trialStreams } from '../../src/engines/random/random-streams.js';
import { findSystemMistake } from '../../src/engines/simulate/check-setup.js';
import {
  type AnyRole,
  compare,
  consistency,
  type End,
  fuzz,
  machine,
  messagesSent,
  run,
  type System,
  sample,
  solve,
  system,
  termination,
  uniform,
} from '../../src/index.js';
import { type Delay, getTypicalDelay } from '../../src/model/network.js';
import { normalizeStep, wrapHandlers } from '../../src/model/role.js';
import { addTime, roundTime } from '../../src/model/time.js';
import { chooseByTier, runsReleaseTier } from '../support/release-tier.js';
import { requireCases } from '../support/require-cases.js';
import { SEED } from '../support/seed.js';
import { systems } from './random-systems.js';

const UNITS = [0.1, 0.001, 0.07, 3 * 0.1, 1.1, 1 / 3, 1 / 7];

describe('adding times', () => {
  test('gives the number that the sum is written as', () => {
    expect([addTime(0.1, 0.2), addTime(0.7, 0.1), addTime(0.14, 1), addTime(0, 3 * 0.1)]).toEqual([
      0.3, 0.8, 1.14, 0.3,
    ]);
    expect([addTime(1 / 3, 2 / 3), addTime(0.2, 10.3 - 10.2), roundTime(3 * 0.7)]).toEqual([1, 0.3, 2.1]);
  });

  test('does not drift', () => {
    let time = 0;
    for (let i = 0; i < 1_000_000; i++) time = addTime(time, 0.1);
    expect(time).toBe(100_000);
  });

  test('keeps tiny, huge and irrational times', () => {
    for (const [time, delay] of [
      [0, 1e-20],
      [1, 1e-12],
      [Math.PI, 0.1],
      [1e15, 0.5],
      [0.1, Infinity],
    ] as const)
      expect(addTime(time, delay)).toBe(time + delay);
  });
});

/** Multiplies every time of a system, after replacing each random delay with a constant one. */
function scaleSystem(original: System, factor: number): System {
  const scale = (delay: number | Delay): number => getTypicalDelay(delay) * factor;
  const scaleHandler =
    (handler: (...given: never[]) => unknown) =>
    (...given: unknown[]) => {
      const [state, ...actions] = normalizeStep<unknown, never>(handler(...(given as never[])));
      return [
        state,
        ...actions.map((one) => (one.action === 'setTimer' ? { ...one, delay: scale(one.delay) } : one)),
      ];
    };
  const scaleRole = (role: AnyRole): AnyRole =>
    ({
      ...role,
      ...wrapHandlers(role, scaleHandler),
      start: scaleHandler(role.start),
      ...(role.recover && { recover: scaleHandler(role.recover) }),
    }) as AnyRole;
  const { nodes, roles, inputs, outcomes, network, faults } = original;
  return system({
    nodes,
    role: (id) => scaleRole(roles[id] as AnyRole),
    inputs,
    outcomes,
    network: {
      ...network,
      delay: scale(network.delay),
      lifetime: scale(network.lifetime),
      partitions: network.partitions.map((one) => ({
        ...one,
        from: scale(one.from),
        until: scale(one.until),
      })),
    },
    faults: {
      crash: faults.crash.map((crash) => ({
        ...crash,
        ...('at' in crash && { at: scale(crash.at) }),
        ...(crash.recoverAfter !== undefined && { recoverAfter: scale(crash.recoverAfter) }),
      })),
    },
  });
}

/** The generated times are multiples of a half, so this factor makes them whole. */
const WHOLE = 2;

test('generated protocols have the same runs and samples in every unit', () => {
  const meet = requireCases('a tie', 'stopped', 'a recovery', 'a partition');
  for (const [seed, generated] of fc
    .sample(systems(), { seed: SEED, numRuns: chooseByTier({ ci: 30, release: 150 }) })
    .entries()) {
    const observe = (unit: number) => {
      const scaled = scaleSystem(generated, WHOLE * unit);
      const options = { seed, until: 18 * unit, limits: { events: 150 } };
      const { events, end, stoppedAt } = run(scaled, options);
      const { outcomes, traffic } = sample(scaled, { ...options, trials: 5, workers: 1 });
      return {
        events: events.map(({ kind, node, time }) => ({ kind, node, time: Math.round(time / unit) })),
        nodes: end.nodes,
        isStopped: stoppedAt !== undefined,
        counts: Object.values(outcomes).map(({ count }) => count),
        traffic,
      };
    };
    const expected = observe(1);
    // In CI, the systems take turns with the units.
    const units = UNITS.filter((_, i) => runsReleaseTier || i % 3 === seed % 3);
    for (const unit of units) expect(observe(unit), `system ${seed}, unit ${unit}`).toEqual(expected);
    const { events, isStopped } = expected;
    meet(
      'a tie',
      events.some(
        (one, i) =>
          one.kind === 'timer' && events[i + 1]?.kind === 'message' && events[i + 1]?.time === one.time,
      ),
    );
    meet('stopped', isStopped);
    meet(
      'a recovery',
      events.some(({ kind }) => kind === 'recover'),
    );
    meet('a partition', generated.network.partitions.length > 0);
  }
});

const inTime = (end: End): boolean => end.nodes[0]?.decided === 'in time';

/** Node 0 decides whether a message has made `hops` hops before its timer fires. With `retries`, it starts again instead. */
function createRelay(hops: number, timeout: number, unit: number, { retries = false } = {}): System {
  const wait = timeout * unit;
  const role = machine<{ done: boolean }, { type: 'Hop'; count: number }>({
    state: () => ({ done: false }),
    start(_, node) {
      if (node.id !== 0) return;
      node.send(1, { type: 'Hop', count: 1 });
      node.setTimer('giveUp', wait);
    },
    on: {
      Hop(me, { count }, from, node) {
        if (count < hops) node.send(from, { type: 'Hop', count: count + 1 });
        else if (!me.done) {
          me.done = true;
          node.decide('in time');
        }
      },
    },
    timer: {
      giveUp(me, node) {
        if (me.done) return;
        if (retries) {
          node.send(1, { type: 'Hop', count: 1 });
          node.setTimer('giveUp', wait);
        } else {
          me.done = true;
          node.decide('late');
        }
      },
    },
  });
  return system({ nodes: 2, role, network: { delay: unit }, outcomes: { success: inTime } });
}

describe.each([1, ...UNITS])('with a delay of %d ms', (unit) => {
  test('a timer that was set first wins a tie with a message, and sample warns of it', () => {
    for (const hops of [2, 4, 6, 8, 10]) {
      const tied = createRelay(hops, hops, unit);
      expect(run(tied).outcomes.success).toBe(false);
      expect(solve(tied).outcomes.success?.at(0).value).toBe(0);
      expect(findSystemMistake(tied, {})).toMatch(/is due just when a message arrives/);
      expect(run(createRelay(hops, hops + 1, unit)).outcomes.success).toBe(true);
    }
  });

  test('machines that run in place break the tie in the same way', () => {
    const tied = createRelay(8, 8, unit);
    const audited = new AuditedSimulation(tied as never, {
      maxEvents: 100,
      until: Infinity,
      checksAll: false,
    });
    const decisions = Array.from({ length: 200 }, (_, trial) =>
      audited.run(trial, trialStreams(SEED), (simulation, stream) => {
        simulation.trial(stream);
        return simulation.locals()[0]?.decisions[0];
      }),
    );
    expect(new Set(decisions)).toEqual(new Set(['late']));
    expect(audited.mayRunInPlace).toBe(true);
  });

  test('solve finds the cycle of a protocol that retries', () => {
    const countMessages = (scale: number) => {
      const { expected, states } = solve(createRelay(4, 4, scale, { retries: true }), {
        counts: { messages: messagesSent },
      });
      return [expected.messages.at(0.25).value, states];
    };
    expect(countMessages(unit)).toEqual(countMessages(1));
  });

  /** Each node decides whether eight short timers end before a long one that it has set first. */
  const racing = system({
    nodes: 3,
    role: machine<{ beats: number }, never>({
      state: () => ({ beats: 0 }),
      start(_, node) {
        node.setTimer('deadline', 8 * unit);
        node.setTimer('beat', unit);
      },
      timer: {
        beat(me, node) {
          me.beats += 1;
          if (me.beats < 8) node.setTimer('beat', unit);
        },
        deadline: (me, node) => node.decide(node.id === 0 ? 7 : me.beats),
      },
    }),
    network: { delay: unit },
  });

  test('the timed adversary breaks ties between timers in the same way', () => {
    const properties = [consistency, termination];
    const found = fuzz(racing, { properties, timing: 'synchronous', limits: { steps: 2000 } });
    expect(found.properties.map(({ moves }) => moves)).toEqual([null, null]);
    const [row] = compare(racing, { traitors: 1 }, { properties, trials: 10, limits: { steps: 2000 } });
    expect(row?.success.rate).toBe(1);
  });
});

test('a run reports times without rounding error', () => {
  const { messages } = run(createRelay(4, 9, 0.1));
  expect(messages.map(({ arrived }) => arrived)).toEqual([0.1, 0.2, 0.3, 0.4]);
});

test('a time that includes a random delay is not rounded, even if it looks like a sum of constants', () => {
  const waiting = machine<Record<string, never>, never>({
    state: () => ({}),
    start: (_, node) => node.setTimer('first', uniform(0, 1)),
    timer: { first: (_, node) => node.setTimer('second', 0.2), second: () => {} },
  });
  const { events } = run(system({ nodes: 1, role: waiting }), { timers: [0.1] });
  expect(events.at(-1)?.time).toBe(0.1 + 0.2);
});
