// A thread's scratch memory. It comes first in the memory, so its addresses are constants whenever STATE is.

/** The number of buffered successors that triggers a flush, and the buffer's capacity. */
export const BATCH: u32 = 384;
export const CAPACITY: u32 = 1024;
/** The number of states reindexed at a time. */
export const REINDEX_BATCH: u32 = 256;
/** The sizes of the caches of recently buffered and recently reported states. */
export const RECENT_SLOTS: u32 = 16384, REPORTED_SLOTS: u32 = 8192;
/** The start of this thread's scratch memory, if the memory is shared. */
export let own: u32 = 64;

/** The state being expanded. */
// @ts-ignore: decorator
@inline export function current(): u32 { return SHARED ? own : 64; }
/** That state without the event being applied. */
// @ts-ignore: decorator
@inline export function base(): u32 { return current() + STATE; }
/** The successor being built. */
// @ts-ignore: decorator
@inline export function next(): u32 { return base() + STATE; }
/** The combined reduction masks of all rows. */
// @ts-ignore: decorator
@inline export function live(): u32 { return base() + 2 * STATE; }
// @ts-ignore: decorator
@inline export function enough(): u32 { return base() + 3 * STATE; }
/** The state that `seek` looks for. */
// @ts-ignore: decorator
@inline export function goal(): u32 { return base() + 4 * STATE; }
/** The hashes of the buffered states, and the states themselves. */
// @ts-ignore: decorator
@inline export function hashes(): u32 { return base() + 5 * STATE; }
// @ts-ignore: decorator
@inline export function buffer(): u32 { return hashes() + 8 * CAPACITY; }
/** The caches of recently buffered and recently reported states. */
// @ts-ignore: decorator
@inline export function recent(): u32 { return buffer() + CAPACITY * STATE; }
// @ts-ignore: decorator
@inline export function reported(): u32 { return recent() + RECENT_SLOTS * STATE; }
// @ts-ignore: decorator
@inline export function reindexHashes(): u32 { return reported() + REPORTED_SLOTS * STATE; }
/** The current row of each node. The tables may begin after it. */
// @ts-ignore: decorator
@inline export function rowOf(): u32 { return reindexHashes() + 8 * REINDEX_BATCH; }
