import { broadcast, decide, send, setTimer } from '../../model/actions.js';
import { role } from '../../model/role.js';
import {
  type Bit,
  leaderDecides,
  majorityByDeadline,
  type Vote,
  waitForAll,
} from '../consensus/naive-protocols.js';

/** The bits received in the first and second round, by sender. */
interface Ballots {
  readonly first: { readonly [node: string]: Bit };
  readonly second: { readonly [node: string]: Bit };
  readonly done: boolean;
}

const NOTHING: Ballots = { first: {}, second: {}, done: false };

type Ballot = Vote | { readonly type: 'Second'; readonly bit: Bit };

/** Returns the vote of the lowest node id. Integer keys iterate in ascending order. */
const pickLowest = (bits: { readonly [node: string]: Bit }): Bit => Object.values(bits)[0] as Bit;
const countVotes = (bits: object): number => Object.keys(bits).length;

/** One may be down, so the votes of two have to be enough. */
const twoVotes = role<Ballots, Vote, Bit>({
  start: ({ id, input }) => [{ ...NOTHING, first: { [id]: input } }, broadcast({ type: 'Vote', bit: input })],
  on: {
    Vote: (me, { bit }, from) => {
      if (me.done) return me;
      const heard = { ...me.first, [from]: bit };
      return [{ ...me, first: heard, done: true }, decide(pickLowest(heard))];
    },
  },
});

/** Like `twoVotes`, followed by a second vote on the result. */
const voteTwice = role<Ballots, Ballot, Bit>({
  start: ({ id, input }) => [{ ...NOTHING, first: { [id]: input } }, broadcast({ type: 'Vote', bit: input })],
  on: {
    Vote: (me, { bit }, from, { id }) => {
      if (countVotes(me.first) === 2) return me;
      const heard = { ...me.first, [from]: bit };
      const now = { ...me, first: heard, second: { ...me.second, [id]: pickLowest(heard) } };
      const second = broadcast<Ballot>({ type: 'Second', bit: pickLowest(heard) });
      return countVotes(now.second) < 2
        ? [now, second]
        : [{ ...now, done: true }, second, decide(pickLowest(now.second))];
    },
    Second: (me, { bit }, from, { id }) => {
      if (me.done) return me;
      const now = { ...me, second: { ...me.second, [from]: bit } };
      return id in now.second ? [{ ...now, done: true }, decide(pickLowest(now.second))] : now;
    },
  },
});

/** Node 0 decides for all. If it stays silent too long, node 1 does. */
const deputy = role<{ readonly done: boolean }, Vote, Bit>({
  start: ({ id, input }) => {
    if (id === 0) return [{ done: true }, broadcast({ type: 'Vote', bit: input }), decide(input)];
    return id === 1 ? [{ done: false }, setTimer('silence', 5)] : { done: false };
  },
  on: { Vote: (me, { bit }) => (me.done ? me : [{ done: true }, decide(bit)]) },
  timer: {
    silence: (me, { input }) =>
      me.done ? me : [{ done: true }, broadcast({ type: 'Vote', bit: input }), decide(input)],
  },
});

/** Everybody passes on what node 0 has said, so that nobody misses it. */
const passedOn = role<{ readonly done: boolean }, Vote, Bit>({
  start: ({ id, input }) =>
    id === 0 ? [{ done: true }, broadcast({ type: 'Vote', bit: input }), decide(input)] : { done: false },
  on: {
    Vote: (me, { bit }) => (me.done ? me : [{ done: true }, broadcast({ type: 'Vote', bit }), decide(bit)]),
  },
});

/** All send their votes to node 0, who announces the one that comes first. */
const arbiter = role<{ readonly done: boolean }, Ballot, Bit>({
  start: ({ id, input }) =>
    id === 0 ? { done: false } : [{ done: false }, send(0, { type: 'Vote', bit: input })],
  on: {
    Vote: (me, { bit }) => (me.done ? me : [{ done: true }, broadcast({ type: 'Second', bit }), decide(bit)]),
    Second: (me, { bit }) => [me, decide(bit)],
  },
});

/** Flawed consensus protocols for three asynchronous nodes, one of which may crash. */
export const asynchronousAttempts = [
  {
    name: 'wait for the slowest',
    idea: 'Hear all votes, and decide what most of them say.',
    role: waitForAll,
  },
  {
    name: 'two votes',
    idea: 'One of three may be down, so wait for two votes and take the one from the lower node.',
    role: twoVotes,
  },
  { name: 'vote twice', idea: 'Vote with two votes, and then vote on what came out.', role: voteTwice },
  { name: 'a king', idea: 'Node 0 decides, and all others obey.', role: leaderDecides },
  { name: 'a deputy', idea: 'Node 0 decides; if it is silent for too long, node 1 does.', role: deputy },
  {
    name: 'a deadline',
    idea: 'When time is up, decide the majority of the votes you have.',
    role: majorityByDeadline(10),
  },
  { name: 'pass it on', idea: 'Node 0 decides, and everybody passes on what it has said.', role: passedOn },
  { name: 'an arbiter', idea: 'Node 0 takes the vote that comes first, and announces it.', role: arbiter },
];
