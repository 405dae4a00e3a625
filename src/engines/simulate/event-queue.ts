/** An insertion that moves more entries than this turns the sorted array into a heap, until the next `clear`. */
const MAX_SHIFT = 48;

/**
 * A priority queue of events by time. Events with equal times leave in insertion order.
 *
 * It starts as a sorted array filled from the end, where an insertion moves no entries with constant delays and few
 * with random ones. If an insertion moves many, the array is treated as a binary heap, which a sorted array already is.
 *
 * `time`, `item` and `ticket` hold the entries from `head` to `end`. To avoid allocation, the simulation reads the
 * entry at `head` directly and then calls `removeFirst`.
 */
export class EventQueue {
  time: Float64Array = new Float64Array(256);
  item: Int32Array = new Int32Array(256);
  /**
   * The sequence number of each insertion. It breaks ties, and distinguishes a restarted timer from its stale entry.
   */
  ticket: Int32Array = new Int32Array(256);
  head = 0;
  end = 0;
  private tickets = 0;
  private heap = false;

  get size(): number {
    return this.end - this.head;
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

  /** Removes the entry at `head`. */
  removeFirst(): void {
    if (this.heap) this.siftDown();
    else this.head++;
  }

  private ensureCapacity(): void {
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
