import type { Value } from '../../model/values/value.js';

/*
 * The log of Raft (D. Ongaro and J. Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC 2014,
 * sections 5.3 and 5.4). Indexes start at 1, so a log's length is its last index, and index 0 precedes all entries.
 */

/** A client's command, and the term of the leader that received it. */
export interface RaftEntry {
  readonly term: number;
  readonly command: Value;
}

export type RaftLog = readonly RaftEntry[];

/** Returns the term of the entry at `index`, or 0 if there is none. */
export const termAt = (log: RaftLog, index: number): number => log[index - 1]?.term ?? 0;

/**
 * Section 5.4.1: tests whether a log ending at `lastLogIndex` and `lastLogTerm` is at least as up-to-date as `log`. The
 * later term wins, then the longer log.
 */
export const isUpToDate = (log: RaftLog, lastLogIndex: number, lastLogTerm: number): boolean => {
  const own = termAt(log, log.length);
  return lastLogTerm > own || (lastLogTerm === own && lastLogIndex >= log.length);
};

/** Section 5.3, the consistency check: whether the log has an entry with that index and term. */
export const contains = (log: RaftLog, prevLogIndex: number, prevLogTerm: number): boolean =>
  prevLogIndex <= log.length && termAt(log, prevLogIndex) === prevLogTerm;

/**
 * Figure 2, AppendEntries rules 3 and 4: appends `entries` after `prevLogIndex`. A conflicting entry is deleted with
 * all that follow it. Without a conflict nothing is truncated, because the message may be stale.
 */
export function withEntries(log: RaftLog, prevLogIndex: number, entries: RaftLog): RaftLog {
  const conflict = entries.findIndex(({ term }, i) => termAt(log, prevLogIndex + 1 + i) !== term);
  return conflict < 0 ? log : [...log.slice(0, prevLogIndex + conflict), ...entries.slice(conflict)];
}

/** Returns the highest index stored on a majority, given each node's `matchIndex`. */
export const replicated = (matchIndex: readonly number[]): number =>
  [...matchIndex].sort((a, b) => b - a)[Math.floor(matchIndex.length / 2)] as number;
