/*
 * The pending messages and timers of a trial in `simulation.ts`. An event is only an integer here, its number in the
 * step cache. Each entry of the queue also gets a *ticket*, which counts the insertions.
 *
 * Nothing is ever removed from the middle of the queue. If a timer is set with ticket 4 and set again with ticket 9,
 * both entries stay, but `Timers` remembers only 9. So the entry with ticket 4 does nothing when its time comes.
 */

import { MemoryError } from '../../util/resources/heap.js';

/** Stands for an event that is not in the queue. Tickets begin at 1. */
export const NO_TICKET = 0;

/** An insertion that moves more entries than this turns the sorted array into a heap, until the next `clear`. */
const MAX_SHIFT = 48;

/** The most pending events. They take 512 MB outside the heap, and suffice for 5,000 nodes that all broadcast at once. */
const MAX_PENDING = 2 ** 25;

/**
 * A priority queue of events by time. Events with equal times leave in insertion order.
 *
 * It starts as a sorted array filled from the end, where an insertion moves no entries with constant delays and few
 * with random ones. If an insertion moves many, the array is treated as a binary heap, which a sorted array already is.
 *
 * To avoid allocation, a caller reads the first entry field by field, and then calls `removeFirst`.
 */
export class EventQueue {
  /** The three arrays hold the entries from `head` to `end`. */
  private time: Float64Array = new Float64Array(256);
  private item: Int32Array = new Int32Array(256);
  /**
   * The sequence number of each insertion. It breaks ties, and distinguishes a restarted timer from its stale entry.
   */
  private ticket: Int32Array = new Int32Array(256);
  private head = 0;
  private end = 0;
  private tickets = 0;
  private heap = false;

  get size(): number {
    return this.end - this.head;
  }

  get firstTime(): number {
    return this.time[this.head] as number;
  }

  get firstItem(): number {
    return this.item[this.head] as number;
  }

  get firstTicket(): number {
    return this.ticket[this.head] as number;
  }

  clear(): void {
    this.head = 0;
    this.end = 0;
    this.tickets = 0;
    this.heap = false;
  }

  /** Adds `item`, due at `time`; returns its ticket. */
  add(time: number, item: number): number {
    if (this.end === this.time.length) this.ensureCapacity();
    const ticket = ++this.tickets;
    if (this.heap) {
      this.siftUp(time, item, ticket);
      return ticket;
    }
    const times = this.time;
    const items = this.item;
    const numbers = this.ticket;
    const head = this.head;
    let i = this.end++;
    while (i > head && (times[i - 1] as number) > time) {
      times[i] = times[i - 1] as number;
      items[i] = items[i - 1] as number;
      numbers[i] = numbers[i - 1] as number;
      i--;
    }
    times[i] = time;
    items[i] = item;
    numbers[i] = ticket;
    if (this.end - i > MAX_SHIFT) {
      this.moveToFront();
      this.heap = true;
    }
    return ticket;
  }

  removeFirst(): void {
    if (this.heap) this.siftDown();
    else this.head++;
  }

  /** Replaces each item, and keeps its time and ticket. */
  renumber(renumbered: (item: number) => number): void {
    for (let i = this.head; i < this.end; i++) this.item[i] = renumbered(this.item[i] as number);
  }

  private ensureCapacity(): void {
    if (this.size >= MAX_PENDING) {
      throw new MemoryError(
        `More than ${MAX_PENDING.toLocaleString('en-US')} messages and timers are pending at once. Look for a handler that answers ` +
          'every message with several others, or use a smaller system.',
      );
    }
    // Where half of the entries have left, no larger array is needed.
    if (this.head <= this.time.length / 2) {
      const grown = <Numbers extends Float64Array | Int32Array>(from: Numbers, to: Numbers): Numbers => {
        to.set(from);
        return to;
      };
      const capacity = this.time.length * 2;
      this.time = grown(this.time, new Float64Array(capacity));
      this.item = grown(this.item, new Int32Array(capacity));
      this.ticket = grown(this.ticket, new Int32Array(capacity));
    }
    this.moveToFront();
  }

  private moveToFront(): void {
    this.time.copyWithin(0, this.head, this.end);
    this.item.copyWithin(0, this.head, this.end);
    this.ticket.copyWithin(0, this.head, this.end);
    this.end -= this.head;
    this.head = 0;
  }

  private siftUp(time: number, item: number, ticket: number): void {
    let i = this.end++;
    while (i > 0) {
      const parent = (i - 1) >> 1;
      // A new ticket is the highest, so among equal times the new entry comes last.
      if ((this.time[parent] as number) <= time) break;
      this.move(parent, i);
      i = parent;
    }
    this.time[i] = time;
    this.item[i] = item;
    this.ticket[i] = ticket;
  }

  private siftDown(): void {
    const last = --this.end;
    const time = this.time[last] as number;
    const ticket = this.ticket[last] as number;
    const item = this.item[last] as number;
    let i = 0;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= last) break;
      if (
        child + 1 < last &&
        this.before(child + 1, this.time[child] as number, this.ticket[child] as number)
      )
        child++;
      if (!this.before(child, time, ticket)) break;
      this.move(child, i);
      i = child;
    }
    this.time[i] = time;
    this.item[i] = item;
    this.ticket[i] = ticket;
  }

  private before(i: number, time: number, ticket: number): boolean {
    const other = this.time[i] as number;
    return other < time || (other === time && (this.ticket[i] as number) < ticket);
  }

  private move(from: number, to: number): void {
    this.time[to] = this.time[from] as number;
    this.item[to] = this.item[from] as number;
    this.ticket[to] = this.ticket[from] as number;
  }
}

/**
 * Maps each timer event to the ticket of its queue entry, or to `NO_TICKET` if the timer is not running. A restarted
 * or cancelled timer leaves a stale entry in the queue, which its ticket identifies.
 */
export class Timers {
  private tickets = new Int32Array(64);
  private hasBeenSet = false;

  /** Cancels all timers. */
  clear(): void {
    if (this.hasBeenSet) this.tickets.fill(NO_TICKET);
    this.hasBeenSet = false;
  }

  /** Sets a timer, which makes its earlier entry stale. */
  set(timer: number, ticket: number): void {
    if (timer >= this.tickets.length) {
      const larger = new Int32Array(timer * 2);
      larger.set(this.tickets);
      this.tickets = larger;
    }
    this.tickets[timer] = ticket;
    this.hasBeenSet = true;
  }

  /** Fires the timer and returns true, unless the ticket is stale. */
  fire(timer: number, ticket: number): boolean {
    if (this.tickets[timer] !== ticket) return false;
    this.cancel(timer);
    return true;
  }

  cancel(timer: number): void {
    if (timer < this.tickets.length) this.tickets[timer] = NO_TICKET;
  }

  cancelWhere(matches: (timer: number) => boolean): void {
    for (let timer = 0; timer < this.tickets.length; timer++) if (matches(timer)) this.cancel(timer);
  }

  /** Renumbers the timer events after the step cache was replaced. */
  renumber(renumbered: (timer: number) => number): void {
    const running = [...this.tickets.entries()].filter(([, ticket]) => ticket !== NO_TICKET);
    this.tickets.fill(NO_TICKET);
    for (const [timer, ticket] of running) this.set(renumbered(timer), ticket);
  }
}
