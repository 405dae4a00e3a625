import { checkHeapCanGrow } from '../../util/address-space.js';
import { type FairEdge, findFairCycle } from '../state-space/fair-cycles.js';
import type { FaultRules } from '../state-space/fault-rules.js';
import type { Behaviour } from '../state-space/local-transitions.js';
import type { EncodedMove, Move } from '../state-space/moves.js';
import { evaluateOnLocals, type Predicate, type Property } from '../state-space/properties.js';
import { StateSpace } from '../state-space/successors.js';
import type { Constraint } from './constraint.js';
import { SequenceSet } from './sparse-states/sequence-set.js';
import { type SparseState, StateCodec } from './sparse-states/sparse-state.js';
import { SparseSuccessors } from './sparse-states/sparse-successors.js';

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
 * An `atEnd` property may have held earlier: only the last state, or the cycle, must be without it.
 *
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
  const successors = new SparseSuccessors(behaviour, rules);
  const holds = cachePredicate(property, behaviour);
  const isWithin = constraint?.within ? cachePredicate(constraint.within, behaviour) : () => true;
  const state = successors.createInitialState();
  const isFinal = property.isFinal === true;
  if (!isFinal && holds(state)) return 'holds';

  // The graph consists of the states that are reachable without the property ever holding.
  const codec = new StateCodec();
  const states = new SequenceSet();
  const add = (next: SparseState): number => {
    const length = codec.encode(next);
    return states.add(codec.words, length);
  };
  /** Returns null for a state outside the constraint. */
  const expand = (from: number): Expanded | null => {
    if (from % HEAP_CHECK_INTERVAL === HEAP_CHECK_INTERVAL - 1) checkHeapCanGrow('explore');
    codec.decode(states, from, state);
    if (constraint && (state.exceedsCopies(constraint.copies) || !isWithin(state))) return null;
    const edges: Edge[] = [];
    const enabled: number[] = [];
    const isFalse = !isFinal || !holds(state);
    successors.visit(state, (next, code, choice) => {
      const event = space.fairnessKey({ code, choice });
      // The outcomes of one event are consecutive.
      if (event !== null && event !== enabled.at(-1)) enabled.push(event);
      if (isFinal || !holds(next)) edges.push({ code, choice, event, to: add(next) });
    });
    return { edges, enabled, isFalse };
  };
  const parents = [0];
  const findPath = (end: number): Edge[] => {
    const path: Edge[] = [];
    for (let at = end; at > 0; at = parents[at] as number)
      path.push(expand(parents[at] as number)?.edges.find(({ to }) => to === at) as Edge);
    return path.reverse();
  };

  add(state);
  let isTruncated = false;
  // Edges take far more memory than states, so they are kept only once the graph is known to fit the limit.
  for (let from = 0; from < states.size; from++) {
    const expanded = expand(from);
    isTruncated ||= expanded === null;
    while (parents.length < states.size) parents.push(from);
    if (expanded && states.size > maxStates) return 'open';
    if (expanded?.isFalse && expanded.enabled.length === 0)
      return { moves: space.decodePath(findPath(from)), cycle: 0 };
  }
  const graph = parents.map((_, from) => expand(from));
  const found = findFairCycle(
    graph.map((expanded) => (expanded?.isFalse ? expanded.edges : [])),
    (number) => graph[number]?.enabled ?? [],
  );
  if (found === null) return isTruncated ? 'holds within' : 'holds';
  return { moves: space.decodePath([...findPath(found.start), ...found.cycle]), cycle: found.cycle.length };
}

/** The number of expanded states between two checks of the address space. */
const HEAP_CHECK_INTERVAL = 4096;

type Edge = FairEdge & EncodedMove;

interface Expanded {
  readonly edges: Edge[];
  readonly enabled: number[];
  /** Whether the property is false in this state. */
  readonly isFalse: boolean;
}

/** Returns a function that evaluates a predicate once per combination of local states. */
function cachePredicate(predicate: Predicate, behaviour: Behaviour): (state: SparseState) => boolean {
  const combinations = new SequenceSet();
  const results: boolean[] = [];
  return ({ locals }) => {
    const combination = combinations.add(locals, locals.length);
    results[combination] ??= evaluateOnLocals(predicate, behaviour, Array.from(locals));
    return results[combination];
  };
}
