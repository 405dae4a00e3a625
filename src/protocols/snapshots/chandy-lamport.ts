/*
 * Distributed snapshots (slide "Chandy-Lamport Distributed Snapshots"; notebook 01). The nodes record a
 * consistent global state, including the messages in transit, while their computation runs undisturbed.
 *
 * 1. Any node may initiate a snapshot. It records its own state, sends a marker on each outgoing channel, and
 *    starts recording each incoming channel.
 * 2. A node that receives a marker does the same, unless it has already recorded its state. In either case,
 *    it stops recording the marker's channel.
 * 3. A message that arrives on a channel that is being recorded belongs to the state of that channel.
 *
 * A node has finished once a marker has arrived on each of its incoming channels. There are three limits:
 *
 * - Channels must be FIFO and lossless.
 * - The computation may only send on the topology's channels, which carry the markers. Any other send is an
 *   error.
 * - A message whose type the receiver does not handle is not recorded.
 */
import { send } from '../../model/actions.js';
import { mergeNeeds } from '../../model/network-requirements.js';
import { type AnyRole, checkRole, type Role, type Self, type Step } from '../../model/role.js';
import type { Value } from '../../model/values/value.js';
import { checkOptionNames } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { checkInitiators, createInitiatorTimers, type Initiator } from '../initiator-timers.js';
import { checkTopology, sendersTo, type Topology } from '../topology.js';
import { type WrapperStep, wrapComputation } from './wrap-computation.js';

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

// 1. A node records its state and sends its markers in one step, so that no message of the computation comes
// between them.
function recordState(
  me: Snapshotting,
  snapshot: number,
  topology: Topology,
  { id }: Self,
): WrapperStep<Snapshotting> {
  const incoming = sendersTo(topology, id);
  const outgoing = topology.out[id] as readonly number[];
  const recorded: Recording = {
    state: me.own,
    channels: Object.fromEntries(incoming.map((from) => [from, []])),
    recording: incoming,
    finished: incoming.length === 0,
  };
  const markers = outgoing.map((to) => send(to, Marker(snapshot)));
  return [replaceRecording(me, snapshot, recorded), ...markers];
}

// 2. The marker rule, which the initiator follows too.
function receiveMarker(
  me: Snapshotting,
  snapshot: number,
  from: number,
  topology: Topology,
  self: Self,
): Step<Snapshotting, unknown> {
  const hasRecordedState = snapshot in me.snapshots;
  if (hasRecordedState) return stopRecording(me, snapshot, from);

  const [after, ...markers] = recordState(me, snapshot, topology, self);
  // The slide omits that the first marker's channel is recorded as empty. If B's first marker comes from A,
  // and B went on recording that channel, it would wait forever: A sends only one marker.
  return [stopRecording(after, snapshot, from), ...markers];
}

function stopRecording(me: Snapshotting, snapshot: number, from: number): Snapshotting {
  const recorded = me.snapshots[snapshot] as Recording;
  const recording = recorded.recording.filter((sender) => sender !== from);
  return replaceRecording(me, snapshot, { ...recorded, recording, finished: recording.length === 0 });
}

// 3. A message is added to every snapshot that is recording its channel. Suppose that A and B have $100 each,
// and A records its state while $10 from B is in transit. B then records $90. The $10 reaches A before B's
// marker, so the total is $200.
function recordMessage(me: Snapshotting, message: Value, from: number): Snapshotting {
  const snapshots = Object.entries(me.snapshots).map(([snapshot, recorded]) => {
    if (!recorded.recording.includes(from)) return [snapshot, recorded];
    const inTransit = [...(recorded.channels[from] as readonly Value[]), message];
    const channels = { ...recorded.channels, [from]: inTransit };
    return [snapshot, { ...recorded, channels }];
  });
  return { ...me, snapshots: Object.fromEntries(snapshots) };
}

function replaceRecording(me: Snapshotting, snapshot: number, recorded: Recording): Snapshotting {
  const snapshots = { ...me.snapshots, [snapshot]: recorded };
  return { ...me, snapshots };
}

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

/** The options of `snapshotting`. */
export interface SnapshotOptions {
  /** The channels. */
  readonly topology: Topology;
  /** Each entry starts a snapshot `at` ms after its node starts. Snapshots are numbered from 1 in this order. */
  readonly initiators: readonly Initiator[];
}

const CHANNELS = {
  noDuplicates: 'a duplicate would be recorded as a message in transit',
  inOrder:
    "a marker must separate the messages sent before it from those sent after it (to see it fail, run snapshot({ channels: 'unordered', delay: 'uniform:1:4', loss: 0 }), or give a system of your own the role mutantSnapshotting('none', …))",
};

/**
 * Wraps a role so that it takes Chandy–Lamport snapshots (slide "Chandy-Lamport Distributed Snapshots") without
 * changing its behaviour. Wrap the role of every node. The network needs `fifo: true` and no duplication.
 *
 * Source: K. M. Chandy and L. Lamport, "Distributed snapshots", ACM TOCS 3 (1985), sections 3.1 and 3.2.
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

  // An initiator's timer triggers rule 1, a marker rule 2, and any other message rule 3.
  const timers = createInitiatorTimers(
    'snapshot',
    initiators,
    (snapshot) => (me: Snapshotting, self: Self) => recordState(me, snapshot, topology, self),
  );
  const onMarker = (me: Snapshotting, { snapshot }: MarkerMessage, from: number, self: Self) =>
    receiveMarker(me, snapshot, from, topology, self);
  const inner = wrapComputation<Snapshotting>(own, topology, { snapshots: {} }, recordMessage);

  const wrapped = {
    ...inner,
    ...mergeNeeds(own, { needs: CHANNELS }),
    start: (self: Self) => [...inner.start(self), ...timers.set(self)],
    on: { ...inner.on, Marker: onMarker },
    timer: { ...inner.timer, ...timers.timer },
  };
  snapshotRoles.add(wrapped);
  return wrapped as unknown as Role<Snapshotting<State>, Message | MarkerMessage, Input>;
}

/** The roles that `snapshotting` has returned. A caption may give their rule, which a changed copy need not follow. */
export const snapshotRoles = new WeakSet<object>();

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
