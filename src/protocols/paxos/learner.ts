import { decide, send } from '../../model/actions.js';
import { normalizeStep, type Role, role } from '../../model/role.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import { checkArray, checkInteger } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { Accept, type Acceptor, acceptor, majority, type PaxosMessage } from './paxos.js';

/*
 * Step 5 of the slide "Paxos Algorithm" is for the leader, "or anyone who wants to know the consensus result". Who only wants
 * to know is a learner (L. Lamport, "Paxos made simple" (2001), section 2.3). The acceptors have to tell it as well.
 */

/**
 * An acceptor that tells some other nodes too what it has accepted.
 *
 * @param learners their numbers; one that leads the round hears it once all the same
 * @throws ArgumentError for what is no list of numbers of nodes, or names one twice
 * @example
 * const leading = together({ leader: leader(1, 5), acceptor: acceptorTelling([2]) });
 * const curious = together({ learner, acceptor: acceptorTelling([2]) });
 * const roles = [leading, acceptorTelling([2]), curious];
 * const { end } = run(system({ nodes: 3, role: (id) => roles[id], inputs: ['tea', null, null] }));
 * end.nodes.map(({ decided }) => decided)   // ['tea', undefined, 'tea']
 */
export function acceptorTelling(learners: readonly number[]): Role<Acceptor, PaxosMessage> {
  const told = new Set<unknown>();
  for (const id of checkArray('learners of acceptorTelling', learners)) {
    // Once is enough: a learner goes by who has accepted, not by how often it is told.
    if (told.has(checkInteger('A learner', id, 0))) {
      throw new ArgumentError(`learners of acceptorTelling names node ${id} twice.`);
    }
    told.add(id);
  }
  const { Collect, Begin } = acceptor.on as Required<NonNullable<typeof acceptor.on>>;
  return role<Acceptor, PaxosMessage>({
    ...acceptor,
    on: {
      Collect,
      Begin: (me, message, from, self) => {
        const [after, ...answer] = normalizeStep(Begin(me, message, from, self));
        const others = answer.length === 0 ? [] : learners.filter((id) => id !== from);
        return [after, ...answer, ...others.map((id) => send(id, Accept(message.round, message.value)))];
      },
    },
  });
}

/** A learner: the newest round it has heard of, and who has accepted in it. */
export interface Learner {
  readonly round: number;
  readonly accepts: Voters;
}

/**
 * A node that wants to know what is decided: it waits for Accepts of one round from a majority. Accepts of an older round than
 * it has heard of do not count, so it may miss a result, and never learns a wrong one.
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
      const isEnough = majority(accepts.length, nodes) && !majority(accepts.length - 1, nodes);
      return isEnough ? [after, decide(value)] : after;
    },
  },
});
