import type { System } from '../../model/system.js';
import { checkInteger, checkNumber } from '../../util/argument-checks.js';
import { formatCount } from '../../util/format-text.js';

/** The options that stop a run before it terminates. */
export interface RunLimits {
  /**
   * The simulated time, in ms, at which the run is stopped and evaluated. Events at exactly that time still happen.
   * Default: the system's `until`, or no limit.
   */
  readonly until?: number | undefined;
  /** A run with more than `events` events is cut off, and counts as unfinished. Default: 100,000. */
  readonly limits?: { readonly events?: number | undefined } | undefined;
  /** @deprecated Use `limits.events`. */
  readonly maxEvents?: number | undefined;
  /** @deprecated Use `limits.events`. */
  readonly mostEvents?: number | undefined;
}

/** The default of `limits.events`. */
export const MAX_EVENTS = 100_000;

/**
 * Applies the defaults to options that `resolveLimitOptions` has normalized.
 *
 * @throws ArgumentError if a limit is out of range
 */
export function resolveRunLimits(
  system: Pick<System, 'until'>,
  { until = system.until, maxEvents }: Pick<RunLimits, 'until' | 'maxEvents'>,
): { readonly until: number; readonly maxEvents: number } {
  return {
    until: until === undefined ? Infinity : checkNumber('until', until, 0),
    maxEvents: checkInteger('maxEvents', maxEvents ?? MAX_EVENTS, 1),
  };
}

/**
 * Formats the warning about trials that were cut off. Returns null if there were none.
 *
 * @param advice how the caller's user sets a time limit, such as 'until: 1000'
 */
export function formatCutOffWarning(
  { unfinished, trials }: { readonly unfinished: number; readonly trials: number },
  maxEvents: number,
  advice: string,
): string | null {
  if (unfinished === 0) return null;
  const which =
    unfinished === trials
      ? `All ${formatCount(trials)}`
      : `${formatCount(unfinished)} of ${formatCount(trials)}`;
  return (
    `${which} trials were cut off after ${formatCount(maxEvents)} events and evaluated in the state they had reached. ` +
    `Use ${advice} to evaluate every trial at 1,000 ms instead.`
  );
}
