// The states, in the order in which they were found.

import { look } from './calls';
import { alikeIn, bucketOf, buckets, following, mask, table, tagOf, takenIn } from './index';
import { LOOKED, looked, next } from './own';
import { hash, isStored, put, same, second, setBytes, stored } from './state';
import { standing } from './tables';

/** Where they begin, how many this thread has found, and the number that its next one gets. */
export let states: u32 = 0, found: u32 = 0, used: u32 = 0;
/**
 * Threads that share a memory take many numbers at a time, from a counter at an address. What one leaves over at the end of a
 * level is no state: all its bits are 0, which no state has.
 */
export let numbers: u32 = 0;
export const SHARE: u32 = 1024;
let usedEnd: u32 = 0;

// @ts-ignore: decorator
@inline function stateAt(place: u32): u32 { return states + (load<u32>(place) & mask) * stored; }

/** Adds a state to those found, unless it is there. */
export function add(at: u32, h: u64): void {
  const a = load<u64>(at), b = second(at), tag = tagOf(h, mask);
  for (let bucket = bucketOf(h, table, buckets); ; ) {
    // What is free is looked up first: where another thread takes that place in the meantime, it is seen below.
    const taken = takenIn(bucket);
    if (SHARED) atomic.load<u32>(numbers);
    for (let alike = alikeIn(bucket, tag, mask); alike; alike &= alike - 1) {
      const place = bucket + (ctz(alike) << 2);
      if (isStored(stateAt(place), a, b, at)) return;
      // What another thread has written is surely seen after this.
      if (SHARED && atomic.load<u32>(place) && isStored(stateAt(place), a, b, at)) return;
    }
    if (taken == 255) {
      bucket = following(bucket);
      continue;
    }
    if (SHARED && used == usedEnd) {
      used = atomic.add<u32>(numbers, SHARE);
      usedEnd = used + SHARE;
    }
    // Whole words reach into the next state, which may be another thread's.
    if (SHARED && used + 1 == usedEnd) memory.copy(states + used * stored, at, stored);
    else put(states + used * stored, a, b, at);
    if (setBytes) store<u16>(states + (used + 1) * stored - 2, <u32>h >> 1);
    const place = bucket + (ctz(~taken) << 2), entry = tag | used;
    // Another thread may have been first, with this state or one like it.
    if (SHARED && atomic.cmpxchg<u32>(place, 0, entry)) continue;
    if (!SHARED) store<u32>(place, entry);
    if (h & 1) lookAt(at, used);
    used++;
    found++;
    return;
  }
}
/** Tells of a new state, unless its nodes stood so lately. */
function lookAt(state: u32, number: u32): void {
  if (STATE > 16) for (let k: u32 = 16; k < STATE; k += 8) store<u64>(next() + k, load<u64>(state + k) & load<u64>(standing + k));
  const a = load<u64>(state) & load<u64>(standing), b = second(state) & second(standing);
  const place = looked() + (<u32>(hash(a, b, next()) >> 40) & (LOOKED - 1)) * STATE;
  if (same(place, a, b, next())) return;
  put(place, a, b, next());
  look(number);
}

/** Whether a state is among those found. */
export function isIn(at: u32, h: u64): bool {
  const a = load<u64>(at), b = second(at), tag = tagOf(h, mask);
  for (let bucket = bucketOf(h, table, buckets); ; bucket = following(bucket)) {
    for (let alike = alikeIn(bucket, tag, mask); alike; alike &= alike - 1)
      if (isStored(stateAt(bucket + (ctz(alike) << 2)), a, b, at)) return true;
    if (takenIn(bucket) != 255) break;
  }
  return false;
}

/** Ends a round: the numbers that are left over are no states. */
export function leave(): void {
  memory.fill(states + used * stored, 0, (usedEnd - used) * stored);
  used = usedEnd = 0;
}
