import { isAlive } from './process-alive.js';

/** How often to check that the parent process is alive. */
const PARENT_MS = 1000;

/**
 * Exits when the Jupyter server dies, so that an orphaned kernel does not run forever. Jupyter omits JPY_PARENT_PID
 * for kernels that should outlive it.
 */
export function watchParent(): void {
  const jupyter = Number(process.env.JPY_PARENT_PID);
  if (!jupyter) return;
  const parent = process.ppid;
  // A wrapper script may sit between Jupyter and us. On Windows, JPY_PARENT_PID is a handle, not a process ID.
  const watched = process.platform === 'win32' ? [parent] : [parent, jupyter];
  const alive = watched.filter((pid) => pid > 1 && isAlive(pid));
  setInterval(() => {
    if ((parent > 1 && process.ppid !== parent) || !alive.every(isAlive)) killProcess();
  }, PARENT_MS);
}

/** Ends the process from any thread. In a worker, `process.exit` would end only that thread. */
export function killProcess(): void {
  process.kill(process.pid, 'SIGKILL');
}
