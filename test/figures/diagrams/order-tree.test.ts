import { expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import { type GeneralsTraitor, generals } from '../../../src/experiments/byzantine/oral-messages.js';
import { LINE_HEIGHT, measureWidest } from '../../../src/figures/core/text-layout.js';
import { FONT_SIZE, WIDTH } from '../../../src/figures/core/theme.js';
import { sameView } from '../../../src/figures/diagrams/indistinguishable-runs.js';
import { orderTree } from '../../../src/figures/diagrams/order-tree.js';
import type { AnyRole } from '../../../src/model/role.js';
import { anything, lying, silent } from '../../../src/protocols/byzantine/traitors.js';
import { labelsOf, the, tracesOf } from '../inspect-figure.js';

type Traitors = { readonly [node: number]: GeneralsTraitor };
const opposite = (general: AnyRole) => lying(general, (bit) => 1 - bit);

test("the majority at the root equals the lieutenant's decision, whatever the traitors send", () => {
  for (const [nodes, depth] of [
    [4, 0],
    [4, 1],
    [5, 2],
    [6, 2],
    [7, 2],
  ] as const) {
    const traitors = { 0: anything, [nodes - 1]: anything };
    for (let trial = 0; trial < 20; trial++) {
      const one = run(generals({ nodes, depth, traitors, loss: trial % 2 === 0 ? 0 : 0.2 }), { trial });
      const { alt } = orderTree(one, { lieutenant: 1 });
      expect(alt).toMatch(
        one.end.nodes[1]?.decided === 1 ? /node 1 attacks \(1\)\.$/ : /node 1 retreats \(0\)\.$/,
      );
    }
  }
});

test("the tree marks a traitor's lies, but not a loyal general's faithful relay of a lie", () => {
  const figure = orderTree(run(generals({ nodes: 5, depth: 2, order: 1, traitors: { 4: opposite } })), {
    lieutenant: 1,
  });
  const lies = figure.rows.filter(({ lie }) => lie === 'yes').map(({ by }) => by);
  // Node 4 inverts every order that it relays. The others relay its orders unchanged.
  expect(lies).toEqual(['0 2 4', '0 3 4', '0 4']);
  expect(labelsOf(figure).filter((text) => text.includes('lie'))).toHaveLength(3);
  expect(the(tracesOf(figure, 'lie')[0]).hovertext).toContain(
    'node 4 says that node 2 says that node 0 said 0: a lie',
  );
  expect(tracesOf(figure, 'majority').map(({ x }) => x.length)).toEqual([3, 1]);
});

test('a commander who sends different orders is labelled as equivocating, and neither order as a lie', () => {
  const traitors = { 0: (general: AnyRole) => lying(general, (_, to) => to % 2) };
  const figure = orderTree(run(generals({ nodes: 4, depth: 1, traitors })), {
    lieutenant: 1,
    names: ['C', 'X', 'Y', 'Z'],
  });
  expect(labelsOf(figure).join()).toMatch(/^from C<br>.*equivocates.*,from Y,from Z,/);
  expect(figure.alt).toContain('No relayed order is a lie, C equivocates');
});

test('a tree with two levels names the commander and its equivocation in words', () => {
  const traitors = { 0: (general: AnyRole) => lying(general, (_, to) => to % 2) };
  const names = ['commander', ...'ABCDEF'];
  const labels = labelsOf(
    orderTree(run(generals({ nodes: 7, depth: 2, traitors })), { lieutenant: 1, names }),
  );
  expect(labels[0]).toMatch(/^commander<br>.*equivocates/);
  expect(labels.join()).not.toMatch(/#0|≠/);
});

test('a missing message counts as the order 0', () => {
  const figure = orderTree(run(generals({ nodes: 4, depth: 1, order: 1, traitors: { 3: silent } })), {
    lieutenant: 1,
  });
  expect(figure.rows.at(-1)).toEqual({ said: 0, by: '0 3', lie: 'yes' });
  expect(the(tracesOf(figure, 'lie')[0]).hovertext[0]).toContain('(no message arrived)');
});

test('the slider reveals the majorities one level at a time', () => {
  const { data, live } = orderTree(run(generals({ nodes: 5, depth: 2 })), { lieutenant: 2 });
  const [{ steps }] = the(live).sliders as [{ steps: { label: string; args: [{ visible: boolean[] }] }[] }];
  expect(steps.map(({ label }) => label)).toEqual(['received', 'vote 1', 'decided']);
  const majorities = steps.map(
    ({ args: [{ visible }] }) => visible.filter((seen, i) => seen && data[i]?.meta === 'majority').length,
  );
  expect(majorities).toEqual([0, 1, 2]);
});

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
    for (const { layout } of figures) {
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
              Math.abs(x - one.x) < (width + one.width) / 2 &&
              Math.abs(y - one.y) < (height + one.height) / 2,
          );
        expect(covered, one.text).toEqual([]);
        expect(Math.abs(one.x - WIDTH / 2) + one.width / 2, one.text).toBeLessThanOrEqual(WIDTH / 2);
      }
    }
  },
);

test('the label of the last vote is wrapped if it would pass the right edge', () => {
  const figure = orderTree(run(generals({ nodes: 6, depth: 2 })), { lieutenant: 1 });
  expect(labelsOf(figure).filter((text) => text.startsWith('for'))).toEqual([
    'for node 2',
    'for node 3',
    'for node 4',
    expect.stringMatching(/^for<br>.*5$/),
  ]);
});
