import type { Run } from '../../../engines/simulate/run.js';
import type { Point } from '../../core/geometry.js';
import { FAINT, HAIRLINE, INK, LINE, PAPER, seriesStyle } from '../../core/theme.js';
import type { DrawingBuilder } from './drawing-builder.js';

/** A run and the rectangle, in pixels, to draw it in. */
export interface SmallRun {
  readonly run: Run;
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
  /** The end of the time axis, in ms. */
  readonly until: number;
  /** The nodes to highlight, because their view is the same in the neighbouring picture. */
  readonly coloured: readonly number[];
}

/** The style of a view that two pictures share. */
export const SHARED_VIEW = seriesStyle(0);

/**
 * Draws a small space-time diagram with time running downwards: a line for each node, an arrow for each
 * delivered message, a cross for each lost one, and a dot for each decision.
 *
 * @returns a function that gives the position of a node at a time
 */
export function drawSmallRun(
  drawing: DrawingBuilder,
  given: SmallRun,
): (node: number, time: number) => Point {
  const { run, left, top, width, height, until, coloured } = given;
  const place = (node: number, time: number): Point => ({
    x: left + (width * (node + 0.5)) / run.nodes,
    y: top + (height * Math.min(time, until)) / until,
  });
  const isColoured = (node: number) => coloured.includes(node);
  for (let node = 0; node < run.nodes; node++) {
    const isTraitor = run.byzantine.includes(node);
    const stroke = isColoured(node)
      ? { meta: 'same', colour: SHARED_VIEW.colour, width: 2 * LINE }
      : {
          meta: 'node',
          colour: isTraitor ? FAINT : INK,
          width: HAIRLINE,
          dash: isTraitor ? '3px,5px' : 'solid',
        };
    drawing.line(stroke, place(node, 0), place(node, until));
  }
  for (const { from, to, sent, arrived, lost } of run.messages) {
    if (sent >= until) continue;
    const [start, end] = [place(from, sent), place(to, arrived ?? sent + 1)];
    if (!lost && arrived !== null && arrived <= until) {
      const colour = isColoured(to) ? SHARED_VIEW.colour : INK;
      // Stop the arrowhead at the edge of the node's line.
      const aside = 5 * Math.sign(start.x - end.x);
      drawing.line({ meta: 'arrived', colour, width: HAIRLINE, head: 13 }, start, {
        x: end.x + aside,
        y: end.y,
      });
    } else if (lost) {
      const middle = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 };
      drawing.line({ meta: 'lost', colour: FAINT, width: HAIRLINE }, start, middle);
      drawing.mark({ meta: 'lost', colour: FAINT, symbol: 'x-thin', size: 9 }, middle);
    }
  }
  for (const { node, time, decided } of run.events) {
    if (decided === undefined || time > until || run.byzantine.includes(node)) continue;
    drawing.mark(
      {
        meta: 'decides',
        colour: INK,
        symbol: 'circle',
        size: 13,
        fill: isColoured(node) ? SHARED_VIEW.colour : PAPER,
      },
      place(node, time),
    );
  }
  return place;
}
