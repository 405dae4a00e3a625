import { RUN_OPTION_ALIASES } from '../engines/simulate/run-limits.js';
import { buildSample, type Counts, type Sample, type SampleOptions } from '../engines/simulate/sample.js';
import {
  type Build,
  buildSweep,
  buildSweepPoint,
  type Grid,
  gridPoints,
  type Sweep,
  type SweepOptions,
} from '../engines/simulate/sweep.js';
import type { System } from '../model/system.js';
import { checkConfidence } from '../stats/confidence-interval.js';
import { checkOptionNames } from '../util/argument-checks.js';
import { resolveAliases } from '../util/option-aliases.js';
import type { ParallelOptions, StoppableOptions } from './async-driver.node.js';
import type { ParameterValues } from './batch-worker.node.js';
import { loadTarget, runJob } from './run-job.node.js';

export type { ParallelOptions, StoppableOptions };

/**
 * What to run: an experiment or its name, a system, or a function from parameters to a system; or a file that has one of these as
 * its default export. Each thread imports the file, so it should hold the protocol and no more.
 */
export type Runnable = string | URL | { readonly experiment: string } | System | Build;

const OPTIONS = [
  ...['trials', 'seed', 'precision', 'confidence', 'until', 'maxEvents', 'maxCells'],
  ...['workers', 'onProgress', 'checkpoint', 'queue', 'onWarning', 'signal'],
];

/**
 * The same as `sample`, counted by several threads. The result does not depend on how many.
 *
 * @param what a name, or a file as its URL or its path from the working directory; it may be TypeScript
 * @param given values for its parameters
 * @throws ArgumentError for an unknown experiment or a missing file, and what the experiment and `sample` refuse
 * @example
 * await sampleInParallel('paxos-round', { nodes: 5 }, { trials: 10_000_000, workers: 4 })
 * await sampleInParallel(new URL('./raft.js', import.meta.url), { nodes: 5 }, { trials: 1_000_000 })
 */
export async function sampleInParallel(
  what: Runnable,
  given: ParameterValues = {},
  options: Omit<SampleOptions, 'from'> & StoppableOptions = {},
): Promise<Sample> {
  const asked = resolveAliases('sampleInParallel', options, RUN_OPTION_ALIASES);
  checkOptionNames('sampleInParallel', asked, [...OPTIONS, 'point']);
  const { point = 0, signal } = asked;
  checkConfidence(asked.confidence ?? 0.95);
  signal?.throwIfAborted();
  const target = await loadTarget(what);
  const system = target.protocol(given);
  const { result, warning } = await runJob(target, [{ given, point, system }], { ...given, point }, asked);
  const [counts] = result;
  // Not one was counted.
  if (counts === undefined) signal?.throwIfAborted();
  return buildSample(system, counts as Counts, asked, warning);
}

/**
 * The same as `sweep`, counted by several threads. The result does not depend on how many.
 *
 * @param what see `sampleInParallel`
 * @throws ArgumentError for an unknown experiment or a missing file, before anything is counted for any point that the
 *   experiment refuses, and for what `sweep` refuses; also for a checkpoint of something else
 */
export async function sweepInParallel(
  what: Runnable,
  grid: Grid,
  options: SweepOptions & StoppableOptions = {},
): Promise<Sweep> {
  const asked = resolveAliases('sweepInParallel', options, RUN_OPTION_ALIASES);
  checkOptionNames('sweepInParallel', asked, OPTIONS);
  checkConfidence(asked.confidence ?? 0.95);
  const target = await loadTarget(what);
  const build = target.protocol;
  const combinations = gridPoints(grid);
  const systems = combinations.map((parameters) => build(parameters));
  const wanted = combinations.map((given, point) => ({ given, point, system: systems[point] as System }));
  const { result: counts, warning } = await runJob(target, wanted, grid, asked);
  asked.signal?.throwIfAborted();
  const points = combinations.map((parameters, point) => {
    const system = systems[point] as System;
    const sample = buildSample(system, counts[point] as Counts, { ...asked, point });
    return buildSweepPoint(system, parameters, sample);
  });
  return buildSweep(build, grid, systems[0] as System, points, warning);
}
