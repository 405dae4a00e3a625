/** A folder is made aside and then put in its place as a whole: what fails or is interrupted leaves the last good one. */
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';

/**
 * @param {string} fresh where it was made; where there is nothing, the old one goes
 * @param {string} target
 */
export async function replaceFolder(fresh, target) {
  const old = `${fresh}.old`;
  rmSync(old, { recursive: true, force: true });
  if (existsSync(target)) await patiently(() => renameSync(target, old));
  mkdirSync(dirname(target), { recursive: true });
  if (existsSync(fresh)) await patiently(() => renameSync(fresh, target));
  rmSync(old, { recursive: true, force: true, maxRetries: 3 });
}

/**
 * On Windows a virus scanner may hold a file for a moment.
 * @param {() => void} rename
 */
async function patiently(rename) {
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
