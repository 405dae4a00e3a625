import { ArgumentError, ProtocolError } from '../../../util/errors.js';
import type { Behaviour, LocalTransition } from '../../state-space/local-transitions.js';
import type { PendingEvent } from '../../state-space/pending-event.js';
import type { Field, Layout } from '../packed-states/bit-layout.js';
import type { WasmInstance } from '../packed-states/wasm-instance.js';

/** What led to a state. */
export interface Step {
  readonly node: number;
  readonly local: number;
  readonly event: number;
  readonly change: LocalTransition;
}

/**
 * Sleep sets: the pending events that need not be tried in a state, since what they lead to has been found.
 *
 * Let event e lead from a state to another one, s, for the first time. Let f be pending in both, and be tried before e. If e and f lead
 * to the same state in either order, then f need not be tried in s: it is reached by f and then e. That may be left out in its turn,
 * but only for an event that is tried after e; and so on, so one of the ways is tried. Events of different nodes
 * have this property, unless e sends f; for two events of one node, its handlers are asked. A loss has it with everything.
 * All states are found, at the same depth. Only events with one bit and one outcome sleep, so their transitions are counted by their bits.
 *
 * Source: P. Godefroid, "Partial-order methods for the verification of concurrent systems", LNCS 1032 (1996), chapter 5.
 */
export class SleepSets {
  private readonly behaviour: Behaviour;
  private readonly layout: Layout;
  private readonly machine: WasmInstance;
  /** By the address of its set. */
  private readonly steps = new Map<number, Step>();
  /** The fields of the pending events of each node, as masks of a state. */
  private readonly own: readonly Int32Array[];
  /** Where the mask of those events stands that are counted by their bits. */
  private readonly single: number;
  /** The pending event that each bit of a state belongs to. */
  private readonly eventAt: number[] = [];

  constructor(behaviour: Behaviour, layout: Layout, machine: WasmInstance) {
    this.behaviour = behaviour;
    this.layout = layout;
    this.machine = machine;
    this.own = behaviour.locals.map(() => new Int32Array(machine.size / 4));
    const bits = 8 * machine.size;
    const losses = machine.region(bits * 2 * machine.size);
    machine.set('sleeping', losses);
    this.single = machine.region(machine.size);
    machine.set('single', this.single);
    const { words, size } = machine;
    for (let bit = 1; bit < bits; bit++) setBefore(words, (losses + bit * 2 * size) / 4, bit);
  }

  /** Takes in a pending event that is new. */
  meet(pending: number): void {
    const field = this.fieldOf(pending);
    const { word, shift, bits } = field;
    const { node } = this.behaviour.pendingEvents[pending] as PendingEvent;
    include(this.own[node] as Int32Array, 0, field);
    for (let bit = shift; bit < shift + bits; bit++) this.eventAt[32 * word + bit] = pending;
    if (bits === 1) include(this.machine.words, this.single / 4, field);
  }

  /** Takes in that a pending event has no outcome, or several. */
  vary(pending: number): void {
    exclude(this.machine.words, this.single / 4, this.fieldOf(pending));
  }

  /** Writes down the set of the states that a step leads to. Events that are met later have higher bits, so they are not in it. */
  add(set: number, step: Step): void {
    if (step.event < 0) return;
    const { words } = this.machine;
    const { word, shift } = this.fieldOf(step.event);
    const at = set / 4;
    setBefore(words, at, 32 * word + shift);
    // They may not have been pending before.
    for (const pending of step.change.sends) exclude(words, at, this.fieldOf(pending));
    const own = this.own[step.node] as Int32Array;
    for (let k = 0; k <= word; k++) {
      const unsure = (words[at + k] as number) & (own[k] as number);
      words[at + k] = (words[at + k] as number) ^ unsure;
      if (isPlain(step.change)) words[at + own.length + k] = unsure;
    }
    this.steps.set(set, step);
  }

  /** Works out whether the event that a bit belongs to sleeps in a set. Both events are of one node. */
  settle(set: number, bit: number): void {
    const { words, size } = this.machine;
    const pending = this.eventAt[bit] as number;
    const field = this.fieldOf(pending);
    exclude(words, (set + size) / 4, field);
    if (this.commutes(this.steps.get(set) as Step, pending)) include(words, set / 4, field);
  }

  /** Whether another event of the node leads to the same in either order. */
  private commutes({ node, local, event, change }: Step, other: number): boolean {
    try {
      const after = this.only(node, local, event) && this.only(node, change.next, other);
      const first = after && this.only(node, local, other);
      const second = first && this.only(node, first.next, event);
      if (!after || !first || !second) return false;
      // The transition is counted even if it sleeps.
      this.behaviour.record(node, after);
      return second.next === after.next && sentBy(first, second) === sentBy(change, after);
    } catch (error) {
      // The loop gets there too, and tells of it then.
      if (error instanceof ProtocolError || error instanceof ArgumentError) return false;
      throw error;
    }
  }

  /** What an event does, if it has one outcome and leaves all timers alone. */
  private only(node: number, local: number, event: number): LocalTransition | undefined {
    const changes = this.behaviour.changes(node, local, event);
    return changes?.length === 1 && isPlain(changes[0] as LocalTransition) ? changes[0] : undefined;
  }

  private fieldOf(pending: number): Field {
    return this.layout.pendingEvents[pending] as Field;
  }
}

/** Sets all bits before one, in the mask that begins at a word. */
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

const sentBy = (one: LocalTransition, other: LocalTransition): string =>
  one.sends.concat(other.sends).sort().join();

/** Whether a step leaves all timers alone. */
const isPlain = ({ runs, stops }: LocalTransition): boolean => runs.length + stops.length === 0;
