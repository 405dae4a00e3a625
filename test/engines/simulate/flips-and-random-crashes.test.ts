import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { minimize } from '../../../src/engines/explore/minimize.js';
import { run } from '../../../src/engines/simulate/run.js';
import { countOutcomes } from '../../../src/engines/simulate/sample.js';
import { always, sometimes } from '../../../src/engines/state-space/properties.js';
import { replay } from '../../../src/engines/state-space/replay.js';
import { broadcast, decide, flip, toss } from '../../../src/model/actions.js';
import type { Crash } from '../../../src/model/faults.js';
import { type AnyRole, role } from '../../../src/model/role.js';
import { type End, type System, system } from '../../../src/model/system.js';
import { systems } from '../random-systems.js';
import { isLikely } from '../statistics.js';

const TRIALS = 20_000;

/** How often each outcome came about. */
const counted = (one: System) => countOutcomes(one, { trials: TRIALS }).outcomes;

interface Shown {
  readonly shown: readonly number[];
}

/** Flips one after the other, and keeps what they show. */
const flipping = (...chances: number[]) =>
  role<Shown, never>({
    start: () => [{ shown: [] }, ...chances.map((chance) => flip('coin', chance))],
    toss: { coin: ({ shown }, face) => ({ shown: [...shown, face] }) },
  });
const shown = (one: ReturnType<typeof run>) => one.end.nodes.map(({ state }) => (state as Shown).shown);
const showing = (...faces: number[]) => ({
  showing: ({ nodes }: End<Shown | null>) => String(nodes[0]?.state?.shown) === String(faces),
});

describe('a flip', () => {
  test.each([0, 0.01, 0.2, 0.5, 0.99, 1])('with the chance %d shows 1 so often', (chance) => {
    const one = system({ nodes: 1, role: flipping(chance), outcomes: showing(1) });
    expect(isLikely(counted(one).showing as number, TRIALS, chance)).toBe(true);
  });

  test.each([
    [0, 0, 0.8 * 0.3],
    [0, 1, 0.8 * 0.7],
    [1, 0, 0.2 * 0.3],
    [1, 1, 0.2 * 0.7],
  ])('knows nothing of another: %d and then %d', (first, second, rate) => {
    const one = system({ nodes: 1, role: flipping(0.2, 0.7), outcomes: showing(first, second) });
    expect(isLikely(counted(one).showing as number, TRIALS, rate)).toBe(true);
  });

  test('of a name may have another chance each time', () => {
    for (const chances of [
      [0, 1, 1, 0],
      [1, 0],
    ]) {
      expect(shown(run(system({ nodes: 2, role: flipping(...chances) })))).toEqual([chances, chances]);
    }
  });

  test('of a name is no toss of two sides of that name, even with the chance 1', () => {
    const both: AnyRole = {
      start: () => [{ shown: [] }, toss('coin', 2), flip('coin', 1)],
      toss: { coin: ({ shown }, face) => ({ shown: [...shown, face] }) },
    };
    const second = { second: ({ nodes }: End<Shown>) => nodes[0]?.state.shown[1] === 1 };
    const first = { first: ({ nodes }: End<Shown>) => nodes[0]?.state.shown[0] === 1 };
    const one = counted(system({ nodes: 1, role: both, outcomes: { ...first, ...second } }));
    expect(one.second).toBe(TRIALS);
    expect(isLikely(one.first as number, TRIALS, 0.5)).toBe(true);
  });

  test('that can show one side only draws nothing: all else is as without it', () => {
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

  test('is explored with every side that it may show, and no other', () => {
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
    // Before it starts, and the four.
    expect(states).toBe(5);
  });

  test('is replayed with the side that is told, if it may show it', () => {
    const one = system({ nodes: 1, role: flipping(0.2, 1) });
    const start = (...faces: number[]) => replay(one, [{ move: 'start', node: 0, faces }]);
    expect(shown(start(1, 1))).toEqual([[1, 1]]);
    expect(() => start(1, 0)).toThrow(
      /cannot be made: `faces` must give the outcome of the toss 'coin', from 0 to 1 \(this toss always shows 1\)\.$/,
    );
    expect(() => start(1)).toThrow(/`faces` must give the outcome of the toss 'coin'/);
    expect(() => start(2, 1)).toThrow(/from 0 to 1\.$/);
  });

  test('stays what it was in a run that is made short', () => {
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

/** A node that is up all the time unless it crashes. */
const idle = role<{ recovered: boolean }, never>({
  start: () => ({ recovered: false }),
  recover: () => ({ recovered: true }),
});
const down = (...nodes: number[]) => ({
  down: (end: End) => end.nodes.every(({ crashed }, node) => crashed === nodes.includes(node)),
});

describe('a random crash', () => {
  test.each([0, 0.01, 0.3, 1])('with the chance %d happens so often', (chance) => {
    for (const when of [{ at: 0 }, { at: 3 }, { afterEvents: 0 }, { afterEvents: 1 }]) {
      const one = system({
        nodes: 1,
        role: idle,
        faults: { crash: [{ node: 0, ...when, chance }] },
        outcomes: down(0),
      });
      expect(isLikely(counted(one).down as number, TRIALS, chance)).toBe(true);
    }
  });

  test.each([
    [[], 0.7 * 0.4],
    [[0], 0.3 * 0.4],
    [[1], 0.7 * 0.6],
    [[0, 1], 0.3 * 0.6],
  ])('knows nothing of another: those of %j', (nodes, rate) => {
    const crash = [
      { node: 0, at: 1, chance: 0.3 },
      { node: 1, at: 1, chance: 0.6 },
    ];
    const one = system({ nodes: 2, role: idle, faults: { crash }, outcomes: down(...nodes) });
    expect(isLikely(counted(one).down as number, TRIALS, rate)).toBe(true);
  });

  test('that a run did not come to is forgotten by the next', () => {
    const crash = [{ node: 0, afterEvents: 2, chance: 0.5 }];
    const one = system({ nodes: 1, role: idle, faults: { crash }, outcomes: down(0) });
    // Its start is the only event.
    expect(counted(one).down).toBe(0);
  });

  test('comes back only where it happened', () => {
    const one = system({
      nodes: 1,
      role: idle,
      faults: { crash: [{ node: 0, at: 1, recoverAfter: 1, chance: 0.3 }] },
      outcomes: {
        recovered: ({ nodes }: End<{ recovered: boolean }>) => nodes[0]?.state.recovered === true,
        ...down(),
      },
    });
    const { recovered, down: none } = counted(one);
    expect(none).toBe(TRIALS);
    expect(isLikely(recovered as number, TRIALS, 0.3)).toBe(true);
  });

  const withCrash = (one: System, crash: readonly Crash[]): System => ({
    ...one,
    faults: { ...one.faults, crash },
  });
  const where = fc.record({ seed: fc.integer(), trial: fc.nat(1000) });
  const text = (one: System, options: object) => JSON.stringify(run(one, { ...options, mostEvents: 150 }));

  test('with the chance 1 is a crash, and with 0 is none: to the byte', () => {
    fc.assert(
      fc.property(systems(), where, (one, options) => {
        const { crash } = one.faults;
        const sure = crash.map(({ chance: _, ...rest }) => rest);
        const always = sure.map((rest) => ({ ...rest, chance: 1 }));
        expect(text(withCrash(one, always), options)).toBe(text(withCrash(one, sure), options));
        const never = sure.map((rest) => ({ ...rest, chance: 0 }));
        expect(text(withCrash(one, never), options)).toBe(text(withCrash(one, []), options));
      }),
      { numRuns: 100 },
    );
  });

  test('makes each run one with the crash or one without it, and its trace says which', () => {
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

  test('that happened is kept in a run that is made short', () => {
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
