import { readdirSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { ArgumentError } from '../util/errors.js';
import { groupBy } from '../util/group-by.js';

/** A submitted notebook. */
export interface Submission {
  readonly student: string;
  readonly notebook: string;
  readonly path: string;
  /** The student's Canvas id, if the notebook came from Canvas. */
  readonly canvas?: string;
}

/**
 * Finds the notebooks at `folder/STUDENT/…/NOTEBOOK.ipynb`, and those in unpacked Moodle and Canvas downloads.
 *
 * @throws ArgumentError if the folder cannot be read or has no notebooks
 */
export function findSubmissions(folder: string): Submission[] {
  const submissions = listNotebooks(folder).flatMap((path): LocatedSubmission[] => {
    const parts = relative(folder, path).split(sep);
    const [origin = ''] = parts;
    if (parts.length === 1) return parseCanvasName(origin, path);
    return [
      { student: MOODLE.exec(origin)?.[1] ?? origin, notebook: basename(path, '.ipynb'), path, origin },
    ];
  });
  if (submissions.length > 0) return disambiguate(submissions);
  throw new ArgumentError(
    `There is no notebook to grade in '${folder}'. Put each student's notebooks in a subfolder named after the student.`,
  );
}

/**
 * Finds subfolders that contain only a Moodle or Canvas download, since many tools unpack into a new folder. They are
 * still graded as one student, because students control the contents of their own folders.
 */
export function findNestedDownloads(folder: string): string[] {
  const paths = listNotebooks(folder).map((path) => relative(folder, path).split(sep));
  const isDownload = ([, inside = '', ...deeper]: readonly string[]): boolean =>
    deeper.length === 0 ? CANVAS.test(inside) : MOODLE.test(inside);
  const byFolder = groupBy(
    paths.filter(({ length }) => length > 1),
    ([origin = '']) => origin,
  );
  return [...byFolder].flatMap(([origin, all]) => (all.every(isDownload) ? [origin] : []));
}

interface LocatedSubmission extends Submission {
  /** The student's folder, or the name and id from a Canvas file name. */
  readonly origin: string;
}

/** Matches `Ada Lovelace_5176_assignsubmission_file`. The number differs between Moodle assignments. */
const MOODLE = /^(.+)_\d+_assignsubmission_file_?$/;

/** Matches `lovelaceada_LATE_5176_90210_04-two-generals.ipynb`, with the ids of the student and the file. */
const CANVAS = /^(.+?)(?:_LATE)?_(\d+)_\d+_(.+)\.ipynb$/;

function parseCanvasName(file: string, path: string): LocatedSubmission[] {
  const [, name, canvas, notebook] = CANVAS.exec(file) ?? [];
  if (name === undefined || canvas === undefined || notebook === undefined) return [];
  return [{ student: name, notebook, path, canvas, origin: `${name}_${canvas}` }];
}

/**
 * Separates students who share a name, as shown by different Canvas ids or a duplicate notebook. They are then named by
 * their folders.
 */
function disambiguate(submissions: readonly LocatedSubmission[]): Submission[] {
  const isShared = (own: readonly LocatedSubmission[]): boolean =>
    new Set(own.map(({ canvas }) => canvas)).size > 1 ||
    [...groupBy(own, ({ notebook }) => notebook).values()].some(
      (same) => new Set(same.map(({ origin }) => origin)).size > 1,
    );
  return [...groupBy(submissions, ({ student }) => student).values()].flatMap((own) => {
    const shared = isShared(own);
    return own.map(({ origin, ...one }) => (shared ? { ...one, student: origin } : one));
  });
}

/**
 * Lists notebooks recursively, sorted by name. Symbolic links are skipped, since they could point to another student's
 * work.
 */
function listNotebooks(folder: string): string[] {
  let entries: import('node:fs').Dirent[];
  try {
    entries = readdirSync(folder, { withFileTypes: true });
  } catch (error) {
    throw new ArgumentError(`'${folder}' cannot be read: ${(error as Error).message}.`);
  }
  return entries
    .filter(({ name }) => !name.startsWith('.'))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return listNotebooks(path);
      return entry.isFile() && entry.name.endsWith('.ipynb') ? [path] : [];
    });
}
