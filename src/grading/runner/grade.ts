import type { PassedChecks, Verdict } from '../../assignments/shared/feedback.js';
import { groupBy } from '../../util/algorithms/collections.js';
import type { CourseChecks } from '../cells/find-assignments.js';

/** The grade of one answer. */
export interface Grade {
  /** The assignment's id, such as `plan`, which is the same in every edition of the workbook. */
  readonly id: string;
  /** Its number, such as `4.1`. In a class, that of the teacher's handout, or else of the student's edition. */
  readonly assignment: string;
  /** The check's verdict, `stopped` if the answer exceeded a limit, or `by hand` if it needs manual grading. */
  readonly verdict: Verdict | 'stopped' | 'by hand';
  /** With the verdict `by hand`, the points that the answer has earned for certain. */
  readonly points: number;
  /** The maximum number of points. */
  readonly of: number;
  /** Feedback for the student. */
  readonly message: string;
  /** The part of `message` that comes from the assignment's `mistakes`. */
  readonly mistake?: string;
  /** The feedback as HTML, with a figure of the failing run. Present if `pictures` is set. */
  readonly html?: string;
  /** Set if the check that failed is hidden from students. */
  readonly hidden?: true;
  /** If the assignment has hidden checks: the result of this attempt, and of the others among which it was picked. */
  readonly trials?: readonly Trial[];
  /** Set if the grader itself has failed, so that grading again may help. */
  readonly retry?: true;
  /** With the verdict `by hand`, what the checks found without the statements that the grader cannot run, or for the best of several guesses. */
  readonly suggestion?: Suggestion;
}

/** How one call of a check has fared. */
export interface Trial extends PassedChecks {
  readonly points: number;
}

/**
 * A result of the checks that does not count until the teacher confirms it. Up to 50 statements of a notebook may be skipped to
 * find it, and there is none if the answer itself needs one of them.
 */
export interface Suggestion {
  readonly points: number;
  readonly verdict: Verdict | 'stopped';
  /** The check's message, as plain text. */
  readonly feedback: string;
}

/** A grade, and the cell that it is for. */
export interface CellGrade extends Grade {
  /** The cell's index in the notebook. */
  readonly cell: number;
}

export interface GradingOptions {
  /** The student's name, which seeds some of the test inputs. */
  readonly student?: string;
  /** Whether an answer that is a value must solve the student's individual case instead of the common one. */
  readonly ownCases?: boolean;
  /** Whether to add `html` to each grade, with a figure of the failing run. */
  readonly pictures?: boolean;
}

/** A notebook to be graded, as plain data. */
export interface GradingJob extends GradingOptions {
  readonly cells: readonly JobCell[];
  readonly course?: CourseChecks | undefined;
  /** The cells that run without `pictures`, because a grading process has failed in them. */
  readonly undrawn?: readonly number[];
  /** The cells that must not run, because they have made a grading process crash or hang. */
  readonly crashed?: readonly number[];
  /** The cells that must not run, because they have exceeded the limit on CPU time. */
  readonly stalled?: readonly number[];
}

export interface JobCell {
  /** Empty for a cell that is not code. */
  readonly source: string;
  /** Whether the cell is unchanged from the handout. */
  readonly isHandout?: boolean;
  /** Whether it is unchanged from the workbook, apart from the student's name in the call of a check. */
  readonly isOnlySigned?: boolean;
  /** Whether the cell has a saved plot, or was handed out for one. */
  readonly isFigure?: boolean;
  /** Whether the saved notebook shows that the kernel refused the cell for a type error. */
  readonly isRefused?: boolean;
  /** Whether the cell is a homework's faulty protocol as it was issued, which is the stub of its own repair. */
  readonly isUntouchedRepair?: boolean;
}

/** Matches the lines of a cell that are commands to the kernel. */
export const MAGICS = /^[ \t]*%(npm|whos?)\b.*$/gm;

/** Starts the message of an answer that cannot be parsed. */
export const SYNTAX_ERROR = 'The cell is not valid TypeScript';

/** Ends the message of an answer that is left to the teacher. */
export const BY_HAND_NOTICE = 'It will be graded by hand.';

/** Creates the grade of an answer that is left to the teacher. */
export const flagAnswer = (
  { id, assignment, of }: Pick<Grade, 'id' | 'assignment' | 'of'>,
  reason: string,
): Grade => ({
  ...{ id, assignment, verdict: 'by hand', points: 0, of },
  message: `${reason} ${BY_HAND_NOTICE}`,
});

/** Offers a grade as a suggestion. Returns no field if the grade itself needs the teacher. */
export const toSuggestion = ({ verdict, points, message }: Grade): Pick<Grade, 'suggestion'> =>
  verdict === 'by hand' ? {} : { suggestion: { points, verdict, feedback: message } };

type Scored = Pick<Grade, 'points' | 'suggestion' | 'trials'> & { readonly verdict: string };

/**
 * Picks the grade that counts among several attempts at one assignment. An attempt that awaits the teacher may be worth
 * full points, so only a right one outranks it.
 */
export function pickBestGrade<One extends Scored>(grades: readonly One[]): One {
  const best = grades.reduce((a, b) => (compareGrades(b, a) > 0 ? b : a));
  const trials = listTrials(grades);
  return {
    ...best,
    ...(best.verdict === 'by hand' && { points: Math.max(...grades.map(({ points }) => points)) }),
    ...(trials.length > 0 && { trials }),
  };
}

const listTrials = (grades: readonly Scored[]): Trial[] => grades.flatMap(({ trials = [] }) => trials);

/**
 * Leaves each grade to the teacher that owes points to a hidden check which another attempt fails, because the student may have
 * handed in several guesses. An attempt that does worse on the visible checks is only a draft.
 *
 * @param grades a student's grades for one assignment, from any number of files
 */
export function flagGuesses<One extends Scored & Pick<Grade, 'message' | 'html' | 'mistake' | 'hidden'>>(
  grades: readonly One[],
): One[] {
  const all = listTrials(grades);
  const hasRival = ({ points, visible, hidden }: Trial): boolean =>
    all.some(
      (other) =>
        other.points < points &&
        other.visible >= visible &&
        hidden.some((check) => !other.hidden.includes(check)),
    );
  return grades.map((grade) => {
    const { html: _, mistake: __, hidden: ___, ...rest } = grade;
    const { verdict, points, trials = [] } = grade;
    if (verdict === 'by hand' || !trials.some((one) => one.points === points && hasRival(one))) return grade;
    return {
      ...rest,
      verdict: 'by hand',
      points: 0,
      message: `You handed in several attempts, which fare differently on a hidden check. ${BY_HAND_NOTICE}`,
      suggestion: { points, verdict, feedback: 'That is the best attempt, which may be a lucky guess.' },
    } as One;
  });
}

/** Picks the best grade of each assignment. */
export const pickBestGrades = (grades: readonly CellGrade[]): CellGrade[] =>
  [...groupBy(grades, ({ id }) => id).values()].map(pickBestGrade);

function compareGrades(a: Scored, b: Scored): number {
  const compare = (verdict: string): number => Number(a.verdict === verdict) - Number(b.verdict === verdict);
  const isOpen = a.verdict === 'by hand' || b.verdict === 'by hand';
  const byCertainty = isOpen ? compare('right') || compare('by hand') : 0;
  const bySuggestion = (a.suggestion?.points ?? -1) - (b.suggestion?.points ?? -1);
  const byVerdict = compare('right') || compare('stopped') || -compare('not started');
  return byCertainty || a.points - b.points || bySuggestion || byVerdict;
}
