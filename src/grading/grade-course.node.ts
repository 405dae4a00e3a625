import { createHash } from 'node:crypto';
import { appendFileSync, readFileSync, statSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { type FileCell, parseNotebookCells } from '../jupyter/parse-ipynb.js';
import { checkInteger, checkOptionNames } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { groupBy } from '../util/group-by.js';
import { applyLatePenalty, countDaysLate, type Deadlines, parseTime } from './course-settings.js';
import { findSubmissions, type Submission } from './find-submissions.node.js';
import type { Grade, GradingOptions } from './grade-cell.node.js';
import { gradeNotebook, pickBestGrade, pickBestGrades } from './grade-notebook.node.js';
import { type Grader, GraderPool } from './grader-pool.node.js';

/** One student's grade for one assignment. */
export interface CourseGrade extends Omit<Grade, 'verdict'> {
  readonly student: string;
  readonly notebook: string;
  /**
   * The check's verdict, or `stopped` (a limit was exceeded), `by hand` (needs manual grading), `missing` (most students
   * submitted the assignment, but this one did not) or `unreadable` (the file is not a valid notebook).
   */
  readonly verdict: Grade['verdict'] | 'missing' | 'unreadable';
  /** The source of the cell with the answer. */
  readonly answer?: string;
  /** The number of days late, if the course has deadlines. `points` already includes the penalty. */
  readonly late?: number;
}

/** Options for {@link gradeCourse}. */
export interface CourseOptions extends Omit<GradingOptions, 'student'> {
  /** The number of grading processes. Default: one per core. */
  readonly workers?: number;
  /** Replaces the local processes. `workers` is then the number of notebooks graded concurrently. */
  readonly grader?: Grader;
  /** A file that records finished notebooks, so that an interrupted run can resume. */
  readonly journal?: string;
  readonly deadlines?: Deadlines | null;
  readonly onProgress?: (done: number, of: number) => void;
}

const OPTION_NAMES = ['workers', 'pictures', 'journal', 'deadlines', 'ownCases', 'onProgress', 'grader'];
const MAX_NOTEBOOK_BYTES = 200_000_000;

/**
 * Grades all the notebooks that a class has submitted. A submission that is unreadable or crashes its process does not
 * affect the others, and its points do not depend on them.
 *
 * @param folder a folder with one subfolder per student, or an unpacked Moodle or Canvas download
 * @throws ArgumentError if the folder cannot be read or has no notebooks, or for an unknown option
 * @example
 * const grades = await gradeCourse('agreement/submitted', { workers: 2 });
 * grades.filter(({ verdict }) => verdict === 'by hand').length   // to be graded manually
 */
export async function gradeCourse(folder: string, options: CourseOptions = {}): Promise<CourseGrade[]> {
  checkOptionNames('gradeCourse', options, OPTION_NAMES);
  if (options.workers !== undefined) checkInteger('workers', options.workers, 1);
  const {
    workers = availableParallelism(),
    pictures = false,
    journal,
    deadlines = null,
    ownCases = false,
    onProgress,
    grader,
  } = options;
  const submissions = findSubmissions(folder);
  const known = journal === undefined ? new Map<string, CourseGrade[]>() : readJournal(journal);
  const results: CourseGrade[][] = [];
  const graders = new GraderPool();
  const waiting = submissions.entries();
  let done = 0;
  const work = async (): Promise<void> => {
    for (const [i, submission] of waiting) {
      const read = readContent(submission.path);
      const key = createHash('sha256')
        .update(JSON.stringify([submission.student, submission.notebook, pictures, ownCases, read.problem]))
        .update(read.bytes)
        .digest('hex');
      let grades = known.get(key);
      if (grades === undefined) {
        grades = await gradeSubmission(submission, read, grader ?? graders, { pictures, ownCases });
        if (journal !== undefined) appendFileSync(journal, `${JSON.stringify({ key, grades })}\n`);
      }
      results[i] = grades;
      onProgress?.(++done, submissions.length);
    }
  };
  try {
    await Promise.all(Array.from({ length: Math.min(workers, submissions.length) }, work));
  } finally {
    graders.end();
  }
  const all = results.flatMap((grades, i) => {
    const { path } = submissions[i] as Submission;
    const submitted = deadlines === null ? null : readSubmissionTime(path);
    return grades.map((grade) => ({ ...grade, submitted }));
  });
  return mergeGrades(submissions, all, deadlines);
}

/** Reads the submission time that nbgrader records. The file's own modification time would differ between machines. */
function readSubmissionTime(notebook: string): Date | null {
  const path = join(dirname(notebook), 'timestamp.txt');
  let text: string;
  try {
    text = readFileSync(path, 'utf8').trim();
  } catch {
    return null;
  }
  return parseTime(text, `'${path}'`);
}

interface Content {
  readonly bytes: Uint8Array;
  readonly problem: string | null;
}

function readContent(path: string): Content {
  const failure = (problem: string): Content => ({ bytes: new Uint8Array(), problem });
  try {
    if (statSync(path).size > MAX_NOTEBOOK_BYTES)
      return failure('The file is larger than 200 MB. Clear its outputs and submit it again.');
    return { bytes: readFileSync(path), problem: null };
  } catch (error) {
    return failure(`The file cannot be read: ${(error as Error).message}.`);
  }
}

async function gradeSubmission(
  { student, notebook }: Submission,
  { bytes, problem }: Content,
  grader: Grader,
  options: Required<Omit<GradingOptions, 'student'>>,
): Promise<CourseGrade[]> {
  const unreadable = (message: string): CourseGrade[] => [
    { student, notebook, assignment: '', verdict: 'unreadable', points: 0, of: 0, message },
  ];
  if (problem !== null) return unreadable(problem);
  let cells: FileCell[];
  try {
    cells = parseNotebookCells(bytes);
  } catch (error) {
    if (!(error instanceof ArgumentError)) throw error;
    return unreadable(error.message);
  }
  const code = cells.filter(({ isCode }) => isCode);
  const grades = await gradeNotebook(code, grader, { student, ...options });
  return pickBestGrades(grades).map(({ cell, ...grade }) => ({
    student,
    notebook,
    ...grade,
    answer: code[cell]?.source ?? '',
  }));
}

interface TimedGrade extends CourseGrade {
  readonly submitted: Date | null;
}

/**
 * Keeps each student's best grade for each assignment, from any notebook. An assignment counts as missing only if most
 * of the class submitted it.
 */
function mergeGrades(
  submissions: readonly Submission[],
  grades: readonly TimedGrade[],
  deadlines: Deadlines | null,
): CourseGrade[] {
  const students = new Set(submissions.map(({ student }) => student));
  const assignments = groupBy(
    grades.filter(({ verdict }) => verdict !== 'unreadable'),
    ({ assignment }) => assignment,
  );
  /** Students rename files, so each assignment is listed under its most common notebook name. */
  const notebookNames = new Map([...assignments].map(([name, all]) => [name, findMostCommonNotebook(all)]));
  const ofStudent = groupBy(grades, ({ student }) => student);
  return [...students].flatMap((student) => {
    const own = ofStudent.get(student) ?? [];
    const unreadable = own.filter(({ verdict }) => verdict === 'unreadable');
    const rows = [...assignments].flatMap(([assignment, all]): CourseGrade[] => {
      const notebook = notebookNames.get(assignment) as string;
      const submitted = own.filter((grade) => grade.assignment === assignment);
      if (submitted.length > 0) {
        return [pickBestGrade(submitted.map((grade) => applyDeadline({ ...grade, notebook }, deadlines)))];
      }
      if (2 * new Set(all.map((grade) => grade.student)).size <= students.size) return [];
      const { verdict, message } = unreadable.find((one) => one.notebook === notebook) ?? MISSING;
      return [{ student, notebook, assignment, verdict, points: 0, of: (all[0] as CourseGrade).of, message }];
    });
    const reported = new Set(rows.map(({ message }) => message));
    const others = unreadable.filter(({ message }) => !reported.has(message));
    return [...rows.sort(byAssignment), ...others.map((one) => applyDeadline(one, null))];
  });
}

/** Applies the late penalty of the grade's notebook. */
function applyDeadline({ submitted, ...grade }: TimedGrade, deadlines: Deadlines | null): CourseGrade {
  if (deadlines === null) return grade;
  const late = countDaysLate(deadlines, grade.notebook, submitted);
  return { ...grade, late, points: applyLatePenalty(deadlines, late, grade.points) };
}

function findMostCommonNotebook(grades: readonly CourseGrade[]): string {
  const notebooks = [...groupBy(grades, ({ notebook }) => notebook)];
  return notebooks.reduce((a, b) => (b[1].length > a[1].length ? b : a))[0];
}

const MISSING = {
  verdict: 'missing',
  message: 'None of the submitted notebooks has a cell for this assignment.',
} as const;

const byAssignment = (a: CourseGrade, b: CourseGrade): number =>
  a.assignment.localeCompare(b.assignment, 'en', { numeric: true });

/** Reads the results of an interrupted run. The last line may be incomplete. */
function readJournal(path: string): Map<string, CourseGrade[]> {
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch {
    return new Map();
  }
  return new Map(
    text.split('\n').flatMap((line): [string, CourseGrade[]][] => {
      try {
        const { key, grades } = JSON.parse(line) as { key: string; grades: CourseGrade[] };
        return [[key, grades]];
      } catch {
        return [];
      }
    }),
  );
}
