/*
 * A hand-written simulator of the election in `raft` from quorumlab/protocols. It mutates state, has no log and checks
 * nothing.
 *
 * usage: node election-baseline.ts NODES TRIALS
 */

import { draw, Queue, random } from './event-queue.ts';
import { printMeasured } from './measurement.ts';

const [nodes = 25, trials = 100] = process.argv.slice(2).map(Number);
const LOSS = 0.5;
const DELAY = { law: 'exponential', mean: 5 } as const;
const ELECTION = { law: 'uniform', low: 150, high: 300 } as const;
const UNTIL = 10_000;

type Kind = 'election' | 'heartbeat' | 'RequestVote' | 'Vote' | 'AppendEntries' | 'Appended';
interface Event {
  due: number;
  to: number;
  kind: Kind;
  from: number;
  term: number;
  granted: boolean;
  /** For a timer: it fires only if it has not been reset since. */
  ticket: number;
}
interface Node {
  role: 'follower' | 'candidate' | 'leader';
  term: number;
  votedFor: number;
  votes: number;
  election: number;
  heartbeat: number;
}

const queue = new Queue<Event>();
let group: Node[] = [];
let messages = 0;
let tickets = 0;
let now = 0;

function send(from: number, to: number, kind: Kind, term: number, granted = false): void {
  if (random() < LOSS) return;
  queue.add({ due: now + draw(DELAY), to, kind, from, term, granted, ticket: 0 });
}

function sendAll(from: number, kind: Kind, term: number): void {
  for (let to = 0; to < nodes; to++) if (to !== from) send(from, to, kind, term);
}

function setTimer(node: number, kind: 'election' | 'heartbeat', delay: number): void {
  const ticket = ++tickets;
  group[node]![kind] = ticket;
  queue.add({ due: now + delay, to: node, kind, from: node, term: 0, granted: false, ticket });
}

const wait = (node: number) => setTimer(node, 'election', draw(ELECTION));

/** Makes a node that learns of a later term a follower in it. Returns whether it was a leader. */
function hear(me: Node, term: number): boolean {
  if (term <= me.term) return false;
  const led = me.role === 'leader';
  me.term = term;
  me.votedFor = -1;
  me.role = 'follower';
  return led;
}

function stepDown(me: Node, id: number): void {
  me.heartbeat = 0;
  wait(id);
}

function happen({ kind, to: id, from, term, granted, ticket }: Event): void {
  const me = group[id]!;
  if (kind === 'election') {
    if (me.election !== ticket) return;
    me.role = 'candidate';
    me.term++;
    me.votedFor = id;
    me.votes = 1;
    sendAll(id, 'RequestVote', me.term);
    wait(id);
    return;
  }
  if (kind === 'heartbeat') {
    if (me.heartbeat !== ticket) return;
    sendAll(id, 'AppendEntries', me.term);
    setTimer(id, 'heartbeat', 50);
    return;
  }
  messages++;
  const led = hear(me, term);
  switch (kind) {
    case 'RequestVote': {
      const grants = term === me.term && (me.votedFor < 0 || me.votedFor === from);
      send(id, from, 'Vote', me.term, grants);
      if (led) stepDown(me, id);
      if (grants) {
        me.votedFor = from;
        wait(id);
      }
      break;
    }
    case 'Vote':
      if (led) stepDown(me, id);
      if (me.role !== 'candidate' || term < me.term || !granted) break;
      if (++me.votes <= nodes / 2) break;
      me.role = 'leader';
      me.election = 0;
      sendAll(id, 'AppendEntries', term);
      setTimer(id, 'heartbeat', 50);
      break;
    case 'AppendEntries':
      send(id, from, 'Appended', me.term, term === me.term);
      if (led) stepDown(me, id);
      if (term < me.term) break;
      me.role = 'follower';
      wait(id);
      break;
    case 'Appended':
      if (led) stepDown(me, id);
  }
}

/** @returns the highest term at the end */
function trial(): number {
  queue.clear();
  now = 0;
  group = Array.from({ length: nodes }, () => ({
    role: 'follower',
    term: 0,
    votedFor: -1,
    votes: 0,
    election: 0,
    heartbeat: 0,
  }));
  for (let node = 0; node < nodes; node++) wait(node);
  for (let event = queue.next(); event !== undefined && event.due <= UNTIL; event = queue.next()) {
    now = event.due;
    happen(event);
  }
  return Math.max(...group.map(({ term }) => term));
}

printMeasured(trials, trial, () => messages);
