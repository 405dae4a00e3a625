import type { NodeEvent } from '../../model/event.js';
import { freezeCanonical } from '../../model/freeze-canonical.js';
import { type Local, localStep } from '../../model/local-step.js';
import { isSpotChecked } from '../../model/purity-spot-check.js';
import type { System } from '../../model/system.js';
import { exp } from '../../stats/stdlib/special-functions.js';
import { createPartitionTest } from '../partitions.js';
import { EventQueue } from './event-queue.js';
import { drawDelay } from './random-delays.js';
import { drawFrom, type StreamState, UNIT } from './random-streams.js';
import { Timers } from './running-timers.js';
import { type LocalEffect, StepCache } from './step-cache.js';
import { StepCachePolicy } from './step-cache-policy.js';
import type { TrialObserver } from './trial-observer.js';
import { UncachedSteps } from './uncached-steps.js';
import { certain, pointDistance, resolveEdgePoint } from './ziggurat.js';

type Timer = Extract<NodeEvent, { event: 'timer' }>;

/** While caching is off, the step cache is replaced once it has this many events, which toss results can add. */
const MAX_UNCACHED_EVENTS = 1 << 16;

/** Message counts. Each duplicate counts as a message. */
export interface Tally {
  /** Messages sent to other nodes, including lost ones. */
  sent: number;
  lost: number;
  /** Messages that arrived. */
  delivered: number;
}

export interface SimulationOptions {
  /** A trial with more events than this is cut off. */
  readonly maxEvents: number;
  /** Events later than this time, in ms, are not executed. */
  readonly until: number;
  /** The size at which the step cache is cleared. */
  readonly maxCells?: number | undefined;
}

/**
 * A discrete-event simulation of one system, one trial at a time. Seeded results depend on the order of random draws:
 * first the crashes; then, for each message, duplication; for each copy, loss and then delay; and a timer's delay when
 * it is set. A draw is made only if the result depends on it.
 *
 * See "The order of events" in docs/architecture.md.
 */
export class Simulation {
  readonly tally: Tally = { sent: 0, lost: 0, delivered: 0 };
  /** Each node's local state, as its number in `cache`. */
  readonly now: Int32Array;
  /** Whether `until` stopped the last trial while events were pending. */
  stopped = false;
  /** Called before the step cache is replaced, while its numbers are still valid. */
  beforeCacheReset: () => void = () => {};
  cache: StepCache;
  /** False while caching is paused. The numbers in `now` are then not comparable between trials. */
  isCaching = true;
  /** The number of the current or next trial. It selects the steps that are spot-checked. */
  trialNumber = 0;
  /** The handlers that depended on key order in a spot-checked step. */
  readonly keyOrder = new Set<string>();

  private readonly system: System;
  private readonly options: SimulationOptions;
  private readonly policy = new StepCachePolicy();
  private eventsBefore = 0;
  private readonly queue = new EventQueue();
  private readonly timers = new Timers();
  /** Events that bypass the queue: toss results, and crashes that are due now. */
  private readonly immediate: number[] = [];
  /** For `afterEvents` crashes, the number of events that each node has left. Otherwise 0. */
  private readonly eventsLeft: Int32Array;
  private readonly crashesByCount: boolean;
  private readonly fresh: Int32Array;
  private readonly starts: Int32Array;
  /** The crash and recovery event of each node that can crash. */
  private readonly crashes: Int32Array;
  private readonly recoveries: Int32Array;
  private readonly lossOf: Float64Array | null;
  private readonly lastDue: Float64Array | null;
  private readonly isPartitioned: ReturnType<typeof createPartitionTest>;
  private readonly step: typeof localStep;
  private uncached: UncachedSteps;

  /** @param step executes a step; callers that have their own cache replace it */
  constructor(system: System, options: SimulationOptions, step = localStep) {
    const { nodes, network, faults } = system;
    this.system = system;
    this.options = options;
    this.now = new Int32Array(nodes);
    this.fresh = new Int32Array(nodes);
    this.starts = new Int32Array(nodes);
    this.crashes = new Int32Array(nodes);
    this.recoveries = new Int32Array(nodes);
    this.step = step;
    this.cache = new StepCache(system, options.maxCells, step);
    this.uncached = new UncachedSteps(system, this.cache, step);
    this.internStarts();
    this.lossOf = typeof network.loss === 'number' ? null : Float64Array.from(network.loss.flat());
    this.lastDue = network.fifo ? new Float64Array(nodes * nodes) : null;
    this.isPartitioned = createPartitionTest(system);
    this.eventsLeft = new Int32Array(nodes);
    this.crashesByCount = faults.crash.some((crash) => 'afterEvents' in crash);
  }

  /** Interns the initial states and the start, crash and recovery events. */
  private internStarts(): void {
    for (let node = 0; node < this.system.nodes; node++) {
      this.fresh[node] = this.cache.unstarted(node);
      this.starts[node] = this.cache.event(node, { event: 'start' });
    }
    for (const { node } of this.system.faults.crash) {
      this.crashes[node] = this.cache.event(node, { event: 'crash' });
      this.recoveries[node] = this.cache.event(node, { event: 'recover' });
    }
  }

  /**
   * Runs one trial, leaves the final states in `now`, and updates `tally`.
   *
   * @returns false if the trial was cut off at the event limit
   */
  trial(stream: StreamState, observer: TrialObserver | null = null): boolean {
    this.stopped = false;
    this.isCaching = this.policy.beginTrial(this.eventsBefore);
    this.queue.clear();
    this.timers.clear();
    if (!this.isCaching) {
      if (this.cache.events.length > MAX_UNCACHED_EVENTS) this.replaceCache(0);
      this.uncached.beginTrial();
    }
    this.scheduleCrashes(stream);
    // The generator is inlined: a step of alea is a multiplication and two additions, and a call that keeps the state
    // in an object would more than double its cost.
    let { s0, s1, s2, c } = stream;
    const { network, nodes } = this.system;
    const {
      queue,
      now,
      fresh,
      lossOf,
      lastDue,
      isPartitioned,
      starts,
      immediate,
      eventsLeft,
      crashesByCount,
    } = this;
    const { duplication, delay, lifetime } = network;
    const uniformLoss = typeof network.loss === 'number' ? network.loss : 0;
    const law =
      delay.law === 'constant' ? 0 : delay.law === 'exponential' ? 1 : delay.law === 'uniform' ? 2 : 3;
    const shift = delay.law === 'constant' ? delay.delay : delay.law === 'uniform' ? delay.low : 0;
    const scale =
      delay.law === 'exponential'
        ? delay.mean
        : delay.law === 'uniform'
          ? delay.high - delay.low
          : delay.law === 'pareto'
            ? delay.least
            : 0;
    const tail = delay.law === 'pareto' ? 1 / delay.shape : 0;
    let { cache, uncached } = this;
    // The cache's arrays are held in locals too, and reloaded whenever they may have grown.
    let { memo, row, column, next, effects, effectsFrom, to: toOf } = cache;
    let sent = 0;
    let lost = 0;
    let delivered = 0;
    let eventBudget = this.options.maxEvents;
    const { until } = this.options;

    for (let node = 0; node < nodes; node++) now[node] = fresh[node] as number;
    if (lastDue !== null) lastDue.fill(0);

    let started = 0;
    let clock = 0;
    let event: number;
    let ticket = 0;
    for (;;) {
      // Immediate events come first, then the starts, then the queue.
      let message = false;
      if (immediate.length > 0) {
        event = immediate.shift() as number;
        ticket = 0;
      } else if (started < nodes) {
        event = starts[started++] as number;
        ticket = 0;
      } else {
        const { head } = queue;
        if (head === queue.end) break;
        clock = queue.time[head] as number;
        event = queue.item[head] as number;
        ticket = queue.ticket[head] as number;
        queue.removeFirst();
        message = event >= 0;
        if (!message) event = ~event;
      }
      if (!message && !this.prepareEvent(event, ticket, clock)) continue;
      if (clock > until) {
        this.stopped = true;
        break;
      }
      if (eventBudget-- === 0) break;

      const node = toOf[event] as number;
      const local = now[node] as number;
      if (observer !== null) {
        if (observer.happens !== undefined) {
          Object.assign(stream, { s0, s1, s2, c });
          const happens = observer.happens(cache.events[event] as NodeEvent, node, stream);
          ({ s0, s1, s2, c } = stream);
          if (!happens) {
            eventBudget++;
            lost++;
            continue;
          }
        }
        observer.step(clock, node, cache.events[event] as NodeEvent, cache.locals[local] as Local, ticket);
      }
      if (message) delivered++;
      let result: number;
      if (!this.isCaching) {
        result = uncached.take(node, local, event, this.selectSpotCheck(eventBudget));
        ({ next, effects, effectsFrom, to: toOf } = cache);
      } else {
        result = memo[(row[local] as number) + (column[event] as number)] as number;
        if (result < 0) {
          result = this.handleMiss(node, event, eventBudget);
          ({ cache, uncached } = this);
          ({ memo, row, column, next, effects, effectsFrom, to: toOf } = cache);
        }
        if (cache.keyOrder !== null) this.reportKeyOrder(result, eventBudget);
      }
      now[node] = next[result] as number;

      const begin = effectsFrom[result] as number;
      const end = effectsFrom[result + 1] as number;
      for (let j = begin; j < end; j++) {
        const effect = effects[j] as number;
        if (effect < 0) {
          const special = cache.specials[~effect] as LocalEffect;
          if (special.action === 'toss') {
            const { chance } = special;
            let face = chance === 1 ? 1 : 0;
            if (chance === undefined || (chance > 0 && chance < 1)) {
              const x = 2091639 * s0 + c * UNIT;
              s0 = s1;
              s1 = s2;
              c = x | 0;
              s2 = x - c;
              face = chance === undefined ? Math.floor(s2 * special.sides) : s2 < chance ? 1 : 0;
              if (observer !== null) face = observer.face(special.sides) ?? face;
            }
            immediate.push(cache.face(special, face));
            ({ memo, row, column, to: toOf } = cache);
          } else if (special.action === 'setRandomTimer') {
            const { timer, delay } = special;
            stream.s0 = s0;
            stream.s1 = s1;
            stream.s2 = s2;
            stream.c = c;
            let runs = drawDelay(delay, stream);
            ({ s0, s1, s2, c } = stream);
            if (observer !== null) {
              runs = observer.randomTimer?.(node, (cache.events[timer] as Timer).name, delay) ?? runs;
            }
            this.timers.set(timer, queue.add(clock + runs, ~timer));
          } else {
            this.timers.set(
              special.timer,
              special.action === 'setTimer' ? queue.add(clock + special.delay, ~special.timer) : 0,
            );
          }
          continue;
        }
        let copies = 1;
        if (duplication > 0) {
          const x = 2091639 * s0 + c * UNIT;
          s0 = s1;
          s1 = s2;
          c = x | 0;
          s2 = x - c;
          if (s2 < duplication) copies = 2;
        }
        const to = toOf[effect] as number;
        for (; copies > 0; copies--) {
          sent++;
          const loss = lossOf === null ? uniformLoss : (lossOf[node * nodes + to] as number);
          let isLost = loss >= 1;
          if (loss > 0 && loss < 1) {
            const x = 2091639 * s0 + c * UNIT;
            s0 = s1;
            s1 = s2;
            c = x | 0;
            s2 = x - c;
            isLost = s2 < loss;
          }
          if (observer !== null) isLost = observer.fate() ?? isLost;
          if (isPartitioned?.(node, to, clock)) isLost = true;
          if (isLost) {
            lost++;
            if (observer !== null)
              observer.copy(clock, node, to, cache.events[effect] as NodeEvent, 0, j - begin);
            continue;
          }
          let due = clock + shift;
          let travel = shift;
          if (law !== 0) {
            const x = 2091639 * s0 + c * UNIT;
            s0 = s1;
            s1 = s2;
            c = x | 0;
            s2 = x - c;
            let random: number;
            if (law === 2) random = scale * s2;
            else {
              // Exponential, and Pareto, whose logarithm is exponential: see ziggurat.ts.
              let bits = s2 * 4294967296;
              let drawn = (pointDistance[bits & 255] as number) * (bits >>> 8);
              while (bits >>> 8 >= (certain[bits & 255] as number)) {
                let y = 2091639 * s0 + c * UNIT;
                s0 = s1;
                s1 = s2;
                c = y | 0;
                s2 = y - c;
                drawn = resolveEdgePoint(bits & 255, drawn, s2);
                if (drawn >= 0) break;
                y = 2091639 * s0 + c * UNIT;
                s0 = s1;
                s1 = s2;
                c = y | 0;
                s2 = y - c;
                bits = s2 * 4294967296;
                drawn = (pointDistance[bits & 255] as number) * (bits >>> 8);
              }
              random = law === 1 ? scale * drawn : scale * exp(drawn * tail);
            }
            due += random;
            travel += random;
          }
          if (travel > lifetime) {
            lost++;
            if (observer !== null)
              observer.copy(clock, node, to, cache.events[effect] as NodeEvent, 0, j - begin);
            continue;
          }
          if (lastDue !== null) {
            const link = node * nodes + to;
            due = Math.max(due, lastDue[link] as number);
            lastDue[link] = due;
          }
          const number = queue.add(due, this.isCaching ? effect : uncached.post(effect, j - begin));
          if (observer !== null)
            observer.copy(clock, node, to, cache.events[effect] as NodeEvent, number, j - begin);
        }
      }
      if (crashesByCount && (eventsLeft[node] as number) > 0) {
        eventsLeft[node] = (eventsLeft[node] as number) - 1;
        if (eventsLeft[node] === 0) immediate.unshift(this.crashes[node] as number);
      }
    }
    if (immediate.length > 0) immediate.length = 0;
    this.eventsBefore += this.options.maxEvents - eventBudget;
    this.trialNumber++;
    this.tally.sent += sent;
    this.tally.lost += lost;
    this.tally.delivered += delivered;
    return eventBudget >= 0;
  }

  /** Handles a cache miss, and returns the number of the result. It may replace the cache. */
  private handleMiss(node: number, event: number, eventBudget: number): number {
    this.isCaching = this.policy.recordMiss(this.eventsBefore + this.options.maxEvents - eventBudget);
    // When caching pauses, its entries would only waste memory.
    const number = this.cache.full || !this.isCaching ? this.replaceCache(event) : event;
    const local = this.now[node] as number;
    return this.isCaching
      ? this.cache.fill(node, local, number)
      : this.uncached.take(node, local, number, this.selectSpotCheck(eventBudget));
  }

  /** Where the findings of the current step go; null if it is not spot-checked. */
  private selectSpotCheck(eventBudget: number): Set<string> | null {
    return isSpotChecked(this.trialNumber, this.options.maxEvents - eventBudget) ? this.keyOrder : null;
  }

  /** Reports a cached step only where an uncached one would be checked: which steps are cached differs between workers. */
  private reportKeyOrder(result: number, eventBudget: number): void {
    const found = this.selectSpotCheck(eventBudget);
    if (found !== null) for (const handler of this.cache.keyOrder?.get(result) ?? []) found.add(handler);
  }

  /** Returns the final local states, frozen so that users' functions cannot modify them. */
  locals(): Local[] {
    return Array.from(this.now, (number) => {
      const local = this.cache.locals[number] as Local;
      return { ...local, state: freezeCanonical(local.state, 'a state') };
    });
  }

  /** Schedules the crashes of a trial. A crash at time 0 precedes the node's start. */
  private scheduleCrashes(stream: StreamState): void {
    if (this.crashesByCount) this.eventsLeft.fill(0);
    for (const crash of this.system.faults.crash) {
      const { chance = 1 } = crash;
      if (chance === 0 || (chance < 1 && drawFrom(stream) >= chance)) continue;
      const event = this.crashes[crash.node] as number;
      const when = 'at' in crash ? crash.at : crash.afterEvents;
      if (when === 0) this.immediate.push(event);
      else if ('at' in crash) this.queue.add(crash.at, ~event);
      else this.eventsLeft[crash.node] = when;
    }
  }

  /** Applies the side effects of an event other than a message. Returns false for a stale timer. */
  private prepareEvent(event: number, ticket: number, clock: number): boolean {
    const what = (this.cache.events[event] as NodeEvent).event;
    if (what === 'timer') return this.timers.fire(event, ticket);
    if (what === 'crash') {
      const node = this.cache.to[event] as number;
      this.timers.stop((timer) => this.cache.to[timer] === node);
      this.eventsLeft[node] = 0;
      const after = this.system.faults.crash.find((crash) => crash.node === node)?.recoverAfter;
      if (after !== undefined) this.queue.add(clock + after, ~(this.recoveries[node] as number));
    }
    return true;
  }

  /**
   * Replaces the step cache with one that holds only the live states and events. This bounds the memory of a protocol
   * that never repeats a state.
   *
   * @returns the new number of `event`
   */
  private replaceCache(event: number): number {
    this.beforeCacheReset();
    const old = this.cache;
    const cache = new StepCache(this.system, this.options.maxCells, this.step);
    const renumbered = (number: number): number =>
      cache.event(old.to[number] as number, old.events[number] as NodeEvent);
    this.cache = cache;
    this.uncached = new UncachedSteps(this.system, cache, this.step);
    this.internStarts();
    for (let node = 0; node < this.system.nodes; node++) {
      this.now[node] = cache.local(node, old.locals[this.now[node] as number] as Local);
    }
    const { item, head, end } = this.queue;
    for (let i = head; i < end; i++) {
      const entry = item[i] as number;
      item[i] = entry >= 0 ? renumbered(entry) : ~renumbered(~entry);
    }
    for (const [i, entry] of this.immediate.entries()) this.immediate[i] = renumbered(entry);
    this.timers.renumber(renumbered);
    return renumbered(event);
  }
}
