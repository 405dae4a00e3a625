/*
 * An exact set of sequences of 32-bit words, numbered in order of insertion. It does the job of a `Map` from arrays to
 * numbers, but allocates no object per sequence. `sparse-states.ts` and `../liveness.ts` keep their encoded states in
 * one, and their combinations of local states in another.
 */
import { checkHeapCanGrow } from '../../../util/resources/address-space.js';

/** Sequences are stored in blocks of 2^16, so that growing never copies more than one block. */
const BLOCK_BITS = 16;
const IN_BLOCK = (1 << BLOCK_BITS) - 1;

interface Block {
  words: Int32Array;
  /** Sequence `i` of the block occupies the words from `starts[i]` to `starts[i + 1]`. */
  starts: Int32Array;
}

export class SequenceSet {
  size = 0;
  private readonly blocks: Block[] = [];
  private usedWords = 0;
  /** A hash table with linear probing. A slot is a hash and the sequence's number plus 1, or two zeros. */
  private index = new Int32Array(128);
  private hashes = new Int32Array(0);
  /** Keeps the compiler from removing the prefetching loop. */
  private readonly prefetched = new Int32Array(1);

  /** The memory used by the sequences and their index. */
  get bytes(): number {
    return 4 * (this.usedWords + this.size + this.index.length);
  }

  /** Returns the number of the sequence in the first `length` words, after adding it if it is new. */
  add(words: Int32Array, length: number): number {
    return this.insert(words, 0, length, hashWords(words, 0, length));
  }

  /**
   * Adds `count` consecutive sequences, faster than one by one.
   *
   * @param starts sequence `i` occupies the words from `starts[i]` to `starts[i + 1]`
   */
  addAll(words: Int32Array, starts: Int32Array, count: number): void {
    if (this.hashes.length < count) this.hashes = new Int32Array(2 * count);
    const { index, hashes } = this;
    const mask = index.length - 1;
    for (let i = 0; i < count; i++)
      hashes[i] = hashWords(words, starts[i] as number, starts[i + 1] as number);
    // Reading the slots in a loop without branches lets the processor overlap the cache misses.
    let prefetched = 0;
    for (let i = 0; i < count; i++) prefetched ^= index[((hashes[i] as number) << 1) & mask] as number;
    this.prefetched[0] = prefetched;
    for (let i = 0; i < count; i++) {
      const from = starts[i] as number;
      this.insert(words, from, (starts[i + 1] as number) - from, hashes[i] as number);
    }
  }

  /** Compares a stored sequence with `length` words that begin at `from`. */
  equals(number: number, words: Int32Array, from: number, length: number): boolean {
    const { words: stored, starts } = this.blocks[number >>> BLOCK_BITS] as Block;
    const start = starts[number & IN_BLOCK] as number;
    if (starts[(number & IN_BLOCK) + 1] !== start + length) return false;
    for (let i = 0; i < length; i++) if (stored[start + i] !== words[from + i]) return false;
    return true;
  }

  /** Copies a sequence to the start of `into`, which must be long enough. */
  read(number: number, into: Int32Array): void {
    const { words, starts } = this.blocks[number >>> BLOCK_BITS] as Block;
    const end = starts[(number & IN_BLOCK) + 1] as number;
    for (let at = starts[number & IN_BLOCK] as number, i = 0; at < end; ) into[i++] = words[at++] as number;
  }

  private insert(words: Int32Array, from: number, length: number, hash: number): number {
    const { index } = this;
    const mask = index.length - 1;
    let slot = (hash << 1) & mask;
    for (; index[slot + 1] !== 0; slot = (slot + 2) & mask) {
      const number = (index[slot + 1] as number) - 1;
      if (index[slot] === hash && this.equals(number, words, from, length)) return number;
    }
    this.append(words, from, length);
    index[slot] = hash;
    index[slot + 1] = this.size;
    // At most three quarters of the slots are used.
    if (8 * this.size > 3 * index.length) this.growIndex();
    return this.size - 1;
  }

  private append(words: Int32Array, from: number, length: number): void {
    const place = this.size & IN_BLOCK;
    if (place === 0) this.blocks.push({ words: new Int32Array(16), starts: new Int32Array(16) });
    const block = this.blocks[this.size >>> BLOCK_BITS] as Block;
    const start = block.starts[place] as number;
    const end = start + length;
    if (end > block.words.length) block.words = resize(block.words, 2 * end);
    if (place + 2 > block.starts.length)
      block.starts = resize(block.starts, Math.min(4 * place, IN_BLOCK + 2));
    const stored = block.words;
    for (let i = 0; i < length; i++) stored[start + i] = words[from + i] as number;
    block.starts[place + 1] = end;
    if (place === IN_BLOCK) block.words = stored.slice(0, end);
    this.usedWords += length;
    this.size += 1;
  }

  private growIndex(): void {
    const old = this.index;
    const index = allocate(2 * old.length);
    const mask = index.length - 1;
    for (let from = 0; from < old.length; from += 2) {
      if (old[from + 1] === 0) continue;
      let slot = ((old[from] as number) << 1) & mask;
      while (index[slot + 1] !== 0) slot = (slot + 2) & mask;
      index[slot] = old[from] as number;
      index[slot + 1] = old[from + 1] as number;
    }
    this.index = index;
  }
}

function hashWords(words: Int32Array, from: number, until: number): number {
  let hash = until - from;
  for (let i = from; i < until; i++) {
    hash = Math.imul(hash ^ (words[i] as number), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  hash = Math.imul(hash, 0x846ca68b);
  return hash ^ (hash >>> 16);
}

/** Returns a longer copy of an array. */
export function resize(words: Int32Array, length: number): Int32Array<ArrayBuffer> {
  const longer = allocate(length);
  longer.set(words);
  return longer;
}

/** Positions in an array must fit a signed 32-bit integer. */
const MAX_LENGTH = 2 ** 31;
/** From this length, an array could take the address space that the heap needs. */
const CHECKED_LENGTH = 2 ** 20;

function allocate(length: number): Int32Array<ArrayBuffer> {
  if (length >= CHECKED_LENGTH) checkHeapCanGrow('explore', 4 * length);
  try {
    if (length <= MAX_LENGTH) return new Int32Array(length);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  throw new RangeError('explore ran out of memory for states. Lower `limits.states`, or enable `reduce`.');
}
