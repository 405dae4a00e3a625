import type { Run } from '../engines/simulate/run.js';

/** A set of lost messages, and the resulting run. */
export interface LossPattern<Outcome extends string> {
  /** The numbers of the lost messages, in sending order. */
  readonly lost: readonly number[];
  readonly run: Run<Outcome>;
}

/**
 * Lazily enumerates every possible set of lost messages, smallest first and then earliest first. It never ends if
 * runs can be arbitrarily long.
 *
 * @param runs runs the system with exactly these messages lost
 * @param maxRuns the maximum number of sets to try
 * @returns whether all sets were tried
 */
export function* lossPatterns<Outcome extends string>(
  runs: (lose: readonly number[]) => Run<Outcome>,
  maxRuns = Number.POSITIVE_INFINITY,
): Generator<LossPattern<Outcome>, boolean, void> {
  let tried = 0;
  let level: readonly (readonly number[])[] = [[]];
  while (level.length > 0) {
    const next: number[][] = [];
    for (const lost of level) {
      if (tried === maxRuns) return false;
      tried++;
      const run = runs(lost);
      yield { lost, run };
      // Add only later losses, so that each set appears once. A message that a partition drops cannot be lost again.
      for (const { number, lost: gone } of run.messages.slice(lost.at(-1) ?? 0)) {
        // Do not queue more sets than can still be tried.
        if (next.length > maxRuns - tried) break;
        if (!gone) next.push([...lost, number]);
      }
    }
    level = next;
  }
  return true;
}
