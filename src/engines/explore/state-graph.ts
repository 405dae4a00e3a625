import type { Local } from '../../model/local-step.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/value.js';
import { buildEnd } from '../end-state.js';
import type { FaultRules } from '../state-space/fault-rules.js';
import { Behaviour } from '../state-space/local-transitions.js';
import { decodeMove, type Move } from '../state-space/moves.js';
import type { PendingEvent } from '../state-space/pending-event.js';
import { decisionsIn } from '../state-space/properties.js';
import { SearchTree } from '../state-space/search-tree.js';
import { type GlobalState, StateSpace } from '../state-space/successors.js';
import { type Constraint, createConstraintCheck } from './constraint.js';
import type { Reduction } from './reduction/plan-reductions.js';

/** A state of the graph that a search visited. */
export interface StateNode {
  /** How many transitions it is away from the first. */
  readonly depth: number;
  /** The local state of each node. */
  readonly locals: readonly Local[];
  /** The different values that nodes which follow the protocol have decided. */
  readonly decided: readonly Value[];
  /** Messages in flight, with all copies, and timers that run; what waits in a FIFO channel in its order. */
  readonly underWay: readonly PendingEvent[];
  /** Whether the search expanded this state. */
  readonly expanded: boolean;
}

/** All transitions from one state to another. States are numbered from 0, the first. */
export interface StateEdge {
  readonly from: number;
  readonly to: number;
  readonly moves: readonly Move[];
}

/** The states that a search visited, by their distance from the first, and the transitions between them. */
export interface StateGraph {
  readonly states: readonly StateNode[];
  readonly edges: readonly StateEdge[];
}

/** What a search really worked on: the system with silent Byzantine nodes, and the rules after reductions. */
export interface SearchSetup {
  readonly system: System;
  readonly rules: FaultRules;
  readonly reductionOf: ((behaviour: Behaviour) => Reduction) | undefined;
  /** Whether it took all transitions of each state, and no state represents others. */
  readonly isWhole: boolean;
  /** The constraint that it stayed within. */
  readonly constraint: Constraint | undefined;
}

const searches = new WeakMap<object, SearchSetup>();

/** Remembers what an exploration worked on. The graph itself is made only when it is asked for. */
export function rememberSetup<Found extends object>(exploration: Found, searched: SearchSetup): Found {
  searches.set(exploration, searched);
  return exploration;
}

/** What an exploration worked on; undefined for an object that no search returned, such as a copy. */
export const getSearchSetup = (exploration: object): SearchSetup | undefined => searches.get(exploration);

/**
 * The graph that a search visited. It is worked out again, and slowly, so this is for small systems. Where the search
 * stopped at a depth, the graph has the states up to that depth, and those at that depth are not expanded.
 */
export function buildStateGraph(
  searched: SearchSetup,
  {
    complete,
    depth,
    stopped,
  }: { readonly complete: boolean; readonly depth: number; readonly stopped: string | null },
): StateGraph {
  const deepest = complete || stopped === 'outside' ? Number.POSITIVE_INFINITY : depth;
  const { behaviour, found, edges } = walk(searched, deepest, Number.POSITIVE_INFINITY);
  const inside = createConstraintCheck(searched.constraint, behaviour);
  const states = found.map(({ state, depth: at }): StateNode => {
    const locals = behaviour.localStates(state.locals);
    const decided = decisionsIn(buildEnd(searched.system, locals));
    const expanded = at < deepest && inside(state);
    const underWay = state.pending.flatMap(({ event, copies }) =>
      Array<PendingEvent>(copies).fill(behaviour.pendingEvents[event] as PendingEvent),
    );
    return { depth: at, locals, decided, underWay, expanded };
  });
  return { states, edges };
}

/** The terminal states of a graph: those without transitions. */
export function findTerminalStates({ states, edges }: StateGraph): number[] {
  const leaving = new Set(edges.map(({ from }) => from));
  return [...states.keys()].filter((i) => states[i]?.expanded && !leaving.has(i));
}

/** The greatest depth up to which there are at most so many states, and how many those are. */
export function findDepthWithin(
  searched: SearchSetup,
  most: number,
): { readonly depth: number; readonly states: number } {
  const depths = walk(searched, Number.POSITIVE_INFINITY, most).found.map(({ depth }) => depth);
  // When the first state too many is found, all states that are nearer are known.
  const depth = (depths[most] ?? Number.POSITIVE_INFINITY) - 1;
  const within = depths.filter((at) => at <= depth);
  return { depth: Math.max(...within), states: within.length };
}

interface Walk {
  readonly behaviour: Behaviour;
  readonly found: readonly { readonly state: GlobalState; readonly depth: number }[];
  readonly edges: readonly StateEdge[];
}

/** Breadth first, from states up to a depth, until there are more states than `most`. */
function walk({ system, rules, reductionOf, constraint }: SearchSetup, deepest: number, most: number): Walk {
  const behaviour = new Behaviour(system);
  const space = new StateSpace(behaviour, rules, { isDead: reductionOf?.(behaviour).isDead });
  const inside = createConstraintCheck(constraint, behaviour);
  const initial = space.initial();
  const tree = new SearchTree(space.key(initial), { state: initial, depth: 0 });
  const found = tree.states;
  const edges: StateEdge[] = [];
  for (const [from, { state, depth }] of found.entries()) {
    if (depth >= deepest || found.length > most) break;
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
