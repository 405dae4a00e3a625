import { checkChoice } from '../../util/argument-checks.js';
import { type Challenge, challenges } from './challenges.js';
import { type Play, play } from './play.js';

/**
 * A run to break by hand, in the cell's output: see {@link play}. The goal names the fewest moves that there are.
 *
 * @param name which one; the easiest first: `'lone attack'`, `'money from nowhere'`, `'a traitor counts twice'`, `'two leaders'`,
 *   `'half is enough'`, `'a traitor votes'`, `'the slide to the letter'`, `'a promise forgotten'`, `'nobody decides'`
 * @throws ArgumentError for any other
 * @example
 * challenge('lone attack').moves   // []: it is yours
 */
export function challenge(name: keyof typeof challenges): Play {
  checkChoice('The challenge', name, Object.keys(challenges));
  const { system, options, fewest }: Challenge = challenges[name];
  const moves = options.lasting === undefined ? ` Fewest moves: ${fewest}.` : '';
  return play(system, { ...options, goal: `${options.goal}${moves}` });
}
