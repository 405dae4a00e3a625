import type { Run } from '../engines/simulate/run.js';

/** A set of lost messages, and the run that follows from it. */
export interface LossPattern<Outcome extends string> {
  /** The numbers of the messages that are lost, in the order of sending. */
  readonly lost: readonly number[];
  readonly run: Run<Outcome>;
}

/**
 * Every set of messages that can be lost, each once: those with the fewest losses first, and of these the earliest losses. A
 * set is run only when it is asked for. For a protocol whose runs can have any length this never ends.
 *
 * @param runs runs the system with these messages lost and all others delivered
 * @param most how many sets to try at most
 * @returns at the end, whether all were tried
 */
export function* lossPatterns<Outcome extends string>(
  runs: (lose: readonly number[]) => Run<Outcome>,
  most = Number.POSITIVE_INFINITY,
): Generator<LossPattern<Outcome>, boolean, void> {
  let tried = 0;
  let level: readonly (readonly number[])[] = [[]];
  while (level.length > 0) {
    const next: number[][] = [];
    for (const lost of level) {
      if (tried === most) return false;
      tried++;
      const run = runs(lost);
      yield { lost, run };
      // The next loss is later than all others, so every set comes once. (A message that a partition stops
      // cannot be lost again.)
      for (const { number, lost: gone } of run.messages.slice(lost.at(-1) ?? 0)) {
        // No more sets are kept than can still be tried.
        if (next.length > most - tried) break;
        if (!gone) next.push([...lost, number]);
      }
    }
    level = next;
  }
  return true;
}
