import type { Images } from './swap.js';

/**
 * The parts of a state that belong to one node of a group each. A slot is such a part, for example the local state or
 * one message from the leader; it lists the numbers for each node of the group, in order.
 */
export interface Slots {
  readonly nodes: readonly number[];
  /** Pending events, a row for each slot. */
  readonly pendingEvents: readonly (readonly number[])[];
}

/**
 * The slots of each group. They exist where each pending event has to do with one interchangeable node at most, and the
 * local states of these do not name each other: for example, acceptors talk only to leaders. Then a renaming only
 * exchanges these parts. Null where there are none.
 */
export function findSlots(
  images: Images & { readonly alike: boolean },
  pendingEvents: number,
): readonly Slots[] | null {
  if (!images.alike) return null;
  const { groups, swaps, pendingImages } = images;
  const isMoved = (pending: number, swap: number): boolean => pendingImages[swap]?.[pending] !== pending;
  const placed = new Set<number>();
  const slots = groups.map((nodes): Slots => {
    const first = swaps.findIndex(({ a }) => a === nodes[0]);
    const rows: number[][] = [];
    for (let pending = 0; pending < pendingEvents; pending++) {
      // An event that has to do with the first node alone is changed by the first exchange, and by no other.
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
