/*
 * The hash index of the states: linear probing over buckets of eight entries, each filled from the front. A free
 * entry is 0. Otherwise its top bit is set, its low bits are a state number, and the bits between are a tag taken
 * from the state's hash.
 */
const TAKEN: u32 = 1 << 31;
export const BUCKET: u32 = 32;

/** Its address, its number of buckets, and its capacity in states. */
export let table: u32 = 0, buckets: u32 = 0, room: u32 = 0;
/** The bits of an entry that hold the state number. */
export let mask: u32 = 0;
export function setIndex(index: u32, count: u32, capacity: u32): void {
  table = index;
  buckets = count;
  mask = <u32>-1 >> clz(8 * count - 1);
  room = capacity;
}

// @ts-ignore: decorator
@inline export function bucketOf(h: u64, index: u32, count: u32): u32 { return index + (<u32>(((h >> 32) * count) >> 32)) * BUCKET; }
// @ts-ignore: decorator
@inline export function tagOf(h: u64, numbers: u32): u32 { return (<u32>(h >> 6) & ~numbers) | TAKEN; }
// @ts-ignore: decorator
@inline export function nextBucket(bucket: u32): u32 { return bucket + BUCKET == table + buckets * BUCKET ? table : bucket + BUCKET; }
/** Reads the buckets of many hashes. The reads are independent, so the processor overlaps them. */
export function prefetch(hashes: u32, all: u32): void {
  const index = table, count = buckets;
  let sum: u32 = 0;
  for (let i: u32 = 0; i < all; i++) sum += load<u32>(bucketOf(load<u64>(hashes + (i << 3)), index, count));
  touched = sum;
}
let touched: u32 = 0;
/** Returns a bit for each occupied entry. `matchTag` does the same for entries with a given tag. */
// @ts-ignore: decorator
@inline export function occupiedIn(bucket: u32): u32 {
  return i32x4.bitmask(v128.load(bucket)) | (i32x4.bitmask(v128.load(bucket, 16)) << 4);
}
// @ts-ignore: decorator
@inline export function matchTag(bucket: u32, tag: u32, numbers: u32): u32 {
  const t = i32x4.splat(tag), m = i32x4.splat(~numbers);
  return i32x4.bitmask(i32x4.eq(v128.and(v128.load(bucket), m), t)) |
    (i32x4.bitmask(i32x4.eq(v128.and(v128.load(bucket, 16), m), t)) << 4);
}
