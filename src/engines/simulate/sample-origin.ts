import type { Parameters } from '../../model/system.js';
import { markAsCache } from '../../util/cache-marker.js';
import type { Seed } from './random-streams.js';

/** The sample that an estimate or a measure came from. */
export interface SampleOrigin {
  readonly system: string;
  readonly parameters: Parameters;
  readonly seed: Seed;
  readonly trials: number;
}

/** Keyed by the estimate or measure, because users copy those into rows of their own before plotting them. */
export const sampleOrigins = markAsCache(new WeakMap<object, SampleOrigin>());

/** The choices of a run that did not come from its seed. Keyed by its events, which a copy of the run shares. */
export const forcedChoices = markAsCache(new WeakMap<object, Parameters>());

export function recordOrigin(
  sample: {
    readonly outcomes: object;
    readonly measured: object;
    readonly trials: number;
    readonly until?: number;
  },
  { system, parameters, seed }: Omit<SampleOrigin, 'trials'>,
): void {
  const { outcomes, measured, trials, until } = sample;
  const origin = {
    system,
    parameters: { ...parameters, ...(until !== undefined && { until }) },
    seed,
    trials,
  };
  for (const result of [...Object.values(outcomes), ...Object.values(measured)])
    sampleOrigins.set(result, origin);
}
