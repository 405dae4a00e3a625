import { type AskedChance, chanceFinding } from '../shared/check-probability-formula.js';
import { type Feedback, feedback } from '../shared/feedback.js';

/**
 * 3.1: the chance that three nodes with the bits 0, 1 and 0 decide the same, when they vote by a deadline and each message
 * is lost with probability `loss`. Right is 1 − loss².
 */
export function allAgree(answer: (loss: number) => number): Feedback {
  return feedback('3.1', 2, () =>
    chanceFinding(answer, {
      call: 'allAgree(loss)',
      points: [0, 0.01, 0.1, 0.2, 0.377, 0.5, 0.8, 0.9, 1].map((loss) => [loss]),
      exact: (loss) => 1 - loss ** 2,
      mistakes: MISTAKES,
      right:
        'The nodes with a 0 always decide 0. The node with the 1 also decides 0 if it hears at least one of them, because a tie is a 0.',
      hint: 'Which of the three can go astray, and what must it miss for that?',
    }),
  );
}

const MISTAKES: AskedChance['mistakes'] = [
  {
    formula: (loss) => (1 - loss) ** 2,
    message: 'That is the chance that the node with the 1 hears both others. One is enough: a tie is a 0.',
  },
  {
    formula: (loss) => (1 - loss) ** 6,
    message: 'That is the chance that all six messages arrive. Most of them change nothing.',
  },
  {
    formula: (loss) => 1 - loss ** 6,
    message: 'That is the chance that any of the six messages arrives. It has to be one that changes a mind.',
  },
  {
    formula: (loss) => (1 - loss ** 2) ** 3,
    message:
      'That is the chance that everyone hears somebody. A node with a 0 that hears nobody decides 0 all the same.',
  },
  {
    formula: (loss) => loss ** 2,
    message: 'That is the chance that one of them decides otherwise: the other way round.',
  },
  {
    formula: (loss) => 1 - loss,
    message: 'That would be right if one message mattered. Two can bring the node with the 1 round.',
  },
  {
    formula: (loss) => 2 * (1 - loss),
    message: 'Chances of hearing one or the other do not add up: it can hear both.',
  },
  {
    formula: (loss) => 2 * loss * (1 - loss),
    message: 'That is the chance that it hears exactly one of the others. Both will do as well.',
  },
  {
    formula: (loss) => 100 * (1 - loss ** 2),
    message: 'That is right in per cent. A probability is asked for: a number from 0 to 1.',
  },
];
