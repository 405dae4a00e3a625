import { answered, answerTo, called, type Finding, notAFunction } from './feedback.js';
import { pointsFor } from './per-student-questions.js';

type Formula = (...given: number[]) => number;

/** A formula that is asked for, whose answers are whole numbers. */
export interface AskedWhole {
  /** How the answer is called, such as 'mayStop(nodes)'. */
  readonly call: string;
  /** What it counts, such as 'a number of nodes'. */
  readonly counts: string;
  /** What it is asked at. */
  readonly points: readonly (readonly number[])[];
  /** Which points make sense, where not all do: a student's own questions are drawn near the others. */
  readonly isPossible?: (...given: number[]) => boolean;
  readonly exact: Formula;
  /** Formulas that are wrong as many first ones are. */
  readonly mistakes: readonly { readonly formula: Formula; readonly message: string }[];
  /** Why it is right. */
  readonly right: string;
  /** Why an answer cannot be: what would follow from it. */
  readonly story: (at: readonly number[], given: number) => string;
}

/** Compares a student's formula with the right one, in whatever form, at many points. */
export function wholeFinding(answer: unknown, asked: AskedWhole): Finding {
  const { call, counts, points, isPossible = () => true, exact, mistakes, right, story } = asked;
  const shape = notAFunction(answer, call);
  if (shape !== null) return shape;
  const name = call.slice(0, call.indexOf('('));
  const possible = pointsFor(points).filter((at) => isPossible(...at));
  const answers = possible.map((at) => ({
    at,
    given: answerTo(name, answer as (...given: number[]) => unknown, ...at),
  }));
  const shapeless = answers.find(({ given }) => typeof given !== 'number' || Number.isNaN(given));
  if (shapeless !== undefined) {
    return {
      verdict: 'wrong shape',
      message: `${called(name, ...shapeless.at)} must be ${counts}, but is ${answered(shapeless.given)}.`,
    };
  }
  const off = answers.find(({ at, given }) => given !== exact(...at));
  if (off === undefined) return { verdict: 'right', message: right };
  const said = `${called(name, ...off.at)} is ${String(off.given)}.`;
  const mistake = mistakes.find(({ formula }) => answers.every(({ at, given }) => given === formula(...at)));
  if (mistake !== undefined) return { verdict: 'known mistake', message: `${said} ${mistake.message}` };
  if (!Number.isInteger(off.given)) {
    return {
      verdict: 'known mistake',
      message: `${said} But it is to be ${counts}: there is no half of one.`,
    };
  }
  return { verdict: 'wrong', message: `${said} ${story(off.at, off.given as number)}` };
}
