/*
 * Searches a finished graph of states for a run that goes on for ever without ignoring any event that stays enabled. A
 * cycle that merely never delivers some message does not count. `explore` uses this to refute liveness, and `bivalence`
 * to find a run that never decides.
 */

import { stronglyConnectedComponents } from '../../util/algorithms/strongly-connected-components.js';
import { SearchTree } from './search-tree.js';

export interface FairEdge {
  readonly to: number;
  /** The event that the edge performs; null if fairness never requires it. */
  readonly event: number | null;
}

/**
 * Finds a weakly fair cycle: every event is either performed on it or disabled somewhere on it.
 *
 * Source: C. Baier and J.-P. Katoen, "Principles of model checking" (2008), sections 3.5 and 6.5.
 *
 * @param edges for each state, the edges that the cycle may use
 * @param enabledIn the events enabled in a state, including those whose edges the cycle may not use
 * @param mustAdvance whether to take a step even for an event that is already disabled. This changes which cycle is returned,
 *   but not whether there is one.
 * @returns the cycle and its first state, or null if there is none
 */
export function findFairCycle<Edge extends FairEdge>(
  edges: readonly (readonly Edge[])[],
  enabledIn: (state: number) => readonly number[],
  mustAdvance = false,
): { readonly start: number; readonly cycle: readonly Edge[] } | null {
  components: for (const component of stronglyConnectedComponents(
    edges.map((out) => out.map(({ to }) => to)),
  )) {
    const members = new Set(component);
    const edgesWithin = (state: number) => (edges[state] ?? []).filter(({ to }) => members.has(to));
    const start = component[0] as number;
    if (edgesWithin(start).length === 0) continue;
    const cycle: Edge[] = [];
    let at = start;
    const extend = (isGoal: (edge: Edge) => boolean): boolean => {
      const path = findShortestPath(edgesWithin, at, isGoal);
      for (const edge of path ?? []) {
        cycle.push(edge);
        at = edge.to;
      }
      return path !== null;
    };
    // Events that are disabled in the first state are already treated fairly.
    for (const event of enabledIn(start)) {
      const isDisabled = (state: number) => !enabledIn(state).includes(event);
      if (cycle.some((edge) => edge.event === event) || (!mustAdvance && isDisabled(at))) continue;
      // Otherwise the event is always enabled and always leaves the component.
      if (!extend((edge) => edge.event === event || isDisabled(edge.to))) continue components;
    }
    if (at !== start || cycle.length === 0) extend(({ to }) => to === start);
    return { start, cycle };
  }
  return null;
}

/** Finds a shortest non-empty path whose last edge satisfies `isGoal`. */
function findShortestPath<Edge extends FairEdge>(
  edgesFrom: (state: number) => readonly Edge[],
  start: number,
  isGoal: (edge: Edge) => boolean,
): Edge[] | null {
  const tree = new SearchTree<number, Edge>(start, start);
  for (const [number, state] of tree.states.entries()) {
    for (const edge of edgesFrom(state)) {
      if (isGoal(edge)) return [...tree.pathTo(number), edge];
      tree.add(edge.to, edge.to, number, edge);
    }
  }
  return null;
}
