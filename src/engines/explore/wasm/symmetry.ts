// Symmetry: one state stands for all its renamings. See `src/engines/explore/symmetry/swap-tables.ts`.

import { choose } from './calls';
import { addTo } from './state';

/** Nodes of no group: the field of the local state, its keys and images, and the bytes of these for a swap. */
export let others: u32 = 0, othersEnd: u32 = 0;
const OTHER: u32 = 24;
/** How many nodes all groups have. */
export let members: u32 = 0;
/**
 * A block is up to four pairs of neighbours in a group, which are compared at once: the number of the first node and that of the first
 * swap, a bit for each pair, and where its strips begin and end.
 */
export let blocks: u32 = 0, blocksEnd: u32 = 0;
const BLOCK: u32 = 20;
/** A strip of a block: its address, how many bits a node has, and for each pair a mask of the first node's bits. */
const STRIP: u32 = 24;

/** Replaces a state by the representative of all its renamings, in which the nodes of each group are sorted; false where it is that. */
export function arrange(state: u32): bool {
  // A bit for each swap: of equal nodes, and that changes a node of no group.
  let isMoved = false, ties: u32 = 0, changing: u32 = 0;
  for (let block = blocks; block < blocksEnd; ) {
    let key = i32x4.splat(0), nextKey = key;
    changing = 0;
    for (let other = others; other < othersEnd; other += OTHER) {
      const keys = load<u32>(other, 12) + localOf(state, other) * (members + 1) * 4, first = keys + load<u32>(block) * 4;
      key = i32x4.add(key, v128.load(first));
      nextKey = i32x4.add(nextKey, v128.load(first, 4));
      changing |= load<u32>(keys + members * 4);
    }
    let greater = i32x4.gt_s(key, nextKey), equal = i32x4.eq(key, nextKey);
    for (let strip = load<u32>(block, 12), end = load<u32>(block, 16); strip < end; strip += STRIP) {
      const word = load<u32>(state + load<u32>(strip)), masks = v128.load(strip, 8);
      const bits = v128.and(i32x4.splat(word), masks), nextBits = v128.and(i32x4.splat(word >> load<u32>(strip, 4)), masks);
      greater = v128.or(greater, v128.and(equal, i32x4.gt_s(bits, nextBits)));
      equal = v128.and(equal, i32x4.eq(bits, nextBits));
    }
    const pairs = load<u32>(block, 8), unsorted = i32x4.bitmask(greater) & pairs;
    if (unsorted) {
      // Few are out of place, so it costs little to begin again.
      exchange(state, block, ctz(unsorted));
      isMoved = true;
      ties = 0;
      block = blocks;
    } else {
      ties |= (i32x4.bitmask(equal) & pairs) << load<u32>(block, 4);
      block += BLOCK;
    }
  }
  // Where two nodes are equal, an exchange changes nothing, unless it changes the others.
  if (!(ties & changing)) return isMoved;
  choose(state, ties);
  return true;
}

/** Exchanges the nodes of a pair: their bits in the strips, and their names in the local states of the others. */
// @ts-ignore: decorator
@inline function exchange(state: u32, block: u32, pair: u32): void {
  for (let strip = load<u32>(block, 12), end = load<u32>(block, 16); strip < end; strip += STRIP) {
    const at = state + load<u32>(strip), word = load<u32>(at), size = load<u32>(strip, 4);
    const apart = (word ^ (word >> size)) & load<u32>(strip + 4 * pair, 8);
    addTo(at, 0, <i64>(word ^ apart ^ (apart << size)) - word);
  }
  const swap = load<u32>(block, 4) + pair;
  for (let other = others; other < othersEnd; other += OTHER) {
    const local = localOf(state, other), image = load<u32>(load<u32>(other, 16) + swap * load<u32>(other, 20) + local * 4);
    addTo(state + load<u32>(other), load<u32>(other, 4), <i64>image - local);
  }
}

// @ts-ignore: decorator
@inline function localOf(state: u32, node: u32): u32 { return (load<u32>(state + load<u32>(node)) >> load<u32>(node, 4)) & load<u32>(node, 8); }
