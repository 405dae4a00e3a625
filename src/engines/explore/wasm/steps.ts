// What an event makes of a state.

import { fill, overflow } from './calls';
import { send } from './channels';
import { ask, asks, count, hasRoom, made, note } from './noted';
import { left, live, next } from './own';
import { combine } from './reductions';
import { second } from './state';
import { asking, DECIDES, FLAGS, masking, NEVER, reducing, SENDS, SEVERAL, sleeping } from './tables';

/** Whether a field would overflow in a step from the state that is left: `x` and `y` are its first words. */
// @ts-ignore: decorator
@inline export function overflows(step: u32, x: u64, y: u64): bool {
  let over = x & load<u64>(step + STATE);
  if (STATE > 8) over |= y & load<u64>(step + STATE, 8);
  if (STATE > 16) for (let k: u32 = 16; k < STATE; k += 8) over |= load<u64>(left() + k) & load<u64>(step + STATE + k);
  return over != 0;
}
/** What a step makes of word `k` of a state. */
// @ts-ignore: decorator
@inline export function after(step: u32, k: u32, word: u64, masks: u32): u64 {
  word += load<u64>(step + k);
  if (masks) word = ((word & load<u64>(step + 4 * STATE + k, 8)) | load<u64>(step + 5 * STATE + k, 8)) & load<u64>(live() + k);
  return word;
}
/** Where the sleep set of a step stands behind `sleeping`. */
// @ts-ignore: decorator
@inline export function setOf(step: u32): u32 { return step + 2 * STATE + 8 - sleeping; }
/** Notes what an entry makes of the state that is left; false where the search has to stop. */
export function take(place: u32): bool {
  let entry = load<u32>(place);
  if (entry == 0) {
    entry = fill(place);
    if (entry == 0) return false;
    if (reducing) combine();
  }
  const before = asks;
  while (entry != NEVER) {
    const step = entry & ~FLAGS;
    if (overflows(step, load<u64>(left()), second(left()))) { overflow(step, 0); return false; }
    for (let k: u32 = 0; k < STATE; k += 8) store<u64>(next() + k, after(step, k, load<u64>(left() + k), masking));
    if (entry & SENDS && !send(load<u32>(step + 2 * STATE, 4))) return false;
    if (entry & DECIDES && asking) ask(1);
    note(load<u64>(next()), second(next()), setOf(step));
    ask(before);
    count(made + 1);
    if (!(entry & SEVERAL)) return true;
    if (!hasRoom()) return false;
    entry = load<u32>(step + 2 * STATE);
  }
  return true;
}
