import { findTerminalStates, type StateEdge, type StateGraph } from '../../../engines/explore/state-graph.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeMarkup } from '../../core/format-text.js';
import type { Point, Segment } from '../../core/geometry.js';
import { HAIRLINE, INK, PAPER } from '../../core/theme.js';
import { createPathTrace, createTrace } from '../../core/traces.js';
import { LabelPlacer } from '../label-placement.js';
import { isFault } from './captions.js';
import type { Classes, StateClass } from './classify-states.js';
import type { PixelLayout } from './layout.js';

const TRACE_DEFAULTS = { cliponaxis: false, showlegend: false };

/** Rounds to hundredths of a pixel, to keep notebooks small. */
const roundPixels = (px: number): number => Math.round(px * 100) / 100;

const roundPoints = (points: readonly Point[]): Point[] =>
  points.map(({ x, y }) => ({ x: roundPixels(x), y: roundPixels(y) }));

/** A trace for each class of states, and rings around terminal states. */
export function drawStates(
  graph: StateGraph,
  { classes, classByState }: Classes,
  pixels: PixelLayout,
  describe: (state: number, group: StateClass) => string,
): PlotlyPart[] {
  const selectStates = (test: (state: number) => boolean): number[] => [...graph.states.keys()].filter(test);
  const locate = (state: number): Point => pixels.states[state] as Point;
  const drawClass = (group: StateClass): PlotlyPart => {
    const states = selectStates((i) => classByState[i] === group);
    return createTrace(roundPoints(states.map(locate)), {
      ...TRACE_DEFAULTS,
      meta: 'state',
      mode: 'markers',
      name: escapeMarkup(group.name),
      showlegend: true,
      marker: {
        symbol: group.symbol,
        size: pixels.size,
        color: group.colour,
        line: { color: INK, width: pixels.outline },
        opacity: 1,
      },
      hover: states.map((i) => describe(i, group)),
    });
  };
  return [
    ...drawTerminalRings(findTerminalStates(graph).map(locate), pixels),
    ...classes.map(drawClass),
    ...drawEllipses(selectStates((i) => !graph.states[i]?.expanded).map(locate), pixels),
  ];
}

/** The rings around terminal states, and their legend entry. */
function drawTerminalRings(states: readonly Point[], { outline, ring }: PixelLayout): PlotlyPart[] {
  if (states.length === 0) return [];
  const common = { ...TRACE_DEFAULTS, mode: 'markers', name: 'terminal' };
  const marker = { line: { color: INK, width: outline }, opacity: 1 };
  return [
    createTrace(roundPoints(states), {
      ...common,
      meta: 'end',
      marker: { ...marker, color: PAPER, symbol: 'circle', size: ring },
    }),
    createTrace([null], {
      ...common,
      meta: 'legend',
      showlegend: true,
      legendrank: 1001,
      marker: { ...marker, color: INK, symbol: 'circle-open-dot', size: 16 },
    }),
  ];
}

/** Three dots after each state that was not expanded. */
function drawEllipses(states: readonly Point[], { size }: PixelLayout): PlotlyPart[] {
  if (states.length === 0) return [];
  const points = states.map(({ x, y }) => ({ x: x + size / 2 + 3, y }));
  return [
    createTrace(roundPoints(points), {
      ...TRACE_DEFAULTS,
      meta: 'open',
      mode: 'text',
      name: 'not searched further',
      text: states.map(() => '…'),
      textposition: 'middle right',
      textfont: { size: Math.max(12, size), color: INK },
    }),
  ];
}

/** Faults are lighter than protocol steps, and all edges are lighter in a large graph. */
const STEP_COLOUR = '#5a5a5a';
const LIGHT_STEP_COLOUR = '#909090';
const FAULT_COLOUR = '#b0b0b0';
const LIGHT_FAULT_COLOUR = '#c8c8c8';
/** With more edges than these, lines get thinner. */
const MEDIUM_GRAPH_EDGES = 80;
const LARGE_GRAPH_EDGES = 200;

/** Draws faults under steps, and all arrowheads on top. Lines end at the centre of a state, and heads at its edge. */
export function drawEdges(graph: StateGraph, pixels: PixelLayout, faults: string): PlotlyPart[] {
  const { edges } = graph;
  const ends = new Set(findTerminalStates(graph));
  const routes = edges.map((edge, i) => ({ edge, route: roundPoints(pixels.routes[i] as readonly Point[]) }));
  const isLarge = edges.length > LARGE_GRAPH_EDGES;
  const width = isLarge ? 1 : edges.length > MEDIUM_GRAPH_EDGES ? 1.6 : 2.2;
  const kinds = [
    {
      meta: 'fault',
      items: routes.filter(({ edge }) => isFault(edge)),
      color: isLarge ? LIGHT_FAULT_COLOUR : FAULT_COLOUR,
      dash: '5px,4px',
    },
    {
      meta: 'step',
      items: routes.filter(({ edge }) => !isFault(edge)),
      color: isLarge ? LIGHT_STEP_COLOUR : STEP_COLOUR,
      dash: 'solid',
    },
  ].filter(({ items }) => items.length > 0);
  const paths = kinds.map(({ meta, items, color, dash }) =>
    createPathTrace(
      items.map(({ route }) => route),
      {
        ...TRACE_DEFAULTS,
        meta,
        mode: 'lines',
        name: meta,
        line: { color, width, dash },
      },
    ),
  );
  const heads = kinds.map(({ meta, items, color }) =>
    createPathTrace(
      items.map(({ route }) => route.slice(-2)),
      {
        ...TRACE_DEFAULTS,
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
          standoff: items.flatMap(({ edge: { to } }) => [
            0,
            (ends.has(to) ? pixels.ring : pixels.size) / 2,
            0,
          ]),
        },
      },
    ),
  );
  const legend = paths
    .filter(({ meta }) => meta === 'fault')
    .map(({ line }) =>
      createTrace([null], {
        ...TRACE_DEFAULTS,
        meta: 'legend',
        mode: 'lines',
        name: faults,
        showlegend: true,
        legendrank: 1002,
        line,
      }),
    );
  return [...paths, ...heads, ...legend];
}

/** Invisible points that give the edges hover text. */
export function drawEdgeHoverPoints(
  { edges }: StateGraph,
  pixels: PixelLayout,
  describe: (edge: StateEdge) => string,
): PlotlyPart {
  return createTrace(roundPoints(pixels.routes.map(findMidpoint)), {
    ...TRACE_DEFAULTS,
    meta: 'hover',
    mode: 'markers',
    name: 'transitions',
    marker: { size: Math.min(12, pixels.size), opacity: 0 },
    hover: edges.map((edge) => describe(edge)),
  });
}

function findMidpoint(route: readonly Point[]): Point {
  const at = (route.length - 1) / 2;
  const [a, b] = [route[Math.floor(at)] as Point, route[Math.ceil(at)] as Point];
  return { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
}

/** The arrow that marks the initial state. */
export function drawInitialArrow(pixels: PixelLayout): PlotlyPart {
  const { x, y } = pixels.states[0] as Point;
  const tail = { x: x - 40 - pixels.size / 2, y };
  return createTrace([tail, { x, y }], {
    ...TRACE_DEFAULTS,
    meta: 'first',
    mode: 'lines+markers',
    name: 'first state',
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
  });
}

/** Light enough to lie under an arrow, and unlike the colours of the first decided values. */
const BAND_COLOURS = ['#f4a582', '#c2a5e0', '#b8b8b8', '#9fd8ef'];

/**
 * Groups the indices of the edges that leave the bivalent states by their label. A large graph has no room for labels on
 * its arrows, so the legend names these. The result is empty if there are more labels than colours.
 */
export function groupDecisiveEdges(
  edges: readonly StateEdge[],
  { classByState }: Classes,
  describe: (edge: StateEdge) => string,
): Map<string, number[]> {
  const decisive = edges.flatMap(({ from, to }, i) =>
    classByState[from]?.isBivalent && !classByState[to]?.isBivalent ? [i] : [],
  );
  const groups = groupBy(decisive, (i) => describe(edges[i] as StateEdge));
  return groups.size > BAND_COLOURS.length ? new Map() : groups;
}

export function drawDecisiveEdges(
  groups: ReadonlyMap<string, number[]>,
  { routes }: PixelLayout,
): PlotlyPart[] {
  return [...groups].map(([label, edges], group) => {
    const paths = edges.map((i) => roundPoints(routes[i] ?? []));
    return createPathTrace(paths, {
      ...TRACE_DEFAULTS,
      meta: 'decisive',
      mode: 'lines',
      name: escapeMarkup(label),
      showlegend: true,
      legendrank: 2000,
      line: { color: BAND_COLOURS[group], width: 13 },
    });
  });
}

const LABEL_SIZE = 15;
const FAULT_LABEL_COLOUR = '#6a6a6a';

/** Labels the edges of a small graph, where the labels fit. */
export function drawEdgeLabels(
  edges: readonly StateEdge[],
  pixels: PixelLayout,
  describe: (edge: StateEdge) => string,
): PlotlyPart[] {
  if (!pixels.labelled) return [];
  const texts = edges.flatMap((edge, i) => {
    const place = chooseLabelSegment(pixels.routes[i] as readonly Point[], pixels.isForward(i));
    return edge.from === edge.to ? [] : [{ edge, text: describe(edge), group: String(i), ...place }];
  });
  const boxes = new LabelPlacer({
    left: 4,
    top: pixels.above,
    right: pixels.width - 4,
    bottom: pixels.height - 4,
    size: LABEL_SIZE,
    nodeLines: texts.flatMap(({ others }) => others),
    marks: pixels.states,
  }).placeAlongArrows(texts);
  return texts.flatMap(({ edge, text }, i): PlotlyPart[] => {
    const box = boxes[i] ?? null;
    if (box === null) return [];
    const font = { size: LABEL_SIZE, color: isFault(edge) ? FAULT_LABEL_COLOUR : INK };
    const [x, y, textangle] = [box.x, box.y, (box.angle * 180) / Math.PI].map(roundPixels);
    const anchors = { xref: 'x', yref: 'y', xanchor: 'center', yanchor: 'middle' };
    return [{ text: escapeMarkup(text), showarrow: false, ...anchors, x, y, textangle, font }];
  });
}

/** Chooses the left-to-right segment of an edge that its label follows. The other segments are obstacles. */
function chooseLabelSegment(
  route: readonly Point[],
  isForward: boolean,
): { readonly arrow: Segment; readonly others: Segment[] } {
  const segments = route.slice(1).map((to, i): Segment => [route[i] as Point, to]);
  if (isForward) {
    const lengths = segments.map(([a, b]) => Math.hypot(b.x - a.x, b.y - a.y));
    const longest = lengths.indexOf(Math.max(...lengths));
    return { arrow: segments[longest] as Segment, others: segments.filter((_, i) => i !== longest) };
  }
  // For an arc, use the tangent at its apex.
  const [begin, end] = [Math.floor(route.length / 4), Math.ceil((route.length - 1) * 0.75)];
  const [first, last] = [route[begin] as Point, route[end] as Point];
  const [a, b] = first.x <= last.x ? [first, last] : [last, first];
  const top = route[Math.floor(route.length / 2)] as Point;
  const [dx, dy] = [top.x - (a.x + b.x) / 2, top.y - (a.y + b.y) / 2];
  const moved = ({ x, y }: Point): Point => ({ x: x + dx, y: y + dy });
  return { arrow: [moved(a), moved(b)], others: segments };
}
