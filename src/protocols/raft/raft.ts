import { type Action, cancelTimer, send, setTimer } from '../../model/actions.js';
import { checkDelay, type Delay, uniform } from '../../model/network.js';
import { type Role, role, type Self, type Step } from '../../model/role.js';
import { deepEqual, type Value } from '../../model/value.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import { checkChoice, checkInteger, checkNumber, checkOptionNames } from '../../util/argument-checks.js';
import { majority } from '../paxos/paxos.js';
import {
  contains,
  isUpToDate,
  type RaftEntry,
  type RaftLog,
  replicated,
  termAt,
  withEntries,
} from './raft-log.js';

/*
 * Raft (D. Ongaro and J. Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC 2014), in the words of
 * its figure 2: a leader is elected, and what it has in its log all others get. Two differences:
 *
 * - There are no remote procedure calls, which would tell what an answer belongs to. So an answer to AppendEntries says how far
 *   the two logs agree, as in the authors' TLA+ specification.
 * - A leader says at once what is committed, not with its next heartbeat.
 */

/** What nodes tell each other: the two remote procedure calls of figure 2, and their results. The sender is the candidate, or the leader. */
export type RaftMessage =
  | {
      readonly type: 'RequestVote';
      readonly term: number;
      readonly lastLogIndex: number;
      readonly lastLogTerm: number;
    }
  | { readonly type: 'Vote'; readonly term: number; readonly voteGranted: boolean }
  | {
      readonly type: 'AppendEntries';
      readonly term: number;
      readonly prevLogIndex: number;
      readonly prevLogTerm: number;
      readonly entries: readonly RaftEntry[];
      readonly leaderCommit: number;
    }
  | {
      readonly type: 'Appended';
      readonly term: number;
      readonly success: boolean;
      /** How far the logs agree; without success, before which index the leader should try. */
      readonly matchIndex: number;
    };

/** A node: the state of figure 2. */
export interface RaftNode {
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly currentTerm: number;
  readonly votedFor: number | null;
  readonly log: RaftLog;
  readonly commitIndex: number;
  /** Of a candidate: who has voted for it. */
  readonly votes: Voters;
  /** Of a leader, for each node: the index of the next entry to send it, and of the last that it is known to have. */
  readonly nextIndex: readonly number[];
  readonly matchIndex: readonly number[];
}

/** What safety rests on, a rule each. */
interface Rules {
  /** Section 5.2: a node votes for one candidate in a term. */
  readonly mayVoteFor: (me: RaftNode, candidate: number) => boolean;
  /** Section 5.4.1: and only for one whose log is at least as up-to-date as its own. */
  readonly isUpToDate: typeof isUpToDate;
  /** What it has written down when it comes back after a crash. */
  readonly kept: (me: RaftNode) => Pick<RaftNode, 'currentTerm' | 'votedFor' | 'log'>;
  /** AppendEntries 1: it does not listen to the leader of an earlier term. */
  readonly listens: (term: number, currentTerm: number) => boolean;
  /** AppendEntries 2: nor does it append to a log that is not the leader's. */
  readonly contains: typeof contains;
  /** Section 5.4.2: an entry is committed by counting replicas only if it is of the leader's own term. */
  readonly mayCommit: (entryTerm: number, currentTerm: number) => boolean;
}

const rulesOfRaft: Rules = {
  mayVoteFor: ({ votedFor }, candidate) => votedFor === null || votedFor === candidate,
  isUpToDate,
  kept: ({ currentTerm, votedFor, log }) => ({ currentTerm, votedFor, log }),
  listens: (term, currentTerm) => term >= currentTerm,
  contains,
  mayCommit: (entryTerm, currentTerm) => entryTerm === currentTerm,
};

/** Each mutant breaks one rule. */
const broken = {
  none: {},
  'votes-twice': { mayVoteFor: () => true },
  'forgets-vote': { kept: ({ currentTerm, log }) => ({ currentTerm, votedFor: null, log }) },
  'any-log': { isUpToDate: () => true },
  'old-leader': { listens: () => true },
  'no-check': { contains: () => true },
  'old-entry': { mayCommit: () => true },
} as const satisfies { readonly [mutant: string]: Partial<Rules> };

export type RaftMutant = keyof typeof broken;

/**
 * The names of Raft's mutants: `none` is Raft as it should be, each other one has one rule less.
 *
 * @example
 * raftMutants.length   // 7
 */
export const raftMutants = Object.freeze(Object.keys(broken)) as readonly RaftMutant[];

export interface RaftOptions {
  /** How long a node waits for a leader, in ms. Default: `uniform(150, 300)`, so that seldom two stand at once. */
  readonly election?: Delay;
  /** The time between two heartbeats of a leader, in ms. Default 50. */
  readonly heartbeat?: number;
  /**
   * The last term, for `explore`, which needs an end: after it nobody stands for election, and leaders have no heartbeats.
   * Default: none.
   */
  readonly terms?: number;
  /** A rule to leave out. Default: `none`. */
  readonly mutant?: RaftMutant;
}

/**
 * A node of Raft. Its input is the command of its client, or null: when it leads, it appends that to its log, unless it is there.
 *
 * Source: D. Ongaro and J. Ousterhout (2014), sections 5.2 to 5.4 and figure 2.
 *
 * @param options `election`: how long a node waits for a leader; `heartbeat`: the time between two, in ms; `terms`: the last
 *   one, for `explore`; `mutant`: a rule to leave out
 * @throws ArgumentError for an option out of range
 * @example
 * const five = system({ nodes: 5, role: raft({ terms: 9 }), inputs: ['a', 'b', 'c', 'd', 'e'] });
 * const { end } = run(five, { seed: 1 });
 * const logs = end.nodes.map(({ state }) => (state as RaftNode).log.map(({ command }) => command).join());
 * new Set(logs).size   // 1: all have the same log
 */
export function raft(options: RaftOptions = {}): Role<RaftNode, RaftMessage, Value> {
  checkOptionNames('raft', options, ['election', 'heartbeat', 'terms', 'mutant']);
  const election = checkDelay(options.election ?? uniform(150, 300));
  const heartbeat = checkNumber('heartbeat of raft', options.heartbeat ?? 50, 0);
  const terms = options.terms === undefined ? Infinity : checkInteger('terms of raft', options.terms, 0);
  const mutant = checkChoice('mutant of raft', options.mutant ?? 'none', raftMutants) as RaftMutant;
  const rules: Rules = { ...rulesOfRaft, ...broken[mutant] };

  type Actions = readonly Action<RaftMessage>[];
  const others = ({ id, nodes }: Self) =>
    Array.from({ length: nodes }, (_, node) => node).filter((node) => node !== id);
  /** The time without a leader begins anew. */
  const wait = (term: number): Actions => (term < terms ? [setTimer('election', election)] : []);
  const beat: Actions = terms === Infinity ? [setTimer('heartbeat', heartbeat)] : [];

  const follower = { role: 'follower', votes: [], nextIndex: [], matchIndex: [] } as const;
  /** All nodes: whoever hears of a later term is a follower in it. */
  const inTerm = (me: RaftNode, term: number): RaftNode =>
    term > me.currentTerm ? { ...me, ...follower, currentTerm: term, votedFor: null } : me;
  /** A leader that is one no more waits for the next one. */
  const stepDown = (before: RaftNode, me: RaftNode): Actions =>
    before.role === 'leader' && me.role !== 'leader'
      ? [cancelTimer('heartbeat'), ...wait(me.currentTerm)]
      : [];

  // 5.2 Leader election.
  const stand = (me: RaftNode, self: Self<Value>): Step<RaftNode, RaftMessage> => {
    const term = me.currentTerm + 1;
    const candidate = {
      ...me,
      currentTerm: term,
      votedFor: self.id,
      votes: [self.id],
      role: 'candidate',
    } as const;
    if (self.nodes === 1) return lead(candidate, self);
    const lastLogIndex = me.log.length;
    const lastLogTerm = termAt(me.log, lastLogIndex);
    return [
      candidate,
      ...others(self).map((node) =>
        send<RaftMessage>(node, { type: 'RequestVote', term, lastLogIndex, lastLogTerm }),
      ),
      ...wait(term),
    ];
  };
  const lead = (me: RaftNode, self: Self<Value>): Step<RaftNode, RaftMessage> => {
    const { log, currentTerm: term } = me;
    const command = self.input;
    const isNew = command !== null && !log.some((entry) => deepEqual(entry.command, command));
    const leader: RaftNode = {
      ...me,
      role: 'leader',
      votes: [],
      log: isNew ? [...log, { term, command }] : log,
      nextIndex: Array.from({ length: self.nodes }, () => log.length + 1),
      matchIndex: Array.from({ length: self.nodes }, () => 0),
    };
    return [commit(leader, self), cancelTimer('election'), ...appendEntries(leader, others(self)), ...beat];
  };

  // 5.3 Log replication.
  const appendEntries = (me: RaftNode, to: readonly number[]): Actions =>
    to.map((node) => {
      const prevLogIndex = (me.nextIndex[node] as number) - 1;
      return send(node, {
        type: 'AppendEntries',
        term: me.currentTerm,
        prevLogIndex,
        prevLogTerm: termAt(me.log, prevLogIndex),
        entries: me.log.slice(prevLogIndex),
        leaderCommit: me.commitIndex,
      });
    });
  /** What more than half of the nodes have is committed, and with it all that is before it. */
  const commit = (me: RaftNode, { id }: Self): RaftNode => {
    const index = replicated(me.matchIndex.map((match, node) => (node === id ? me.log.length : match)));
    return index > me.commitIndex && rules.mayCommit(termAt(me.log, index), me.currentTerm)
      ? { ...me, commitIndex: index }
      : me;
  };

  return role<RaftNode, RaftMessage, Value>({
    start: () => [{ ...follower, currentTerm: 0, votedFor: null, log: [], commitIndex: 0 }, ...wait(0)],
    timer: {
      election: (me, self) => (me.role === 'leader' || me.currentTerm >= terms ? me : stand(me, self)),
      heartbeat: (me, self) => [me, ...appendEntries(me, others(self)), ...beat],
    },
    on: {
      RequestVote: (before, { term, lastLogIndex, lastLogTerm }, from) => {
        const me = inTerm(before, term);
        const voteGranted =
          term === me.currentTerm &&
          rules.mayVoteFor(me, from) &&
          rules.isUpToDate(me.log, lastLogIndex, lastLogTerm);
        const vote = send<RaftMessage>(from, { type: 'Vote', term: me.currentTerm, voteGranted });
        return voteGranted
          ? [{ ...me, votedFor: from }, vote, ...stepDown(before, me), ...wait(term)]
          : [me, vote, ...stepDown(before, me)];
      },
      Vote: (before, { term, voteGranted }, from, self) => {
        const me = inTerm(before, term);
        if (me.role !== 'candidate' || term < me.currentTerm || !voteGranted)
          return [me, ...stepDown(before, me)];
        const votes = withVoter(me.votes, from);
        return majority(votes.length, self.nodes) ? lead(me, self) : { ...me, votes };
      },
      AppendEntries: (before, { term, prevLogIndex, prevLogTerm, entries, leaderCommit }, from) => {
        const heard = inTerm(before, term);
        const answer = (success: boolean, matchIndex: number) =>
          send<RaftMessage>(from, { type: 'Appended', term: heard.currentTerm, success, matchIndex });
        if (!rules.listens(term, heard.currentTerm)) return [heard, answer(false, 0)];
        // There is a leader in this term: a candidate gives up.
        const me: RaftNode = heard.role === 'candidate' ? { ...heard, ...follower } : heard;
        const waits = [...stepDown(before, me), ...wait(term)];
        if (!rules.contains(me.log, prevLogIndex, prevLogTerm))
          return [me, answer(false, prevLogIndex), ...waits];
        const matchIndex = prevLogIndex + entries.length;
        const commitIndex = Math.max(me.commitIndex, Math.min(leaderCommit, matchIndex));
        const log = withEntries(me.log, prevLogIndex, entries);
        return [{ ...me, log, commitIndex }, answer(true, matchIndex), ...waits];
      },
      Appended: (before, { term, success, matchIndex }, from, self) => {
        const me = inTerm(before, term);
        if (me.role !== 'leader' || term < me.currentTerm) return [me, ...stepDown(before, me)];
        const set = (indexes: readonly number[], index: number) => indexes.with(from, index);
        if (!success) {
          // The logs differ there: it tries one entry earlier.
          if (matchIndex !== (me.nextIndex[from] as number) - 1) return me;
          const earlier = { ...me, nextIndex: set(me.nextIndex, matchIndex) };
          return [earlier, ...appendEntries(earlier, [from])];
        }
        const match = Math.max(me.matchIndex[from] as number, matchIndex);
        const known = {
          ...me,
          matchIndex: set(me.matchIndex, match),
          nextIndex: set(me.nextIndex, match + 1),
        };
        return commit(known, self);
      },
    },
    stable: rules.kept,
    recover: (kept: ReturnType<Rules['kept']>) => [
      { ...follower, commitIndex: 0, ...kept },
      ...wait(kept.currentTerm),
    ],
  });
}
