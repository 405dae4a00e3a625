import { type Action, cancelTimer, listOtherNodes, send, setTimer } from '../../model/actions.js';
import { type Delay, parseDelay, uniform } from '../../model/network.js';
import { type Role, role, type Self, type Step } from '../../model/role.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import {
  checkChoice,
  checkInteger,
  checkNumber,
  checkOptionNames,
} from '../../util/arguments/argument-checks.js';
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
 * Raft (D. Ongaro and J. Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC 2014), with the
 * terms of its figure 2: leader election and log replication.
 *
 * Unlike in the paper, there are no remote procedure calls to match a reply to its request. The reply to AppendEntries
 * therefore carries the match index, as in the authors' TLA+ specification.
 */

/** The two remote procedure calls of figure 2, and their replies. The candidate or leader id is the message's sender. */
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
      /** On success, the last index at which the logs match. On failure, the rejected `prevLogIndex`. */
      readonly matchIndex: number;
    };

/** The state of a Raft node, as in figure 2. */
export interface RaftNode {
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly currentTerm: number;
  readonly votedFor: number | null;
  readonly log: RaftLog;
  readonly commitIndex: number;
  /** On a candidate: the nodes that voted for it. */
  readonly votes: Voters;
  /** On a leader, by node: the next index to send, and the highest index known to be replicated. */
  readonly nextIndex: readonly number[];
  readonly matchIndex: readonly number[];
}

/** The rules that Raft's safety depends on. */
interface Rules {
  /** Section 5.2: a node votes for one candidate in a term. */
  readonly mayVoteFor: (me: RaftNode, candidate: number) => boolean;
  /** Section 5.4.1: a node only votes for a candidate whose log is at least as up-to-date as its own. */
  readonly isUpToDate: typeof isUpToDate;
  /** The persistent state that survives a crash. */
  readonly kept: (me: RaftNode) => Pick<RaftNode, 'currentTerm' | 'votedFor' | 'log'>;
  /** AppendEntries rule 1: reject a leader of an earlier term. */
  readonly listens: (term: number, currentTerm: number) => boolean;
  /** AppendEntries rule 2: reject entries unless the logs match at the previous index. */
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
 * The names of Raft's mutants. `none` is correct Raft, and each of the others omits one rule.
 *
 * @example
 * raftMutants.length   // 7
 */
export const raftMutants = Object.freeze(Object.keys(broken)) as readonly RaftMutant[];

export interface RaftOptions {
  /** The election timeout, in ms. Default: `uniform(150, 300)`, which makes split votes rare. */
  readonly election?: Delay | number | string;
  /** The time between two heartbeats of a leader, in ms. With `terms` there are none. Default 50. */
  readonly heartbeat?: number;
  /**
   * The last term, which keeps the state space finite for `explore`. No election starts after it, and setting it
   * disables heartbeats. Default: no limit.
   */
  readonly terms?: number;
  /** A rule to leave out. Default: `none`. */
  readonly mutant?: RaftMutant;
}

/**
 * Creates a Raft node. Its input is a client command, or null. On becoming leader, it appends that command unless its
 * log already contains it.
 *
 * Source: D. Ongaro and J. Ousterhout (2014), sections 5.2 to 5.4 and figure 2.
 *
 * @param options `election`: the election timeout; `heartbeat`: the heartbeat interval, in ms; `terms`: the last term,
 *   for `explore`; `mutant`: a rule to omit
 * @throws ArgumentError for an option out of range
 * @example
 * const five = system({ nodes: 5, role: raftNode({ terms: 9 }), inputs: ['a', 'b', 'c', 'd', 'e'] });
 * const { end } = run(five, { seed: 1 });
 * const logs = end.nodes.map(({ state }) => (state as RaftNode).log.map(({ command }) => command).join());
 * new Set(logs).size   // 1: all have the same log
 */
export function raftNode(options: RaftOptions = {}): Role<RaftNode, RaftMessage, Value> {
  checkOptionNames('raftNode', options, ['election', 'heartbeat', 'terms', 'mutant']);
  const election = parseDelay(options.election ?? uniform(150, 300));
  const heartbeat = checkNumber('heartbeat of raftNode', options.heartbeat ?? 50, 0);
  const terms = options.terms === undefined ? Infinity : checkInteger('terms of raftNode', options.terms, 0);
  const mutant = checkChoice('mutant of raftNode', options.mutant ?? 'none', raftMutants);
  const rules: Rules = { ...rulesOfRaft, ...broken[mutant] };

  type Actions = readonly Action<RaftMessage>[];
  /** Restarts the election timer. */
  const wait = (term: number): Actions => (term < terms ? [setTimer('election', election)] : []);
  const beat: Actions = terms === Infinity ? [setTimer('heartbeat', heartbeat)] : [];

  const follower = { role: 'follower', votes: [], nextIndex: [], matchIndex: [] } as const;
  /** Any node that sees a higher term becomes a follower in it. */
  const inTerm = (me: RaftNode, term: number): RaftNode =>
    term > me.currentTerm ? { ...me, ...follower, currentTerm: term, votedFor: null } : me;
  /** A deposed leader stops its heartbeats and restarts its election timer. */
  const stepDown = (before: RaftNode, me: RaftNode): Actions =>
    before.role === 'leader' && me.role !== 'leader'
      ? [cancelTimer('heartbeat'), ...wait(me.currentTerm)]
      : [];

  // 5.2 Leader election.
  const startElection = (me: RaftNode, self: Self<Value>): Step<RaftNode, RaftMessage> => {
    const term = me.currentTerm + 1;
    const candidate = {
      ...me,
      currentTerm: term,
      votedFor: self.id,
      votes: [self.id],
      role: 'candidate',
    } as const;
    if (self.nodes === 1) return becomeLeader(candidate, self);
    const lastLogIndex = me.log.length;
    const lastLogTerm = termAt(me.log, lastLogIndex);
    return [
      candidate,
      ...listOtherNodes(self).map((node) =>
        send<RaftMessage>(node, { type: 'RequestVote', term, lastLogIndex, lastLogTerm }),
      ),
      ...wait(term),
    ];
  };
  const becomeLeader = (me: RaftNode, self: Self<Value>): Step<RaftNode, RaftMessage> => {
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
    return [
      commit(leader, self),
      cancelTimer('election'),
      ...appendEntries(leader, listOtherNodes(self)),
      ...beat,
    ];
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
  /** Commits the highest entry stored on a majority, and with it all earlier entries. */
  const commit = (me: RaftNode, { id }: Self): RaftNode => {
    const index = replicated(me.matchIndex.map((match, node) => (node === id ? me.log.length : match)));
    return index > me.commitIndex && rules.mayCommit(termAt(me.log, index), me.currentTerm)
      ? { ...me, commitIndex: index }
      : me;
  };

  return role<RaftNode, RaftMessage, Value>({
    acceptsNullInput: true,
    start: () => [{ ...follower, currentTerm: 0, votedFor: null, log: [], commitIndex: 0 }, ...wait(0)],
    timer: {
      election: (me, self) =>
        me.role === 'leader' || me.currentTerm >= terms ? me : startElection(me, self),
      heartbeat: (me, self) => [me, ...appendEntries(me, listOtherNodes(self)), ...beat],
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
        return majority(votes.length, self.nodes) ? becomeLeader(me, self) : { ...me, votes };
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
          // The logs differ at that index, so retry one entry earlier.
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
