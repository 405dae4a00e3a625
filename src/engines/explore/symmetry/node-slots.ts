/*
 * Finds out whether symmetry reduction can rename nodes by exchanging bits. `packed-canonical-form.ts` asks whenever it
 * creates a layout. If so, each node's slots are placed side by side in *strips* (`../packed-states/bit-layout.ts`),
 * which the WebAssembly loop sorts by itself. `swap-nodes.ts` defines groups, swaps and images.
 *
 * For example, let a leader send a request to the interchangeable nodes 1 and 2, as the events 0 and 1, and let their
 * replies be the events 2 and 3. The slots are `{ nodes: [1, 2], pendingEvents: [[0, 1], [2, 3]] }`. A group of three
 * nodes that send messages to each other has none.
 */
import type { Images } from './swap-nodes.js';

/**
 * The per-node parts of a state for one symmetry group. A slot, such as the local state or a given message from the
 * leader, lists one number for each node of the group.
 */
export interface Slots {
  readonly nodes: readonly number[];
  /** One row per slot. */
  readonly pendingEvents: readonly (readonly number[])[];
}

/**
 * Finds the slots of each group, or returns null. Slots exist if each pending event involves at most one
 * interchangeable node, and their local states do not mention each other, as when acceptors talk only to leaders. A
 * renaming then only permutes slots.
 */
export function findSlots(
  images: Images & { readonly hasAnonymousLocals: boolean },
  pendingEvents: number,
): readonly Slots[] | null {
  if (!images.hasAnonymousLocals) return null;
  const { groups, swaps, pendingImages } = images;
  const isMoved = (pending: number, swap: number): boolean => pendingImages[swap]?.[pending] !== pending;
  const placed = new Set<number>();
  const slots = groups.map((nodes): Slots => {
    const first = swaps.findIndex(({ a }) => a === nodes[0]);
    const rows: number[][] = [];
    for (let pending = 0; pending < pendingEvents; pending++) {
      // An event that involves only the first node is changed by the first swap and no other.
      if (placed.has(pending) || !swaps.every((_, s) => isMoved(pending, s) === (s === first))) continue;
      const row = [pending];
      for (let i = 0; i + 1 < nodes.length; i++)
        row.push(pendingImages[first + i]?.[row[i] as number] as number);
      for (const one of row) placed.add(one);
      rows.push(row);
    }
    return { nodes, pendingEvents: rows };
  });
  for (let pending = 0; pending < pendingEvents; pending++) {
    if (!placed.has(pending) && swaps.some((_, s) => isMoved(pending, s))) return null;
  }
  return slots;
}
