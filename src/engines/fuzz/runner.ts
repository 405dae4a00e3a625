/*
 * Executes single runs for the search of `fuzz` (`search.ts`). A run *settles* a property if it violates an `always` or
 * an `eventually`, or satisfies a `sometimes`. It is then a *witness* for that property. A property without a witness
 * is *open*.
 *
 * There are two runners. `timed/timed-runner.ts` takes the problems whose runs have a clock (see `Timing` in
 * `question/problem.ts`), and `UntimedRunner` below takes the others. An untimed run has up to two phases:
 *
 * 1. The *faulty phase* (`faulty-phase.ts`) orders the events at random, and injects faults.
 * 2. If an `eventually` or `atEnd` property still needs a verdict, the *healed phase* (`healed-phase.ts`) goes on
 *    without faults.
 */

import type { System } from '../../model/system.js';
import { drain } from '../../util/algorithms/drain-generator.js';
import { runMuted, silenceHandlers } from '../../util/side-effects/mute-console.js';
import { callPredicate } from '../properties/end-state.js';
import { describePredicate, type Property } from '../properties/properties.js';
import type { Problem } from '../question/problem.js';
import { Random } from '../random/random.js';
import { isUserError, type UserError } from '../shrink/goals.js';
import type { Execution, TracedMove } from '../state-space/execution.js';
import { TransitionCache } from '../state-space/transition-cache.js';
import { Agenda } from './agenda.js';
import { FaultyPhase } from './faulty-phase.js';
import { type Ending, HealedPhase } from './healed-phase.js';
import { type Paced, Pacer } from './pacer.js';
import type { PlanKey } from './timed/plan.js';
import type { Script } from './timed/shrink-script.js';

/** A run that settles a property. */
export interface Witness {
  /** The index of the property. */
  readonly property: number;
  /** The number of the run, and the steps that it took until then. */
  readonly run: number;
  readonly steps: number;
  /** The moves up to the state in question or, for `eventually`, those of the faulty phase. */
  readonly trace: readonly TracedMove[];
  /** Present if the run is timed. */
  readonly script?: Script;
  readonly plan?: PlanKey;
}

export interface RunResult {
  readonly steps: number;
  readonly witnesses: readonly Witness[];
  /** The number of loyal nodes that have decided by its end. */
  readonly deciders: number;
  /** Whether the healed phase was cut off before its bound. */
  readonly isUnfinished: boolean;
  /** Whether a loyal handler failed after a traitor's messages. */
  readonly hasCrashed?: boolean;
  /** The error of a handler or a property, and the moves up to it. A timed run also gives the system with its own cast. */
  readonly failure: {
    readonly error: UserError;
    readonly trace: readonly TracedMove[];
    readonly system?: System;
  } | null;
}

/** A warning about the protocol. Of those on one topic, the one from the earliest run is shown. */
export interface Notice {
  readonly topic: string;
  readonly run: number;
  readonly text: string;
}

/** Executes numbered runs. Each depends only on the problem, its number and the properties that are still open. */
export interface Runner {
  readonly cache: TransitionCache;
  readonly pacer: Pacer;
  /** Findings since the caller last reset them: handlers that depend on key order, and the most decisions of one node. */
  readonly keyOrder: Set<string>;
  decisions: number;
  readonly notices: Map<string, Notice>;
  /** Does what must precede the first run. Returns the number of steps that it took. */
  prepare(): Paced<number>;
  /**
   * The caller must silence the handlers.
   *
   * @param open the indices of the properties to check
   * @param maxSteps where the run is cut off, unless the pacer stops it sooner
   */
  runPaced(run: number, open: readonly number[], maxSteps: number): Paced<RunResult>;
  /** Like `runPaced`, without pauses. */
  run(run: number, open: readonly number[], maxSteps: number): RunResult;
}

/** Returns the random choices for healed phases, by run. They are separate so that shrinking can repeat them. */
export const createHealingRandom = ({ seed }: Problem): Random => new Random(seed, 1);

/** Steps are chosen for all checks by their position, so that the choice does not depend on the cache or the thread. */
export const isVerified = (run: number, step: number): boolean =>
  ((run + step) & 255) === 0 || (run < 4 && step < 128);

/**
 * Takes steps for as long as `advance` does, and checks after each. It is not a closure of the run, because V8 gives each new
 * generator function a prototype, which keeps the whole run in memory until the next full garbage collection.
 */
function* takeSteps(
  advance: () => boolean,
  check: () => void,
  execution: Execution,
  pacer: Pacer,
): Paced<void> {
  while (advance()) {
    check();
    if (pacer.tick()) yield execution.steps;
  }
}

/** Executes runs in which messages take any time and timers fire at any moment, until the network heals. */
export class UntimedRunner implements Runner {
  readonly cache: TransitionCache;
  readonly pacer: Pacer;
  readonly keyOrder = new Set<string>();
  readonly notices = new Map<string, Notice>();
  decisions = 0;
  private readonly problem: Problem;
  private readonly labels: readonly string[];
  private readonly random: Random;
  private readonly healingRandom: Random;
  private readonly agenda = new Agenda();

  constructor(problem: Problem, pacer: Pacer) {
    this.problem = problem;
    this.pacer = pacer;
    this.cache = new TransitionCache(problem.system, false, [], !problem.hasOnlyBuiltInPredicates);
    this.labels = problem.properties.map(describePredicate);
    this.random = new Random(problem.seed);
    this.healingRandom = createHealingRandom(problem);
  }

  // biome-ignore lint/correctness/useYield: an untimed run needs no preparation
  *prepare(): Paced<number> {
    return 0;
  }

  run(run: number, open: readonly number[], maxSteps: number): RunResult {
    return silenceHandlers(() => drain(this.runPaced(run, open, maxSteps)));
  }

  *runPaced(run: number, open: readonly number[], maxSteps: number): Paced<RunResult> {
    const { cache, pacer } = this;
    const isCaching = cache.willCache;
    const result = yield* cache.runWithPolicy(this.execute(run, open, maxSteps, pacer, false));
    if (isCaching || (result.witnesses.length === 0 && result.failure === null)) return result;
    // Without the cache, an undetected mutation may have changed the trace. Repeat the run with all checks.
    const length = pacer.stop === null ? maxSteps : result.steps;
    const checked = runMuted(() => drain(this.execute(run, open, length, new Pacer(), true)));
    return { ...checked, failure: checked.failure ?? result.failure };
  }

  private *execute(
    run: number,
    open: readonly number[],
    maxSteps: number,
    pacer: Pacer,
    verifiesAll: boolean,
  ): Paced<RunResult> {
    const { problem, agenda, healingRandom } = this;
    const faulty = new FaultyPhase(problem, this.cache, this.random.restart(run), agenda);
    const { execution } = faulty;
    const witnesses: Witness[] = [];
    const isLiveness = (property: number) => problem.properties[property]?.kind === 'eventually';
    const isFinal = (property: number) => problem.properties[property]?.isFinal === true;
    const isSettled = (property: number) => this.isSettled(property, execution);
    let watched = open;
    /** The `atEnd` properties that have held since the healing. */
    const held = new Set<number>();
    const check = (): void => {
      execution.keyOrder = isVerified(run, execution.steps) ? this.keyOrder : verifiesAll ? new Set() : null;
      if (!execution.hasChanged) return;
      execution.hasChanged = false;
      for (const property of watched) {
        if (!isSettled(property)) continue;
        if (isFinal(property)) {
          held.add(property);
          continue;
        }
        watched = watched.filter((other) => other !== property);
        if (isLiveness(property)) continue;
        witnesses.push({ property, run, steps: execution.steps, trace: execution.trace.slice() });
      }
    };
    const isSpent = (): boolean => execution.steps >= maxSteps || pacer.stop !== null;
    const repeat = (advance: () => boolean): Paced<void> =>
      takeSteps(() => !isSpent() && advance(), check, execution, pacer);
    let isUnfinished = false;
    let failure: RunResult['failure'] = null;
    try {
      check();
      const { length, earlyHealing } = faulty.plan;
      const isOver = (): boolean => {
        const { steps } = execution;
        if (steps >= length) return true;
        if (steps >= earlyHealing && watched.some(isLiveness)) return true;
        return watched.length === 0 && open.length > 0 && steps > 0;
      };
      yield* repeat(() => !isOver() && faulty.advance());
      // Without the cache, a state that was mutated in place looks unchanged.
      execution.hasChanged ||= !this.cache.isEnabled;
      check();
      yield* repeat(() => watched.some(isLiveness) && faulty.crashForGood());
      let ending: Ending | null = null;
      let needsHealing = watched.some(isLiveness);
      for (let healings = 0; needsHealing; healings++) {
        const trace = execution.trace.slice();
        held.clear();
        execution.hasChanged = true;
        check();
        const healed = new HealedPhase(problem, execution, healingRandom.restart(run), agenda);
        yield* repeat(() => watched.some(isLiveness) && healed.advance());
        const isStuck = (property: number): boolean =>
          healed.ending === 'rest' ? !isSettled(property) : healed.ending === 'bound' && !held.has(property);
        const stuck = watched.filter(isLiveness).filter(isStuck);
        for (const property of stuck) witnesses.push({ property, run, steps: execution.steps, trace });
        watched = watched.filter((property) => !stuck.includes(property));
        ending = healed.ending;
        // An `atEnd` property that has turned false since the first healing gets a whole bound of its own.
        needsHealing =
          healings === 0 &&
          ending === 'bound' &&
          watched.some((property) => isFinal(property) && !isSettled(property));
      }
      isUnfinished = ending === 'unfinished';
    } catch (error) {
      if (!isUserError(error)) throw error;
      failure = { error, trace: execution.trace };
    }
    for (const { decisions, end } of execution.locals) {
      if (!end.byzantine) this.decisions = Math.max(this.decisions, decisions.length);
    }
    return { steps: execution.steps, witnesses, deciders: execution.countDeciders(), isUnfinished, failure };
  }

  /** Whether an `always` property is false in the current state, or another one is true. */
  private isSettled(index: number, execution: Execution): boolean {
    const { kind, holds } = this.problem.properties[index] as Property;
    const answer = callPredicate(this.labels[index] as string, holds, execution.end(), this.problem.system);
    return answer !== (kind === 'always');
  }
}
