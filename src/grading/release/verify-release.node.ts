import { isBuiltIn } from '../../assignments/catalog.js';
import { getSource, type Notebook } from '../../jupyter/notebook.js';
import { splitStatements } from '../../syntax/typescript-statements.js';
import { ArgumentError } from '../../util/errors.js';
import { type CourseChecks, findAssignments, listAssignments } from '../find-assignments.js';
import { BY_HAND_NOTICE } from '../grade.js';
import { gradeNotebook, pickBestGrades } from '../grade-notebook.node.js';
import type { Grader } from '../grader-pool.node.js';
import { findChecked, findWritten } from './apply-points.js';
import type { Release } from './create-release.node.js';
import { listCodeBlocks } from './remove-secrets.js';

/**
 * Grades a release's solutions and stubs as submissions, both with all checks and with those that students get. A
 * notebook with only built-in assignments and no solutions is not graded.
 *
 * @returns warnings for the teacher
 * @throws ArgumentError unless every solution earns full points and every stub none
 */
export async function verifyRelease(file: string, release: Release, grader: Grader): Promise<string[]> {
  const { notebook, source, solved, course, visible } = release;
  const fail = (number: string, problem: string): never => {
    throw new ArgumentError(`${file}, assignment ${number}: ${problem} Nothing was released.`);
  };
  for (const { assignment, text } of findWritten(notebook, course))
    if (text !== '')
      fail(assignment, `its answer cell is not empty. ${MARK_IT} Put the question in the cell above.`);

  const blocks = listCodeBlocks(source);
  const warnings = blocks.includes('HIDDEN TESTS')
    ? [
        `${file}: HIDDEN TESTS blocks were removed, and are not graded. To grade them, write them as \`hidden\` checks.`,
      ]
    : [];
  if (visible.program === '' && !blocks.includes('SOLUTION'))
    return [...warnings, ...warnOfAnswers(file, notebook, course)];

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
      if (verdict === 'by hand')
        fail(
          assignment,
          `the grader cannot confirm the solution${under}. It would tell a student: "${message.replace(` ${BY_HAND_NOTICE}`, '')}" ${MAKE_IT_GRADABLE}`,
        );
      const advice =
        verdict === 'not started' ? 'Write one between BEGIN SOLUTION and END SOLUTION.' : message;
      fail(assignment, `the solution earns ${points} of ${of} points${under} (${verdict}). ${advice}`);
    }
    for (const { assignment, points, of } of await grade(notebook, checks)) {
      if (points > 0)
        fail(
          assignment,
          `the stub earns ${points} of ${of} points${under}. ${MARK_IT} Or add a check that the stub fails.`,
        );
    }
  }
  return warnings;
}

const MAKE_IT_GRADABLE =
  'Every answer like it would await your mark. Change the solution or, if a limit was exceeded, check a smaller case, such as fewer nodes or traitors.';

const MARK_IT = 'Put the solution between BEGIN SOLUTION and END SOLUTION.';

/** Matches a check whose first argument is a variable, and captures that. */
const CHECKED_VARIABLE = /\bcheck\s*\.\s*\w+\s*\(\s*([\w$]+)\s*[,)]/g;

/** Whether a cell has a todo(), or checks only variables from cells that have one. The stages of a lab share a stub. */
function hasStub(code: string, earlier: readonly string[]): boolean {
  const hasTodo = (source = ''): boolean => /\btodo\(/.test(source);
  if (hasTodo(code)) return true;
  const declaring = Array.from(code.matchAll(CHECKED_VARIABLE), ([, name = '']) =>
    [...earlier, code].findLast((source) =>
      splitStatements(source).some(({ declares }) => declares.includes(name)),
    ),
  );
  return declaring.length > 0 && declaring.every(hasTodo);
}

/** Warns of built-in assignments whose stub has been filled in. */
function warnOfAnswers(file: string, notebook: Notebook, course: CourseChecks): string[] {
  const numbered = findChecked(notebook, course);
  const sources = notebook.cells.flatMap((cell) => (cell.cell_type === 'code' ? [getSource(cell)] : []));
  const filled = sources
    .flatMap((code, i) => (hasStub(code, sources.slice(0, i)) ? [] : findAssignments(code, course)))
    .map((one) => (numbered.find(({ id }) => id === one.id) ?? one).assignment);
  return filled.length === 0
    ? []
    : [`${file}: there is no todo() in ${filled.join(', ')}, so students may see an answer. ${MARK_IT}`];
}
