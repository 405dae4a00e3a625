/*
 * Implements `sweep`. A *grid* gives one or more values for each parameter, and each combination of them is a *point*.
 * `build-point.ts` builds the system of a point, `simulate/sample.ts` samples all points as one job, and this file
 * assembles the result.
 */

import { extractKeyOrderWarning } from '../../model/step/key-order-check.js';
import type { Parameters, System } from '../../model/system.js';
import { drainVisibly } from '../../util/algorithms/drain-generator.js';
import { markAsCache } from '../../util/algorithms/memoize.js';
import { checkNumber, formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { FaultySystem } from '../builders/build-system.js';
import { type Build, type Grid, gridPoints } from '../builders/grid.js';
import { checkBuilder } from '../builders/random-builder.js';
import { listVaryingSizes } from '../built-ins/default-size.js';
import { findUnproven, printNotice } from '../built-ins/unproven-results.js';
import type { Seed } from '../random/random-streams.js';
import { declaredParameters } from '../results/result-provenance.js';
import { warnOfSweep } from '../simulate/check-setup.js';
import { resolveSampleOptions } from '../simulate/count-outcomes.js';
import { warnOfRepeat } from '../simulate/repeated-calls.js';
import {
  buildSample,
  type Counts,
  type Sample,
  type SampleOptions,
  simulatePointSteps,
} from '../simulate/sample.js';
import { buildPoint, checkGrid } from './build-point.js';

/** One point of a sweep: its parameters and its sample. */
export interface SweepPoint<Outcome extends string = string> {
  /** The value of every grid parameter at this point, and a built-in protocol's default size if that differs between the points. */
  readonly parameters: Parameters;
  readonly sample: Sample<Outcome>;
  /**
   * The exact probabilities, if a closed form exists. Empty with `until`, because closed forms describe complete runs.
   */
  readonly exact: { readonly [name in Outcome]?: number };
}

/** The result of `sweep`: a sample at each point of a grid. */
export interface Sweep<Outcome extends string = string> {
  /**
   * Reports a handler that depends on key order, a fallback to one thread, a problem in a loaded file, an unused
   * parameter, missing inputs, an outcome that reads a missing field, or points without a failure outside the protocol's proven
   * range. Warnings about trials are on each point's sample.
   */
  readonly warning?: string;
  /** The name of the system. */
  readonly name: string;
  /** The parameters that vary, in the order of the grid. */
  readonly varied: readonly string[];
  readonly outcomes: readonly Outcome[];
  /** The points in grid order, with the last parameter varying fastest. */
  readonly points: readonly SweepPoint<Outcome>[];
  /** The number of trials per point. With `precision`, the largest number that any point needed. */
  readonly trials: number;
  readonly seed: Seed;
  /** The time in ms at which each trial was stopped and evaluated. Absent if trials ran to completion. */
  readonly until?: number;
  /** Computes the exact probabilities for any parameters, so that a figure can draw a curve between the points. */
  readonly exactAt?: (parameters: Parameters) => { readonly [name in Outcome]?: number };
  /** Builds the sampled system for any parameters, so that a figure can solve it. */
  readonly systemAt?: (parameters: Parameters) => System<Outcome>;
}

export type SweepOptions = Omit<SampleOptions, 'from' | 'point'>;

/**
 * Samples a system at every point of a parameter grid.
 *
 * It applies the grid's `loss` and `down` as `compare` does, unless `build` has applied them. It searches for nothing, so `crashed` and
 * `traitors` are the faults that `build` scripts.
 *
 * It refuses these mistakes, which would otherwise give plausible rates:
 *
 * - The grid has an option, such as `trials`. Or it has a name other than `repeat` that `build` does not read, and lacks one that it does.
 * - `build` ignores another fault of the grid, or a setting such as `nodes`, `delay` or `rounds`.
 * - `build` reads `loss` but does not pass it on, and its nodes toss coins, with which they might lose messages a second time.
 * - `build` calls `Math.random`, so each point would rest on a single draw.
 * - `build` assigns a parameter to an outer variable that the handlers read, so all points would run with the last value. This check
 *   misses a key that is added to an outer object, and a field that a class instance reads through its methods. In a web page and in
 *   the grader, it notices the change only if that alters a few trial runs.
 * - An outcome depends on the inputs, but the system has none.
 * - An outcome compares `decided` with null, which no node decides.
 *
 * It warns of these, which may be intended:
 *
 * - `delay` or `duplication` varies, but neither the system's settings nor its rates do, although its handlers might apply it.
 * - `build` reads `loss` or `down` without applying it, so its handlers might act out a fault that the sweep adds.
 * - The system has no `inputs`, and its nodes send or decide the null that they read.
 * - With constant delays and no loss, a timer ties with a message, and their order matters. Only runs of up to 2,000 ÷
 *   `nodes` events are examined.
 * - An outcome has the same value at every `loss`, including 0 and 1, and reads a field that no state has.
 *
 * The checks of inputs, outcomes and timers skip systems that have both a `name` and `parameters`, as those of experiments do.
 *
 * @param build an experiment such as `paxosRound`, or a function from one object of parameters to a system
 * @param grid one value or a list of values for each parameter
 * @throws ArgumentError if a list in the grid is empty, if the grid has more than a million points, or if `build` or `sample` rejects its arguments
 * @example
 * const swept = sweep(paxosRound, { nodes: [3, 5], loss: [0, 0.1, 0.2] }, { trials: 2_000, seed: 6 });
 * swept.points.length                 // 6
 * swept.points[0].sample.success.rate // 1
 *
 * // A protocol of your own, in which every node decides the input of node 0 if it hears it.
 * const listener = machine<{}, { type: 'Bit'; bit: number }, number>({
 *   state: () => ({}),
 *   start(me, node) {
 *     if (node.id === 0) node.toEveryone({ type: 'Bit', bit: node.input });
 *   },
 *   on: { Bit: (me, { bit }, from, node) => node.decide(bit) },
 * });
 * const build = ({ nodes, loss }: { nodes: number; loss: number }) =>
 *   system({
 *     nodes,
 *     role: listener,
 *     inputs: Array(nodes).fill(1),
 *     network: { loss },
 *     outcomes: { success: (end) => end.nodes.every((node) => node.decided === 1) },
 *   });
 * const own = sweep(build, { nodes: [3, 5], loss: range(0, 0.5, 0.1) }, { trials: 500 });
 * const figure = lossCurve(own, { level: 0.9 });
 * show(figure);
 * figure.crossings[0].value   // 0.0513…: up to this loss, 3 nodes succeed in 90% of runs
 */
export function sweep<Outcome extends string>(
  build: Build<Outcome>,
  grid: Grid,
  options: SweepOptions = {},
): Sweep<Outcome> {
  return drainVisibly(sweepSteps(build, grid, options));
}

/** The progress of a sweep: `done` points out of `of`. */
export interface SweepProgress {
  readonly done: number;
  readonly of: number;
  /** The estimated time until the sweep ends. Absent in its first half second, and at its end. */
  readonly secondsLeft?: number;
  /** Present while systems are being built. The estimate then rests on the first points alone, which are often the smallest. */
  readonly mayTakeLonger?: true;
}

/**
 * Runs {@link sweep} as a generator that yields after each point, and several times per second in between, so that the caller
 * can show progress.
 *
 * @throws ArgumentError as `sweep` does, before any point is finished
 * @example
 * const steps = [...sweepSteps(twoGenerals, { loss: [0, 0.5, 1] }, { trials: 100 })];
 * steps.at(-1)   // { done: 3, of: 3 }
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
  const given = resolveSampleOptions('sweep', options, []);
  const combinations = gridPoints(grid);
  // Each thread builds each system once.
  const systems = markAsCache(new WeakMap<Parameters, FaultySystem>());
  const buildAt = (point: number): FaultySystem => {
    const parameters = combinations[point] as Parameters;
    const built = systems.get(parameters) ?? buildPoint(build, parameters);
    systems.set(parameters, built);
    return built;
  };
  const systemAt = (point: number) => buildAt(point).system as System<Outcome>;
  const of = combinations.length;
  checkBuilder(build);
  const steps = simulatePointSteps('sweep', systemAt, [...combinations.keys()], given);
  let done = 0;
  let lastYield = performance.now();
  let step = steps.next();
  for (; !step.done; step = steps.next()) {
    const { done: _trialsDone, of: _trials, stretches, ...estimate } = step.value;
    for (; done < stretches; lastYield = performance.now()) yield { done: ++done, of, ...estimate };
    // Also yield during a slow point, so that the caller can handle an interrupt.
    if (performance.now() - lastYield < YIELD_INTERVAL_MS) continue;
    lastYield = performance.now();
    yield { done, of, ...estimate };
  }
  const { result: counts, warning } = step.value;
  const points = combinations.map((parameters, point) => {
    const system = systemAt(point);
    return buildSweepPoint(
      system,
      parameters,
      buildSample(system, counts[point] as Counts, { ...given, point, isInSweep: true }),
    );
  });
  // By the time that a figure solves the systems, `build` may give others.
  const recall = (parameters: Parameters): System<Outcome> =>
    (systems.get(parameters) ?? buildPoint(build, parameters)).system as System<Outcome>;
  const last = systemAt(of - 1);
  const built = combinations.map((parameters, i) => ({ ...buildAt(i), parameters }));
  const warnings = [warning, ...checkGrid(built, given)];
  warnOfRepeat('sweep', [build, grid, options], () => [
    grid,
    options,
    points.slice(0, DIGEST_POINTS).map(({ sample }) => [sample.outcomes, sample.traffic]),
  ]);
  return buildSweep(
    recall,
    grid,
    last,
    combinations.map(recall),
    points,
    warnings.filter(Boolean).join(' '),
    given.limits?.events,
  );
}

const YIELD_INTERVAL_MS = 100;

/** The points that are compared to recognize a repeated sweep, which may have a million. */
const DIGEST_POINTS = 100;

export function buildSweepPoint<Outcome extends string>(
  system: System<Outcome>,
  parameters: Parameters,
  sample: Sample<Outcome>,
): SweepPoint<Outcome> {
  declaredParameters.set(sample, system.parameters);
  return { parameters, sample, exact: sample.until === undefined ? system.exact : {} };
}

/** Assembles a sweep from its points. `systems` has the system of each, and `one` of them gives the name and outcomes. */
export function buildSweep<Outcome extends string>(
  build: Build<Outcome>,
  grid: Grid,
  one: System<Outcome>,
  systems: readonly System<Outcome>[],
  points: readonly SweepPoint<Outcome>[],
  otherWarnings?: string,
  maxEvents?: number,
): Sweep<Outcome> {
  const { seed, until } = (points[0] as SweepPoint<Outcome>).sample;
  const keyOrder = new Set(points.map(({ sample }) => extractKeyOrderWarning(sample.warning)));
  const mistake = warnOfSweep(
    points.map((point, i) => ({ ...point, system: systems[i] as System })),
    maxEvents,
  );
  const unproven = points.map(({ sample }) => findUnproven(sample));
  const notice = printNotice(unproven.flat());
  const sizes = listVaryingSizes(systems, grid);
  // `build` recalls a point's system by the identity of its parameters.
  const addSizes = (point: SweepPoint<Outcome>, i: number): SweepPoint<Outcome> =>
    Object.keys(sizes[i] ?? {}).length === 0
      ? point
      : { ...point, parameters: { ...point.parameters, ...sizes[i] } };
  const warning = [...keyOrder, otherWarnings, mistake, notice].filter(Boolean).join(' ');
  return {
    ...(warning === '' ? {} : { warning }),
    name: one.name,
    varied: Object.keys(grid).filter((name) => Array.isArray(grid[name])),
    outcomes: Object.keys(one.outcomes) as Outcome[],
    points: points.map(addSizes),
    trials: points.reduce((most, { sample }) => Math.max(most, sample.trials), 0),
    seed,
    // Closed forms describe complete runs.
    ...(until === undefined
      ? { exactAt: (parameters: Parameters) => build(parameters).exact, systemAt: build }
      : { until }),
  };
}

/**
 * Lists the numbers from `first` to `last` in increments of `step`, including `last` if a step lands on it. They are
 * rounded to twelve decimals, so `range(0, 1, 0.05)[3]` is 0.15.
 *
 * @throws ArgumentError unless first ≤ last and step > 0, or if the result would exceed 100,000 numbers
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
    throw new ArgumentError(
      `The range would have ${count} numbers, but the maximum is 100000. Use a larger step.`,
    );
  return Array.from({ length: count }, (_, i) => Math.round((first + i * step) * 1e12) / 1e12);
}
