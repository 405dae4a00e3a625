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
import { StepCache } from './step-cache.js';
import { StepCachePolicy } from './step-cache-policy.js';
import type { TrialObserver } from './trial-observer.js';
import { UncachedSteps } from './uncached-steps.js';
import { certain, pointDistance, resolveEdgePoint } from './ziggurat.js';

type Timer = Extract<NodeEvent, { event: 'timer' }>;

/** With more events than this, tables that remember nothing are replaced: the faces of many tosses may have filled them. */
const MOST_PASSING = 1 << 16;

/** How a trial went. */
export interface Tally {
  /** Copies of messages that nodes sent to others, lost ones included. */
  sent: number;
  lost: number;
  /** Copies that arrived. */
  delivered: number;
}

export interface SimulationOptions {
  /** A trial with more events than this is cut off. */
  readonly maxEvents: number;
  /** What is due later than this, in ms, does not happen any more. Default: all happens. */
  readonly until?: number;
  /** How many cells the tables may have before they start afresh. */
  readonly maxCells: number;
}

/**
 * The discrete-event simulation of one system, a trial at a time. Everything random comes from the
 * stream that `trial` is given, in a fixed order: first which crashes there will be; then for each message,
 * whether it is duplicated; for each copy, whether it is lost, then its delay, which may outlast it; and the delay of a
 * timer, when it is set. A draw is made only where the result depends on it.
 *
 * What happens in which order is written in docs/architecture.md, "The order of events".
 */
export class Simulation {
  readonly tally: Tally = { sent: 0, lost: 0, delivered: 0 };
  /** Each node's local state, by its number in `tables`. */
  readonly now: Int32Array;
  /** Whether the last trial was stopped at `until`, with more to come. */
  stopped = false;
  /** Called before new tables replace the old ones, while their numbers are still valid. */
  beforeForgetting: () => void = () => {};
  tables: StepCache;
  /**
   * False where steps seldom recur. Then the handlers are called each time, and a number in `now` says nothing in another trial.
   */
  remembers = true;
  /** The number of the trial under way, or else of the next one. It selects the steps that are spot-checked. */
  trialNumber = 0;
  /** The handlers that depended on key order in a spot-checked step. */
  readonly keyOrder = new Set<string>();

  private readonly system: System;
  private readonly options: SimulationOptions;
  private readonly recurrence = new StepCachePolicy();
  private eventsBefore = 0;
  private readonly queue = new EventQueue();
  private readonly timers = new Timers();
  /** Events that happen before anything else: the faces of tosses, and crashes that are due now. */
  private readonly atOnce: number[] = [];
  /** Crashes that count events: how many events each node has left; 0 where it has no such crash. */
  private readonly eventsLeft: Int32Array;
  private readonly crashesByCount: boolean;
  private readonly fresh: Int32Array;
  private readonly starts: Int32Array;
  /** For nodes that crash: the number of the event, by node. */
  private readonly crashes: Int32Array;
  private readonly recoveries: Int32Array;
  private readonly lossOf: Float64Array | null;
  private readonly lastDue: Float64Array | null;
  private readonly parted: ReturnType<typeof createPartitionTest>;
  private readonly step: typeof localStep;
  private passing: UncachedSteps;

  /** @param step takes a node's step; given by callers that know some of the results already */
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
    this.tables = new StepCache(system, options.maxCells, step);
    this.passing = new UncachedSteps(system, this.tables, step);
    this.numberStarts();
    this.lossOf = typeof network.loss === 'number' ? null : Float64Array.from(network.loss.flat());
    this.lastDue = network.fifo ? new Float64Array(nodes * nodes) : null;
    this.parted = createPartitionTest(system);
    this.eventsLeft = new Int32Array(nodes);
    this.crashesByCount = faults.crash.some((crash) => 'afterEvents' in crash);
  }

  /** Numbers the first states and events, and all faults, so that later only the protocol's own events are new. */
  private numberStarts(): void {
    for (let node = 0; node < this.system.nodes; node++) {
      this.fresh[node] = this.tables.unstarted(node);
      this.starts[node] = this.tables.event(node, { event: 'start' });
    }
    for (const { node } of this.system.faults.crash) {
      this.crashes[node] = this.tables.event(node, { event: 'crash' });
      this.recoveries[node] = this.tables.event(node, { event: 'recover' });
    }
  }

  /**
   * Runs one trial to its end, leaving the nodes in `now`, and adds to `tally`.
   *
   * @returns whether it came to an end, or to `until`; false where it was cut off after too many events
   */
  trial(stream: StreamState, watch: TrialObserver | null = null): boolean {
    this.stopped = false;
    this.remembers = this.recurrence.begins(this.eventsBefore);
    this.queue.clear();
    this.timers.clear();
    if (!this.remembers) {
      if (this.tables.events.length > MOST_PASSING) this.startAfresh(0);
      this.passing.beginTrial();
    }
    this.scheduleCrashes(stream);
    // The generator lives in local variables: alea's step is a multiplication and two additions,
    // which a function call with its state in an object would more than double.
    let { s0, s1, s2, c } = stream;
    const { network, nodes } = this.system;
    const { queue, now, fresh, lossOf, lastDue, parted, starts, atOnce, eventsLeft, crashesByCount } = this;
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
    let { tables, passing } = this;
    // The tables' arrays, in local variables too: looked up again only after the tables have grown.
    let { memo, row, column, next, effects, effectsFrom, to: toOf } = tables;
    let sent = 0;
    let lost = 0;
    let delivered = 0;
    let eventsToGo = this.options.maxEvents;
    const { until = Infinity } = this.options;

    for (let node = 0; node < nodes; node++) now[node] = fresh[node] as number;
    if (lastDue !== null) lastDue.fill(0);

    let started = 0;
    let clock = 0;
    let event: number;
    let ticket = 0;
    for (;;) {
      // What happens next: what happens at once, a start, or what is due first.
      let message = false;
      if (atOnce.length > 0) {
        event = atOnce.shift() as number;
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
      if (!message && !this.stillHappens(event, ticket, clock)) continue;
      if (clock > until) {
        this.stopped = true;
        break;
      }
      if (eventsToGo-- === 0) break;

      const node = toOf[event] as number;
      const local = now[node] as number;
      if (watch !== null) {
        if (watch.happens !== undefined) {
          Object.assign(stream, { s0, s1, s2, c });
          const happens = watch.happens(tables.events[event] as NodeEvent, node, stream);
          ({ s0, s1, s2, c } = stream);
          if (!happens) {
            eventsToGo++;
            lost++;
            continue;
          }
        }
        watch.step(clock, node, tables.events[event] as NodeEvent, tables.locals[local] as Local, ticket);
      }
      if (message) delivered++;
      let result: number;
      if (!this.remembers) {
        result = passing.take(node, local, event, this.selectSpotCheck(eventsToGo));
        ({ next, effects, effectsFrom, to: toOf } = tables);
      } else {
        result = memo[(row[local] as number) + (column[event] as number)] as number;
        if (result < 0) {
          result = this.learn(node, event, eventsToGo);
          ({ tables, passing } = this);
          ({ memo, row, column, next, effects, effectsFrom, to: toOf } = tables);
        }
        if (tables.keyOrder !== null) this.reportKeyOrder(result, eventsToGo);
      }
      now[node] = next[result] as number;

      const begin = effectsFrom[result] as number;
      const end = effectsFrom[result + 1] as number;
      for (let j = begin; j < end; j++) {
        const effect = effects[j] as number;
        if (effect < 0) {
          const special = tables.specials[~effect];
          if (special === undefined) throw new Error('unreachable: an effect without an entry');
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
              if (watch !== null) face = watch.face(special.sides) ?? face;
            }
            atOnce.push(tables.face(special, face));
            ({ memo, row, column, to: toOf } = tables);
          } else if (special.action === 'setRandomTimer') {
            const { timer, delay } = special;
            stream.s0 = s0;
            stream.s1 = s1;
            stream.s2 = s2;
            stream.c = c;
            let runs = drawDelay(delay, stream);
            ({ s0, s1, s2, c } = stream);
            if (watch !== null) {
              runs = watch.randomTimer?.(node, (tables.events[timer] as Timer).name, delay) ?? runs;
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
          let gone = loss >= 1;
          if (loss > 0 && loss < 1) {
            const x = 2091639 * s0 + c * UNIT;
            s0 = s1;
            s1 = s2;
            c = x | 0;
            s2 = x - c;
            gone = s2 < loss;
          }
          if (watch !== null) gone = watch.fate() ?? gone;
          if (parted?.(node, to, clock)) gone = true;
          if (gone) {
            lost++;
            if (watch !== null) watch.copy(clock, node, to, tables.events[effect] as NodeEvent, 0, j - begin);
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
              // Exponential, and Pareto, whose logarithm is exponential: see exponential.ts.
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
            if (watch !== null) watch.copy(clock, node, to, tables.events[effect] as NodeEvent, 0, j - begin);
            continue;
          }
          if (lastDue !== null) {
            const link = node * nodes + to;
            due = Math.max(due, lastDue[link] as number);
            lastDue[link] = due;
          }
          const number = queue.add(due, this.remembers ? effect : passing.post(effect, j - begin));
          if (watch !== null)
            watch.copy(clock, node, to, tables.events[effect] as NodeEvent, number, j - begin);
        }
      }
      if (crashesByCount && (eventsLeft[node] as number) > 0) {
        eventsLeft[node] = (eventsLeft[node] as number) - 1;
        if (eventsLeft[node] === 0) atOnce.unshift(this.crashes[node] as number);
      }
    }
    if (atOnce.length > 0) atOnce.length = 0;
    this.eventsBefore += this.options.maxEvents - eventsToGo;
    this.trialNumber++;
    this.tally.sent += sent;
    this.tally.lost += lost;
    this.tally.delivered += delivered;
    return eventsToGo >= 0;
  }

  /** Takes a step that is not known yet; returns the number of its result. New tables may have replaced the old ones. */
  private learn(node: number, event: number, eventsToGo: number): number {
    this.remembers = this.recurrence.isLikely(this.eventsBefore + this.options.maxEvents - eventsToGo);
    // What was learned in vain would only make the tables larger.
    const number = this.tables.full || !this.remembers ? this.startAfresh(event) : event;
    const local = this.now[node] as number;
    return this.remembers
      ? this.tables.fill(node, local, number)
      : this.passing.take(node, local, number, this.selectSpotCheck(eventsToGo));
  }

  /** Where the findings of the current step go; null if it is not spot-checked. */
  private selectSpotCheck(eventsToGo: number): Set<string> | null {
    return isSpotChecked(this.trialNumber, this.options.maxEvents - eventsToGo) ? this.keyOrder : null;
  }

  /** Reports a cached step only where an uncached one would be checked: which steps are cached differs between workers. */
  private reportKeyOrder(result: number, eventsToGo: number): void {
    const found = this.selectSpotCheck(eventsToGo);
    if (found !== null) for (const handler of this.tables.keyOrder?.get(result) ?? []) found.add(handler);
  }

  /** The nodes as the last trial left them, for users' functions, which may not change them. */
  locals(): Local[] {
    return Array.from(this.now, (number) => {
      const local = this.tables.locals[number] as Local;
      return { ...local, state: freezeCanonical(local.state, 'a state') };
    });
  }

  /** Sets the crashes of a new trial. Those at time 0 come before the node's start. */
  private scheduleCrashes(stream: StreamState): void {
    if (this.crashesByCount) this.eventsLeft.fill(0);
    for (const crash of this.system.faults.crash) {
      const { chance = 1 } = crash;
      if (chance === 0 || (chance < 1 && drawFrom(stream) >= chance)) continue;
      const event = this.crashes[crash.node] as number;
      const when = 'at' in crash ? crash.at : crash.afterEvents;
      if (when === 0) this.atOnce.push(event);
      else if ('at' in crash) this.queue.add(crash.at, ~event);
      else this.eventsLeft[crash.node] = when;
    }
  }

  /** Whether an event that is not a message takes place after all; a crash stops the node's timers. */
  private stillHappens(event: number, ticket: number, clock: number): boolean {
    const what = (this.tables.events[event] as NodeEvent).event;
    if (what === 'timer') {
      return this.timers.runsOut(event, ticket);
    }
    if (what === 'crash') {
      const node = this.tables.to[event] as number;
      this.timers.stop((timer) => this.tables.to[timer] === node);
      this.eventsLeft[node] = 0;
      const after = this.system.faults.crash.find((crash) => crash.node === node)?.recoverAfter;
      if (after !== undefined) this.queue.add(clock + after, ~(this.recoveries[node] as number));
    }
    return true;
  }

  /**
   * Replaces tables that have grown too large by new ones, which know only what is still alive: a
   * protocol that never repeats itself (a counter, a log) is simulated in bounded memory so.
   *
   * @returns the new number of `event`
   */
  private startAfresh(event: number): number {
    this.beforeForgetting();
    const old = this.tables;
    const tables = old.successor();
    const renumbered = (number: number): number =>
      tables.event(old.to[number] as number, old.events[number] as NodeEvent);
    this.tables = tables;
    this.passing = new UncachedSteps(this.system, tables, this.step);
    this.numberStarts();
    for (let node = 0; node < this.system.nodes; node++) {
      this.now[node] = tables.local(node, old.locals[this.now[node] as number] as Local);
    }
    const { item, head, end } = this.queue;
    for (let i = head; i < end; i++) {
      const entry = item[i] as number;
      item[i] = entry >= 0 ? renumbered(entry) : ~renumbered(~entry);
    }
    for (const [i, entry] of this.atOnce.entries()) this.atOnce[i] = renumbered(entry);
    this.timers.renumber(renumbered);
    return renumbered(event);
  }
}
