// Room for more states, and a larger index.

import { numbers, states, used } from './found';
import { BUCKET, bucketOf, buckets, following, mask, room, table, tagOf, takenIn, touch, use } from './index';
import { entering, ENTERING, live, next, ROOM } from './own';
import { hash, keepStored, second, stored, unpack } from './state';

/** With more buckets, the numbers of states would leave no bits for tags. */
const MOST: u32 = 1 << 25;
/**
 * An index of so many buckets doubles in two steps, since it takes a good deal of memory; a smaller one in one. Four steps
 * would save some more, but enter each state twice as often, and that takes a quarter of the time of a search of ten million states.
 */
const LARGE: u32 = 1 << 18;
/** An index of fewer buckets takes so little memory that it grows to four times its size. */
const SMALL: u32 = 1 << 14;
/**
 * From so many buckets on a tag has four bits or fewer, and every few entries that are passed cost a look at a state. Such an index is
 * kept emptier: that of a full memory is asked for each new state until the search ends.
 */
const HUGE: u32 = 1 << 24;
/** An empty index of so many buckets, as far behind the states as it has room for. */
function reserve(count: u32): bool {
  // So many of sixteen entries may be taken.
  const most = (<u64>count * (count < HUGE ? 15 : 12)) / 2, length = <u64>count * BUCKET, end = <u64>1 << 32;
  let at = (<u64>states + (most + 8) * stored + 63) & ~63;
  if (at + length > end) at = end - length;
  if (count > MOST || at < <u64>states + <u64>(room + 2 * ROOM) * stored) return false;
  const pages = <i32>((at + length + 65535) >> 16), have = memory.size();
  if (pages > have && memory.grow(pages - have) == -1) return false;
  memory.fill(<u32>at, 0, <u32>length);
  use(<u32>at, count, <u32>min<u64>(most, (at - states) / stored - 8));
  return true;
}
/** Begins a larger index, which is empty. */
function renew(): bool {
  if (buckets < SMALL && reserve(4 * buckets)) return true;
  return reserve(buckets + (buckets < LARGE ? buckets : 1 << (30 - clz(buckets))));
}
/** Makes the index larger. */
export function grow(): bool {
  if (!renew()) return false;
  enter(0, used);
  return true;
}
// @ts-ignore: decorator
@inline function hashAt(state: u32): u64 {
  unpack(state, next());
  return hash(load<u64>(next()), second(next()), next());
}
/** Whether a thread has left this place over. */
// @ts-ignore: decorator
@inline function isGap(state: u32): bool {
  unpack(state, next());
  return !load<u64>(next());
}
/** Enters states into an index that does not have them, from one number to before another. */
export function enter(from: u32, until: u32): void {
  const index = table, count = buckets, low = mask, length = stored;
  while (from < until) {
    const some = min(until - from, ENTERING), first = states + from * length;
    for (let i: u32 = 0; i < some; i++) store<u64>(entering() + (i << 3), hashAt(first + i * length));
    touch(entering(), some);
    for (let i: u32 = 0; i < some; i++, from++) {
      if (SHARED && isGap(first + i * length)) continue;
      const h = load<u64>(entering() + (i << 3)), entry = tagOf(h, low) | from;
      for (let bucket = bucketOf(h, index, count); ; ) {
        const taken = takenIn(bucket), place = bucket + (ctz(~taken) << 2);
        if (taken == 255) bucket = following(bucket);
        else if (!SHARED) { store<u32>(place, entry); break; }
        else if (!atomic.cmpxchg<u32>(place, 0, entry)) break;
      }
    }
  }
}
/**
 * Where threads share the memory: sees to it that there is room for so many more states. 0 where there is none; 2 where the index is
 * new, and all states have to be entered.
 */
export function makeRoom(more: u32): u32 {
  const wanted = load<u32>(numbers) + more;
  if (wanted <= room) return 1;
  while (wanted > room) if (!renew()) return 0;
  return 2;
}
/** Begins an index of so many buckets behind the states. */
export function begin(count: u32): bool {
  keepStored();
  memory.fill(live(), 255, STATE);
  return reserve(count);
}
/** Takes over the index that another thread has made. */
export function follow(index: u32, count: u32, most: u32): void {
  keepStored();
  memory.fill(live(), 255, STATE);
  use(index, count, most);
}
