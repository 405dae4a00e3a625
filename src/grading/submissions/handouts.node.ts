import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Numbering } from '../../assignments/editions/released-editions.js';
import { type FileCell, parseNotebookCells, toFileCells } from '../../jupyter/parse-ipynb.js';
import { ArgumentError } from '../../util/errors.js';
import { type Assignment, type CourseChecks, findAssignments, readNumbers } from '../find-assignments.js';
import { createHomeworkNotebook } from '../individual/homework-notebook.js';
import type { IssuedCopy } from '../individual/issue-store.node.js';
import { readRelease } from '../release/create-release.node.js';
import { findWrittenAnswers } from '../written-answers.js';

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

/** The workbook's notebooks. They exist only in a clone. */
export const WORKBOOK = fileURLToPath(new URL('../../../notebooks', import.meta.url));

/** Reads the notebooks with assignments in a course's `source` folder, and adds its generated homework. */
export async function readCourseHandouts(folder: string, course: CourseChecks): Promise<Handout[]> {
  const handouts: Handout[] = [];
  for (const { path, ...handout } of readHandouts(join(folder, 'source'), course)) {
    const hasSolutions = handout.cells.some(({ source }) => /BEGIN SOLUTION|<!--/.test(source));
    // A notebook that cannot be released any more must not stop grading: its cells only help to show a student's own.
    const release = hasSolutions ? await readRelease(path).catch(() => null) : null;
    handouts.push(release ? { ...handout, released: toFileCells(release.notebook) } : handout);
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

export const readWorkbookHandouts = (course: CourseChecks): Handout[] => readHandouts(WORKBOOK, course);

function readHandouts(folder: string, course: CourseChecks): (Handout & { readonly path: string })[] {
  if (!existsSync(folder)) return [];
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ipynb') && !/(^|[\\/])(\.|__MACOSX|backups[\\/])/.test(path))
    .sort();
  const handouts = paths.flatMap((path) => {
    const cells = readCells(join(folder, path)).map(({ outputs: _, ...cell }) => cell);
    const assignments = listNotebookAssignments(cells, course);
    return assignments.length === 0
      ? []
      : [{ name: basename(path, '.ipynb'), assignments, cells, released: cells, path: join(folder, path) }];
  });
  const twice = handouts.find(({ name }, i) => handouts.findIndex((other) => other.name === name) < i);
  if (twice === undefined) return handouts;
  throw new ArgumentError(`'${folder}' has two notebooks named ${twice.name}. Rename or remove one of them.`);
}

function readCells(path: string): FileCell[] {
  try {
    return parseNotebookCells(readFileSync(path));
  } catch (error) {
    throw new ArgumentError(`The handout '${path}' cannot be read. ${(error as Error).message}`);
  }
}

/** Lists a notebook's checked and written assignments, each once, with the numbers that it gives them. */
export function listNotebookAssignments(cells: readonly FileCell[], course: CourseChecks): Assignment[] {
  const all = [
    ...cells.flatMap(({ isCode, source }) => (isCode ? findAssignments(source, course) : [])),
    ...findWrittenAnswers(cells, course),
  ];
  const { getNumber } = readNumbers(cells, course);
  return [...new Map(all.map(({ id, of }) => [id, { id, assignment: getNumber(id), of }])).values()];
}
