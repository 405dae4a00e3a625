/* The parts of captions that line charts and heat maps share. */

import {
  formatNotice,
  removeAdvice,
  removeNotice,
  type UnprovenResult,
} from '../../engines/results/unproven-results.js';
import type { Sweep } from '../../engines/simulate/sweep.js';
import type { Parameters } from '../../model/system.js';
import { isEstimate } from '../../stats/confidence-interval.js';
import { formatNumeral, formatQuantity, formatSettings, formatShare } from '../core/format-text.js';
import { describeSweepSource } from '../core/provenance.js';
import type { ChartAxis } from './line-chart/series.js';

/** The name of a system for a caption; empty if the user has given it none. */
export const nameSystem = (name: string): string => (name === 'system' ? '' : name);

/** The parameters that all points of a sweep share. */
export function listFixed({ points, varied }: Sweep): Parameters {
  const isFixed = ([key, value]: [string, unknown]): boolean =>
    !varied.includes(key) || points.every(({ parameters }) => parameters[key] === value);
  return Object.fromEntries(Object.entries(points[0]?.parameters ?? {}).filter(isFixed));
}

/** The system and its fixed parameters, such as 'paxos, 5 nodes'. */
export function describeSystem(sweep: Sweep): string {
  const { name } = sweep;
  const fixed = Object.entries(listFixed(sweep)).filter(
    ([key, value]) => !(key === 'protocol' && value === name),
  );
  // Some experiments lose messages unasked, which a reader could not guess.
  const loss = describeSweepSource(sweep).parameters?.loss;
  if (typeof loss === 'number' && loss > 0 && !('method' in sweep)) fixed.push(['loss', loss]);
  const subject = 'subject' in sweep ? String(sweep.subject) : nameSystem(name);
  return [subject, formatSettings(Object.fromEntries(fixed))].filter(Boolean).join(', ');
}

/** Formats the trials per point: `1,000 trials`, or `381 to 9,604 trials` if points differ. */
export function formatTrials(sweep: {
  readonly points: readonly { readonly sample: object }[];
  readonly trials: number;
}): string {
  const own = sweep.points.flatMap(({ sample }) => Object.values(sample).find(isEstimate)?.trials ?? []);
  return formatSpan([Math.min(sweep.trials, ...own), ...own], 'trial');
}

/** Formats the range of some counts: `3 to 500 runs`, or `500 runs` if they are equal. */
export function formatSpan(counts: readonly number[], noun: string): string {
  const [least, most] = [counts.reduce((a, b) => Math.min(a, b)), counts.reduce((a, b) => Math.max(a, b))];
  return `${least < most ? `${formatNumeral(least)} to ` : ''}${formatQuantity(most, noun)}`;
}

/** The method of a comparison, or the warning of a sweep that was loaded from a file, to end a caption with. */
export function formatWarning(sweep: object): string {
  if ('method' in sweep) return ` ${sweep.method}`;
  // The figure has a notice of its own, on the outcomes that it draws.
  const warning = 'provenance' in sweep && 'warning' in sweep ? removeNotice(String(sweep.warning)) : '';
  return warning && ` ${warning}`;
}

/** Explains the mark on a point that shows no failure, although the protocol has no guarantee there. */
export const UNPROVEN_KEY = 'outside the proven range';

/** The sentences on such points, to append to a caption. The engine has already printed the advice in the cell. */
export function formatFigureNotice(results: readonly UnprovenResult[]): string {
  const notice = formatNotice(results);
  return notice === null ? '' : ` ${removeAdvice(notice)}`;
}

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

export const formatRange = ({ low, high, unit = '', log }: ChartAxis): string =>
  `${formatNumeral(low)} to ${formatNumeral(high)}${unit}${log ? ' on a log scale' : ''}`;
