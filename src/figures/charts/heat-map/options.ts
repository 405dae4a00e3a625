import { CHART_OPTIONS, type ChartOptions } from '../../core/options.js';
import type { Drawn } from '../curve.js';

export interface HeatMapOptions<R> extends Omit<ChartOptions, 'xType' | 'yType'> {
  /** The column along the x axis, and the one along the y axis: numbers, or words for a categorical axis. */
  readonly x: keyof R & string;
  readonly y: keyof R & string;
  /** What the colours tell, a share from 0 to 1 or a measure: a column's name, or a formula over a row. */
  readonly value: Drawn<R>;
  /** Draws a line between the cells for which this is true and those for which it is not. */
  readonly boundary?: (row: R) => boolean;
  /** What is on the side of the line where it is true, such as 'more than 3k nodes': for captions, and those who do not see it. */
  readonly boundaryLabel?: string;
  /** A column that makes a map of its own for each of its values, one beside the other: two or three. */
  readonly beside?: keyof R & string;
  /** Names the figure's files. Default: the columns, such as 'both-by-nodes-and-traitors'. */
  readonly name?: string;
  /** The values of the darkest and lightest colour, such as [90, 100] for rates. Default: as for `yRange` of a line chart. */
  readonly zRange?: readonly number[];
}

export const OPTIONS = [
  ...['x', 'y', 'value', 'boundary', 'boundaryLabel', 'beside', 'name', 'zRange'],
  // Each value has a row or column of its own, so the axes have no scale.
  ...CHART_OPTIONS.filter((name) => !name.endsWith('Type')),
];
