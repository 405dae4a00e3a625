/** A check may be edited after its release, so the grader tests it on the course's own solution before it trusts it. */
import { createHash } from 'node:crypto';
import { hasRemovedCheck } from '../../assignments/retired/retired-assignments.js';
import { NOT_STARTED } from '../../assignments/shared/feedback.js';
import type { Notebook } from '../../jupyter/notebook.js';
import { type FileCell, toFileCells } from '../../jupyter/parse-ipynb.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { type CourseChecks, drawCases } from '../cells/find-assignments.js';
import { recordHandout } from '../cells/handout-cells.node.js';
import { findBlocks, listCodeBlocks, NOT_RELEASED } from '../cells/remove-secrets.js';
import { gradeNotebook, pickBestGrades } from '../grader/grade-notebook.node.js';
import { fingerprintGrader } from '../grader/grader-fingerprint.node.js';
import type { Journal } from '../grader/journal.node.js';
import {
  addCases,
  createSolvedCopy,
  listOwnChecks,
  removeCourseImports,
} from '../release/create-release.node.js';
import { BY_HAND_NOTICE, type CellGrade, flagAnswer, type Grade } from '../runner/grade.js';
import type { Grader } from '../runner/grader-pool.node.js';
import type { Handout } from '../submissions/handouts.node.js';
import type { Warn } from '../text/read-text.node.js';

interface SolutionOptions {
  readonly course: CourseChecks;
  readonly grader: Grader;
  readonly journal: Journal;
  readonly warn: Warn;
}

/** Grades the solutions in a course's notebooks. Warns of those that fail or cannot be read, and returns their grades. */
export async function findFailedSolutions(
  handouts: readonly Handout[],
  options: SolutionOptions,
): Promise<Grade[]> {
  const failed: Grade[] = [];
  for (const handout of handouts) {
    const fault = findMarkerFault(handout);
    if (fault !== undefined) {
      failed.push(...handout.assignments.flatMap((one) => (one.of === 0 ? [] : flagAnswer(one, fault))));
      options.warn(
        `${fault} Until then, this notebook's checks cannot be tested on its solutions, and started answers are left open, unless their grades stay final.`,
      );
      continue;
    }
    for (const grade of await gradeSolutions(handout, options)) {
      const { id, verdict, points, of, message, hidden } = grade;
      const stated = handout.assignments.find((one) => one.id === id);
      if (stated === undefined || of === 0 || verdict === 'right' || hasRemovedCheck(id)) continue;
      failed.push(grade);
      const problem =
        verdict === 'by hand'
          ? 'cannot be confirmed'
          : `fails a ${hidden ? 'hidden ' : ''}check, and earns ${points} of ${of} points (${verdict})`;
      options.warn(
        `${handout.name}, assignment ${stated.assignment}: the course's own solution ${problem}: "${message.replace(` ${BY_HAND_NOTICE}`, '')}" Answers to this assignment are left open, unless their grades stay final. Correct the check in \`assignments\` or the solution in \`source\`, and grade again.`,
      );
    }
  }
  return failed;
}

/** Describes the first marker, such as BEGIN SOLUTION, that lacks its partner. */
function findMarkerFault({ name, cells }: Handout): string | undefined {
  try {
    for (const [i, { source }] of cells.entries()) findBlocks(source, `${name}, cell ${i + 1}`);
    return undefined;
  } catch (error) {
    if (!(error instanceof ArgumentError)) throw error;
    return error.message.replace(` ${NOT_RELEASED}`, '');
  }
}

/** Leaves a grade open if its check has failed the solution. Even a pass may then be wrong. */
export function withholdGrade(grade: CellGrade, failedSolutions: readonly Grade[]): CellGrade {
  const { id, assignment, verdict, of, cell } = grade;
  const solution = failedSolutions.find((one) => one.id === id);
  // An answer with finished parts is also 'not started' if they earn nothing, but its message says more.
  const isUntouched = verdict === 'not started' && grade.message === NOT_STARTED;
  // An untouched answer earns nothing under any check, provided that this one can tell it from the solution.
  if (solution === undefined || (isUntouched && solution.verdict !== verdict)) return grade;
  // Students read this, so it must not quote the feedback on the solution.
  const message = "The course's own solution has not passed this assignment's checks, so they may be faulty.";
  return { id, assignment, verdict: 'by hand', points: 0, of, message, cell };
}

async function gradeSolutions(handout: Handout, options: SolutionOptions): Promise<CellGrade[]> {
  const { grader, journal } = options;
  const solutions = readSolutions(handout, options);
  if (solutions === null) return [];
  const { cells, course, isSolved } = solutions;
  const handouts = [recordHandout(handout)];
  const key = createHash('sha256')
    .update(JSON.stringify([fingerprintGrader({ handouts, course }), cells]))
    .digest('hex');
  const grades =
    journal.find(key) ??
    pickBestGrades(await gradeNotebook(cells, grader, { student: 'teacher', course, handouts }));
  if (!grades.some(({ retry }) => retry)) journal.record(key, grades);
  // The notebook may have only the stubs of some assignments.
  return grades.filter(({ verdict, hidden, cell }) => verdict !== 'not started' || hidden || isSolved[cell]);
}

interface Solutions {
  readonly cells: readonly FileCell[];
  /** Whether each cell had a solution block. */
  readonly isSolved: readonly boolean[];
  /** The checks, with the sample cases that the solutions answer. */
  readonly course: CourseChecks;
}

/** Returns null if the notebook has no solutions, or they cannot be read. */
function readSolutions(handout: Handout, { course, warn }: SolutionOptions): Solutions | null {
  const source = removeCourseImports({
    cells: handout.cells.map(({ isCode, source, id, metadata }) => ({
      cell_type: isCode ? 'code' : 'markdown',
      source,
      id,
      metadata,
    })),
  } as Notebook);
  try {
    const isSolved = source.cells.map((cell) =>
      listCodeBlocks({ ...source, cells: [cell] }).includes('SOLUTION'),
    );
    if (!isSolved.includes(true)) return null;
    const cells = toFileCells(createSolvedCopy(source));
    return { cells, isSolved, course: addCases(course, drawCases(listOwnChecks(source), course)) };
  } catch (error) {
    if (!(error instanceof ArgumentError)) throw error;
    warn(`The checks of ${handout.name} could not be tested on its solutions. ${error.message}`);
    return null;
  }
}
