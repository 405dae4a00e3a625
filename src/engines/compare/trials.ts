/* Runs the trials of one point: in the simulation of `sweep`, or, if traitors speak, with the adversary of `attackUnderLoss`. */

import { countMessages } from '../../model/message-count.js';
import type { AnyRole } from '../../model/role.js';
import { formatKeyOrderWarning } from '../../model/step/key-order-check.js';
import { type Local, UNSTARTED } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import { roundTime } from '../../model/time.js';
import { freezeCanonical } from '../../model/values/freeze-canonical.js';
import { ProtocolError } from '../../util/errors.js';
import { DEFAULT_STEPS_PER_SIZE } from '../attacks/tolerance.js';
import { throwWithTrace } from '../fuzz/counterexamples.js';
import { type Problem, resolveOptions } from '../fuzz/options.js';
import { Pacer } from '../fuzz/pacer.js';
import type { Cast } from '../fuzz/timed/arena.js';
import type { Chance } from '../fuzz/timed/network-adversary.js';
import type { PlanKey } from '../fuzz/timed/plan.js';
import { getMessage, type TimedRun } from '../fuzz/timed/timed-run.js';
import { HANDLER_FAILURE, TimedRunner } from '../fuzz/timed/timed-runner.js';
import { buildEnd } from '../results/end-state.js';
import { AuditedSimulation } from '../simulate/audited-simulation.js';
import { AuditHistory } from '../simulate/auditor.js';
import {
  CrashingSimulation,
  type CrashPoint,
  type Interruption,
  type Stop,
  simulateStops,
} from '../simulate/crashing-simulation.js';
import { listConstants, type SimulateTrial } from '../simulate/in-place-runner.js';
import { createStream, type StreamState, trialStreams } from '../simulate/random-streams.js';
import { traceFailedTrial } from '../simulate/run.js';
import { MAX_EVENTS, resolveRunLimits } from '../simulate/run-limits.js';
import type { Lie, Simulation } from '../simulate/simulation.js';
import { expectsMalformed } from '../specification.js';
import { applyFaults } from '../state-space/fault-rules.js';
import { Random } from '../state-space/random.js';
import { type Ending, type Judgement, RunJudge } from './run-judge.js';
import type { Setup } from './set-up.js';
import { isEndless, type RunLength, readEnding } from './survey.js';
import { listOwnResults, Totals } from './totals.js';

/** The traitors of a run, what they do, and the inputs. */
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

export interface Trial extends Judgement, RunLength {
  readonly cast: Cast;
  /** If it drew no random number, all trials are the same. */
  readonly isRandom: boolean;
  /** Present if the adversary has run it. */
  readonly attack?: TimedRun;
  /** Present for {@link Crashes}: those that happened, and the points at which a further one could. */
  readonly interruptions?: readonly Interruption[];
  readonly laterPoints?: readonly CrashPoint[];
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

/** Each has a step cache, and a search may try thousands of casts. */
const MAX_SIMULATIONS = 128;

/** A step that calls its handler takes about as long as this many that are cached. */
const MISS_COST = 100;
/** The caches for crashes are dropped once they may hold this many steps. */
const MAX_CRASH_MISSES = 100_000;

/** Runs a trial with any crashes, for one combination of inputs. */
type CrashRunner = (stops: readonly Stop[], trial: number) => Trial;

interface CastSimulation {
  readonly simulation: AuditedSimulation;
  runTrial(trial: number): Trial;
}

/** Runs any scenario at one point. */
export class TrialRunner {
  /** The number of trials that it has run, and their events. */
  trials = 0;
  events = 0;
  /** The steps of its trials with lies, including those that the traitors only tried. */
  attackSteps = 0;
  /** The work of its trials with crashes, in cached steps. */
  crashCost = 0;
  setup: Setup;
  private readonly point: number;
  private readonly warn: Warn;
  /** Asking V8 is slow, and all scenarios have the same handlers. */
  private readonly getConstants = (): readonly object[] | null => {
    if (this.constants === undefined) this.constants = listConstants(this.setup.system);
    return this.constants;
  };
  private constants: readonly object[] | null | undefined;
  private readonly history = new AuditHistory();
  private readonly adversaries = new Map<number, TimedRunner>();
  /** A cast runs in several stages of a competition, and its first trials, which fill the step cache, are the slowest. */
  private readonly simulations = new Map<string, CastSimulation>();
  private crashMisses = 0;
  private readonly crashRunners = new Map<string, CrashRunner>();
  /** The simulations take their lies from here. */
  private readonly script = { lies: [] as readonly Lie[] };
  private readonly skipsAudits: boolean;

  /**
   * @param point selects the random streams, as in a sweep
   * @param skipsAudits for trials that only choose a scenario, which is measured afterwards
   */
  constructor(setup: Setup, point: number, warn: Warn, skipsAudits = false) {
    this.skipsAudits = skipsAudits;
    this.setup = setup;
    this.point = point;
    this.warn = warn;
  }

  /** @param from the first trial. Only the trials of a row, which start at 0, evaluate the system's own outcomes and measures. */
  *measure(scenario: Scenario, trials: number, from = 0): Work<Totals> {
    const { simulation, runTrial } = this.prepare(scenario);
    const own = from === 0 ? listOwnResults(this.setup.system) : [];
    const totals = new Totals();
    totals.horizon = this.setup.horizon;
    for (let done = 0; done < trials; ) {
      const trial = runTrial(from + done);
      if (simulation?.isDisputed || this.adoptHorizon(trial))
        return yield* this.measure(scenario, trials, from);
      const times = trial.isRandom ? 1 : trials - done;
      totals.cast ??= trial.cast;
      totals.hasLies ||= scenario.kind === 'script' || trial.attack?.hasLies === true;
      totals.add(trial, from + done, times);
      if (trial.ending !== 'error') totals.addOwnResults(own, trial, times);
      done += times;
      this.trials++;
      this.events += trial.events;
      yield 1;
    }
    return totals;
  }

  runTrial(scenario: Scenario, trial: number): Trial {
    return this.prepare(scenario).runTrial(trial);
  }

  private prepare(scenario: Scenario): Partial<CastSimulation> & Pick<CastSimulation, 'runTrial'> {
    if (scenario.kind === 'crash') {
      const runCrashes = this.getCrashRunner(scenario.cast);
      return { runTrial: (trial) => runCrashes(scenario.stops, trial) };
    }
    const hasLies = 'plan' in scenario || (scenario.kind === 'random' && scenario.cast.traitors.length > 0);
    if (hasLies) return { runTrial: this.prepareAttack(scenario) };
    // A copy in another thread is no longer frozen.
    const freeze = (lie: Lie): Lie => ({ ...lie, message: freezeCanonical(lie.message, 'a message') });
    this.script.lies = scenario.kind === 'script' ? scenario.lies.map(freeze) : [];
    return this.getSimulation(scenario.cast);
  }

  /** A protocol that stops without loss may go on for ever with it. All trials of a row must then be counted alike. */
  private adoptHorizon(trial: Trial): boolean {
    const { setup } = this;
    if (setup.horizon !== null || setup.system.until !== undefined || !isEndless(trial, setup)) return false;
    this.setup = { ...setup, horizon: trial.eventsNeeded };
    return true;
  }

  private getSimulation(cast: Cast): CastSimulation {
    const key = JSON.stringify(cast);
    const known = this.simulations.get(key);
    if (known === undefined && this.simulations.size === MAX_SIMULATIONS) this.simulations.clear();
    const simulated = known && !known.simulation.isDisputed ? known : this.prepareSimulation(cast);
    this.simulations.set(key, simulated);
    return simulated;
  }

  private prepareSimulation(cast: Cast): CastSimulation {
    const { traitors, inputs } = cast;
    const { setup, point } = this;
    const { seed } = setup.settings;
    const system = silenceNodes({ ...setup.system, inputs }, traitors);
    const limits = resolveRunLimits(system, { maxEvents: setup.settings.limits.events });
    const simulation = new AuditedSimulation(system, {
      ...limits,
      getConstants: this.getConstants,
      history: this.history,
      script: this.script,
      skipsAudits: this.skipsAudits,
    });
    const streams = trialStreams(seed, point);
    const simulate: SimulateTrial<Trial> = (chosen, stream) =>
      simulateTrial(chosen, stream, this.setup, system, cast);
    const runTrial = (trial: number): Trial => {
      try {
        const result = simulation.run(trial, streams, simulate);
        this.warnOfKeyOrder(simulation.checked);
        return result;
      } catch (error) {
        if (error instanceof ProtocolError && this.script.lies.length > 0) {
          this.warn(
            `A loyal node's handler '${error.handler}' fails after a traitor's messages: ${error.problem}`,
            HANDLER_FAILURE,
          );
          return describeAbandonedTrial(system, cast);
        }
        throw traceFailedTrial(error, system, limits, { seed, point, trial });
      }
    };
    return { simulation, runTrial };
  }

  private warnOfKeyOrder({ steps: { keyOrder } }: Simulation): void {
    if (keyOrder.size > 0) this.warn(formatKeyOrderWarning([...keyOrder].sort()));
  }

  private getCrashRunner(cast: Cast): CrashRunner {
    if (this.crashMisses > MAX_CRASH_MISSES) {
      this.crashRunners.clear();
      this.crashMisses = 0;
    }
    const key = JSON.stringify(cast.inputs);
    const runner = this.crashRunners.get(key) ?? this.prepareCrashes(cast);
    this.crashRunners.set(key, runner);
    return runner;
  }

  private prepareCrashes(cast: Cast): CrashRunner {
    const { seed } = this.setup.settings;
    const system = { ...this.setup.system, inputs: cast.inputs };
    const limits = resolveRunLimits(system, { maxEvents: this.setup.settings.limits.events });
    const simulation = new CrashingSimulation(system, limits);
    const { steps } = simulation;
    const streams = trialStreams(seed, this.point);
    const stream = createStream();
    return (stops, trial) => {
      const { misses } = steps;
      streams(trial, stream);
      simulation.trialNumber = trial;
      simulation.stops = stops;
      try {
        const result = simulateTrial(simulation, stream, this.setup, system, cast);
        this.crashMisses += steps.misses - misses;
        this.crashCost += result.events + MISS_COST * (steps.misses - misses);
        this.warnOfKeyOrder(simulation);
        const { interruptions, laterPoints } = simulation;
        return Object.assign(result, { interruptions, laterPoints });
      } catch (error) {
        throw traceFailedTrial(
          error,
          system,
          limits,
          { seed, point: this.point, trial },
          simulateStops(stops),
        );
      }
    };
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
      const { steps, ...result } = attackTrial(runner, this.setup, plan, { ...chance, trial });
      this.attackSteps += steps;
      for (const { text, topic } of runner.notices.values()) this.warn(text, topic);
      return { ...result, isRandom: scenario.kind === 'random' || random.fraction() !== firstDraw };
    };
  }
}

/** Stands for a trial in which a lie has made a handler fail. Its states are unknown, since the step was not completed. */
function describeAbandonedTrial(system: System, cast: Cast): Trial {
  const end = buildEnd(system, Array(system.nodes).fill(UNSTARTED));
  const verdict = { success: false, unsafe: false, undecided: true, violated: [] };
  const judgement = {
    verdict,
    time: null,
    messages: 0,
    end,
    measuredAt: null,
    missesFault: false,
    isCutShort: true,
  };
  return { ...judgement, ending: 'error', cast, events: 0, eventsNeeded: null, isRandom: true };
}

/** @param system that of the setup, with the inputs and the silent traitors of the cast */
function simulateTrial(
  simulation: Simulation,
  stream: StreamState,
  setup: Setup,
  system: System,
  cast: Cast,
): Trial {
  const { criterion } = setup;
  const judge = new RunJudge(setup, system);
  const readLocal = (node: number): Local =>
    simulation.steps.cache.locals[simulation.states[node] as number] as Local;
  const readEnd = () =>
    buildEnd(
      system,
      judge.needsStates ? simulation.locals() : system.roles.map((_, node) => readLocal(node)),
    );
  const { s0: firstState } = stream;
  let starts = 0;
  let hasChange = true;
  let last = null as { readonly time: number; readonly node: number; readonly before: Local } | null;

  const isFinished = simulation.trial(stream, {
    // The simulation announces a step before it takes it, so this is where the previous step is seen.
    onStep(time, node, event, before) {
      if (last !== null) {
        const { decisions, up } = readLocal(last.node);
        hasChange ||=
          judge.readsStates || decisions.length > last.before.decisions.length || up !== last.before.up;
        if (hasChange && starts >= system.nodes && (time > last.time || criterion.transient.length > 0)) {
          judge.observe(readEnd(), last.time, simulation.eventCount);
          hasChange = false;
        }
        if (judge.shouldEnd(time, simulation.eventCount)) simulation.cutOff();
      }
      starts += Number(event.event === 'start');
      last = { time, node, before };
    },
    onSend(time, from, _to, event) {
      if (event.event === 'message' && !(from in system.faults.byzantine))
        judge.countMessages(time, countMessages(system.roles[from] as AnyRole, event.message));
    },
  });
  // States that were changed in place are validated only when they are read.
  const end = simulation.isCaching ? readEnd() : buildEnd(system, simulation.locals());
  const events = simulation.eventCount;
  judge.observe(end, last?.time ?? 0, events);
  const ending = readEnding(simulation, isFinished);
  const { eventsNeeded } = judge;
  return Object.assign(judge.finish(end, ending), {
    cast,
    events,
    eventsNeeded,
    isRandom: stream.s0 !== firstState,
  });
}

function attackTrial(
  runner: TimedRunner,
  setup: Setup,
  plan: PlanKey,
  chance: Chance,
): Omit<Trial, 'isRandom'> & { readonly steps: number } {
  const { system, settings } = setup;
  const { problem } = runner.arena;
  const until = roundTime(system.until ?? Infinity);
  const usualLength = until < Infinity ? MAX_EVENTS : runner.profile.runLength;
  let known: RunJudge | undefined;
  let seenChanges = -1;
  let seenMessages = 0;
  const inform = ({ system: attacked, execution, sent, now }: TimedRun): RunJudge => {
    known ??= new RunJudge(setup, attacked);
    for (; seenMessages < sent.length; seenMessages++) {
      const event = sent[seenMessages] as (typeof sent)[number];
      known.countMessages(now, countMessages(system.roles[event.kind.from] as AnyRole, getMessage(event)));
    }
    const changes = known.readsStates ? execution.steps : execution.outcomeChanges;
    if (changes > seenChanges) known.observe(execution.end(), now, execution.steps);
    seenChanges = changes;
    return known;
  };

  const { run, failure, hasCrashed, steps } = runner.followPlan(plan, chance, (current) => {
    const { execution, now, nextTime } = current;
    const judge = inform(current);
    // As in `fuzz`, a run that has yet to decide gets longer.
    const maxEvents =
      settings.limits.events ?? usualLength + (judge.isWaiting ? (problem.bound.steps ?? 0) : 0);
    return nextTime > until || execution.steps >= maxEvents || judge.shouldEnd(now, execution.steps);
  });
  if (failure !== null) throwWithTrace(problem, failure);
  const judge = inform(run);
  let ending: Ending = 'rest';
  if (hasCrashed) ending = 'error';
  else if (run.execution.listPending().length > 0)
    ending = run.nextTime > until ? 'time limit' : 'event limit';
  return {
    ...judge.finish(run.execution.end(), ending),
    cast: run.cast,
    events: run.execution.steps,
    eventsNeeded: judge.eventsNeeded,
    attack: run,
    steps,
  };
}
