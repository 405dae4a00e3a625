/*
 * Data and options take rates as fractions, but an axis shows them in per cent, and its range follows the axis. These
 * checks refuse a mix of the two that is certainly a mistake, and warn of any other, which can be intended.
 */

import { suggestFraction } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { printWarning } from '../../util/cells/warn-in-cell.js';
import { formatNumeral, isShare, roundValue, toPercent } from '../core/format-text.js';
import type { Plotted } from './line-chart/series.js';

function describePercentages(what: string, values: readonly number[], alternative: string): string | null {
  const most = values.filter(Number.isFinite).reduce((a, b) => Math.max(a, b), 0);
  const advice = suggestFraction(Number(most.toPrecision(4)));
  if (advice === '') return null;
  return `${what} is read as a fraction, so ${formatNumeral(most)} means ${formatNumeral(100 * most)}%. ${advice} ${alternative}`.trimEnd();
}

/** Warns if values that will be shown in per cent seem to be percentages already. They may be ratios. */
export function warnOfPercentages(what: string, values: readonly number[], alternative = ''): void {
  const warning = describePercentages(what, values, alternative);
  if (warning !== null) printWarning(warning);
}

/** @throws ArgumentError if probabilities are given in per cent */
export function refusePercentages(what: string, values: readonly number[], alternative = ''): void {
  const problem = describePercentages(what, values, alternative);
  if (problem !== null) throw new ArgumentError(problem);
}

/** @throws ArgumentError if heights that are drawn among rates are given in per cent. Ratios may have any size. */
export function checkHeights(what: string, heights: readonly number[], { lines }: Plotted): void {
  if (lines.every(({ values }) => values.every(({ y }) => y <= 1))) refusePercentages(what, heights);
}

/** @throws ArgumentError if a parameter that an axis shows in per cent, such as `loss`, holds percentages */
export function checkParameterUnit(parameter: string, values: readonly unknown[]): void {
  if (!isShare(parameter)) return;
  const numbers = values.filter((value) => typeof value === 'number');
  refusePercentages(`\`${parameter}\``, numbers, 'If it is not a probability, give it another name.');
}

/** Warns if `value` is a fraction, although the column that it is compared with seems to hold percentages. */
export function warnOfFraction(what: string, value: number, column: readonly number[]): void {
  const most = column.reduce((a, b) => Math.max(a, b), 0);
  if (!(value > 0 && value < 1 && most > 50 && most <= 100)) return;
  printWarning(
    `${what} is ${formatNumeral(value)}, but the data reach ${formatNumeral(most)}. If they are in per cent, write ${formatNumeral(toPercent(value))}.`,
  );
}

/** Whether a title gives per cent as its unit, as 'Success (%)' does, and 'Seconds at 10% loss' does not. */
export const namesPercent = (title: string): boolean => /(?<!\d\s?)%|\bper ?cent(age)?\b/i.test(title);

/** Whether a user's label says that plain fractions are rates. They might be small percentages, so this warns. */
export function isLabelledAsRate(label: string, values: readonly number[]): boolean {
  if (!areFractions(values) || !namesPercent(label)) return false;
  printWarning(
    'The values are labelled in per cent and are at most 1, so 0.5 is shown as 50%. Add `percent: true` if that is right, and `percent: false` if they are already percentages.',
  );
  return true;
}

/** Whether plain numbers could be rates, and not counts. */
const areFractions = (values: readonly number[]): boolean =>
  values.every((value) => value >= 0 && value <= 1) && !values.every(Number.isInteger);

/**
 * Converts a range that can only have been meant in per cent, such as [0, 100], for an axis that shows fractions as they
 * are. Any other range is returned as it is.
 */
export function fitRangeToFractions(
  name: string,
  range: readonly number[],
  values: readonly number[],
): readonly number[] {
  const top = Math.max(...range);
  const misses = values.every((value) => value < Math.min(...range));
  // A top of 5 or 10 may be meant as it is, unless all the data fit below it in per cent.
  const isPercent = values.every(Number.isInteger)
    ? top >= 100
    : top > 10 || (top > 1 && misses) || (top > 2 && values.every((value) => 100 * value <= top));
  if (!isPercent || top > 200 || values.some((value) => value < 0 || value > 1)) return range;
  const meant = range.map((end) => roundValue(end / 100));
  printWarning(
    `\`${name}\` [${range.join(', ')}] is read as [${meant.join(', ')}], because the data are plain numbers of at most 1. Add \`percent: true\` if they are rates, and otherwise \`percent: false\`.`,
  );
  return meant;
}

/** What an axis or a colour scale shows. */
export interface Scale {
  /** The values of each line, in the units of the axis. */
  readonly lines: readonly (readonly number[])[];
  /** 'fraction' if the values are known to be probabilities. */
  readonly unit: 'percent' | 'fraction' | 'other';
  /** Whether the values are a grid that the user chose, rather than results. */
  readonly isGrid: boolean;
  readonly log?: boolean;
}

const formatEnds = (range: readonly number[], unit = ''): string =>
  range.map((end) => `${formatNumeral(end)}${unit}`).join(' to ');

/** The range to write if `range` was meant in the other unit, as a sentence. Empty if it cannot have been. */
export function suggestRange(range: readonly number[], { lines, unit }: Scale): string {
  const top = Math.max(...range);
  if (unit === 'percent') {
    const meant = range.map(toPercent);
    // A range such as [0, 1.05] leaves room above the data.
    return top > 0 && top <= 1.1 ? `For ${formatEnds(meant, '%')}, write [${meant.join(', ')}].` : '';
  }
  const values = lines.flat();
  if (top <= 1 || top > 110 || !(unit === 'fraction' || areFractions(values))) return '';
  return `For ${formatEnds(range, '%')}, write [${range.map((end) => roundValue(end / 100)).join(', ')}].`;
}

/**
 * Checks the unit of a range. It accepts a zoom into the part of the data that is below 1%, and warns if the range might be one.
 *
 * @throws ArgumentError if the range can only have been meant in the other unit
 */
export function checkRangeUnit(name: string, range: readonly number[], scale: Scale): void {
  const advice = suggestRange(range, scale);
  if (advice === '') return;
  const subject = `\`${name}\` [${range.join(', ')}]`;
  if (scale.unit === 'percent') {
    if (isZoom(range, scale)) return;
    const problem = `${subject} is in per cent, so it covers only ${formatEnds(range, '%')}. ${advice}`;
    const shown = scale.lines
      .flat()
      .filter((value) => value > 0 && value >= Math.min(...range) && value <= Math.max(...range));
    if (shown.length === 0) throw new ArgumentError(problem);
    printWarning(problem);
  } else if (Math.max(...range) > (scale.unit === 'fraction' && !scale.log ? 2 : 10)) {
    const problem = `${subject} is not in per cent here, and the data are at most 1. ${advice}`;
    if (scale.unit === 'fraction' && !scale.log) throw new ArgumentError(problem);
    printWarning(problem);
  }
}

function isZoom(range: readonly number[], { lines, isGrid }: Scale): boolean {
  const [low, high] = [Math.min(...range), Math.max(...range)];
  const most = lines.flat().reduce((a, b) => Math.max(a, b), 0);
  if (most <= 10 * high) return true;
  // The last value of the grid, copied as it was given.
  if (isGrid && most === toPercent(high)) return false;
  return lines.some((line) => {
    const values = [...new Set(line)];
    const shown = values.filter((value) => value >= low && value <= high).length;
    // Most curves have a tail of rates near 0, which alone is no reason to zoom.
    return isGrid ? shown >= Math.max(3, values.length / 10) : shown >= Math.max(2, values.length / 2);
  });
}
