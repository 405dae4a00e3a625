import type { Seed } from '../../../engines/simulate/random-streams.js';
import type { Sweep, SweepPoint } from '../../../engines/simulate/sweep.js';
import type { Parameters } from '../../../model/system.js';
import type { Estimate } from '../../../stats/confidence-interval.js';
import { formatParameter } from '../../../sweep-files/tabulate-sweep.js';
import { groupBy } from '../../../util/collections.js';
import { ArgumentError } from '../../../util/errors.js';
import { formatList } from '../../../util/format-text.js';
import { checkSweep } from '../../core/check-arguments.js';
import type { Row } from '../../core/figure-types.js';
import { formatLineLabel, formatNumeral, formatQuantity, isShare } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import { isPlain } from '../../core/theme.js';
import {
  buildPoints,
  type ChartPoint,
  complementEstimate,
  complementExact,
  type DataPoint,
  PERCENT_UNIT,
  PLAIN_UNIT,
  type PlottedLine,
  type Series,
} from '../line-chart/series.js';

/** A sweep in a plot. The label is empty if there is no other sweep to tell it from. */
export interface Dataset {
  readonly label: string;
  readonly sweep: Sweep;
}

/** Accepts a sweep, an array of sweeps, or sweeps by label. */
export function parseDatasets(given: unknown): Dataset[] {
  const isRecord =
    isPlain(given) && Object.values(given).some((value) => isPlain(value) && 'points' in value);
  const isList = Array.isArray(given) && given.length > 0;
  // A loaded sweep lacks only the traffic, which the measure `messages` checks for.
  const sweeps = (isRecord || isList ? Object.values(given) : [given]) as Sweep[];
  for (const sweep of sweeps) checkSweep('lossCurve', sweep);
  const labels = isRecord ? Object.keys(given) : chooseLabels(sweeps);
  return sweeps.map((sweep, i) => ({ sweep, label: labels[i] as string }));
}

/** The shortest description that tells all sweeps apart. */
function chooseLabels(sweeps: readonly Sweep[]): string[] {
  const describeDifference = (sweep: Sweep): string => {
    const peers = sweeps.filter(({ name }) => name === sweep.name);
    const fixed = Object.entries(sweep.points[0]?.parameters ?? {})
      .map(([name, value]) => [name, formatParameter(value)] as const)
      .filter(([name]) => !sweep.varied.includes(name))
      .filter(([name, value]) =>
        peers.some(({ points }) => formatParameter(points[0]?.parameters[name]) !== value),
      );
    return formatLineLabel(Object.fromEntries(fixed));
  };
  const candidates = [
    sweeps.map(() => ''),
    sweeps.map((sweep) => joinLabels(sweep.name, describeDifference(sweep))),
    sweeps.map(({ name, seed }) => `${name}, seed ${seed}`),
  ];
  return (
    candidates.find((labels) => new Set(labels).size === sweeps.length) ??
    sweeps.map(({ name }, i) => `${name} (${i + 1})`)
  );
}

export const joinLabels = (...labels: readonly string[]): string => labels.filter(Boolean).join(', ');

/** Adds a column that names the sweep. */
export function labelRows({ label }: Dataset, rows: readonly Row[]): readonly Row[] {
  return label === ''
    ? rows
    : rows.map((row) => ({ ['sweep' in row ? 'sweep label' : 'sweep']: label, ...row }));
}

export function labelCaption({ label, sweep }: Dataset, caption: string): string {
  return label === '' || label === sweep.name ? caption : `[${label}] ${caption}`;
}

export const nameSystems = (datasets: readonly Dataset[]): string =>
  formatList([...new Set(datasets.map(({ sweep }) => sweep.name))]);

/** A sweep with more trials, sampled earlier or loaded from a file. */
export interface Recorded<Outcome extends string = string> {
  readonly points: readonly {
    readonly parameters: Parameters;
    readonly sample: { readonly [name in Outcome]?: Estimate } | { readonly [name: string]: Estimate };
  }[];
  readonly trials: number;
  readonly seed: Seed;
}

/** The exact probabilities for any parameters. */
export type ExactAt<Outcome extends string> = (parameters: Parameters) => {
  readonly [name in Outcome]?: number;
};

/** One line of the figure: an outcome, at fixed values of the other parameters. */
export interface Line<Outcome extends string> {
  readonly outcome: Outcome;
  /** The values of the other swept parameters. */
  readonly group: Parameters;
  readonly label: string;
  readonly points: Sweep<Outcome>['points'];
  readonly exact: readonly Point[];
  readonly source: ExactSource<Outcome> | null;
}

/** Exact probabilities with their origin: the solved protocol, a closed form, or the option `exact`. */
export interface ExactSource<Outcome extends string> {
  readonly origin: 'protocol' | 'closed form' | 'given';
  readonly exactAt: ExactAt<Outcome>;
  /** Whether `exactAt` is defined between the sampled points. */
  readonly between: boolean;
}

/** Groups the points of a sweep by the parameters other than `x` that vary, and sorts each group by `x`. */
export function groupPoints(sweep: Sweep, x: string): Pick<Line<string>, 'group' | 'points'>[] {
  const others = sweep.varied.filter((name) => name !== x);
  const pickOthers = ({ parameters }: SweepPoint): Parameters =>
    Object.fromEntries(others.map((name) => [name, parameters[name] as number | string]));
  const groups = groupBy(sweep.points, (point) => JSON.stringify(pickOthers(point)));
  return Array.from(groups.values(), (points) => ({
    group: pickOthers(points[0] as SweepPoint),
    points: points.sort((a, b) => readParameter(a, x) - readParameter(b, x)),
  }));
}

/** Converts a line to a chart series, with the recorded points that belong to it. */
export function buildSeries<Outcome extends string>(
  line: Line<Outcome>,
  x: string,
  recorded: Recorded<Outcome> | undefined,
  failure: boolean,
): Series {
  const convert = (points: Recorded<Outcome>['points']): ChartPoint[] =>
    buildPoints(
      line.label,
      x,
      listValues(points, line.outcome, x, failure),
      failure ? PLAIN_UNIT : PERCENT_UNIT,
    );
  return {
    label: line.label,
    points: convert(line.points),
    exact: failure ? line.exact.map((spot) => ({ ...spot, y: complementExact(spot.y / 100) })) : line.exact,
    recorded: convert((recorded?.points ?? []).filter((point) => belongsToLine(point, line, x))),
  };
}

function listValues<Outcome extends string>(
  points: Recorded<Outcome>['points'],
  outcome: Outcome,
  x: string,
  failure: boolean,
): DataPoint[] {
  return points.map(({ parameters, sample }) => {
    const found: Estimate | undefined = sample[outcome];
    if (found === undefined) {
      throw new ArgumentError(
        `The recorded sweep has no outcome '${outcome}', only ${formatList(Object.keys(sample))}. Change \`recorded\` or \`outcomes\`.`,
      );
    }
    const estimate = failure ? complementEstimate(found) : found;
    const basis = `${formatNumeral(estimate.count)} of ${formatQuantity(estimate.trials, 'trial')}`;
    return { x: parameters[x] as number, y: estimate.rate, interval: estimate, basis };
  });
}

/** A line in the units of the data, with its exact curve if that is drawn. */
export function toPlottedLine(line: Line<string>, x: string, failure: boolean): PlottedLine {
  const { label, points, outcome, source } = line;
  const values = listValues(points, outcome, x, failure);
  if (source === null || line.exact.length === 0) return { label, values };
  const at = (value: number): number => {
    // A loaded sweep knows its exact values only by the parameters of its own points.
    const own = points.find((point) => readParameter(point, x) === value);
    const rate =
      source.exactAt(own?.parameters ?? { ...points[0]?.parameters, [x]: value })[outcome] ?? Number.NaN;
    return failure ? 1 - rate : rate;
  };
  return {
    label,
    values,
    exact: { at, isContinuous: isContinuous(source, points, x), isGiven: source.origin === 'given' },
  };
}

/**
 * Whether the exact curve has values between the points: if x is a probability, or if the formula is the user's and x
 * takes fractional values.
 */
export function isContinuous<Outcome extends string>(
  { between, origin }: ExactSource<Outcome>,
  points: Sweep<Outcome>['points'],
  x: string,
): boolean {
  const isFractional = points.some((point) => !Number.isInteger(readParameter(point, x)));
  return between && (isShare(x) || (origin === 'given' && isFractional));
}

export function readParameter({ parameters }: { readonly parameters: Parameters }, x: string): number {
  return parameters[x] as number;
}

/** Whether a recorded point has the line's parameters and lies within its x range. */
export function belongsToLine<Outcome extends string>(
  { parameters }: { readonly parameters: Parameters },
  line: Line<Outcome>,
  x: string,
): boolean {
  const [first, last] = [line.points[0], line.points.at(-1)];
  const value = parameters[x];
  if (first === undefined || last === undefined || typeof value !== 'number') return false;
  const matches = ([name, own]: [string, number | string]) => (parameters[name] ?? own) === own;
  const others = Object.entries(first.parameters).filter(([name]) => name !== x);
  return others.every(matches) && value >= readParameter(first, x) && value <= readParameter(last, x);
}
