/*
 * The option `workers` of `explore`. A search begins on one thread (`../breadth-first-search.ts`). Once it is large
 * enough, `ParallelSearch` continues it on several threads that share one WebAssembly memory with the transition
 * tables, the packed states and their hash index. Index entries are claimed by compare-and-swap, so no state is stored
 * twice and there are no locks.
 *
 * Work proceeds in rounds, in which every thread takes chunks of the current level. Only the main thread calls
 * handlers, so a worker *defers* a state that needs a missing table entry. Between rounds the main thread expands those
 * states, and evaluates the properties. When the index is full, all threads help to rebuild it. Levels, states,
 * transitions and verdicts do not depend on the number of threads; only the order within a level does.
 */
import { AddressSpaceError } from '../../../util/resources/address-space.js';
import { chooseWorkerCount } from '../../../util/resources/worker-count.js';
import type { BreadthFirstSearch } from '../breadth-first-search.js';
import { PackedStates } from '../packed-states/packed-states.js';
import { TransitionTables } from '../packed-states/transition-tables.js';
import { startThreads, type Threads } from './threads.node.js';
import { CONTROL, processChunks, type RoundResult, type WorkerReport } from './work-sharing.js';

/** With fewer states, communication would take longer than the search. */
const MIN_STATES = 20_000;
/** The capacity reserved per thread and round, in states. */
const ROOM = 1 << 17;
/** What `makeRoom` returns when it has allocated a new index. */
const NEW_INDEX = 2;

/** Thrown if the parallel search cannot continue, and must be restarted on one thread. */
export class SingleThreadRequired extends Error {}

export class ParallelSearch {
  readonly found: BreadthFirstSearch['found'];
  isMidLevel: boolean;
  /** Always 0: a search with a constraint has one thread. */
  readonly outside = 0;
  private readonly search: BreadthFirstSearch;
  private readonly packed: PackedStates;
  private readonly threads: Threads;
  private readonly tables: TransitionTables;
  private readonly toCheck: number[] = [];
  /** The workers' latest reports. */
  private reports: readonly WorkerReport[] = [];
  /** The next state to expand, and the exclusive end of the level. */
  private number: number;
  private levelEnd: number;
  /** The numbers of expanded levels and states, and of transitions before the workers joined. */
  depth: number;
  private expanded: number;
  private readonly before: number;
  /** The number of states when the current level began. */
  private known: number;

  constructor(search: BreadthFirstSearch, packed: PackedStates, threads: Threads) {
    this.search = search;
    this.packed = packed;
    this.threads = threads;
    this.found = search.found;
    this.isMidLevel = search.isMidLevel;
    this.number = search.number;
    this.levelEnd = search.levelEnd;
    this.depth = search.depth;
    this.expanded = search.number;
    this.known = search.levelEnd;
    this.before = search.transitions;
    const { layout, room } = packed;
    const calls = {
      canonicalise: () => undefined,
      breakTies: () => undefined,
      dropOlder: (count: number) => count,
      reportState: (number: number) => this.toCheck.push(number),
    };
    this.tables = new TransitionTables(search.problem, layout, room, calls, {});
    const { wasm } = this.tables;
    wasm.set('numbers', wasm.allocate(4));
    const own = Array.from({ length: threads.count - 1 }, () =>
      wasm.allocate(wasm.loop.rowOf() + 4 * layout.nodes.length),
    );
    wasm.set('states', wasm.allocate(0));
    wasm.loop.begin(1024);
    const settings = wasm.settings;
    threads.configure(
      own.map((at) => ({
        memory: wasm.memory,
        words: layout.words,
        bytes: layout.bytes,
        settings,
        own: at + 64,
      })),
    );
    this.copyStates();
    // Fill the tables in advance, since workers defer any state with a missing entry.
    this.tables.fillCached();
  }

  get decided(): boolean {
    return this.search.decided;
  }

  get states(): number {
    return this.reports.reduce((sum, { found }) => sum + found, this.tables.wasm.get('found'));
  }

  get transitions(): number {
    return this.reports.reduce(
      (sum, one) => sum + one.transitions,
      this.before + this.tables.wasm.transitions,
    );
  }

  get bytes(): number {
    const { wasm } = this.tables;
    return wasm.stored * this.end + wasm.indexBytes;
  }

  /** The number of states not expanded yet; approximate in the middle of a level. */
  get waiting(): number {
    return this.states - this.expanded;
  }

  get complete(): boolean {
    return !this.isMidLevel && this.states === this.expanded;
  }

  /** Whether states of the next level have been found. */
  get hasNextLevel(): boolean {
    return this.states > this.known;
  }

  /** The exclusive end of the state numbers, including unused slots. */
  private get end(): number {
    const { wasm } = this.tables;
    return wasm.words[wasm.get('numbers') >> 2] as number;
  }

  /** Expands about `maxStates` states of the current level, and begins the next level after the last one. */
  advance(maxStates: number): void {
    const until = Math.min(this.number + maxStates, this.levelEnd);
    this.isMidLevel = true;
    this.round(this.number, until);
    this.expanded = Math.min(this.known, this.expanded + until - this.number);
    this.number = until;
    if (until < this.levelEnd) return;
    this.expanded = this.known;
    this.known = this.states;
    this.levelEnd = this.end;
    this.depth += 1;
    this.isMidLevel = false;
  }

  private round(from: number, until: number): void {
    const { threads, tables, toCheck } = this;
    this.makeRoom(ROOM * threads.count);
    const { own, reports } = this.share(from, until, false);
    if (tables.overflowed || tables.failed) throw new SingleThreadRequired();
    this.reports = reports;
    const all = [own, ...reports];
    const left = threads.control[CONTROL.next] as number;
    for (const number of [toCheck.splice(0), ...reports.map((one) => one.toCheck)].flat())
      this.reportState(number);
    this.expandDeferred(all.flatMap(({ deferred }) => deferred));
    // If the memory filled up, some chunks and buffered states may remain.
    if (left < until || all.some(({ isFull }) => isFull)) this.round(Math.min(left, until), until);
  }

  /** Has all threads expand, or reindex, the states in [from, until). */
  private share(
    from: number,
    until: number,
    isReindexing: boolean,
  ): { readonly own: RoundResult; readonly reports: readonly WorkerReport[] } {
    const { threads, tables } = this;
    const { wasm } = tables;
    const { control } = threads;
    control[CONTROL.next] = from;
    control[CONTROL.end] = until;
    control[CONTROL.index] = wasm.get('table');
    control[CONTROL.buckets] = wasm.get('buckets');
    control[CONTROL.room] = wasm.get('room');
    control[CONTROL.reindexing] = Number(isReindexing);
    threads.begin();
    const own = processChunks(wasm, control);
    const reports = threads.wait();
    if (reports === undefined) throw new SingleThreadRequired();
    return { own, reports };
  }

  private makeRoom(more: number): void {
    const made = this.tables.wasm.loop.makeRoom(more);
    if (made === 0) throw new SingleThreadRequired();
    if (made === NEW_INDEX) this.share(0, this.end, true);
  }

  /** Expands the states that workers deferred, given as flattened [from, until) pairs. */
  private expandDeferred(ranges: readonly number[]): void {
    const { tables, toCheck } = this;
    const { wasm } = tables;
    const { loop } = wasm;
    const settle = (): void => {
      while (!loop.finish()) {
        loop.endRound();
        this.makeRoom(ROOM);
      }
    };
    for (let i = 0; i < ranges.length; i += 2) {
      const until = ranges[i + 1] as number;
      for (let at = ranges[i] as number; at < until; ) {
        at += loop.expand(wasm.addressOf(at), until - at);
        if (at < until) settle();
        if (tables.overflowed || tables.failed) throw new SingleThreadRequired();
      }
    }
    settle();
    loop.endRound();
    for (const number of toCheck.splice(0)) this.reportState(number);
  }

  private reportState(number: number): void {
    const words = this.tables.wasm.stateAt(number);
    if (this.packed.markChecked(words))
      this.search.checkState(this.packed.localsIn(words), number, this.depth + 1);
  }

  /** Copies the states found so far into the shared memory, in order. */
  private copyStates(): void {
    const { wasm } = this.tables;
    this.makeRoom(this.search.states + ROOM);
    for (const { wasm: from } of this.packed.store.segments)
      for (const states of from.chunks()) wasm.insert(states, false);
    wasm.loop.endRound();
  }
}

/** The worker threads. They start up while the main thread searches, and then join it. */
export class SearchWorkers {
  private readonly minStates: number;
  private threads: Threads | undefined;

  /**
   * @param requested the number of threads, including the main one
   * @param minStates the number of states from which they join
   */
  constructor(requested: number, minStates: number = MIN_STATES) {
    const { count, warning } = chooseWorkerCount('explore', requested, 1);
    // At once, because the process may not live to return a result.
    if (warning !== undefined) console.warn(warning);
    this.minStates = minStates;
    this.threads = count > 1 ? startThreads(count) : undefined;
    if (this.threads) abandoned.register(this, this.threads, this);
  }

  /**
   * Returns a parallel search once the search is large enough and the workers are ready, and otherwise `search`
   * itself. Only packed states can be shared.
   */
  join(search: BreadthFirstSearch): BreadthFirstSearch | ParallelSearch {
    const { threads } = this;
    if (!threads || search.states < this.minStates || search.complete || !threads.areReady()) return search;
    if (!(search.visited instanceof PackedStates)) return search;
    try {
      return new ParallelSearch(search, search.visited, threads);
    } catch (error) {
      if (!(error instanceof AddressSpaceError || error instanceof SingleThreadRequired)) throw error;
      // There is no room for a shared copy of the states.
      this.end();
      return search;
    }
  }

  end(): void {
    abandoned.unregister(this);
    this.threads?.end();
    this.threads = undefined;
  }
}

/** Ends the threads of a search that was abandoned, as when its cell was interrupted. */
const abandoned = new FinalizationRegistry((threads: Threads) => threads.end());
