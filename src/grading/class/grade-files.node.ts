import { createHash } from 'node:crypto';
import { type FileCell, parseNotebookCells } from '../../jupyter/parse-ipynb.js';
import { chooseWorkerCount } from '../../util/resources/worker-count.js';
import type { CourseChecks } from '../cells/find-assignments.js';
import { describeFailure } from '../downloads/list-files.node.js';
import type { FileResult } from '../gradebook/gradebook.js';
import { gradeNotebook, pickBestGrades } from '../grader/grade-notebook.node.js';
import { fingerprintGrader } from '../grader/grader-fingerprint.node.js';
import type { Journal } from '../grader/journal.node.js';
import { findHandedOut } from '../marking/handed-out.node.js';
import { reviewAnswers } from '../marking/review-answers.node.js';
import type { Grade } from '../runner/grade.js';
import { type Grader, GraderPool } from '../runner/grader-pool.node.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { Handout } from '../submissions/handouts.node.js';
import type { Warn } from '../text/read-text.node.js';
import { isSimilarName } from '../text/student-names.js';
import { findFailedSolutions, withholdGrade } from './check-solutions.node.js';
import type { CopyMatcher } from './match-copies.node.js';

export interface GradeFilesOptions {
  readonly course: CourseChecks;
  /** The records of the course's notebooks. */
  readonly handouts: readonly string[];
  /** The fingerprints of their cells in earlier runs. */
  readonly earlierCells: ReadonlySet<string>;
  /** The course's notebooks on whose solutions the checks are tested. */
  readonly sources: readonly Handout[];
  readonly warn: Warn;
  readonly ownCases: boolean;
  /** Lists the members of the group that handed in a file. */
  readonly listMembers: (file: Submission) => readonly string[];
  readonly matchCopy: CopyMatcher;
  readonly pictures: boolean;
  readonly workers: number | undefined;
  readonly onShortage: (warning: string) => void;
  readonly grader: Grader | undefined;
  readonly journal: Journal;
  readonly onProgress: ((done: number, of: number) => void) | undefined;
}

/** Grades notebooks concurrently, reusing the journal's results. */
export async function gradeFiles(
  files: readonly Submission[],
  {
    workers,
    onShortage,
    grader,
    journal,
    listMembers,
    matchCopy,
    earlierCells,
    sources,
    warn,
    onProgress,
    ...options
  }: GradeFilesOptions,
): Promise<Map<Submission, FileResult>> {
  const { course, handouts, ownCases, pictures } = options;
  const fingerprint = fingerprintGrader({ handouts, course });
  const pool = new GraderPool();
  const { count, warning } = chooseWorkerCount('grading', workers && Math.min(workers, files.length));
  // Another grader does its work elsewhere.
  if (warning !== undefined && grader === undefined) onShortage(warning);

  async function gradeFile(file: Submission, failedSolutions: readonly Grade[]): Promise<FileResult> {
    let bytes: Uint8Array;
    let cells: FileCell[];
    try {
      bytes = (await file.read?.()) as Uint8Array;
      cells = parseNotebookCells(bytes);
    } catch (error) {
      return describeFailure(error);
    }
    const student = chooseSeed(file.origin?.name ?? '', listMembers(file), cells);
    const own = matchCopy(file, cells);
    const key = createHash('sha256')
      .update(JSON.stringify([fingerprint, student, pictures, ownCases]))
      .update(own.course === course ? '' : JSON.stringify(own.course))
      .update(bytes)
      .digest('hex');
    const grades =
      journal.find(key) ??
      pickBestGrades(await gradeNotebook(cells, grader ?? pool, { student, ...options, course: own.course }));
    if (!grades.some(({ retry }) => retry)) journal.record(key, grades);
    const handedOut = findHandedOut(own.file, cells, earlierCells);
    const adjusted = grades.map(own.adjustGrade).map((grade) => withholdGrade(grade, failedSolutions));
    return own.addKeys(reviewAnswers(adjusted, own.file, cells, course, handedOut));
  }

  const results = new Map<Submission, FileResult>();
  const waiting = files.values();
  const work = async (failedSolutions: readonly Grade[]): Promise<void> => {
    for (const file of waiting) {
      results.set(file, await gradeFile(file, failedSolutions));
      onProgress?.(results.size, files.length);
    }
  };
  try {
    const failed = await findFailedSolutions(sources, { course, grader: grader ?? pool, journal, warn });
    await Promise.all(Array.from({ length: Math.min(count, files.length) }, () => work(failed)));
  } finally {
    pool.end();
  }
  return results;
}

/**
 * Chooses the name that selects a student's test inputs and individual cases. A platform may spell the name differently
 * from the student, so the spelling in `check.chain(stops, 'Zoë Müller')` wins if it is the same name. A group may use
 * the name of any member.
 */
function chooseSeed(name: string, members: readonly string[], cells: readonly FileCell[]): string {
  const typed = cells
    .filter(({ isCode, source }) => isCode && source.includes('check'))
    .flatMap(({ source }) => [...source.matchAll(/,\s*(['"`])((?:\\.|[^\\\n]){1,100}?)\1\s*,?\s*\)/g)])
    .map(([, , text = '']) => text.replaceAll('\\', ''));
  return typed.find((text) => [name, ...members].some((one) => isSimilarName(text, one))) ?? name;
}
