/** Reductions must not change any verdict. The oracle is an unreduced search. */
// @module-tag long

import { describe, expect, test } from 'vitest';
import { planReductions } from '../../../../src/engines/explore/reduction/plan-reductions.js';
import { applyFaults, resolveFaults } from '../../../../src/engines/state-space/fault-rules.js';
import { Behaviour } from '../../../../src/engines/state-space/local-transitions.js';
import { KINDS, MOVE } from '../../../../src/engines/state-space/moves.js';
import { type GlobalState, StateSpace } from '../../../../src/engines/state-space/successors.js';
import { referencePaxos, referencePaxosFaults } from '../../../../src/experiments/paxos/reference-paxos.js';
import {
  always,
  consistency,
  decides,
  type ExploreOptions,
  explore,
  type Property,
  type ReduceOptions,
  replay,
} from '../../../../src/index.js';
import { cancelTimer, decide, send, setTimer } from '../../../../src/model/actions.js';
import { type AnyRole, role } from '../../../../src/model/role.js';
import { type End, type System, system } from '../../../../src/model/system.js';
import type { Mutant } from '../../../../src/protocols/paxos/reference-paxos.js';
import { requireCases } from '../../../support/require-cases.js';
import { exploreAsWritten } from '../explore-as-written.js';
import { plainDead } from '../oracles/plain-dead-events.js';
import {
  type Property as PlainProperty,
  type Verdict as PlainVerdict,
  plainSearch,
} from '../oracles/plain-search.js';
import { randomCase } from '../random-protocols.js';

/** To run more cases: CASES=5000 npx vitest run reductions. */
const CASES = Number(process.env.CASES ?? 20);
/** Larger state spaces are skipped. */
const MAX_STATES = 3000;

/** Properties of decisions whose verdict no later step can undo, because decisions are final. */
const onDecisions: readonly Property[] = [
  about('someone decides 0', 'sometimes', (end) => getHonestDecisions(end).includes(0)),
  about('nobody decides 1', 'always', (end) => !getHonestDecisions(end).includes(1)),
  about('one value at most', 'always', (end) => new Set(getHonestDecisions(end)).size < 2),
  about('everyone decides', 'sometimes', ({ nodes }) =>
    nodes.every(({ byzantine, decisions }) => byzantine || decisions.length > 0),
  ),
];

function about(name: string, kind: Property['kind'], holds: (end: End) => boolean): Property {
  return { name, kind, holds, sees: 'decisions' };
}

function getHonestDecisions({ nodes }: End): unknown[] {
  return nodes.flatMap(({ byzantine, decisions }) => (byzantine ? [] : decisions));
}

const REDUCTIONS: readonly ReduceOptions[] = [
  { dropDead: true },
  { partialOrder: true },
  { dropDead: true, partialOrder: true },
];

/** A property without a witness, which forces a complete search. */
const never = about('never', 'sometimes', () => false);

test(`reductions preserve verdicts on ${CASES} random protocols, and dropDead preserves shortest traces`, () => {
  const meet = requireCases('a trace');
  const fewer = new Map<string, number>();
  let dead = 0;
  for (let seed = 1; seed <= CASES; seed++) {
    const { system, faults, properties: generated } = randomCase(seed);
    const plain = plainSearch(
      system,
      faults,
      [...generated, ...onDecisions, never] as PlainProperty[],
      MAX_STATES,
    );
    // Reductions have no effect with FIFO channels.
    if (plain === null || system.network.fifo) continue;
    const { states, verdicts } = plain;
    const expected = new Map(verdicts.map((one) => [one.name, one]));
    const asked = { any: [...generated, { ...never, sees: undefined }], decisions: [...onDecisions, never] };
    for (const [about, properties] of Object.entries(asked) as [string, Property[]][]) {
      for (const reduce of REDUCTIONS) {
        const result = exploreAsWritten(system, { faults, properties, reduce });
        expect(result.complete).toBe(true);
        expect(result.states).toBeLessThanOrEqual(states);
        const key = [...Object.keys(reduce), about].join();
        fewer.set(key, (fewer.get(key) ?? 0) + (result.states < states ? 1 : 0));
        for (const [k, { name, kind, verdict, steps, moves }] of result.properties.entries()) {
          const wanted = expected.get(name) as PlainVerdict;
          const found = { seed, reduce, name, verdict: verdict === 'never' ? 'not found' : verdict };
          expect(found).toEqual({ ...found, verdict: wanted.verdict });
          if (!reduce.partialOrder) expect(steps).toBe(wanted.steps);
          if (steps === null) continue;
          meet('a trace', steps > 0);
          expect(steps).toBeGreaterThanOrEqual(wanted.steps as number);
          // The trace is also valid in the unreduced system.
          const run = replay(system, moves ?? []);
          expect(properties[k]?.holds(run.end, system)).toBe(kind === 'sometimes');
        }
      }
    }
    // Compute the dead events and the remaining states independently.
    const dropDeadEvents = plainDead(system, faults, 20_000);
    if (dropDeadEvents === null) continue;
    const { lose: _, ...others } = faults;
    const left = plainSearch(system, others, [], Infinity, dropDeadEvents);
    expect({ seed, states: explore(system, { faults, reduce: { dropDead: true } }).states }).toEqual({
      seed,
      states: left?.states,
    });
    if ((left?.states as number) < states) dead += 1;
  }
  // Guard against trivial cases: each reduction must often remove states.
  expect(Math.min(...fewer.values())).toBeGreaterThan(CASES / 10);
  expect(dead).toBeGreaterThan(CASES / 10);
});

/*
 * Checks the definition of a persistent set. If the delivery of a message is declared persistent, it must commute
 * with every other enabled event, in every state that is reachable without delivering it.
 */
test('a message delivery that partial-order reduction treats as a persistent set commutes with all other events, on random protocols', () => {
  let compared = 0;
  for (let seed = 1; seed <= CASES; seed++) {
    const { system: given, faults } = randomCase(seed);
    if (given.network.fifo) continue;
    const byzantine = seed % 2 === 0 ? {} : { 0: [{ type: 'X', hops: 0 }] };
    const rules = resolveFaults({ ...faults, byzantine }, given);
    const system = applyFaults(given, rules);
    const { reductionOf } = planReductions(rules, { partialOrder: true }, system, [consistency]);
    const behaviour = new Behaviour(system);
    const isPersistent = reductionOf?.(behaviour).isPersistent;
    const space = new StateSpace(behaviour, rules);
    const successors = (state: GlobalState) =>
      Array.from(space.moves(state), (move) => ({ ...move, to: space.apply(state, move) }));
    const first = space.initial();
    const states = new Map([[space.key(first), first]]);
    /** The pairs of message and state in which the message must commute with all other events. */
    const waiting = new Map<string, { readonly pending: number; readonly state: GlobalState }>();
    const add = (pending: number, state: GlobalState): void => {
      if (waiting.size < 300) waiting.set(`${pending} ${space.key(state)}`, { pending, state });
    };
    for (const state of states.values()) {
      if (states.size > 300) break;
      for (const { to } of successors(state)) states.set(space.key(to), to);
      for (const { event: pending } of state.pending) {
        const node = behaviour.pendingEvents[pending]?.node as number;
        if (isPersistent?.(node, state.locals[node] as number, pending)) add(pending, state);
      }
    }
    for (const { pending, state } of waiting.values()) {
      const own = [MOVE.happen, MOVE.lose, MOVE.duplicate].map((kind) => kind + KINDS * pending);
      const edges = successors(state);
      const [delivered, ...more] = edges.filter(({ code }) => code === MOVE.happen + KINDS * pending);
      expect(more).toEqual([]);
      for (const { code, choice, to } of edges) {
        if (own.includes(code)) continue;
        const after = (from: GlobalState | undefined, move: number, which: number) => {
          const next = successors(from as GlobalState);
          return next.find((edge) => edge.code === move && edge.choice === which)?.to;
        };
        const one = after(delivered?.to, code, choice);
        const other = after(to, MOVE.happen + KINDS * pending, 0);
        expect(one && space.key(one), `seed ${seed}`).toBe(other && space.key(other));
        expect(one).toBeDefined();
        compared += 1;
        add(pending, to);
      }
    }
  }
  expect(compared).toBeGreaterThan(100 * CASES);
});

describe('reductions on reference Paxos', () => {
  test.each([
    [1, 3],
    [2, 2],
    [2, 3],
  ])(
    'preserve the verdict and reduce the state count with %i leaders and %i acceptors',
    (leaders, acceptors) => {
      const system = referencePaxos({ leaders, acceptors });
      const states = (reduce: ReduceOptions, lose: 0 | 'any'): number => {
        const found = explore(system, { properties: [consistency], faults: { lose }, reduce });
        expect(found.properties).toMatchObject([{ verdict: 'holds' }]);
        return found.states;
      };
      for (const lose of [0, 'any'] as const) {
        const [dead, order, both] = REDUCTIONS.map((reduce) => states(reduce, lose)) as [
          number,
          number,
          number,
        ];
        const whole = states({}, lose);
        expect(Math.max(dead, order)).toBeLessThan(whole);
        expect(both).toBeLessThan(Math.min(dead, order));
      }
    },
  );

  test('dropDead leaves as many states as a reference search that removes the events that can never have an effect', () => {
    const system = referencePaxos({ leaders: 2, acceptors: 3 });
    const dropDeadEvents = plainDead(system, {}, 100_000) ?? undefined;
    const { states } = explore(system, { reduce: { dropDead: true } });
    expect(plainSearch(system, {}, [], Infinity, dropDeadEvents)?.states).toBe(states);
  });

  // `plain-search.test.ts` derives the length of each mutant's shortest counterexample.
  test.each<[Mutant, number, number]>([
    ['literal-accept', 1, 10],
    ['half-quorum', 2, 10],
    ['forget-promise', 1, 12],
  ])('still find the violation of mutant %s with %i acceptors', (mutant, acceptors, least) => {
    const system = referencePaxos({ leaders: 2, acceptors, mutant });
    for (const reduce of REDUCTIONS) {
      const options = { properties: [consistency], faults: referencePaxosFaults(system), reduce };
      const [found] = explore(system, options).properties;
      expect(found?.verdict).toBe('violated');
      if (reduce.partialOrder) expect(found?.steps).toBeGreaterThanOrEqual(least);
      else expect(found?.steps).toBe(least);
    }
  });
});

test('reductions preserve verdicts on random protocols with Byzantine nodes', () => {
  let fewer = 0;
  let searched = 0;
  for (let seed = 1; seed <= CASES; seed++) {
    const { system, faults } = randomCase(seed);
    if (system.network.fifo) continue;
    const byzantine = { 0: [{ type: 'X', hops: 0 }] };
    const options = {
      faults: { ...faults, byzantine },
      properties: [...onDecisions, never],
      limits: { states: 5000 },
    };
    const whole = explore(system, options);
    if (!whole.complete) continue;
    searched += 1;
    for (const reduce of REDUCTIONS) {
      const result = explore(system, { ...options, reduce });
      const verdicts = ({ properties }: typeof whole) =>
        properties.map(({ verdict, steps }) => [verdict, reduce.partialOrder ? null : steps]);
      expect({ seed, reduce, verdicts: verdicts(result) }).toEqual({
        seed,
        reduce,
        verdicts: verdicts(whole),
      });
      if (result.states < whole.states) fewer += 1;
    }
  }
  expect(Math.min(fewer, searched)).toBeGreaterThan(CASES / 10);
});

describe('reductions on small examples', () => {
  /** Node 0 sends these letters to node 1 when it starts. */
  const writes = (...letters: string[]) =>
    role<object, { type: string }>({ start: () => [{}, ...letters.map((type) => send(1, { type }))] });
  const pair = (receiver: AnyRole, ...letters: string[]) =>
    system({ nodes: 2, role: (id) => (id === 0 ? writes(...letters) : receiver) });
  const states = (one: System, options: ExploreOptions = {}) => explore(one, options).states;

  test('dropDead drops a message as soon as its receiver will always ignore it', () => {
    const once = role<{ a: boolean }, { type: 'A' | 'B' }>({
      start: () => ({ a: false }),
      on: { A: () => ({ a: true }), B: (me) => me },
    });
    const one = pair(once, 'A', 'A', 'B');
    // The initial state; then 2, 1 or 0 copies of A in flight, with or without B.
    expect(states(one)).toBe(1 + 3 * 2);
    // Before the start, after it, and after one A is delivered.
    expect(states(one, { reduce: { dropDead: true } })).toBe(3);
  });

  test('dropDead keeps a message that its receiver ignores now but may act on later', () => {
    const second = role<{ heard: string }, { type: 'A' | 'B' }>({
      start: () => ({ heard: '' }),
      on: {
        A: (me) => (me.heard === '' ? { heard: 'A' } : me),
        B: (me) => (me.heard === 'A' ? { heard: 'AB' } : me),
      },
    });
    const both = always<{ heard: string }>('not both', ({ nodes }) => nodes[1]?.state?.heard !== 'AB');
    const found = explore(pair(second, 'A', 'B'), { properties: [both], reduce: { dropDead: true } });
    expect(found.properties).toMatchObject([{ verdict: 'violated', steps: 3 }]);
  });

  test('dropDead drops messages to a crashed node only if it cannot recover', () => {
    const counts = role<{ heard: number }, { type: 'A' }>({
      start: () => ({ heard: 0 }),
      on: { A: ({ heard }) => ({ heard: Math.min(heard + 1, 2) }) },
    });
    const one = pair(counts, 'A', 'A');
    const reduce = { dropDead: true };
    const crash = { nodes: [1], atMost: 1 };
    // Before the start, or 0, 1 or 2 received; each up or down. Messages to the crashed node are dropped at once.
    expect(states(one, { reduce, faults: { crash } })).toBe(2 * 4);
    // If the node can recover, no message is dead, so the reduction removes no state.
    expect(states(one, { reduce, faults: { crash, recover: 1 } })).toBe(
      states(one, { faults: { crash, recover: 1 } }),
    );
  });

  test('dropDead drops a timer whose handler has no effect', () => {
    const waits = role<{ n: number }, never>({
      start: () => [{ n: 0 }, setTimer('wake', 1), setTimer('sleep', 1)],
      timer: { wake: (me) => (me.n === 0 ? [{ n: 1 }, setTimer('wake', 1)] : me), sleep: (me) => me },
    });
    const one = system({ nodes: 1, role: waits });
    // The initial state; then, with or without `sleep` pending: n = 0, and n = 1 with or without the second `wake`.
    expect(states(one)).toBe(1 + 2 + 2 * 2);
    expect(states(one, { reduce: { dropDead: true } })).toBe(1 + 1 + 1);
  });

  test('dropDead also drops always-ignored messages that are first discovered during the search', () => {
    // There are too many paths for the numbering walks, and each path ends with a distinct message.
    const depth = 9;
    const wanders = role<{ path: string }, { type: string }>({
      start: () => [{ path: '' }, setTimer('left', 1), setTimer('right', 1), send(1, { type: 'Close' })],
      timer: { left: (me) => turn(me, 'l'), right: (me) => turn(me, 'r') },
    });
    const turn = (me: { path: string }, to: string) => {
      const path = me.path + to;
      if (path.length > depth) return me;
      if (path.length < depth) return [{ path }, setTimer('left', 1), setTimer('right', 1)] as const;
      // A path that ends with a right turn forgets its history.
      const end = to === 'l' ? path : 'r'.repeat(depth);
      return [
        { path: end },
        cancelTimer('left'),
        cancelTimer('right'),
        send(1, { type: 'End', path }),
        send(1, { type: 'Noise', path }),
      ] as const;
    };
    const hears = role<{ is: string }, { type: 'Close' | 'End' | 'Noise' }>({
      start: () => ({ is: 'open' }),
      on: {
        Close: (me) => (me.is === 'open' ? { is: 'closed' } : me),
        End: (me) => (me.is === 'open' ? { is: 'hit' } : me),
        Noise: (me) => me,
      },
    });
    const two = system({ nodes: 2, role: (id) => (id === 0 ? wanders : hears) });
    // The initial state; inner states, open or closed; and final states, open with a message in flight, closed or
    // hit.
    const half = 2 ** (depth - 1);
    const onTheWay = 2 * (2 * half - 1);
    expect(states(two, { reduce: { dropDead: true } })).toBe(1 + onTheWay + 3 * half + (half + 2));
  });

  test('partialOrder delivers commuting votes in only one order, unless a property reads the tally', () => {
    const voter = role<object, { type: 'Vote' }>({ start: () => [{}, send(0, { type: 'Vote' })] });
    const counter = role<{ votes: readonly number[] }, { type: 'Vote' }>({
      start: () => ({ votes: [] }),
      on: {
        Vote: ({ votes }, _, from) => {
          const all = [...new Set([...votes, from])].sort();
          return all.length < 4 ? { votes: all } : [{ votes: all }, decide('all')];
        },
      },
    });
    const election = system({ nodes: 5, role: (id) => (id === 0 ? counter : voter) });
    const properties = [decides('all'), never];
    // Each of the four voters has not voted, has its vote in flight, or has been counted.
    expect(states(election, { properties })).toBe(3 ** 4);
    // A vote in flight is delivered before anything else happens, so at most one is in flight.
    const found = explore(election, { properties, reduce: { partialOrder: true } });
    expect(found.states).toBe(2 ** 4 + 4 * 2 ** 3);
    expect(found.properties).toMatchObject([{ verdict: 'found', steps: 8 }, { verdict: 'never' }]);
    // A property that reads the tally needs every order.
    const counted = always<{ votes: number[] }>(
      'not 2 alone',
      ({ nodes }) => nodes[0]?.state?.votes?.join() !== '2',
    );
    expect(
      explore(election, { properties: [counted], reduce: { partialOrder: true } }).properties,
    ).toMatchObject([{ verdict: 'violated', steps: 2 }]);
  });

  test('partialOrder does not starve a third node while two others exchange messages forever', () => {
    const greets = role<object, { type: 'Hello' | 'Go' }>({
      start: ({ id }) => (id === 0 ? [{}, send(1, { type: 'Hello' }), send(2, { type: 'Go' })] : {}),
      on: { Hello: (me, _, from) => [me, send(from, { type: 'Hello' })] },
    });
    const waits = role<object, { type: 'Hello' | 'Go' }>({
      start: () => ({}),
      on: { Go: (me) => [me, setTimer('wake', 1)] },
      timer: { wake: (me) => [me, decide('awake')] },
    });
    const three = system({ nodes: 3, role: (id) => (id === 2 ? waits : greets) });
    const found = explore(three, { properties: [decides('awake')], reduce: { partialOrder: true } });
    // The start of node 0, Go, and the timer.
    expect(found.properties).toMatchObject([{ verdict: 'found', steps: 3 }]);
  });

  test('partialOrder does not treat a timer and the message that cancels it as independent', () => {
    const waits = role<{ set: boolean; stopped: boolean }, { type: 'Set' | 'Stop' }>({
      start: () => ({ set: false, stopped: false }),
      on: {
        Set: (me) => (me.stopped ? me : [{ ...me, set: true }, setTimer('wake', 1)]),
        Stop: (me) => [{ ...me, stopped: true }, cancelTimer('wake')],
      },
      timer: { wake: (me) => [me, decide('rang')] },
    });
    const reduce = { partialOrder: true };
    const found = explore(pair(waits, 'Set', 'Stop'), { properties: [decides('rang')], reduce });
    // The start of node 0, Set, and the timer, before Stop.
    expect(found.properties).toMatchObject([{ verdict: 'found', steps: 3 }]);
  });

  test('the result explains why a requested reduction had no effect', () => {
    const counts = role<{ heard: number }, { type: 'A' }>({
      start: () => ({ heard: 0 }),
      on: { A: ({ heard }) => ({ heard: heard + 1 }) },
    });
    const reduce = { dropDead: true, partialOrder: true };
    const endless = explore(pair(counts, 'A'), { reduce });
    expect(endless).toMatchObject({ states: 3, complete: true });
    expect(endless.reductions).toEqual([
      expect.stringMatching(
        /^nothing else: .* abandoned after 50,000 steps \(node 1 has at least [\d,]+ local states/,
      ),
    ]);
    const inOrder = { ...pair(counts, 'A'), network: { ...pair(counts, 'A').network, fifo: true } };
    expect(explore(inOrder, { reduce }).reductions).toEqual([
      'nothing: dropDead and partialOrder have no effect with FIFO channels',
    ]);
    expect(explore(inOrder).reductions).toEqual([]);
  });

  test('a reduced search reports a handler error only if a real run reaches that error', () => {
    const strict = role<{ a: boolean }, { type: 'A' | 'B' }>({
      start: () => ({ a: false }),
      on: {
        A: (me) => {
          if (me.a) throw new Error('A came twice');
          return { a: true };
        },
      },
    });
    const one = pair(strict, 'A');
    for (const reduce of REDUCTIONS) {
      expect(explore(one, { reduce })).toMatchObject({ states: 3, complete: true });
      expect(() => explore(pair(strict, 'A', 'A'), { reduce })).toThrow('A came twice');
    }
  });

  test('explore rejects a non-boolean reduction option and an invalid `sees` hint', () => {
    const one = pair(writes());
    expect(() => explore(one, { reduce: { partialOrder: 1 as never } })).toThrow(
      '`reduce.partialOrder` must be true or false, but is 1.',
    );
    expect(() => explore(one, { properties: [{ ...consistency, sees: 'all' as never }] })).toThrow(
      "`sees` of the property 'consistency' must be 'decisions' or absent, but is 'all'.",
    );
  });
});
