import type { Run } from '../../../engines/simulate/run.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeLines, escapeMarkup } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import { type CutStyle, cutStyle } from '../../core/theme.js';
import type { AnalysedCut } from './analyse-cuts.js';

/*
 * A cut is a smooth curve that is vertical at each node's line. That shows which events it separates, and
 * distinguishes it from an arrow.
 */

const LINE = 4;
/** The number of segments between two nodes. */
const SEGMENTS = 32;

/** For each cut, the times at which it crosses the nodes' lines. */
export type CutTimes = readonly (readonly number[])[];

/**
 * Computes where cuts cross the nodes' lines. A timed cut uses its own times. Others pass midway between a
 * node's last event before the cut and its first one after it, or through their marker if they are
 * simultaneous. A single cut is straight if possible. Several cuts in one gap are spaced evenly, in their
 * overall order.
 *
 * @param run the whole run
 * @param from the start of the node lines, just before the first event
 * @param to their end, just after the last
 */
export function computeCutTimes(run: Run, cuts: readonly AnalysedCut[], from: number, to: number): CutTimes {
  return placeBetweenEvents(run, cuts, from, to).map(
    (times, i) => cuts[i]?.at?.map((ms) => Math.min(ms ?? to, to)) ?? times,
  );
}

function placeBetweenEvents(run: Run, cuts: readonly AnalysedCut[], from: number, to: number): CutTimes {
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

/** The time of a cut's curve at height `y`, where node i is at y = i. */
export function interpolateCutTime(cutTimes: readonly number[], y: number): number {
  const height = Math.min(Math.max(y, 0), cutTimes.length - 1);
  const node = Math.floor(height);
  const above = cutTimes[node] as number;
  const t = height - node;
  // Smoothstep interpolation, which is vertical at both ends.
  return above + t * t * (3 - 2 * t) * ((cutTimes[node + 1] ?? above) - above);
}

/** The points of a cut's curve, which extends `above` the first node's line and `below` the last. */
export function buildCutLine(cutTimes: readonly number[], above: number, below: number): Point[] {
  const last = cutTimes.length - 1;
  const between = Array.from({ length: last * SEGMENTS + 1 }, (_, i) => i / SEGMENTS);
  return [-above, ...between, last + below].map((y) => ({ x: interpolateCutTime(cutTimes, y), y }));
}

/** The traces of the cuts, with `descriptions` as hover text. */
export function drawCuts(
  cuts: readonly AnalysedCut[],
  drawn: readonly (readonly Point[])[],
  descriptions: readonly string[],
): PlotlyPart[] {
  return cuts.map((cut, i) => {
    const { colour, dash } = getCutStyle(cut);
    const spots = drawn[i] as readonly Point[];
    return {
      type: 'scatter',
      mode: 'lines',
      meta: 'cut line',
      name: escapeMarkup(cut.name),
      showlegend: false,
      hoverinfo: 'text',
      // Wrap the hover text so that it fits the page.
      hovertext: escapeLines((descriptions[i] as string).replace(/([:;.]) /g, '$1\n')),
      x: spots.map(({ x }) => x),
      y: spots.map(({ y }) => y),
      // Simplifying would give the curve corners.
      line: { color: colour, width: LINE, dash, simplify: false },
    };
  });
}

export const getCutStyle = ({ orphans }: AnalysedCut): CutStyle => cutStyle(orphans.length === 0);
