/*
 * A state is a few 64-bit words, which take STATE bytes. The first two are passed as values, and the others stand at an
 * address: `rest`, or `at`. Of a state that is stored only the bytes that have a meaning are kept. Where there are sleep sets, two more
 * say which is the state's. Then the next state begins.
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
  let apart = load<u64>(at) ^ a;
  if (STATE > 8) apart |= load<u64>(at, 8) ^ b;
  if (STATE > 16) for (let k: u32 = 16; k < STATE; k += 8) apart |= load<u64>(at + k) ^ load<u64>(rest + k);
  return apart == 0;
}
// @ts-ignore: decorator
@inline export function put(at: u32, a: u64, b: u64, rest: u32): void {
  store<u64>(at, a);
  if (STATE > 8) store<u64>(at, b, 8);
  if (STATE > 16) for (let k: u32 = 16; k < STATE; k += 8) store<u64>(at + k, load<u64>(rest + k));
}

/**
 * Adds to a field, which is given by the address of its 32 bits. All 64 are written: a processor that reads a word has to wait where
 * only a half was written just before.
 */
// @ts-ignore: decorator
@inline export function addTo(at: u32, shift: u32, by: i64): void {
  store<i64>(at & ~7, load<i64>(at & ~7) + (by << (shift + ((at & 4) << 3))));
}

/** How many bytes a stored state takes in all, how many of them name its sleep set, and the bits of its last word that are stored. */
export let stored: u32 = 8, setBytes: u32 = 0;
let kept: u64 = 0;
export function keepStored(): void { kept = <u64>-1 >> ((STATE + setBytes - stored) << 3); }
/** Whether a stored state is this one. */
// @ts-ignore: decorator
@inline export function isStored(at: u32, a: u64, b: u64, rest: u32): bool {
  let apart = load<u64>(at) ^ a;
  if (STATE == 8) return (apart & kept) == 0;
  let last = load<u64>(at, 8) ^ b;
  if (STATE > 16) for (let k: u32 = 16; k < STATE; k += 8) {
    apart |= last;
    last = load<u64>(at + k) ^ load<u64>(rest + k);
  }
  return (apart | (last & kept)) == 0;
}
/** Copies a stored state to where it has all its words. */
// @ts-ignore: decorator
@inline export function unpack(from: u32, to: u32): void {
  for (let k: u32 = 0; k < STATE - 8; k += 8) store<u64>(to + k, load<u64>(from + k));
  store<u64>(to + STATE - 8, load<u64>(from + STATE - 8) & kept);
}
