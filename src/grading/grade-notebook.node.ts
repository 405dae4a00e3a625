import type { FileCell } from '../jupyter/parse-ipynb.js';
import { groupBy } from '../util/group-by.js';
import { findAssignments } from './find-assignments.js';
import type { Grade, GradingOptions } from './grade-cell.node.js';
import type { Grader } from './grader-pool.node.js';

/** A grade, and the cell that it is for. */
export interface CellGrade extends Grade {
  /** The cell's index among the code cells. */
  readonly cell: number;
}

/** Grades every assignment in a notebook's code cells, in order. */
export async function gradeNotebook(
  code: readonly Omit<FileCell, 'isCode'>[],
  grader: Grader,
  options: Required<GradingOptions>,
): Promise<CellGrade[]> {
  const sources = code.map(({ source }) => source);
  const grades: CellGrade[] = [];
  for (const [cell, { source, printed }] of code.entries()) {
    if (findAssignments(source).length === 0) continue;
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

/** Picks the best grade of each assignment. */
export const pickBestGrades = (grades: readonly CellGrade[]): CellGrade[] =>
  [...groupBy(grades, ({ assignment }) => assignment).values()].map(pickBestGrade);

type Scored = { readonly verdict: string; readonly points: number };

const isBetter = (one: Scored, other: Scored): boolean =>
  one.points > other.points || (one.points === other.points && other.verdict === 'not started');
