/** A file's tests often share a page or a server. Once one has waited for it in vain, each of the others would wait as long. */
import { beforeEach } from 'vitest';
import { PATIENCE } from '../patience.ts';

/** Timers round to milliseconds, so one can fire slightly early. */
const TOLERANCE_MS = 5;

/** Unlike `Date.now` and `performance.now`, this clock is not replaced by fake timers. */
const readClock = (): number => 1000 * process.uptime();

/**
 * Skips the remaining tests of the current file after a timeout. Polls, browsers and clients each report one differently,
 * so any test counts that fails after `PATIENCE`, or after its own time limit.
 */
export function skipRestAfterTimeout(): void {
  let timedOut: string | undefined;
  beforeEach(({ task, skip, onTestFailed }) => {
    skip(timedOut !== undefined, `The earlier test '${timedOut}' timed out.`);
    const deadline = readClock() + Math.min(PATIENCE, task.timeout || PATIENCE) - TOLERANCE_MS;
    onTestFailed(() => {
      if (readClock() >= deadline) timedOut ??= task.name;
    });
  });
}
