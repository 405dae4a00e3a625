import { markAsCache } from '../util/algorithms/memoize.js';
import {
  checkBoolean,
  checkOptionNames,
  checkRecord,
  checkString,
  invalidArgument,
} from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import type { Action } from './actions.js';
import { mergeBundles } from './message-count.js';
import { checkNeeds, type Needs } from './network-requirements.js';

/** A node's identity and input, passed to every handler. */
export interface Self<Input = unknown> {
  /** The node's id, from 0. */
  readonly id: number;
  /** The total number of nodes, including this one. */
  readonly nodes: number;
  /** The node's entry in the system's `inputs`, or null if there is none. */
  readonly input: Input;
}

/**
 * A handler's result: the next state, or `[state, ...actions]`. A state therefore cannot be an array; wrap one in an
 * object.
 */
export type Step<State, Message> = State | readonly [State, ...Action<Message>[]];

/** Converts a handler's result to the form `[state, ...actions]`. */
export const normalizeStep = <State, Message>(
  step: Step<State, Message>,
): readonly [State, ...Action<Message>[]] =>
  (Array.isArray(step) ? step : [step]) as readonly [State, ...Action<Message>[]];

/**
 * The behaviour of a node: one pure function per event. A handler receives the current state, which it must not mutate,
 * and returns the next one. It must not use a clock, random numbers or any memory besides the state. An event without a
 * handler leaves the node unchanged.
 *
 * A handler may print with `console.log`: `run` shows the output at once, and a search shows it under the steps of its
 * counterexample.
 *
 * @typeParam State plain data, see `Value`
 * @typeParam Message a union of plain objects, discriminated by `type`
 */
export interface Role<State, Message extends { readonly type: string }, Input = unknown> {
  /** Returns the initial state and the initial actions. */
  readonly start: (self: Self<Input>) => Step<State, Message>;
  /** One handler for each type of message. */
  readonly on?: {
    readonly [Type in Message['type']]?: (
      me: State,
      message: Extract<Message, { readonly type: Type }>,
      from: number,
      self: Self<Input>,
    ) => Step<State, Message>;
  };
  /** One handler for each timer, by its name. */
  readonly timer?: { readonly [name: string]: (me: State, self: Self<Input>) => Step<State, Message> };
  /** One handler for each toss or flip, by name. `face` is 0 to sides − 1 for a toss, and 0 or 1 for a flip. */
  readonly toss?: {
    readonly [name: string]: (me: State, face: number, self: Self<Input>) => Step<State, Message>;
  };
  /** Selects the part of the state that survives a crash (stable storage). By default nothing survives. */
  readonly stable?: (me: State) => unknown;
  /**
   * Restarts the node after a crash from the result of `stable`, or from null if there is no `stable`. Default:
   * `start`.
   */
  readonly recover?: (kept: never, self: Self<Input>) => Step<State, Message>;
  /** The role's assumptions about the network, each with its reason. A network that violates one is rejected. */
  readonly needs?: Needs;
  /**
   * For each type of message that packs several into one, the field that lists them as an array or a string, such as
   * `{ Orders: 'orders' }`. The measure `messages` counts its items.
   */
  readonly bundles?: { readonly [type: string]: string };
  /** Set if null is an input like any other, such as "no proposal" or a default. A search then accepts a system without `inputs`. */
  readonly acceptsNullInput?: boolean;
}

/** A handler of any event, as wrappers see it. */
export type AnyHandler = (...args: unknown[]) => Step<unknown, unknown>;

const wrappedHandlers = markAsCache(new WeakMap<object, readonly object[]>());

/** Records which handlers a wrapper calls, for analyses of a user's source code, and returns the wrapper. */
export function markWrapper<Wrapper>(wrapper: Wrapper, handlers: readonly object[]): Wrapper {
  if (typeof wrapper === 'function' && !wrappedHandlers.has(wrapper) && !handlers.includes(wrapper))
    wrappedHandlers.set(wrapper, handlers);
  return wrapper;
}

export const findWrappedHandlers = (wrapper: object): readonly object[] | undefined =>
  wrappedHandlers.get(wrapper);

/** Returns the user's functions behind a handler, without the library's adapters and wrappers. */
export const unwrapHandler = (handler: object): readonly object[] =>
  findWrappedHandlers(handler)?.flatMap(unwrapHandler) ?? [handler];

/** Wraps each handler in a role's `on`, `timer` or `toss` table. */
export const mapHandlers = <Wrapped>(
  handlers: object | undefined,
  wrap: (handler: AnyHandler, name: string) => Wrapped,
): { [name: string]: Wrapped } =>
  Object.fromEntries(
    Object.entries(handlers ?? {}).map(([name, handler]) => [
      name,
      markWrapper(wrap(handler, name), [handler]),
    ]),
  );

/** Wraps a role's message, timer and toss handlers alike, and keeps its `bundles` and `acceptsNullInput`. Spread the result into the wrapping role. */
export const wrapHandlers = <Wrapped>(role: AnyRole, wrap: (handler: AnyHandler) => Wrapped) => ({
  ...mergeBundles(role),
  ...(role.acceptsNullInput && { acceptsNullInput: true }),
  on: mapHandlers(role.on, wrap),
  timer: mapHandlers(role.timer, wrap),
  toss: mapHandlers(role.toss, wrap),
});

/** Restarts a role after a crash: through its `recover` handler, or from its start if it has none. */
export const restartRole = (role: AnyRole, kept: unknown, self: Self): Step<unknown, unknown> =>
  role.recover === undefined ? role.start(self) : role.recover(kept as never, self);

/** Returns the `recover` handler of a role that wraps `inner`. */
export const wrapRecover = <Handler extends object>(inner: readonly AnyRole[], recover: Handler): Handler =>
  markWrapper(
    recover,
    inner.map((role) => role.recover ?? role.start),
  );

/**
 * A role of any protocol.
 *
 * @example
 * const createTrio = (role: AnyRole) => system({ nodes: 3, role, inputs: [0, 1, 1] });
 * // In the built-in role `ownBit`, each node decides its own input.
 * decisionsIn(run(createTrio(ownBit)).end)   // [0, 1]
 */
// biome-ignore lint/suspicious/noExplicitAny: handlers take their state as an argument, so only `any` accepts every role
export type AnyRole = Role<any, any, any>;

/** The type of a role's states. */
export type StateOf<Part> = Part extends { start: (self: never) => infer Answer }
  ? Exclude<Answer, readonly unknown[]>
  : never;

const ROLE_KEYS = [
  'start',
  'on',
  'timer',
  'toss',
  'stable',
  'recover',
  'needs',
  'bundles',
  'acceptsNullInput',
];

/** Validates a role and returns it. `what` names the role in errors. */
export function checkRole(what: string, given: unknown): AnyRole {
  const parts = checkRecord(what, given, 'a role, such as role({ start, on })');
  checkOptionNames(what, parts, ROLE_KEYS);
  if (parts.start === undefined) {
    throw new ArgumentError(
      `${what} must be a role, but has no \`start\` handler. Add start: () => initialState.`,
    );
  }
  for (const part of ROLE_KEYS) {
    const value = parts[part];
    if (value === undefined) continue;
    if (part === 'needs') checkNeeds(what, value);
    else if (part === 'acceptsNullInput') checkBoolean(`${what}: \`acceptsNullInput\``, value);
    else if (part === 'bundles') {
      const fields = checkRecord(`${what}: \`bundles\``, value, 'an object of field names by message type');
      for (const [type, field] of Object.entries(fields)) checkString(`${what}: \`bundles.${type}\``, field);
    } else if (part === 'on' || part === 'timer' || part === 'toss') {
      const handlers = checkRecord(`${what}: \`${part}\``, value, 'an object of handlers by name');
      for (const [name, handler] of Object.entries(handlers)) checkHandler(`${part} ${name}`, handler);
    } else {
      checkHandler(part, value);
    }
  }
  return given as AnyRole;

  function checkHandler(name: string, handler: unknown): void {
    if (typeof handler !== 'function')
      throw invalidArgument(`${what}: the handler '${name}'`, 'a function', handler);
  }
}

/**
 * Defines a role in the pure style: `role<State, Message>({ start, on: { … } })`. Validates the handlers, gives them their
 * types, and returns the same object. `machine` defines one whose handlers assign and call.
 *
 * Handlers create actions with imported functions, such as `send` and `decide`. A helper whose result gets more actions
 * should always return the array form, `[State, ...Action<Message>[]]`, so that you can write `[...helper(me),
 * decide(value)]`.
 *
 * `explore`, `fuzz` and the searches for attacks copy a machine's whole state at each step. So in those, the pure style is faster
 * if the state has a log with hundreds of entries.
 *
 * @throws ArgumentError if `start` is missing, a key is unknown, or a handler is not a function
 * @example
 * type Ping = { type: 'Ping' };
 * const echo = role<{ seen: number }, Ping>({
 *   start: ({ id }) => (id === 0 ? [{ seen: 0 }, send(1, { type: 'Ping' })] : { seen: 0 }),
 *   on: {
 *     Ping: (me, ping, from) => (me.seen < 2 ? [{ seen: me.seen + 1 }, send(from, ping)] : me),
 *   },
 * });
 * run(system({ nodes: 2, role: echo })).messages.length   // 5
 */
export function role<State, Message extends { readonly type: string }, Input = unknown>(
  handlers: Role<State, Message, Input>,
): Role<State, Message, Input> {
  checkRole('The argument of role()', handlers);
  return handlers;
}

export interface NamedHandler {
  readonly name: string;
  readonly handler: object;
}

/** Lists the user's functions behind a role's message, timer and toss handlers. */
export function listEventHandlers(role: AnyRole): NamedHandler[] {
  const handlers: NamedHandler[] = [];
  for (const kind of ['on', 'timer', 'toss'] as const) {
    for (const [event, wrapper] of Object.entries(role[kind] ?? {})) {
      for (const handler of unwrapHandler(wrapper)) handlers.push({ name: `${kind} ${event}`, handler });
    }
  }
  return handlers;
}

/** Lists a role's handlers, with the library's adapters and wrappers replaced by the functions that they call. */
export function listUserHandlers(role: AnyRole): NamedHandler[] {
  const named = [
    ['start', role.start] as const,
    ['recover', role.recover] as const,
    ['recover', role.stable] as const,
  ];
  const lifecycle = named.flatMap(([name, handler]) =>
    handler ? unwrapHandler(handler).map((inner) => ({ name, handler: inner })) : [],
  );
  return [...lifecycle, ...listEventHandlers(role)];
}
