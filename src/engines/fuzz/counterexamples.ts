/*
 * Turns a witness of an untimed search (see `runner.ts`) into the counterexample that `fuzz` reports, once the search
 * has ended. A random run is mostly noise, so `shrink/shrink.ts` shortens it. For `always` and `sometimes`, some
 * further runs are tried too, because their witnesses, the *rivals*, may shrink further.
 *
 * `timed/timed-counterexample.ts` does the same for timed runs. Both kinds of search use `confirm` and `throwWithTrace`
 * from here.
 */

import type { System } from '../../model/system.js';
import { ArgumentError, ProtocolError } from '../../util/arguments/errors.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import { formatList } from '../../util/text/format-text.js';
import { describePredicate, evaluatePredicate, type Property } from '../properties/properties.js';
import type { Problem } from '../question/problem.js';
import { replaceMessage } from '../results/failed-run.js';
import { violatedProperties } from '../results/result-provenance.js';
import type { Run } from '../results/run-record.js';
import { createErrorGoal, createStateGoal, type Goal, memoizeProperty } from '../shrink/goals.js';
import { Shrinker, TraceFollower, toTrace } from '../shrink/shrink.js';
import { addTrace } from '../state-space/error-trace.js';
import { type Execution, type TracedMove, toMoves } from '../state-space/execution.js';
import { initialLocals } from '../state-space/initial-local-states.js';
import type { Move } from '../state-space/moves.js';
import { Replay } from '../state-space/replay.js';
import { TransitionCache } from '../state-space/transition-cache.js';
import { Agenda } from './agenda.js';
import { HealedPhase } from './healed-phase.js';
import { createHealingRandom, type RunResult, type UntimedRunner, type Witness } from './runner.js';

type Trace = readonly TracedMove[];

/** A shrunk witness. The fields are those of `FuzzVerdict`. */
export interface Counterexample {
  readonly moves: readonly Move[];
  readonly run: Run;
  readonly cycle: number | null;
  readonly healedAfter: number | null;
}

/** Other witnesses may shrink further, so up to this many are collected, in runs of this many steps together. */
const MAX_RIVALS = 12;
const RIVAL_STEPS = 50_000;

/** How many moves after the healing are shown of a run that neither ends nor repeats itself. */
const SHOWN_HEALED_MOVES = 30;

/** A cycle is reported only if it closes within this many moves after the healing. */
const MAX_CYCLE_MOVES = 200;

/**
 * Shrinks a witness, and confirms the result with `Replay`, which shares neither the cache nor the scheduler.
 *
 * @throws ProtocolError if a handler breaks a rule that only the full checks detect
 */
export function buildCounterexample(
  problem: Problem,
  runner: UntimedRunner,
  witness: Witness,
): Counterexample {
  const { system, properties } = problem;
  const property = properties[witness.property] as Property;
  const { trace, ...shape } = runMuted(() =>
    property.kind === 'eventually'
      ? shrinkLivenessWitness(problem, runner, property, witness)
      : { trace: shrinkStateWitness(runner, property, witness), cycle: null, healedAfter: null },
  );
  const moves = toMoves(trace, system.network.fifo);
  return { moves, run: runMuted(() => confirm(system, property, moves)), ...shape };
}

function shrinkStateWitness(runner: UntimedRunner, property: Property, witness: Witness): Trace {
  const shrinker = new Shrinker(runner.cache, createStateGoal(property), () => runner.pacer.mustStop());
  let best = shrinker.prune(witness.trace);
  let steps = 0;
  let rivals = 0;
  for (
    let run = witness.run + 1;
    steps < RIVAL_STEPS && rivals < MAX_RIVALS && !runner.pacer.mustStop();
    run++
  ) {
    const result = runner.run(run, [witness.property], Math.min(4 * best.length, RIVAL_STEPS));
    steps += 1 + result.steps;
    for (const { trace } of result.witnesses) {
      const pruned = shrinker.prune(trace);
      if (pruned.length < best.length) best = pruned;
      rivals += 1;
    }
  }
  return shrinker.improve(best);
}

/** Shrinks the faulty phase. Every candidate is healed again, and must miss the whole bound to be kept. */
function shrinkLivenessWitness(
  problem: Problem,
  { cache, pacer }: UntimedRunner,
  property: Property,
  witness: Witness,
) {
  const holds = memoizeProperty(property);
  const random = createHealingRandom(problem);
  const agenda = new Agenda();
  const heal = (execution: Execution) =>
    new HealedPhase(problem, execution, random.restart(witness.run), agenda);
  const goal: Goal = {
    check: (execution) => (!property.isFinal && holds(execution) ? false : null),
    finish: (execution) => {
      const healed = heal(execution);
      // These states rarely recur, so they are not worth memoizing.
      const holdsNow = (): boolean => evaluatePredicate(property, execution.end(), problem.system);
      let hasHeld = holdsNow();
      while ((property.isFinal || !hasHeld) && healed.advance()) {
        hasHeld ||= execution.hasChanged && holdsNow();
        execution.hasChanged = false;
      }
      if (property.isFinal && healed.ending === 'rest') return !holdsNow();
      return !hasHeld && healed.ending !== 'unfinished';
    },
  };
  const shrinker = new Shrinker(cache, goal, () => pacer.mustStop());
  const faulty = shrinker.improve(shrinker.prune(witness.trace));
  const follower = new TraceFollower(cache, 'equal');
  for (const move of faulty) follower.attempt(move);
  return {
    ...excerptHealedPhase(follower.execution, heal(follower.execution), property),
    healedAfter: faulty.length,
  };
}

/** Returns the run up to its end or its first cycle of whole rounds, or else with its first moves after the healing. */
function excerptHealedPhase(
  execution: Execution,
  healed: HealedPhase,
  { isFinal }: Property,
): { trace: Trace; cycle: number | null } {
  const { trace } = execution;
  const start = trace.length;
  /** For each state, the move and the round at which it first occurred. */
  const seen = new Map<string, { readonly at: number; readonly round: number }>();
  while (healed.advance()) {
    // Where an `atEnd` property is false only at rest, a cycle on the way there would show nothing.
    if (isFinal || trace.length > start + MAX_CYCLE_MOVES) continue;
    const key = serializeState(execution);
    const first = seen.get(key) ?? { at: trace.length, round: healed.clock.rounds };
    seen.set(key, first);
    // A whole round lies in between, so the cycle postpones no message or timer.
    if (healed.clock.rounds >= first.round + 2) return { trace, cycle: trace.length - first.at };
  }
  if (healed.ending === 'rest') return { trace, cycle: 0 };
  return { trace: trace.slice(0, start + SHOWN_HEALED_MOVES), cycle: null };
}

function serializeState(execution: Execution): string {
  const { locals, cache } = execution;
  const pending = execution.listPending().map(({ event: { kind, event }, delay }, i) => {
    const place = cache.system.network.fifo && delay === null ? i - execution.timers.size : 0;
    return JSON.stringify([kind.node, event, place]);
  });
  return JSON.stringify([locals.map(({ end }) => end), pending.sort()]);
}

/** Replays the moves, and checks that the property is false throughout (`eventually`) or settled at the end. */
export function confirm(system: System, property: Property, moves: readonly Move[]): Run {
  const replayed = new Replay(system, initialLocals(system));
  const holds = () => evaluatePredicate(property, replayed.end(), system);
  const mustNeverHold = property.kind === 'eventually' && !property.isFinal;
  let hasHeld = mustNeverHold && holds();
  for (const [time, move] of moves.entries()) {
    try {
      replayed.make(move, time);
    } catch (error) {
      throw error instanceof ProtocolError ? error : createReplayError(property, error);
    }
    hasHeld ||= mustNeverHold && holds();
  }
  if (hasHeld || holds() !== (property.kind === 'sometimes')) throw createReplayError(property);
  const run = replayed.run();
  if (property.kind !== 'sometimes') violatedProperties.set(run.events, property);
  return run;
}

const createReplayError = (property: Property, cause?: unknown): ArgumentError =>
  new ArgumentError(
    `${describePredicate(property)} was settled by a run that cannot be replayed. The property and the handlers must not ` +
      'use random numbers, clocks or outside variables.',
    { cause },
  );

/** Throws the error of a handler or a property, with a shrunk list of the moves that lead to it. */
export function throwWithTrace(problem: Problem, failure: NonNullable<RunResult['failure']>): never {
  const { system, properties } = problem;
  // Deleting moves would break the timing.
  if (failure.system) {
    const traced = addTrace(failure.error, failure.system, toMoves(failure.trace, system.network.fifo));
    // The steps do not show a traitor that has sent nothing.
    const silent = Object.keys(failure.system.faults.byzantine).filter(
      (node) => !(node in system.faults.byzantine),
    );
    if (silent.length > 0 && failure.trace.every(({ move }) => move !== 'lie')) {
      const who =
        silent.length === 1 ? `node ${silent[0]} is a traitor` : `nodes ${formatList(silent)} are traitors`;
      replaceMessage(
        traced,
        `${traced.message}\nIn this run, ${who}. Traitors may stay silent, so allow for missing messages.`,
      );
    }
    throw traced;
  }
  const cache = new TransitionCache(system, true);
  let { error, trace } = failure;
  const shrinker = new Shrinker(cache, createErrorGoal(error, properties));
  const again = shrinker.follow(toTrace(cache, toMoves(trace, system.network.fifo)));
  if (again !== null) {
    const shrunk = shrinker.follow(shrinker.improve(shrinker.prune(again)));
    // A nondeterministic handler may not fail again.
    if (shrunk !== null) [trace, error] = [shrunk, shrinker.lastError ?? error];
  }
  throw addTrace(error, system, toMoves(trace, system.network.fifo));
}
