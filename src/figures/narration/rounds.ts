/* Divides a run into rounds, for the story of an attack and for the bands of a diagram. */
import { attackRecords } from '../../engines/fuzz/timed/attack-record.js';
import { runSystems } from '../../engines/results/result-provenance.js';
import type { Run, RunEvent } from '../../engines/results/run-record.js';
import { listRoundNames } from '../../model/in-rounds.js';
import { ROUND_FIELDS, readField } from './describe-value.js';
import { readRoundState } from './round-states.js';

export interface Round {
  /** What the protocol calls it, such as 'view'. */
  readonly noun: string;
  readonly number: number;
  /** The time of its first event, in the unit of the run. It lasts until the next round begins. */
  readonly from: number;
}

export const nameRound = ({ noun, number }: Round): string => `${noun} ${number}`;

/** The names that a protocol of `inRounds` gives the rounds of a run. Usually empty. */
export const readRoundNames = ({ events }: Run): readonly string[] =>
  listRoundNames(runSystems.get(events)?.roles ?? []);

export const findRoundAt = (rounds: readonly Round[], time: number): Round =>
  (rounds.findLast(({ from }) => from <= time) ?? rounds[0]) as Round;

/**
 * Lists the rounds of a run, of which there is at least one. A round begins when the first loyal node enters it. If the nodes
 * keep a number in a field such as `round` or `view`, that is their round. Otherwise a node begins in round 1, and each of its
 * timeouts ends a round.
 */
export function findRounds(run: Run): Round[] {
  const events = run.events.filter(({ node, kind }) => !run.byzantine.includes(node) && kind !== 'crash');
  // A node of `inRounds` ends each round with a timeout, whatever else it counts.
  const isInRounds = events.some(({ after }) => readRoundState(after) !== null);
  const field = isInRounds ? undefined : [...ROUND_FIELDS, 'phase'].find((name) => isCounter(events, name));
  const noun = field ?? 'round';
  const timeouts = new Map<number, number>();
  const rounds: Round[] = [];
  for (const { node, kind, time, before, after, setTimers } of events) {
    // The last timeout of `inRounds` sets no timer and begins no round, even if other nodes lag behind.
    const isLast = isInRounds && setTimers === undefined;
    if (kind === 'timer' && !isLast) timeouts.set(node, (timeouts.get(node) ?? 0) + 1);
    const numbers =
      field === undefined
        ? [1, 1 + (timeouts.get(node) ?? 0)]
        : [before, after].map((state) => readField(state, field));
    for (const number of numbers) {
      const last = rounds.at(-1);
      if (typeof number !== 'number' || number <= (last?.number ?? -Infinity)) continue;
      if (last?.from === time) rounds.pop();
      rounds.push({ noun, number, from: rounds.length === 0 ? 0 : time });
    }
  }
  // The timeout at which the nodes only decide ends the last round, and begins no other.
  const end = rounds.at(-1)?.from ?? 0;
  const isUsed = run.messages.some(({ sent, arrived }) => (arrived ?? sent) >= end);
  // A game has no clock, so there the nodes' last timeouts are separate steps.
  const hasClock = run.seed !== 'explore' || attackRecords.has(run.events);
  const isInstant = events.every(
    ({ time, kind, setTimers }) =>
      time < end ||
      readClock(run, time) === readClock(run, end) ||
      (!hasClock && kind === 'timer' && !setTimers),
  );
  if (rounds.length > 1 && !isUsed && isInstant) rounds.pop();
  return rounds.length > 0 ? rounds : [{ noun, number: 1, from: 0 }];
}

/** A field that some node has only at times belongs to a stored message. */
function isCounter(events: readonly RunEvent[], field: string): boolean {
  const hasNumber = ({ after }: RunEvent): boolean => Number.isInteger(readField(after, field));
  const owners = new Set(events.filter(hasNumber).map(({ node }) => node));
  const own = events.filter(({ node }) => owners.has(node));
  const hadNumber = ({ before }: RunEvent) => before === null || Number.isInteger(readField(before, field));
  return own.length > 0 && own.every((event) => hasNumber(event) && hadNumber(event));
}

/** Converts a step of an attack to simulated time. The time of any other run stays as it is. */
const readClock = ({ events }: Run, time: number): number => attackRecords.get(events)?.times[time] ?? time;

/** Formats the time of each step, without a unit, and with as many digits as keep it apart from the other times. */
export function formatTimes(times: readonly number[]): string[] {
  const round = (time: number, digits: number): number => Number(time.toFixed(digits));
  const distinct = [...new Set(times.map((time) => round(time, MAX_DECIMALS)))];
  const texts = distinct.map((time, i): [number, string] => {
    const gap = Math.min(time - (distinct[i - 1] ?? -Infinity), (distinct[i + 1] ?? Infinity) - time);
    const digits = Math.min(MAX_DECIMALS, Math.max(3, Math.ceil(-Math.log10(gap) - 1e-6)));
    return [
      time,
      round(time, digits)
        .toFixed(digits)
        .replace(/\.?0+$/, ''),
    ];
  });
  const byTime = new Map(texts);
  return times.map((time) => byTime.get(round(time, MAX_DECIMALS)) as string);
}

/** Smaller differences are rounding errors. */
const MAX_DECIMALS = 10;
