import { binomialCdf } from '../../stats/stdlib/binomial-cdf.js';
import { formatPercent } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import {
  describeReturn,
  type Finding,
  formatCall,
  type Mistake,
  requireFunction,
  tabulateAnswer,
} from '../shared/feedback.js';
import { addStudentPoints } from '../shared/per-student-questions.js';

type Sizes = (probability: number, reliability: number) => number;

/**
 * The smallest system in which fewer than a third of the nodes are traitors with probability `reliability`, if
 * each node is a traitor with the given probability. Checks several points with the binomial distribution.
 */
export const nodesFor = assignment({
  name: 'nodesFor',
  points: 4,
  checks: (answer: Sizes) => {
    requireFunction(answer, 'nodesFor(0.1, 0.99)');
    const isSize = (given: unknown): given is number => Number.isInteger(given) && (given as number) >= 1;
    const expected = 'a number of nodes, such as 4';
    const points = tabulateAnswer(
      'nodesFor',
      answer,
      addStudentPoints(POINTS).filter(isAffordable),
      expected,
      isSize,
    );
    const mismatch = points.find(({ at, given }) => given !== findSmallest()(...at));
    if (mismatch === undefined) {
      return {
        verdict: 'right',
        message:
          'The answer is always 2 or of the form 3k + 1. One more node may be one more traitor, but does not raise the number of traitors that are tolerated.',
      };
    }
    const mistake = MISTAKES.find(({ rule }) => points.every(({ at, given }) => rule(...at) === given));
    if (mistake !== undefined) return { verdict: 'known mistake', message: mistake.message };
    return explainMismatch(mismatch.at, mismatch.given);
  },
});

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

const countTolerated = (nodes: number): number => Math.floor((nodes - 1) / 3);

/** Allows for the rounding errors of a sum that is added in another order. */
const isEnough = (
  nodes: number,
  traitors: number,
  [probability, reliability]: readonly [number, number],
): boolean => binomialCdf(traitors, nodes, probability) >= reliability - 1e-12;

/** Builds a rule that returns the first size with few enough traitors. */
const findSmallest =
  (threshold = countTolerated, from = 2, by = 1): Sizes =>
  (...at) => {
    for (let nodes = from; nodes < 1000; nodes += by) if (isEnough(nodes, threshold(nodes), at)) return nodes;
    return Number.NaN;
  };

/** A recursive binomial coefficient takes exponential time, so no student's question needs more nodes than the common ones. */
const isAffordable = (at: readonly [number, number]): boolean =>
  POINTS.some((common) => findSmallest()(...at) <= findSmallest()(...common));

const MISTAKES: readonly Mistake<Sizes>[] = [
  {
    rule: findSmallest((nodes) => Math.floor(nodes / 3)),
    message: 'Your function lets a third of the nodes be traitors. They must be fewer: n > 3k.',
  },
  {
    rule: findSmallest((nodes) => Math.floor((nodes - 1) / 2)),
    message:
      'That is the bound for crashes under partial synchrony, where fewer than half of the nodes may fail. Traitors must be fewer than a third.',
  },
  {
    rule: findSmallest(countTolerated, 1),
    message: 'A single node has no other node to agree with. Begin with two.',
  },
  {
    rule: findSmallest(countTolerated, 4, 3),
    message:
      'Your function tries only 4, 7, 10, … nodes. Two nodes can be enough if it is likely that neither of them is a traitor.',
  },
];

function explainMismatch(at: readonly [number, number], nodes: number): Finding {
  const summary = describeReturn(formatCall('nodesFor', ...at), nodes);
  return {
    verdict: 'wrong',
    message: isEnough(nodes, countTolerated(nodes), at)
      ? `${summary}, but a smaller system is enough.`
      : `${summary}, but with ${nodes} nodes there are few enough traitors in only ${formatPercent(binomialCdf(countTolerated(nodes), nodes, at[0]), 2)} of cases.`,
  };
}
