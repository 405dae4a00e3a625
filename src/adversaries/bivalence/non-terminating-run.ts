import { stronglyConnectedComponents } from '../../util/strongly-connected-components.js';
import type { ConfigurationGraph, Edge } from './configuration-graph.js';
import type { Configuration } from './configurations.js';

/** A run in which somebody waits for ever. */
export interface NonTerminatingRun {
  /** The events that lead to where it begins to go round, or ends. */
  readonly way: readonly number[];
  /** The events that lead back to that place; none where nothing is left to happen. */
  readonly circle: readonly number[];
  /** Who crashes at that place; null: nobody. */
  readonly crashed: number | null;
  /** Who never decides; null: nobody ever does. */
  readonly waiting: number | null;
}

/**
 * Looks for a fair run in which nobody who is up decides, or `waiting` does not. Fair: whatever is due to a node that is up happens,
 * or is no longer due. So it ends where nothing is due any more, or it goes round, and puts nothing off for ever.
 *
 * @param graph all configurations there are
 * @param crashed who crashes on the way; null: nobody
 */
export function findNonTerminatingRun(
  graph: ConfigurationGraph,
  crashed: number | null,
  waiting: number | null,
): NonTerminatingRun | null {
  const { all, places, edges, wayTo } = graph;
  const waits = places.map((place) =>
    place.locals.every(
      (_, node) =>
        node === crashed || (waiting !== null && node !== waiting) || all.decisions(place, node).length === 0,
    ),
  );
  const happens = (event: number) => all.nodeOf(event) !== crashed;
  const found = (place: number, circle: readonly number[]): NonTerminatingRun => ({
    way: wayTo(place),
    circle,
    crashed,
    waiting,
  });

  const end = places.findIndex((_, at) => waits[at] && !edges[at]?.some(({ event }) => happens(event)));
  if (end >= 0) return found(end, []);

  const within = edges.map((out, at) =>
    waits[at] ? out.filter(({ event, to }) => waits[to] && happens(event)) : [],
  );
  for (const part of stronglyConnectedComponents(within.map((out) => out.map(({ to }) => to)))) {
    const inside = new Set(part);
    const stays = (at: number) => (within[at] as readonly Edge[]).filter(({ to }) => inside.has(to));
    if (part.every((at) => stays(at).length === 0)) continue;
    const circle = fairCircle(part[0] as number, places, stays, happens);
    if (circle !== null) return found(part[0] as number, circle);
  }
  return null;
}

/**
 * A walk from a place back to it that leaves nothing out, or null. Each place can be reached from each other one, so it is enough to
 * go, for one event after the other that is due, to where it happens or is not due.
 */
function fairCircle(
  start: number,
  places: readonly Configuration[],
  stays: (at: number) => readonly Edge[],
  happens: (event: number) => boolean,
): number[] | null {
  const walk: number[] = [];
  let at = start;
  const go = (isThere: (step: Edge) => boolean): boolean => {
    const way = shortestWay(stays, at, isThere);
    for (const { event, to } of way ?? []) {
      walk.push(event);
      at = to;
    }
    return way !== null;
  };
  for (const due of new Set((places[start] as Configuration).due.filter(happens))) {
    if (walk.includes(due)) continue;
    const isSettled = ({ event, to }: Edge) => event === due || !places[to]?.due.includes(due);
    if (!go(isSettled)) return null;
  }
  return (at === start && walk.length > 0) || go(({ to }) => to === start) ? walk : null;
}

/** The fewest steps, at least one, of which the last one is such a step. */
function shortestWay(
  from: (at: number) => readonly Edge[],
  start: number,
  isThere: (step: Edge) => boolean,
): readonly Edge[] | null {
  const seen = new Set([start]);
  const ways: { readonly at: number; readonly way: readonly Edge[] }[] = [{ at: start, way: [] }];
  for (const { at, way } of ways) {
    for (const step of from(at)) {
      if (isThere(step)) return [...way, step];
      if (seen.has(step.to)) continue;
      seen.add(step.to);
      ways.push({ at: step.to, way: [...way, step] });
    }
  }
  return null;
}
