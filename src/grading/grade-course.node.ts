import { createHash } from 'node:crypto';
import { appendFileSync, readFileSync, rmSync, statSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { type FileCell, parseNotebookCells } from '../jupyter/parse-ipynb.js';
import { checkInteger, checkOptionNames } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { groupBy } from '../util/group-by.js';
import { applyLatePenalty, countDaysLate, type Deadlines, parseTime } from './course-settings.js';
import { findSubmissions, type Submission } from './find-submissions.node.js';
import type { Grade, GradingOptions } from './grade-cell.node.js';
import { gradeNotebook, pickBestGrade } from './grade-notebook.node.js';
import { type Grader, GraderPool } from './grader-pool.node.js';

/** What one student has got for one assignment. `missing`: most have handed it in, and this student has not. */
export interface CourseGrade extends Omit<Grade, 'verdict'> {
  readonly student: string;
  readonly notebook: string;
  readonly verdict: Grade['verdict'] | 'missing' | 'unreadable';
  /** The cell that hands it in. */
  readonly answer?: string;
  /** So many days after its deadline; points are lost by it. Where the course has deadlines. */
  readonly late?: number;
}

export interface CourseOptions extends Omit<GradingOptions, 'student'> {
  /** How many processes. Default: one for each processor. */
  readonly workers?: number;
  /** Grades instead of processes of this machine; then `workers` is how many notebooks it has at once. */
  readonly grader?: Grader;
  /** A file to which finished notebooks are written, so that an interrupted run can go on. */
  readonly journal?: string;
  readonly deadlines?: Deadlines | null;
  readonly onProgress?: (done: number, of: number) => void;
}

/** Larger files are no notebooks that somebody has written. */
const MOST_BYTES = 200_000_000;

/**
 * Grades all notebooks that students have handed in. A submission that cannot be read, or breaks its process, costs the others
 * nothing. The same submission gets the same points, whatever else is there.
 *
 * @param folder with a folder for each student, or as Moodle and Canvas pack it
 * @throws ArgumentError where the folder cannot be read, or has no notebook in it; and for an unknown option
 * @example
 * const grades = await gradeCourse('agreement/submitted', { workers: 2 });
 * grades.filter(({ verdict }) => verdict === 'by hand').length   // to be looked at
 */
export async function gradeCourse(folder: string, options: CourseOptions = {}): Promise<CourseGrade[]> {
  checkOptionNames('gradeCourse', options, [
    ...['workers', 'pictures', 'journal', 'deadlines', 'ownCases', 'onProgress', 'grader'],
  ]);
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
  const known = journal === undefined ? new Map<string, CourseGrade[]>() : journalled(journal);
  const found: CourseGrade[][] = [];
  const graders = new GraderPool();
  const waiting = submissions.entries();
  let done = 0;
  const work = async (): Promise<void> => {
    for (const [i, submission] of waiting) {
      const read = contentOf(submission.path);
      const key = createHash('sha256')
        .update(JSON.stringify([submission.student, submission.notebook, pictures, ownCases, read.problem]))
        .update(read.bytes)
        .digest('hex');
      let grades = known.get(key);
      if (grades === undefined) {
        grades = await gradesOf(submission, read, grader ?? graders, { pictures, ownCases });
        if (journal !== undefined) appendFileSync(journal, `${JSON.stringify({ key, grades })}\n`);
      }
      found[i] = grades;
      onProgress?.(++done, submissions.length);
    }
  };
  try {
    await Promise.all(Array.from({ length: Math.min(workers, submissions.length) }, work));
  } finally {
    graders.end();
  }
  const all = found.flatMap((grades, i) => {
    const { path } = submissions[i] as Submission;
    const handedIn = deadlines === null ? null : readSubmissionTime(path);
    return grades.map((grade) => ({ ...grade, handedIn }));
  });
  return classOf(submissions, all, deadlines);
}

/** nbgrader writes the time beside the notebook; that of the file would be another one on each machine. */
export function readSubmissionTime(notebook: string): Date | null {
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

function contentOf(path: string): Content {
  const nothing = (problem: string): Content => ({ bytes: new Uint8Array(), problem });
  try {
    if (statSync(path).size > MOST_BYTES) return nothing('The file is larger than 200 MB.');
    return { bytes: readFileSync(path), problem: null };
  } catch (error) {
    return nothing(`The file cannot be read: ${(error as Error).message}.`);
  }
}

async function gradesOf(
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
  const grades = await gradeNotebook(cells, grader, { student, ...options });
  return [...groupBy(grades, ({ assignment }) => assignment).values()].map((same) => {
    const { cell, ...grade } = pickBestGrade(same);
    return { student, notebook, ...grade, answer: code[cell]?.source ?? '' };
  });
}

interface HandedInGrade extends CourseGrade {
  readonly handedIn: Date | null;
}

/**
 * A grade for each student and assignment: the best one, in whichever notebook. What most students have handed in is missing where a
 * student has not; what only some have is a matter of theirs.
 */
function classOf(
  submissions: readonly Submission[],
  grades: readonly HandedInGrade[],
  deadlines: Deadlines | null,
): CourseGrade[] {
  const students = new Set(submissions.map(({ student }) => student));
  const assignments = groupBy(
    grades.filter(({ verdict }) => verdict !== 'unreadable'),
    ({ assignment }) => assignment,
  );
  /** Whoever renames a file has not written another notebook. */
  const homes = new Map([...assignments].map(([name, all]) => [name, mostCommon(all)]));
  const ofStudent = groupBy(grades, ({ student }) => student);
  return [...students].flatMap((student) => {
    const own = ofStudent.get(student) ?? [];
    const unreadable = own.filter(({ verdict }) => verdict === 'unreadable');
    const rows = [...assignments].flatMap(([assignment, all]): CourseGrade[] => {
      const notebook = homes.get(assignment) as string;
      const handedIn = own.filter((grade) => grade.assignment === assignment);
      if (handedIn.length > 0) {
        return [pickBestGrade(handedIn.map((grade) => inTime({ ...grade, notebook }, deadlines)))];
      }
      if (2 * new Set(all.map((grade) => grade.student)).size <= students.size) return [];
      const { verdict, message } = unreadable.find((one) => one.notebook === notebook) ?? MISSING;
      return [{ student, notebook, assignment, verdict, points: 0, of: (all[0] as CourseGrade).of, message }];
    });
    const told = new Set(rows.map(({ message }) => message));
    const others = unreadable.filter(({ message }) => !told.has(message));
    return [...rows.sort(byAssignment), ...others.map((one) => inTime(one, null))];
  });
}

/** A grade with what is left of its points after the deadline of its notebook. */
function inTime({ handedIn, ...grade }: HandedInGrade, deadlines: Deadlines | null): CourseGrade {
  if (deadlines === null) return grade;
  const late = countDaysLate(deadlines, grade.notebook, handedIn);
  return { ...grade, late, points: applyLatePenalty(deadlines, late, grade.points) };
}

/** The notebook that most have it in. */
function mostCommon(grades: readonly CourseGrade[]): string {
  const notebooks = [...groupBy(grades, ({ notebook }) => notebook)];
  return notebooks.reduce((a, b) => (b[1].length > a[1].length ? b : a))[0];
}

const MISSING = { verdict: 'missing', message: 'No notebook has a cell that hands it in.' } as const;

const byAssignment = (a: CourseGrade, b: CourseGrade): number =>
  a.assignment.localeCompare(b.assignment, 'en', { numeric: true });

/** What an interrupted run has finished. Its last line may be half written. */
function journalled(path: string): Map<string, CourseGrade[]> {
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

/** To be called once the results are written. */
export const removeJournal = (path: string): void => rmSync(path, { force: true });
