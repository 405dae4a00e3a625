import { checkInteger, checkOptionNames } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { type Action, send, toss } from './actions.js';
import { mergeNeeds } from './network-requirements.js';
import {
  type AnyRole,
  checkRole,
  normalizeStep,
  type Role,
  type Self,
  type StateOf,
  type Step,
} from './role.js';

/** The state of a node that is going to stop. */
export interface Stopping<State = unknown> {
  /** How many more messages it can send. At 0 it has stopped. */
  readonly left: number;
  /** The state of the role; null where the node stopped before it began. */
  readonly state: State;
}

/** When a node stops, in messages to other nodes. */
export type StoppingOptions =
  /** After exactly so many. */
  | { readonly after: number }
  /** After 0 to so many, all equally likely: this is a toss. */
  | { readonly within: number };

/**
 * A node that stops for good, also in the middle of a broadcast.
 *
 * In an engine a handler sends all its messages at once, and a crash comes before or after that. A real node sends one
 * message after the other, here in the order of the nodes' numbers, and may stop in between. So this node has a number
 * of messages that it can send. After the last one it does nothing more that its role asks for, and does not even
 * decide. (For an engine it is up: `crashed` of its end is false, and `state.left` is 0.) A crash with recovery, by an
 * engine, does not change how many messages are left.
 *
 * Its state is null until the toss, if there is one, has shown; no message can come before.
 *
 * @param role what it does until then
 * @throws ArgumentError for what is no role, or where there is neither `after` nor `within`, or a number out of range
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
  checkRole('The role of stopping', role);
  checkOptionNames('stopping', options, ['after', 'within']);
  const { after, within } = options as { readonly after?: unknown; readonly within?: unknown };
  if ((after === undefined) === (within === undefined)) {
    throw new ArgumentError('stopping needs either after or within, a number of messages.');
  }
  if (after !== undefined) checkInteger('after of stopping', after, 0);
  const sides = within === undefined ? 0 : checkInteger('within of stopping', within, 0, 100_000) + 1;

  type State = Stopping | null;
  type Handler = (...given: unknown[]) => Step<unknown, unknown>;
  const begin = (left: number, self: Self): Step<State, unknown> =>
    left === 0 ? { left, state: null } : cutShort(left, role.start(self), self);
  const start = (self: Self): Step<State, unknown> =>
    after === undefined ? [null, toss('stops after', sides)] : begin(after as number, self);

  const handlers = (kind: 'on' | 'timer' | 'toss') =>
    Object.fromEntries(
      Object.entries((role[kind] ?? {}) as { readonly [event: string]: Handler }).map(([event, handler]) => [
        event,
        (me: State, ...rest: unknown[]) =>
          me === null || me.left === 0
            ? me
            : cutShort(me.left, handler(me.state, ...rest), rest.at(-1) as Self),
      ]),
    );
  return {
    ...mergeNeeds(role),
    start,
    on: handlers('on'),
    timer: handlers('timer'),
    toss: {
      ...handlers('toss'),
      ...(after === undefined && {
        'stops after': (_: State, face: number, self: Self) => begin(face, self),
      }),
    },
    stable: (me: State): State =>
      me === null || me.left === 0 ? me : { ...me, state: role.stable?.(me.state) ?? null },
    recover: (kept: State, self: Self) => {
      // It crashed before the toss had shown.
      if (kept === null) return start(self);
      if (kept.left === 0) return kept;
      const answer = role.recover === undefined ? role.start(self) : role.recover(kept.state as never, self);
      return cutShort(kept.left, answer, self);
    },
    // biome-ignore lint/suspicious/noExplicitAny: as above
  } as unknown as Role<Stopping<StateOf<Part> | null> | null, any, any>;
}

/** The part of a handler's answer that happens before the node stops. */
function cutShort(left: number, answer: unknown, self: Self): Step<Stopping, unknown> {
  const [state, ...actions] = normalizeStep<unknown, unknown>(answer);
  const done: Action[] = [];
  let more = left;
  for (const action of actions.flatMap((one) => oneByOne(one, self))) {
    if (more === 0) break;
    done.push(action);
    if (action.action === 'send' && action.to !== self.id) more--;
  }
  return [{ left: more, state }, ...done];
}

/** A broadcast as single messages. */
function oneByOne(action: Action, { id, nodes }: Self): readonly Action[] {
  if (action.action !== 'broadcast') return [action];
  const others = Array.from({ length: nodes }, (_, to) => to).filter((to) => to !== id);
  return others.map((to) => send(to, action.message));
}
