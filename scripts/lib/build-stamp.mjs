/**
 * How a finished step is told from one that was never, or only half, done: the folder it makes holds a note of
 * what it was made from. The note is written last, and goes where the folder goes.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';

/**
 * A hash of files' names and contents.
 * @param {string} root
 * @param {string[]} paths files and folders, relative to `root`; one that does not exist counts as empty
 */
export function hashFiles(root, paths) {
  const hash = createHash('sha256');
  for (const file of paths.flatMap((path) => listFiles(join(root, path)))) {
    const content = readFileSync(file);
    hash.update(`${relative(root, file)}:${content.length}:`).update(content);
  }
  return hash.digest('hex').slice(0, 32);
}

/**
 * @param {string} path
 * @returns {string[]} the file itself, or all below the folder, sorted
 */
export function listFiles(path) {
  const found = statSync(path, { throwIfNoEntry: false });
  if (!found?.isDirectory()) return found ? [path] : [];
  // Python writes its caches beside its sources.
  const names = readdirSync(path).filter((name) => name !== '__pycache__');
  return names.sort().flatMap((name) => listFiles(join(path, name)));
}

/** @param {string} folder */
const noteIn = (folder) => join(folder, '.made-from');

/**
 * @param {string} folder
 * @returns {string | undefined} undefined where it is missing or was not finished
 */
export function readStamp(folder) {
  try {
    return readFileSync(noteIn(folder), 'utf8');
  } catch {
    return undefined;
  }
}

/**
 * @param {string} folder
 * @param {string} sources
 */
export const writeStamp = (folder, sources) => writeFileSync(noteIn(folder), sources);

/** @param {string} folder */
export const removeStamp = (folder) => rmSync(noteIn(folder), { force: true });
