import { formatValue } from '../../util/arguments/argument-checks.js';
import { catchFinding, type Finding, type Task } from './feedback.js';
import { createRandom, getGradedStudent } from './per-student-questions.js';

/** The checks that take a student's name to draw a per-student case. */
export const PER_STUDENT_CHECKS = [
  'recordedSnapshot',
  'linearizations',
  'historyWitnesses',
  'breakRelayVote',
  'indistinguishableRuns',
  'mustPropose',
  'breakTwoReports',
  'breakSingleCounter',
  'takeOver',
  'chain',
  'valencesOf',
  'oralTrace',
  'oralVotes',
] as const;

/** The text that a student replaces with their name. */
export const NAME_PLACEHOLDER = 'your name';

/** An assignment whose answer is a value. Each student gets different data, so that a copied answer fails. */
export interface Cases<Case> {
  /** The case of a notebook that gives no student name. */
  readonly usual: Case;
  /** Draws a student's case. */
  readonly own: (draw: (below: number) => number) => Case;
  readonly task: (one: Case) => Task;
  readonly finding: (one: Case) => Finding;
}

/**
 * Checks an answer against one student's case.
 *
 * @param seed selects the cases, so it never changes. Older assignments use their first number, and new ones their id.
 * @param name the name written in the cell. The grader uses the name of the submission's folder instead.
 */
export function checkStudentCase<Case>(seed: string, name: unknown, cases: Cases<Case>): Finding {
  const student = resolveStudent(name);
  if (student === null) {
    return {
      verdict: 'not started',
      message: `Replace '${NAME_PLACEHOLDER}' with your name, as it appears on your teacher's list. Then run the cell to see your case.`,
    };
  }
  const checkFor = (candidate: string): Finding => {
    const one = drawCase(seed, candidate, cases);
    return { ...catchFinding(() => cases.finding(one)), task: cases.task(one) };
  };
  const found = checkFor(student);
  if (found.verdict === 'right' || found.verdict === 'not started') return found;
  const another = ['', normalizeName(name)].find(
    (candidate) => candidate !== student && checkFor(candidate).verdict === 'right',
  );
  if (another === undefined) return found;
  const { run: _, names: __, ...rest } = found;
  const owner = another === '' ? 'a notebook without a name' : formatValue(another);
  return {
    ...rest,
    verdict: 'known mistake',
    message: `That answer fits the case of ${owner}, but not the case of ${formatValue(student)}.`,
  };
}

/** Returns the normalized student name: '' for the default case, or null if the name is still missing. */
function resolveStudent(name: unknown): string | null {
  const grading = getGradedStudent();
  if (grading !== null) return name === undefined && !grading.ownCases ? '' : normalizeName(grading.student);
  if (name !== NAME_PLACEHOLDER) return normalizeName(name);
  // On JupyterHub, the login name identifies the student.
  return normalizeName(globalThis.process?.env?.JUPYTERHUB_USER) || null;
}

/** Ignores case, spaces and punctuation: Canvas exports `Lovelace, Ada` as `lovelaceada`. */
const normalizeName = (name: unknown): string =>
  typeof name === 'string' && name !== NAME_PLACEHOLDER
    ? name
        .normalize('NFC')
        .toLowerCase()
        .replace(/[^\p{L}\p{N}]/gu, '')
    : '';

function drawCase<Case>(seed: string, student: string, { usual, own }: Cases<Case>): Case {
  if (student === '') return usual;
  const random = createRandom(`${seed} ${student}`);
  return own((below) => Math.floor(below * random()));
}
