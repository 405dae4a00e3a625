import type { Run } from '../../../engines/simulate/run.js';
import type { Value } from '../../../model/value.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeMarkup } from '../../core/format-text.js';
import type { Box, Point, Segment } from '../../core/geometry.js';
import { textWidth } from '../../core/text-width.js';
import { applyTheme, FAINT, FONT_SIZE, HAIRLINE, MAX_WIDTH, PAPER, WIDTH } from '../../core/theme.js';
import type { Scene } from '../label-placement.js';
import { getTimeAxis } from '../time-axis.js';
import { type AnalysedCut, countLeadingCuts } from './analyse-cuts.js';
import type { Mark } from './event-markers.js';
import type { Arrow } from './message-arrows.js';
import type { TimeWindow } from './time-window.js';

/** The height of a row of cut labels, in pixels. */
const ROW = 26;

/** Sizes the diagram and converts (ms, node) coordinates to pixels. */
export class PixelLayout {
  /** The time at which the node lines end. */
  readonly end: number;
  /** The time at which they begin. */
  readonly from: number;
  /** The time at the left edge, slightly before `from`. */
  readonly start: number;
  private readonly plotWidth: number;
  private readonly span: number;
  private readonly width: number;
  private readonly height: number;
  private readonly left: number;
  private readonly spacing: number;
  private readonly right = 24;
  /** The space above the first line and below the last one, including the `rows` of cut labels. */
  private readonly top: number;
  private readonly foot: number;
  private readonly rows: { readonly top: number; readonly bottom: number };
  private readonly bottom = 70;

  constructor(
    window: TimeWindow,
    names: readonly string[],
    label: (message: Value) => string,
    cuts: readonly AnalysedCut[],
  ) {
    const { run, arrows, from, to, endsEarly } = window;
    const times = [...run.events.map(({ time }) => time), ...arrows.map(({ to: head }) => head.x)];
    this.from = from;
    this.span = to - from;
    this.start = from - 0.03 * (from > 0 ? 1 : Math.max(1, countLeadingCuts(run, cuts))) * this.span;
    // If the window ends before the run, the lines stop at its edge.
    this.end = endsEarly ? to : to + 0.06 * this.span;
    const labels = names.map((name, node) =>
      textWidth(name + (run.byzantine.includes(node) ? ' (traitor)' : ''), FONT_SIZE),
    );
    // A traitor's marker needs space beside its name.
    this.left = Math.ceil(Math.max(...labels)) + (run.byzantine.length > 0 ? 26 : 18);
    const crowd = Math.max(40 * new Set(times).size, 5 * run.messages.length);
    this.width = Math.min(MAX_WIDTH, Math.max(WIDTH, this.left + crowd + this.right));
    this.plotWidth = this.width - this.left - this.right;
    this.spacing = computeSpacing(run, label);
    // The bottom row is needed for several cuts, or for one whose upper end may be outside the window.
    const least = window.isPart ? 1 : 2;
    this.rows = { top: cuts.length > 0 ? ROW : 0, bottom: cuts.length >= least ? ROW : 0 };
    this.top = 44 + this.rows.top;
    this.foot = 46 + this.rows.bottom;
    this.height = this.top + this.spacing * (run.nodes - 1) + this.foot + this.bottom;
  }

  px({ x, y }: Point): Point {
    return {
      x: this.left + ((x - this.start) / (this.end - this.start)) * this.plotWidth,
      y: this.top + y * this.spacing,
    };
  }

  segment({ from, to }: Arrow): Segment {
    return [this.px(from), this.px(to)];
  }

  /** How far cuts extend beyond the first and last node, in units of the node spacing. */
  get reach(): { readonly above: number; readonly below: number } {
    return { above: 40 / this.spacing, below: 42 / this.spacing };
  }

  /** The horizontal limits for cut labels and the y of their rows, in pixels. */
  get nameRoom() {
    const bottom = this.height - this.bottom - ROW / 2 - 2;
    return { left: 4, right: this.width - 4, top: ROW / 2 + 2, bottom: this.rows.bottom > 0 ? bottom : null };
  }

  shows(time: number): boolean {
    return time >= this.start && time <= this.end;
  }

  /** @param lines further obstacles for labels, in (ms, node) coordinates */
  scene(
    run: Run,
    arrows: readonly Arrow[],
    marks: readonly Mark[],
    lines: readonly (readonly Point[])[],
  ): Scene {
    const nodeLines = Array.from(
      { length: run.nodes },
      (_, y): Segment => [this.px({ x: this.from, y }), this.px({ x: this.end, y })],
    );
    const pieces = lines.flatMap((line) =>
      line.slice(1).map((to, i): Segment => [this.px(line[i] as Point), this.px(to)]),
    );
    const crosses = arrows
      .filter(({ ends }, i) => ends === undefined && run.messages[i]?.arrived === null)
      .map(({ to }) => this.px(to));
    return {
      left: this.left,
      top: 4 + this.rows.top,
      right: this.width - 4,
      bottom: this.height - this.bottom - 6 - this.rows.bottom,
      size: FONT_SIZE,
      nodeLines: [...nodeLines, ...pieces],
      marks: [...marks.map((mark) => this.px(mark)), ...crosses],
    };
  }

  /** A text annotation. `over` gives it an opaque background, for use on top of an arrow. */
  text({ x, y, angle }: Box, text: string, colour: string, over = false): PlotlyPart {
    return {
      text: escapeMarkup(text),
      showarrow: false,
      xref: 'x',
      yref: 'y',
      x: this.start + ((x - this.left) / this.plotWidth) * (this.end - this.start),
      y: (y - this.top) / this.spacing,
      xanchor: 'center',
      yanchor: 'middle',
      textangle: Math.round((angle * 180_000) / Math.PI) / 1000,
      font: { size: FONT_SIZE, color: colour },
      ...(over ? { bgcolor: PAPER } : {}),
    };
  }

  /** Faint lines where the time window clips the run. */
  edges({ from, to, endsEarly }: TimeWindow): PlotlyPart[] {
    return [...(from > 0 ? [from] : []), ...(endsEarly ? [to] : [])].map((x) => ({
      type: 'line',
      layer: 'below',
      yref: 'paper',
      x0: x,
      x1: x,
      y0: 0,
      y1: 1,
      line: { color: FAINT, width: HAIRLINE, dash: '2px,6px' },
    }));
  }

  /** The size of the plot area, in pixels. */
  get room(): { readonly width: number; readonly height: number } {
    return { width: this.plotWidth + this.right, height: this.height - this.bottom };
  }

  /** @param legend the message types to list in the legend; empty for no legend */
  layout(
    names: readonly string[],
    run: Run,
    annotations: PlotlyPart[],
    shapes: PlotlyPart[],
    legend: readonly string[],
  ): PlotlyPart {
    const entries = legend.reduce((sum, type) => sum + textWidth(type, FONT_SIZE) + 62, 0);
    const above = 30 * Math.ceil(entries / this.plotWidth);
    const clock = getTimeAxis(run);
    const low = -this.top / this.spacing;
    const high = run.nodes - 1 + this.foot / this.spacing;
    return applyTheme({
      width: this.width,
      height: this.height + above,
      margin: { l: this.left, r: this.right, t: above, b: this.bottom },
      showlegend: legend.length > 0,
      ...(legend.length > 0
        ? { legend: { orientation: 'h', x: 0, xanchor: 'left', y: 1, yanchor: 'bottom', itemwidth: 44 } }
        : {}),
      xaxis: {
        title: { text: clock.title },
        range: [this.start, this.end],
        ...clock.ticks(this.from, this.from + this.span),
      },
      yaxis: {
        range: [high, low],
        showgrid: false,
        showline: false,
        ticks: '',
        tickmode: 'array',
        tickvals: names.map((_, node) => node),
        ticktext: names.map(
          (name, node) => `${escapeMarkup(name)}${run.byzantine.includes(node) ? ' (traitor) ' : ''} `,
        ),
      },
      annotations,
      shapes,
    });
  }
}

/** The distance between node lines. With up to three nodes, it leaves space for the longest label. */
function computeSpacing({ nodes, messages }: Run, label: (message: Value) => string): number {
  const longest = Math.max(0, ...messages.map(({ message }) => textWidth(label(message), FONT_SIZE)));
  if (nodes <= 3) return Math.min(210, Math.max(nodes === 3 ? 110 : 130, longest + 50));
  return nodes <= 6 ? 84 : Math.min(60, Math.max(30, 840 / nodes));
}
