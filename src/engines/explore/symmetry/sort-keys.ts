import { applySwap, type Images, type Swap } from './swap.js';

/**
 * Numbers by which interchangeable nodes are sorted. Each local state and each pending event has a number for each of
 * these nodes, and a renamed one has the same number for the renamed node. A node's key is the sum of its numbers in a
 * global state.
 *
 * Pairs of a piece (a local state or a pending event) and a node are numbered: two pairs have the same number where a
 * renaming turns one into the other. This number is hashed, since sums of small numbers would often be equal.
 */
export class SortKeys {
  /**
   * The interchangeable nodes, group by group; how many there are; and the first of the two of each swap, by its place.
   */
  readonly members: readonly number[];
  readonly size: number;
  readonly firsts: readonly number[];
  /** For each node the keys of its local states, and those of the pending events, `size` in a row. */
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

  /** Works out the keys of a local state, all of whose images are known. */
  ofLocal(node: number, local: number): void {
    const { swaps, localImages } = this.images;
    if (this.locals[node]?.[local * this.size] !== undefined) return;
    this.work(
      { node, number: local },
      ({ node: at, number }, s) => ({
        node: applySwap(swaps[s] as Swap, at),
        number: localImages[s]?.[at]?.[number] as number,
      }),
      ({ node: at }) => [this.localPairs[at] as number[], this.locals[at] as number[]],
    );
  }

  ofPending(pending: number): void {
    const { pendingImages } = this.images;
    if (this.pendingEvents[pending * this.size] !== undefined) return;
    this.work(
      { node: 0, number: pending },
      ({ number }, s) => ({ node: 0, number: pendingImages[s]?.[number] as number }),
      () => [this.pendingPairs, this.pendingEvents],
    );
  }

  private work(
    piece: Piece,
    imageOf: (piece: Piece, swap: number) => Piece,
    tables: (piece: Piece) => readonly [pairs: number[], keys: number[]],
  ): void {
    const { size } = this;
    for (let member = 0; member < size; member++) {
      if (tables(piece)[0][piece.number * size + member] !== undefined) continue;
      const orbit = this.pairs++;
      const open = [{ piece, member }];
      for (let next = open.pop(); next !== undefined; next = open.pop()) {
        const [pairs] = tables(next.piece);
        const place = next.piece.number * size + next.member;
        if (pairs[place] !== undefined) continue;
        pairs[place] = orbit;
        for (const [s, first] of this.firsts.entries()) {
          const to = next.member === first ? first + 1 : next.member === first + 1 ? first : next.member;
          open.push({ piece: imageOf(next.piece, s), member: to });
        }
      }
    }
    const [pairs, keys] = tables(piece);
    const at = piece.number * size;
    let from = 0;
    for (const { length } of this.images.groups) {
      const row = pairs.slice(at + from, at + from + length);
      for (const [i, key] of keysOf(row).entries()) keys[at + from + i] = key;
      from += length;
    }
  }
}

interface Piece {
  readonly node: number;
  readonly number: number;
}

/** The most common number of a group becomes 0, since most nodes have nothing to do with a pending event. */
function keysOf(row: readonly number[]): number[] {
  const times = (number: number): number => row.filter((one) => one === number).length;
  const common = row.reduce((best, one) =>
    times(one) > times(best) || (times(one) === times(best) && one < best) ? one : best,
  );
  return row.map((one) => (one === common ? 0 : mixBits(one + 1)));
}

/** A hash of a number: each bit depends on all bits of the number. */
export function mixBits(number: number): number {
  let h = Math.imul(number ^ (number >>> 16), 0x7feb352d);
  h = Math.imul(h ^ (h >>> 15), 0x846ca68b);
  return h ^ (h >>> 16);
}
