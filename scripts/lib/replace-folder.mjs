/** Replaces a folder by renaming a staged one, so that a failed or interrupted build leaves the last good version. */
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';

/**
 * @param {string} fresh the staged folder; if it does not exist, `target` is removed
 * @param {string} target
 */
export async function replaceFolder(fresh, target) {
  const old = `${fresh}.old`;
  rmSync(old, { recursive: true, force: true });
  if (existsSync(target)) await withRetries(() => renameSync(target, old));
  mkdirSync(dirname(target), { recursive: true });
  if (existsSync(fresh)) await withRetries(() => renameSync(fresh, target));
  rmSync(old, { recursive: true, force: true, maxRetries: 3 });
}

/**
 * Retries a rename, because a virus scanner on Windows may briefly hold a file open.
 * @param {() => void} rename
 */
async function withRetries(rename) {
  for (let attempt = 1; ; attempt++) {
    try {
      rename();
      return;
    } catch (error) {
      const code = /** @type {NodeJS.ErrnoException} */ (error).code ?? '';
      if (attempt === 10 || !['EPERM', 'EACCES', 'EBUSY'].includes(code)) throw error;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }
}
