import { binomialCdf } from '../../stats/stdlib/binomial-cdf.js';
import {
  callAnswer,
  type Feedback,
  type Finding,
  formatCall,
  requireFunction,
  scoreCheck,
  wrongResult,
} from '../shared/feedback.js';
import { addStudentPoints } from '../shared/per-student-questions.js';

type Sizes = (probability: number, reliability: number) => number;

/**
 * 9.4: the smallest system in which fewer than a third of the nodes are traitors with probability `reliability`, if
 * each node is a traitor with the given probability. Checks several points with the binomial distribution.
 */
export function nodesFor(answer: Sizes): Feedback {
  return scoreCheck('9.4', 4, () => {
    requireFunction(answer, 'nodesFor(0.1, 0.99)');
    const points = addStudentPoints(POINTS).map((at) => ({
      at,
      given: callAnswer('nodesFor', answer, ...at),
    }));
    const malformed = points.find(({ given }) => !Number.isInteger(given) || (given as number) < 1);
    if (malformed !== undefined) {
      return wrongResult(
        formatCall('nodesFor', ...malformed.at),
        'a number of nodes, such as 4',
        malformed.given,
      );
    }
    const matches = (rule: Sizes) => points.every(({ at, given }) => rule(...at) === given);
    if (matches(smallest())) {
      return {
        verdict: 'right',
        message:
          'The answer is always 2 or of the form 3k + 1. One more node may be one more traitor, but does not raise the number of traitors that are tolerated.',
      };
    }
    const mistake = MISTAKES.find(({ rule }) => matches(rule));
    if (mistake !== undefined) return { verdict: 'known mistake', message: mistake.message };
    return explainMismatch(points);
  });
}

const POINTS: readonly (readonly [number, number])[] = [
  [0.1, 0.9],
  [0.1, 0.97],
  [0.1, 0.99],
  [0.05, 0.999],
  [0.01, 0.999],
  [0.2, 0.9],
  // At these points two nodes suffice, because probably neither is a traitor.
  [0.05, 0.9],
  [0.01, 0.97],
];

/** Allows for the rounding errors of a sum that is added in another order. */
const enough = (
  nodes: number,
  traitors: number,
  [probability, reliability]: readonly [number, number],
): boolean => binomialCdf(traitors, nodes, probability) >= reliability - 1e-12;

/** Builds a rule that returns the first size with few enough traitors. */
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
      'That is the bound for crashes, where fewer than half of the nodes may fail. Traitors must be fewer than a third.',
  },
  {
    rule: smallest((nodes) => Math.floor((nodes - 1) / 3), 1),
    message: 'A single node has no other node to agree with. Begin with two.',
  },
  {
    rule: smallest((nodes) => Math.floor((nodes - 1) / 3), 4, 3),
    message:
      'That tries only 4, 7, 10, … nodes. Two nodes can be enough if it is likely that neither of them is a traitor.',
  },
];

function explainMismatch(
  points: readonly { readonly at: readonly [number, number]; readonly given: unknown }[],
): Finding {
  const { at, given } = points.find((one) => smallest()(...one.at) !== one.given) as (typeof points)[number];
  const nodes = given as number;
  const summary = `${formatCall('nodesFor', ...at)} is ${nodes}`;
  return {
    verdict: 'wrong',
    message: enough(nodes, Math.floor((nodes - 1) / 3), at)
      ? `${summary}, but a smaller system is enough.`
      : `${summary}, but with ${nodes} nodes there are few enough traitors in only ${(100 * binomialCdf(Math.floor((nodes - 1) / 3), nodes, at[0])).toFixed(2)} % of cases.`,
  };
}
