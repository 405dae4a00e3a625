/*
 * The errors of the engines that enumerate a protocol's random choices instead of drawing them, such as `solve` and
 * `explore`.
 */

import { type RandomDelay, serializeDelay } from '../../model/network.js';
import { ArgumentError } from '../../util/arguments/errors.js';

/** Each side is a branch of the search, so a larger toss is almost certainly unintended. */
const MAX_SIDES = 10_000;

/**
 * Rejects a toss that has too many sides to enumerate.
 *
 * @param reason why the engine cannot handle it, such as 'solve branches on every face of a toss'
 * @throws ArgumentError that names the node and the toss
 */
export function checkTossSides(
  reason: string,
  node: number,
  { name, sides }: { name: string; sides: number },
): void {
  if (sides <= MAX_SIDES) return;
  throw new ArgumentError(
    `${reason}, but node ${node} tosses ${name} with ${sides.toLocaleString('en')} sides. ` +
      `Use at most ${MAX_SIDES.toLocaleString('en')} sides, or use sample.`,
  );
}

/**
 * Rejects a timer with a random delay, on behalf of an engine that cannot draw one.
 *
 * @param reason what the engine needs, such as 'solve needs constant delays'
 * @throws ArgumentError that names the node and the timer, and suggests a constant delay
 */
export function refuseRandomTimer(reason: string, node: number, name: string, delay: RandomDelay): never {
  const [law, ...numbers] = serializeDelay(delay).split(':');
  const given =
    delay.law === 'pareto' ? `{ least: ${delay.least}, shape: ${delay.shape} }` : numbers.join(', ');
  throw new ArgumentError(
    `${reason}, but node ${node} sets its timer ${name} to ${law}(${given}). Use a constant delay, such as ` +
      `setTimer('${name}', ${findTypicalDelay(delay)}), or use sample, which supports random delays.`,
  );
}

/** Returns the mean of a delay, or the minimum of a Pareto delay, whose mean may be infinite. */
function findTypicalDelay(delay: RandomDelay): number {
  if (delay.law === 'uniform') return (delay.low + delay.high) / 2;
  return delay.law === 'exponential' ? delay.mean : delay.least;
}
