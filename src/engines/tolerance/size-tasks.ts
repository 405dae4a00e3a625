/* The search of `tolerance` at one size, as a task for a spare core. */
import type { System } from '../../model/system.js';
import { drain } from '../../util/algorithms/drain-generator.js';
import type { TaskRunner } from '../batches/spare-cores.js';
import { type Fuzzing, fuzzQuietly } from '../fuzz/fuzz.js';
import type { FuzzOptions } from '../fuzz/options.js';

export interface SizeResult {
  readonly result: Fuzzing;
  /** The parts of its warning that have yet to be printed. */
  readonly warnings: readonly string[];
}

export type SizeSearch = readonly [System, FuzzOptions];

const PROBE_STEPS = 2_000;

/** A task is the position of a search. One that finds an attack is left to the caller, because a run is not plain data. */
export function createSizeRunner(searches: readonly SizeSearch[]): TaskRunner<number, SizeResult> {
  return {
    *run(index) {
      const [system, options] = searches[index] as SizeSearch;
      const warnings: string[] = [];
      const result = yield* fuzzQuietly(system, options, true, warnings);
      return result.properties.every(({ verdict }) => verdict === 'open')
        ? { result: { ...result }, warnings }
        : null;
    },
    probe(index) {
      const [system, options] = searches[index] as SizeSearch;
      const { steps, runs, decidedRuns, warning } = drain(
        fuzzQuietly(system, { ...options, limits: { steps: PROBE_STEPS } }, false, []),
      );
      return [steps, runs, decidedRuns, warning];
    },
  };
}
