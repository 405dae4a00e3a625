/*
 * FIFO channels. The content of a channel is a number. A turn is what can happen to it, as a number as well: messages come in
 * behind it, the oldest is taken off. What comes of it is worked out once, and remembered.
 */

import { turn } from './calls';
import { may } from './moves';
import { hasRoom, noteLeft } from './noted';
import { left, next, rowOf } from './own';
import { addTo, GOLDEN } from './state';
import { take } from './steps';
import { CHANNEL, channels, channelsEnd, doubles, losses } from './tables';

/** Where they are remembered. */
export let turns: u32 = 0;
const TURNS: u32 = 1 << 14;
// @ts-ignore: decorator
@inline function turned(what: u32, content: u32): u32 {
  const key = (<u64>what + 1) << 32 | content, place = turns + (<u32>((key * GOLDEN) >> 50) & (TURNS - 1)) * 16;
  if (load<u64>(place) == key) return load<u32>(place, 8);
  const result = turn(what, content);
  if (result != -1) { store<u64>(place, key); store<u32>(place, result, 8); }
  return result;
}
/** Puts messages into their channels: pairs of a channel and a turn, up to a 0. */
export function send(sends: u32): bool {
  for (; load<u32>(sends); sends += 8) {
    const channel = load<u32>(sends), at = next() + load<u32>(channel), shift = load<u32>(channel, 4);
    const content = (load<u32>(at) >> shift) & load<u32>(channel, 8), result = turned(load<u32>(sends, 4), content);
    if (result == -1) return false;
    addTo(at, shift, <i64>result - content);
  }
  return true;
}
/** Makes what is left of a state differ from it by so much in one field. */
// @ts-ignore: decorator
@inline function leaveWith(state: u32, at: u32, shift: u32, by: i64): void {
  store<u64>(left() + (at & ~7), load<u64>(state + (at & ~7)));
  addTo(left() + at, shift, by);
}
/** The moves of each channel: its oldest message arrives, or any message is lost or duplicated. */
export function arrive(state: u32): bool {
  for (let channel = channels; channel < channelsEnd; channel += CHANNEL) {
    const at = load<u32>(channel), shift = load<u32>(channel, 4);
    const content = (load<u32>(state + at) >> shift) & load<u32>(channel, 8);
    if (!content) continue;
    const head = turned(load<u32>(channel, 16), content), rest = turned(load<u32>(channel, 20), content);
    if (head == -1 || rest == -1) return false;
    leaveWith(state, at, shift, <i64>rest - content);
    if (!take(load<u32>(rowOf() + load<u32>(channel, 12)) + head)) return false;
    for (let fault: u32 = 0; fault < 2; fault++) {
      const budget = fault ? doubles : losses;
      if (!may(state, budget)) continue;
      // The contents that may be left, up to a -1.
      let results = turned(load<u32>(channel + 4 * fault, 24), content);
      if (results == -1) return false;
      for (; load<u32>(results) != -1; results += 4) {
        leaveWith(state, at, shift, <i64>load<u32>(results) - content);
        noteLeft(budget);
        if (!hasRoom()) return false;
      }
    }
    leaveWith(state, at, shift, 0);
    if (!hasRoom()) return false;
  }
  return true;
}
