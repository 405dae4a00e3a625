/** Compares symmetry reduction with an explicit enumeration of all states and node permutations. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  ArgumentError,
  always,
  broadcast,
  consistency,
  type ExploreFaults,
  type ExploreOptions,
  explore,
  type Mutant,
  ProtocolError,
  referencePaxos,
  referencePaxosFaults,
  replay,
  role,
  type System,
  send,
  setTimer,
  sometimes,
  system,
  termination,
  toss,
  twoGenerals,
} from '../../../../src/index.js';
import { orbits, type Renamer } from '../oracles/symmetry-orbits.js';
import { randomSymmetricCase } from './random-symmetric-protocols.js';

const sorted = (nodes: readonly number[]) => [...nodes].sort((a, b) => a - b);

type Leader = { readonly lasts?: readonly { readonly from: number }[]; readonly accepts?: readonly number[] };

/** A leader sorts its Lasts and Accepts by acceptor id. */
const paxos: Renamer = {
  state: ({ lasts, accepts, ...others }: Leader, to) => ({
    ...others,
    ...(lasts
      ? { lasts: lasts.map((last) => ({ ...last, from: to(last.from) })).sort((a, b) => a.from - b.from) }
      : {}),
    ...(accepts ? { accepts: sorted(accepts.map(to)) } : {}),
  }),
  message: (message) => message,
};

// `mutants.test.ts` covers 2 leaders and 3 acceptors.
test.each([
  [1, 2, {}],
  [1, 3, {}],
  [1, 4, {}],
  [2, 2, {}],
  [1, 2, { lose: 'any' }],
  [1, 3, { lose: 'any' }],
  [1, 4, { lose: 1 }],
  [2, 2, { lose: 'any' }],
  [2, 2, { lose: 1 }],
  [1, 3, { crash: { nodes: [1, 2, 3], atMost: 1 }, recover: 1 }],
  [2, 2, { crash: { nodes: [2, 3], atMost: 2 }, recover: 1 }],
  [2, 2, { lose: 1, duplicate: 1 }],
] as const)(
  'counts one state per symmetry class for Paxos with %i leaders, %i acceptors and faults %o',
  (leaders, acceptors, faults) => {
    const system = referencePaxos({ leaders, acceptors });
    const counted = orbits(system, faults, paxos);
    expect(explore(system, { faults }).states).toBe(counted.states);
    expect(explore(system, { faults, reduce: { symmetry: true } }).states).toBe(counted.orbits);
  },
);

test.each([[[5]], [[6]], [[10]], [[6, 3]]])(
  'counts one state per multiset of counter values for symmetric groups of sizes %j',
  (sizes) => {
    const counter = role<number, never>({
      start: () => [0, setTimer('up', 1)],
      timer: { up: (count) => (count === 0 ? [1, setTimer('up', 1)] : 2) },
    });
    let nodes = 0;
    const symmetry = sizes.map((size) => Array.from({ length: size }, () => nodes++));
    const { states } = explore(system({ nodes, role: counter, symmetry }), { reduce: { symmetry: true } });
    // Each node is unstarted, or at 0, 1 or 2: n + 3 choose 3.
    expect(states).toBe(sizes.reduce((all, n) => (all * (n + 1) * (n + 2) * (n + 3)) / 6, 1));
  },
);

/*
 * Two-phase commit, after J. Gray and L. Lamport, "Consensus on transaction commit" (2006), section 3. Node 0 is the
 * transaction manager, and the others are resource managers. Their model never removes a sent message, whereas this
 * one consumes it, so the state counts differ.
 */
type Commit = { readonly type: 'Prepared' } | { readonly type: 'Commit' } | { readonly type: 'Abort' };
type Manager = { readonly phase: string; readonly prepared?: readonly number[] };

const twoPhase = (managers: number) => {
  const everyone = Array.from({ length: managers }, (_, i) => i + 1);
  return system({
    name: 'two-phase commit',
    nodes: managers + 1,
    role: (node) =>
      node === 0
        ? role<Manager, Commit>({
            start: () => [{ phase: 'init', prepared: [] }, setTimer('give up', 1)],
            on: {
              Prepared: (me, _, from) => {
                if (me.phase !== 'init') return me;
                const prepared = sorted([...(me.prepared ?? []), from]);
                if (prepared.length < managers) return { ...me, prepared };
                return [
                  { phase: 'committed' },
                  ...everyone.map((to) => send(to, { type: 'Commit' as const })),
                ];
              },
            },
            timer: {
              'give up': (me) =>
                me.phase === 'init'
                  ? [{ phase: 'aborted' }, ...everyone.map((to) => send(to, { type: 'Abort' as const }))]
                  : me,
            },
          })
        : role<Manager, Commit>({
            start: () => [{ phase: 'working' }, setTimer('ready', 1), setTimer('refuse', 1)],
            on: {
              Commit: () => ({ phase: 'committed' }),
              Abort: () => ({ phase: 'aborted' }),
            },
            timer: {
              ready: (me) =>
                me.phase === 'working' ? [{ phase: 'prepared' }, send(0, { type: 'Prepared' as const })] : me,
              refuse: (me) => (me.phase === 'working' ? { phase: 'aborted' } : me),
            },
          }),
    symmetry: [everyone],
  });
};
const commit: Renamer = {
  state: ({ phase, prepared }: Manager, to) =>
    prepared ? { phase, prepared: sorted(prepared.map(to)) } : { phase },
  message: (message) => message,
};

test.each([2, 3])(
  'counts one state per symmetry class and preserves the verdict for two-phase commit with %i resource managers',
  (managers) => {
    const system = twoPhase(managers);
    const mixed = always('none commits where another aborts', ({ nodes }) => {
      const phases = nodes.map(({ state }) => (state as Manager | null)?.phase);
      return !(phases.includes('committed') && phases.includes('aborted'));
    });
    const counted = orbits(system, {}, commit);
    const options = { properties: [mixed] };
    const reduced = explore(system, { ...options, reduce: { symmetry: true } });
    expect(explore(system, options).states).toBe(counted.states);
    expect(reduced).toMatchObject({ states: counted.orbits, properties: [{ verdict: 'holds' }] });
  },
);

/*
 * Each node follows the first node that it hears from. When four nodes form two pairs or one cycle, no property of a
 * single node distinguishes it from the others.
 */
type Follower = { readonly follows: number | null };

test.each([3, 4])(
  'counts one state per symmetry class when the states of %i nodes refer to each other',
  (nodes) => {
    const followers = system({
      nodes,
      role: role<Follower, { type: 'Hello' }>({
        start: () => [{ follows: null }, broadcast({ type: 'Hello' })],
        on: { Hello: ({ follows }, _, from) => ({ follows: follows ?? from }) },
      }),
      symmetry: [Array.from({ length: nodes }, (_, node) => node)],
    });
    const counted = orbits(
      followers,
      {},
      {
        state: ({ follows }: Follower, to) => ({ follows: follows === null ? null : to(follows) }),
        message: (message) => message,
      },
    );
    expect(explore(followers).states).toBe(counted.states);
    expect(explore(followers, { reduce: { symmetry: true } }).states).toBe(counted.orbits);
  },
);

/*
 * Each node joins twice, and the hub connects consecutive arrivals by an edge. Among nodes of equal degree, only the
 * hub's graph shows which are neighbours.
 */
type Graph = { readonly last: number | null; readonly edges: readonly (readonly number[])[] };

test('counts one state per symmetry class when one node stores a graph of the symmetric nodes', () => {
  const inOrder = (edges: readonly (readonly number[])[]) => {
    const texts = edges.map((edge) => JSON.stringify(sorted(edge)));
    return [...new Set(texts)].sort().map((text) => JSON.parse(text) as number[]);
  };
  const joining = system({
    nodes: 5,
    role: role<Graph, { type: 'Join' }>({
      start: ({ id }) => {
        const none = { last: null, edges: [] };
        return id === 0 ? none : [none, send(0, { type: 'Join' }), setTimer('again', 1)];
      },
      on: {
        Join: ({ last, edges }, _, from) =>
          last === null || last === from
            ? { last: from, edges }
            : { last: null, edges: inOrder([...edges, [last, from]]) },
      },
      timer: { again: (me) => [me, send(0, { type: 'Join' })] },
    }),
    symmetry: [[1, 2, 3, 4]],
  });
  const counted = orbits(
    joining,
    {},
    {
      state: ({ last, edges }: Graph, to) => ({
        last: last === null ? null : to(last),
        edges: inOrder(edges.map((edge) => edge.map(to))),
      }),
      message: (message) => message,
    },
  );
  expect(explore(joining, { reduce: { symmetry: true } }).states).toBe(counted.orbits);
});

/*
 * One of two messages may be sent a second time, late in the search. Its counter field then overflows, and all states
 * are repacked, which can change the canonical order of the nodes.
 */
test.each([0, 1])(
  'counts one state per symmetry class when a second copy of message %i forces stored states to be re-encoded mid-search',
  (repeated) => {
    type Turn = { readonly left: number };
    type Side = { readonly type: 'Heads' } | { readonly type: 'Tails' };
    const sides: readonly Side[] = [{ type: 'Heads' }, { type: 'Tails' }];
    const late = system({
      nodes: 4,
      role: role<Turn, Side>({
        start: ({ id }) => (id === 0 ? { left: 0 } : [{ left: 0 }, toss('die', 3)]),
        toss: {
          die: (me, face) =>
            face === 2
              ? [{ left: 3 }, send(0, sides[repeated] as Side), setTimer('wait', 1)]
              : [me, send(0, sides[face] as Side)],
        },
        timer: {
          wait: ({ left }) =>
            left > 1
              ? [{ left: left - 1 }, setTimer('wait', 1)]
              : [{ left: 0 }, send(0, sides[repeated] as Side)],
        },
      }),
      symmetry: [[1, 2, 3]],
    });
    const counted = orbits(late, {});
    expect(explore(late, { reduce: { symmetry: true } }).states).toBe(counted.orbits);
  },
);

/*
 * Three nodes each roll a die and report to a hub, which stores the reports in order. Warm-up walks reach few of the
 * 6³ lists, so the search discovers the others.
 */
test.each<[ExploreFaults, number]>([
  // k reports have arrived, with 6 values each. Each other node has not rolled or has its report in flight: 7 cases.
  [{}, (9 * 8 * 7) / 6 + 6 * ((8 * 7) / 2) + 36 * 7 + 216],
  [{ duplicate: 1 }, 0],
])(
  'counts one state per symmetry class when most local states are discovered during the search (faults: %o)',
  (faults, count) => {
    type Throw = { readonly type: 'Throw'; readonly face: number };
    type Told = { readonly told: readonly (readonly [from: number, face: number])[] };
    const dice = system({
      nodes: 4,
      role: role<Told, Throw>({
        start: ({ id }) => (id === 0 ? { told: [] } : [{ told: [] }, toss('die', 6)]),
        toss: { die: (me, face) => [me, send(0, { type: 'Throw', face })] },
        on: {
          Throw: ({ told }, { face }, from) =>
            told.some(([other]) => other === from) ? { told } : { told: [...told, [from, face]] },
        },
      }),
      symmetry: [[1, 2, 3]],
    });
    const counted = orbits(dice, faults, {
      state: ({ told }: Told, to) => ({ told: told.map(([from, face]) => [to(from), face]) }),
      message: (message) => message,
    });
    if (count > 0) expect(counted.orbits).toBe(count);
    expect(explore(dice, { faults }).states).toBe(counted.states);
    expect(explore(dice, { faults, reduce: { symmetry: true } }).states).toBe(counted.orbits);
  },
);

test.each<[Mutant, number, number]>([
  ['literal-accept', 2, 3],
  ['half-quorum', 2, 2],
  ['first-last', 3, 3],
  ['forget-promise', 2, 2],
])(
  'preserves verdicts and trace lengths for the Paxos mutant %s with %i leaders and %i acceptors',
  (mutant, leaders, acceptors) => {
    const system = referencePaxos({ leaders, acceptors, mutant });
    const options = {
      faults: referencePaxosFaults(system),
      properties: [
        consistency,
        sometimes('done', ({ nodes }) => nodes.some(({ decided }) => decided !== undefined)),
      ],
      limits: { states: 300_000 },
    };
    // Interchangeable nodes must all be allowed to crash, even if only one crashes in a run.
    const whole = explore(system, options);
    const reduced = explore(system, { ...options, reduce: { symmetry: true } });
    for (const [i, { name, verdict, steps, moves, run }] of reduced.properties.entries()) {
      expect({ name, verdict, steps }).toMatchObject({
        name: whole.properties[i]?.name,
        steps: whole.properties[i]?.steps,
      });
      expect(verdict).toBe(whole.properties[i]?.verdict);
      if (moves) expect(replay(system, moves)).toEqual(run);
    }
    expect(reduced.states).toBeLessThan(whole.states);
  },
);

test('the result lists the symmetry reduction that was applied', () => {
  const { reductions } = explore(referencePaxos({ leaders: 1, acceptors: 2 }), {
    reduce: { symmetry: true },
  });
  expect(reductions).toEqual(['symmetry: nodes 1, 2 are interchangeable']);
});

describe('symmetry reduction throws an explanatory error', () => {
  const paxos = referencePaxos({ leaders: 1, acceptors: 3 });
  const symmetric = (system: System, options: ExploreOptions = {}) =>
    explore(system, { ...options, reduce: { symmetry: true } });
  test.each<[string, () => unknown, RegExp]>([
    [
      'a system that declares no interchangeable nodes',
      () => symmetric(twoGenerals()),
      /^The system 'two-generals' declares no interchangeable nodes.*symmetry: \[\[1, 2, 3\]\]/,
    ],
    [
      'a non-boolean symmetry option',
      () => explore(paxos, { reduce: { symmetry: 1 as never } }),
      /^`reduce.symmetry` must be true or false, but is 1\.$/,
    ],
    [
      'FIFO channels',
      () => symmetric({ ...paxos, network: { ...paxos.network, fifo: true } }),
      /`reduce.symmetry` with FIFO channels\. Remove it/,
    ],
    [
      'a liveness property',
      () => symmetric(paxos, { properties: [termination] }),
      /^The property 'termination' uses eventually/,
    ],
    [
      'a property that distinguishes interchangeable nodes',
      () =>
        symmetric(paxos, {
          properties: [
            always(
              'two is idle',
              ({ nodes }) => (nodes[2]?.state as { promised: number } | undefined)?.promised === 0,
            ),
          ],
        }),
      /^The property 'two is idle' distinguishes nodes (1 and 2|2 and 3): .*remove `reduce.symmetry`/,
    ],
    [
      'a crash fault that applies to only one of the interchangeable nodes',
      () => symmetric(paxos, { faults: { crash: { nodes: [2], atMost: 1 } } }),
      /nodes 1 and 2 interchangeable, but only node 2 may crash\. Change/,
    ],
    [
      'a Byzantine node among the interchangeable nodes',
      () => symmetric(paxos, { faults: { byzantine: { 3: [{ type: 'Accept', round: 1 }] } } }),
      /nodes 2 and 3 interchangeable, but node 3 is Byzantine\. Change/,
    ],
  ])('for %s', (_, attempt, message) => {
    expect(attempt).toThrow(ArgumentError);
    expect(attempt).toThrow(message);
  });
});

test("symmetry reduction applies to the receivers of a Byzantine node's messages", () => {
  const listeners = system({
    nodes: 4,
    role: role<{ heard: number }, { type: 'Go' }>({
      start: () => ({ heard: 0 }),
      on: { Go: ({ heard }) => ({ heard: Math.min(heard + 1, 2) }) },
    }),
    symmetry: [[1, 2, 3]],
  });
  const faults = { byzantine: { 0: [{ type: 'Go' }] } };
  // Each receiver has heard 0, 1 or 2 messages, and may have one in flight: 6 cases, or multisets of 3 out of 6.
  expect(explore(listeners, { faults }).states).toBe(6 ** 3);
  expect(explore(listeners, { faults, reduce: { symmetry: true } }).states).toBe((8 * 7 * 6) / (3 * 2 * 1));
});

test('a handler error under symmetry reduction includes a trace of the unreduced system', () => {
  type Message = { type: 'Ask' } | { type: 'Yes' };
  const poll = system({
    nodes: 4,
    role: role<{ heard: number }, Message>({
      start: ({ id }) =>
        id === 0
          ? [{ heard: 0 }, ...[1, 2, 3].map((to) => send(to, { type: 'Ask' as const }))]
          : { heard: 0 },
      on: {
        Ask: (me, _, from) => [me, send(from, { type: 'Yes' })],
        Yes: (me) => {
          if (me.heard === 1) throw new Error('too many');
          return { heard: me.heard + 1 };
        },
      },
    }),
    symmetry: [[1, 2, 3]],
  });
  const attempt = () => explore(poll, { reduce: { symmetry: true } });
  expect(attempt).toThrow(ProtocolError);
  expect(attempt).toThrow(
    /^Node 0, on Yes: threw Error: too many\.\nThis happened in the last of these steps:\n +1\. node 0 starts\n +2\. node \d receives Ask.*node 0 receives Yes from node \d$/s,
  );
});

/** To run more cases: CASES=2000 npx vitest run symmetry. */
const CASES = Number(process.env.CASES ?? 12);

test(`counts one state per symmetry class and preserves every verdict on ${CASES} random protocols`, () => {
  let shown = 0;
  let saved = 0;
  for (let seed = 1; seed <= CASES; seed++) {
    const { system, faults, properties, renamer, found } = randomSymmetricCase(seed);
    const result = explore(system, { faults, properties, reduce: { symmetry: true } });
    const { verdicts } = found;
    expect(
      result.properties.map(({ name, kind, verdict, steps }) => ({
        name,
        kind,
        steps,
        verdict: verdict === 'never' ? 'not found' : verdict,
      })),
    ).toEqual(verdicts);
    // Each trace is a run of the unreduced system.
    for (const [i, { kind, run, moves, steps }] of result.properties.entries()) {
      if (run === null || moves === null) continue;
      shown += 1;
      expect(moves).toHaveLength(steps as number);
      expect(properties[i]?.holds(run.end)).toBe(kind === 'sometimes');
      expect(replay(system, moves)).toEqual(run);
    }
    const whole = orbits(system, faults, renamer);
    const { states } = explore(system, { faults, reduce: { symmetry: true } });
    expect({ seed, states }).toEqual({ seed, states: whole.orbits });
    if (states < whole.states) saved += 1;
  }
  expect(shown).toBeGreaterThan(CASES / 10);
  expect(saved).toBeGreaterThan(CASES / 2);
});
