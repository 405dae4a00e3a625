import type { StateEdge } from '../../../engines/explore/state-graph.js';
import type { Point } from '../../core/geometry.js';
import { textWidth } from '../../core/text-width.js';
import { FONT_SIZE, MARGIN, MAX_WIDTH, WIDTH } from '../../core/theme.js';
import type { Layout } from './sugiyama-layout.js';

/** Column and row spacing in a small graph. Labels need taller rows. */
const [COLUMN, ROW, ROW_WITH_TEXTS] = [150, 56, 80];
/**
 * A larger graph is compressed to this height and to MAX_WIDTH until its states would touch; then the picture
 * grows.
 */
const MAX_HEIGHT = 760;
const [MIN_COLUMN, MIN_ROW] = [18, 15];
const [MAX_DOT, MIN_DOT] = [20, 8];
/** With more edges than this, few labels would fit. */
const MAX_LABELLED = 30;
/** Margins in pixels. The left one holds the arrow to the initial state. */
const [LEFT, RIGHT, PADDING] = [76, 40, 30];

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
    const widthOf = (column: number): number => LEFT + RIGHT + column * columns;
    this.width = Math.max(WIDTH, Math.min(MAX_WIDTH, widthOf(COLUMN)), widthOf(MIN_COLUMN));
    this.column = (this.width - LEFT - RIGHT) / columns;
    this.labelled = edges.length <= MAX_LABELLED;
    const share = MAX_HEIGHT / Math.max(1, layout.rows - 1);
    this.row = Math.max(MIN_ROW, Math.min(this.labelled ? ROW_WITH_TEXTS : ROW, share));
    this.size = Math.min(MAX_DOT, Math.max(MIN_DOT, 0.6 * Math.min(this.row, this.column)));
    this.outline = this.size > 11 ? 2 : 1.3;
    this.ring = 1.25 * this.size + 3 * this.outline;
    const entries = legend.reduce((sum, name) => sum + textWidth(name, FONT_SIZE) + 62, 0);
    this.above = MARGIN.t + 30 * Math.ceil(entries / (this.width - 2 * MARGIN.r));
    // Edges may extend above and below all states.
    const routes = edges.map((edge, i) => this.routeEdge(0, edge, i));
    const heights = [layout.states.map((spot) => this.px(0, spot)), ...routes].flat().map(({ y }) => y);
    this.top = this.above + PADDING - Math.min(...heights);
    this.height = Math.ceil(this.top + Math.max(...heights) + PADDING);
    this.states = layout.states.map((spot) => this.px(this.top, spot));
    this.routes = edges.map((edge, i) => this.routeEdge(this.top, edge, i));
  }

  /** False for a back edge or self-loop. */
  isForward(edge: number): boolean {
    return this.layout.routes[edge] !== null;
  }

  private px(top: number, { x, y }: Point): Point {
    return { x: LEFT + x * this.column, y: top + y * this.row };
  }

  /** The polyline from the layout, an arc for a back edge, or a loop. */
  private routeEdge(top: number, { from, to }: StateEdge, i: number): readonly Point[] {
    const route = this.layout.routes[i];
    if (route) return route.map((spot) => this.px(top, spot));
    const at = (state: number): Point => this.px(top, this.layout.states[state] as Point);
    return from === to ? traceLoop(at(from), this.size) : traceArc(at(from), at(to));
  }
}

const POINTS = 16;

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
  Array.from({ length: POINTS + 1 }, (_, i) => at(i / POINTS));

export const TRACE_DEFAULTS = { type: 'scatter', cliponaxis: false, hoverinfo: 'skip', showlegend: false };

/** Makes a trace appear only in the legend. */
export const LEGEND_ONLY = { x: [null], y: [null], showlegend: true };

/** Rounds to hundredths of a pixel, to keep notebooks small. */
export const roundPixels = (px: number): number => Math.round(px * 100) / 100;
