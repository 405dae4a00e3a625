import type { Call } from '../../model/sequential-object.js';
import type { Order } from './call-order.js';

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
