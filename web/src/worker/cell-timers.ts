/** Tracks the timers that a cell sets, so that an interrupt can cancel them. */
import { clearTimeout } from '../../../kernel/src/util/native-timers.js';

type Timer = (...given: unknown[]) => number;

/** The timers set since the current cell started. */
let timerIds: number[] = [];

export function trackTimers(): void {
  const timers = globalThis as unknown as Record<string, Timer>;
  for (const name of ['setTimeout', 'setInterval']) {
    const original = timers[name] as Timer;
    timers[name] = (...given) => {
      const id = original(...given);
      timerIds.push(id);
      return id;
    };
  }
}

export function forgetTimers(): void {
  timerIds = [];
}

export function cancelTimers(): void {
  // In browsers, clearTimeout also cancels intervals.
  for (const id of timerIds) clearTimeout(id as never);
  timerIds = [];
}
