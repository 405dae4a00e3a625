import { binomialCdf } from '../../stats/stdlib/binomial-cdf.js';
import {
  answered,
  answerTo,
  called,
  type Feedback,
  type Finding,
  feedback,
  notAFunction,
} from '../shared/feedback.js';
import { pointsFor } from '../shared/per-student-questions.js';

type Sizes = (probability: number, reliability: number) => number;

/**
 * 9.4: the smallest system that has, with a wanted probability, no more traitors than oral messages stand, where each node is one
 * with a given probability. Checked at several points, each by its own binomial sum.
 */
export function nodesFor(answer: Sizes): Feedback {
  return feedback('9.4', 4, () => {
    const shape = notAFunction(answer, 'nodesFor(0.1, 0.99)');
    if (shape !== null) return shape;
    const points = pointsFor(POINTS).map((at) => ({
      at,
      given: answerTo('nodesFor', answer as (...given: number[]) => unknown, ...at),
    }));
    const shapeless = points.find(({ given }) => !Number.isInteger(given) || (given as number) < 1);
    if (shapeless !== undefined) {
      return {
        verdict: 'wrong shape',
        message: `${called('nodesFor', ...shapeless.at)} must be a number of nodes, such as 4, but is ${answered(shapeless.given)}.`,
      };
    }
    const is = (rule: Sizes) => points.every(({ at, given }) => rule(...at) === given);
    if (is(smallest())) {
      return {
        verdict: 'right',
        message:
          'It is always 2 nodes, or 3k + 1. One node more than that may be one more traitor, and no more traitors are tolerated.',
      };
    }
    const mistake = MISTAKES.find(({ rule }) => is(rule));
    if (mistake !== undefined) return { verdict: 'known mistake', message: mistake.message };
    return wrong(points);
  });
}

const POINTS: readonly (readonly [number, number])[] = [
  [0.1, 0.9],
  [0.1, 0.97],
  [0.1, 0.99],
  [0.05, 0.999],
  [0.01, 0.999],
  [0.2, 0.9],
  // Two nodes are enough: it is likely that neither is a traitor.
  [0.05, 0.9],
  [0.01, 0.97],
];

/** With a margin for sums that are added up in another order. */
const enough = (
  nodes: number,
  traitors: number,
  [probability, reliability]: readonly [number, number],
): boolean => binomialCdf(traitors, nodes, probability) >= reliability - 1e-12;

/** The first size, from one on, with which there are few enough traitors. */
const smallest =
  (threshold = (nodes: number) => Math.floor((nodes - 1) / 3), from = 2, by = 1): Sizes =>
  (...at) => {
    for (let nodes = from; nodes < 1000; nodes += by) if (enough(nodes, threshold(nodes), at)) return nodes;
    return Number.NaN;
  };

const MISTAKES: readonly { readonly rule: Sizes; readonly message: string }[] = [
  {
    rule: smallest((nodes) => Math.floor(nodes / 3)),
    message: 'That lets a third of the nodes be traitors. They must be fewer: n > 3k.',
  },
  {
    rule: smallest((nodes) => Math.floor((nodes - 1) / 2)),
    message:
      'That would do for nodes that crash, of which fewer than half may. Of traitors it is fewer than a third.',
  },
  {
    rule: smallest((nodes) => Math.floor((nodes - 1) / 3), 1),
    message: 'A single node has no other node to agree with. Begin with two.',
  },
  {
    rule: smallest((nodes) => Math.floor((nodes - 1) / 3), 4, 3),
    message:
      'That tries only 4, 7, 10, … nodes. Two nodes can be enough, where it is likely that neither of them is a traitor.',
  },
];

function wrong(
  points: readonly { readonly at: readonly [number, number]; readonly given: unknown }[],
): Finding {
  const { at, given } = points.find((one) => smallest()(...one.at) !== one.given) as (typeof points)[number];
  const nodes = given as number;
  const story = `${called('nodesFor', ...at)} is ${nodes}`;
  return {
    verdict: 'wrong',
    message: enough(nodes, Math.floor((nodes - 1) / 3), at)
      ? `${story}, but a smaller system will do.`
      : `${story}, but with ${nodes} nodes there are few enough traitors in only ${(100 * binomialCdf(Math.floor((nodes - 1) / 3), nodes, at[0])).toFixed(2)} % of cases.`,
  };
}
