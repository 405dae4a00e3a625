/* Shortens the long pauses of a run in time, which would squeeze its messages into a few pixels. */
import { sum } from '../../../util/algorithms/collections.js';
import { isExplored } from '../../core/time-axis.js';
import { computeMedianDelay } from './message-arrows.js';
import type { TimeWindow } from './prepare-run.js';

/** A time in which nothing happens and no message is in transit, in ms. */
export interface Pause {
  readonly from: number;
  readonly until: number;
  /** The duration that it is drawn with. */
  readonly drawn: number;
}

/** A pause is long if it lasts this many median delays, and this share of the time shown. */
const LONG = { delays: 4, share: 1 / 10 };
/** The axis stays to scale unless the long pauses take more than this share of it. */
const MAX_PAUSED_SHARE = 1 / 2;
/** The width of a shortened pause, as a share of the time outside the pauses. */
const DRAWN_SHARE = 1 / 6;

/** @param moments other times at which something is drawn, such as the end of a partition */
export function findLongPauses({ run, arrows, from, to }: TimeWindow, moments: readonly number[]): Pause[] {
  if (isExplored(run) || arrows.every((arrow) => arrow.from.x === arrow.to.x)) return [];
  const busy = [
    ...[...run.events.map(({ time }) => time), ...moments, to].map((time) => ({ start: time, end: time })),
    ...arrows.map((arrow) => ({ start: arrow.from.x, end: arrow.to.x })),
  ].filter(({ start }) => start <= to);
  const delay = computeMedianDelay(run);
  const shortest = Math.max(LONG.delays * delay, LONG.share * (to - from));
  const pauses: Omit<Pause, 'drawn'>[] = [];
  let last = from;
  for (const { start, end } of busy.sort((a, b) => a.start - b.start)) {
    if (start - last >= shortest) pauses.push({ from: last, until: start });
    last = Math.max(last, end);
  }
  const paused = sum(pauses.map((pause) => pause.until - pause.from));
  const rest = to - from - paused;
  // A sliver of an arrow, or a rounding error, must not be stretched over the axis.
  if (paused <= MAX_PAUSED_SHARE * (to - from) || rest < Math.max(delay / 4, 1e-6 * to)) return [];
  return pauses.map((pause) => ({ ...pause, drawn: DRAWN_SHARE * rest }));
}

const clampShare = (share: number): number => Math.min(1, Math.max(0, share));

/** Returns the position of a time on the axis. Before the first pause, that is the time itself. */
export function locateTime(pauses: readonly Pause[], time: number): number {
  let position = time;
  for (const { from, until, drawn } of pauses)
    position -= clampShare((time - from) / (until - from)) * (until - from - drawn);
  return position;
}

/** The inverse of `locateTime`. */
export function findTimeAt(pauses: readonly Pause[], position: number): number {
  let time = position;
  for (const { from, until, drawn } of pauses)
    time += clampShare((time - from) / drawn) * (until - from - drawn);
  return time;
}

/** An arrow that takes less than this share of the time axis is too steep for a long label. */
const MIN_ARROW_SHARE = 1 / 30;

/** Whether most messages of a run in time are so fast, for the part that is shown, that their arrows are almost vertical. */
export function hasSteepArrows({ run, from, to }: TimeWindow, pauses: readonly Pause[]): boolean {
  const delays = run.messages.flatMap(({ sent, arrived }) => (arrived === null ? [] : arrived - sent));
  const shortest = MIN_ARROW_SHARE * (locateTime(pauses, to) - from);
  return !isExplored(run) && delays.filter((delay) => delay < shortest).length > delays.length / 2;
}
