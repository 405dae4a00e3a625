import { ArgumentError } from '../../../util/errors.js';
import { formatNumeral, formatShare, toPercent } from '../../core/format-text.js';
import { FIT_BELOW, roundOutwards } from '../line-chart/ticks.js';
import type { Cell, ColourScale } from './cells.js';

const DARKEST = [0, 66, 112] as const;

/** One hue from dark (0) to white (1), so that it reads the same in grey and with any colour vision. */
export const mixColour = (lightness: number): string =>
  `rgb(${DARKEST.map((part) => Math.round(part + (255 - part) * (0.06 + 0.94 * lightness))).join(',')})`;

export function chooseScale(
  cells: readonly Cell<unknown>[],
  range: readonly number[] | undefined,
): ColourScale {
  const isPercent = !cells.some(({ isMean }) => isMean);
  // With the intervals included, sampling noise cannot fill the whole scale.
  const values = cells
    .flatMap(({ value, estimate }) => [estimate?.low ?? value, estimate?.high ?? value])
    .map(isPercent ? toPercent : Number)
    .filter(Number.isFinite);
  const [min, max] = values.length > 0 ? [Math.min(...values), Math.max(...values)] : [0, 0];
  if (range !== undefined) {
    if (Math.max(...range) < min || Math.min(...range) > max) {
      throw new ArgumentError(
        `zRange [${range.join(', ')}] covers none of the values, which span ${formatNumeral(min)} to ${formatNumeral(max)}. Give it in the units of the cells.`,
      );
    }
    return { low: range[0] as number, high: range[1] as number, isPercent };
  }
  const isConstant = cells.every(({ value }) => Math.abs(value - (cells[0]?.value ?? 0)) < 1e-9);
  if (isPercent && (isConstant || max - min >= 100 * FIT_BELOW)) return { low: 0, high: 100, isPercent };
  return { ...roundOutwards(min, max > min ? max : min + 1), isPercent };
}

export const isFullScale = ({ low, high, isPercent }: ColourScale): boolean =>
  isPercent && low === 0 && high === 100;

export function computeLightness({ low, high, isPercent }: ColourScale, value: number): number {
  return Math.min(1, Math.max(0, ((isPercent ? toPercent(value) : value) - low) / (high - low)));
}

/** The number in a cell, without its unit. */
export function formatCell({ low, high, isPercent }: ColourScale, value: number): string {
  if (!isPercent) return formatNumeral(Number(value.toPrecision(3)));
  const span = Math.abs(high - low);
  const precise = Number(toPercent(value).toFixed(span > 2 ? 1 : 2));
  return span <= 100 * FIT_BELOW && precise > 0 && precise < 100
    ? String(precise)
    : formatShare(value).replace(/[ %]/g, '');
}
