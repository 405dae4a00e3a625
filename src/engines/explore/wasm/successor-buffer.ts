/*
 * Buffers successors, so that many can be looked up at once. A look-up in the index of visited states mostly waits for the memory, and
 * the processor can overlap such waits only within one loop.
 *
 * `successors.ts` calls `pushState` for each successor, and `expand-states.ts` calls `flush` once a few hundred are pending. If two
 * messages can arrive in either order, both orders push the same state. `flush` stores the first, and drops the second.
 *
 * - A state takes STATE bytes. `a` and `b` are its first two words, and the rest is read from an address (`packed-state.ts`).
 * - `buffer()`, `hashes()`, `base()` and `next()` are addresses in this thread's memory (`thread-memory.ts`). Entry i of the buffer
 *   is at `buffer() + i * STATE`, and its hash at `hashes() + 8 * i`.
 * - A state's *sleep set* has the events that need not be tried from it (`../reduction/sleep-sets.ts`). `asleep` is the offset of that
 *   set in their table, which is 8 times its number.
 * - SHARED is set at compile time if threads share the memory.
 * - A search that has filled one WebAssembly memory goes on in another. *Older* states are those of the full ones.
 */

import { dropOlder, canonicalise } from './host-imports';
import { add, found, contains, numbers, SHARE, states, used } from './state-set';
import { matchTag, bucketOf, buckets, mask, room, table, tagOf, prefetch } from './hash-index';
import { goal, hashes, RECENT_SLOTS, recent, base, next, buffer, CAPACITY } from './thread-memory';
import { grow } from './index-growth';
import { hash, isStored, put, same, second, stored } from './packed-state';
import { sortNodes } from './symmetry-sort';
import { BY_STRIPS, COST } from './table-constants';
import { checkMode, hasOlder, SETS, symmetric } from './table-layout';

export let pending: u32 = 0;
/** The number of transitions since the last reset by `setCount`. */
export let transitionCount: u32 = 0;
export function setCount(from: u32): void { transitionCount = from; }
/** 1 if the properties must be evaluated on the states being buffered. */
export let needsCheck: u64 = 0;
export function setNeedsCheck(wanted: u64): void { needsCheck = wanted; }
/** The low bits of a hash are otherwise unused. Bit 0 holds `needsCheck`, and the next 16 the number of the sleep set. */
const MARKS: u64 = (1 << 17) - 1;

/** Buffers a state with its sleep set. */
// @ts-ignore: decorator
@inline export function pushState(a: u64, b: u64, asleep: u32): void {
  put(buffer() + pending * STATE, a, b, next());
  store<u64>(hashes() + (pending << 3), (hash(a, b, next()) & ~MARKS) | needsCheck | ((asleep < SETS ? asleep : 0) >> 2));
  pending++;
}
/** How many buffered states have already passed `dropRecent`. */
let filtered: u32 = 0;
/**
 * Drops recently seen states, which are common because deliveries commute. A separate loop lets the processor overlap
 * the reads.
 */
function dropRecent(): void {
  const all = pending;
  let open = filtered;
  for (let i = open; i < all; i++) {
    const at = buffer() + i * STATE, a = load<u64>(at), b = second(at), h = load<u64>(hashes() + (i << 3));
    const place = recent() + (<u32>(h >> 30) & (RECENT_SLOTS - 1)) * STATE, isNew = !same(place, a, b, at);
    put(place, a, b, at);
    put(buffer() + open * STATE, a, b, at);
    store<u64>(hashes() + (open << 3), h);
    open += u32(isNew);
  }
  pending = open;
}
/** Buffers the base state minus the cost of a fault. */
// @ts-ignore: decorator
@inline function pushMinusCost(budget: u32, asleep: u32): void {
  if (STATE > 16) for (let k: u32 = 16; k < STATE; k += 8) store<u64>(next() + k, load<u64>(base() + k) - load<u64>(budget + k, COST));
  pushState(load<u64>(base()) - load<u64>(budget, COST), STATE > 8 ? load<u64>(base(), 8) - load<u64>(budget + 8, COST) : 0, asleep);
}

/** The same, and counts the transition. */
export function pushFault(budget: u32, asleep: u32 = 0): void { pushMinusCost(budget, asleep); transitionCount++; }

function rehash(from: u32, until: u32): void {
  for (let i = from; i < until; i++) {
    const at = buffer() + i * STATE, place = hashes() + (i << 3);
    store<u64>(place, (hash(load<u64>(at), second(at), at) & ~MARKS) | (load<u64>(place) & MARKS));
  }
}

/**
 * Drops most known states from the buffer, and returns how many remain. Only the first matching entry of each bucket
 * is compared.
 */
function dropKnown(all: u32): u32 {
  // Local copies are faster than globals.
  const index = table, size = buckets, low = mask, from = states, length = stored;
  let open: u32 = 0;
  prefetch(hashes(), all);
  for (let i: u32 = 0; i < all; i++) {
    const at = buffer() + i * STATE, a = load<u64>(at), b = second(at), h = load<u64>(hashes() + (i << 3));
    const bucket = bucketOf(h, index, size), matches = matchTag(bucket, tagOf(h, low), low);
    const place = bucket + (ctz(matches | 128) << 2), entry = SHARED ? atomic.load<u32>(place) : load<u32>(place);
    const isNew = !isStored(from + select<u32>(entry & low, 0, matches != 0) * length, a, b, at);
    put(buffer() + open * STATE, a, b, at);
    store<u64>(hashes() + (open << 3), h);
    open += u32(isNew);
  }
  return open;
}
/** Drops all known states, from a buffer that was copied from another memory. */
export function dropAllKnown(all: u32): u32 {
  const candidates = dropKnown(all);
  let open: u32 = 0;
  for (let i: u32 = 0; i < candidates; i++) {
    const at = buffer() + i * STATE, h = load<u64>(hashes() + (i << 3));
    if (contains(at, h)) continue;
    put(buffer() + open * STATE, load<u64>(at), second(at), at);
    store<u64>(hashes() + (open++ << 3), h);
  }
  return open;
}
/** Whether most states of the last flush were known. Only then does `dropKnown` pay off. */
let areKnown = false;
/** Looks up the buffered states and stores the new ones. Returns false if the memory is full. */
export function flush(): bool {
  const all = pending, before = found;
  if (!seeking && areKnown) dropRecent();
  // Under symmetry, one state stands for all its renamings. It is found by sorting the nodes here, or else by JavaScript.
  if (symmetric) {
    if (symmetric == BY_STRIPS) {
      for (let i: u32 = 0; i < pending; i++) if (sortNodes(buffer() + i * STATE)) rehash(i, i + 1);
    } else {
      canonicalise(pending);
      rehash(0, pending);
    }
  }
  if (seeking) return checkForGoal();
  filtered = pending;
  if (SHARED) {
    // Only one thread grows the memory, while the others wait. A thread reserves SHARE state numbers at a time.
    if (load<u32>(numbers) + pending + SHARE > room) return false;
  } else while (used + pending > room) if (!grow()) return false;
  // `open` counts the states that may still be new. `add` decides for each.
  let open = pending;
  if (areKnown) open = dropKnown(open);
  else prefetch(hashes(), open);
  if (hasOlder) open = dropOlder(open);
  for (let i: u32 = 0; i < open; i++) add(buffer() + i * STATE, load<u64>(hashes() + (i << 3)));
  areKnown = found - before < all / 2;
  pending = filtered = 0;
  return true;
}
// @ts-ignore: decorator
@inline export function hasRoom(): bool { return pending < CAPACITY - 8 || flush(); }

/** Stores states that JavaScript wrote into the buffer, with empty sleep sets. */
export function insert(all: u32, reportsStates: bool): bool {
  for (let i: u32 = 0; i < all; i++) store<u64>(hashes() + (i << 3), u64(reportsStates && checkMode > 0));
  rehash(0, all);
  pending = filtered = all;
  return flush();
}

/** Whether flushing looks for the goal state instead of storing states, and whether it has been seen. */
let seeking = false;
export let isSeen = false;
export function setSeeking(wanted: bool): void {
  seeking = wanted;
  if (wanted) isSeen = false;
  pending = filtered = 0;
}
function checkForGoal(): bool {
  for (let i: u32 = 0; i < pending; i++) {
    const at = buffer() + i * STATE;
    if (same(goal(), load<u64>(at), second(at), at)) isSeen = true;
  }
  pending = 0;
  return true;
}
