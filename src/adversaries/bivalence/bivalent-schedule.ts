import type { Configuration } from './configurations.js';
import type { DecisionPaths, DecisionSearch } from './decision-search.js';

/** A configuration on the schedule from which both decisions are possible. */
export interface Stage {
  /** So many events of the schedule lead to it. */
  readonly at: number;
  readonly toZero: readonly number[];
  readonly toOne: readonly number[];
}

/** As far as the proof's step could be taken. */
export interface Schedule {
  readonly events: readonly number[];
  readonly stages: readonly Stage[];
  /** What was found on the way that breaks a condition. */
  readonly violation: DecisionPaths['violation'];
}

/** Up to so many other events may come before the one that is due the longest, and so many orders of them are tried. */
const LONGEST_DETOUR = 8;
const DETOURS = 2_000;

/**
 * Keeps a protocol undecided. The proof's step (lemma 3 of the paper), again and again: from a configuration in which both decisions
 * are possible to another one, such that what was due the longest has happened. So nothing is put off for ever.
 *
 * @param steps how many events to ask for
 * @returns no stages where the first configuration leads to one decision only, as far as was seen
 */
export function findBivalentSchedule(finder: DecisionSearch, steps: number): Schedule {
  const { all } = finder;
  const events: number[] = [];
  const stages: Stage[] = [];
  let now = all.space.initial();
  let ways = finder.first;
  for (;;) {
    const [toZero, toOne] = ways.to;
    const isDone = ways.violation !== null || toZero === null || toOne === null;
    if (isDone) return { events, stages, violation: ways.violation };
    stages.push({ at: events.length, toZero, toOne });
    if (events.length >= steps) return { events, stages, violation: null };
    const next = stepFrom(finder, now);
    if (next === null) return { events, stages, violation: null };
    events.push(...next.events);
    now = next.to;
    ways = next.ways;
  }
}

/** The event that is due the longest, after as few others as possible, so that both decisions are still possible. */
function stepFrom(finder: DecisionSearch, start: Configuration) {
  const { all } = finder;
  const oldest = all.pickEvent(start, () => 0);
  if (oldest === undefined) return null;
  const queue: { readonly at: Configuration; readonly events: readonly number[] }[] = [
    { at: start, events: [] },
  ];
  const seen = new Set([all.space.key(start)]);
  for (const { at, events } of queue) {
    // A timer may have been cancelled by what came before it.
    const isDue = all.due(at).includes(oldest);
    const to = isDue ? all.after(at, oldest) : at;
    const ways = finder.from(to);
    const [toZero, toOne] = ways.to;
    if (ways.violation !== null || (toZero !== null && toOne !== null)) {
      return { events: isDue ? [...events, oldest] : events, to, ways };
    }
    if (events.length === LONGEST_DETOUR || queue.length > DETOURS) continue;
    for (const { code: event } of all.space.moves(at)) {
      if (event === oldest) continue;
      const next = all.after(at, event);
      const key = all.space.key(next);
      if (seen.has(key)) continue;
      seen.add(key);
      queue.push({ at: next, events: [...events, event] });
      if (queue.length > DETOURS) break;
    }
  }
  return null;
}
