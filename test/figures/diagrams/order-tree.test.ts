import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Run, run } from '../../../src/engines/simulate/run.js';
import { generals } from '../../../src/experiments/byzantine/oral-messages.js';
import { orderTree } from '../../../src/figures/diagrams/order-tree.js';
import {
  attackIn,
  constant,
  exponential,
  type Figure,
  machine,
  oralGeneral,
  oralMessages,
  range,
  type Self,
  system,
  tolerance,
  uniform,
  type Value,
} from '../../../src/index.js';
import type { AnyRole } from '../../../src/model/role.js';
import { anything, lying, silent } from '../../../src/protocols/byzantine/traitors.js';
import { requireCases } from '../../support/require-cases.js';
import { labelsOf, the, tracesOf } from '../inspect-figure.js';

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

type Order = { type: 'Order'; path: number[]; bit: number };

/** OM(m) that relays each order as it arrives, and votes at a timeout. `conclude` turns the majority into its decision. */
function createRelayer(depth: number, timeout: number, conclude = (bit: number): Value => bit): AnyRole {
  const listOthers = (path: readonly number[], { id, nodes }: Self): number[] =>
    range(0, nodes - 1, 1).filter((other) => other !== id && !path.includes(other));
  return machine<{ heard: Record<string, number> }, Order, number>({
    state: () => ({ heard: {} }),
    start(_, node) {
      if (node.id > 0) node.setTimer('vote', timeout);
      else
        for (const to of listOthers([], node)) node.send(to, { type: 'Order', path: [0], bit: node.input });
    },
    on: {
      Order(me, { path, bit }, _, node) {
        me.heard[`via ${path}`] = bit;
        if (path.length > depth) return;
        for (const to of listOthers(path, node))
          node.send(to, { type: 'Order', path: [...path, node.id], bit });
      },
    },
    timer: {
      vote(me, node) {
        const vote = (path: number[]): number => {
          const copies =
            path.length > depth ? [] : listOthers(path, node).map((relay) => vote([...path, relay]));
          const bits = [me.heard[`via ${path}`] ?? 0, ...copies];
          return Number(2 * bits.filter((bit) => bit === 1).length > bits.length);
        };
        node.decide(conclude(vote([0])));
      },
    },
  });
}

const runGenerals = (nodes: number, role: AnyRole, delay = constant(1), byzantine = {}, seed = 1): Run =>
  run(system({ nodes, role, inputs: Array(nodes).fill(1), network: { delay }, faults: { byzantine } }), {
    seed,
  });

const measureDepth = ({ rows }: Figure): number =>
  Math.max(...rows.map(({ by }) => String(by).split(' ').length)) - 1;

test('with silent traitors and random delays, the tree has the depth of the protocol and the decision at its root', () => {
  const occurs = requireCases('attack', 'retreat', 'late order', 'silent commander');
  const cases = fc.record({
    nodes: fc.integer({ min: 4, max: 6 }),
    depth: fc.integer({ min: 1, max: 2 }),
    isBundled: fc.boolean(),
    delay: fc.constantFrom(constant(1), uniform(0.5, 3), exponential(1), exponential(2)),
    // The last node stays loyal.
    traitors: fc.subarray([0, 1, 2], { maxLength: 2 }),
    seed: fc.nat(),
  });
  const property = fc.property(cases, ({ nodes, depth, isBundled, delay, traitors, seed }) => {
    const role = isBundled ? oralGeneral(depth, 2) : createRelayer(depth, 5);
    const one = runGenerals(nodes, role, delay, Object.fromEntries(traitors.map((id) => [id, silent])), seed);
    fc.pre(one.messages.length > 0);
    for (const lieutenant of range(0, nodes - 1, 1).filter((id) => id > 0 && !traitors.includes(id))) {
      const figure = orderTree(one, { lieutenant });
      const attacks = one.end.nodes[lieutenant]?.decided === 1;
      expect(figure.alt).toContain(`, and node ${lieutenant} ${attacks ? 'attacks (1)' : 'retreats (0)'}.`);
      // An order that is relayed on arrival needs a loyal lieutenant for each round.
      expect(measureDepth(figure)).toBe(isBundled ? depth : Math.min(depth, nodes - 1 - traitors.length));
      occurs(attacks ? 'attack' : 'retreat');
      occurs('late order', figure.caption.includes('after the decision'));
      occurs('silent commander', traitors.includes(0));
    }
  });
  fc.assert(property, { seed: 1, numRuns: 150 });
});

test('an order that arrives after the decision counts as missing, and is no lie', () => {
  // The commander's order arrives at 2 ms, and the relayed ones at 4 ms.
  const general = createRelayer(1, 3);
  const figure = orderTree(runGenerals(4, general, constant(2), { 3: general }), { lieutenant: 1 });
  expect(figure.rows.map(({ said, lie }) => `${said} ${lie}`)).toEqual(['1 no', '0 no', '0 no']);
  expect(figure.alt).toContain('node 1 retreats (0)');
  expect(figure.caption).toContain('2 orders arrived after the decision');
});

test.each([
  [0, 'the majority is attack, but node 1 retreats'],
  [false, 'the majority is attack, but node 1 retreats'],
  ['wait', 'the majority is attack, but node 1 decides wait'],
  [true, 'node 1 attacks'],
  ['attack', 'node 1 attacks'],
])('if all orders say attack and the lieutenant decides %j, the tree says that %s', (decision, text) => {
  const figure = orderTree(
    runGenerals(
      4,
      createRelayer(1, 5, () => decision),
    ),
    { lieutenant: 1 },
  );
  expect(labelsOf(figure).at(-1)).toBe(text);
  expect(figure.alt).toContain(text);
  expect(figure.caption.includes('The majority is attack, but node 1')).toBe(text.includes('but'));
});

test('a run that ends in the middle of a round shows its orders, and no decision', () => {
  const figure = orderTree(run(generals({ nodes: 4, depth: 1, order: 1 }), { until: 3.5 }), {
    lieutenant: 1,
  });
  expect(figure.rows.map(({ said }) => said)).toEqual([1, 1, 1]);
  expect(figure.alt).toContain('the majority is attack, but node 1 has not decided');
});

test("a silent commander's tree keeps the relayed orders, or says that the last round has no room", () => {
  const draw = (nodes: number) =>
    orderTree(run(generals({ nodes, depth: 2, traitors: { 0: silent } })), { lieutenant: 1 });
  expect(draw(7).rows).toHaveLength(1 + 5 + 5 * 4);
  expect(draw(7).caption).not.toContain('no room');
  expect(draw(8).rows).toHaveLength(1 + 6);
  expect(draw(8).caption).toContain('The orders of the last round count in the votes, but there is no room');
});

test('a traitor cannot add a level with a longer path', () => {
  const forger = machine<object, Order>({
    state: () => ({}),
    start: (_, node) => node.send(1, { type: 'Order', path: [0, 2, 3], bit: 0 }),
    on: { Order() {} },
  });
  const one = runGenerals(4, createRelayer(1, 5), constant(1), { 3: forger });
  expect(measureDepth(orderTree(one, { lieutenant: 1 }))).toBe(1);
});

test.each([5, 6])('the trees of an attack on %i generals have its depth and its decisions', (nodes) => {
  const attack = attackIn(tolerance(oralMessages, { nodes: [nodes], traitors: [2] })).run;
  for (const lieutenant of range(0, nodes - 1, 1).filter((id) => id > 0 && !attack.byzantine.includes(id))) {
    const figure = orderTree(attack, { lieutenant });
    const { decided } = the(attack.end.nodes[lieutenant]);
    expect(measureDepth(figure)).toBe(attack.parameters.depth);
    expect(figure.rows.filter(({ said }) => said !== 0 && said !== 1)).toEqual([]);
    expect(figure.alt).toContain(decided === undefined ? 'has not decided' : `(${decided}).`);
  }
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

test('the label of the last vote is wrapped if it would pass the right edge', () => {
  const figure = orderTree(run(generals({ nodes: 6, depth: 2 })), { lieutenant: 1 });
  expect(labelsOf(figure).filter((text) => text.startsWith('for'))).toEqual([
    'for node 2',
    'for node 3',
    'for node 4',
    expect.stringMatching(/^for<br>.*5$/),
  ]);
});
