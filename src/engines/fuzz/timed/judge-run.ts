/*
 * Decides which properties a timed run settles, both during the search (`timed-runner.ts`) and for each edited run that
 * `shrink-script.ts` tries. `../runner.ts` defines "settles", and `../healed-phase.ts` defines rest and the bound.
 *
 * The bound for liveness counts only while the run is *calm*: the global stabilization time has passed, and so has the
 * last fault or planned restart. The count begins again after a further fault, and when another liveness property turns
 * false.
 */

import { drain } from '../../../util/algorithms/drain-generator.js';
import { evaluatePredicate, type Property } from '../../properties/properties.js';
import type { Problem } from '../../question/problem.js';
import { BoundClock, countExtraSteps, type Ending } from '../healed-phase.js';
import type { Paced } from '../pacer.js';
import type { TimedRun } from './timed-run.js';

/** How a timed run settles a property. */
export interface Settlement {
  /** 'state' is for `always` and `sometimes`. Liveness is violated at 'rest', or when the 'bound' has passed. */
  readonly by: 'state' | 'rest' | 'bound';
  /** The number of moves before the bound began to count. */
  readonly calmAfter: number;
}

export interface JudgeOptions {
  /** The indices of the properties to check. */
  readonly open: readonly number[];
  /** Whether to cut the run off. While a liveness property is waiting, `isWaiting` is true, and doing so forgoes its verdict. */
  shouldStop(isWaiting: boolean): boolean;
  onSettled(property: number, settlement: Settlement): void;
  /** Hears of an `eventually` property that held at the start, and so passed, but is false when the run comes to rest. */
  onVacuous?(property: number): void;
}

/** Counts towards the bound, from the given time and the given numbers of moves and traitors' steps. */
interface Clock {
  readonly watch: BoundClock;
  readonly since: number;
  readonly moves: number;
  readonly traitorSteps: number;
}

/** Advances a timed run to its end, and checks the properties after every step. Returns null if the run was cut off. */
export const judgeRun = (run: TimedRun, problem: Problem, options: JudgeOptions): Ending | null =>
  drain(judgeRunPaced(run, problem, options));

/** Like {@link judgeRun}, with pauses. */
export function* judgeRunPaced(run: TimedRun, problem: Problem, options: JudgeOptions): Paced<Ending | null> {
  const { properties, bound, hasOnlyBuiltInPredicates } = problem;
  const { execution } = run;
  const { pacer } = run.arena;
  const holds = (index: number): boolean =>
    evaluatePredicate(properties[index] as Property, execution.end(), run.system);
  let watched = options.open;
  /** The liveness properties that are false now. */
  let waiting: readonly number[] = [];
  let clock = null as Clock | null;
  let checkedOutcomes = 0;

  const check = (): void => {
    execution.hasChanged = false;
    checkedOutcomes = execution.outcomeChanges;
    const wasWaiting = waiting;
    waiting = [];
    for (const index of watched) {
      const { kind, isFinal } = properties[index] as Property;
      const answer = holds(index);
      if (kind === 'eventually' && !answer) {
        waiting = [...waiting, index];
        if (!wasWaiting.includes(index)) clock = null;
      } else if (!isFinal && answer !== (kind === 'always')) {
        watched = watched.filter((other) => other !== index);
        if (kind !== 'eventually') options.onSettled(index, { by: 'state', calmAfter: 0 });
      }
    }
  };

  check();
  const heldAtStart = options.open.filter(
    (index) => properties[index]?.kind === 'eventually' && !watched.includes(index),
  );
  const lastStep = (bound.steps ?? 0) + 2 * countExtraSteps(problem);
  let ending: Ending | null = null;
  while (ending === null) {
    if (pacer.tick()) yield execution.steps;
    if (pacer.stop !== null || options.shouldStop(waiting.length > 0)) return null;
    const isCalm = run.now >= run.gst && run.now >= run.faultyUntil;
    if (waiting.length === 0 || !isCalm || (clock !== null && clock.since < run.faultyUntil)) clock = null;
    if (waiting.length > 0 && isCalm) {
      const { now: since, traitorSteps } = run;
      clock ??= {
        watch: new BoundClock(problem, execution),
        since,
        moves: execution.trace.length,
        traitorSteps,
      };
      clock.watch.countRounds();
      ending = clock.watch.check(run.nextTime - clock.since, traitorSteps - clock.traitorSteps);
    }
    if (ending === null && execution.steps > lastStep) return waiting.length > 0 ? 'unfinished' : null;
    if (ending === null && !run.advance()) ending = 'rest';
    if (hasOnlyBuiltInPredicates ? execution.outcomeChanges > checkedOutcomes : execution.hasChanged) check();
  }
  if (ending === 'unfinished') return ending;
  for (const index of waiting) options.onSettled(index, { by: ending, calmAfter: clock?.moves ?? 0 });
  if (ending === 'rest' && options.onVacuous)
    for (const index of heldAtStart) if (!holds(index)) options.onVacuous(index);
  return ending;
}
