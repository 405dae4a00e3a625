/*
 * Makes room for more states, by replacing their hash index with a larger one.
 *
 * The states lie in an array at the end of the memory. Then come free slots for as many states as the index can hold,
 * and then the index. To grow, we put an empty index further back, and enter every state again. The states never move,
 * and the bytes of the old index become free slots. For example, with stored states of 8 bytes:
 *
 *   1,024 buckets   | 7,680 states, 60 KiB | index, 32 KiB |
 *   4,096 buckets   | 7,680 states, 60 KiB | 23,040 free slots, 180 KiB       | index, 128 KiB |
 *
 * A single thread calls `begin` once, and `grow` whenever the index is full. If threads share the memory, one calls
 * `makeRoom` while the others wait. They then call `adoptIndex`, and each calls `reindex` on a part of the states.
 *
 * The module has no variables of its own. It reads those below, and changes the index's only through `setIndex`.
 *
 *   hashIndex.table, buckets   the index's address, and its number of buckets, each of eight entries
 *   hashIndex.room             how many states it can hold
 *   hashIndex.mask             the bits of an entry that hold a state's number; the others hold a tag from its hash
 *   stateSet.states            the address of the first state
 *   stateSet.used              the number of states, in an unshared memory
 *   stateSet.numbers           the address of the number of reserved slots, in a shared memory
 *   packed.stored              the bytes of a stored state
 *
 * STATE, the bytes of an unpacked state, and SHARED come from `scripts/wasm/build.mjs`.
 */

import * as stateSet from './state-set';
import * as hashIndex from './hash-index';
import * as scratch from './thread-memory';
import * as packed from './packed-state';

// The sizes, in buckets, at which the index changes how it grows.

/** Below this size the index is so small that it quadruples. */
const SMALL: u32 = 1 << 14;
/**
 * From this size the index doubles in two steps, to save memory. Four steps would save more, but would reindex each
 * state twice as often, which takes a quarter of the time in a search of ten million states.
 */
const LARGE: u32 = 1 << 18;
/**
 * From this size a tag has at most four bits, so false matches are frequent. Such an index is kept emptier, because a
 * full memory's index is probed for every new state until the search ends.
 */
const HUGE: u32 = 1 << 24;
/** At this size a state's number takes 28 bits of an entry, which leaves only three for the tag. */
const MAX_BUCKETS: u32 = 1 << 25;

/** How many of the 16 entries in two buckets may be taken on average, in an ordinary and in a huge index. */
const LOAD: u32 = 15;
const HUGE_LOAD: u32 = 12;
/** States are read and written in whole words, which may reach beyond the last one. These slots stay free for that. */
const SPARE_SLOTS: u32 = 8;
/** The most that 32-bit addresses can reach. */
const MEMORY_END: u64 = <u64>1 << 32;

/** Prepares this thread, and allocates the first index. Returns false if the memory has no room for it. */
export function begin(buckets: u32): bool {
  packed.initLastWordMask();
  // Every event is live until a reduction masks it.
  memory.fill(scratch.live(), 255, STATE);
  return allocateIndex(buckets);
}

/** Takes the place of `begin` in a thread that uses the index which another thread has allocated. */
export function adoptIndex(table: u32, buckets: u32, room: u32): void {
  packed.initLastWordMask();
  memory.fill(scratch.live(), 255, STATE);
  hashIndex.setIndex(table, buckets, room);
}

/** Replaces the index of an unshared memory with a larger one. Returns false if the memory is full. */
export function grow(): bool {
  if (!allocateLargerIndex()) return false;
  reindex(0, stateSet.used);
  return true;
}

/** The results of `makeRoom`, which `parallel-search.ts` reads. A new index is empty, and must be filled by `reindex`. */
const MEMORY_FULL: u32 = 0;
const SAME_INDEX: u32 = 1;
const NEW_INDEX: u32 = 2;

/** Makes room for `more` states in a shared memory. */
export function makeRoom(more: u32): u32 {
  const wanted = load<u32>(stateSet.numbers) + more;
  if (wanted <= hashIndex.room) return SAME_INDEX;
  while (wanted > hashIndex.room) if (!allocateLargerIndex()) return MEMORY_FULL;
  return NEW_INDEX;
}

/** Allocates an empty index of the next size. Returns false if the memory is full. */
function allocateLargerIndex(): bool {
  if (hashIndex.buckets < SMALL && allocateIndex(4 * hashIndex.buckets)) return true;
  // A large index grows by half of the highest power of two in its size, so the sizes go as 4, 6, 8, 12, 16.
  return allocateIndex(
    hashIndex.buckets + (hashIndex.buckets < LARGE ? hashIndex.buckets : 1 << (30 - clz(hashIndex.buckets))),
  );
}

/** Allocates an empty index, behind slots for the states that it can hold. If that fails, the old index stays valid. */
function allocateIndex(buckets: u32): bool {
  // These are 64-bit numbers, because the sums below may pass the end of the memory.
  const capacity = (<u64>buckets * (buckets < HUGE ? LOAD : HUGE_LOAD)) / 2;
  const bytes = <u64>buckets * hashIndex.BUCKET;

  // The index starts at a multiple of 64. If it does not fit there, it takes the end of the memory, and fewer states do.
  let table = (<u64>stateSet.states + (capacity + SPARE_SLOTS) * packed.stored + 63) & ~63;
  if (table + bytes > MEMORY_END) table = MEMORY_END - bytes;
  // The new index must leave room for all that the old one could hold, and for two more buffers of successors.
  if (
    buckets > MAX_BUCKETS ||
    table < <u64>stateSet.states + <u64>(hashIndex.room + 2 * scratch.CAPACITY) * packed.stored
  ) return false;

  // A WebAssembly memory grows in pages of 64 KiB.
  const wantedPages = <i32>((table + bytes + 65535) >> 16);
  const pages = memory.size();
  if (wantedPages > pages && memory.grow(wantedPages - pages) == -1) return false;

  memory.fill(<u32>table, 0, <u32>bytes);
  const room = <u32>min<u64>(capacity, (table - stateSet.states) / packed.stored - SPARE_SLOTS);
  hashIndex.setIndex(<u32>table, buckets, room);
  return true;
}

/** What `occupiedIn` returns for a bucket whose eight entries are all taken. */
const FULL_BUCKET: u32 = 255;

/**
 * Enters the states with the numbers in [from, until) into an index that does not contain them. The states are distinct,
 * so none is compared with another: each takes the first free entry from its bucket on.
 */
export function reindex(from: u32, until: u32): void {
  // Local copies are faster than globals.
  const table = hashIndex.table, buckets = hashIndex.buckets, mask = hashIndex.mask, stored = packed.stored;
  while (from < until) {
    // Hash a batch of states and read their buckets first, so that the processor waits for all of them at once.
    const count = min(until - from, scratch.REINDEX_BATCH);
    const first = stateSet.states + from * stored;
    for (let i: u32 = 0; i < count; i++) store<u64>(scratch.reindexHashes() + (i << 3), hashState(first + i * stored));
    hashIndex.prefetch(scratch.reindexHashes(), count);

    for (let i: u32 = 0; i < count; i++, from++) {
      if (SHARED && isGap(first + i * stored)) continue;
      const hash = load<u64>(scratch.reindexHashes() + (i << 3));
      const entry = hashIndex.tagOf(hash, mask) | from;
      for (let bucket = hashIndex.bucketOf(hash, table, buckets); ; ) {
        // `taken` has a bit for each entry of four bytes, and its lowest 0 marks the first free one.
        const taken = hashIndex.occupiedIn(bucket);
        const free = bucket + (ctz(~taken) << 2);
        if (taken == FULL_BUCKET) {
          bucket = hashIndex.nextBucket(bucket);
        } else if (!SHARED) {
          store<u32>(free, entry);
          break;
        } else if (!atomic.cmpxchg<u32>(free, 0, entry)) {
          // The entry was still 0. If another thread has taken it, the loop reads the same bucket again.
          break;
        }
      }
    }
  }
}

/** Hashes the stored state at an address. It is unpacked first, into the scratch space of the next successor. */
// @ts-ignore: decorator
@inline function hashState(address: u32): u64 {
  packed.unpack(address, scratch.next());
  return packed.hash(load<u64>(scratch.next()), packed.second(scratch.next()), scratch.next());
}

/** Tests whether a thread reserved the slot at an address but left it unused. No real state starts with a word of 0. */
// @ts-ignore: decorator
@inline function isGap(address: u32): bool {
  packed.unpack(address, scratch.next());
  return !load<u64>(scratch.next());
}
