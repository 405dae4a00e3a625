/** Restores which points of a saved sweep are outside their protocol's proven range. */

import { findUnproven, type UnprovenPoint } from '../engines/built-ins/unproven-results.js';
import { isOptional } from '../experiments/define-experiment.js';
import { experiments } from '../experiments/registry.js';
import type { Parameters } from '../model/system.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { formatParameter, type PointData, type Provenance, type SweepData } from './tabulate-sweep.js';

/** Identifies a point in the provenance. A spreadsheet may reorder the rows. */
const formatKey = (parameters: Parameters): string => Object.values(parameters).map(formatParameter).join();

/** Asks the built-in experiment of that name, with its defaults for the parameters that the file lacks. */
function deriveUnproven(name: string, { parameters, exact }: PointData): UnprovenPoint | undefined {
  const values = Object.entries(parameters).map(([key, value]) => [key, formatParameter(value)]);
  const builtIn = experiments.find(({ experiment }) => experiment === name);
  // In a file from before the experiment had this parameter, it shows that the system is the user's own.
  if (Object.keys(parameters).some((key) => isOptional(builtIn?.parameters[key]))) return undefined;
  try {
    const point = builtIn?.unproven(Object.fromEntries(values));
    // A closed form that promises success shows that a function of the user's replaced some defaults.
    const isPromised = Object.entries(point?.expected ?? {}).every(
      ([outcome, expected]) => exact?.[outcome] === Number(expected),
    );
    return isPromised ? undefined : point;
  } catch (error) {
    // The file belongs to another system of the same name.
    if (error instanceof ArgumentError) return undefined;
    throw error;
  }
}

/**
 * The part of a provenance that lists the points outside the proven range. It is empty if the name and the parameters
 * already tell, as they do for a sweep of a built-in experiment.
 */
export function listUnprovenPoints({ name, points }: SweepData): Pick<Provenance, 'unproven'> {
  const actual = points.map(({ sample }) => findUnproven(sample)[0]?.point);
  const serialize = (point: UnprovenPoint | undefined): string => JSON.stringify(point ?? null);
  if (points.every((point, i) => serialize(deriveUnproven(name, point)) === serialize(actual[i]))) return {};
  const entries = points.flatMap(({ parameters }, i) =>
    actual[i] ? [[formatKey(parameters), actual[i]]] : [],
  );
  return { unproven: Object.fromEntries(entries) };
}

/**
 * Undefined for a point inside the proven range, or if the range is unknown.
 *
 * @param stored the point's parameters as the file has them, without restored defaults
 */
export function restoreUnproven(
  { experiment, unproven }: Provenance,
  point: PointData,
  stored: Parameters,
): UnprovenPoint | undefined {
  if (unproven === undefined) return deriveUnproven(experiment, point);
  const key = formatKey(stored);
  return Object.hasOwn(unproven, key) ? unproven[key] : undefined;
}
