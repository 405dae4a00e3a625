/*
 * Checks the `eventually` and `atEnd` properties. After its main search, `explore` calls `findLasso` once for each of
 * them, which searches the states again, because the main search keeps no transitions. A counterexample is a *lasso*: a
 * path from the initial state, followed by a cycle that repeats for ever, or by nothing if the run ends there. A cycle
 * must be *weakly fair*: an event that is enabled in all of its states must happen on it.
 *
 * For example, a node that resends a request whenever its timer fires may never get an answer if `faults.lose` is
 * 'any'. The cycle "the timer fires, the request is lost" is fair, because the request is not always in flight.
 */
import { checkHeapCanGrow } from '../../util/resources/address-space.js';
import type { Predicate, Property } from '../properties/properties.js';
import { type FairEdge, findFairCycle } from '../state-space/fair-cycles.js';
import { type FaultRules, needsUnsentMessages } from '../state-space/fault-rules.js';
import type { Behaviour, PendingEvent } from '../state-space/local-transitions.js';
import { evaluateOnLocals } from '../state-space/local-transitions.js';
import { type EncodedMove, KINDS, MOVE, type Move } from '../state-space/moves.js';
import { RECOVERIES, StateSpace } from '../state-space/successors.js';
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
 * A crash can cut a broadcast short, so fairness does not require the delivery of a message whose sender is down. The run
 * shows those that are left as `unsent` losses.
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
  const mayStayUnsent = needsUnsentMessages(rules);
  const isFromCrashedNode = (pending: number): boolean => {
    const { event } = behaviour.pendingEvents[pending] as PendingEvent;
    return (
      event.event === 'message' && !behaviour.locals[event.from]?.[state.locals[event.from] as number]?.up
    );
  };
  const isOwed = (code: number): boolean =>
    !(mayStayUnsent && code % KINDS === MOVE.happen && isFromCrashedNode(Math.floor(code / KINDS)));
  /** Lists the edges that drop a message of a crashed node from `state`. */
  const listUnsent = (): Edge[] => {
    const edges: Edge[] = [];
    successors.visitUnsent(state, isFromCrashedNode, (next, code, choice) =>
      edges.push({ code, choice, event: null, to: add(next), unsent: true }),
    );
    return edges;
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
      if (event !== null && event !== enabled.at(-1) && isOwed(code)) enabled.push(event);
      if (isFinal || !holds(next)) edges.push({ code, choice, event, to: add(next) });
    });
    // After a recovery the messages are owed again, so they must be dropped before it.
    if (mayStayUnsent && state.budgets[RECOVERIES]) edges.push(...listUnsent());
    return { edges, enabled, isFalse };
  };
  const parents = [0];
  const findPath = (end: number): Edge[] => {
    const path: Edge[] = [];
    for (let at = end; at > 0; at = parents[at] as number)
      path.push(expand(parents[at] as number)?.edges.find(({ to }) => to === at) as Edge);
    return path.reverse();
  };
  const buildLasso = (start: number, cycle: readonly Edge[]): Lasso => {
    const path = findPath(start);
    // No node crashes or recovers on a cycle, so it never touches the messages that are dropped here.
    for (let at = start; mayStayUnsent; ) {
      codec.decode(states, at, state);
      const [edge] = listUnsent();
      if (edge === undefined) break;
      path.push(edge);
      at = edge.to;
    }
    const edges = [...path, ...cycle];
    const moves = space
      .decodePath(edges)
      .map((move, i) => (edges[i]?.unsent ? { ...move, unsent: true } : move));
    return { moves: moves as Move[], cycle: cycle.length };
  };

  add(state);
  let isTruncated = false;
  // Edges take far more memory than states, so they are kept only once the graph is known to fit the limit.
  for (let from = 0; from < states.size; from++) {
    const expanded = expand(from);
    isTruncated ||= expanded === null;
    while (parents.length < states.size) parents.push(from);
    if (expanded && states.size > maxStates) return 'open';
    if (expanded?.isFalse && expanded.enabled.length === 0) return buildLasso(from, []);
  }
  const graph = parents.map((_, from) => expand(from));
  const found = findFairCycle(
    graph.map((expanded) => (expanded?.isFalse ? expanded.edges : [])),
    (number) => graph[number]?.enabled ?? [],
  );
  if (found === null) return isTruncated ? 'holds within' : 'holds';
  return buildLasso(found.start, found.cycle);
}

/** The number of expanded states between two checks of the address space. */
const HEAP_CHECK_INTERVAL = 4096;

type Edge = FairEdge & EncodedMove & { readonly unsent?: true };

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
