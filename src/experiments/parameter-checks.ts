import { type Delay, longestDelay } from '../model/network.js';
import { invalidArgument } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';

/** Rejects a `count` of crashed nodes, traitors or the like that exceeds the number of nodes. */
export function checkNodeCount(what: string, count: number, nodes: number): void {
  if (count > nodes) throw invalidArgument(what, `at most the number of nodes (${nodes})`, count);
}

/** Returns the longest delay, from which the experiment `name` derives its timeouts. Rejects an unbounded delay. */
export function requireDelayBound(delay: Delay, name: string): number {
  const longest = longestDelay(delay);
  if (longest < Infinity) return longest;
  throw new ArgumentError(
    `${name} derives its timeouts from the longest delay, so the delay must have a bound, but it is ${delay.law}. ` +
      'Use constant(ms) or uniform(low, high).',
  );
}
