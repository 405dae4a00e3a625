import { expect, test } from 'vitest';
import {
  type AnyRole,
  anything,
  check,
  everyRun,
  generals,
  lying,
  orderTree,
  type Run,
  role,
  run,
  send,
  setTimer,
} from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';

const { om, fewEnough } = await evaluateCells('09', ['om', 'fewEnough']);

const listLoyalDecisions = ({ end }: Run) =>
  end.nodes.filter(({ byzantine }) => !byzantine).map(({ decided }) => decided);

test('OM(1) holds against every strategy of one traitor among four to six generals, but not among three', () => {
  for (const nodes of [3, 4, 5, 6]) {
    const results = Array.from({ length: nodes }, (_, traitor) =>
      [0, 1].map((order) => everyRun(om(nodes, 1, order, { [traitor]: anything }))),
    ).flat();
    expect(results.every(({ outcomes }) => outcomes.holds?.broken === null)).toBe(nodes > 3);
  }
});

test('OM(2) decides and agrees against sampled strategies of two traitors, and reaches both decisions', () => {
  const seen = new Set<unknown>();
  for (const first of [0, 1]) {
    const attacked = om(8, 2, 1, { [first]: anything, 5: anything });
    for (let trial = 0; trial < 12; trial++) {
      const decisions = new Set(listLoyalDecisions(run(attacked, { trial })));
      expect(decisions.size).toBe(1);
      if (first === 0) seen.add([...decisions][0]);
    }
  }
  expect([...seen].sort()).toEqual([0, 1]);
});

test('a traitor gains nothing by forging paths or by sending outside the round', () => {
  const forgeries = [[0], [0, 1], [0, 2], [0, 3], [3]].flatMap((path) =>
    [1, 2].map((to) => send(to, { type: 'Order', path, bit: 0 } as const)),
  );
  const forger = role<object, { type: 'Order'; path: number[]; bit: 0 }>({
    start: () => [{}, ...forgeries, setTimer('again', 2.5)],
    on: { Order: (me) => me },
    timer: { again: (me) => [me, ...forgeries] },
  });
  expect(listLoyalDecisions(run(om(4, 1, 1, { 3: () => forger })))).toEqual([1, 1, 1]);
});

test("the notebook's OM(m) has the same order trees and decisions as the library's", () => {
  for (let lies = 0; lies < 32; lies++) {
    const traitor = (loyal: AnyRole) => lying(loyal, (bit, to) => bit ^ ((lies >> (to - 1)) & 1));
    const traitors = { [lies % 2]: traitor, 5: traitor };
    const ours = run(om(6, 2, 1, traitors));
    const theirs = run(generals({ nodes: 6, depth: 2, order: 1, traitors }));
    expect(listLoyalDecisions(ours)).toEqual(listLoyalDecisions(theirs));
    expect(orderTree(ours, { lieutenant: 2 }).rows).toEqual(orderTree(theirs, { lieutenant: 2 }).rows);
  }
});

test('the hints of 9.4 lead to an answer that passes', () => {
  const nodesFor = (probability: number, reliability: number): number => {
    let nodes = 2;
    while (fewEnough(nodes, probability) < reliability) nodes++;
    return nodes;
  };
  expect(check.nodesFor(nodesFor).verdict).toBe('right');
});
