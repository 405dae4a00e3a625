// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { minimize } from '../../../src/engines/explore/minimize.js';
import { always, sometimes } from '../../../src/engines/properties/properties.js';
import { run } from '../../../src/engines/simulate/run.js';
import { countOutcomes } from '../../../src/engines/simulate/sample.js';
import { replay } from '../../../src/engines/state-space/replay.js';
import { broadcast, decide, flip, toss } from '../../../src/model/actions.js';
import type { Crash } from '../../../src/model/faults.js';
import { type AnyRole, role } from '../../../src/model/role.js';
import { type End, type System, system } from '../../../src/model/system.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { systems } from '../random-systems.js';
import { isLikely } from '../statistics.js';

const TRIALS = 20_000;

/** Counts the trials in which each outcome occurred. */
const countTrials = (one: System) => countOutcomes(one, { trials: TRIALS }).outcomes;

interface Shown {
  readonly shown: readonly number[];
}

/** Flips the coins in order, and stores the results. */
const flipping = (...chances: number[]) =>
  role<Shown, never>({
    start: () => [{ shown: [] }, ...chances.map((chance) => flip('coin', chance))],
    toss: { coin: ({ shown }, face) => ({ shown: [...shown, face] }) },
  });
const shown = (one: ReturnType<typeof run>) => one.end.nodes.map(({ state }) => (state as Shown).shown);
const showing = (...faces: number[]) => ({
  showing: ({ nodes }: End<Shown | null>) => String(nodes[0]?.state?.shown) === String(faces),
});

describe('a biased coin flip', () => {
  test.each([0, 0.01, 0.2, 0.5, 0.99, 1])('with probability %d returns 1 at that rate', (chance) => {
    const one = system({ nodes: 1, role: flipping(chance), outcomes: showing(1) });
    expect(isLikely(countTrials(one).showing as number, TRIALS, chance)).toBe(true);
  });

  test.each([
    [0, 0, 0.8 * 0.3],
    [0, 1, 0.8 * 0.7],
    [1, 0, 0.2 * 0.3],
    [1, 1, 0.2 * 0.7],
  ])('is independent of the previous flip (results %d and %d)', (first, second, rate) => {
    const one = system({ nodes: 1, role: flipping(0.2, 0.7), outcomes: showing(first, second) });
    expect(isLikely(countTrials(one).showing as number, TRIALS, rate)).toBe(true);
  });

  test('can use a different probability each time under the same name', () => {
    for (const chances of [
      [0, 1, 1, 0],
      [1, 0],
    ]) {
      expect(shown(run(system({ nodes: 2, role: flipping(...chances) })))).toEqual([chances, chances]);
    }
  });

  test('is distinct from a two-sided toss of the same name, even with probability 1', () => {
    const both: AnyRole = {
      start: () => [{ shown: [] }, toss('coin', 2), flip('coin', 1)],
      toss: { coin: ({ shown }, face) => ({ shown: [...shown, face] }) },
    };
    const second = { second: ({ nodes }: End<Shown>) => nodes[0]?.state.shown[1] === 1 };
    const first = { first: ({ nodes }: End<Shown>) => nodes[0]?.state.shown[0] === 1 };
    const one = countTrials(system({ nodes: 1, role: both, outcomes: { ...first, ...second } }));
    expect(one.second).toBe(TRIALS);
    expect(isLikely(one.first as number, TRIALS, 0.5)).toBe(true);
  });

  test('with probability 0 or 1 consumes no random number', () => {
    const shouting = (...chances: number[]): AnyRole => ({
      start: () => [{}, ...chances.map((chance) => flip('coin', chance)), broadcast({ type: 'Hey' })],
      toss: { coin: (me) => me },
    });
    const fates = (one: AnyRole, trial: number) =>
      run(system({ nodes: 4, role: one, network: { loss: 0.5 } }), { trial }).messages.map(
        ({ lost }) => lost,
      );
    for (let trial = 0; trial < 20; trial++) {
      expect(fates(shouting(0, 1, 1), trial)).toEqual(fates(shouting(), trial));
    }
  });

  test('makes explore visit exactly the results that have a nonzero probability', () => {
    const chances = [0, 0.1, 1, 0.9];
    const { properties, states } = explore(system({ nodes: 1, role: flipping(...chances) }), {
      properties: [
        [0, 0, 1, 0],
        [0, 0, 1, 1],
        [0, 1, 1, 0],
        [0, 1, 1, 1],
      ].map((faces) => sometimes<Shown>(`${faces}`, showing(...faces).showing)),
    });
    expect(properties.map(({ verdict }) => verdict)).toEqual(['found', 'found', 'found', 'found']);
    // The initial state, and the four results.
    expect(states).toBe(5);
  });

  test('is replayed with the given result, and rejects an impossible one', () => {
    const one = system({ nodes: 1, role: flipping(0.2, 1) });
    const start = (...faces: number[]) => replay(one, [{ move: 'start', node: 0, faces }]);
    expect(shown(start(1, 1))).toEqual([[1, 1]]);
    expect(() => start(1, 0)).toThrow(
      /cannot be made: `faces` must give the outcome of the toss 'coin', from 0 to 1 \(this toss always shows 1\)\.$/,
    );
    expect(() => start(1)).toThrow(/`faces` must give the outcome of the toss 'coin'/);
    expect(() => start(2, 1)).toThrow(/from 0 to 1\.$/);
  });

  test('keeps its result when the run is minimized', () => {
    const lying = role<{ lies: number }, never>({
      start: () => [{ lies: 0 }, flip('sure', 1), flip('lie', 0.1)],
      toss: { sure: (me) => me, lie: (me, face) => (face === 1 ? [me, decide('lie')] : me) },
    });
    const one = system({ nodes: 3, role: lying });
    const honest = always('nobody lies', ({ nodes }) => nodes.every(({ decided }) => decided === undefined));
    const trial = Array.from({ length: 1000 }, (_, i) => i).find(
      (i) => run(one, { trial: i }).end.nodes[2]?.decided === 'lie',
    );
    const { moves } = minimize(one, run(one, { trial: trial as number }), honest);
    expect(moves).toHaveLength(1);
    expect(moves[0]).toMatchObject({ move: 'start', faces: [1, 1] });
  });
});

/** A node that does nothing but record whether it has recovered. */
const idle = role<{ recovered: boolean }, never>({
  start: () => ({ recovered: false }),
  recover: () => ({ recovered: true }),
});
const down = (...nodes: number[]) => ({
  down: (end: End) => end.nodes.every(({ crashed }, node) => crashed === nodes.includes(node)),
});

describe('a random crash', () => {
  test.each([0, 0.01, 0.3, 1])('with probability %d occurs at that rate', (chance) => {
    for (const when of [{ at: 0 }, { at: 3 }, { afterEvents: 0 }, { afterEvents: 1 }]) {
      const one = system({
        nodes: 1,
        role: idle,
        faults: { crash: [{ node: 0, ...when, chance }] },
        outcomes: down(0),
      });
      expect(isLikely(countTrials(one).down as number, TRIALS, chance)).toBe(true);
    }
  });

  test.each([
    [[], 0.7 * 0.4],
    [[0], 0.3 * 0.4],
    [[1], 0.7 * 0.6],
    [[0, 1], 0.3 * 0.6],
  ])('is independent of other crashes (crashed nodes: %j)', (nodes, rate) => {
    const crash = [
      { node: 0, at: 1, chance: 0.3 },
      { node: 1, at: 1, chance: 0.6 },
    ];
    const one = system({ nodes: 2, role: idle, faults: { crash }, outcomes: down(...nodes) });
    expect(isLikely(countTrials(one).down as number, TRIALS, rate)).toBe(true);
  });

  test('that is not triggered in one trial does not carry over to the next trial', () => {
    const crash = [{ node: 0, afterEvents: 2, chance: 0.5 }];
    const one = system({ nodes: 1, role: idle, faults: { crash }, outcomes: down(0) });
    // Its start is the only event.
    expect(countTrials(one).down).toBe(0);
  });

  test('is followed by a recovery only if it occurred', () => {
    const one = system({
      nodes: 1,
      role: idle,
      faults: { crash: [{ node: 0, at: 1, recoverAfter: 1, chance: 0.3 }] },
      outcomes: {
        recovered: ({ nodes }: End<{ recovered: boolean }>) => nodes[0]?.state.recovered === true,
        ...down(),
      },
    });
    const { recovered, down: none } = countTrials(one);
    expect(none).toBe(TRIALS);
    expect(isLikely(recovered as number, TRIALS, 0.3)).toBe(true);
  });

  const withCrash = (one: System, crash: readonly Crash[]): System => ({
    ...one,
    faults: { ...one.faults, crash },
  });
  const where = fc.record({ seed: fc.integer(), trial: fc.nat(1000) });
  const text = (one: System, options: object) =>
    JSON.stringify(run(one, { ...options, limits: { events: 150 } }));

  test('with probability 1 equals an unconditional crash, and with probability 0 equals no crash', () => {
    const meet = requireCases('a crash that matters');
    fc.assert(
      fc.property(systems(), where, (one, options) => {
        const { crash } = one.faults;
        const sure = crash.map(({ chance: _, ...rest }) => rest);
        const always = sure.map((rest) => ({ ...rest, chance: 1 }));
        expect(text(withCrash(one, always), options)).toBe(text(withCrash(one, sure), options));
        meet(
          'a crash that matters',
          text(withCrash(one, sure), options) !== text(withCrash(one, []), options),
        );
        const never = sure.map((rest) => ({ ...rest, chance: 0 }));
        expect(text(withCrash(one, never), options)).toBe(text(withCrash(one, []), options));
      }),
      { numRuns: chooseByTier({ ci: 50, release: 100 }) },
    );
  });

  test('yields the same events as either an unconditional crash or no crash', () => {
    const beating: AnyRole = {
      start: () => [{ heard: 0 }, broadcast({ type: 'Beat' })],
      on: {
        Beat: ({ heard }: { heard: number }, beat) => [
          { heard: heard + 1 },
          ...(heard < 3 ? [broadcast(beat)] : []),
        ],
      },
    };
    const crash: Crash[] = [{ node: 0, at: 1.5, chance: 0.5 }];
    const one = system({ nodes: 3, role: beating, faults: { crash } });
    const [with_, without] = [withCrash(one, [{ node: 0, at: 1.5 }]), withCrash(one, [])].map(
      (other) => run(other).events,
    );
    const seen = { crashed: 0, not: 0 };
    for (let trial = 0; trial < 40; trial++) {
      const { events } = run(one, { trial });
      const crashed = events.some(({ kind }) => kind === 'crash');
      expect(events).toEqual(crashed ? with_ : without);
      seen[crashed ? 'crashed' : 'not']++;
    }
    expect(Math.min(seen.crashed, seen.not)).toBeGreaterThan(5);
  });

  test('that occurred is kept when the run is minimized', () => {
    const one = system({
      nodes: 2,
      role: idle,
      faults: { crash: [{ node: 1, at: 1, chance: 0.5 }] },
    });
    const up = always('all are up', ({ nodes }) => nodes.every(({ crashed }) => !crashed));
    const trials = Array.from({ length: 30 }, (_, trial) => run(one, { trial }));
    const crashed = trials.find(({ end }) => end.nodes[1]?.crashed);
    expect(minimize(one, crashed as never, up).moves).toEqual([{ move: 'crash', node: 1 }]);
    const safe = trials.find(({ end }) => !end.nodes[1]?.crashed);
    expect(() => minimize(one, safe as never, up)).toThrow(/does not fail in this run/);
  });
});
