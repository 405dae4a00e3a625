/* Interning gives equal values one identity, so that the engines can compare and index them cheaply. */
import type { Local } from '../../model/step/local-step.js';

/** Maps each distinct key to one item, such as a number or a shared object. */
export class Interner<Item> {
  private readonly items = new Map<string, Item>();

  /** Returns the item for a key. `create` is called only if the key is new. */
  intern(key: string, create: () => Item): Item {
    let item = this.items.get(key);
    if (item === undefined) {
      item = create();
      this.items.set(key, item);
    }
    return item;
  }

  clear(): void {
    this.items.clear();
  }
}

/** Returns the key under which a local state is interned. Its objects must have sorted keys. */
export function serializeLocal({ state, decisions, up, started }: Local): string {
  // Most local states have the short form. No state is an array, so the two forms cannot collide.
  return JSON.stringify(up && started && decisions.length === 0 ? state : [state, decisions, up, started]);
}

/**
 * Assigns consecutive numbers to distinct rows of integers. It is an open-addressing hash table over one typed array,
 * so it allocates nothing per row.
 */
export class RowInterner {
  private readonly width: number;
  private cells: Int32Array;
  private slots = new Int32Array(64).fill(-1);
  size = 0;

  constructor(width: number) {
    this.width = width;
    this.cells = new Int32Array(width * 16);
  }

  /** Returns the number of a row, adding the row if it is new. */
  number(row: Int32Array): number {
    const width = this.width;
    let hash = 0;
    for (let i = 0; i < width; i++) hash = Math.imul(hash ^ (row[i] as number), 0x9e3779b1) ^ (hash >>> 15);
    const mask = this.slots.length - 1;
    for (let slot = (hash ^ (hash >>> 16)) & mask; ; slot = (slot + 1) & mask) {
      const found = this.slots[slot] as number;
      if (found < 0) {
        this.slots[slot] = this.size;
        return this.append(row);
      }
      let i = 0;
      for (let cell = found * width; i < width && this.cells[cell] === row[i]; i++) cell++;
      if (i === width) return found;
    }
  }

  /** Returns a view of a row, valid until the next change. */
  row(number: number): Int32Array {
    return this.cells.subarray(number * this.width, (number + 1) * this.width);
  }

  clear(): void {
    this.slots.fill(-1);
    this.size = 0;
  }

  private append(row: Int32Array): number {
    const number = this.size++;
    if (this.size * this.width > this.cells.length) {
      const larger = new Int32Array(this.cells.length * 2);
      larger.set(this.cells);
      this.cells = larger;
    }
    this.cells.set(row, number * this.width);
    if (this.size * 2 > this.slots.length) this.rehash();
    return number;
  }

  private rehash(): void {
    const kept = this.size;
    const cells = this.cells.slice(0, kept * this.width);
    this.slots = new Int32Array(this.slots.length * 4).fill(-1);
    this.size = 0;
    for (let i = 0; i < kept; i++) this.number(cells.subarray(i * this.width, (i + 1) * this.width));
  }
}
