import type { Grid } from '../engines/builders/grid.js';
import type { UnprovenPoint } from '../engines/built-ins/unproven-results.js';
import type { Seed } from '../engines/random/random-streams.js';
import type { Sample } from '../engines/simulate/sample.js';
import type { Sweep } from '../engines/sweep/sweep.js';
import type { ParameterSpec } from '../experiments/define-experiment.js';
import { type Delay, serializeDelay } from '../model/network.js';
import type { Parameters } from '../model/system.js';
import { type Estimate, hasRate, isEstimate } from '../stats/confidence-interval.js';
import {
  CONFIDENCE,
  DEFAULT_CONFIDENCE,
  formatParameterHeading,
  isCountColumn,
  parseHeading,
  RESULT_COLUMNS,
  RESULTS,
  STATISTIC_NAMES,
  STATISTICS,
  VIOLATIONS,
} from './columns.js';
import { formatCsv, listHeadings } from './format-csv.js';

/** The inputs needed to reproduce a sweep file byte for byte. */
export interface Provenance {
  readonly experiment: string;
  readonly parameters: Grid;
  /** The parameters that differ between the points but are no axis of the grid, such as a default `depth`. */
  readonly derived?: readonly string[];
  readonly seed: Seed;
  /** Trials per point. With `precision`, the limit, or else the largest number used. */
  readonly trials: number;
  /**
   * The requested maximum distance from a rate to the ends of its interval. The number of trials then varies
   * by point.
   */
  readonly precision?: number;
  /** The time in ms at which trials were evaluated, and their event limit, if set. */
  readonly until?: number;
  readonly maxEvents?: number;
  /** The version of quorumlab; empty if unknown. */
  readonly version: string;
  /** The command that made it; empty if there was none, or it is unknown. */
  readonly command: string;
  /** In a CSV's metadata, if there are several: their order, which sorting the rows would lose. */
  readonly outcomes?: readonly string[];
  /** The number of rows, if the file does not have every outcome at every point of the grid. */
  readonly rowCount?: number;
  /** The points outside the protocol's proven range, by their values, if `experiment` and `parameters` do not tell. */
  readonly unproven?: { readonly [values: string]: UnprovenPoint };
}

/** What a table needs of a point, whether it was sampled or loaded. Its sample also has an estimate for each outcome. */
export interface PointData {
  readonly parameters: Parameters;
  readonly sample: object & Partial<Pick<Sample, 'trials' | 'measured' | 'unfinished' | 'violations'>>;
  readonly exact?: { readonly [outcome: string]: number | undefined };
}

export interface SweepData extends Pick<Sweep, 'name' | 'varied' | 'trials' | 'seed' | 'until'> {
  readonly points: readonly PointData[];
}

/** One outcome at one point, by column: the parameters, those of {@link RESULTS}, then the measures. */
export type SweepRow = { readonly [column: string]: number | string | null };

/** Rounds to twelve significant digits, which hides last-bit differences between machines. */
export const roundResult = (number: number): number => Number(number.toPrecision(12));

/** The outcomes of one point; they may depend on its parameters. */
export const listOutcomes = ({ sample }: PointData): string[] =>
  Object.entries(sample).flatMap(([name, value]) => (isEstimate(value) ? [name] : []));

/** The measures that have a value at some point. */
export function listMeasures({ points }: SweepData): string[] {
  const all = points.flatMap(({ sample }) => Object.entries(sample.measured ?? {}));
  return [...new Set(all.filter(([, { trials }]) => trials > 0).map(([name]) => name))];
}

/** A parameter's value as every format can hold it. Infinity, booleans and delays are spelled as on the command line. */
export function formatParameter(value: unknown): number | string {
  if (typeof value === 'number' && Number.isFinite(value)) return value;
  if (typeof value !== 'object' || value === null) return String(value);
  return 'law' in value ? serializeDelay(value as Delay) : JSON.stringify(value);
}

/** Undoes {@link formatParameter} for a boolean, because 'false' would count as true in a condition. */
export const parseBoolean = (value: unknown): unknown =>
  value === 'true' || value === 'false' ? value === 'true' : value;

export const restoreBooleans = <Row extends object>(row: Row): Row =>
  Object.fromEntries(Object.entries(row).map(([name, value]) => [name, parseBoolean(value)])) as Row;

/** The unrounded rows of a point: one for each of `outcomes`, or a single one if there are none. */
export function tabulatePoint(
  point: PointData,
  outcomes: readonly string[] = listOutcomes(point),
): SweepRow[] {
  const { sample, exact } = point;
  const { unfinished = 0, violations = 0, measured = {} } = sample;
  const parameters = Object.entries(point.parameters).map(([name, value]) => [
    formatParameterHeading(name),
    formatParameter(value),
  ]);
  const measures = Object.entries(measured).flatMap(([name, values]) =>
    STATISTIC_NAMES.map((statistic) => [
      `${name} ${statistic}`,
      Number.isNaN(values[statistic]) ? null : values[statistic],
    ]),
  );
  return (outcomes.length > 0 ? outcomes : [null]).map((outcome) => {
    const given = outcome === null ? undefined : (sample as Record<string, Estimate>)[outcome];
    const isMissing = given !== undefined && !hasRate(given);
    const estimate = isMissing ? undefined : given;
    const { count = null, trials = sample.trials, rate = null, low = null, high = null } = estimate ?? {};
    const confidence = (given ?? Object.values(measured)[0])?.confidence ?? DEFAULT_CONFIDENCE;
    const probability = outcome === null || isMissing ? undefined : exact?.[outcome];
    return {
      ...Object.fromEntries(parameters),
      outcome,
      count,
      trials,
      rate,
      low,
      high,
      exact: typeof probability === 'number' ? probability : null,
      ...(unfinished > 0 && { unfinished }),
      ...(violations > 0 && { [VIOLATIONS]: violations }),
      ...(confidence !== DEFAULT_CONFIDENCE && { [CONFIDENCE]: confidence }),
      ...Object.fromEntries(measures),
    };
  });
}

/** A sweep as rows, in the order of the points. All rows have the same columns. */
export function sweepRows(sweep: SweepData): SweepRow[] {
  const rows = sweep.points.flatMap((point) => tabulatePoint(point));
  const order = ['parameter', 'result', 'measure'];
  const columns = listHeadings(rows)
    .map((heading) => ({ heading, kind: parseHeading(heading).kind }))
    .sort((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind));
  return rows.map((row) =>
    Object.fromEntries(
      columns.map(({ heading, kind }) => {
        const value = row[heading] ?? (heading === 'unfinished' || heading === VIOLATIONS ? 0 : null);
        const isFraction = kind !== 'parameter' && typeof value === 'number' && !Number.isInteger(value);
        return [heading, isFraction ? roundResult(value) : value];
      }),
    ),
  );
}

/** The CSVW datatype of each kind of parameter. That of a delay depends on how its values are written. */
const DATATYPES = {
  whole: 'integer',
  probability: 'double',
  number: 'double',
  word: 'string',
} as const;

/** The description of an experiment or a user's protocol, for the metadata file. */
export interface ExperimentDescription {
  readonly experiment: string;
  readonly about: string;
  readonly parameters: {
    readonly [name: string]:
      | ParameterSpec
      | { readonly kind: 'undeclared'; readonly default?: unknown; readonly about: string };
  };
}

export function sweepCsv(sweep: SweepData): string {
  return formatCsv(sweepRows(sweep));
}

/**
 * Formats the provenance of a CSV file as `<name>.csv-metadata.json`. A comment in the CSV itself would break
 * spreadsheets and d3, and pandas and R by default.
 *
 * @param sweep gives the columns; without it they are the parameters and {@link RESULTS}
 *
 * Source: W3C, Metadata Vocabulary for Tabular Data (2015), sections 5.3 and 5.10.
 */
export function csvMetadata(
  file: string,
  { experiment, about, parameters: specs }: ExperimentDescription,
  provenance: Provenance,
  sweep?: SweepData,
): string {
  const rows = sweep === undefined ? [] : sweepRows(sweep);
  const headings = rows[0]
    ? Object.keys(rows[0])
    : [...Object.keys(specs).map(formatParameterHeading), ...Object.keys(RESULTS)];
  const columns = headings.map((heading) => {
    const [datatype, description] = describeColumn(heading, specs, rows);
    // The standard restricts names to those of URI template variables.
    return {
      name: encodeURIComponent(heading).replace(/[-!~*'()]/g, percentEncode),
      titles: heading,
      datatype,
      'dc:description': description,
    };
  });
  const metadata = {
    '@context': 'http://www.w3.org/ns/csvw',
    url: file,
    'dc:title': about === '' ? experiment : `${experiment}: ${about}`,
    notes: [provenance],
    tableSchema: { columns },
  };
  return `${JSON.stringify(metadata, null, 2)}\n`;
}

const percentEncode = (character: string): string => `%${character.charCodeAt(0).toString(16).toUpperCase()}`;

function describeColumn(
  heading: string,
  specs: ExperimentDescription['parameters'],
  rows: readonly SweepRow[],
): [datatype: string, description: string] {
  const column = parseHeading(heading);
  const isText = heading === 'outcome' || rows.some((row) => typeof row[heading] === 'string');
  const datatype = isText ? 'string' : isCountColumn(heading) ? 'integer' : 'double';
  if (column.kind === 'parameter') {
    const { kind = 'undeclared', about = '' } = specs[column.name] ?? {};
    return [kind === 'undeclared' || kind === 'delay' ? datatype : DATATYPES[kind], about];
  }
  const description =
    column.kind === 'measure'
      ? `${column.name}: ${STATISTICS[column.statistic]}`
      : (RESULT_COLUMNS.get(heading) as string);
  return [datatype, rows[0]?.[CONFIDENCE] === undefined ? description : description.replace('95 % ', '')];
}
