// The successors that were found lately. Many are looked up at a time.

import { leaveOut, represent } from './calls';
import { add, found, isIn, numbers, SHARE, states, used } from './found';
import { alikeIn, bucketOf, buckets, mask, room, table, tagOf, touch } from './index';
import { goal, hashes, LATELY, lately, left, next, noted, ROOM } from './own';
import { grow } from './room';
import { hash, isStored, put, same, second, stored } from './state';
import { arrange } from './symmetry';
import { asking, BY_STRIPS, COST, older, SETS, symmetric } from './tables';

export let pending: u32 = 0;
/** How many transitions were made since `count` began. */
export let made: u32 = 0;
export function count(from: u32): void { made = from; }
/** 1 where there are questions about the states that are noted now. */
export let asks: u64 = 0;
export function ask(wanted: u64): void { asks = wanted; }
/** The lowest bits of a hash, which nothing else needs, say whether there are questions, and which events are asleep (`sleeping`). */
const MARKS: u64 = (1 << 17) - 1;

/** Notes a state, and which events are asleep in it. */
// @ts-ignore: decorator
@inline export function note(a: u64, b: u64, asleep: u32): void {
  put(noted() + pending * STATE, a, b, next());
  store<u64>(hashes() + (pending << 3), (hash(a, b, next()) & ~MARKS) | asks | ((asleep < SETS ? asleep : 0) >> 2));
  pending++;
}
/** How many of the noted states are known not to have been noted lately. */
let sieved: u32 = 0;
/**
 * Leaves out what was noted lately: two messages that can arrive in either order lead to the same state. In a loop of its own the
 * processor looks at many places at a time.
 */
function sieve(): void {
  const all = pending;
  let open = sieved;
  for (let i = open; i < all; i++) {
    const at = noted() + i * STATE, a = load<u64>(at), b = second(at), h = load<u64>(hashes() + (i << 3));
    const place = lately() + (<u32>(h >> 30) & (LATELY - 1)) * STATE, isNew = !same(place, a, b, at);
    put(place, a, b, at);
    put(noted() + open * STATE, a, b, at);
    store<u64>(hashes() + (open << 3), h);
    open += u32(isNew);
  }
  pending = open;
}
/** Notes what is left, less the cost of a fault. */
// @ts-ignore: decorator
@inline function noteLess(budget: u32, asleep: u32): void {
  if (STATE > 16) for (let k: u32 = 16; k < STATE; k += 8) store<u64>(next() + k, load<u64>(left() + k) - load<u64>(budget + k, COST));
  note(load<u64>(left()) - load<u64>(budget, COST), STATE > 8 ? load<u64>(left(), 8) - load<u64>(budget + 8, COST) : 0, asleep);
}

/** The same, counted. */
export function noteLeft(budget: u32, asleep: u32 = 0): void { noteLess(budget, asleep); made++; }

/** Works out the hashes of some noted states. */
function rehash(from: u32, until: u32): void {
  for (let i = from; i < until; i++) {
    const at = noted() + i * STATE, place = hashes() + (i << 3);
    store<u64>(place, (hash(load<u64>(at), second(at), at) & ~MARKS) | (load<u64>(place) & MARKS));
  }
}

/**
 * Of so many noted states, drops those that are known, and says how many are left. A few that are known stay: those that are
 * not the first in their bucket that looks alike.
 */
function dropKnown(all: u32): u32 {
  // What no call changes here stands in local variables, which are faster.
  const index = table, size = buckets, low = mask, from = states, length = stored;
  let open: u32 = 0;
  touch(hashes(), all);
  for (let i: u32 = 0; i < all; i++) {
    const at = noted() + i * STATE, a = load<u64>(at), b = second(at), h = load<u64>(hashes() + (i << 3));
    const bucket = bucketOf(h, index, size), alike = alikeIn(bucket, tagOf(h, low), low);
    const place = bucket + (ctz(alike | 128) << 2), entry = SHARED ? atomic.load<u32>(place) : load<u32>(place);
    const isNew = !isStored(from + select<u32>(entry & low, 0, alike != 0) * length, a, b, at);
    put(noted() + open * STATE, a, b, at);
    store<u64>(hashes() + (open << 3), h);
    open += u32(isNew);
  }
  return open;
}
/** The same, exactly: for states that another memory has noted. */
export function unknown(all: u32): u32 {
  const most = dropKnown(all);
  let open: u32 = 0;
  for (let i: u32 = 0; i < most; i++) {
    const at = noted() + i * STATE, h = load<u64>(hashes() + (i << 3));
    if (isIn(at, h)) continue;
    put(noted() + open * STATE, load<u64>(at), second(at), at);
    store<u64>(hashes() + (open++ << 3), h);
  }
  return open;
}
/** Whether most of the states that were looked up last were known. Only then it pays to sort such states out first. */
let areKnown = false;
/** Looks up what was noted; false where there is no room for more states. */
export function settle(): bool {
  const all = pending, before = found;
  if (!seeking && areKnown) sieve();
  if (symmetric) {
    if (symmetric == BY_STRIPS) {
      for (let i: u32 = 0; i < pending; i++) if (arrange(noted() + i * STATE)) rehash(i, i + 1);
    } else {
      represent(pending);
      rehash(0, pending);
    }
  }
  if (seeking) return seen();
  sieved = pending;
  if (SHARED) {
    // Only one thread makes room, while the others wait.
    if (load<u32>(numbers) + pending + SHARE > room) return false;
  } else while (used + pending > room) if (!grow()) return false;
  let open = pending;
  if (areKnown) open = dropKnown(open);
  else touch(hashes(), open);
  if (older) open = leaveOut(open);
  for (let i: u32 = 0; i < open; i++) add(noted() + i * STATE, load<u64>(hashes() + (i << 3)));
  areKnown = found - before < all / 2;
  pending = sieved = 0;
  return true;
}
// @ts-ignore: decorator
@inline export function hasRoom(): bool { return pending < ROOM - 8 || settle(); }

/** Puts so many states that stand at `noted` among those found. No event is asleep in them. */
export function insert(all: u32, hasQuestions: bool): bool {
  for (let i: u32 = 0; i < all; i++) store<u64>(hashes() + (i << 3), u64(hasQuestions && asking > 0));
  rehash(0, all);
  pending = sieved = all;
  return settle();
}

/** Whether a state is looked for, instead of new ones; and whether it was among those noted. */
let seeking = false;
export let isSeen = false;
export function lookFor(wanted: bool): void {
  seeking = wanted;
  if (wanted) isSeen = false;
  pending = sieved = 0;
}
function seen(): bool {
  for (let i: u32 = 0; i < pending; i++) {
    const at = noted() + i * STATE;
    if (same(goal(), load<u64>(at), second(at), at)) isSeen = true;
  }
  pending = 0;
  return true;
}
