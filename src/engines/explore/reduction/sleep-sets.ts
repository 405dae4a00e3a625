/*
 * Sleep sets: the pending events that a state can skip, because their successors are found another way. They save only
 * time, and have no option. `../packed-states/transition-tables.ts` has them written as bit masks for the WebAssembly
 * loop, unless the search has a reduction, a constraint or FIFO channels.
 *
 * Let event e reach state s for the first time, and let f be pending before and after e and be tried before e. If e and
 * f commute, s can skip f, since f followed by e gives the same state. That path may be skipped in turn, but only in
 * favour of an event tried after e, so one path always remains. Events of different nodes commute unless e sends f,
 * events of one node are checked with its handlers, and losses commute with everything.
 *
 * All states are still found, at the same depth. Only events with a one-bit field and one outcome sleep, so their
 * transitions can be counted by counting bits.
 *
 * Source: P. Godefroid, "Partial-order methods for the verification of concurrent systems", LNCS 1032 (1996), chapter
 * 5.
 */
import { ArgumentError, ProtocolError } from '../../../util/arguments/errors.js';
import type { Behaviour, LocalTransition, PendingEvent } from '../../state-space/local-transitions.js';
import type { Field, Layout } from '../packed-states/bit-layout.js';
import type { WasmInstance } from '../packed-states/wasm-instance.js';

/** The transition that led to a state. */
export interface Step {
  readonly node: number;
  readonly local: number;
  readonly event: number;
  readonly change: LocalTransition;
}

export class SleepSets {
  private readonly behaviour: Behaviour;
  private readonly layout: Layout;
  private readonly wasm: WasmInstance;
  /** By the address of the step's sleep set. */
  private readonly steps = new Map<number, Step>();
  /** For each node, a mask of its pending events. */
  private readonly own: readonly Int32Array[];
  /** The address of the mask of events that may sleep. */
  private readonly simpleMask: number;
  /** The pending event that each bit of a state belongs to. */
  private readonly eventAt: number[] = [];

  constructor(behaviour: Behaviour, layout: Layout, wasm: WasmInstance) {
    this.behaviour = behaviour;
    this.layout = layout;
    this.wasm = wasm;
    this.own = behaviour.locals.map(() => new Int32Array(wasm.size / 4));
    const bits = 8 * wasm.size;
    const losses = wasm.allocate(bits * 2 * wasm.size);
    wasm.set('sleepSets', losses);
    this.simpleMask = wasm.allocate(wasm.size);
    wasm.set('simpleMask', this.simpleMask);
    const { words, size } = wasm;
    for (let bit = 1; bit < bits; bit++) setBefore(words, (losses + bit * 2 * size) / 4, bit);
  }

  register(pending: number): void {
    const field = this.fieldOf(pending);
    const { word, shift, bits } = field;
    const { node } = this.behaviour.pendingEvents[pending] as PendingEvent;
    include(this.own[node] as Int32Array, 0, field);
    for (let bit = shift; bit < shift + bits; bit++) this.eventAt[32 * word + bit] = pending;
    if (bits === 1) include(this.wasm.words, this.simpleMask / 4, field);
  }

  /** Excludes an event that turns out to have no outcome, or several. */
  markIrregular(pending: number): void {
    exclude(this.wasm.words, this.simpleMask / 4, this.fieldOf(pending));
  }

  /** Writes the sleep set of a step's successors. Events registered later have higher bits, so they are not in it. */
  add(set: number, step: Step): void {
    if (step.event < 0) return;
    const { words } = this.wasm;
    const { word, shift } = this.fieldOf(step.event);
    const at = set / 4;
    setBefore(words, at, 32 * word + shift);
    // They may not have been pending before.
    for (const pending of step.change.sends) exclude(words, at, this.fieldOf(pending));
    const own = this.own[step.node] as Int32Array;
    for (let k = 0; k <= word; k++) {
      const unchecked = (words[at + k] as number) & (own[k] as number);
      words[at + k] = (words[at + k] as number) ^ unchecked;
      if (keepsTimers(step.change)) words[at + own.length + k] = unchecked;
    }
    this.steps.set(set, step);
  }

  /** Determines whether a bit's event sleeps after a step of the same node. */
  resolve(set: number, bit: number): void {
    const { words, size } = this.wasm;
    const pending = this.eventAt[bit] as number;
    const field = this.fieldOf(pending);
    exclude(words, (set + size) / 4, field);
    if (this.commutes(this.steps.get(set) as Step, pending)) include(words, set / 4, field);
  }

  private commutes({ node, local, event, change }: Step, other: number): boolean {
    try {
      const after = this.getSimple(node, local, event) && this.getSimple(node, change.next, other);
      const first = after && this.getSimple(node, local, other);
      const second = first && this.getSimple(node, first.next, event);
      if (!after || !first || !second) return false;
      // The transition is counted even if it sleeps.
      this.behaviour.record(node, after);
      return second.next === after.next && serializeSends(first, second) === serializeSends(change, after);
    } catch (error) {
      // The loop reaches the same error, and reports it then.
      if (error instanceof ProtocolError || error instanceof ArgumentError) return false;
      throw error;
    }
  }

  /** Returns an event's transition if it has exactly one and changes no timer. */
  private getSimple(node: number, local: number, event: number): LocalTransition | undefined {
    const changes = this.behaviour.changes(node, local, event);
    return changes?.length === 1 && keepsTimers(changes[0] as LocalTransition) ? changes[0] : undefined;
  }

  private fieldOf(pending: number): Field {
    return this.layout.pendingEvents[pending] as Field;
  }
}

/** Sets all bits below `bit` in the mask that begins at word `at`. */
function setBefore(words: Int32Array, at: number, bit: number): void {
  const last = at + (bit >>> 5);
  words.fill(-1, at, last);
  words[last] = ~(-1 << (bit & 31));
}

function include(words: Int32Array, at: number, { word, mask }: Field): void {
  words[at + word] = (words[at + word] as number) | mask;
}

function exclude(words: Int32Array, at: number, { word, mask }: Field): void {
  words[at + word] = (words[at + word] as number) & ~mask;
}

const serializeSends = (one: LocalTransition, other: LocalTransition): string =>
  one.sends.concat(other.sends).sort().join();

const keepsTimers = ({ runs, stops }: LocalTransition): boolean => runs.length + stops.length === 0;
