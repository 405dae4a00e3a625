import { expect, test } from 'vitest';
import { brachaNode, constant, type Run, uniform } from '../../../dist/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { evaluateCells } from '../evaluate-cells.js';

const cells = await evaluateCells('09c', [
  'split',
  'threeRuns',
  'attackBroadcast',
  'playSender',
  'echoOnly',
  'secondAttempt',
  'favourA',
  'attackFour',
  'checking',
  'trusting',
  'inflated',
]);

const listDecisions = ({ end }: Run) =>
  end.nodes.filter(({ byzantine }) => !byzantine).map(({ decided }) => decided);
const isPartial = (played: Run) => new Set(listDecisions(played)).size > 1;

test('with majorities of three nodes, a traitor makes two nodes deliver different bits', () => {
  expect(listDecisions(cells.split)).toEqual([1, 0]);
});

test('only a malformed message breaks the node that adds up its echoes, and only with the weak check', () => {
  const { attackFour, checking, trusting } = cells;
  const [wellTyped, unchecked, checked] = [
    ...attackFour(trusting),
    ...attackFour(trusting, true),
    ...attackFour(checking, true),
  ];
  expect([wellTyped.verdict, unchecked.verdict, checked.verdict]).toEqual(['open', 'violated', 'open']);
  expect(unchecked.attack.malformedLie).toMatch(/`bit` is/);
  expect(listDecisions(cells.inflated)).toEqual([0, 0, 1]);
});

test('in the runs of the lower bound, A and B each see the same events as in a run with a silent traitor', () => {
  const [a, b, c] = Object.values(cells.threeRuns) as Run[];
  const view = ({ events }: Run, id: number) =>
    events
      .filter(({ node }) => node === id)
      .map(({ from, message, decided }) => ({ from, message, decided }));
  expect(view(b!, 0)).toEqual(view(a!, 0));
  expect(view(b!, 2)).toEqual(view(c!, 2));
  expect(listDecisions(b!)).toEqual([1, 0]);
});

test('the two drawn attacks leave A the only node to deliver, and amplification repairs the second, whatever the delays', () => {
  for (const delay of [constant(0.1), constant(7), uniform(0, 3), uniform(0, 50)]) {
    const play = (role: unknown, receivers: object) =>
      listDecisions(cells.playSender(role, receivers, { delay }));
    expect(play(cells.echoOnly(1), { Initial: 'AB', Echo: 'A' })).toEqual([1, undefined, undefined]);
    expect(play(cells.secondAttempt(1), cells.favourA)).toEqual([1, undefined, undefined]);
    expect(play(brachaNode(1), cells.favourA)).toEqual([1, 1, 1]);
  }
});

test('no choice of receivers violates totality with amplification, and some do without it', () => {
  const subsets = ['', 'A', 'B', 'C', 'AB', 'AC', 'BC', 'ABC'];
  const choices = ['A', 'AB', 'ABC'].flatMap((Initial) =>
    subsets.flatMap((Echo) => subsets.map((Ready) => ({ Initial, Echo, Ready }))),
  );
  const countPartial = (role: unknown) =>
    choices.filter((one) => isPartial(cells.playSender(role, one))).length;
  expect(countPartial(brachaNode(1))).toBe(0);
  expect(countPartial(cells.secondAttempt(1))).toBeGreaterThan(0);
});

test.each([[1, 2], ...addForRelease([1, 3], [2, 2])])(
  "with k = %i and seed %i, the search violates totality in both attempts, and nothing in Bracha's broadcast",
  (k, seed) => {
    const attack = (createNode: unknown) => cells.attackBroadcast(createNode, k, seed)[0];
    for (const attempt of [cells.echoOnly, cells.secondAttempt])
      expect(attack(attempt)).toMatchObject({ property: 'totality', withoutTraitors: false });
    const row = attack(brachaNode);
    expect(row.verdict).toBe('open');
    expect(row.decidedRuns).toBeGreaterThan(100);
  },
);
