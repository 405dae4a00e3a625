/*
 * The state of the node into which `observed` (`linearizability/instrument-system.ts`) merges all clients of a system.
 * Linearizability depends on the order of calls and answers across clients, but a property sees only the nodes' states.
 * So this one node records the order in its state.
 *
 * Suppose that clients 2 and 3 each make a call, and then client 2 gets its answer and calls again. The order is now
 * `{ 2: [[0, 0.5], [1, null]], 3: [[0, null]] }`: client 3's call overlaps both of client 2's.
 */

import { type Call, isAnswered } from '../../model/sequential-object.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';

/** Returns the calls in a client's state. */
export type CallsOf = (state: never) => readonly Call<unknown>[];

/** The state of the merged client node. */
export interface Clients {
  /** The state of each client, by its number; null before it has started. */
  readonly clients: { readonly [node: number]: unknown };
  readonly callOrder: Order;
}

/** Lists the started clients with their states. Returns null if `state` is not that of a merged node. */
export function listStartedClients(
  state: unknown,
): readonly (readonly [client: number, state: unknown])[] | null {
  const { clients, callOrder } = (state ?? {}) as Partial<Clients>;
  if (typeof clients !== 'object' || typeof callOrder !== 'object') return null;
  return Object.entries(clients).flatMap(([client, own]) => (own === null ? [] : [[Number(client), own]]));
}

/**
 * The logical times of each client's calls and answers. Calls are at integers and answers at half-integers, or null if
 * pending. Time advances only at a call that follows an answer, so histories with the same precedence relation have
 * equal values, and `explore` visits them once.
 */
export interface Order {
  readonly [client: number]: readonly (readonly [called: number, answered: number | null])[];
}

/**
 * Returns the order after a step of a client.
 *
 * @param calls all of the client's calls so far
 * @throws ArgumentError if `calls` is not an array, or has become shorter
 */
export function updateCallOrder(order: Order, client: number, calls: readonly Call<unknown>[]): Order {
  if (!Array.isArray(calls)) {
    throw new ArgumentError(
      `\`calls\` of observed() must return an array of calls for each client, but returned ${formatValue(calls)} for node ${client}.`,
    );
  }
  const known = order[client] ?? [];
  if (calls.length < known.length) {
    throw new ArgumentError(
      `Node ${client} has made ${known.length} calls, but its state lists only ${calls.length}. Keep every call in the state.`,
    );
  }
  let now = 0;
  for (const times of Object.values(order) as Order[number][]) {
    for (const [called, answered] of times) now = Math.max(now, answered ?? called);
  }
  const own = (calls as readonly Call[]).map((call, i) => {
    const before = known[i];
    if (before !== undefined && (before[1] !== null || !isAnswered(call))) return before;
    if (before === undefined) now = Math.ceil(now);
    const called = before?.[0] ?? now;
    if (!isAnswered(call)) return [called, null] as const;
    now = Math.floor(now) + 0.5;
    return [called, now] as const;
  });
  return { ...order, [client]: own };
}
