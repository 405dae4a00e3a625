/**
 * File operations that also work on Windows, and on drives without links or permissions.
 *
 * The set-up runs on the user's Node, whatever its version. On Windows, `cpSync` and `rmSync` of some versions crash or
 * do nothing if a path has a letter outside ASCII (nodejs/node issues 61878 and 56049), so neither is used.
 */
import {
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

/** The errors that Windows reports while a virus scanner or OneDrive has a file open. */
const BUSY_CODES = ['EPERM', 'EACCES', 'EBUSY'];
/** The pauses between attempts, in milliseconds. */
const RETRY_DELAYS = [10, 20, 50, 100, 200, 500, 1000, 2000, 4000];

/** @param {unknown} error */
export const isBusy = (error) => BUSY_CODES.includes(/** @type {NodeJS.ErrnoException} */ (error).code ?? '');

/**
 * Removes a file or a folder, if it exists.
 * @param {string} path
 */
export const remove = (path) => rm(path, { recursive: true, force: true, maxRetries: 5 });

/**
 * @param {string} source
 * @param {string} target
 */
export async function renameWithRetries(source, target) {
  for (const delay of RETRY_DELAYS) {
    try {
      return renameSync(source, target);
    } catch (error) {
      if (!isBusy(error)) throw error;
    }
    await pause(delay);
  }
  renameSync(source, target);
}

/**
 * Replaces a folder by renaming a staged one, so that a failure leaves the last good version.
 * @param {string} staged
 * @param {string} target
 */
export async function replaceFolder(staged, target) {
  const old = `${staged}.old`;
  await remove(old);
  mkdirSync(dirname(target), { recursive: true });
  if (existsSync(target)) await renameWithRetries(target, old);
  try {
    await renameWithRetries(staged, target);
  } catch (error) {
    if (existsSync(old)) await renameWithRetries(old, target);
    throw error;
  }
  await remove(old);
}

/**
 * Writes a file and its folder. Readers see either the old content or the new one.
 * @param {string} file
 * @param {string | Uint8Array} content
 */
export async function replaceFile(file, content) {
  const staged = `${file}.${process.pid}.tmp`;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(staged, content);
  await renameWithRetries(staged, file);
}

/**
 * Copies a file's content, and creates its folder. `copyFileSync` would also copy the permissions, which some network
 * shares refuse.
 * @param {string | URL} source
 * @param {string} target
 */
export function copyFile(source, target) {
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(target, readFileSync(source));
}

/**
 * @param {string} file
 * @returns {string | undefined} undefined if it cannot be read
 */
export function tryReadFile(file) {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return undefined;
  }
}

/**
 * Whether a folder can hold symbolic links. FAT, exFAT and many network shares cannot.
 * @param {string} folder
 */
export function supportsSymlinks(folder) {
  const probe = join(folder, `.link-${process.pid}`);
  try {
    symlinkSync('.', probe);
  } catch {
    return false;
  }
  unlinkSync(probe);
  return true;
}
