/* Reads which assignments the teacher's notebooks have. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type FileCell, parseNotebookCells } from '../../jupyter/parse-ipynb.js';
import { ArgumentError } from '../../util/errors.js';
import { type Assignment, type CourseChecks, findAssignments, readNumbers } from '../find-assignments.js';
import { findWrittenAnswers } from '../written-answers.js';

export interface NotebookFile {
  readonly path: string;
  /** The file's name without `.ipynb`. */
  readonly name: string;
  readonly assignments: readonly Assignment[];
  readonly cells: readonly FileCell[];
}

/**
 * Reads the notebooks with assignments in a folder and below it.
 *
 * @throws ArgumentError if one is damaged, or two have the same name
 */
export function readNotebookFiles(folder: string, course: CourseChecks): NotebookFile[] {
  if (!existsSync(folder)) return [];
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ipynb') && !/(^|[\\/])(\.|__MACOSX|backups[\\/])/.test(path))
    .sort();
  const handouts = paths.flatMap((path) => {
    const cells = readCells(join(folder, path)).map(({ outputs: _, ...cell }) => cell);
    const assignments = listNotebookAssignments(cells, course);
    return assignments.length === 0
      ? []
      : [{ name: basename(path, '.ipynb'), assignments, cells, path: join(folder, path) }];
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
