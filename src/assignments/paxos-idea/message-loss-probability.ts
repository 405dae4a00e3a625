import { type AskedChance, chanceFinding } from '../shared/check-probability-formula.js';
import { type Feedback, feedback } from '../shared/feedback.js';

/**
 * 5.2: the chance that a message never arrives, where it is lost with probability `loss`, else takes exponentially
 * distributed time with the given mean, and is lost as well if it would take longer than `lifetime`. Right is
 * 1 − (1 − p)(1 − e^(−L/m)).
 */
export function neverArrives(answer: (loss: number, mean: number, lifetime: number) => number): Feedback {
  return feedback('5.2', 3, () =>
    chanceFinding(answer, {
      call: 'neverArrives(loss, mean, lifetime)',
      points: [0, 0.1, 0.5, 0.83, 1].flatMap((loss) =>
        [
          [1, 1],
          [1, 4],
          [2, 4],
          [2, 3],
          [0.5, 0.1],
          [3, 0],
        ].map(([mean = 1, lifetime = 1]) => [loss, mean, lifetime]),
      ),
      exact: (loss, mean, lifetime) => loss + (1 - loss) * late(mean, lifetime),
      mistakes: MISTAKES,
      right: 'It is lost, or it is not and takes too long. Whoever waits for it cannot tell which.',
      hint: 'Two things can go wrong, one after the other. What must hold, so that it does arrive?',
    }),
  );
}

const late = (mean: number, lifetime: number) => Math.exp(-lifetime / mean);

const MISTAKES: AskedChance['mistakes'] = [
  {
    formula: (loss, mean, lifetime) => loss + late(mean, lifetime),
    message: 'A message that is lost cannot be too late as well: it is counted twice there.',
  },
  {
    formula: (loss, mean, lifetime) => Math.min(1, loss + late(mean, lifetime)),
    message: 'A message that is lost cannot be too late as well: it is counted twice there.',
  },
  {
    formula: (loss, mean, lifetime) => (1 - loss) * (1 - late(mean, lifetime)),
    message: 'That is the chance that it arrives. What is left to 1?',
  },
  {
    formula: (loss, mean, lifetime) => loss * late(mean, lifetime),
    message: 'That would be right if both had to go wrong. One is enough.',
  },
  {
    formula: (_, mean, lifetime) => late(mean, lifetime),
    message: 'That is right where nothing is lost on the way. It may be lost, too.',
  },
  {
    formula: (loss, mean, lifetime) => (1 - loss) * late(mean, lifetime),
    message: 'That is the chance that it would come too late. It may also be lost on the way.',
  },
  {
    formula: (loss, mean, lifetime) => loss + (1 - loss) * Math.exp(-lifetime * mean),
    message: 'Nearly: the mean is a time, so that lifetime / mean is a number. lifetime * mean is not.',
  },
  {
    formula: (loss, mean, lifetime) => loss + (1 - loss) * (1 - late(mean, lifetime)),
    message:
      'exp(−lifetime / mean) is the chance that it takes longer than its lifetime. You have used it as the chance that it arrives in time.',
  },
];
