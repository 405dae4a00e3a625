/** Finds the answers that a teacher has left in a notebook that students are about to get. */
import { isFigureId, parseWrittenAnswer } from '../../assignments/authoring/notebook-text.js';
import { isInWorkbook } from '../../assignments/editions/editions.js';
import { type Cell, getSource, type Notebook } from '../../jupyter/notebook.js';
import { splitStatements } from '../../syntax/typescript-statements.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { toTextCells } from '../cells/apply-points.js';
import { type CourseChecks, isWarmUp, listAssignments, readNumbers } from '../cells/find-assignments.js';
import { findAnsweredGuesses } from '../cells/reset-guesses.js';
import { BY_HAND_NOTICE, pickBestGrade } from '../runner/grade.js';
import type { Grader } from '../runner/grader-pool.node.js';

interface FoundAnswer {
  /** The index of its cell. */
  readonly cell: number;
  readonly problem: string;
}

/**
 * Describes the written answers, the answered guesses, the code for a student's figure, and the built-in assignments that the grader
 * does not find 'not started'. The stub of a course's own assignment may be a draft, so it is judged with its solution instead.
 */
export async function findAnswers(
  notebook: Notebook,
  course: CourseChecks,
  grader: Grader,
): Promise<string[]> {
  const found = [
    ...findWrittenWork(notebook),
    ...findAnsweredGuesses(notebook).map(({ cell, name }) => ({
      cell,
      problem: `the guess ${name} is answered. Set it to null.`,
    })),
    ...(await findCheckedAnswers(notebook, course, grader)),
  ];
  return found
    .sort((a, b) => a.cell - b.cell)
    .map(({ cell, problem }) => `${nameCell(notebook, cell)}: ${problem}`);
}

function findWrittenWork({ cells }: Notebook): FoundAnswer[] {
  return cells.flatMap((one, cell) => {
    const source = getSource(one);
    if (one.cell_type !== 'code') {
      const { number, id, text = '' } = parseWrittenAnswer({ ...one, source }) ?? {};
      const problem = `the answer cell of assignment ${number ?? id} is not empty. A question belongs in the cell above.`;
      return text === '' ? [] : { cell, problem };
    }
    if (!isFigureId(one.id)) return [];
    const code = splitStatements(source).filter(({ importsFrom }) => importsFrom === undefined);
    const problem = "the cell for the student's figure has code. Code to start from belongs in a cell above.";
    return code.length === 0 || code.some(({ uses }) => uses.includes('todo')) ? [] : { cell, problem };
  });
}

async function findCheckedAnswers(
  notebook: Notebook,
  course: CourseChecks,
  grader: Grader,
): Promise<FoundAnswer[]> {
  const cells = toTextCells(notebook);
  // The grader runs a lab's warm-ups only if they have points.
  const points = Object.fromEntries(listAssignments().flatMap((one) => (isWarmUp(one) ? [[one.id, 1]] : [])));
  const grades = await grader.grade({
    cells: cells.map(({ isCode, source }) => ({ source: isCode ? source : '', isHandout: true })),
    course: { ...course, points },
  });
  const started = grades.filter(
    (one) => isInWorkbook(one.id) && (one.verdict !== 'not started' || one.points > 0),
  );
  const { getNumber } = readNumbers(cells, course);
  return Array.from(groupBy(started, ({ id }) => id).values(), (attempts) => {
    const { id, verdict, message, cell } = pickBestGrade(attempts);
    const finding =
      verdict === 'right'
        ? 'is solved.'
        : `is not blank. A student who leaves it alone is told: "${message.replace(` ${BY_HAND_NOTICE}`, '')}"`;
    return { cell, problem: `assignment ${getNumber(id)} ${finding}` };
  });
}

/** Names a cell by its first words. Its position would differ between the teacher's notebook and the student's. */
export function nameCell({ cells }: Notebook, index: number): string {
  const lines = getSource(cells[index] as Cell).split(/\r?\n/);
  const start = lines.find((line) => line.trim() !== '' && !line.startsWith('import ')) ?? '';
  return `the cell with "${start.trim().slice(0, 60)}"`;
}
