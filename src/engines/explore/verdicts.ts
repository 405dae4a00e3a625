/*
 * The last stage of `explore`: turns what the searches found into a `Verdict` for each property. A *witness* is a state
 * that violates an `always` property or satisfies a `sometimes` property. The path to it is recovered as a list of
 * moves, which `replay` turns into the run that the user sees.
 */
import type { System } from '../../model/system.js';
import type { Property } from '../properties/properties.js';
import { violatedProperties } from '../results/result-provenance.js';
import type { Run } from '../results/run-record.js';
import { decodeMove, type Move } from '../state-space/moves.js';
import { replay } from '../state-space/replay.js';
import { type GlobalState, StateSpace } from '../state-space/successors.js';
import { BreadthFirstSearch } from './breadth-first-search.js';
import type { findLasso } from './liveness.js';
import { createStateCanonicaliser } from './symmetry/canonical-form.js';
import { SymmetricBehaviour } from './symmetry/symmetric-behaviour.js';
import type { ParallelSearch } from './workers/parallel-search.js';

/** The result for one property. */
export interface Verdict<Outcome extends string = string> {
  readonly name: string;
  readonly kind: Property['kind'];
  /** Present if `explore` has found a run that violates an `atEnd` property. */
  readonly isFinal?: true;
  /**
   * 'holds' and 'never' mean that every state was visited. 'holds within' and 'never within' cover the states
   * reachable within the constraint (`within` or `limits.copies`) and their direct successors, and say nothing about
   * states beyond. 'open' means that the search was cut off, or that a message type seems to be misspelt.
   */
  readonly verdict: 'holds' | 'holds within' | 'violated' | 'found' | 'never' | 'never within' | 'open';
  /** The number of transitions to the witness state, or to the start of the cycle. Null if there is no witness. */
  readonly steps: number | null;
  /**
   * For a violated `eventually` property, how many of the last moves form a cycle that can repeat for ever; 0 if the
   * run ends in a state in which only faults can happen. Otherwise null.
   */
  readonly cycle: number | null;
  /**
   * A shortest run to a state that violates `always` or satisfies `sometimes`. For `eventually`, a run in which it
   * never holds.
   */
  readonly run: Run<Outcome> | null;
  /** The moves of this run, for {@link replay}. */
  readonly moves: readonly Move[] | null;
}

const NO_WITNESS = { steps: null, cycle: null, run: null, moves: null } as const;

/**
 * Builds the verdict for an `always` or `sometimes` property.
 *
 * @param before the moves that precede the search's initial state
 */
export function buildStateVerdict<Outcome extends string>(
  system: System<Outcome>,
  property: Property,
  search: BreadthFirstSearch | ParallelSearch,
  before: readonly Move[],
): Verdict<Outcome> {
  const { name, kind } = property;
  const found = search.found.get(name);
  if (found === undefined || !(search instanceof BreadthFirstSearch)) {
    const all = kind === 'always' ? 'holds' : 'never';
    const visited = search.outside > 0 ? (`${all} within` as const) : all;
    return { name, kind, verdict: search.complete ? visited : 'open', ...NO_WITNESS };
  }
  const moves = reconstructPath(search, found.number);
  const verdict = kind === 'always' ? 'violated' : 'found';
  const run = replay(system, [...before, ...moves]);
  if (verdict === 'violated') violatedProperties.set(run.events, property);
  return { name, kind, verdict, steps: found.depth, cycle: null, run, moves };
}

/** Builds the verdict for an `eventually` property. */
export function buildLivenessVerdict<Outcome extends string>(
  system: System<Outcome>,
  property: Property,
  found: ReturnType<typeof findLasso>,
  before: readonly Move[],
): Verdict<Outcome> {
  const { name, kind, isFinal } = property;
  if (typeof found === 'string') return { name, kind, verdict: found, ...NO_WITNESS };
  const { moves, cycle } = found;
  const steps = moves.length - cycle;
  const run = replay(system, [...before, ...moves]);
  violatedProperties.set(run.events, property);
  return { name, kind, ...(isFinal && { isFinal }), verdict: 'violated', steps, cycle, run, moves };
}

/**
 * Returns the moves of a shortest path to a state that the search has found.
 *
 * The search stores only states. With symmetry these are representatives, which need not follow from one another, so the
 * path is rebuilt through states that equal them up to a renaming.
 */
export function reconstructPath(search: BreadthFirstSearch, number: number): Move[] {
  const { behaviour, rules, reduction } = search.problem;
  const numbers: number[] = [];
  for (let at = number; at > 0; at = search.findParent(at)) numbers.push(at);
  const targets = numbers.reverse().map((at) => search.visited.globalState(at));
  const space = new StateSpace(behaviour, rules, { isDead: reduction?.isDead });
  const canonicalise =
    behaviour instanceof SymmetricBehaviour ? createStateCanonicaliser(behaviour) : undefined;
  const keyOf = (state: GlobalState): string => space.key(canonicalise?.(state) ?? state);
  let state = space.initial();
  return targets.map((target) => {
    const key = keyOf(target);
    const from = state;
    for (const move of space.moves(from)) {
      state = space.apply(from, move);
      if (keyOf(state) === key) return decodeMove(behaviour, from.locals, move);
    }
    throw new Error(
      'Internal error in explore: no move leads to the next state of a path. Please report this bug.',
    );
  });
}
