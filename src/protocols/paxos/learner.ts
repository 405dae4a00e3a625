import { decide, send } from '../../model/actions.js';
import { normalizeStep, type Role, role } from '../../model/role.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import { checkArray, checkInteger } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { Accept, type Acceptor, acceptor, majority, type PaxosMessage } from './paxos.js';

/*
 * Step 5 of the slide "Paxos Algorithm" applies to the leader "or anyone who wants to know the consensus result". Such
 * a node is a learner (L. Lamport, "Paxos made simple" (2001), section 2.3), and the acceptors must notify it too.
 */

/**
 * Creates an acceptor that also sends its Accept messages to a list of learners.
 *
 * @param learners their node ids. A learner that leads the round still gets only one Accept.
 * @throws ArgumentError unless `learners` is an array of distinct node ids
 * @example
 * const leading = together({ leader: leader(1, 5), acceptor: acceptorTelling([2]) });
 * const curious = together({ learner, acceptor: acceptorTelling([2]) });
 * const roles = [leading, acceptorTelling([2]), curious];
 * const { end } = run(system({ nodes: 3, role: (id) => roles[id], inputs: ['tea', null, null] }));
 * end.nodes.map(({ decided }) => decided)   // ['tea', undefined, 'tea']
 */
export function acceptorTelling(learners: readonly number[]): Role<Acceptor, PaxosMessage> {
  const seen = new Set<unknown>();
  for (const id of checkArray('learners of acceptorTelling', learners)) {
    if (seen.has(checkInteger('The id of a learner', id, 0))) {
      throw new ArgumentError(`\`learners\` of acceptorTelling lists node ${id} twice. List each node once.`);
    }
    seen.add(id);
  }
  const { Collect, Begin } = acceptor.on as Required<NonNullable<typeof acceptor.on>>;
  return role<Acceptor, PaxosMessage>({
    ...acceptor,
    on: {
      Collect,
      Begin: (me, message, from, self) => {
        const [after, ...replies] = normalizeStep(Begin(me, message, from, self));
        const others = replies.length === 0 ? [] : learners.filter((id) => id !== from);
        return [after, ...replies, ...others.map((id) => send(id, Accept(message.round, message.value)))];
      },
    },
  });
}

/** The state of a learner: the highest round it has seen, and the acceptors that accepted in it. */
export interface Learner {
  readonly round: number;
  readonly accepts: Voters;
}

/**
 * Learns the decided value by waiting for Accept messages of one round from a majority. It ignores rounds older than
 * the highest it has seen, so it may miss a decision but never learns a wrong one.
 *
 * Source: L. Lamport, "Paxos made simple" (2001), section 2.3.
 *
 * @example
 * const voter = role<{}, PaxosMessage>({ start: () => [{}, send(2, Accept(1, 'tea'))] });
 * const { end } = run(system({ nodes: 3, role: (id) => (id < 2 ? voter : learner) }));
 * end.nodes[2].decided   // 'tea': two of three have accepted it
 */
export const learner = role<Learner, PaxosMessage>({
  start: () => ({ round: 0, accepts: [] }),
  on: {
    Accept: (me, { round, value }, from, { nodes }) => {
      if (round < me.round) return me;
      const accepts = withVoter(round > me.round ? [] : me.accepts, from);
      if (accepts === me.accepts) return me;
      const after = { round, accepts };
      // Of five acceptors, the third makes it decide. The fourth and fifth must not do so again.
      const isEnough = majority(accepts.length, nodes) && !majority(accepts.length - 1, nodes);
      return isEnough ? [after, decide(value)] : after;
    },
  },
});
