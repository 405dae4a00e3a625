import { type AskedChance, chanceFinding } from '../shared/check-probability-formula.js';
import { type Feedback, feedback } from '../shared/feedback.js';

/**
 * 7b.1: the chance that two leaders have not decided after `rounds` rounds of both together, where whoever is overtaken
 * waits as long as a die with `faces` faces shows, from 0. The first round is always overtaken; each later one succeeds
 * unless the die shows 0. Right is (1 / faces)^(rounds − 1).
 */
export function stillDuelling(answer: (faces: number, rounds: number) => number): Feedback {
  return feedback('7b.1', 3, () =>
    chanceFinding(answer, {
      call: 'stillDuelling(faces, rounds)',
      points: [1, 2, 3, 4, 7, 16].flatMap((faces) => [1, 2, 3, 4, 7].map((rounds) => [faces, rounds])),
      exact: (faces, rounds) => faces ** (1 - rounds),
      mistakes: MISTAKES,
      right:
        'Each round after the first fails only if a die shows 0, with probability 1 / faces. One way to write it: faces ** (1 - rounds). ' +
        'A die with one face always shows 0, so that duel never ends.',
      hint: 'After one round nothing is decided yet. What must the die show, so that the second round fails, too?',
    }),
  );
}

const MISTAKES: AskedChance['mistakes'] = [
  {
    formula: (faces, rounds) => faces ** -rounds,
    message:
      'Nearly: the first round is overtaken whatever the dice show, because both leaders begin at the same time.',
  },
  {
    formula: (faces, rounds) => 1 - faces ** (1 - rounds),
    message: 'That is the chance that they have decided. Subtract it from 1.',
  },
  {
    formula: (faces, rounds) => (1 - 1 / faces) ** (rounds - 1),
    message: 'A round fails if the other leader does not wait: if its die shows 0, which is one face of all.',
  },
  {
    formula: (faces) => 1 / faces,
    message: 'That is for a single round that may fail. There are several, one after the other.',
  },
  {
    formula: (faces, rounds) => (rounds === 1 ? 1 : 1 / (faces * (rounds - 1))),
    message: 'Chances of events that must all happen are multiplied, not divided by their number.',
  },
];
