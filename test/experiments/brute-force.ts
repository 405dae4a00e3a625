import { createRunner } from '../../src/engines/simulate/run.js';
import type { System } from '../../src/model/system.js';

/** How often an outcome comes about with so many messages lost and so many kept, over all patterns of losses. */
export type Patterns = {
  readonly outcomes: readonly string[];
  readonly lost: number;
  readonly kept: number;
}[];

const MOST_EVENTS = 100_000;

/**
 * Every way in which a system's messages can be lost, each run once. A pattern is the list of the messages it
 * loses; what comes after the last of them arrives. Losing one more of those gives the next patterns.
 */
export function allPatterns(system: System): Patterns {
  const run = createRunner(system, MOST_EVENTS);
  const patterns: Patterns = [];
  const open: (readonly number[])[] = [[]];
  // The list grows while it is gone through.
  for (const lose of open) {
    const { messages, outcomes, finished } = run({ lose });
    if (!finished) throw new Error('the run has no end');
    const holding = Object.keys(outcomes).filter((name) => outcomes[name]);
    patterns.push({ outcomes: holding, lost: lose.length, kept: messages.length - lose.length });
    for (const { number } of messages) if (number > (lose.at(-1) ?? 0)) open.push([...lose, number]);
  }
  return patterns;
}

/** The probability of an outcome: over its patterns, the sum of loss^lost (1 − loss)^kept. */
export const probabilityOf = (patterns: Patterns, outcome: string, loss: number): number =>
  patterns
    .filter(({ outcomes }) => outcomes.includes(outcome))
    .reduce((sum, { lost, kept }) => sum + loss ** lost * (1 - loss) ** kept, 0);
