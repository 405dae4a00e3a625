import {
  callAnswer,
  describeReturn,
  type Finding,
  formatCall,
  isNumber,
  type Mistake,
  requireFunction,
  tabulateAnswer,
  wrongResult,
} from './feedback.js';
import { addStudentPoints } from './per-student-questions.js';

type Formula = (...given: number[]) => number;

/** An assignment that asks for a formula. */
interface Question {
  /** The signature of the answer, such as 'allRecorded(nodes, loss)'. */
  readonly call: string;
  /** The argument lists to test. */
  readonly points: readonly (readonly number[])[];
  /** Filters out invalid argument lists, which per-student questions may produce. */
  readonly isPossible?: (...given: number[]) => boolean;
  readonly exact: Formula;
  readonly mistakes: readonly Mistake<Formula>[];
  /** The explanation of a right answer. */
  readonly right: string;
}

interface IntegerQuestion extends Question {
  /** What the result counts, such as 'a number of nodes'. */
  readonly counts: string;
  /** Explains what would follow from a wrong result. */
  readonly explain: (at: readonly number[], given: number) => string;
}

interface ProbabilityQuestion extends Question {
  /** The hint for a wrong answer that matches no known mistake. */
  readonly hint: string;
}

function tabulateFormula(
  answer: unknown,
  { call, points, isPossible = () => true }: Question,
  expected: string,
) {
  requireFunction(answer, call);
  const name = call.slice(0, call.indexOf('('));
  const possible = addStudentPoints(points).filter((at) => isPossible(...at));
  return { name, answers: tabulateAnswer(name, answer, possible, expected, isNumber) };
}

/** Compares a student's formula for an integer with the exact one at many points. */
export function checkIntegerFormula(answer: unknown, question: IntegerQuestion): Finding {
  const { counts, exact, mistakes, right, explain } = question;
  const { name, answers } = tabulateFormula(answer, question, counts);
  const mismatch = answers.find(({ at, given }) => given !== exact(...at));
  if (mismatch === undefined) return { verdict: 'right', message: right };
  const summary = `${describeReturn(formatCall(name, ...mismatch.at), mismatch.given)}.`;
  const mistake = mistakes.find(({ rule }) => answers.every(({ at, given }) => given === rule(...at)));
  if (mistake !== undefined) return { verdict: 'known mistake', message: `${summary} ${mistake.message}` };
  if (!Number.isInteger(mismatch.given)) {
    return { verdict: 'known mistake', message: `${summary} But ${counts} must be a whole number.` };
  }
  return { verdict: 'wrong', message: `${summary} ${explain(mismatch.at, mismatch.given)}` };
}

const PROBABILITY = 'a probability, a number from 0 to 1';

/** The typical error of rounding to two digits, or of simulating a thousand runs. */
const NEAR = 0.05;

/** Compares a student's formula for a probability with the exact one at many points, to nine digits. */
export function checkProbabilityFormula(answer: unknown, question: ProbabilityQuestion): Finding {
  const { exact, mistakes, right, hint } = question;
  const { name, answers } = tabulateFormula(answer, question, PROBABILITY);
  const misses =
    (formula: Formula, tolerance = 1e-9) =>
    ({ at, given }: (typeof answers)[number]) =>
      !(Math.abs(given - formula(...at)) < tolerance);
  const mismatch = answers.find(misses(exact));
  if (mismatch === undefined) return { verdict: 'right', message: right };
  const mistake = mistakes.find(({ rule }) => !answers.some(misses(rule)));
  if (mistake !== undefined) return { verdict: 'known mistake', message: mistake.message };
  const unstable = answers.find(({ at, given }) => !Object.is(callAnswer(name, answer, ...at), given));
  if (unstable !== undefined) {
    return {
      verdict: 'known mistake',
      message: `Two calls of ${formatCall(name, ...unstable.at)} return different results, so it seems to simulate. Compute the exact probability with a formula.`,
    };
  }
  const summary = describeReturn(formatCall(name, ...mismatch.at), mismatch.given);
  if (!answers.some(misses(exact, NEAR))) {
    return {
      verdict: 'known mistake',
      message: `${summary}. That is close, but the exact probability is required. Do not round or simulate.`,
    };
  }
  const outOfRange = answers.find(({ given }) => given < 0 || given > 1);
  if (outOfRange !== undefined)
    throw wrongResult(formatCall(name, ...outOfRange.at), PROBABILITY, outOfRange.given);
  return { verdict: 'wrong', message: `${summary}. ${hint}` };
}
