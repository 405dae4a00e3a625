/*
 * The usual way in which `explore` stores its visited states: as bit fields, which a WebAssembly loop (`../wasm/`)
 * expands. A state has a field for each node's local state, for each budget of faults, and for the number of copies of
 * each pending event (`../breadth-first-search.ts` defines these terms). A FIFO channel has one field for all its
 * messages.
 *
 * The class here coordinates the rest of the folder. `bit-layout.ts` places the fields, `transition-tables.ts` tells
 * the loop what each event does to them, and `state-store.ts` holds the states. When a field overflows, the loop stops,
 * and all states are copied to a new store with wider fields (`field-widths.ts`). If they get too large, the search
 * restarts with `../sparse-states/`.
 */
import { type Behaviour, isMessage, type PendingEvent } from '../../state-space/local-transitions.js';
import type { GlobalState } from '../../state-space/successors.js';
import { createPackedCanonicaliser, createSymmetricLayout } from '../symmetry/packed-canonical-form.js';
import { SymmetricBehaviour } from '../symmetry/symmetric-behaviour.js';
import type { Expansion, SearchProblem, VisitedStates } from '../visited-states.js';
import {
  bitsFor,
  combineMasks,
  createLayout,
  type Field,
  type Layout,
  readField,
  type Widths,
} from './bit-layout.js';
import { getChannelWidths, getInitialWidth, measureSizes, type Sizes, widenFields } from './field-widths.js';
import { StateStore } from './state-store.js';

/** A search whose packed states grow beyond this size is faster with sparse ones. */
const MAX_BYTES = 128;

export class PackedStates implements VisitedStates {
  /** With more different messages and timers, sparse states are smaller and faster. Tests change it. */
  static maxEvents = 512;

  /** Tests whether to pack the states. A reduction exists only for finitely many events, and needs the loop's masks. */
  static suits({ behaviour, reduction }: SearchProblem): boolean {
    return reduction !== undefined || behaviour.pendingEvents.length <= PackedStates.maxEvents;
  }

  layout: Layout;
  /** The bytes reserved for steps in the transition tables. */
  room = 1 << 17;
  store: StateStore;
  private readonly problem: SearchProblem;
  private readonly symmetric: SymmetricBehaviour | undefined;
  /** The behaviour's sizes when the layout was created. */
  private sizes: Sizes;
  /** The number of states repacked since all counters were last widened. */
  private repacked = 0;
  /** For each word, the bits that hold local states. */
  private nodeBits: readonly number[];
  /** The combinations of local states on which the properties have been evaluated. */
  private readonly checkedLocals = new Set<number | string>();
  private readonly cached = new Map<number | string, boolean>();

  constructor(problem: SearchProblem, start: GlobalState) {
    const { behaviour } = problem;
    this.problem = problem;
    this.symmetric = behaviour instanceof SymmetricBehaviour ? behaviour : undefined;
    const { counts, contents } = splitPending(behaviour, start);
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

  expand(from: number, until: number): Expansion {
    const next = this.store.expand(from, until);
    if (next === until) return { next };
    this.store.settle();
    const { failed, overflowed } = this.store.tables;
    if (failed || !overflowed) return { next, failed };
    if (!PackedStates.suits(this.problem)) return { next, isOutgrown: true };
    const layout = this.widenLayout();
    if (layout.bytes > MAX_BYTES && !this.problem.reduction) return { next, isOutgrown: true };
    this.repack(layout);
    return { next };
  }

  takeUnchecked(): number[] {
    const { store } = this;
    store.settle();
    return store.toCheck.splice(0).filter((number) => this.markChecked(store.stateAt(number)));
  }

  /** Returns false if a state with the same local states was marked before. */
  markChecked(words: Int32Array): boolean {
    const { size } = this.checkedLocals;
    return this.checkedLocals.add(this.localsKey(words)).size > size;
  }

  seek(from: number, until: number, wanted: number): number {
    for (;;) {
      const parent = this.store.seek(from, until, wanted);
      if (parent !== null) return parent;
      // A recomputed step overflowed the layout.
      this.repack(this.widenLayout());
    }
  }

  globalState(number: number): GlobalState {
    const { nodes, budgets, channels, pendingEvents } = this.layout;
    const state = this.store.stateAt(number);
    const valuesOf = (fields: readonly Field[]): number[] =>
      fields.map((field) => readField(state, 0, field));
    const counted = valuesOf(pendingEvents).flatMap((copies, event) => (copies > 0 ? { event, copies } : []));
    const queued = valuesOf(channels).flatMap(
      (content, channel) => this.problem.behaviour.channels?.content(channel, content) ?? [],
    );
    const remaining = valuesOf(budgets);
    const { lose } = this.problem.rules;
    return {
      locals: valuesOf(nodes),
      budgets: lose === Number.POSITIVE_INFINITY ? remaining.with(0, lose) : remaining,
      pending: [...counted, ...queued.map((event) => ({ event, copies: 1 }))],
    };
  }

  localsAt(number: number): number[] {
    return this.localsIn(this.store.stateAt(number));
  }

  cacheByLocals(number: number, compute: (number: number) => boolean): boolean {
    const key = this.localsKey(this.store.stateAt(number));
    let result = this.cached.get(key);
    if (result === undefined) {
      result = compute(number);
      this.cached.set(key, result);
    }
    return result;
  }

  exceedsCopies(number: number, copies: number): boolean {
    const words = this.store.stateAt(number);
    const { channels } = this.problem.behaviour;
    // A narrower field cannot hold more than `copies`.
    for (const field of this.layout.pendingEvents)
      if (2 ** field.bits > copies + 1 && readField(words, 0, field) > copies) return true;
    return this.layout.channels.some(
      (field, channel) => (channels?.copies(channel, readField(words, 0, field)) ?? 0) > copies,
    );
  }

  release(): void {
    this.store.release();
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

  localsIn(words: Int32Array): number[] {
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

  /** Returns a layout with room for what has overflowed. */
  private widenLayout(): Layout {
    const { overflowed } = this.store.tables;
    if (!overflowed)
      throw new Error(
        'Internal error in explore: the search stopped without an overflow or an error. Please report this bug.',
      );
    // With retransmissions, the counters overflow one after another, and repacking for each would dominate the search.
    const widensAll = 'pendingEvents' in overflowed && this.repacked > 2 * this.states + 20_000;
    if (widensAll) this.repacked = 0;
    return this.layoutFor(
      widenFields(this.layout, overflowed, this.problem.behaviour, this.sizes, widensAll),
    );
  }

  private repack(layout: Layout): void {
    const { store } = this;
    const { behaviour } = this.problem;
    // Repacking many states costs far more than unused capacity.
    this.room = Math.max(this.room, 4 * store.tables.taken, Math.floor(store.states / 4));
    this.repacked += store.states;
    this.layout = layout;
    this.sizes = measureSizes(behaviour);
    this.store = this.storeFor();
    this.store.copyFrom(store);
    // These caches are keyed by bits of the old layout.
    this.checkedLocals.clear();
    this.cached.clear();
    this.nodeBits = combineMasks(this.layout.nodes);
  }
}

/** Splits a state's pending events as the packed layout does: into counts by event, and contents by FIFO channel. */
function splitPending({ channels, pendingEvents }: Behaviour, { pending }: GlobalState) {
  const counts = new Map<number, number>();
  const contents = new Map<number, number>();
  for (const { event, copies } of pending) {
    if (channels && isMessage(pendingEvents[event] as PendingEvent)) {
      const channel = channels.of(event);
      contents.set(channel, channels.with(channel, contents.get(channel) ?? 0, event));
    } else counts.set(event, copies);
  }
  return { counts, contents };
}
