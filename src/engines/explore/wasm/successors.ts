// All that can happen in a state.

import { overflow, sleeps } from './calls';
import { arrive } from './channels';
import { byThemselves, lie, may } from './moves';
import { ask, count, hasRoom, made, note, noteLeft } from './noted';
import { enough, left, next, rowOf } from './own';
import { combine, isEnough } from './reductions';
import { put, second } from './state';
import { after, overflows, setOf, take } from './steps';
import {
  ABOUT_ALL, ABOUT_DECISIONS, asking, channels, channelsEnd, COST, crashes, crashesEnd, DECIDED, doubles, events, FLAGS, happening, lies,
  liesEnd, losses, masking, messages, NODE, nodes, nodesEnd, reducing, single, starts, startsEnd, STARTS,
} from './tables';

/**
 * Notes the successors of a state; false where the search has to stop before, and expands the state again later. Events that are
 * in the sleep set at `asleep` are only counted.
 */
export function successors(state: u32, asleep: u32): bool {
  let is: u32 = 0;
  for (let node = nodes, end = nodesEnd, to = rowOf(); node < end; node += NODE, to += 4) {
    const local = (load<u32>(state + load<u32>(node)) >> load<u32>(node, 4)) & load<u32>(node, 8);
    const row = load<u32>(node, 16) + local * load<u32>(node, 12);
    store<u32>(to, row);
    is |= load<u32>(row);
  }
  const a = load<u64>(state), b = second(state);
  put(left(), a, b, state);
  ask(u64(asking == ABOUT_ALL || (asking == ABOUT_DECISIONS && is & DECIDED)));
  let only = false;
  if (reducing) {
    combine();
    only = isEnough(state);
  }
  if (is & STARTS && !only && !byThemselves(state, starts, startsEnd)) return false;
  const which = only ? enough() : happening, loses = may(state, losses), copies = may(state, doubles);
  const fields = events, sent = messages, masks = masking, cost = losses;
  const cost0 = load<u64>(cost, COST), cost1 = STATE > 8 ? load<u64>(cost + 8, COST) : 0;
  let more: u32 = 0;
  for (let k: u32 = 0; k < STATE; k += 8) {
    const isFirst = STATE == 8 || k == 0, isSecond = STATE > 8 && k == 8;
    const word = isFirst ? a : isSecond ? b : load<u64>(state + k), losable = loses ? load<u64>(sent + k) : 0;
    const all = word & load<u64>(which + k);
    for (let rest = all & load<u64>(asleep + STATE + k); rest; ) {
      const bit = <u32>ctz(rest) + 8 * k;
      rest &= ~load<u64>(fields + (bit << 4), 8);
      if (!sleeps(asleep, bit)) return false;
    }
    const skipped = all & load<u64>(asleep + k) & load<u64>(single + k);
    more += <u32>(popcnt(skipped) + popcnt(skipped & losable)) + (copies ? <u32>popcnt(skipped & load<u64>(sent + k)) : 0);
    for (let rest = all & ~skipped; rest; ) {
      const event = fields + ((<u32>ctz(rest) + 8 * k) << 4), field = load<u64>(event, 8), one = field & (0 - field);
      const lost = (<u32>ctz(one) + 8 * k) * 2 * STATE;
      const x = isFirst ? a - one : a, y = isSecond ? b - one : b;
      rest &= ~field;
      if (STATE > 16 && k > 8) store<u64>(left() + k, word - one);
      const place = load<u32>(rowOf() + load<u32>(event)) + load<u32>(event, 4), entry = load<u32>(place);
      if (entry == 0 || entry & FLAGS) {
        store<u64>(left() + k, word - one);
        if (!take(place)) return false;
      } else {
        if (overflows(entry, x, y)) { overflow(entry, 0); return false; }
        if (STATE > 16) for (let j: u32 = 16; j < STATE; j += 8) store<u64>(next() + j, after(entry, j, load<u64>(left() + j), masks));
        note(after(entry, 0, x, masks), STATE > 8 ? after(entry, 8, y, masks) : 0, setOf(entry));
        more++;
      }
      if (one & losable) {
        if (STATE > 16) for (let j: u32 = 16; j < STATE; j += 8) store<u64>(next() + j, load<u64>(left() + j) - load<u64>(cost + j, COST));
        note(x - cost0, y - cost1, lost);
        more++;
      }
      if (copies && one & load<u64>(sent + k)) {
        // The highest bit of a field is set where it may be full.
        if (word & field & ~(field >> 1)) { overflow(0, <u32>ctz(field) + 8 * k); return false; }
        store<u64>(left() + k, word + one);
        noteLeft(doubles, lost);
      }
      if (!hasRoom()) return false;
    }
    store<u64>(left() + k, word);
  }
  count(made + more);
  if (only) return true;
  if (channels < channelsEnd && !arrive(state)) return false;
  if (lies < liesEnd && !lie(state)) return false;
  return crashes == crashesEnd || byThemselves(state, crashes, crashesEnd);
}
