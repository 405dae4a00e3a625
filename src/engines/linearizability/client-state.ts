import type { Call } from '../../model/sequential-object.js';
import type { Order } from './call-order.js';

/** From a client's state to its calls. */
export type CallsOf = (state: never) => readonly Call<unknown>[];

/** The state of the node that all clients are together. */
export interface Clients {
  /** The state of each client, by its number; null before it has started. */
  readonly clients: { readonly [node: number]: unknown };
  readonly callOrder: Order;
}

/** The states of those clients that have started, by their numbers; null where a state is not one of {@link Clients}. */
export function listStartedClients(
  state: unknown,
): readonly (readonly [client: number, state: unknown])[] | null {
  const { clients, callOrder } = (state ?? {}) as Partial<Clients>;
  if (typeof clients !== 'object' || typeof callOrder !== 'object') return null;
  return Object.entries(clients).flatMap(([client, own]) => (own === null ? [] : [[Number(client), own]]));
}
