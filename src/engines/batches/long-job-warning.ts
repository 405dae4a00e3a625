/* Tells the user early that a call of `sample`, `sweep` or `compare` will take long. The callers estimate the time. */

import { isProgressShown } from '../../util/algorithms/drain-generator.js';
import { printWarning } from '../../util/cells/warn-in-cell.js';
import { formatDuration } from '../../util/text/format-text.js';

/** A job that needs at least this much more time is worth a warning. */
export const LONG_JOB_SECONDS = 300;

/** Takes an estimate of the remaining time. `caveat` follows it in the warning, as in "or longer if …". */
export type LongJobWarning = (secondsLeft: number, caveat?: string) => void;

/**
 * Returns a function that warns once if a job needs more than five minutes, unless a progress bar shows that already.
 *
 * @param job a noun, such as 'sweep'
 * @param advice completes the sentence "To shorten it, interrupt it, and …"
 */
export function createLongJobWarning(job: string, advice: string): LongJobWarning {
  let hasWarned = false;
  return (secondsLeft, caveat) => {
    if (hasWarned || secondsLeft < LONG_JOB_SECONDS || isProgressShown()) return;
    hasWarned = true;
    const duration = `${formatDuration(secondsLeft)}${caveat ? `, ${caveat}` : ''}`;
    printWarning(`This ${job} will take about ${duration}. To shorten it, interrupt it, and ${advice}.`);
  };
}
