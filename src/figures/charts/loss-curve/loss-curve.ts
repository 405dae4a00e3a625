import { type ComparisonResult, isComparison } from '../../../engines/compare/rows.js';
import type { Sweep, SweepPoint } from '../../../engines/simulate/sweep.js';
import { findHiddenFailures } from '../../../engines/unproven-results.js';
import type { Estimate } from '../../../stats/confidence-interval.js';
import { isMeasured } from '../../../stats/histogram.js';
import type { RecordedSweep } from '../../../sweep-files/recorded-types.js';
import { listMeasures, type PointData, tabulatePoint } from '../../../sweep-files/tabulate-sweep.js';
import { checkBoolean, checkString, formatValue, invalidArgument } from '../../../util/argument-checks.js';
import { ArgumentError } from '../../../util/errors.js';
import { formatList } from '../../../util/format-text.js';
import type { AnySweep } from '../../core/check-arguments.js';
import type { Figure, Row } from '../../core/figure.js';
import {
  capitalize,
  formatAxisName,
  formatAxisTitle,
  formatLineLabel,
  formatNumeral,
  formatQuantity,
  formatRateTitle,
  formatShare,
  isShare,
  slugify,
  toAxisUnits,
} from '../../core/format-text.js';
import {
  CHART_OPTIONS,
  type ChartOptions,
  type OptionTable,
  parseOptions,
  type Style,
} from '../../core/options.js';
import { describeSweepSource } from '../../core/provenance.js';
import {
  describeSystem,
  formatCutoffNote,
  formatFigureNotice,
  formatNotes,
  formatWarning,
} from '../captions.js';
import { checkParameterUnit } from '../check-units.js';
import { chooseComparisonX, nameParameter, toSweep } from '../comparison/comparison-sweep.js';
import { evaluateLevel } from '../level.js';
import { computePlainAxis, placeTicksAt, resolveAxes } from '../line-chart/axes.js';
import { createLineChart } from '../line-chart/line-chart.js';
import {
  buildPoints,
  type ChartAxis,
  complementEstimate,
  type DataPoint,
  FAILURE_AXIS,
  nameFailure,
  PERCENT_AXIS,
  PLAIN_UNIT,
  type Plotted,
  type PlottedLine,
  type Series,
} from '../line-chart/series.js';
import { addMessageMeasure, hasInterval, listPlottableMeasures } from '../message-measure.js';
import { noteOmittedOutcomes } from '../omitted-outcomes.js';
import { buildReference, checkReference, describeReference, type ReferenceLine } from '../reference-line.js';
import { isGuessComplete } from '../student-guess.js';
import {
  describeOrigin,
  describeSomeExact,
  evaluateCurveGuess,
  formatAltText,
  formatCaption,
  formatTrials,
} from './captions.js';
import { chooseExactSource, computeExactCurve, findExactAt, validateExact } from './exact-curve.js';
import {
  belongsToLine,
  buildSeries,
  type Dataset,
  type ExactAt,
  groupPoints,
  joinLabels,
  type Line,
  labelCaption,
  labelRows,
  nameSystems,
  parseDatasets,
  type Recorded,
  readParameter,
  toPlottedLine,
} from './lines.js';

export interface LossCurveOptions<Outcome extends string = string> extends ChartOptions {
  /** The parameter along the x axis. Default: 'loss', or 'crash' if that varies instead. */
  readonly x?: string;
  /**
   * The outcomes to plot. Default: all, but only the first with several sweeps or swept parameters, or with `failure`.
   * The caption then names the others, and a cell warns if their rates differ or there is a `level`. The rows of `compare` have
   * 'success', which is their default, 'unsafe' and 'undecided'.
   */
  readonly outcomes?: Outcome | readonly Outcome[];
  /**
   * Draws the probability that the outcome does not occur, on a log axis unless `yType` is 'linear'. Exact curves stop
   * at 10⁻¹¹, where rounding errors take over.
   */
  readonly failure?: boolean;
  /**
   * A measure whose mean is drawn instead of outcomes: one of the system's, or 'messages'. Default: the system's first,
   * if the sweep has no outcomes.
   */
  readonly measure?: string;
  /**
   * The exact curve, as a function of all parameters; false for none. Default: solved from the protocol if
   * its delays are constant and its state space is small, otherwise the sweep's closed form.
   */
  readonly exact?: false | ExactAt<Outcome>;
  /**
   * Draws a horizontal line at this rate, such as 0.9, marks where each curve crosses it, and lists these points in the
   * figure's `crossings`. They are exact where the curve is, and otherwise have an interval. With `failure`, 0.9 is
   * drawn at 0.1. For a measure, it is a value of the mean.
   * A rate must be above 0 and below 1.
   */
  readonly level?: number;
  /** A labelled line to compare the rates with, such as `{ label: '1 − p', y: (loss) => 1 - loss }`. */
  readonly reference?: ReferenceLine;
  /** A sweep over the same points with more trials, drawn as small white dots. */
  readonly recorded?: Recorded<Outcome>;
  /**
   * A reader's guess, such as `{ loss: 0.2, success: 0.9 }`. With several lines, also name the line: `{
   * nodes: 5, ... }`. While a field is null, no guess is drawn.
   */
  readonly guess?: { readonly [name: string]: number | string | null } | null;
  /**
   * The part of `guess` that the reader supplied: the outcome's rate (the default), or, if this is the name
   * of `x`, the x value at which that rate is reached.
   */
  readonly asked?: string;
  /** Names the figure's files. Default: the system's name and x, such as 'paxos-round-loss'. */
  readonly name?: string;
}

const OPTIONS: OptionTable<LossCurveOptions> = {
  x: { check: checkString },
  outcomes: {},
  measure: { check: checkString },
  exact: {},
  level: {},
  reference: { check: (_, value) => checkReference('lossCurve', value) },
  recorded: { check: checkRecorded },
  guess: {},
  asked: { check: checkString },
  name: { check: checkString },
  failure: { check: checkBoolean },
  ...CHART_OPTIONS,
};

/**
 * Plots the outcome rates of a sweep, or the rows of `compare`, against the loss rate: sampled points with confidence intervals, over
 * the exact curve if the protocol can be solved or has a closed form. There is one line for each value of
 * another parameter, or for each outcome.
 *
 * @param swept the result of `compare` or `sweep`, or a file loaded with `recorded`; for several sweeps, an array
 *   or an object whose keys are their labels
 * @throws ArgumentError if `swept` is not a sweep or `x` does not vary in it, or for an unknown option,
 *   outcome or measure
 * @example
 * const swept = sweep(paxosRound, { nodes: [3, 5, 7], loss: range(0, 1, 0.1) }, { trials: 500 });
 * const figure = lossCurve(swept, { level: 0.9 });
 * show(figure);
 * await figure.save('paxos-loss.svg');
 * figure.crossings[1].value   // 0.1345…: up to this loss, 5 nodes succeed in 90% of runs
 */
export function lossCurve<Outcome extends string>(
  swept:
    | readonly ComparisonResult[]
    | Sweep<Outcome>
    | RecordedSweep
    | readonly AnySweep[]
    | { readonly [label: string]: AnySweep },
  options: LossCurveOptions<Outcome> = {},
): Figure {
  if (isComparison(swept)) return plotComparison(swept, options);
  const datasets = parseDatasets(swept);
  const sweeps = datasets.map(({ sweep }) => sweep);
  const style = parseOptions(
    'lossCurve',
    options?.failure ? { ...options, yType: options.yType ?? 'log' } : options,
    OPTIONS,
  );
  checkCombinations(options, sweeps.length);
  const x =
    options.x ??
    ['loss', 'crash'].find((name) => sweeps.every(({ varied }) => varied.includes(name))) ??
    'loss';
  for (const { sweep, label } of datasets) checkVaries(sweep, x, label);
  checkParameterUnit(
    x,
    sweeps.flatMap(({ points }) => points.map((point) => readParameter(point, x))),
  );
  const xAxis = { title: options.xTitle || formatAxisTitle(x), ...computeXRange(sweeps, x) };
  const measure = chooseMeasure(sweeps[0] as Sweep, options);
  return measure === undefined
    ? plotOutcomes(datasets, x, xAxis, style, options)
    : plotMeasure(datasets, measure, x, xAxis, style, options);
}

function plotComparison(rows: readonly ComparisonResult[], options: LossCurveOptions): Figure {
  const { measure, outcomes = 'success' } = options;
  const x = options.x === undefined ? chooseComparisonX(rows) : nameParameter(checkString('x', options.x));
  if (x === undefined)
    throw new ArgumentError(
      'No number varies in these rows, so there is no x axis. Use table(rows), or give a parameter of the grid a list of values.',
    );
  return lossCurve(toSweep(rows, [measure ?? outcomes].flat(), x), {
    ...options,
    x,
    ...(measure === undefined && { outcomes }),
  });
}

function chooseMeasure(sweep: Sweep, options: LossCurveOptions): string | undefined {
  const measure = options.measure ?? (sweep.outcomes.length === 0 ? listMeasures(sweep)[0] : undefined);
  const conflict = (['outcomes', 'exact', 'recorded', 'guess', 'asked', 'failure'] as const).find(
    (name) => options[name],
  );
  if (measure === undefined || conflict === undefined) return measure;
  throw new ArgumentError(
    `The option \`${conflict}\` does not apply to a measure: remove it to plot { measure: ${formatValue(measure)} }.`,
  );
}

function checkCombinations(options: LossCurveOptions, sweepCount: number): void {
  if (options.failure && options.guess) {
    throw new ArgumentError('`guess` cannot be combined with `failure`. Remove one of them.');
  }
  const single = (['exact', 'recorded', 'guess'] as const).find((name) => options[name]);
  if (sweepCount > 1 && single !== undefined) {
    throw new ArgumentError(
      `The option \`${single}\` applies to one sweep, but there are ${sweepCount}. Remove it, or plot each sweep in its own panel.`,
    );
  }
}

function checkRecorded(name: string, value: unknown): void {
  if (Array.isArray((value as Partial<Recorded> | null)?.points)) return;
  throw invalidArgument(name, "a sweep with more trials, such as recorded('paxos-round')", value);
}

function checkVaries(sweep: Sweep, x: string, label: string): void {
  if (!sweep.varied.includes(x)) {
    throw new ArgumentError(
      `'${x}' does not vary in ${label ? `the sweep '${label}'` : 'this sweep'}, which varies ${formatList(sweep.varied) || 'nothing'}. Set the option \`x\` to a swept parameter, or sweep over '${x}'.`,
    );
  }
  if (!sweep.points.every(({ parameters }) => typeof parameters[x] === 'number')) {
    throw new ArgumentError(`\`x\` must be a numeric parameter, but '${x}' has values that are not numbers.`);
  }
}

/** The range of the x axis. A probability that spans more than 60 points gets the full 0 to 100%. */
function computeXRange(sweeps: readonly Sweep[], x: string): Omit<ChartAxis, 'title'> {
  const values = sweeps.flatMap(({ points }) =>
    points.map((point) => toAxisUnits(x, readParameter(point, x))),
  );
  const [low, high] = [Math.min(...values), Math.max(...values)];
  if (isShare(x) && high - low > 60) return PERCENT_AXIS;
  if (isShare(x))
    return high > low ? { low, high, unit: '%' } : { low: Math.max(0, low - 5), high: high + 5, unit: '%' };
  return { low, high, ...placeTicksAt(values) };
}

/** The rates of outcomes against `x`, with a line for each sweep, outcome and combination of the other parameters. */
function plotOutcomes(
  datasets: readonly Dataset[],
  x: string,
  xAxis: ChartAxis,
  style: Style,
  options: LossCurveOptions,
): Figure {
  const { recorded, guess, asked, failure = false } = options;
  const sweeps = datasets.map(({ sweep }) => sweep);
  const outcomes = chooseOutcomes(sweeps, options);
  if (asked !== undefined && asked !== x && !outcomes.includes(asked)) {
    throw new ArgumentError(
      `\`asked\` must be one of ${[x, ...outcomes].join(', ')}, but is ${formatValue(asked)}.`,
    );
  }
  const parts = datasets.map((dataset) => ({
    ...dataset,
    lines: buildLines(dataset, x, outcomes, style, options),
  }));
  const lines = parts.flatMap((part) => part.lines);
  const series = lines.map((line) => buildSeries(line, x, recorded, failure));
  const guessed = !isGuessComplete(guess) ? null : evaluateCurveGuess(lines, x, outcomes, guess, asked);
  const drawn: Plotted = {
    x,
    lines: lines.map((line) => toPlottedLine(line, x, failure)),
    shares: !failure,
    failure,
    style,
  };
  const references = buildReference(options.reference, drawn);
  const level = evaluateLevel(options.level, drawn);
  const yAxis = failure ? FAILURE_AXIS : { ...PERCENT_AXIS, title: formatRateTitle(outcomes) };
  const y = { ...yAxis, title: options.yTitle || yAxis.title };
  const chart = resolveAxes(
    {
      series: [...series, ...references],
      x: xAxis,
      y,
      ...level.chart,
      ...(guessed && { guess: guessed.at, answer: guessed.answer }),
    },
    style,
  );

  const omitted =
    options.outcomes === undefined
      ? noteOmittedOutcomes(sweeps, outcomes, 'outcomes', options.level !== undefined)
      : '';
  const systems = nameSystems(datasets);
  const plotted = failure ? outcomes.map(nameFailure) : outcomes;
  const recordedPoints = (recorded?.points ?? []).filter((point) =>
    lines.some((line) => belongsToLine(point, line, x)),
  );
  const tabulate = (point: PointData): Row[] => {
    const rows = tabulatePoint(
      point,
      outcomes.filter((outcome) => Object.hasOwn(point.sample, outcome)),
    );
    return failure ? rows.map(complementRow) : rows;
  };
  return createLineChart(chart, style, {
    name: options.name ?? slugify(`${systems} ${failure ? 'failure' : ''} ${x}`),
    alt:
      formatAltText(systems, x, plotted, series, describeOrigin(lines), chart) +
      omitted +
      describeReference(chart) +
      level.alt,
    crossings: level.crossings,
    notice: formatFigureNotice(
      datasets.flatMap(({ sweep }) =>
        sweep.points.flatMap(({ sample }) =>
          findHiddenFailures(
            sample,
            outcomes.map((outcome) => sample[outcome]),
          ),
        ),
      ),
    ),
    caption:
      parts
        .map((part) =>
          labelCaption(
            part,
            formatCaption(
              part.sweep,
              x,
              chart,
              describeOrigin(part.lines) ?? ('method' in part.sweep ? describeSomeExact(part.lines) : null),
              recorded,
              options.title,
            ),
          ),
        )
        .join(' ') +
      omitted +
      (failure ? ` A failure is a run without the outcome ${outcomes.map(formatValue).join(' or ')}.` : '') +
      formatNotes(chart) +
      level.caption +
      (guessed === null ? '' : ` ${guessed.answer}${guessed.more}`),
    rows: [
      ...parts.flatMap((part) =>
        labelRows(
          part,
          part.sweep.points.flatMap((point) => tabulate({ ...point, exact: findExactAt(point, part.lines) })),
        ),
      ),
      ...recordedPoints.flatMap(tabulate),
    ],
    sources: [
      ...sweeps,
      ...(recorded && recordedPoints.length > 0
        ? [{ name: systems, varied: [], ...recorded, points: recordedPoints }]
        : []),
    ].map(describeSweepSource),
  });
}

function buildLines(
  { sweep, label }: Dataset,
  x: string,
  outcomes: readonly string[],
  style: Style,
  options: LossCurveOptions,
): Line<string>[] {
  const given = validateExact(options.exact);
  const groups = groupPoints(sweep, x).map((one) => ({
    ...one,
    source: chooseExactSource(sweep, x, one.points, given),
  }));
  const lines = outcomes.flatMap((outcome) => {
    const name = options.failure ? nameFailure(outcome) : outcome;
    return groups.map(({ group, points, source }) => ({
      outcome,
      group,
      source,
      label: joinLabels(label, outcomes.length > 1 ? name : '', formatLineLabel(group)) || name,
      points: points.filter(({ sample }) => Object.hasOwn(sample, outcome)),
      exact: source === null ? [] : computeExactCurve(points, x, outcome, source, style),
    }));
  });
  return lines.filter(({ points }) => points.length > 0);
}

function chooseOutcomes(sweeps: readonly Sweep[], options: LossCurveOptions): readonly string[] {
  const empty = sweeps.find(({ outcomes }) => outcomes.length === 0);
  if (empty)
    throw new ArgumentError(
      `The system '${empty.name}' has no outcomes to draw. Add outcomes to it, or use the option \`measure\`.`,
    );
  const known = [...new Set(sweeps.flatMap(({ outcomes }) => outcomes))];
  if (options.outcomes === undefined) {
    if (sweeps.length === 1 && sweeps[0]?.varied.length === 1 && !options.failure) return known;
    const firsts = [...new Set(sweeps.map(({ outcomes }) => outcomes[0] as string))];
    const shared = firsts.find((outcome) => sweeps.every(({ outcomes }) => outcomes.includes(outcome)));
    return shared === undefined ? firsts : [shared];
  }
  const chosen = [options.outcomes].flat();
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

function complementRow(row: Row): Row {
  if (typeof row.outcome !== 'string') return row;
  const exact = typeof row.exact === 'number' ? 1 - row.exact : null;
  return {
    ...row,
    ...complementEstimate(row as unknown as Estimate),
    outcome: nameFailure(row.outcome),
    exact,
  };
}

/** The mean of a measure against `x`, with a line for each combination of the other parameters. */
function plotMeasure(
  given: readonly Dataset[],
  measure: string,
  x: string,
  xAxis: ChartAxis,
  style: Style,
  options: LossCurveOptions,
): Figure {
  const datasets = given.map((dataset) => ({ ...dataset, ...addMessageMeasure(dataset.sweep, measure) }));
  const parts = datasets.map((dataset) => buildMeasureSeries(dataset, measure, x, options.title));
  const series = parts.flatMap((part) => part.series);
  const drawn: Plotted = {
    x,
    lines: parts.flatMap((part) => part.lines),
    shares: false,
    failure: false,
    style,
  };
  const all = [...series, ...buildReference(options.reference, drawn)];
  const level = evaluateLevel(options.level, drawn);
  const y = {
    title: `Mean ${formatAxisName(measure)}${measure === 'time' && datasets.every(({ sweep }) => 'method' in sweep) ? ' (ms)' : ''}`,
    ...computePlainAxis(all, level.chart.level),
  };
  const chart = resolveAxes({ series: all, x: xAxis, y, ...level.chart }, style);
  const systems = nameSystems(datasets);
  const trends = series.map(
    ({ label, points }) =>
      `${label}: from ${formatNumeral(points[0]?.y as number)} to ${formatNumeral(points.at(-1)?.y as number)}`,
  );
  return createLineChart(chart, style, {
    name: options.name ?? slugify(`${systems} ${measure} ${x}`),
    alt: `Line chart of ${systems}: the mean of ${measure} against ${formatAxisName(x)}. ${capitalize(trends.join('; '))}.${describeReference(chart)}${level.alt}`,
    crossings: level.crossings,
    caption: parts.map(({ caption }) => caption).join(' ') + formatNotes(chart) + level.caption,
    rows: datasets.flatMap((dataset) =>
      labelRows(
        dataset,
        dataset.sweep.points.flatMap((point) => tabulatePoint(point)),
      ),
    ),
    sources: datasets.map(({ sweep }) => describeSweepSource(sweep)),
  });
}

function buildMeasureSeries(
  dataset: Dataset & { readonly note: string },
  measure: string,
  x: string,
  title: string | undefined,
): { lines: PlottedLine[]; series: Series[]; caption: string } {
  const { sweep } = dataset;
  const measures = listMeasures(sweep);
  if (!measures.includes(measure)) {
    throw new ArgumentError(
      `This sweep has no values for the measure ${formatValue(measure)}. Available measures: ${formatList(listPlottableMeasures(sweep).filter((name) => name !== measure)) || 'none'}.`,
    );
  }
  const lines = groupPoints(sweep, x)
    .map(({ group, points }) => ({
      label: joinLabels(dataset.label, formatLineLabel(group)) || measure,
      values: listMeans(points, measure, x),
    }))
    .filter(({ values }) => values.length > 0);
  const series = lines.map(
    ({ label, values }): Series => ({
      label,
      points: buildPoints(label, x, values, PLAIN_UNIT),
      exact: [],
      recorded: [],
    }),
  );
  const samples = sweep.points.map(({ sample }) => sample);
  const bar = samples
    .map(({ measured }) => measured[measure])
    .filter(isMeasured)
    .find(hasInterval);
  const omitted = samples.length - series.flatMap(({ points }) => points).length;
  const caption =
    `${describeSystem(sweep, title)}: ${formatTrials(sweep)} per point, seed ${sweep.seed}. ` +
    (bar
      ? `Bars show ${formatShare(bar.confidence)} intervals of the mean.`
      : 'Points are means, without intervals.') +
    dataset.note +
    (omitted > 0 ? ` Not shown: ${formatQuantity(omitted, 'point')} without a value.` : '') +
    formatCutoffNote(samples) +
    formatWarning(sweep);
  return { lines, series, caption: labelCaption(dataset, caption) };
}

function listMeans(points: readonly SweepPoint[], measure: string, x: string): DataPoint[] {
  return points.flatMap((point) => {
    const measured = point.sample.measured[measure];
    if (!measured?.trials) return [];
    const basis = `mean of ${formatQuantity(measured.trials, 'trial')}`;
    return [
      {
        x: readParameter(point, x),
        y: measured.mean,
        interval: hasInterval(measured) ? measured : null,
        basis,
      },
    ];
  });
}
