// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { explore } from '../../src/engines/explore/explore.js';
import { always } from '../../src/engines/properties/properties.js';
import { type Run, run } from '../../src/engines/simulate/run.js';
import { countOutcomes } from '../../src/engines/simulate/sample.js';
import { broadcast, decide, flip, send, setTimer } from '../../src/model/actions.js';
import type { Crash } from '../../src/model/faults.js';
import { type Perhaps, perhaps } from '../../src/model/probabilistic-traitor.js';
import { type AnyRole, role } from '../../src/model/role.js';
import { type End, type System, system } from '../../src/model/system.js';
import { systems } from '../engines/random-systems.js';
import { isLikely } from '../engines/statistics.js';

const TRIALS = 20_000;

const honest = role<{ side: 'loyal' }, never>({ start: () => ({ side: 'loyal' }) });
const liar = role<{ side: 'bad' }, never>({ start: () => ({ side: 'bad' }) });
type Side = Perhaps<{ side: 'loyal' | 'bad' }> | null;

const traitors = ({ nodes }: End<Side>) => nodes.filter(({ state }) => state?.traitor).length;

describe('a node defined with perhaps()', () => {
  test.each([0, 0.2, 0.9, 1])('is a traitor with probability %d', (chance) => {
    const one = system({
      nodes: 1,
      role: perhaps(chance, liar, honest),
      outcomes: {
        traitor: ({ nodes }: End<Side>) => nodes[0]?.state?.traitor === true,
        fits: ({ nodes }: End<Side>) => nodes[0]?.state?.traitor === (nodes[0]?.state?.state.side === 'bad'),
      },
    });
    const { traitor, fits } = countOutcomes(one, { trials: TRIALS }).outcomes;
    expect(isLikely(traitor as number, TRIALS, chance)).toBe(true);
    expect(fits).toBe(TRIALS);
  });

  test('becomes a traitor independently of other nodes', () => {
    const names = [0, 1, 2, 3].map((count) => `${count}`);
    const one = system({
      nodes: 3,
      role: perhaps(0.2, liar, honest),
      outcomes: Object.fromEntries(
        names.map((name) => [name, (end: End<Side>) => traitors(end) === Number(name)]),
      ),
    });
    const { outcomes } = countOutcomes(one, { trials: TRIALS });
    for (const [count, ways] of [1, 3, 3, 1].entries()) {
      const rate = ways * 0.2 ** count * 0.8 ** (3 - count);
      expect(isLikely(outcomes[`${count}`] as number, TRIALS, rate), `${count} traitors`).toBe(true);
    }
  });

  test("randomly chooses the traitor or loyal role first, and then sends that role's messages", () => {
    const order = (word: string) => broadcast({ type: 'Order', word });
    const one = system({
      nodes: 2,
      role: (id) =>
        id === 0
          ? perhaps(
              0.5,
              { start: () => [{}, order('retreat')] } as AnyRole,
              { start: () => [{}, order('attack')] } as AnyRole,
            )
          : honest,
    });
    const words = new Set<string>();
    for (let trial = 0; trial < 20; trial++) {
      const { events, messages, end } = run(one, { trial });
      expect(events.slice(0, 2).map(({ node, kind, name }) => [node, kind, name])).toEqual([
        [0, 'start', undefined],
        [0, 'toss', 'traitor'],
      ]);
      const word = (end.nodes[0]?.state as Perhaps | undefined)?.traitor ? 'retreat' : 'attack';
      expect(messages.map(({ message }) => (message as { word: string }).word)).toEqual([word]);
      words.add(word);
    }
    expect(words.size).toBe(2);
  });

  test('counts as Byzantine, traitor or not, if it is listed in faults.byzantine', () => {
    const wavering = role<object, never>({ start: () => [{}, decide(1), decide(2)] });
    const one = (byzantine: { readonly [node: number]: AnyRole }) =>
      system({ nodes: 2, role: perhaps(0.5, wavering, honest), faults: { byzantine } });
    const suspected = one({ 0: perhaps(0.5, wavering, honest), 1: perhaps(0.5, wavering, honest) });
    expect(run(suspected).end.nodes.map(({ byzantine }) => byzantine)).toEqual([true, true]);
    expect(countOutcomes(suspected, { trials: 100 }).violations).toBe(0);
    // As an ordinary role it must not decide twice, and some node does so in three of four runs.
    expect(isLikely(countOutcomes(one({}), { trials: TRIALS }).violations, TRIALS, 0.75)).toBe(true);
  });

  test('is explored as both traitor and loyal, unless its probability is 0 or 1', () => {
    const loyal = always<Side>('loyal', (end) => traitors(end) === 0);
    const bad = always<Side>('never loyal', ({ nodes }) => nodes[0]?.state?.traitor !== false);
    const verdicts = (chance: number) =>
      explore(system({ nodes: 1, role: perhaps(chance, liar, honest) }), {
        properties: [loyal, bad],
      }).properties.map(({ verdict }) => verdict);
    expect(verdicts(0.01)).toEqual(['violated', 'violated']);
    expect(verdicts(0)).toEqual(['holds', 'violated']);
    expect(verdicts(1)).toEqual(['violated', 'holds']);
  });
});

describe('a perhaps() node that crashes', () => {
  const counting = (side: string): AnyRole => ({
    start: () => ({ side, lives: 1 }),
    stable: ({ lives }) => lives,
    recover: (lives: number) => ({ side, lives: lives + 1 }),
  });
  const crashing = (crash: Crash) =>
    system({
      nodes: 1,
      role: perhaps(0.5, counting('bad'), counting('loyal')),
      faults: { crash: [crash] },
    });

  test("recovers in the same role, with that role's stable state", () => {
    const sides = Array.from({ length: 30 }, (_, trial) => {
      const { events, end } = run(crashing({ node: 0, at: 1, recoverAfter: 1 }), { trial });
      const traitor = (events[1]?.after as Perhaps | undefined)?.traitor;
      const side = traitor ? 'bad' : 'loyal';
      expect(end.nodes[0]?.state).toEqual({ traitor, state: { side, lives: 2 } });
      return side;
    });
    expect(new Set(sides).size).toBe(2);
  });

  test('recovers in the same role even without stable state', () => {
    const forgetful = (side: string): AnyRole => ({ start: () => ({ side }) });
    const one = system({
      nodes: 1,
      role: perhaps(0.5, forgetful('bad'), forgetful('loyal')),
      faults: { crash: [{ node: 0, at: 1, recoverAfter: 1 }] },
    });
    for (let trial = 0; trial < 30; trial++) {
      const { events, end } = run(one, { trial });
      expect(events.filter(({ kind }) => kind === 'toss')).toHaveLength(1);
      expect(end.nodes[0]?.state).toEqual(events[1]?.after);
    }
  });

  test('before choosing a role has a null state, and chooses its role on recovery', () => {
    const one = run(crashing({ node: 0, afterEvents: 1 }));
    expect(one.end.nodes[0]).toMatchObject({ crashed: true, state: null });
    const back = run(crashing({ node: 0, afterEvents: 1, recoverAfter: 2 }));
    expect(back.events.map(({ kind, time }) => [kind, time])).toEqual([
      ['start', 0],
      ['crash', 0],
      ['recover', 2],
      ['toss', 2],
    ]);
    expect(back.end.nodes[0]?.state).toMatchObject({ state: { lives: 1 } });
  });
});

describe('the roles inside perhaps()', () => {
  test("may use any timer or toss name, including 'traitor'", () => {
    const shown: AnyRole = {
      start: () => [{ seen: [] }, flip('traitor', 1), setTimer('traitor', 2)],
      toss: { traitor: ({ seen }, face) => ({ seen: [...seen, `face ${face}`] }) },
      timer: { traitor: ({ seen }) => [{ seen: [...seen, 'ring'] }, flip('traitor', 0)] },
    };
    for (const [chance, one] of [
      [1, perhaps(1, shown, honest)],
      [0, perhaps(0, honest, shown)],
    ] as const) {
      const { end, events } = run(system({ nodes: 1, role: one }));
      expect(end.nodes[0]?.state).toEqual({
        traitor: chance === 1,
        state: { seen: ['face 1', 'ring', 'face 0'] },
      });
      expect(events.map(({ time }) => time)).toEqual([0, 0, 0, 2, 2]);
    }
  });

  test('may be nested to model several kinds of traitor', () => {
    const silent = role<{ side: 'bad' }, never>({ start: () => ({ side: 'bad' }) });
    const kinds = perhaps(0.2, liar, perhaps(0.5, silent, honest));
    const inner = ({ nodes }: End<Perhaps<{ traitor?: boolean }>>) => nodes[0]?.state.state.traitor === true;
    const one = system({ nodes: 1, role: kinds, outcomes: { inner } });
    expect(isLikely(countOutcomes(one, { trials: TRIALS }).outcomes.inner as number, TRIALS, 0.4)).toBe(true);
  });

  test('ignore a message that only the role that was not chosen handles', () => {
    const hearing: AnyRole = {
      start: () => ({ heard: 0 }),
      on: { Hey: ({ heard }) => ({ heard: heard + 1 }) },
    };
    const calling: AnyRole = {
      start: () => [{}, ...['Hey', 'toString'].map((type) => send(1, { type }))],
    };
    const heard = (one: AnyRole) =>
      run(system({ nodes: 2, role: (id) => (id === 0 ? calling : one) })).end.nodes[1]?.state;
    expect(heard(perhaps(1, hearing, honest))).toEqual({ traitor: true, state: { heard: 1 } });
    expect(heard(perhaps(0, hearing, honest))).toEqual({ traitor: false, state: { side: 'loyal' } });
  });

  test('get a clear error if a handler returns nothing', () => {
    const forgetful = { start: () => undefined } as unknown as AnyRole;
    expect(() => run(system({ nodes: 1, role: perhaps(1, forgetful, honest) }))).toThrow(
      /^Node 0, toss traitor: returned nothing\. Return the next state/,
    );
  });
});

/** Wraps each role in `perhaps` so that it is always chosen, as the loyal role (0) or as the traitor (1). */
const wrapped = (one: System, chance: 0 | 1): System => ({
  ...one,
  roles: one.roles.map((own, id) => {
    const other = one.roles[(id + 1) % one.nodes] as AnyRole;
    return chance === 1 ? perhaps(1, own, other) : perhaps(0, other, own);
  }),
  faults: {
    ...one.faults,
    // The flip is an event too.
    crash: one.faults.crash.map((crash) =>
      'afterEvents' in crash && crash.afterEvents > 0
        ? { ...crash, afterEvents: crash.afterEvents + 1 }
        : crash,
    ),
  },
});

test('perhaps() with probability 0 or 1 produces the same messages, final states and times as the chosen role alone', () => {
  const facts = ({ messages, end, events }: Run, unwrap: (state: unknown) => unknown) => ({
    messages: messages.map(({ sentBy: _, receivedBy: __, ...rest }) => rest),
    nodes: end.nodes.map(({ state, ...rest }) => ({ ...rest, state: unwrap(state) })),
    heard: events.flatMap(({ kind, time, node, message }) =>
      kind === 'message' || kind === 'timer' ? [{ kind, time, node, message }] : [],
    ),
  });
  fc.assert(
    fc.property(systems(), fc.constantFrom(0 as const, 1 as const), fc.nat(1000), (one, chance, trial) => {
      const alone = run(one, { trial, limits: { events: 300 } });
      fc.pre(alone.finished);
      const perhapsSo = run(wrapped(one, chance), { trial, limits: { events: 1000 } });
      expect(facts(perhapsSo, (state) => (state as Perhaps | null)?.state ?? null)).toEqual(
        facts(alone, (state) => state),
      );
    }),
    { numRuns: 150 },
  );
});
