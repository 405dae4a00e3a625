/* Converts sweeps to the table of a line chart. */
import type { Seed } from '../../../engines/random/random-streams.js';
import type { Sweep, SweepPoint } from '../../../engines/sweep/sweep.js';
import type { Parameters } from '../../../model/system.js';
import { type Estimate, hasRate, isEstimate } from '../../../stats/confidence-interval.js';
import {
  formatParameter,
  listMeasures,
  type PointData,
  tabulatePoint,
} from '../../../sweep-files/tabulate-sweep.js';
import { distinct, groupBy } from '../../../util/algorithms/collections.js';
import { formatValue } from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { formatList } from '../../../util/text/format-text.js';
import { checkSweep } from '../../core/check-arguments.js';
import type { Row } from '../../core/figure-types.js';
import { formatLineLabel, isShare, slugify } from '../../core/format-text.js';
import { describeSweepSources } from '../../core/provenance.js';
import { isPlain } from '../../core/theme.js';
import {
  describeColumn,
  describeMean,
  describeRate,
  listSourceSystems,
  listSystems,
} from '../axis-titles.js';
import { describeSystem, formatCutoffNote, formatTrials, formatWarning, listFixed } from '../captions.js';
import { formatSampleNotes } from '../comparison/describe-method.js';
import { complementEstimate, type Exact, nameFailure } from '../line-chart/series.js';
import { addMessageMeasure, listPlottableMeasures } from '../message-measure.js';
import { noteOmittedOutcomes } from '../omitted-outcomes.js';
import { chooseExactSources, type ExactFormula, type ExactSource, readParameter } from './solve-lines.js';
import { type Entry, QUANTITY, SWEEP, type Table } from './table.js';

/** A sweep in a plot. The label is empty if there is no other sweep to tell it from. */
export interface Dataset {
  readonly label: string;
  /** Set if the user has chosen the label. */
  readonly isNamed?: boolean;
  readonly sweep: Sweep;
}

/** A sweep with more trials, sampled earlier or loaded from a file. */
export interface Recorded<Outcome extends string = string> {
  readonly points: readonly {
    readonly parameters: Parameters;
    readonly sample: { readonly [name in Outcome]?: Estimate } | { readonly [name: string]: Estimate };
  }[];
  readonly trials: number;
  readonly seed: Seed;
}

/** The options of `lossCurve` that choose what to take from the sweeps. */
export interface Selection {
  readonly outcomes?: string | readonly string[];
  readonly exact?: false | ExactFormula<string>;
  readonly recorded?: Recorded;
  readonly failure?: boolean;
  readonly level?: number;
}

/** Accepts a sweep, an array of sweeps, or sweeps by label. */
export function parseDatasets(given: unknown): Dataset[] {
  const isRecord =
    isPlain(given) && Object.values(given).some((value) => isPlain(value) && 'points' in value);
  const isList = Array.isArray(given) && given.length > 0;
  if (
    isList &&
    isPlain(given[0]) &&
    Object.values(given[0]).some(Number.isFinite) &&
    !given[0].points &&
    !given[0].roles
  )
    throw new ArgumentError(
      "lossCurve takes a sweep or the rows of compare(). To plot rows of your own, name their columns: curve(rows, { x: 'loss', y: 'success' }).",
    );
  // A loaded sweep lacks only the traffic, which the measure `messages` checks for.
  const sweeps = (isRecord || isList ? Object.values(given) : [given]) as Sweep[];
  for (const sweep of sweeps) checkSweep('lossCurve', sweep);
  const labels = isRecord ? Object.keys(given) : chooseLabels(sweeps);
  return sweeps.map((sweep, i) => ({ sweep, label: labels[i] as string, isNamed: isRecord }));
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
    sweeps.map((sweep) => [sweep.name, describeDifference(sweep)].filter(Boolean).join(', ')),
    sweeps.map(({ name, seed }) => `${name}, seed ${seed}`),
  ];
  return (
    candidates.find((labels) => new Set(labels).size === sweeps.length) ??
    sweeps.map(({ name }, i) => `${name} (${i + 1})`)
  );
}

/** @throws ArgumentError unless `x` is a number that varies in every sweep */
export function checkVaries(datasets: readonly Dataset[], x: string): void {
  for (const { sweep, label } of datasets) {
    if (!sweep.varied.includes(x)) {
      throw new ArgumentError(
        `'${x}' does not vary in ${label ? `the sweep '${label}'` : 'this sweep'}, which varies ${formatList(sweep.varied) || 'nothing'}. Set the option \`x\` to a swept parameter, or sweep over '${x}'.`,
      );
    }
    if (!sweep.points.every(({ parameters }) => typeof parameters[x] === 'number'))
      throw new ArgumentError(
        `\`x\` must be a numeric parameter, but '${x}' has words. For bars, write curve(rows, { x: '${x}', y: 'success' }).`,
      );
  }
}

/** The swept parameters of a point, other than `x`. */
function pickOthers({ varied }: Sweep, { parameters }: SweepPoint, x: string): Parameters {
  const others = varied.filter((name) => name !== x);
  return Object.fromEntries(others.map((name) => [name, formatParameter(parameters[name])]));
}

/** Tabulates the rates of outcomes, with their exact values and recorded points. */
export function tabulateOutcomes(datasets: readonly Dataset[], x: string, selection: Selection): Table {
  const { recorded, failure = false } = selection;
  const sweeps = datasets.map(({ sweep }) => sweep);
  const outcomes = chooseOutcomes(sweeps, selection);
  const tabulate = (point: PointData): Row[] => {
    const own = outcomes.filter((outcome) => Object.hasOwn(point.sample, outcome));
    return tabulatePoint(point, own).map((row) => (failure ? complementRow(row) : row));
  };
  const entries: Entry[] = [];
  const rows: Row[] = [];
  const matched = new Set<Recorded['points'][number]>();
  for (const dataset of datasets) {
    const { sweep, label } = dataset;
    const groups = [
      ...groupBy(sweep.points, (point) => JSON.stringify(pickOthers(sweep, point, x))).values(),
    ].map((points) => points.sort((a, b) => readParameter(a, x) - readParameter(b, x)));
    const sources = chooseExactSources(sweep, x, groups, selection.exact, outcomes[0] as string);
    for (const outcome of outcomes) {
      for (const [i, group] of groups.entries()) {
        const points = group.filter(({ sample }) => Object.hasOwn(sample, outcome));
        if (points.length === 0) continue;
        const key = { [SWEEP]: label, [QUANTITY]: outcome, ...pickOthers(sweep, points[0] as SweepPoint, x) };
        const exact = selectExact(sources[i], points, x, outcome);
        const earlier = (recorded?.points ?? []).filter((point) => belongsToLine(point, points, x));
        for (const point of earlier) matched.add(point);
        entries.push(
          ...points.map((point) => ({ key, exact, ...readOutcome(point, x, outcome) })),
          ...earlier.map((point) => ({ key, isRecorded: true, ...readOutcome(point, x, outcome) })),
        );
      }
    }
    const tabulated = sweep.points.flatMap((point) => {
      const source = sources[groups.findIndex((group) => group.includes(point))];
      return tabulate(
        source?.origin === 'protocol' ? { ...point, exact: source.exactAt(point.parameters) } : point,
      );
    });
    rows.push(...labelRows(dataset, tabulated));
  }

  const described = describeSweeps(datasets, x, entries);
  const points = (recorded?.points ?? []).filter((point) => matched.has(point));
  return {
    ...described,
    isRate: true,
    yQuantity: describeRate(outcomes, listSweptSystems(datasets)),
    name: slugify(`${nameSystems(datasets)} ${failure ? 'failure' : ''} ${x}`),
    remarks:
      described.remarks +
      (recorded ? ` White dots are from ${formatTrials(recorded)} each.` : '') +
      (failure && outcomes.join() !== 'success'
        ? ` A failure is a run without the outcome “${outcomes.join('” or “')}”.`
        : ''),
    ...(selection.outcomes === undefined && {
      omitted: noteOmittedOutcomes(sweeps, outcomes),
    }),
    rows: [...rows, ...points.flatMap(tabulate)],
    sources: [
      ...sweeps,
      ...(recorded && points.length > 0
        ? [{ name: nameSystems(datasets), varied: [], ...recorded, points }]
        : []),
    ].flatMap(describeSweepSources),
  };
}

function chooseOutcomes(sweeps: readonly Sweep[], selection: Selection): readonly string[] {
  const empty = sweeps.find(({ outcomes }) => outcomes.length === 0);
  if (empty)
    throw new ArgumentError(
      `The system '${empty.name}' has no outcomes to draw. Add outcomes to it, or use the option \`measure\`.`,
    );
  const known = distinct(sweeps.flatMap(({ outcomes }) => outcomes));
  if (selection.outcomes === undefined) {
    if (sweeps.length === 1 && sweeps[0]?.varied.length === 1 && !selection.failure) return known;
    const firsts = distinct(sweeps.map(({ outcomes }) => outcomes[0] as string));
    const shared = firsts.find((outcome) => sweeps.every(({ outcomes }) => outcomes.includes(outcome)));
    return shared === undefined ? firsts : [shared];
  }
  const chosen = distinct([selection.outcomes].flat());
  if (chosen.length === 0)
    throw new ArgumentError(`\`outcomes\` is empty; name one or more of ${formatList(known)}.`);
  for (const outcome of chosen) {
    if (known.includes(outcome)) continue;
    const where = sweeps.length === 1 ? 'this sweep' : 'these sweeps';
    throw new ArgumentError(
      `There is no outcome ${formatValue(outcome)} in ${where}. Available outcomes: ${formatList(known)}.`,
    );
  }
  const missed = sweeps.find(({ outcomes }) => !outcomes.some((outcome) => chosen.includes(outcome)));
  if (missed) {
    throw new ArgumentError(
      `The sweep of '${missed.name}' has none of the chosen outcomes. Add one of ${formatList(missed.outcomes)} to outcomes.`,
    );
  }
  return chosen;
}

function readOutcome(point: Recorded['points'][number], x: string, outcome: string): Omit<Entry, 'key'> {
  const value = point.sample[outcome];
  if (isEstimate(value))
    return { x: readParameter(point, x), value: hasRate(value) ? value : null, source: point.sample };
  throw new ArgumentError(
    `The recorded sweep has no outcome '${outcome}', only ${formatList(Object.keys(point.sample))}. Change \`recorded\` or \`outcomes\`.`,
  );
}

function selectExact(
  source: ExactSource | undefined,
  points: readonly SweepPoint[],
  x: string,
  outcome: string,
): Exact | undefined {
  if (source === undefined) return undefined;
  const { origin, between, exactAt } = source;
  const isFractional = points.some((point) => !Number.isInteger(readParameter(point, x)));
  const at = (value: number): number => {
    // A loaded sweep knows its exact values only by the parameters of its own points.
    const own = points.find((point) => readParameter(point, x) === value);
    return exactAt(own?.parameters ?? { ...points[0]?.parameters, [x]: value })[outcome] ?? Number.NaN;
  };
  const isContinuous = between && (isShare(x) || (origin === 'given' && isFractional));
  return { at, origin, isContinuous, parameters: origin === 'given' ? points[0]?.parameters : undefined };
}

/** Whether a recorded point has the parameters of a line, and lies within its x range. */
function belongsToLine(
  point: Pick<PointData, 'parameters'>,
  line: readonly SweepPoint[],
  x: string,
): boolean {
  const [first, last] = [line[0], line.at(-1)] as [SweepPoint, SweepPoint];
  const value = readParameter(point, x);
  return (
    value >= readParameter(first, x) &&
    value <= readParameter(last, x) &&
    Object.entries(first.parameters).every(
      ([name, own]) => name === x || (point.parameters[name] ?? own) === own,
    )
  );
}

function complementRow(row: Row): Row {
  if (typeof row.outcome !== 'string') return row;
  if (row.rate === null) return { ...row, outcome: nameFailure(row.outcome) };
  const exact = typeof row.exact === 'number' ? 1 - row.exact : null;
  return {
    ...row,
    ...complementEstimate(row as unknown as Estimate),
    outcome: nameFailure(row.outcome),
    exact,
  };
}

/** Tabulates the mean of a measure. */
export function tabulateMeasure(given: readonly Dataset[], x: string, measure: string): Table {
  const datasets = given.map((dataset) => ({ ...dataset, ...addMessageMeasure(dataset.sweep, measure) }));
  const entries = datasets.flatMap(({ sweep, label }) => {
    if (!listMeasures(sweep).includes(measure)) {
      throw new ArgumentError(
        `This sweep has no values for the measure ${formatValue(measure)}. Available measures: ${formatList(listPlottableMeasures(sweep).filter((name) => name !== measure)) || 'none'}.`,
      );
    }
    return sweep.points.map((point): Entry => {
      const measured = point.sample.measured[measure];
      return {
        key: { [SWEEP]: label, [QUANTITY]: measure, ...pickOthers(sweep, point, x) },
        x: readParameter(point, x),
        value: measured?.trials ? measured : null,
        source: point.sample,
      };
    });
  });
  const described = describeSweeps(datasets, x, entries);
  return {
    ...described,
    isRate: false,
    yQuantity: describeMean(measure, listSweptSystems(datasets)),
    name: slugify(`${nameSystems(datasets)} ${measure} ${x}`),
    remarks: datasets.map(({ note }) => note).join('') + described.remarks,
    rows: datasets.flatMap((dataset) =>
      labelRows(
        dataset,
        // The row of each further outcome would repeat the measure.
        dataset.sweep.points.flatMap((point) => tabulatePoint(point).slice(0, 1)),
      ),
    ),
    sources: datasets.flatMap(({ sweep }) => describeSweepSources(sweep)),
  };
}

function describeSweeps(
  datasets: readonly Dataset[],
  x: string,
  entries: readonly Entry[],
): Pick<Table, 'x' | 'xQuantity' | 'sourceLabels' | 'entries' | 'systems' | 'fixed' | 'subject' | 'remarks'> {
  const subjects = datasets.map(({ sweep, label }) => {
    const system = describeSystem(sweep);
    return system.includes(label) ? system : system ? `${label} (${system})` : label;
  });
  const [first] = datasets;
  const samples = distinct(
    entries.flatMap(({ value, source, isRecorded }) => (value === null || isRecorded ? [] : source)),
  );
  return {
    x,
    xQuantity: describeColumn(x, listSweptSystems(datasets)),
    sourceLabels: datasets.map(({ label, isNamed }) => (isNamed ? label : '')),
    entries,
    systems: listSweptSystems(datasets),
    fixed:
      first === undefined || datasets.length > 1
        ? {}
        : { [SWEEP]: first.label || first.sweep.name, ...listFixed(first.sweep) },
    subject: formatList(subjects),
    remarks:
      formatCutoffNote(samples) +
      formatSampleNotes(samples) +
      distinct(datasets.map(({ sweep }) => formatWarning(sweep))).join(''),
  };
}

const listSweptSystems = (datasets: readonly Dataset[]): string[] =>
  datasets.every(({ sweep }) => 'method' in sweep)
    ? listSystems(datasets.flatMap(({ sweep }) => sweep.points.map(({ sample }) => sample)))
    : listSourceSystems(datasets.flatMap(({ sweep }) => describeSweepSources(sweep)));

/** Adds a column that names the sweep. */
function labelRows({ label }: Dataset, rows: readonly Row[]): readonly Row[] {
  return label === ''
    ? rows
    : rows.map((row) => ({ ['sweep' in row ? 'sweep label' : 'sweep']: label, ...row }));
}

const nameSystems = (datasets: readonly Dataset[]): string =>
  formatList(distinct(datasets.map(({ sweep }) => sweep.name)));
