import { always, type Property } from '../../engines/properties/properties.js';
import {
  type AnyRole,
  checkRole,
  normalizeStep,
  type Self,
  type Step,
  wrapHandlers,
} from '../../model/role.js';
import type { End } from '../../model/system.js';
import { deepEqual } from '../../model/values/value.js';
import type { RaftNode } from '../../protocols/raft/raft.js';
import type { RaftEntry, RaftLog } from '../../protocols/raft/raft-log.js';

/*
 * The five safety properties of figure 3 of the Raft paper. Most refer to past events that nodes do not remember, such
 * as who led and what was committed. Nodes therefore get history variables, as in the authors' TLA+ specification. The
 * protocol never reads them.
 */

/** The history variables of a Raft node. They survive crashes. */
export interface RaftHistory {
  /** The terms that it has led, with its log when it was elected. */
  readonly led: readonly { readonly term: number; readonly log: RaftLog }[];
  /** The entries it has applied, in log order, each with the term `in` which it was applied. */
  readonly applied: readonly (RaftEntry & { readonly in: number })[];
  /** Whether it has changed or deleted an entry of its log while it led. */
  readonly overwrote: boolean;
}

/**
 * Adds the history variables `led`, `applied` and `overwrote` to a Raft role, without changing its behaviour.
 *
 * @param node a role created by `raftNode`
 * @throws ArgumentError if `node` is not a role
 * @example
 * const pair = system({ nodes: 1, role: withHistory(raftNode({ terms: 1 })), inputs: ['a'] });
 * (run(pair).end.nodes[0].state as RaftHistory).applied   // [{ term: 1, command: 'a', in: 1 }]
 */
export function withHistory(node: AnyRole): AnyRole {
  checkRole('The role passed to withHistory', node);
  type Me = RaftNode & RaftHistory;
  const remember = (before: Me, step: unknown) => {
    const [after, ...actions] = normalizeStep(step as Step<RaftNode, unknown>);
    return [{ ...after, ...updateHistory(before, after) }, ...actions];
  };
  const first = { led: [], applied: [], overwrote: false, role: 'follower', log: [] } as unknown as Me;
  return {
    start: (self: Self) => remember(first, node.start(self)),
    ...wrapHandlers(
      node,
      (handler) =>
        (me: Me, ...rest: unknown[]) =>
          remember(me, handler(me, ...rest)),
    ),
    stable: (me: Me) => {
      const { led, applied, overwrote } = me;
      return { ...first, led, applied, overwrote, kept: node.stable?.(me) };
    },
    recover: (before: Me & { readonly kept: never }, self: Self) =>
      remember(before, node.recover?.(before.kept, self)),
  } as AnyRole;
}

function updateHistory(before: RaftNode & RaftHistory, after: RaftNode): RaftHistory {
  const { role, currentTerm, log, commitIndex } = after;
  const isElected = role === 'leader' && before.role !== 'leader';
  // Record the log as it was before the new leader appended its own command.
  const elected = isElected ? [{ term: currentTerm, log: before.log }] : [];
  return {
    led: [...before.led, ...elected],
    applied: [
      ...before.applied,
      ...log.slice(before.applied.length, commitIndex).map((entry) => ({ ...entry, in: currentTerm })),
    ],
    overwrote:
      before.overwrote || (role === 'leader' && before.role === 'leader' && !startsWith(log, before.log)),
  };
}

const isSameEntry = (a: RaftEntry | undefined, b: RaftEntry | undefined): boolean =>
  a?.term === b?.term && deepEqual(a?.command, b?.command);
/** Tests whether `other` is a prefix of `log`. */
const startsWith = (log: RaftLog, other: RaftLog): boolean =>
  other.every((entry, i) => isSameEntry(entry, log[i]));

type Node = (RaftNode & RaftHistory) | null;
const listStates = ({ nodes }: End<Node>) => nodes.flatMap(({ state }) => state ?? []);
const listPairs = <One>(all: readonly One[]) =>
  all.flatMap((a, i) => all.slice(i + 1).map((b) => [a, b] as const));

const properties = {
  /** At most one leader can be elected in a given term. */
  'Election Safety': (at: End<Node>): boolean => {
    const terms = listStates(at).flatMap(({ led }) => led.map(({ term }) => term));
    return new Set(terms).size === terms.length;
  },

  /** A leader never overwrites or deletes entries in its log; it only appends new entries. */
  'Leader Append-Only': (at: End<Node>): boolean => !listStates(at).some(({ overwrote }) => overwrote),

  /**
   * If two logs contain an entry with the same index and term, then the logs are identical in all entries up through the given
   * index.
   */
  'Log Matching': (at: End<Node>): boolean =>
    listPairs(listStates(at)).every(([{ log: a }, { log: b }]) => {
      const last = a.findLastIndex(({ term }, i) => term === b[i]?.term);
      return startsWith(b, a.slice(0, last + 1));
    }),

  /**
   * If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for all
   * higher-numbered terms.
   */
  'Leader Completeness': (at: End<Node>): boolean => {
    const leaders = listStates(at).flatMap(({ led }) => led);
    return listStates(at).every(({ applied }) =>
      applied.every((entry, i) =>
        leaders.every(({ term, log }) => term <= entry.in || isSameEntry(log[i], entry)),
      ),
    );
  },

  /**
   * If a server has applied a log entry at a given index to its state machine, no other server will ever apply a different log
   * entry for the same index.
   */
  'State Machine Safety': (at: End<Node>): boolean =>
    listPairs(listStates(at)).every(([{ applied: a }, { applied: b }]) =>
      a.slice(0, b.length).every((entry, i) => isSameEntry(entry, b[i])),
    ),
};

/** Whether all five hold. */
export const isSafe = (at: End): boolean =>
  Object.values(properties).every((holds) => holds(at as End<Node>));

/**
 * The five safety properties of Raft, named as in its paper. They require roles wrapped by `withHistory`.
 *
 * Source: D. Ongaro and J. Ousterhout, "In search of an understandable consensus algorithm" (2014), figure 3.
 *
 * @example
 * const three = system({ nodes: 3, role: withHistory(raftNode({ terms: 1 })), inputs: ['a', 'b', 'c'] });
 * explore(three, { properties: raftSafety }).properties.every(({ verdict }) => verdict === 'holds')   // true
 */
export const raftSafety: readonly Property[] = Object.freeze(
  Object.entries(properties).map(([name, holds]) => always(name, holds)),
);
