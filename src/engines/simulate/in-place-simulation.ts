/*
 * A simulation in which machines run *in place*: a handler changes its node's one state directly, and its effects take
 * place at once. `in-place-runner.ts` runs sampled trials on it. Any error abandons the trial, which
 * `AuditedSimulation` then repeats with all checks. See "Machines in place" in docs/contributing/architecture.md.
 *
 * The base class knows states and events only by their numbers in the step cache, so this uses the cache to number
 * them, but stores no steps. Each node keeps one number for its changing state. A message in flight borrows a *slot*,
 * an event number that is reused after the delivery.
 */

import type { NodeEvent } from '../../model/event.js';
import { isSpotChecked } from '../../model/fast-paths/direct-stepper.js';
import { InPlaceStepper } from '../../model/fast-paths/in-place-stepper.js';
import type { MessageSink } from '../../model/fast-paths/machine-stepper.js';
import type { SystemMachines } from '../../model/fast-paths/plain-machines.js';
import type { RandomDelay } from '../../model/network.js';
import type { Local } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import type { SortingCopier } from '../../model/values/sorting-copier.js';
import type { Value } from '../../model/values/value.js';
import type { StreamState } from '../random/random-streams.js';
import { type Lie, Simulation, type SimulationOptions, type TrialObserver } from './simulation.js';
import { MESSAGE, OTHER } from './step-cache.js';

type MessageEvent = Extract<NodeEvent, { readonly event: 'message' }>;

const PLACEHOLDER: MessageEvent = { event: 'message', from: 0, message: null };

export class InPlaceSimulation extends Simulation implements MessageSink {
  // For `declare`, see simulation.ts.
  declare private readonly stepper: InPlaceStepper;
  /** The number of each node's local state, and those of its timers by name. */
  declare private readonly localNumbers: readonly number[];
  declare private readonly timerNumbers: readonly Map<string, number>[];
  /** The number of the message that is being sent, and the copier of its type. */
  declare private readonly outgoing: number;
  private copier: SortingCopier | null = null;
  /** A receiver has this object already, so any further one needs a copy. */
  private lastQueued: Value = null;
  /** All event numbers for messages and toss results, and the unused ones. */
  private readonly slots: number[] = [];
  private free: number[] = [];

  constructor(
    system: System,
    options: SimulationOptions,
    machines: SystemMachines,
    constants: ReadonlySet<object>,
  ) {
    super(system, options);
    const { cache } = this.steps;
    this.stepper = new InPlaceStepper(system, this, machines, constants);
    this.localNumbers = system.roles.map((_, node) => cache.newLocal(node, cache.locals[0] as Local));
    this.timerNumbers = system.roles.map(
      ({ timer = {} }, node) =>
        new Map(Object.keys(timer).map((name) => [name, cache.event(node, { event: 'timer', name })])),
    );
    this.outgoing = cache.newEvent(0, PLACEHOLDER);
  }

  override get isCaching(): boolean {
    return false;
  }

  override trial(stream: StreamState, observer: TrialObserver | null = null, maxEvents?: number): boolean {
    if (this.free.length < this.slots.length) this.free = [...this.slots];
    return super.trial(stream, observer, maxEvents);
  }

  /** Also validates the states, so every trial must end with a call. */
  override locals(): Local[] {
    return this.system.roles.map((_, node) => {
      const local = this.steps.cache.locals[this.states[node] as number] as Local;
      const { decisions, up, started } = local;
      return { state: this.stepper.readState(node, local), decisions, up, started };
    });
  }

  protected override takeStep(node: number, before: number, event: number): void {
    const { cache, keyOrder } = this.steps;
    const nodeEvent = cache.events[event] as NodeEvent;
    if (cache.isUncached(event)) this.free.push(event);
    const findings = isSpotChecked(this.trialNumber, this.eventCount) ? keyOrder : null;
    const number = this.localNumbers[node] as number;
    cache.locals[number] = this.stepper.step(node, cache.locals[before] as Local, nodeEvent, findings);
    this.states[node] = number;
  }

  send(from: number, to: number, message: Value, copier?: SortingCopier): void {
    const { cache } = this.steps;
    this.copier = copier ?? this.stepper.getCopier(message);
    // A message of a pure role may be frozen, or share parts with its state.
    if (copier === undefined) this.lastQueued = message;
    cache.to[this.outgoing] = to;
    cache.events[this.outgoing] = { event: 'message', from, message };
    this.sendMessage(from, this.outgoing, 0);
  }

  /** Gives every receiver, and every duplicate, a message of its own. */
  protected override retainMessage(outgoing: number): number {
    const { cache } = this.steps;
    const event = cache.events[outgoing] as MessageEvent;
    const { from, message } = event;
    const own =
      message === this.lastQueued
        ? { event: event.event, from, message: (this.copier as SortingCopier).copy(message) }
        : event;
    this.lastQueued = message;
    return this.allocateSlot(cache.to[outgoing] as number, own, MESSAGE);
  }

  protected override retainLie({ from, to, message }: Lie): number {
    const own = this.stepper.getCopier(message).copy(message);
    return this.allocateSlot(to, { event: 'message', from, message: own }, MESSAGE);
  }

  private allocateSlot(node: number, event: NodeEvent, kind: number): number {
    const { cache } = this.steps;
    if (this.free.length === 0) {
      this.slots.push(cache.newEvent(node, event));
      this.free.push(this.slots.at(-1) as number);
    }
    const slot = this.free.pop() as number;
    cache.to[slot] = node;
    cache.kind[slot] = kind;
    cache.events[slot] = event;
    return slot;
  }

  setTimer(node: number, name: string, delay: number | RandomDelay): void {
    const timer = this.timerNumbers[node]?.get(name) as number;
    if (typeof delay === 'number') this.startTimer(timer, delay);
    else this.applyLocalEffect(node, { action: 'setRandomTimer', timer, name, delay });
  }

  cancelTimer(node: number, name: string): void {
    this.timers.cancel(this.timerNumbers[node]?.get(name) as number);
  }

  toss(node: number, name: string, sides: number, chance: number | undefined): void {
    this.immediate.push(
      this.allocateSlot(node, { event: 'toss', name, face: this.drawFace({ sides, chance }) }, OTHER),
    );
  }
}
