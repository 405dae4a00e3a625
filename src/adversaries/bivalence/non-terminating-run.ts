import { findFairCycle } from '../../engines/state-space/fair-cycles.js';
import type { ConfigurationGraph } from './configuration-graph.js';

/** A fair run in which some node never decides. */
export interface NonTerminatingRun {
  /** The events that lead to the cycle, or to the end of the run. */
  readonly stem: readonly number[];
  /** The events that repeat for ever; empty if nothing is left to happen. */
  readonly cycle: readonly number[];
  /** The node that crashes after the stem, if any. */
  readonly crashed: number | null;
  /** The node that never decides; null if no node does. */
  readonly waiting: number | null;
}

/**
 * Looks for a run in which `waiting` never decides (or, if it is null, no live node does), and which is fair to every node
 * except `crashed`.
 *
 * @param graph a complete graph
 */
export function findNonTerminatingRun(
  { all, tree, edges }: ConfigurationGraph,
  crashed: number | null,
  waiting: number | null,
): NonTerminatingRun | null {
  const watched = [...all.system.inputs.keys()].filter(
    (node) => node !== crashed && node === (waiting ?? node),
  );
  const isUndecided = tree.states.map((state) =>
    watched.every((node) => all.decisions(state, node).length === 0),
  );
  const live = edges.map((out) => out.filter(({ event }) => all.nodeOf(event) !== crashed));

  const end = live.findIndex((out, state) => isUndecided[state] && out.length === 0);
  if (end >= 0) return { stem: tree.pathTo(end), cycle: [], crashed, waiting };

  const found = findFairCycle(
    live.map((out, state) => (isUndecided[state] ? out.filter(({ to }) => isUndecided[to]) : [])),
    (state) => live[state]?.map(({ event }) => event) ?? [],
    true,
  );
  return (
    found && {
      stem: tree.pathTo(found.start),
      cycle: found.cycle.map(({ event }) => event),
      crashed,
      waiting,
    }
  );
}
