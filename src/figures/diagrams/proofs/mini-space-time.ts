import type { Run } from '../../../engines/simulate/run.js';
import type { Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import {
  interpolate,
  listSegments,
  measurePath,
  type Point,
  type Segment,
  walkPath,
} from '../../core/geometry.js';
import { DECISION, FAINT, HAIRLINE, INK, LINE, seriesStyle } from '../../core/theme.js';
import { LabelPlacer } from '../label-placement.js';
import { routeArrows } from '../space-time/route-arrows.js';
import type { DrawingBuilder } from './drawing-builder.js';

/** A run and the rectangle, in pixels, to draw it in. The first and last node lie on its edges. */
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
  /** Labels the messages that the highlighted nodes receive. Default: no labels. */
  readonly label?: (message: Value) => string;
}

/** The style of a view that two pictures share. */
export const SHARED_VIEW = seriesStyle(0);

/** The largest distance between simultaneous copies of a message, in pixels. */
const STAGGER = 36;
const LABEL_SIZE = 16;

/**
 * Draws a small space-time diagram: a line for each node, an arrow for each delivered message, a cross for each
 * lost one, and a star for each decision. Messages that share a channel and a time are staggered.
 *
 * @returns the x of the last delivery
 */
export function drawSmallRun(drawing: DrawingBuilder, given: SmallRun): number {
  const { run, left, top, width, height, until, coloured, label } = given;
  // Unlabelled arrows read best when they are steep.
  const unit = Math.min(width / until, label ? Infinity : 1.4 * height);
  const place = (node: number, time: number, shift = 0): Point => ({
    x: left + unit * Math.min(time, until) + shift,
    y: top + (height * node) / Math.max(1, run.nodes - 1),
  });
  const isColoured = (node: number) => coloured.includes(node);
  const nodeLines = Array.from(
    { length: run.nodes },
    (_, node): Segment => [place(node, 0), place(node, 0, width)],
  );
  for (const [node, line] of nodeLines.entries()) {
    const isFaulty = run.byzantine.includes(node) || run.end.nodes[node]?.crashed === true;
    const stroke = isColoured(node)
      ? { meta: 'same', colour: SHARED_VIEW.colour, width: 2 * LINE }
      : {
          meta: 'node',
          colour: isFaulty ? FAINT : INK,
          width: HAIRLINE,
          dash: isFaulty ? '3px,5px' : 'solid',
        };
    drawing.line(stroke, ...line);
  }

  const shown = run.messages.filter(
    ({ sent, lost, arrived }) => sent < until && (lost || (arrived ?? Infinity) <= until),
  );
  const arrows = [...groupBy(shown, ({ from, to, sent }) => `${from} ${to} ${sent}`).values()].flatMap(
    (copies) =>
      copies.map((message, i) => {
        const { from, to, sent, arrived, lost } = message;
        // Copies must not seem to arrive after the replies to them were sent.
        const room = shown.some((other) => other.sent > sent) ? 0.8 * unit : width - unit * (sent + 1);
        const shift = i * Math.min(STAGGER, room / copies.length);
        const [start, end] = [place(from, sent, shift), place(to, arrived ?? sent + 1, shift)];
        // An arrowhead stops at the edge of the node's line.
        const ends = lost
          ? [0.5, 0.35, 0.65].map((part) => interpolate(start, end, part))
          : [{ x: end.x, y: end.y + 4 * Math.sign(start.y - end.y) }];
        return { message, from: start, ends, isLoose: lost };
      }),
  );
  const decisions = run.events.filter(
    ({ node, time, decided }) => decided !== undefined && time <= until && !run.byzantine.includes(node),
  );
  const marks = decisions.map(({ node, time }) => place(node, time));
  const paths = routeArrows(arrows, { events: marks, labels: [], lines: [] });
  for (const [i, { message }] of arrows.entries()) {
    const path = paths[i] as Point[];
    if (message.lost) {
      drawing.line({ meta: 'lost', colour: FAINT, width: HAIRLINE }, ...path);
      drawing.mark({ meta: 'lost', colour: INK, symbol: 'x-thin', size: 9 }, path.at(-1) as Point);
    } else {
      const colour = isColoured(message.to) ? SHARED_VIEW.colour : label ? FAINT : INK;
      drawing.line({ meta: 'arrived', colour, width: HAIRLINE, head: 13 }, ...path);
    }
  }
  for (const spot of marks)
    drawing.mark({ meta: 'decides', colour: INK, symbol: 'star', size: 18, fill: DECISION }, spot);

  const region = { left: left - 8, right: left + width, top, bottom: top + height };
  const texts = arrows.map(({ message: { message, to } }, i) => ({
    text: label && isColoured(to) ? label(message) : '',
    // The arrows of a round cross in the middle, so labels go near the sender.
    arrow: [0, 0.42].map((part) => walkPath(paths[i] as Point[], part * measurePath(paths[i] as Point[]))),
    group: String(i),
  }));
  for (const box of new LabelPlacer({
    ...region,
    size: LABEL_SIZE,
    nodeLines: [...nodeLines, ...paths.flatMap(listSegments)],
    marks,
  }).placeAlongArrows(texts)) {
    if (box !== null) drawing.label(box, SHARED_VIEW.text);
  }
  return Math.max(left, ...arrows.flatMap(({ isLoose, ends }) => (isLoose ? [] : ends.map(({ x }) => x))));
}
