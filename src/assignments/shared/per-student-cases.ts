import { drawFrom, trialStreams } from '../../engines/simulate/random-streams.js';
import { formatValue } from '../../util/argument-checks.js';
import { type Feedback, type Finding, feedback, type Task } from './feedback.js';
import { graded } from './per-student-questions.js';
import { NAME_PLACEHOLDER } from './student-name.js';

/** An assignment that asks for a value, and no function: with the same numbers for all, a neighbour's answer would fit. */
export interface Cases<Case> {
  /** That of a notebook without a name. */
  readonly usual: Case;
  /** Draws one for a student. */
  readonly own: (draw: (below: number) => number) => Case;
  readonly task: (one: Case) => Task;
  readonly finding: (one: Case) => Finding;
}

/**
 * Checks an answer in the case of one student.
 *
 * @param name as the cell has it. The grader believes the name of the folder instead.
 */
export function inOwnCase<Case>(assignment: string, of: number, name: unknown, cases: Cases<Case>): Feedback {
  const student = whose(name);
  if (student === null) {
    return feedback(assignment, of, () => ({
      verdict: 'not started',
      message: `Write your name in the place of '${NAME_PLACEHOLDER}', as your teacher has it, and run the cell: it shows your case.`,
    }));
  }
  const checked = (who: string): Feedback => {
    const one = caseOf(assignment, who, cases);
    return { ...feedback(assignment, of, () => cases.finding(one)), task: cases.task(one) };
  };
  const found = checked(student);
  if (found.verdict === 'right' || found.verdict === 'not started') return found;
  const another = ['', plain(name)].find((who) => who !== student && checked(who).verdict === 'right');
  if (another === undefined) return found;
  const { run: _, names: __, ...rest } = found;
  const whom = another === '' ? 'a notebook without a name' : formatValue(another);
  return {
    ...rest,
    verdict: 'known mistake',
    message: `That is right in the case of ${whom}, but not in that of ${formatValue(student)}.`,
  };
}

/** Whose case it is: '' is the usual one; null where the student has yet to say. */
function whose(name: unknown): string | null {
  const grading = graded();
  if (grading !== null) return name === undefined && !grading.ownCases ? '' : plain(grading.student);
  if (name !== NAME_PLACEHOLDER) return plain(name);
  // On a JupyterHub everybody has logged in.
  return plain(globalThis.process?.env?.JUPYTERHUB_USER) || null;
}

/** The same name, however it is typed: `Lovelace, Ada` is `lovelaceada` in Canvas. */
const plain = (name: unknown): string =>
  typeof name === 'string' && name !== NAME_PLACEHOLDER
    ? name
        .normalize('NFC')
        .toLowerCase()
        .replace(/[^\p{L}\p{N}]/gu, '')
    : '';

function caseOf<Case>(assignment: string, student: string, { usual, own }: Cases<Case>): Case {
  if (student === '') return usual;
  const stream = { s0: 0, s1: 0, s2: 0, c: 1 };
  trialStreams(`${assignment} ${student}`)(0, stream);
  return own((below) => Math.floor(below * drawFrom(stream)));
}
