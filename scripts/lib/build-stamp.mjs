/**
 * Stamps distinguish finished steps from missing or interrupted ones. A step's last action is to write a stamp, with a
 * hash of its inputs, into its output folder.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { remove, tryReadFile } from './file-operations.mjs';

/**
 * A hash of files' names and contents.
 * @param {string} root
 * @param {string[]} paths files and folders, relative to `root`; one that does not exist counts as empty
 * @param {string} [settings] any other input
 */
export function hashFiles(root, paths, settings = '') {
  const hash = createHash('sha256').update(settings);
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
const stampPath = (folder) => join(folder, '.made-from');

/**
 * @param {string} folder
 * @returns {string | undefined} undefined if the folder is missing or incomplete
 */
export const readStamp = (folder) => tryReadFile(stampPath(folder));

/**
 * @param {string} folder
 * @param {string} sources
 */
export const writeStamp = (folder, sources) => writeFileSync(stampPath(folder), sources);

/** @param {string} folder */
export const removeStamp = (folder) => remove(stampPath(folder));
