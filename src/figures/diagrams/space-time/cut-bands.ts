import type { Run, RunMessage } from '../../../engines/simulate/run.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import type { Point } from '../../core/geometry.js';
import { type CutStyle, cutStyle } from '../../core/theme.js';
import type { AnalysedCut } from './analyse-cuts.js';
import { type CutTimes, interpolateCutTime } from './cut-lines.js';
import type { Arrow } from './message-arrows.js';

/** The width of a band, in pixels. */
const BAND = 14;
/** With several cuts, how far a band extends from the crossing point. */
const BAND_REACH = 30;

/**
 * Draws bands under the arrows that cross cuts, in one colour for messages in flight and another for orphans.
 * With several cuts, each band is short, so that it is clear which cut it belongs to.
 *
 * @param px converts (ms, node) coordinates to pixels
 */
export function drawCutBands(
  run: Run,
  arrows: readonly Arrow[],
  cuts: readonly AnalysedCut[],
  cutTimes: CutTimes,
  px: (spot: Point) => Point,
): PlotlyPart[] {
  const band = (meta: string, over: (cut: AnalysedCut) => readonly RunMessage[], { tint }: CutStyle) => {
    const under = cuts.flatMap((cut, i) => {
      const messages = new Set(over(cut));
      const items = arrows.filter((_, j) => messages.has(run.messages[j] as RunMessage));
      return cuts.length === 1
        ? items
        : items.flatMap((arrow) => clipNearCut(arrow, cutTimes[i] as CutTimes[number], px));
    });
    if (under.length === 0) return [];
    return [
      {
        type: 'scatter',
        mode: 'lines',
        meta,
        name: meta,
        showlegend: false,
        hoverinfo: 'skip',
        x: under.flatMap(({ from, to }) => [from.x, to.x, null]),
        y: under.flatMap(({ from, to }) => [from.y, to.y, null]),
        line: { color: tint, width: BAND },
      },
    ];
  };
  return [
    ...band('in channel', ({ channel }) => channel, cutStyle(true)),
    ...band('orphan', ({ orphans }) => orphans, cutStyle(false)),
  ];
}

/**
 * The part of an arrow near a cut. It is empty if they cross outside the window, and the whole arrow if they
 * never cross, as when a message reaches a crashed node before the cut.
 */
function clipNearCut(
  arrow: Arrow,
  cutTimes: readonly number[],
  px: (spot: Point) => Point,
): Pick<Arrow, 'from' | 'to'>[] {
  const { from, to, begins, ends } = arrow;
  const at = (t: number): Point => ({ x: from.x + t * (to.x - from.x), y: from.y + t * (to.y - from.y) });
  const beside = ({ x, y }: Point) => x < interpolateCutTime(cutTimes, y);
  const step = 1 / 256;
  const steps = Array.from({ length: 256 }, (_, i) => i * step);
  const meets = steps.find((t) => beside(at(t)) !== beside(at(t + step)));
  if (meets === undefined) return begins === undefined && ends === undefined ? [arrow] : [];
  const [tail, head] = [px(from), px(to)];
  const reach = BAND_REACH / Math.hypot(head.x - tail.x, head.y - tail.y);
  return [{ from: at(Math.max(0, meets - reach)), to: at(Math.min(1, meets + reach)) }];
}
