/** Hashes two 32-bit integers into one. */
export function mix(a: number, b: number): number {
  let x = Math.imul(a ^ (a >>> 15), 0x2c1b3c6d) + Math.imul(b, 0x9e3779b1) + 0x7f4a7c15;
  x = Math.imul(x ^ (x >>> 16), 0x85ebca6b);
  x = Math.imul(x ^ (x >>> 13), 0xc2b2ae35);
  return x ^ (x >>> 16);
}

/** A hash table from two 32-bit integers to a positive one. A `Map` would need a combined key, and is slower. */
export class PairTable {
  size = 0;
  /** Each entry takes four cells: the two keys, the value, and padding. */
  private cells = new Int32Array(4 << 10);

  /** Returns 0 for a missing entry. */
  get(a: number, b: number): number {
    return this.cells[this.find(a, b) + 2] as number;
  }

  /** Adds an entry that is missing, and returns its value. */
  add(a: number, b: number, value: number): number {
    if (8 * this.size >= this.cells.length) this.grow();
    const at = this.find(a, b);
    this.cells[at] = a;
    this.cells[at + 1] = b;
    this.cells[at + 2] = value;
    this.size++;
    return value;
  }

  private find(a: number, b: number): number {
    const { cells } = this;
    for (let at = (Math.imul(Math.imul(a, 0x9e3779b1) ^ b, 0x85ebca6b) >>> 6) << 2; ; at += 4) {
      at &= cells.length - 1;
      if (cells[at + 2] === 0 || (cells[at] === a && cells[at + 1] === b)) return at;
    }
  }

  private grow(): void {
    const old = this.cells;
    this.cells = new Int32Array(4 * old.length);
    this.size = 0;
    for (let at = 0; at < old.length; at += 4)
      if (old[at + 2] !== 0) this.add(old[at] as number, old[at + 1] as number, old[at + 2] as number);
  }
}
