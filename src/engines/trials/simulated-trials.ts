/* Runs silent and scripted traitors in the simulation of `sweep`. */
import { countMessages } from '../../model/message-count.js';
import type { AnyRole } from '../../model/role.js';
import { formatKeyOrderWarning } from '../../model/step/key-order-check.js';
import { type Local, UNSTARTED } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import { freezeCanonical } from '../../model/values/freeze-canonical.js';
import { ProtocolError } from '../../util/arguments/errors.js';
import type { Cast } from '../fuzz/timed/arena.js';
import { HANDLER_FAILURE } from '../fuzz/timed/timed-runner.js';
import { buildEnd } from '../properties/end-state.js';
import { type StreamState, trialStreams } from '../random/random-streams.js';
import { AuditedSimulation } from '../simulate/audited-simulation.js';
import { AuditHistory } from '../simulate/auditor.js';
import { listConstants, type SimulateTrial } from '../simulate/in-place-runner.js';
import { traceFailedTrial } from '../simulate/run.js';
import { resolveRunLimits } from '../simulate/run-limits.js';
import type { Lie, Simulation } from '../simulate/simulation.js';
import { silenceNodes } from '../state-space/fault-rules.js';
import type { GetCache } from './known-steps.js';
import { RunJudge } from './run-judge.js';
import type { Attack, Crashes, PreparedScenario, Scenario, Trial, TrialContext } from './scenario.js';
import type { Setup } from './set-up.js';
import { readEnding } from './survey.js';

/** Each may come to have its own step cache, and a search may try thousands of casts. */
const MAX_SIMULATIONS = 128;

export class SimulatedTrials {
  private readonly context: TrialContext;
  /** Asking V8 is slow, and all scenarios have the same handlers. */
  private readonly getConstants = (): readonly object[] | null => {
    if (this.constants === undefined) this.constants = listConstants(this.context.setup.system);
    return this.constants;
  };
  private constants: readonly object[] | null | undefined;
  private readonly history = new AuditHistory();
  /** A cast runs in several stages of a competition, and its first trials, which fill the step cache, are the slowest. */
  private readonly simulations = new Map<string, Required<PreparedScenario>>();
  /** The simulations take their lies from here. */
  private readonly script = { lies: [] as readonly Lie[] };
  private readonly skipsAudits: boolean;
  private readonly getCache: GetCache;

  constructor(context: TrialContext, skipsAudits: boolean, getCache: GetCache) {
    this.getCache = getCache;
    this.context = context;
    this.skipsAudits = skipsAudits;
  }

  prepare(scenario: Exclude<Scenario, Attack | Crashes>): PreparedScenario {
    // A copy in another thread is no longer frozen.
    const freeze = (lie: Lie): Lie => ({ ...lie, message: freezeCanonical(lie.message, 'a message') });
    this.script.lies = scenario.kind === 'script' ? scenario.lies.map(freeze) : [];
    return this.getSimulation(scenario.cast);
  }

  private getSimulation(cast: Cast): Required<PreparedScenario> {
    const key = JSON.stringify(cast);
    const known = this.simulations.get(key);
    if (known === undefined && this.simulations.size === MAX_SIMULATIONS) this.simulations.clear();
    const simulated = known && !known.simulation.isDisputed ? known : this.prepareSimulation(cast);
    this.simulations.set(key, simulated);
    return simulated;
  }

  private prepareSimulation(cast: Cast): Required<PreparedScenario> {
    const { traitors, inputs } = cast;
    const { setup, point } = this.context;
    const { seed } = setup.settings;
    const system = silenceNodes({ ...setup.system, inputs }, traitors);
    const limits = resolveRunLimits(system, { limits: setup.settings.limits });
    const simulation = new AuditedSimulation(system, {
      ...limits,
      getConstants: this.getConstants,
      history: this.history,
      cache: this.getCache(),
      script: this.script,
      skipsAudits: this.skipsAudits,
    });
    const streams = trialStreams(seed, point);
    const simulate: SimulateTrial<Trial> = (chosen, stream) =>
      simulateTrial(chosen, stream, this.context.setup, system, cast);
    const runTrial = (trial: number): Trial => {
      try {
        const result = simulation.run(trial, streams, simulate);
        warnOfKeyOrder(this.context, simulation.checked);
        return result;
      } catch (error) {
        if (error instanceof ProtocolError && this.script.lies.length > 0) {
          this.context.warn(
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
}

export function warnOfKeyOrder({ warn }: TrialContext, { steps: { keyOrder } }: Simulation): void {
  if (keyOrder.size > 0) warn(formatKeyOrderWarning([...keyOrder].sort()));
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
export function simulateTrial(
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
      judge.needsStates && !simulation.isCaching
        ? simulation.locals()
        : system.roles.map((_, node) => readLocal(node)),
    );
  let starts = 0;
  let hasChange = true;
  let last = null as { readonly time: number; readonly node: number; readonly before: Local } | null;

  const isFinished = simulation.trial(stream, {
    // The simulation announces a step before it takes it, so this is where the previous step is seen.
    onStep(time, node, event, before) {
      if (last !== null) {
        const after = readLocal(last.node);
        // Only cached states are the same object if they are equal.
        hasChange ||= judge.readsStates
          ? after !== last.before || !simulation.isCaching
          : after.decisions.length > last.before.decisions.length || after.up !== last.before.up;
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
    isRandom: stream.draws > 0,
  });
}
