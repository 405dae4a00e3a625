import { formatValue } from '../../util/argument-checks.js';
import { answered, answerTo, called, type Finding, notAFunction } from './feedback.js';
import { pointsFor } from './per-student-questions.js';

export type Formula = (...given: number[]) => number;

/** A formula that is asked for: the chance of something. */
export interface AskedChance {
  /** How the answer is called, such as 'bothAttack(messages, loss)'. */
  readonly call: string;
  /** What it is asked at. */
  readonly points: readonly (readonly number[])[];
  readonly exact: Formula;
  /** Formulas that are wrong as many first ones are. */
  readonly mistakes: readonly { readonly formula: Formula; readonly message: string }[];
  /** Why it is right. */
  readonly right: string;
  /** What to think of, where it is wrong in no known way. */
  readonly hint: string;
}

/** A value rounded to two digits, or the share of a thousand runs, is about as near as this. */
const NEAR = 0.05;

/** Compares a student's formula for a chance with the right one, in whatever form, at many points and to nine digits. */
export function chanceFinding(
  answer: unknown,
  { call, points, exact, mistakes, right, hint }: AskedChance,
): Finding {
  const shape = notAFunction(answer, call);
  if (shape !== null) return shape;
  const name = call.slice(0, call.indexOf('('));
  const ask = (at: readonly number[]) => answerTo(name, answer as (...given: number[]) => unknown, ...at);
  const answers = pointsFor(points).map((at) => ({ at, given: ask(at) as number }));
  const shapeless = (at: readonly number[], said: string): Finding => ({
    verdict: 'wrong shape',
    message: `${called(name, ...at)} must be a probability, a number from 0 to 1, but is ${said}.`,
  });
  const noNumber = answers.find(({ given }) => typeof given !== 'number' || Number.isNaN(given));
  if (noNumber !== undefined) return shapeless(noNumber.at, answered(noNumber.given));

  const misses =
    (formula: Formula, by = 1e-9) =>
    ({ at, given }: (typeof answers)[number]) =>
      !(Math.abs(given - formula(...at)) < by);
  const off = answers.find(misses(exact));
  if (off === undefined) return { verdict: 'right', message: right };
  const mistake = mistakes.find(({ formula }) => !answers.some(misses(formula)));
  if (mistake !== undefined) return { verdict: 'known mistake', message: mistake.message };
  const unsteady = answers.find(({ at, given }) => !Object.is(ask(at), given));
  if (unsteady !== undefined) {
    return {
      verdict: 'known mistake',
      message: `Asked twice, ${called(name, ...unsteady.at)} answers differently: it simulates. The exact chance is asked for, by a formula.`,
    };
  }
  const story = `${called(name, ...off.at)} is ${off.given}`;
  if (!answers.some(misses(exact, NEAR))) {
    return {
      verdict: 'known mistake',
      message: `${story}: nearly right, but the exact chance is asked for. Round nothing, and simulate nothing.`,
    };
  }
  const beyond = answers.find(({ given }) => given < 0 || given > 1);
  if (beyond !== undefined) return shapeless(beyond.at, formatValue(beyond.given));
  return { verdict: 'wrong', message: `${story}. ${hint}` };
}
