import type { Call } from '../../model/sequential-object.js';
import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/**
 * When the calls of each client were made and answered, as far as it matters: calls at whole numbers, answers halfway to the
 * next; null: no answer yet. Time only goes on where it has to, at a call after an answer. So this is the same value where
 * the same was over before the same began, and `explore` goes on from there once.
 */
export interface Order {
  readonly [client: number]: readonly (readonly [called: number, answered: number | null])[];
}

/**
 * The order after a step of a client.
 *
 * @param calls all its calls so far
 * @throws ArgumentError where there is no such list, or calls are missing that it had before
 */
export function updateCallOrder(order: Order, client: number, calls: readonly Call<unknown>[]): Order {
  if (!Array.isArray(calls)) {
    throw new ArgumentError(
      `calls of observed must give an array of calls for each client, but gave ${formatValue(calls)} for node ${client}`,
    );
  }
  const known = order[client] ?? [];
  if (calls.length < known.length) {
    throw new ArgumentError(
      `node ${client} has made ${known.length} calls, but its state knows of ${calls.length}: it must keep them all`,
    );
  }
  let now = 0;
  for (const times of Object.values(order) as Order[number][]) {
    for (const [called, answered] of times) now = Math.max(now, answered ?? called);
  }
  const own = (calls as readonly Call[]).map(({ answer }, i) => {
    const before = known[i];
    if (before !== undefined && (before[1] !== null || answer === null)) return before;
    if (before === undefined) now = Math.ceil(now);
    const called = before?.[0] ?? now;
    if (answer === null) return [called, null] as const;
    now = Math.floor(now) + 0.5;
    return [called, now] as const;
  });
  return { ...order, [client]: own };
}
