import {
  gradeNotebook,
  type NotebookOptions,
  pickBestGrades,
} from '../../src/grading/grader/grade-notebook.node.js';
import type { CellGrade } from '../../src/grading/runner/grade.js';
import type { Grader } from '../../src/grading/runner/grader-pool.node.js';
import { runNotebook } from '../../src/grading/runner/run-notebook.node.js';
import type { FileCell } from '../../src/jupyter/parse-ipynb.js';

export type TestCell = string | (Partial<FileCell> & { readonly source: string });

export const toCells = (cells: readonly TestCell[]): FileCell[] =>
  cells.map((cell) => ({
    isCode: true,
    printed: '',
    ...(typeof cell === 'string' ? { source: cell } : cell),
  }));

/** Grades in this process, with a small budget so that an infinite loop ends quickly. */
export const quickGrader: Grader = { grade: (job) => runNotebook(job, { maxSteps: 400 }) };

/** Returns the grade that counts for each assignment. */
export const gradeSources = async (
  cells: readonly TestCell[],
  options: NotebookOptions = {},
  grader = quickGrader,
): Promise<CellGrade[]> => pickBestGrades(await gradeNotebook(toCells(cells), grader, options));
