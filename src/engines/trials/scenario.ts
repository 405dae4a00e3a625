/* What the faulty nodes of a trial do. A scenario is plain data, so that any thread can run it. */
import type { Cast } from '../fuzz/timed/arena.js';
import type { PlanKey } from '../fuzz/timed/plan.js';
import type { TimedRun } from '../fuzz/timed/timed-run.js';
import type { AuditedSimulation } from '../simulate/audited-simulation.js';
import type { CrashPoint, Interruption, Stop } from '../simulate/crashing-simulation.js';
import type { Lie } from '../simulate/simulation.js';
import type { Judgement } from './run-judge.js';
import type { Setup } from './set-up.js';
import type { RunLength } from './survey.js';
import type { OwnResult } from './totals.js';

/**
 * The adversary's choices for all trials of a row: the inputs, which nodes are faulty, and what they do. Loss and coins are left to
 * each trial. A *cast* is the traitors' ids together with every node's input. The kinds are:
 *
 * - 'silent': the traitors send nothing. With a cast that has no traitors, this is a plain run.
 * - 'random': the traitors follow another random plan in each trial.
 * - 'script': they send a fixed list of lies.
 * - 'plan' and 'schedule': they follow one plan.
 * - 'crash': there are no traitors, but nodes crash at fixed points.
 */
export type Scenario =
  | { readonly kind: 'silent' | 'random'; readonly cast: Cast }
  | Script
  | Attack
  | Crashes;

/** Nodes that follow the protocol until they crash. Its cast has no traitors. */
export interface Crashes {
  readonly kind: 'crash';
  readonly cast: Cast;
  readonly stops: readonly Stop[];
}

/** Traitors that say the same in every run. */
export interface Script {
  readonly kind: 'script';
  readonly cast: Cast;
  /** In order of time, each with the round of the loyal nodes in which it is told, from 1. */
  readonly lies: readonly (Lie & { readonly round: number })[];
}

/** A script without lies is reported as silence. */
export const omitEmptyScript = ({ cast, lies }: Script): Scenario =>
  lies.length > 0 ? { kind: 'script', cast, lies } : { kind: 'silent', cast };

/**
 * Traitors that follow a *plan*: a strategy of the adversary of `fuzz`, which reacts to the run. It has no `cast` field, because the
 * plan draws its own traitors and inputs unless `plan.cast` is set.
 */
export interface Attack {
  /** A 'schedule' is a plan that also chooses the delays of the loyal nodes' messages. */
  readonly kind: 'plan' | 'schedule';
  readonly plan: PlanKey;
  /** The most traitors that the plan may use. */
  readonly traitors: number;
  /** The property that it violated without loss. Present only if `searchRandomly` found it. */
  readonly violates?: string;
}

/** A computation that can be paused. Each yield reports the number of trials since the last one, for the progress bar. */
export type Work<Result> = Generator<number, Result, undefined>;

/** Prints a warning, once for each topic. */
export type Warn = (warning: string | null, topic?: string) => void;

export interface Trial extends Judgement, RunLength {
  readonly cast: Cast;
  /** Whether the result may depend on the trial's number. If not, this one trial stands for all trials of its scenario. */
  readonly isRandom: boolean;
  /** Present if it had a system of its own, whose outcomes and measures may have captured what was drawn. */
  readonly own?: readonly OwnResult[];
  /** Present if the adversary of `fuzz` ran it, as it does for plans, schedules and random lies. */
  readonly attack?: TimedRun;
  /** Present for {@link Crashes}: those that happened, and on request the points at which a further one could. */
  readonly interruptions?: readonly Interruption[];
  readonly laterPoints?: readonly CrashPoint[];
}

/** The point whose trials are run. `TrialRunner` may replace `setup` between trials, with another `horizon` or `givesUp`. */
export interface TrialContext {
  readonly setup: Setup;
  /** Selects the random streams, as in a sweep. */
  readonly point: number;
  readonly warn: Warn;
}

export interface PreparedScenario {
  /** Present if its trials are audited. Once that `isDisputed`, the results of the earlier trials must be discarded. */
  readonly simulation?: AuditedSimulation;
  runTrial(trial: number): Trial;
}
