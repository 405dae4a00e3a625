import { markAsCache } from '../util/algorithms/memoize.js';
import { checkInteger, checkOptionNames } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { type Action, listOtherNodes, send, toss } from './actions.js';
import { mergeNeeds } from './network-requirements.js';
import {
  type AnyRole,
  checkRole,
  normalizeStep,
  type Role,
  restartRole,
  type Self,
  type StateOf,
  type Step,
  wrapHandlers,
  wrapRecover,
} from './role.js';

/** The state of a `stopping` node. */
export interface Stopping<State = unknown> {
  /** The number of messages it can still send. At 0 it has stopped. */
  readonly left: number;
  /** The inner role's state, or null if the node stopped before it started. */
  readonly state: State;
}

/** When a node stops, counted in messages sent to other nodes. */
export type StoppingOptions =
  /** Stop after exactly `after` messages. */
  | { readonly after: number }
  /** Stop after a uniformly random number of messages from 0 to `within`, chosen by a toss. */
  | { readonly within: number };

/** The roles that `stopping` has returned, whose crashes the engines do not see as faults, each with the role that it wraps. */
export const stoppingRoles = markAsCache(new WeakMap<AnyRole, AnyRole>());

/**
 * Wraps a role so that the node stops permanently after sending a number of messages, possibly in the middle of a
 * broadcast.
 *
 * Engines treat a handler's sends as atomic, so a crash falls before or after all of them. A real node sends one
 * message at a time (here in ascending order of id) and can fail in between. After its last message, this node drops
 * all further actions, including decisions. Engines still consider it up: `crashed` is false and `state.left` is 0. Only
 * `compare` counts it as crashed. An engine's crash and recovery does not change `left`.
 *
 * With `within`, the state is null until the toss resolves, which happens before any message arrives.
 *
 * @param role the behaviour until the node stops
 * @throws ArgumentError if `role` is invalid, a count is out of range, or not exactly one of `after` and `within` is
 *   given
 * @example
 * const shout = role<{}, { type: 'Hello' }>({ start: () => [{}, broadcast({ type: 'Hello' })] });
 * const silent = role<{}, never>({ start: () => ({}) });
 * const halfway = stopping(shout, { after: 2 });
 * const four = system({ nodes: 4, role: (id) => (id === 0 ? halfway : silent) });
 * run(four).messages.map(({ to }) => to)   // [1, 2]
 */
export function stopping<Part extends AnyRole>(
  role: Part,
  options: StoppingOptions,
  // biome-ignore lint/suspicious/noExplicitAny: the messages are those of the role, which only its handlers know
): Role<Stopping<StateOf<Part> | null> | null, any, any> {
  checkRole('The role passed to stopping()', role);
  const { after, within } = checkOptionNames('stopping()', options, ['after', 'within']);
  if ((after === undefined) === (within === undefined)) {
    throw new ArgumentError(
      'stopping() needs exactly one of `after` and `within`: the number of messages before the node stops.',
    );
  }
  if (after !== undefined) checkInteger('after of stopping()', after, 0);
  const sides = within === undefined ? 0 : checkInteger('within of stopping()', within, 0, 100_000) + 1;

  type State = Stopping | null;
  const begin = (left: number, self: Self): Step<State, unknown> =>
    left === 0 ? { left, state: null } : truncateActions(left, role.start(self), self);
  const start = (self: Self): Step<State, unknown> =>
    after === undefined ? [null, toss('stops after', sides)] : begin(after as number, self);

  const handlers = wrapHandlers(role, (handler) => (me: State, ...rest: unknown[]) => {
    if (me === null || me.left === 0) return me;
    return truncateActions(me.left, handler(me.state, ...rest), rest.at(-1) as Self);
  });
  const wrapped = {
    ...mergeNeeds(role),
    start,
    ...handlers,
    toss: {
      ...handlers.toss,
      ...(after === undefined && {
        'stops after': (_: State, face: number, self: Self) => begin(face, self),
      }),
    },
    stable: (me: State): State =>
      me === null || me.left === 0 ? me : { ...me, state: role.stable?.(me.state) ?? null },
    recover: wrapRecover([role], (kept: State, self: Self) => {
      // The node crashed before the toss resolved.
      if (kept === null) return start(self);
      if (kept.left === 0) return kept;
      return truncateActions(kept.left, restartRole(role, kept.state, self), self);
    }),
    // biome-ignore lint/suspicious/noExplicitAny: as above
  } as unknown as Role<Stopping<StateOf<Part> | null> | null, any, any>;
  stoppingRoles.set(wrapped, role);
  return wrapped;
}

/** Drops the actions that follow the node's last message. */
function truncateActions(left: number, result: unknown, self: Self): Step<Stopping, unknown> {
  const [state, ...actions] = normalizeStep<unknown, unknown>(result);
  const done: Action[] = [];
  let remaining = left;
  const expandBroadcast = (action: Action) =>
    action.action === 'broadcast' ? listOtherNodes(self).map((to) => send(to, action.message)) : action;
  for (const action of actions.flatMap(expandBroadcast)) {
    if (remaining === 0) break;
    done.push(action);
    if (action.action === 'send' && action.to !== self.id) remaining--;
  }
  return [{ left: remaining, state }, ...done];
}
