/** A claim names the inputs and outcomes that it covers, and a default that may not suit the protocol is pointed out. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  always,
  compare,
  consistency,
  curve,
  decisionsIn,
  type End,
  explain,
  inRounds,
  lossCurve,
  machine,
  rare,
  run,
  type System,
  sample,
  solve,
  system,
  termination,
  tolerance,
  toleranceMap,
  unanimity,
} from '../../../src/index.js';
import { captureWarnings } from '../compare/protocols.js';
import { phaseKing, type RoundDefinition } from './textbook-protocols.js';

const QUICK = { trials: 20, workers: 1 };
const VOTES = ['yes', 'no'];
const ONE_ASSIGNMENT = /only one assignment of inputs.*second argument.*option `values`/;

const prove = (built: System, options: object = {}) =>
  tolerance(() => built, { nodes: [built.nodes], traitors: [1] }, { strategy: 'crash', ...options });

function compareCrashes(built: System, options: object = {}) {
  const rows = compare({ Mine: built }, { traitors: [0, 1], strategy: 'crash' }, { ...QUICK, ...options });
  return { row: rows[1]!, caption: curve(rows, { x: 'traitors', y: 'success' }).caption };
}

/** It takes silence for a yes, so it commits against the vote of a node that crashes. */
const createCommit = (rounds: number, outcomes: System['outcomes'], parts: object = {}) => {
  const role = inRounds({
    rounds,
    values: VOTES,
    state: ({ input }) => ({ vote: input }),
    send: (me) => me.vote,
    receive(me, heard, round, node) {
      if (heard.includes('no')) me.vote = 'no';
      if (round === rounds) node.decide(me.vote === 'yes' ? 'commit' : 'abort');
    },
  });
  return system({ nodes: 3, role, inputs: ['yes', 'yes', 'yes'], outcomes, ...parts });
};

const success = ({ nodes }: End) =>
  nodes.every((node) => node.crashed || node.byzantine || node.decided !== undefined);
const vetoed = (end: End, { inputs }: System) => decisionsIn(end).includes('commit') && inputs.includes('no');

describe('a broken commit whose own inputs are all yes', () => {
  const commit = createCommit(2, { success, unsafe: vetoed });
  const SCOPE = "only for fixed inputs (all 'yes')";

  test('is proved only for those, as the map, its key, its row and its caption say', () => {
    const map = toleranceMap(prove(commit));
    const drawn = JSON.stringify(map.layout.annotations).replaceAll('<br>', ' ');
    expect(drawn).toContain('"proved*"');
    for (const text of [drawn, map.rows[0]?.inputs, map.caption, map.alt]) expect(text).toContain(SCOPE);
    expect(map.caption).not.toContain('weak');
  });

  test('gets the same warning, once, from tolerance and compare', () => {
    const warnings = captureWarnings();
    const { warning } = prove(commit)[0]!;
    const { row, caption } = compareCrashes(commit);
    expect(warning).toMatch(ONE_ASSIGNMENT);
    expect(warnings()).toBe(`Warning: Mine: ${warning}`);
    for (const text of [caption, explain(row).attack]) expect(text).toContain(SCOPE);
  });

  test.each([['fixed'], [['yes']]])('keeps its scope but has no warning with values: %j', (values) => {
    const warnings = captureWarnings();
    expect(toleranceMap(prove(commit, { values })).rows).toMatchObject([{ inputs: SCOPE, warning: 'no' }]);
    expect(compareCrashes(commit, { values }).caption).toContain(SCOPE);
    expect(warnings()).toBe('');
  });

  test('is broken once the warning is followed', () => {
    expect(prove(commit, { values: VOTES })[0]?.property).toBe('not unsafe');
    expect(compareCrashes(commit, { values: VOTES }).row.unsafe.rate).toBe(1);
  });
});

describe('a claim on guessed inputs names them', () => {
  test('for 2-set agreement, which two values cannot break', () => {
    const role = inRounds({
      rounds: 1,
      values: [[0], [1], [2]],
      send: (_me, _round, node) => [Number(node.input)],
      receive: (_me, heard, _round, node) => node.decide(Math.min(...heard.flatMap((one) => one ?? []))),
    });
    const properties = [always('two values', (end) => decisionsIn(end).length <= 2)];
    const draw = (options: object) =>
      toleranceMap(
        tolerance(
          () => system({ nodes: 3, role }),
          { nodes: [3] },
          { properties, faults: { lose: 'any' }, ...options },
        ),
      );
    expect(draw({}).rows).toMatchObject([{ result: 'proved', inputs: 'for all inputs among 0 and 1' }]);
    expect(JSON.stringify(draw({}).layout.annotations)).not.toContain('*');
    expect(draw({ values: [0, 1, 2] }).rows).toMatchObject([{ result: 'broken' }]);
  });

  test('for a machine that looks for a word', () => {
    const role = machine<{ isVetoed: boolean }, { type: 'Vote'; vote: string }, string>({
      state: () => ({ isVetoed: false }),
      start(_me, node) {
        node.toEveryone({ type: 'Vote', vote: node.input });
        node.setTimer('end', 2);
      },
      on: {
        Vote(me, { vote }) {
          me.isVetoed ||= vote === 'no';
        },
      },
      timer: { end: (me, node) => node.decide(me.isVetoed ? 'abort' : 'commit') },
    });
    const { caption } = compareCrashes(system({ nodes: 3, role }), {
      properties: [consistency, termination],
    });
    expect(caption).toMatch(/exhaustive search.*for all inputs among 0 and 1/);
  });
});

test('a proof names each outcome that it did not judge, even beside a property of that name', () => {
  const commit = createCommit(2, { success, vetoed, unsafe: () => false });
  const stated = { properties: [consistency, always('vetoed', () => true)], values: VOTES };
  const BOTH = 'The proof does not cover the outcomes “success” and “vetoed”.';
  expect(prove(commit, stated)[0]?.provisos).toEqual(['The proof does not cover the outcome “vetoed”.']);
  expect(compareCrashes(commit, stated).caption).toContain('does not cover the outcome “vetoed”.');
  expect(
    lossCurve(compare(commit, { loss: [0, 0.1] }, { ...QUICK, ...stated, values: 'fixed' })).caption,
  ).toContain(BOTH);
});

describe('against lies, an outcome `success` needs properties beside it', () => {
  const LIES = { strategy: 'strongest', values: [0, 1] };

  test('so crusader broadcast is refused, and is proved with its own', () => {
    const role = inRounds({
      rounds: 2,
      values: [0, 1],
      state: () => ({ order: null as number | null }),
      send: (me, round, node) => (round === 1 ? node.input : me.order),
      receive(me, heard, round, node) {
        if (round === 1) me.order = heard[0] ?? null;
        else node.decide([0, 1].find((bit) => heard.filter((one) => one === bit).length >= 3) ?? 'none');
      },
    });
    const crusader = system({ nodes: 4, role, inputs: [1, null, null, null], outcomes: { success } });
    expect(() => prove(crusader, LIES)).toThrow('needs `properties` beside the outcome `success`');
    expect(prove(crusader, { ...LIES, properties: [consistency] })[0]?.warning).toBeUndefined();
    const oneBit = always('one bit', (end) => decisionsIn(end).filter((one) => one !== 'none').length <= 1);
    expect(prove(crusader, { ...LIES, properties: [oneBit, termination] })[0]?.proved).toBe(true);
  });

  test('so a first king who overrules unanimous nodes is found', () => {
    const { definition } = phaseKing as { definition: RoundDefinition };
    const role = inRounds({
      ...definition,
      receive(me, heard, round, node) {
        if (round === 2) me.isSure = false;
        definition.receive(me, heard, round, node);
      },
    });
    const built = system({ nodes: 5, role, outcomes: { success } });
    expect(() => prove(built, LIES)).toThrow('properties: [consistency, unanimity, termination]');
    const properties = [consistency, unanimity, termination];
    expect(prove(built, { ...LIES, properties })[0]?.property).toBe('unanimity');
  });
});

test('a correct protocol whose outcome reads an outer list is not said to violate it', () => {
  const warnings = captureWarnings();
  const inputs = ['no', 'no', 'yes'];
  const unsafe = (end: End) => decisionsIn(end).includes('commit') && inputs.includes('no');
  expect(compareCrashes(createCommit(2, { success, unsafe }, { inputs })).row.unsafe.rate).toBe(0);
  expect(warnings()).toMatch(ONE_ASSIGNMENT);
  expect(warnings()).not.toContain('violates');
});

describe.each([1, 'uniform:0.5:1'])('an election with the delay %s', (delay) => {
  const inputs = [17, 42, 23];
  const role = inRounds({
    rounds: 2,
    values: inputs,
    state: ({ input }) => ({ largest: input }),
    send: (me) => me.largest,
    receive(me, heard, round, node) {
      me.largest = Math.max(...heard.filter((id) => id !== null));
      if (round === 2) node.decide(me.largest === node.input ? 'leader' : 'follower');
    },
  });
  const unsafe = ({ nodes }: End) => nodes.filter(({ decided }) => decided === 'leader').length > 1;

  test.each([
    ['a property', {}, [always('one leader', (end) => !unsafe(end))]],
    ['an outcome', { unsafe }, [termination]],
  ])('is warned of if identifiers that compare has repeated violate %s', (_, outcomes, properties) => {
    const warnings = captureWarnings();
    const election = system({
      nodes: 3,
      role,
      inputs,
      outcomes: outcomes as System['outcomes'],
      network: { delay },
    });
    expect(compareCrashes(election, { properties, values: 'fixed' }).row.unsafe.rate).toBe(0);
    compareCrashes(election, { properties, values: inputs });
    expect(warnings()).toBe('');
    compareCrashes(election, { properties });
    expect(warnings().match(/chose the inputs.*without any fault.*values: 'fixed'/g)).toHaveLength(1);
  });
});

describe("an outcome's second argument", () => {
  const commit = createCommit(1, { vetoed }, { inputs: ['yes', 'yes', 'no'], network: { loss: 0.1 } });
  // The veto is ignored unless both of its messages arrive.
  const EXACT = 1 - 0.9 ** 2;

  test('has the inputs in solve, rare and sample, also on threads', () => {
    expect(solve(commit).outcomes.vetoed!.at(0.1).value).toBeCloseTo(EXACT, 12);
    expect(rare(commit, { outcome: 'vetoed' }).rate).toBeCloseTo(EXACT, 1);
    // The test runner rewrites imported names, which a worker could not resolve.
    const portable = system({
      ...commit,
      outcomes: {
        vetoed: ({ nodes }, { inputs }) =>
          inputs.includes('no') && nodes.some(({ decided }) => decided === 'commit'),
      },
    });
    const sampled = sample(portable, { trials: 400_000, workers: 2 });
    expect(sampled.vetoed.rate).toBeCloseTo(EXACT, 2);
    expect(sampled.warning).toBeUndefined();
  });

  test('has the inputs that compare has chosen, in its column and its replay', () => {
    const [row] = compare(
      createCommit(1, { vetoed }),
      { loss: 1 },
      { ...QUICK, properties: [consistency], values: VOTES },
    );
    expect([row!.vetoed!.rate, run(row!).outcomes.vetoed]).toEqual([1, true]);
  });

  test('is in the error of an outcome that takes it for the list of inputs', () => {
    const mistaken = (_: End, inputs: unknown) => (inputs as string[]).includes('no');
    expect(() => run(system({ ...commit, outcomes: { mistaken } }))).toThrow('includes is not a function');
  });

  test('reaches a wrapper, but not a helper that has a second parameter of its own', () => {
    const withDefault = ({ nodes }: End, quorum = 2) => nodes.length >= quorum;
    const optional = ({ nodes }: End, quorum?: number) => nodes.length >= (quorum ?? 2);
    const listed = ({ nodes }: End, ids?: number[]) => (ids ?? [0]).every((id) => id in nodes);
    const wrapper = (...args: [End, System]) => args[1].inputs.includes('no');
    const { outcomes } = run(system({ ...commit, outcomes: { withDefault, optional, listed, wrapper } }));
    expect(Object.values(outcomes)).toEqual([true, true, true, true]);
  });
});
