/**
 * Interrupts a cell that is blocked on a child process (`execSync`). No JavaScript is running then, so the child is
 * signalled instead. Only Linux reveals which child it is.
 */
import { readFileSync } from 'node:fs';

/**
 * Sends `signal` to the process that the main thread is waiting for, and to its descendants.
 *
 * @param cellStart in hundredths of a second since boot; older processes belong to earlier cells
 */
export function signalAwaitedChild(signal: NodeJS.Signals, cellStart: number): void {
  // A thread that is not sleeping is not waiting for a child.
  if (readStat(process.pid)[STATE] !== 'S') return;
  // A synchronous child is always the most recent one.
  const awaited = listChildren(process.pid).at(-1);
  if (awaited !== undefined && Number(readStat(awaited)[START_TIME]) >= cellStart)
    for (const pid of withDescendants(awaited)) send(pid, signal);
}

function withDescendants(pid: number): number[] {
  return [pid, ...listChildren(pid).flatMap(withDescendants)];
}

/** Lists the running children of the main thread of `pid`, oldest first. */
function listChildren(pid: number): number[] {
  const pids = read(`/proc/${pid}/task/${pid}/children`).trim();
  return pids === '' ? [] : pids.split(' ').map(Number);
}

/** Fields of /proc/…/stat, counted from after the process name. The state is R (running) or S (sleeping). */
const STATE = 0;
/** In hundredths of a second since boot. */
const START_TIME = 19;

function readStat(pid: number): string[] {
  return (/.*\) (.*)/s.exec(read(`/proc/${pid}/task/${pid}/stat`))?.[1] ?? '').split(' ');
}

function read(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    // Not Linux, or the process has exited.
    return '';
  }
}

function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has already exited.
  }
}
