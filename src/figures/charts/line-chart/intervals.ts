import type { PlotlyPart } from '../../core/figure-types.js';
import { HAIRLINE } from '../../core/theme.js';
import type { ChartPoint } from './series.js';

/**
 * The error bars of a trace, along each axis on which its points have intervals.
 *
 * @param cap the half-width of the ends, in pixels. On a marker, they would be all that shows of a small interval.
 */
export function drawIntervals(points: readonly ChartPoint[], colour: string, cap = 0): PlotlyPart {
  const common = { type: 'data', symmetric: false, color: colour, thickness: HAIRLINE, width: cap };
  return {
    ...(points.some(({ low }) => low !== undefined) && {
      error_y: {
        ...common,
        array: points.map(({ y, high = y }) => high - y),
        arrayminus: points.map(({ y, low = y }) => y - low),
      },
    }),
    ...(points.some(({ across }) => across) && {
      error_x: {
        ...common,
        array: points.map(({ x, across }) => (across?.high ?? x) - x),
        arrayminus: points.map(({ x, across }) => x - (across?.low ?? x)),
      },
    }),
  };
}
