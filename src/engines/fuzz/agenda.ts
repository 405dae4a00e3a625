/*
 * Orders the pending events of an execution (`state-space/execution.ts`) by the time at which they are due. Both phases
 * of an untimed run of `fuzz` take their next event from here; `runner.ts` describes them. The entry of a cancelled
 * timer is not removed, but skipped when its turn comes.
 */

import { EventQueue } from '../simulate/event-queue.js';
import type { Execution, Pending } from '../state-space/execution.js';

/** A message or a timer, or the id of a node that is due to start. */
export type Entry = Pending | number;

export class Agenda {
  /** The time of the entry that was taken last. */
  now = 0;
  private readonly queue = new EventQueue();
  private entries: Entry[] = [];

  clear(): void {
    this.queue.clear();
    this.entries = [];
    this.now = 0;
  }

  add(delay: number, entry: Entry): void {
    this.addAt(this.now + delay, entry);
  }

  addAt(time: number, entry: Entry): void {
    this.queue.add(time, this.entries.push(entry) - 1);
  }

  /**
   * Removes and returns the next event that can happen, or undefined if there is none. With FIFO channels, an entry for
   * a message stands for the oldest one of its channel.
   */
  take(execution: Execution): Entry | undefined {
    const { queue } = this;
    const { fifo } = execution.cache.system.network;
    while (queue.size > 0) {
      const time = queue.firstTime;
      let entry: Entry | undefined = this.entries[queue.firstItem] as Entry;
      queue.removeFirst();
      if (typeof entry === 'number') entry = execution.mustStart(entry) ? entry : undefined;
      else if (fifo && entry.delay === null) entry = execution.listLink(entry.event)[0];
      else if (!entry.isLive) entry = undefined;
      if (entry === undefined) continue;
      this.now = time;
      return entry;
    }
    return undefined;
  }
}
