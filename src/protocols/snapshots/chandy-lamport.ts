import { send } from '../../model/actions.js';
import { mergeNeeds } from '../../model/network-requirements.js';
import { type AnyRole, checkRole, type Role, type Self, type Step } from '../../model/role.js';
import type { Value } from '../../model/value.js';
import { checkOptionNames } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { checkInitiators, createInitiatorTimers, type Initiator } from '../initiators.js';
import { checkTopology, sendersTo, type Topology } from '../topology.js';
import { type WrapperStep, wrapComputation } from './wrap-computation.js';

/*
 * Distributed snapshots (K. M. Chandy and L. Lamport, "Distributed snapshots: determining global states of distributed
 * systems", ACM TOCS 3 (1985)), in the words and the order of the slide "Chandy-Lamport Distributed Snapshots". A
 * computation goes on as it would by itself, while its nodes record its state. Three limits:
 *
 * - Channels must keep the order of their messages, and lose none.
 * - The computation sends along the channels of the topology only, which are those that markers go through. It is
 *   refused where it does not.
 * - A message of a type that its receiver has no handler for is not seen, and so not recorded.
 */

/** Goes through each channel once for each snapshot: what was sent before it belongs to the snapshot, the rest does not. */
export interface MarkerMessage {
  readonly type: 'Marker';
  readonly snapshot: number;
}

/**
 * The marker of a snapshot.
 *
 * @example
 * Marker(2)   // { type: 'Marker', snapshot: 2 }
 */
export const Marker = (snapshot: number): MarkerMessage => ({ type: 'Marker', snapshot });

/** What a node has recorded for one snapshot. */
export interface Recording<State = unknown> {
  /** Its own state. */
  readonly state: State;
  /** For each incoming channel, by its sender, the messages recorded on it, in the order in which they came. */
  readonly channels: { readonly [from: number]: readonly Value[] };
  /** The senders of the channels that are still being recorded. */
  readonly recording: readonly number[];
  /** Whether no channel is: then the node has recorded all that it can. */
  readonly finished: boolean;
}

/** A node of a computation that is recorded: the computation's own state, and what was recorded, by snapshot. */
export interface Snapshotting<State = unknown> {
  readonly own: State;
  readonly snapshots: { readonly [snapshot: number]: Recording<State> };
}

/** Who takes snapshots of what, and when. */
export interface SnapshotOptions {
  /** The channels. */
  readonly topology: Topology;
  /** Each takes a snapshot, `at` so many ms after its node has started. The first is number 1, and so on. */
  readonly initiators: readonly Initiator[];
}

const CHANNELS = {
  noDuplicates: 'a copy would be recorded as a message that is under way',
  inOrder: 'a marker divides what was sent before it from what was sent after it',
};

/** A node with what it has recorded for a snapshot now. */
const recorded = <State>(me: Snapshotting<State>, snapshot: number, mine: Recording<State>) => ({
  ...me,
  snapshots: { ...me.snapshots, [snapshot]: mine },
});

/**
 * A role, and snapshots taken of what it does (slide "Chandy-Lamport Distributed Snapshots"). Every node has to be
 * wrapped so, as each has its part in a snapshot; the role goes on as it would by itself. Channels must keep the order
 * of their messages, and add none: give the network `fifo: true`, and no duplication.
 *
 * Source: K. M. Chandy and L. Lamport, "Distributed snapshots" (1985), sections 3.1 and 3.2.
 *
 * @param computation what the nodes do besides; it sends along the channels of the topology only
 * @param options `topology`: the channels; `initiators`: who takes a snapshot, and when, in ms after its start
 * @throws ArgumentError for what is no role, a role that uses the names Marker or 'snapshot 1' itself, what is no
 *   topology, or an initiator that is no node of it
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
 * a?.channels   // { 1: [{ type: 'Hello' }] }: it was under way
 * b?.state      // { heard: 1 }
 */
export function snapshotting<State, Message extends { readonly type: string }, Input = unknown>(
  computation: Role<State, Message, Input>,
  options: SnapshotOptions,
): Role<Snapshotting<State>, Message | MarkerMessage, Input> {
  const own = checkedComputation(computation);
  const { topology, initiators } = checkedOptions(options);
  type Me = Snapshotting<State>;

  // Records its own state, and sends a marker into each outgoing channel. From now on it records what comes in on all
  // incoming channels.
  const record = (me: Me, snapshot: number, { id }: Self): WrapperStep<Me> => {
    const recording = sendersTo(topology, id);
    const channels = Object.fromEntries(recording.map((from) => [from, []]));
    const mine = { state: me.own, channels, recording, finished: recording.length === 0 };
    const outgoing = topology.out[id] as readonly number[];
    return [recorded(me, snapshot, mine), ...outgoing.map((to) => send(to, Marker(snapshot)))];
  };

  // What has been recorded on a channel when the marker comes is its state; it is not recorded any longer.
  const stop = (me: Me, snapshot: number, channel: number): Me => {
    const mine = me.snapshots[snapshot] as Recording<State>;
    const recording = mine.recording.filter((from) => from !== channel);
    return recorded(me, snapshot, { ...mine, recording, finished: recording.length === 0 });
  };

  // Whoever likes may begin: here a timer tells it when.
  const taken = createInitiatorTimers(
    'snapshot',
    initiators,
    (snapshot) => (me: Me, self: Self) => record(me, snapshot, self),
  );

  // What everyone does with a marker, whoever has begun.
  const onMarker = (me: Me, { snapshot }: MarkerMessage, from: number, self: Self): Step<Me, unknown> => {
    // Case 1: it is the first, so the node's own state is not recorded yet.
    if (!(snapshot in me.snapshots)) {
      const [after, ...markers] = record(me, snapshot, self);
      // The slide leaves this part out: what comes on that channel now was sent after the marker. Its state is empty.
      return [stop(after, snapshot, from), ...markers];
    }
    // Case 2: it is not the first.
    return stop(me, snapshot, from);
  };

  /** A message of the computation: kept by all snapshots that are recording its channel. */
  const keep = (me: Me, message: Value, from: number): Me => {
    const snapshots = Object.entries(me.snapshots).map(([snapshot, mine]) => {
      if (!mine.recording.includes(from)) return [snapshot, mine];
      const channel = [...(mine.channels[from] as readonly Value[]), message];
      return [snapshot, { ...mine, channels: { ...mine.channels, [from]: channel } }];
    });
    return { ...me, snapshots: Object.fromEntries(snapshots) };
  };

  const { start, on, timer, ...others } = wrapComputation<Me>(own, topology, { snapshots: {} }, keep);
  const wrapped = {
    ...others,
    ...mergeNeeds(own, { needs: CHANNELS }),
    start: (self: Self) => [...start(self), ...taken.set(self)],
    on: { ...on, Marker: onMarker },
    timer: { ...timer, ...taken.timer },
  };
  return wrapped as unknown as Role<Snapshotting<State>, Message | MarkerMessage, Input>;
}

function checkedComputation(given: unknown): AnyRole {
  const own = checkRole('The computation of snapshotting', given);
  const timer = Object.keys(own.timer ?? {}).find((name) => /^snapshot \d+$/.test(name));
  if (own.on !== undefined && 'Marker' in own.on) {
    throw new ArgumentError(
      'The computation of snapshotting has a message Marker of its own; give it another name.',
    );
  }
  if (timer === undefined) return own;
  throw new ArgumentError(
    `The computation of snapshotting has a timer '${timer}' of its own; give it another name.`,
  );
}

function checkedOptions(options: SnapshotOptions): SnapshotOptions {
  checkOptionNames('snapshotting', options, ['topology', 'initiators']);
  const topology = checkTopology('snapshotting', options.topology);
  const initiators = checkInitiators('snapshotting', options.initiators, topology.out.length);
  return { topology, initiators };
}
