/** A release replaces the notebooks in a folder that students get, so nothing private may be there before or after it. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { NOT_RELEASED } from '../../grading/cells/remove-secrets.js';
import { OWNER_CELL } from '../../grading/individual/individual-cells.js';
import type { Files } from '../../grading/release/handout-files.node.js';
import { hasOwnFolder } from '../../grading/settings/course-checks.node.js';
import { fingerprintCell } from '../../jupyter/cell-fingerprint.js';
import { getSource, type Notebook } from '../../jupyter/notebook.js';
import { tryParseNotebook } from '../../jupyter/parse-ipynb.js';
import { getReleasedCells, readStamp } from '../../jupyter/stamp-format.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { isSameFile, isWithin } from '../../util/files/same-file.node.js';
import { decodeLeniently } from '../../util/text/decode-text.js';
import { quoteForShell } from '../../util/text/shell-quote.node.js';

/** The folders of a course that no student may see. */
const PRIVATE_FOLDERS = [
  'source',
  'assignments',
  'issued',
  'individual',
  'results',
  'autograded',
  'feedback',
];

/** @throws ArgumentError if the folder for the class overlaps with a private part of the course */
export function checkApartFromCourse(to: string, course: string): void {
  const submitted = join(course, 'submitted');
  // A teacher may try the grader by releasing into one student's folder.
  const overlapping = isSameFile(to, submitted)
    ? submitted
    : PRIVATE_FOLDERS.map((name) => join(course, name)).find(
        (folder) => isWithin(folder, to) || isWithin(to, folder),
      );
  if (overlapping !== undefined)
    throw new ArgumentError(
      `'${to}' would share its files with ${overlapping}, which is private. Name a separate folder with --to, such as ${join(course, 'students')}.`,
    );
}

/**
 * Students keep all notebooks in one folder, also those of different weeks.
 *
 * @throws ArgumentError if another notebook of the course has a different file under one of these paths
 */
export function checkDistinctFiles(notebook: string, files: Files): void {
  if (!hasOwnFolder(notebook)) return;
  const source = join(dirname(notebook), '..');
  const folders = readdirSync(source, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  for (const [path, content] of files) {
    const rival = folders
      .map(({ name }) => join(source, name, path))
      .find((other) => existsSync(other) && statSync(other).isFile() && !readFileSync(other).equals(content));
    if (rival !== undefined)
      throw new ArgumentError(
        `${join(dirname(notebook), path)} and ${rival} differ, but students would get both as ${path}. ${NOT_RELEASED} Rename one of them.`,
      );
  }
}

/**
 * @param replaced the paths in the folder that the release writes
 * @param current the paths of all the course's common notebooks, if the whole course is released
 * @throws ArgumentError if the folder has an edited copy, somebody's individual one, or a handout that is not `current`
 */
export function checkClassFolder(
  folder: string,
  replaced: readonly string[],
  current?: readonly string[],
): void {
  const copies = readCopies(folder);
  const individual = copies.filter(({ notebook }) => notebook?.cells.some(({ id }) => id === OWNER_CELL));
  if (individual.length > 0)
    refuse(
      `'${folder}' is for the whole class, but has individual copies:`,
      individual,
      "Delete them with their folders, or name a new folder with --to. The release writes them to the course's folder individual.",
    );
  refuseEdited(folder, copies, replaced);
  if (current !== undefined) refuseWithdrawn(folder, copies, current);
}

/** @throws ArgumentError if the folder of the individual copies has an edited one */
export function checkIndividualFolder(folder: string): void {
  refuseEdited(folder, readCopies(folder), []);
}

interface Copy {
  readonly path: string;
  /** Undefined if the file is damaged. */
  readonly notebook: Notebook | undefined;
}

/** Includes JupyterLab's checkpoints and the backups of `update`, which keep an answer after its notebook is deleted. */
function readCopies(folder: string): Copy[] {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory())
      return /^(\.(?!ipynb_checkpoints$)|node_modules$)/.test(entry.name) ? [] : readCopies(path);
    if (!entry.isFile() || !/\.ipynb(\.bak)?$/i.test(entry.name)) return [];
    return { path, notebook: tryParseNotebook(decodeLeniently(readFileSync(path))) };
  });
}

function refuseEdited(folder: string, copies: readonly Copy[], replaced: readonly string[]): void {
  const edited = copies.filter(({ path, notebook }) => {
    const stamp = notebook && readStamp(notebook);
    // A notebook that no release has written is the teacher's to share, but not ours to overwrite.
    if (!notebook || !stamp) return replaced.some((name) => isSameFile(join(folder, name), path));
    const released = new Set(getReleasedCells(stamp).values());
    return notebook.cells.some(
      (cell) => getSource(cell).trim() !== '' && !released.has(fingerprintCell(cell)),
    );
  });
  if (edited.length > 0)
    refuse(
      `'${folder}' has edited notebooks, which may hold answers:`,
      edited,
      `Delete them or move them out, and release again. A correction belongs in the course's source. To try a handout, work in a copy of it, which this command creates and updates:\n  npx --no-install quorumlab update ${quoteForShell(folder)} --to work/course`,
    );
}

/** They are not deleted for the teacher, because a handout may be the last copy of its notebook. */
function refuseWithdrawn(folder: string, copies: readonly Copy[], current: readonly string[]): void {
  const withdrawn = copies.filter(
    ({ path, notebook }) =>
      notebook &&
      readStamp(notebook)?.course &&
      isSameFile(dirname(path), folder) &&
      !current.some((name) => isSameFile(join(folder, name), path)),
  );
  if (withdrawn.length > 0)
    refuse(
      `'${folder}' has handouts that are not among the course's common notebooks:`,
      withdrawn,
      "Delete them, or put their notebooks into the course's source. To keep them, release each notebook by naming its folder in place of the course.",
    );
}

const MAX_LISTED = 10;

function refuse(problem: string, copies: readonly Copy[], remedy: string): never {
  const lines = copies.slice(0, MAX_LISTED).map(({ path }) => `  ${path}`);
  if (copies.length > MAX_LISTED) lines.push(`  and ${copies.length - MAX_LISTED} more`);
  throw new ArgumentError([problem, ...lines, `${NOT_RELEASED} ${remedy}`].join('\n'));
}
