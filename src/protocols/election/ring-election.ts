import { send } from '../../model/actions.js';
import { type Role, role, type Self } from '../../model/role.js';
import { checkInteger, checkOptionNames } from '../../util/argument-checks.js';
import { checkInitiators, createInitiatorTimers, type Initiator } from '../initiators.js';

/*
 * Who should be the leader? Nodes in a circle find the largest of their names (E. Chang and R. Roberts, "An improved
 * algorithm for decentralized extrema-finding in circular configurations of processes", CACM 22 (1979)). Nobody needs to
 * know how many they are. A node that hears of the election before it has begun itself joins in, as textbooks have it. Two
 * limits:
 *
 * - Names must differ.
 * - A message that is lost, or a node that has crashed, ends the election without a leader: the circle is open.
 */

/** A node: whether it has sent a candidate's name on, its own or a larger one, and whom it takes for the leader. */
export interface RingNode {
  readonly takesPart: boolean;
  /** A name; null while there is none. */
  readonly leader: number | null;
}

/** Names on their way round: of a candidate, or of the leader. */
export type RingMessage =
  | { readonly type: 'Candidate'; readonly name: number }
  | { readonly type: 'Leader'; readonly name: number };

export interface RingElectionOptions {
  /** Who notices that a leader is needed, and when. Default: every node, at its start. */
  readonly initiators?: readonly Initiator[];
}

/**
 * An election in a ring: each node sends to the next one, the last to node 0. A candidate's name goes round until it
 * comes to a node with a larger one. The largest comes back to its own node, which is then the leader, and says so.
 *
 * A node's input is its name, a number; without one, its number is.
 *
 * Source: E. Chang and R. Roberts (1979).
 *
 * @param options `initiators`: who begins, and when, in ms after its start; default: everyone, at once
 * @throws ArgumentError for an initiator that is none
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
  const stand = (self: Self<number | null>) =>
    [{ takesPart: true, leader: null }, toNext(self, { type: 'Candidate', name: nameOf(self) })] as const;

  const notice = createInitiatorTimers(
    'notice',
    initiators ?? [],
    () => (me: RingNode, self: Self<number | null>) => (me.takesPart ? me : stand(self)),
  );

  return role<RingNode, RingMessage, number | null>({
    start: (self) =>
      initiators === null ? stand(self) : [{ takesPart: false, leader: null }, ...notice.set(self)],
    timer: notice.timer,
    on: {
      Candidate: (me, message, _, self) => {
        const own = nameOf(self);
        // A larger name than its own goes on.
        if (message.name > own) return [{ ...me, takesPart: true }, toNext(self, message)];
        // A smaller one goes no further. Whoever did not know that a leader is needed knows now.
        if (message.name < own) return me.takesPart ? me : stand(self);
        // Its own has come round: no node has a larger one.
        return [{ ...me, leader: own }, toNext(self, { type: 'Leader', name: own })];
      },
      Leader: (me, message, _, self) =>
        message.name === nameOf(self) ? me : [{ ...me, leader: message.name }, toNext(self, message)],
    },
  });
}

/**
 * How many messages with candidates' names an election in a ring takes where all nodes begin at once, over all orders of
 * the names: 2n − 1 at the least, n (1 + 1/2 + … + 1/n) on average, n (n + 1) / 2 at the most. Saying who is the leader
 * takes n more.
 *
 * Source: E. Chang and R. Roberts (1979).
 *
 * @param nodes how many, at least 2
 * @throws ArgumentError where that is no such number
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
  // The k-th largest name goes n/k nodes far on average.
  const ways = Array.from({ length: nodes }, (_, i) => nodes / (i + 1));
  return {
    least: 2 * nodes - 1,
    mean: ways.reduce((sum, way) => sum + way, 0),
    most: (nodes * (nodes + 1)) / 2,
  };
}
