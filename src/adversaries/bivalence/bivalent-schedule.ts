import type { Configuration } from './configurations.js';
import type { DecisionPaths, DecisionSearch } from './decision-search.js';

/** A bivalent configuration on the schedule, with a continuation to each decision. */
export interface Stage {
  /** The number of events that lead to it. */
  readonly at: number;
  readonly toZero: readonly number[];
  readonly toOne: readonly number[];
}

export interface Schedule {
  readonly events: readonly number[];
  readonly stages: readonly Stage[];
  /** A violation found along the way. */
  readonly violation: DecisionPaths['violation'];
}

/** How many events may precede the oldest one, and how many such detours are tried. */
const MAX_DETOUR_LENGTH = 8;
const MAX_DETOURS = 2_000;

/**
 * Keeps a protocol undecided by repeating lemma 3 of the paper: from a bivalent configuration, reach another one in
 * which the oldest event has happened. The schedule is therefore fair.
 *
 * @param steps the number of events wanted
 * @returns a schedule without stages if the initial configuration was not found to be bivalent
 */
export function findBivalentSchedule(finder: DecisionSearch, steps: number): Schedule {
  const { all } = finder;
  const events: number[] = [];
  const stages: Stage[] = [];
  let now = all.space.initial();
  let paths = finder.first;
  for (;;) {
    const [toZero, toOne] = paths.to;
    const isDone = paths.violation !== null || toZero === null || toOne === null;
    if (isDone) return { events, stages, violation: paths.violation };
    stages.push({ at: events.length, toZero, toOne });
    if (events.length >= steps) return { events, stages, violation: null };
    const next = advanceOldest(finder, now);
    if (next === null) return { events, stages, violation: null };
    events.push(...next.events);
    now = next.to;
    paths = next.paths;
  }
}

/** Applies the oldest event after a shortest detour that keeps the configuration bivalent. */
function advanceOldest(finder: DecisionSearch, start: Configuration) {
  const { all } = finder;
  const oldest = all.pickEvent(start, () => 0);
  if (oldest === undefined) return null;
  const queue: { readonly at: Configuration; readonly events: readonly number[] }[] = [
    { at: start, events: [] },
  ];
  const seen = new Set([all.space.key(start)]);
  for (const { at, events } of queue) {
    // The detour may have cancelled a timer.
    const isDue = all.due(at).includes(oldest);
    const to = isDue ? all.after(at, oldest) : at;
    const paths = finder.from(to);
    const [toZero, toOne] = paths.to;
    if (paths.violation !== null || (toZero !== null && toOne !== null)) {
      return { events: isDue ? [...events, oldest] : events, to, paths };
    }
    if (events.length === MAX_DETOUR_LENGTH || queue.length > MAX_DETOURS) continue;
    for (const { code: event } of all.space.moves(at)) {
      if (event === oldest) continue;
      const next = all.after(at, event);
      const key = all.space.key(next);
      if (seen.has(key)) continue;
      seen.add(key);
      queue.push({ at: next, events: [...events, event] });
      if (queue.length > MAX_DETOURS) break;
    }
  }
  return null;
}
