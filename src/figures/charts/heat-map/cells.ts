import { findHiddenFailures, type UnprovenResult } from '../../../engines/built-ins/unproven-results.js';
import { type Estimate, isEstimate } from '../../../stats/confidence-interval.js';
import { isMeasured, type Measured } from '../../../stats/histogram.js';
import { distinct } from '../../../util/algorithms/collections.js';
import { formatValue } from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import {
  formatNumeral,
  formatShare,
  formatWord,
  isShare,
  toAxisUnits,
  toPercent,
} from '../../core/format-text.js';
import { checkParameterUnit, checkRangeUnit, type Scale, suggestRange } from '../check-units.js';
import { hasFewAttacks } from '../few-attacks.js';
import { FIT_BELOW, roundOutwards } from '../line-chart/axes.js';
import { hasInterval } from '../message-measure.js';
import { isPercentile } from '../percentiles.js';
import { readNumber, type Value } from '../row-formula.js';
import { hasFewRuns } from '../table/table.js';

/** A point of a sweep as `value` and `boundary` see it: its parameters and outcomes by name. */
// biome-ignore lint/suspicious/noExplicitAny: the type of a sweep does not name its parameters
export type PointRow = { readonly [column: string]: any };

/** A value with its grid position: `column` counts from the left, `line` from the bottom. */
export interface Cell<R> {
  readonly row: R;
  /** Not empty if the cell shows no failure although it is outside the protocol's proven range. */
  readonly unproven: readonly UnprovenResult[];
  readonly column: number;
  readonly line: number;
  readonly value: number;
  readonly isMean: boolean;
  readonly hasFewRuns: boolean;
  readonly estimate: Estimate | Measured | null;
}

export type Category = number | string;

export const toCategory = (value: Category | boolean): Category =>
  typeof value === 'boolean' ? String(value) : value;

/** The values of the lightest and the darkest colour, in the units that the cells show. */
export interface ColourScale {
  readonly low: number;
  readonly high: number;
  readonly isPercent: boolean;
  /** Whether 0 and 1 stand for false and true. */
  readonly isBoolean?: boolean;
}

export interface HeatMap<R> {
  /** The columns along the axes, and their values. */
  readonly x: string;
  readonly y: string;
  readonly xs: readonly Category[];
  readonly ys: readonly Category[];
  /** The systems that the rows come from, which decide what the columns are called. */
  readonly systems: readonly string[];
  /** Whether the rows come from a simulation, so that their times are in ms. */
  readonly isSimulated: boolean;
  /** The name of what the cells show. */
  readonly label: string;
  /** One group of cells for each map; they have headings only with the option `beside`. */
  readonly cells: readonly (readonly Cell<R>[])[];
  readonly headings: readonly string[];
  readonly scale: ColourScale;
  readonly boundary: ((row: R) => boolean) | undefined;
  readonly boundaryLabel: string | undefined;
  readonly flag: ((row: R) => boolean) | undefined;
  readonly flagLabel: string | undefined;
}

/** The values along an axis: numbers sorted and limited to `range`, words in the order of the rows. */
export function listCategories<R extends object>(
  rows: readonly R[],
  column: keyof R & string,
  option: 'xRange' | 'yRange',
  range?: readonly number[],
): Category[] {
  for (const [i, row] of rows.entries()) {
    const at: unknown = typeof row === 'object' && row !== null ? row[column] : undefined;
    if (typeof at === 'string' || typeof at === 'boolean' || Number.isFinite(at)) continue;
    throw new ArgumentError(
      `'${column}' must be a number or a string in every row of a heat map, but is ${formatValue(at)} in row ${i}.`,
    );
  }
  const values = distinct(rows.map((row) => toCategory(row[column] as Category)));
  if (!values.every((value) => typeof value === 'number')) {
    if (range === undefined) return values;
    throw new ArgumentError(
      `The axis of '${column}' has categories, so it cannot have a range. Remove the range.`,
    );
  }
  checkParameterUnit(column, values);
  const [from = -Infinity, to = Infinity] = range ?? [];
  const shown = values
    .filter((value) => (toAxisUnits(column, value) - from) * (toAxisUnits(column, value) - to) <= 0)
    .sort((a, b) => (from < to ? a - b : b - a));
  if (range === undefined) return shown;
  const lines = [values.map((value) => toAxisUnits(column, value))];
  const scale: Scale = { lines, unit: isShare(column) ? 'percent' : 'other', isGrid: true };
  if (shown.length === 0) {
    throw new ArgumentError(
      `\`xRange\` and \`yRange\` leave no cell of the heat map. Give them in the units of the axes. ${suggestRange(range, scale)}`.trimEnd(),
    );
  }
  checkRangeUnit(option, range, scale);
  return shown;
}

/** A row without a value leaves its cell empty. */
export function buildCells<R extends PointRow>(
  items: readonly { readonly row: R; readonly found: Value }[],
  { x, y, xs, ys }: Pick<HeatMap<R>, 'x' | 'y' | 'xs' | 'ys'>,
): Cell<R>[] {
  const taken = new Set<string>();
  return items.flatMap(({ row, found }) => {
    if (found === null) return [];
    const isMean = isMeasured(found);
    const at = { column: xs.indexOf(toCategory(row[x])), line: ys.indexOf(toCategory(row[y])) };
    const key = `${at.column} ${at.line}`;
    if (taken.has(key)) {
      throw new ArgumentError(
        `Two rows of a heat map have ${x} ${String(row[x])} and ${y} ${String(row[y])}. Filter the rows, or separate them with the \`beside\` option.`,
      );
    }
    taken.add(key);
    const unproven = findHiddenFailures(row as object, [found]);
    return {
      row,
      unproven,
      ...at,
      value: readNumber(found),
      isMean: isMean && !isPercentile(found),
      hasFewRuns: isMean ? hasFewRuns(found, row) : hasFewAttacks(found),
      estimate: isEstimate(found) || (isMean && hasInterval(found)) ? found : null,
    };
  });
}

const DARKEST = [88, 16, 84] as const;

/**
 * One hue from white (0) to dark (1), so that it reads the same in grey and with any colour vision. It is neither the blue nor the
 * orange of verdicts, because a high value may be good or bad. In grey, certain success is dark, like a proof in a tolerance map.
 */
export const mixColour = (darkness: number): string =>
  `rgb(${DARKEST.map((part) => Math.round(255 - (255 - part) * darkness)).join(',')})`;

export function chooseScale(
  cells: readonly Cell<unknown>[],
  range: readonly number[] | undefined,
  isPercent: boolean,
): ColourScale {
  // With the intervals included, sampling noise cannot fill the whole scale.
  const values = cells
    .flatMap(({ value, estimate }) => [estimate?.low ?? value, estimate?.high ?? value])
    .map(isPercent ? toPercent : Number)
    .filter(Number.isFinite);
  const [min, max] = values.length > 0 ? [Math.min(...values), Math.max(...values)] : [0, 0];
  if (range !== undefined) {
    const lines = [cells.map(({ value }) => (isPercent ? toPercent(value) : value))];
    const scale: Scale = { lines, unit: isPercent ? 'percent' : 'other', isGrid: false };
    if (Math.max(...range) < min || Math.min(...range) > max) {
      throw new ArgumentError(
        `zRange [${range.join(', ')}] covers none of the values, which span ${formatNumeral(min)} to ${formatNumeral(max)}. Give it in the units of the cells. ${suggestRange(range, scale)}`.trimEnd(),
      );
    }
    checkRangeUnit('zRange', range, scale);
    return { low: range[0] as number, high: range[1] as number, isPercent };
  }
  const isConstant = cells.every(({ value }) => Math.abs(value - (cells[0]?.value ?? 0)) < 1e-9);
  if (isPercent && (isConstant || max - min >= 100 * FIT_BELOW)) return { low: 0, high: 100, isPercent };
  return { ...roundOutwards(min, max > min ? max : min + 1), isPercent };
}

export const isFullScale = ({ low, high, isPercent }: ColourScale): boolean =>
  isPercent && low === 0 && high === 100;

/** The place of a value on the scale: from 0 at its light end to 1 at its dark end, or beyond them. */
export const placeOnScale = ({ low, high, isPercent }: ColourScale, value: number): number =>
  ((isPercent ? toPercent(value) : value) - low) / (high - low);

export function computeDarkness(scale: ColourScale, value: number): number {
  return Math.min(1, Math.max(0, placeOnScale(scale, value)));
}

/** The number in a cell, without its unit. */
export function formatCell({ low, high, isPercent, isBoolean }: ColourScale, value: number): string {
  if (isBoolean) return formatWord(value === 1);
  if (!isPercent) return formatNumeral(Number(value.toPrecision(3)));
  const span = Math.abs(high - low);
  const precise = Number(toPercent(value).toFixed(span > 2 ? 1 : 2));
  return span <= 100 * FIT_BELOW && precise > 0 && precise < 100
    ? String(precise)
    : formatShare(value).replace(/[ %]/g, '');
}
