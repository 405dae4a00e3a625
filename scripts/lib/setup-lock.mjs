/**
 * One set-up at a time: two terminals must not write into one folder together.
 *
 * The lock is a folder with a file for each process at work, named by its number: the set-up, and the programs it
 * runs, which go on for a while where the set-up alone is killed. A process counts while it lives and its file is
 * touched: after a restart of the machine, its number may be another's.
 */
import { mkdirSync, readdirSync, renameSync, rmdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const heartbeat = 5_000;
const silence = 60_000;

/**
 * Waits until nobody else is at work, then works, and gives the lock back whatever happened.
 * @template T
 * @param {string} lock
 * @param {() => Promise<T>} work
 * @param {(holder: string) => void} [onWait] is told once for whom it waits
 * @returns {Promise<T>}
 */
export async function withLock(lock, work, onWait = () => {}) {
  // Made aside and put in its place in one step, so that a lock is never without its holder.
  const mine = `${lock}-${process.pid}`;
  mkdirSync(mine, { recursive: true });
  for (let told = false; !take(mine, lock); told = true) {
    const [holder] = atWork(lock);
    if (holder && !told) onWait(holder);
    if (holder) await new Promise((resolve) => setTimeout(resolve, 200));
  }
  const beat = setInterval(() => {
    for (const pid of namesIn(lock)) addHolder(lock, pid);
  }, heartbeat);
  try {
    return await work();
  } finally {
    clearInterval(beat);
    removeHolder(lock, process.pid);
    atWork(lock);
  }
}

/**
 * @param {string} mine
 * @param {string} lock
 */
function take(mine, lock) {
  addHolder(mine, process.pid);
  try {
    renameSync(mine, lock); // refused where there is a folder with something in it
    return true;
  } catch (error) {
    const code = String(/** @type {NodeJS.ErrnoException} */ (error).code);
    if (['ENOTEMPTY', 'EEXIST', 'EPERM', 'EACCES', 'EBUSY'].includes(code)) return false;
    throw error;
  }
}

/**
 * Who is at work. Those who are gone are taken off the list, each by its name, so that nobody else ever is.
 * @param {string} lock
 */
function atWork(lock) {
  const working = namesIn(lock).filter((pid) => {
    const touched = statSync(join(lock, pid), { throwIfNoEntry: false })?.mtimeMs ?? 0;
    if (isAlive(Number(pid)) && Date.now() - touched < silence) return true;
    removeHolder(lock, pid);
    return false;
  });
  try {
    if (working.length === 0) rmdirSync(lock);
  } catch {
    // Gone already, or somebody has come in.
  }
  return working;
}

/** @param {string} lock */
function namesIn(lock) {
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
export const removeHolder = (lock, pid) => rmSync(join(lock, String(pid)), { force: true });

/** @param {number} pid */
function isAlive(pid) {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code === 'EPERM'; // another user's, but alive
  }
}
