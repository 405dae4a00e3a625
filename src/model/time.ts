/*
 * Arithmetic on simulated times. In floating point, eight delays of 0.1 ms end just before a timeout of 0.8 ms, so ties
 * would depend on the unit. Constant delays are therefore added as whole numbers of ticks.
 */

/** A whole number of ticks can express six decimal places, and also thirds, sevenths and ninths of them. */
const TICKS_PER_MS = 63e6;

/** Beyond this many ticks (about five hours), floating point is too coarse to identify a tick. */
const MAX_TICKS = 2 ** 50;

/** The relative error that a few operations leave in a computed time, such as 3 * 0.1 or 10.3 - 10.2. */
const TOLERANCE = 2 ** -44;

/** Returns the whole number of ticks that a time stands for, or NaN if there is none. */
function countTicks(time: number): number {
  const scaled = time * TICKS_PER_MS;
  const ticks = Math.floor(scaled + 0.5);
  const size = Math.abs(scaled);
  return size < MAX_TICKS && Math.abs(scaled - ticks) <= size * TOLERANCE ? ticks : Number.NaN;
}

/** Whether `addTime` adds this time without rounding error. */
export const isExactTime = (time: number): boolean => !Number.isNaN(countTicks(time));

/** Removes the rounding error from a time in ms, so that 3 * 0.1 becomes 0.3. A time between two ticks is unchanged. */
export function roundTime(time: number): number {
  const ticks = countTicks(time);
  return Number.isNaN(ticks) ? time : ticks / TICKS_PER_MS;
}

/**
 * Adds a constant delay to a time, both in ms, so that sums that are equal on paper are the same number. If either lies
 * between two ticks, as π does, this is ordinary addition.
 *
 * Add a random delay with `+`: it could be mistaken for a whole number of ticks, which would change seeded results.
 */
export function addTime(time: number, delay: number): number {
  if (delay === 0 || (Number.isInteger(delay) && Number.isInteger(time))) return time + delay;
  const ticks = countTicks(time) + countTicks(delay);
  return Number.isNaN(ticks) ? time + delay : ticks / TICKS_PER_MS;
}
