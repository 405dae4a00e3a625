import { isFigureId } from '../../assignments/authoring/notebook-text.js';
import { isUneditedNote } from '../../jupyter/cell-fingerprint.js';
import { type FileCell, PLOTLY, toRecord } from '../../jupyter/parse-ipynb.js';
import { readSavedScores } from '../../notebook/saved-scores.js';
import { loadOptional } from '../../util/package/optional-dependency.node.js';
import {
  type CourseChecks,
  findAssignment,
  findAssignments,
  listAssignments,
  readNumbers,
} from '../cells/find-assignments.js';
import {
  compareWithHandouts,
  fingerprintCell,
  isWorkbookText,
  type Stub,
} from '../cells/handout-cells.node.js';
import { writeRepairCell } from '../individual/homework-notebook.js';
import { type CellGrade, flagAnswer, type GradingOptions, MAGICS, SYNTAX_ERROR } from '../runner/grade.js';
import type { Grader } from '../runner/grader-pool.node.js';

export { type CellGrade, pickBestGrade, pickBestGrades } from '../runner/grade.js';

export interface NotebookOptions extends GradingOptions {
  /** The course's notebooks, from `recordHandout`. Those of the workbook are always known. */
  readonly handouts?: readonly string[] | undefined;
  /** The course's own assignments and points. */
  readonly course?: CourseChecks | undefined;
}

/** The cell that `course release` adds. It contains the text of checks, and does nothing in the sandbox. */
export const LOADS_CHECKS = /^quorumlab\.loadChecks\(/m;

/** Matches a call such as `check.chain(stops, 'Ada')`, and captures what precedes the name. */
const SIGNED_CALL = /(\bcheck\.\w+\(\w+),\s*(['"`]).*\2\s*\)/;

/** Grades every attempt at an assignment in a notebook, in the order of the cells. */
export async function gradeNotebook(
  cells: readonly FileCell[],
  grader: Grader,
  { handouts = [], ...options }: NotebookOptions,
): Promise<CellGrade[]> {
  const { isHandout, stubs } = compareWithHandouts(cells, handouts);
  const repairStubs = Object.entries(options.course?.problems ?? {}).flatMap(([name, problem]) =>
    problem ? fingerprintCell(writeRepairCell(name, problem)) : [],
  );
  const jobCells = cells.map(({ id, isCode, source, outputs = [] }, i) => ({
    source: isCode ? source : '',
    isHandout: isHandout[i] === true || LOADS_CHECKS.test(source),
    isOnlySigned: SIGNED_CALL.test(source) && isWorkbookText(source.replace(SIGNED_CALL, '$1)')),
    isFigure: isFigureId(id) || outputs.some(({ data }) => PLOTLY in toRecord(data)),
    isRefused: !isHandout[i] && outputs.some(({ ename }) => ename === 'TypeScriptError'),
    isUntouchedRepair: repairStubs.includes(fingerprintCell(source)),
  }));
  const found = await grader.grade({ cells: jobCells, ...options });
  const located = await Promise.all(
    found.map((grade) => locateSyntaxError(grade, cells[grade.cell]?.source ?? '')),
  );
  const grades = located.map((grade) => flagDisagreement(grade, cells[grade.cell]));
  const edited = [...cells.entries()].filter(([i, cell]) => !jobCells[i]?.isHandout && !isUneditedNote(cell));
  const stated = selectStated(stubs, cells, options.course);
  const unchecked = edited.flatMap(([i, cell]) => flagUnchecked(cell, i, stated, grades, options.course));
  return [...grades, ...unchecked].sort((a, b) => a.cell - b.cell);
}

/**
 * The record of a notebook has the stubs of all its editions. In an edition that no longer states an assignment, the name
 * of its answer is free for other uses, so only the id of its cell still identifies it, unless that cell now has another check.
 */
function selectStated(stubs: readonly Stub[], cells: readonly FileCell[], course?: CourseChecks): Stub[] {
  const stated = readNumbers(cells, course).statements.map(({ id }) => id);
  const isStated = ({ name }: Stub): boolean =>
    stated.length === 0 || stated.includes(findAssignment(name, undefined, course)?.id ?? '');
  const hasCheck = ({ id }: Stub): boolean =>
    cells.some((cell) => cell.id === id && findAssignments(cell.source, course).length > 0);
  return stubs.map((stub) =>
    isStated(stub) ? stub : { ...stub, variable: '', id: hasCheck(stub) ? '' : stub.id },
  );
}

/**
 * Gives a syntax error its line. The grader's own parser backtracks, and so blames the start of the enclosing arrow function.
 * Without the optional esbuild, the message names no line.
 */
async function locateSyntaxError(grade: CellGrade, source: string): Promise<CellGrade> {
  if (grade.verdict !== 'wrong shape' || !grade.message.startsWith(SYNTAX_ERROR)) return grade;
  const esbuild = await loadOptional<typeof import('esbuild')>('esbuild');
  const error = await esbuild?.transform(source.replace(MAGICS, ''), { loader: 'ts' }).then(
    () => undefined,
    ({ errors }: import('esbuild').TransformFailure) => errors?.[0],
  );
  const message = error?.location
    ? `${SYNTAX_ERROR}: ${error.text} in line ${error.location.line}.`
    : `${SYNTAX_ERROR}.`;
  return { ...grade, message };
}

/** Flags an answer if the saved notebook shows it as right and the grader disagrees. */
function flagDisagreement(grade: CellGrade, saved: FileCell | undefined): CellGrade {
  const { id, verdict, points, message, hidden, cell } = grade;
  if (verdict === 'right' || verdict === 'by hand' || hidden) return grade;
  if (!saved || !readSavedScores(saved).some((one) => one.id === id && one.isRight)) return grade;
  const reason = `The saved notebook shows this answer as right, but the grader disagrees: ${message}`;
  return { ...flagAnswer(grade, reason), points, cell };
}

/** Flags the answers in an edited cell that no check has seen, because the call is gone or the cell is not code. */
function flagUnchecked(
  saved: FileCell,
  cell: number,
  stubs: readonly Stub[],
  grades: readonly CellGrade[],
  course: CourseChecks | undefined,
): CellGrade[] {
  const { isCode, source, id } = saved;
  const declares = (name: string) => new RegExp(`\\b(const|let|var|function)\\s+${name}\\b`).test(source);
  // Most answers have the name of their check, which helps if the handout is unknown. In a lab, a name such as
  // `isQuorum` is merely a helper.
  const isLab = grades.some(({ assignment }) => /^L\d+\./.test(assignment));
  const candidates =
    stubs.length > 0 || isLab
      ? stubs
      : listAssignments(course).flatMap(({ name }) => (name ? { name, variable: name, id: '' } : []));
  const isGraded = ({ name }: Stub): boolean =>
    grades.some((grade) => grade.id === findAssignment(name, undefined, course)?.id);
  const answers = candidates.filter((stub) => {
    const isSameCell = stub.id !== '' && stub.id === id;
    // A stub without a variable may be one of several, and the check of an unfinished answer has not been removed.
    return stub.variable === '' ? isSameCell && !isGraded(stub) : isSameCell || declares(stub.variable);
  });
  const scores = readSavedScores(saved);
  const shown = listAssignments(course).filter((entry) => scores.some((score) => score.id === entry.id));
  const assignments = [
    ...(isCode ? shown : findAssignments(source, course)),
    ...answers.flatMap(({ name }) => findAssignment(name, undefined, course) ?? []),
  ];
  const reason = isCode
    ? 'This cell has an answer, but its check was removed.'
    : 'This answer is not in a code cell.';
  return [...new Map(assignments.map((one) => [one.id, one])).values()].flatMap((one) => {
    const attempts = grades.filter((grade) => grade.id === one.id);
    const isChecked = ({ verdict, cell: at }: CellGrade): boolean =>
      verdict === 'right' || at === cell || (isCode && at > cell && verdict !== 'not started');
    return one.of === 0 || source.trim() === '' || attempts.some(isChecked)
      ? []
      : { ...flagAnswer(one, reason), cell };
  });
}
