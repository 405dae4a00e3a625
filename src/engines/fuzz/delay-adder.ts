import type { Delay } from '../../model/network.js';
import { addTime } from '../../model/time.js';

/**
 * Adds a system's own delays to the times of one run of a search. As in a simulation, sums of constant delays are exact,
 * and a time that was drawn, or chosen by the adversary, is never rounded.
 */
export class DelayAdder {
  /** The sums so far that consist of constant delays only. Whole numbers need no entry. */
  private readonly exactTimes = new Set<number>();

  /** @param length the length in ms that `delay` has this time */
  add(time: number, length: number, delay: number | Delay): number {
    const fixed = typeof delay === 'number' ? delay : delay.law === 'constant' ? delay.delay : null;
    if (length !== fixed || !(Number.isInteger(time) || this.exactTimes.has(time))) return time + length;
    const sum = addTime(time, length);
    if (!Number.isInteger(sum)) this.exactTimes.add(sum);
    return sum;
  }
}
