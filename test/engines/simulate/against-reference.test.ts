// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import { addCounts, countOutcomes } from '../../../src/engines/simulate/sample.js';
import type { System } from '../../../src/model/system.js';
import { chooseByTier } from '../../support/release-tier.js';
import { systems } from '../random-systems.js';
import { referenceRun } from './reference-simulator.js';

const runId = fc.record({
  seed: fc.oneof(fc.integer(), fc.string()),
  point: fc.nat(1000),
  trial: fc.oneof(fc.nat(1000), fc.maxSafeNat()),
});
const maxEvents = 150;

/** Counts the messages of a run as `sample` does. */
const countMessages = ({ messages }: ReturnType<typeof run>) => ({
  sent: messages.length,
  lost: messages.filter(({ lost }) => lost).length,
  delivered: messages.filter(({ arrived }) => arrived !== null).length,
});

const violated = ({ end }: ReturnType<typeof run>) =>
  end.nodes.some(({ decisions, byzantine }) => !byzantine && decisions.length > 1);

describe('the simulator on random protocols, networks and faults', () => {
  test('produces the same events, messages and final states as the reference simulator', () => {
    fc.assert(
      fc.property(systems(), runId, (system, runId) => {
        const actual = run(system, { ...runId, limits: { events: maxEvents } });
        const expected = referenceRun(system, { ...runId, maxEvents });
        expect(actual.events).toEqual(expected.events);
        expect(actual.messages).toEqual(expected.messages);
        expect(actual.finished).toBe(expected.finished);
        expect(
          actual.end.nodes.map(({ state, decisions, crashed }) => ({ state, decisions, crashed })),
        ).toEqual(expected.nodes.map(({ state, decisions, crashed }) => ({ state, decisions, crashed })));
        const { sent, lost, delivered } = expected;
        expect(countMessages(actual)).toEqual({ sent, lost, delivered });
      }),
      { numRuns: chooseByTier({ ci: 100, release: 250 }) },
    );
  });

  test('produces sample counts that equal the totals of individual runs with the same seed, point and trial numbers', () => {
    fc.assert(
      fc.property(systems(), runId, fc.integer({ min: 1, max: 12 }), (system, { seed, point }, trials) => {
        const counts = countOutcomes(system, { seed, point, trials, limits: { events: maxEvents } });
        const runs = Array.from({ length: trials }, (_, trial) =>
          run(system, { seed, point, trial, limits: { events: maxEvents } }),
        );
        const count = (holds: (one: (typeof runs)[number]) => boolean | undefined) =>
          runs.filter(holds).length;
        const sum = (part: 'sent' | 'lost' | 'delivered') =>
          runs.reduce((all, one) => all + countMessages(one)[part], 0);
        expect(counts).toEqual({
          trials,
          outcomes: {
            someDecide: count(({ outcomes }) => outcomes.someDecide),
            allUp: count(({ outcomes }) => outcomes.allUp),
            firstInTwo: count(({ outcomes }) => outcomes.firstInTwo),
          },
          measures: {},
          traffic: { sent: sum('sent'), lost: sum('lost'), delivered: sum('delivered') },
          violations: count(violated),
          unfinished: count(({ finished }) => !finished),
        });
      }),
      { numRuns: chooseByTier({ ci: 30, release: 60 }) },
    );
  });

  test('produces a byte-identical run for the same seed', () => {
    fc.assert(
      fc.property(systems(), runId, (system, runId) => {
        const once = JSON.stringify(run(system, { ...runId, limits: { events: maxEvents } }));
        expect(JSON.stringify(run(system, { ...runId, limits: { events: maxEvents } }))).toBe(once);
      }),
      { numRuns: chooseByTier({ ci: 30, release: 60 }) },
    );
  });

  test('produces partial counts that add up to the whole sample in either order', () => {
    fc.assert(
      fc.property(
        systems(),
        runId,
        fc.nat(20),
        fc.integer({ min: 1, max: 20 }),
        fc.integer({ min: 1, max: 20 }),
        (system, { seed, point }, from, first, second) => {
          const options = { seed, point, limits: { events: maxEvents } };
          const later = countOutcomes(system, { ...options, from: from + first, trials: second });
          const earlier = countOutcomes(system, { ...options, from, trials: first });
          const whole = countOutcomes(system, { ...options, from, trials: first + second });
          expect(addCounts(earlier, later)).toEqual(whole);
          expect(addCounts(later, earlier)).toEqual(whole);
        },
      ),
      { numRuns: chooseByTier({ ci: 25, release: 50 }) },
    );
  });

  test('produces the same counts when its step cache is cleared, even during a trial', () => {
    fc.assert(
      fc.property(systems(true), runId, (system, { seed, point }) => {
        const options = { seed, point, trials: 8, limits: { events: maxEvents } };
        expect(countOutcomes(system, { ...options, limits: { events: maxEvents, cells: 1024 } })).toEqual(
          countOutcomes(system, options),
        );
      }),
      { numRuns: chooseByTier({ ci: 20, release: 40 }) },
    );
  });
});

test('the random systems cover every event kind, message loss, cut-off runs, violations and traitors', () => {
  const seen = new Set<string>();
  for (const system of fc.sample(systems(), {
    numRuns: chooseByTier({ ci: 150, release: 300 }),
    seed: 1,
  }) as System[]) {
    const one = run(system, { limits: { events: maxEvents } });
    for (const event of one.events) {
      seen.add(event.kind);
      if (event.kind === 'message' && event.number === undefined) seen.add('message to oneself');
      if (event.kind === 'recover' && event.before === null)
        seen.add('recovery of a node that never started');
    }
    if (one.messages.some(({ lost }) => lost)) seen.add('loss');
    if (one.messages.some(({ arrived, receivedBy }) => arrived !== null && receivedBy === null))
      seen.add('deaf');
    if (one.messages.length > 40) seen.add('many messages');
    if (!one.finished) seen.add('cut off');
    if (violated(one)) seen.add('violation');
    if (one.byzantine.length > 0) seen.add('traitor');
  }
  expect([...seen].sort()).toEqual(
    [
      'start',
      'message',
      'timer',
      'toss',
      'crash',
      'recover',
      'message to oneself',
      'recovery of a node that never started',
      'loss',
      'deaf',
      'many messages',
      'cut off',
      'violation',
      'traitor',
    ].sort(),
  );
});
