import { type Layout, repacker } from './layout.js';
import type { Machine } from './memory.js';
import type { Outgrown } from './outgrown.js';
import type { Representing } from './symmetry/packed.js';
import { type Subject, Tables } from './tables.js';

/** How many states are copied from one memory to another at a time. */
const PORTION = 512;
/** How many buckets the index begins with. */
const BUCKETS = 1024;

/** A memory with states, and the number of its first one. */
interface Part {
  readonly first: number;
  readonly machine: Machine;
}

/**
 * The states that a search has found, exactly and in the order in which they were found, and the loop that finds more. A memory
 * has 4 GiB; when it is full, another is begun. The loop works in the last one, and then asks the others whether they have a
 * state.
 */
export class Store {
  private readonly subject: Subject;
  private readonly layout: Layout;
  private readonly representing: Representing | undefined;
  private readonly room: number;
  /** The new states about which there are questions. */
  readonly toAsk: number[] = [];
  private readonly full: Part[] = [];
  private tables: Tables;
  /** The number of the first state in the last memory, and the transitions that were counted before. */
  private first = 0;
  private counted = 0;
  /** Where states of other memories are copied to, to be expanded. */
  private guests = 0;

  /** @param room how many bytes there are for steps */
  constructor(subject: Subject, layout: Layout, representing: Representing | undefined, room: number) {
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
  get outgrown(): Outgrown | undefined {
    return this.tables.outgrown;
  }

  get failed(): Tables['failed'] {
    return this.tables.failed;
  }

  private get machine(): Machine {
    return this.tables.machine;
  }

  /** The memories, each with the number of its first state. */
  get parts(): readonly Part[] {
    return [...this.full, this.here];
  }

  private get here(): Part {
    return { first: this.first, machine: this.machine };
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

  /** Adds a state that is new. */
  add(state: Int32Array): void {
    this.insert(state);
  }

  /** Expands the states from one number to before another, and returns the number of the first that it could not expand. */
  expand(from: number, until: number): number {
    const { address, count } = this.inReach(from, until);
    return from + this.machine.loop.expand(address, count);
  }

  /** Looks up all that was found: the loop does so for many states at a time. */
  settle(): void {
    while (!this.machine.loop.finish()) this.open();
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
  takeOver(from: Store): void {
    this.counted = from.transitions;
    const repack = repacker(from.layout, this.layout);
    const { states } = from;
    for (const { machine } of from.parts) {
      const end = machine.get('used');
      for (let done = 0; done < end; done += PORTION) {
        const count = Math.min(PORTION, end - done);
        machine.loop.read(machine.addressOf(done), count);
        const at = machine.loop.noted() / 4;
        this.insert(repack(machine.words.subarray(at, at + count * from.layout.words)));
      }
    }
    if (this.states !== states) throw new Error('States were lost, or became alike, in a wider layout.');
  }

  /** Puts states into the index: their words, one state behind the other. */
  private insert(states: Int32Array): void {
    const { machine } = this;
    machine.words.set(states, machine.loop.noted() / 4);
    machine.loop.insert(states.length / this.layout.words);
    this.settle();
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
    const guests = new Uint8Array(machine.memory.buffer, address, count * machine.stored);
    new Uint8Array(this.machine.memory.buffer).set(guests, this.guests);
    return { address: this.guests, count };
  }

  /** Begins another memory, with what was noted last. */
  private open(): void {
    const { machine, first } = this;
    const before = { first, states: this.states };
    this.counted = this.transitions;
    this.full.push({ first: before.first, machine });
    this.first = before.states;
    this.tables = this.newTables();
    const pending = machine.get('pending');
    this.carry(machine, this.machine, pending);
    this.machine.set('pending', pending);
    this.machine.loop.insert(pending);
  }

  private newTables(): Tables {
    const tables = new Tables(this.subject, this.layout, this.room, {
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

  /** Copies what one machine has noted to another. */
  private carry(from: Machine, to: Machine, count: number): void {
    const at = from.loop.noted() / 4;
    to.words.set(from.words.subarray(at, at + (count * from.size) / 4), to.loop.noted() / 4);
  }
}
