/*
 * Stores the visited states of `explore` as lists of their pending events: the messages in flight and the running
 * timers. `../breadth-first-search.ts` falls back on it when packed states would be too large. Here a state's size
 * depends on what is in flight, and not on how many different messages the protocol has, so this suits unbounded terms,
 * logs and counters. It ignores `problem.reduction`.
 */
import type { GlobalState } from '../../state-space/successors.js';
import { type Canonicaliser, createCanonicaliser } from '../symmetry/canonical-form.js';
import { SymmetricBehaviour } from '../symmetry/symmetric-behaviour.js';
import type { Expansion, SearchProblem, VisitedStates } from '../visited-states.js';
import { SequenceSet } from './sequence-set.js';
import { type SparseState, StateCodec } from './sparse-state.js';
import { isLimited, SparseSuccessors } from './sparse-successors.js';

/** The number of successors that are looked up together. */
const BATCH = 256;

export class SparseStates implements VisitedStates {
  transitions = 0;
  private readonly problem: SearchProblem;
  private readonly successors: SparseSuccessors;
  private readonly canonicaliser: Canonicaliser | undefined;
  private readonly codec = new StateCodec();
  private readonly set = new SequenceSet();
  /** The combinations of local states, and the cached result for each. */
  private readonly combinations = new SequenceSet();
  private readonly cached: (boolean | undefined)[] = [];
  /** The states below this number have been considered by `takeUnchecked`. */
  private checked = 0;
  /** The number of encoded states that await their lookup, and their positions in the codec's words. */
  private queued = 0;
  private readonly starts = new Int32Array(BATCH + 1);
  /** The last state that was decoded. */
  private readonly current: SparseState;

  constructor(problem: SearchProblem) {
    const { behaviour, rules } = problem;
    this.problem = problem;
    this.successors = new SparseSuccessors(behaviour, rules);
    this.canonicaliser = behaviour instanceof SymmetricBehaviour ? createCanonicaliser(behaviour) : undefined;
    this.current = this.successors.createState();
    this.enqueue(this.successors.createInitialState());
    this.flush();
  }

  get states(): number {
    return this.set.size;
  }

  get bytes(): number {
    return this.set.bytes + this.combinations.bytes;
  }

  expand(from: number, until: number): Expansion {
    let next = from;
    try {
      for (; next < until; next++) this.successors.visit(this.load(next), this.addSuccessor);
    } catch (error) {
      return { next, failed: { error } };
    } finally {
      this.flush();
    }
    return { next };
  }

  takeUnchecked(): number[] {
    const { combinations, problem } = this;
    const unchecked: number[] = [];
    for (; problem.checkMode !== 'nothing' && this.checked < this.states; this.checked++) {
      const locals = this.loadLocals(this.checked);
      if (problem.checkMode === 'decisions' && this.checked > 0 && !this.hasDecision(locals)) continue;
      const known = combinations.size;
      if (combinations.add(locals, locals.length) === known) unchecked.push(this.checked);
    }
    return unchecked;
  }

  seek(from: number, until: number, wanted: number): number {
    let isFound = false;
    const compare = (next: SparseState): void => {
      const length = this.encode(next, 0);
      isFound ||= this.set.equals(wanted, this.codec.words, 0, length);
    };
    for (let number = from; number < until; number++) {
      try {
        this.successors.visit(this.load(number), compare);
      } catch (error) {
        // A later move of the parent may be the one at which the search failed.
        if (!isFound) throw error;
      }
      if (isFound) return number;
    }
    return until;
  }

  globalState(number: number): GlobalState {
    const state = this.load(number);
    const { lose, duplicate, crash, recover } = this.problem.rules;
    const budgets = [lose, duplicate, crash, recover].map((initial, kind) =>
      isLimited(initial) ? (state.budgets[kind] as number) : initial,
    );
    return { locals: [...state.locals], budgets, pending: state.listPending() };
  }

  localsAt(number: number): number[] {
    return Array.from(this.loadLocals(number));
  }

  cacheByLocals(number: number, compute: (number: number) => boolean): boolean {
    const locals = this.loadLocals(number);
    const combination = this.combinations.add(locals, locals.length);
    while (this.cached.length <= combination) this.cached.push(undefined);
    this.cached[combination] ??= compute(number);
    return this.cached[combination];
  }

  exceedsCopies(number: number, copies: number): boolean {
    return this.load(number).exceedsCopies(copies);
  }

  release(): void {}

  private load(number: number): SparseState {
    this.codec.decode(this.set, number, this.current);
    return this.current;
  }

  private readonly addSuccessor = (state: SparseState): void => {
    this.transitions += 1;
    this.enqueue(state);
  };

  private enqueue(state: SparseState): void {
    const { starts } = this;
    starts[this.queued + 1] = this.encode(state, starts[this.queued] as number);
    if (++this.queued === BATCH) this.flush();
  }

  private flush(): void {
    this.set.addAll(this.codec.words, this.starts, this.queued);
    this.queued = 0;
  }

  private hasDecision(locals: Int32Array): boolean {
    const { behaviour } = this.problem;
    for (let node = 0; node < locals.length; node++)
      if (behaviour.locals[node]?.[locals[node] as number]?.decisions.length) return true;
    return false;
  }

  private loadLocals(number: number): Int32Array {
    this.codec.decodeLocals(this.set, number, this.current.locals);
    return this.current.locals;
  }

  /** Encodes the representative of a state, which replaces it. */
  private encode(state: SparseState, position: number): number {
    if (this.canonicaliser?.canonicalise(state)) state.sort();
    return this.codec.encode(state, position);
  }
}
