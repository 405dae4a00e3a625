/*
 * The state that `solve` moves through, and the operations on its queue of events, which `transitions.ts` uses to
 * compute successors. Local states and events appear as the numbers that `../simulate/step-cache.ts` has given them.
 *
 * For example, let the only pending event, at 10 ms, make a node set a timer of 5 ms and then send a message with a
 * delay of 1 ms. Afterwards `items` is [message, timer] and `dues` is [11, 15]. If the node also tosses a coin, the
 * toss is *immediate*: it goes to the front, with the due time 10, and `urgent` is 1.
 */
import { addTime, isExactTime } from '../../model/time.js';
import type { StepCache } from '../simulate/step-cache.js';
import { chargeWork } from './work-limit.js';

/**
 * The global state between two events, as indices into the step cache. Pending events are in execution order: immediate
 * events first, then by due time, with ties in the order in which they were scheduled.
 */
export interface Configuration {
  /** Each node's local state. */
  readonly locals: number[];
  /** The pending events; `~i` is the toss `localEffects[i]`. A message may still turn out to be lost. */
  readonly items: number[];
  /** The due time of each pending event, in ms. */
  readonly dues: number[];
  /** The number of immediate events at the front of `items`. */
  urgent: number;
  /** The number of events each node handles before it crashes. Empty if no crash uses `afterEvents`. */
  readonly left: number[];
}

export const copyConfiguration = ({ locals, items, dues, urgent, left }: Configuration): Configuration => ({
  locals: locals.slice(),
  items: items.slice(),
  dues: dues.slice(),
  urgent,
  left: left.slice(),
});

/** Returns a key that is equal exactly for equal configurations. */
export const configurationKey = ({ locals, items, dues, urgent, left }: Configuration): string =>
  `${locals.join()};${items.join()};${dues.join()};${urgent};${left.join()}`;

/** Returns a 53-bit hash that combines two multiplicative hashes. */
export function hashConfiguration({ locals, items, dues, urgent, left }: Configuration): number {
  let low = urgent + 1;
  let high = items.length;
  for (const words of [locals, items, left, dues.map((due) => (due * 1_000_003) | 0)]) {
    for (const word of words) {
      low = Math.imul(low ^ (low >>> 15) ^ word, 0x9e3779b1) + 1;
      high = Math.imul(high ^ (high >>> 13) ^ word, 0x85ebca6b) + 1;
    }
  }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

/** Inserts a pending event after all events that are due at or before `due`. */
export function schedule({ items, dues, urgent }: Configuration, item: number, due: number): void {
  let at = items.length;
  while (at > urgent && (dues[at - 1] as number) > due) at--;
  chargeWork((items.length - at) / 32);
  items.splice(at, 0, item);
  dues.splice(at, 0, due);
}

/** Inserts an immediate event after the other immediate events, or before them if `first` is set. */
export function scheduleImmediate(
  configuration: Configuration,
  item: number,
  now: number,
  first = false,
): void {
  const at = first ? 0 : configuration.urgent;
  configuration.items.splice(at, 0, item);
  configuration.dues.splice(at, 0, now);
  configuration.urgent++;
}

/** An offset that marks a message as the second copy of a duplicate, which is certain to arrive. */
export const DUPLICATE = 2 ** 30;

/** Inserts the second copy of a message directly after the immediate events. */
export function scheduleDuplicate(
  { items, dues, urgent }: Configuration,
  message: number,
  now: number,
): void {
  items.splice(urgent, 0, message + DUPLICATE);
  dues.splice(urgent, 0, now);
}

export function removeFirstEvent(configuration: Configuration): void {
  configuration.items.shift();
  configuration.dues.shift();
  if (configuration.urgent > 0) configuration.urgent--;
}

/** Removes a timer if it is pending. */
export function removeTimer({ items, dues }: Configuration, timer: number): void {
  const at = items.indexOf(timer);
  if (at < 0) return;
  items.splice(at, 1);
  dues.splice(at, 1);
}

export function removeNodeTimers(configuration: Configuration, node: number, tables: StepCache): void {
  const running = configuration.items.filter(
    (item) => item >= 0 && tables.to[item] === node && tables.events[item]?.event === 'timer',
  );
  for (const timer of running) removeTimer(configuration, timer);
}

/** The significant digits kept in a time difference that is not exact. The rest is rounding error. */
const TIME_DIGITS = 12;

/**
 * Shifts a configuration back in time so that its next event is due at `since`; an earlier one is returned unchanged.
 * This preserves its future as long as nothing after `since` depends on absolute time.
 *
 * @param since the end of the last partition
 */
export function shiftTime(configuration: Configuration, since: number): Configuration {
  const first = configuration.dues[0] as number;
  if (first <= since) return configuration;
  const round = (gap: number) =>
    Number.isInteger(gap) || isExactTime(gap) ? gap : Number(gap.toPrecision(TIME_DIGITS));
  return {
    ...configuration,
    dues: configuration.dues.map((due) => addTime(since, round(addTime(due, -first)))),
  };
}
