import type { Layout } from './bit-layout.js';
import { loadModule } from './wasm-loader.js';

/*
 * The loop of a search is a WebAssembly module, compiled ahead of time from `src/engines/explore/wasm/`: one for each of the
 * smallest sizes of a state, and one for all others. It works in a memory of its own, which holds the tables that it looks
 * everything up in, then the states that were found, and then their index.
 */

/** What the loop calls when its tables have no answer. */
export interface HostCalls {
  /** Works out the entry at an address; 0 where the search has to stop. */
  fill(entry: number): number;
  /** Is told which step (its address), or which pending event (a bit of a state), has no room in its fields. */
  overflow(step: number, bit: number): void;
  /** Works out whether the event that a bit belongs to is asleep, for the sleep set at an address; false where the search has to stop. */
  sleeps(set: number, bit: number): boolean;
  /** Works out what a turn makes of a channel's content; -1 where the search has to stop. */
  turn(what: number, content: number): number;
  /** Replaces so many noted states by their representatives. */
  represent(count: number): void;
  /** Replaces a state by the first one that exchanges can turn it into: a bit for each swap. */
  choose(state: number, swaps: number): void;
  /** Is told of a new state about which there are questions, by its number in this memory. */
  look(number: number): void;
  /** Leaves out those of so many noted states that other memories have, and returns how many are left. */
  leaveOut(count: number): number;
}

/** The functions of the module. States are given by their addresses. */
interface Functions {
  /** Only a module for any size has it. */
  setSize?(bytes: number): void;
  begin(buckets: number): number;
  insert(count: number, hasQuestions: boolean): number;
  expand(state: number, count: number): number;
  finish(): number;
  seek(state: number, count: number): number;
  unknown(count: number): number;
  /** Copies stored states to where states are noted, with all their words. */
  read(state: number, count: number): void;
  /** Where threads share the memory: room for so many more states; the index that another made; the end of a round. */
  makeRoom(more: number): number;
  enter(from: number, until: number): void;
  follow(index: number, buckets: number, room: number): void;
  leave(): void;
  /** Where states are noted, and their hashes; where the one stands that `seek` looks for; and where the loop writes the row of each node. */
  noted(): number;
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

/** As much of the standard `WebAssembly` as is needed here: its types come with those of browsers only. */
interface WebAssemblyApi {
  readonly Memory: new (size: {
    readonly initial: number;
    readonly maximum: number;
    readonly shared: boolean;
  }) => WasmMemory;
  readonly Instance: new (module: object, imports: object) => { readonly exports: object };
}
const { Memory, Instance } = (globalThis as unknown as { WebAssembly: WebAssemblyApi }).WebAssembly;

/** How many states are copied from one memory to another at a time. */
export const PORTION = 512;

const PAGE = 1 << 16;
const ALL_PAGES = 1 << 16;
/**
 * A small memory that a search has left, for the next one: to get a new one from the system takes longer than a small search.
 */
const spare: WasmMemory[] = [];
const LARGEST_SPARE = 1 << 20;

/** What a machine needs whose memory other threads share: the memory, unless it is to make one. */
export interface Sharing {
  readonly memory?: WasmMemory;
}

/** What a machine has to know of states. */
interface Shape extends Pick<Layout, 'words' | 'bytes' | 'nodes'> {
  /** How many more bytes of a stored state name its sleep set. */
  readonly setBytes: number;
}

/** The memory of a loop, and the loop itself, for states of one layout. */
export class WasmInstance {
  /** How many pages a memory may have: as many as 32-bit addresses reach. Tests set fewer. */
  static mostPages: number = ALL_PAGES;
  readonly loop: Functions;
  /** How many bytes a state has where the loop works with it; how many of them are stored; and what a stored state takes in all. */
  readonly size: number;
  private readonly bytes: number;
  readonly stored: number;
  readonly memory: WasmMemory;
  private readonly globals: { readonly [name: string]: Global };
  private end = 0;
  private octets = new Uint8Array();
  private words32 = new Int32Array();
  private words64 = new BigInt64Array();

  constructor({ words, bytes, setBytes, nodes }: Shape, calls: HostCalls, sharing?: Sharing) {
    this.size = 4 * words;
    this.bytes = bytes;
    this.stored = bytes + setBytes;
    this.memory =
      sharing?.memory ??
      (sharing === undefined && WasmInstance.mostPages === ALL_PAGES ? spare.pop() : undefined) ??
      new Memory({ initial: 6, maximum: WasmInstance.mostPages, shared: sharing !== undefined });
    const module = loadModule(this.size, sharing !== undefined);
    const { exports } = new Instance(module, { js: calls, env: { memory: this.memory } });
    this.loop = exports as Functions;
    this.globals = exports as { readonly [name: string]: Global };
    this.loop.setSize?.(this.size);
    this.set('stored', this.stored);
    this.set('setBytes', setBytes);
    if (!sharing?.memory) this.region(this.loop.rowOf() + 4 * nodes.length);
  }

  /** The memory as 32-bit words. It has to be asked for anew where the memory may have grown. */
  get words(): Int32Array {
    if (this.words32.buffer !== this.memory.buffer) this.words32 = new Int32Array(this.memory.buffer);
    return this.words32;
  }

  /** The same as 64-bit words. */
  get longs(): BigInt64Array {
    if (this.words64.buffer !== this.memory.buffer) this.words64 = new BigInt64Array(this.memory.buffer);
    return this.words64;
  }

  get(name: string): number {
    return (this.globals[name] as Global).value >>> 0;
  }

  /** How many bytes the index of the states has: eight entries of 4 bytes in each bucket. */
  get indexBytes(): number {
    return 32 * this.get('buckets');
  }

  /** The address of the stored state with a number. */
  addressOf(number: number): number {
    return this.get('states') + this.stored * number;
  }

  /** The words of a stored state. */
  stateAt(number: number): Int32Array {
    const at = this.addressOf(number);
    if (this.octets.length < at + this.bytes) this.octets = new Uint8Array(this.memory.buffer);
    const { octets } = this;
    // Byte by byte: to ask a small array for its buffer takes longer.
    const state = new Int32Array(this.size / 4);
    for (let i = 0; i < this.bytes; i++)
      state[i >> 2] = (state[i >> 2] as number) | ((octets[at + i] as number) << (8 * (i & 3)));
    return state;
  }

  /** The words of so many noted states, one behind the other. They are no copy. */
  noted(count: number): Int32Array {
    const at = this.loop.noted() / 4;
    return this.words.subarray(at, at + (count * this.size) / 4);
  }

  /** The same for all stored states, some at a time. They take the place of what was noted. */
  *portions(): Generator<Int32Array> {
    const end = this.get('used');
    for (let done = 0; done < end; done += PORTION) {
      const count = Math.min(PORTION, end - done);
      this.loop.read(this.addressOf(done), count);
      yield this.noted(count);
    }
  }

  /** Puts such words among the states found; false where there is no room. */
  insert(states: Int32Array, hasQuestions: boolean): boolean {
    this.words.set(states, this.loop.noted() / 4);
    return this.loop.insert(states.byteLength / this.size, hasQuestions) !== 0;
  }

  /** How many transitions the loop has counted. */
  get transitions(): number {
    return (this.globals.transitions as Global).value;
  }

  set(name: string, value: number): void {
    (this.globals[name] as Global).value = value;
  }

  /** All that is set, by name: for another thread. */
  get settings(): { readonly [name: string]: number } {
    const all = Object.entries(this.globals).filter(([, { value }]) => typeof value === 'number');
    return Object.fromEntries(all.map(([name, { value }]) => [name, value]));
  }

  /** Leaves the memory to the next machine. This one cannot be used afterwards. */
  leave(): void {
    if (spare.length > 0 || WasmInstance.mostPages !== ALL_PAGES) return;
    if (this.memory.buffer.byteLength > LARGEST_SPARE) return;
    this.words.fill(0);
    spare.push(this.memory);
  }

  /** Sets aside so many bytes, all 0, and returns their address. */
  region(bytes: number): number {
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
      throw new RangeError('What the nodes do takes more memory than there is.', { cause: error });
    }
  }
}
