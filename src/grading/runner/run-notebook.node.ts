/** Grades a notebook by running its cells in order in a sandbox. docs/grading-reference.md describes the rules. */
import { CHECK_REMOVED } from '../../assignments/retired/removed-checks.js';
import { hasRemovedCheck } from '../../assignments/retired/retired-assignments.js';
import { NOT_STARTED } from '../../assignments/shared/feedback.js';
import { MAX_STEPS } from '../../sandbox/limits.js';
import { findAssignments, isWarmUp } from '../cells/find-assignments.js';
import { compileCell } from './compile-cell.node.js';
import { DependencyGraph } from './dependency-graph.js';
import {
  type CellGrade,
  flagAnswer,
  type GradingJob,
  type JobCell,
  pickBestGrade,
  toSuggestion,
} from './grade.js';
import { type Plan, Session, type SessionGrade } from './session.node.js';

export interface RunOptions {
  /** Called before each cell runs. */
  readonly onCell?: (cell: number) => Promise<void>;
  /** The budget of a check, and of a cell that an answer needs. */
  readonly maxSteps?: number;
}

export async function runNotebook(
  job: GradingJob,
  { onCell, maxSteps = MAX_STEPS }: RunOptions = {},
): Promise<CellGrade[]> {
  const graph = new DependencyGraph(job.cells.map(({ source }) => compileCell(source).statements));
  const mentioned = job.cells.map(({ source }) => findAssignments(source, job.course));
  const checking = mentioned.flatMap((assignments, cell) => {
    const isChecking = assignments.length === 0 ? graph.mayCallCheck(cell) : !assignments.every(isWarmUp);
    return isChecking ? cell : [];
  });
  const last = checking.at(-1);
  if (last === undefined) return [];
  const mayEarnPoints = (cell: number): boolean =>
    mentioned[cell]?.length === 0 || mentioned[cell]?.some(({ of }) => of > 0) === true;
  const running = selectCells(job, graph, checking, checking.findLast(mayEarnPoints) ?? -1);
  const plan: Plan = {
    job,
    graph,
    maxSteps,
    needed: new Set(checking),
    stops: new Map(),
    undrawn: new Set(job.undrawn),
    grades: [],
    failed: new Map(),
    isLenient: false,
  };
  await runPlan(plan, running, last, onCell);
  await addSuggestions(plan, running, onCell);

  const all = plan.grades.flatMap((grades, cell) => grades.map((grade) => ({ ...grade, cell })));
  const isIndirect = ({ id, cell }: CellGrade): boolean => !mentioned[cell]?.some((one) => one.id === id);
  // A call in a function that a later cell runs has not been left out.
  const called = new Set(all.filter(isIndirect).map(({ id }) => id));
  return all
    .flatMap(({ isUncalled, isBlocked: _, ...grade }) => (isUncalled && called.has(grade.id) ? [] : grade))
    .map((grade) => (hasRemovedCheck(grade.id) ? gradeWithoutCheck(grade, job, graph) : grade));
}

/**
 * Gives 0 to the stub of an assignment whose check was removed, and leaves any attempt to the teacher, even one that throws.
 * Calling the answer would not tell them apart, because a half-finished one reaches `todo()` too.
 */
function gradeWithoutCheck(grade: CellGrade, job: GradingJob, graph: DependencyGraph): CellGrade {
  const { id, assignment, of, cell } = grade;
  const used = [...graph.findDependencies(graph.cells[cell] ?? [], cell)].filter(
    ({ kind }) => kind !== 'import',
  );
  const isUnedited = (at: number): boolean => {
    const { isHandout, isOnlySigned } = job.cells[at] as JobCell;
    return Boolean(isHandout || isOnlySigned);
  };
  // The record of a course's notebook also has the cells with the teacher's solutions, so a stub must have its `todo()` too.
  const stubs = used.filter(({ uses }) => uses.has('todo'));
  // If the stub is in a cell above, the answer may be in any cell that the check uses.
  const answerCells = stubs.some((one) => one.cell === cell)
    ? [cell]
    : [cell, ...used.map((one) => one.cell)];
  return stubs.length > 0 && answerCells.every(isUnedited)
    ? { id, assignment, verdict: 'not started', points: 0, of, message: NOT_STARTED, cell }
    : { ...flagAnswer(grade, CHECK_REMOVED), cell };
}

/**
 * Runs the `running` cells up to `last`. A session ends early if its sandbox breaks, or if a cell that was cut short turns
 * out to be needed. It then changes the plan, and the next one starts over, without repeating the checks that are done.
 */
async function runPlan(
  plan: Plan,
  running: ReadonlySet<number>,
  last: number,
  onCell: RunOptions['onCell'],
): Promise<void> {
  for (let isDone = false; !isDone; ) {
    const session = await Session.start(plan);
    isDone = true;
    for (let cell = 0; cell <= last && isDone; cell++) {
      if (!running.has(cell)) session.skipCell(cell);
      else {
        await onCell?.(cell);
        isDone = await session.runCell(cell);
      }
    }
  }
}

const needsSuggestion = ({ isBlocked, suggestion }: SessionGrade): boolean =>
  isBlocked === true && suggestion === undefined;

/** Runs the notebook again without the statements that have failed, and notes what the checks find for the flagged answers. */
async function addSuggestions(
  plan: Plan,
  running: ReadonlySet<number>,
  onCell: RunOptions['onCell'],
): Promise<void> {
  const blocked = plan.grades.flatMap((grades, cell) => (grades.some(needsSuggestion) ? [cell] : []));
  const last = blocked.at(-1);
  if (last === undefined) return;
  const lenient: Plan = {
    ...plan,
    job: { ...plan.job, pictures: false },
    stops: new Map(),
    grades: [],
    isLenient: true,
  };
  for (const cell of running) {
    const grades = plan.grades[cell];
    if (grades !== undefined && !blocked.includes(cell)) lenient.grades[cell] = grades;
  }
  await runPlan(lenient, running, last, onCell);
  for (const cell of blocked) {
    plan.grades[cell] = (plan.grades[cell] ?? []).map((grade) => {
      const found = (lenient.grades[cell] ?? []).filter(({ id }) => id === grade.id);
      return needsSuggestion(grade) && found.length > 0
        ? { ...grade, ...toSuggestion(pickBestGrade(found)) }
        : grade;
    });
  }
}

/**
 * Selects the checking cells, the student's other cells up to `lastScored` apart from figures, and whatever these depend on.
 * A figure's simulation is slow in the sandbox, and the marker sees its saved output.
 */
function selectCells(
  job: GradingJob,
  graph: DependencyGraph,
  checking: readonly number[],
  lastScored: number,
): Set<number> {
  const last = checking.at(-1) as number;
  const edited = job.cells.flatMap(({ source, isHandout, isFigure }, cell) =>
    cell <= lastScored && source !== '' && !isHandout && !isFigure ? cell : [],
  );
  const running = new Set([...checking, ...edited]);
  for (let size = 0; size < running.size; ) {
    size = running.size;
    const statements = [...running].flatMap((cell) => graph.cells[cell] ?? []);
    for (const { kind, cell } of graph.findDependencies(statements, last))
      if (kind !== 'import') running.add(cell);
  }
  return running;
}
