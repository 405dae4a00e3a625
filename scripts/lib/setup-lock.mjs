/**
 * A lock that keeps two set-ups from writing to the same folder.
 *
 * The lock is a folder with one file per holder, named by process ID. The holders are the set-up and its children,
 * which may outlive it. A holder counts only while it is alive and its file has a recent heartbeat, because IDs are
 * reused after a reboot.
 */
import { mkdirSync, readdirSync, renameSync, rmdirSync, statSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { isBusy, remove } from './file-operations.mjs';

const HEARTBEAT_MS = 5_000;
const STALE_AFTER_MS = 60_000;
const POLL_MS = 200;
/** How many times in a row the lock may be refused although nobody holds it. */
const MAX_REFUSALS = 50;

/**
 * Acquires the lock, runs `work`, and always releases the lock.
 * @template T
 * @param {string} lock
 * @param {() => Promise<T>} work
 * @param {(holder: string) => void} [onWait] called once, with the ID of the process that holds the lock
 * @returns {Promise<T>}
 */
export async function withLock(lock, work, onWait = () => {}) {
  await acquire(lock, onWait);
  const beat = setInterval(() => {
    for (const pid of listHolders(lock)) addHolder(lock, pid);
  }, HEARTBEAT_MS);
  try {
    return await work();
  } finally {
    clearInterval(beat);
    removeHolder(lock, process.pid);
    pruneHolders(lock);
  }
}

/**
 * @param {string} lock
 * @param {(holder: string) => void} onWait
 */
async function acquire(lock, onWait) {
  // Built elsewhere and renamed atomically, so that the lock never exists without a holder.
  const mine = `${lock}-${process.pid}`;
  mkdirSync(mine, { recursive: true });
  let isNotified = false;
  let refusals = 0;
  for (;;) {
    addHolder(mine, process.pid);
    try {
      return renameSync(mine, lock); // fails if the target is a non-empty folder
    } catch (error) {
      const code = String(/** @type {NodeJS.ErrnoException} */ (error).code);
      const [holder] = pruneHolders(lock);
      refusals = holder ? 0 : refusals + 1;
      // Windows reports a taken lock with the same code as a missing permission.
      const mayBeTaken = ['ENOTEMPTY', 'EEXIST'].includes(code) || isBusy(error);
      if (!mayBeTaken || refusals > MAX_REFUSALS) {
        await remove(mine);
        throw error;
      }
      if (holder && !isNotified) {
        onWait(holder);
        isNotified = true;
      }
    }
    await pause(POLL_MS);
  }
}

/**
 * Returns the live holders. Stale ones are removed by name, so that a new holder is never removed.
 * @param {string} lock
 */
function pruneHolders(lock) {
  const live = listHolders(lock).filter((pid) => {
    const touched = statSync(join(lock, pid), { throwIfNoEntry: false })?.mtimeMs ?? 0;
    if (isAlive(Number(pid)) && Date.now() - touched < STALE_AFTER_MS) return true;
    removeHolder(lock, pid);
    return false;
  });
  try {
    if (live.length === 0) rmdirSync(lock);
  } catch {
    // Already removed, or just acquired by another process.
  }
  return live;
}

/** @param {string} lock */
function listHolders(lock) {
  try {
    return readdirSync(lock);
  } catch {
    return [];
  }
}

/**
 * @param {string} lock
 * @param {string | number} pid
 */
export const addHolder = (lock, pid) => writeFileSync(join(lock, String(pid)), '');

/**
 * @param {string} lock
 * @param {string | number} pid
 */
export function removeHolder(lock, pid) {
  try {
    unlinkSync(join(lock, String(pid)));
  } catch {
    // Already removed, or open in a virus scanner. The file of a process that has ended does not count.
  }
}

/** @param {number} pid */
function isAlive(pid) {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code === 'EPERM'; // another user's, but alive
  }
}
