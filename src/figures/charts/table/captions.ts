/* The caption and the alt text of a line chart. */
import { isEstimate } from '../../../stats/confidence-interval.js';
import { isMeasured } from '../../../stats/histogram.js';
import { distinct } from '../../../util/collections.js';
import { formatList } from '../../../util/format-text.js';
import {
  capitalize,
  formatAxisName,
  formatNumeral,
  formatQuantity,
  formatSetting,
  formatShare,
  isShare,
  stripTitle,
  unescapeTitle,
} from '../../core/format-text.js';
import { findCrossing, findHeightAt, type Point } from '../../core/geometry.js';
import type { Style } from '../../core/options.js';
import { HEIGHT, MARGIN, MARKER } from '../../core/theme.js';
import { describeParameter } from '../axis-titles.js';
import { formatRange, formatSpan } from '../captions.js';
import {
  type ChartAxis,
  type ChartPoint,
  getPath,
  type LineChart,
  type Series,
} from '../line-chart/series.js';
import { hasInterval } from '../message-measure.js';
import { countTrials, isParameter, type Line, QUANTITY, type Table } from './table.js';

interface Description {
  readonly table: Table;
  readonly lines: readonly Line[];
  /** The lines without any value. */
  readonly empty: readonly Line[];
  readonly chart: LineChart;
  readonly style: Style;
}

/** Names what an axis shows, in the user's words if there are any. */
const nameAxis = (axis: 'x' | 'y', { chart, style }: Description): string =>
  stripTitle(unescapeTitle(style[`${axis}Title`] ?? '') || chart[axis].title);

/** Says what is plotted against what, and then how it was measured and drawn. */
export function formatCaption(description: Description): string {
  const { table, lines, empty, chart, style } = description;
  const quantities = distinct(lines.map(({ key }) => key[QUANTITY] as string));
  const y = nameAxis('y', description);
  const shown = quantities.length === 1 || style.yTitle ? y : `${y} (${formatList(quantities)})`;
  // The subject has the sweeps and protocols.
  const parameters = distinct(lines.flatMap(({ key }) => Object.keys(key))).filter(
    (name) =>
      isParameter(name) &&
      !(name === 'protocol' && table.subject) &&
      new Set(lines.map(({ key }) => key[name])).size > 1,
  );
  const origin = describeOrigin(lines);
  const missing = table.entries.filter(({ value }) => value === null).length;
  const x = nameAxis('x', description);
  const groups = [
    ...(table.categories ? [x] : []),
    ...parameters.map((name) =>
      name === 'crashed' ? 'crashed nodes' : formatAxisName(describeParameter(name, table.systems)),
    ),
  ];
  return [
    table.isCumulative ? `Cumulative distribution of ${x}` : capitalize(shown),
    table.isCumulative || table.categories ? '' : ` against ${x}`,
    groups.length > 0 ? `${table.categories ? '' : ','} by ${formatList(groups)}` : '',
    table.subject ? `${groups.length > 0 ? ',' : ''} for ${table.subject}.` : '.',
    table.sampling,
    origin === null ? describeJoins(table) : ` Lines are ${origin}.`,
    describeIntervals(description),
    describeMeans(lines),
    missing > 0
      ? ` Not shown: ${formatQuantity(missing, table.categories ? 'bar' : table.isCumulative ? 'line' : 'point')} without a value${empty.length > 0 ? `, including all of ${listLabels(empty)}` : ''}.`
      : '',
    describeReference(chart),
    table.remarks,
    table.omitted ?? '',
    ...(chart.notes ?? []).map((note) => ` ${note}.`),
  ].join('');
}

function describeJoins({ result, categories, isScattered, isCumulative, sampling }: Table): string {
  if (result?.along !== undefined)
    return ` Lines join the points in the order of ${formatAxisName(result.along)}.`;
  return result || categories || isScattered || isCumulative || !sampling ? '' : ' Lines join the points.';
}

/** A label may have commas of its own. */
function listLabels(lines: readonly Line[]): string {
  const labels = lines.map(({ label }) => label);
  return labels.some((label) => label.includes(',')) ? labels.join('; ') : formatList(labels);
}

const describeReference = ({ series }: LineChart): string =>
  series.map(({ label, isReference }) => (isReference ? ` Reference line: ${label}.` : '')).join('');

const ORIGINS = {
  protocol: 'exact, solved from the protocol',
  'closed form': 'exact, by the closed form',
  given: 'drawn by the given formula',
} as const;

/** Describes the origin of the exact curves; null if there are none. */
function describeOrigin(lines: readonly Line[]): string | null {
  const exact = lines.filter((line) => line.exact !== undefined);
  const origin = (exact.find((line) => line.exact?.origin === 'protocol') ?? exact[0])?.exact?.origin;
  if (origin === undefined) return null;
  const where = exact.every((line) => line.exact?.isContinuous) ? '' : ' at the points';
  if (exact.length < lines.length)
    return `${origin === 'given' ? ORIGINS.given : `exact${where}`} for ${listLabels(exact)}, and otherwise join the points`;
  // The two methods give the same curves.
  const isUniform = exact.every((line) => line.exact?.origin === origin);
  return (isUniform ? ORIGINS[origin] : `${ORIGINS.protocol} or by the closed form`).replace(
    'exact',
    `exact${where}`,
  );
}

function describeIntervals({ table, lines, chart }: Description): string {
  const entries = lines.flatMap((line) => line.entries);
  const sampled = entries.flatMap(({ value, runs }) =>
    isEstimate(value) || isMeasured(value) ? { value, runs } : [],
  );
  const bounded = sampled.filter(({ value }) => hasInterval(value));
  const [first] = bounded;
  const isAcross = chart.series.some(({ points }) => points.some(({ across }) => across));
  const across = isAcross ? ` Horizontal bars show the intervals of ${stripTitle(table.xTitle)}.` : '';
  if (first === undefined) {
    if (isAcross) return across;
    return sampled.length > 0 ? ` ${table.categories ? 'Bars' : 'Points'} are means, without intervals.` : '';
  }
  const series = chart.series.filter(({ points }) => points.some(({ low }) => low !== undefined));
  const shapes = table.categories
    ? 'error bars'
    : formatList(distinct(series.map(({ isDense }) => (isDense ? 'bands' : 'bars')))) || 'bars';
  if (table.categories && bounded.every(({ value }) => value.low === value.high))
    return ' All runs of a bar have the same value.';
  const where = sampled.length < entries.length ? ' on sampled values' : '';
  const means = bounded.filter(({ value }) => !isEstimate(value));
  const methods = [
    ...(means.length < bounded.length ? ['(Wilson)'] : []),
    ...(means.length > 0
      ? [means.every(({ runs }) => runs) ? 'of the mean (Student’s t)' : 'of the mean']
      : []),
  ];
  const hidden = chart.y.hasBars ? '' : formatHiddenBarsNote(chart);
  return ` ${capitalize(isAcross ? `vertical ${shapes}` : shapes)}${where} show ${formatShare(first.value.confidence)} intervals ${methods.join(' or ')}${hidden}.${across}`;
}

/** A run may have no value, such as the time of a decision that it never made. */
function describeMeans(lines: readonly Line[]): string {
  const means = lines.flatMap(({ entries }) =>
    entries.flatMap(({ value, source, runs }) => {
      if (isEstimate(value)) return runs ? { runs: value.trials, of: runs } : [];
      return isMeasured(value) ? { runs: value.trials, of: countTrials(value, source) } : [];
    }),
  );
  if (!means.some(({ runs, of }) => runs < of && of < Infinity)) return '';
  return ` Each mean is over the runs that have a value: ${formatSpan(
    means.map(({ runs }) => runs),
    'run',
  )}.`;
}

export function formatAltText(description: Description): string {
  const { table, lines, chart } = description;
  const { x, y, marks = [] } = chart;
  if (table.categories || table.result || table.isCumulative) return describeValues(description);
  const span = Math.abs(y.high - y.low);
  const series = chart.series
    .filter(({ isReference, points }) => !isReference && points.length > 0)
    .map((one) => {
      // A formula that misses the data must not stand in for them.
      const fits = one.points.every(({ x, y, low = y, high = y }) => {
        const height = findHeightAt(one.exact, x) ?? y;
        return height >= low - 0.1 * span && height <= high + 0.1 * span;
      });
      return fits ? one : { ...one, exact: [] };
    });
  const found = describeTrends(series, {
    subject: new Set(lines.map(({ key }) => key[QUANTITY])).size === 1 ? nameAxis('y', description) : null,
    x: table.x,
    y: (value) => (y.unit ? formatShare(value / 100) : formatNumeral(value)),
    tolerance: y.log ? Math.min(y.low, y.high) : span / 50,
    half: isShare(table.x) && y.unit ? 50 : null,
  });
  const count =
    lines.length === 1
      ? 'one line'
      : `${lines.length} lines (${formatList(lines.map(({ label }) => label))})`;
  const origin = lines.every(({ exact }) => exact !== undefined) ? `, ${describeOrigin(lines)}` : '';
  const isScattered = series.some((one) => one.isScattered);
  return [
    isScattered ? 'Scatter plot' : 'Line chart',
    table.subject ? ` of ${table.subject}` : '',
    isScattered ? '' : `, ${count}${origin}`,
    `: ${nameAxis('y', description)}, ${formatRange(y)}, against ${nameAxis('x', description)}, ${formatRange(x)}.`,
    isScattered ? '' : ` ${capitalize(found)}.`,
    marks.length === 0 ? '' : ` Marked: ${formatList(marks.map(({ label }) => label))}.`,
    table.omitted ?? '',
    describeReference(chart),
  ].join('');
}

/** The most series, and points of each, whose values an alt text gives. */
const MAX_DESCRIBED = 6;

/** The alt text of a chart without a trend along x. It gives the heights of bars, and the ends of other series. */
function describeValues(description: Description): string {
  const { table, chart } = description;
  const { categories, isCumulative } = table;
  const format = ({ unit }: ChartAxis, value: number): string =>
    unit ? formatShare(value / 100) : formatNumeral(value);
  const describe = ({ points }: Series): string => {
    const [first, last] = [points[0], points.at(-1)] as [ChartPoint, ChartPoint];
    if (categories)
      return formatList(
        points.slice(0, MAX_DESCRIBED).map(({ x, y }) => `${categories[x]} ${format(chart.y, y)}`),
      );
    const place = ({ x, y }: Point): string => `${format(chart.y, y)} at ${format(chart.x, x)}`;
    if (!isCumulative) return first === last ? place(first) : `from ${place(first)} to ${place(last)}`;
    const half = points.find(({ y }) => y >= 50);
    return `${half ? `reaches 50% at ${format(chart.x, half.x)}, and ` : ''}ends at ${format(chart.y, last.y)}`;
  };
  const series = chart.series.filter(({ points }) => points.length > 0).slice(0, MAX_DESCRIBED);
  const [y, x] = [nameAxis('y', description), nameAxis('x', description)];
  const kind = isCumulative
    ? `Cumulative distribution of ${x}`
    : categories
      ? `${chart.y.hasBars ? 'Bar chart' : 'Dot plot'} of ${y} by ${x}`
      : `Chart of ${y} against ${x}`;
  const parts = series.map((one) => (series.length > 1 ? `${one.label}: ${describe(one)}` : describe(one)));
  return `${kind}. ${capitalize(parts.join('; '))}.`;
}

/** A caption note if some error bars are hidden by their markers. */
function formatHiddenBarsNote({ series, y: axis }: LineChart): string {
  const distance = (a: number, b: number): number => Math.abs(axis.log ? Math.log(a / b) : a - b);
  const hidden = ((MARKER / 2) * distance(axis.high, axis.low)) / (HEIGHT - MARGIN.t - MARGIN.b);
  const within = series.some(
    ({ points, isDense }) =>
      !isDense &&
      points.some(
        ({ y, low = y, high = y }) => high > low && Math.max(distance(high, y), distance(y, low)) <= hidden,
      ),
  );
  return within ? '; some are smaller than their markers' : '';
}

/** How to name and format the axes in a description. */
interface TrendTerms {
  /** The quantity plotted, such as `success`; null if each line's label names it. */
  readonly subject: string | null;
  /** The parameter along the x axis. */
  readonly x: string;
  readonly y: (value: number) => string;
  /** Differences in y below this are ignored. */
  readonly tolerance: number;
  /** A y value whose crossing is worth reporting, or null. */
  readonly half: number | null;
}

/** Summarizes a chart in one clause for its alt text: the ends and peaks of its lines, and where they cross `half`. */
function describeTrends(series: readonly Series[], terms: TrendTerms): string {
  const { subject, half } = terms;
  const described = series.length > 4 ? [series[0] as Series, series.at(-1) as Series] : series;
  const shapes = described.map((one) => describeShape(getPath(one), terms));
  const same = new Set(shapes).size === 1;
  if (subject !== null && same) {
    const where = described.map((one) => (half === null ? null : findCrossing(getPath(one), half)));
    if (half === null || where.some((x) => x === null)) return `${subject} ${shapes[0]}`;
    const at = where.map((x, i) => {
      const place = formatX(terms.x, x as number, i > 0);
      return described.length === 1 ? place : `${place} with ${described[i]?.label}`;
    });
    return `${subject} ${shapes[0]} and passes ${terms.y(half)} at ${formatList(at)}`;
  }
  if (subject === null) return formatList(described.map(({ label }, i) => `${label} ${shapes[i]}`));
  return formatList(
    described.map(({ label }, i) => `with ${label} ${i === 0 ? subject : 'it'} ${shapes[i]}`),
  );
}

/** `32% loss`, or `32%` if `bare`. */
function formatX(parameter: string, value: number, bare = false): string {
  if (isShare(parameter)) return `${formatShare(value / 100)}${bare ? '' : ` ${parameter}`}`;
  return bare ? formatNumeral(value) : formatSetting(parameter, value);
}

function describeShape(path: readonly Point[], { x, y, tolerance }: TrendTerms): string {
  const first = path[0] as Point;
  const last = path.at(-1) as Point;
  const by = (better: (a: number, b: number) => boolean): Point =>
    path.reduce((a, b) => (better(b.y, a.y) ? b : a));
  const peak = by((a, b) => a > b);
  const dip = by((a, b) => a < b);
  if (peak.y - Math.max(first.y, last.y) > tolerance) {
    return `rises from ${y(first.y)} to ${y(peak.y)} at ${formatX(x, peak.x)} and falls to ${y(last.y)}`;
  }
  if (Math.min(first.y, last.y) - dip.y > tolerance) {
    return `falls from ${y(first.y)} to ${y(dip.y)} at ${formatX(x, dip.x)} and rises to ${y(last.y)}`;
  }
  if (Math.abs(first.y - last.y) < tolerance) return `stays at ${y(first.y)}`;
  return `${last.y > first.y ? 'rises' : 'falls'} from ${y(first.y)} to ${y(last.y)}`;
}
