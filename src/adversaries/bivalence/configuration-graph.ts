import { SearchTree } from '../../engines/state-space/search-tree.js';
import { reportActivity } from '../../util/algorithms/drain-generator.js';
import type { Violation } from '../refutation.js';
import { type Configuration, type Configurations, findViolation } from './configurations.js';

export interface Edge {
  readonly event: number;
  readonly to: number;
}

/** The configurations that are reachable from the initial one, which has number 0. */
export interface ConfigurationGraph {
  readonly all: Configurations;
  readonly tree: SearchTree<Configuration, number>;
  readonly edges: readonly (readonly Edge[])[];
  readonly isComplete: boolean;
  /** The first violation of agreement or validity, and a shortest path to it. */
  readonly violation: (Violation & { readonly events: readonly number[] }) | null;
}

/**
 * Builds the graph breadth first. Stops at the first violation, or beyond `maxStates` configurations.
 *
 * @param crashed a node that crashes before its first step
 */
export function buildConfigurationGraph(
  all: Configurations,
  maxStates: number,
  crashed: number | null = null,
): ConfigurationGraph {
  const { space } = all;
  const initial = space.initial();
  const tree = new SearchTree<Configuration, number>(space.key(initial), initial);
  const edges: Edge[][] = [];
  const graph = { all, tree, edges, isComplete: false, violation: null };
  for (const [from, state] of tree.states.entries()) {
    reportActivity();
    const violation = findViolation(all, state);
    if (violation) return { ...graph, violation: { ...violation, events: tree.pathTo(from) } };
    if (tree.states.length > maxStates) return graph;
    const out: Edge[] = [];
    edges.push(out);
    for (const { code: event } of space.moves(state)) {
      if (all.nodeOf(event) === crashed) continue;
      const after = all.after(state, event);
      // Messages to the crashed node can never matter.
      const pending = after.pending.filter(
        (entry) => space.behaviour.pendingEvents[entry.event]?.node !== crashed,
      );
      const next = { ...after, pending };
      out.push({ event, to: tree.add(space.key(next), next, from, event) });
    }
  }
  return { ...graph, isComplete: true };
}

/** The values that can still be decided in a configuration. */
export type Valence = 'none' | '0' | '1' | 'both';

/** Computes each configuration's valence by searching backwards from the decided ones. */
export function computeValences({ all, tree, edges }: ConfigurationGraph): Valence[] {
  const { states } = tree;
  const before: number[][] = states.map(() => []);
  for (const [from, out] of edges.entries()) for (const { to } of out) before[to]?.push(from);
  const decides = (state: Configuration, value: number) =>
    state.locals.some((_, node) => all.decisions(state, node).includes(value));
  const [toZero, toOne] = [0, 1].map((value) => {
    const found = new Set([...states.keys()].filter((at) => decides(states[at] as Configuration, value)));
    // The set grows during iteration.
    for (const at of found) for (const from of before[at] as number[]) found.add(from);
    return found;
  });
  return states.map((_, at) => {
    if (toZero?.has(at)) return toOne?.has(at) ? 'both' : '0';
    return toOne?.has(at) ? '1' : 'none';
  });
}
