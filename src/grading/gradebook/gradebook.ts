import { formatAssignment, hasMoved } from '../../assignments/editions/editions.js';
import { distinct, groupBy } from '../../util/algorithms/collections.js';
import type { Student } from '../roster/identify-students.node.js';
import type { Grade } from '../runner/grade.js';
import { formatOverrideRow, formatRowKey, type Override, type RowTarget } from '../settings/override-rows.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { Handout } from '../submissions/handouts.node.js';
import type { MoodleAssignment } from '../submissions/moodle-assignments.node.js';
import { differInLateness, type Review } from './review.js';

/** One student's grade for one assignment. */
export interface CourseGrade extends Omit<Grade, 'verdict' | 'trials'> {
  readonly student: string;
  /** The group that handed in the file. */
  readonly group?: string;
  readonly notebook: string;
  /**
   * The check's verdict, or `stopped` (a limit was exceeded), `by hand` (awaits the teacher, so `points` is not final),
   * `set by teacher` (the points come from the overrides file), `kept` (the points were final, and this version of Quorumlab
   * would judge the answer differently), `missing` (the student did not hand in this assignment) or `unreadable` (the file is not
   * a valid notebook).
   */
  readonly verdict: Grade['verdict'] | 'set by teacher' | 'kept' | 'missing' | 'unreadable';
  /** The source of the cell with the answer. */
  readonly answer?: string;
  /** Set if the answer has no points, but is not due yet, or its notebook is not started and has no deadline. `points` is then not final. */
  readonly notDue?: true;
  /** The number of days late, if the course has deadlines and it is known. `points` already includes the penalty. */
  readonly late?: number;
  /** Why the number of days late is unknown. `points` is then not final: it has the smallest possible penalty. */
  readonly lateUnknown?: string;
  /** Set if a submission that does not count for the student may be theirs, and may change this grade. `points` is then not final. */
  readonly unmatched?: true;
  /** Set if the answer may be in a file or cell that could not be graded, such as a PDF. `points` is then not final. */
  readonly ungraded?: true;
  /** The teacher's comment from the overrides file. */
  readonly comment?: string;
  /** The path of the submitted file, below the folder of submissions. */
  readonly file?: string;
}

export interface GradebookRow extends CourseGrade, Pick<Grade, 'trials'> {
  readonly review?: Review;
  /** The mark or the automatic points, if the late penalty has changed them. */
  readonly pointsBeforePenalty?: number;
  /** The question as the student's copy has it. Unlike the teacher's notebook, that holds nothing unreleased. */
  readonly question?: string | undefined;
  /** The student's deadline and the rate of the penalty, in words, if the answer is late. */
  readonly lateRule?: string;
  /** Set while the student's deadline may be ahead, so that the feedback must not reveal a hidden check. */
  readonly isBeforeDeadline?: true;
}

export type Lateness = Pick<CourseGrade, 'late' | 'lateUnknown'>;

/** The grade of an answer in one file, before overrides and penalties. */
export type Attempt = Omit<GradebookRow, 'student' | 'notebook'>;

/** A notebook's attempts, or why it could not be read. */
export type FileResult = readonly Attempt[] | string;

export interface GradeChange extends Pick<GradebookRow, 'student' | 'notebook' | 'id' | 'assignment'> {
  readonly before: number | 'no grade';
  readonly after: number | 'open' | 'no grade';
  readonly cause: string;
}

/** A student's final points for a notebook. */
export type RecordedTotal = Pick<CourseGrade, 'student' | 'notebook' | 'points' | 'of'>;

/** What a run of the grader was the first to see. */
export interface LoggedRun {
  /** In ISO 8601. Null for the entry that stands for the runs of releases up to 2.0.0. */
  readonly at: string | null;
  /** The hashes of files and answers, each with its owner. */
  readonly versions: readonly string[];
  /** The submission times and days late that were new or had changed. */
  readonly times: readonly { readonly source: string; readonly value: string }[];
}

/** What became of a file. */
export interface FileReport {
  readonly path: string;
  /** '' if it belongs to nobody. */
  readonly student: string;
  readonly notebook: string;
  /** `ignored` is for timestamps and the files of programs, which are nobody's work. */
  readonly status: 'graded' | 'not graded' | 'ignored';
  readonly reason: string;
}

/** The results of a class. */
export interface Gradebook {
  readonly grades: readonly GradebookRow[];
  readonly students: readonly Student<Submission>[];
  /** The notebooks that have grades, apart from those that are not due for anybody. */
  readonly handouts: readonly Handout[];
  /** The names of the notebooks that the teacher chose to grade. Undefined for all. */
  readonly selection: readonly string[] | undefined;
  /** The roster's file or files. */
  readonly roster: string | undefined;
  readonly moodle: readonly MoodleAssignment[];
  readonly files: readonly FileReport[];
  readonly overrides: readonly Override[];
  /** The grades that were final in an earlier run, and are different now. */
  readonly changes: readonly GradeChange[];
  /** The final grades that stay, with what they would be if they were graded again. */
  readonly kept: readonly GradeChange[];
  /** A line for each student's notebook whose grades are from the record, because their file is gone. */
  readonly recalled: readonly string[];
  /** The totals that earlier runs have put into a worksheet, and that Moodle may therefore show. */
  readonly exportedTotals: readonly RecordedTotal[];
  /** The settings that would make open grades final for the whole class. */
  readonly remedies: readonly string[];
  readonly warnings: readonly string[];
  /** The style sheet of the answers that `renderAnswers` has typeset. */
  readonly answerStyle?: string;
  /** The HTML of each question, by its text. `renderAnswers` supplies it. */
  readonly questions?: ReadonlyMap<string, string | undefined>;
  /** Turns a teacher's text into HTML, with its formulas typeset. `renderAnswers` supplies it. */
  readonly typeset?: (text: string) => string;
}

/** Lists the paths of the files that a grade rests on. */
export const listSources = ({ file, review }: GradebookRow): string[] =>
  distinct(
    [file ?? [], [...(review?.versions ?? []), ...(review?.unplaced ?? [])].map((one) => one.file)].flat(),
  );

/** Whether a check has found an answer wrong. The teacher may still give it partial credit. */
export const isWrongCode = ({ verdict, of }: Pick<CourseGrade, 'verdict' | 'of'>): boolean =>
  of > 0 && ['wrong', 'known mistake', 'wrong shape'].includes(verdict);

/** Whether the teacher has to give an answer its points. */
export const awaitsMark = ({ verdict, ungraded }: CourseGrade): boolean =>
  verdict === 'by hand' || ungraded === true;

/** Whether a grade awaits the teacher. No export may show it as a number. */
export const isPending = (grade: CourseGrade): boolean =>
  awaitsMark(grade) || grade.lateUnknown !== undefined || grade.unmatched === true;

/** How the grading of an answer has ended. Only a final grade has points to export. */
export type Ending =
  | { readonly kind: 'final'; readonly points: number }
  /** The student may still hand in an answer. */
  | { readonly kind: 'not due' }
  /** An upload that does not count for the student may be theirs. */
  | { readonly kind: 'unmatched' }
  | { readonly kind: 'awaits mark' }
  | { readonly kind: 'late unknown'; readonly reason: string };

/**
 * Finds a grade's ending. Several of its flags can hold at once: a PDF without a time is both `ungraded` and `lateUnknown`. The
 * ending is then the one that must be resolved first, here `awaits mark`.
 */
export function findEnding(grade: CourseGrade): Ending {
  if (grade.notDue) return { kind: 'not due' };
  if (grade.unmatched) return { kind: 'unmatched' };
  if (awaitsMark(grade)) return { kind: 'awaits mark' };
  if (grade.lateUnknown !== undefined) return { kind: 'late unknown', reason: grade.lateUnknown };
  return { kind: 'final', points: grade.points };
}

/** Whether exports show a grade as a number. */
export const isFinal = (grade: CourseGrade): boolean => findEnding(grade).kind === 'final';

/** Returns undefined unless the grade is final. */
export function findFinalPoints(grade: CourseGrade): number | undefined {
  const ending = findEnding(grade);
  return ending.kind === 'final' ? ending.points : undefined;
}

/** Identifies a student's answer. That to a moved assignment is the same in each of its notebooks. */
export const formatAnswerKey = ({ student, notebook = '', id = '' }: RowTarget): string =>
  formatRowKey({ student, notebook: hasMoved(notebook, id) ? '' : notebook, id });

/** Selects the rows of the overrides file for a student. The student's own come first, and outrank those of a group. */
export const selectOverrides = (overrides: readonly Override[], { name, uploads }: Student): Override[] =>
  [...new Set([name, ...uploads.map(({ group }) => group)])].flatMap((one) =>
    overrides.filter(({ student }) => student === one),
  );

/** Lists the grades as the teacher marks them: a group's answer once, and again for a member with a row of their own. */
export function collapseGroups({
  grades,
  overrides,
}: Pick<Gradebook, 'grades' | 'overrides'>): GradebookRow[] {
  const decided = new Set(overrides.map(formatAnswerKey));
  const isShared = (grade: CourseGrade): boolean =>
    grade.group !== undefined && !decided.has(formatAnswerKey(grade));
  const answers = groupBy(grades, (grade) =>
    isShared(grade) ? JSON.stringify([grade.group, grade.notebook, grade.id]) : grade,
  );
  return [...answers.values()].map((same) => {
    // One member's extension must not hide a choice of versions that matters to the others.
    const grade =
      same.find(({ lateUnknown }) => lateUnknown) ??
      same.find(({ review }) => differInLateness(review?.versions ?? [])) ??
      (same[0] as GradebookRow);
    if (!isShared(grade)) return grade;
    const forecasts = same.flatMap(({ review }) => review?.forecasts ?? []);
    const review = grade.review && { ...grade.review, forecasts };
    return { ...grade, student: grade.group as string, ...(review && { review }) };
  });
}

/** Groups grades by assignment, each under a title such as `04-two-generals: 4.5`, with all the numbers that students have for it. */
export function groupByAssignment<Row extends CourseGrade>(grades: readonly Row[]): [string, Row[]][] {
  const groups = groupBy(grades, ({ notebook, id }) => JSON.stringify([notebook, id]));
  return [...groups.values()]
    .map((same): [string, Row[]] => {
      const names = new Set(same.map(formatAssignment).sort(compareNames));
      return [`${same[0]?.notebook}: ${[...names].join(' or ')}`, same];
    })
    .sort(([a], [b]) => compareNames(a, b));
}

/** The values of `lateUnknown` that one setting removes for the whole class. */
export const NO_TIME = 'The work has no submission time, and its deadline has passed.';
export const NO_ZONE = 'The days late depend on the time zone, which course.json does not name.';

/** Picks one grade of each submission whose lateness the teacher must enter. */
export const listUnknownLateness = (grades: readonly CourseGrade[]): CourseGrade[] => [
  ...new Map(
    grades
      .filter(({ lateUnknown }) => lateUnknown && lateUnknown !== NO_TIME && lateUnknown !== NO_ZONE)
      .map((one) => [JSON.stringify([one.student, one.notebook]), one]),
  ).values(),
];

/** Formats the row of the overrides file that gives an answer its points. */
export const formatPointsRow = ({ student, notebook, id }: CourseGrade, points = 'POINTS'): string =>
  formatOverrideRow({ student, notebook, assignment: `#${id}`, points });

export const formatLatenessRow = ({ student, notebook }: CourseGrade, days = 'DAYS'): string =>
  formatOverrideRow({ student, notebook, 'days late': days });

export const sumPossible = (grades: readonly { readonly of: number }[]): number =>
  roundPoints(grades.reduce((sum, { of }) => sum + of, 0));

/** Sums the final points, leaving out those that await the teacher. */
export const sumPoints = (grades: readonly CourseGrade[]): number =>
  roundPoints(grades.reduce((sum, grade) => sum + (isPending(grade) ? 0 : grade.points), 0));

/** Returns null if the sum may still change, or there is nothing to sum. */
export const sumFinal = (grades: readonly CourseGrade[]): number | null =>
  grades.length > 0 && grades.every(isFinal) ? sumPoints(grades) : null;

/** Lists each student's possible points for a notebook. One for whom nothing counts is left out. */
export function listPossible(grades: readonly CourseGrade[], notebook: string): number[] {
  const own = grades.filter((grade) => grade.notebook === notebook);
  return [...groupBy(own, ({ student }) => student).values()].map(sumPossible).filter((sum) => sum > 0);
}

/** Finds a notebook's possible points. If they differ, they are those of the most students. */
export function findPossible(grades: readonly CourseGrade[], notebook: string): number {
  const sums = listPossible(grades, notebook);
  const [most] = [...groupBy(sums, (sum) => sum)].sort(([a, x], [b, y]) => y.length - x.length || b - a);
  return most?.[0] ?? 0;
}

/** Two decimals are the precision of late penalties. */
export const roundPoints = (points: number): number => Math.round(100 * points) / 100;

export const compareNames = new Intl.Collator('en', { numeric: true }).compare;

/** Removes what only the grader and its pages need. */
export function toCourseGrade(row: GradebookRow): CourseGrade {
  const { review, pointsBeforePenalty, trials, question, lateRule, isBeforeDeadline, ...grade } = row;
  return grade;
}
