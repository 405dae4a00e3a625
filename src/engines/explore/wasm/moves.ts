// What happens without a message or a timer: nodes start, crash and recover, and Byzantine ones send.

import { hasRoom, noteLeft } from './noted';
import { left, live, rowOf } from './own';
import { take } from './steps';
import { COST, lies, liesEnd, nothing, OWN } from './tables';

// @ts-ignore: decorator
@inline export function may(state: u32, budget: u32): bool { return (load<u32>(state + load<u32>(budget)) & load<u32>(budget, 4)) != 0; }

/** What nodes do by themselves: they start, crash or recover. */
export function byThemselves(state: u32, from: u32, to: u32): bool {
  for (let move = from; move < to; move += OWN + STATE) {
    const budget = load<u32>(move, 8);
    if (!may(state, budget)) continue;
    for (let k: u32 = 0; k < STATE; k += 8)
      store<u64>(left() + k, (load<u64>(state + k) - load<u64>(budget + k, COST)) & load<u64>(move + k, OWN));
    if (!take(load<u32>(rowOf() + load<u32>(move)) + load<u32>(move, 4)) || !hasRoom()) return false;
  }
  for (let k: u32 = 0; k < STATE; k += 8) store<u64>(left() + k, load<u64>(state + k));
  return true;
}

/** A Byzantine node may send what is not in flight. */
export function lie(state: u32): bool {
  for (let one = lies; one < liesEnd; one += 12) {
    const at = load<u32>(one), field = load<u32>(one, 4), word = load<u32>(state + at);
    if (word & field || !(load<u32>(live() + at) & field)) continue;
    store<u32>(left() + at, word + load<u32>(one, 8));
    noteLeft(nothing);
    store<u32>(left() + at, word);
    if (!hasRoom()) return false;
  }
  return true;
}
