import type { StateEdge } from '../../../engines/explore/state-graph.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeMarkup } from '../../core/format-text.js';
import type { Point, Segment } from '../../core/geometry.js';
import { INK } from '../../core/theme.js';
import { placeTexts } from '../label-placement.js';
import { isFault } from './captions.js';
import type { PixelLayout } from './pixel-layout.js';

const SIZE = 15;
const FAULT = '#6a6a6a';

/** Labels the edges of a small graph, where the labels fit. */
export function edgeLabels(
  edges: readonly StateEdge[],
  sheet: PixelLayout,
  told: (edge: StateEdge) => string,
): PlotlyPart[] {
  if (!sheet.labelled) return [];
  const texts = edges.flatMap((edge, i) => {
    const place = placeOf(sheet.ways[i] as readonly Point[], sheet.leadsOn(i));
    return edge.from === edge.to ? [] : [{ edge, text: told(edge), group: String(i), ...place }];
  });
  const { arrows: boxes } = placeTexts(texts, [], {
    left: 4,
    top: sheet.above,
    right: sheet.width - 4,
    bottom: sheet.height - 4,
    size: SIZE,
    nodeLines: texts.flatMap(({ others }) => others),
    marks: sheet.states,
  });
  return texts.flatMap(({ edge, text }, i): PlotlyPart[] => {
    const box = boxes[i] ?? null;
    if (box === null) return [];
    const font = { size: SIZE, color: isFault(edge) ? FAULT : INK };
    const [x, y, textangle] = [box.x, box.y, (box.angle * 180) / Math.PI].map(
      (n) => Math.round(n * 100) / 100,
    );
    const anchors = { xref: 'x', yref: 'y', xanchor: 'center', yanchor: 'middle' };
    return [{ text: escapeMarkup(text), showarrow: false, ...anchors, x, y, textangle, font }];
  });
}

/** Chooses the left-to-right segment of an edge that its label follows. The other segments are obstacles. */
function placeOf(
  way: readonly Point[],
  leadsOn: boolean,
): { readonly arrow: Segment; readonly others: Segment[] } {
  const segments = way.slice(1).map((to, i): Segment => [way[i] as Point, to]);
  if (leadsOn) {
    const lengths = segments.map(([a, b]) => Math.hypot(b.x - a.x, b.y - a.y));
    const longest = lengths.indexOf(Math.max(...lengths));
    return { arrow: segments[longest] as Segment, others: segments.filter((_, i) => i !== longest) };
  }
  // For an arc, use the tangent at its apex.
  const [begin, end] = [Math.floor(way.length / 4), Math.ceil((way.length - 1) * 0.75)];
  const [a, b] = [way[begin] as Point, way[end] as Point].sort((one, other) => one.x - other.x) as [
    Point,
    Point,
  ];
  const top = way[Math.floor(way.length / 2)] as Point;
  const [dx, dy] = [top.x - (a.x + b.x) / 2, top.y - (a.y + b.y) / 2];
  const moved = ({ x, y }: Point): Point => ({ x: x + dx, y: y + dy });
  return { arrow: [moved(a), moved(b)], others: segments };
}
