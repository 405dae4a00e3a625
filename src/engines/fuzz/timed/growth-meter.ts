/*
 * Measures how much single steps add to a run after a traitor has sent a large number. This reveals a handler that
 * stores or sends something for every number up to that one.
 *
 * `TimedRunner.climb` repeats such a run with ever larger numbers, the *rungs* (`RUNGS` in `malformations.ts`), and
 * compares the meters. If a handler fills a log up to the slot in a message, it adds about 100 entries on the first
 * rung and about 2,000 on the second. The search then warns, and sends no larger number.
 */

import type { Value } from '../../../model/values/value.js';
import type { AddressedEvent, CachedLocal } from '../../state-space/transition-cache.js';
import { isLeaf } from './message-parts.js';
import { getMessage, type TimedRun } from './timed-run.js';

/** About a quarter of the step to the second rung, and far more than a step of a loyal node usually adds. */
const SUSPICIOUS_GROWTH = 500;

export class GrowthMeter {
  /** The most messages and timers that one step has created, or the most items that it has added to a list or record. */
  private largest = 0;
  private readonly run: TimedRun;
  private readonly lie: AddressedEvent;
  private readonly locals: CachedLocal[];
  private events: number;
  private sent: number;

  constructor(run: TimedRun, lie: AddressedEvent) {
    this.run = run;
    this.lie = lie;
    this.locals = [...run.execution.locals];
    this.events = run.eventCount;
    this.sent = run.sent.length;
  }

  /** Measures what has happened since the last call. */
  update(): void {
    const { execution, eventCount, sent } = this.run;
    for (let node = 0; node < this.locals.length; node++) {
      const before = this.locals[node] as CachedLocal;
      const after = execution.locals[node] as CachedLocal;
      if (after !== before) this.record(findLongest(after.state) - findLongest(before.state));
      this.locals[node] = after;
    }
    for (; this.sent < sent.length; this.sent++)
      this.record(findLongest(getMessage(sent[this.sent] as AddressedEvent)));
    this.record(eventCount - this.events);
    this.events = eventCount;
  }

  private record(gain: number): void {
    this.largest = Math.max(this.largest, gain);
  }

  /** @param smaller the meter of the same run with a smaller number */
  hasOutgrown(smaller: GrowthMeter): boolean {
    return this.largest >= smaller.largest + SUSPICIOUS_GROWTH;
  }

  describe(): string {
    const message = getMessage(this.lie);
    return `After a traitor's message ${JSON.stringify(message)}, a loyal node stores or sends ${this.largest.toLocaleString('en')} items in one step. With a larger number, a real node would run out of memory, so limit the number in the handler 'on ${message.type}'. Larger numbers were not sent.`;
  }
}

/** Returns the length of the longest list or record in a value. */
function findLongest(value: Value): number {
  if (isLeaf(value)) return 0;
  const parts: Value[] = Object.values(value);
  return parts.reduce((longest: number, part) => Math.max(longest, findLongest(part)), parts.length);
}
