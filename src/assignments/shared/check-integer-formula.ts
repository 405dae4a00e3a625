import { callAnswer, type Finding, formatCall, requireFunction, wrongResult } from './feedback.js';
import { addStudentPoints } from './per-student-questions.js';

type Formula = (...given: number[]) => number;

/** An assignment that asks for a formula with integer results. */
export interface IntegerQuestion {
  /** The signature of the answer, such as 'mayStop(nodes)'. */
  readonly call: string;
  /** What the result counts, such as 'a number of nodes'. */
  readonly counts: string;
  /** The argument lists to test. */
  readonly points: readonly (readonly number[])[];
  /** Filters out invalid argument lists, which per-student questions may produce. */
  readonly isPossible?: (...given: number[]) => boolean;
  readonly exact: Formula;
  /** Common wrong formulas. */
  readonly mistakes: readonly { readonly formula: Formula; readonly message: string }[];
  /** The explanation of a right answer. */
  readonly right: string;
  /** Explains what would follow from a wrong result. */
  readonly explain: (at: readonly number[], given: number) => string;
}

/** Compares a student's formula with the exact one at many points. */
export function checkIntegerFormula(answer: unknown, question: IntegerQuestion): Finding {
  const { call, counts, points, isPossible = () => true, exact, mistakes, right, explain } = question;
  requireFunction(answer, call);
  const name = call.slice(0, call.indexOf('('));
  const possible = addStudentPoints(points).filter((at) => isPossible(...at));
  const answers = possible.map((at) => ({
    at,
    given: callAnswer(name, answer, ...at),
  }));
  const malformed = answers.find(({ given }) => typeof given !== 'number' || Number.isNaN(given));
  if (malformed !== undefined) {
    return wrongResult(formatCall(name, ...malformed.at), counts, malformed.given);
  }
  const mismatch = answers.find(({ at, given }) => given !== exact(...at));
  if (mismatch === undefined) return { verdict: 'right', message: right };
  const summary = `${formatCall(name, ...mismatch.at)} is ${String(mismatch.given)}.`;
  const mistake = mistakes.find(({ formula }) => answers.every(({ at, given }) => given === formula(...at)));
  if (mistake !== undefined) return { verdict: 'known mistake', message: `${summary} ${mistake.message}` };
  if (!Number.isInteger(mismatch.given)) {
    return {
      verdict: 'known mistake',
      message: `${summary} But ${counts} must be a whole number.`,
    };
  }
  return { verdict: 'wrong', message: `${summary} ${explain(mismatch.at, mismatch.given as number)}` };
}
