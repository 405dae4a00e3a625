import type { Configuration } from '../configuration.js';

/** How many digits of a difference of two times are kept: the others are rounding errors. */
const DIGITS = 12;

/**
 * The same configuration at an earlier time: its next event happens at `since`. What follows is the same for both,
 * except for the time, provided that nothing to come depends on the clock.
 *
 * @param since a configuration whose next event is earlier stays as it is
 */
export function shiftTime(configuration: Configuration, since: number): Configuration {
  const first = configuration.dues[0] as number;
  if (first <= since) return configuration;
  const exactly = (due: number) => (Number.isInteger(due) ? due : Number(due.toPrecision(DIGITS)));
  return { ...configuration, dues: configuration.dues.map((due) => since + exactly(due - first)) };
}
