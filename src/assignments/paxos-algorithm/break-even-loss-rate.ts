import {
  answered,
  answerTo,
  type Feedback,
  type Finding,
  feedback,
  notAFunction,
} from '../shared/feedback.js';
import { questionsWith } from '../shared/per-student-questions.js';

/**
 * 6.3: the loss rate at which a round of `nodes` nodes (an odd number) and one of two more succeed equally often.
 * Right is 1 − √(m/n), where m is the majority of n, in any form; compared at many sizes, to nine digits.
 *
 * Of n = 2k + 1 nodes, k of the 2k others must answer. Two more decide where exactly k answer and both of them are silent
 * (the round is lost), or k − 1 and both of them too (it is won): equally likely where s = q² is (k + 1) / (2k + 1).
 */
export function harmsFrom(answer: (nodes: number) => number): Feedback {
  return feedback('6.3', 3, () => {
    const shape = notAFunction(answer, 'harmsFrom(nodes)');
    if (shape !== null) return shape;
    const sizes = questionsWith(SIZES, (draw) => 13 + 2 * draw(1000));
    const points = sizes.map((nodes) => ({
      nodes,
      given: answerTo('harmsFrom', answer as (...given: number[]) => unknown, nodes),
    }));
    const shapeless = points.find(({ given }) => typeof given !== 'number' || Number.isNaN(given));
    if (shapeless !== undefined) return wrongShape(shapeless.nodes, answered(shapeless.given));
    const misses =
      (formula: Formula) =>
      ({ nodes, given }: (typeof points)[number]) =>
        !(Math.abs((given as number) - formula(nodes)) < 1e-9);
    const off = points.find(misses(exact));
    if (off === undefined) {
      return {
        verdict: 'right',
        message:
          'Two more nodes help exactly while a node answers with more than the share that a majority is of all nodes.',
      };
    }
    const mistake = FORMULAS.find(({ formula }) => !points.some(misses(formula)));
    if (mistake !== undefined) return { verdict: 'known mistake', message: mistake.message };
    if (points.every(({ nodes, given }) => Math.abs((given as number) - exact(nodes)) < NEAR)) {
      return {
        verdict: 'known mistake',
        message: `harmsFrom(${off.nodes}) is ${off.given}: nearly right, but the exact root is asked for. Round nothing, and search for nothing.`,
      };
    }
    const beyond = points.find(({ given }) => (given as number) < 0 || (given as number) > 1);
    if (beyond !== undefined) return wrongShape(beyond.nodes, String(beyond.given));
    return {
      verdict: 'wrong',
      message:
        `harmsFrom(${off.nodes}) is ${off.given}. Look at q² in the table of crossings: ` +
        'what share of 3, of 5 and of 7 nodes is it?',
    };
  });
}

const wrongShape = (nodes: number, said: string): Finding => ({
  verdict: 'wrong shape',
  message: `harmsFrom(${nodes}) must be a loss rate, a number from 0 to 1, but is ${said}.`,
});

type Formula = (nodes: number) => number;

const exact: Formula = (nodes) => 1 - Math.sqrt(majority(nodes) / nodes);
const majority = (nodes: number): number => (nodes + 1) / 2;

const SIZES = [3, 5, 7, 9, 11, 25, 99, 101, 999];
/** A root read off a figure, or rounded to per cent, is about as near as this. */
const NEAR = 0.02;

const FORMULAS: readonly { readonly formula: Formula; readonly message: string }[] = [
  {
    formula: (nodes) => majority(nodes) / nodes,
    message: 'That is q², the chance that a node answers. What loss rate p has (1 − p)² of that size?',
  },
  {
    formula: (nodes) => Math.sqrt(majority(nodes) / nodes),
    message: 'That is q, the chance that a message arrives. The loss rate is what is left to 1.',
  },
  {
    formula: (nodes) => 1 - majority(nodes) / nodes,
    message:
      'That would be right if one message were enough to hear from a node. It takes two: Collect and Last, or Begin and Accept.',
  },
  {
    formula: (nodes) => exact(nodes - 2),
    message: 'That is for two nodes fewer: nodes is the smaller of the two sizes, and 3 the first.',
  },
  {
    formula: (nodes) => exact(nodes + 2),
    message: 'That is for two nodes more: nodes is the smaller of the two sizes.',
  },
  {
    formula: () => 1 - Math.sqrt(1 / 2),
    message:
      'That is where very many nodes stop succeeding, at q² = 1/2. For few nodes the root comes earlier, and depends on nodes.',
  },
  {
    formula: (nodes) => 100 * exact(nodes),
    message: 'That is right in per cent. A loss rate is asked for: a number from 0 to 1.',
  },
];
