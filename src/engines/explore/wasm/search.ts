/*
 * The inner loop of `explore`, in AssemblyScript: expands states, and keeps those that are new.
 *
 * It knows no node and no message. A state is a few 64-bit words, and tables say what each bit of them means and what
 * each step adds. Where a table has no answer yet, the loop asks for it.
 *
 * A state takes STATE bytes. That is a constant of the compilation for small states (`build.mjs`), so that the code for
 * further words is left out; so is what only threads need, unless they are SHARED.
 */

import { BATCH, noted, present } from './own';
import { count, isSeen, lookFor, made, pending, settle } from './noted';
import { setBytes, stored, unpack } from './state';
import { successors } from './successors';
import { sleeping } from './tables';

export { found, leave, numbers, states, used } from './found';
export { buckets, room, table } from './index';
export { insert, pending, unknown } from './noted';
export { goal, hashes, noted, own, rowOf } from './own';
export { begin, enter, follow, makeRoom } from './room';
export { setBytes, stored } from './state';
export { blocks, blocksEnd, members, others, othersEnd } from './symmetry';
export { turns } from './channels';
export {
  asking, channels, channelsEnd, crashes, crashesEnd, doubles, events, happening, lies, liesEnd, losses, masking, messages, nodes, nodesEnd,
  nothing, older, reducing, single, sleeping, standing, starts, startsEnd, symmetric,
} from './tables';

export let transitions: f64 = 0;

/** Expands so many stored states, one behind the other; says how many it did before it had to stop. */
export function expand(state: u32, all: u32): u32 {
  let done: u32 = 0;
  count(0);
  for (; done < all; done++, state += stored) {
    unpack(state, present());
    if (SHARED && !load<u64>(present())) continue;
    const before = made;
    const asleep = setBytes ? <u32>load<u16>(state + stored - 2) << 3 : 0;
    if (!successors(present(), sleeping + asleep) || (pending > BATCH && !settle())) {
      count(before);
      break;
    }
  }
  transitions += made;
  return done;
}
/** Looks up what is still noted; false where there is no room for it. */
export function finish(): bool { return settle(); }

/** How many of these states come before the first that leads to the one at `goal`; -1 where the search has to stop. */
export function seek(state: u32, all: u32): u32 {
  lookFor(true);
  let before: u32 = 0;
  for (; before < all; before++, state += stored) {
    unpack(state, present());
    if (!successors(present(), sleeping)) { before = -1; break; }
    settle();
    if (isSeen) break;
  }
  lookFor(false);
  return before;
}

/** Copies so many stored states to where successors are noted: for whoever needs all their words. */
export function read(state: u32, all: u32): void {
  for (let i: u32 = 0; i < all; i++, state += stored) unpack(state, noted() + i * STATE);
}
