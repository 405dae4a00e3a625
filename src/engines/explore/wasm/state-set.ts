// The visited states, in order of discovery.

import { reportState } from './host-imports';
import { matchTag, bucketOf, buckets, nextBucket, mask, table, tagOf, occupiedIn } from './hash-index';
import { REPORTED_SLOTS, reported, next } from './thread-memory';
import { hash, isStored, put, same, second, setBytes, stored } from './packed-state';
import { localsMask } from './table-layout';

/** Their address, how many this thread has found, and this thread's next state number. */
export let states: u32 = 0, found: u32 = 0, used: u32 = 0;
/**
 * The address of a shared counter from which threads reserve blocks of SHARE state numbers. Slots left unused at the
 * end of a round are zeroed, which no real state is.
 */
export let numbers: u32 = 0;
export const SHARE: u32 = 1024;
let usedEnd: u32 = 0;

// @ts-ignore: decorator
@inline function stateAt(place: u32): u32 { return states + (load<u32>(place) & mask) * stored; }

/** Stores a state unless it is known. */
export function add(at: u32, h: u64): void {
  const a = load<u64>(at), b = second(at), tag = tagOf(h, mask);
  for (let bucket = bucketOf(h, table, buckets); ; ) {
    // Read the occupancy first. If another thread takes the free entry meanwhile, the compare-and-swap below notices.
    const taken = occupiedIn(bucket);
    if (SHARED) atomic.load<u32>(numbers);
    for (let matches = matchTag(bucket, tag, mask); matches; matches &= matches - 1) {
      const place = bucket + (ctz(matches) << 2);
      if (isStored(stateAt(place), a, b, at)) return;
      // The atomic load makes another thread's state visible.
      if (SHARED && atomic.load<u32>(place) && isStored(stateAt(place), a, b, at)) return;
    }
    if (taken == 255) {
      bucket = nextBucket(bucket);
      continue;
    }
    if (SHARED && used == usedEnd) {
      used = atomic.add<u32>(numbers, SHARE);
      usedEnd = used + SHARE;
    }
    // Writing whole words would spill into the next slot, which may belong to another thread.
    if (SHARED && used + 1 == usedEnd) memory.copy(states + used * stored, at, stored);
    else put(states + used * stored, a, b, at);
    if (setBytes) store<u16>(states + (used + 1) * stored - 2, <u32>h >> 1);
    const place = bucket + (ctz(~taken) << 2), entry = tag | used;
    // Another thread may have taken the entry, possibly for the same state.
    if (SHARED && atomic.cmpxchg<u32>(place, 0, entry)) continue;
    if (!SHARED) store<u32>(place, entry);
    if (h & 1) reportIfUnseen(at, used);
    used++;
    found++;
    return;
  }
}
/** Reports a new state for property evaluation, unless the same local states were reported recently. */
function reportIfUnseen(state: u32, number: u32): void {
  if (STATE > 16) for (let k: u32 = 16; k < STATE; k += 8) store<u64>(next() + k, load<u64>(state + k) & load<u64>(localsMask + k));
  const a = load<u64>(state) & load<u64>(localsMask), b = second(state) & second(localsMask);
  const place = reported() + (<u32>(hash(a, b, next()) >> 40) & (REPORTED_SLOTS - 1)) * STATE;
  if (same(place, a, b, next())) return;
  put(place, a, b, next());
  reportState(number);
}

export function contains(at: u32, h: u64): bool {
  const a = load<u64>(at), b = second(at), tag = tagOf(h, mask);
  for (let bucket = bucketOf(h, table, buckets); ; bucket = nextBucket(bucket)) {
    for (let matches = matchTag(bucket, tag, mask); matches; matches &= matches - 1)
      if (isStored(stateAt(bucket + (ctz(matches) << 2)), a, b, at)) return true;
    if (occupiedIn(bucket) != 255) break;
  }
  return false;
}

/** Ends a round by zeroing the unused slots. */
export function endRound(): void {
  memory.fill(states + used * stored, 0, (usedEnd - used) * stored);
  used = usedEnd = 0;
}
