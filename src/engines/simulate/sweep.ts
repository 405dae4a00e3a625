import { extractKeyOrderWarning } from '../../model/key-order-check.js';
import type { Parameters, System } from '../../model/system.js';
import { checkNumber, checkOptionNames, formatValue } from '../../util/argument-checks.js';
import { markAsCache } from '../../util/cache-marker.js';
import { drain } from '../../util/drain.js';
import { ArgumentError } from '../../util/errors.js';
import { resolveAliases } from '../../util/option-aliases.js';
import type { Seed } from './random-streams.js';
import { RUN_OPTION_ALIASES } from './run-limits.js';
import { buildSample, type Counts, countSteps, type Sample, type SampleOptions } from './sample.js';

/** Builds a system from parameters: an experiment, or any function of one's own. */
// biome-ignore lint/suspicious/noExplicitAny: each builder names its own parameters
export type Build<Outcome extends string = string> = (parameters: any) => System<Outcome>;

/** For each parameter one value, or the list of values it takes. */
export type Grid = { readonly [name: string]: number | string | readonly (number | string)[] };

export interface SweepPoint<Outcome extends string = string> {
  /** All parameters of the grid, with the values they have here. */
  readonly parameters: Parameters;
  readonly sample: Sample<Outcome>;
  /** The exact probabilities, where a formula gives them; none with `until`, as formulas are about whole runs. */
  readonly exact: { readonly [name in Outcome]?: number };
}

/** A sample at each point of a grid. */
export interface Sweep<Outcome extends string = string> {
  /**
   * Says that a handler depends on key order, why one thread ran instead of the requested `workers`, or what was amiss in a loaded
   * file. Each point's sample has its own warning about its trials.
   */
  readonly warning?: string;
  /** The name of the system. */
  readonly name: string;
  /** The parameters that vary, in the order of the grid. */
  readonly varied: readonly string[];
  readonly outcomes: readonly Outcome[];
  /** In the order of the grid; its last parameter varies fastest. */
  readonly points: readonly SweepPoint<Outcome>[];
  /** At each point; with `precision`, the most that any point took. */
  readonly trials: number;
  readonly seed: Seed;
  /** When the clock was stopped, in ms, and each trial judged; absent where trials went on to their end. */
  readonly until?: number;
  /** The exact probabilities between the points too, so that a figure can draw the curve through them. */
  readonly exactAt?: (parameters: Parameters) => { readonly [name in Outcome]?: number };
  /** The system that was sampled, so that a figure can solve it. */
  readonly systemAt?: (parameters: Parameters) => System<Outcome>;
}

export type SweepOptions = Omit<SampleOptions, 'from' | 'point'>;

/**
 * Samples a system at every point of a grid.
 *
 * @param build an experiment such as `paxosRound`, or a function from parameters to a system
 * @param grid for each parameter its value, or the list of values it takes
 * @throws ArgumentError for an empty grid, or what `build` or `sample` refuse
 * @example
 * const swept = sweep(paxosRound, { nodes: [3, 5], loss: [0, 0.1, 0.2] }, { trials: 2_000, seed: 6 });
 * swept.points.length                 // 6
 * swept.points[0].sample.success.rate // 1
 */
export function sweep<Outcome extends string>(
  build: Build<Outcome>,
  grid: Grid,
  options: SweepOptions = {},
): Sweep<Outcome> {
  return drain(sweepSteps(build, grid, options));
}

/** How far a sweep is. */
export interface SweepProgress {
  readonly done: number;
  readonly of: number;
}

/**
 * {@link sweep} a point at a time, so that a progress bar can be drawn in between.
 *
 * @throws ArgumentError as `sweep` does, at the first step
 * @example
 * const steps = sweepSteps(twoGenerals, { loss: [0, 0.5, 1] }, { trials: 100 });
 * steps.next().value   // { done: 1, of: 3 }
 */
export function* sweepSteps<Outcome extends string>(
  build: Build<Outcome>,
  grid: Grid,
  options: SweepOptions = {},
): Generator<SweepProgress, Sweep<Outcome>, void> {
  if (typeof build !== 'function') {
    throw new ArgumentError(
      `sweep takes an experiment, such as paxosRound, or a function from parameters to a system, but was given ${formatValue(build)}.`,
    );
  }
  const given = resolveAliases('sweep', options, RUN_OPTION_ALIASES);
  checkOptionNames('sweep', given, [
    ...['trials', 'seed', 'precision', 'confidence', 'until', 'maxEvents', 'maxCells', 'workers'],
  ]);
  const combinations = gridPoints(grid);
  // Each is built once, here and in every other thread.
  const systems = markAsCache(new WeakMap<Parameters, System<Outcome>>());
  const systemAt = (point: number): System<Outcome> => {
    const parameters = combinations[point] as Parameters;
    const system = systems.get(parameters) ?? build(parameters);
    systems.set(parameters, system);
    return system;
  };
  const of = combinations.length;
  const counting = countSteps(systemAt, [...combinations.keys()], given);
  let done = 0;
  let told = performance.now();
  let step = counting.next();
  for (; !step.done; step = counting.next()) {
    for (; done < step.value.stretches; told = performance.now()) yield { done: ++done, of };
    // Where a point takes long, there is something to see and to hear before it is done.
    if (performance.now() - told < OFTEN) continue;
    told = performance.now();
    yield { done, of };
  }
  const { result: counts, warning } = step.value;
  const points = combinations.map((parameters, point) => {
    const system = systemAt(point);
    return buildSweepPoint(
      system,
      parameters,
      buildSample(system, counts[point] as Counts, { ...given, point }),
    );
  });
  return buildSweep(build, grid, systemAt(of - 1), points, warning);
}

/** In ms. */
const OFTEN = 100;

/** One point of a sweep. */
export function buildSweepPoint<Outcome extends string>(
  system: System<Outcome>,
  parameters: Parameters,
  sample: Sample<Outcome>,
): SweepPoint<Outcome> {
  return { parameters, sample, exact: sample.until === undefined ? system.exact : {} };
}

/** Makes a sweep of its points; `one` is the system at any of them. */
export function buildSweep<Outcome extends string>(
  build: Build<Outcome>,
  grid: Grid,
  one: System<Outcome>,
  points: readonly SweepPoint<Outcome>[],
  fallbackWarning?: string,
): Sweep<Outcome> {
  const { seed, until } = (points[0] as SweepPoint<Outcome>).sample;
  const keyOrder = new Set(points.map(({ sample }) => extractKeyOrderWarning(sample.warning)));
  const warning = [...keyOrder, fallbackWarning].filter(Boolean).join(' ');
  return {
    ...(warning === '' ? {} : { warning }),
    name: one.name,
    varied: Object.keys(grid).filter((name) => Array.isArray(grid[name])),
    outcomes: Object.keys(one.outcomes) as Outcome[],
    points,
    trials: points.reduce((most, { sample }) => Math.max(most, sample.trials), 0),
    seed,
    // Exact probabilities are those of whole runs.
    ...(until === undefined
      ? { exactAt: (parameters: Parameters) => build(parameters).exact, systemAt: build }
      : { until }),
  };
}

/**
 * Every combination of a grid's values; the last parameter varies fastest.
 *
 * @throws ArgumentError for a grid that is no object, or an empty list of values
 * @example
 * gridPoints({ nodes: [3, 5], loss: 0.1 })   // [{ nodes: 3, loss: 0.1 }, { nodes: 5, loss: 0.1 }]
 */
export function gridPoints(grid: Grid): Parameters[] {
  checkOptionNames('A grid', grid, Object.keys(grid ?? {}));
  let points: Parameters[] = [{}];
  for (const [name, values] of Object.entries(grid)) {
    const list = Array.isArray(values) ? (values as (number | string)[]) : [values as number | string];
    if (list.length === 0) throw new ArgumentError(`The list of values for '${name}' is empty.`);
    points = points.flatMap((point) => list.map((value) => ({ ...point, [name]: value })));
  }
  return points;
}

/**
 * The numbers from `first` to `last`, `step` apart, both ends included where the step meets them.
 * They are rounded to twelve decimals, so `range(0, 1, 0.05)[3]` is 0.15.
 *
 * @throws ArgumentError unless first ≤ last and step > 0, or where that is more than 100,000 numbers
 * @example
 * range(0, 1, 0.25)   // [0, 0.25, 0.5, 0.75, 1]
 * range(3, 8, 2)      // [3, 5, 7]
 */
export function range(first: number, last: number, step: number): number[] {
  checkNumber('The first number of a range', first, -1e9, 1e9);
  checkNumber('The last number of a range', last, first, 1e9);
  if (!(step > 0 && step < Infinity)) {
    throw new ArgumentError(`The step of a range must be a number above 0, but is ${formatValue(step)}.`);
  }
  const count = Math.floor((last - first) / step + 1e-9) + 1;
  if (count > 100_000)
    throw new ArgumentError(`A range of ${count} numbers is too long; it may have 100000.`);
  return Array.from({ length: count }, (_, i) => Math.round((first + i * step) * 1e12) / 1e12);
}
