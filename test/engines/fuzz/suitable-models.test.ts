/** The README's tolerance example, carried over to other protocols, with the mistakes that one makes on the way. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  type AnyRole,
  attackIn,
  bracha,
  consistency,
  decisionsIn,
  eventually,
  fuzz,
  generals,
  IC1,
  machine,
  majorityVote,
  obedience,
  oralMessages,
  type ProtocolSize,
  phaseKing,
  phaseKingNode,
  replay,
  signedMessages,
  silent,
  system,
  type ToleranceOptions,
  type ToleranceRow,
  termination,
  tolerance,
  toleranceMap,
  totality,
  traitorProbability,
  unanimity,
  uniform,
  type Value,
} from '../../../src/index.js';

type Build = Parameters<typeof tolerance>[0];

const CONSENSUS = [consistency, unanimity, termination];
const BROADCAST = [consistency, obedience, termination];
const RELIABLE_BROADCAST = {
  properties: [consistency, obedience, totality],
  timing: 'asynchronous',
} as const;

const attack = (build: Build, nodes: number[], options: object = {}, traitors = [1]) =>
  tolerance(build, { nodes, traitors }, {
    properties: CONSENSUS,
    timing: 'synchronous',
    values: [0, 1],
    limits: { steps: 15_000 },
    ...options,
  } as ToleranceOptions);

const attackOne = (build: Build, nodes: number, options: object = {}) =>
  attack(build, [nodes], options)[0] as ToleranceRow;

const summarize = (rows: ToleranceRow[]) =>
  rows.map(({ verdict, warning }) => (warning === undefined ? verdict : warning));

const withRole =
  (role: AnyRole) =>
  ({ nodes }: ProtocolSize) =>
    system({ nodes, role });

const king = withRole(phaseKingNode(1, 2));

/** Broadcasts its vote, and decides `conclude` of the votes after a round. */
const createVoter = (conclude: (votes: unknown[]) => unknown, choose = (input: unknown) => input) =>
  machine<{ votes: unknown[] }, { type: 'Vote'; vote: unknown }>({
    state: () => ({ votes: [] }),
    start(me, node) {
      me.votes.push(choose(node.input));
      node.broadcast({ type: 'Vote', vote: choose(node.input) });
      node.setTimer('count', 2);
    },
    on: {
      Vote(me, { vote = null }) {
        me.votes.push(vote);
      },
    },
    timer: {
      count(me, node) {
        const decision = conclude(me.votes);
        if (decision !== undefined) node.decide(decision as Value);
      },
    },
  });

/** It reads no input, and decides whether another node has voted. */
const hearsAnyone = withRole(
  machine<{ hasHeard: boolean }, { type: 'Vote' }>({
    state: () => ({ hasHeard: false }),
    start(_me, node) {
      node.broadcast({ type: 'Vote' });
      node.setTimer('count', 2);
    },
    on: {
      Vote(me) {
        me.hasHeard = true;
      },
    },
    timer: { count: (me, node) => node.decide(Number(me.hasHeard)) },
  }),
);

describe('a built-in experiment is broken exactly where its theorem does not apply', () => {
  const cases: [string, Build, number[], object][] = [
    ['phase king', ({ nodes, traitors }) => phaseKing({ nodes, depth: traitors }), [4, 5], {}],
    ['phase king without traitors', ({ nodes }) => phaseKing({ nodes, traitors: 0 }), [4, 5], {}],
    ['phase king without values', phaseKing, [4, 5], { values: undefined }],
    ['oral messages', oralMessages, [3, 4], { properties: BROADCAST }],
    [
      'generals with a random order',
      ({ nodes }) => generals({ nodes, depth: 1 }),
      [3, 4],
      { properties: BROADCAST },
    ],
    [
      'Bracha',
      bracha,
      [3, 4],
      { ...RELIABLE_BROADCAST, properties: [consistency, totality], limits: { steps: 30_000 } },
    ],
    ['random traitors', ({ nodes }) => traitorProbability({ nodes }), [3, 4], { properties: BROADCAST }],
  ];
  test.each(cases)('%s', (_, build, nodes, options) => {
    expect(summarize(attack(build, nodes, options))).toEqual(['violated', 'open']);
  });

  test('signed messages need no third loyal node, and no size saves a majority vote', () => {
    const signed: Build = (size) => signedMessages({ ...size, signatures: 'symbolic' });
    expect(summarize(attack(signed, [3], { properties: BROADCAST }))).toEqual(['open']);
    expect(summarize(attack(majorityVote, [4, 7]))).toEqual(['violated', 'violated']);
  });

  test('an experiment that is passed by name is built for the traitors of each size', () => {
    expect(attack(oralMessages, [7], { properties: BROADCAST }, [2])[0]?.verdict).toBe('open');
  });

  test('one that is given a depth of 1 against two traitors is told so', () => {
    const [row] = attack((size) => oralMessages({ ...size, depth: 1 }), [7], { properties: BROADCAST }, [2]);
    expect(row?.warning).toMatch(/built to tolerate with depth: 1.*set `depth` to the number of traitors/);
  });

  test('an attack replays on an experiment that would toss its inputs', () => {
    const three = generals({ nodes: 3, depth: 1 });
    const found = fuzz(three, { properties: [consistency], timing: 'synchronous', faults: { byzantine: 1 } });
    const { moves, faults } = attackIn(found);
    expect(decisionsIn(replay(three, moves, { faults }).end)).toHaveLength(2);
  });
});

test("a system with the user's own traitors is refused with the form that works", () => {
  const build: Build = ({ nodes }) => generals({ nodes, depth: 1, order: 1, traitors: { 2: silent } });
  expect(() => attack(build, [4])).toThrow(/node 2.*Leave out `faults.byzantine`.*`traitors`/);
});

test('the error of a handler that counts on every vote names the silent traitor', () => {
  const counting = createVoter((votes) => (votes[4] as object).constructor.length);
  expect(() => attack(withRole(counting), [5], { properties: [consistency] })).toThrow(
    /node \d is a traitor\. Traitors may stay silent/,
  );
});

describe('a violation that needs no traitor', () => {
  const slow: Build = ({ nodes }) =>
    system({ nodes, role: phaseKingNode(1, 2), network: { delay: uniform(1, 5) } });
  const cases: [string, Build, object, RegExp][] = [
    ['obedience on consensus', king, { properties: BROADCAST }, /property of broadcast.*use `unanimity`/],
    ['a round below the delay bound', withRole(phaseKingNode(1, 0.5)), {}, /up to 1 ms.*each round longer/],
    ['a delay above the round', slow, {}, /up to 5 ms.*each round longer/],
    ['rounds under asynchronous timing', king, { timing: 'asynchronous' }, /set timing: 'synchronous'/],
    ['no values', hearsAnyone, { values: undefined, properties: [obedience] }, /no inputs.*`values`/],
    ['no decision', withRole(createVoter(() => undefined)), {}, /No node decides.*reach decide/],
    [
      'booleans for bits',
      withRole(createVoter(([own]) => own === 1)),
      { properties: [unanimity] },
      /type boolean.*type number/,
    ],
    ['words for bits', king, { values: ['attack', 'retreat'] }, /type number.*type string/],
    [
      'a fixed input',
      withRole(
        createVoter(
          ([own]) => own,
          () => 0,
        ),
      ),
      {},
      /ignore the inputs.*node\.input/,
    ],
  ];
  test.each(cases)('names its cause: %s', (_, build, options, cause) => {
    const row = attackOne(build, 5, options);
    expect(row).toMatchObject({ verdict: 'violated', withoutTraitors: true, attack: { traitors: [] } });
    expect(row.attack?.cause).toMatch(cause);
    expect(row.warning).toContain(`without any traitor. ${row.attack?.cause}`);
  });

  test('is not blamed on missing decisions if the property does not ask for any', () => {
    const gossip = machine<{ heard: boolean }, { type: 'News' }>({
      state: () => ({ heard: false }),
      start: (_, node) => node.broadcast({ type: 'News' }),
      on: {
        News(me) {
          me.heard = true;
        },
      },
    });
    const allHear = eventually('all hear', ({ nodes }) =>
      nodes.every(
        ({ byzantine, state }) => byzantine || (state as { heard: boolean } | null)?.heard === true,
      ),
    );
    const found = fuzz(system({ nodes: 3, role: gossip }), {
      properties: [allHear],
      faults: { byzantine: 1, lose: 'any' },
    });
    expect(found.properties[0]?.cause).toMatch(/other faults/);
  });

  test("is not blamed on the decisions' type if only different inputs lead to a special value", () => {
    const cautious = createVoter((votes) => (new Set(votes).size === 1 ? votes[0] : 'none'));
    expect(attackOne(withRole(cautious), 4, { properties: [obedience] }).warning).toMatch(/use `unanimity`/);
  });

  test('is found even if the first counterexample has a traitor, on every seed', () => {
    for (const seed of [1, 2, 3, 4, 5, 6])
      expect(attackOne(king, 4, { properties: [obedience], seed }).withoutTraitors).toBe(true);
  });

  test('is marked in the story, on the map and in its table, unlike an attack', () => {
    const results = { wrong: attack(king, [5], { properties: BROADCAST }), right: attack(king, [4]) };
    expect(attackIn(results.wrong).story).toMatch(/^No traitor is needed\..*use `unanimity`/s);
    expect(attackIn(results.right).story).not.toContain('No traitor');
    const map = toleranceMap(results);
    expect(JSON.stringify(map.layout.annotations)).toMatch(
      /"obedience<br>broken".*"broken".*"broken without traitors"/,
    );
    expect(map.alt).toContain('wrong with 1 traitor: broken without traitors at 5 nodes.');
    expect(map.rows.map(({ note }) => note)).toEqual(['needs no traitor', '']);
  });

  test('is marked without a warning if it comes from the partial synchrony that was asked for', () => {
    const row = attackOne(king, 5, { timing: 'partial' });
    expect([row.withoutTraitors, row.warning]).toEqual([true, undefined]);
    expect(toleranceMap([row]).alt).toContain('broken without traitors');
    expect(attackIn([row]).story).toContain('Late messages are enough');
  });

  test('names the other faults if they are enough', () => {
    const options = { properties: [consistency], timing: 'synchronous', values: [0, 1] } as const;
    const found = fuzz(king({ nodes: 5, traitors: 1 }), {
      ...options,
      faults: { byzantine: 1, lose: 'any' },
    });
    expect(found.properties[0]).toMatchObject({
      withoutTraitors: true,
      cause: expect.stringMatching(/other faults/),
    });
  });
});

describe('an attack on a property that a broadcast does not promise', () => {
  test('termination suggests totality if there are no timers', () => {
    const row = attackOne(bracha, 4, { ...RELIABLE_BROADCAST, properties: BROADCAST });
    expect(row.withoutTraitors).toBe(false);
    expect(row.warning).toMatch(/use `totality`/);
  });

  test('unanimity suggests obedience', () => {
    expect(attackOne(({ nodes }) => generals({ nodes, depth: 1, order: 1 }), 4).warning).toMatch(
      /use `obedience`/,
    );
  });
});

describe('finding no attack comes with a caveat', () => {
  const safety = { properties: [consistency, obedience] };
  const mute = machine({ state: ({ input }) => ({ input }), timer: { wait() {} } });
  const trusting = machine<{ first: unknown }, { type: 'Vote'; bits: unknown[] }>({
    state: () => ({ first: null }),
    start(_, node) {
      node.broadcast({ type: 'Vote', bits: [node.input] });
      node.decide(0);
    },
    on: {
      Vote(me, { bits }) {
        me.first = bits[0];
      },
    },
    timer: { wait() {} },
  });
  const onlyFirst: Build = ({ nodes }) =>
    system({ nodes, role: (id) => createVoter(([own]) => (id === 0 ? own : undefined)) });
  const cases: [string, Build, object, RegExp][] = [
    ['no decisions', withRole(createVoter(() => undefined)), safety, /No node decides/],
    [
      'no decisions',
      withRole(createVoter(() => undefined)),
      { properties: [IC1] },
      /'IC1' had nothing to judge/,
    ],
    ['no decisions', withRole(mute), safety, /No loyal node decided.*`termination`/],
    ['one decider', onlyFirst, safety, /No two loyal nodes decided/],
    ['no inputs', hearsAnyone, { values: undefined }, /node\.input is null.*`values`/],
    [
      'inputs ignored',
      withRole(
        createVoter(
          ([own]) => own,
          () => 0,
        ),
      ),
      { properties: [consistency] },
      /ignore the inputs/,
    ],
    ['no timers', bracha, { properties: [consistency] }, /Set timing: 'asynchronous'/],
    [
      'handler failed',
      withRole(trusting),
      { properties: [consistency], malformed: true },
      /'on Vote' fails on a traitor's message/,
    ],
    ['few runs', king, { limits: { steps: 2_000 } }, /fewer than 100 runs.*Raise `limits.steps`/],
  ];
  test.each(cases)('%s (%#)', (caveat, build, options, warning) => {
    const row = attackOne(build, 5, options);
    expect(row).toMatchObject({
      verdict: 'open',
      caveats: [caveat],
      warning: expect.stringMatching(warning),
    });
    const map = toleranceMap([row]);
    expect(JSON.stringify(map.layout.annotations)).toMatch(
      /"\?".*"no attack found \((?!weak evidence)[a-z ]+\)"/,
    );
    expect(map.rows[0]?.note).toContain(caveat);
  });
});

test.each([
  ['one decider', 'only a client decides', (id: number, input: number) => (id === 0 ? input : undefined)],
  ['inputs ignored', 'a control always decides 0', () => 0],
])("a search stays open with the caveat '%s' if %s, as its author intends", (caveat, _, choose) => {
  const role = machine<object, never, number>({
    state: () => ({}),
    start(_me, node) {
      const decision = choose(node.id, node.input);
      if (decision !== undefined) node.decide(decision);
    },
  });
  const options = {
    properties: [consistency],
    faults: { byzantine: 1 },
    values: [0, 1],
    limits: { steps: 3000 },
  };
  const { properties, caveats } = fuzz(system({ nodes: 4, role }), options);
  expect(properties[0]?.verdict).toBe('open');
  expect(caveats).toContain(caveat);
});
