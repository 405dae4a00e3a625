import { checkSystem, type System } from '../../model/system.js';
import {
  addToHistogram,
  areHistogramsEqual,
  evaluateMeasure,
  type Histogram,
  type Measured,
  mergeHistograms,
  summarizeHistogram,
} from '../../stats/histogram.js';
import { checkFunction, checkInteger, checkOptionNames } from '../../util/argument-checks.js';
import { drain } from '../../util/drain.js';
import { ArgumentError } from '../../util/errors.js';
import { resolveAliases } from '../../util/option-aliases.js';
import { runWithWorkers, type Stretch } from '../batches/sync-driver.js';
import type { Seed } from './random-streams.js';
import { createRunner, type Run } from './run.js';
import { RUN_OPTION_ALIASES, type RunLimits, resolveRunLimits } from './run-limits.js';
import { recordOrigin } from './sample-origin.js';

export interface MeasureOptions extends RunLimits {
  /** How many runs. Default 1,000. */
  readonly trials?: number;
  /** Default 1. */
  readonly seed?: Seed;
  /** Default 0. */
  readonly point?: number;
  /** Of the mean's interval. Default 0.95. */
  readonly confidence?: number;
  /** How many threads measure; the result is the same. Default 1. */
  readonly workers?: number | undefined;
}

/**
 * Runs a system many times and measures each run: how long it took, what it cost. `sample` is much faster, but sees only the
 * end of a run. The runs are those that `sample` counts with the same seed.
 *
 * @param of what to measure, by name: of a run, a number, or null where it has none
 * @throws ArgumentError for an option that is unknown or out of range, or a measure that gives no number
 * @throws ProtocolError where a handler breaks a rule
 * @example
 * const { messages, time } = measure(paxosRound({ nodes: 3, loss: 0 }), {
 *   messages: (one) => one.messages.length,
 *   time: (one) => one.events.find(({ decided }) => decided !== undefined)?.time ?? null,
 * });
 * [messages.mean, time.p95]   // [8, 4]
 */
export function measure<Name extends string>(
  system: System,
  of: { readonly [name in Name]: (run: Run) => number | null },
  options: MeasureOptions = {},
): { readonly [name in Name]: Measured } {
  checkSystem('measure', system);
  checkOptionNames('What to measure', of, Object.keys(of ?? {}));
  const measures = Object.entries(of) as [Name, (run: Run) => number | null][];
  if (measures.length === 0) throw new ArgumentError('measure needs something to measure, by name.');
  for (const [name, formula] of measures)
    checkFunction(`The measure '${name}'`, formula, 'from a run to a number');
  const given = resolveAliases('measure', options, RUN_OPTION_ALIASES);
  checkOptionNames('measure', given, [
    'trials',
    'seed',
    'point',
    'confidence',
    'until',
    'maxEvents',
    'workers',
  ]);
  const { seed = 1, point = 0, confidence = 0.95, workers = 1 } = given;
  const trials = checkInteger('trials', given.trials ?? 1_000, 1);
  const limits = resolveRunLimits(system, given);
  const begin = () => measuring(system, measures, limits, { seed, point });
  const counter = { begin, add: addHistograms, isEqual: areAllEqual };
  const { result } = drain(runWithWorkers(counter, workers, (count) => count([{ point, from: 0, trials }])));
  const [histograms] = result as [Histogram[]];
  const measured = Object.fromEntries(
    measures.map(([name], i) => [name, summarizeHistogram(histograms[i] as Histogram, confidence)]),
  ) as { [name in Name]: Measured };
  const until = given.until ?? system.until;
  recordOrigin(
    { outcomes: {}, measured, trials, ...(until !== undefined && { until }) },
    { system: system.name, parameters: system.parameters, seed },
  );
  return measured;
}

/** What runs come to, for each measure. */
export function measuring(
  system: System,
  measures: readonly [name: string, formula: (run: Run) => number | null][],
  { maxEvents, until }: ReturnType<typeof resolveRunLimits>,
  { seed, point }: { readonly seed: Seed; readonly point: number },
): (stretch: Stretch) => Histogram[] {
  const next = createRunner(system, maxEvents, { until });
  return ({ from, trials }) => {
    const histograms = measures.map((): { [value: string]: number } => ({}));
    for (let trial = from; trial < from + trials; trial++) {
      const one = next({ seed, point, trial });
      for (const [i, [name, formula]] of measures.entries()) {
        const value = evaluateMeasure(`The measure '${name}'`, formula, one);
        if (value !== null) addToHistogram(histograms[i] as { [value: string]: number }, value, 1);
      }
    }
    return histograms;
  };
}

const addHistograms = (a: readonly Histogram[], b: readonly Histogram[]): Histogram[] =>
  a.map((one, i) => mergeHistograms(one, b[i] as Histogram));

const areAllEqual = (a: readonly Histogram[], b: readonly Histogram[]): boolean =>
  a.every((one, i) => areHistogramsEqual(one, b[i] as Histogram));
