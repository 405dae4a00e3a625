/*
 * The main search of the model checker. `explore.ts` advances it a chunk of states at a time, and it checks the
 * `always` and `sometimes` properties on the new ones. Level `d` holds the states at distance `d` from the initial
 * state, and to *expand* a state is to add its successors. A state consists of each node's *local state*, the
 * *pending events* (messages in flight and running timers), and the *budgets* of faults that may still happen. A
 * `Behaviour` (`../state-space/local-transitions.ts`) numbers the local states and events, and caches the steps.
 *
 * States are numbered in order of discovery, so the search needs no queue. If the initial state leads to two others,
 * and these to three more, then `levels` is [0, 1, 3] and `levelEnd` is 6 while those three are expanded.
 *
 * States are packed into bit fields, one per message, unless the protocol has too many different messages. If that
 * turns out during the search, it restarts with sparse states, which is about as fast as converting the packed ones.
 */
import type { Predicate, Property } from '../properties/properties.js';
import type { FaultRules } from '../state-space/fault-rules.js';
import type { Behaviour } from '../state-space/local-transitions.js';
import { evaluateOnLocals } from '../state-space/local-transitions.js';
import { listByzantineMessages, StateSpace } from '../state-space/successors.js';
import type { Constraint } from './constraint.js';
import { numberEventsByWalks } from './packed-states/event-numbering.js';
import { PackedStates } from './packed-states/packed-states.js';
import type { Reduction } from './reduction/plan-reductions.js';
import { SparseStates } from './sparse-states/sparse-states.js';
import { createInvariantEvaluator, SymmetricBehaviour } from './symmetry/symmetric-behaviour.js';
import type { SearchProblem, VisitedStates } from './visited-states.js';

/** The first state that violates an `always` property or satisfies a `sometimes` property. */
export interface FoundState {
  /** States are numbered in order of discovery. */
  readonly number: number;
  /** The length of a shortest path to it. */
  readonly depth: number;
}

export class BreadthFirstSearch {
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
  visited: VisitedStates;
  private readonly evaluate: (predicate: Predicate, locals: readonly number[]) => boolean;
  private readonly constraint: Constraint | undefined;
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
    const isSymmetric = behaviour instanceof SymmetricBehaviour;
    this.evaluate = isSymmetric
      ? createInvariantEvaluator(behaviour)
      : (predicate, locals) => evaluateOnLocals(predicate, behaviour, locals);
    const start = new StateSpace(behaviour, rules).initial();
    this.problem = {
      behaviour,
      rules,
      starting: behaviour.localStates(start.locals).flatMap(({ started }, node) => (started ? [] : node)),
      lies: listByzantineMessages(behaviour, rules),
      reduction,
      hasSleepSets: !(reduction || constraint || isSymmetric || behaviour.channels),
      checkMode:
        properties.length === 0
          ? 'nothing'
          : properties.every(({ sees }) => sees === 'decisions')
            ? 'decisions'
            : 'all',
    };
    numberEventsByWalks(behaviour, rules.lose > 0);
    this.visited = PackedStates.suits(this.problem)
      ? new PackedStates(this.problem, start)
      : new SparseStates(this.problem);
    this.checkNewStates(0);
  }

  /** Whether every property has its verdict. */
  get decided(): boolean {
    return this.properties.length > 0 && this.properties.every(({ name }) => this.found.has(name));
  }

  get states(): number {
    return this.visited.states;
  }

  get transitions(): number {
    return this.visited.transitions;
  }

  get bytes(): number {
    return this.visited.bytes;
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
      while (this.number < end) {
        const { next, failed, isOutgrown } = this.visited.expand(this.number, end);
        if (isOutgrown) {
          this.restart();
          return;
        }
        this.number = next;
        if (!failed) continue;
        // Earlier successors are checked before an error is reported.
        this.checkNewStates(this.levels.length);
        throw failed.error;
      }
    }
    this.checkNewStates(this.levels.length);
    if (until < this.levelEnd) return;
    this.levels.push(this.levelEnd);
    this.levelEnd = this.states;
  }

  private restart(): void {
    this.visited.release();
    this.visited = new SparseStates(this.problem);
    this.found.clear();
    this.levels.length = 1;
    this.levelEnd = 1;
    this.number = 0;
    this.outside = 0;
    this.checkNewStates(0);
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
      const from = this.visited.seek(at, end, number);
      if (from < end) return from;
      at = Math.max(end, at + 1);
    }
    throw new Error('Internal error in explore: a visited state has no predecessor. Please report this bug.');
  }

  /** Evaluates the properties on the states found since the last call, which are at distance `depth`. */
  private checkNewStates(depth: number): void {
    for (const number of this.visited.takeUnchecked())
      this.checkState(this.visited.localsAt(number), number, depth);
  }

  /** Evaluates the undecided properties on the local states of a state. */
  checkState(locals: readonly number[], number: number, depth: number): void {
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
    const { visited } = this;
    if (Number.isFinite(copies) && visited.exceedsCopies(number, copies)) return false;
    return (
      !within || visited.cacheByLocals(number, (at) => this.evaluateAt(at, within, visited.localsAt(at)))
    );
  }

  private evaluateAt(number: number, predicate: Predicate, locals: readonly number[]): boolean {
    this.evaluating = number;
    const result = this.evaluate(predicate, locals);
    this.evaluating = undefined;
    return result;
  }
}
