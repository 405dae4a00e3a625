/** Temporary paths for atomic writes: write next to the target, then rename. */
import { readdirSync, renameSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { hostname } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { isAlive } from './process-alive.js';

/** Names include the host, because we cannot check whether a process on another machine is alive. */
const MACHINE = `@${hostname()}`;

/** Returns a temporary path next to `path`, whose folder must exist, and removes those left by dead processes. */
export async function tempPathFor(path: string): Promise<string> {
  const folder = dirname(path);
  const start = `${basename(path)}.`;
  for (const name of readdirSync(folder)) {
    if (!name.startsWith(start) || !name.endsWith(MACHINE)) continue;
    const writer = Number(name.slice(start.length, -MACHINE.length));
    if (writer > 0 && !isAlive(writer)) await removeTree(join(folder, name));
  }
  return `${path}.${process.pid}${MACHINE}`;
}

/** Removes a file or folder, if it exists. On Windows, some versions of `rmSync` fail in paths that are not ASCII. */
export function removeTree(path: string): Promise<void> {
  return rm(path, { recursive: true, force: true, maxRetries: 3 });
}

/** How Windows and WSL report a file that another program has open. */
const LOCK_CODES = ['EPERM', 'EACCES', 'EBUSY'];
const RETRY_DELAYS_MS = [10, 20, 40, 80, 160, 320, 640];

/**
 * Renames a file or folder. Retries for about a second, because virus scanners and OneDrive briefly lock new files.
 *
 * @throws Error if it stays locked
 */
export function renameWithRetries(from: string, to: string): void {
  for (let attempt = 0; ; attempt += 1) {
    try {
      renameSync(from, to);
      return;
    } catch (error) {
      const { code = '' } = error as NodeJS.ErrnoException;
      if (!LOCK_CODES.includes(code)) throw error;
      const delay = RETRY_DELAYS_MS[attempt];
      if (delay === undefined) {
        throw new Error(
          `Cannot move ${from} to ${to} (${code}). Close any program that has one of them open, check their permissions, and try again.`,
          { cause: error },
        );
      }
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delay);
    }
  }
}
