/* Runs nodes that follow the protocol until they crash. */
import { localStep } from '../../model/step/local-step.js';
import type { Cast } from '../fuzz/timed/arena.js';
import { createStream, trialStreams } from '../random/random-streams.js';
import { CrashingSimulation, type Stop, simulateStops } from '../simulate/crashing-simulation.js';
import { traceFailedTrial } from '../simulate/run.js';
import { resolveRunLimits } from '../simulate/run-limits.js';
import type { GetCache } from './known-steps.js';
import type { Crashes, PreparedScenario, Trial, TrialContext } from './scenario.js';
import { simulateTrial, warnOfKeyOrder } from './simulated-trials.js';

/** A step that calls its handler takes about as long as this many that are cached. */
const MISS_COST = 100;
/** The step cache is dropped once crashes have added this many steps to it. */
const MAX_CRASH_MISSES = 100_000;

/** Runs a trial with any crashes, for one combination of inputs. */
type CrashRunner = (stops: readonly Stop[], trial: number, listsPoints: boolean) => Trial;

export class CrashTrials {
  /** The work of its trials, in cached steps. */
  cost = 0;
  private readonly context: TrialContext;
  private readonly getCache: GetCache;
  private crashMisses = 0;
  private readonly crashRunners = new Map<string, CrashRunner>();

  constructor(context: TrialContext, getCache: GetCache) {
    this.getCache = getCache;
    this.context = context;
  }

  /** @param listsPoints whether its trials need their `laterPoints` */
  prepare({ cast, stops }: Crashes, listsPoints = false): PreparedScenario {
    const runCrashes = this.getCrashRunner(cast);
    return { runTrial: (trial) => runCrashes(stops, trial, listsPoints) };
  }

  private getCrashRunner(cast: Cast): CrashRunner {
    if (this.crashMisses > MAX_CRASH_MISSES) {
      this.getCache().isRetired = true;
      this.crashRunners.clear();
      this.crashMisses = 0;
    }
    const key = JSON.stringify(cast.inputs);
    const runner = this.crashRunners.get(key) ?? this.prepareCrashes(cast);
    this.crashRunners.set(key, runner);
    return runner;
  }

  private prepareCrashes(cast: Cast): CrashRunner {
    const { seed } = this.context.setup.settings;
    const system = { ...this.context.setup.system, inputs: cast.inputs };
    const limits = resolveRunLimits(system, { limits: this.context.setup.settings.limits });
    const simulation = new CrashingSimulation(system, limits, localStep, this.getCache());
    const { steps } = simulation;
    const streams = trialStreams(seed, this.context.point);
    const stream = createStream();
    return (stops, trial, listsPoints) => {
      const { misses } = steps;
      streams(trial, stream);
      simulation.trialNumber = trial;
      simulation.stops = stops;
      simulation.listsPoints = listsPoints;
      try {
        const result = simulateTrial(simulation, stream, this.context.setup, system, cast);
        this.crashMisses += steps.misses - misses;
        this.cost += result.events + MISS_COST * (steps.misses - misses);
        warnOfKeyOrder(this.context, simulation);
        const { interruptions, laterPoints } = simulation;
        return Object.assign(result, { interruptions, laterPoints });
      } catch (error) {
        throw traceFailedTrial(
          error,
          system,
          limits,
          { seed, point: this.context.point, trial },
          simulateStops(stops),
        );
      }
    };
  }
}
