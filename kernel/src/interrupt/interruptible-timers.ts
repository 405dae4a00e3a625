/**
 * Makes cells' timers interruptible. A microtask can be terminated safely, but a timer callback cannot, so each timer
 * only schedules a microtask. Timers that a cell set before it was interrupted are cancelled.
 */

import { owningCell } from '../output/capture-streams.js';
import { clearInterval } from '../util/native-timers.js';
import { stoppable } from './shared-state.js';
import { countInterrupts } from './terminate-workers.js';

type Callback = (this: unknown, ...args: unknown[]) => unknown;
type Timer = (callback: Callback, ...rest: unknown[]) => unknown;

/** Wraps the global timer functions. `onThrow` receives the errors of their callbacks. */
export function guardTimers(onThrow: (error: unknown) => void): void {
  const timers = globalThis as unknown as Record<string, Timer>;
  for (const name of ['setTimeout', 'setInterval', 'setImmediate']) {
    const original = timers[name] as Timer;
    const guarded: Timer = (callback, ...rest) =>
      original(
        typeof callback === 'function' && owningCell() ? wrapAsJob(callback, onThrow) : callback,
        ...rest,
      );
    // Preserve the symbol that `util.promisify` uses.
    Object.defineProperties(guarded, Object.getOwnPropertyDescriptors(original));
    timers[name] = guarded;
  }
}

function wrapAsJob(callback: Callback, onThrow: (error: unknown) => void): Callback {
  const cell = owningCell();
  const before = cell && countInterrupts(cell);
  let isRunning = false;
  return function job(...args) {
    // If the previous call never returned, it was terminated, and the next would probably hang too.
    const stopped = isRunning || (cell && countInterrupts(cell) !== before);
    if (stopped) return clearInterval(this as NodeJS.Timeout);
    const call = (): void => {
      isRunning = true;
      try {
        stoppable(() => callback.apply(this, args));
      } catch (error) {
        onThrow(error);
      }
      isRunning = false;
    };
    void Promise.resolve().then(call);
  };
}
