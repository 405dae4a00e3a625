/*
 * The JavaScript side of the search loop, which computes and stores the successors of packed states: the functions that
 * each side offers the other, and access to the loop's memory. Each segment of a `StateStore` and each thread of a
 * parallel search has an instance.
 *
 * The loop is compiled ahead of time from `../wasm/`. Its memory holds the transition tables (`transition-tables.ts`),
 * then the visited states, then their hash index.
 */
import {
  AddressSpaceError,
  hasAddressLimit,
  measureFreeAddressSpace,
  reserveWasmMemory,
} from '../../../util/resources/address-space.js';
import type { Layout } from './bit-layout.js';
import { loadModule } from './wasm-loader.js';

/** The loop's imports. */
export interface HostCalls {
  /** Computes the table entry at an address. Returns 0 if the search has to stop. */
  fill(entry: number): number;
  /** Reports the step (by address) or pending event (by bit) whose field overflowed. */
  overflow(step: number, bit: number): void;
  /**
   * Determines whether a bit's event belongs in the sleep set at an address. Returns false if the search has to stop.
   */
  resolveSleep(set: number, bit: number): boolean;
  /** Applies a channel operation to a content. Returns -1 if the search has to stop. */
  runChannelOp(what: number, content: number): number;
  /** Replaces the first `count` buffered states by their representatives. */
  canonicalise(count: number): void;
  /** Replaces a state by the least one reachable through the swaps in a bit mask. */
  breakTies(state: number, swaps: number): void;
  /** Reports a new state on which to evaluate the properties, by its number in this memory. */
  reportState(number: number): void;
  /** Drops the buffered states that earlier segments contain, and returns how many remain. */
  dropOlder(count: number): number;
}

/** The loop's exports, documented in `../wasm/`. States are passed by address. */
interface LoopExports {
  /** Only in the module for any state size. */
  setSize?(bytes: number): void;
  begin(buckets: number): number;
  insert(count: number, reportsStates: boolean): number;
  expand(state: number, count: number): number;
  finish(): number;
  seek(state: number, count: number): number;
  dropAllKnown(count: number): number;
  read(state: number, count: number): void;
  /** These four are for shared memory. */
  makeRoom(more: number): number;
  reindex(from: number, until: number): void;
  adoptIndex(index: number, buckets: number, room: number): void;
  endRound(): void;
  /** These four return addresses. */
  buffer(): number;
  hashes(): number;
  goal(): number;
  rowOf(): number;
}

interface Global {
  value: number;
}

export interface WasmMemory {
  readonly buffer: ArrayBuffer;
  grow(pages: number): number;
}

/** The parts of `WebAssembly` used here. TypeScript declares them only in its DOM library. */
interface WebAssemblyApi {
  readonly Memory: new (size: {
    readonly initial: number;
    readonly maximum: number;
    readonly shared: boolean;
  }) => WasmMemory;
  readonly Instance: new (module: object, imports: object) => { readonly exports: object };
}
const { Memory, Instance } = (globalThis as unknown as { WebAssembly: WebAssemblyApi }).WebAssembly;

/** The number of states copied between memories at a time. */
export const CHUNK = 512;

const PAGE = 1 << 16;
const ALL_PAGES = 1 << 16;
const MIN_PAGES = 1 << 8;
/** A small memory kept for reuse, since allocating one takes longer than a small search. */
const spare: WasmMemory[] = [];
const MAX_SPARE_BYTES = 1 << 20;

/** Requests a shared memory: the given one, or else a new one. */
export interface Sharing {
  readonly memory?: WasmMemory;
}

interface Shape extends Pick<Layout, 'words' | 'bytes' | 'nodes'> {
  /** The extra bytes per stored state that identify its sleep set. */
  readonly setBytes: number;
}

/** An instance of the search loop, with its memory, for one state layout. */
export class WasmInstance {
  /** The page limit of a memory: 4 GiB, unless a test lowers it. */
  static maxPages: number = ALL_PAGES;
  readonly loop: LoopExports;
  /** A state's bytes in the loop, the bytes of it that are stored, and its stored size including the sleep set. */
  readonly size: number;
  private readonly bytes: number;
  readonly stored: number;
  readonly memory: WasmMemory;
  private readonly globals: { readonly [name: string]: Global };
  private end = 0;
  private view8 = new Uint8Array();
  private words32 = new Int32Array();
  private words64 = new BigInt64Array();

  constructor({ words, bytes, setBytes, nodes }: Shape, calls: HostCalls, sharing?: Sharing) {
    this.size = 4 * words;
    this.bytes = bytes;
    this.stored = bytes + setBytes;
    this.memory =
      sharing?.memory ??
      (sharing === undefined && WasmInstance.maxPages === ALL_PAGES ? spare.pop() : undefined) ??
      createMemory(sharing !== undefined);
    const module = loadModule(this.size, sharing !== undefined);
    const { exports } = new Instance(module, { js: calls, env: { memory: this.memory } });
    this.loop = exports as LoopExports;
    this.globals = exports as { readonly [name: string]: Global };
    this.loop.setSize?.(this.size);
    this.set('stored', this.stored);
    this.set('setBytes', setBytes);
    if (!sharing?.memory) this.allocate(this.loop.rowOf() + 4 * nodes.length);
  }

  /** The memory as 32-bit words. The view becomes invalid when the memory grows. */
  get words(): Int32Array {
    if (this.words32.buffer !== this.memory.buffer) this.words32 = new Int32Array(this.memory.buffer);
    return this.words32;
  }

  /** The memory as 64-bit words. */
  get longs(): BigInt64Array {
    if (this.words64.buffer !== this.memory.buffer) this.words64 = new BigInt64Array(this.memory.buffer);
    return this.words64;
  }

  get(name: string): number {
    return (this.globals[name] as Global).value >>> 0;
  }

  /** The size of the hash index, at eight 4-byte entries per bucket. */
  get indexBytes(): number {
    return 32 * this.get('buckets');
  }

  addressOf(number: number): number {
    return this.get('states') + this.stored * number;
  }

  /** Returns a copy of a stored state's words. */
  stateAt(number: number): Int32Array {
    const at = this.addressOf(number);
    if (this.view8.length < at + this.bytes) this.view8 = new Uint8Array(this.memory.buffer);
    const { view8 } = this;
    // Byte by byte, because accessing a small typed array's buffer is slower.
    const state = new Int32Array(this.size / 4);
    for (let i = 0; i < this.bytes; i++)
      state[i >> 2] = (state[i >> 2] as number) | ((view8[at + i] as number) << (8 * (i & 3)));
    return state;
  }

  /** Returns a view of the first `count` buffered states. */
  buffered(count: number): Int32Array {
    const at = this.loop.buffer() / 4;
    return this.words.subarray(at, at + (count * this.size) / 4);
  }

  /** Yields all stored states in chunks. This overwrites the successor buffer. */
  *chunks(): Generator<Int32Array> {
    const end = this.get('used');
    for (let done = 0; done < end; done += CHUNK) {
      const count = Math.min(CHUNK, end - done);
      this.loop.read(this.addressOf(done), count);
      yield this.buffered(count);
    }
  }

  /** Stores packed states. Returns false if the memory is full. */
  insert(states: Int32Array, reportsStates: boolean): boolean {
    this.words.set(states, this.loop.buffer() / 4);
    return this.loop.insert(states.byteLength / this.size, reportsStates) !== 0;
  }

  get transitions(): number {
    return (this.globals.transitions as Global).value;
  }

  set(name: string, value: number): void {
    (this.globals[name] as Global).value = value;
  }

  /** The values of all exported globals, for setting up a worker. */
  get settings(): { readonly [name: string]: number } {
    const all = Object.entries(this.globals).filter(([, { value }]) => typeof value === 'number');
    return Object.fromEntries(all.map(([name, { value }]) => [name, value]));
  }

  /** Offers the memory for reuse. The instance cannot be used afterwards. */
  release(): void {
    if (spare.length > 0 || WasmInstance.maxPages !== ALL_PAGES) return;
    if (this.memory.buffer.byteLength > MAX_SPARE_BYTES) return;
    this.words.fill(0);
    spare.push(this.memory);
  }

  /** Allocates zeroed bytes and returns their address. */
  allocate(bytes: number): number {
    const at = this.end;
    this.end = Math.ceil((at + bytes) / 64) * 64;
    const more = Math.ceil(this.end / PAGE) - this.memory.buffer.byteLength / PAGE;
    if (more > 0) this.grow(more);
    return at;
  }

  private grow(pages: number): void {
    try {
      this.memory.grow(pages);
    } catch (error) {
      if (hasAddressLimit())
        throw new AddressSpaceError('The transition table of explore', 'use a smaller model');
      throw new RangeError(
        'explore ran out of memory for its transition tables, because the nodes have too many local states or messages. Use a smaller model, or set `within`.',
        { cause: error },
      );
    }
  }
}

/** The page limit that `ulimit -v` allows. It is fixed at the first search, because finished ones linger as garbage. */
let affordablePages: number | undefined;

/** A memory reserves its maximum at once. A search needs two while it widens its fields, and room for the heap. */
function createMemory(shared: boolean): WasmMemory {
  affordablePages ??= Math.max(MIN_PAGES, Math.floor(measureFreeAddressSpace() / 6 / PAGE));
  const maximum = Math.min(WasmInstance.maxPages, affordablePages);
  return reserveWasmMemory('explore', maximum * PAGE, () => new Memory({ initial: 6, maximum, shared }));
}
