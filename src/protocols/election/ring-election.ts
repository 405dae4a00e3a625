import { send } from '../../model/actions.js';
import { type Role, role, type Self } from '../../model/role.js';
import { checkInteger, checkOptionNames } from '../../util/arguments/argument-checks.js';
import { checkInitiators, createInitiatorTimers, type Initiator } from '../initiator-timers.js';

/*
 * Leader election in a ring (E. Chang and R. Roberts, "An improved algorithm for decentralized extrema-finding in
 * circular configurations of processes", CACM 22 (1979)). The nodes find the largest name without knowing the ring's
 * size. As in textbooks, a node that hears of the election before starting one joins in. There are two limits:
 *
 * - Names must be distinct.
 * - A lost message or a crashed node breaks the ring, and the election ends without a leader.
 */

/** The state of a ring node. `takesPart` is true once it has sent its own name or forwarded a larger one. */
export interface RingNode {
  readonly takesPart: boolean;
  /** The leader's name, or null. */
  readonly leader: number | null;
}

/** A candidate's or the leader's name, travelling around the ring. */
export type RingMessage =
  | { readonly type: 'Candidate'; readonly name: number }
  | { readonly type: 'Leader'; readonly name: number };

export interface RingElectionOptions {
  /** The nodes that start an election, and when. Default: every node, at its start. */
  readonly initiators?: readonly Initiator[];
}

/**
 * Creates a node of the Chang–Roberts ring election. Each node sends to the next, and the last to node 0. A candidate's
 * name travels until it reaches a node with a larger name. The largest returns to its owner, which announces itself as
 * leader.
 *
 * A node's name is its numeric input, or its id if it has no input.
 *
 * Source: E. Chang and R. Roberts (1979).
 *
 * @param options `initiators`: who starts an election, in ms after its own start (default: everyone, immediately)
 * @throws ArgumentError if an initiator is invalid
 * @example
 * const ring = system({ nodes: 4, role: ringElection(), inputs: [3, 9, 4, 7] });
 * const { end, messages } = run(ring);
 * end.nodes.map(({ state }) => (state as RingNode).leader)                      // [9, 9, 9, 9]
 * messages.filter(({ message }) => (message as RingMessage).type === 'Candidate').length   // 8
 */
export function ringElection(options: RingElectionOptions = {}): Role<RingNode, RingMessage, number | null> {
  checkOptionNames('ringElection', options, ['initiators']);
  const initiators =
    options.initiators === undefined ? null : checkInitiators('ringElection', options.initiators);

  const nameOf = ({ id, input }: Self<number | null>) => input ?? id;
  const toNext = ({ id, nodes }: Self, message: RingMessage) => send((id + 1) % nodes, message);
  const startElection = (self: Self<number | null>) =>
    [{ takesPart: true, leader: null }, toNext(self, { type: 'Candidate', name: nameOf(self) })] as const;

  const timers = createInitiatorTimers(
    'notice',
    initiators ?? [],
    () => (me: RingNode, self: Self<number | null>) => (me.takesPart ? me : startElection(self)),
  );

  return role<RingNode, RingMessage, number | null>({
    acceptsNullInput: true,
    start: (self) =>
      initiators === null ? startElection(self) : [{ takesPart: false, leader: null }, ...timers.set(self)],
    timer: timers.timer,
    on: {
      Candidate: (me, message, _, self) => {
        const own = nameOf(self);
        // Forward a larger name.
        if (message.name > own) return [{ ...me, takesPart: true }, toNext(self, message)];
        // Drop a smaller name, and join the election if this is the first news of it.
        if (message.name < own) return me.takesPart ? me : startElection(self);
        // Its own name has returned, so it is the largest.
        return [{ ...me, leader: own }, toNext(self, { type: 'Leader', name: own })];
      },
      Leader: (me, message, _, self) =>
        message.name === nameOf(self) ? me : [{ ...me, leader: message.name }, toNext(self, message)],
    },
  });
}

/**
 * Computes the number of Candidate messages in a ring election that all nodes start at once, over all orderings of the
 * names: at least 2n − 1, on average n (1 + 1/2 + … + 1/n), and at most n (n + 1) / 2. Announcing the leader takes n
 * more.
 *
 * Source: E. Chang and R. Roberts (1979).
 *
 * @param nodes the number of nodes, at least 2
 * @throws ArgumentError unless `nodes` is an integer of at least 2
 * @example
 * const { least, mean, most } = ringElectionMessages(4);
 * [least, most]   // [7, 10]
 * mean            // 8.333…
 */
export function ringElectionMessages(nodes: number): {
  readonly least: number;
  readonly mean: number;
  readonly most: number;
} {
  checkInteger('nodes of ringElectionMessages', nodes, 2);
  // The k-th largest name travels n/k hops on average.
  const hops = Array.from({ length: nodes }, (_, i) => nodes / (i + 1));
  return {
    least: 2 * nodes - 1,
    mean: hops.reduce((sum, hop) => sum + hop, 0),
    most: (nodes * (nodes + 1)) / 2,
  };
}
