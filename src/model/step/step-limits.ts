/* Stops a handler that acts in an endless loop, or whose data keeps growing, before it exhausts the heap. */

import { isHeapNearlyFull, MemoryError, measureHeap } from '../../util/resources/heap.js';
import { getEngineCall } from '../../util/side-effects/mute-console.js';
import { formatCount } from '../../util/text/format-text.js';
import { HandlerMistake } from './handler-mistakes.js';

/** The most actions of one handler call. In oral messages with 13 generals and depth 4, a node takes at most 7,920. */
const MAX_ACTIONS = 500_000;

/** The most values in the messages of one handler call: enough for a vector of 5,000 entries to each of 5,000 nodes. */
const MAX_SENT_VALUES = 30_000_000;

const ADVICE =
  'No message can arrive and no timer can fire while a handler runs, so a loop cannot wait for a reply. ' +
  "To resend, send once, set a timer with setTimer('resend', 10), and send again in the timer's handler.";

/** A call with fewer actions is not what fills the heap. */
const FEW_ACTIONS = 16;

/** What an action is assumed to allocate, in values, since the handler's own allocations are not counted. */
const ASSUMED_SIZE = 4096;

/**
 * By engine call, the problem of each handler that has gone over a limit. An engine may repeat such a step thousands of times, as
 * when it shrinks the run, so the repeats are stopped at a fraction of the limits.
 */
const knownLoops = new WeakMap<object, Map<string, string>>();
const REPEAT_FRACTION = 1 / 500;

/** Counts the actions of one handler call. */
export class ActionCounter {
  private actions = 0;
  private values = 0;
  /** How full the heap was at its first check during the call. */
  private heapAtFirst: number | null = null;
  private readonly node: number;
  private readonly handler: string;

  constructor(node: number, handler: string) {
    this.node = node;
    this.handler = handler;
  }

  /**
   * @param size the number of values in the action's message, if it is known
   * @throws HandlerMistake if the call is over a limit
   */
  add(name: string, size: number): void {
    this.values += size;
    if (++this.actions <= FEW_ACTIONS) return;
    if (this.actions > MAX_ACTIONS)
      this.stop(`took more than ${formatCount(MAX_ACTIONS)} actions, such as ${name}(…),`);
    if (this.values > MAX_SENT_VALUES) this.stop(`sent more than ${formatCount(MAX_SENT_VALUES)} values`);
    chargeHeap(ASSUMED_SIZE);
    if (this.actions < REPEAT_FRACTION * MAX_ACTIONS && this.values < REPEAT_FRACTION * MAX_SENT_VALUES)
      return;
    const known = knownLoops.get(getEngineCall() ?? this)?.get(this.identify());
    if (known !== undefined) this.stop(known);
  }

  /** @throws HandlerMistake if the heap is full because of this call's actions */
  noteHeap(isFull: boolean): void {
    if (this.actions <= FEW_ACTIONS) return;
    this.heapAtFirst ??= measureHeap();
    if (isFull && measureHeap() - this.heapAtFirst > 0.2)
      this.stop('nearly filled the memory with its actions');
  }

  /** Starts again at 0, because a machine may call its handler several times in a step. */
  restart(): this {
    this.actions = 0;
    this.values = 0;
    return this;
  }

  private identify(): string {
    return `${this.node} ${this.handler}`;
  }

  private stop(problem: string): never {
    const call = getEngineCall() ?? this;
    knownLoops.set(call, (knownLoops.get(call) ?? new Map<string, string>()).set(this.identify(), problem));
    throw new HandlerMistake(`${problem} in one step, which looks like an endless loop. ${ADVICE}`);
  }
}

/** The counter of the handler that an engine is calling. Outside handlers, any number of actions may be created. */
export const runningHandler: { counter: ActionCounter | null } = { counter: null };

/** What an object or array takes besides its entries, in values. */
const OBJECT_SIZE = 6;

/** An array that doubles at each step must be stopped early: V8 aborts if one outgrows its own limit, however large the heap is. */
export const MAX_ENTRIES = 1_500_000;

const GROWTH_ADVICE = 'Look for a state or a message that keeps growing, and for messages that multiply.';

let copiedValues = 0;

/** The size of all copies that {@link chargeCopy} has counted, in values. */
export const countCopiedValues = (): number => copiedValues;

/**
 * Counts the copy of an object or array of a state or message. Every engine makes such copies.
 *
 * @throws MemoryError if it is huge, or the heap is nearly full
 */
export function chargeCopy(entries: number): void {
  if (entries > MAX_ENTRIES)
    throw new MemoryError(
      `An array has grown to more than ${formatCount(MAX_ENTRIES)} entries. ${GROWTH_ADVICE}`,
    );
  copiedValues += entries + OBJECT_SIZE;
  chargeHeap(entries + OBJECT_SIZE);
}

/** The number of values that may be allocated between two checks of the heap: a few MB. */
const CHECK_INTERVAL = 1 << 18;

/** Above the level at which `run` stops by itself, with better advice. */
const FULL_HEAP = 1.05;

let uncheckedValues = 0;

/**
 * Counts newly allocated values, and now and then checks the heap.
 *
 * @throws MemoryError if it is nearly full
 */
export function chargeHeap(values: number): void {
  uncheckedValues += values;
  if (uncheckedValues < CHECK_INTERVAL) return;
  uncheckedValues = 0;
  const isFull = isHeapNearlyFull(FULL_HEAP);
  runningHandler.counter?.noteHeap(isFull);
  if (isFull)
    throw new MemoryError(
      `Memory is nearly full. ${GROWTH_ADVICE} Otherwise use a smaller system or lower limits.`,
    );
}

/** Pushes onto a longer array count as actions. */
const LONG_ARRAY = 500_000;

const GUARDED_PUSH: PropertyDescriptor = {
  configurable: true,
  writable: true,
  value(this: unknown[], ...items: unknown[]): number {
    // The items may be large, and are not counted.
    if (this.length > 256) chargeHeap(256);
    if (this.length > LONG_ARRAY) runningHandler.counter?.add('push', items.length);
    return Array.prototype.push.apply(this, items);
  },
};

/** Gives the arrays among the fields of a state a hidden `push` that stops an endless loop. The engines' copies do not keep it. */
export function guardArrays(
  state: { readonly [field: string]: unknown },
  except?: ReadonlySet<object>,
): void {
  for (const field in state) {
    const part = state[field];
    if (Array.isArray(part) && part.push !== GUARDED_PUSH.value && !except?.has(part))
      Object.defineProperty(part, 'push', GUARDED_PUSH);
  }
}
