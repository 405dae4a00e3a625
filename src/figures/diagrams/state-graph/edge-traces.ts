import { findTerminalStates, type StateEdge, type StateGraph } from '../../../engines/explore/state-graph.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeLines } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import { HAIRLINE, INK } from '../../core/theme.js';
import { isFault } from './captions.js';
import { LEGEND_ONLY, type PixelLayout, roundPixels, TRACE_DEFAULTS } from './pixel-layout.js';

/** Faults are lighter than protocol steps, and all edges are lighter in a large graph. */
const [STEP, STEP_OF_MANY] = ['#5a5a5a', '#909090'];
const [FAULT, FAULT_OF_MANY] = ['#b0b0b0', '#c8c8c8'];
const [SOME, MANY] = [80, 200];

/** Draws faults under steps, and all arrowheads on top. Lines end at the centre of a state, and heads at its edge. */
export function drawEdges(graph: StateGraph, pixels: PixelLayout, faults: string): PlotlyPart[] {
  const { edges } = graph;
  const ends = new Set(findTerminalStates(graph));
  const routes = edges.map((edge, i) => ({ edge, route: pixels.routes[i] as readonly Point[] }));
  const many = edges.length > MANY;
  const width = many ? 1 : edges.length > SOME ? 1.6 : 2.2;
  const kinds = [
    {
      meta: 'fault',
      items: routes.filter(({ edge }) => isFault(edge)),
      color: many ? FAULT_OF_MANY : FAULT,
      dash: '5px,4px',
    },
    {
      meta: 'step',
      items: routes.filter(({ edge }) => !isFault(edge)),
      color: many ? STEP_OF_MANY : STEP,
      dash: 'solid',
    },
  ].filter(({ items }) => items.length > 0);
  const paths = kinds.map(({ meta, items, color, dash }) => ({
    ...TRACE_DEFAULTS,
    ...joinRoutes(items.map(({ route }) => route)),
    meta,
    mode: 'lines',
    name: meta,
    line: { color, width, dash },
  }));
  const heads = kinds.map(({ meta, items, color }) => ({
    ...TRACE_DEFAULTS,
    ...joinRoutes(items.map(({ route }) => route.slice(-2))),
    meta: `${meta} head`,
    mode: 'markers',
    name: meta,
    marker: {
      symbol: 'arrow',
      size: items.flatMap(() => [0, 4 + 4 * width, 0]),
      color,
      line: { width: 0 },
      opacity: 1,
      angleref: 'previous',
      standoff: items.flatMap(({ edge: { to } }) => [0, (ends.has(to) ? pixels.ring : pixels.size) / 2, 0]),
    },
  }));
  const legend = paths
    .filter(({ meta }) => meta === 'fault')
    .map((path) => ({ ...path, ...LEGEND_ONLY, meta: 'legend', name: faults, legendrank: 1002 }));
  return [...paths, ...heads, ...legend];
}

/** Joins polylines into one trace. */
function joinRoutes(routes: readonly (readonly Point[])[]): { readonly x: unknown[]; readonly y: unknown[] } {
  const along = (axis: 'x' | 'y') =>
    routes.flatMap((route) => [...route.map((spot) => roundPixels(spot[axis])), null]);
  return { x: along('x'), y: along('y') };
}

/** Invisible points that give the edges hover text. */
export function drawEdgeHoverPoints(
  { edges }: StateGraph,
  pixels: PixelLayout,
  describe: (edge: StateEdge) => string,
): PlotlyPart {
  const middles = pixels.routes.map(findMidpoint);
  return {
    ...TRACE_DEFAULTS,
    meta: 'hover',
    mode: 'markers',
    name: 'transitions',
    x: middles.map(({ x }) => roundPixels(x)),
    y: middles.map(({ y }) => roundPixels(y)),
    marker: { size: Math.min(12, pixels.size), opacity: 0 },
    hoverinfo: 'text',
    hovertext: edges.map((edge) => escapeLines(describe(edge))),
  };
}

function findMidpoint(route: readonly Point[]): Point {
  const at = (route.length - 1) / 2;
  const [a, b] = [route[Math.floor(at)] as Point, route[Math.ceil(at)] as Point];
  return { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
}

/** The arrow that marks the initial state. */
export function drawInitialArrow(pixels: PixelLayout): PlotlyPart {
  const { x, y } = pixels.states[0] as Point;
  return {
    ...TRACE_DEFAULTS,
    meta: 'first',
    mode: 'lines+markers',
    name: 'first state',
    x: [x - 40 - pixels.size / 2, x],
    y: [y, y],
    line: { color: INK, width: HAIRLINE },
    marker: {
      symbol: 'arrow',
      size: [0, 15],
      color: INK,
      line: { width: 0 },
      opacity: 1,
      angleref: 'previous',
      standoff: pixels.size / 2 + 1,
    },
  };
}
