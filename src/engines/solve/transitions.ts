/*
 * The successor function of `solve`, for `propagate-probabilities.ts` and `markov-chain/build-chain.ts`. It takes the
 * first pending event of a configuration (`configuration.ts`), and returns each possible result with its probability.
 * Events and their order are those of `run` with constant delays. A *step* is a node's reaction to one event in one
 * local state, which `../simulate/step-cache.ts` computes once and numbers.
 *
 * Losses and random crashes are decided when the event is due, not when it is scheduled. Branching late keeps the
 * number of configurations small. For example, a broadcast to three nodes has one successor instead of eight. Each of
 * its messages branches later, into a loss with probability p and a delivery with probability 1 − p.
 */
import type { NodeEvent } from '../../model/event.js';
import type { Network } from '../../model/network.js';
import { localStep } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import { addTime, roundTime } from '../../model/time.js';
import { createPartitionTest } from '../faults/partitions.js';
import { checkTossSides, refuseRandomTimer } from '../random/unsupported-randomness.js';
import { type LocalEffect, StepCache } from '../simulate/step-cache.js';
import { add, complement, constantPolynomial, multiply, ONE, type Polynomial } from './algebra/polynomial.js';
import { rational } from './algebra/rational-number.js';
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
import type { Unknowns } from './unknowns.js';
import { chargeWork } from './work-limit.js';

/** A successor configuration with its probability. */
export interface Branch extends Chance<Configuration> {
  /** The index of the step in the step cache, or null if a message was lost or a crash did not happen. */
  readonly step: number | null;
}

export class Transitions {
  readonly tables: StepCache;
  /** For each cached step, its event and the local state it starts from. */
  readonly causes: { readonly local: number; readonly event: number }[] = [];
  /** Called the first time that an event is applied to a local state. */
  onNewStep: (local: number, event: number) => void = () => {};
  /** Called when an event is scheduled with zero delay. */
  onSameTime: () => void = () => {};
  private readonly system: System;
  private readonly delay: number;
  private readonly arrivals: ReturnType<typeof createArrivalChances>;
  private readonly isPartitioned: ReturnType<typeof createPartitionTest>;
  private readonly unknowns: Unknowns;
  /** For each node that can crash, the probability that it does. */
  private readonly crashChances: ReadonlyMap<number, readonly Chance<number>[]>;
  /** Steps by local state and face. A cache column per face would take memory quadratic in the sides of a toss. */
  private readonly tossResults = new Map<string, number>();

  constructor(system: System, delay: number, unknowns: Unknowns) {
    this.system = system;
    this.delay = delay;
    this.tables = new StepCache(system, Number.MAX_SAFE_INTEGER, chargeLocalStep);
    this.unknowns = unknowns;
    this.arrivals = createArrivalChances(system.network, unknowns);
    this.isPartitioned = createPartitionTest(system);
    const { crash } = system.faults;
    this.crashChances = new Map(crash.map((one) => [one.node, bernoulli(unknowns.crash(one))]));
  }

  /** Whether any loss, duplication or crash may be random. */
  hasRandomFaults(): boolean {
    if (typeof this.system.network.loss !== 'number') return true;
    return [this.arrivals(0, 0), ...this.crashChances.values()].some(({ length }) => length > 1);
  }

  initial(): Configuration {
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
      else if ('at' in crash) schedule(configuration, event, roundTime(when));
      else configuration.left[crash.node] = when;
    }
    return configuration;
  }

  /**
   * Returns the successors that result from the first pending event.
   *
   * @throws ProtocolError if a handler breaks a rule
   */
  next(configuration: Configuration): Branch[] {
    const item = configuration.items[0] as number;
    const now = configuration.dues[0] as number;
    const taken = copyConfiguration(configuration);
    removeFirstEvent(taken);
    if (item < 0) return this.faces(taken, ~item, now);
    if (item >= DUPLICATE)
      return [{ what: taken, step: this.applyEvent(taken, item - DUPLICATE, now), chance: ONE }];
    const chances = this.occurrences(item);
    chargeSuccessors(taken, chances.length);
    return chances.map(({ what: times, chance }) => {
      if (times === 0) return { what: taken, step: null, chance };
      const what = copyConfiguration(taken);
      if (times === 2) scheduleDuplicate(what, item, now);
      return { what, step: this.applyEvent(what, item, now), chance };
    });
  }

  /**
   * The distribution of how many times an event occurs: a message may be lost or duplicated, and a crash may not
   * happen.
   */
  private occurrences(item: number): readonly Chance<number>[] {
    const event = this.tables.events[item] as NodeEvent;
    if (event.event === 'crash') {
      return this.crashChances.get(this.tables.to[item] as number) as readonly Chance<number>[];
    }
    if (event.event !== 'message') return [{ what: 1, chance: ONE }];
    return this.arrivals(event.from, this.tables.to[item] as number);
  }

  private faces(configuration: Configuration, special: number, now: number): Branch[] {
    const toss = this.tables.localEffects[special];
    if (toss?.action !== 'toss') throw new Error('unreachable: the pending event is not a toss');
    checkTossSides('solve branches on every face of a toss', toss.node, toss);
    chargeSuccessors(configuration, toss.sides);
    return listTossChances(toss, this.unknowns).map(({ what: face, chance }) => {
      const what = copyConfiguration(configuration);
      const event =
        toss.faces.get(face) ?? this.tables.newEvent(toss.node, { event: 'toss', name: toss.name, face });
      toss.faces.set(face, event);
      return { what, step: this.applyEvent(what, event, now), chance };
    });
  }

  /** Applies an event to `configuration` in place and returns the index of the step. */
  private applyEvent(configuration: Configuration, event: number, now: number): number {
    const { tables, system } = this;
    const node = tables.to[event] as number;
    if (tables.events[event]?.event === 'crash') {
      removeNodeTimers(configuration, node, tables);
      if (configuration.left.length > 0) configuration.left[node] = 0;
      const after = system.faults.crash.find((crash) => crash.node === node)?.recoverAfter;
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

  /** Returns the index of the step that `event` causes in state `local`, computing it on first use. */
  resultOf(local: number, event: number): number {
    const { tables } = this;
    const tossKey = tables.isUncached(event) ? `${local} ${event}` : null;
    const known = tossKey === null ? tables.lookUp(local, event) : (this.tossResults.get(tossKey) ?? -1);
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
        this.delay > this.system.network.lifetime || this.occurrences(effect).every(({ what }) => what === 0);
      if (!never && this.isPartitioned?.(node, to, now) !== true)
        this.put(configuration, effect, now, this.delay);
      return;
    }
    const special = this.tables.localEffects[~effect] as LocalEffect;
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
    const due = addTime(now, delay);
    if (due === now) this.onSameTime();
    schedule(configuration, item, due);
  }
}

/**
 * Charges for successors by their size. A random choice costs more when more events are pending, since each may branch
 * again. This refuses the largest systems soonest.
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

/** One result of a random choice, with its probability as a polynomial in the unknowns. */
export interface Chance<What> {
  readonly chance: Polynomial;
  readonly what: What;
}

const dropImpossible = <What>(chances: Chance<What>[]): Chance<What>[] =>
  chances.filter(({ chance }) => chance.terms.size > 0);

/** The distribution of a toss over its faces. */
function listTossChances(
  { name, sides, chance }: Extract<LocalEffect, { action: 'toss' }>,
  unknowns: Unknowns,
): Chance<number>[] {
  const one = unknowns.flip(name, chance);
  if (one !== undefined) return bernoulli(one);
  const each = constantPolynomial(rational(1n, BigInt(sides)));
  return Array.from({ length: sides }, (_, what) => ({ what, chance: each }));
}

/** The distribution that is 1 with probability `yes`, and otherwise 0. */
const bernoulli = (yes: Polynomial): Chance<number>[] =>
  dropImpossible([
    { what: 0, chance: complement(yes) },
    { what: 1, chance: yes },
  ]);

/** The distribution of the number of copies of a message that arrive over a link. */
function createArrivalChances(
  { loss }: Network,
  unknowns: Unknowns,
): (from: number, to: number) => Chance<number>[] {
  const twice = unknowns.duplication();
  const byRate = new Map<number, Chance<number>[]>();
  return (from, to) => {
    const rate = typeof loss === 'number' ? loss : (loss[from]?.[to] as number);
    const known = byRate.get(rate) ?? listCopyChances(unknowns.loss(rate), twice);
    byRate.set(rate, known);
    return known;
  };
}

/** Each copy is lost independently. */
function listCopyChances(lost: Polynomial, twice: Polynomial): Chance<number>[] {
  const arrives = complement(lost);
  const once = complement(twice);
  const two = (a: Polynomial, b: Polynomial) => multiply(twice, multiply(a, b));
  const one = two(lost, arrives);
  return dropImpossible([
    { what: 0, chance: add(multiply(once, lost), two(lost, lost)) },
    { what: 1, chance: add(multiply(once, arrives), add(one, one)) },
    { what: 2, chance: two(arrives, arrives) },
  ]);
}
