/* Runs the trials of one point: in the simulation of `sweep`, or, if traitors speak, with the adversary of `attackUnderLoss`. */

import { formatKeyOrderWarning } from '../../model/key-order-check.js';
import type { Local } from '../../model/local-step.js';
import { countMessages } from '../../model/message-count.js';
import type { AnyRole } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { addToHistogram } from '../../stats/histogram.js';
import { buildEnd } from '../end-state.js';
import { throwWithTrace } from '../fuzz/counterexamples.js';
import { type Problem, resolveOptions } from '../fuzz/options.js';
import { Pacer } from '../fuzz/pacer.js';
import type { Cast } from '../fuzz/timed/arena.js';
import type { Chance } from '../fuzz/timed/network-adversary.js';
import type { PlanKey } from '../fuzz/timed/plan.js';
import { getMessage } from '../fuzz/timed/timed-run.js';
import { TimedRunner } from '../fuzz/timed/timed-runner.js';
import { DEFAULT_STEPS_PER_SIZE } from '../fuzz/tolerance.js';
import { AuditedSimulation, listConstants, type SimulateTrial } from '../simulate/audited-simulation.js';
import { type StreamState, trialStreams } from '../simulate/random-streams.js';
import { traceFailedTrial } from '../simulate/run.js';
import { MAX_EVENTS, resolveRunLimits } from '../simulate/run-limits.js';
import type { Simulation } from '../simulate/simulation.js';
import { expectsMalformed } from '../specification.js';
import { applyFaults } from '../state-space/fault-rules.js';
import { Random } from '../state-space/random.js';
import { RunJudge, type Verdict } from './criterion.js';
import type { Setup } from './set-up.js';

/** The traitors of a run, what they do, and the inputs. */
export type Scenario = { readonly kind: 'silent' | 'random'; readonly cast: Cast } | Attack;

export interface Attack {
  /** A 'schedule' is a plan that also chooses the delays of the loyal nodes' messages. */
  readonly kind: 'plan' | 'schedule';
  readonly plan: PlanKey;
  readonly traitors: number;
  /** The property that it violated when the search found it. */
  readonly violates?: string;
}

export const silenceNodes = (system: System, traitors: readonly number[]): System =>
  applyFaults(system, { byzantine: new Map(traitors.map((node) => [node, []])) });

/** Work that yields the number of trials that it has done since it last yielded. */
export type Work<Result> = Generator<number, Result, undefined>;

/** Prints a warning, once for each topic. */
export type Warn = (warning: string | null, topic?: string) => void;

interface Trial {
  readonly verdict: Verdict;
  readonly time: number | null;
  readonly messages: number;
  /** Whether it has all the decisions that it needs, right or wrong. */
  readonly isComplete: boolean;
  /** 'error' means that a handler failed on a traitor's message. */
  readonly ending: 'rest' | 'time limit' | 'event limit' | 'error';
  /** If it drew no random number, all trials are the same. */
  readonly isRandom: boolean;
}

export class Totals {
  readonly verdicts = { success: 0, unsafe: 0, undecided: 0 };
  readonly endings = { rest: 0, 'time limit': 0, 'event limit': 0, error: 0 };
  readonly messages: { [value: string]: number } = {};
  readonly time: { [value: string]: number } = {};
  /** The trials that were stopped before they were complete. */
  cutShort = 0;

  add({ verdict, time, messages, ending, isComplete }: Trial, times: number): void {
    if (verdict !== null) this.verdicts[verdict] += times;
    this.endings[ending] += times;
    if (ending !== 'rest' && !isComplete) this.cutShort += times;
    addToHistogram(this.messages, messages, times);
    if (time !== null) addToHistogram(this.time, time, times);
  }
}

/** Returns the problem that `tolerance` would search. The system's crashed nodes are down in every run. */
export function createProblem(
  { system, criterion, values, timing, settings }: Setup,
  traitors: number,
): Problem {
  const down = system.faults.crash.map(({ node }) => node);
  const { problem } = resolveOptions(system, {
    properties: criterion.properties,
    faults: { byzantine: traitors, ...(down.length > 0 && { crash: { nodes: down, atMost: down.length } }) },
    values: values ?? 'fixed',
    timing,
    malformed: settings.malformed ?? expectsMalformed(system),
    seed: settings.seed,
    limits: { steps: settings.limits.steps ?? DEFAULT_STEPS_PER_SIZE },
  });
  return { ...problem, timed: problem.timed && { ...problem.timed, down } };
}

/** Keeps the streams of the losses apart from those of the adversary's plans. */
const FIRST_LUCK_PURPOSE = 100;

interface CastSimulation {
  readonly simulation: AuditedSimulation;
  runTrial(trial: number): Trial;
}

/** Runs any scenario at one point. */
export class TrialRunner {
  /** The number of trials that it has run. */
  trials = 0;
  /** The steps of its trials with lies, including those that the traitors only tried. */
  attackSteps = 0;
  private readonly setup: Setup;
  private readonly point: number;
  private readonly warn: Warn;
  /** Asking V8 is slow, and all scenarios have the same handlers. */
  private readonly getConstants = (): readonly object[] | null => {
    if (this.constants === undefined) this.constants = listConstants(this.setup.system);
    return this.constants;
  };
  private constants: readonly object[] | null | undefined;
  private readonly adversaries = new Map<number, TimedRunner>();
  /** A cast runs in several stages of a competition, and its first trials, which fill the step cache, are the slowest. */
  private readonly simulations = new Map<Cast, CastSimulation>();

  /** @param point selects the random streams, as in a sweep */
  constructor(setup: Setup, point: number, warn: Warn) {
    this.setup = setup;
    this.point = point;
    this.warn = warn;
  }

  *measure(scenario: Scenario, trials: number, from = 0): Work<Totals> {
    const hasLies = 'plan' in scenario || (scenario.kind === 'random' && scenario.cast.traitors.length > 0);
    const simulated = hasLies ? null : this.getSimulation(scenario.cast);
    const runTrial = simulated?.runTrial ?? this.prepareAttack(scenario);
    const totals = new Totals();
    for (let done = 0; done < trials; ) {
      const trial = runTrial(from + done);
      if (simulated?.simulation.isDisputed) return yield* this.measure(scenario, trials, from);
      const times = trial.isRandom ? 1 : trials - done;
      totals.add(trial, times);
      done += times;
      this.trials++;
      yield 1;
    }
    return totals;
  }

  private getSimulation(cast: Cast): CastSimulation {
    const known = this.simulations.get(cast);
    const simulated = known && !known.simulation.isDisputed ? known : this.prepareSimulation(cast);
    this.simulations.set(cast, simulated);
    return simulated;
  }

  private prepareSimulation({ traitors, inputs }: Cast): CastSimulation {
    const { setup, point } = this;
    const { seed } = setup.settings;
    const system = silenceNodes({ ...setup.system, inputs }, traitors);
    const limits = resolveRunLimits(system, { maxEvents: setup.settings.limits.events });
    const simulation = new AuditedSimulation(system, { ...limits, getConstants: this.getConstants });
    const streams = trialStreams(seed, point);
    const simulate: SimulateTrial<Trial> = (chosen, stream) => simulateTrial(chosen, system, setup, stream);
    const runTrial = (trial: number): Trial => {
      try {
        const result = simulation.run(trial, streams, simulate);
        const { keyOrder } = simulation.checked.steps;
        if (keyOrder.size > 0) this.warn(formatKeyOrderWarning([...keyOrder].sort()));
        return result;
      } catch (error) {
        throw traceFailedTrial(error, system, limits, { seed, point, trial });
      }
    };
    return { simulation, runTrial };
  }

  private prepareAttack(scenario: Scenario): (trial: number) => Trial {
    const { setup } = this;
    const { network } = setup.system;
    const traitors = 'plan' in scenario ? scenario.traitors : scenario.cast.traitors.length;
    const runner =
      this.adversaries.get(traitors) ?? new TimedRunner(createProblem(setup, traitors), new Pacer());
    this.adversaries.set(traitors, runner);
    const random = new Random(setup.settings.seed, FIRST_LUCK_PURPOSE + this.point);
    const chance = {
      loss: network.loss as number,
      random,
      ...(scenario.kind !== 'schedule' && { delay: network.delay }),
    };
    return (trial) => {
      const firstDraw = random.restart(trial).fraction();
      random.restart(trial);
      const plan = 'plan' in scenario ? scenario.plan : { number: trial, beginning: [], cast: scenario.cast };
      const { steps, ...result } = attackTrial(runner, setup, plan, { ...chance, trial });
      this.attackSteps += steps;
      for (const { text, topic } of runner.notices.values()) this.warn(text, topic);
      return { ...result, isRandom: scenario.kind === 'random' || random.fraction() !== firstDraw };
    };
  }
}

function simulateTrial(
  simulation: Simulation,
  system: System,
  { criterion }: Setup,
  stream: StreamState,
): Trial {
  const judge = new RunJudge(criterion, system);
  const readLocal = (node: number): Local =>
    simulation.steps.cache.locals[simulation.states[node] as number] as Local;
  const readEnd = () =>
    buildEnd(
      system,
      judge.readsStates ? simulation.locals() : system.roles.map((_, node) => readLocal(node)),
    );
  const { s0: firstState } = stream;
  let messages = 0;
  let starts = 0;
  let hasNews = true;
  let last = null as { readonly time: number; readonly node: number; readonly before: Local } | null;

  const isFinished = simulation.trial(stream, {
    // The simulation announces a step before it takes it, so this is where the previous step is seen.
    onStep(time, node, event, before) {
      if (last !== null) {
        const { decisions, up } = readLocal(last.node);
        hasNews ||=
          judge.readsStates || decisions.length > last.before.decisions.length || up !== last.before.up;
        if (hasNews && starts >= system.nodes && (time > last.time || criterion.transient.length > 0)) {
          judge.observe(readEnd(), last.time);
          hasNews = false;
        }
      }
      starts += Number(event.event === 'start');
      last = { time, node, before };
    },
    onSend(_time, from, _to, event) {
      if (event.event === 'message' && !(from in system.faults.byzantine))
        messages += countMessages(system.roles[from] as AnyRole, event.message);
    },
  });
  // States that were changed in place are validated only when they are read.
  const end = simulation.isCaching ? readEnd() : buildEnd(system, simulation.locals());
  judge.observe(end, last?.time ?? 0);
  const ending = !isFinished ? 'event limit' : simulation.stopped ? 'time limit' : 'rest';
  return { ...judge.finish(end), messages, ending, isRandom: stream.s0 !== firstState };
}

function attackTrial(
  runner: TimedRunner,
  { system, criterion, settings }: Setup,
  plan: PlanKey,
  chance: Chance,
): Omit<Trial, 'isRandom'> & { readonly steps: number } {
  const { problem } = runner.arena;
  const { until = Infinity } = system;
  const usualLength = until < Infinity ? MAX_EVENTS : runner.profile.runLength;
  let judge: RunJudge | undefined;
  let seenChanges = -1;
  let ending = 'rest' as Trial['ending'];

  const { run, failure, hasCrashed, steps } = runner.followPlan(plan, chance, (current) => {
    const { execution, now, nextTime } = current;
    judge ??= new RunJudge(criterion, current.system);
    const changes = judge.readsStates ? execution.steps : execution.outcomeChanges;
    if (changes > seenChanges) judge.observe(execution.end(), now);
    seenChanges = changes;
    // As in `fuzz`, a run that has yet to decide gets longer.
    const maxEvents =
      settings.limits.events ?? usualLength + (judge.isWaiting ? (problem.bound.steps ?? 0) : 0);
    return nextTime > until || execution.steps >= maxEvents;
  });
  if (failure !== null) throwWithTrace(problem, failure);
  if (hasCrashed) ending = 'error';
  else if (run.execution.listPending().length > 0)
    ending = run.nextTime > until ? 'time limit' : 'event limit';
  const messages = run.sent.reduce(
    (sum, event) => sum + countMessages(system.roles[event.kind.from] as AnyRole, getMessage(event)),
    0,
  );
  return { ...(judge as RunJudge).finish(run.execution.end()), messages, ending, steps };
}
