/*
 * Executes the steps of a simulation (`simulation.ts`): from the step cache while steps repeat, and by calling the
 * handlers while they do not. Either way the result is an entry of `cache`, so the choice affects only speed.
 * `state-space/cache-policy.ts` makes that choice, and `step-cache.ts` explains the numbers that stand for states,
 * events and results.
 *
 * Without the cache, most steps skip the checks of `localStep`. Some are *spot-checked* instead, for a handler that is
 * impure or that depends on the order of an object's keys.
 */

import type { NodeEvent } from '../../model/event.js';
import { DirectStepper, type EffectSink, isSpotChecked } from '../../model/fast-paths/direct-stepper.js';
import type { RandomDelay } from '../../model/network.js';
import { findKeyOrderHandlers, type Local, localStep } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { CachePolicy } from '../state-space/cache-policy.js';
import { type LocalEffect, StepCache, type TossEffect } from './step-cache.js';

/** Above this miss rate, calling the handlers is faster than caching their results. */
const MAX_MISS_RATE = 0.25;

/** While caching is paused, the step cache is replaced once it has this many events, which toss results can add. */
const MAX_UNCACHED_EVENTS = 1 << 16;

/** The numbers of a node's initial state, and of the events that no handler asks for. */
export interface Lifecycle {
  readonly unstarted: number;
  readonly start: number;
  readonly crash: number;
  readonly recover: number;
}

export class StepExecutor {
  // For `declare`, see simulation.ts.
  declare cache: StepCache;
  /** False while the cache is paused. */
  isCaching = true;
  /** Whether the caller must call `replaceCache` before the next step. */
  needsNewCache = false;
  /** The handlers that depended on key order in a spot-checked step. */
  readonly keyOrder = new Set<string>();
  /** The number of steps that the cache did not have. */
  misses = 0;

  declare private readonly system: System;
  declare private readonly maxCells: number | undefined;
  declare private readonly step: typeof localStep;
  private readonly policy = new CachePolicy(MAX_MISS_RATE);
  private trialNumber = 0;
  /** The steps of the current trial that the policy knows about. */
  private reportedSteps = 0;
  declare private uncached: UncachedSteps;
  declare private lifecycles: readonly Lifecycle[];

  /** @param shared the cache to begin with, which other simulations may use between the trials of this one */
  constructor(system: System, maxCells: number | undefined, step: typeof localStep, shared?: StepCache) {
    this.system = system;
    this.maxCells = maxCells;
    this.step = step;
    this.cache = shared ?? new StepCache(system, maxCells, step);
    this.cache.serve(system);
    this.uncached = new UncachedSteps(system, this.cache, step);
    this.lifecycles = this.internLifecycles();
  }

  /** Whether any checked step has depended on key order, even one that `keyOrder` does not report. */
  get dependsOnKeyOrder(): boolean {
    return this.cache.keyOrder !== null || this.keyOrder.size > 0;
  }

  lifecycleOf(node: number): Lifecycle {
    return this.lifecycles[node] as Lifecycle;
  }

  beginTrial(trialNumber: number): void {
    this.trialNumber = trialNumber;
    this.reportedSteps = 0;
    this.cache.serve(this.system);
    // A pause can end only between trials, because the states and messages of a trial without caching are not interned.
    this.isCaching ||= this.policy.isCaching;
    if (this.isCaching) return;
    this.uncached.beginTrial();
    this.needsNewCache = this.cache.events.length > MAX_UNCACHED_EVENTS;
  }

  endTrial(steps: number): void {
    this.policy.record(steps - this.reportedSteps, 0);
  }

  /**
   * Applies an event to a node, and returns the number of the result in `cache`.
   *
   * @param stepNumber the position of the step in its trial, from 1
   */
  execute(node: number, local: number, event: number, stepNumber: number): number {
    // A paused cache is empty, so it always misses.
    const result = this.cache.lookUp(local, event);
    if (result < 0) return this.handleMiss(node, local, event, stepNumber);
    if (this.cache.keyOrder !== null) this.reportKeyOrder(result, stepNumber);
    return result;
  }

  /**
   * Returns an event number for a message of the last step that stays valid until the message is delivered.
   *
   * @param index the message's position among the effects of the step
   */
  retainMessage(message: number, index: number): number {
    return this.isCaching ? message : this.uncached.retain(message, index);
  }

  /** Switches to an empty cache and returns it. All numbers of the old one become invalid. */
  replaceCache(): StepCache {
    this.needsNewCache = false;
    this.cache.isRetired = true;
    this.isCaching &&= this.policy.isCaching;
    this.cache = new StepCache(this.system, this.maxCells, this.step);
    this.uncached = new UncachedSteps(this.system, this.cache, this.step);
    this.lifecycles = this.internLifecycles();
    return this.cache;
  }

  private handleMiss(node: number, local: number, event: number, stepNumber: number): number {
    this.misses++;
    if (!this.isCaching) {
      const findings = isSpotChecked(this.trialNumber, stepNumber) ? this.keyOrder : null;
      return this.uncached.take(node, local, event, findings);
    }
    const result = this.cache.fill(node, local, event);
    this.reportKeyOrder(result, stepNumber);
    this.policy.record(stepNumber - this.reportedSteps, 1);
    this.reportedSteps = stepNumber;
    this.needsNewCache = this.cache.full || !this.policy.isCaching;
    return result;
  }

  /** Reports a cached step only where an uncached one would be checked, because workers cache different steps. */
  private reportKeyOrder(result: number, stepNumber: number): void {
    if (!isSpotChecked(this.trialNumber, stepNumber)) return;
    for (const handler of this.cache.keyOrder?.get(result) ?? []) this.keyOrder.add(handler);
  }

  private internLifecycles(): Lifecycle[] {
    const { cache, system } = this;
    const crashing = new Set(system.faults.crash.map(({ node }) => node));
    // Every event widens its node's rows in the cache, so a node that never crashes gets no number for that.
    return system.roles.map((_, node) => ({
      unstarted: cache.unstarted(node),
      start: cache.event(node, { event: 'start' }),
      crash: crashing.has(node) ? cache.event(node, { event: 'crash' }) : -1,
      recover: crashing.has(node) ? cache.event(node, { event: 'recover' }) : -1,
    }));
  }
}

/** What a slot for a message holds until its first use. */
const PLACEHOLDER: NodeEvent = { event: 'message', from: 0, message: null };

/**
 * Executes steps that are not worth caching, by calling the handler each time. The result goes into a scratch entry of
 * the step cache, where it is valid until the next step. A message's event number is recycled when it is delivered.
 */
class UncachedSteps implements EffectSink {
  private readonly system: System;
  private readonly cache: StepCache;
  private readonly step: typeof localStep;
  private readonly direct: DirectStepper | null;
  /** The number of each node's scratch state, or −1 if it has none yet. */
  private readonly states: Int32Array;
  /** All event numbers allocated for messages, and the unused ones. */
  private readonly slots: number[] = [];
  private free: number[] = [];
  /** The current step's effect count, and the scratch entries for each effect: as a message, and as a local effect. */
  private effectCount = 0;
  private readonly sent: number[] = [];
  private readonly others: number[] = [];
  /** Each node's timer events and toss results, by name. */
  private readonly timers: readonly Map<string, number>[];
  private readonly faces: readonly Map<string, TossEffect['faces']>[];

  /** @param step executes a step. A custom function disables direct stepping, because its owner must see every step. */
  constructor(system: System, cache: StepCache, step: typeof localStep) {
    this.system = system;
    this.cache = cache;
    this.step = step;
    this.direct = step === localStep ? new DirectStepper(system, this) : null;
    this.states = new Int32Array(system.nodes).fill(-1);
    this.timers = system.roles.map(() => new Map());
    this.faces = system.roles.map(() => new Map());
  }

  /** Frees the messages of the previous trial. */
  beginTrial(): void {
    this.free = [...this.slots];
    this.sent.length = 0;
  }

  /**
   * Applies an event to a node, and returns the number of the result.
   *
   * @param keyOrder if not null, the step is spot-checked, and handlers that depend on key order are added to it
   */
  take(node: number, local: number, event: number, keyOrder: Set<string> | null): number {
    const { cache } = this;
    const before = cache.locals[local] as Local;
    const nodeEvent = cache.events[event] as NodeEvent;
    if (cache.isUncached(event)) this.free.push(event);
    this.begin();
    const after =
      this.direct?.take(node, before, nodeEvent, keyOrder) ??
      this.takeChecked(node, before, nodeEvent, keyOrder);
    if ((this.states[node] as number) < 0) this.states[node] = cache.newLocal(node, after);
    const number = this.states[node] as number;
    cache.locals[number] = after;
    return cache.closeResult(number);
  }

  private begin(): void {
    this.cache.openResult();
    this.effectCount = 0;
  }

  private takeChecked(node: number, before: Local, event: NodeEvent, keyOrder: Set<string> | null): Local {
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
   * Reserves an event number for a copy of a message until it is delivered, and returns it.
   *
   * @param effect the message's event number
   * @param index its position among the effects of the step
   */
  retain(effect: number, index: number): number {
    const { cache } = this;
    if (!cache.isUncached(effect)) return effect;
    const slot = this.allocateSlot();
    if (this.sent[index] === effect) {
      this.sent[index] = slot;
      return effect;
    }
    // A duplicate needs its own entry.
    cache.to[slot] = cache.to[effect] as number;
    cache.events[slot] = cache.events[effect] as NodeEvent;
    return slot;
  }

  private allocateSlot(): number {
    const free = this.free.pop();
    if (free !== undefined) return free;
    const slot = this.cache.newEvent(0, PLACEHOLDER);
    this.slots.push(slot);
    return slot;
  }

  send(from: number, to: number, message: Value): void {
    const { cache } = this;
    this.sent[this.effectCount] ??= this.allocateSlot();
    const slot = this.sent[this.effectCount++] as number;
    cache.to[slot] = to;
    cache.events[slot] = { event: 'message', from, message };
    cache.addEffect(slot);
  }

  setTimer(node: number, name: string, delay: number | RandomDelay): void {
    const timer = this.timer(node, name);
    this.add(
      typeof delay === 'number'
        ? { action: 'setTimer', timer, delay }
        : { action: 'setRandomTimer', timer, name, delay },
    );
  }

  cancelTimer(node: number, name: string): void {
    this.add({ action: 'cancelTimer', timer: this.timer(node, name) });
  }

  toss(node: number, name: string, sides: number, chance: number | undefined): void {
    const known = this.faces[node] as Map<string, TossEffect['faces']>;
    const faces = known.get(name) ?? new Map<number, number>();
    known.set(name, faces);
    this.add({ action: 'toss', node, name, sides, chance, faces });
  }

  private timer(node: number, name: string): number {
    const known = this.timers[node] as Map<string, number>;
    let timer = known.get(name);
    if (timer === undefined) {
      timer = this.cache.event(node, { event: 'timer', name });
      known.set(name, timer);
    }
    return timer;
  }

  private add(effect: LocalEffect): void {
    const { localEffects } = this.cache;
    this.others[this.effectCount] ??= localEffects.push(effect) - 1;
    const slot = this.others[this.effectCount++] as number;
    localEffects[slot] = effect;
    this.cache.addEffect(~slot);
  }
}
