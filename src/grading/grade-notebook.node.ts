import type { FileCell } from '../jupyter/parse-ipynb.js';
import { type Grade, type GradingOptions, isAssignment } from './grade-cell.node.js';
import type { Grader } from './grader-pool.node.js';

/** A grade, and the cell that it is for. */
export interface CellGrade extends Grade {
  /** The cell's index among the code cells. */
  readonly cell: number;
}

/** Grades every assignment in a notebook, in cell order. */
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
    grades.push(...found.map((grade) => ({ ...flagDisagreement(grade, printed), cell })));
  }
  return grades;
}

/** Marks an answer for manual grading if the saved notebook shows it as right and the grader disagrees. */
function flagDisagreement(grade: Grade, printed: string): Grade {
  if (grade.verdict === 'right' || !printed.includes(`✓ right (assignment ${grade.assignment},`))
    return grade;
  const message = `The saved notebook shows this answer as right, but the grader disagrees: ${grade.message}`;
  const { html: _, ...rest } = grade;
  return { ...rest, verdict: 'by hand', points: 0, message };
}

/** Picks the grade that counts when an assignment occurs more than once, for example in a copied cell. */
export const pickBestGrade = <One extends Scored>(grades: readonly One[]): One =>
  grades.reduce((best, one) => (isBetter(one, best) ? one : best));

type Scored = { readonly verdict: string; readonly points: number };

const isBetter = (one: Scored, other: Scored): boolean =>
  one.points > other.points || (one.points === other.points && other.verdict === 'not started');
