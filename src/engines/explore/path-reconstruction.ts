import type { FaultRules } from '../state-space/fault-rules.js';
import type { Behaviour } from '../state-space/local-transitions.js';
import { decodeMove, type EncodedMove, type Move } from '../state-space/moves.js';
import {
  dropDeadEvents,
  type Edge,
  type GlobalState,
  initialState,
  stateKey,
  successors,
} from '../state-space/successors.js';
import type { Search } from './breadth-first-search.js';
import { createStateCanonicaliser } from './symmetry/representative.js';
import { SymmetricBehaviour } from './symmetry/symmetric-behaviour.js';

/** The moves of a shortest path to a state that a search has found. */
export function reconstructPath(search: Search, number: number): Move[] {
  const { behaviour, rules } = search;
  const numbers: number[] = [];
  for (let at = number; at > 0; at = search.reachedFrom(at)) numbers.push(at);
  const through = numbers.reverse().map((at) => search.globalState(at));
  return decodePath(behaviour, rules, stepsThrough(search, through));
}

/**
 * The transitions along a path of which only the states are known, without the first. Where nodes are interchangeable these
 * are representatives, whose steps do not follow each other: then it finds steps that do, through states that differ from
 * these only by a renaming.
 */
function stepsThrough({ behaviour, rules, reduction }: Search, through: readonly GlobalState[]): Edge[] {
  const representative =
    behaviour instanceof SymmetricBehaviour
      ? createStateCanonicaliser(behaviour)
      : (state: GlobalState) => state;
  let here = initialState(behaviour, rules);
  return through.map((state) => {
    const key = stateKey(representative(state));
    for (const edge of successors(behaviour, rules, here)) {
      const to = dropDeadEvents(behaviour, edge.to, reduction?.isDead);
      if (stateKey(representative(to)) !== key) continue;
      here = to;
      return edge;
    }
    throw new Error('A step that was found has no counterpart.');
  });
}

/** Decodes a path from the initial state. */
export function decodePath(behaviour: Behaviour, rules: FaultRules, steps: readonly EncodedMove[]): Move[] {
  const locals = [...initialState(behaviour, rules).locals];
  return steps.map((one) => {
    const { move, node, next } = decodeMove(behaviour, locals, one);
    if (node !== null && next !== null) locals[node] = next;
    return move;
  });
}
