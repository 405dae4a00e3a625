// @module-tag long
import { expect, test } from 'vitest';
import {
  bracha,
  brachaNode,
  candidates,
  commit,
  compare,
  consistency,
  floodSet,
  generals,
  inRounds,
  machine,
  majorityVote,
  obedience,
  oralGeneral,
  oralMessages,
  type ProtocolSize,
  paxos,
  phaseKing,
  phaseKingNode,
  range,
  signedMessages,
  system,
  termination,
  tolerance,
  totality,
} from '../../../src/index.js';
import { addForRelease, chooseByTier } from '../../support/release-tier.js';
import pbft from '../models/byzantine/pbft.mjs';
import { captureWarnings, expectRate } from './protocols.js';

const limits = { steps: chooseByTier({ ci: 10_000, release: 30_000 }) };
/** For rates of 0 or 1, without loss. */
const EFFORT = chooseByTier<{ plans: number; trials?: number }>({
  ci: { plans: 8, trials: 100 },
  release: { plans: 16 },
});

test.each([
  ['oral messages', oralMessages, (nodes: number, traitors: number) => nodes > 3 * traitors],
  ['signed messages', signedMessages, () => true],
  ['the phase king', phaseKing, (nodes: number, traitors: number) => nodes > 4 * traitors],
  ["Bracha's broadcast", bracha, (nodes: number, traitors: number) => nodes > 3 * traitors],
] as const)(
  'without loss, %s succeeds exactly within its threshold, as in tolerance',
  (_, protocol, holds) => {
    const read = captureWarnings();
    const sizes = range(3, chooseByTier({ ci: 5, release: 9 }), 1);
    const rows = compare(protocol, { nodes: sizes, traitors: [0, 1, 2, 3] }, { limits, ...EFFORT });
    // Three traitors leave none of three nodes loyal.
    expect(rows).toHaveLength(sizes.length * 4 - 1);
    for (const { nodes, traitors, success } of rows)
      expect(success.rate, `${nodes} nodes, ${traitors} traitors`).toBe(Number(holds(nodes, traitors)));
    expect(read()).toBe('');
    for (const { nodes, traitors, verdict } of tolerance(
      protocol,
      { nodes: [3, 4, 5], traitors: [1] },
      { limits: { steps: 3000 } },
    ))
      expect(verdict).toBe(holds(nodes, traitors) ? 'open' : 'violated');
  },
);

test.each([1, ...addForRelease(2)])('signed messages of depth %i fall to one more traitor', (depth) => {
  const rows = compare(signedMessages, { nodes: 5, depth, traitors: [depth, depth + 1] });
  expect(rows.map(({ unsafe }) => unsafe.rate)).toEqual([0, 1]);
});

test('a node that is down counts against the threshold like a traitor', () => {
  const read = captureWarnings();
  for (const { traitors, down, success } of compare(
    [oralMessages, bracha],
    { nodes: 7, traitors: [...addForRelease(1), 2], down: [0, 1] },
    { limits, ...chooseByTier<object>({ ci: EFFORT, release: {} }) },
  ))
    expect(success.rate).toBe(Number(traitors + down <= 2));
  expect(read()).toBe('');
});

test.each([1, ...addForRelease(2)])(
  'under loss, OM(1) with a traitor needs all four loyal messages (seed %i)',
  (seed) => {
    for (const { loss, success } of compare(
      oralMessages,
      { nodes: 4, traitors: 1, loss: [0.05, 0.2, 0.5, 1] },
      { seed },
    ))
      expectRate(success, (1 - loss) ** 4);
  },
);

test('a vote survives silent traitors, some random ones, and never the strongest', () => {
  const [silent, random, strongest] = compare(
    majorityVote,
    { nodes: 5, traitors: 1, strategy: ['silent', 'random', 'strongest'] },
    { trials: 200, limits },
  ).map(({ success }) => success.rate);
  expect([silent, strongest]).toEqual([1, 0]);
  expect(random).toBeGreaterThan(0.1);
  expect(random).toBeLessThan(0.9);
});

test('random traitors get equally bad positions and inputs with every seed', { tags: ['release'] }, () => {
  const rates = [1, 4, 5].map(
    (seed) => compare(phaseKing, { nodes: 4, traitors: 1, strategy: 'random' }, { seed })[0]!.success.rate,
  );
  // The standard error of a difference is at most 0.023.
  expect(Math.max(...rates) - Math.min(...rates)).toBeLessThan(0.1);
});

test("a built-in protocol's theorem does not protect a copy with other roles from the search", () => {
  const read = captureWarnings();
  const hasty = ({ depth }: { depth: number }) => ({
    ...generals({ nodes: 4, depth, order: 1 }),
    // Rounds are shorter than the delay bound.
    roles: Array(4).fill(oralGeneral(depth, 0.5)),
  });
  compare(hasty, { traitors: 0 }, { limits });
  expect(read()).toContain('without any traitor');
});

test.each(Object.entries({ floodSet, paxos, commit, candidates }))(
  '%s, which is not built for traitors, falls to one',
  (_, protocol) => {
    expect(
      compare(protocol, { nodes: 4, traitors: [0, 1] }, { limits }).map(({ unsafe }) => unsafe.rate),
    ).toEqual([0, 1]);
    expect(
      tolerance(protocol as typeof paxos, { nodes: [4], traitors: [0, 1] }, { limits }).map(
        ({ verdict }) => verdict,
      ),
    ).toEqual(['open', 'violated']);
  },
);

test("a user's protocol is built for the traitors of each point", () => {
  captureWarnings();
  const protocols = {
    king: ({ nodes, traitors }: ProtocolSize) => system({ nodes, role: phaseKingNode(traitors, 2) }),
    oral: ({ nodes, depth }: { nodes: number; depth: number }) =>
      system({ nodes, role: oralGeneral(depth, 2), inputs: [1, ...Array(nodes - 1).fill(null)] }),
    wrapped: ({ nodes, traitors }: ProtocolSize) => generals({ nodes, depth: traitors, order: 1 }),
  };
  const rows = compare(protocols, { nodes: 7, traitors: [0, 1, 2, 3] }, { limits, ...EFFORT });
  expect(rows.map(({ success }) => success.rate)).toEqual([1, 1, 0, 0, 1, 1, 1, 0, 1, 1, 1, 0]);
  // Rounds take 2 ms. Against m traitors, the king has 2(m + 1) of them, and OM(m) has m + 1.
  expect(rows.filter(({ success }) => success.rate === 1).map(({ time }) => time.mean)).toEqual([
    4, 8, 2, 4, 6, 2, 4, 6,
  ]);
});

test('an attack on an asynchronous protocol is found, and its correct version is not accused', () => {
  const build = (amplify: boolean) =>
    system({ nodes: 4, role: brachaNode(1, { amplify }), inputs: [1, null, null, null] });
  const rows = compare(
    { correct: build(true), broken: build(false) },
    { traitors: 1 },
    { properties: [consistency, obedience, totality], limits },
  );
  expect(rows.map(({ undecided }) => undecided.rate)).toEqual([0, 1]);
  expect(rows[0]!.time.mean).toBe(3);
});

test('a seed repeats its rows, and another gives others', () => {
  const measure = (seed: number) =>
    compare(phaseKing, { traitors: 1, loss: [...addForRelease(0.05), 0.1] }, { seed, trials: 100, plans: 8 });
  expect(measure(1)).toEqual(measure(1));
  expect(measure(2)).not.toEqual(measure(1));
});

test('a little loss does not rescue a phase king whose kings are all traitors', () => {
  const [row] = compare(phaseKing, { nodes: 7, traitors: 2, loss: 0.05 }, { trials: 200 });
  expect(row!.success.rate).toBeLessThan(0.02);
});

test('spread parameters carry the depth', () => {
  captureWarnings();
  const king = ({ nodes, traitors }: ProtocolSize) => system({ nodes, role: phaseKingNode(traitors, 2) });
  const rows = compare(
    (size: ProtocolSize) => king({ ...size }),
    { nodes: [4, 5, 7], traitors: 1 },
    { limits, plans: 4 },
  );
  expect(rows.map(({ success }) => success.rate)).toEqual([0, 1, 1]);
});

test('a broadcast whose receivers have inputs is told why a traitorous sender breaks it', () => {
  const read = captureWarnings();
  compare(
    system({ nodes: 4, role: oralGeneral(1, 2), inputs: [1, 1, 1, 1] }),
    { traitors: 1 },
    { limits, plans: 4 },
  );
  expect(read()).toContain('If this is a broadcast');
});

test('a protocol that is built for so many traitors that it never decides is pointed out', () => {
  const build = ({ depth }: { depth: number }) =>
    system({ nodes: 4, role: brachaNode(depth), inputs: [1, null, null, null] });
  const options = { properties: [consistency], limits, plans: 4 };
  expect(compare(build, { traitors: 2, depth: 1 }, options)[0]!.unsafe.rate).toBe(1);
  const read = captureWarnings();
  compare(build, { traitors: 2 }, options);
  expect(read()).toContain('only because no node decided');
});

test('PBFT is told which property of consensus it lacks, and its silent leader costs a view change', () => {
  const read = captureWarnings();
  const four = pbft({ nodes: 4, traitors: 1 });
  compare(four, { traitors: 1 }, { limits, plans: 4 });
  expect(read()).toContain("traitors violate 'unanimity'");
  expect(read()).not.toContain('broadcast');
  const [none, one] = compare(
    four,
    { traitors: [0, 1], strategy: 'silent' },
    { properties: [consistency, termination] },
  );
  expect(one!.time.mean).toBeGreaterThan(2 * none!.time.mean);
});

test.each([
  ['machine', machine({ state: () => ({}), start: (_me, node) => node.decide(0) })],
  [
    'inRounds',
    inRounds({
      rounds: 1,
      values: [0, 1],
      send: () => 0,
      receive: (_me, _heard, _round, node) => node.decide(0),
    }),
  ],
])('traitors are not blamed for a violation that needs none, with %s', (_, role) => {
  const read = captureWarnings();
  const build = () => system({ nodes: 4, role, inputs: [0, 1, 0, 1] });
  compare(build, { traitors: 1 }, { limits, plans: 4 });
  expect(read()).toContain("violates 'unanimity' without any traitor");
  expect(read()).not.toContain('traitors violate');
});

test("an experiment's own traitor stays where the user has put it", () => {
  const place = (commander: 'loyal' | 'traitor') => () =>
    oralMessages({ traitors: 1, commander, strategy: 'liar' });
  // Among three generals, two loyal lieutenants see the same two orders, but a single one cannot tell who lies.
  const rows = compare(
    { commander: place('traitor'), lieutenant: place('loyal') },
    { nodes: 3, depth: 1 },
    { trials: 50 },
  );
  expect(rows.map(({ success }) => success.rate)).toEqual([1, 0]);
});

test('inputs that are harmless at a lower loss rate are found at the highest', () => {
  // Node 3 waits for a note only if its input is 0, and node 2 sends fewer copies if its input is 1.
  const role = machine<object, { type: 'Note' }, number>({
    state: () => ({}),
    start(_, node) {
      const copies = node.id !== 2 ? 0 : node.input === 1 ? 30 : 150;
      for (let copy = 0; copy < copies; copy++) node.send(3, { type: 'Note' });
      if (node.id !== 3 || node.input === 1) node.decide(0);
    },
    on: { Note: (_me, _note, _from, node) => node.decide(0) },
  });
  const fragile = system({ nodes: 4, role, inputs: [0, 1, 0, 1] });
  const options = { properties: [termination], values: [0, 1], trials: 400, limits: { steps: 1_000 } };
  const [lower, highest] = compare({ fragile }, { traitors: 0, loss: [0.4, 0.96] }, options);
  expect(lower!.success.rate).toBe(1);
  expectRate(highest!.success, 1 - 0.96 ** 30);
});
