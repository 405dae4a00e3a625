/*
 * Remembers where a result came from, such as the system, the seed and the number of trials behind an estimate. The
 * engines record this when they build a result, and figures read it later, for their captions for example. It is kept
 * in weak maps beside the results, so that these stay plain data. A result that has been through JSON therefore has no
 * entry.
 */

import type { Parameters, System } from '../../model/system.js';
import { markAsCache } from '../../util/algorithms/memoize.js';
import { losesOnlyMarkers } from '../built-ins/specification.js';
import type { FaultOption } from '../faults/supported-faults.js';
import { type Restriction, readRestriction } from '../faults/suspects.js';
import type { Property } from '../properties/properties.js';
import type { Seed } from '../random/random-streams.js';

/** The sample that an estimate or a measure came from. */
export interface SampleOrigin {
  readonly system: string;
  /** The built-in experiment that the system is, if any. */
  readonly experiment?: string | undefined;
  readonly parameters: Parameters;
  readonly seed: Seed;
  readonly trials: number;
  /** Set if a stronger attack than that of the system's traitors may exist. */
  readonly hasUnprovenTraitors?: boolean;
  /** A caption's sentence on how a built-in experiment differs from the textbook's. Empty if it does not. */
  readonly variant?: string;
  /** Present if nodes are down in a sweep, whose `down` obeys the system's `loyal` and `faulty`. */
  readonly restriction?: Restriction;
}

/** Keyed by the estimate or measure, because users copy those into rows of their own before plotting them. */
export const sampleOrigins = markAsCache(new WeakMap<object, SampleOrigin>());

/** The `parameters` of the system at a point of a sweep, including its defaults. Keyed by the point's sample. */
export const declaredParameters = markAsCache(new WeakMap<object, Parameters>());

/** The messages of a sample, with a bundle counted by its items. Keyed by its `traffic`, which a copy of it shares. */
export const messageTotals = markAsCache(new WeakMap<object, number>());

/** The choices of a run that did not come from its seed. Keyed by its events, which a copy of the run shares. */
export const forcedChoices = markAsCache(new WeakMap<object, Parameters>());

/** How many random numbers a run has drawn, keyed like `forcedChoices`. Only the simulator records it. */
export const drawCounts = markAsCache(new WeakMap<object, number>());

/** The system of a run, keyed like `forcedChoices`, or of a solution, keyed by itself. */
export const runSystems = markAsCache(new WeakMap<object, System>());

/** The property to which a run is a counterexample, keyed like `forcedChoices`. */
export const violatedProperties = markAsCache(new WeakMap<object, Property>());

/** The names by which a run's script calls its nodes, keyed like `forcedChoices`. */
export const scriptNames = markAsCache(new WeakMap<object, readonly string[]>());

/** Says which messages the parameter `loss` applies to, unless it applies to all. */
export const listLossSettings = (system: System): Parameters =>
  losesOnlyMarkers(system) ? ONLY_MARKERS : {};

/** States a system's `loyal` and `faulty`, as in '[0, 2]'. */
export const listRestrictionSettings = (system: System): Parameters =>
  Object.fromEntries(
    Object.entries(readRestriction(system)).map(([name, nodes]) => [name, `[${nodes?.join(', ')}]`]),
  );

export const ONLY_MARKERS = { lost: 'markers only' } as const;

/** The parameters of a system. For one that declares none, its size and the settings of its network and faults. */
export function listSettings(system: System): Parameters {
  const { parameters, nodes, network, faults } = system;
  if (Object.keys(parameters).length > 0) return { ...parameters, ...listLossSettings(system) };
  const { loss, delay, duplication, lifetime, fifo, partitions } = network;
  const { law, ...values } = delay;
  const delayCall = `${law}(${Object.values(values).join(', ')})`;
  const byzantine = Object.keys(faults.byzantine);
  // Null stands for a default, which is not listed.
  const settings: Record<FaultOption, number | string | null> = {
    loss: typeof loss === 'number' ? loss : 'by link',
    delay: delayCall === 'constant(1)' ? null : delayCall,
    duplication: duplication > 0 ? duplication : null,
    lifetime: lifetime < Infinity ? lifetime : null,
    fifo: fifo ? 'true' : null,
    partitions: partitions.length > 0 ? partitions.length : null,
    crash: faults.crash.length > 0 ? `[${faults.crash.map(({ node }) => node).join(', ')}]` : null,
    byzantine: byzantine.length > 0 ? `[${byzantine.join(', ')}]` : null,
  };
  return { nodes, ...Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== null)) };
}

/** Counts the faulty nodes in a setting that `listSettings` has made, as in '[0, 2]'. Null for any other value. */
export const countListedNodes = (setting: unknown): number | null =>
  typeof setting === 'string' && /^\[\d+(, \d+)*\]$/.test(setting) ? JSON.parse(setting).length : null;

export function recordOrigin(
  sample: {
    readonly outcomes: object;
    readonly measured: object;
    readonly trials: number;
    readonly until?: number;
  },
  { parameters, ...rest }: Omit<SampleOrigin, 'trials'>,
): void {
  const { outcomes, measured, trials, until } = sample;
  // With the spread first, V8 gives each origin a hidden class of its own, and a large sweep needs far more memory.
  const origin = { trials, parameters: { ...parameters, ...(until !== undefined && { until }) }, ...rest };
  for (const result of [...Object.values(outcomes), ...Object.values(measured)])
    sampleOrigins.set(result, origin);
}
