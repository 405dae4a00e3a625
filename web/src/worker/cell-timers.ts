/** Timers that a cell sets: what it set before it was interrupted does not go on. */
import { clearTimeout } from '../../../kernel/src/util/native-timers.js';

type Timer = (...given: unknown[]) => number;

/** Of the cell that runs, and of handlers since. */
let set: number[] = [];

export function trackTimers(): void {
  const timers = globalThis as unknown as Record<string, Timer>;
  for (const name of ['setTimeout', 'setInterval']) {
    const original = timers[name] as Timer;
    timers[name] = (...given) => {
      const id = original(...given);
      set.push(id);
      return id;
    };
  }
}

export function forgetTimers(): void {
  set = [];
}

export function cancelTimers(): void {
  // A browser ends intervals by the same name.
  for (const id of set) clearTimeout(id as never);
  set = [];
}
