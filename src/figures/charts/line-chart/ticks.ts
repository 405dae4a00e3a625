import type { PlotlyPart } from '../../core/figure-types.js';
import { measureMarkup } from '../../core/wrap-text.js';
import type { ChartAxis } from './chart-types.js';

/** Drops the last bits, in which JavaScript engines may differ. */
export const roundValue = (value: number): number => Number(value.toPrecision(12));

/** The position of a value as plotly's ranges and annotations take it: its exponent on a log axis. */
export const toPosition = ({ log }: ChartAxis, value: number): number =>
  log ? roundValue(Math.log10(value)) : value;

/** The positions of the ends of an axis. Unless the user fixed them, they leave room for the outermost markers. */
export function computeRange(axis: ChartAxis): [number, number] {
  const [low, high] = [toPosition(axis, axis.low), toPosition(axis, axis.high)];
  if (axis.fixed) return [low, high];
  const padding = high > low ? (axis.log ? 0.05 : 0.03) * (high - low) : 1;
  return [low - (hasBreak(axis) ? 4 : 1) * padding, high + padding];
}

/** Whether fitting has cut zero off the axis. */
export const hasBreak = ({ fitted, low }: ChartAxis): boolean => fitted === true && low > 0;

/** The smallest of 1, 2, 5, 10, 20, … times a power of ten that is at least `minimum`. */
function chooseStep(minimum: number): number {
  const [mantissa, exponent] = minimum.toExponential(8).split('e');
  return Number(`${[1, 2, 5, 10].find((step) => step >= Number(mantissa))}e${exponent}`);
}

/** A y axis or colour scale is fitted to data that fill less than this share of it. */
export const FIT_BELOW = 0.2;

/** Widens a range to round numbers. */
export function roundOutwards(min: number, max: number): { low: number; high: number } {
  const step = chooseStep((max - min) / 6);
  return {
    low: roundValue(Math.floor(roundValue(min / step)) * step),
    high: roundValue(Math.ceil(roundValue(max / step)) * step),
  };
}

export interface Ticks {
  readonly values: readonly number[];
  readonly labels: readonly string[];
  readonly layout: PlotlyPart;
}

/** The densest ticks whose labels do not collide on an axis of `length` pixels. */
export function chooseTicks(axis: ChartAxis, length: number, fontSize: number, direction: 'x' | 'y'): Ticks {
  const [from, to] = computeRange(axis).sort((a, b) => a - b);
  const fits = ({ values, labels }: Ticks): boolean => {
    const room = direction === 'y' ? 1.35 * fontSize : measureWidest(labels, fontSize) + 0.5 * fontSize;
    const pixels = values.map((value) => (toPosition(axis, value) / (to - from)) * length);
    return pixels.every((pixel, i) => i === 0 || pixel - (pixels[i - 1] as number) >= room);
  };
  const preferred = axis.ticks ? [fixTicks(axis.ticks)] : [];
  const candidates = [...preferred, ...(axis.log ? listLogTicks(axis, from, to) : listLinearTicks(from, to))];
  const ticks = candidates.find(fits) ?? (candidates.at(-1) as Ticks);
  // The padding below a fitted range holds the break mark, so it gets no tick.
  const first = hasBreak(axis) ? ticks.values.findIndex((value) => value >= axis.low) : 0;
  return first > 0 ? fixTicks(ticks.values.slice(first), ticks.labels.slice(first)) : ticks;
}

export const measureWidest = (labels: readonly string[], fontSize: number): number =>
  Math.ceil(Math.max(0, ...labels.map((label) => measureMarkup(label, fontSize))));

function fixTicks(values: readonly number[], labels?: readonly string[]): Ticks {
  const layout = { tickmode: 'array', tickvals: values, ...(labels && { ticktext: labels }) };
  return { values, labels: labels ?? values.map(String), layout };
}

function listMultiples(step: number, from: number, to: number): number[] {
  const first = Math.ceil(roundValue(from / step));
  return Array.from({ length: Math.floor(roundValue(to / step)) - first + 1 }, (_, i) =>
    roundValue((first + i) * step),
  );
}

/** Predicts plotly's ticks for each `nticks`. Leaving them to plotly keeps them useful when the reader zooms. */
function listLinearTicks(from: number, to: number): Ticks[] {
  return [9, 7, 5, 4, 3, 2]
    .map((nticks) => {
      const values = listMultiples(chooseStep((to - from) / nticks), from, to);
      const labels = values.map((value) => value.toLocaleString('en', { maximumFractionDigits: 20 }));
      return { values, labels, layout: { nticks, exponentformat: 'none' } };
    })
    .filter(({ values }, i) => i === 0 || values.length > 1);
}

function listLogTicks(axis: ChartAxis, from: number, to: number): Ticks[] {
  const usePowers = from < -3.5 || to > 5;
  const format = (value: number): string => {
    if (!usePowers || value === 1) return String(value);
    const [mantissa, exponent] = value.toExponential().split('e').map(Number);
    return `${mantissa === 1 ? '' : `${mantissa}×`}10<sup>${String(exponent).replace('-', '−')}</sup>`;
  };
  const select = (mantissas: readonly number[], stride: number): number[] =>
    listMultiples(stride, Math.floor(from), to)
      .flatMap((exponent) => mantissas.map((mantissa) => Number(`${mantissa}e${exponent}`)))
      .filter((value) => toPosition(axis, value) >= from && toPosition(axis, value) <= to);
  return [
    ...(to - from < 1 ? listLinearTicks(10 ** from, 10 ** to).map(({ values }) => values) : []),
    ...(to - from < 2.5 ? [select([1, 2, 5], 1), select([1, 3], 1)] : []),
    ...[1, 2, 3, 5, 10, 50].map((stride) => select([1], stride)),
  ]
    .filter((values, i) => i === 0 || values.length > 1)
    .map((values) => fixTicks(values, values.map(format)));
}
