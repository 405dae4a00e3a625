import {
  callAnswer,
  type Feedback,
  type Finding,
  requireFunction,
  scoreCheck,
  wrongResult,
} from '../shared/feedback.js';
import { addStudentQuestions } from '../shared/per-student-questions.js';

/**
 * 6.3: the loss rate at which a round succeeds equally often with `nodes` nodes (an odd number) and with two more. The
 * answer is 1 − √(m/n), where m is the majority of n. Compares many sizes, to nine digits.
 *
 * With n = 2k + 1, k of the 2k other nodes must answer. Two more nodes change the result if exactly k answer and both
 * new nodes are silent (a failure), or if k − 1 answer and both new nodes do too (a success). These are equally likely
 * when q² = (k + 1) / (2k + 1).
 */
export function harmsFrom(answer: (nodes: number) => number): Feedback {
  return scoreCheck('6.3', 3, () => {
    requireFunction(answer, 'harmsFrom(nodes)');
    const sizes = addStudentQuestions(SIZES, (draw) => 13 + 2 * draw(1000));
    const points = sizes.map((nodes) => ({
      nodes,
      given: callAnswer('harmsFrom', answer, nodes),
    }));
    const malformed = points.find(({ given }) => typeof given !== 'number' || Number.isNaN(given));
    if (malformed !== undefined) return wrongShape(malformed.nodes, malformed.given);
    const misses =
      (formula: Formula) =>
      ({ nodes, given }: (typeof points)[number]) =>
        !(Math.abs((given as number) - formula(nodes)) < 1e-9);
    const mismatch = points.find(misses(exact));
    if (mismatch === undefined) {
      return {
        verdict: 'right',
        message:
          'Two more nodes help exactly when the chance that a node answers is greater than the size of a majority divided by the number of nodes.',
      };
    }
    const mistake = MISTAKES.find(({ formula }) => !points.some(misses(formula)));
    if (mistake !== undefined) return { verdict: 'known mistake', message: mistake.message };
    if (points.every(({ nodes, given }) => Math.abs((given as number) - exact(nodes)) < NEAR)) {
      return {
        verdict: 'known mistake',
        message: `harmsFrom(${mismatch.nodes}) is ${mismatch.given}. That is close, but the exact value is required. Use a formula, without rounding or a numerical search.`,
      };
    }
    const outOfRange = points.find(({ given }) => (given as number) < 0 || (given as number) > 1);
    if (outOfRange !== undefined) return wrongShape(outOfRange.nodes, outOfRange.given);
    return {
      verdict: 'wrong',
      message:
        `harmsFrom(${mismatch.nodes}) is ${mismatch.given}. Look at q² in the table of crossings: ` +
        'what fraction of 3, of 5 and of 7 nodes is it?',
    };
  });
}

const wrongShape = (nodes: number, result: unknown): Finding =>
  wrongResult(`harmsFrom(${nodes})`, 'a loss rate, a number from 0 to 1', result);

type Formula = (nodes: number) => number;

const exact: Formula = (nodes) => 1 - Math.sqrt(majority(nodes) / nodes);
const majority = (nodes: number): number => (nodes + 1) / 2;

const SIZES = [3, 5, 7, 9, 11, 25, 99, 101, 999];
/** The typical error of reading the value from a figure, or of rounding it to a percentage. */
const NEAR = 0.02;

const MISTAKES: readonly { readonly formula: Formula; readonly message: string }[] = [
  {
    formula: (nodes) => majority(nodes) / nodes,
    message:
      'That is q², the chance that a node answers. For which loss rate p does (1 − p)² have that value?',
  },
  {
    formula: (nodes) => Math.sqrt(majority(nodes) / nodes),
    message: 'That is q, the chance that a message arrives. The loss rate is 1 − q.',
  },
  {
    formula: (nodes) => 1 - majority(nodes) / nodes,
    message:
      'That would be right if one message were enough to hear from a node. It takes two: Collect and Last, or Begin and Accept.',
  },
  {
    formula: (nodes) => exact(nodes - 2),
    message:
      'That is the answer for two nodes fewer. The argument is the smaller of the two sizes, starting at 3.',
  },
  {
    formula: (nodes) => exact(nodes + 2),
    message: 'That is the answer for two nodes more. The argument is the smaller of the two sizes.',
  },
  {
    formula: () => 1 - Math.sqrt(1 / 2),
    message:
      'That is the limit for very many nodes, at q² = 1/2. With few nodes the loss rate is lower, and depends on their number.',
  },
  {
    formula: (nodes) => 100 * exact(nodes),
    message: 'That is correct as a percentage, but a loss rate is a number from 0 to 1.',
  },
];
