import { expect, test } from 'vitest';
import { formatExploration } from '../../src/figures/narration/format-exploration.js';
import {
  decide,
  decides,
  type ExploreFaults,
  eventually,
  explore,
  paxosRound,
  role,
  type System,
  send,
  setTimer,
  sometimes,
  system,
  termination,
  toss,
} from '../../src/index.js';

const exploreAsText = (of: System, properties: Parameters<typeof explore>[1], faults: ExploreFaults = {}) =>
  formatExploration(explore(of, { ...properties, faults }), faults, 0);

/** Node 0 wakes up, throws dice, and tells node 1, which decides how many pips it saw. */
const dice = system({
  nodes: 2,
  name: 'dice',
  role: role<{ pips: number }, { type: 'Pips'; pips: number }>({
    start: ({ id }) => (id === 0 ? [{ pips: 0 }, setTimer('wake', 1)] : { pips: 0 }),
    timer: { wake: (me) => [me, toss('left', 2), toss('right', 3)] },
    toss: {
      left: (_, face) => ({ pips: face }),
      right: (me, face) => [me, send(1, { type: 'Pips', pips: me.pips + face })],
    },
    on: {
      Pips: (me, { pips }) => [{ pips: me.pips + pips }, ...(me.pips > 0 ? [decide(me.pips + pips)] : [])],
    },
    stable: (me) => me,
    recover: (kept: { pips: number }) => kept,
  }),
});

test('reports an unreachable goal', () => {
  expect(exploreAsText(paxosRound({ nodes: 3 }), { properties: [decides('v1')] })).toMatch(
    /\nEvery state was visited\.\n\ndecides 'v1' is not reachable\.\n$/,
  );
});

test('formats timers, coin tosses and duplicated messages', () => {
  expect(exploreAsText(dice, { properties: [decides(6)] }, { duplicate: 1 })).toMatch(
    new RegExp(
      [
        '^dice: 1 message may be duplicated',
        '',
        '[^]*',
        'decides 6 is reachable; a shortest path has 5 moves:',
        '  1\\. node 0 starts',
        '  2\\. node 0 handles its timer wake, and tosses 1, then 2',
        '  3\\. the network duplicates Pips\\(pips 3\\) from node 0 to node 1',
        '  4\\. node 1 receives Pips\\(pips 3\\) from node 0',
        '  5\\. node 1 receives Pips\\(pips 3\\) from node 0, and decides 6',
        '$',
      ].join('\n'),
    ),
  );
});

test('formats crash moves and the allowed faults', () => {
  const faults = { lose: 1, crash: { nodes: [0, 1], atMost: 2 }, recover: 1 } as const;
  const dark = sometimes('all is dark', ({ nodes }) => nodes.every(({ crashed }) => crashed));
  const output = exploreAsText(dice, { properties: [dark] }, faults);
  expect(output).toMatch(/^dice: 1 message may be lost, 2 crashes of node 0 or 1, 1 node may recover\n/);
  expect(output).toMatch(/has 2 moves:\n {2}1\. node (0|1) crashes\n {2}2\. node (?!\1)\d crashes\n$/);
});

test('formats recover, lose and lie moves', () => {
  const result = explore(dice, { limits: { depth: 1 }, properties: [decides(1)] });
  const [open] = result.properties as [(typeof result.properties)[number]];
  const message = { type: 'Pips', pips: 3 };
  const moves = [
    { move: 'recover', node: 1 },
    { move: 'lose', from: 0, to: 1, message },
    { move: 'lie', from: 0, to: 1, message },
  ] as const;
  const shown = { ...result, properties: [{ ...open, verdict: 'found', moves } as const] };
  expect(formatExploration(shown, {}, 0).split('\n').slice(-4, -1)).toEqual([
    '  1. node 1 recovers',
    '  2. the network loses Pips(pips 3) from node 0 to node 1',
    '  3. node 0 forges Pips(pips 3) for node 1',
  ]);
});

/** Node 0 counts to two by its timer, and begins again. */
const clock = system({
  nodes: 1,
  name: 'clock',
  role: role<{ n: number }, never>({
    start: () => [{ n: 0 }, setTimer('tick', 1)],
    timer: { tick: ({ n }) => [{ n: n === 2 ? 1 : n + 1 }, setTimer('tick', 1)] },
  }),
});

test('formats an infinite run as a prefix and a cycle', () => {
  expect(exploreAsText(clock, { properties: [termination] })).toMatch(
    new RegExp(
      [
        '\n\ntermination is violated: it never holds in this infinite run:',
        '  1\\. node 0 starts',
        '  2\\. node 0 handles its timer tick',
        '  and then, repeating forever:',
        '  3\\. node 0 handles its timer tick',
        '  4\\. node 0 handles its timer tick',
        '$',
      ].join('\n'),
    ),
  );
});

test('formats liveness verdicts: holds, violated by a finite or empty run, and inconclusive', () => {
  const round = paxosRound({ nodes: 3, loss: 0 });
  const decided = eventually('a decision', ({ nodes: [leader] }) => leader?.decided !== undefined);
  expect(exploreAsText(round, { properties: [decided] })).toMatch(
    /\na decision eventually holds in every run\.\n$/,
  );
  expect(exploreAsText(round, { properties: [decided] }, { lose: 2 })).toMatch(
    /\na decision is violated: it never holds in a run that ends after these moves:\n {2}1\. node 0 starts\n/,
  );
  const still = system({ nodes: 1, name: 'still', role: role({ start: () => ({}) }) });
  expect(exploreAsText(still, { properties: [decided] })).toMatch(
    /\na decision is violated: it never holds in a run that ends in the initial state\.\n$/,
  );
  expect(exploreAsText(round, { properties: [decided], limits: { states: 5 } })).toMatch(
    /\na decision is open: the search for a counterexample reached its limit\.\n$/,
  );
});

test('says when a reduction has no effect, and calls a path shortest only if partial-order reduction is off', () => {
  const inOrder = system({
    nodes: 1,
    name: 'still',
    role: role({ start: () => ({}) }),
    network: { fifo: true },
  });
  const reduce = { dropDead: true, partialOrder: true };
  expect(formatExploration(explore(inOrder, { reduce }), {}, 0, reduce)).toMatch(
    /\nSkipped by reductions, which cannot change a verdict:\n {2}nothing: dropDead and partialOrder have no effect with FIFO channels\n\nWarning: The search could not apply/,
  );
  const found = explore(paxosRound({ nodes: 3 }), { properties: [decides('v0')], reduce });
  expect(formatExploration(found, {}, 0, reduce)).toMatch(
    /\ndecides 'v0' is reachable; one path has \d moves:\n/,
  );
  expect(formatExploration(found, {}, 0)).toMatch(/; a shortest path has \d moves:\n/);
});
