import { coordCenter, decrossTwoLayer, graph as emptyGraph, layeringSimplex, sugiyama } from 'd3-dag';
import type { StateEdge } from '../../../engines/explore/state-graph.js';
import { stronglyConnectedComponents } from '../../../util/algorithms/strongly-connected-components.js';
import type { Point } from '../../core/geometry.js';
import { textWidth } from '../../core/text-layout.js';
import { FONT_SIZE, MARGIN, MAX_WIDTH, WIDTH } from '../../core/theme.js';

/** `depth` is the distance from the initial state. */
interface Graph {
  readonly states: readonly { readonly depth: number }[];
  readonly edges: readonly { readonly from: number; readonly to: number }[];
}

/** Positions of states on a grid with unit spacing: columns from the left, rows from the top. */
interface Layout {
  readonly states: readonly Point[];
  /** The polyline of each edge, including its ends; null for a back edge or self-loop. */
  readonly routes: readonly (readonly Point[] | null)[];
  readonly columns: number;
  readonly rows: number;
}

/** Passes of crossing reduction. More gain nothing at 300 states. */
const PASSES = 24;

/**
 * Computes a layered layout with the initial state on the left, few crossings and centred columns. Back edges
 * are left out.
 *
 * Source: K. Sugiyama, S. Tagawa and M. Toda, "Methods for visual understanding of hierarchical system structures",
 * IEEE Transactions on Systems, Man, and Cybernetics 11 (1981).
 */
export function layOutGraph(graph: Graph): Layout {
  const forward = findForwardEdges(graph);
  const drawn = emptyGraph<number, number>();
  const nodes = graph.states.map((_, i) => drawn.node(i));
  const links = graph.edges.map(({ from, to }, i) => {
    const [source, target] = [nodes[from], nodes[to]];
    return forward[i] && source && target ? drawn.link(source, target, i) : null;
  });
  const { width, height } = sugiyama()
    .layering(layeringSimplex())
    .decross(decrossTwoLayer().passes(PASSES))
    .coord(coordCenter())
    .nodeSize([1, 1])
    .gap([0, 0])(drawn);
  // d3-dag draws from the top; node centres are half a unit from the edge.
  const transpose = (x: number, y: number): Point => ({ x: y - 0.5, y: x - 0.5 });
  return {
    states: nodes.map(({ x, y }) => transpose(x, y)),
    routes: links.map((link) => link?.points.map(([x, y]) => transpose(x, y)) ?? null),
    columns: Math.round(height),
    rows: width,
  };
}

/**
 * Selects an acyclic subset of edges that still reaches every state: those that leave a strongly connected
 * component or increase the depth.
 */
function findForwardEdges({ states, edges }: Graph): boolean[] {
  const successors = states.map((): number[] => []);
  for (const { from, to } of edges) successors[from]?.push(to);
  const componentOf = new Map(
    stronglyConnectedComponents(successors).flatMap((items, i) => items.map((state) => [state, i])),
  );
  const depth = (state: number): number => states[state]?.depth ?? 0;
  return edges.map(
    ({ from, to }) => componentOf.get(from) !== componentOf.get(to) || depth(to) > depth(from),
  );
}

/** Column and row spacing in a small graph. Labels need taller rows. */
const COLUMN_WIDTH = 150;
const ROW_HEIGHT = 56;
const LABELLED_ROW_HEIGHT = 80;
/**
 * A larger graph is compressed to this height and to MAX_WIDTH until its states would touch; then the picture
 * grows.
 */
const MAX_HEIGHT = 760;
const MIN_COLUMN_WIDTH = 18;
const MIN_ROW_HEIGHT = 15;
const MAX_DOT_SIZE = 20;
const MIN_DOT_SIZE = 8;
/** With more edges than this, few labels would fit. */
const MAX_LABELLED = 30;
/** Holds the arrow to the initial state. */
const LEFT_MARGIN = 76;
const RIGHT_MARGIN = 40;
const PADDING = 30;

/** Sizes the graph, and gives the positions of its states and edges in pixels from the top left corner. */
export class PixelLayout {
  readonly width: number;
  readonly height: number;
  /** The height of the legend. */
  readonly above: number;
  /** The diameter of a state. */
  readonly size: number;
  /** The width of a state's outline. */
  readonly outline: number;
  /** The diameter of the ring around a terminal state. */
  readonly ring: number;
  /** Whether edges get labels. */
  readonly labelled: boolean;
  readonly states: readonly Point[];
  /** The polyline of each edge. */
  readonly routes: readonly (readonly Point[])[];
  private readonly layout: Layout;
  private readonly top: number;
  private readonly column: number;
  private readonly row: number;

  constructor(layout: Layout, edges: readonly StateEdge[], legend: readonly string[]) {
    this.layout = layout;
    const columns = Math.max(1, layout.columns - 1);
    const widthOf = (column: number): number => LEFT_MARGIN + RIGHT_MARGIN + column * columns;
    this.width = Math.max(WIDTH, Math.min(MAX_WIDTH, widthOf(COLUMN_WIDTH)), widthOf(MIN_COLUMN_WIDTH));
    this.column = (this.width - LEFT_MARGIN - RIGHT_MARGIN) / columns;
    this.labelled = edges.length <= MAX_LABELLED;
    const share = MAX_HEIGHT / Math.max(1, layout.rows - 1);
    this.row = Math.max(MIN_ROW_HEIGHT, Math.min(this.labelled ? LABELLED_ROW_HEIGHT : ROW_HEIGHT, share));
    this.size = Math.min(MAX_DOT_SIZE, Math.max(MIN_DOT_SIZE, 0.6 * Math.min(this.row, this.column)));
    this.outline = this.size > 11 ? 2 : 1.3;
    this.ring = 1.25 * this.size + 3 * this.outline;
    const entries = legend.reduce((sum, name) => sum + textWidth(name, FONT_SIZE) + 62, 0);
    this.above = MARGIN.t + 30 * Math.ceil(entries / (this.width - 2 * MARGIN.r));
    // Edges may extend above and below all states.
    const routes = edges.map((edge, i) => this.routeEdge(0, edge, i));
    const heights = [layout.states.map((point) => this.px(0, point)), ...routes].flat().map(({ y }) => y);
    this.top = this.above + PADDING - Math.min(...heights);
    this.height = Math.ceil(this.top + Math.max(...heights) + PADDING);
    this.states = layout.states.map((point) => this.px(this.top, point));
    this.routes = edges.map((edge, i) => this.routeEdge(this.top, edge, i));
  }

  /** False for a back edge or self-loop. */
  isForward(edge: number): boolean {
    return this.layout.routes[edge] !== null;
  }

  private px(top: number, { x, y }: Point): Point {
    return { x: LEFT_MARGIN + x * this.column, y: top + y * this.row };
  }

  /** The polyline from the layout, an arc for a back edge, or a loop. */
  private routeEdge(top: number, { from, to }: StateEdge, i: number): readonly Point[] {
    const route = this.layout.routes[i];
    if (route) return route.map((point) => this.px(top, point));
    const at = (state: number): Point => this.px(top, this.layout.states[state] as Point);
    return from === to ? traceLoop(at(from), this.size) : traceArc(at(from), at(to));
  }
}

const CURVE_SEGMENTS = 16;

/** A curve that bulges to the right of its direction of travel. */
function traceArc(from: Point, to: Point): Point[] {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy) || 1;
  const off = Math.max(16, 0.14 * length);
  return sampleCurve((t) => {
    const out = (off * 4 * t * (1 - t)) / length;
    return { x: from.x + t * dx - out * dy, y: from.y + t * dy + out * dx };
  });
}

/** A teardrop-shaped loop above a point. */
function traceLoop({ x, y }: Point, size: number): Point[] {
  const [across, up] = [1.7 * size, 2.6 * size];
  return sampleCurve((t) => {
    const side = 3 * t * (1 - t);
    return { x: x + across * side * (2 * t - 1), y: y - up * side };
  });
}

const sampleCurve = (at: (t: number) => Point): Point[] =>
  Array.from({ length: CURVE_SEGMENTS + 1 }, (_, i) => at(i / CURVE_SEGMENTS));
