/** A thread of grader-process.node.ts. It tells the pool that the process is at work, or has exceeded a limit on CPU time. */
import { writeSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';
import { Activity, CpuWatchdog } from '../../sandbox/cpu-watchdog.node.js';
import { type CpuLimits, WATCHDOG_SIGNALS } from '../../sandbox/limits.js';

export interface WatchdogData {
  readonly buffer: SharedArrayBuffer;
  readonly limits: CpuLimits;
}

/** The pipe that the pool opens after the IPC channel, which only the blocked main thread can use. */
const SIGNAL_FD = 4;
const SAMPLE_INTERVAL_MS = 100;
/** The CPU time between two samples that counts as work. Taking a sample needs far less. */
const MIN_WORK_MS = 5;

const { buffer, limits } = workerData as WatchdogData;
const activity = new Activity(buffer);
const watchdog = new CpuWatchdog(limits);
const maxIntervalMs = limits.idleMs / 10;
let timer: NodeJS.Timeout | undefined;
let previousCpuMs = 0;

function takeSample(intervalMs: number): void {
  const { user, system } = process.cpuUsage();
  const cpuMs = (user + system) / 1000;
  const { isInGuest, steps, budgets } = activity;
  const isWorking = cpuMs - previousCpuMs >= MIN_WORK_MS;
  previousCpuMs = cpuMs;
  if (watchdog.record({ cpuMs, isInGuest, steps, budgets })) signal(WATCHDOG_SIGNALS.alarm);
  else if (isWorking) signal(WATCHDOG_SIGNALS.heartbeat);
  // Longer intervals show the work of a process that gets only a tiny share of a busy machine.
  scheduleSample(isWorking ? SAMPLE_INTERVAL_MS : Math.min(2 * intervalMs, maxIntervalMs));
}

function scheduleSample(intervalMs: number): void {
  timer = setTimeout(takeSample, intervalMs, intervalMs);
}

function signal(text: string): void {
  try {
    writeSync(SIGNAL_FD, text);
  } catch {
    // The pool is gone, and cannot end this process.
    process.kill(process.pid, 'SIGKILL');
  }
}

parentPort?.on('message', (isGrading: boolean) => {
  clearTimeout(timer);
  if (isGrading) scheduleSample(SAMPLE_INTERVAL_MS);
});
