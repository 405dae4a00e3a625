import type { End } from '../../model/system.js';
import { type Account, bank } from '../../protocols/snapshots/bank.js';
import { snapshotting } from '../../protocols/snapshots/chandy-lamport.js';
import { channelsOf, type Topology, topology, topologyShapes } from '../../protocols/topology.js';
import { ArgumentError } from '../../util/errors.js';
import { experiment, LOSS } from '../define-experiment.js';
import { type Snapshot, snapshotIn } from './assemble-snapshot.js';
import { booksAgree, moneyIn } from './bank-audit.js';
import { withMarkerLoss } from './lossy-markers.js';

/** Each account makes so many payments of 1, a ms apart, and has the money for them. */
const PAYMENTS = 2;
/** When snapshots are taken, in ms: between the first payments and the second. */
const TAKEN = 1.5;

/** Into each of its channels in turn. No chance in it: what is the same in all trials is worked out once. */
const payments = ({ out }: Topology) =>
  out.flatMap((targets, from) =>
    Array.from({ length: PAYMENTS }, (_, i) => {
      const to = targets[i % targets.length] as number;
      return { at: i + 1, from, to, amount: 1 };
    }),
  );

/** What holds of all snapshots. */
const ofAll = (initiators: number, holds: (snapshot: Snapshot<Account>) => boolean) => (end: End) =>
  Array.from({ length: initiators }, (_, i) => snapshotIn<Account>(end, i + 1)).every(holds);

/**
 * Snapshots of a bank, whose accounts pay each other all the while, where markers are lost and no money is (slide
 * "Chandy-Lamport Distributed Snapshots"). Nodes 0, 1, … initiate, each a snapshot of its own, all at the same time.
 * With q = 1 − loss, all are `finished` with q^(channels × initiators): when every marker arrives. Those that are
 * finished are all `consistent`, and `conserved`: they show all the money.
 *
 * @throws ArgumentError, when called, for a parameter out of range, or more initiators than nodes
 * @example
 * snapshot({ nodes: 3, topology: 'ring', loss: 0.5 }).exact.finished                 // 0.125
 * sample(snapshot({ nodes: 4, topology: 'line', loss: 0.1 })).finished.rate          // about 0.531
 * sample(snapshot({ nodes: 3, loss: 0.2, initiators: 2 })).consistent.rate           // 1
 */
export const snapshot = experiment({
  name: 'snapshot',
  about: 'snapshots of a bank, some of whose markers are lost: do they finish, are they right?',
  slide: 'Chandy-Lamport Distributed Snapshots',
  parameters: {
    nodes: { kind: 'whole', least: 2, most: 50, default: 3, about: 'nodes, an account at each' },
    topology: { kind: 'word', choices: topologyShapes, default: 'complete', about: 'the channels' },
    initiators: {
      kind: 'whole',
      least: 1,
      most: 50,
      default: 1,
      about: 'nodes that take a snapshot, each its own; at most all',
    },
    loss: { ...LOSS, about: 'probability that a marker is lost' },
  },
  system: ({ nodes, topology: shape, initiators, loss }, delay) => {
    if (initiators > nodes) {
      throw new ArgumentError(
        `initiators of snapshot must be at most ${nodes}, as there are ${nodes} nodes, but is ${initiators}.`,
      );
    }
    const channels = topology(shape, nodes);
    const balances = Array.from({ length: nodes }, () => PAYMENTS);
    const branch = bank({ topology: channels, balances, transfers: payments(channels) });
    const takers = Array.from({ length: initiators }, (_, node) => ({ node, at: TAKEN }));
    return {
      nodes,
      role: withMarkerLoss(snapshotting(branch, { topology: channels, initiators: takers }), loss),
      // The network itself loses nothing on any link. (One rate for all would be an unknown to solve for.)
      network: { fifo: true, delay, loss: channels.out.map(() => channels.out.map(() => 0)) },
      outcomes: {
        finished: ofAll(initiators, ({ finished }) => finished),
        consistent: ofAll(initiators, (one) => !one.finished || booksAgree(one)),
        conserved: ofAll(initiators, (one) => !one.finished || moneyIn(one) === nodes * PAYMENTS),
      },
    };
  },
  exact: ({ nodes, topology: shape, initiators, loss }) => ({
    finished: (1 - loss) ** (channelsOf(topology(shape, nodes)).length * initiators),
    consistent: 1,
    conserved: 1,
  }),
  // All that is sent but the payments, of which there are always as many.
  means: ({ nodes }, { trials, traffic }) => ({
    markers: (traffic.sent - trials * nodes * PAYMENTS) / trials,
  }),
});
