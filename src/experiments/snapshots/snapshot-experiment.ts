import { flip } from '../../model/actions.js';
import type { AnyRole, Role, Self, Step } from '../../model/role.js';
import type { End } from '../../model/system.js';
import { type Account, bank } from '../../protocols/snapshots/bank.js';
import {
  type MarkerMessage,
  type Snapshotting,
  snapshotting,
} from '../../protocols/snapshots/chandy-lamport.js';
import { mutantSnapshotting } from '../../protocols/snapshots/chandy-lamport-mutants.js';
import { channelsOf, type Topology, topology, topologyShapes } from '../../protocols/topology.js';
import { CHANNELS, experiment, LOSS } from '../define-experiment.js';
import { checkNodeCount } from '../parameter-checks.js';
import { SNAPSHOT } from '../specifications.js';
import { type Snapshot, snapshotIn } from './assemble-snapshot.js';
import { booksAgree, moneyIn } from './bank-audit.js';

/** A node's state, with the marker whose loss is being decided. */
interface Arriving extends Snapshotting {
  readonly arriving?: { readonly marker: MarkerMessage; readonly from: number };
}

/** The name of the toss that decides whether a marker is lost. */
export const MARKER_LOST = 'marker lost';

/**
 * Wraps a role so that it loses markers only, which the network cannot do because it treats all messages alike. The
 * receiver flips a coin as each marker arrives, so markers are lost independently and all count as sent.
 *
 * @param role a role created by `snapshotting`
 * @param loss from 0 to 1
 */
function withMarkerLoss<State, Message extends { readonly type: string }>(
  role: Role<Snapshotting<State>, Message, unknown>,
  loss: number,
): AnyRole {
  if (loss === 0) return role;
  const { on, toss } = role as AnyRole;
  type OnMarker = (me: Arriving, marker: MarkerMessage, from: number, self: Self) => Step<Arriving, unknown>;
  const onMarker = on?.Marker as unknown as OnMarker;
  return {
    ...(role as AnyRole),
    on: {
      ...on,
      Marker: (me: Arriving, marker: MarkerMessage, from: number) => [
        { ...me, arriving: { marker, from } },
        flip(MARKER_LOST, loss),
      ],
    },
    toss: {
      ...toss,
      [MARKER_LOST]: ({ arriving, ...me }: Arriving, face: number, self: Self) =>
        face === 1 || arriving === undefined ? me : onMarker(me, arriving.marker, arriving.from, self),
    },
  };
}

/** The number of payments per account. They are 1 ms apart, have the amount 1, and are all covered. */
const PAYMENTS = 2;
/** When snapshots are taken, in ms: between the first payments and the second. */
const TAKEN = 1.5;

/** Each node pays on its channels in rotation. The schedule is deterministic, so its steps are cached across trials. */
const schedulePayments = ({ out }: Topology) =>
  out.flatMap((targets, from) =>
    Array.from({ length: PAYMENTS }, (_, i) => {
      const to = targets[i % targets.length] as number;
      return { at: i + 1, from, to, amount: 1 };
    }),
  );

/** Creates an outcome that requires `holds` of every snapshot. */
const everySnapshot = (initiators: number, holds: (snapshot: Snapshot<Account>) => boolean) => (end: End) =>
  Array.from({ length: initiators }, (_, i) => snapshotIn<Account>(end, i + 1)).every(holds);

/**
 * Snapshots of a running bank in which markers can be lost but payments cannot (slide "Chandy-Lamport Distributed
 * Snapshots"). Nodes 0, 1, … each start their own snapshot at the same time. All snapshots are `finished` if every
 * marker arrives, with probability (1 − loss)^(channels × initiators). Every finished snapshot is `consistent`, and
 * `conserved`: it accounts for all the money. Figures and tables therefore call `loss` marker loss. To lose payments too, give
 * a copy of `snapshot()` a `network.loss`.
 *
 * The algorithm needs FIFO channels. To see it fail, give `channels: 'unordered'` and a random `delay`, such as 'uniform:1:4'.
 *
 * @throws ArgumentError if a parameter is out of range, or `initiators` exceeds `nodes`
 * @example
 * snapshot({ nodes: 3, topology: 'ring', loss: 0.5 }).exact.finished                 // 0.125
 * sample(snapshot({ nodes: 4, topology: 'line', loss: 0.1 })).finished.rate          // about 0.531
 * sample(snapshot({ nodes: 3, loss: 0.2, initiators: 2 })).consistent.rate           // 1
 */
export const snapshot = experiment({
  name: 'snapshot',
  about: 'snapshots of a bank, some of whose markers are lost: do they finish, are they right?',
  slide: 'Chandy-Lamport Distributed Snapshots',
  specification: {
    ...SNAPSHOT,
    losesOnlyMarkers: true,
    describeVariant: ({ initiators }) =>
      Number(initiators) > 1 && 'Each initiator takes a snapshot of its own, with its own markers.',
    overhead: {
      time: `the ${TAKEN} ms before the snapshot starts`,
      messages: `${PAYMENTS} transfers per node`,
    },
  },
  parameters: {
    nodes: { kind: 'whole', least: 2, most: 50, default: 3, about: 'nodes, an account at each' },
    topology: { kind: 'word', choices: topologyShapes, default: 'complete', about: 'the channels' },
    initiators: {
      kind: 'whole',
      least: 1,
      most: 50,
      default: 1,
      about: 'nodes that each start their own snapshot',
    },
    loss: { ...LOSS, about: 'probability that a marker is lost' },
    channels: { ...CHANNELS, optional: true },
  },
  system: ({ nodes, topology: shape, initiators, loss, channels: order }, delay) => {
    checkNodeCount('initiators of snapshot', initiators, nodes);
    const channels = topology(shape, nodes);
    const balances = Array.from({ length: nodes }, () => PAYMENTS);
    const branch = bank({ topology: channels, balances, transfers: schedulePayments(channels) });
    const takers = Array.from({ length: initiators }, (_, node) => ({ node, at: TAKEN }));
    const options = { topology: channels, initiators: takers };
    const fifo = order === 'fifo';
    return {
      nodes,
      role: withMarkerLoss(
        fifo ? snapshotting(branch, options) : mutantSnapshotting('none', branch, options),
        loss,
      ),
      // The network is lossless. A matrix is used because `solve` would treat a single rate as an unknown.
      network: { fifo, delay, loss: channels.out.map(() => channels.out.map(() => 0)) },
      outcomes: {
        finished: everySnapshot(initiators, ({ finished }) => finished),
        consistent: everySnapshot(initiators, (one) => !one.finished || booksAgree(one)),
        conserved: everySnapshot(initiators, (one) => !one.finished || moneyIn(one) === nodes * PAYMENTS),
      },
    };
  },
  exact: ({ nodes, topology: shape, initiators, loss, channels }) => ({
    finished: (1 - loss) ** (channelsOf(topology(shape, nodes)).length * initiators),
    ...(channels === 'fifo' && { consistent: 1, conserved: 1 }),
  }),
  unproven: ({ channels }) =>
    channels === 'fifo'
      ? null
      : { range: "channels 'fifo'", expected: { consistent: true, conserved: true } },
  // Every message is a marker, except for the fixed number of payments.
  means: ({ nodes }, { trials, traffic }) => ({
    markers: (traffic.sent - trials * nodes * PAYMENTS) / trials,
  }),
});
