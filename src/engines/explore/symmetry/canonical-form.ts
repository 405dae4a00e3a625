import { countCopies, type GlobalState } from '../../state-space/successors.js';
import { mixBits } from './sort-keys.js';
import { applySwap, type Swap } from './swap.js';
import type { SymmetricBehaviour } from './symmetric-behaviour.js';

/**
 * An unpacked global state, without its budgets, which no renaming changes: the nodes' local states, the first `count`
 * pending events, and the number of copies of each.
 */
export interface UnpackedState {
  readonly locals: Int32Array;
  readonly pendingEvents: Int32Array;
  readonly times: Int32Array;
  count: number;
}

/** An object with room for any state of a system. */
export function emptyState({ locals, pendingEvents }: SymmetricBehaviour): UnpackedState {
  const room = 2 * pendingEvents.length + 64;
  return {
    locals: new Int32Array(locals.length),
    pendingEvents: new Int32Array(room),
    times: new Int32Array(room),
    count: 0,
  };
}

/** Both functions change a state in place, and return whether they did. */
export interface Canonicaliser {
  /** Replaces a state by the representative of all its renamings. */
  readonly canonicalise: (state: UnpackedState) => boolean;
  /** Replaces a state by the first one, in the order of their texts, that these exchanges can turn it into. */
  readonly settle: (state: UnpackedState, swaps: readonly number[]) => boolean;
}

/** How often keys are refined at most. */
const ROUNDS = 3;

/**
 * Finds the representative of all renamings of a state.
 *
 * The nodes of each group are sorted by their keys (`keys.ts`), by exchanges of neighbours. A renamed state has the
 * same keys at the renamed nodes. So it is sorted to the same state, except for nodes with equal keys. These mostly
 * have equal parts in the state, so that an exchange changes nothing; that is checked. Where it does change something,
 * as when one of them waits for another, the keys are refined a few times: each gets the keys of the nodes that it has
 * to do with mixed in. That tells most nodes apart. For the others all orders are tried, and the first state by its
 * text is taken. So the result is exact for any keys; good keys only make it fast.
 */
export function createCanonicaliser(behaviour: SymmetricBehaviour): Canonicaliser {
  const { swaps, localImages, pendingImages, keys } = behaviour;
  const { size, firsts } = keys;
  const nodes = behaviour.locals.length;
  const sums = new Int32Array(size);
  const more = new Int32Array(size);
  const places = swaps.map((swap) => Array.from({ length: nodes }, (_, node) => applySwap(swap, node)));
  /** The swap of a member and the next one; -1 where the next one belongs to another group. */
  const swapAt = Array.from({ length: size }, (_, member) => firsts.indexOf(member));
  let timesOf = new Int32Array(64);

  function sumUp({ locals, pendingEvents, times, count }: UnpackedState): void {
    sums.fill(0);
    for (let node = 0; node < nodes; node++) {
      const table = keys.locals[node] as number[];
      const at = (locals[node] as number) * size;
      for (let m = 0; m < size; m++) sums[m] = (sums[m] as number) + (table[at + m] as number);
    }
    for (let i = 0; i < count; i++) {
      const at = (pendingEvents[i] as number) * size;
      const often = times[i] as number;
      for (let m = 0; m < size; m++)
        sums[m] = (sums[m] as number) + Math.imul(keys.pendingEvents[at + m] as number, often);
    }
  }

  /** Mixes into each node's key the keys of the other nodes that the same local states and events name. */
  function refine({ locals, pendingEvents, times, count }: UnpackedState): void {
    more.fill(0);
    const say = (table: readonly number[], at: number, often: number): void => {
      let all = 0;
      for (let m = 0; m < size; m++)
        all = (all + Math.imul(table[at + m] as number, mixBits(sums[m] as number))) | 0;
      for (let m = 0; m < size; m++) {
        const own = table[at + m] as number;
        if (own !== 0) more[m] = (more[m] as number) + Math.imul(mixBits(own ^ all), often);
      }
    };
    for (let node = 0; node < nodes; node++) {
      say(keys.locals[node] as number[], (locals[node] as number) * size, 1);
    }
    for (let i = 0; i < count; i++)
      say(keys.pendingEvents, (pendingEvents[i] as number) * size, times[i] as number);
    for (let m = 0; m < size; m++) sums[m] = mixBits((sums[m] as number) + (more[m] as number));
  }

  function swap({ locals, pendingEvents, count }: UnpackedState, s: number): void {
    const { a, b } = swaps[s] as Swap;
    const images = localImages[s] as number[][];
    for (let node = 0; node < nodes; node++)
      locals[node] = (images[node] as number[])[locals[node] as number] as number;
    const [one, other] = [locals[a] as number, locals[b] as number];
    locals[a] = other;
    locals[b] = one;
    const ofPendingEvents = pendingImages[s] as number[];
    for (let i = 0; i < count; i++) pendingEvents[i] = ofPendingEvents[pendingEvents[i] as number] as number;
  }

  /** Whether exchanging two nodes leaves a state as it is. */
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

  /** Sorts by insertion, since few nodes are out of place. */
  function sort(state: UnpackedState): boolean {
    let changed = false;
    for (let m = 1; m < size; m++) {
      for (let at = m - 1; at >= 0 && (swapAt[at] as number) >= 0; at--) {
        const [left, right] = [sums[at] as number, sums[at + 1] as number];
        if (left <= right) break;
        sums[at] = right;
        sums[at + 1] = left;
        swap(state, swapAt[at] as number);
        changed = true;
      }
    }
    return changed;
  }

  function settle(state: UnpackedState, ties: readonly number[]): boolean {
    const first = textOf(state);
    const met = new Map([[first, copyOf(state)]]);
    for (const one of met.values()) {
      for (const tie of ties) {
        const next = copyOf(one);
        swap(next, tie);
        const text = textOf(next);
        if (!met.has(text)) met.set(text, next);
      }
    }
    const least = [...met.keys()].sort()[0] as string;
    const { locals, pendingEvents, times } = met.get(least) as UnpackedState;
    state.locals.set(locals);
    state.pendingEvents.set(pendingEvents);
    state.times.set(times);
    return least !== first;
  }

  /** Whether some nodes have equal keys although their exchange changes the state. */
  function isLoose(state: UnpackedState): boolean {
    for (let m = 0; m + 1 < size; m++) {
      const s = swapAt[m] as number;
      if (s >= 0 && sums[m] === sums[m + 1] && !isFixed(state, s)) return true;
    }
    return false;
  }

  function canonicalise(state: UnpackedState): boolean {
    sumUp(state);
    let changed = sort(state);
    for (let round = 0; isLoose(state); round++) {
      if (round === ROUNDS) {
        const ties = swapAt.filter((s, m) => s >= 0 && sums[m] === sums[m + 1]);
        return settle(state, ties) || changed;
      }
      refine(state);
      changed = sort(state) || changed;
    }
    return changed;
  }

  return { canonicalise, settle };
}

function copyOf({ locals, pendingEvents, times, count }: UnpackedState): UnpackedState {
  return {
    locals: locals.slice(),
    pendingEvents: pendingEvents.slice(0, count),
    times: times.slice(0, count),
    count,
  };
}

/** A text for each state, which does not depend on how states are packed. */
function textOf({ locals, pendingEvents, times, count }: UnpackedState): string {
  const under = Array.from(
    { length: count },
    (_, i) => [pendingEvents[i] as number, times[i] as number] as const,
  );
  return `${locals.join()};${under.sort(([a], [b]) => a - b).join()}`;
}

/** Returns a function that maps a plain state to the representative of its orbit. */
export function createStateCanonicaliser(behaviour: SymmetricBehaviour): (state: GlobalState) => GlobalState {
  const { canonicalise } = createCanonicaliser(behaviour);
  return (state) => {
    const counts = countCopies(state);
    const locals = Int32Array.from(state.locals);
    const [pendingEvents, times] = [Int32Array.from(counts.keys()), Int32Array.from(counts.values())];
    canonicalise({ locals, pendingEvents, times, count: counts.size });
    const pending = Array.from(pendingEvents, (event, i) => ({ event, copies: times[i] as number }));
    return { ...state, locals: [...locals], pending };
  };
}
