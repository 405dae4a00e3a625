import { formatValue } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import type { Delay } from './network.js';
import { runningHandler } from './step/step-limits.js';
import type { Value } from './values/value.js';

/** A request that a handler returns along with its next state. Create one with `send`, `setTimer`, `decide` and so on. */
export type Action<Message = unknown> =
  | { readonly action: 'send'; readonly to: number; readonly message: Message }
  | { readonly action: 'broadcast'; readonly message: Message }
  | { readonly action: 'setTimer'; readonly name: string; readonly delay: number | Delay }
  | { readonly action: 'cancelTimer'; readonly name: string }
  | { readonly action: 'toss'; readonly name: string; readonly sides: number }
  | { readonly action: 'flip'; readonly name: string; readonly chance: number }
  | { readonly action: 'decide'; readonly value: Value };

/**
 * Any value. As a constraint, its last member makes TypeScript keep the literal types in a message, such as `type: 'Prepare'`,
 * where it would otherwise widen them: in a spread, a callback or an array.
 */
// biome-ignore lint/complexity/noBannedTypes: `{} | null | undefined` is `unknown`, which would absorb the last member
export type AnyMessage = {} | null | undefined | Literals;
type Literals = { readonly [field: string]: '' | 0 | true | Literals | readonly Literals[] };

/**
 * The name of the function below that was called last. In a `machine`, such a call is a mistake, because nothing returns its
 * result.
 */
export const lastAction: { name: string | null } = { name: null };

function createAction<Created extends Action>(name: string, action: Created): Created {
  lastAction.name = name;
  runningHandler.counter?.add(name, 0);
  return action;
}

/**
 * Sends a message to one node. A message to the sender itself is never lost and arrives immediately.
 *
 * @param to the receiver's id, from 0
 * @param message plain data with a `type`
 * @example
 * send(2, { type: 'Ping' })   // { action: 'send', to: 2, message: { type: 'Ping' } }
 */
export const send = <Message extends AnyMessage>(to: number, message: Message): Action<Message> =>
  createAction('send', { action: 'send', to, message });

/**
 * Sends a message to every *other* node, in ascending order of id.
 *
 * @param message plain data with a `type`
 * @example
 * const shout = role<{}, { type: 'Hello' }>({
 *   start: ({ id }) => (id === 0 ? [{}, broadcast({ type: 'Hello' })] : {}),
 * });
 * run(system({ nodes: 4, role: shout })).messages.map(({ to }) => to)   // [1, 2, 3]
 */
export const broadcast = <Message extends AnyMessage>(message: Message): Action<Message> =>
  createAction('broadcast', { action: 'broadcast', message });

/**
 * Sends a message to every node, including the sender (the slides' "to everyone"). Returns an array of actions, so
 * spread it into the handler's result: `[me, ...toEveryone(self, message)]`.
 *
 * @param self the handler's `self` argument
 * @throws ArgumentError if `self` has no numeric `id`
 * @example
 * toEveryone({ id: 1 }, Collect(3)).map(({ action }) => action)   // ['broadcast', 'send']
 */
export const toEveryone = <Message extends AnyMessage>(
  self: { readonly id: number },
  message: Message,
): Action<Message>[] => {
  if (typeof (self as { id?: unknown } | null | undefined)?.id !== 'number') {
    throw new ArgumentError(
      `The first argument of toEveryone must be the handler's \`self\`, but is ${formatValue(self)}. Call toEveryone(self, message).`,
    );
  }
  return [broadcast(message), createAction('toEveryone', { action: 'send', to: self.id, message })];
};

/**
 * Starts a timer that calls the role's `timer[name]` handler after `delay` ms. Setting a running timer restarts it.
 *
 * The delay can be any distribution that a network accepts, such as `uniform(150, 300)`. `explore` has no clock and
 * ignores the delay; `solve` accepts only constant delays.
 *
 * @param name one of the role's timers
 * @param delay in ms, at least 0; or `uniform(low, high)`, `exponential(mean)` or `pareto({ least, shape })`
 * @example
 * const patient = role<{ rang: boolean }, never>({
 *   start: () => [{ rang: false }, setTimer('wake', 5)],
 *   timer: { wake: () => ({ rang: true }) },
 * });
 * run(system({ nodes: 1, role: patient })).events.map(({ time }) => time)   // [0, 5]
 *
 * const candidate = role<{ leads: boolean }, never>({
 *   start: () => [{ leads: false }, setTimer('election', uniform(150, 300))],
 *   timer: { election: () => ({ leads: true }) },
 * });
 * const { time } = run(system({ nodes: 1, role: candidate })).events[1];
 * time >= 150 && time <= 300   // true
 */
export const setTimer = (name: string, delay: number | Delay): Action<never> =>
  createAction('setTimer', { action: 'setTimer', name, delay });

/**
 * Cancels a timer. Does nothing if the timer is not running.
 *
 * @param name one of the role's timers
 * @example
 * const asleep = role<{ rang: boolean }, never>({
 *   start: () => [{ rang: false }, setTimer('wake', 5), cancelTimer('wake')],
 *   timer: { wake: () => ({ rang: true }) },
 * });
 * run(system({ nodes: 1, role: asleep })).end.nodes[0].state   // { rang: false }
 */
export const cancelTimer = (name: string): Action<never> =>
  createAction('cancelTimer', { action: 'cancelTimer', name });

/**
 * Rolls a fair die. The role's `toss[name]` handler immediately receives a face from 0 to `sides` − 1.
 *
 * @param name one of the role's tosses
 * @param sides the number of faces, at least 1
 * @example
 * const gambler = role<{}, never>({
 *   start: () => [{}, toss('coin', 2)],
 *   toss: { coin: (me, face) => [me, decide(face)] },
 * });
 * const heads = { heads: ({ nodes }: End) => nodes[0].decided === 1 };
 * sample(system({ nodes: 1, role: gambler, outcomes: heads })).heads.rate   // about 0.5
 */
export const toss = (name: string, sides: number): Action<never> =>
  createAction('toss', { action: 'toss', name, sides });

/**
 * Flips a biased coin. The role's `toss[name]` handler immediately receives 1 with probability `chance`, and 0
 * otherwise.
 *
 * @param name one of the role's tosses
 * @param chance from 0 to 1
 * @example
 * const moody = role<{}, never>({
 *   start: () => [{}, flip('mood', 0.2)],
 *   toss: { mood: (me, face) => [me, decide(face === 1 ? 'retreat' : 'attack')] },
 * });
 * const retreat = ({ nodes }: End) => nodes[0].decided === 'retreat';
 * sample(system({ nodes: 1, role: moody, outcomes: { retreat } }), { trials: 100_000 }).retreat.rate   // about 0.2
 */
export const flip = (name: string, chance: number): Action<never> =>
  createAction('flip', { action: 'flip', name, chance });

/**
 * Decides a value irrevocably. A second, different decision is recorded and reported as a violation.
 *
 * @param value plain data
 * @example
 * const hasty = role<{}, never>({ start: () => [{}, decide('attack')] });
 * run(system({ nodes: 1, role: hasty })).end.nodes[0].decided   // 'attack'
 */
export const decide = (value: Value): Action<never> => createAction('decide', { action: 'decide', value });

/** Lists the ids of all nodes except this one, in ascending order. */
export const listOtherNodes = ({ id, nodes }: { readonly id: number; readonly nodes: number }): number[] =>
  Array.from({ length: nodes }, (_, node) => node).filter((node) => node !== id);
