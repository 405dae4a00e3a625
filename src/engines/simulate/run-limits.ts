import type { System } from '../../model/system.js';
import { checkInteger, checkNumber } from '../../util/argument-checks.js';

/** Where a run ends, whatever its nodes would still do. */
export interface RunLimits {
  /**
   * Stops the clock there, in ms, and judges what has happened by then: an event at exactly that time still happens.
   * Default: `until` of the system, else a run goes on to its end.
   */
  readonly until?: number | undefined;
  /** A run with more events than this is cut off, and counts as unfinished. Default 100,000. */
  readonly maxEvents?: number | undefined;
  /** @deprecated the old name of `maxEvents` */
  readonly mostEvents?: number | undefined;
}

/** After so many events a run is cut off, unless `maxEvents` says otherwise. */
export const MAX_EVENTS = 100_000;

/** The present names of renamed options. */
export const RUN_OPTION_ALIASES = { mostEvents: 'maxEvents', mostCells: 'maxCells' } as const;

/**
 * The limits that the options set, under their present names; where they have no `until`, that of the system.
 *
 * @throws ArgumentError where one is out of range
 */
export function resolveRunLimits(
  system: Pick<System, 'until'>,
  { until = system.until, maxEvents }: RunLimits,
): {
  readonly until: number;
  readonly maxEvents: number;
} {
  return {
    until: until === undefined ? Infinity : checkNumber('until', until, 0),
    maxEvents: checkInteger('maxEvents', maxEvents ?? MAX_EVENTS, 1),
  };
}
