/*
 * A state is a few 64-bit words, STATE bytes in all. The first two words are passed by value, and the others by
 * address (`rest` or `at`). Stored states are contiguous and keep only their meaningful bytes, plus two that identify
 * the sleep set, if any.
 */

export const GOLDEN: u64 = 0x9E3779B97F4A7C15;

// @ts-ignore: decorator
@inline export function second(at: u32): u64 { return STATE > 8 ? load<u64>(at, 8) : 0; }
// @ts-ignore: decorator
@inline export function hash(a: u64, b: u64, rest: u32): u64 {
  let h = (a ^ (a >> 29)) * GOLDEN;
  if (STATE > 8) h = (h ^ b ^ (b >> 29)) * GOLDEN;
  if (STATE > 16) for (let k: u32 = 16; k < STATE; k += 8) {
    const word = load<u64>(rest + k);
    h = (h ^ (h >> 32) ^ word ^ (word >> 29)) * GOLDEN;
  }
  return h;
}
// @ts-ignore: decorator
@inline export function same(at: u32, a: u64, b: u64, rest: u32): bool {
  let difference = load<u64>(at) ^ a;
  if (STATE > 8) difference |= load<u64>(at, 8) ^ b;
  if (STATE > 16) for (let k: u32 = 16; k < STATE; k += 8) difference |= load<u64>(at + k) ^ load<u64>(rest + k);
  return difference == 0;
}
// @ts-ignore: decorator
@inline export function put(at: u32, a: u64, b: u64, rest: u32): void {
  store<u64>(at, a);
  if (STATE > 8) store<u64>(at, b, 8);
  if (STATE > 16) for (let k: u32 = 16; k < STATE; k += 8) store<u64>(at + k, load<u64>(rest + k));
}

/**
 * Adds to the field in the 32-bit word at `at`. It writes all 64 bits, because reading a word just after writing half
 * of it stalls the processor.
 */
// @ts-ignore: decorator
@inline export function addTo(at: u32, shift: u32, by: i64): void {
  store<i64>(at & ~7, load<i64>(at & ~7) + (by << (shift + ((at & 4) << 3))));
}

/** The size of a stored state, the bytes of it that identify the sleep set, and the mask of its last word. */
export let stored: u32 = 8, setBytes: u32 = 0;
let lastWordMask: u64 = 0;
export function initLastWordMask(): void { lastWordMask = <u64>-1 >> ((STATE + setBytes - stored) << 3); }
/** Compares a stored state with an unpacked one. */
// @ts-ignore: decorator
@inline export function isStored(at: u32, a: u64, b: u64, rest: u32): bool {
  let difference = load<u64>(at) ^ a;
  if (STATE == 8) return (difference & lastWordMask) == 0;
  let last = load<u64>(at, 8) ^ b;
  if (STATE > 16) for (let k: u32 = 16; k < STATE; k += 8) {
    difference |= last;
    last = load<u64>(at + k) ^ load<u64>(rest + k);
  }
  return (difference | (last & lastWordMask)) == 0;
}
/** Copies a stored state and pads it to whole words. */
// @ts-ignore: decorator
@inline export function unpack(from: u32, to: u32): void {
  for (let k: u32 = 0; k < STATE - 8; k += 8) store<u64>(to + k, load<u64>(from + k));
  store<u64>(to + STATE - 8, load<u64>(from + STATE - 8) & lastWordMask);
}
