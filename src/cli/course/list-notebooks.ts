import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { ArgumentError } from '../../util/arguments/errors.js';

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false;

const listEntries = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => !name.startsWith('.') && name !== 'backups')
    .sort()
    .map((name) => join(folder, name));

/**
 * Lists the notebooks that a path names: a file, a folder, a course, or a course's `source`, which has a folder for each
 * notebook. Other subfolders are left out, since they may hold solutions.
 *
 * @throws ArgumentError if there is none, or two have the same name
 */
export function listNotebooks(path: string, { mayBeEmpty = false } = {}): string[] {
  if (!isFolder(path)) return [path];
  const source = join(path, 'source');
  if (existsSync(join(path, 'course.json')) && isFolder(source)) return listNotebooks(source, { mayBeEmpty });
  const isSource = basename(resolve(path)) === 'source';
  const files = listEntries(path)
    .flatMap((entry) => (isSource && isFolder(entry) ? listEntries(entry) : [entry]))
    .filter((file) => /\.ipynb$/i.test(file));
  if (files.length === 0 && !mayBeEmpty)
    throw new ArgumentError(
      `There is no notebook in '${path}'. Name an .ipynb file, or a folder that contains one.`,
    );
  return checkDistinctNames(files);
}

/** @throws ArgumentError if two files have the same name, which a course could not tell apart */
export function checkDistinctNames(files: string[]): string[] {
  for (const file of files) {
    const first = files.find((other) => basename(other).toLowerCase() === basename(file).toLowerCase());
    if (first !== file)
      throw new ArgumentError(`${first} and ${file} have the same name. Rename one of them.`);
  }
  return files;
}

export const noAssignments = (from: string): ArgumentError =>
  new ArgumentError(
    `No notebook in '${from}' has a graded assignment. Choose notebooks with a cell that calls check.NAME(…).`,
  );
