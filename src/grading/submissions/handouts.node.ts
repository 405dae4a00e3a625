import { join } from 'node:path';
import type { Numbering } from '../../assignments/editions/released-editions.js';
import { type FileCell, toFileCells } from '../../jupyter/parse-ipynb.js';
import type { Assignment, CourseChecks } from '../cells/find-assignments.js';
import { WORKBOOK } from '../cells/handout-cells.node.js';
import { listNotebookAssignments, readNotebookFiles } from '../cells/notebook-files.node.js';
import { createHomeworkNotebook } from '../individual/homework-notebook.js';
import type { IssuedCopy } from '../individual/issue-store.node.js';
import { readRelease } from '../release/create-release.node.js';

/** A notebook as it was handed out. */
export interface Handout {
  /** The file's name without `.ipynb`. */
  readonly name: string;
  readonly assignments: readonly Assignment[];
  /** The ids of those assignments that count if they are handed in, but are never missing. */
  readonly optional?: readonly string[];
  /** For a notebook of the workbook, the editions that the class handed in, oldest first. */
  readonly numberings?: readonly Numbering[];
  /** The teacher's cells. */
  readonly cells: readonly FileCell[];
  /** The cells that students got, without solutions. */
  readonly released: readonly FileCell[];
}

/** Reads the notebooks with assignments in a course's `source` folder, and adds its generated homework. */
export async function readCourseHandouts(folder: string, course: CourseChecks): Promise<Handout[]> {
  const handouts: Handout[] = [];
  for (const { path, ...handout } of readNotebookFiles(join(folder, 'source'), course)) {
    const hasSolutions = handout.cells.some(({ source }) => /BEGIN SOLUTION|<!--/.test(source));
    // A notebook that cannot be released any more must not stop grading: its cells only help to show a student's own.
    const release = hasSolutions ? await readRelease(path).catch(() => null) : null;
    handouts.push({ ...handout, released: release ? toFileCells(release.notebook) : handout.cells });
  }
  return [
    ...handouts,
    ...Object.keys(course.problems ?? {}).map((name) => createHomeworkHandout(name, course)),
  ];
}

/** Without `copy`, the handout has only what all copies have in common. */
export function createHomeworkHandout(name: string, course: CourseChecks, copy?: IssuedCopy): Handout {
  const cells = toFileCells(createHomeworkNotebook(name, course, copy));
  return { name, assignments: listNotebookAssignments(cells, course), cells, released: cells };
}

export const readWorkbookHandouts = (course: CourseChecks): Handout[] =>
  readNotebookFiles(WORKBOOK, course).map(({ path: _, ...one }) => ({ ...one, released: one.cells }));
