import { callAnswer, type Finding, formatCall, requireFunction, wrongResult } from './feedback.js';
import { addStudentPoints } from './per-student-questions.js';

export type Formula = (...given: number[]) => number;

/** An assignment that asks for the formula of a probability. */
export interface ProbabilityQuestion {
  /** The signature of the answer, such as 'bothAttack(messages, loss)'. */
  readonly call: string;
  /** The argument lists to test. */
  readonly points: readonly (readonly number[])[];
  readonly exact: Formula;
  /** Common wrong formulas. */
  readonly mistakes: readonly { readonly formula: Formula; readonly message: string }[];
  /** The explanation of a right answer. */
  readonly right: string;
  /** The hint for a wrong answer that matches no known mistake. */
  readonly hint: string;
}

/** The typical error of rounding to two digits, or of simulating a thousand runs. */
const NEAR = 0.05;

/** Compares a student's formula with the exact one at many points, to nine digits. */
export function checkProbabilityFormula(
  answer: unknown,
  { call, points, exact, mistakes, right, hint }: ProbabilityQuestion,
): Finding {
  requireFunction(answer, call);
  const name = call.slice(0, call.indexOf('('));
  const ask = (at: readonly number[]) => callAnswer(name, answer, ...at);
  const answers = addStudentPoints(points).map((at) => ({ at, given: ask(at) as number }));
  const wrongShape = (at: readonly number[], result: unknown): Finding =>
    wrongResult(formatCall(name, ...at), 'a probability, a number from 0 to 1', result);
  const noNumber = answers.find(({ given }) => typeof given !== 'number' || Number.isNaN(given));
  if (noNumber !== undefined) return wrongShape(noNumber.at, noNumber.given);

  const misses =
    (formula: Formula, tolerance = 1e-9) =>
    ({ at, given }: (typeof answers)[number]) =>
      !(Math.abs(given - formula(...at)) < tolerance);
  const mismatch = answers.find(misses(exact));
  if (mismatch === undefined) return { verdict: 'right', message: right };
  const mistake = mistakes.find(({ formula }) => !answers.some(misses(formula)));
  if (mistake !== undefined) return { verdict: 'known mistake', message: mistake.message };
  const unstable = answers.find(({ at, given }) => !Object.is(ask(at), given));
  if (unstable !== undefined) {
    return {
      verdict: 'known mistake',
      message: `Two calls of ${formatCall(name, ...unstable.at)} return different results, so it seems to simulate. Compute the exact probability with a formula.`,
    };
  }
  const summary = `${formatCall(name, ...mismatch.at)} is ${mismatch.given}`;
  if (!answers.some(misses(exact, NEAR))) {
    return {
      verdict: 'known mistake',
      message: `${summary}. That is close, but the exact probability is required. Do not round or simulate.`,
    };
  }
  const outOfRange = answers.find(({ given }) => given < 0 || given > 1);
  if (outOfRange !== undefined) return wrongShape(outOfRange.at, outOfRange.given);
  return { verdict: 'wrong', message: `${summary}. ${hint}` };
}
