/*
 * The election of Raft (D. Ongaro and J. Ousterhout 2014, section 5.2), without its log.
 *
 * npx --no-install quorumlab explore raft.ts --max-term 1 --heartbeats false
 *   one leader a term holds in every state.
 * npx --no-install quorumlab explore raft.ts --max-term 1 --heartbeats false --votes-twice
 *   one leader a term is violated; a shortest path has 8 moves:
 * npx --no-install quorumlab explore raft.ts --max-term 1 --heartbeats false --nodes 5 --drop-dead --symmetry
 *   one leader a term holds in every state.
 *
 * Is there a leader within a second? With three nodes, and with five:
 *
 * npx --no-install quorumlab sample raft.ts --trials 1000 --loss 0.5
 *   leader     833  0.8330
 * npx --no-install quorumlab sample raft.ts --trials 1000 --loss 0.5 --nodes 5
 *   leader     537  0.5370
 */
import { always, broadcast, cancelTimer, type End, role, send, setTimer, system, uniform } from 'quorumlab';

type Message =
  | { type: 'RequestVote' | 'Heartbeat'; term: number }
  | { type: 'Vote'; term: number; granted: boolean };
type Raft = {
  role: 'follower' | 'candidate' | 'leader';
  term: number;
  votedFor: number | null;
  votes: readonly number[];
};

export default ({ nodes = 3, maxTerm = 1000, heartbeats = true, votesTwice = false } = {}) => {
  const wait = setTimer('election', uniform(150, 300));
  const beat = heartbeats ? [setTimer('heartbeat', 50)] : [];
  const inTerm = (me: Raft, term: number): Raft =>
    term > me.term ? { role: 'follower', term, votedFor: null, votes: [] } : me;
  const node = role<Raft, Message>({
    start: () => [{ role: 'follower', term: 0, votedFor: null, votes: [] }, wait],
    timer: {
      election: (me, { id }) => {
        if (me.role === 'leader' || me.term >= maxTerm) return me;
        const term = me.term + 1;
        return [
          { role: 'candidate', term, votedFor: id, votes: [id] },
          broadcast({ type: 'RequestVote', term }),
          wait,
        ];
      },
      heartbeat: (me) =>
        me.role === 'leader' ? [me, broadcast({ type: 'Heartbeat', term: me.term }), ...beat] : me,
    },
    on: {
      RequestVote: (old, { term }, from) => {
        const me = inTerm(old, term);
        const granted = term === me.term && (votesTwice || me.votedFor === null || me.votedFor === from);
        const vote = send(from, { type: 'Vote' as const, term: me.term, granted });
        return granted ? [{ ...me, votedFor: from }, vote, wait] : [me, vote];
      },
      Vote: (old, { term, granted }, from) => {
        const me = inTerm(old, term);
        if (me.role !== 'candidate' || term < me.term || !granted) return me;
        const votes = [...new Set([...me.votes, from])].sort();
        if (2 * votes.length <= nodes) return { ...me, votes };
        return [
          { ...me, role: 'leader', votes },
          cancelTimer('election'),
          broadcast({ type: 'Heartbeat', term }),
          ...beat,
        ];
      },
      Heartbeat: (me, { term }) => (term < me.term ? me : [{ ...inTerm(me, term), role: 'follower' }, wait]),
    },
    stable: ({ term, votedFor }) => ({ term, votedFor }),
    recover: (kept: { term: number; votedFor: number | null }) => [
      { ...kept, role: 'follower', votes: [] },
      wait,
    ],
  });
  return system({
    nodes,
    role: node,
    network: { delay: uniform(5, 15) },
    symmetry: [Array.from({ length: nodes }, (_, id) => id)],
    outcomes: { leader: ({ nodes }: End<Raft>) => nodes.some(({ state }) => state?.role === 'leader') },
    until: 1000,
  });
};

export const properties = [
  always<Raft | null>('one leader a term', ({ nodes }) => {
    const terms = nodes.flatMap(({ state }) => (state?.role === 'leader' ? state.term : []));
    return new Set(terms).size === terms.length;
  }),
];
