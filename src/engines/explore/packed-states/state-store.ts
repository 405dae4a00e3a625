/*
 * The exact set of visited states, in order of discovery, for one layout of their bits. `packed-states.ts` replaces the
 * store whenever it widens a field. The WebAssembly loop (`../wasm/`) collects successors in a buffer and looks them up
 * in batches, so the count of states is final only after `settle`.
 *
 * A WebAssembly memory holds at most 4 GiB, so the store opens another, a *segment*, when one is full. The loop runs in
 * the last segment, and looks up new states in the earlier ones.
 */
import type { PackedCanonicaliser } from '../symmetry/packed-canonical-form.js';
import type { SearchProblem } from '../visited-states.js';
import { createRepacker, type Layout } from './bit-layout.js';
import { TransitionTables } from './transition-tables.js';
import { CHUNK, type WasmInstance } from './wasm-instance.js';

const INITIAL_BUCKETS = 1024;

/** One WebAssembly memory, and the number of its first state. */
interface Segment {
  readonly first: number;
  readonly wasm: WasmInstance;
}

export class StateStore {
  private readonly problem: SearchProblem;
  private readonly layout: Layout;
  private readonly canonicaliser: PackedCanonicaliser | undefined;
  private readonly room: number;
  /** New states on which the properties must be evaluated. */
  readonly toCheck: number[] = [];
  private readonly full: Segment[] = [];
  /** The tables of the last segment. They also record why the loop had to stop. */
  tables: TransitionTables;
  /** The numbers of states and transitions in the full segments. */
  private first = 0;
  private counted = 0;
  /** The address to which states of earlier segments are copied for expansion. */
  private scratch = 0;

  /** @param room the bytes reserved for steps */
  constructor(
    problem: SearchProblem,
    layout: Layout,
    canonicaliser: PackedCanonicaliser | undefined,
    room: number,
  ) {
    this.problem = problem;
    this.layout = layout;
    this.canonicaliser = canonicaliser;
    this.room = room;
    this.tables = this.newTables();
  }

  get states(): number {
    return this.first + this.wasm.get('used');
  }

  get transitions(): number {
    return this.counted + this.wasm.transitions;
  }

  /** The bytes used by the states and their index. */
  get bytes(): number {
    return this.segments.reduce((sum, { wasm }) => sum + wasm.stored * wasm.get('used') + wasm.indexBytes, 0);
  }

  private get wasm(): WasmInstance {
    return this.tables.wasm;
  }

  get segments(): readonly Segment[] {
    return [...this.full, this.current];
  }

  private get current(): Segment {
    return { first: this.first, wasm: this.wasm };
  }

  /** A copy of the buffered successors, which are not looked up yet. */
  private get buffered(): Int32Array {
    return this.wasm.buffered(this.wasm.get('pending')).slice();
  }

  stateAt(number: number): Int32Array {
    const { wasm, first } = this.segmentOf(number);
    return wasm.stateAt(number - first);
  }

  /** Releases the memory. The store cannot be used afterwards. */
  release(): void {
    this.wasm.release();
  }

  /** Adds consecutive packed states, skipping known ones. */
  add(states: Int32Array): void {
    while (!this.wasm.insert(states, true)) this.openSegment();
  }

  /** Expands the states in [from, until), and returns the first one that could not be expanded. */
  expand(from: number, until: number): number {
    const { address, count } = this.locate(from, until);
    return from + this.wasm.loop.expand(address, count);
  }

  /** Looks up and stores the buffered successors. */
  settle(): void {
    // After an overflow no segment can be opened. The replacement store adds the buffered states instead.
    if (this.wasm.loop.finish() || this.tables.overflowed) return;
    const { buffered } = this;
    this.openSegment();
    this.add(buffered);
  }

  /**
   * Returns the first state in [from, until) that leads to `wanted`, `until` if none does, or null if the loop had to
   * stop.
   */
  seek(from: number, until: number, wanted: number): number | null {
    const { wasm } = this;
    const goal = wasm.loop.goal();
    wasm.words.set(this.stateAt(wanted), goal / 4);
    for (let at = from; at < until; ) {
      const { address, count } = this.locate(at, until);
      const passed = wasm.loop.seek(address, count);
      if (passed < 0) return null;
      at += passed;
      if (passed < count) return at;
    }
    return until;
  }

  /** Copies all states of another store into this one's layout. */
  copyFrom(from: StateStore): void {
    this.counted = from.transitions;
    const repack = createRepacker(from.layout, this.layout);
    const { states, buffered } = from;
    for (const { wasm } of from.segments) {
      for (const chunk of wasm.chunks()) {
        while (!this.wasm.insert(repack(chunk), false)) {
          this.openSegment();
          // The states are distinct, so earlier segments need no lookup.
          this.wasm.set('hasOlder', 0);
        }
      }
    }
    if (this.states !== states)
      throw new Error(
        'Internal error in explore: repacking changed the number of states. Please report this bug.',
      );
    this.wasm.set('hasOlder', Number(this.full.length > 0));
    for (const number of from.toCheck) this.toCheck.push(number);
    this.add(repack(buffered));
  }

  private segmentOf(number: number): Segment {
    return number >= this.first
      ? this.current
      : (this.full.findLast(({ first }) => first <= number) as Segment);
  }

  /** Makes states from `from` available to the loop, and returns their address and count. */
  private locate(from: number, until: number): { readonly address: number; readonly count: number } {
    const { wasm, first } = this.segmentOf(from);
    const address = wasm.addressOf(from - first);
    if (wasm === this.wasm) return { address, count: until - from };
    const count = Math.min(CHUNK, until - from, first + wasm.get('used') - from);
    const { stored } = wasm;
    const scratch = new Uint8Array(this.wasm.memory.buffer, this.scratch, count * stored);
    scratch.set(new Uint8Array(wasm.memory.buffer, address, scratch.length));
    // Clear the sleep sets, which refer to the other segment's memory.
    for (let byte = this.layout.bytes; byte < stored; byte++)
      for (let at = byte; at < scratch.length; at += stored) scratch[at] = 0;
    return { address: this.scratch, count };
  }

  /** Opens another segment. */
  private openSegment(): void {
    const { states, transitions } = this;
    this.full.push(this.current);
    this.first = states;
    this.counted = transitions;
    this.tables = this.newTables();
  }

  private newTables(): TransitionTables {
    const tables = new TransitionTables(this.problem, this.layout, this.room, {
      canonicalise: (count) => this.canonicaliseBuffer(count),
      breakTies: (state, swaps) => this.breakTies(state >>> 0, swaps),
      reportState: (number) => this.toCheck.push(this.first + number),
      dropOlder: (count) => this.dropOlder(count),
    });
    const { wasm } = tables;
    const isLater = this.full.length > 0;
    wasm.set('hasOlder', Number(isLater));
    this.scratch = isLater ? wasm.allocate(CHUNK * wasm.stored) : 0;
    wasm.set('states', wasm.allocate(0));
    if (!wasm.loop.begin(INITIAL_BUCKETS))
      throw new RangeError(
        'explore ran out of memory for states. Lower `limits.states`, or enable `reduce`.',
      );
    return tables;
  }

  private canonicaliseBuffer(count: number): void {
    const { wasm, canonicaliser } = this;
    const { words } = wasm;
    const buffered = wasm.loop.buffer() / 4;
    const size = wasm.size / 4;
    for (let i = 0; i < count; i++) canonicaliser?.canonicalise(words, buffered + i * size);
  }

  private breakTies(state: number, swaps: number): void {
    const chosen = Array.from({ length: 32 }, (_, s) => s).filter((s) => (swaps >>> s) & 1);
    this.canonicaliser?.breakTies(this.wasm.words, state / 4, chosen);
  }

  private dropOlder(count: number): number {
    let left = count;
    for (const { wasm } of this.full) {
      this.copyBuffer(this.wasm, wasm, left);
      left = wasm.loop.dropAllKnown(left);
      this.copyBuffer(wasm, this.wasm, left);
    }
    return left;
  }

  /** Copies buffered states and their hashes between instances. */
  private copyBuffer(from: WasmInstance, to: WasmInstance, count: number): void {
    to.buffered(count).set(from.buffered(count));
    const at = from.loop.hashes() / 4;
    to.words.set(from.words.subarray(at, at + 2 * count), to.loop.hashes() / 4);
  }
}
