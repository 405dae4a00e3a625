import { readdirSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { ArgumentError } from '../util/errors.js';
import { groupBy } from '../util/group-by.js';

/** A notebook that a student has handed in. */
export interface Submission {
  readonly student: string;
  readonly notebook: string;
  readonly path: string;
  /** The student's number in Canvas, where the notebook comes from there. */
  readonly canvas?: string;
}

/**
 * All notebooks of `folder/STUDENT/…/NOTEBOOK.ipynb`, and what teachers download from Moodle and Canvas, as it is there.
 *
 * @throws ArgumentError where the folder cannot be read, or has no notebook in it
 */
export function findSubmissions(folder: string): Submission[] {
  const submissions = notebooksIn(folder).flatMap((path): InFolder[] => {
    const parts = relative(folder, path).split(sep);
    const [place = ''] = parts;
    if (parts.length === 1) return fromCanvas(place, path);
    return [{ student: MOODLE.exec(place)?.[1] ?? place, notebook: basename(path, '.ipynb'), path, place }];
  });
  if (submissions.length > 0) return distinct(submissions);
  throw new ArgumentError(
    `There is no notebook to grade in '${folder}': it should hold a folder for each student, with the notebooks in it.`,
  );
}

/**
 * Folders that stand where a student's would, and hold nothing but what a platform packs: many programs unpack into a folder of their own.
 * They count as a student's all the same, since students choose what is in theirs.
 */
export function findNestedDownloads(folder: string): string[] {
  const paths = notebooksIn(folder).map((path) => relative(folder, path).split(sep));
  const isPacked = ([, inside = '', ...deeper]: readonly string[]): boolean =>
    deeper.length === 0 ? CANVAS.test(inside) : MOODLE.test(inside);
  const places = groupBy(
    paths.filter(({ length }) => length > 1),
    ([place = '']) => place,
  );
  return [...places].flatMap(([place, all]) => (all.every(isPacked) ? [place] : []));
}

interface InFolder extends Submission {
  /** The folder of the student, or what stands for it. */
  readonly place: string;
}

/** `Ada Lovelace_5176_assignsubmission_file`. The number is another one in each assignment of Moodle's. */
const MOODLE = /^(.+)_\d+_assignsubmission_file_?$/;

/** `lovelaceada_LATE_5176_90210_04-two-generals.ipynb`: the numbers of the student and of the file. */
const CANVAS = /^(.+?)(?:_LATE)?_(\d+)_\d+_(.+)\.ipynb$/;

function fromCanvas(file: string, path: string): InFolder[] {
  const [, name, canvas, notebook] = CANVAS.exec(file) ?? [];
  if (name === undefined || canvas === undefined || notebook === undefined) return [];
  return [{ student: name, notebook, path, canvas, place: `${name}_${canvas}` }];
}

/**
 * Two students may have the same name. It shows by their numbers in Canvas, or by a notebook that is there twice: then they are called as
 * their folders are.
 */
function distinct(submissions: readonly InFolder[]): Submission[] {
  const isShared = (own: readonly InFolder[]): boolean =>
    new Set(own.map(({ canvas }) => canvas)).size > 1 ||
    [...groupBy(own, ({ notebook }) => notebook).values()].some(
      (same) => new Set(same.map(({ place }) => place)).size > 1,
    );
  return [...groupBy(submissions, ({ student }) => student).values()].flatMap((own) => {
    const shared = isShared(own);
    return own.map(({ place, ...one }) => (shared ? { ...one, student: place } : one));
  });
}

/** In the order of their names. Links are not followed: they could lead to what another student has written. */
function notebooksIn(folder: string): string[] {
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
      if (entry.isDirectory()) return notebooksIn(path);
      return entry.isFile() && entry.name.endsWith('.ipynb') ? [path] : [];
    });
}
