import type { Sweep } from '../../engines/simulate/sweep.js';
import { formatNotice, removeNotice, type UnprovenResult } from '../../engines/unproven-results.js';
import { formatList } from '../../util/format-text.js';
import {
  capitalize,
  formatNumeral,
  formatSetting,
  formatSettings,
  formatShare,
  isShare,
} from '../core/format-text.js';
import { findCrossing, type Point } from '../core/geometry.js';
import { HEIGHT, MARGIN, MARKER } from '../core/theme.js';
import { type ChartAxis, getPath, type LineChart, type Series } from './line-chart/series.js';

/** The system and its fixed parameters. The figure's title stands in for a system without a name. */
export function describeSystem(sweep: Sweep, title: string | undefined): string {
  const name = (sweep.name === 'system' && title) || sweep.name;
  const fixed = Object.fromEntries(
    Object.entries(sweep.points[0]?.parameters ?? {}).filter(
      ([key, value]) => !sweep.varied.includes(key) && !(key === 'protocol' && value === name),
    ),
  );
  return capitalize([name, ...(Object.keys(fixed).length > 0 ? [formatSettings(fixed)] : [])].join(', '));
}

/** The method of a comparison, or the warning of a sweep that was loaded from a file, to end a caption with. */
export function formatWarning(sweep: object): string {
  if ('method' in sweep) return ` ${sweep.method}`;
  // The figure has a notice of its own, on the outcomes that it draws.
  const warning = 'provenance' in sweep && 'warning' in sweep ? removeNotice(String(sweep.warning)) : '';
  return warning && ` ${warning}`;
}

/** The notice on points without a failure outside the proven range. */
export const formatFigureNotice = (results: readonly UnprovenResult[]): string | null =>
  formatNotice(results);

/** The fields of a sample that say how its trials ended. */
interface TrialEnds {
  readonly trials?: unknown;
  readonly unfinished?: unknown;
  readonly until?: unknown;
}

/**
 * A caption note on trials that were evaluated at a fixed time or cut off, so that their rates are not
 * mistaken for those of complete runs. Empty if all trials ran to completion.
 */
export function formatCutoffNote(samples: readonly object[]): string {
  const ends = samples as readonly TrialEnds[];
  const times = new Set(ends.map(({ until }) => until).filter((until) => typeof until === 'number'));
  const shares = ends.flatMap(({ unfinished, trials }) =>
    typeof unfinished === 'number' && typeof trials === 'number' && unfinished > 0 ? unfinished / trials : [],
  );
  const evaluatedAt =
    times.size === 0 ? '' : ` Judged at ${[...times].map((time) => formatNumeral(time)).join(', ')} ms.`;
  if (shares.length === 0) return evaluatedAt;
  return (
    `${evaluatedAt} At ${formatNumeral(shares.length)} of ${formatNumeral(ends.length)} points, up to ${formatShare(Math.max(...shares))} of the trials were ` +
    'cut off before their end, and count with what they had reached.'
  );
}

/** The notes as sentences to append to a caption. */
export const formatNotes = ({ notes = [] }: LineChart): string =>
  notes.map((note) => ` ${note.replace(/^y axis/, 'The y axis is')}.`).join('');

export const formatRange = ({ low, high, unit = '', log }: ChartAxis): string =>
  `${formatNumeral(low)} to ${formatNumeral(high)}${unit}${log ? ' on a log scale' : ''}`;

/** A caption note if some error bars are hidden by their markers. */
export function formatHiddenBarsNote({ series, y: axis }: LineChart): string {
  const distance = (a: number, b: number): number => Math.abs(axis.log ? Math.log(a / b) : a - b);
  const hidden = ((MARKER / 2) * distance(axis.high, axis.low)) / (HEIGHT - MARGIN.t - MARGIN.b);
  const within = series.some(({ points }) =>
    points.some(
      ({ y, low = y, high = y }) => high > low && Math.max(distance(high, y), distance(y, low)) <= hidden,
    ),
  );
  return within ? '; some are smaller than their markers' : '';
}

/** How to name and format the axes in a description. */
export interface TrendTerms {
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
export function describeTrends(series: readonly Series[], terms: TrendTerms): string {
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
