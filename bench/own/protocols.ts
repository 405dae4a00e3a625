/* Protocols as a student writes them. The library and the plain loop run the same handlers. */
import type { Context, End, Machine } from 'quorumlab';

export interface OwnProtocol {
  // biome-ignore lint/suspicious/noExplicitAny: each protocol has its own states and messages
  readonly handlers: Machine<any, any, number>;
  readonly nodes: number;
  readonly trials: number;
}

export const allDecide = ({ nodes }: End): boolean => nodes.every(({ decided }) => decided !== undefined);

type Voter = { votes: (number | null)[]; acked: boolean[]; tries: number };
type Voting = { type: 'Vote'; bit: number } | { type: 'Ack' };

function resendVote(me: Voter, node: Context<Voting, number>): void {
  for (let to = 0; to < node.nodes; to++) if (!me.acked[to]) node.send(to, { type: 'Vote', bit: node.input });
  if (++me.tries < 4) node.setTimer('resend', 7);
}

/** Every node resends its vote until it is acknowledged, and decides when it has all votes. */
const voting: Machine<Voter, Voting, number> = {
  state: ({ nodes }) => ({ votes: Array(nodes).fill(null), acked: Array(nodes).fill(false), tries: 0 }),
  start(me, node) {
    me.votes[node.id] = node.input;
    me.acked[node.id] = true;
    resendVote(me, node);
  },
  timer: { resend: resendVote },
  on: {
    Vote(me, { bit }, from, node) {
      me.votes[from] = bit;
      node.send(from, { type: 'Ack' });
      if (!me.votes.includes(null))
        node.decide(2 * me.votes.filter((vote) => vote === 1).length > node.nodes ? 1 : 0);
    },
    Ack(me, _, from) {
      me.acked[from] = true;
    },
  },
};

type Counter = { round: number; heard: { [sender: string]: string }; tally: { [plan: string]: number } };
type Opinion = { type: 'Opinion'; plan: string };

function shareOpinion(me: Counter, node: Context<Opinion, number>): void {
  node.broadcast({ type: 'Opinion', plan: node.input === 1 ? 'attack' : 'retreat' });
  if (++me.round < 3) node.setTimer('repeat', 5);
}

/** Counts opinions in two dictionaries, one by sender and one by plan. */
const dictionaries: Machine<Counter, Opinion, number> = {
  state: () => ({ round: 0, heard: {}, tally: {} }),
  start: shareOpinion,
  timer: { repeat: shareOpinion },
  on: {
    Opinion(me, { plan }, from, node) {
      if (from in me.heard) return;
      me.heard[from] = plan;
      me.tally[plan] = (me.tally[plan] ?? 0) + 1;
      if (Object.keys(me.heard).length === node.nodes - 1)
        node.decide((me.tally.attack ?? 0) > (me.tally.retreat ?? 0) ? 'attack' : 'retreat');
    },
  },
};

type Fact = { node: number; bit: number };
type Flooder = { known: Fact[]; round: number };
type Known = { type: 'Known'; facts: Fact[] };

function flood(me: Flooder, node: Context<Known, number>): void {
  if (++me.round <= 3) {
    node.broadcast({ type: 'Known', facts: me.known });
    node.setTimer('round', 5);
  } else if (me.known.length === node.nodes) node.decide(Math.min(...me.known.map(({ bit }) => bit)));
}

/** Floods the list of all inputs that a node has heard of, for three rounds. */
const lists: Machine<Flooder, Known, number> = {
  state: ({ id, input }) => ({ known: [{ node: id, bit: input }], round: 0 }),
  start: flood,
  timer: { round: flood },
  on: {
    Known(me, { facts }) {
      for (const fact of facts) if (!me.known.some(({ node }) => node === fact.node)) me.known.push(fact);
    },
  },
};

type Entry = { term: number; command: string };
type Replica = { log: Entry[]; matched: number[]; ticks: number };
type Replication = { type: 'Append'; index: number; entry: Entry } | { type: 'Stored'; length: number };

/** Node 0 appends an entry at every tick, and sends each follower the first one that it lacks. */
function replicateLog(entries: number): Machine<Replica, Replication, number> {
  function sendNext(me: Replica, to: number, node: Context<Replication, number>): void {
    const index = me.matched[to] ?? 0;
    const entry = me.log[index];
    if (entry !== undefined) node.send(to, { type: 'Append', index, entry });
  }
  function tick(me: Replica, node: Context<Replication, number>): void {
    if (me.log.length < entries) me.log.push({ term: 1, command: `set x ${me.log.length}` });
    else node.decide(entries);
    for (let to = 1; to < node.nodes; to++) sendNext(me, to, node);
    if (++me.ticks < 1.5 * entries) node.setTimer('tick', 7);
  }
  return {
    state: ({ nodes }) => ({ log: [], matched: Array(nodes).fill(0), ticks: 0 }),
    start(me, node) {
      if (node.id === 0) tick(me, node);
    },
    timer: { tick },
    on: {
      Append(me, { index, entry }, from, node) {
        if (index === me.log.length) me.log.push(entry);
        node.send(from, { type: 'Stored', length: me.log.length });
        if (me.log.length === entries) node.decide(entries);
      },
      Stored(me, { length }, from, node) {
        if (length <= (me.matched[from] ?? 0)) return;
        me.matched[from] = length;
        sendNext(me, from, node);
      },
    },
  };
}

export const OWN_PROTOCOLS: { readonly [name: string]: OwnProtocol } = {
  'votes, 5 nodes': { handlers: voting, nodes: 5, trials: 10_000 },
  'votes, 15 nodes': { handlers: voting, nodes: 15, trials: 2_000 },
  'dictionaries, 9 nodes': { handlers: dictionaries, nodes: 9, trials: 4_000 },
  'lists in messages, 7 nodes': { handlers: lists, nodes: 7, trials: 2_000 },
  'a log of 10 entries': { handlers: replicateLog(10), nodes: 5, trials: 10_000 },
  'a log of 100 entries': { handlers: replicateLog(100), nodes: 5, trials: 1_000 },
  'a log of 1,000 entries': { handlers: replicateLog(1_000), nodes: 5, trials: 100 },
};
