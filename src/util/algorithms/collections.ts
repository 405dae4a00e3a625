/** Groups items by key, preserving their order. Replaces `Map.groupBy`, which Node 20 lacks. */
export function groupBy<Key, Item>(items: Iterable<Item>, keyOf: (item: Item) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

/** Lists each item once, in order of first appearance. */
export const distinct = <Item>(items: readonly Item[]): Item[] => [...new Set(items)];

/** Lists the ids of `count` nodes, from 0. */
export const listNodes = (count: number): number[] => Array.from({ length: count }, (_, node) => node);

export const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** Lists every way to take one item from each list. The last list varies fastest. */
export const listProduct = <Item>(lists: readonly (readonly Item[])[]): Item[][] =>
  lists.reduce<Item[][]>((all, own) => all.flatMap((head) => own.map((item) => [...head, item])), [[]]);
