import {
  checkBoolean,
  checkInteger,
  checkOptionNames,
  formatValue,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { expandPath } from '../../util/files/user-path.js';
import { type CourseGrade, toCourseGrade } from '../gradebook/gradebook.js';
import { formatChange, formatKept } from '../record/changed-grades.js';
import type { GradingOptions } from '../runner/grade.js';
import type { Grader } from '../runner/grader-pool.node.js';
import type { Deadlines } from '../settings/deadlines.js';

export type { CourseGrade };

/** Options for {@link gradeCourse}. */
export interface CourseOptions extends Pick<GradingOptions, 'pictures'> {
  /** Whether assignments that ask for a value give each student an individual case. Default: as in `course.json`, or else false. */
  readonly ownCases?: boolean;
  /** The number of grading processes. Default: one per core, as far as memory allows. */
  readonly workers?: number;
  /** Replaces the local processes. `workers` is then the number of notebooks graded concurrently. */
  readonly grader?: Grader;
  /** A file that records finished notebooks, so that an interrupted run can resume. */
  readonly journal?: string;
  /** Null for none. Default: those in `course.json`. */
  readonly deadlines?: Deadlines | null;
  /** The path of a roster, which adds to `students` in `course.json`. */
  readonly students?: string;
  /** The names of the notebooks to grade. Default: all that anybody handed in. A named one is due unless its deadline is ahead. */
  readonly notebooks?: readonly string[];
  /** The path of the teacher's overrides. Default: `overrides.csv` next to `course.json`, if it exists. */
  readonly overrides?: string;
  /** Whether to adopt this version's results where it would change a final grade whose inputs are the same. Default: false. */
  readonly regrade?: boolean;
  readonly onProgress?: (done: number, of: number) => void;
  /** Receives each file that was not graded, and whatever is ambiguous. Default: `console.warn`. */
  readonly onWarning?: (message: string) => void;
}

const OPTION_NAMES = [
  ...['workers', 'pictures', 'journal', 'deadlines', 'ownCases', 'onProgress', 'grader'],
  ...['students', 'notebooks', 'overrides', 'regrade', 'onWarning'],
];
const PATH_OPTIONS = ['journal', 'students', 'overrides'] as const;

const expandIfText = <Value>(value: Value): Value | string =>
  typeof value === 'string' ? expandPath(value) : value;

/**
 * Grades all the notebooks that a class has submitted. A submission that is unreadable or crashes its process does not
 * affect the others, and its points do not depend on them. If the folder is next to a `course.json`, the course's handouts,
 * assignments and settings apply.
 *
 * @param folder a folder with one subfolder per student, or a Moodle or Canvas download, zipped or unpacked
 * @throws ArgumentError if the folder cannot be read or has no notebooks, for an invalid roster, overrides file or
 * `course.json`, for a course's notebook outside its course, or for an unknown option
 * @example
 * const grades = await gradeCourse('agreement/submitted', { workers: 2 });
 * grades.filter(({ verdict }) => verdict === 'by hand').length   // to be graded manually
 */
export async function gradeCourse(folder: string, options: CourseOptions = {}): Promise<CourseGrade[]> {
  checkOptionNames('gradeCourse', options, OPTION_NAMES);
  if (options.workers !== undefined) checkInteger('workers', options.workers, 1);
  if (
    options.notebooks !== undefined &&
    !(Array.isArray(options.notebooks) && options.notebooks.every((name) => typeof name === 'string'))
  )
    throw new ArgumentError(`notebooks must be a list of names, but is ${formatValue(options.notebooks)}.`);
  if (options.regrade !== undefined) checkBoolean('regrade', options.regrade);
  const { onWarning = console.warn } = options;
  // Loaded on demand: `quorumlab/parallel` is mostly used for sampling.
  const { gradeClass } = await import('./grade-class.node.js');
  const { grades, files, changes, kept, recalled, warnings, remedies, recordAnswers } = await gradeClass(
    expandIfText(folder),
    {
      ...options,
      ...Object.fromEntries(PATH_OPTIONS.map((name) => [name, expandIfText(options[name])])),
      onShortage: onWarning,
    },
  );
  for (const { path, status, reason } of files)
    if (status === 'not graded') onWarning(`${path} was not graded. ${reason}`);
  for (const warning of [...warnings, ...remedies]) onWarning(warning);
  for (const change of changes) onWarning(`A grade has changed. ${formatChange(change)}`);
  for (const grade of kept)
    onWarning(`A final grade stays. ${formatKept(grade)} To adopt the new result, pass regrade: true.`);
  for (const line of recalled) onWarning(`A grade stays, although its file is gone. ${line}`);
  await recordAnswers(onWarning);
  return grades.map(toCourseGrade);
}
