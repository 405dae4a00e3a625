// @module-tag long
import { breakThree } from '../../../src/assignments/retired/break-three-generals.js';
import { orderVote } from '../../../src/assignments/retired/lieutenant-vote.js';
import { nodesFor } from '../../../src/assignments/retired/nodes-needed.js';
import { folded } from '../../../src/assignments/retired/order-tree-majorities.js';
import type { AnyRole } from '../../../src/model/role.js';
import { anything, lying, silent } from '../../../src/protocols/byzantine/traitors.js';
import { type Answers, tryAnswers } from '../shared/try-answers.js';

const { ceil, floor, round } = Math;
const sum = (bits: readonly number[]): number => bits.reduce((total, bit) => total + bit, 0);

const majorities: Answers<() => readonly number[]> = {
  check: folded,
  right: [
    () => [0, 1, 0, 1],
    () => [...'0101'].map(Number),
    () => [1, 2, 3, 4].map((lieutenant) => (lieutenant % 2 === 0 ? 1 : 0)),
    () =>
      [
        [1, 0, 0, 1],
        [1, 1, 0, 1],
        [0, 1, 1, 0],
        [0, 1, 1, 1],
      ].map((heard) => (sum(heard) > 2 ? 1 : 0)),
    () => [2, 3, 2, 3].map((ones) => Number(ones >= 3)),
  ],
  wrong: [
    [1, 1, 1, 1],
    [1, 1, 0, 0],
    [0, 1, 1, 1],
    [0, 0, 0, 0],
    [1, 0, 1, 0],
    [0, 1, 0, 0],
    [0, 0, 0, 1],
    [1, 1, 0, 1],
    [0, 1],
    [0, 1, 0, 1, 0],
    [2, 3, 2, 3],
    [0.5, 0.75, 0.5, 0.75],
  ].map((answer) => () => answer),
};

type OrderVote = (own: number, others: number[]) => unknown;

const votes: Answers<OrderVote> = {
  check: orderVote,
  right: [
    (own, others) => (own + sum(others) > (others.length + 1) / 2 ? 1 : 0),
    (own, others) => Number(2 * (own + sum(others)) > others.length + 1),
    (own, others) => [own, ...others].sort()[others.length >> 1],
    (own, others) => {
      const all = [own, ...others];
      return all.filter((bit) => bit === 1).length > all.filter((bit) => bit === 0).length ? 1 : 0;
    },
    (own, others) => floor((own + sum(others)) / (floor((others.length + 1) / 2) + 1)),
  ],
  wrong: [
    (own) => own,
    (own) => 1 - own,
    // A tie is a 1: by counting, by rounding, and by looking for zeros.
    (own, others) => (own + sum(others) >= (others.length + 1) / 2 ? 1 : 0),
    (own, others) => round((own + sum(others)) / (others.length + 1)),
    (own, others) => (2 * (own + sum(others)) < others.length + 1 ? 0 : 1),
    (_, others) => (sum(others) > others.length / 2 ? 1 : 0),
    (own, others) => (own + sum(others) > others.length / 2 ? 1 : 0),
    (own, others) => (own + sum(others) > others.length ? 1 : 0),
    (own, others) => (own + sum(others) > 0 ? 1 : 0),
    (own, others) => (own + sum(others) > 1 ? 1 : 0),
    () => 0,
    (own, others) => own + sum(others) > (others.length + 1) / 2,
  ],
};

const traitors: Answers<unknown> = {
  check: breakThree,
  right: [
    (general: AnyRole) => lying(general, (bit) => 1 - bit),
    (general: AnyRole) => lying(general, () => 0),
    (general: AnyRole) => lying(general, (_, to) => (to === 1 ? 0 : 1)),
    silent,
    (general: AnyRole) => anything(general),
  ],
  wrong: [
    (general: AnyRole) => general,
    (general: AnyRole) => lying(general, (bit) => bit),
    (general: AnyRole) => lying(general, () => 1),
    // These lie only to nodes that ignore it, or in ways that change nothing.
    (general: AnyRole) => lying(general, (bit, to) => (to === 0 ? 1 - bit : bit)),
    (general: AnyRole) => lying(general, (bit, to) => (to === 2 ? 1 - bit : bit)),
    (general: AnyRole) => lying(general, (bit) => (bit === 0 ? 1 : bit)),
    (general: AnyRole) => anything(general, [0]),
    (general: AnyRole) => lying(general, () => 2),
    (general: AnyRole) => lying(general, (bit) => -bit),
    () => undefined,
    'liar',
    0,
  ],
};

/** Finds the size by summing the binomial distribution, independently of the library. */
const search =
  (threshold: (nodes: number) => number, from = 2, by = 1) =>
  (probability: number, reliability: number): number => {
    for (let nodes = from; nodes < 400; nodes += by) {
      let few = 0;
      let ways = 1;
      for (let traitors = 0; traitors <= threshold(nodes); traitors++) {
        few += ways * probability ** traitors * (1 - probability) ** (nodes - traitors);
        ways = (ways * (nodes - traitors)) / (traitors + 1);
      }
      if (few >= reliability) return nodes;
    }
    return 400;
  };
const third = (nodes: number) => floor((nodes - 1) / 3);

const sizes: Answers<(probability: number, reliability: number) => number> = {
  check: nodesFor,
  right: [
    search(third),
    search((nodes) => ceil(nodes / 3) - 1),
    search((nodes) => Math.trunc((nodes - 1) / 3)),
    // Tries only the sizes 2, 4, 7, 10, …
    (probability, reliability) =>
      (1 - probability) ** 2 >= reliability ? 2 : search(third, 4, 3)(probability, reliability),
    (...at) => Math.min(...[0, 1, 2].map((more) => search(third, 2 + more, 3)(...at))),
  ],
  wrong: [
    search(third, 4, 3),
    search(third, 4),
    search(third, 1),
    search((nodes) => floor(nodes / 3)),
    search((nodes) => floor((nodes - 1) / 2)),
    search((nodes) => floor((nodes - 1) / 4)),
    search(() => 0),
    (...at) => search(third)(...at) + 1,
    (probability) => ceil(3 * probability) + 1,
    (probability, reliability) => ceil(reliability / probability),
    () => 4,
    (probability, reliability) => reliability / probability,
  ],
};

tryAnswers({
  '9.1 (majorities of relayed orders)': majorities as Answers<never>,
  "9.2 (a lieutenant's vote)": votes as Answers<never>,
  '9.3 (one traitor among three generals)': traitors as Answers<never>,
  '9.4 (nodes needed for a target reliability)': sizes as Answers<never>,
});
