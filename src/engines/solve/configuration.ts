import type { StepCache } from '../simulate/step-cache.js';
import { chargeWork } from './work-limit.js';

/**
 * The state of a system between two events, in numbers of its tables. Pending events are sorted by when they happen:
 * first those that happen at once, then by time, and at the same time in the order in which they were caused.
 */
export interface Configuration {
  /** Each node's local state. */
  readonly locals: number[];
  /** The pending events; `~i` is the toss `specials[i]`. A message may still turn out to be lost. */
  readonly items: number[];
  /** When each is due, in ms since the start. */
  readonly dues: number[];
  /** How many of the first ones happen at once, before all others. */
  urgent: number;
  /** How many events each node has left before it crashes; empty where no crash counts events. */
  readonly left: number[];
}

export const copyConfiguration = ({ locals, items, dues, urgent, left }: Configuration): Configuration => ({
  locals: locals.slice(),
  items: items.slice(),
  dues: dues.slice(),
  urgent,
  left: left.slice(),
});

/** Equal configurations, and no others, have the same key. */
export const configurationKey = ({ locals, items, dues, urgent, left }: Configuration): string =>
  `${locals.join()};${items.join()};${dues.join()};${urgent};${left.join()}`;

/** A 53-bit hash, made of two multiplicative ones. */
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

/** Adds a pending event, behind all that are due no later. */
export function schedule({ items, dues, urgent }: Configuration, item: number, due: number): void {
  let at = items.length;
  while (at > urgent && (dues[at - 1] as number) > due) at--;
  chargeWork((items.length - at) / 32);
  items.splice(at, 0, item);
  dues.splice(at, 0, due);
}

/** Adds an event that happens at once: after the others that do, or before them. */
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

/** Added to the number of a message that surely arrives: the second copy of a duplicated one. */
export const DUPLICATE = 2 ** 30;

/** Puts the second copy of a message right behind what happens at once. */
export function scheduleDuplicate(
  { items, dues, urgent }: Configuration,
  message: number,
  now: number,
): void {
  items.splice(urgent, 0, message + DUPLICATE);
  dues.splice(urgent, 0, now);
}

/** Removes the event that happens first. */
export function removeFirstEvent(configuration: Configuration): void {
  configuration.items.shift();
  configuration.dues.shift();
  if (configuration.urgent > 0) configuration.urgent--;
}

/** Stops a timer, where it runs. */
export function removeTimer({ items, dues }: Configuration, timer: number): void {
  const at = items.indexOf(timer);
  if (at < 0) return;
  items.splice(at, 1);
  dues.splice(at, 1);
}

/** Stops all timers of a node. */
export function removeNodeTimers(configuration: Configuration, node: number, tables: StepCache): void {
  const running = configuration.items.filter(
    (item) => item >= 0 && tables.to[item] === node && tables.events[item]?.event === 'timer',
  );
  for (const timer of running) removeTimer(configuration, timer);
}
