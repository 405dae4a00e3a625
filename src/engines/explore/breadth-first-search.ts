import type { System } from '../../model/system.js';
import { buildEnd } from '../end-state.js';
import type { FaultRules } from '../state-space/fault-rules.js';
import type { Behaviour } from '../state-space/local-transitions.js';
import { isMessage, type PendingEvent } from '../state-space/pending-event.js';
import { evaluatePredicate, type Predicate, type Property } from '../state-space/properties.js';
import { type GlobalState, listByzantineMessages, StateSpace } from '../state-space/successors.js';
import type { Constraint } from './constraint.js';
import {
  bitsByWord,
  bitsFor,
  createLayout,
  type Field,
  type Layout,
  valueAt,
  type Widths,
} from './packed-states/bit-layout.js';
import {
  channelWidths,
  initialWidth,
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

/** The state in which a property first failed; for `sometimes`, in which it first held. */
export interface FoundState {
  /** The number of the state, in the order in which they were found. */
  readonly number: number;
  /** How many transitions lead there, at least. */
  readonly depth: number;
}

/**
 * A breadth-first search, level by level: level `d` has the states whose shortest path from the first has `d`
 * transitions. So whatever is found first is found by a shortest path.
 */
export class Search {
  readonly behaviour: Behaviour;
  /** By the property's name. */
  readonly found = new Map<string, FoundState>();
  /** The number of the first state of each level, the last one being expanded. */
  readonly levels: number[] = [0];
  /** The number after the last state of the level that is being expanded. */
  levelEnd = 1;
  /** The number of the state that is expanded next. */
  number = 0;

  readonly rules: FaultRules;
  /** What may be left out. */
  readonly reduction: Reduction | undefined;
  private readonly properties: readonly Property[];
  readonly subject: SearchProblem;
  /** The combinations of local states that properties were asked about. */
  private readonly looked = new Set<number | string>();
  /** The bits of nodes in each word that has some. */
  private nodeBits: readonly number[] = [];
  layout: Layout;
  /** How much there was to tell apart when the layout was made. */
  private sizes: Sizes;
  /** How many bytes there are for steps. */
  room = 1 << 17;
  store: StateStore;
  /** Where some nodes are interchangeable: what they do. */
  private readonly symmetric: SymmetricBehaviour | undefined;
  /** Whether a property holds for these local states. */
  private readonly answer: (question: Predicate, locals: readonly number[]) => boolean;
  /** Which states it expands; and the answers of `within` so far, by the local states. */
  private readonly constraint: Constraint | undefined;
  private readonly answered = new Map<number | string, boolean>();
  /** How many states lie outside the constraint, of those that were due to be expanded. */
  outside = 0;
  /** The state that a property or the constraint is being asked about. */
  asking: number | undefined;

  /**
   * @param behaviour what the nodes do; it may know that some are interchangeable
   * @param reduction what may be left out, in the behaviour's numbers
   * @param constraint which states the search expands; default: all
   */
  constructor(
    system: System,
    rules: FaultRules,
    properties: readonly Property[],
    behaviour: Behaviour,
    reduction: Reduction | undefined = undefined,
    constraint: Constraint | undefined = undefined,
  ) {
    this.rules = rules;
    this.properties = properties;
    this.behaviour = behaviour;
    this.reduction = reduction;
    this.constraint = constraint;
    this.symmetric = behaviour instanceof SymmetricBehaviour ? behaviour : undefined;
    this.answer = this.symmetric
      ? createInvariantEvaluator(system, this.symmetric)
      : (question, locals) =>
          evaluatePredicate(question, buildEnd(system, behaviour.localStates(locals)), system);
    const start = new StateSpace(behaviour, rules).initial();
    const { counts, contents } = splitPending(behaviour, start);
    this.subject = {
      behaviour,
      rules,
      starting: behaviour.localStates(start.locals).flatMap(({ started }, node) => (started ? [] : node)),
      lies: listByzantineMessages(behaviour, rules),
      reduction,
      hasSleepSets: !(reduction || constraint || this.symmetric || behaviour.channels),
      asking:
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
      channels: channelWidths(behaviour),
      pendingEvents: behaviour.pendingEvents.map((_, pending) =>
        Math.max(initialWidth(behaviour, pending), bitsFor(counts.get(pending) ?? 0)),
      ),
    });
    this.nodeBits = bitsByWord(this.layout.nodes);
    this.store = this.storeFor();
    this.store.add(this.pack(start.locals, budgets, counts, contents));
    this.look(0);
  }

  /** Whether every property has its verdict. */
  get decided(): boolean {
    return this.properties.length > 0 && this.properties.every(({ name }) => this.found.has(name));
  }

  /** How many states have been found. */
  get states(): number {
    return this.store.states;
  }

  get transitions(): number {
    return this.store.transitions;
  }

  /** The memory that the states take. */
  get bytes(): number {
    return this.store.bytes;
  }

  /** How many states wait to be expanded. */
  get waiting(): number {
    return this.states - this.number;
  }

  /** Whether states were found beyond the present level. */
  get isBeyond(): boolean {
    return this.states > this.levelEnd;
  }

  /** How many levels are expanded. */
  get depth(): number {
    return this.levels.length - 1;
  }

  /** Whether some states of the present level are expanded, and others not. */
  get isAmidLevel(): boolean {
    return this.number > (this.levels.at(-1) as number);
  }

  /** Whether all states have been found. */
  get complete(): boolean {
    return this.levelEnd === this.levels.at(-1);
  }

  /** Expands up to so many states of the present level; after the last one it begins the next level. */
  advance(most: number): void {
    const until = Math.min(this.number + most, this.levelEnd);
    while (this.number < until) {
      const end = this.insideFrom(this.number, until);
      if (end === this.number) {
        this.outside += 1;
        this.number += 1;
      }
      while (this.number < end) this.expand(end);
    }
    this.store.settle();
    this.look(this.levels.length);
    if (until < this.levelEnd) return;
    this.levels.push(this.levelEnd);
    this.levelEnd = this.states;
  }

  /** Expands states up to a number, or up to where the loop has to stop. */
  private expand(until: number): void {
    this.number = this.store.expand(this.number, until);
    if (this.number === until) return;
    // What was found before comes first.
    this.store.settle();
    const { failed, outgrown } = this.store;
    if (failed) {
      this.look(this.levels.length);
      throw failed.error;
    }
    if (outgrown) this.relayout();
  }

  /** The number of the state from which another was first reached. */
  reachedFrom(number: number): number {
    // The state may be in the next level, while the present one is only partly expanded.
    const starts = [...this.levels, this.levelEnd];
    const level = starts.findLastIndex((start) => start <= number);
    const until = starts[level] as number;
    // That is not stored for each state: the level before is expanded again, to see which state leads there.
    for (let at = starts[level - 1] as number; at < until; ) {
      const end = this.insideFrom(at, until);
      const from = end === at ? undefined : this.store.seek(at, end, number);
      if (from === null) {
        // The layout was too small for a step that was worked out again.
        this.relayout();
        return this.reachedFrom(number);
      }
      if (from !== undefined && from < end) return from;
      at = Math.max(end, at + 1);
    }
    throw new Error('A state that was found cannot be reached.');
  }

  /** A state that was found, as a plain object. */
  globalState(number: number): GlobalState {
    const { nodes, budgets, channels, pendingEvents } = this.layout;
    const state = this.store.stateAt(number);
    const valuesOf = (fields: readonly Field[]): number[] => fields.map((field) => valueAt(state, 0, field));
    const counted = valuesOf(pendingEvents).flatMap((copies, event) => (copies > 0 ? { event, copies } : []));
    const queued = valuesOf(channels).flatMap(
      (content, channel) => this.behaviour.channels?.content(channel, content) ?? [],
    );
    const remaining = valuesOf(budgets);
    return {
      locals: valuesOf(nodes),
      budgets: this.rules.lose === Number.POSITIVE_INFINITY ? remaining.with(0, this.rules.lose) : remaining,
      pending: [...counted, ...queued.map((event) => ({ event, copies: 1 }))],
    };
  }

  private layoutFor(widths: Widths): Layout {
    return this.symmetric ? createSymmetricLayout(this.symmetric, widths) : createLayout(widths);
  }

  private storeFor(): StateStore {
    const represent = this.symmetric && createPackedCanonicaliser(this.symmetric, this.layout);
    return new StateStore(this.subject, this.layout, represent, this.room);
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

  /** Asks the properties about the states that were found since the last time, at a distance from the first. */
  private look(depth: number): void {
    for (const number of this.store.toAsk.splice(0)) this.lookAt(this.store.stateAt(number), number, depth);
  }

  /** Asks the properties without a verdict about a state, unless they were asked about the same local states before. */
  lookAt(words: Int32Array, number: number, depth: number): void {
    const key = this.localsKey(words);
    if (this.looked.has(key)) return;
    this.looked.add(key);
    const locals = this.localsIn(words);
    for (const property of this.properties) {
      if (this.found.has(property.name)) continue;
      const holds = this.askAbout(number, property, locals);
      if (holds === (property.kind === 'sometimes')) this.found.set(property.name, { number, depth });
    }
  }

  /** The number after the last of the states that are to be expanded, from a number on: the first may be outside. */
  private insideFrom(from: number, until: number): number {
    if (!this.constraint) return until;
    for (let number = from; number < until; number++) {
      try {
        if (!this.isInside(number, this.constraint)) return number;
      } catch (error) {
        if (number === from) throw error;
        // The states before come first: it is asked again after them.
        this.asking = undefined;
        return number;
      }
    }
    return until;
  }

  /** Whether the constraint holds in a state. */
  private isInside(number: number, { within, copies }: Constraint): boolean {
    const words = this.store.stateAt(number);
    return this.copiesIn(words, copies) <= copies && (!within || this.isWithin(words, number, within));
  }

  private isWithin(words: Int32Array, number: number, within: Predicate): boolean {
    const key = this.localsKey(words);
    let answer = this.answered.get(key);
    if (answer === undefined) {
      answer = this.askAbout(number, within, this.localsIn(words));
      this.answered.set(key, answer);
    }
    return answer;
  }

  /** The largest number of copies of one message in flight; it is exact only above `atLeast`. */
  private copiesIn(words: Int32Array, atLeast: number): number {
    const { channels, pendingEvents } = this.layout;
    let most = 0;
    // A narrower field cannot hold more than `atLeast`.
    for (const field of pendingEvents)
      if (2 ** field.bits > atLeast + 1) most = Math.max(most, valueAt(words, 0, field));
    for (const [channel, field] of channels.entries()) {
      most = Math.max(most, this.behaviour.channels?.copies(channel, valueAt(words, 0, field)) ?? 0);
    }
    return most;
  }

  private askAbout(number: number, question: Predicate, locals: readonly number[]): boolean {
    this.asking = number;
    const answer = this.answer(question, locals);
    this.asking = undefined;
    return answer;
  }

  private localsIn(words: Int32Array): number[] {
    return this.layout.nodes.map((field) => valueAt(words, 0, field));
  }

  /** A key for the local states in a state: the bits of the nodes. */
  private localsKey(words: Int32Array): number | string {
    const [first = 0, second = 0] = this.nodeBits;
    const low = (words[0] as number) & first;
    if (this.nodeBits.length === 1) return low;
    // Up to 53 bits are exact in one number, which is found sooner than a text.
    if (this.nodeBits.length === 2 && second >>> 21 === 0)
      return ((words[1] as number) & second) * 2 ** 32 + (low >>> 0);
    return this.nodeBits.map((bits, k) => (words[k] as number) & bits).join();
  }

  /** Makes a layout that has room for what the present one is too small for, and packs all states again. */
  private relayout(): void {
    const { behaviour, store, layout } = this;
    if (!store.outgrown) throw new Error('The loop stopped without a reason.');
    // To pack many states again costs far more than room that is never used.
    this.room = Math.max(this.room, 4 * store.steps, Math.floor(store.states / 4));
    this.layout = this.layoutFor(widenFields(layout, store.outgrown, behaviour, this.sizes));
    this.sizes = measureSizes(behaviour);
    this.store = this.storeFor();
    this.store.takeOver(store);
    // The keys are bits of the old layout, so properties are asked again; they answer the same.
    this.looked.clear();
    this.answered.clear();
    this.nodeBits = bitsByWord(this.layout.nodes);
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
