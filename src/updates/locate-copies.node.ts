/** Finds the files in a student's folder into which each released notebook is merged. */
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { Notebook } from '../jupyter/notebook.js';
import { ArgumentError } from '../util/arguments/errors.js';
import {
  ensureWritable,
  moveFile,
  removeFile,
  writeFileAtomically,
} from '../util/files/atomic-write.node.js';
import { listFiles } from '../util/files/release-files.node.js';
import { isSameFile } from '../util/files/same-file.node.js';
import {
  compareIdentities,
  findRelease,
  type Identity,
  normalizeName,
  readIdentity,
} from './identify-copies.js';
import { isOlderRelease, stampRelease } from './release-stamp.js';
import { getRecoveryPath, parseLeniently, readIfPresent } from './update-copy.node.js';

/** Paths are relative to the student's folder. */
export interface Location {
  /** The copy, which may not exist yet. */
  readonly file: string;
  /** Further copies, such as one that the student has renamed to hand it in. */
  readonly duplicates: readonly string[];
  /** The files that may be a copy too, but are not updated. */
  readonly similar: readonly string[];
}

/** How many levels of subfolders are searched for copies. */
const SEARCH_DEPTH = 2;

/**
 * Locates the copy of each release, and renames those whose notebook has been renamed in the release.
 *
 * @param source the path of the release, whose own files are no copies
 */
export async function locateCopies(
  folder: string,
  notebooks: ReadonlyMap<string, Notebook>,
  source: string,
  print: (message: string) => void,
): Promise<Map<string, Location>> {
  const releases = Array.from(notebooks, ([name, notebook]) => readIdentity(name, stampRelease(notebook)));
  const folders = new Set(['.', ...releases.map(({ path }) => posix.dirname(path))]);
  const read = (paths: readonly string[]): Identity[] =>
    paths.flatMap((path) => (isSameFile(join(folder, path), source) ? [] : readCopy(folder, path)));
  const near = [...folders].flatMap((one) => listNotebooks(folder, one, 0));
  const owners = new Map(read(near).map((copy) => [copy, findRelease(copy, releases)]));
  const isAnyMissing = releases.some((release) => ![...owners.values()].includes(release));
  const far = listNotebooks(folder, '.', SEARCH_DEPTH).filter((path) => !near.includes(path));
  for (const copy of read(far)) {
    if (isSameFile(join(folder, posix.dirname(copy.path)), source)) continue;
    // A file in another subfolder may belong to another course, unless an update of this folder has put it there.
    const isOurs = isAnyMissing && copy.stamp?.name === copy.path;
    owners.set(copy, isOurs ? findRelease(copy, releases) : undefined);
  }
  await followRenames(folder, owners, print);

  const copies = [...owners.keys()];
  const locate = (release: Identity): Location => {
    const own = copies.filter((copy) => owners.get(copy) === release);
    // A file without a stamp may be anything, such as a teacher's solution.
    const stamped = own.filter(({ stamp }) => stamp !== undefined).map(({ path }) => path);
    const namesake = copies.find(({ path }) => path === release.path);
    const path = join(folder, release.path);
    const isAtHome = namesake
      ? own.includes(namesake)
      : near.includes(release.path) && !isSameFile(path, source);
    const file = isAtHome ? release.path : (stamped[0] ?? own[0]?.path);
    if (file !== undefined) {
      const others = own.map((copy) => copy.path).filter((other) => other !== file);
      const elsewhere = copies.filter(
        (copy) =>
          owners.get(copy) === undefined &&
          copy.stamp?.version !== release.stamp?.version &&
          compareIdentities(copy, release) === 'same',
      );
      return {
        file,
        duplicates: others.filter((other) => stamped.includes(other)),
        similar: [
          ...others.filter((other) => !stamped.includes(other)),
          ...elsewhere.map(({ path }) => path),
        ],
      };
    }
    const similar = copies.filter(
      (copy) =>
        (owners.get(copy) === undefined || normalizeName(copy.path) === normalizeName(release.path)) &&
        compareIdentities(copy, release) !== 'different',
    );
    return {
      file: namesake ? chooseFreeName(folder, release.path) : release.path,
      duplicates: [],
      similar: similar.map((copy) => copy.path),
    };
  };
  return new Map(releases.map((release) => [release.path, locate(release)]));
}

function listNotebooks(folder: string, subfolder: string, depth: number): string[] {
  try {
    const files = listFiles(folder, subfolder === '.' ? '' : `${subfolder}/`, depth);
    return files.filter((name) => name.endsWith('.ipynb')).sort();
  } catch {
    // The folder is new, or the update will report why it cannot be used.
    return [];
  }
}

/** Returns nothing for a file that cannot be read. If it has a release's name, the update reports or repairs it. */
function readCopy(folder: string, path: string): Identity[] {
  try {
    const file = join(folder, path);
    const notebook =
      parseLeniently(readIfPresent(file)) ?? parseLeniently(readIfPresent(getRecoveryPath(file)));
    return notebook === undefined ? [] : [readIdentity(path, notebook)];
  } catch (error) {
    if (error instanceof ArgumentError) return [];
    throw error;
  }
}

/** Gives a copy the new name of its release, which other notebooks link to, unless the student has chosen its name. */
async function followRenames(
  folder: string,
  owners: Map<Identity, Identity | undefined>,
  print: (message: string) => void,
): Promise<void> {
  for (const [copy, release] of owners) {
    if (release === undefined || isOlderRelease(release.stamp, copy.stamp)) continue;
    const name = normalizeName(copy.path);
    if (name !== normalizeName(copy.stamp?.name ?? '') || name === normalizeName(release.path)) continue;
    const [from, to] = [join(folder, copy.path), join(folder, release.path)];
    if (existsSync(to)) continue;
    try {
      await ensureWritable(to);
      const beforeSave = readIfPresent(getRecoveryPath(from));
      // Copied first, so that a damaged notebook has it under either name.
      if (beforeSave) await writeFileAtomically(getRecoveryPath(to), beforeSave);
      await moveFile(from, to);
    } catch (error) {
      // The copy can be updated under its old name.
      if (error instanceof ArgumentError) continue;
      throw error;
    }
    await removeFile(getRecoveryPath(from));
    print(`${from} was renamed to ${to}, as in the release.`);
    owners.delete(copy);
    owners.set({ ...copy, path: release.path }, release);
    // Another copy may have been waiting for the old name.
    return followRenames(folder, owners, print);
  }
}

function chooseFreeName(folder: string, name: string): string {
  for (let count = 1; ; count += 1) {
    const numbered = name.replace(/\.ipynb$/, ` (${count}).ipynb`);
    if (!existsSync(join(folder, numbered))) return numbered;
  }
}
