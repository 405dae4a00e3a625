/*
 * The two forms of a state in `sparse-states.ts` and `../liveness.ts`: a `SparseState` for computing successors, and
 * the bytes that `StateCodec` makes of it for storage. Local states and pending events (messages in flight and running
 * timers) appear as the numbers that the `Behaviour` has given them.
 *
 * For example, take two nodes in the local states 1 and 3, no budgets of faults, one copy of event 2 and three of event
 * 5. Then `pendingEvents` begins with [2, 5] and `times` with [1, 3], and the bytes are:
 *
 *   1 3            2       4                 11                    3        0 0
 *   local states   count   event 2, as 2·2   event 5, as 2·5 + 1   copies   padding
 */
import type { GlobalState } from '../../state-space/successors.js';
import type { UnpackedState } from '../symmetry/canonical-form.js';
import { resize, type SequenceSet } from './sequence-set.js';

/** Changes to the pending events, sorted by queue, as triples: a queue, an event, and copies to add, SET or CANCEL. */
export type Edits = readonly number[];
/** The edits of a timer, which is pending at most once. */
export const SET = -1;
export const CANCEL = -2;

/**
 * A mutable global state that lists only the events that are pending, each with its number of copies.
 *
 * The list is sorted by queue. The messages of a FIFO channel share a queue and keep their order; any other event is a
 * queue by itself. Adjacent entries differ, so equal states have equal lists.
 */
export class SparseState implements UnpackedState {
  readonly locals: Int32Array;
  /** The remaining losses, duplications, crashes and recoveries; empty if there are no limited faults. */
  readonly budgets: Int32Array;
  pendingEvents = new Int32Array(16);
  times = new Int32Array(16);
  count = 0;
  /** The queue of each event, by number. */
  private readonly queues: readonly number[];

  constructor(nodes: number, budgets: number, queues: readonly number[]) {
    this.locals = new Int32Array(nodes);
    this.budgets = new Int32Array(budgets);
    this.queues = queues;
  }

  /**
   * Becomes a copy of another state, with changes to its pending events.
   *
   * @param entry the position of an entry whose number of copies changes by `change`, or -1
   */
  derive(from: SparseState, entry: number, change: number, edits: Edits): void {
    const { pendingEvents: oldEvents, times: oldTimes, count: oldCount } = from;
    this.reserve(oldCount + edits.length);
    const { locals, budgets, pendingEvents, times, queues } = this;
    // Loops are faster than `set` for so few elements.
    for (let node = 0; node < locals.length; node++) locals[node] = from.locals[node] as number;
    for (let kind = 0; kind < budgets.length; kind++) budgets[kind] = from.budgets[kind] as number;
    let count = 0;
    let last = -1;
    // Merge the two sorted lists. In the same queue, edits come last.
    for (let at = 0, next = 0; at < oldCount || next < edits.length; ) {
      let event = at < oldCount ? (oldEvents[at] as number) : -1;
      let copies: number;
      if (next < edits.length && (event < 0 || (edits[next] as number) < (queues[event] as number))) {
        event = edits[next + 1] as number;
        copies = edits[next + 2] as number;
        next += 3;
        if (copies === SET) copies = event === last ? 0 : 1;
        else if (copies === CANCEL) {
          if (event === last) last = --count > 0 ? (pendingEvents[count - 1] as number) : -1;
          continue;
        }
      } else {
        copies = (oldTimes[at] as number) + (at === entry ? change : 0);
        at += 1;
      }
      if (event === last) times[count - 1] = (times[count - 1] as number) + copies;
      else if (copies > 0) {
        pendingEvents[count] = event;
        times[count++] = copies;
        last = event;
      }
    }
    this.count = count;
  }

  reserve(entries: number): void {
    if (entries <= this.times.length) return;
    this.pendingEvents = resize(this.pendingEvents, 2 * entries);
    this.times = resize(this.times, 2 * entries);
  }

  isPending(event: number): boolean {
    const { pendingEvents, count } = this;
    for (let at = 0; at < count; at++) if (pendingEvents[at] === event) return true;
    return false;
  }

  /** Tests whether more than `copies` copies of one message are in flight. */
  exceedsCopies(copies: number): boolean {
    const { pendingEvents, times, count, queues } = this;
    for (let at = 0; at < count; at++) {
      const event = pendingEvents[at] as number;
      let all = 0;
      // In a FIFO channel, other messages may lie between the copies.
      for (let i = at; i < count && queues[pendingEvents[i] as number] === queues[event]; i++)
        if (pendingEvents[i] === event) all += times[i] as number;
      if (all > copies) return true;
    }
    return false;
  }

  /** Restores the order after a renaming. Symmetry excludes FIFO channels, so each event is its own queue. */
  sort(): void {
    const { pendingEvents, times, count } = this;
    for (let from = 1; from < count; from++) {
      const event = pendingEvents[from] as number;
      const copies = times[from] as number;
      let at = from;
      for (; at > 0 && (pendingEvents[at - 1] as number) > event; at--) {
        pendingEvents[at] = pendingEvents[at - 1] as number;
        times[at] = times[at - 1] as number;
      }
      pendingEvents[at] = event;
      times[at] = copies;
    }
  }

  /** Lists the pending events as a {@link GlobalState} does. */
  listPending(): GlobalState['pending'] {
    return Array.from(this.pendingEvents.subarray(0, this.count)).flatMap((event, at) => {
      const copies = this.times[at] as number;
      const isInChannel = this.queues[event] !== event;
      return isInChannel ? Array.from({ length: copies }, () => ({ event, copies: 1 })) : { event, copies };
    });
  }
}

/** The most bytes that a number takes, at 7 bits per byte. */
const MAX_BYTES = 5;

/** Serializes sparse states as variable-length integers (LEB128), padded with zeros to whole words. */
export class StateCodec {
  /** The encoded states. It only grows, so it has room for any state that was encoded before. */
  words = new Int32Array(0);
  private bytes = new Uint8Array(0);
  /** Where `decode` reads a state, and the position of the next byte. */
  private input = new Int32Array(0);
  private inputBytes = new Uint8Array(0);
  private at = 0;

  /** Writes a state to `words` at a position, and returns the position after it. */
  encode(state: SparseState, position = 0): number {
    const { locals, budgets, pendingEvents, times, count } = state;
    this.reserve(4 * position + MAX_BYTES * (locals.length + 6 + 2 * count));
    const { bytes } = this;
    let at = 4 * position;
    for (let node = 0; node < locals.length; node++) at = write(bytes, at, locals[node] as number);
    for (let kind = 0; kind < budgets.length; kind++) at = write(bytes, at, budgets[kind] as number);
    at = write(bytes, at, count);
    for (let i = 0; i < count; i++) {
      // The lowest bit says whether a number of copies follows.
      const entry = (pendingEvents[i] as number) << 1;
      const copies = times[i] as number;
      at = copies === 1 ? write(bytes, at, entry) : write(bytes, write(bytes, at, entry | 1), copies);
    }
    bytes[at] = 0;
    bytes[at + 1] = 0;
    bytes[at + 2] = 0;
    return (at + 3) >> 2;
  }

  /** Reads a state that this codec has encoded from a set. */
  decode(set: SequenceSet, number: number, into: SparseState): void {
    this.decodeLocals(set, number, into.locals);
    for (let kind = 0; kind < into.budgets.length; kind++) into.budgets[kind] = this.read();
    into.count = this.read();
    into.reserve(into.count);
    const { pendingEvents, times, count } = into;
    for (let i = 0; i < count; i++) {
      const entry = this.read();
      pendingEvents[i] = entry >>> 1;
      times[i] = entry & 1 ? this.read() : 1;
    }
  }

  decodeLocals(set: SequenceSet, number: number, locals: Int32Array): void {
    set.read(number, this.input);
    this.at = 0;
    for (let node = 0; node < locals.length; node++) locals[node] = this.read();
  }

  private reserve(bytes: number): void {
    if (bytes <= this.bytes.length) return;
    this.words = resize(this.words, bytes >> 1);
    this.bytes = new Uint8Array(this.words.buffer);
    this.input = new Int32Array(this.words.length);
    this.inputBytes = new Uint8Array(this.input.buffer);
  }

  private read(): number {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.inputBytes[this.at++] as number;
      value |= (byte & 127) << shift;
      if (byte < 128) return value;
    }
  }
}

/** Writes a number at a position, and returns the next position. */
function write(bytes: Uint8Array, position: number, value: number): number {
  let at = position;
  let rest = value;
  for (; rest > 127; rest >>= 7) bytes[at++] = rest | 128;
  bytes[at] = rest;
  return at + 1;
}
