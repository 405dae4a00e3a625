// Canonicalises states by sorting interchangeable nodes. `../symmetry/swap-tables.ts` writes the tables.

import { breakTies } from './host-imports';
import { addTo } from './packed-state';

/**
 * Descriptors of the nodes outside all groups: the local state's field, its keys, its images, and their size per
 * swap.
 */
export let others: u32 = 0, othersEnd: u32 = 0;
const OTHER: u32 = 24;
/** The number of nodes in all groups. */
export let members: u32 = 0;
/**
 * A block is up to four adjacent pairs of a group, compared at once. Its descriptor holds its first node, its first
 * swap, a bit per pair, and the address range of its strips.
 */
export let blocks: u32 = 0, blocksEnd: u32 = 0;
const BLOCK: u32 = 20;
/** A strip's descriptor holds its address, the bits per node, and for each pair a mask of the first node's bits. */
const STRIP: u32 = 24;

/** Sorts the nodes of each group in place. Returns false if the state was already canonical. */
export function sortNodes(state: u32): bool {
  // Bit masks of swaps: those between tied nodes, and those that change a node outside the groups.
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
      // Few nodes are out of place, so restarting is cheap.
      exchange(state, block, ctz(unsorted));
      isMoved = true;
      ties = 0;
      block = blocks;
    } else {
      ties |= (i32x4.bitmask(equal) & pairs) << load<u32>(block, 4);
      block += BLOCK;
    }
  }
  // Swapping tied nodes matters only if it changes a node outside the groups.
  if (!(ties & changing)) return isMoved;
  breakTies(state, ties);
  return true;
}

/** Swaps a pair of nodes: their bits in the strips, and their ids in the other nodes' local states. */
// @ts-ignore: decorator
@inline function exchange(state: u32, block: u32, pair: u32): void {
  for (let strip = load<u32>(block, 12), end = load<u32>(block, 16); strip < end; strip += STRIP) {
    const at = state + load<u32>(strip), word = load<u32>(at), size = load<u32>(strip, 4);
    const difference = (word ^ (word >> size)) & load<u32>(strip + 4 * pair, 8);
    addTo(at, 0, <i64>(word ^ difference ^ (difference << size)) - word);
  }
  const swap = load<u32>(block, 4) + pair;
  for (let other = others; other < othersEnd; other += OTHER) {
    const local = localOf(state, other), image = load<u32>(load<u32>(other, 16) + swap * load<u32>(other, 20) + local * 4);
    addTo(state + load<u32>(other), load<u32>(other, 4), <i64>image - local);
  }
}

// @ts-ignore: decorator
@inline function localOf(state: u32, node: u32): u32 { return (load<u32>(state + load<u32>(node)) >> load<u32>(node, 4)) & load<u32>(node, 8); }
