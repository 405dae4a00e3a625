import { DirectStepper, type EffectSink } from '../../model/direct-stepper.js';
import type { NodeEvent } from '../../model/event.js';
import { findKeyOrderHandlers, type Local, localStep } from '../../model/local-step.js';
import type { RandomDelay } from '../../model/network.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/value.js';
import type { LocalEffect, StepCache } from './step-cache.js';

type Toss = Extract<LocalEffect, { readonly action: 'toss' }>;

/**
 * Steps that do not recur, so that it would not pay to remember them: handlers are called each time. The simulation finds the
 * result where it finds a remembered one, in the tables, but only until the next step. A message has a number until it arrives.
 */
export class UncachedSteps implements EffectSink {
  private readonly system: System;
  private readonly tables: StepCache;
  private readonly step: typeof localStep;
  private readonly direct: DirectStepper | null;
  /** For each node, the number of its present state; −1 where it has none yet. */
  private readonly states: Int32Array;
  /** All numbers that messages can have, and those that are free. */
  private readonly places: number[] = [];
  private free: number[] = [];
  /** The step under way: how many effects it has so far, and for each of them a number, as a message and as anything else. */
  private asked = 0;
  private readonly sent: number[] = [];
  private readonly others: number[] = [];
  /** For each node, by name: the events of timers, and the faces of tosses. */
  private readonly timers: readonly Map<string, number>[];
  private readonly faces: readonly Map<string, Toss['faces']>[];

  /** @param step takes a node's step; any other than `localStep` is called for each, as its caller wants to know of it */
  constructor(system: System, tables: StepCache, step: typeof localStep) {
    this.system = system;
    this.tables = tables;
    this.step = step;
    this.direct = step === localStep ? new DirectStepper(system, this) : null;
    this.states = new Int32Array(system.nodes).fill(-1);
    this.timers = system.roles.map(() => new Map());
    this.faces = system.roles.map(() => new Map());
  }

  /** To be called before a trial: no message of the last one is on its way any more. */
  beginTrial(): void {
    this.free = [...this.places];
    this.sent.length = 0;
  }

  /**
   * Lets an event happen to a node, and returns the number of the result.
   *
   * @param keyOrder given if the step is to be spot-checked: collects the handlers that depend on key order
   */
  take(node: number, local: number, event: number, keyOrder: Set<string> | null): number {
    const { tables } = this;
    const before = tables.locals[local] as Local;
    const happened = tables.events[event] as NodeEvent;
    if (tables.isPassing(event)) this.free.push(event);
    this.begin();
    const after =
      this.direct?.take(node, before, happened, keyOrder) ??
      this.takeWithCare(node, before, happened, keyOrder);
    if ((this.states[node] as number) < 0) this.states[node] = tables.newLocal(node, after);
    const number = this.states[node] as number;
    tables.locals[number] = after;
    return tables.closeResult(number);
  }

  private begin(): void {
    this.tables.openResult();
    this.asked = 0;
  }

  private takeWithCare(node: number, before: Local, event: NodeEvent, keyOrder: Set<string> | null): Local {
    this.begin();
    const step = this.step(this.system, node, before, event);
    const { effects, after } = step;
    if (keyOrder !== null) for (const handler of findKeyOrderHandlers(step)) keyOrder.add(handler);
    for (const effect of effects) {
      if (effect.action === 'send') this.send(node, effect.to, effect.message);
      else if (effect.action === 'setTimer') this.setTimer(node, effect.name, effect.delay);
      else if (effect.action === 'cancelTimer') this.cancelTimer(node, effect.name);
      else this.toss(node, effect.name, effect.sides, effect.chance);
    }
    return after;
  }

  /**
   * Puts a copy of a message on its way, unless the network loses it.
   *
   * @param effect the number of the message, if it is one of these
   * @param index which effect of the step it is
   * @returns the number that this copy has until it arrives
   */
  post(effect: number, index: number): number {
    const { tables } = this;
    if (!tables.isPassing(effect)) return effect;
    const place = this.place();
    if (this.sent[index] === effect) {
      this.sent[index] = place;
      return effect;
    }
    // The network has made a second copy.
    tables.to[place] = tables.to[effect] as number;
    tables.events[place] = tables.events[effect] as NodeEvent;
    return place;
  }

  private place(): number {
    const free = this.free.pop();
    if (free !== undefined) return free;
    const place = this.tables.newEvent(0, { event: 'start' });
    this.places.push(place);
    return place;
  }

  send(from: number, to: number, message: Value): void {
    const { tables } = this;
    this.sent[this.asked] ??= this.place();
    const place = this.sent[this.asked++] as number;
    tables.to[place] = to;
    tables.events[place] = { event: 'message', from, message };
    tables.addEffect(place);
  }

  setTimer(node: number, name: string, delay: number | RandomDelay): void {
    const timer = this.timer(node, name);
    this.add(
      typeof delay === 'number'
        ? { action: 'setTimer', timer, delay }
        : { action: 'setRandomTimer', timer, delay },
    );
  }

  cancelTimer(node: number, name: string): void {
    this.add({ action: 'cancelTimer', timer: this.timer(node, name) });
  }

  toss(node: number, name: string, sides: number, chance: number | undefined): void {
    const known = this.faces[node] as Map<string, Toss['faces']>;
    const faces = known.get(name) ?? new Map<number, number>();
    known.set(name, faces);
    this.add({ action: 'toss', node, name, sides, chance, faces });
  }

  private timer(node: number, name: string): number {
    const known = this.timers[node] as Map<string, number>;
    let timer = known.get(name);
    if (timer === undefined) {
      timer = this.tables.event(node, { event: 'timer', name });
      known.set(name, timer);
    }
    return timer;
  }

  private add(special: LocalEffect): void {
    const { specials } = this.tables;
    this.others[this.asked] ??= specials.push(special) - 1;
    const place = this.others[this.asked++] as number;
    specials[place] = special;
    this.tables.addEffect(~place);
  }
}
