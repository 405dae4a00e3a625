import { startTrial } from './event-queue.ts';

/** The output of each simulator in this folder. All fields except `seconds` must agree between simulators. */
export interface Measured {
  /** The number of messages delivered. */
  readonly messages: number;
  /** CPU time, which other programs disturb less than wall-clock time. */
  readonly seconds: number;
  /** The mean of the highest clock or term at the end of a trial. */
  readonly outcome: number;
}

export function secondsSince(started: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(started);
  return (user + system) / 1e6;
}

/**
 * Warms up a hand-written simulator, measures it and prints the result.
 *
 * @param trial runs one trial and returns its outcome
 * @param messages returns the number of messages delivered so far
 */
export function printMeasured(trials: number, trial: () => number, messages: () => number): void {
  const numbered = (i: number): number => {
    startTrial(i);
    return trial();
  };
  for (let i = 0; i < trials / 5; i++) numbered(i);
  const before = messages();
  let sum = 0;
  const started = process.cpuUsage();
  for (let i = 0; i < trials; i++) sum += numbered(i);
  const seconds = secondsSince(started);
  console.log(
    JSON.stringify({ messages: messages() - before, seconds, outcome: sum / trials } satisfies Measured),
  );
}
