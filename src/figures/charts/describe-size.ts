/* Tells the reader the size of a protocol, such as its depth, which by default differs with the faults of each point. */
import { FAULTS } from '../../engines/compare/options.js';
import { listRowDetails } from '../../engines/compare/rows/rows.js';
import { findExperiment } from '../../engines/specification.js';
import { lookUp, WORDING } from '../../experiments/wording.js';
import type { Parameters } from '../../model/system.js';
import { distinct, groupBy } from '../../util/collections.js';
import { findOrigins } from '../core/provenance.js';
import { describeValues } from './describe-setting.js';

/** The size of the protocol at one point, and the numbers of faulty nodes that it faces there. */
export interface SizedPoint {
  readonly sizes: Parameters;
  readonly faults: string;
}

function readPoint(experiment: string | undefined, parameters: Parameters, point: Parameters): SizedPoint {
  const names = (lookUp(WORDING, experiment)?.sizes ?? []).filter((name) => name in parameters);
  return {
    sizes: Object.fromEntries(names.map((name) => [name, parameters[name] as number])),
    faults: FAULTS.map((name) => (name === 'loss' ? '' : point[name])).join(),
  };
}

/** Finds the sizes behind a sample or a row. A user's own protocol has one only in `compare`, if it reads its `depth`. */
export function findSizedPoint(row: object): SizedPoint | undefined {
  const [details] = listRowDetails([row]);
  if (details === undefined) {
    const [origin] = findOrigins(row);
    return origin && readPoint(origin.experiment, origin.parameters, origin.parameters);
  }
  const { setup, point, depth } = details;
  const { sizes, faults } = readPoint(findExperiment(setup.system), setup.system.parameters, point);
  return { sizes: { ...sizes, ...(depth !== undefined && { depth }) }, faults };
}

/**
 * Describes the sizes that differ between the points of one protocol, as in 'depth 1 or 2 to match the faults at each point'.
 *
 * @param shown the columns that the reader sees anyway
 */
export function describeVaryingSizes(
  rows: readonly object[],
  systems: readonly string[],
  shown: readonly string[],
): string {
  const points = rows.flatMap((row) => findSizedPoint(row) ?? []);
  const names = distinct(points.flatMap(({ sizes }) => Object.keys(sizes)));
  const phrases = names.flatMap((name) => {
    const listValues = (some: readonly SizedPoint[]) =>
      distinct(some.flatMap(({ sizes }) => sizes[name] ?? []));
    const values = listValues(points);
    if (values.length < 2 || shown.includes(name)) return [];
    const alike = [...groupBy(points, ({ faults }) => faults).values()];
    const followsFaults = alike.every((some) => listValues(some).length === 1);
    const { text } = describeValues(name, values, systems);
    const plain = text.replace(/^depth = /, 'a depth of ');
    return followsFaults ? `${plain} to match the faults at each point` : plain;
  });
  return phrases.join(', ');
}
