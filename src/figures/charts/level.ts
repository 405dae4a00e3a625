/* The option `level` of line charts: a horizontal line, and where each curve crosses it. */

import {
  estimateCrossings,
  type GridPoint,
  type Passage,
  solveCrossings,
} from '../../stats/level-crossings.js';
import { invalidArgument, suggestFraction } from '../../util/arguments/argument-checks.js';
import { formatList, formatPercent } from '../../util/text/format-text.js';
import type { LevelCrossing } from '../core/figure-types.js';
import {
  capitalizeName,
  formatNumeral,
  formatSetting,
  formatShare,
  isShare,
  roundValue,
  toAxisUnits,
  toPercent,
} from '../core/format-text.js';
import { isConfirmed, widenInterval } from './check-formula.js';
import { warnOfFraction } from './check-units.js';
import {
  type DataPoint,
  type Level,
  mentionLine,
  type Plotted,
  type PlottedLine,
  spreadValues,
} from './line-chart/series.js';

/** What the option adds to a figure. All parts are empty without it. */
export interface LevelReport {
  readonly chart: { readonly level?: Level };
  /** Sentences to append to the alt text and to the caption. */
  readonly alt: string;
  readonly caption: string;
  readonly crossings: readonly LevelCrossing[];
}

/** How a line relates to the level. */
interface Finding {
  readonly label: string;
  readonly namesProtocol: boolean;
  readonly isExact: boolean;
  readonly points: readonly GridPoint[];
  readonly passages: readonly Passage[];
  /** A y value of the line that tells its side if it has no crossing. */
  readonly farthest: number;
}

/**
 * Finds and describes the crossings of each line.
 *
 * @param given in the units of the data; with `failure`, still the rate of the outcome
 * @throws ArgumentError for an invalid level
 */
export function evaluateLevel(given: number | undefined, plotted: Plotted): LevelReport {
  if (given === undefined) return { chart: {}, alt: '', caption: '', crossings: [] };
  checkLevel(given, plotted);
  const { x, lines, shares, failure } = plotted;
  const level = failure ? Number((1 - given).toFixed(15)) : given;
  const label = shares ? `${toPercent(level)}%` : String(level);
  const findings = lines.map((line) => findPassages(line, level, plotted));
  const crossings = findings.map(({ passages, isExact }, i) =>
    passages.map(({ value, low, high, direction }) => ({
      line: lines[i]?.name as string,
      direction,
      value: roundValue(value),
      low: roundValue(isShare(x) ? Math.max(0, low) : low),
      high: roundValue(isShare(x) && value <= 1 ? Math.min(1, high) : high),
      exact: isExact,
    })),
  );
  const texts = findings.map((finding) => {
    const text = describeFinding(finding, x, level, label);
    return lines.length > 1 ? `${finding.label}: ${text}` : `The curve ${text}`;
  });
  const alt = texts.map((text) => ` ${text}.`).join('');
  const spots = crossings.flatMap((some, series) =>
    some.map(({ value, low, high }, i) => ({
      series,
      label: labelCrossing(findings[series] as Finding, i, x),
      x: toAxisUnits(x, value),
      low: toAxisUnits(x, low),
      high: toAxisUnits(x, high),
      hover: texts[series] as string,
    })),
  );
  return {
    chart: {
      level: {
        y: shares ? toPercent(level) : level,
        label,
        prefix: `${label} at `,
        unit: isShare(x) ? ` ${x}` : '',
        crossings: spots,
      },
    },
    alt,
    caption: (summarizeCrossings(findings, x, level, label) ?? alt) + describeMethod(findings, lines),
    crossings: crossings.flat(),
  };
}

/**
 * Draws the level of a chart whose y is no function of x, and so has no crossings. Those of a distribution are its percentiles.
 *
 * @param unit the unit of x for a distribution, or '' if it has none. For any other chart it is undefined, and no percentiles are reported
 * @throws ArgumentError for an invalid level
 */
export function drawPlainLevel(given: number | undefined, plotted: Plotted, unit?: string): LevelReport {
  if (given === undefined) return evaluateLevel(given, plotted);
  checkLevel(given, plotted);
  const { lines, shares, failure } = plotted;
  const level = failure ? Number((1 - given).toFixed(15)) : given;
  const label = shares ? `${toPercent(level)}%` : String(level);
  const format = (x: number): string =>
    formatNumeral(x < 100 ? Number(x.toPrecision(3)) : Math.round(x)) + (unit ? ` ${unit}` : '');
  const found = (unit === undefined ? [] : lines).map((line, series) => {
    const x = line.values.find(({ y }) => y >= level - 1e-12)?.x;
    const place = x === undefined ? `never reaches ${label}` : `reaches ${label} at ${format(x)}`;
    return {
      series,
      x,
      line: line.name,
      hover: lines.length > 1 ? `${capitalizeName(line.label)}: ${place}` : `The curve ${place}`,
    };
  });
  const reached = found.flatMap(({ x, ...spot }) => (x === undefined ? [] : { ...spot, x, low: x, high: x }));
  const text = found.map(({ hover }) => ` ${hover}.`).join('');
  const places = reached.map(
    ({ x, series }) => `${format(x)} for ${mentionLine(lines[series] as PlottedLine)}`,
  );
  const others = reached.length < found.length ? '; no other line reaches it' : '';
  const crossings = reached.map(({ line: _, ...spot }) => ({
    ...spot,
    label: `${label} within ${format(spot.x)}`,
  }));
  return {
    chart: { level: { y: shares ? toPercent(level) : level, label, unit: '', crossings } },
    alt: text,
    caption:
      places.length > 1 ? ` Rings mark the sampled ${label} quantile: ${formatList(places)}${others}.` : text,
    crossings: reached.map(({ line, x, low, high }) => ({
      line,
      direction: 'rises',
      value: x,
      low,
      high,
      exact: false,
    })),
  };
}

function checkLevel(level: number, { lines, shares, failure }: Plotted): void {
  if (!Number.isFinite(level))
    throw invalidArgument('level', 'a number, such as 0.9', level, suggestFraction(level));
  if (!shares && !failure) {
    const plain = lines.flatMap(({ values }) => values.filter(({ interval }) => interval === null));
    warnOfFraction(
      '`level`',
      level,
      plain.map(({ y }) => y),
    );
    return;
  }
  if (!(level > 0 && level < 1)) {
    const advice =
      level === 0 || level === 1 || level === 100
        ? 'A rate cannot cross 0% or 100%, and no sample shows that it is exactly there. Use a level close to it, ' +
          `such as ${level === 0 ? 0.001 : 0.999}, or \`explore\` to check that something never happens.`
        : suggestFraction(level);
    throw invalidArgument('level', 'a rate above 0 and below 1', level, advice);
  }
}

/** The number of points at which a formula is scanned for crossings. */
const SCAN_POINTS = 101;

function findPassages(line: PlottedLine, level: number, { x, style }: Plotted): Finding {
  const { label, namesProtocol = false, values, exact } = line;
  const isKnown = exact !== undefined && isConfirmed(line);
  const points = values
    .map((value): DataPoint => (isKnown ? { x: value.x, y: exact.at(value.x), interval: null } : value))
    .map((value) => ({
      x: value.x,
      y: value.y,
      low: value.interval?.low ?? value.y,
      high: value.interval?.high ?? value.y,
      joint: widenInterval(value, (risk) => risk / values.length),
    }));
  const { y: farthest } = points.reduce((a, b) => (Math.abs(b.y - level) > Math.abs(a.y - level) ? b : a));
  const finding = { label, namesProtocol, points, farthest };
  if (isKnown && exact.isContinuous) {
    const places = values.map((value) => value.x);
    const spread = spreadValues(places[0] as number, places.at(-1) as number, SCAN_POINTS, false);
    const grid = [...new Set([...places, ...spread])].sort((a, b) => a - b);
    const passages = solveCrossings(exact.at, grid, level);
    // A formula for whole numbers may jump between them, or have no value there.
    const isOnLevel = ({ value }: Passage): boolean =>
      Math.abs(exact.at(value) - level) <= 1e-6 * Math.max(1, Math.abs(level));
    if (passages.every(isOnLevel)) return { ...finding, isExact: true, passages };
  }
  // Interpolate as the line is drawn, so that the mark is on it.
  const interpolate = (a: GridPoint, b: GridPoint): number => {
    const share =
      style.yType === 'log' && Math.min(a.y, b.y) > 0
        ? Math.log(level / a.y) / Math.log(b.y / a.y)
        : (level - a.y) / (b.y - a.y);
    return style.xType === 'log' && a.x > 0 ? a.x * (b.x / a.x) ** share : a.x + share * (b.x - a.x);
  };
  // A rate is smooth in a probability, but may jump with a timeout or a number of nodes.
  return { ...finding, isExact: false, passages: estimateCrossings(points, level, isShare(x), interpolate) };
}

/** Tells the lines that cross the level once in one sentence, and then the others. Null for a single line. */
function summarizeCrossings(
  findings: readonly Finding[],
  x: string,
  level: number,
  label: string,
): string | null {
  if (findings.length < 2) return null;
  const simple = findings.filter(({ passages }) => passages.length === 1);
  const places = simple.map(
    (one) => `${describePlace(one.passages[0] as Passage, x, one)} for ${mentionLine(one)}`,
  );
  const rings = places.length > 0 ? ` Rings mark where the lines cross ${label}: ${formatList(places)}.` : '';
  const others = findings
    .filter((one) => !simple.includes(one))
    .map((one) => ` The line for ${mentionLine(one)} ${describeFinding(one, x, level, label)}.`);
  return rings + others.join('');
}

/** Such as `falls below 90% at 13.5% loss`. */
function describeFinding(finding: Finding, x: string, level: number, label: string): string {
  const { passages, points, isExact, farthest } = finding;
  const [first] = passages;
  if (first !== undefined) {
    const places = passages.map((passage) => describePlace(passage, x, finding));
    const verb =
      passages.length > 1 ? 'crosses' : first.direction === 'falls' ? 'falls below' : 'rises above';
    return `${verb} ${label} ${formatList(places)}`;
  }
  const span = (some: readonly GridPoint[]): string => {
    const [from, to] = [some[0]?.x as number, some.at(-1)?.x as number];
    return from === to ? `at ${formatX(x, from)}` : `from ${formatEnds(x, from, to).join(' to ')}`;
  };
  const unsure = isExact ? [] : points.filter((point) => isUnsure(point, level, farthest));
  if (unsure.length > 0) return `is too close to ${label} to tell ${span(unsure)}`;
  const side = farthest === level ? 'at' : farthest > level ? 'above' : 'below';
  const touches = farthest !== level && points.some(({ y }) => y === level);
  return `stays ${touches ? 'at or ' : ''}${side} ${label} ${span(points)}`;
}

/** Whether a sampled point may be on the other side of the level than `y`. */
const isUnsure = ({ low, high }: GridPoint, level: number, y: number): boolean =>
  low < high && (y > level ? low <= level : high >= level);

/** Whether x takes only whole numbers, so that a line has no values between its points. */
const isCounted = (x: string, points: readonly GridPoint[]): boolean =>
  !isShare(x) && points.every((point) => Number.isInteger(point.x));

/** Such as `13.5%`, `≈13.8%` for an estimate, or `2–3`. */
function labelCrossing({ passages, points, isExact }: Finding, index: number, x: string): string {
  const { value, low, high } = passages[index] as Passage;
  if (isExact) return formatBareX(x, value);
  if (isCounted(x, points) && high - low < Infinity) return `${formatBareX(x, low)}–${formatBareX(x, high)}`;
  return `≈${formatBareX(x, value)}`;
}

function describePlace({ value, low, high }: Passage, x: string, { isExact, points }: Finding): string {
  if (isExact) return `at ${formatX(x, value)}`;
  if (isCounted(x, points) && high - low < Infinity)
    return `between ${formatEnds(x, low, high).join(' and ')}`;
  const [from, to] = [low, high].map((end) => (Number.isFinite(end) ? formatBareX(x, end) : null));
  const interval =
    from && to
      ? `${from.replace('%', '')}–${to}`
      : from
        ? `at least ${from}`
        : to
          ? `at most ${to}`
          : 'uncertain';
  return `at ${formatX(x, value)} (${interval})`;
}

/** Three significant digits, such as `13.5%`. */
function formatBareX(x: string, value: number): string {
  const rounded = Number(value.toPrecision(3));
  if (!isShare(x)) return formatNumeral(value);
  return rounded === 1 && value < 1 ? formatPercent(value, 1) : `${toPercent(rounded)}%`;
}

const formatX = (x: string, value: number): string =>
  isShare(x) ? `${formatBareX(x, value)} ${x}` : formatSetting(x, value);

/** Names the parameter once: '2' and '3 rounds', or 'timeout = 3' and '8'. */
function formatEnds(x: string, from: number, to: number): [string, string] {
  const isNameLast = formatX(x, to).startsWith(formatBareX(x, to));
  if (isNameLast) return [formatBareX(x, from), formatX(x, to)];
  // A unit may follow the number.
  const [, unit = ''] = /\d([^\d]*)$/.exec(formatX(x, to)) ?? [];
  return [formatX(x, from), formatBareX(x, to) + unit];
}

function describeMethod(findings: readonly Finding[], lines: readonly PlottedLine[]): string {
  const crossed = findings.filter(({ passages }) => passages.length > 0);
  const estimated = crossed.filter(({ isExact }) => !isExact);
  if (estimated.length === 0) return '';
  const sampled = estimated.filter(({ points }) => points.some(({ low, high }) => low < high));
  const confidence = lines.flatMap(({ values }) =>
    values.flatMap(({ interval }) => interval?.confidence ?? []),
  );
  const subject = estimated.length < crossed.length ? 'Crossings with an interval' : 'Crossings';
  return sampled.length > 0
    ? ` Interpolated crossings have ${formatShare(Math.min(...confidence))} intervals.`
    : ` ${subject} are interpolated; their intervals allow only for the spacing of the points.`;
}
