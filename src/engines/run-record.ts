import type { NodeEvent } from '../model/event.js';
import type { HandlerCall } from '../model/local-step.js';
import type { End, Parameters, System } from '../model/system.js';
import type { Value } from '../model/value.js';
import { formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import type { Seed } from './simulate/random-streams.js';

/** One event of a run: it happened to one node. */
export interface RunEvent {
  /** Its place in the run, from 0. */
  readonly index: number;
  /** In ms. */
  readonly time: number;
  readonly node: number;
  readonly kind: NodeEvent['event'];
  /** Who sent the message; the node itself for a message to oneself. Messages only. */
  readonly from?: number;
  readonly message?: Value;
  /** The number of the message that arrived; absent for one to oneself, which crosses no channel. */
  readonly number?: number;
  /** The name of the timer or the toss. */
  readonly name?: string;
  /** What the toss showed. */
  readonly face?: number;
  readonly before: Value;
  readonly after: Value;
  /** What the node decided now. */
  readonly decided?: Value;
  /** The timers that it set, and those that it stopped, by name; absent where there are none. */
  readonly setTimers?: readonly string[];
  readonly cancelTimers?: readonly string[];
}

/** One copy of a message from one node to another. */
export interface RunMessage {
  /** Counted from 1, in the order of sending. */
  readonly number: number;
  readonly from: number;
  readonly to: number;
  readonly message: Value;
  /** In ms. */
  readonly sent: number;
  /** The index of the event that sent it; null for a message that a Byzantine node of `explore` sends at any time. */
  readonly sentBy: number | null;
  readonly lost: boolean;
  /** When the network made this copy of a message that was sent once. */
  readonly duplicatedAt?: number;
  /** When it was lost, in ms, where that is known to be later than when it was sent. */
  readonly lostAt?: number;
  /** When it arrived, in ms; null where it was lost, or still in flight when the run was cut off. */
  readonly arrived: number | null;
  /** The index of the event it caused; null where it caused none, such as at a crashed node. */
  readonly receivedBy: number | null;
}

/** One execution, from beginning to end. */
export interface Run<Outcome extends string = string> {
  /** Says that a handler depends on the order of object keys; absent otherwise. */
  readonly warning?: string;
  readonly system: string;
  readonly parameters: Parameters;
  readonly nodes: number;
  readonly byzantine: readonly number[];
  readonly seed: Seed;
  readonly point: number;
  readonly trial: number;
  readonly events: readonly RunEvent[];
  readonly messages: readonly RunMessage[];
  readonly end: End;
  readonly outcomes: { readonly [name in Outcome]: boolean };
  /** False where it was cut off after `maxEvents`. */
  readonly finished: boolean;
  /** When `until` stopped it, in ms, with more to come; absent where it came to its end by itself. */
  readonly stoppedAt?: number;
}

/** The part of a run that describes its system. */
export function describeRunSystem({ name, parameters, nodes, faults }: System) {
  return { system: name, parameters, nodes, byzantine: Object.keys(faults.byzantine).map(Number) };
}

export type Writable<T> = { -readonly [key in keyof T]: T[key] };

/** One handler call as an event of a run. `number` is that of the message that arrived, if one did. */
export function toRunEvent(
  { event, before, after, effects }: HandlerCall,
  index: number,
  time: number,
  node: number,
  number: number | undefined,
): RunEvent {
  // Part by part: to spread the optional ones took half the time of a run.
  const one = { index, time, node, kind: event.event } as Writable<RunEvent>;
  if (event.event === 'message') {
    one.from = event.from;
    one.message = event.message;
  }
  if (event.event === 'timer' || event.event === 'toss') one.name = event.name;
  if (event.event === 'toss') one.face = event.face;
  if (number !== undefined) one.number = number;
  one.before = before.state;
  one.after = after.state;
  if (after.decisions.length > before.decisions.length)
    one.decided = after.decisions[before.decisions.length] as Value;
  for (const effect of effects)
    if (effect.action === 'setTimer') one.setTimers = [...(one.setTimers ?? []), effect.name];
  for (const effect of effects)
    if (effect.action === 'cancelTimer') one.cancelTimers = [...(one.cancelTimers ?? []), effect.name];
  return one;
}

/** Refuses anything but a run; `what` is the function that takes it. */
export function requireRun(what: string, given: unknown): Run {
  const { nodes, events, messages, end } = (given ?? {}) as Partial<Run>;
  const isRun = typeof nodes === 'number' && [events, messages, end?.nodes].every(Array.isArray);
  if (isRun) return given as Run;
  throw new ArgumentError(`${what} takes a run, such as run(system), but was given ${formatValue(given)}.`);
}
