import { formatRate } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import { checkIntegerFormula } from '../shared/check-formula.js';

/**
 * The number of rounds needed to succeed with probability at least `target`, if each succeeds with probability
 * `success`.
 */
export const roundsFor = assignment({
  name: 'roundsFor',
  points: 3,
  checks: (answer: (success: number, target: number) => number) =>
    checkIntegerFormula(answer, {
      call: 'roundsFor(success, target)',
      counts: 'a number of rounds',
      points: [
        ...[0.05, 0.3, 0.746, 0.88, 0.97].flatMap((success) =>
          [0.5, 0.93, 0.995, 0.99999].map((target) => [success, target]),
        ),
        // The only tie, which tests "at least". One half is exact in binary, so no rounding error decides it.
        [0.5, 0.5],
      ],
      exact,
      mistakes: [
        {
          rule: (success, target) => Math.log(1 - target) / Math.log(1 - success),
          message: 'That is the right idea. But the number of rounds must be a whole number, so round up.',
        },
        {
          rule: (success, target) => Math.floor(Math.log(1 - target) / Math.log(1 - success)),
          message: 'Rounding down gives one round too few to reach the required probability.',
        },
        {
          rule: (success, target) => Math.round(Math.log(1 - target) / Math.log(1 - success)),
          message: 'Rounding to the nearest whole number sometimes gives one round too few. Round up.',
        },
        {
          rule: (success, target) => Math.ceil(target / success),
          message:
            'You cannot add the chances of several rounds, because more than one may succeed. Multiply the chances of failing.',
        },
        {
          rule: (success) => Math.ceil(1 / success),
          message:
            'That is the average number of rounds until the first success. Often more rounds are needed.',
        },
        {
          rule: (success, target) => Math.ceil(Math.log(target) / Math.log(success)),
          message:
            'Your formula uses the chance that all rounds succeed, but one success is enough. Start from the chance that all rounds fail.',
        },
      ],
      right:
        'All rounds fail with probability (1 − success)^rounds, so each extra round reduces the remaining risk by the same factor.',
      explain: ([success = 0, target = 0], given) => {
        if (given < 1) return 'At least one round is needed.';
        const chance = 1 - (1 - success) ** given;
        return chance < target
          ? `That many rounds succeed with probability ${formatChance(chance)}, which is not enough.`
          : `One round fewer is enough, with probability ${formatChance(1 - (1 - success) ** (given - 1))}.`;
      },
    }),
});

function exact(success: number, target: number): number {
  let rounds = 1;
  while (1 - (1 - success) ** rounds < target) rounds++;
  return rounds;
}

/** No number of rounds is certain to succeed, even where the probability rounds to 1. */
const formatChance = (chance: number): string =>
  chance === 1 ? 'almost 1' : formatRate(chance, chance < 0.1 ? 5 : 4);
