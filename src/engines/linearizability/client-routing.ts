/*
 * `observed` (`instrument-system.ts`) merges all clients of a system into one node. This file hides that from the other
 * nodes, the *servers*, by translating the addresses and types of their messages.
 *
 * For example, with the clients 0 and 1 and the server 2, `places` is [0, 0, 1]. When the server's handler sends
 * `Value` to node 1, the engine sees `Value to node 1` go to node 0. When `Read from node 1` arrives, the server's
 * handler for `Read` is called with the sender 1.
 */
import type { Action } from '../../model/actions.js';
import { mergeNeeds } from '../../model/network-requirements.js';
import { type AnyRole, normalizeStep, type Step, wrapRecover } from '../../model/role.js';
import { getSelf } from '../../model/step/bound-handler.js';
import type { System } from '../../model/system.js';
import { ArgumentError } from '../../util/arguments/errors.js';

/** A handler of any kind. */
export type Handler = (...given: unknown[]) => Step<unknown, unknown>;

/**
 * Routes messages after the clients are merged into one node. Handlers keep using the original node numbers, and a
 * message to or from a client names the client in its type.
 */
export interface ClientRouting {
  readonly system: System;
  readonly clients: readonly number[];
  /** The new number of each original node. All clients have the same one. */
  readonly places: readonly number[];
}

export const listHandlersOfKind = (role: AnyRole, kind: 'on' | 'timer' | 'toss'): [string, Handler][] =>
  Object.entries(role[kind] ?? {}) as [string, Handler][];

export const tagWithSender = (type: string, client: number): string => `${type} from node ${client}`;
export const tagWithReceiver = (type: string, client: number): string => `${type} to node ${client}`;

/** Undoes {@link tagWithSender} and {@link tagWithReceiver}. */
export const stripClient = (type: string): string => type.replace(/ (from|to) node \d+$/, '');

/** Changes the type of a message. An invalid message is left for the engine to reject. */
export const changeType = (message: unknown, typeOf: (type: string) => string): unknown => {
  const type: unknown = (message as { readonly type?: unknown } | null | undefined)?.type;
  return typeof type === 'string' ? { ...(message as object), type: typeOf(type) } : message;
};

/** Expands a send or broadcast into individual messages. Returns null for any other action. */
export function expandSends(
  id: number,
  action: Action,
  { system }: ClientRouting,
): readonly { readonly to: number; readonly message: unknown }[] | null {
  if (action?.action === 'broadcast') {
    const others = system.roles.flatMap((_, node) => (node === id ? [] : [node]));
    return others.map((node) => ({ to: node, message: action.message }));
  }
  if (action?.action !== 'send') return null;
  if (action.to in system.roles) return [action];
  throw new ArgumentError(
    `node ${id} sends to node ${action.to}, but the nodes are numbered 0 to ${system.nodes - 1}`,
  );
}

/** Wraps a server's role so that it sees the merged clients as separate nodes. */
export function wrapServer(id: number, routing: ClientRouting): AnyRole {
  const { system, clients, places } = routing;
  const role = system.roles[id] as AnyRole;
  // The server keeps its identity from the original system.
  const self = getSelf(system, id);
  const servers = places.flatMap((place, node) => (clients.includes(node) ? [] : [[place, node] as const]));
  const serverIn = new Map(servers);

  const routeStep = (step: Step<unknown, unknown>): Step<unknown, unknown> => {
    const [state, ...actions] = normalizeStep(step);
    return [state, ...actions.flatMap(routeAction)];
  };
  const routeAction = (action: Action): readonly Action[] =>
    expandSends(id, action, routing)?.map(({ to: node, message }) => ({
      action: 'send',
      to: places[node] as number,
      message: clients.includes(node) ? changeType(message, (type) => tagWithReceiver(type, node)) : message,
    })) ?? [action];

  const handlers = (kind: 'timer' | 'toss') =>
    listHandlersOfKind(role, kind).map(([name, handler]): [string, Handler] => [
      name,
      // Replace the last argument, which is the node itself.
      (...given) => routeStep(handler(...given.slice(0, -1), self)),
    ]);
  const messages = listHandlersOfKind(role, 'on').flatMap(([type, handler]): [string, Handler][] => [
    [type, (me, message, sender) => routeStep(handler(me, message, serverIn.get(sender as number), self))],
    ...clients.map((client): [string, Handler] => [
      tagWithSender(type, client),
      (me, message) => routeStep(handler(me, { ...(message as object), type }, client, self)),
    ]),
  ]);
  const { recover, stable } = role;
  return {
    ...mergeNeeds(role),
    start: () => routeStep(role.start(self)),
    on: Object.fromEntries(messages),
    timer: Object.fromEntries(handlers('timer')),
    toss: Object.fromEntries(handlers('toss')),
    ...(stable === undefined ? {} : { stable }),
    ...(recover === undefined
      ? {}
      : { recover: wrapRecover([role], (kept: never) => routeStep(recover(kept, self))) }),
  };
}
