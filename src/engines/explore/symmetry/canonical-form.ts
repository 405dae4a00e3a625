/*
 * With `reduce.symmetry`, `explore` replaces each successor by the *representative* of its orbit before it looks it up,
 * so it stores one state for all renamings (`swap-nodes.ts` defines these terms). This file computes representatives by
 * sorting the nodes of each group by their keys (`sort-keys.ts`), using adjacent swaps. For example, if the nodes 1, 2
 * and 3 have the keys 7, 9 and 4, it swaps 2 with 3 and then 1 with 2, throughout the state.
 *
 * A renamed state has the same keys at the renamed nodes, so it sorts to the same state, except for ties. Swapping tied
 * nodes usually changes nothing, which is checked. If it does, as when one waits for the other, each key is refined
 * with the keys of related nodes. For any remaining ties, all orders are tried and the least is taken. The result is
 * exact for any keys; good keys only make it fast.
 */
import { countCopies, type GlobalState } from '../../state-space/successors.js';
import { mixBits } from './sort-keys.js';
import { applySwap, type Swap } from './swap-nodes.js';
import type { SymmetricBehaviour } from './symmetric-behaviour.js';

/**
 * A global state without its budgets, which no renaming changes: the local states, and `count` pending events with
 * their numbers of copies.
 */
export interface UnpackedState {
  readonly locals: Int32Array;
  readonly pendingEvents: Int32Array;
  readonly times: Int32Array;
  count: number;
}

/** Both functions modify a state in place, and return whether it changed. */
export interface Canonicaliser {
  /** Replaces a state by the representative of its orbit: the set of all its renamings. */
  readonly canonicalise: (state: UnpackedState) => boolean;
  /** Replaces a state by the one with the least key that the swaps can reach. */
  readonly breakTies: (state: UnpackedState, swaps: readonly number[]) => boolean;
}

/** The maximum number of key refinements. */
const MAX_REFINEMENTS = 3;

export function createCanonicaliser(behaviour: SymmetricBehaviour): Canonicaliser {
  const { swaps, localImages, pendingImages, keys } = behaviour;
  const { size, firsts } = keys;
  const nodes = behaviour.locals.length;
  const sums = new Int32Array(size);
  const more = new Int32Array(size);
  const places = swaps.map((swap) => Array.from({ length: nodes }, (_, node) => applySwap(swap, node)));
  /** The swap of each member with the next; -1 at the end of a group. */
  const swapAt = Array.from({ length: size }, (_, member) => firsts.indexOf(member));
  let timesOf = new Int32Array(64);

  function computeKeys({ locals, pendingEvents, times, count }: UnpackedState): void {
    sums.fill(0);
    for (let node = 0; node < nodes; node++) {
      const table = keys.locals[node] as number[];
      const at = (locals[node] as number) * size;
      for (let m = 0; m < size; m++) sums[m] = (sums[m] as number) + (table[at + m] as number);
    }
    for (let i = 0; i < count; i++) {
      const at = (pendingEvents[i] as number) * size;
      const copies = times[i] as number;
      for (let m = 0; m < size; m++)
        sums[m] = (sums[m] as number) + Math.imul(keys.pendingEvents[at + m] as number, copies);
    }
  }

  /** Mixes into each node's key the keys of the other nodes that the same local states and events name. */
  function refine({ locals, pendingEvents, times, count }: UnpackedState): void {
    more.fill(0);
    const mixIn = (table: readonly number[], at: number, copies: number): void => {
      let all = 0;
      for (let m = 0; m < size; m++)
        all = (all + Math.imul(table[at + m] as number, mixBits(sums[m] as number))) | 0;
      for (let m = 0; m < size; m++) {
        const own = table[at + m] as number;
        if (own !== 0) more[m] = (more[m] as number) + Math.imul(mixBits(own ^ all), copies);
      }
    };
    for (let node = 0; node < nodes; node++) {
      mixIn(keys.locals[node] as number[], (locals[node] as number) * size, 1);
    }
    for (let i = 0; i < count; i++)
      mixIn(keys.pendingEvents, (pendingEvents[i] as number) * size, times[i] as number);
    for (let m = 0; m < size; m++) sums[m] = mixBits((sums[m] as number) + (more[m] as number));
  }

  function swap({ locals, pendingEvents, count }: UnpackedState, s: number): void {
    const { a, b } = swaps[s] as Swap;
    const images = localImages[s] as number[][];
    for (let node = 0; node < nodes; node++)
      locals[node] = (images[node] as number[])[locals[node] as number] as number;
    const one = locals[a] as number;
    const other = locals[b] as number;
    locals[a] = other;
    locals[b] = one;
    const ofPendingEvents = pendingImages[s] as number[];
    for (let i = 0; i < count; i++) pendingEvents[i] = ofPendingEvents[pendingEvents[i] as number] as number;
  }

  /** Tests whether a swap leaves a state unchanged. */
  function isFixed({ locals, pendingEvents, times, count }: UnpackedState, s: number): boolean {
    const images = localImages[s] as number[][];
    const place = places[s] as number[];
    for (let node = 0; node < nodes; node++) {
      if ((images[node] as number[])[locals[node] as number] !== locals[place[node] as number]) return false;
    }
    const ofPendingEvents = pendingImages[s] as number[];
    if (timesOf.length < ofPendingEvents.length) timesOf = new Int32Array(2 * ofPendingEvents.length);
    for (let i = 0; i < count; i++) timesOf[pendingEvents[i] as number] = times[i] as number;
    let fixed = true;
    for (let i = 0; i < count; i++)
      if (timesOf[ofPendingEvents[pendingEvents[i] as number] as number] !== times[i]) fixed = false;
    for (let i = 0; i < count; i++) timesOf[pendingEvents[i] as number] = 0;
    return fixed;
  }

  /** Insertion sort, since few nodes are out of place. */
  function sort(state: UnpackedState): boolean {
    let changed = false;
    for (let m = 1; m < size; m++) {
      for (let at = m - 1; at >= 0 && (swapAt[at] as number) >= 0; at--) {
        const left = sums[at] as number;
        const right = sums[at + 1] as number;
        if (left <= right) break;
        sums[at] = right;
        sums[at + 1] = left;
        swap(state, swapAt[at] as number);
        changed = true;
      }
    }
    return changed;
  }

  function breakTies(state: UnpackedState, ties: readonly number[]): boolean {
    const first = toKey(state);
    const seen = new Map([[first, copyState(state)]]);
    for (const one of seen.values()) {
      for (const tie of ties) {
        const next = copyState(one);
        swap(next, tie);
        const text = toKey(next);
        if (!seen.has(text)) seen.set(text, next);
      }
    }
    const least = [...seen.keys()].sort()[0] as string;
    const { locals, pendingEvents, times } = seen.get(least) as UnpackedState;
    state.locals.set(locals);
    state.pendingEvents.set(pendingEvents);
    state.times.set(times);
    return least !== first;
  }

  /** Tests whether swapping some pair of tied nodes changes the state. */
  function hasAmbiguousTie(state: UnpackedState): boolean {
    for (let m = 0; m + 1 < size; m++) {
      const s = swapAt[m] as number;
      if (s >= 0 && sums[m] === sums[m + 1] && !isFixed(state, s)) return true;
    }
    return false;
  }

  function canonicalise(state: UnpackedState): boolean {
    computeKeys(state);
    let changed = sort(state);
    for (let round = 0; hasAmbiguousTie(state); round++) {
      if (round === MAX_REFINEMENTS) {
        const ties = swapAt.filter((s, m) => s >= 0 && sums[m] === sums[m + 1]);
        return breakTies(state, ties) || changed;
      }
      refine(state);
      changed = sort(state) || changed;
    }
    return changed;
  }

  return { canonicalise, breakTies };
}

function copyState({ locals, pendingEvents, times, count }: UnpackedState): UnpackedState {
  return {
    locals: locals.slice(),
    pendingEvents: pendingEvents.slice(0, count),
    times: times.slice(0, count),
    count,
  };
}

/** Returns a key that does not depend on the packed layout. */
function toKey({ locals, pendingEvents, times, count }: UnpackedState): string {
  const entries = Array.from(
    { length: count },
    (_, i) => [pendingEvents[i] as number, times[i] as number] as const,
  );
  return `${locals.join()};${entries.sort(([a], [b]) => a - b).join()}`;
}

/** Returns a function that maps a plain state to the representative of its orbit. */
export function createStateCanonicaliser(behaviour: SymmetricBehaviour): (state: GlobalState) => GlobalState {
  const { canonicalise } = createCanonicaliser(behaviour);
  return (state) => {
    const counts = countCopies(state);
    const locals = Int32Array.from(state.locals);
    const pendingEvents = Int32Array.from(counts.keys());
    const times = Int32Array.from(counts.values());
    canonicalise({ locals, pendingEvents, times, count: counts.size });
    const pending = Array.from(pendingEvents, (event, i) => ({ event, copies: times[i] as number }));
    return { ...state, locals: [...locals], pending };
  };
}
