import { applySwap, type Images, type Swap } from './swap-nodes.js';

/**
 * The keys by which interchangeable nodes are sorted. Each local state and pending event contributes a number for
 * each such node, and its renaming contributes the same number for the renamed node. A node's key is the sum over a
 * global state.
 *
 * The number identifies the orbit of the pair (local state or event, node). It is hashed, since sums of small numbers
 * often collide.
 */
export class SortKeys {
  /** The interchangeable nodes by group, their count, and the index of each swap's first node. */
  readonly members: readonly number[];
  readonly size: number;
  readonly firsts: readonly number[];
  /** The contributions of each node's local states and of the pending events, in rows of `size`. */
  readonly locals: number[][];
  readonly pendingEvents: number[] = [];

  private readonly images: Images;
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

interface Item {
  readonly node: number;
  readonly number: number;
}

/** The most common orbit of a group maps to 0, since an event involves few nodes. */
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
