import { VERDICTS } from '../../engines/compare/criterion.js';
import { isComparison, MEASURES } from '../../engines/compare/rows.js';
import { findHiddenFailures, markRow, removeNotice } from '../../engines/unproven-results.js';
import { type Estimate, isEstimate } from '../../stats/confidence-interval.js';
import { isMeasured, type Measured } from '../../stats/histogram.js';
import { listMeasures } from '../../sweep-files/tabulate-sweep.js';
import {
  checkArray,
  checkBoolean,
  checkFunction,
  checkOptionNames,
  checkString,
  formatValue,
  suggestFraction,
} from '../../util/argument-checks.js';
import { groupBy } from '../../util/collections.js';
import { ArgumentError } from '../../util/errors.js';
import { formatList } from '../../util/format-text.js';
import { type AnySweep, isSweep } from '../core/check-arguments.js';
import type { Figure, Row } from '../core/figure.js';
import {
  capitalize,
  formatAxisName,
  formatAxisTitle,
  formatNumeral,
  formatQuantity,
  formatRateTitle,
  formatShare,
  isShare,
  slugify,
  stripTitle,
  toAxisUnits,
  toPercent,
} from '../core/format-text.js';
import { findHeightAt } from '../core/geometry.js';
import { CHART_OPTIONS, type ChartOptions, type OptionTable, parseOptions } from '../core/options.js';
import { describeRowSources } from '../core/provenance.js';
import {
  describeTrends,
  formatCutoffNote,
  formatFigureNotice,
  formatHiddenBarsNote,
  formatNotes,
  formatRange,
} from './captions.js';
import { checkParameterUnit, warnOfPercentages } from './check-units.js';
import { areResults, labelLines, nameParameter, readPoint } from './comparison/comparison-sweep.js';
import { describeMethod } from './comparison/describe-method.js';
import type { PointRow } from './heat-map/cells.js';
import { evaluateLevel } from './level.js';
import { computePlainAxis, placeTicksAt, resolveAxes } from './line-chart/axes.js';
import { createLineChart } from './line-chart/line-chart.js';
import {
  buildPoints,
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
  type Series,
  spreadValues,
} from './line-chart/series.js';
import { joinLabels } from './loss-curve/lines.js';
import { lossCurve } from './loss-curve/loss-curve.js';
import { buildReference, checkReference, type ReferenceLine } from './reference-line.js';
import { type Drawn, evaluateFormula, nameQuantity } from './row-formula.js';
import { evaluateGuess, type Guess } from './student-guess.js';

/** A function that gives the exact y for an x, both in the units of the columns. */
export type Exactly = (x: number) => number;

export interface CurveOptions<R> extends ChartOptions {
  /** The column along the x axis. */
  readonly x: keyof R & string;
  /** The columns or formulas to plot, one line each. */
  readonly y: Drawn<R> | readonly Drawn<R>[];
  /** A reader's guess about the first line: its trend ('more', 'fewer' or 'same'), or its last value. */
  readonly guess?: Guess | null;
  /**
   * The exact curve behind the points. For several lines, an array in the same order, with null for a line
   * that has none.
   */
  readonly exact?: Exactly | readonly (Exactly | null)[];
  /** A labelled line to compare the data with, such as `{ label: 'GST', y: (x) => x }`, in the units of the columns. */
  readonly reference?: ReferenceLine;
  /** Draws a horizontal line at this y, in the units of the columns, and finds its crossings as `lossCurve` does. */
  readonly level?: number;
  /** Points to highlight, in the units of the columns: `{ x: 0.1835, y: 0, label: '18.35%' }`. */
  readonly marks?: readonly Mark[];
  /** Names the figure's files. Default: the columns, such as 'both-alone-by-messages'. */
  readonly name?: string;
  /** Draws one minus each rate, and likewise for `exact`, `reference`, `level` and `marks`, on a log axis unless `yType` is 'linear'. */
  readonly failure?: boolean;
  /**
   * Whether y is a proportion, shown from 0 to 100%. Default: true if the values are estimates or look like
   * proportions.
   */
  readonly percent?: boolean;
}

const OPTIONS: OptionTable<CurveOptions<object>> = {
  x: {},
  y: {},
  exact: {},
  reference: { check: (_, value) => checkReference('curve()', value) },
  level: {},
  guess: {},
  marks: { check: checkMarks },
  name: { check: checkString },
  percent: { check: checkBoolean },
  failure: { check: checkBoolean },
  ...CHART_OPTIONS,
};

interface Value extends DataPoint {
  /** The index of its row. */
  readonly row: number;
  readonly estimate: Estimate | null;
}

interface Line {
  readonly label: string;
  readonly values: readonly Value[];
}

/** `NoInfer`, which the kernel's version of TypeScript lacks. */
type NotInferred<T> = [T][T extends unknown ? 0 : never];

/** The number of points on an exact curve. */
const CURVE_POINTS = 201;

/**
 * Plots one or more columns of `rows` against the column `x`. Estimates and measures get error bars. A sweep is
 * passed on to `lossCurve`, with `y` as its outcomes or its measure. The rows of `compare` get a line for each protocol
 * and combination of the other parameters.
 *
 * @throws ArgumentError for an unknown option or column, or a value that is no number
 * @example
 * const rows = [1, 2, 3].map((messages) => ({ ...sample(twoGenerals({ messages, loss: 0.2 })), messages }));
 * show(curve(rows, { x: 'messages', y: ['both', 'alone'] }));
 */
export function curve<R extends object = PointRow>(
  rows: readonly R[] | AnySweep,
  options: CurveOptions<NotInferred<R>>,
): Figure {
  if (isComparison(rows)) {
    checkOptionNames('curve()', options, Object.keys(OPTIONS));
    const { y, exact, guess, marks, percent, ...shared } = options as CurveOptions<PointRow>;
    const drawn = [y].flat() as string[];
    const x = nameParameter(checkString('x of curve()', shared.x));
    const isPlain =
      [exact, guess, marks, percent].every((one) => one === undefined) &&
      rows.every((row) => x in readPoint(row));
    if (isPlain && areResults(drawn, VERDICTS)) return lossCurve(rows, { ...shared, outcomes: drawn });
    if (isPlain && drawn.length === 1 && areResults(drawn, MEASURES))
      return lossCurve(rows, { ...shared, measure: drawn[0] as string });
  }
  return isSweep(rows) ? plotSweep(rows, options as CurveOptions<PointRow>) : plotRows(rows, options);
}

function plotSweep(swept: AnySweep, options: CurveOptions<PointRow>): Figure {
  checkOptionNames('curve()', options, Object.keys(OPTIONS));
  const { y, exact, guess, marks, percent, ...shared } = options;
  const own = Object.entries({ exact, guess, marks, percent }).find(([, value]) => value !== undefined)?.[0];
  if (own !== undefined || [y].flat().some((one) => typeof one === 'function')) {
    throw new ArgumentError(
      `curve() needs rows for ${own ? `\`${own}\`` : 'a formula'}, but was given a sweep. Use lossCurve(swept), or pass ` +
        'swept.points.map(({ parameters, sample }) => ({ ...parameters, ...sample })).',
    );
  }
  const isMeasure =
    typeof y === 'string' &&
    (listMeasures(swept).includes(y) || (y === 'messages' && !swept.outcomes.includes(y)));
  return lossCurve([swept], { ...shared, [isMeasure ? 'measure' : 'outcomes']: y });
}

function plotRows<R extends object>(rows: readonly R[], options: CurveOptions<R>): Figure {
  const style = parseOptions(
    'curve()',
    options?.failure ? { ...options, yType: options.yType ?? 'log' } : options,
    OPTIONS,
  );
  const { failure = false } = options;
  if (!Array.isArray(rows) || rows.length === 0) {
    throw new ArgumentError(
      `curve() needs an array with at least one row, but was given ${formatValue(rows)}.`,
    );
  }
  for (const [i, row] of rows.entries()) {
    if (typeof row !== 'object' || row === null) {
      throw new ArgumentError(
        `Row ${i} passed to curve() must be an object such as { nodes: 3 }, but is ${formatValue(row)}.`,
      );
    }
  }
  const marks = (options.marks ?? []).map((mark) => (failure ? { ...mark, y: 1 - mark.y } : mark));
  const x = checkString('x of curve()', options.x) as keyof R & string;
  const drawn = [options.y].flat() as readonly Drawn<R>[];
  for (const y of drawn) {
    if (typeof y !== 'function') checkString('y of curve() (a formula, or the name of a column)', y);
  }
  if (drawn.length === 0)
    throw new ArgumentError('The option `y` of curve() is empty. Give one or more column names or formulas.');
  const quantities = drawn
    .map((y) => ({ label: nameQuantity(y), values: readValues(rows, x, y) }))
    .map((line) => (failure ? complementLine(line) : line));
  const lines = isComparison(rows) ? splitLines(quantities, labelLines(rows, x)) : quantities;
  const shares = options.percent ?? (!failure && quantities.every(({ values }) => looksLikeShares(values)));
  const estimates = lines.every(({ values }) => values.every(({ estimate }) => estimate !== null));
  const formulas = validateExact(options.exact, lines.length);
  const exact = formulas.map((line) => (failure && line ? (at: number) => complementExact(line(at)) : line));
  const series = lines.map(
    (line, i): Series => buildSeries(line, x, shares, exact[i] ?? null, style.xType === 'log'),
  );
  const plotted: Plotted = {
    x,
    lines: lines.map((line, i) => {
      const at = exact[i];
      return { ...line, ...(at && { exact: { at, isContinuous: true, isGiven: true } }) };
    }),
    shares,
    failure,
    style,
  };
  checkUnits(plotted, formulas, options.marks ?? []);
  const references = buildReference(options.reference, plotted);
  const level = evaluateLevel(options.level, plotted);

  const labels = quantities.map(({ label }) => label);
  const isRate = shares && estimates && (quantities.length > 1 || typeof drawn[0] === 'string');
  const quantity = failure
    ? FAILURE_AXIS.title
    : quantities.length === 1 && !shares && typeof drawn[0] === 'string' && !isShare(drawn[0])
      ? formatAxisTitle(drawn[0])
      : capitalize(
          quantities.length === 1 ? (labels[0] as string) : estimates ? 'fraction of runs' : 'value',
        );
  const xTitle = options.xTitle || formatAxisTitle(x);
  const yTitle = options.yTitle || (isRate ? formatRateTitle(labels) : `${quantity}${shares ? ' (%)' : ''}`);
  const yAxis = shares
    ? PERCENT_AXIS
    : { ...computePlainAxis([...series, ...references], level.chart.level), isFraction: failure };
  const places = series.flatMap(({ points }) => points.map((point) => point.x));
  const format = (value: number) => (shares ? formatShare(value / 100) : formatNumeral(value));
  const guessed = evaluateGuess(options.guess, series[0] as Series, lines.length > 1, { shares, format });
  const chart = resolveAxes(
    {
      series: [...series, ...references],
      x: {
        title: xTitle,
        low: Math.min(...places),
        high: Math.max(...places),
        ...placeTicksAt(places),
        ...(isShare(x) && { unit: '%' }),
      },
      y: { title: yTitle, ...yAxis },
      marks: marks.map((mark) => ({
        ...mark,
        x: toAxisUnits(x, mark.x),
        y: shares ? toPercent(mark.y) : mark.y,
      })),
      ...guessed,
      ...level.chart,
    },
    style,
  );

  // A formula that misses the data must not stand in for them.
  const tolerance = 0.1 * Math.abs(yAxis.high - yAxis.low);
  const described = series.map((one) =>
    one.points.every(
      (point) => Math.abs((findHeightAt(one.exact, point.x) ?? point.y) - point.y) <= tolerance,
    )
      ? one
      : { ...one, exact: [] },
  );
  const found = describeTrends(described, {
    subject: lines.length === 1 ? stripTitle(yTitle) : null,
    x,
    y: format,
    tolerance: 0.01 * Math.abs(chart.y.log ? chart.y.low : chart.y.high - chart.y.low),
    half: null,
  });
  const marked = marks.length === 0 ? '' : `; marked: ${formatList(marks.map(({ label }) => label))}`;
  // Lines that the rows do not already have as a column of that name.
  const derived = quantities.filter(({ label, values }) =>
    values.some(({ row, y }) => tabulateRow(rows[row] as R, [])[label] !== y),
  );
  const unproven = rows.map((row) =>
    findHiddenFailures(
      row,
      drawn.map((y) => (typeof y === 'string' ? row[y] : evaluateFormula(row, y as (row: object) => number))),
    ),
  );
  return createLineChart(chart, style, {
    name:
      options.name ??
      slugify(`${drawn.map((y) => (typeof y === 'string' ? y : 'formula')).join(' ')} by ${x}`),
    sources: describeRowSources(rows),
    crossings: level.crossings,
    notice: formatFigureNotice(unproven.flat()),
    alt:
      `Line chart, ${lines.length === 1 ? 'one line' : `${lines.length} lines (${formatList(lines.map(({ label }) => label))})`}: ` +
      `${stripTitle(yTitle)}, ${formatRange(chart.y)}, against ${stripTitle(xTitle)}, ` +
      `${formatRange(chart.x)}. ${capitalize(found)}${marked}${chart.series.flatMap(({ label, isReference }) => (isReference ? `; reference line: ${label}` : [])).join('')}.${level.alt}`,
    caption: [
      formatCaption(rows, lines, x, formatHiddenBarsNote(chart)) + formatNotes(chart) + level.caption,
      ...(series.every(({ exact }) => exact.length > 0) ? ['Lines: exact.'] : []),
      ...(isComparison(rows) ? [describeMethod(rows, drawn)] : []),
      ...(guessed.answer === undefined ? [] : [guessed.answer]),
    ].join(' '),
    rows: rows.map((row, i) =>
      markRow(
        tabulateRow(
          row,
          derived.map(({ label, values }) => [label, values.find((value) => value.row === i)]),
        ),
        unproven[i] ?? [],
      ),
    ),
  });
}

/** Gives each quantity a line for each of the rows' labels. */
function splitLines(quantities: readonly Line[], labels: readonly string[]): Line[] {
  return quantities.flatMap(({ label: quantity, values: all }) =>
    Array.from(
      groupBy(all, ({ row }) => labels[row] as string),
      ([label, values]) => ({
        label: joinLabels(label, quantities.length > 1 ? quantity : '') || quantity,
        values,
      }),
    ),
  );
}

/** Warns of percentages wherever a fraction is expected. */
function checkUnits(
  { x, lines, shares, failure }: Plotted,
  formulas: readonly (Exactly | null)[],
  marks: readonly Mark[],
): void {
  const places = lines.flatMap(({ values }) => values.map((value) => value.x));
  checkParameterUnit(x, places);
  if (isShare(x))
    warnOfPercentages(
      '`x` of a mark',
      marks.map((mark) => mark.x),
    );
  if (!shares && !failure) return;
  for (const { label, values } of lines) {
    warnOfPercentages(
      `With \`percent\`, '${label}'`,
      values.map(({ y }) => y),
      'Or remove that option.',
    );
  }
  warnOfPercentages(
    'The result of `exact`',
    formulas.flatMap((formula) => (formula ? places.map((at) => formula(at)) : [])),
  );
  warnOfPercentages(
    '`y` of a mark',
    marks.map(({ y }) => y),
  );
}

function complementLine({ label, values }: Line): Line {
  const complement = (value: Value): Value => {
    const estimate = value.estimate && complementEstimate(value.estimate);
    if (estimate) return { ...value, y: estimate.rate, estimate, interval: estimate };
    if (value.interval === null && value.y >= 0 && value.y <= 1) return { ...value, y: 1 - value.y };
    throw new ArgumentError(
      `\`failure\` needs rates from 0 to 1, but '${label}' in row ${value.row} is not one. ${(value.interval === null && suggestFraction(value.y)) || 'Remove the option.'}`,
    );
  };
  return { label: nameFailure(label), values: values.map(complement) };
}

function validateExact(given: unknown, lines: number): readonly (Exactly | null)[] {
  if (given === undefined) return [];
  const all = Array.isArray(given) ? given : [given];
  if (all.length > lines) {
    throw new ArgumentError(
      `The option \`exact\` has ${all.length} functions, but curve() draws ${formatQuantity(lines, 'line')}. Give at most one per line.`,
    );
  }
  for (const one of all) if (one !== null) checkFunction('exact of curve()', one, 'from x to a number');
  return all;
}

function checkMarks(name: string, given: unknown): void {
  for (const [i, mark] of checkArray(`${name} of curve()`, given ?? []).entries()) {
    const what = `${name}[${i}] of curve()`;
    checkOptionNames(what, mark, ['x', 'y', 'label']);
    const { x, y, label } = mark as Mark;
    checkString(`label of ${what}`, label);
    if (Number.isFinite(x) && Number.isFinite(y)) continue;
    throw new ArgumentError(
      `\`x\` and \`y\` of ${what} must be finite numbers, but are ${formatValue(x)} and ${formatValue(y)}.`,
    );
  }
}

function readValues<R extends object>(rows: readonly R[], x: keyof R & string, y: Drawn<R>): Value[] {
  return rows
    .map((row, i) => {
      const at = row[x] as unknown;
      if (typeof at !== 'number' || !Number.isFinite(at)) rejectValue(row, i, x, at);
      const value =
        typeof y === 'string' ? (row[y] as unknown) : evaluateFormula(row, y as (row: object) => number);
      const place = { row: i, x: at as number, estimate: null, interval: null };
      if (isEstimate(value)) return { ...place, y: value.rate, estimate: value, interval: value };
      if (isMeasured(value) && Number.isFinite(value.mean)) {
        return { ...place, y: value.mean, interval: value };
      }
      if (typeof value === 'number' && Number.isFinite(value)) return { ...place, y: value };
      return rejectValue(row, i, typeof y === 'string' ? y : nameQuantity(y), value);
    })
    .sort((a, b) => a.x - b.x);
}

function rejectValue(row: object, i: number, column: string, value: unknown): never {
  const columns = Object.entries(row).flatMap(([name, of]) =>
    typeof of === 'number' || isEstimate(of) ? [name] : [],
  );
  throw new ArgumentError(
    `'${column}' must be a number in every row, but is ${formatValue(value)} in row ${i}. The numeric columns of that row are: ${formatList(columns) || 'none'}.`,
  );
}

function looksLikeShares(values: readonly Value[]): boolean {
  if (values.every(({ estimate }) => estimate !== null)) return true;
  return values.every(({ y }) => y >= 0 && y <= 1) && values.some(({ y }) => y > 0 && y < 1);
}

function buildSeries(
  { label, values }: Line,
  x: string,
  shares: boolean,
  exact: Exactly | null,
  logX: boolean,
): Series {
  const unit = shares ? PERCENT_UNIT : PLAIN_UNIT;
  const first = values.find((value) => !logX || value.x > 0)?.x ?? 0;
  const last = values.at(-1)?.x ?? 0;
  const curvePoints =
    exact === null
      ? []
      : spreadValues(first, last, CURVE_POINTS, logX).map((at) => ({
          x: toAxisUnits(x, at),
          y: unit.scale(exact(at)),
        }));
  return {
    label,
    points: buildPoints(label, x, values, unit),
    exact: curvePoints.filter(({ y }) => Number.isFinite(y)),
    recorded: [],
  };
}

function formatCaption(rows: readonly object[], lines: readonly Line[], x: string, barsNote: string): string {
  const all = lines.flatMap(({ values }) => values);
  const intervals = all.flatMap(({ interval }) => (interval === null ? [] : [interval]));
  const [first] = intervals;
  if (first === undefined)
    return `${formatQuantity(rows.length, 'point')}, joined along ${formatAxisName(x)}.`;
  const seeds = [
    ...new Set(rows.map((row) => (row as { seed?: unknown }).seed).filter((seed) => seed !== undefined)),
  ];
  const counts = rows.map((row) => (row as { trials?: unknown }).trials);
  const trials = [...new Set(counts.filter((count) => typeof count === 'number'))] as number[];
  const from =
    trials.length === 1
      ? `${formatQuantity(trials[0] as number, 'trial')} per point`
      : formatQuantity(rows.length, 'point');
  const bars = intervals.length === all.length ? 'Bars show' : 'Bars on sampled values show';
  const method = all.some(({ estimate }) => estimate !== null) ? ' (Wilson)' : '';
  return `${capitalize(from)}${seeds.length > 0 ? `, seed ${formatList(seeds.map(String))}` : ''}. ${bars} ${formatShare(first.confidence)} intervals${method}${barsNote}.${formatCutoffNote(rows)}`;
}

/** Flattens a row's plain values, estimates and measures into CSV columns. */
function tabulateRow(row: object, drawn: readonly (readonly [string, Value | undefined])[]): Row {
  const columns = new Map<string, Row[string]>();
  const add = (cells: Row): void => {
    for (const [name, value] of Object.entries(cells)) {
      // A derived heading such as `both low` may already be taken.
      let heading = name;
      for (let copy = 2; columns.has(heading); copy++) heading = `${name} (${copy})`;
      columns.set(heading, value);
    }
  };
  for (const [name, value] of Object.entries(row)) {
    if (name === 'warning' && typeof value === 'string')
      add(removeNotice(value) ? { warning: removeNotice(value) } : {});
    else if (typeof value === 'number' || typeof value === 'string') add({ [name]: value });
    else if (isEstimate(value)) add(tabulateEstimate(name, value));
    else if (isMeasured(value)) add(tabulateMeasure(name, value));
  }
  for (const [name, value] of Object.entries((row as { measured?: object }).measured ?? {})) {
    if (isMeasured(value) && !Object.values(row).includes(value)) add(tabulateMeasure(name, value));
  }
  for (const [label, value] of drawn) {
    if (value === undefined) continue;
    const { y, estimate } = value;
    add({
      [label]: y,
      ...(estimate && { [`${label} low`]: estimate.low, [`${label} high`]: estimate.high }),
    });
  }
  return Object.fromEntries(columns);
}

function tabulateMeasure(name: string, { mean, low, high, p95 }: Measured): Row {
  return { [name]: mean, [`${name} low`]: low, [`${name} high`]: high, [`${name} p95`]: p95 };
}

function tabulateEstimate(name: string, { count, rate, low, high }: Estimate): Row {
  return { [name]: rate, [`${name} count`]: count, [`${name} low`]: low, [`${name} high`]: high };
}
