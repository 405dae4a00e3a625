import { broadcast, cancelTimer, send, setTimer } from '../../model/actions.js';
import { together } from '../../model/compose-roles.js';
import { type Role, role } from '../../model/role.js';
import { resolveAliases } from '../../util/option-aliases.js';
import {
  type PaxosNode,
  type PaxosNodeMessage,
  type PaxosNodeOptions,
  Propose,
  paxosNode,
} from '../paxos/paxos-node.js';
import {
  COORDINATOR,
  type CommitMessage,
  type CommitVote,
  participants,
  voteOf,
} from './two-phase-commit.js';

/*
 * Two-phase commit whose decision is made by Paxos, so that a coordinator that crashes blocks nobody. The first phase is
 * the same. In the second nobody decides: the coordinator proposes, and so does a participant that has waited too long.
 *
 * J. Gray and L. Lamport, "Consensus on transaction commit", ACM TODS 31 (2006), section 4, begin with this idea, and then
 * do better: in their Paxos Commit each participant's vote is decided by a Paxos of its own, whose first round
 * needs no Collect. That saves messages' time where nothing fails; what is guaranteed is the same.
 */

/** A node: as the coordinator of a commit, whose yes has not come; and its part in Paxos. */
export interface CommitByPaxos {
  readonly commit: { readonly missing: readonly number[] };
  readonly paxos: PaxosNode;
}

type Message = CommitMessage | PaxosNodeMessage;

/**
 * A node of two-phase commit whose decision is made by Paxos. Node 0 is the coordinator, all others are participants,
 * whose input is their vote, 'yes' or 'no'; without one it is yes. All are acceptors. All decide, and the same, as long as
 * more than half of them are up: of a coordinator and one participant, both.
 *
 * @param options `timeout`: how long a node waits for a decision, in ms, before it proposes to abort, and how long a
 *   round of Paxos may take: longer than six messages take; `rounds`: how many each node leads, at most
 * @throws ArgumentError for an unknown option, or one out of range
 * @example
 * // The coordinator crashes when it has one vote of two: the others abort.
 * const books = system({
 *   nodes: 3,
 *   role: commitByPaxos({ timeout: 7 }),
 *   faults: { crash: [{ node: 0, afterEvents: 2 }] },
 * });
 * run(books).end.nodes.map(({ decided }) => decided)   // [undefined, 'abort', 'abort']
 */
export function commitByPaxos(options: PaxosNodeOptions): Role<CommitByPaxos, Message, CommitVote | null> {
  const given = resolveAliases('commitByPaxos', options, { patience: 'timeout' });
  const paxos = paxosNode(given);
  const wait = setTimer('timeout', given.timeout as number);
  const commit = role<CommitByPaxos['commit'], Message, CommitVote | null>({
    start: (self) =>
      self.id === COORDINATOR
        ? [{ missing: participants(self) }, broadcast({ type: 'Prepare' }), wait]
        : [{ missing: [] }, wait],
    on: {
      Prepare: (me, _, from, self) => [me, send(from, { type: voteOf(self) === 'yes' ? 'Yes' : 'No' }), wait],
      // Where it would decide, the coordinator proposes.
      Yes: (me, _, from, { id }) => {
        const missing = me.missing.filter((other) => other !== from);
        return [{ missing }, ...(missing.length === 0 ? [send(id, Propose('commit'))] : [])];
      },
      No: (me, _, __, { id }) => [me, send(id, Propose('abort'))],
      Success: (me) => [me, cancelTimer('timeout')],
    },
    // Whoever has waited too long may propose to abort, whatever it has voted: the decision may still be to commit.
    timer: { timeout: (me, { id }) => [me, send(id, Propose('abort'))] },
    recover: (_: null, self) => [{ missing: participants(self) }, send(self.id, Propose('abort'))],
  });
  return together({ commit, paxos }) as Role<CommitByPaxos, Message, CommitVote | null>;
}
