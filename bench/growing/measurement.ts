import { startTrial } from './event-queue.ts';

/** What each simulator of this folder prints. But for the seconds they must agree, or they did not do the same work. */
export interface Measured {
  /** Delivered ones. */
  readonly messages: number;
  /** Of processor time: other programs disturb it less than the time on the clock. */
  readonly seconds: number;
  /** The mean of what the trials ended with: the highest clock, or the highest term. */
  readonly outcome: number;
}

export function secondsSince(started: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(started);
  return (user + system) / 1e6;
}

/**
 * Prints what the trials of a simulator written by hand come to, after some that let its code be compiled.
 *
 * @param trial runs one with the random numbers that `sample` has for it, and returns its outcome
 * @param messages how many messages were delivered so far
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
