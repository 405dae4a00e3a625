import type { Search } from '../breadth-first-search.js';
import { TransitionTables } from '../packed-states/transition-tables.js';
import { startThreads, type Threads } from './threads.node.js';
import { CONTROL, processChunks, type RoundResult, type WorkerReport } from './work-sharing.js';

/** With fewer states, communication would take longer than the search. */
const ENOUGH = 20_000;
/** For how many new states of each thread there is room in a round. */
const ROOM = 1 << 17;
/** What the loop answers where it has begun a new index. */
const NEW_INDEX = 2;

/** Thrown where several threads cannot go on but a single one can, from the beginning. */
export class SingleThreadRequired extends Error {}

/**
 * Continues a search with several threads, which share one memory: its tables, the states and their index. A free place of the
 * index is taken by compare-and-swap, so no state is stored twice, and there are no locks.
 *
 * The work is done in rounds. In each, every thread takes one part of the level after another. Only the first one calls
 * handlers; between two rounds it does what others had to leave, and asks the properties. Where the index is full, all threads
 * enter the states into a larger one. Levels, states, transitions and verdicts are the same for any number of threads; only the
 * order within a level differs.
 */
export class ParallelSearch {
  readonly found: Search['found'];
  isAmidLevel: boolean;
  /** Always 0: a search with a constraint has one thread. */
  readonly outside = 0;
  private readonly search: Search;
  private readonly threads: Threads;
  private readonly tables: TransitionTables;
  private readonly toAsk: number[] = [];
  /** What other threads last reported. */
  private reports: readonly WorkerReport[] = [];
  /** The number of the next state to be expanded, and the one after the level. */
  private number: number;
  private levelEnd: number;
  /** How many levels are expanded, and how many states these have; how many transitions there were before. */
  depth: number;
  private expanded: number;
  private readonly before: number;
  /** How many states there were when the level was complete. */
  private known: number;

  constructor(search: Search, threads: Threads) {
    this.search = search;
    this.threads = threads;
    this.found = search.found;
    this.isAmidLevel = search.isAmidLevel;
    this.number = search.number;
    this.levelEnd = search.levelEnd;
    this.depth = search.depth;
    this.expanded = search.number;
    this.known = search.levelEnd;
    this.before = search.transitions;
    const { subject, layout, room } = search;
    const calls = {
      represent: () => undefined,
      choose: () => undefined,
      leaveOut: (count: number) => count,
      look: (number: number) => this.toAsk.push(number),
    };
    this.tables = new TransitionTables(subject, layout, room, calls, {});
    const { machine } = this.tables;
    machine.set('numbers', machine.region(4));
    const own = Array.from({ length: threads.count - 1 }, () =>
      machine.region(machine.loop.rowOf() + 4 * layout.nodes.length),
    );
    machine.set('states', machine.region(0));
    machine.loop.begin(1024);
    const settings = machine.settings;
    threads.tell(
      own.map((at) => ({
        memory: machine.memory,
        words: layout.words,
        bytes: layout.bytes,
        settings,
        own: at + 64,
      })),
    );
    this.takeStates();
    // Other threads leave the states to this one for which they miss a step.
    this.tables.fillMet();
  }

  get decided(): boolean {
    return this.search.decided;
  }

  get states(): number {
    return this.reports.reduce((sum, { found }) => sum + found, this.tables.machine.get('found'));
  }

  get transitions(): number {
    return this.reports.reduce(
      (sum, one) => sum + one.transitions,
      this.before + this.tables.machine.transitions,
    );
  }

  get bytes(): number {
    const { machine } = this.tables;
    return machine.stored * this.end + machine.indexBytes;
  }

  /** How many states wait to be expanded; amid a level, about so many. */
  get waiting(): number {
    return this.states - this.expanded;
  }

  get complete(): boolean {
    return !this.isAmidLevel && this.states === this.expanded;
  }

  /** Whether states were found beyond the present level. */
  get isBeyond(): boolean {
    return this.states > this.known;
  }

  /** The number after the last state. */
  private get end(): number {
    const { machine } = this.tables;
    return machine.words[machine.get('numbers') >> 2] as number;
  }

  /** Expands about so many states of the present level; after the last one it begins the next level. */
  advance(most: number): void {
    const until = Math.min(this.number + most, this.levelEnd);
    this.isAmidLevel = true;
    this.round(this.number, until);
    this.expanded = Math.min(this.known, this.expanded + until - this.number);
    this.number = until;
    if (until < this.levelEnd) return;
    this.expanded = this.known;
    this.known = this.states;
    this.levelEnd = this.end;
    this.depth += 1;
    this.isAmidLevel = false;
  }

  private round(from: number, until: number): void {
    const { threads, tables, toAsk } = this;
    this.makeRoom(ROOM * threads.count);
    const { own, reports } = this.share(from, until, false);
    if (tables.outgrown || tables.failed) throw new SingleThreadRequired();
    this.reports = reports;
    const all = [own, ...reports];
    const left = threads.control[CONTROL.next] as number;
    for (const number of [toAsk.splice(0), ...reports.map((one) => one.toAsk)].flat()) this.look(number);
    this.expandAlone(all.flatMap(({ later }) => later));
    // Where there was no room, some parts may be left, and what was noted last.
    if (left < until || all.some(({ isFull }) => isFull)) this.round(Math.min(left, until), until);
  }

  /** Has all threads expand the states from one number to before another, or enter them into a new index. */
  private share(
    from: number,
    until: number,
    isEntering: boolean,
  ): { readonly own: RoundResult; readonly reports: readonly WorkerReport[] } {
    const { threads, tables } = this;
    const { machine } = tables;
    const { control } = threads;
    control[CONTROL.next] = from;
    control[CONTROL.end] = until;
    control[CONTROL.index] = machine.get('table');
    control[CONTROL.buckets] = machine.get('buckets');
    control[CONTROL.room] = machine.get('room');
    control[CONTROL.entering] = Number(isEntering);
    threads.begin();
    const own = processChunks(machine, control);
    const reports = threads.wait();
    if (reports === undefined) throw new SingleThreadRequired();
    return { own, reports };
  }

  private makeRoom(more: number): void {
    const made = this.tables.machine.loop.makeRoom(more);
    if (made === 0) throw new SingleThreadRequired();
    if (made === NEW_INDEX) this.share(0, this.end, true);
  }

  /** Expands states that other threads could not: pairs of a number and the one after the last. */
  private expandAlone(ranges: readonly number[]): void {
    const { tables, toAsk } = this;
    const { machine } = tables;
    const { loop } = machine;
    const settle = (): void => {
      while (!loop.finish()) {
        loop.leave();
        this.makeRoom(ROOM);
      }
    };
    for (let i = 0; i < ranges.length; i += 2) {
      const until = ranges[i + 1] as number;
      for (let at = ranges[i] as number; at < until; ) {
        at += loop.expand(machine.addressOf(at), until - at);
        if (at < until) settle();
        if (tables.outgrown || tables.failed) throw new SingleThreadRequired();
      }
    }
    settle();
    loop.leave();
    for (const number of toAsk.splice(0)) this.look(number);
  }

  private look(number: number): void {
    this.search.lookAt(this.tables.machine.stateAt(number), number, this.depth + 1);
  }

  /** Copies the states that were found so far into the shared memory, in their order. */
  private takeStates(): void {
    const { machine } = this.tables;
    this.makeRoom(this.search.states + ROOM);
    for (const { machine: from } of this.search.store.parts)
      for (const states of from.portions()) machine.insert(states, false);
    machine.loop.leave();
  }
}

/** The other threads. They start up while the first one searches, and then join it. */
export class SearchWorkers {
  private readonly enough: number;
  private readonly threads: Threads | undefined;

  /**
   * @param count the number of threads, including the first
   * @param enough from how many states on they join
   */
  constructor(count: number, enough: number = ENOUGH) {
    this.enough = enough;
    this.threads = count > 1 ? startThreads(count) : undefined;
    if (this.threads) forgotten.register(this, this.threads, this);
  }

  /** Continues the search with all threads if it is large enough and they are ready; else returns it as it is. */
  join(search: Search): Search | ParallelSearch {
    const { threads } = this;
    if (!threads || search.states < this.enough || search.complete || !threads.areReady()) return search;
    return new ParallelSearch(search, threads);
  }

  /** Ends the threads. */
  end(): void {
    forgotten.unregister(this);
    this.threads?.end();
  }
}

/** Ends the threads of a search that was abandoned, as when its cell was interrupted. */
const forgotten = new FinalizationRegistry((threads: Threads) => threads.end());
