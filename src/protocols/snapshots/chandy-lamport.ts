import { send } from '../../model/actions.js';
import { mergeNeeds } from '../../model/network-requirements.js';
import { type AnyRole, checkRole, type Role, type Self, type Step } from '../../model/role.js';
import type { Value } from '../../model/values/value.js';
import { checkOptionNames } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { checkInitiators, createInitiatorTimers, type Initiator } from '../initiator-timers.js';
import { checkTopology, sendersTo, type Topology } from '../topology.js';
import { type WrapperStep, wrapComputation } from './wrap-computation.js';

/*
 * Distributed snapshots (K. M. Chandy and L. Lamport, "Distributed snapshots: determining global states of distributed
 * systems", ACM TOCS 3 (1985)), following the slide "Chandy-Lamport Distributed Snapshots". The computation runs
 * undisturbed while its nodes record a global state. There are three limits:
 *
 * - Channels must be FIFO and lossless.
 * - The computation may only send on the topology's channels, which carry the markers. Any other send is an error.
 * - A message whose type the receiver does not handle is not recorded.
 */

/** A marker, sent once per channel and snapshot. Messages sent before it belong to the snapshot. */
export interface MarkerMessage {
  readonly type: 'Marker';
  readonly snapshot: number;
}

/**
 * Creates the marker of a snapshot.
 *
 * @example
 * Marker(2)   // { type: 'Marker', snapshot: 2 }
 */
export const Marker = (snapshot: number): MarkerMessage => ({ type: 'Marker', snapshot });

/** What a node has recorded for one snapshot. */
export interface Recording<State = unknown> {
  /** Its own state. */
  readonly state: State;
  /** The messages recorded on each incoming channel, by sender, in arrival order. */
  readonly channels: { readonly [from: number]: readonly Value[] };
  /** The senders of the channels that are still being recorded. */
  readonly recording: readonly number[];
  /** True once the node has stopped recording all of its channels. */
  readonly finished: boolean;
}

/** The state of a `snapshotting` node: the computation's own state, and the recordings by snapshot number. */
export interface Snapshotting<State = unknown> {
  readonly own: State;
  readonly snapshots: { readonly [snapshot: number]: Recording<State> };
}

/** The options of `snapshotting`. */
export interface SnapshotOptions {
  /** The channels. */
  readonly topology: Topology;
  /** Each entry starts a snapshot `at` ms after its node starts. Snapshots are numbered from 1 in this order. */
  readonly initiators: readonly Initiator[];
}

const CHANNELS = {
  noDuplicates: 'a duplicate would be recorded as a message in transit',
  inOrder: 'a marker must separate the messages sent before it from those sent after it',
};

/** Replaces a node's recording of one snapshot. */
const withRecording = <State>(me: Snapshotting<State>, snapshot: number, mine: Recording<State>) => ({
  ...me,
  snapshots: { ...me.snapshots, [snapshot]: mine },
});

/**
 * Wraps a role so that it takes Chandy–Lamport snapshots (slide "Chandy-Lamport Distributed Snapshots") without
 * changing its behaviour. Wrap the role of every node. The network needs `fifo: true` and no duplication.
 *
 * Source: K. M. Chandy and L. Lamport, "Distributed snapshots" (1985), sections 3.1 and 3.2.
 *
 * @param computation the role to record. It may only send on the topology's channels.
 * @param options `topology`: the channels; `initiators`: who starts a snapshot, in ms after its own start
 * @throws ArgumentError if the role, the topology or an initiator is invalid, or the role already has a `Marker`
 *   message or a timer named like 'snapshot 1'
 * @example
 * const hello = role<{ heard: number }, { type: 'Hello' }>({
 *   start: ({ id }) => [{ heard: 0 }, send(1 - id, { type: 'Hello' })],
 *   on: { Hello: (me) => ({ heard: me.heard + 1 }) },
 * });
 * const watched = snapshotting(hello, {
 *   topology: topology('complete', 2),
 *   initiators: [{ node: 0, at: 0 }],
 * });
 * const { end } = run(system({ nodes: 2, role: watched, network: { fifo: true } }));
 * const [a, b] = end.nodes.map(({ state }) => (state as Snapshotting).snapshots[1]);
 * a?.state      // { heard: 0 }
 * a?.channels   // { 1: [{ type: 'Hello' }] }: it was in transit
 * b?.state      // { heard: 1 }
 */
export function snapshotting<State, Message extends { readonly type: string }, Input = unknown>(
  computation: Role<State, Message, Input>,
  options: SnapshotOptions,
): Role<Snapshotting<State>, Message | MarkerMessage, Input> {
  const own = checkComputation(computation);
  checkOptionNames('snapshotting()', options, ['topology', 'initiators']);
  const topology = checkTopology('snapshotting()', options.topology);
  const initiators = checkInitiators('snapshotting()', options.initiators, topology.out.length);
  type Me = Snapshotting<State>;

  // Records its own state, and sends a marker into each outgoing channel. From now on it records what comes in on all
  // incoming channels.
  const record = (me: Me, snapshot: number, { id }: Self): WrapperStep<Me> => {
    const recording = sendersTo(topology, id);
    const channels = Object.fromEntries(recording.map((from) => [from, []]));
    const mine = { state: me.own, channels, recording, finished: recording.length === 0 };
    const outgoing = topology.out[id] as readonly number[];
    return [withRecording(me, snapshot, mine), ...outgoing.map((to) => send(to, Marker(snapshot)))];
  };

  // The marker ends the recording of its channel. The messages recorded so far are the channel's state.
  const stop = (me: Me, snapshot: number, channel: number): Me => {
    const mine = me.snapshots[snapshot] as Recording<State>;
    const recording = mine.recording.filter((from) => from !== channel);
    return withRecording(me, snapshot, { ...mine, recording, finished: recording.length === 0 });
  };

  // Any node may initiate a snapshot. Here a timer triggers it.
  const timers = createInitiatorTimers(
    'snapshot',
    initiators,
    (snapshot) => (me: Me, self: Self) => record(me, snapshot, self),
  );

  // The marker rule, which is the same for all nodes.
  const onMarker = (me: Me, { snapshot }: MarkerMessage, from: number, self: Self): Step<Me, unknown> => {
    // Case 1: it is the first, so the node's own state is not recorded yet.
    if (!(snapshot in me.snapshots)) {
      const [after, ...markers] = record(me, snapshot, self);
      // The slide omits this: later messages on this channel were sent after the marker, so its state is empty.
      return [stop(after, snapshot, from), ...markers];
    }
    // Case 2: it is not the first.
    return stop(me, snapshot, from);
  };

  /** Adds a message of the computation to every snapshot that is recording its channel. */
  const recordMessage = (me: Me, message: Value, from: number): Me => {
    const snapshots = Object.entries(me.snapshots).map(([snapshot, mine]) => {
      if (!mine.recording.includes(from)) return [snapshot, mine];
      const channel = [...(mine.channels[from] as readonly Value[]), message];
      return [snapshot, { ...mine, channels: { ...mine.channels, [from]: channel } }];
    });
    return { ...me, snapshots: Object.fromEntries(snapshots) };
  };

  const inner = wrapComputation<Me>(own, topology, { snapshots: {} }, recordMessage);
  const wrapped = {
    ...inner,
    ...mergeNeeds(own, { needs: CHANNELS }),
    start: (self: Self) => [...inner.start(self), ...timers.set(self)],
    on: { ...inner.on, Marker: onMarker },
    timer: { ...inner.timer, ...timers.timer },
  };
  return wrapped as unknown as Role<Snapshotting<State>, Message | MarkerMessage, Input>;
}

function checkComputation(given: unknown): AnyRole {
  const own = checkRole('The role passed to snapshotting()', given);
  const timer = Object.keys(own.timer ?? {}).find((name) => /^snapshot \d+$/.test(name));
  if (own.on !== undefined && 'Marker' in own.on) {
    throw new ArgumentError(
      "The role passed to snapshotting() handles a message type 'Marker', which snapshotting() reserves. Rename it.",
    );
  }
  if (timer === undefined) return own;
  throw new ArgumentError(
    `The role passed to snapshotting() has a timer '${timer}', a name that snapshotting() reserves. Rename it.`,
  );
}
