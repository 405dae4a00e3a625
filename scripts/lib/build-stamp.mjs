/**
 * Stamps distinguish finished steps from missing or interrupted ones. A step's last action is to write a stamp, with a
 * hash of its inputs, into its output folder.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { remove, replaceFile, tryReadFile } from './file-operations.mjs';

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

/** What Python, the Finder and the Explorer leave beside the sources. */
const LEFTOVER = /^(__pycache__|\.DS_Store|\._.*|Thumbs\.db|desktop\.ini)$/;

/**
 * @param {string} path
 * @returns {string[]} the file itself, or all below the folder, sorted
 */
export function listFiles(path) {
  const found = statSync(path, { throwIfNoEntry: false });
  if (!found?.isDirectory()) return found ? [path] : [];
  const names = readdirSync(path).filter((name) => !LEFTOVER.test(name));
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

/**
 * Writes the stamp of a folder that is in use, where an interruption must leave the old stamp.
 * @param {string} folder
 * @param {string} sources
 */
export const replaceStamp = (folder, sources) => replaceFile(stampPath(folder), sources);

/** @param {string} folder */
export const removeStamp = (folder) => remove(stampPath(folder));
