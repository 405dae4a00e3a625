import { type Run, requireRun } from '../../engines/run-record.js';
import type { End } from '../../model/system.js';
import type { Value } from '../../model/value.js';
import type { Recording, Snapshotting } from '../../protocols/snapshots/chandy-lamport.js';
import { checkInteger, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { cutWhen, type TimedCut } from './consistent-cut.js';

/** A snapshot, put together from what each node has recorded. */
export interface Snapshot<State = unknown> {
  readonly number: number;
  /** By node: the state that it recorded; undefined where it has recorded none. */
  readonly states: readonly (State | undefined)[];
  /** The channels that were recorded, or are being recorded still, in the order of their receivers. */
  readonly channels: readonly ChannelState[];
  /** Whether every node has recorded its own state and all its channels. */
  readonly finished: boolean;
}

/** What was recorded on a channel, in the order in which it came. */
export interface ChannelState {
  readonly from: number;
  readonly to: number;
  readonly messages: readonly Value[];
  /** Whether it is being recorded still. */
  readonly recording: boolean;
}

/** A snapshot, and where in the run it lies. */
export interface PlacedSnapshot<State = unknown> extends Snapshot<State>, TimedCut {
  /** By node: when it had recorded all, in ms; null where it has not. The last one's is when the snapshot was there. */
  readonly finishedAt: readonly (number | null)[];
}

/**
 * The snapshot of that number, as far as it is recorded where the nodes stand. Outcomes and properties can ask about it.
 *
 * @param end where the nodes stand, each with the role that `snapshotting` makes
 * @param number which snapshot, from 1
 * @throws ArgumentError for what is no end of a run of such nodes, or no number
 * @example
 * const coins = role<{ coins: number }, never>({ start: ({ id }) => ({ coins: id + 5 }) });
 * const options = { topology: topology('ring', 2), initiators: [{ node: 0, at: 3 }] };
 * const watched = system({ nodes: 2, role: snapshotting(coins, options), network: { fifo: true } });
 * const { states, finished } = snapshotIn(run(watched).end, 1);
 * states     // [{ coins: 5 }, { coins: 6 }]
 * finished   // true
 */
export function snapshotIn<State = unknown>(end: End, number: number): Snapshot<State> {
  checkInteger('number of a snapshot', number, 1);
  if (!Array.isArray((end as Partial<End> | null | undefined)?.nodes)) {
    throw new ArgumentError(
      `snapshotIn takes where the nodes stand, such as the end of a run, but was given ${formatValue(end)}.`,
    );
  }
  const recordings = end.nodes.map(({ state }, node) => recordingsIn<State>(state, node)[number]);
  const channels = recordings.flatMap((mine, to) =>
    Object.entries(mine?.channels ?? {}).map(([key, messages]) => {
      const from = Number(key);
      return { from, to, messages, recording: mine?.recording.includes(from) ?? false };
    }),
  );
  return {
    number,
    states: recordings.map((mine) => mine?.state),
    channels,
    finished: recordings.every((mine) => mine?.finished === true),
  };
}

/**
 * The snapshot of that number that was taken in a run, and where it lies.
 *
 * @param run a run whose nodes have the role that `snapshotting` makes
 * @param number which snapshot, from 1
 * @throws ArgumentError for what is no such run, or no number
 * @example
 * const coins = role<{ coins: number }, never>({ start: ({ id }) => ({ coins: id + 5 }) });
 * const options = { topology: topology('ring', 2), initiators: [{ node: 0, at: 3 }] };
 * const watched = system({ nodes: 2, role: snapshotting(coins, options), network: { fifo: true } });
 * const { cut, at, finishedAt } = snapshotOf(run(watched), 1);
 * cut          // [2, 3]: two starts come first, then node 0's timer, and then the marker at node 1
 * at           // [3, 4]: when each has recorded its state
 * finishedAt   // [5, 4]
 */
export function snapshotOf<State = unknown>(run: Run, number: number): PlacedSnapshot<State> {
  const snapshot = snapshotIn<State>(requireRun('snapshotOf', run).end, number);
  const when = (holds: (mine: Recording | undefined) => boolean) =>
    cutWhen(run, (state, node) => holds(recordingsIn(state, node)[number]));
  // A node records its own state in an event in which it does nothing else.
  const { cut, at } = when((mine) => mine !== undefined);
  const finishedAt = when((mine) => mine?.finished === true).at;
  return { ...snapshot, cut, at, finishedAt };
}

/** What is held in a snapshot: of the states, and of the messages in channels. */
export interface Holdings<State> {
  readonly state: (state: State) => number;
  readonly message: (message: never) => number;
}

/**
 * The sum of what the recorded states and the recorded channels hold, such as the money of a bank. Where every node has
 * recorded its state, and the snapshot is right, it is what there is.
 *
 * @param snapshot by `snapshotOf` or `snapshotIn`
 * @param held `state`: how much a state holds; `message`: how much a message
 * @throws ArgumentError for what is no snapshot, or has no such functions
 * @example
 * const snapshot = { number: 1, states: [{ coins: 2 }, { coins: 3 }], channels: [], finished: true };
 * totalIn(snapshot, { state: ({ coins }) => coins, message: () => 0 })   // 5
 */
export function totalIn<State>(snapshot: Snapshot<State>, held: Holdings<State>): number {
  const { states, channels } = (snapshot ?? {}) as Partial<Snapshot<State>>;
  if (!Array.isArray(states) || !Array.isArray(channels)) {
    throw new ArgumentError(
      `totalIn takes a snapshot, such as snapshotOf(run, 1), but was given ${formatValue(snapshot)}.`,
    );
  }
  const { state, message } = (held ?? {}) as Partial<Holdings<State>>;
  if (typeof state !== 'function' || typeof message !== 'function') {
    throw new ArgumentError(
      `totalIn takes the functions { state, message } that say how much each holds, but was given ${formatValue(held)}.`,
    );
  }
  const inStates = (states as Snapshot<State>['states']).map((one) => (one === undefined ? 0 : state(one)));
  const inChannels = (channels as readonly ChannelState[]).flatMap(({ messages }) =>
    messages.map((one) => message(one as never)),
  );
  return [...inStates, ...inChannels].reduce((sum, one) => sum + one, 0);
}

/** What a node has recorded, by snapshot; nothing before its start. */
function recordingsIn<State>(state: unknown, node: number): { readonly [number: number]: Recording<State> } {
  if (state === null) return {};
  const { snapshots } = state as Partial<Snapshotting<State>>;
  if (typeof snapshots === 'object' && snapshots !== null) return snapshots;
  throw new ArgumentError(
    `Node ${node} takes no snapshots: its role has to be made by snapshotting(…), but its state is ${formatValue(state)}.`,
  );
}
