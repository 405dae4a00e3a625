import type { RandomDelay } from '../model/network.js';
import { serializeDelay } from '../model/parse-delay.js';
import { ArgumentError } from '../util/errors.js';

/**
 * Refuses a timer with a random delay, for an engine that cannot draw it.
 *
 * @param does what the engine needs, such as 'solve needs constant delays'
 * @throws ArgumentError that names the node and the timer, and says what to write instead
 */
export function refuseRandomTimer(does: string, node: number, name: string, delay: RandomDelay): never {
  const [law, ...numbers] = serializeDelay(delay).split(':');
  // The text has a Pareto delay's numbers in the order of the command line.
  const given = delay.law === 'pareto' ? numbers.reverse() : numbers;
  throw new ArgumentError(
    `${does}, and node ${node} sets its timer ${name} to ${law}(${given.join(', ')}). Write a number there, such as ` +
      `setTimer('${name}', ${typical(delay)}); sample can draw the random delay.`,
  );
}

/** A typical value of a random delay: its mean; for a Pareto delay its minimum, since the mean may be infinite. */
function typical(delay: RandomDelay): number {
  if (delay.law === 'uniform') return (delay.low + delay.high) / 2;
  return delay.law === 'exponential' ? delay.mean : delay.least;
}
