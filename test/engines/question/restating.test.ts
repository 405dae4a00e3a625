/** Spelling out what was checked anyway never turns a broken protocol into a silent proof, and a result says what it leaves out. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import { poseRoundProblem } from '../../../src/engines/tolerance/tolerance.js';
import {
  always,
  atEnd,
  attackIn,
  compare,
  consistency,
  curve,
  decisionsIn,
  type End,
  explain,
  inRounds,
  lossCurve,
  machine,
  play,
  roundTable,
  spaceTime,
  system,
  termination,
  tolerance,
  toleranceMap,
  validity,
} from '../../../src/index.js';
import { RoundGame } from '../../../src/play/rounds/round-game.js';
import { floodMinRole } from '../../support/round-protocols.js';
import { captureWarnings } from '../compare/protocols.js';

const ANY_LOSS = { faults: { lose: 'any' } } as const;
const ONE_ASSIGNMENT = /only one assignment of inputs.*second argument.*option `values`/;
const QUICK = { trials: 20, workers: 1 };

const success = ({ nodes }: End) =>
  nodes.every((node) => node.crashed || node.byzantine || node.decided !== undefined);
const unsafe = (end: End) => decisionsIn(end).length > 1;

const floodSet =
  (rounds: number, parts: object = {}) =>
  () =>
    system({ nodes: 3, role: floodMinRole(rounds), ...parts });

const proveUnderLoss = (build: ReturnType<typeof floodSet>, options: object = {}) =>
  tolerance(build, { nodes: [3] }, { ...ANY_LOSS, ...options });

function compareCrashes(build: () => ReturnType<typeof system>, options: object = {}) {
  const rows = compare(
    { Protocol: build },
    { traitors: [0, 1], strategy: 'crash' },
    { ...QUICK, ...options },
  );
  return { rows, caption: curve(rows, { x: 'traitors', y: ['success', 'unsafe'] }).caption };
}

describe('a system without inputs', () => {
  const outcomes = { success, unsafe };

  test('is tried on bits if its nodes read them', () => {
    captureWarnings();
    expect(compareCrashes(floodSet(1, { outcomes })).rows.map((row) => row.unsafe.rate)).toEqual([0, 1]);
  });

  test('gets its claim once `values` lists the inputs', () => {
    captureWarnings();
    expect(compareCrashes(floodSet(2, { outcomes }), { values: [0, 1] }).caption).toContain(
      'by exhaustive search, for all inputs among 0 and 1',
    );
  });

  const voter = (readVote: (input: unknown) => string) =>
    machine<object, never>({ state: () => ({}), start: (_me, node) => node.decide(readVote(node.input)) });

  test.each([
    ['tell null from a number', (input: unknown) => (input === null || input === 'yes' ? 'commit' : 'abort')],
    ['look for one word', (input: unknown) => (input === 'no' ? 'abort' : 'commit')],
  ])('has no claim if its nodes read inputs whose values cannot be told: they %s', (_, readVote) => {
    const warnings = captureWarnings();
    const role = voter(readVote);
    const { rows, caption } = compareCrashes(() => system({ nodes: 3, role, outcomes }));
    expect(caption).not.toContain('exhaustive');
    expect(caption).toContain('read inputs but were given none');
    expect(explain(rows[1]!).attack).not.toMatch(/exhaustive|exact/);
    expect(warnings()).toMatch(ONE_ASSIGNMENT);
  });

  test('needs no other inputs if its nodes ignore them', () => {
    const warnings = captureWarnings();
    const role = machine<object, never>({ state: () => ({}), start: (_me, node) => node.decide('commit') });
    expect(compareCrashes(() => system({ nodes: 3, role, outcomes })).caption).toContain('exhaustive');
    expect(warnings()).toBe('');
  });
});

describe("a proof on the system's own inputs", () => {
  const build = floodSet(3, { inputs: [1, 1, 1], outcomes: { success, unsafe } });

  test('is warned of in tolerance, compare and the hint', () => {
    const warnings = captureWarnings();
    expect(proveUnderLoss(build)).toMatchObject([
      { proved: true, warning: expect.stringMatching(ONE_ASSIGNMENT) },
    ]);
    const game = new RoundGame(poseRoundProblem('play()', build(), 0, ANY_LOSS), null);
    expect(game.findHint([])).toEqual({
      status: 'impossible',
      caveat: expect.stringMatching(ONE_ASSIGNMENT),
    });
    compare(build, { loss: [0, 0.02] }, QUICK);
    expect(warnings()).toMatch(ONE_ASSIGNMENT);
  });

  test("tries no others with values: 'fixed', and judges the outcome on a list of values", () => {
    const warnings = captureWarnings();
    expect(proveUnderLoss(build, { values: 'fixed' })[0]).not.toHaveProperty('warning');
    compare(build, { loss: [0, 0.02] }, { ...QUICK, values: 'fixed' });
    expect(warnings()).toBe('');
    expect(proveUnderLoss(build, { values: [0, 1] })[0]?.property).toBe('not unsafe');
  });

  test("is warned of if the outcome is right only for the system's own inputs", () => {
    const decidesZero = (end: End) => decisionsIn(end).includes(0);
    const own = floodSet(3, { inputs: [1, 1, 1], outcomes: { success, unsafe: decidesZero } });
    expect(proveUnderLoss(own)[0]?.warning).toMatch(ONE_ASSIGNMENT);
  });

  test('of 2-set agreement is warned of, and `values` then shows whether it has enough rounds', () => {
    const decideLeast = (rounds: number) =>
      inRounds({
        rounds,
        values: [0, 1, 2],
        state: ({ input }) => ({ least: input }),
        send: (me) => me.least,
        receive(me, heard, round, node) {
          me.least = Math.min(...heard.filter((value) => value !== null));
          if (round === rounds) node.decide(me.least);
        },
      });
    const outcomes = { success, unsafe: (end: End) => decisionsIn(end).length > 2 };
    const prove = (rounds: number, options = {}) => {
      const built = system({ nodes: 5, role: decideLeast(rounds), inputs: [0, 1, 2, 0, 1], outcomes });
      return tolerance(() => built, { nodes: [5], traitors: [2] }, { strategy: 'crash', ...options })[0];
    };
    expect(prove(1)).toMatchObject({ proved: true, warning: expect.stringMatching(ONE_ASSIGNMENT) });
    expect(prove(1, { values: [0, 1, 2] })?.verdict).toBe('violated');
    expect(prove(2, { values: [0, 1, 2] })?.proved).toBe(true);
  });

  test('that are all equal is warned of if no others are known', () => {
    const role = inRounds({
      rounds: 1,
      values: [['a'], ['b']],
      send: (_me, _round, node) => node.input,
      receive: (_me, heard, _round, node) => node.decide(heard[0] ?? node.input),
    });
    const built = system({ nodes: 3, role, inputs: [['b'], ['b'], ['b']], outcomes: { success, unsafe } });
    expect(proveUnderLoss(() => built)[0]?.warning).toMatch(ONE_ASSIGNMENT);
  });

  test("gets no warning in an election with values: 'fixed'", () => {
    const warnings = captureWarnings();
    const role = inRounds({
      rounds: 1,
      values: [1, 2, 3],
      send: (_me, _round, node) => node.input,
      receive: (_me, heard, _round, node) =>
        node.decide(heard.every((id) => id !== null && id <= node.input) ? 'leader' : 'follower'),
    });
    const countLeaders = ({ nodes }: End) => nodes.filter(({ decided }) => decided === 'leader').length;
    const outcomes = {
      success: (end: End) => countLeaders(end) === 1,
      unsafe: (end: End) => countLeaders(end) > 1,
    };
    const election = () => system({ nodes: 3, role, inputs: [2, 3, 1], outcomes });
    const [row] = proveUnderLoss(election, { values: 'fixed' });
    expect([row?.proved, row?.warning]).toEqual([true, undefined]);
    expect(lossCurve(compare(election, { loss: [0, 0.2] }, { ...QUICK, values: 'fixed' })).caption).toContain(
      'proved safe',
    );
    expect(warnings()).toBe('');
  });
});

describe('the conditions of tolerance', () => {
  const inputs = [0, 1, 1];

  test('include the outcome `unsafe` beside given properties, which no figure calls "not unsafe"', () => {
    const rows = proveUnderLoss(floodSet(3, { inputs, outcomes: { unsafe } }), {
      properties: [validity, termination],
    });
    expect(rows).toMatchObject([{ property: 'not unsafe', properties: ['validity', 'not unsafe'] }]);
    const attack = attackIn(rows);
    const figures = [toleranceMap(rows), roundTable(attack), spaceTime(attack.run)];
    const texts = [
      ...figures.flatMap(({ caption, alt, data, layout }) => [caption, alt, JSON.stringify([data, layout])]),
      attack.story,
      attack.play().html.match(/"goal":"[^"]*/)![0],
    ];
    expect(texts.filter((text) => String(text).includes('not unsafe'))).toEqual([]);
    expect(String(attack.story)).toContain("violates safety, as the outcome 'unsafe' defines it");
  });

  test("leave out a user's atEnd under any loss with a warning, and termination without one", () => {
    const agreement = atEnd('agreement', (end) => !unsafe(end));
    const prove = (last: typeof agreement) =>
      proveUnderLoss(floodSet(3, { inputs }), { properties: [validity, last] })[0];
    expect(prove(agreement)?.warning).toContain("'agreement' is left out");
    expect(prove(termination)).not.toHaveProperty('warning');
  });

  const count = ({ nodes }: End, bit: number) => nodes.filter(({ decided }) => decided === bit).length;

  test.each([
    ['a number', (end: End) => count(end, 0) && count(end, 1)],
    ['nothing', () => {}],
    ['a number only in an unsafe run', (end: End) => unsafe(end) && count(end, 1)],
  ])('refuse an outcome that returns %s, as compare does', (_, outcome) => {
    const build = floodSet(3, { inputs, outcomes: { success, unsafe: outcome } });
    const REFUSAL = "The outcome 'unsafe' must return true or false";
    expect(() => proveUnderLoss(build)).toThrow(REFUSAL);
    expect(() => compare(build, { loss: [0, 0.02] }, QUICK)).toThrow(REFUSAL);
  });

  test('refuse such an outcome in the random search too', () => {
    const role = machine<object, never>({ state: () => ({}), start: (_me, node) => node.decide(0) });
    const build = () => system({ nodes: 3, role, outcomes: { unsafe: (() => 0) as never } });
    expect(() => tolerance(build, { nodes: [3], traitors: [1] }, { limits: { steps: 500 } })).toThrow(
      "The outcome 'unsafe' must return true or false",
    );
  });
});

describe('a fault that the system declares', () => {
  test.each([
    ['losses', { network: { loss: 0.2 } }],
    ['crashes', { faults: { crash: [{ node: 0, at: 1 }] } }],
    ['partitions', { network: { partitions: [{ groups: [[0], [1, 2]], from: 0, until: 5 }] } }],
  ])(
    'is refused, or named beside the proof and the hint if a budget replaces it: %s',
    async (name, parts) => {
      const build = floodSet(2, parts);
      const sentence = `The ${name} that the system declares are left out.`;
      expect(() => tolerance(build, { nodes: [3], traitors: [0] })).toThrow(`cannot apply the ${name}`);
      const rows = tolerance(build, { nodes: [3], traitors: [0] }, { faults: {} });
      expect([rows[0]?.proved, rows[0]?.warning]).toEqual([true, undefined]);
      expect(toleranceMap(rows).caption).toContain(sentence);
      const below = await Reflect.get(toleranceMap(rows), Symbol.for('quorumlab.display.below'))();
      expect(below['text/html']).toContain(sentence);
      expect(play(build(), { traitors: 0, faults: {} }).html).toContain(`"restriction":"${sentence}"`);
    },
  );

  test('is not named if the search tries it', () => {
    const rows = proveUnderLoss(floodSet(2, { network: { loss: 0.2 } }), { properties: [validity] });
    expect(rows[0]?.proved).toBe(true);
    expect(toleranceMap(rows).caption).not.toContain('left out');
  });
});

test.each([
  ['loss', { loss: [0, 0.2] }],
  ['crashes', { traitors: [0, 1], strategy: 'crash' }],
])('compare measures a protocol in rounds with a delay of 0 under %s', (_, grid) => {
  captureWarnings();
  const rows = compare(floodSet(2, { inputs: [0, 1, 1], network: { delay: 0 } }), grid, QUICK);
  expect(rows.map((row) => row.success.trials)).toEqual([20, 20]);
  expect(rows[0]?.success.rate).toBe(1);
});

test("a user's own agreement among survivors is proved, although a crashed node may differ", () => {
  const role = inRounds({
    rounds: 2,
    values: [0, 1],
    state: ({ input }) => ({ bit: input }),
    send(me, round, node) {
      if (node.id !== round - 1) return null;
      node.decide(me.bit);
      return me.bit;
    },
    receive(me, heard, round, node) {
      if (node.id >= round) me.bit = heard[round - 1] ?? me.bit;
      if (round === 2) node.decide(me.bit);
    },
  });
  const survivors = always(
    'survivors',
    ({ nodes }) => !unsafe({ nodes: nodes.filter(({ crashed }) => !crashed) }),
  );
  const prove = (property: typeof survivors) =>
    tolerance(
      () => system({ nodes: 3, role }),
      { nodes: [3], traitors: [1] },
      { strategy: 'crash', properties: [property] },
    )[0];
  expect([prove(survivors)?.proved, prove(consistency)?.property]).toEqual([true, 'consistency']);
});
