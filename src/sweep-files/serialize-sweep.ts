import type { Grid } from '../engines/builders/grid.js';
import { declaredParameters } from '../engines/results/result-provenance.js';
import { formatValue } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import {
  csvMetadata,
  type ExperimentDescription,
  formatParameter,
  listOutcomes,
  type Provenance,
  type SweepData,
  sweepCsv,
  sweepRows,
} from './tabulate-sweep.js';
import { listUnprovenPoints } from './unproven-points.js';
import { sweepParquet } from './write-parquet.js';

export const SWEEP_FORMATS = ['csv', 'json', 'parquet'];

export type SweepFile = readonly [path: string, content: string | Uint8Array];

/** The files that hold a sweep: the table first, then the metadata file of a CSV. */
export async function serializeSweep(
  sweep: SweepData,
  path: string,
  format: string,
  origin: Provenance,
  described: ExperimentDescription = { experiment: origin.experiment, about: '', parameters: {} },
): Promise<[SweepFile, ...SweepFile[]]> {
  const rows = sweepRows(sweep);
  const outcomes = [...new Set(sweep.points.flatMap(listOutcomes))];
  const isFull = rows.length === countGridRows(origin.parameters, outcomes);
  const provenance = { ...origin, ...(!isFull && { rowCount: rows.length }), ...listUnprovenPoints(sweep) };
  if (format === 'parquet') return [[path, await sweepParquet(sweep, provenance)]];
  if (format === 'json') {
    const head = JSON.stringify(provenance, null, 2).replace(/\n}$/, '');
    const lines = rows.map((row) => `    ${JSON.stringify(row)}`);
    return [[path, `${head},\n  "rows": [\n${lines.join(',\n')}\n  ]\n}\n`]];
  }
  const notes = { ...provenance, ...(outcomes.length > 1 && { outcomes }) };
  return [
    [path, sweepCsv(sweep)],
    [`${path}-metadata.json`, csvMetadata(path.replace(/^.*[/\\]/, ''), described, notes, sweep)],
  ];
}

/** The number of rows in a file that has every outcome at every point of the grid. */
export const countGridRows = (grid: Provenance['parameters'], outcomes: readonly string[]): number =>
  Object.values(grid).reduce<number>((rows, values) => rows * [values].flat().length, outcomes.length || 1);

/** Gives each point the parameters that the grid left to the system, so that a file does not depend on any default. */
export function completePoints<Swept extends SweepData>(sweep: Swept): Swept {
  const declared = sweep.points.map(({ sample }) => declaredParameters.get(sample) ?? {});
  const names = Object.keys(declared[0] ?? {}).filter((name) => declared.every((own) => name in own));
  const points = sweep.points.map((point, i) => {
    const missing = names.filter((name) => !(name in point.parameters));
    const values = Object.fromEntries(missing.map((name) => [name, declared[i]?.[name]]));
    return { ...point, parameters: { ...point.parameters, ...values } };
  });
  return { ...sweep, points };
}

/** Returns the part of a provenance that names the parameters which follow from the others. */
export function listDerived(grid: Grid, varied: readonly string[]): Pick<Provenance, 'derived'> {
  const derived = Object.keys(grid).filter((name) => Array.isArray(grid[name]) && !varied.includes(name));
  return derived.length > 0 ? { derived } : {};
}

/**
 * The provenance of a sweep that a program made or loaded. The grid comes from the points, which may have been filtered.
 *
 * @throws ArgumentError if two points have the same parameters: their rows could not be told apart
 */
export function deriveProvenance(
  sweep: SweepData & { readonly provenance?: Provenance },
  version: string,
): Provenance {
  const { name, points, varied, seed, trials, until } = sweep;
  const names = Object.keys(points[0]?.parameters ?? {});
  const tuples = points.map(({ parameters }) => names.map((name) => formatParameter(parameters[name])));
  const seen = new Set<string>();
  for (const tuple of tuples) {
    const key = JSON.stringify(tuple.map(String));
    if (seen.has(key)) {
      const point = names.map((name, i) => `${name} ${formatValue(tuple[i])}`).join(', ');
      throw new ArgumentError(`The sweep has the point ${point} twice. Remove one of them before saving it.`);
    }
    seen.add(key);
  }
  const grid = names.map((name, i) => {
    const values = [...new Set(tuples.map((tuple) => tuple[i]))];
    return [name, varied.includes(name) || values.length > 1 ? values : values[0]];
  });
  const {
    rowCount: _,
    outcomes: __,
    unproven: ___,
    derived: ____,
    ...earlier
  }: Partial<Provenance> = sweep.provenance ?? {};
  const parameters = Object.fromEntries(grid);
  return {
    version,
    command: '',
    ...earlier,
    experiment: name,
    parameters,
    ...listDerived(parameters, varied),
    seed,
    trials,
    ...(until !== undefined && { until }),
  };
}
