/* Runs traitors whose lies depend on the run, with the adversary of `fuzz`. */
import { countMessages } from '../../model/message-count.js';
import type { AnyRole } from '../../model/role.js';
import { roundTime } from '../../model/time.js';
import { listStoppingNodes } from '../faults/faulty-nodes.js';
import { throwWithTrace } from '../fuzz/counterexamples.js';
import { resolveOptions, toFuzzOptions } from '../fuzz/options.js';
import { Pacer } from '../fuzz/pacer.js';
import type { Chance } from '../fuzz/timed/network-adversary.js';
import type { PlanKey } from '../fuzz/timed/plan.js';
import { getMessage, type TimedRun } from '../fuzz/timed/timed-run.js';
import { TimedRunner } from '../fuzz/timed/timed-runner.js';
import { excuseCrashedSender } from '../question/criterion.js';
import type { Problem } from '../question/problem.js';
import { Random } from '../random/random.js';
import { MAX_EVENTS } from '../simulate/run-limits.js';
import { type Ending, RunJudge } from './run-judge.js';
import type { PreparedScenario, Scenario, Trial, TrialContext } from './scenario.js';
import type { Setup } from './set-up.js';
import { DEFAULT_STEPS_PER_SIZE } from './settings.js';

/** Returns the problem that `tolerance` would search. The system's crashed nodes are down in every run. */
export function createProblem(setup: Setup, traitors: number): Problem {
  const { system, settings } = setup;
  const down = system.faults.crash.map(({ node }) => node);
  const options = toFuzzOptions(setup, traitors);
  const { problem } = resolveOptions(system, {
    ...options,
    properties: excuseCrashedSender(options.properties, system, [...down, ...listStoppingNodes(system)]),
    faults: { ...options.faults, ...(down.length > 0 && { crash: { nodes: down, atMost: down.length } }) },
    seed: settings.seed,
    limits: { steps: settings.limits.steps ?? DEFAULT_STEPS_PER_SIZE },
  });
  // In a check, no value of the option `malformed` asks for well-typed lies.
  return { ...problem, timed: problem.timed && { ...problem.timed, down, lies: setup.lies } };
}

/** This plus the point selects the random streams of the losses, apart from those of the adversary's plans. */
const FIRST_LUCK_PURPOSE = 100;

export class AttackTrials {
  /** The steps of its trials, including those that the traitors only tried. */
  steps = 0;
  private readonly context: TrialContext;
  private readonly adversaries = new Map<number, TimedRunner>();

  constructor(context: TrialContext) {
    this.context = context;
  }

  prepare(scenario: Scenario): PreparedScenario {
    const { setup } = this.context;
    const { network } = setup.system;
    const traitors = 'plan' in scenario ? scenario.traitors : scenario.cast.traitors.length;
    const runner =
      this.adversaries.get(traitors) ?? new TimedRunner(createProblem(setup, traitors), new Pacer());
    this.adversaries.set(traitors, runner);
    const random = new Random(setup.settings.seed, FIRST_LUCK_PURPOSE + this.context.point);
    const chance = {
      loss: network.loss as number,
      random,
      ...(scenario.kind !== 'schedule' && { delay: network.delay }),
    };
    const runTrial = (trial: number): Trial => {
      const firstDraw = random.restart(trial).fraction();
      random.restart(trial);
      const plan = 'plan' in scenario ? scenario.plan : { number: trial, beginning: [], cast: scenario.cast };
      const { steps, ...result } = attackTrial(runner, this.context.setup, plan, { ...chance, trial });
      this.steps += steps;
      for (const { text, topic } of runner.notices.values()) this.context.warn(text, topic);
      return { ...result, isRandom: scenario.kind === 'random' || random.fraction() !== firstDraw };
    };
    return { runTrial };
  }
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
  const usualLength = Math.max(
    until < Infinity ? MAX_EVENTS : runner.profile.runLength,
    problem.declared.allowedEvents,
  );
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
