/*
 * Checks liveness for `fuzz`. No protocol can be expected to make progress while faults go on, so they end at some
 * point: the network *heals*. An `eventually` property is then violated if the run *comes to rest* without it, which
 * means that no message or timer is pending, or if the *bound* passes first (`ProgressBound` in `question/problem.ts`).
 *
 * `HealedPhase` is the second phase of an untimed run (see `runner.ts`). Timed runs use only the measuring of the
 * bound.
 */

import type { Toss } from '../../model/event.js';
import type { Problem, ProgressBound } from '../question/problem.js';
import type { Random } from '../random/random.js';
import type { Driver, Execution, Pending } from '../state-space/execution.js';
import type { Agenda } from './agenda.js';
import { DelayAdder } from './delay-adder.js';

/**
 * Continues a run without faults. Messages take the system's own delay, timers their real lengths, and tosses have their
 * real probabilities. Crashed nodes restart, except as many as the budget allows more crashes than recoveries.
 */
export class HealedPhase implements Driver {
  readonly clock: BoundClock;
  ending: Ending | null = null;
  private readonly problem: Problem;
  private readonly execution: Execution;
  private readonly random: Random;
  private readonly agenda: Agenda;
  private readonly delays = new DelayAdder();
  /** The nodes that have yet to start or restart. */
  private readonly waiting: number[];

  constructor(problem: Problem, execution: Execution, random: Random, agenda: Agenda) {
    this.problem = problem;
    this.execution = execution;
    this.random = random;
    this.agenda = agenda;
    this.clock = new BoundClock(problem, execution);
    execution.driver = this;
    const crashes = execution.trace.flatMap(({ move, event }) => (move === 'crash' ? event.kind.node : []));
    const down = crashes.filter((node, i) => !execution.isUp(node) && crashes.lastIndexOf(node) === i);
    const unstarted = [...execution.locals.keys()].filter((node) => execution.mustStart(node));
    this.waiting = [...unstarted, ...down.slice(Math.max(0, problem.rules.crash - problem.rules.recover))];
    agenda.clear();
    // A running timer may have any part of its length left.
    for (const pending of execution.listPending()) {
      if (pending.delay === null) this.schedule(pending);
      else agenda.add(this.drawDelay(pending) * random.fraction(), pending);
    }
  }

  chooseFace(toss: Toss): number {
    return this.random.face(toss);
  }

  schedule(pending: Pending): void {
    const { agenda, delays, problem } = this;
    const delay = pending.delay ?? problem.system.network.delay;
    agenda.addAt(delays.add(agenda.now, this.drawDelay(pending), delay), pending);
  }

  /** Takes one step, or sets `ending` and returns false. */
  advance(): boolean {
    const { execution, agenda } = this;
    const node = this.waiting.shift();
    if (node !== undefined) {
      execution.control(execution.isUp(node) ? 'start' : 'recover', node);
      return true;
    }
    this.clock.countRounds();
    const next = agenda.take(execution) as Pending | undefined;
    this.ending = next === undefined ? 'rest' : this.clock.check(agenda.now);
    if (this.ending === null) execution.happen(next as Pending);
    return this.ending === null;
  }

  private drawDelay({ delay }: Pending): number {
    return this.random.delay(delay ?? this.problem.system.network.delay);
  }
}

/** Why a run without further faults is over: nothing is pending, the bound has passed, or it took too many steps to tell. */
export type Ending = 'rest' | 'bound' | 'unfinished';

const MAX_EXTRA_STEPS = 100_000;

/** A run is abandoned this many steps after the bound's own, so that a flood of messages cannot fill the memory. */
export const countExtraSteps = ({ declared }: Problem): number => MAX_EXTRA_STEPS + declared.allowedEvents;

/** Measures an execution against the bound for liveness, from the moment at which the clock is created. */
export class BoundClock {
  /** The number of finished rounds. */
  rounds = 0;
  private readonly bound: ProgressBound;
  private readonly execution: Execution;
  private readonly firstStep: number;
  private readonly extraSteps: number;
  /** The events that must be over before the round ends. */
  private round: Pending[];

  constructor(problem: Problem, execution: Execution) {
    this.bound = problem.bound;
    this.extraSteps = countExtraSteps(problem);
    this.execution = execution;
    this.firstStep = execution.steps;
    this.round = execution.listPending();
  }

  /** Call this between any two events. */
  countRounds(): void {
    while (this.round.at(-1)?.isLive === false) this.round.pop();
    if (this.round.length > 0) return;
    this.rounds += Number(this.execution.steps > this.firstStep);
    this.round = this.execution.listPending();
  }

  /**
   * @param elapsed the simulated time from the clock's creation to the next event, in ms
   * @param excused the steps since then that traitors have caused, which must not use up the bound
   */
  check(elapsed: number, excused = 0): Ending | null {
    const { steps = 0, rounds = 0, ms = -1 } = this.bound;
    const taken = this.execution.steps - this.firstStep;
    if (taken - excused >= steps && this.rounds >= rounds && elapsed > ms) return 'bound';
    return taken >= steps + this.extraSteps ? 'unfinished' : null;
  }
}
