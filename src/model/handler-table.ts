import { findHandler, getSelf } from './bound-handler.js';
import type { NodeEvent } from './event.js';
import { Copier } from './generated-copier.js';
import type { AnyRole, Self } from './role.js';
import type { System } from './system.js';
import type { Value } from './value.js';

/** A node's role, indexed for fast dispatch. */
export interface HandlerTable extends RoleIndex {
  readonly self: Self;
}

interface RoleIndex {
  readonly role: AnyRole;
  readonly on: ReadonlyMap<string, Handler>;
  /** The names of its timers and tosses. */
  readonly timers: ReadonlySet<string>;
  readonly tosses: ReadonlySet<string>;
  /** Copies the states that its handlers return. */
  readonly states: Copier;
}

type Handler = (state: Value, message: Value, from: number, self: Self) => unknown;

export function createHandlerTables(system: System): readonly HandlerTable[] {
  const indexes = new Map(system.roles.map((role) => [role, indexRole(role)]));
  return system.roles.map((role, id) => ({ ...(indexes.get(role) as RoleIndex), self: getSelf(system, id) }));
}

const indexRole = (role: AnyRole): RoleIndex => ({
  role,
  on: new Map(Object.entries((role.on ?? {}) as { readonly [type: string]: Handler })),
  timers: new Set(Object.keys(role.timer ?? {})),
  tosses: new Set(Object.keys(role.toss ?? {})),
  states: new Copier(),
});

/** Returned by {@link callHandler} if the role has no handler for the event. */
export const NO_HANDLER = Symbol('no handler');

/** Calls the handler for an event and returns its raw result. */
export function callHandler(
  { role, on, self }: HandlerTable,
  event: NodeEvent,
  state: Value,
  message = getEventMessage(event),
): unknown {
  if (event.event === 'message') {
    const handler = on.get((message as { readonly type: string }).type);
    return handler === undefined ? NO_HANDLER : handler(state, message, event.from, self);
  }
  const call = findHandler(role, event);
  return call === null ? NO_HANDLER : call({ state, message, self });
}

/** Returns the event's message, or null for other events. */
export const getEventMessage = (event: NodeEvent): Value =>
  event.event === 'message' ? event.message : null;
