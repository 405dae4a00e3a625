import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { isBuiltIn } from '../../assignments/catalog.js';
import { hasRemovedCheck } from '../../assignments/retired/retired-assignments.js';
import { getSource, type Notebook } from '../../jupyter/notebook.js';
import { parseNotebookCells } from '../../jupyter/parse-ipynb.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { isSameFile } from '../../util/files/same-file.node.js';
import { findChecked, findWritten } from '../cells/apply-points.js';
import { type CourseChecks, listAssignments } from '../cells/find-assignments.js';
import { listNotebookAssignments } from '../cells/notebook-files.node.js';
import { listBlocks, listCodeBlocks, NOT_RELEASED } from '../cells/remove-secrets.js';
import { gradeNotebook, pickBestGrades } from '../grader/grade-notebook.node.js';
import { BY_HAND_NOTICE } from '../runner/grade.js';
import type { Grader } from '../runner/grader-pool.node.js';
import { refuseQuestions } from './check-questions.js';
import type { Release } from './create-release.node.js';
import { findAnswers, nameCell } from './find-answers.node.js';
import { findExposedSolution, USE_HIDDEN } from './find-exposed-solutions.node.js';

/** @throws ArgumentError if a release would give an answer away, or would not be graded as its notebook says */
export async function verifyRelease(file: string, release: Release, grader: Grader): Promise<void> {
  refuseCopy(file, release);
  refuseQuestions(file, release.faultyQuestions);
  refuseHiddenTests(file, release.source);
  const answers = await findAnswers(release.notebook, release.course, grader);
  if (answers.length > 0)
    throw new ArgumentError(
      [
        `${file} would give answers away:`,
        ...answers.map((answer) => `  ${answer}`),
        `${NOT_RELEASED} Restore what the cell had, such as todo(), or put your answer between BEGIN SOLUTION and END SOLUTION. If the file is your solved copy, move it to another folder.`,
      ].join('\n'),
    );
  if (release.visible.program !== '' || listCodeBlocks(release.source).includes('SOLUTION'))
    await verifySolutions(file, release, grader);
  const exposed = findExposedSolution(release);
  if (exposed !== undefined)
    throw new ArgumentError(
      `${file}: the visible checks would hand out \`${exposed.variable}\`, which is a right answer to check.${exposed.check}. ${NOT_RELEASED} ${USE_HIDDEN}`,
    );
}

/** Refuses a notebook in source/NAME that repeats an assignment of NAME.ipynb. The class would be graded on both. */
function refuseCopy(file: string, { notebook, course }: Release): void {
  const folder = dirname(resolve(file));
  const original = join(dirname(file), `${basename(folder)}.ipynb`);
  if (basename(dirname(folder)) !== 'source' || !existsSync(original) || isSameFile(file, original)) return;
  const taken = listNotebookAssignments(parseNotebookCells(readFileSync(original)), course);
  const repeated = [...findChecked(notebook, course), ...findWritten(notebook, course)].find(({ id }) =>
    taken.some((one) => one.id === id),
  );
  if (repeated !== undefined)
    throw new ArgumentError(
      `${file} repeats assignment ${repeated.assignment} of ${basename(original)}, and students would get both. ${NOT_RELEASED} Move your copy out of the folder source.`,
    );
}

function refuseHiddenTests(file: string, source: Notebook): void {
  const block = listBlocks(source, file).find(({ kind }) => kind === 'HIDDEN TESTS');
  if (block !== undefined)
    throw new ArgumentError(
      `${file}, ${nameCell(source, block.cell)}: the grader does not run a HIDDEN TESTS block, so an answer that fails it would earn its points. ${NOT_RELEASED} Delete the block, and write its tests as \`hidden\` checks of an assignment in the course's folder assignments.`,
    );
}

/**
 * Grades a release's solutions and stubs as submissions, both with all checks and with those that students get.
 *
 * @throws ArgumentError unless every solution earns full points and every stub none
 */
async function verifySolutions(file: string, release: Release, grader: Grader): Promise<void> {
  const { notebook, solved, course, visible } = release;
  const fail = (number: string, problem: string): never => {
    throw new ArgumentError(`${file}, assignment ${number}: ${problem} ${NOT_RELEASED}`);
  };
  const own = listAssignments(course).filter(({ name }) => name !== undefined && !isBuiltIn(name));
  const grade = async ({ cells }: Notebook, checks: CourseChecks) => {
    const given = cells.map((cell) => ({
      isCode: cell.cell_type === 'code',
      source: getSource(cell),
      printed: '',
    }));
    const options = { student: 'teacher', ownCases: false, pictures: false, course: checks };
    const grades = pickBestGrades(await gradeNotebook(given, grader, options));
    return findChecked(notebook, checks).map(({ id, assignment }) => ({
      ...(grades.find((one) => one.id === id) ?? fail(assignment, 'its check is never called.')),
      assignment,
    }));
  };
  for (const checks of visible.program === '' ? [course] : [course, visible]) {
    const under = checks === course ? '' : ' under the visible checks alone';
    for (const { id, assignment, verdict, points, of, message } of await grade(solved, checks)) {
      // A built-in assignment may be released without a solution.
      if (verdict === 'right' || (verdict === 'not started' && !own.some((one) => one.id === id))) continue;
      if (hasRemovedCheck(id)) continue;
      // A check that calls a solution between markers fails once that is removed.
      const remedy = checks === course ? '' : ` ${USE_HIDDEN}`;
      if (verdict === 'by hand')
        fail(
          assignment,
          `the grader cannot confirm the solution${under}. It would tell a student: "${message.replace(` ${BY_HAND_NOTICE}`, '')}" ${MAKE_IT_GRADABLE}${remedy}`,
        );
      const advice =
        verdict === 'not started' ? 'Write one between BEGIN SOLUTION and END SOLUTION.' : message;
      fail(
        assignment,
        `the solution earns ${points} of ${of} points${under} (${verdict}). ${advice}${remedy}`,
      );
    }
    for (const { assignment, points, of } of await grade(notebook, checks)) {
      if (points > 0)
        fail(
          assignment,
          `the stub earns ${points} of ${of} points${under}. Put the solution between BEGIN SOLUTION and END SOLUTION, or add a check that the stub fails.`,
        );
    }
  }
}

const MAKE_IT_GRADABLE =
  'Every answer like it would await your mark. Change the solution or, if a limit was exceeded, check a smaller case, such as fewer nodes or traitors.';
