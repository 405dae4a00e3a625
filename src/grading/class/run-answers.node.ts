/**
 * The stage of `gradeClass` that runs students' code. It chooses the students and files, and finds each file's attempts.
 *
 * With `--notebook 04`, Ada's `04.ipynb` is run and her `06.ipynb` is not, unless it has an answer that counts for 04. Bob's
 * `04.ipynb`, which an earlier run has graded and which is gone now, gets its attempts from the record.
 */
import { recordHandout } from '../cells/handout-cells.node.js';
import type { FileResult } from '../gradebook/gradebook.js';
import { Journal } from '../grader/journal.node.js';
import { recallAttempts } from '../record/recorded-files.node.js';
import type { Student } from '../roster/identify-students.node.js';
import type { Grader } from '../runner/grader-pool.node.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { Warn } from '../text/read-text.node.js';
import { gradeFiles } from './grade-files.node.js';
import { allowForTeammates, createCopyMatcher, readHandoutCopies } from './match-copies.node.js';
import { findHandout, mayCountElsewhere } from './merge-grades.node.js';
import type { ClassInputs } from './read-class.node.js';

export interface RunOptions {
  readonly workers?: number | undefined;
  /** Receives, before grading starts, the warning that `workers` may not fit. Default: it joins the other warnings. */
  readonly onShortage?: Warn;
  readonly grader?: Grader | undefined;
  readonly journal?: string | undefined;
  /** The journal of an earlier, complete run. */
  readonly cache?: string | undefined;
  readonly pictures?: boolean | undefined;
  readonly onProgress?: ((done: number, of: number) => void) | undefined;
}

/** What the checks say of a class's files, before marks and penalties. */
export interface ClassAnswers {
  /** Those of the survey's students who get grades. */
  readonly students: readonly Student<Submission>[];
  readonly byName: ReadonlyMap<string, Student<Submission>>;
  readonly results: ReadonlyMap<Submission, FileResult>;
}

export async function runAnswers(
  inputs: ClassInputs,
  options: RunOptions,
  warn: Warn,
): Promise<ClassAnswers> {
  const { course, survey, isSelected, record, overrides } = inputs;
  const isGraded = ({ name, isIrrelevant }: Student): boolean =>
    !isIrrelevant || overrides.some(({ student, points }) => student === name && points !== undefined);
  const issued = readHandoutCopies(course.home, survey.handouts);
  const students = allowForTeammates(issued, course.checks, survey.students.filter(isGraded), warn);

  const notebooks = survey.files.filter(
    (file) => file.kind === 'notebook' && file.origin !== null && isWanted(file, inputs),
  );
  const journal = new Journal(options.journal, options.cache, warn);
  if (survey.selection !== undefined) journal.keepCached();
  const answered = new Set(notebooks.flatMap(({ assignments }) => assignments.map(({ id }) => id)));
  const results = await gradeFiles(
    notebooks.filter(({ recorded }) => !recorded),
    {
      course: course.checks,
      handouts: course.handouts.map(recordHandout),
      earlierCells: new Set(record.history.handoutCells),
      sources: course.handouts.filter(
        ({ name, assignments }) => isSelected(name) && assignments.some(({ id }) => answered.has(id)),
      ),
      warn,
      ownCases: course.settings.ownCases,
      listMembers: (file) => listMembers(file, students),
      matchCopy: createCopyMatcher(issued, course.checks, students, warn),
      pictures: options.pictures ?? false,
      workers: options.workers,
      onShortage: options.onShortage ?? warn,
      grader: options.grader,
      journal,
      onProgress: options.onProgress,
    },
  );
  for (const file of notebooks) if (file.recorded) results.set(file, recallAttempts(file, survey.origins));
  return { students, byName: new Map(students.map((student) => [student.name, student])), results };
}

/** Whether a file may hold work for a notebook that is graded in this run. */
export const isWanted = (file: Submission, { survey: { handouts }, isSelected }: ClassInputs): boolean =>
  file.handouts.length === 0 ||
  file.assignments.some(({ id }) => mayCountElsewhere(id, handouts, isSelected)) ||
  [...file.handouts, ...file.assignments.map(({ id }) => findHandout(file, id, handouts))].some(
    (handout) => handout !== undefined && isSelected(handout.name),
  );

/** Lists the names of the group that handed in a file, and of its members. */
const listMembers = (file: Submission, students: readonly Student<Submission>[]): string[] =>
  students.flatMap(({ name, uploads }) =>
    uploads.flatMap(({ group, files }) => (group !== undefined && files.includes(file) ? [name, group] : [])),
  );
