/* Draws a table as a line chart. */
import { findHiddenFailures, type UnprovenResult } from '../../../engines/results/unproven-results.js';
import { isEstimate } from '../../../stats/confidence-interval.js';
import { isMeasured } from '../../../stats/histogram.js';
import { suggestFraction } from '../../../util/argument-checks.js';
import { distinct, groupBy } from '../../../util/collections.js';
import { ArgumentError } from '../../../util/errors.js';
import { printWarning } from '../../../util/warn-in-cell.js';
import type { Figure } from '../../core/figure.js';
import {
  formatAxisName,
  formatNumeral,
  formatQuantity,
  isShare,
  toAxisUnits,
} from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import type { Style } from '../../core/options.js';
import { formatFigureNotice, UNPROVEN_KEY } from '../captions.js';
import { checkParameterUnit, warnOfPercentages } from '../check-units.js';
import { evaluateLevel } from '../level.js';
import { computePlainAxis, findExtent, placeTicksAt, resolveAxes } from '../line-chart/axes.js';
import { createLineChart } from '../line-chart/facets.js';
import {
  buildPoints,
  type ChartAxis,
  complementEstimate,
  complementExact,
  type DataPoint,
  FAILURE_AXIS,
  type Mark,
  nameFailure,
  PERCENT_AXIS,
  PERCENT_UNIT,
  PLAIN_UNIT,
  type Plotted,
  type PlottedLine,
  type Series,
  spreadValues,
} from '../line-chart/series.js';
import { hasInterval } from '../message-measure.js';
import { buildReference, type ReferenceLine } from '../reference-line.js';
import { readNumber } from '../row-formula.js';
import type { Feedback } from '../student-guess.js';
import { formatAltText, formatCaption } from './captions.js';
import {
  type Entry,
  FEW_RUNS_KEY,
  hasFewRuns,
  type Line,
  QUANTITY,
  splitLines,
  type Table,
} from './table.js';

/** The options of `curve` and `lossCurve` that apply to any table. */
export interface TableOptions {
  readonly name?: string | undefined;
  readonly failure?: boolean | undefined;
  readonly percent?: boolean | undefined;
  readonly level?: number | undefined;
  readonly reference?: ReferenceLine | undefined;
  readonly marks?: readonly Mark[] | undefined;
  /** A user's formulas, in place of the table's exact values. */
  readonly formulas?: readonly (((x: number) => number) | null)[];
  readonly evaluateGuess?: (lines: readonly Line[], series: readonly Series[]) => Feedback;
}

/** The number of points on an exact curve. */
const CURVE_POINTS = 101;

export function plotTable(table: Table, style: Style, options: TableOptions): Figure {
  const { x } = table;
  const { failure = false, marks = [] } = options;
  const shares = table.isRate && (!failure || options.percent === true);
  const split = applyFormulas(
    splitLines(failure ? table.entries.map(renameAsFailure) : table.entries),
    options,
  );
  const lines = split.filter(({ entries }) => entries.length > 0);
  if (lines.length === 0) {
    throw new ArgumentError(
      `There is nothing to plot, because '${table.entries[0]?.key[QUANTITY]}' has no value at any point. If it is a mean, check that some runs give it a number. In a formula, write a measure as \`row.messages.mean\`.`,
    );
  }
  const unproven = findUnproven(lines.flatMap(({ entries }) => entries));
  const plotted: Plotted = {
    x,
    lines: lines.map((line) => readLine(line, failure, unproven)),
    shares,
    failure,
    style,
  };
  checkUnits(plotted, marks);
  const series = lines.map((line, i) => buildSeries(line, plotted.lines[i] as PlottedLine, plotted));
  const all = [...series, ...buildReference(options.reference, plotted)];
  const level = evaluateLevel(options.level, plotted);
  const { more = '', ...guessed } = options.evaluateGuess?.(lines, series) ?? {};
  const heights = [...marks, level.chart.level, guessed.guess].flatMap((spot) => spot?.y ?? []);
  const y = shares
    ? { title: failure ? 'Failure rate (%)' : table.yTitle, ...PERCENT_AXIS }
    : failure
      ? FAILURE_AXIS
      : { title: table.yTitle, ...computePlainAxis(all, heights) };
  const chart = resolveAxes(
    {
      series: all,
      x: computeXAxis(table),
      y,
      marks: marks.map((mark) => ({
        ...mark,
        x: toAxisUnits(x, mark.x),
        y: (shares ? PERCENT_UNIT : PLAIN_UNIT).scale(failure ? 1 - mark.y : mark.y),
      })),
      ...guessed,
      ...level.chart,
    },
    style,
  );
  const notice = formatFigureNotice([...unproven.values()].flat());
  const description = { table, lines, empty: split.filter((line) => !lines.includes(line)), chart, style };
  return createLineChart(chart, style, {
    name: options.name ?? table.name,
    alt: formatAltText(description) + level.alt + notice,
    caption:
      formatCaption(description) +
      level.caption +
      notice +
      (guessed.answer === undefined ? '' : ` ${guessed.answer}${more}`),
    crossings: level.crossings,
    rows: table.rows,
    sources: table.sources,
  });
}

/** @throws ArgumentError if the value is no rate */
function renameAsFailure(entry: Entry): Entry {
  const { key, value } = entry;
  if (isMeasured(value) || (typeof value === 'number' && (value < 0 || value > 1))) {
    throw new ArgumentError(
      `\`failure\` needs rates from 0 to 1, but '${key[QUANTITY]}' has the value ${formatNumeral(readNumber(value))}. ${suggestFraction(value) || 'Remove the option.'}`,
    );
  }
  return { ...entry, key: { ...key, [QUANTITY]: nameFailure(String(key[QUANTITY])) } };
}

/** A formula belongs to a quantity, unless there are more formulas than quantities: then each belongs to a line. */
function applyFormulas(lines: readonly Line[], { formulas = [] }: TableOptions): Line[] {
  if (formulas.length > lines.length) {
    throw new ArgumentError(
      `The option \`exact\` has ${formulas.length} functions, but curve() draws ${formatQuantity(lines.length, 'line')}. Give at most one per line.`,
    );
  }
  const quantities = distinct(lines.map(({ key }) => key[QUANTITY]));
  return lines.map((line, i) => {
    const at = formulas[formulas.length > quantities.length ? i : quantities.indexOf(line.key[QUANTITY])];
    if (at) return { ...line, exact: { at, isContinuous: true, origin: 'given' } };
    // A closed form may cover only some outcomes or sizes.
    const known = line.entries.map(({ x }) => Number.isFinite(line.exact?.at(x)));
    return known.includes(false) ? { ...line, exact: undefined } : line;
  });
}

/** Finds the entries that show no failure outside the proven range. A failure in another line of the same point counts. */
function findUnproven(entries: readonly Entry[]): Map<Entry, UnprovenResult[]> {
  const found = [...groupBy(entries, ({ source }) => source)].flatMap(([source, own]) => {
    const results = findHiddenFailures(
      source,
      own.map(({ value }) => value),
    );
    return results.length === 0 ? [] : own.map((entry) => [entry, results] as const);
  });
  return new Map(found);
}

function readLine(
  { name, label, entries, exact }: Line,
  failure: boolean,
  unproven: ReadonlyMap<Entry, unknown>,
): PlottedLine {
  const values = entries.map((entry) => ({
    ...readPoint(entry, failure),
    ...(unproven.has(entry) && { caveat: UNPROVEN_KEY }),
  }));
  // Plain numbers that only rise or only fall are a curve with vertical steps, such as a cumulative distribution.
  const steps = values.slice(1).map(({ y }, i) => Math.sign(y - (values[i] as DataPoint).y));
  const isStaircase =
    values.every(({ interval }) => interval === null) &&
    !(steps.includes(1) && steps.includes(-1)) &&
    values[0]?.x !== values.at(-1)?.x;
  const isScattered = !isStaircase && values.some(({ x }, i) => x === values[i - 1]?.x);
  return {
    name,
    label,
    values,
    isScattered,
    exact: exact && failure ? { ...exact, at: (x) => 1 - exact.at(x) } : exact,
  };
}

function readPoint({ x, value, source }: Entry, failure: boolean): DataPoint {
  if (isEstimate(value)) {
    const estimate = failure ? complementEstimate(value) : value;
    const basis = `${formatNumeral(estimate.count)} of ${formatQuantity(estimate.trials, 'trial')}`;
    return { x, y: estimate.rate, interval: estimate, basis };
  }
  if (!isMeasured(value))
    return { x, y: failure ? 1 - (value as number) : (value as number), interval: null };
  return {
    x,
    y: value.mean,
    interval: hasInterval(value) ? value : null,
    basis: `mean of ${formatQuantity(value.trials, 'trial')}`,
    ...(hasFewRuns(value, source) && { caveat: FEW_RUNS_KEY }),
  };
}

function buildSeries(line: Line, own: PlottedLine, plotted: Plotted): Series {
  const { label, factors, gaps } = line;
  const { x, shares, failure } = plotted;
  const unit = shares ? PERCENT_UNIT : PLAIN_UNIT;
  const { isScattered } = own;
  if (isScattered) {
    printWarning(
      `Several rows have the same ${formatAxisName(x)}, and no column tells them apart, so the points are not joined. For lines, add a column that names each row's line.`,
    );
  }
  const curve = traceExactCurve(own, plotted);
  if (line.exact?.origin === 'given' && (shares || failure)) {
    const { at } = line.exact;
    warnOfPercentages(
      'The result of `exact`',
      curve.map((spot) => at(spot.x)),
    );
  }
  return {
    label,
    factors,
    points: buildPoints(label, x, own.values, unit),
    recorded: buildPoints(
      label,
      x,
      line.recorded.map((entry) => readPoint(entry, failure)),
      unit,
    ),
    exact: curve.map((spot) => ({
      x: toAxisUnits(x, spot.x),
      y: unit.scale(failure ? complementExact(1 - spot.y) : spot.y),
    })),
    gaps: gaps.map((at) => toAxisUnits(x, at)),
    isScattered,
  };
}

/** A smooth curve if there are values between the points, and otherwise the values at them. */
function traceExactCurve({ values, exact }: PlottedLine, { x, style }: Plotted): Point[] {
  const log = style.xType === 'log';
  const own = values.map((value) => value.x).filter((at) => !log || at > 0);
  const [from, to] = [own[0], own.at(-1)];
  if (exact === undefined || from === undefined || to === undefined) return [];
  // A narrow range needs extra points to look smooth.
  const [start = 0, end = 0] = (style.xRange ?? []).map((at) => at / toAxisUnits(x, 1));
  const zoomed = spreadValues(start, end, style.xRange ? CURVE_POINTS : 0, log).filter(
    (at) => at > from && at < to,
  );
  const places = exact.isContinuous ? [...spreadValues(from, to, CURVE_POINTS, log), ...zoomed] : own;
  return [...new Set(places)]
    .sort((a, b) => a - b)
    .map((at) => ({ x: at, y: exact.at(at) }))
    .filter(({ y }) => Number.isFinite(y));
}

/** The axis covers the points without a value too. A probability that spans more than 60 percentage points gets the full 0 to 100%. */
function computeXAxis({ x, xTitle: title, entries }: Table): ChartAxis {
  const values = entries.map((entry) => toAxisUnits(x, entry.x));
  const [low, high] = findExtent(values);
  if (!isShare(x)) return { title, low, high, ...placeTicksAt(values) };
  if (high - low > 60 && low >= 0 && high <= 100) return { title, ...PERCENT_AXIS };
  return high > low
    ? { title, low, high, unit: '%' }
    : { title, low: Math.max(0, low - 5), high: high + 5, unit: '%' };
}

/** Warns of percentages wherever a fraction is expected. */
function checkUnits({ x, lines, shares, failure }: Plotted, marks: readonly Mark[]): void {
  checkParameterUnit(
    x,
    lines.flatMap(({ values }) => values.map((value) => value.x)),
  );
  if (isShare(x))
    warnOfPercentages(
      '`x` of a mark',
      marks.map((mark) => mark.x),
    );
  if (!shares && !failure) return;
  for (const { label, values } of lines)
    warnOfPercentages(
      `With \`percent\`, '${label}'`,
      values.map(({ y }) => y),
      'Or remove that option.',
    );
  warnOfPercentages(
    '`y` of a mark',
    marks.map(({ y }) => y),
  );
}
