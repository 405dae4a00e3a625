import { expect, test } from 'vitest';
import { LINE_HEIGHT, measureWidest } from '../../../src/figures/core/text-layout.js';
import { FONT_SIZE, WIDTH } from '../../../src/figures/core/theme.js';
import {
  type AnyRole,
  type Figure,
  type GeneralsTraitor,
  generals,
  lying,
  mutualExclusion,
  paxosRound,
  type Run,
  run,
  type System,
  sameView,
  twoGenerals,
  twoGeneralsResend,
} from '../../../src/index.js';
import { labelsOf, pathsOf, tracesOf } from '../inspect-figure.js';

type Traitors = { readonly [node: number]: GeneralsTraitor };
const opposite = (general: AnyRole) => lying(general, (bit) => 1 - bit);

/** A run without loss, and one that loses the messages with these numbers. */
const runPair = (system: System, ...lose: number[]): [Run, Run] => [
  run(system, { lose: [] }),
  run(system, { lose }),
];

/** Checks that no text covers another, or leaves the picture. */
function expectLegible({ layout }: Figure): void {
  const boxes = (layout.annotations as { text: string; x: number; y: number }[]).map(({ text, x, y }) => {
    const lines = text.split('<br>');
    return {
      text,
      x,
      y,
      width: measureWidest(lines, FONT_SIZE),
      height: lines.length * FONT_SIZE * LINE_HEIGHT,
    };
  });
  for (const [at, one] of boxes.entries()) {
    const covered = boxes
      .slice(at + 1)
      .filter(
        ({ x, y, width, height }) =>
          Math.abs(x - one.x) < (width + one.width) / 2 && Math.abs(y - one.y) < (height + one.height) / 2,
      );
    expect(covered, one.text).toEqual([]);
    expect(Math.abs(one.x - WIDTH / 2) + one.width / 2, one.text).toBeLessThanOrEqual(WIDTH / 2);
    expect(one.y - one.height / 2, one.text).toBeGreaterThanOrEqual(0);
    expect(one.y + one.height / 2, one.text).toBeLessThanOrEqual(layout.height as number);
  }
}

test('sameView reports whether a node receives the same messages in two runs, and marks the differences', () => {
  const three = (traitors: Traitors, order: 0 | 1 = 1) =>
    run(generals({ nodes: 3, depth: 1, order, traitors }));
  const liar = three({ 2: opposite });
  const twoFaced = three({ 0: (general: AnyRole) => lying(general, (_, to) => to % 2) });
  const same = sameView([liar, twoFaced], { node: 1, names: ['commander', 'A', 'B'] });
  expect(same.alt).toContain('the traitors are B on the left and commander on the right');
  expect(same.alt).toContain(
    'A receives the same messages in both: attack from commander and retreat from B',
  );
  expect(labelsOf(same).filter((text) => text.endsWith('(differs)'))).toHaveLength(0);
  const other = sameView([liar, three({}, 0)], { node: 1 });
  expect(other.alt).toContain('node 1 receives different messages in them');
  expect(labelsOf(other).filter((text) => text.endsWith('(differs)'))).toHaveLength(2);
});

test('sameView labels every arrow of three generals, and only the received ones of four', () => {
  const listOrders = (nodes: number): string[] => {
    const lied = run(generals({ nodes, depth: 1, order: 1, traitors: { 2: opposite } }));
    return labelsOf(sameView([lied, lied], { node: 1 })).filter((text) => /^(attack|retreat)/.test(text));
  };
  // In each run, the commander sends two orders, and each lieutenant relays one.
  expect(listOrders(3)).toHaveLength(8);
  expect(listOrders(4)).toEqual(['attack', 'retreat', 'attack', 'attack', 'retreat', 'attack']);
});

test.each([1, 2])(
  'no text of sameView covers another or leaves the picture, with four generals at depth %i',
  (depth) => {
    const names = ['Commander', 'Lieutenant 1', 'Lieutenant 2', 'Lieutenant 3'];
    const runs = names.map((_, node) =>
      run(generals({ nodes: 4, depth, order: 1, traitors: { [node]: opposite } })),
    );
    const figures = runs.flatMap((left) =>
      runs.flatMap((right) => names.map((_, node) => sameView([left, right], { node, names }))),
    );
    for (const figure of figures) expectLegible(figure);
  },
);

test('a lost message is marked, and only its receiver can tell the runs apart', () => {
  const runs = runPair(twoGenerals({ messages: 3 }), 3);
  const receiver = sameView(runs, { node: 1 });
  expect(receiver.rows.filter(({ to }) => to === 1).map(({ said }) => said)).toEqual([
    'Propose 1, Acknowledge 3',
    'Propose 1, Acknowledge 3 (lost)',
  ]);
  expect(labelsOf(receiver).filter((text) => text.includes('(differs)'))).toHaveLength(2);
  const sender = sameView(runs, { node: 0 });
  expect(sender.alt).toContain('the same messages in both: Acknowledge 2 from node 1.');
  expect(labelsOf(sender).join()).not.toContain('(differs)');
});

test('an arrow whose messages are all lost is thin, and the alternative text does not list them', () => {
  const [, lossy] = runPair(twoGenerals({ messages: 3 }), 1);
  const figure = sameView([lossy, lossy], { node: 1 });
  const thick = tracesOf(figure, 'said').filter(({ line }) => Number(line?.width) > 4);
  expect(thick.flatMap(pathsOf)).toEqual([]);
  expect(figure.alt).toContain('the same messages in both: none.');
});

test.each<[string, [Run, Run]]>([
  ['two generals', runPair(twoGenerals({ messages: 4 }), 3)],
  ['two generals who resend', runPair(twoGeneralsResend({ tries: 14 }), 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)],
  ['mutual exclusion of two', runPair(mutualExclusion({ nodes: 2 }), 2)],
  ['three generals', runPair(generals({ nodes: 3, depth: 1, traitors: { 2: opposite } }), 1, 3)],
  ['Paxos on three nodes', runPair(paxosRound({ nodes: 3 }), 2)],
  ['Paxos on five nodes', runPair(paxosRound({ nodes: 5 }), 2)],
])('the texts of %s are legible with lost messages and long labels', (_, runs) => {
  const labels = ['W'.repeat(60), 'a label of a good many short words <b>'].map((text) => ({
    label: () => text,
  }));
  for (const node of [0, 1])
    for (const options of [{}, ...labels]) expectLegible(sameView(runs, { node, ...options }));
});

test('long names of two nodes are wrapped', () => {
  const names = ['General Alexander the Great of Macedon', 'W'.repeat(30)];
  for (const node of [0, 1])
    expectLegible(sameView(runPair(twoGenerals({ messages: 3 }), 3), { node, names }));
});

test('of many messages on a channel, the picture names the first and the last, and the rows name all', () => {
  const figure = sameView(runPair(twoGenerals({ messages: 23 }), 23), { node: 1 });
  expect(labelsOf(figure).join()).toMatch(
    /Acknowledge 7<br>… 4 more …<br>Acknowledge 17.*Acknowledge 23 \(lost\)/,
  );
  expect(String(figure.rows[0]?.said).split(', ')).toHaveLength(12);
});
