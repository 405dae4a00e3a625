import type { Run } from '../../../engines/simulate/run.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeLines, escapeMarkup } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import { type CutStyle, cutStyle } from '../../core/theme.js';
import type { AnalysedCut } from './analyse-cuts.js';

/*
 * A cut as a line from above the first node's line to below the last one's. Where it comes to a node's line it is upright:
 * so it is seen between which events it passes, and it looks like no arrow.
 */

const LINE = 4;
/** Pieces of the line from one node to the next. */
const PIECES = 32;

/** For each cut and each node the time at which the one passes the line of the other. */
export type CutTimes = readonly (readonly number[])[];

/**
 * Where cuts pass the nodes' lines: at their times, where they have some. Else in the middle between a node's last event before the cut and its first one after it.
 * Where both happen at the same time it goes through their mark. A cut by itself is straight where there is a moment at
 * which all nodes stood so. Several cuts in one gap share it evenly, in the order in which they go over the whole picture.
 *
 * @param run the whole run
 * @param from when the lines of nodes begin, a little before the first event
 * @param to when they end, a little after the last
 */
export function computeCutTimes(run: Run, cuts: readonly AnalysedCut[], from: number, to: number): CutTimes {
  return betweenEvents(run, cuts, from, to).map(
    (times, i) => cuts[i]?.at?.map((ms) => Math.min(ms ?? to, to)) ?? times,
  );
}

function betweenEvents(run: Run, cuts: readonly AnalysedCut[], from: number, to: number): CutTimes {
  const gaps = cuts.map(({ cut }) =>
    cut.map((place, node): readonly [number, number] => {
      const own = run.events.filter((event) => event.node === node);
      const next = place === null ? own.length : own.findIndex(({ index }) => index === place);
      return [own[next - 1]?.time ?? from, own[next]?.time ?? to];
    }),
  );
  const [only = []] = gaps;
  const [low, high] = [Math.max(...only.map(([last]) => last)), Math.min(...only.map(([, first]) => first))];
  if (gaps.length === 1 && low < high) return [only.map(() => (low + high) / 2)];
  const middle = gaps.map((gap) => gap.reduce((sum, [last, first]) => sum + last + first, 0));
  const goesFirst = (i: number, j: number) =>
    middle[i] === middle[j] ? i < j : (middle[i] as number) < (middle[j] as number);
  return gaps.map((gap, i) =>
    gap.map(([last, first], node) => {
      const place = (j: number) => cuts[j]?.cut[node];
      const sharing = cuts.flatMap((_, j) => (place(j) === place(i) ? [j] : []));
      const rank = 1 + sharing.filter((j) => goesFirst(j, i)).length;
      return last + (rank / (sharing.length + 1)) * (first - last);
    }),
  );
}

/** When the line of a cut is at that height, where the first node's line is at 0 and the next ones at 1, 2, … */
export function timeAt(passages: readonly number[], y: number): number {
  const height = Math.min(Math.max(y, 0), passages.length - 1);
  const node = Math.floor(height);
  const above = passages[node] as number;
  const t = height - node;
  // Upright at both ends.
  return above + t * t * (3 - 2 * t) * ((passages[node + 1] ?? above) - above);
}

/**
 * The line of a cut, piece by piece.
 *
 * @param passages the times at which it passes the nodes' lines
 * @param above how far it begins above the first node's line
 * @param below how far it ends below the last one's
 */
export function buildCutLine(passages: readonly number[], above: number, below: number): Point[] {
  const last = passages.length - 1;
  const between = Array.from({ length: last * PIECES + 1 }, (_, i) => i / PIECES);
  return [-above, ...between, last + below].map((y) => ({ x: timeAt(passages, y), y }));
}

/** The lines of cuts, each with its words for who points at it. */
export function cutTraces(
  cuts: readonly AnalysedCut[],
  drawn: readonly (readonly Point[])[],
  words: readonly string[],
): PlotlyPart[] {
  return cuts.map((cut, i) => {
    const { colour, dash } = styleOf(cut);
    const spots = drawn[i] as readonly Point[];
    return {
      type: 'scatter',
      mode: 'lines',
      meta: 'cut line',
      name: escapeMarkup(cut.name),
      showlegend: false,
      hoverinfo: 'text',
      // A box under the pointer is no wider than the page.
      hovertext: escapeLines((words[i] as string).replace(/([:;.]) /g, '$1\n')),
      x: spots.map(({ x }) => x),
      y: spots.map(({ y }) => y),
      // Else plotly would leave out points, and the line would have corners.
      line: { color: colour, width: LINE, dash, simplify: false },
    };
  });
}

export const styleOf = ({ orphans }: AnalysedCut): CutStyle => cutStyle(orphans.length === 0);
