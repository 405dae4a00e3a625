import type { NodeEvent } from '../../model/event.js';
import type { Crash } from '../../model/faults.js';
import { localStep } from '../../model/local-step.js';
import type { System } from '../../model/system.js';
import { createPartitionTest } from '../partitions.js';
import { refuseRandomTimer } from '../refuse-random-timer.js';
import { StepCache } from '../simulate/step-cache.js';
import { checkTossSides } from '../toss-limit.js';
import { ONE } from './algebra/polynomial.js';
import {
  type Configuration,
  copyConfiguration,
  DUPLICATE,
  removeFirstEvent,
  removeNodeTimers,
  removeTimer,
  schedule,
  scheduleDuplicate,
  scheduleImmediate,
} from './configuration.js';
import { arrivalChances, type Chance, certainly, chancesOfCrash, tossChances } from './random-choices.js';
import type { Unknowns } from './unknowns.js';
import { chargeWork } from './work-limit.js';

/** One of the configurations that may follow another. */
export interface Branch extends Chance<Configuration> {
  /**
   * What happened, by the number of its result in the tables; null where a message was lost, or a crash did not come.
   */
  readonly step: number | null;
}

/**
 * The transitions between configurations. The events, and their order, are those of `run` with constant delays: see
 * docs/architecture.md, "The order of events".
 *
 * Whether a message is lost is decided when it is due, not when it is sent: until then it is in flight in every case,
 * so there are fewer configurations. The same holds for random crashes.
 */
export class Transitions {
  readonly tables: StepCache;
  /** For each result in the tables the event that it comes from, and the local state of its node before. */
  readonly causes: { readonly local: number; readonly event: number }[] = [];
  /** Called when an event happens for the first time in a local state of its node. */
  onNewStep: (local: number, event: number) => void = () => {};
  /** Called when an event is due at the time at which it was caused. */
  onSameTime: () => void = () => {};
  private readonly system: System;
  private readonly delay: number;
  private readonly arrivals: ReturnType<typeof arrivalChances>;
  private readonly parted: ReturnType<typeof createPartitionTest>;
  private readonly unknowns: Unknowns;
  /** By node: its crash, and whether that happens, 0 or 1 times. */
  private readonly crashes: ReadonlyMap<number, Crash>;
  private readonly crashChances: ReadonlyMap<number, readonly Chance<number>[]>;
  /** By local state and face. A column for each face in the tables would take memory quadratic in the sides of a toss. */
  private readonly tossResults = new Map<string, number>();

  constructor(system: System, delay: number, unknowns: Unknowns) {
    this.system = system;
    this.delay = delay;
    this.tables = new StepCache(system, Number.MAX_SAFE_INTEGER, chargeLocalStep);
    this.unknowns = unknowns;
    this.arrivals = arrivalChances(system.network, unknowns);
    this.parted = createPartitionTest(system);
    const { crash } = system.faults;
    this.crashes = new Map(crash.map((one) => [one.node, one]));
    this.crashChances = new Map(crash.map((one) => [one.node, chancesOfCrash(one, unknowns)]));
  }

  /** Whether losses, duplicates or crashes may be left to chance. */
  hasRandomFaults(): boolean {
    if (typeof this.system.network.loss !== 'number') return true;
    return [this.arrivals(0, 0), ...this.crashChances.values()].some(({ length }) => length > 1);
  }

  /** The configuration before anything has happened. */
  beginning(): Configuration {
    const { tables, system } = this;
    const nodes = Array.from({ length: system.nodes }, (_, node) => node);
    const counting = system.faults.crash.some((crash) => 'afterEvents' in crash);
    const configuration: Configuration = {
      locals: nodes.map((node) => tables.unstarted(node)),
      items: nodes.map((node) => tables.event(node, { event: 'start' })),
      dues: nodes.map(() => 0),
      urgent: 0,
      left: counting ? nodes.map(() => 0) : [],
    };
    for (const crash of system.faults.crash) {
      const event = tables.event(crash.node, { event: 'crash' });
      const when = 'at' in crash ? crash.at : crash.afterEvents;
      if (when === 0) scheduleImmediate(configuration, event, 0);
      else if ('at' in crash) schedule(configuration, event, when);
      else configuration.left[crash.node] = when;
    }
    return configuration;
  }

  /**
   * The configurations that may follow once the first pending event has happened.
   *
   * @throws ProtocolError where a handler breaks a rule
   */
  next(configuration: Configuration): Branch[] {
    const [item, now] = [configuration.items[0] as number, configuration.dues[0] as number];
    const taken = copyConfiguration(configuration);
    removeFirstEvent(taken);
    if (item < 0) return this.faces(taken, ~item, now);
    if (item >= DUPLICATE)
      return [{ what: taken, step: this.happen(taken, item - DUPLICATE, now), chance: ONE }];
    const chances = this.timesOf(item);
    chargeSuccessors(taken, chances.length);
    return chances.map(({ what: times, chance }) => {
      if (times === 0) return { what: taken, step: null, chance };
      const what = copyConfiguration(taken);
      if (times === 2) scheduleDuplicate(what, item, now);
      return { what, step: this.happen(what, item, now), chance };
    });
  }

  /** How often an event happens: a message may be lost or come twice, and a crash may not happen. */
  private timesOf(item: number): readonly Chance<number>[] {
    const event = this.tables.events[item] as NodeEvent;
    if (event.event === 'crash') {
      return this.crashChances.get(this.tables.to[item] as number) as readonly Chance<number>[];
    }
    if (event.event !== 'message') return certainly(1);
    return this.arrivals(event.from, this.tables.to[item] as number);
  }

  private faces(configuration: Configuration, special: number, now: number): Branch[] {
    const toss = this.tables.specials[special];
    if (toss?.action !== 'toss') throw new Error('unreachable: no toss is under way');
    checkTossSides('solve weighs every face of a toss', toss.node, toss);
    chargeSuccessors(configuration, toss.sides);
    return tossChances(toss, this.unknowns).map(({ what: face, chance }) => {
      const what = copyConfiguration(configuration);
      const event =
        toss.faces.get(face) ?? this.tables.newEvent(toss.node, { event: 'toss', name: toss.name, face });
      toss.faces.set(face, event);
      return { what, step: this.happen(what, event, now), chance };
    });
  }

  /** Lets an event happen and changes the configuration in place; returns the number of the result in the tables. */
  private happen(configuration: Configuration, event: number, now: number): number {
    const { tables, crashes } = this;
    const node = tables.to[event] as number;
    if (tables.events[event]?.event === 'crash') {
      removeNodeTimers(configuration, node, tables);
      if (configuration.left.length > 0) configuration.left[node] = 0;
      const after = crashes.get(node)?.recoverAfter;
      if (after !== undefined) this.put(configuration, tables.event(node, { event: 'recover' }), now, after);
    }
    const result = this.resultOf(configuration.locals[node] as number, event);
    configuration.locals[node] = tables.next[result] as number;
    const end = tables.effectsFrom[result + 1] as number;
    for (let i = tables.effectsFrom[result] as number; i < end; i++) {
      this.effect(configuration, node, tables.effects[i] as number, now);
    }
    const left = configuration.left[node] ?? 0;
    if (left > 0) {
      configuration.left[node] = left - 1;
      if (left === 1) scheduleImmediate(configuration, tables.event(node, { event: 'crash' }), now, true);
    }
    return result;
  }

  /** The number, in the tables, of the result of an event in a local state of its node. */
  resultOf(local: number, event: number): number {
    const { tables } = this;
    const tossKey = tables.isPassing(event) ? `${local} ${event}` : null;
    const known =
      tossKey === null
        ? (tables.memo[(tables.row[local] as number) + (tables.column[event] as number)] as number)
        : (this.tossResults.get(tossKey) ?? -1);
    if (known >= 0) return known;
    const cells = tables.memo.length;
    const result = tables.fill(tables.to[event] as number, local, event);
    chargeWork(tables.memo.length - cells);
    if (tossKey !== null) this.tossResults.set(tossKey, result);
    this.causes[result] = { local, event };
    this.onNewStep(local, event);
    return result;
  }

  private effect(configuration: Configuration, node: number, effect: number, now: number): void {
    if (effect >= 0) {
      const to = this.tables.to[effect] as number;
      const never =
        this.delay > this.system.network.lifetime || this.timesOf(effect).every(({ what }) => what === 0);
      if (!never && this.parted?.(node, to, now) !== true) this.put(configuration, effect, now, this.delay);
      return;
    }
    const special = this.tables.specials[~effect];
    if (special === undefined) throw new Error('unreachable: an effect without an entry');
    if (special.action === 'toss') scheduleImmediate(configuration, effect, now);
    else if (special.action === 'setRandomTimer') {
      const { name } = this.tables.events[special.timer] as { readonly name: string };
      refuseRandomTimer('solve needs timers with constant delays', node, name, special.delay);
    } else {
      removeTimer(configuration, special.timer);
      if (special.action === 'setTimer') this.put(configuration, special.timer, now, special.delay);
    }
  }

  private put(configuration: Configuration, item: number, now: number, delay: number): void {
    if (now + delay === now) this.onSameTime();
    schedule(configuration, item, now + delay);
  }
}

/**
 * Charges for the successors of a configuration, by their size. A random choice costs more the more events are pending,
 * since each may split the run again: so the largest systems are refused soonest.
 */
function chargeSuccessors({ locals, items }: Configuration, successors: number): void {
  const size = 20 + locals.length + items.length;
  chargeWork(successors * size + (successors > 1 ? (size * items.length) / 6 : 0));
}

/** Takes a local step, and charges for the data that its handlers return, which is copied, checked and kept. */
const chargeLocalStep: typeof localStep = (...args) => {
  const step = localStep(...args);
  for (const { after, effects } of step.calls)
    chargeWork(40 + JSON.stringify([after.state, effects]).length / 2);
  return step;
};
