import { type FairEdge, findFairCycle } from '../state-space/fair-cycles.js';
import type { FaultRules } from '../state-space/fault-rules.js';
import type { Behaviour } from '../state-space/local-transitions.js';
import type { EncodedMove, Move } from '../state-space/moves.js';
import type { Property } from '../state-space/properties.js';
import { SearchTree } from '../state-space/search-tree.js';
import { type GlobalState, StateSpace } from '../state-space/successors.js';
import { type Constraint, cachePredicate, createConstraintCheck } from './constraint.js';

/** A run in which an `eventually` property never holds. */
export interface Lasso {
  readonly moves: readonly Move[];
  /** How many of the last moves form a cycle that can repeat for ever; 0 if the run terminates. */
  readonly cycle: number;
}

/**
 * Looks for a run in which an `eventually` property never holds. Such a run either reaches a state in which only faults are
 * enabled, or repeats a weakly fair cycle. Tosses are nondeterministic here: any face may come up every time.
 *
 * @param behaviour a fresh one, because all its transitions are recorded as taken
 * @param constraint runs are not followed beyond it
 * @returns the run, or else the verdict: 'open' if there are more than `maxStates` states
 */
export function findLasso(
  behaviour: Behaviour,
  rules: FaultRules,
  property: Property,
  maxStates: number,
  constraint: Constraint | undefined,
): Lasso | 'holds' | 'holds within' | 'open' {
  const space = new StateSpace(behaviour, rules);
  const holds = cachePredicate(property, behaviour);
  const result = search(space, holds, createConstraintCheck(constraint, behaviour), maxStates);
  for (const { node, local, event } of behaviour.listCached()) {
    for (const change of behaviour.changes(node, local, event) ?? []) behaviour.record(node, change);
  }
  return result;
}

/** Searches the states that are reachable without the property ever holding. */
function search(
  space: StateSpace,
  holds: (state: GlobalState) => boolean,
  isInside: (state: GlobalState) => boolean,
  maxStates: number,
): ReturnType<typeof findLasso> {
  const initial = space.initial();
  if (holds(initial)) return 'holds';
  const tree = new SearchTree<GlobalState, EncodedMove>(space.key(initial), initial);
  const edges: (FairEdge & EncodedMove)[][] = [];
  const enabled: number[][] = [];
  let isTruncated = false;
  for (const [from, state] of tree.states.entries()) {
    const out: (FairEdge & EncodedMove)[] = [];
    edges.push(out);
    if (!isInside(state)) {
      isTruncated = true;
      continue;
    }
    const events = new Set<number>();
    for (const move of space.moves(state)) {
      const event = space.fairnessKey(move);
      if (event !== null) events.add(event);
      const next = space.apply(state, move);
      if (holds(next)) continue;
      out.push({
        code: move.code,
        choice: move.choice,
        event,
        to: tree.add(space.key(next), next, from, move),
      });
    }
    enabled[from] = [...events];
    if (tree.states.length > maxStates) return 'open';
    if (events.size === 0) return { moves: space.decodePath(tree.pathTo(from)), cycle: 0 };
  }
  const found = findFairCycle(edges, (state) => enabled[state] ?? []);
  if (found === null) return isTruncated ? 'holds within' : 'holds';
  return {
    moves: space.decodePath([...tree.pathTo(found.start), ...found.cycle]),
    cycle: found.cycle.length,
  };
}
