/* Reads which assignments the teacher's notebooks have. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { type FileCell, parseNotebookCells } from '../../jupyter/parse-ipynb.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { includesWords } from '../text/student-names.js';
import { type Assignment, type CourseChecks, findAssignments, readNumbers } from './find-assignments.js';
import { findWrittenAnswers } from './written-answers.js';

export interface NotebookFile {
  readonly path: string;
  /** The file's name without `.ipynb`. */
  readonly name: string;
  readonly assignments: readonly Assignment[];
  readonly cells: readonly FileCell[];
}

/**
 * Reads the notebooks with assignments in a folder and below it, apart from the teacher's copies of them.
 *
 * @throws ArgumentError if one is damaged, or two have the same name
 */
export function readNotebookFiles(folder: string, course: CourseChecks): NotebookFile[] {
  if (!existsSync(folder)) return [];
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ipynb') && !/(^|[\\/])(\.|__MACOSX|backups[\\/])/.test(path))
    .sort();
  const all = paths.flatMap((path) => {
    const cells = readCells(join(folder, path)).map(({ outputs: _, ...cell }) => cell);
    const assignments = listNotebookAssignments(cells, course);
    return assignments.length === 0
      ? []
      : [{ name: basename(path, '.ipynb'), assignments, cells, path: join(folder, path) }];
  });
  const handouts = all.filter((one) => !all.some((other) => isCopy(one, other)));
  const twice = handouts.find(({ name }, i) => handouts.findIndex((other) => other.name === name) < i);
  if (twice === undefined) return handouts;
  throw new ArgumentError(`'${folder}' has two notebooks named ${twice.name}. Rename or remove one of them.`);
}

const isInOwnFolder = ({ path, name }: NotebookFile): boolean => basename(dirname(path)) === name;

/**
 * Whether a notebook is a copy of another, such as a solved one: it repeats an assignment, and is in the original's folder or
 * named after it. A retake may repeat assignments too, so a notebook in `NAME/NAME.ipynb` needs more than a similar name.
 */
function isCopy(one: NotebookFile, other: NotebookFile): boolean {
  if (!one.assignments.some(({ id }) => other.assignments.some((its) => its.id === id))) return false;
  if (one !== other && isInOwnFolder(other) && one.path.startsWith(dirname(other.path) + sep)) return true;
  const isLonger = one.path.length > other.path.length;
  if (isInOwnFolder(one)) return one.name === other.name && isInOwnFolder(other) && isLonger;
  return includesWords(one.name, other.name) && (isInOwnFolder(other) || isLonger);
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
