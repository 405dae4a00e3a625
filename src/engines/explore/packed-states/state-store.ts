import type { PackedCanonicaliser } from '../symmetry/packed-canonical-form.js';
import { createRepacker, type Layout } from './bit-layout.js';
import type { Overflow } from './field-widths.js';
import { type SearchProblem, TransitionTables } from './transition-tables.js';
import { PORTION, type WasmInstance } from './wasm-instance.js';

/** How many buckets the index begins with. */
const BUCKETS = 1024;

/** A memory with states, and the number of its first one. */
interface Part {
  readonly first: number;
  readonly machine: WasmInstance;
}

/**
 * The states that a search has found, exactly and in the order in which they were found, and the loop that finds more. A memory
 * has 4 GiB; when it is full, another is begun. The loop works in the last one, and then asks the others whether they have a
 * state.
 */
export class StateStore {
  private readonly subject: SearchProblem;
  private readonly layout: Layout;
  private readonly representing: PackedCanonicaliser | undefined;
  private readonly room: number;
  /** The new states about which there are questions. */
  readonly toAsk: number[] = [];
  private readonly full: Part[] = [];
  private tables: TransitionTables;
  /** The number of the first state in the last memory, and the transitions that were counted before. */
  private first = 0;
  private counted = 0;
  /** Where states of other memories are copied to, to be expanded. */
  private guests = 0;

  /** @param room how many bytes there are for steps */
  constructor(
    subject: SearchProblem,
    layout: Layout,
    representing: PackedCanonicaliser | undefined,
    room: number,
  ) {
    this.subject = subject;
    this.layout = layout;
    this.representing = representing;
    this.room = room;
    this.tables = this.newTables();
  }

  get states(): number {
    return this.first + this.machine.get('used');
  }

  get transitions(): number {
    return this.counted + this.machine.transitions;
  }

  /** The memory that the states and their index take, in bytes. */
  get bytes(): number {
    return this.parts.reduce(
      (sum, { machine }) => sum + machine.stored * machine.get('used') + machine.indexBytes,
      0,
    );
  }

  /** How many bytes the steps take. */
  get steps(): number {
    return this.tables.taken;
  }

  /** Why the loop had to stop. */
  get outgrown(): Overflow | undefined {
    return this.tables.outgrown;
  }

  get failed(): TransitionTables['failed'] {
    return this.tables.failed;
  }

  private get machine(): WasmInstance {
    return this.tables.machine;
  }

  /** The memories, each with the number of its first state. */
  get parts(): readonly Part[] {
    return [...this.full, this.here];
  }

  private get here(): Part {
    return { first: this.first, machine: this.machine };
  }

  /** The words of the states that are found, and not yet looked up. */
  private get noted(): Int32Array {
    return this.machine.noted(this.machine.get('pending')).slice();
  }

  /** The words of a state. */
  stateAt(number: number): Int32Array {
    const { machine, first } = this.partOf(number);
    return machine.stateAt(number - first);
  }

  /** Gives the memory back. The store cannot be used afterwards. */
  leave(): void {
    this.machine.leave();
  }

  /** Adds states, unless they are known: their words, one state behind the other. */
  add(states: Int32Array): void {
    while (!this.machine.insert(states, true)) this.open();
  }

  /** Expands the states from one number to before another, and returns the number of the first that it could not expand. */
  expand(from: number, until: number): number {
    const { address, count } = this.inReach(from, until);
    return from + this.machine.loop.expand(address, count);
  }

  /** Looks up all that was found: the loop does so for many states at a time. */
  settle(): void {
    // No new memory can be laid out where the layout is outgrown: the store that takes over adds what is noted.
    if (this.machine.loop.finish() || this.outgrown) return;
    const { noted } = this;
    this.open();
    this.add(noted);
  }

  /**
   * The number of the first of some states that leads to a wanted one; `until` where none does, and null where the loop had to
   * stop.
   */
  seek(from: number, until: number, wanted: number): number | null {
    const { machine } = this;
    const goal = machine.loop.goal();
    machine.words.set(this.stateAt(wanted), goal / 4);
    for (let at = from; at < until; ) {
      const { address, count } = this.inReach(at, until);
      const passed = machine.loop.seek(address, count);
      if (passed < 0) return null;
      at += passed;
      if (passed < count) return at;
    }
    return until;
  }

  /** Takes over all states of another store, in this one's layout. */
  takeOver(from: StateStore): void {
    this.counted = from.transitions;
    const repack = createRepacker(from.layout, this.layout);
    const { states, noted } = from;
    for (const { machine } of from.parts) {
      for (const portion of machine.portions()) {
        while (!this.machine.insert(repack(portion), false)) {
          this.open();
          // They all differ, so no other memory is asked.
          this.machine.set('older', 0);
        }
      }
    }
    if (this.states !== states) throw new Error('States were lost, or became alike, in a wider layout.');
    this.machine.set('older', Number(this.full.length > 0));
    for (const number of from.toAsk) this.toAsk.push(number);
    this.add(repack(noted));
  }

  private partOf(number: number): Part {
    return number >= this.first ? this.here : (this.full.findLast(({ first }) => first <= number) as Part);
  }

  /** An address at which the loop finds the states from a number on, and how many of them. */
  private inReach(from: number, until: number): { readonly address: number; readonly count: number } {
    const { machine, first } = this.partOf(from);
    const address = machine.addressOf(from - first);
    if (machine === this.machine) return { address, count: until - from };
    const count = Math.min(PORTION, until - from, first + machine.get('used') - from);
    const { stored } = machine;
    const guests = new Uint8Array(this.machine.memory.buffer, this.guests, count * stored);
    guests.set(new Uint8Array(machine.memory.buffer, address, guests.length));
    // The sleep sets that they name are those of the other memory.
    for (let byte = this.layout.bytes; byte < stored; byte++)
      for (let at = byte; at < guests.length; at += stored) guests[at] = 0;
    return { address: this.guests, count };
  }

  /** Begins another memory. */
  private open(): void {
    const { states, transitions } = this;
    this.full.push(this.here);
    this.first = states;
    this.counted = transitions;
    this.tables = this.newTables();
  }

  private newTables(): TransitionTables {
    const tables = new TransitionTables(this.subject, this.layout, this.room, {
      represent: (count) => this.representAll(count),
      choose: (state, swaps) => this.choose(state >>> 0, swaps),
      look: (number) => this.toAsk.push(this.first + number),
      leaveOut: (count) => this.leaveOut(count),
    });
    const { machine } = tables;
    const isLater = this.full.length > 0;
    machine.set('older', Number(isLater));
    this.guests = isLater ? machine.region(PORTION * machine.stored) : 0;
    machine.set('states', machine.region(0));
    if (!machine.loop.begin(BUCKETS)) throw new RangeError('There is no memory for the states of a search.');
    return tables;
  }

  private representAll(count: number): void {
    const { machine, representing } = this;
    const { words } = machine;
    const noted = machine.loop.noted() / 4;
    const size = machine.size / 4;
    for (let i = 0; i < count; i++) representing?.represent(words, noted + i * size);
  }

  private choose(state: number, swaps: number): void {
    const chosen = Array.from({ length: 32 }, (_, s) => s).filter((s) => (swaps >>> s) & 1);
    this.representing?.choose(this.machine.words, state / 4, chosen);
  }

  private leaveOut(count: number): number {
    let left = count;
    for (const { machine } of this.full) {
      this.carry(this.machine, machine, left);
      left = machine.loop.unknown(left);
      this.carry(machine, this.machine, left);
    }
    return left;
  }

  /** Copies what one machine has noted to another, with the hashes. */
  private carry(from: WasmInstance, to: WasmInstance, count: number): void {
    to.noted(count).set(from.noted(count));
    const at = from.loop.hashes() / 4;
    to.words.set(from.words.subarray(at, at + 2 * count), to.loop.hashes() / 4);
  }
}
