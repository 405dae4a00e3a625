import type { Action } from '../../model/actions.js';
import { getSelf } from '../../model/bound-handler.js';
import { mergeNeeds } from '../../model/network-requirements.js';
import { type AnyRole, normalizeStep, type Step } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { ArgumentError } from '../../util/errors.js';

/** A handler, whatever its arguments are. */
export type Handler = (...given: unknown[]) => Step<unknown, unknown>;

/**
 * How a system's nodes find each other where its clients are one node. They keep the numbers that they know each other by;
 * a message to or from a client names it in its type.
 */
export interface ClientRouting {
  readonly system: System;
  readonly clients: readonly number[];
  /** Where each node of the system is now: all clients are in the same place. */
  readonly places: readonly number[];
}

export const handlersOf = (role: AnyRole, kind: 'on' | 'timer' | 'toss'): [string, Handler][] =>
  Object.entries(role[kind] ?? {}) as [string, Handler][];

export const from = (type: string, client: number): string => `${type} from node ${client}`;
export const to = (type: string, client: number): string => `${type} to node ${client}`;

/** Undoes {@link from} and {@link to}. */
export const stripClient = (type: string): string => type.replace(/ (from|to) node \d+$/, '');

/** A message under another type; what is no message is left for the engine to refuse. */
export const retyped = (message: unknown, typeOf: (type: string) => string): unknown => {
  const type: unknown = (message as { readonly type?: unknown } | null | undefined)?.type;
  return typeof type === 'string' ? { ...(message as object), type: typeOf(type) } : message;
};

/** An action of a node as single messages: a broadcast is one for each other node. */
export function sentBy(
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
  throw new ArgumentError(`node ${id} sends to node ${action.to}; the nodes are 0 to ${system.nodes - 1}`);
}

/** The role of a server among clients that are one node: it sees what it would see if each were a node of its own. */
export function wrapServer(id: number, passage: ClientRouting): AnyRole {
  const { system, clients, places } = passage;
  const role = system.roles[id] as AnyRole;
  // The same as in the system that it was written for.
  const self = getSelf(system, id);
  const servers = places.flatMap((place, node) => (clients.includes(node) ? [] : [[place, node] as const]));
  const serverIn = new Map(servers);

  const answered = (step: Step<unknown, unknown>): Step<unknown, unknown> => {
    const [state, ...actions] = normalizeStep(step);
    return [state, ...actions.flatMap(passedOn)];
  };
  const passedOn = (action: Action): readonly Action[] =>
    sentBy(id, action, passage)?.map(({ to: node, message }) => ({
      action: 'send',
      to: places[node] as number,
      message: clients.includes(node) ? retyped(message, (type) => to(type, node)) : message,
    })) ?? [action];

  const handlers = (kind: 'timer' | 'toss') =>
    handlersOf(role, kind).map(([name, handler]): [string, Handler] => [
      name,
      // The last argument is the node itself; a toss has its face before it.
      (...given) => answered(handler(...given.slice(0, -1), self)),
    ]);
  const messages = handlersOf(role, 'on').flatMap(([type, handler]): [string, Handler][] => [
    [type, (me, message, sender) => answered(handler(me, message, serverIn.get(sender as number), self))],
    ...clients.map((client): [string, Handler] => [
      from(type, client),
      (me, message) => answered(handler(me, { ...(message as object), type }, client, self)),
    ]),
  ]);
  const { recover, stable } = role;
  return {
    ...mergeNeeds(role),
    start: () => answered(role.start(self)),
    on: Object.fromEntries(messages),
    timer: Object.fromEntries(handlers('timer')),
    toss: Object.fromEntries(handlers('toss')),
    ...(stable === undefined ? {} : { stable }),
    ...(recover === undefined ? {} : { recover: (kept: never) => answered(recover(kept, self)) }),
  };
}
