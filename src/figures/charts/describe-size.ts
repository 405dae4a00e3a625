/* Tells the reader the size of a protocol, such as its depth, which by default differs with the faults of each point. */

import { countNamedFaulty, NODE_FAULTS, selectSizes } from '../../engines/built-ins/default-size.js';
import { specifications } from '../../engines/built-ins/specification.js';
import { listRowDetails } from '../../engines/compare/rows/rows.js';
import { experiments } from '../../experiments/registry.js';
import type { Parameters } from '../../model/system.js';
import { distinct, groupBy } from '../../util/algorithms/collections.js';
import { findOrigins } from '../core/provenance.js';
import { describeValues } from './describe-setting.js';

/** The size of the protocol at one point, and the numbers of faulty nodes that it faces there. */
export interface SizedPoint {
  readonly sizes: Parameters;
  readonly point: Parameters;
}

/** Finds the sizes behind a sample or a row. A user's own protocol has one only in `compare`, if it reads its `depth`. */
export function findSizedPoint(row: object): SizedPoint | undefined {
  const [details] = listRowDetails([row]);
  if (details !== undefined) return details;
  const [origin] = findOrigins(row);
  if (origin === undefined) return undefined;
  const experiment = experiments.find((one) => one.experiment === origin.experiment);
  const specification = experiment && specifications.get(experiment);
  return { sizes: selectSizes(specification, origin.parameters), point: origin.parameters };
}

/** Whether a protocol is built for a faulty node although it faces none, as a built-in one is at least. */
const hasMinimumSize = ({ sizes: { depth = 0, rounds = 1 }, point }: SizedPoint): boolean =>
  countNamedFaulty(point) === 0 && (Number(depth) > 0 || Number(rounds) > 1);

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
    const alike = [
      ...groupBy(points, ({ point }) => NODE_FAULTS.map((fault) => point[fault]).join()).values(),
    ];
    const followsFaults = alike.every((some) => listValues(some).length === 1);
    const { text } = describeValues(name, values, systems);
    const plain = text.replace(/^depth = /, 'a depth of ');
    if (!followsFaults) return plain;
    return points.some(hasMinimumSize)
      ? `${plain}, built for the faulty nodes at each point but for at least one`
      : `${plain} to match the faults at each point`;
  });
  return phrases.join(', ');
}
