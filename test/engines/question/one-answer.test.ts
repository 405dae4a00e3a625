/** One question has one answer, whichever function asks it and however the protocol is written. */
// @module-tag long
import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  always,
  compare,
  consistency,
  decisionsIn,
  type End,
  eventually,
  inRounds,
  machine,
  system,
  termination,
  tolerance,
  toleranceMap,
  unanimity,
} from '../../../src/index.js';
import { addForRelease, chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { relay, twoRoundKing, vote } from '../../support/round-protocols.js';
import { captureWarnings } from '../compare/protocols.js';
import { createProtocol, designs, listDecisions, reachesConsensus, STYLES } from './generated-protocols.js';

const CONSENSUS = { properties: [consistency, unanimity, termination], timing: 'synchronous' } as const;

/** No exact search applies to a machine, so a correct one uses up the whole budget. */
const BUDGET = chooseByTier({ ci: { limits: { steps: 10_000 } }, release: {} });

test('tolerance and compare give the verdict of a brute force, for rounds and for machines', () => {
  captureWarnings();
  const met = requireCases(
    'right',
    'broken by a traitor',
    'words without inputs',
    ...addForRelease('a marker'),
    'always 0',
  );
  fc.assert(
    fc.property(designs(['none', 'none', 'always 0']), (design) => {
      const expected = [0, 1].map((traitors) => reachesConsensus(design, traitors));
      const sizes = { nodes: [design.nodes], traitors: [0, 1] };
      for (const style of STYLES) {
        const protocol = createProtocol(design, style);
        // A machine has no default properties, and is asynchronous by default.
        const verdicts = tolerance(protocol, sizes, style === 'machine' ? { ...CONSENSUS, ...BUDGET } : {});
        expect(
          verdicts.map(({ verdict }) => verdict !== 'violated'),
          `tolerance of ${style}`,
        ).toEqual(expected);
        const rates = compare(protocol, sizes, style === 'machine' ? BUDGET : {}).map(
          ({ success }) => success.rate,
        );
        expect(rates, `compare of ${style}`).toEqual(expected.map(Number));
      }
      met('right', expected[0]);
      met('broken by a traitor', expected[0] && !expected[1]);
      met('words without inputs', design.alphabet === 'words' && !design.hasInputs && design.slip === 'none');
      met('a marker', design.alphabet === 'bits and a marker' && design.slip === 'none');
      met('always 0', design.slip === 'always 0' && !design.hasInputs);
    }),
    { numRuns: chooseByTier({ ci: 8, release: 20 }) },
  );
});

test("without properties, tolerance judges a system's outcome `unsafe`", () => {
  captureWarnings();
  const met = requireCases('safe', 'unsafe');
  fc.assert(
    fc.property(designs(['none']), fc.constantFrom(0, 1), (drawn, forbidden) => {
      const design = { ...drawn, hasInputs: true };
      const outcomes = { unsafe: (end: End) => decisionsIn(end).includes(forbidden) };
      const size = { nodes: [design.nodes], traitors: [0] };
      const inputs = createProtocol(design, 'inRounds')({ nodes: design.nodes }).inputs as number[];
      const isUnsafe = [...listDecisions(design, [...inputs], null)].flat().includes(forbidden);
      for (const style of STYLES) {
        const options =
          style === 'machine' ? ({ timing: 'synchronous', limits: { steps: 2_000 } } as const) : {};
        const [row] = tolerance(createProtocol(design, style, outcomes), size, {
          ...options,
          values: 'fixed',
        });
        expect(row).toMatchObject({ property: isUnsafe ? 'not unsafe' : null, inputs });
      }
      met(isUnsafe ? 'unsafe' : 'safe');
    }),
    { numRuns: 12 },
  );
});

const participant = inRounds({
  rounds: 2,
  values: ['yes', 'no', 'commit', 'abort'],
  state: () => ({ verdict: null }),
  send: (me, round, node) => (round === 1 ? node.input : me.verdict),
  receive(me, heard, round, node) {
    if (round === 1 && node.id === 0)
      me.verdict = heard.includes('no') || heard.includes(null) ? 'abort' : 'commit';
    if (round === 2 && heard[0] !== null) node.decide(heard[0]!);
  },
});
const needsAllVotes = always(
  'a commit needs all votes',
  (end, { inputs }) => !decisionsIn(end).includes('commit') || inputs.every((one) => one === 'yes'),
);

test("two values among a system's inputs come before those of its messages", () => {
  const warnings = captureWarnings();
  const commit = () => system({ nodes: 3, role: participant, inputs: ['yes', 'no', 'yes'] });
  const rows = compare({ commit }, { traitors: [0, 1], strategy: 'crash' }, { properties: [needsAllVotes] });
  expect(rows.map(({ unsafe }) => unsafe.rate)).toEqual([0, 0]);
  expect(warnings()).toBe('');
});

test.each([[undefined], [['yes', 'yes', 'yes']]])(
  'with the inputs %j, a run that fails on a value of the messages says where that came from',
  (inputs) => {
    const warnings = captureWarnings();
    const commit = () => system({ nodes: 3, role: participant, ...(inputs && { inputs }) });
    compare({ commit }, { traitors: 1, strategy: 'crash' }, { properties: [needsAllVotes] });
    expect(warnings()).toMatch(/chose the inputs \[.*'commit'.*without any fault/);
    const [row] = tolerance(commit, { nodes: [3], traitors: [0] }, { properties: [needsAllVotes] });
    expect(row?.warning).toContain('taken from the `values` of round 1');
  },
);

test("a commander's single order is varied, and words are inputs if the nodes read them", () => {
  const role = inRounds({
    rounds: 1,
    values: ['attack', 'retreat'],
    send: (_me, _round, node) => node.input,
    receive: (_me, heard, _round, node) => node.decide(heard[0] ?? 'retreat'),
  });
  for (const protocol of [relay, ({ nodes }: { nodes: number }) => system({ nodes, role })])
    expect(tolerance(protocol, { nodes: [4], traitors: [0] })).toMatchObject([
      { proved: true, values: ['attack', 'retreat'] },
    ]);
});

test('words that a node only stores are not taken for its inputs', () => {
  const role = inRounds({
    rounds: 1,
    values: ['attack', 'retreat'],
    state: ({ input }) => ({ bit: input }),
    send: (me) => (me.bit === 1 ? 'attack' : 'retreat'),
    receive: (_me, heard, _round, node) =>
      node.decide(heard.filter((one) => one === 'attack').length > 1 ? 1 : 0),
  });
  const options = { properties: [consistency, termination] };
  const [row] = tolerance(({ nodes }) => system({ nodes, role }), { nodes: [3], traitors: [1] }, options);
  expect(row).toMatchObject({ property: 'consistency', values: [0, 1] });
});

test('a protocol that needs no inputs keeps its rates in compare', () => {
  captureWarnings();
  const role = inRounds({
    rounds: 1,
    values: [0, 1, 2],
    send: (_me, _round, node) => node.id,
    receive: (_me, heard, _round, node) => node.decide(Math.max(...heard.map((id) => id ?? 0))),
  });
  const [row] = compare(() => system({ nodes: 3, role }), { traitors: 0 });
  expect(row?.success.rate).toBe(1);
});

test('a client of lying replicas is judged by its outcomes, under the default timing of a machine', () => {
  type Message = { type: 'Ask' } | { type: 'Reply'; value: number };
  const store = machine<object, Message>({
    state: () => ({}),
    on: { Ask: (_me, _message, from, node) => node.send(from, { type: 'Reply', value: 1 }) },
  });
  const client = machine<{ isDone: boolean }, Message>({
    state: () => ({ isDone: false }),
    start: (_me, node) => node.broadcast({ type: 'Ask' }),
    on: {
      Reply(me, { value }, _from, node) {
        if (!me.isDone && [0, 1].includes(value)) node.decide(value);
        me.isDone ||= [0, 1].includes(value);
      },
    },
  });
  const outcomes = {
    success: ({ nodes: [first] }: End) => first!.byzantine || first!.decided === 1,
    unsafe: ({ nodes: [first] }: End) => !first!.byzantine && first!.decided === 0,
  };
  const build = ({ nodes }: { nodes: number }) =>
    system({ nodes, role: (id) => (id === 0 ? client : store) as never, outcomes });
  const rows = tolerance(build, { nodes: [4], traitors: [0, 1] }, { limits: { steps: 10_000 } });
  expect(rows.map(({ property }) => property)).toEqual([null, 'not unsafe']);
  expect(toleranceMap(rows).caption).toContain(
    'checks safety (as the outcome “unsafe” defines it) and success, assuming asynchronous timing',
  );
});

test('beside properties, the outcome `success` must hold too, in tolerance as in compare', () => {
  captureWarnings();
  const outcomes = { success: (end: End) => decisionsIn(end).includes(1) };
  const ask = (inputs: number[]) => {
    const build = () => system({ ...vote({ nodes: 3 }), inputs, outcomes });
    const size = { nodes: [3], traitors: [0] };
    const options = { ...CONSENSUS, values: 'fixed' } as const;
    return [tolerance(build, size, options)[0]?.property, compare(build, size, options)[0]?.success.rate];
  };
  expect([ask([1, 1, 1]), ask([0, 0, 0])]).toEqual([
    [null, 1],
    ['success', 0],
  ]);
});

test('an outcome that also counts traitors is refused, in tolerance as in compare', () => {
  const outcomes = { success: ({ nodes }: End) => nodes.every(({ decided }) => decided !== undefined) };
  const build = () => system({ ...twoRoundKing({ nodes: 5, traitors: 1 }), outcomes });
  for (const ask of [tolerance, compare] as (typeof tolerance)[])
    expect(() => ask(build, { nodes: [5], traitors: [1] }, CONSENSUS)).toThrow('also counts faulty nodes');
});

test('a property that holds only in the middle of a run is not blamed for chance', () => {
  const begins = eventually<{ currentRound: number } | null>('round 1 begins', ({ nodes }) =>
    nodes.some(({ state }) => state?.currentRound === 1),
  );
  const [row] = tolerance(
    vote,
    { nodes: [3], traitors: [0] },
    { properties: [begins], limits: { steps: 500 } },
  );
  expect(row).toMatchObject({
    verdict: 'open',
    whyNoProof: expect.stringContaining('in the middle of a run'),
  });
});
