import type { Value } from '../../model/value.js';

/*
 * The log of Raft (D. Ongaro and J. Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC 2014,
 * sections 5.3 and 5.4). The index of its first entry is 1, so its length is the index of its last one; 0 is before all.
 */

/** A client's command, and the term of the leader that received it. */
export interface RaftEntry {
  readonly term: number;
  readonly command: Value;
}

export type RaftLog = readonly RaftEntry[];

/** The term of the entry with that index; 0 before the first. */
export const termAt = (log: RaftLog, index: number): number => log[index - 1]?.term ?? 0;

/**
 * Section 5.4.1: whether a log with such a last entry is at least as up-to-date as this one. The later term decides, and then
 * the longer log.
 */
export const isUpToDate = (log: RaftLog, lastLogIndex: number, lastLogTerm: number): boolean => {
  const own = termAt(log, log.length);
  return lastLogTerm > own || (lastLogTerm === own && lastLogIndex >= log.length);
};

/** Section 5.3, the consistency check: whether the log has an entry with that index and term. */
export const contains = (log: RaftLog, prevLogIndex: number, prevLogTerm: number): boolean =>
  prevLogIndex <= log.length && termAt(log, prevLogIndex) === prevLogTerm;

/**
 * Figure 2, AppendEntries 3 and 4: the log with these entries after that index. An entry that conflicts with one of them goes,
 * with all that follow it; but what is there and does not conflict stays, as a message may be late.
 */
export function withEntries(log: RaftLog, prevLogIndex: number, entries: RaftLog): RaftLog {
  const conflict = entries.findIndex(({ term }, i) => termAt(log, prevLogIndex + 1 + i) !== term);
  return conflict < 0 ? log : [...log.slice(0, prevLogIndex + conflict), ...entries.slice(conflict)];
}

/** The highest index that more than half of the nodes have; `matchIndex` says how far each of them is known to agree. */
export const replicated = (matchIndex: readonly number[]): number =>
  [...matchIndex].sort((a, b) => b - a)[Math.floor(matchIndex.length / 2)] as number;
