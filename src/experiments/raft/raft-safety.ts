import { always, type Property } from '../../engines/state-space/properties.js';
import { type AnyRole, normalizeStep, type Self, type Step } from '../../model/role.js';
import type { End } from '../../model/system.js';
import { deepEqual } from '../../model/value.js';
import type { RaftNode } from '../../protocols/raft/raft.js';
import type { RaftEntry, RaftLog } from '../../protocols/raft/raft-log.js';

/*
 * The five properties of figure 3 of the Raft paper. Most are about all that has ever happened, which nodes do not remember:
 * who led, and what was committed. So a node is given a history, as in the authors' TLA+ specification. Its protocol does not
 * look at it.
 */

/** What has happened at a node so far, crashes or not. */
export interface RaftHistory {
  /** The terms that it has led, with its log when it was elected. */
  readonly led: readonly { readonly term: number; readonly log: RaftLog }[];
  /** The entries that it has applied, by their indexes, and in which term it did. */
  readonly applied: readonly (RaftEntry & { readonly in: number })[];
  /** Whether it has changed or deleted an entry of its log while it led. */
  readonly overwrote: boolean;
}

/**
 * A node of Raft with its history: the same states, messages and timers, and `led`, `applied` and `overwrote` besides.
 *
 * @param node what `raft` made
 * @example
 * const pair = system({ nodes: 1, role: withHistory(raft({ terms: 1 })), inputs: ['a'] });
 * (run(pair).end.nodes[0].state as RaftHistory).applied   // [{ term: 1, command: 'a', in: 1 }]
 */
export function withHistory(node: AnyRole): AnyRole {
  type Me = RaftNode & RaftHistory;
  const remember = (before: Me, step: Step<RaftNode, unknown>) => {
    const [after, ...actions] = normalizeStep(step);
    return [{ ...after, ...historyOf(before, after) }, ...actions];
  };
  const each = (handlers: object = {}) =>
    Object.fromEntries(
      Object.entries(handlers).map(([name, handler]) => [
        name,
        (me: Me, ...rest: unknown[]) => remember(me, handler(me, ...rest)),
      ]),
    );
  const first = { led: [], applied: [], overwrote: false, role: 'follower', log: [] } as unknown as Me;
  return {
    start: (self: Self) => remember(first, node.start(self)),
    on: each(node.on),
    timer: each(node.timer),
    stable: (me: Me) => {
      const { led, applied, overwrote } = me;
      return { ...first, led, applied, overwrote, kept: node.stable?.(me) };
    },
    recover: (before: Me & { readonly kept: never }, self: Self) =>
      remember(before, node.recover?.(before.kept, self) as Step<RaftNode, unknown>),
  } as AnyRole;
}

function historyOf(before: RaftNode & RaftHistory, after: RaftNode): RaftHistory {
  const { role, currentTerm, log, commitIndex } = after;
  const isElected = role === 'leader' && before.role !== 'leader';
  // With the command of its own client it has begun to lead.
  const elected = isElected ? [{ term: currentTerm, log: before.log }] : [];
  return {
    led: [...before.led, ...elected],
    applied: [
      ...before.applied,
      ...log.slice(before.applied.length, commitIndex).map((entry) => ({ ...entry, in: currentTerm })),
    ],
    overwrote:
      before.overwrote || (role === 'leader' && before.role === 'leader' && !begins(log, before.log)),
  };
}

const isSameEntry = (a: RaftEntry | undefined, b: RaftEntry | undefined): boolean =>
  a?.term === b?.term && deepEqual(a?.command, b?.command);
/** Whether a log begins with another one. */
const begins = (log: RaftLog, other: RaftLog): boolean =>
  other.every((entry, i) => isSameEntry(entry, log[i]));

type Node = (RaftNode & RaftHistory) | null;
const statesIn = ({ nodes }: End<Node>) => nodes.flatMap(({ state }) => state ?? []);
const pairs = <One>(all: readonly One[]) =>
  all.flatMap((a, i) => all.slice(i + 1).map((b) => [a, b] as const));

/** At most one leader can be elected in a given term. */
const electionSafety = (at: End<Node>): boolean => {
  const terms = statesIn(at).flatMap(({ led }) => led.map(({ term }) => term));
  return new Set(terms).size === terms.length;
};

/** A leader never overwrites or deletes entries in its log; it only appends new entries. */
const leaderAppendOnly = (at: End<Node>): boolean => !statesIn(at).some(({ overwrote }) => overwrote);

/**
 * If two logs contain an entry with the same index and term, then the logs are identical in all entries up through the given
 * index.
 */
const logMatching = (at: End<Node>): boolean =>
  pairs(statesIn(at)).every(([{ log: a }, { log: b }]) => {
    const last = a.findLastIndex(({ term }, i) => term === b[i]?.term);
    return begins(b, a.slice(0, last + 1));
  });

/**
 * If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for all
 * higher-numbered terms.
 */
const leaderCompleteness = (at: End<Node>): boolean => {
  const leaders = statesIn(at).flatMap(({ led }) => led);
  return statesIn(at).every(({ applied }) =>
    applied.every((entry, i) =>
      leaders.every(({ term, log }) => term <= entry.in || isSameEntry(log[i], entry)),
    ),
  );
};

/**
 * If a server has applied a log entry at a given index to its state machine, no other server will ever apply a different log
 * entry for the same index.
 */
const stateMachineSafety = (at: End<Node>): boolean =>
  pairs(statesIn(at)).every(([{ applied: a }, { applied: b }]) =>
    a.slice(0, b.length).every((entry, i) => isSameEntry(entry, b[i])),
  );

const properties = {
  'Election Safety': electionSafety,
  'Leader Append-Only': leaderAppendOnly,
  'Log Matching': logMatching,
  'Leader Completeness': leaderCompleteness,
  'State Machine Safety': stateMachineSafety,
};

/** Whether all five hold. */
export const isSafe = (at: End): boolean =>
  Object.values(properties).every((holds) => holds(at as End<Node>));

/**
 * The safety of Raft, by the names that its paper gives to the five properties. They are about nodes `withHistory`.
 *
 * Source: D. Ongaro and J. Ousterhout, "In search of an understandable consensus algorithm" (2014), figure 3.
 *
 * @example
 * const three = system({ nodes: 3, role: withHistory(raft({ terms: 1 })), inputs: ['a', 'b', 'c'] });
 * explore(three, { properties: raftSafety }).properties.every(({ verdict }) => verdict === 'holds')   // true
 */
export const raftSafety: readonly Property[] = Object.freeze(
  Object.entries(properties).map(([name, holds]) => always(name, holds)),
);
