import { markAsCache } from '../util/algorithms/memoize.js';
import { checkOptionNames } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import type { Action } from './actions.js';
import { mergeBundles } from './message-count.js';
import { mergeNeeds } from './network-requirements.js';
import {
  type AnyHandler,
  type AnyRole,
  checkRole,
  markWrapper,
  normalizeStep,
  type Role,
  restartRole,
  type Self,
  type StateOf,
  type Step,
  wrapRecover,
} from './role.js';
import { deepEqual } from './values/value.js';

/** The state of each part, under the part's name. */
type CombinedState = Record<string, unknown>;

type CombinedHandler = (me: CombinedState, ...rest: unknown[]) => Step<CombinedState, unknown>;

/** Roles or handlers by the name of their part, in the order in which they run. */
type ByPart<Item> = ReadonlyMap<string, Item>;

type EventKind = 'on' | 'timer' | 'toss';

/**
 * Combines several roles into one, such as a leader that is also an acceptor. The combined state holds each part's
 * state under the part's name. Each event goes to every part that handles it, in the order of `parts`.
 *
 * Two parts must not use the same timer or toss name.
 *
 * @throws ArgumentError if a part is not a role, or two parts share a timer or toss name
 * @example
 * // The built-in Paxos leader, with 1 round and a timeout of 5 ms.
 * const leading = together({ leader: leader(1, 5), acceptor });
 * const one = run(system({ nodes: 1, role: leading, inputs: ['tea'] })).end.nodes[0];
 * one.decided      // 'tea'
 * const { acceptor: part } = one.state as { acceptor: Acceptor };
 * part.promised    // 1
 */
export function together<const Parts extends { readonly [name: string]: AnyRole }>(
  parts: Parts,
  // biome-ignore lint/suspicious/noExplicitAny: the message types of the parts are a union that only their handlers know
): Role<{ readonly [Name in keyof Parts]: StateOf<Parts[Name]> }, any, any> {
  checkOptionNames('together()', parts, Object.keys(parts ?? {}));
  const roles = new Map(Object.entries(parts));
  for (const [name, role] of roles) checkRole(`The part '${name}' passed to together()`, role);
  const role = combineRoles(roles);
  const handlers = { ...role, on: { ...role.on }, timer: { ...role.timer }, toss: { ...role.toss } };
  combinations.set(role, { parts: { ...parts }, handlers });
  return role;
}

type NamedRoles = { readonly [name: string]: AnyRole };

const combinations = markAsCache(
  new WeakMap<object, { readonly parts: NamedRoles; readonly handlers: AnyRole }>(),
);

/** Returns the argument of `together`, if that has made the role and no handler has been replaced since. */
export function findCombinedParts(role: object): NamedRoles | undefined {
  const known = combinations.get(role);
  return known && deepEqual(role, known.handlers) ? known.parts : undefined;
}

/** The handlers are serialized for worker threads, so they must not modify anything that they capture. */
function combineRoles(parts: ByPart<AnyRole>): AnyRole {
  const roles = [...parts.values()];
  const startHandlers = roles.map((role) => role.start);
  const start = (self: Self) => runParts(parts, {}, (role) => role.start(self));
  const recover = (kept: CombinedState, self: Self) =>
    runParts(parts, {}, (role, name) => restartRole(role, kept[name], self));
  return {
    ...mergeNeeds(...roles),
    ...mergeBundles(...roles),
    start: markWrapper(start, startHandlers),
    on: combineHandlers(parts, 'on'),
    timer: combineHandlers(parts, 'timer'),
    toss: combineHandlers(parts, 'toss'),
    stable: (me: CombinedState) => selectStable(parts, me),
    recover: wrapRecover(roles, recover),
  };
}

/** Creates one handler per event, which dispatches to every part that handles it. */
function combineHandlers(parts: ByPart<AnyRole>, kind: EventKind): Record<string, CombinedHandler> {
  const combined = new Map<string, CombinedHandler>();
  for (const [event, handlers] of groupHandlersByEvent(parts, kind)) {
    if (kind !== 'on' && handlers.size > 1) {
      const names = [...handlers.keys()].join(' and ');
      throw new ArgumentError(`The parts ${names} both have a ${kind} '${event}'. Rename it in one of them.`);
    }
    combined.set(event, createDispatcher(handlers));
  }
  return Object.fromEntries(combined);
}

function groupHandlersByEvent(parts: ByPart<AnyRole>, kind: EventKind): Map<string, ByPart<AnyHandler>> {
  const byEvent = new Map<string, Map<string, AnyHandler>>();
  for (const [name, role] of parts) {
    for (const [event, handler] of Object.entries(role[kind] ?? {})) {
      const handlers = byEvent.get(event) ?? new Map<string, AnyHandler>();
      handlers.set(name, handler);
      byEvent.set(event, handlers);
    }
  }
  return byEvent;
}

function createDispatcher(handlers: ByPart<AnyHandler>): CombinedHandler {
  const dispatch: CombinedHandler = (me, ...rest) =>
    runParts(handlers, me, (handler, name) => handler(me[name], ...rest));
  return markWrapper(dispatch, [...handlers.values()]);
}

/** Runs the given parts in turn, and merges their states and actions. Any other part keeps its state. */
function runParts<Part>(
  parts: ByPart<Part>,
  me: CombinedState,
  runPart: (part: Part, name: string) => Step<unknown, unknown>,
): Step<CombinedState, unknown> {
  const states = { ...me };
  const step: [CombinedState, ...Action[]] = [states];
  for (const [name, part] of parts) {
    const [state, ...actions] = normalizeStep(runPart(part, name));
    states[name] = state;
    step.push(...actions);
  }
  return step;
}

/** Selects what each part keeps in a crash. */
function selectStable(parts: ByPart<AnyRole>, me: CombinedState): CombinedState {
  const kept: CombinedState = {};
  for (const [name, role] of parts) kept[name] = role.stable?.(me[name]) ?? null;
  return kept;
}
