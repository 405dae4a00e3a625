import { applySwap, type Images, type Swap } from './swap-nodes.js';

/**
 * Sort keys for symmetry reduction. `canonical-form.ts` chooses one representative of the global states that differ only by a renaming
 * of interchangeable nodes, and does so by sorting those nodes. A node's key must therefore not depend on the naming.
 *
 * Each local state and pending event contributes a number to the key of each interchangeable node, and a key is the sum over a global
 * state. The number identifies the *orbit* of the pair (local state or event, node): the set of pairs into which renamings turn it. So
 * a renamed state contributes the same number to the renamed node. It is hashed, since sums of small numbers often collide.
 */
export class SortKeys {
  /** The ids of the interchangeable nodes, group after group. `size` is their count. */
  readonly members: readonly number[];
  readonly size: number;
  /** For each swap, the index in `members` of its first node. Its second node comes directly after that. */
  readonly firsts: readonly number[];
  /**
   * `locals[node][local * size + m]` is what a local state of a node contributes to the key of `members[m]`. Likewise,
   * `pendingEvents[event * size + m]`. An entry is undefined until `addLocal` or `addPending` has been called for it.
   */
  readonly locals: number[][];
  readonly pendingEvents: number[] = [];

  private readonly images: Images;
  /** The number of each pair's orbit, laid out like `locals` and `pendingEvents`. `pairs` counts the orbits. */
  private readonly localPairs: number[][];
  private readonly pendingPairs: number[] = [];
  private pairs = 0;

  constructor(images: Images, nodes: number) {
    this.images = images;
    this.members = images.groups.flat();
    this.size = this.members.length;
    this.firsts = images.swaps.map(({ a }) => this.members.indexOf(a));
    this.locals = Array.from({ length: nodes }, () => []);
    this.localPairs = this.locals.map(() => []);
  }

  /** Computes the keys of a local state whose images are all known. */
  addLocal(node: number, local: number): void {
    const { swaps, localImages } = this.images;
    if (this.locals[node]?.[local * this.size] !== undefined) return;
    this.computeKeys(
      { node, number: local },
      ({ node: at, number }, s) => ({
        node: applySwap(swaps[s] as Swap, at),
        number: localImages[s]?.[at]?.[number] as number,
      }),
      ({ node: at }) => [this.localPairs[at] as number[], this.locals[at] as number[]],
    );
  }

  addPending(pending: number): void {
    const { pendingImages } = this.images;
    if (this.pendingEvents[pending * this.size] !== undefined) return;
    this.computeKeys(
      { node: 0, number: pending },
      ({ number }, s) => ({ node: 0, number: pendingImages[s]?.[number] as number }),
      () => [this.pendingPairs, this.pendingEvents],
    );
  }

  private computeKeys(
    item: Item,
    imageOf: (item: Item, swap: number) => Item,
    tables: (item: Item) => readonly [pairs: number[], keys: number[]],
  ): void {
    const { size } = this;
    for (let member = 0; member < size; member++) {
      if (tables(item)[0][item.number * size + member] !== undefined) continue;
      const orbit = this.pairs++;
      const open = [{ item, member }];
      for (let next = open.pop(); next !== undefined; next = open.pop()) {
        const [pairs] = tables(next.item);
        const place = next.item.number * size + next.member;
        if (pairs[place] !== undefined) continue;
        pairs[place] = orbit;
        for (const [s, first] of this.firsts.entries()) {
          const to = next.member === first ? first + 1 : next.member === first + 1 ? first : next.member;
          open.push({ item: imageOf(next.item, s), member: to });
        }
      }
    }
    const [pairs, keys] = tables(item);
    const at = item.number * size;
    let from = 0;
    for (const { length } of this.images.groups) {
      const row = pairs.slice(at + from, at + from + length);
      for (const [i, key] of hashOrbits(row).entries()) keys[at + from + i] = key;
      from += length;
    }
  }
}

/** A local state of `node`, or a pending event, by its number. For an event, `node` is 0 and means nothing. */
interface Item {
  readonly node: number;
  readonly number: number;
}

/** Hashes the orbits of one group's members. The most common orbit maps to 0, since an event involves few nodes. */
function hashOrbits(row: readonly number[]): number[] {
  const times = (number: number): number => row.filter((one) => one === number).length;
  const common = row.reduce((best, one) =>
    times(one) > times(best) || (times(one) === times(best) && one < best) ? one : best,
  );
  return row.map((one) => (one === common ? 0 : mixBits(one + 1)));
}

/** Hashes a 32-bit integer. */
export function mixBits(number: number): number {
  let h = Math.imul(number ^ (number >>> 16), 0x7feb352d);
  h = Math.imul(h ^ (h >>> 15), 0x846ca68b);
  return h ^ (h >>> 16);
}
