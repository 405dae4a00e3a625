/*
 * Supplies the states and transitions that the figure `stateGraph` draws. A search keeps no transitions and frees its
 * states when it ends, so `explore` only records its inputs here, and the figure has the search repeated on plain
 * objects.
 */
import type { Local } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { buildEnd } from '../properties/end-state.js';
import { decisionsIn } from '../properties/properties.js';
import type { FaultRules } from '../state-space/fault-rules.js';
import { Behaviour, type PendingEvent } from '../state-space/local-transitions.js';
import { decodeMove, type Move } from '../state-space/moves.js';
import { SearchTree } from '../state-space/search-tree.js';
import { StateSpace } from '../state-space/successors.js';
import { type Constraint, createConstraintCheck } from './constraint.js';
import type { Reduction } from './reduction/plan-reductions.js';

/** A visited state. */
export interface StateNode {
  /** Its distance from the initial state. */
  readonly depth: number;
  readonly locals: readonly Local[];
  /** The distinct values decided by non-Byzantine nodes. */
  readonly decided: readonly Value[];
  /** Every copy of the messages in flight, in channel order if FIFO, and the running timers. */
  readonly underWay: readonly PendingEvent[];
  /** Whether the search expanded this state. */
  readonly expanded: boolean;
}

/** All transitions from one state to another. The initial state has number 0. */
export interface StateEdge {
  readonly from: number;
  readonly to: number;
  readonly moves: readonly Move[];
}

/** The visited states in breadth-first order, and the transitions between them. */
export interface StateGraph {
  readonly states: readonly StateNode[];
  readonly edges: readonly StateEdge[];
}

/** The actual inputs of a search: the system with Byzantine nodes silenced, and the rules after reductions. */
export interface SearchSetup {
  readonly system: System;
  readonly rules: FaultRules;
  readonly reductionOf: ((behaviour: Behaviour) => Reduction) | undefined;
  /** Whether it expanded every move of every state, without symmetry or partial-order reduction. */
  readonly isWhole: boolean;
  readonly constraint: Constraint | undefined;
}

const setups = new WeakMap<object, SearchSetup>();

/** Associates an exploration with its setup, so that its graph can be built on demand. */
export function rememberSetup<Found extends object>(exploration: Found, setup: SearchSetup): Found {
  setups.set(exploration, setup);
  return exploration;
}

/** Returns undefined for an object that no search returned, such as a copy. */
export const getSearchSetup = (exploration: object): SearchSetup | undefined => setups.get(exploration);

/**
 * Rebuilds the graph that a search visited. This is slow, and meant for small systems. If the search stopped at some
 * depth, the states at that depth are included but not expanded.
 */
export function buildStateGraph(
  setup: SearchSetup,
  exploration: { readonly complete: boolean; readonly depth: number; readonly stopped: string | null },
): StateGraph {
  const { complete, depth, stopped } = exploration;
  const maxDepth = complete || stopped === 'outside' ? Number.POSITIVE_INFINITY : depth;
  const { behaviour, found, edges } = walk(setup, maxDepth, Number.POSITIVE_INFINITY);
  const inside = createConstraintCheck(setup.constraint, behaviour);
  const states = found.map(({ state, depth: at }): StateNode => {
    const locals = behaviour.localStates(state.locals);
    const decided = decisionsIn(buildEnd(setup.system, locals));
    const expanded = at < maxDepth && inside(state);
    const underWay = state.pending.flatMap(({ event, copies }) =>
      Array<PendingEvent>(copies).fill(behaviour.pendingEvents[event] as PendingEvent),
    );
    return { depth: at, locals, decided, underWay, expanded };
  });
  return { states, edges };
}

/** Finds the expanded states that have no transitions. */
export function findTerminalStates({ states, edges }: StateGraph): number[] {
  const leaving = new Set(edges.map(({ from }) => from));
  return [...states.keys()].filter((i) => states[i]?.expanded && !leaving.has(i));
}

/** Finds the greatest depth up to which there are at most `maxStates` states, and counts those. */
export function findDepthWithin(
  setup: SearchSetup,
  maxStates: number,
): { readonly depth: number; readonly states: number } {
  const depths = walk(setup, Number.POSITIVE_INFINITY, maxStates).found.map(({ depth }) => depth);
  // By the time one state too many is found, all nearer states are known.
  const depth = (depths[maxStates] ?? Number.POSITIVE_INFINITY) - 1;
  const within = depths.filter((at) => at <= depth);
  return { depth: Math.max(...within), states: within.length };
}

/** Searches breadth first up to `maxDepth`, or until there are more than `maxStates` states. */
function walk({ system, rules, reductionOf, constraint }: SearchSetup, maxDepth: number, maxStates: number) {
  const behaviour = new Behaviour(system);
  const space = new StateSpace(behaviour, rules, { isDead: reductionOf?.(behaviour).isDead });
  const inside = createConstraintCheck(constraint, behaviour);
  const initial = space.initial();
  const tree = new SearchTree(space.key(initial), { state: initial, depth: 0 });
  const found = tree.states;
  const edges: StateEdge[] = [];
  for (const [from, { state, depth }] of found.entries()) {
    if (depth >= maxDepth || found.length > maxStates) break;
    if (!inside(state)) continue;
    const movesTo = new Map<number, Move[]>();
    for (const move of space.moves(state)) {
      const next = space.apply(state, move);
      const to = tree.add(space.key(next), { state: next, depth: depth + 1 }, from, move);
      movesTo.set(to, [...(movesTo.get(to) ?? []), decodeMove(behaviour, state.locals, move)]);
    }
    for (const [to, moves] of movesTo) edges.push({ from, to, moves });
  }
  return { behaviour, found, edges };
}
