/*
 * The index of the states: a hash table of buckets with eight entries each, filled from the first on. What finds its bucket full
 * goes to the next one. An entry is 0 where it is free. Else its top bit is set, its low bits are the number of a state, and
 * between them stands a tag: some bits of the state's hash.
 */
const TAKEN: u32 = 1 << 31;
export const BUCKET: u32 = 32;

/** Its address, how many buckets it has, and for how many states there is room. */
export let table: u32 = 0, buckets: u32 = 0, room: u32 = 0;
/** The bits of a number in an entry. */
export let mask: u32 = 0;
export function use(index: u32, count: u32, most: u32): void {
  table = index;
  buckets = count;
  mask = <u32>-1 >> clz(8 * count - 1);
  room = most;
}

// @ts-ignore: decorator
@inline export function bucketOf(h: u64, index: u32, count: u32): u32 { return index + (<u32>(((h >> 32) * count) >> 32)) * BUCKET; }
// @ts-ignore: decorator
@inline export function tagOf(h: u64, numbers: u32): u32 { return (<u32>(h >> 6) & ~numbers) | TAKEN; }
// @ts-ignore: decorator
@inline export function following(bucket: u32): u32 { return bucket + BUCKET == table + buckets * BUCKET ? table : bucket + BUCKET; }
/** Reads the buckets of so many hashes. Where no read depends on another, the processor fetches many at a time. */
export function touch(hashes: u32, all: u32): void {
  const index = table, count = buckets;
  let sum: u32 = 0;
  for (let i: u32 = 0; i < all; i++) sum += load<u32>(bucketOf(load<u64>(hashes + (i << 3)), index, count));
  touched = sum;
}
let touched: u32 = 0;
/** A bit for each entry that is taken; and for each one with this tag. */
// @ts-ignore: decorator
@inline export function takenIn(bucket: u32): u32 {
  return i32x4.bitmask(v128.load(bucket)) | (i32x4.bitmask(v128.load(bucket, 16)) << 4);
}
// @ts-ignore: decorator
@inline export function alikeIn(bucket: u32, tag: u32, numbers: u32): u32 {
  const t = i32x4.splat(tag), m = i32x4.splat(~numbers);
  return i32x4.bitmask(i32x4.eq(v128.and(v128.load(bucket), m), t)) |
    (i32x4.bitmask(i32x4.eq(v128.and(v128.load(bucket, 16), m), t)) << 4);
}
