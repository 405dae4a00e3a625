/*
 * Paxos with one leader (slide "Paxos Algorithm"; notebook 06). A round has five steps:
 *
 * 1. The leader sends Collect to everyone.
 * 2. An acceptor replies with Last, which reports the proposal that it last accepted, and promises to ignore
 *    older rounds.
 * 3. With Last from a majority, the leader sends Begin to everyone. It proposes the newest reported value, or
 *    else its own.
 * 4. An acceptor accepts the value and replies with Accept, unless it has promised a newer round.
 * 5. With Accept from a majority, the leader decides.
 *
 * Any two majorities share an acceptor. So once a majority has accepted a value, every later round finds it
 * in step 3.
 *
 * The algorithm is from L. Lamport, "The part-time parliament", ACM TOCS 16 (1998). His paper of 2001 has
 * other names:
 *
 *   here      "Paxos made simple"
 *   leader    proposer
 *   round     proposal number
 *   Collect   prepare request (phase 1a)
 *   Last      promise (phase 1b)
 *   Begin     accept request (phase 2a)
 *   Accept    accepted (phase 2b)
 *
 * There are two limits, which paxos-node.ts does not have:
 *
 * - A leader counts votes, not voters. That keeps the number of states small, but rules out duplicated
 *   messages.
 * - There is one leader, and it has no stable state: its rounds are 1, 2, …, whichever node it is. A second
 *   leader, or the same one after a crash, would use round 1 again, and a round must have one value.
 */
import { cancelTimer, decide, send, setTimer, toEveryone } from '../../model/actions.js';
import { type Role, role, type Self, type Step } from '../../model/role.js';
import type { Value } from '../../model/values/value.js';
import { checkFunction, checkInteger, checkNumber } from '../../util/arguments/argument-checks.js';

/** A proposal that an acceptor has accepted: its round and value. */
export interface Accepted {
  readonly round: number;
  readonly value: Value;
}

export type PaxosMessage =
  | { readonly type: 'Collect'; readonly round: number }
  | { readonly type: 'Last'; readonly round: number; readonly accepted: Accepted | null }
  | { readonly type: 'Begin'; readonly round: number; readonly value: Value }
  | { readonly type: 'Accept'; readonly round: number; readonly value: Value };

/** The state of an acceptor: the highest round it has promised, and the proposal it last accepted. */
export interface Acceptor {
  readonly promised: number;
  readonly accepted: Accepted | null;
}

/**
 * The Paxos acceptor (steps 2 and 4 of the slide "Paxos Algorithm"). It answers Collect with Last, and Begin with
 * Accept. Its state survives a crash.
 *
 * Source: the acceptor of L. Lamport, "Paxos made simple" (2001), phases 1b and 2b.
 *
 * @example
 * const asks = role<{}, PaxosMessage>({
 *   start: () => [{}, send(1, Begin(2, 'tea')), send(1, Collect(1)), send(1, Collect(3))],
 * });
 * const { end, messages } = run(system({ nodes: 2, role: (id) => (id === 0 ? asks : acceptor) }));
 * end.nodes[1].state   // { promised: 3, accepted: { round: 2, value: 'tea' } }
 * // Round 1 is older than what was promised: it gets no answer.
 * messages.flatMap(({ from, message }) => (from === 1 ? [(message as PaxosMessage).type] : []))   // ['Accept', 'Last']
 */
export const acceptor = role<Acceptor, PaxosMessage>({
  start: () => ({ promised: 0, accepted: null }),
  on: {
    // 2. Responds with its last accepted value, if any, and promises to ignore older rounds.
    Collect: (me, { round }, from) => {
      if (round <= me.promised) return me;
      return [{ ...me, promised: round }, send(from, Last(round, me.accepted))];
    },
    // 4. Accepts the value, unless it has promised a newer round.
    Begin: (me, { round, value }, from) => {
      // The slide omits this check. After a majority has told round 2 that it accepted nothing, a late
      // Begin(1, 'tea') must fail, because round 2 is now free to choose 'coffee'.
      if (round < me.promised) return me;
      return [{ promised: round, accepted: { round, value } }, send(from, Accept(round, value))];
    },
  },
  stable: (me) => me,
  recover: (kept: Acceptor) => kept,
});

/** The state of a leader: its round, its phase, and the replies received in that round. */
export interface Leader {
  readonly round: number;
  readonly phase: 'collect' | 'begin' | 'done';
  /** The number of Last messages received in this round. */
  readonly lasts: number;
  /** The proposal with the highest round among them. */
  readonly newest: Accepted | null;
  /** The number of Accept messages received in this round. */
  readonly accepts: number;
}

/**
 * Creates the Paxos leader (steps 1, 3 and 5 of the slide "Paxos Algorithm"). It collects promises, proposes, and waits
 * for the value to be accepted. Its input is its preferred value. The node must also be an acceptor: see `together`.
 *
 * Source: the proposer of L. Lamport, "Paxos made simple" (2001), phases 1a and 2a.
 *
 * @param rounds the maximum number of rounds
 * @param timeout the time before it starts the next round, in ms. Must exceed four message delays, so that no message
 *   of the old round is still in flight.
 * @param isQuorum tests whether a number of votes is a quorum. Only a majority is safe.
 * @throws ArgumentError if `rounds` or `timeout` is out of range, or `isQuorum` is not a function
 * @example
 * const leading = together({ leader: leader(2, 5), acceptor });
 * const three = system({
 *   nodes: 3,
 *   role: (id) => (id === 0 ? leading : acceptor),
 *   inputs: ['tea', null, null],
 * });
 * // Both Last messages of round 1 are lost; round 2 succeeds.
 * run(three, { lose: [3, 4] }).end.nodes[0].decided   // 'tea'
 */
export function leader(
  rounds: number,
  timeout: number,
  isQuorum = majority,
): Role<Leader, PaxosMessage, Value> {
  checkInteger('rounds of leader()', rounds, 1);
  checkNumber('timeout of leader()', timeout, 0);
  checkFunction('isQuorum of leader()', isQuorum, 'from votes and nodes to true or false');

  // 1. Initiates a round: sends Collect to everyone.
  const collect = (round: number, self: Self<Value>): Step<Leader, PaxosMessage> => {
    const requests = toEveryone(self, Collect(round));
    if (round >= rounds) return [startOfRound(round), ...requests];
    return [startOfRound(round), ...requests, setTimer('next round', timeout)];
  };

  return role<Leader, PaxosMessage, Value>({
    needs: {
      noDuplicates:
        'it counts replies, so a duplicate would count as another acceptor (paxosNode tolerates duplicates)',
    },
    start: (self) => collect(1, self),
    on: {
      // 3. With Last from a majority, the info-quorum, it proposes: the newest value among them, else its
      // own.
      Last: (me, { round, accepted }, _, self) => {
        if (round !== me.round || me.phase !== 'collect') return me;
        const heard = { ...me, lasts: me.lasts + 1, newest: pickNewer(me.newest, accepted) };
        if (!isQuorum(heard.lasts, self.nodes)) return heard;
        // If the replies report 'tea' from round 1 and 'coffee' from round 2, only 'coffee' can have been
        // chosen.
        const value = heard.newest === null ? self.input : heard.newest.value;
        return [{ ...heard, phase: 'begin' }, ...toEveryone(self, Begin(round, value))];
      },
      // 5. With Accept from a majority, the accept-quorum, the round has succeeded.
      Accept: (me, { round, value }, _, self) => {
        if (round !== me.round || me.phase !== 'begin') return me;
        const heard = { ...me, accepts: me.accepts + 1 };
        if (!isQuorum(heard.accepts, self.nodes)) return heard;
        const done: Leader = { ...heard, phase: 'done' };
        if (round >= rounds) return [done, decide(value)];
        return [done, decide(value), cancelTimer('next round')];
      },
    },
    timer: { 'next round': (me, self) => (me.phase === 'done' ? me : collect(me.round + 1, self)) },
  });
}

/**
 * Returns the state of a leader that has just started a round and has no replies yet.
 *
 * @param round the round number, from 1
 * @example
 * startOfRound(4).phase   // 'collect'
 */
export const startOfRound = (round: number): Leader => ({
  round,
  phase: 'collect',
  lasts: 0,
  newest: null,
  accepts: 0,
});

/** Returns the proposal with the higher round. Null stands for no proposal. */
export function pickNewer(known: Accepted | null, reported: Accepted | null): Accepted | null {
  if (reported === null) return known;
  if (known === null) return reported;
  return reported.round > known.round ? reported : known;
}

/**
 * Tests whether `votes` is more than half of `nodes`. Any two majorities share a node.
 *
 * @example
 * majority(3, 5)   // true
 * majority(2, 4)   // false: the other two could form a second quorum
 */
export const majority = (votes: number, nodes: number): boolean => votes > nodes / 2;

/**
 * Creates the message of step 1 (prepare): a leader starts `round` and asks what each acceptor has accepted.
 *
 * @example
 * Collect(2)   // { type: 'Collect', round: 2 }
 */
export const Collect = (round: number): PaxosMessage => ({ type: 'Collect', round });

/**
 * Creates the message of step 2 (promise): an acceptor reports what it last accepted, or null, and promises to ignore
 * older rounds.
 *
 * @example
 * Last(2, { round: 1, value: 'tea' }).round   // 2
 */
export const Last = (round: number, accepted: Accepted | null): PaxosMessage => ({
  type: 'Last',
  round,
  accepted,
});

/**
 * Creates the message of step 3 (accept request): a leader with promises from a majority proposes a value.
 *
 * @example
 * Begin(2, 'tea')   // { type: 'Begin', round: 2, value: 'tea' }
 */
export const Begin = (round: number, value: Value): PaxosMessage => ({ type: 'Begin', round, value });

/**
 * Creates the message of step 4 (accepted): an acceptor has accepted the proposed value.
 *
 * @example
 * Accept(2, 'tea').type   // 'Accept'
 */
export const Accept = (round: number, value: Value): PaxosMessage => ({ type: 'Accept', round, value });
