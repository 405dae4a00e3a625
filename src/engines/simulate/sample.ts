import { formatKeyOrderWarning } from '../../model/key-order-check.js';
import { checkSystem, type System } from '../../model/system.js';
import { checkConfidence, type Estimate, wilson } from '../../stats/confidence-interval.js';
import { type Measured, summarizeHistogram } from '../../stats/histogram.js';
import { formatPrecisionWarning } from '../../stats/sample-size.js';
import { checkInteger, checkOptionNames } from '../../util/argument-checks.js';
import { drain } from '../../util/drain.js';
import { resolveAliases } from '../../util/option-aliases.js';
import { type JobResult, runWithWorkers, type Stretch, type TrialsDone } from '../batches/sync-driver.js';
import { areCountsEqual } from '../batches/worker-audit.js';
import { warnInCell } from '../warn-in-cell.js';
import { countOutcomes, OPTIONS, type SampleOptions, type SimulationCache } from './count-outcomes.js';
import { addCounts, type Counts } from './counts.js';
import { formatCutOffWarning } from './cut-off-warning.js';
import { addStage, planStage } from './precision-stages.js';
import type { Seed } from './random-streams.js';
import { RUN_OPTION_ALIASES, resolveRunLimits } from './run-limits.js';
import { recordOrigin } from './sample-origin.js';
import type { Tally } from './simulation.js';

export { addCounts, type Counts, countOutcomes, type SampleOptions };

/**
 * The result of `sample`: an estimate for each outcome, by its name, and how it was made.
 *
 * `outcomes` holds the same estimates, as in the results of `run` and `solve`. It does not show where a sample is printed or
 * copied, so that nothing is there twice.
 */
export type Sample<Outcome extends string = string> = { readonly [name in Outcome]: Estimate } & {
  readonly outcomes: { readonly [name in Outcome]: Estimate };
  /**
   * Says that trials were cut off, which makes the rates doubtful, and what to do; or that `trials` were too few for
   * `precision`; or why one thread ran instead of the requested `workers`; or that a handler depends on the order of
   * object keys. Absent otherwise.
   */
  readonly warning?: string;
  readonly trials: number;
  readonly seed: Seed;
  readonly point: number;
  /** When the clock was stopped, in ms, and each trial judged; absent where trials went on to their end. */
  readonly until?: number;
  /** Copies of messages, over all trials. */
  readonly traffic: Tally;
  /** By name, what the system's `measures` come to. */
  readonly measured: { readonly [name: string]: Measured };
  readonly violations: number;
  readonly unfinished: number;
};

/**
 * Runs a system many times and says how often each outcome came about.
 *
 * Each trial has random numbers of its own, found from (seed, point, trial): `run` with the same
 * three is exactly the run that was counted here.
 *
 * @throws ArgumentError for an option that is unknown or out of range
 * @throws ProtocolError where a handler breaks a rule
 * @example
 * const rounds = sample(paxosRound({ nodes: 5, loss: 0.2 }), { trials: 100_000, seed: 7 });
 * rounds.success.rate            // 0.746…
 * rounds.outcomes.success.rate   // 0.746…
 *
 * // Heartbeats have no end. How often is there a leader within 20 ms?
 * const leading = role<{ leads: boolean }, { type: 'Alive' }>({
 *   start: () => [{ leads: false }, setTimer('beat', exponential(20))],
 *   timer: { beat: () => [{ leads: true }, broadcast({ type: 'Alive' }), setTimer('beat', 10)] },
 * });
 * const led = ({ nodes }: End<{ leads: boolean }>) => nodes.some((node) => node.state.leads);
 * const group = system({ nodes: 3, role: leading, outcomes: { led } });
 * sample(group, { until: 20 }).led.rate   // about 0.95: 1 - e^-3
 */
export function sample<Outcome extends string>(
  system: System<Outcome>,
  options: SampleOptions = {},
): Sample<Outcome> {
  return drain(sampleSteps(system, options));
}

/**
 * {@link sample} in steps of a fraction of a second, so that a progress bar can be drawn in between, and the work be stopped and
 * resumed.
 *
 * @throws ArgumentError as `sample` does, at the first step
 * @example
 * const steps = sampleSteps(paxosRound({ nodes: 5, loss: 0.2 }), { trials: 100_000, seed: 7 });
 * const rounds = await withProgress(steps);
 * rounds.success.rate   // 0.746…
 */
export function* sampleSteps<Outcome extends string>(
  system: System<Outcome>,
  options: SampleOptions = {},
): Generator<TrialsDone, Sample<Outcome>, undefined> {
  checkSystem('sample', system);
  const given = resolveAliases('sample', options, RUN_OPTION_ALIASES);
  checkOptionNames('sample', given, OPTIONS);
  const { point = 0 } = given;
  const { result, warning } = yield* countSteps(() => system, [point], given);
  return buildSample(system, result[0] as Counts, given, warning);
}

/** Counts each point of a sweep; with `precision`, in stages, until it is precise enough. */
export function* countSteps(
  systemAt: (point: number) => System,
  points: readonly number[],
  { trials, precision, confidence = 0.95, from = 0, workers = 1, ...options }: SampleOptions,
): Generator<TrialsDone, JobResult<Counts[]>, undefined> {
  checkConfidence(confidence);
  checkInteger('from', from, 0);
  const asked = { precision, confidence, trials };
  const begin = () => createRangeSimulator(systemAt, options);
  return yield* runWithWorkers(
    { begin, add: addCounts, isEqual: areCountsEqual },
    workers,
    function* (count) {
      const sums: Counts[] = [];
      for (;;) {
        const stage = planStage(points, sums, from, asked);
        if (stage.length === 0) return sums;
        const counting = count(stage);
        let step = counting.next();
        for (; !step.done; step = counting.next()) {
          // A point may need more after this stage; those that are not in it are done.
          const { stretches } = step.value;
          yield {
            ...step.value,
            stretches: precision === undefined ? stretches : points.length - stage.length,
          };
        }
        addStage(sums, stage, step.value);
      }
    },
  );
}

/** Returns a function that simulates a range of trials. It caches the steps of the latest point, which the next range usually shares. */
export function createRangeSimulator(
  systemAt: (point: number) => System,
  options: SampleOptions,
): (range: Stretch) => Counts {
  let learned: SimulationCache & { readonly point?: number } = {};
  return ({ point, from, trials }) => {
    const current = learned.point === point ? learned : { point };
    // A simulation that throws stops in the middle of a trial, and must not be reused.
    learned = {};
    const counts = countOutcomes(systemAt(point), { ...options, point, from, trials }, current);
    learned = current;
    return counts;
  };
}

/** The estimates that counts give; the options are those with which they were counted. */
export function buildSample<Outcome extends string>(
  system: System<Outcome>,
  counts: Counts,
  options: Pick<SampleOptions, 'seed' | 'point' | 'confidence' | 'until' | 'maxEvents' | 'precision'>,
  fallbackWarning?: string,
): Sample<Outcome> {
  const { seed = 1, point = 0, confidence = 0.95, until = system.until, precision } = options;
  const names = Object.keys(system.outcomes) as Outcome[];
  const outcomes = Object.fromEntries(
    names.map((name) => [name, wilson(counts.outcomes[name] ?? 0, counts.trials, confidence)]),
  );
  const { trials, traffic, violations, unfinished } = counts;
  const warning = [
    warnInCell(formatKeyOrderWarning(counts.keyOrder)),
    formatCutOffWarning(counts, resolveRunLimits(system, options).maxEvents, 'until: 1000'),
    precision === undefined ? null : formatPrecisionWarning(Object.values(outcomes), precision),
    fallbackWarning ?? null,
  ].filter((text) => text !== null);
  const sample = {
    ...(warning.length === 0 ? {} : { warning: warning.join(' ') }),
    ...outcomes,
    trials,
    seed,
    point,
    ...(until === undefined ? {} : { until }),
    traffic,
    measured: Object.fromEntries(
      Object.entries(counts.measures).map(([name, histogram]) => [
        name,
        summarizeHistogram(histogram, confidence),
      ]),
    ),
    violations,
    unfinished,
  };
  recordOrigin({ ...sample, outcomes }, { system: system.name, parameters: system.parameters, seed });
  return Object.defineProperty(sample, 'outcomes', { value: outcomes }) as unknown as Sample<Outcome>;
}
