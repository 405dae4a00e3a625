// What a thread works with. It stands at the beginning of the memory, so that the addresses are constants where STATE is.

/** How many successors are noted before they are looked up, and how many there is room for. */
export const BATCH: u32 = 384;
export const ROOM: u32 = 1024;
/** How many states are entered into a new index at a time. */
export const ENTERING: u32 = 256;
/** How many places there are for states that were noted lately, and for those that properties were asked about. */
export const LATELY: u32 = 16384, LOOKED: u32 = 8192;
/** Where the things of a thread begin, if several share the memory. */
export let own: u32 = 64;

/** The state that is expanded. */
// @ts-ignore: decorator
@inline export function present(): u32 { return SHARED ? own : 64; }
/** What is left of it when an event is taken out. */
// @ts-ignore: decorator
@inline export function left(): u32 { return present() + STATE; }
/** A new state. */
// @ts-ignore: decorator
@inline export function next(): u32 { return left() + STATE; }
/** What all rows say together of pending events: which of them matter, and which are enough. */
// @ts-ignore: decorator
@inline export function live(): u32 { return left() + 2 * STATE; }
// @ts-ignore: decorator
@inline export function enough(): u32 { return left() + 3 * STATE; }
/** The state that is looked for. */
// @ts-ignore: decorator
@inline export function goal(): u32 { return left() + 4 * STATE; }
/** The hashes of noted states, and those themselves. */
// @ts-ignore: decorator
@inline export function hashes(): u32 { return left() + 5 * STATE; }
// @ts-ignore: decorator
@inline export function noted(): u32 { return hashes() + 8 * ROOM; }
/** States that were noted lately, and those that properties were asked about lately. */
// @ts-ignore: decorator
@inline export function lately(): u32 { return noted() + ROOM * STATE; }
// @ts-ignore: decorator
@inline export function looked(): u32 { return lately() + LATELY * STATE; }
/** The hashes of states that are entered into a new index. */
// @ts-ignore: decorator
@inline export function entering(): u32 { return looked() + LOOKED * STATE; }
/** The row in which each node is. The tables may begin behind it. */
// @ts-ignore: decorator
@inline export function rowOf(): u32 { return entering() + 8 * ENTERING; }
