import type { FaultRules } from '../state-space/fault-rules.js';
import type { Behaviour } from '../state-space/local-transitions.js';
import { isMessage, type PendingEvent } from '../state-space/pending-event.js';
import { evaluateOnLocals, type Predicate, type Property } from '../state-space/properties.js';
import { type GlobalState, listByzantineMessages, StateSpace } from '../state-space/successors.js';
import type { Constraint } from './constraint.js';
import {
  bitsFor,
  combineMasks,
  createLayout,
  type Field,
  type Layout,
  readField,
  type Widths,
} from './packed-states/bit-layout.js';
import {
  getChannelWidths,
  getInitialWidth,
  measureSizes,
  type Sizes,
  widenFields,
} from './packed-states/field-widths.js';
import { StateStore } from './packed-states/state-store.js';
import type { SearchProblem } from './packed-states/transition-tables.js';
import { runWarmUpWalks } from './packed-states/warm-up-walks.js';
import type { Reduction } from './reduction/plan-reductions.js';
import { createPackedCanonicaliser, createSymmetricLayout } from './symmetry/packed-canonical-form.js';
import { createInvariantEvaluator } from './symmetry/property-invariance.js';
import { SymmetricBehaviour } from './symmetry/symmetric-behaviour.js';

/** The first state that violates an `always` property or satisfies a `sometimes` property. */
export interface FoundState {
  /** States are numbered in order of discovery. */
  readonly number: number;
  /** The length of a shortest path to it. */
  readonly depth: number;
}

/**
 * A level-by-level breadth-first search over packed states. Level `d` holds the states at distance `d` from the
 * initial state.
 */
export class Search {
  readonly behaviour: Behaviour;
  /** By property name. */
  readonly found = new Map<string, FoundState>();
  /** The number of the first state of each level. The last level is being expanded. */
  readonly levels: number[] = [0];
  /** The exclusive end of the current level. */
  levelEnd = 1;
  /** The next state to expand. */
  number = 0;

  private readonly properties: readonly Property[];
  readonly problem: SearchProblem;
  /** The combinations of local states on which the properties have been evaluated. */
  private readonly checkedLocals = new Set<number | string>();
  /** For each word, the bits that hold local states. */
  private nodeBits: readonly number[] = [];
  layout: Layout;
  /** The behaviour's sizes when the layout was created. */
  private sizes: Sizes;
  /** The bytes reserved for steps in the transition tables. */
  room = 1 << 17;
  store: StateStore;
  private readonly symmetric: SymmetricBehaviour | undefined;
  private readonly evaluate: (predicate: Predicate, locals: readonly number[]) => boolean;
  private readonly constraint: Constraint | undefined;
  private readonly withinCache = new Map<number | string, boolean>();
  /** How many states were left unexpanded because they are outside the constraint. */
  outside = 0;
  /** The state on which a predicate is being evaluated, for error traces. */
  evaluating: number | undefined;

  /**
   * @param behaviour a SymmetricBehaviour enables symmetry reduction
   * @param reduction in the behaviour's numbering
   */
  constructor(
    rules: FaultRules,
    properties: readonly Property[],
    behaviour: Behaviour,
    reduction?: Reduction,
    constraint?: Constraint,
  ) {
    this.properties = properties;
    this.behaviour = behaviour;
    this.constraint = constraint;
    this.symmetric = behaviour instanceof SymmetricBehaviour ? behaviour : undefined;
    this.evaluate = this.symmetric
      ? createInvariantEvaluator(this.symmetric)
      : (predicate, locals) => evaluateOnLocals(predicate, behaviour, locals);
    const start = new StateSpace(behaviour, rules).initial();
    const { counts, contents } = splitPending(behaviour, start);
    this.problem = {
      behaviour,
      rules,
      starting: behaviour.localStates(start.locals).flatMap(({ started }, node) => (started ? [] : node)),
      lies: listByzantineMessages(behaviour, rules),
      reduction,
      hasSleepSets: !(reduction || constraint || this.symmetric || behaviour.channels),
      checkMode:
        properties.length === 0
          ? 'nothing'
          : properties.every(({ sees }) => sees === 'decisions')
            ? 'decisions'
            : 'all',
    };
    runWarmUpWalks(behaviour, rules.lose > 0);
    // An unlimited number of losses needs no counter.
    const budgets = start.budgets.map((budget) => (budget === Number.POSITIVE_INFINITY ? 0 : budget));
    this.sizes = measureSizes(behaviour);
    this.layout = this.layoutFor({
      nodes: behaviour.locals.map((locals) => bitsFor(locals.length - 1)),
      budgets: budgets.map(bitsFor),
      channels: getChannelWidths(behaviour),
      pendingEvents: behaviour.pendingEvents.map((_, pending) =>
        Math.max(getInitialWidth(behaviour, pending), bitsFor(counts.get(pending) ?? 0)),
      ),
    });
    this.nodeBits = combineMasks(this.layout.nodes);
    this.store = this.storeFor();
    this.store.add(this.pack(start.locals, budgets, counts, contents));
    this.checkNewStates(0);
  }

  /** Whether every property has its verdict. */
  get decided(): boolean {
    return this.properties.length > 0 && this.properties.every(({ name }) => this.found.has(name));
  }

  get states(): number {
    return this.store.states;
  }

  get transitions(): number {
    return this.store.transitions;
  }

  get bytes(): number {
    return this.store.bytes;
  }

  /** The number of states that are not expanded yet. */
  get waiting(): number {
    return this.states - this.number;
  }

  /** Whether states of the next level have been found. */
  get hasNextLevel(): boolean {
    return this.states > this.levelEnd;
  }

  /** The number of fully expanded levels. */
  get depth(): number {
    return this.levels.length - 1;
  }

  /** Whether the current level is partly expanded. */
  get isMidLevel(): boolean {
    return this.number > (this.levels.at(-1) as number);
  }

  /** Whether all states have been found. */
  get complete(): boolean {
    return this.levelEnd === this.levels.at(-1);
  }

  /** Expands up to `maxStates` states of the current level, and begins the next level after the last one. */
  advance(maxStates: number): void {
    const until = Math.min(this.number + maxStates, this.levelEnd);
    while (this.number < until) {
      const end = this.endOfInside(this.number, until);
      if (end === this.number) {
        this.outside += 1;
        this.number += 1;
      }
      while (this.number < end) this.expand(end);
    }
    this.store.settle();
    this.checkNewStates(this.levels.length);
    if (until < this.levelEnd) return;
    this.levels.push(this.levelEnd);
    this.levelEnd = this.states;
  }

  /** Expands the states before `until`, or fewer if the loop has to stop. */
  private expand(until: number): void {
    this.number = this.store.expand(this.number, until);
    if (this.number === until) return;
    // Earlier successors must be stored and checked before an error is reported.
    this.store.settle();
    const { failed, overflowed } = this.store.tables;
    if (failed) {
      this.checkNewStates(this.levels.length);
      throw failed.error;
    }
    if (overflowed) this.relayout();
  }

  /** Returns the state from which `number` was first reached. */
  findParent(number: number): number {
    // The state may be in the next level while the current one is only partly expanded.
    const starts = [...this.levels, this.levelEnd];
    const level = starts.findLastIndex((start) => start <= number);
    const until = starts[level] as number;
    // Parents are not stored, to save memory, so the previous level is expanded again.
    for (let at = starts[level - 1] as number; at < until; ) {
      const end = this.endOfInside(at, until);
      const from = end === at ? undefined : this.store.seek(at, end, number);
      if (from === null) {
        // A recomputed step overflowed the layout.
        this.relayout();
        return this.findParent(number);
      }
      if (from !== undefined && from < end) return from;
      at = Math.max(end, at + 1);
    }
    throw new Error('Internal error in explore: a visited state has no predecessor. Please report this bug.');
  }

  /** Unpacks a stored state. */
  globalState(number: number): GlobalState {
    const { nodes, budgets, channels, pendingEvents } = this.layout;
    const state = this.store.stateAt(number);
    const valuesOf = (fields: readonly Field[]): number[] =>
      fields.map((field) => readField(state, 0, field));
    const counted = valuesOf(pendingEvents).flatMap((copies, event) => (copies > 0 ? { event, copies } : []));
    const queued = valuesOf(channels).flatMap(
      (content, channel) => this.behaviour.channels?.content(channel, content) ?? [],
    );
    const remaining = valuesOf(budgets);
    const { lose } = this.problem.rules;
    return {
      locals: valuesOf(nodes),
      budgets: lose === Number.POSITIVE_INFINITY ? remaining.with(0, lose) : remaining,
      pending: [...counted, ...queued.map((event) => ({ event, copies: 1 }))],
    };
  }

  private layoutFor(widths: Widths): Layout {
    return this.symmetric ? createSymmetricLayout(this.symmetric, widths) : createLayout(widths);
  }

  private storeFor(): StateStore {
    const represent = this.symmetric && createPackedCanonicaliser(this.symmetric, this.layout);
    return new StateStore(this.problem, this.layout, represent, this.room);
  }

  private pack(
    locals: readonly number[],
    remaining: readonly number[],
    counts: ReadonlyMap<number, number>,
    contents: ReadonlyMap<number, number>,
  ): Int32Array {
    const { words, nodes, budgets, channels, pendingEvents } = this.layout;
    const state = new Int32Array(words);
    const put = (fields: readonly Field[], values: Iterable<readonly [number, number]>): void => {
      for (const [at, value] of values) {
        const { word, shift } = fields[at] as Field;
        state[word] = (state[word] as number) | (value << shift);
      }
    };
    put(nodes, locals.entries());
    put(budgets, remaining.entries());
    put(pendingEvents, counts);
    put(channels, contents);
    return state;
  }

  /** Evaluates the properties on the states found since the last call, which are at distance `depth`. */
  private checkNewStates(depth: number): void {
    for (const number of this.store.toCheck.splice(0))
      this.checkState(this.store.stateAt(number), number, depth);
  }

  /** Evaluates the undecided properties on a state, unless its local states have been seen before. */
  checkState(words: Int32Array, number: number, depth: number): void {
    const key = this.localsKey(words);
    if (this.checkedLocals.has(key)) return;
    this.checkedLocals.add(key);
    const locals = this.localsIn(words);
    for (const property of this.properties) {
      if (this.found.has(property.name)) continue;
      const holds = this.evaluateAt(number, property, locals);
      if (holds === (property.kind === 'sometimes')) this.found.set(property.name, { number, depth });
    }
  }

  /** Returns the exclusive end of the consecutive states from `from` that satisfy the constraint. */
  private endOfInside(from: number, until: number): number {
    if (!this.constraint) return until;
    for (let number = from; number < until; number++) {
      try {
        if (!this.isInside(number, this.constraint)) return number;
      } catch (error) {
        if (number === from) throw error;
        // Expand the earlier states first. The constraint throws again when this one is reached.
        this.evaluating = undefined;
        return number;
      }
    }
    return until;
  }

  private isInside(number: number, { within, copies }: Constraint): boolean {
    const words = this.store.stateAt(number);
    return this.maxCopies(words, copies) <= copies && (!within || this.isWithin(words, number, within));
  }

  private isWithin(words: Int32Array, number: number, within: Predicate): boolean {
    const key = this.localsKey(words);
    let result = this.withinCache.get(key);
    if (result === undefined) {
      result = this.evaluateAt(number, within, this.localsIn(words));
      this.withinCache.set(key, result);
    }
    return result;
  }

  /** Returns the largest number of copies of one message in flight. The result is exact only above `atLeast`. */
  private maxCopies(words: Int32Array, atLeast: number): number {
    const { channels, pendingEvents } = this.layout;
    let max = 0;
    // A narrower field cannot hold more than `atLeast`.
    for (const field of pendingEvents)
      if (2 ** field.bits > atLeast + 1) max = Math.max(max, readField(words, 0, field));
    for (const [channel, field] of channels.entries()) {
      max = Math.max(max, this.behaviour.channels?.copies(channel, readField(words, 0, field)) ?? 0);
    }
    return max;
  }

  private evaluateAt(number: number, predicate: Predicate, locals: readonly number[]): boolean {
    this.evaluating = number;
    const result = this.evaluate(predicate, locals);
    this.evaluating = undefined;
    return result;
  }

  private localsIn(words: Int32Array): number[] {
    return this.layout.nodes.map((field) => readField(words, 0, field));
  }

  /** Returns a key for the local states of a packed state. */
  private localsKey(words: Int32Array): number | string {
    const [first = 0, second = 0] = this.nodeBits;
    const low = (words[0] as number) & first;
    if (this.nodeBits.length === 1) return low;
    // Up to 53 bits fit in a number, which is a faster key than a string.
    if (this.nodeBits.length === 2 && second >>> 21 === 0)
      return ((words[1] as number) & second) * 2 ** 32 + (low >>> 0);
    return this.nodeBits.map((bits, k) => (words[k] as number) & bits).join();
  }

  /** Widens the layout after an overflow, and repacks all states. */
  private relayout(): void {
    const { behaviour, store, layout } = this;
    const { overflowed, taken } = store.tables;
    if (!overflowed)
      throw new Error(
        'Internal error in explore: the search stopped without an overflow or an error. Please report this bug.',
      );
    // Repacking many states costs far more than unused capacity.
    this.room = Math.max(this.room, 4 * taken, Math.floor(store.states / 4));
    this.layout = this.layoutFor(widenFields(layout, overflowed, behaviour, this.sizes));
    this.sizes = measureSizes(behaviour);
    this.store = this.storeFor();
    this.store.copyFrom(store);
    // These caches are keyed by bits of the old layout.
    this.checkedLocals.clear();
    this.withinCache.clear();
    this.nodeBits = combineMasks(this.layout.nodes);
  }
}

/** Splits a state's pending events as the packed layout does: into counts by event, and contents by FIFO channel. */
function splitPending({ channels, pendingEvents }: Behaviour, { pending }: GlobalState) {
  const [counts, contents] = [new Map<number, number>(), new Map<number, number>()];
  for (const { event, copies } of pending) {
    if (channels && isMessage(pendingEvents[event] as PendingEvent)) {
      const channel = channels.of(event);
      contents.set(channel, channels.with(channel, contents.get(channel) ?? 0, event));
    } else counts.set(event, copies);
  }
  return { counts, contents };
}
