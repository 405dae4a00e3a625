// Grows the memory for states and their hash index.

import { numbers, states, used } from './state-set';
import { BUCKET, bucketOf, buckets, nextBucket, mask, room, table, tagOf, occupiedIn, prefetch, setIndex } from './hash-index';
import { reindexHashes, REINDEX_BATCH, live, next, CAPACITY } from './thread-memory';
import { hash, initLastWordMask, second, stored, unpack } from './packed-state';

/** With more buckets, state numbers would leave no bits for tags. */
const MAX_BUCKETS: u32 = 1 << 25;
/**
 * From this size the index doubles in two steps, to save memory. Four steps would save more, but would reindex each
 * state twice as often, which takes a quarter of the time in a search of ten million states.
 */
const LARGE: u32 = 1 << 18;
/** Below this size the index is so small that it quadruples. */
const SMALL: u32 = 1 << 14;
/**
 * From this size a tag has at most four bits, so false matches are frequent. Such an index is kept emptier, because a
 * full memory's index is probed for every new state until the search ends.
 */
const HUGE: u32 = 1 << 24;
/** Allocates an empty index of `count` buckets, leaving room before it for as many states as it can hold. */
function reserve(count: u32): bool {
  // The load factor is 15/16, or 12/16 for a huge index.
  const capacity = (<u64>count * (count < HUGE ? 15 : 12)) / 2, length = <u64>count * BUCKET, end = <u64>1 << 32;
  let at = (<u64>states + (capacity + 8) * stored + 63) & ~63;
  if (at + length > end) at = end - length;
  if (count > MAX_BUCKETS || at < <u64>states + <u64>(room + 2 * CAPACITY) * stored) return false;
  const pages = <i32>((at + length + 65535) >> 16), have = memory.size();
  if (pages > have && memory.grow(pages - have) == -1) return false;
  memory.fill(<u32>at, 0, <u32>length);
  setIndex(<u32>at, count, <u32>min<u64>(capacity, (at - states) / stored - 8));
  return true;
}
/** Allocates a larger, empty index. */
function allocateLarger(): bool {
  if (buckets < SMALL && reserve(4 * buckets)) return true;
  return reserve(buckets + (buckets < LARGE ? buckets : 1 << (30 - clz(buckets))));
}
export function grow(): bool {
  if (!allocateLarger()) return false;
  reindex(0, used);
  return true;
}
// @ts-ignore: decorator
@inline function hashAt(state: u32): u64 {
  unpack(state, next());
  return hash(load<u64>(next()), second(next()), next());
}
/** Tests whether a thread reserved this slot but left it unused. */
// @ts-ignore: decorator
@inline function isGap(state: u32): bool {
  unpack(state, next());
  return !load<u64>(next());
}
/** Adds the states in [from, until) to an index that does not contain them. */
export function reindex(from: u32, until: u32): void {
  const index = table, count = buckets, low = mask, length = stored;
  while (from < until) {
    const some = min(until - from, REINDEX_BATCH), first = states + from * length;
    for (let i: u32 = 0; i < some; i++) store<u64>(reindexHashes() + (i << 3), hashAt(first + i * length));
    prefetch(reindexHashes(), some);
    for (let i: u32 = 0; i < some; i++, from++) {
      if (SHARED && isGap(first + i * length)) continue;
      const h = load<u64>(reindexHashes() + (i << 3)), entry = tagOf(h, low) | from;
      for (let bucket = bucketOf(h, index, count); ; ) {
        const taken = occupiedIn(bucket), place = bucket + (ctz(~taken) << 2);
        if (taken == 255) bucket = nextBucket(bucket);
        else if (!SHARED) { store<u32>(place, entry); break; }
        else if (!atomic.cmpxchg<u32>(place, 0, entry)) break;
      }
    }
  }
}
/**
 * Reserves shared memory for `more` states. Returns 0 on failure, or 2 if the index is new and all states must be
 * reindexed.
 */
export function makeRoom(more: u32): u32 {
  const wanted = load<u32>(numbers) + more;
  if (wanted <= room) return 1;
  while (wanted > room) if (!allocateLarger()) return 0;
  return 2;
}
/** Allocates the first index. */
export function begin(count: u32): bool {
  initLastWordMask();
  memory.fill(live(), 255, STATE);
  return reserve(count);
}
/** Adopts the index that another thread allocated. */
export function adoptIndex(index: u32, count: u32, capacity: u32): void {
  initLastWordMask();
  memory.fill(live(), 255, STATE);
  setIndex(index, count, capacity);
}
