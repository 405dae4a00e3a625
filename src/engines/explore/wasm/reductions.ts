// What can be left out of the events of a state.

import { enough, live, rowOf } from './own';
import { events, LIVE, NODE, nodes, nodesEnd } from './tables';

/** What is true of all nodes' rows together: which pending events matter to all, and which are enough for one. */
export function combine(): void {
  const end = rowOf() + ((nodesEnd - nodes) / NODE) * 4;
  for (let k: u32 = 0; k < STATE; k += 8) {
    let all: u64 = -1, any: u64 = 0;
    for (let row = rowOf(); row < end; row += 4) {
      all &= load<u64>(load<u32>(row) + k, LIVE);
      any |= load<u64>(load<u32>(row) + STATE + k, LIVE);
    }
    store<u64>(live() + k, all);
    store<u64>(enough() + k, any);
  }
}
/** Whether it is enough to take one event of a state: then only the bits of the first such one stay in `enough`. */
export function isEnough(state: u32): bool {
  let found = false;
  for (let k: u32 = 0; k < STATE; k += 8) {
    const some = found ? 0 : load<u64>(state + k) & load<u64>(enough() + k);
    store<u64>(enough() + k, some ? load<u64>(events + ((<u32>ctz(some) + 8 * k) << 4), 8) : 0);
    if (some) found = true;
  }
  return found;
}
