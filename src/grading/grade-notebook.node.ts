import type { FileCell } from '../jupyter/parse-ipynb.js';
import { type Grade, type GradingOptions, isAssignment } from './grade-cell.node.js';
import type { Grader } from './grader-pool.node.js';

/** A grade, and the cell that it is for. */
export interface CellGrade extends Grade {
  /** Its place among the code cells. */
  readonly cell: number;
}

/** Grades all that the cells of a notebook hand in, from its first cell to its last. */
export async function gradeNotebook(
  cells: readonly FileCell[],
  grader: Grader,
  options: Required<GradingOptions>,
): Promise<CellGrade[]> {
  const code = cells.filter(({ isCode }) => isCode);
  const sources = code.map(({ source }) => source);
  const grades: CellGrade[] = [];
  for (const [cell, { source, printed }] of code.entries()) {
    if (!isAssignment(source)) continue;
    const found = await grader.grade({ above: sources.slice(0, cell), cell: source, ...options });
    grades.push(...found.map((grade) => ({ ...disputed(grade, printed), cell })));
  }
  return grades;
}

/** What was right in the student's notebook, and is not here: somebody should look at who is wrong. */
function disputed(grade: Grade, printed: string): Grade {
  if (grade.verdict === 'right' || !printed.includes(`✓ right (assignment ${grade.assignment},`))
    return grade;
  const message = `The notebook says that this is right, and the grader does not: ${grade.message}`;
  const { html: _, ...rest } = grade;
  return { ...rest, verdict: 'by hand', points: 0, message };
}

/**
 * Of several grades for the same assignment the one that counts: who has copied a cell, and gone on in one of them, gets what the
 * better one is worth.
 */
export const pickBestGrade = <One extends Counted>(grades: readonly One[]): One =>
  grades.reduce((best, one) => (isBetter(one, best) ? one : best));

type Counted = { readonly verdict: string; readonly points: number };

const isBetter = (one: Counted, other: Counted): boolean =>
  one.points > other.points || (one.points === other.points && other.verdict === 'not started');
