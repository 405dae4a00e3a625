/** No exported builder of roles, systems or experiments ignores or misreads an argument or an option. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import type { ParameterSpec } from '../../src/experiments/define-experiment.js';
import * as library from '../../src/index.js';
import { type Fields, isRecord } from '../../src/util/arguments/argument-checks.js';
import { call, type Name } from '../api/arguments/refusals.js';

const { ArgumentError, constant, list, ownBit, run, silent, system, together, topology, uniform } = library;

/** The compiler demands a case for each of these, but misses some generic ones. The cases of experiments are derived from their parameters. */
type Builder = {
  [name in Name]: (typeof library)[name] extends { experiment: string }
    ? never
    : (typeof library)[name] extends (...given: never[]) => infer Built
      ? [Built] extends [never]
        ? never
        : Built extends { start: unknown } | { roles: unknown } | { slide: unknown }
          ? name
          : never
      : never;
}[Name];

/** Two valid values that must behave differently. */
type Pair = readonly [usual: unknown, other: unknown];
type Argument = Pair | { readonly [option: string]: Pair };

const ring = topology('ring', 4);
const shapes: Pair = [topology('complete', 4), ring];
const initiators: Pair = [[{ node: 0, at: 1 }], [{ node: 1, at: 2 }]];
const delay: Pair = [uniform(1, 4), constant(2)];
const roles: Pair = [library.majorityVoter(5), library.majorityVoter(2)];
const objects: Pair = [list, { ...list, first: ['x'] }];
const timeout: Pair = [5, 12];
const accepts: Pair = [() => true, () => false];
const balances: Pair = [
  [9, 9, 9, 9],
  [8, 8, 8, 8],
];
const paxos = { timeout, backoff: ['random', 'none'], rounds: [3, 1] } as const;
const commit = { timeout, onTimeout: [() => 'abort', () => 'wait'] } as const;
const raft = {
  election: [uniform(5, 15), uniform(9, 20)],
  heartbeat: [3, 4],
  terms: [undefined, 1],
  mutant: ['none', 'votes-twice'],
} as const;
const heartbeats = { beats: [4, 2], every: [3, 5] } as const;
const detector = { timeout: [2, 3], beats: [4, 1], grows: [1, 3] } as const;
const snapshots: Argument[] = [[ownBit, silent], { topology: shapes, initiators }];
const returning = (a: unknown, b: unknown): Pair => [() => a, () => b];
const named = (name: string, [a, b]: Pair): Pair => [{ [name]: a }, { [name]: b }];
const declarations = {
  needs: [{}, { noDuplicates: 'it counts' }],
  bundles: [{}, { Ping: 'items' }],
} as const;
const PING = { type: 'Ping' };
const steps = returning({ last: 1 }, { last: 2 });
const assignments = [1, 2].map((last) => (me: { last: number }) => {
  me.last = last;
}) as unknown as Pair;
const handlers = (pair: Pair) => ({
  on: named('Ping', pair),
  timer: named('tick', pair),
  toss: named('coin', pair),
});

const answering: library.AnyRole = {
  start: () => ({}),
  on: {
    Call: (me: object, { command }: { command: { seq: number } }, from: number) => [
      me,
      library.send(from, { type: 'Reply', seq: command.seq, result: '' }),
    ],
  },
};

const CASES: Record<Builder, readonly Argument[]> & Partial<Record<Name, readonly Argument[]>> = {
  acceptorTelling: [[[1], [2]]],
  anything: [roles, [[1], [2]]],
  asking: [[[{ node: 2, at: 1, operation: 'a' }], [{ node: 2, at: 2, operation: 'b' }]]],
  bank: [{ topology: shapes, balances, transfers: [[{ at: 1, from: 0, to: 1, amount: 1 }], []] }],
  benOrNode: [{ tolerates: [1, 0], rounds: [9, 1], otherwise: ['toss', 'keep'], recurring: [false, true] }],
  brachaNode: [[1, 0], { amplify: [true, false] }],
  bully: [{ timeout, initiators }],
  commitByPaxos: [paxos],
  coordinator: [commit],
  diners: [{ meals: [2, 1], rest: [9, 5], eat: [1, 2] }],
  experiment: [
    {
      name: ['a', 'b'],
      about: ['a', 'b'],
      slide: ['a', 'b'],
      parameters: [{}, { loss: library.paxos.parameters.loss }],
      system: returning(
        { nodes: 1, role: silent, outcomes: { done: () => true } },
        { nodes: 2, role: silent, outcomes: { done: () => true } },
      ),
      exact: returning({}, { done: 1 }),
      unproven: returning(null, { range: 'none', expected: { done: true } }),
      means: returning({}, { cost: 1 }),
    },
  ],
  experimentNamed: [['paxos', 'duel']],
  failureDetectorNode: [detector],
  floodSetNode: [{ rounds: [2, 1], step: [2, 3] }],
  general: [[3, 1]],
  generals: [{ nodes: [4, 5], depth: [1, 0], order: [1, 0], traitors: [{ 2: silent }, {}], loss: [0, 0.5] }],
  gossipNode: [{ exchange: ['push', 'pull'], fanout: [1, 2], rounds: [2, 1], every: [3, 4] }],
  heartbeatSender: [heartbeats],
  leader: [[3, 1], timeout, [library.majority, () => true]],
  localCopies: [objects],
  lockedCounter: [{ kept: ['server', 'log'], timeout, delay, crash: [[], [{ node: 0, at: 1 }]], accepts }],
  lockUser: [{ store: [3, 2], at: [1, 2], work: [1, 2], timeout }],
  lying: [roles, returning(0, 1)],
  machine: [
    {
      state: returning({ last: 0 }, { last: 9 }),
      start: [
        (
          _: unknown,
          node: {
            broadcast(message: object): void;
            setTimer(name: string, ms: number): void;
            toss(name: string, sides: number): void;
          },
        ) => {
          node.broadcast(PING);
          node.setTimer('tick', 1);
          node.toss('coin', 2);
        },
        () => {},
      ],
      ...handlers(assignments),
      stable: [['last'], []],
      recover: [() => {}, assignments[1]],
      ...declarations,
    },
  ],
  majorityByDeadline: [timeout],
  majorityVoter: [timeout],
  mutantSnapshotting: [['none', library.snapshotMutants[1]], ...snapshots],
  mutualExclusionNode: [{ use: [1, 2], initiators }],
  observed: [
    [system({ nodes: 3, role: silent }), system({ nodes: 4, role: silent })],
    {
      clients: [[1], [1, 2]],
      calls: returning([{ operation: 'read', answer: 0 }], []),
      object: [0, 1].map((first) => ({
        name: 'constant',
        first,
        apply: (value: number) => [value, value],
      })) as unknown as Pair,
    },
  ],
  oneServer: [objects, [0, 1]],
  oralGeneral: [[1, 0], timeout],
  participant: [commit],
  paxosLedBy: [[2, 1], timeout],
  paxosNode: [paxos],
  perhaps: [[0.5, 0], roles, roles],
  phaseKingNode: [[1, 0], timeout],
  proposing: [
    [
      [1, 1, 1, 1],
      [2, 2, 2, 2],
    ],
  ],
  raftDeciding: [raft],
  raftNode: [raft],
  randomBank: [{ topology: shapes, balances, payments: [3, 1], every: [2, 3], most: [3, 1] }],
  referenceAcceptor: [['none', 'forget-promise']],
  referenceLeader: [
    [2, 1],
    ['none', 'half-quorum'],
  ],
  replicated: [objects],
  replicatedLog: [{ ...paxos, steady: [false, true] }],
  resendingGeneral: [[3, 1], timeout],
  ringElection: [{ initiators }],
  role: [
    {
      start: returning(
        [{}, library.broadcast(PING), library.setTimer('tick', 1), library.toss('coin', 2)],
        {},
      ),
      ...handlers(steps),
      stable: steps,
      recover: [(kept: unknown) => kept, () => ({})],
      acceptsNullInput: [false, true],
      ...declarations,
    },
  ],
  signedGeneral: [[1, 0], timeout, ['symbolic', 'ed25519']],
  smallSnapshotBank: [
    { channels: ['complete', 'ring'], mutant: ['none', library.snapshotMutants[1]], fifo: [true, false] },
  ],
  snapshotBank: [{ balance: [10, 20], snapshots: initiators, delay }],
  snapshotting: snapshots,
  stopping: [roles, { after: [9, 2], within: [undefined, 2] }],
  store: [{ accepts }],
  storeCluster: [
    [answering, silent],
    {
      clients: [2, 1],
      calls: [2, 1],
      network: [{}, { loss: 0.5 }],
      faults: [{}, { crash: [{ node: 0, at: 1 }] }],
      until: [50, 2],
    },
  ],
  system: [
    {
      name: ['a', 'b'],
      nodes: [2, 3],
      role: [silent, library.alwaysZero],
      inputs: [undefined, [1, 1]],
      network: [
        {},
        {
          loss: 0.5,
          delay: constant(2),
          lifetime: 9,
          fifo: true,
          duplication: 0.1,
          partitions: [{ from: 1, until: 2, groups: [[0], [1]] }],
        },
      ],
      faults: [{}, { crash: [{ node: 0, at: 1, recoverAfter: 1, chance: 0.5 }], byzantine: { 1: silent } }],
      loyal: [[], [0]],
      faulty: [[], [1]],
      outcomes: named('done', accepts),
      measures: [{}, { cost: () => 1 }],
      exact: [{}, { done: 1 }],
      parameters: [{}, { size: 1 }],
      symmetry: [[], [[0, 1]]],
      until: [5, 6],
    },
  ],
  timedLeader: [{ leaders: [2, 1], wait: timeout, spread: [2, 5] }],
  together: [named('part', roles)],
  tokenRing: [{ topology: shapes, hold: [1, 2], passes: [5, 1] }],
  withHistory: [[library.raftNode({ election: uniform(5, 9) }), library.raftNode()]],
  workQueue: [{ topology: shapes, work: [5, 2], each: [1, 2] }],
  writing: [{ entries: [2, 1], every: [1, 2] }],
};

type Role = library.AnyRole;
const beside = (parts: { [name: string]: Role }) => (role: Role) => ({ role: together({ ...parts, role }) });
const leading = (followers: Role) => (role: Role) => ({ role: (id: number) => (id < 2 ? role : followers) });
const following = (first: Role) => (role: Role) => ({ role: (id: number) => (id === 0 ? first : role) });
const voting = () => ({ inputs: Array(4).fill('yes') });
const pair = () => ({ nodes: 2, inputs: [1, 1] });
const lockServer = library.oneServer(library.lock);

/** The system options for the roles that do nothing among four copies of themselves. */
const SETTINGS: { readonly [name: string]: (role: Role) => object } = {
  acceptorTelling: following(library.leader(3, 12)),
  commitByPaxos: voting,
  diners: () => ({ network: { delay: uniform(0, 0.1) } }),
  failureDetectorNode: following(library.heartbeatSender({ beats: 4, every: 3 })),
  general: pair,
  leader: beside({ acceptor: library.acceptor }),
  lockUser: beside({ lockServer, store: library.store() }),
  oneServer: beside({ client: library.asking([{ node: 2, at: 1, operation: 'a' }]) }),
  paxosNode: beside({ wish: library.proposing() }),
  referenceAcceptor: following(library.referenceLeader(1, 'none')),
  referenceLeader: leading(library.referenceAcceptor('none')),
  replicatedLog: beside({ writer: library.writing({ entries: 2, every: 3 }) }),
  resendingGeneral: pair,
  store: beside({ lockServer, user: library.lockUser({ store: 3, at: 1, work: 1, timeout: 9 }) }),
  watcher: following(library.heartbeatSender({ beats: 4, every: 3 })),
};

/** Returns what a user can see of a role, a system or an experiment, apart from the parameters that it merely repeats. */
function observe(name: string, built: Role | library.System | library.Experiment, seed: number): string {
  if (typeof built === 'function')
    return JSON.stringify([{ ...built }, built(), built.means({}, {} as never)]);
  const hosted =
    'roles' in built
      ? built
      : system({
          nodes: 4,
          role: built,
          inputs: [1, 0, 1, 0],
          network: { loss: 0.2, delay: uniform(1, 4), fifo: true },
          faults: { crash: [{ node: 1, at: 6, recoverAfter: 2, chance: 0.3 }] },
          until: 80,
          ...SETTINGS[name]?.(built),
        });
  const { events, messages, end, outcomes } = run(hosted, { seed, until: hosted.until ?? 100 });
  const settings =
    name === 'system' ? [hosted, Object.keys(hosted.measures)] : [hosted.network, hosted.roles];
  return JSON.stringify([events, messages, end, outcomes, settings]);
}

function choosePair(spec: ParameterSpec): Pair {
  if (spec.kind === 'word') return [spec.default, spec.choices.find((word) => word !== spec.default)];
  if (spec.kind === 'delay') return [spec.default, 'constant:3'];
  return [
    spec.default,
    spec.kind === 'probability' ? 0.6 : spec.kind === 'whole' ? spec.default + 1 : spec.default / 2,
  ];
}

const ONE_TRAITOR: { readonly traitors: Pair } = { traitors: [1, 2] };
const LOSSY: { readonly loss: Pair } = { loss: [0.2, 0.6] };

/** Values for the parameters that matter only in a particular setting. */
const OVERRIDES: { readonly [name: string]: { readonly [option: string]: Pair } } = {
  benOr: { depth: [2, 1] },
  bracha: ONE_TRAITOR,
  gossip: { rounds: [2, 3] },
  majorityVote: ONE_TRAITOR,
  oralMessages: ONE_TRAITOR,
  paxos: LOSSY,
  paxosCrash: LOSSY,
  phaseKing: ONE_TRAITOR,
  raft: { spread: [10, 20] },
  referencePaxos: { acceptors: [4, 3], mutant: ['none', 'half-quorum'] },
  signedMessages: ONE_TRAITOR,
  twoGeneralsResend: LOSSY,
};

const experimentCases = Object.entries(library).flatMap(([name, value]) => {
  const found = library.experiments.find((one) => one === value);
  if (found === undefined) return [];
  const pairs = Object.entries(found.parameters).map(([key, spec]) => [key, choosePair(spec)]);
  return [
    [name, [{ delay: [constant(1), constant(2)], ...Object.fromEntries(pairs), ...OVERRIDES[name] }]] as [
      string,
      Argument[],
    ],
  ];
});

/** Yields copies of a value in which one part has another type or an unknown field, each with a description. */
function* corrupt(value: unknown, path: string): Generator<[string, unknown]> {
  if (value === undefined) return;
  const wrong = {
    number: 2,
    string: '2',
    boolean: true,
    function: () => 2,
    array: [2],
    object: { unknown: true },
    Map: new Map([[1, silent]]),
    NaN: Number.NaN,
  };
  const kind = Array.isArray(value) ? 'array' : typeof value;
  for (const [type, other] of Object.entries(wrong)) if (type !== kind) yield [`${path}: ${type}`, other];
  if (
    typeof value !== 'object' ||
    value === null ||
    'roles' in value ||
    ('start' in value && path.includes('.'))
  )
    return;
  if (isRecord(value)) yield [`${path}: unknown field`, { ...value, unknown: true }];
  for (const [key, part] of Object.entries(value).slice(0, Array.isArray(value) ? 1 : undefined)) {
    for (const [text, other] of corrupt(part, `${path}.${key}`))
      yield [text, Array.isArray(value) ? value.with(0, other) : { ...value, [key]: other }];
  }
}

/** The corruptions that leave a valid argument. */
const VALID = [
  /^.* argument 0\.(network\.)?(delay|election): (number|string)$/,
  // These hold any data of the user's.
  /\.(operation|first|inputs\.\d|parameters\.size)\b/,
  /^system argument 0\.parameters: unknown field$/,
  // Data may carry labels. Its other fields are all required, so a misspelling is still refused.
  /(\.delay|\.election|^asking .*): unknown field/,
  /^((localCopies|oneServer|replicated) argument 0|observed .*object)(\.name|: unknown field)/,
  // A group of listeners.
  /^anything argument 1\.0: array/,
  // A falsy value, as from `count && { … }`, means no traitors.
  /^generals .*\.traitors: NaN/,
];

function catchError(attempt: () => unknown): unknown {
  try {
    attempt();
    return null;
  } catch (error) {
    return error;
  }
}

const isPair = (argument: Argument): argument is Pair => Array.isArray(argument);
const SEEDS = library.range(1, 30, 1);

describe.each([...Object.entries(CASES), ...experimentCases])('%s', (name, parameters) => {
  const build = call[name as Name];
  const usual = parameters.map((one) =>
    isPair(one) ? one[0] : Object.fromEntries(Object.entries(one).map(([key, [value]]) => [key, value])),
  );
  const hasExclusiveOptions = name === 'stopping';
  const variants = parameters.flatMap((one, i): [string, unknown[]][] =>
    isPair(one)
      ? [[`argument ${i}`, usual.with(i, one[1])]]
      : Object.entries(one).map(([key, [, other]]) => [
          key,
          usual.with(i, { ...(!hasExclusiveOptions && (usual[i] as Fields)), [key]: other }),
        ]),
  );

  test('has a case for every option that it lists', () => {
    expect(parameters.length).toBeGreaterThanOrEqual(build.length);
    for (const [i, options] of parameters.entries()) {
      if (isPair(options)) continue;
      const error = catchError(() => build(...usual.with(i, { ...(usual[i] as Fields), unknown: true })));
      const listed = /it takes (.*)\./.exec(String(error))?.[1]?.split(', ');
      expect(listed?.sort()).toEqual(Object.keys(options).sort());
    }
  });

  test('behaves differently for another value of each option', () => {
    const usualBySeed: string[] = [];
    const observeUsual = (seed: number) => (usualBySeed[seed] ??= observe(name, build(...usual), seed));
    const ignored = variants.filter(([, given]) =>
      SEEDS.every((seed) => observe(name, build(...given), seed) === observeUsual(seed)),
    );
    // A bank uses its topology only to validate the transfers.
    expect(ignored.map(([option]) => option)).toEqual(name === 'bank' ? ['topology'] : []);
  });

  test('refuses wrong types and unknown names', () => {
    const accepted = new Set<string>();
    for (const given of [usual, ...variants.map(([, one]) => one)]) {
      for (const [i, argument] of given.entries()) {
        for (const [text, wrong] of corrupt(argument, `argument ${i}`)) {
          if (VALID.some((pattern) => pattern.test(`${name} ${text}`))) continue;
          if (!(catchError(() => build(...given.with(i, wrong))) instanceof ArgumentError))
            accepted.add(text);
        }
      }
    }
    expect(accepted.size, [...accepted].join('; ')).toBe(0);
  });
});
