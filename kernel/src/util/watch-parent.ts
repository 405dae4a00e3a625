/**
 * Ends the kernel when Jupyter is gone, so that an orphan does not run forever. Jupyter omits JPY_PARENT_PID for
 * kernels that should outlive it.
 *
 * If that process is missing from the start, Jupyter has either ended already or runs outside the kernel's container. The kernel
 * then exits unless a client connects within `CONNECT_CHECKS` checks, or it can tell that Jupyter started the container. `npm start`
 * does not wait for such a kernel.
 */
import { existsSync, readFileSync } from 'node:fs';
import { isAlive } from './process-alive.js';

/** How often to check that the parent process is alive. */
const PARENT_MS = 1000;
/** How many checks a missing Jupyter has to connect. Counting them, instead of the time, allows for a stalled machine. */
const CONNECT_CHECKS = 3;

/** Returns Jupyter's process ID, or 0 if the kernel should outlive it. */
function findJupyter(): number {
  const given = Number(process.env.JPY_PARENT_PID) || 0;
  // On Windows, JPY_PARENT_PID is a handle, not a process ID.
  return given && process.platform === 'win32' ? process.ppid : given;
}

/** Exits when Jupyter or the parent process dies. For one that has died already, see `isJupyterMissing`. */
export function watchParent(): void {
  const jupyter = findJupyter();
  if (!jupyter) return;
  // A wrapper script may sit between Jupyter and us.
  const parent = process.ppid;
  const alive = [parent, jupyter].filter((pid) => pid > 1 && isAlive(pid));
  setInterval(() => {
    if ((parent > 1 && process.ppid !== parent) || !alive.every(isAlive)) killProcess();
  }, PARENT_MS);
}

/** Whether Jupyter may have ended while the kernel was starting. Call it after `watchParent`, to leave no gap. */
export function isJupyterMissing(): boolean {
  // Set by a launcher, which takes Jupyter's place as the watched process.
  if (process.env.QUORUMLAB_JUPYTER_MISSING) return true;
  const jupyter = findJupyter();
  return jupyter > 0 && !isAlive(jupyter) && !isOutsideNamespace(jupyter);
}

/** Whether Jupyter started the kernel's PID namespace, as with a container or a sandbox. */
function isOutsideNamespace(jupyter: number): boolean {
  if (process.platform !== 'linux') return false;
  try {
    // The namespace either still has the outer /proc, or its first process got the variable.
    return (
      existsSync(`/proc/${jupyter}`) ||
      readFileSync('/proc/1/environ', 'utf8').split('\0').includes(`JPY_PARENT_PID=${jupyter}`)
    );
  } catch {
    // The first process belongs to another user.
    return false;
  }
}

/**
 * Exits soon, unless the returned function reports a client first. A missing Jupyter may only be out of sight, as from
 * a container that was already running, and then it connects at once.
 */
export function exitUnlessConnected(): () => void {
  let checks = 0;
  const timer = setInterval(() => {
    checks += 1;
    if (checks === CONNECT_CHECKS) killProcess();
  }, PARENT_MS);
  return () => clearInterval(timer);
}

/** Ends the process from any thread. In a worker, `process.exit` would end only that thread. */
export function killProcess(): void {
  process.kill(process.pid, 'SIGKILL');
}
