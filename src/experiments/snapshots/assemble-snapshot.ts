import { type Run, requireRun } from '../../engines/results/run-record.js';
import type { AnyState, End } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import type { Recording, Snapshotting } from '../../protocols/snapshots/chandy-lamport.js';
import { checkInteger, formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { NotInferred } from '../../util/arguments/not-inferred.js';
import { cutWhen, type TimedCut } from './consistent-cut.js';

/** A global snapshot, assembled from the nodes' recordings. */
export interface Snapshot<State = unknown> {
  readonly number: number;
  /** The state recorded by each node, or undefined if it has not recorded one. */
  readonly states: readonly (State | undefined)[];
  /** The channels recorded or still being recorded, ordered by receiver. */
  readonly channels: readonly ChannelState[];
  /** Whether every node has recorded its own state and all its channels. */
  readonly finished: boolean;
}

/** The messages recorded on a channel, in arrival order. */
export interface ChannelState {
  readonly from: number;
  readonly to: number;
  readonly messages: readonly Value[];
  /** Whether the channel is still being recorded. */
  readonly recording: boolean;
}

/** A snapshot with its cut in the run. */
export interface PlacedSnapshot<State = unknown> extends Snapshot<State>, TimedCut {
  /** The time in ms at which each node finished recording, or null. The snapshot is complete at the latest of these. */
  readonly finishedAt: readonly (number | null)[];
}

/**
 * Assembles a snapshot, as far as it is recorded, from the nodes' states. Use it in outcomes and properties.
 *
 * @param end the states of nodes wrapped by `snapshotting`
 * @param number the snapshot number, from 1
 * @throws ArgumentError if `end` does not hold such states, or `number` is not a positive integer
 * @example
 * const coins = role<{ coins: number }, never>({ start: ({ id }) => ({ coins: id + 5 }) });
 * const options = { topology: topology('ring', 2), initiators: [{ node: 0, at: 3 }] };
 * const watched = system({ nodes: 2, role: snapshotting(coins, options), network: { fifo: true } });
 * const { states, finished } = snapshotIn(run(watched).end, 1);
 * states     // [{ coins: 5 }, { coins: 6 }]
 * finished   // true
 */
export function snapshotIn<State = AnyState>(end: End, number: number): Snapshot<State> {
  checkInteger('number of a snapshot', number, 1);
  if (!Array.isArray((end as Partial<End> | null | undefined)?.nodes)) {
    throw new ArgumentError(
      `snapshotIn takes the states of the nodes, such as the end of a run, but was given ${formatValue(end)}.`,
    );
  }
  const recordings = end.nodes.map(({ state }, node) => getRecordings<State>(state, node)[number]);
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
 * Assembles a snapshot taken during a run, along with its cut.
 *
 * @param run a run of nodes wrapped by `snapshotting`
 * @param number the snapshot number, from 1
 * @throws ArgumentError if `run` is not such a run, or `number` is not a positive integer
 * @example
 * const coins = role<{ coins: number }, never>({ start: ({ id }) => ({ coins: id + 5 }) });
 * const options = { topology: topology('ring', 2), initiators: [{ node: 0, at: 3 }] };
 * const watched = system({ nodes: 2, role: snapshotting(coins, options), network: { fifo: true } });
 * const { cut, at, finishedAt } = snapshotOf(run(watched), 1);
 * cut          // [2, 3]: two starts come first, then node 0's timer, and then the marker at node 1
 * at           // [3, 4]: when each has recorded its state
 * finishedAt   // [5, 4]
 */
export function snapshotOf<State = AnyState>(run: Run, number: number): PlacedSnapshot<NotInferred<State>> {
  const snapshot = snapshotIn<NotInferred<State>>(requireRun('snapshotOf', run).end, number);
  const when = (holds: (mine: Recording | undefined) => boolean) =>
    cutWhen(run, (state, node) => holds(getRecordings(state, node)[number]));
  // The event in which a node records its state does not change the computation.
  const { cut, at } = when((mine) => mine !== undefined);
  const finishedAt = when((mine) => mine?.finished === true).at;
  return { ...snapshot, cut, at, finishedAt };
}

/** Functions that give the quantity held by a node's state and by a message in transit. */
export interface Holdings<State> {
  readonly state: (state: State) => number;
  // biome-ignore lint/suspicious/noExplicitAny: `(transfer) => transfer.amount` must compile without a type
  readonly message: (message: any) => number;
}

/**
 * Sums a quantity, such as money, over the recorded states and channels. For a complete, correct snapshot of a
 * conserved quantity, this is the true total.
 *
 * @param snapshot from `snapshotOf` or `snapshotIn`
 * @param held `state`: the quantity in a state; `message`: the quantity in a message
 * @throws ArgumentError if `snapshot` is not a snapshot, or `held` lacks either function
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
      `totalIn takes the functions { state, message } that return the amount in each, but was given ${formatValue(held)}.`,
    );
  }
  const inStates = (states as Snapshot<State>['states']).map((one) => (one === undefined ? 0 : state(one)));
  const inChannels = (channels as readonly ChannelState[]).flatMap(({ messages }) =>
    messages.map((one) => message(one)),
  );
  return [...inStates, ...inChannels].reduce((sum, one) => sum + one, 0);
}

/** Returns a node's recordings by snapshot number. They are empty before its start. */
function getRecordings<State>(state: unknown, node: number): { readonly [number: number]: Recording<State> } {
  if (state === null) return {};
  const { snapshots } = state as Partial<Snapshotting<State>>;
  if (typeof snapshots === 'object' && snapshots !== null) return snapshots;
  throw new ArgumentError(
    `Node ${node} takes no snapshots: its state, ${formatValue(state)}, contains no snapshot data. Wrap its role in snapshotting(…).`,
  );
}
