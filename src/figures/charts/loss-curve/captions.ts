import type { Sweep } from '../../../engines/simulate/sweep.js';
import { isEstimate } from '../../../stats/confidence-interval.js';
import { checkOptionNames, formatValue, suggestFraction } from '../../../util/argument-checks.js';
import { ArgumentError } from '../../../util/errors.js';
import { formatList } from '../../../util/format-text.js';
import {
  capitalize,
  formatAxisName,
  formatLineLabel,
  formatNumeral,
  formatQuantity,
  formatSetting,
  formatShare,
  isShare,
  stripTitle,
  toAxisUnits,
  toPercent,
} from '../../core/format-text.js';
import { findCrossing, findHeightAt, type Point } from '../../core/geometry.js';
import {
  describeSystem,
  describeTrends,
  formatCutoffNote,
  formatHiddenBarsNote,
  formatRange,
  formatWarning,
} from '../captions.js';
import type { LineChart, Series } from '../line-chart/series.js';
import { ANSWER_PREFIX } from '../student-guess.js';
import { type ExactSource, type Line, type Recorded, readParameter } from './lines.js';

export function formatAltText(
  name: string,
  x: string,
  outcomes: readonly string[],
  series: readonly Series[],
  origin: string | null,
  chart: LineChart,
): string {
  const { y } = chart;
  const lines =
    series.length === 1
      ? 'one line'
      : `${series.length} lines (${formatList(series.map(({ label }) => label))})`;
  const found = describeTrends(series, {
    subject: outcomes.length === 1 ? (outcomes[0] as string) : null,
    x,
    y: (value) => (y.unit ? formatShare(value / 100) : formatNumeral(value)),
    tolerance: y.log ? Math.min(y.low, y.high) : Math.abs(y.high - y.low) / 50,
    half: isShare(x) ? 50 : null,
  });
  return (
    `Line chart of ${name}, ${lines}${origin === null ? '' : `, ${origin}`}: ${stripTitle(y.title)}, ${formatRange(y)}, ` +
    `against ${stripTitle(chart.x.title)}, ${formatRange(chart.x)}. ${capitalize(found)}.`
  );
}

const ORIGINS = {
  protocol: 'exact, solved from the protocol',
  'closed form': 'exact, by the closed form',
  given: 'drawn by the given formula',
} as const;

/** Describes the origin of the exact curves; null unless every line has one. */
export function describeOrigin<Outcome extends string>(lines: readonly Line<Outcome>[]): string | null {
  const [first] = lines;
  if (first === undefined || lines.some(({ exact }) => exact.length === 0)) return null;
  const solved = lines.find(({ source }) => source?.origin === 'protocol') ?? first;
  const origin = (solved.source as ExactSource<Outcome>).origin;
  const others = lines.filter(({ source }) => source?.origin !== origin).map(({ label }) => label);
  return `${ORIGINS[origin]}${others.length > 0 ? ` (${formatList(others)}: by the closed form)` : ''}`;
}

/** Names the exact lines of a figure that also has others; null if there are none. */
export function describeSomeExact(lines: readonly Line<string>[]): string | null {
  const labels = lines.filter(({ exact }) => exact.length > 0).map(({ label }) => label);
  return labels.length === 0 ? null : `exact for ${formatList(labels)}, and otherwise join the points`;
}

export function formatCaption(
  sweep: Sweep,
  x: string,
  chart: LineChart,
  origin: string | null,
  recorded: Recorded | undefined,
  title: string | undefined,
): string {
  const confidence = formatShare(
    Object.values(sweep.points[0]?.sample ?? {}).find(isEstimate)?.confidence ?? 0.95,
  );
  return (
    `${describeSystem(sweep, title)}: ${formatTrials(sweep)} per point, seed ${sweep.seed}. ` +
    `Lines ${origin === null ? `join the points along ${formatAxisName(x)}` : `are ${origin}`}. ` +
    `Bars show ${confidence} intervals (Wilson)${formatHiddenBarsNote(chart)}.` +
    formatCutoffNote(sweep.points.map(({ sample }) => sample)) +
    formatWarning(sweep) +
    (recorded === undefined
      ? ''
      : ` White dots: ${formatTrials(recorded)} each, seed ${recorded.seed}, recorded.`)
  );
}

/** Formats the trials per point: `1,000 trials`, or `381 to 9,604 trials` if points differ. */
export function formatTrials({ points, trials }: Pick<Recorded, 'points' | 'trials'>): string {
  const own = points.flatMap(({ sample }) => Object.values(sample).find(isEstimate)?.trials ?? []);
  const least = Math.min(trials, ...own);
  const most = Math.max(least, ...own);
  return `${least < most ? `${formatNumeral(least)} to ` : ''}${formatQuantity(most, 'trial')}`;
}

/**
 * Compares a reader's guess with its line, and returns the position of its marker and the feedback text.
 *
 * @param asked the guessed quantity: the outcome's rate (the default), or `x` for where that rate is reached
 * @throws ArgumentError if the guess does not identify one outcome and one line
 */
export function evaluateCurveGuess<Outcome extends string>(
  lines: readonly Line<Outcome>[],
  x: string,
  outcomes: readonly Outcome[],
  guess: { readonly [name: string]: number | string },
  asked?: string,
): { at: Point; answer: string; more: string } {
  const groups = Object.keys(lines[0]?.group ?? {});
  checkOptionNames('`guess`', guess, [x, ...groups, ...outcomes]);
  const named = outcomes.filter((outcome) => guess[outcome] !== undefined);
  const [outcome] = named;
  const example = `{ ${x}: …, ${groups.map((name) => `${name}: …, `).join('')}${outcomes[0]}: … }`;
  if (named.length !== 1 || outcome === undefined || typeof guess[x] !== 'number') {
    throw new ArgumentError(
      `\`guess\` must give ${x} and one of ${formatList(outcomes)}, such as ${example}.`,
    );
  }
  const guessedX = guess[x];
  const share = guess[outcome];
  if (typeof share !== 'number' || !(share >= 0 && share <= 1)) {
    throw new ArgumentError(
      `guess.${outcome} must be a number from 0 to 1, but is ${formatValue(share)}. ${suggestFraction(share)}`.trimEnd(),
    );
  }
  const found = lines.filter(
    (line) =>
      line.outcome === outcome &&
      groups.every((name) => guess[name] === undefined || guess[name] === line.group[name]),
  );
  const [line] = found;
  for (const name of groups) {
    const values = [...new Set(lines.map((one) => one.group[name]))];
    if (guess[name] !== undefined && !values.includes(guess[name])) {
      const there = formatList(values.map(String));
      throw new ArgumentError(
        `guess.${name} is ${formatValue(guess[name])}, but the plot has lines only for ${there}.`,
      );
    }
  }
  if (line === undefined || found.length > 1) {
    throw new ArgumentError(`\`guess\` must identify one line, such as ${example}.`);
  }
  const path =
    line.exact.length > 0
      ? line.exact
      : line.points.map((p) => ({
          x: toAxisUnits(x, readParameter(p, x)),
          y: toPercent(p.sample[outcome].rate),
        }));
  const place = toAxisUnits(x, guessedX);
  const actual = findHeightAt(path, place);
  if (actual === null) {
    throw new ArgumentError(
      `The guess is at ${formatSetting(x, guessedX)}, outside the range of the sweep. Change guess.${x}, or extend the sweep. ${isShare(x) ? suggestFraction(guessedX) : ''}`.trimEnd(),
    );
  }
  const group = groups.length > 0 ? `${formatLineLabel(line.group)}, ` : '';
  // If the reader guessed x, the feedback is the x at which the line has the given rate.
  const crossing = findCrossing(path, toPercent(share));
  const there =
    crossing === null ? null : isShare(x) ? crossing / 100 : path.find((spot) => spot.x >= crossing)?.x;
  const spot = { x: place, y: toPercent(share) };
  if (asked === x) {
    // Omit the parameter's name, which the axis shows, so that the feedback fits above the plot.
    const format = (value: number) => (isShare(x) ? formatShare(value) : formatSetting(x, value));
    const actually = typeof there === 'number' ? `it is ${format(there)}` : 'it is nowhere';
    const answer = `${ANSWER_PREFIX} ${format(guessedX)}; ${actually} (${group}${outcome} ${formatShare(share)}).`;
    return { at: spot, answer, more: '' };
  }
  return {
    at: spot,
    answer: `${ANSWER_PREFIX} ${formatShare(share)}; it is ${formatShare(actual / 100)} (${group}${formatSetting(x, guessedX)}).`,
    more:
      typeof there === 'number'
        ? ` It passes ${formatShare(share)} at ${isShare(x) ? `${x} ${formatShare(there)}` : formatSetting(x, there)}.`
        : '',
  };
}
