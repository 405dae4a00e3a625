/*
 * The interface between `breadth-first-search.ts`, which also defines the terms, and the two ways to store its states
 * and compute their successors: `packed-states/` and `sparse-states/`. Properties see only the nodes' local states, and
 * many states differ only in what is in flight, so both skip a combination of local states that the properties have
 * already seen.
 */
import type { FaultRules } from '../state-space/fault-rules.js';
import type { Behaviour } from '../state-space/local-transitions.js';
import type { GlobalState } from '../state-space/successors.js';
import type { Reduction } from './reduction/plan-reductions.js';

/** Everything that defines a search, except how its states are stored. */
export interface SearchProblem {
  readonly behaviour: Behaviour;
  readonly rules: FaultRules;
  /** The nodes that have not started in the initial state. */
  readonly starting: readonly number[];
  /** The messages that Byzantine nodes may send. */
  readonly lies: readonly number[];
  readonly reduction: Reduction | undefined;
  /** Sleep sets require that every move of every state is expanded unchanged, and that each message has a field. */
  readonly hasSleepSets: boolean;
  /** Which new states the properties are evaluated on: none, those with a decision, or all. */
  readonly checkMode: 'nothing' | 'decisions' | 'all';
}

/** Where an expansion ended, and why if it ended early. */
export interface Expansion {
  /** The first state that was not expanded. */
  readonly next: number;
  /** The error of a handler in that state. */
  readonly failed?: { readonly error: unknown } | undefined;
  /** Whether the protocol has outgrown the representation. */
  readonly isOutgrown?: boolean;
}

/** The exact set of states that a search has found, numbered in order of discovery from the initial state, 0. */
export interface VisitedStates {
  readonly states: number;
  readonly transitions: number;
  /** The memory used by the states and their index. */
  readonly bytes: number;
  /** Adds the successors of the states in [from, until). It may end early, and can then be called again. */
  expand(from: number, until: number): Expansion;
  /** Completes the expansions, and returns the new states whose local states the properties have not seen yet. */
  takeUnchecked(): number[];
  /** Returns the first state in [from, until) that leads to `wanted`, or `until` if none does. */
  seek(from: number, until: number, wanted: number): number;
  globalState(number: number): GlobalState;
  localsAt(number: number): number[];
  /** Returns `compute(number)`, which is cached by the state's local states. */
  cacheByLocals(number: number, compute: (number: number) => boolean): boolean;
  /** Tests whether more than `copies` copies of one message are in flight. */
  exceedsCopies(number: number, copies: number): boolean;
  /** Releases the memory. The set cannot be used afterwards. */
  release(): void;
}
