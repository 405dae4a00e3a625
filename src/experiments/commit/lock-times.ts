import { type Run, requireRun } from '../../engines/run-record.js';
import type { CommitMessage } from '../../protocols/commit/two-phase-commit.js';

/**
 * Measures how long each participant holds its locks in a run: the time in ms from its yes vote to its decision, or
 * Infinity if it never decides.
 *
 * @param run a run of two-phase commit or of commit by Paxos
 * @returns one time for each participant that voted yes
 * @throws ArgumentError if the argument is not a run
 * @example
 * // The coordinator crashes before it has all votes, 2 ms after its start, and comes back 50 ms later.
 * const books = system({
 *   nodes: 3,
 *   role: (id) => (id === 0 ? coordinator() : participant()),
 *   faults: { crash: [{ node: 0, afterEvents: 2, recoverAfter: 50 }] },
 * });
 * lockTimes(run(books))   // [52, 52]
 */
export function lockTimes(run: Run): number[] {
  const { events, messages } = requireRun('lockTimes', run);
  return messages
    .filter(({ message }) => (message as unknown as CommitMessage).type === 'Yes')
    .map(({ from, sent }) => {
      const decides = events.find(({ node, decided }) => node === from && decided !== undefined);
      return (decides?.time ?? Infinity) - sent;
    });
}
