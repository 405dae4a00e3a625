import { wholeFinding } from '../shared/check-integer-formula.js';
import { type Feedback, feedback } from '../shared/feedback.js';

/**
 * 6.4: how many rounds it takes to succeed with probability `sure` at least, where each succeeds with `success`. Right is
 * the least r with 1 − (1 − s)^r ≥ sure.
 */
export function roundsFor(answer: (success: number, sure: number) => number): Feedback {
  return feedback('6.4', 3, () =>
    wholeFinding(answer, {
      call: 'roundsFor(success, sure)',
      counts: 'a number of rounds',
      // None of them is a tie, where rounding would decide.
      points: [0.05, 0.3, 0.746, 0.88, 0.97].flatMap((success) =>
        [0.5, 0.93, 0.995, 0.99999].map((sure) => [success, sure]),
      ),
      exact,
      mistakes: [
        {
          formula: (success, sure) => Math.log(1 - sure) / Math.log(1 - success),
          message: 'That is the right idea. But there is no part of a round: take the next whole number.',
        },
        {
          formula: (success, sure) => Math.floor(Math.log(1 - sure) / Math.log(1 - success)),
          message: 'Rounded down it is one too few: it is not yet as sure as asked for.',
        },
        {
          formula: (success, sure) => Math.round(Math.log(1 - sure) / Math.log(1 - success)),
          message: 'Rounded to the nearest it is sometimes one too few. Round up.',
        },
        {
          formula: (success, sure) => Math.ceil(sure / success),
          message:
            'You cannot add the chances of several rounds, because more than one may succeed. Multiply the chances of failing.',
        },
        {
          formula: (success) => Math.ceil(1 / success),
          message: 'That is how many it takes on average. Often it takes more.',
        },
        {
          formula: (success, sure) => Math.ceil(Math.log(sure) / Math.log(success)),
          message: 'That is for rounds that all succeed. One is enough: think of all that fail.',
        },
      ],
      right:
        'All rounds fail with (1 − success)^rounds: each one more takes the same share off what is left of the risk.',
      story: ([success = 0, sure = 0], given) => {
        if (given < 1) return 'Without a round nothing succeeds.';
        const chance = 1 - (1 - success) ** given;
        return chance < sure
          ? `So many succeed with ${chance.toPrecision(4)}: not sure enough.`
          : `One round fewer would do: ${(1 - (1 - success) ** (given - 1)).toPrecision(4)}.`;
      },
    }),
  );
}

function exact(success: number, sure: number): number {
  let rounds = 1;
  while (1 - (1 - success) ** rounds < sure) rounds++;
  return rounds;
}
