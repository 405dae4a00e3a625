import { stderr } from 'node:process';
import { formatCount } from '../util/text/format-text.js';
import { CommandError } from './command-error.js';
import { getExitCode, listenForInterrupt } from './interrupt-signal.js';
import { createProgressLine } from './progress-line.js';

interface TrialHooks {
  readonly onProgress: (done: number, total: number) => void;
  readonly onWarning: (text: string) => void;
  readonly signal: AbortSignal;
}

/**
 * Runs trials with a status line that shows the finished share and the time left, and lets Ctrl-C abort them.
 *
 * @param interrupted the error message if `run` rejects after an interrupt
 */
export async function withTrialProgress<Result>(
  interrupted: string,
  run: (hooks: TrialHooks) => Promise<Result>,
): Promise<{ readonly result: Result; readonly signal: AbortSignal }> {
  const line = createProgressLine();
  const startTime = performance.now();
  // Trials restored from a checkpoint do not count towards the speed.
  let restored: number | undefined;
  const onProgress = (done: number, total: number): void => {
    restored ??= done;
    if (done === restored) return;
    const left = ((performance.now() - startTime) / 1000) * ((total - done) / (done - restored));
    line.draw(
      `${Math.floor((100 * done) / total)} % of ${formatCount(total)} trials, ${Math.ceil(left)} s left`,
    );
  };
  const { signal, release } = listenForInterrupt();
  try {
    return {
      result: await run({ onProgress, onWarning: (text) => stderr.write(`${text}\n`), signal }),
      signal,
    };
  } catch (error) {
    throw signal.aborted ? new CommandError(interrupted, getExitCode(signal.reason)) : error;
  } finally {
    line.clear();
    release();
  }
}
