import { runSystems } from '../../../engines/results/result-provenance.js';
import type { Run, RunEvent, RunMessage } from '../../../engines/simulate/run.js';
import type { Value } from '../../../model/values/value.js';
import {
  checkNumber,
  checkNumberAbove,
  checkRecord,
  checkString,
  invalidArgument,
} from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { formatNumeral } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import { isExplored } from '../../core/time-axis.js';
import { findRounds, type Round } from '../../narration/rounds.js';
import type { Arrow } from './message-arrows.js';

/** The part of a run between two times, in ms. */
export interface TimeWindow {
  readonly from: number;
  readonly to: number;
  /** Whether the window omits part of the run. */
  readonly isPart: boolean;
  /** Whether the run continues after the window, or was stopped by `until`. */
  readonly endsEarly: boolean;
  /** The duration of the whole run. */
  readonly length: number;
  /** The run, reduced to the events and messages in the window. */
  readonly run: Run;
  /** An arrow for each of those messages, clipped to the window. */
  readonly arrows: readonly Arrow[];
}

/** @throws ArgumentError if `from` or `to` is invalid, or the window is empty */
export function selectWindow(run: Run, arrows: readonly Arrow[], from?: number, to?: number): TimeWindow {
  const { stoppedAt } = run;
  const times = [...run.events.map(({ time }) => time), ...run.messages.map(({ lostAt = 0 }) => lostAt)];
  const length = stoppedAt ?? times.reduce((last, time) => Math.max(last, time), 0);
  // The arrow of a lost or in-flight message may extend past the last event, but not past `stoppedAt`.
  const end = stoppedAt ?? arrows.reduce((last, arrow) => Math.max(last, arrow.to.x), length);
  const latest = end > 0 ? end : 1;
  const first = checkNumber('from of spaceTime', from ?? 0, 0);
  if (first >= latest) {
    throw new ArgumentError(
      `\`from\` of spaceTime is ${formatNumeral(first)} ms, but the run ends at ${formatNumeral(latest)} ms. Choose an earlier time.`,
    );
  }
  const last = Math.min(checkNumberAbove('to of spaceTime', to ?? latest, first), latest);
  const isPart = last < latest || first > 0;
  const endsEarly = last < latest || stoppedAt !== undefined;
  const all = { from: first, to: last, length, endsEarly, isPart };
  const fitted = run.messages.map((message, i) => fitCross(message, arrows[i] as Arrow, first, last));
  if (!isPart && !endsEarly) return { ...all, run, arrows: fitted as Arrow[] };
  const inside = run.messages.flatMap((message, i) => {
    const whole = fitted[i];
    const arrow = whole ? clipArrow(whole, first, last, isExplored(run)) : null;
    return arrow === null ? [] : [{ message, arrow }];
  });
  return {
    ...all,
    run: {
      ...run,
      events: run.events.filter(({ time }) => time >= first && time <= last),
      messages: inside.map(({ message }) => message),
    },
    arrows: inside.map(({ arrow }) => arrow),
  };
}

/** A run that is idle for more than this share of its length would squeeze its messages. */
const MAX_IDLE_SHARE = 2 / 3;

/**
 * Returns a time shortly after the last thing that happens, if the rest of the run is long and has only timers without any effect.
 *
 * @param moments other times that must be shown, such as those of notes
 */
export function findIdleEnd(
  run: Run,
  arrows: readonly Arrow[],
  moments: readonly number[],
): number | undefined {
  if (isExplored(run)) return undefined;
  const hasEffect = ({ kind, before, after, decided }: RunEvent): boolean =>
    kind !== 'timer' || decided !== undefined || JSON.stringify(before) !== JSON.stringify(after);
  const last = [
    ...run.events.filter(hasEffect).map(({ time }) => time),
    ...arrows.map(({ to }) => to.x),
    ...moments,
  ].reduce((latest, time) => Math.max(latest, time), 0);
  const length = run.stoppedAt ?? run.events.at(-1)?.time ?? 0;
  return last > 0 && last < (1 - MAX_IDLE_SHARE) * length ? Number((1.25 * last).toPrecision(2)) : undefined;
}

/**
 * A message that is lost at sending has no time for its cross, so it is drawn whole in the window in which it is sent,
 * and is null in any other. Other arrows are returned unchanged.
 */
function fitCross(
  { lost, lostAt, sent }: RunMessage,
  arrow: Arrow,
  first: number,
  last: number,
): Arrow | null {
  if (!lost || lostAt !== undefined) return arrow;
  if (sent < first || sent > last) return null;
  const scale = Math.min(1, (last - sent) / (arrow.to.x - sent));
  const shorten = ({ x, y }: Point): Point => ({ x: scale < 1 ? sent + scale * (x - sent) : x, y });
  const to = shorten(arrow.to);
  return {
    from: arrow.from,
    // Rounding must not push the cross beyond the edge.
    to: { ...to, x: Math.min(last, to.x) },
    alternatives: (arrow.alternatives ?? []).map(shorten).filter(({ x }) => x <= last),
  };
}

/**
 * Clips an arrow to a time range; null if it lies outside.
 *
 * @param inSteps whether to keep the clipped ends away from the nodes' lines; steps have no speed to be true to
 */
function clipArrow(
  { from, to, alternatives = [] }: Arrow,
  first: number,
  last: number,
  inSteps: boolean,
): Arrow | null {
  const isInstant = from.x === to.x;
  if (isInstant ? to.x < first || to.x > last : to.x <= first || from.x >= last) return null;
  const at = (x: number): Point => {
    const part = (x - from.x) / (to.x - from.x);
    const y = from.y + (inSteps ? 0.2 + 0.6 * part : part) * (to.y - from.y);
    const aside = y - Math.round(y);
    const isOnLine = inSteps && Math.abs(aside) < 0.2 && Math.abs(to.y - from.y) > 1;
    return { x, y: isOnLine ? Math.round(y) + 0.25 * aside + (aside < 0 ? -0.15 : 0.15) : y };
  };
  const [begins, ends] = [from.x < first, to.x > last];
  return {
    from: begins ? at(first) : from,
    to: ends ? at(last) : to,
    ...(begins && { begins: 'before' }),
    ...(ends ? { ends: 'after' } : { alternatives: alternatives.filter(({ x }) => x > first && x <= last) }),
  };
}

/** Applies the option `values` to a run's decisions, messages and states. */
export function renameValues(run: Run, given: unknown): Run {
  if (given === undefined) return run;
  const entries = Object.entries(checkRecord('values', given, "an object such as { 1: 'x', 2: 'y' }"));
  const names = new Map(entries.map(([value, name]) => [value, checkString(`values.${value}`, name)]));
  const rename = (value: Value, key = ''): Value => {
    if (Array.isArray(value)) return value.map((item) => rename(item, key));
    if (typeof value === 'object' && value !== null) {
      return Object.fromEntries(
        Object.entries(value).map(([name, inner]) => [name, rename(inner as Value, name)]),
      );
    }
    return /^value$|Value$/.test(key) ? (names.get(String(value)) ?? value) : value;
  };
  return {
    ...run,
    events: run.events.map((event) => ({
      ...event,
      before: rename(event.before),
      after: rename(event.after),
      ...(event.message !== undefined && { message: rename(event.message) }),
      ...(event.decided !== undefined && { decided: rename(event.decided, 'value') }),
    })),
    messages: run.messages.map((one) => ({ ...one, message: rename(one.message) })),
  };
}

interface Step {
  readonly time: number;
  /** A step of the network, such as a loss, belongs to the message's receiver. */
  readonly node: number;
  /** The step that created the message on which this step acts. */
  readonly cause?: number;
  readonly rank: number;
}

/**
 * Reorders the steps of a counterexample so that messages with a lower `field` are handled as early as possible. Each
 * node keeps the order of its own events and no message arrives before it is sent, so no node can tell the difference.
 */
export function orderSteps(run: Run, field: string | undefined): Run {
  if (field === undefined) return run;
  if (!isExplored(run) || (run as { partitions?: readonly unknown[] }).partitions?.length) {
    throw new ArgumentError(
      '`orderBy` of spaceTime() needs a counterexample without partitions, because times and partitions cannot be reordered. Remove the option.',
    );
  }
  const rankOf = ({ message }: RunMessage) => (message as { [field: string]: unknown })[field];
  if (!run.messages.some((one) => typeof rankOf(one) === 'number')) {
    throw invalidArgument('orderBy of spaceTime()', "a numeric field of the run's messages", field);
  }
  const waiting = listSteps(run, (one) => (typeof rankOf(one) === 'number' ? (rankOf(one) as number) : 0));
  const times = waiting.map(({ time }) => time);
  const newTimes = new Map<number, number>();
  for (const time of times) {
    const ready = waiting.filter(
      (step) =>
        step === waiting.find(({ node }) => node === step.node) &&
        (step.cause === undefined || newTimes.has(step.cause)),
    );
    const next = ready.reduce((best, step) => (step.rank < best.rank ? step : best));
    waiting.splice(waiting.indexOf(next), 1);
    newTimes.set(next.time, time);
  }
  return moveSteps(run, (time) => newTimes.get(time) ?? time);
}

/** Lists the steps in their original order. A step has the rank of the message that it handles, or else first sends. */
function listSteps({ events, messages }: Run, rankOf: (message: RunMessage) => number): Step[] {
  const steps = new Map<number, Step>();
  // Without a message, a start comes as early as possible, and a crash or a timer as late as possible.
  for (const { time, node, kind } of events.toReversed())
    steps.set(time, { time, node, rank: kind === 'start' ? -Infinity : Infinity });
  for (const one of messages.toReversed()) {
    const node = one.sentBy === null ? one.to : one.from;
    steps.set(one.sent, { time: one.sent, node, rank: rankOf(one) });
  }
  for (const one of messages) {
    const add = (time: number | null | undefined, cause: number) => {
      if (typeof time === 'number') steps.set(time, { time, node: one.to, cause, rank: rankOf(one) });
    };
    add(one.duplicatedAt, one.sent);
    add(one.arrived ?? one.lostAt, one.duplicatedAt ?? one.sent);
  }
  return [...steps.values()].sort((a, b) => a.time - b.time);
}

function moveSteps(run: Run, move: (time: number) => number): Run {
  const sorted = run.events.toSorted((a, b) => move(a.time) - move(b.time));
  const indices = new Map(sorted.map(({ index }, i) => [index, i]));
  const reindex = (index: number | null) => (index === null ? null : (indices.get(index) as number));
  const events = sorted.map((event, index) => ({ ...event, index, time: move(event.time) }));
  const messages = run.messages.map((one) => ({
    ...one,
    sent: move(one.sent),
    arrived: one.arrived === null ? null : move(one.arrived),
    sentBy: reindex(one.sentBy),
    receivedBy: reindex(one.receivedBy),
    ...(one.lostAt !== undefined && { lostAt: move(one.lostAt) }),
    ...(one.duplicatedAt !== undefined && { duplicatedAt: move(one.duplicatedAt) }),
  }));
  const system = runSystems.get(run.events);
  if (system !== undefined) runSystems.set(events, system);
  return { ...run, events, messages };
}

const MAX_ROUNDS = 1_000;

/** @throws ArgumentError if the option `rounds` is invalid */
export function chooseRounds(run: Run, option: unknown, isDefault: boolean): Round[] {
  if (option === false || (option === undefined && !isDefault)) return [];
  if (option === true || option === undefined) {
    const rounds = findRounds(run);
    return option === true || rounds.length > 1 ? rounds : [];
  }
  if (typeof option !== 'number' || !(option > 0 && option < Infinity))
    throw invalidArgument('rounds of spaceTime()', 'true, false or the length of a round, above 0', option);
  // What happens at the very end of a round begins no other.
  const count = Math.max(1, Math.ceil((run.stoppedAt ?? run.events.at(-1)?.time ?? 0) / option - 1e-9));
  if (count > MAX_ROUNDS) {
    throw new ArgumentError(
      `\`rounds: ${option}\` divides the run into ${count} rounds, but spaceTime can draw at most ${MAX_ROUNDS}. Give the length of a round, or true.`,
    );
  }
  return Array.from({ length: count }, (_, i) => ({ noun: 'round', number: i + 1, from: i * option }));
}

/** Whether one timer ends every round, and nothing else after the start has a name, so that the bands make the names redundant. */
export function areTimersRounds({ events }: Run, rounds: readonly Round[]): boolean {
  const names = new Set(events.flatMap(({ name, time }) => (time > 0 ? (name ?? []) : [])));
  const isTimeout = ({ from }: Round): boolean =>
    events.some(({ kind, time }) => kind === 'timer' && time === from);
  return names.size === 1 && rounds.length > 1 && rounds.slice(1).every(isTimeout);
}
