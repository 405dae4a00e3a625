import type { Run } from '../../../engines/simulate/run.js';
import type { Value } from '../../../model/values/value.js';
import { checkNumber } from '../../../util/arguments/argument-checks.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeLines } from '../../core/format-text.js';
import type { Box, Point, Region } from '../../core/geometry.js';
import { textWidth } from '../../core/text-layout.js';
import { FONT_SIZE, MAX_WIDTH, WIDTH } from '../../core/theme.js';
import { isExplored } from '../../core/time-axis.js';
import type { Fate } from '../../narration/run-ending.js';
import { type AnalysedCut, countLeadingCuts } from './cuts.js';
import { findTimeAt, locateTime, type Pause } from './pauses.js';
import type { TimeWindow } from './prepare-run.js';
import type { Scene } from './scene.js';

/** The font size of notes, and of all labels in a long counterexample. */
export const SMALL_FONT = 16;

/** The height of a row of cut labels, in pixels. */
const CUT_ROW = 26;
/** The height of the row that names the rounds. */
const ROUND_ROW = 24;
/** The height of the step numbers between two rows. */
const AXIS_HEIGHT = 44;
/** With uneven steps, the space before the first one and after the last. */
const LEADING_SPACE = 22;
const TRAILING_SPACE = 44;
/** A narrower plot has no room for an arrow between those two spaces. */
const MIN_PLOT_WIDTH = 150;
/** Margins, in pixels. */
const RIGHT = 24;
export const BOTTOM = 70;
/** The padding around the label at the end of a node's line. */
export const END_LABEL_INSET = 5;
/** With less space between the nodes' lines, the label at the end of one is not broken in two. */
const MIN_SPACING_FOR_TWO_LINES = 56;

/** The dimensions that all rows of a diagram share, in pixels. */
export interface Dimensions {
  readonly width: number;
  readonly left: number;
  readonly right: number;
  /** For each node, the text in the right margin of the last row; empty for none. */
  readonly endTexts: readonly string[];
  readonly plotWidth: number;
  /** The distance between node lines. */
  readonly spacing: number;
  /** The space above the first line and below the last one, including that for `cutRows`. */
  readonly top: number;
  readonly foot: number;
  readonly cutRows: { readonly top: number; readonly bottom: number };
  /** The height of the names of the rounds, which is part of `top`. */
  readonly roundRow: number;
  /** For an attack with timeouts, the simulated time of each step. */
  readonly clock: readonly number[] | undefined;
  readonly rowHeight: number;
  readonly fontSize: number;
  readonly steps: StepSpacing | null;
  readonly pauses: readonly Pause[];
  /** The times at which a new row begins. */
  readonly breaks: readonly number[];
}

export const formatNodeName = (run: Run, names: readonly string[], node: number): string =>
  `${names[node]}${run.byzantine.includes(node) ? ' (traitor)' : ''}`;

/** The labels at the ends of the nodes' lines. A decision and a crash have their markers instead. */
const END_LABELS: { readonly [fate in Fate]?: string } = {
  waiting: 'still waiting',
  blocked: 'never decides',
  stopped: 'has stopped',
};

/** A wide diagram also has small labels, and a tall one is also wide. */
export type Format = 'compact' | 'wide' | 'tall';

/** In a tall diagram, the limits of the distance between two lines and of the height, so that it fits a laptop's screen. */
const TALL = { spacing: 220, height: 470 };
/** A diagram does not grow for a longer mark, note or label of a loop. */
const MAX_NOTE_LINES = 6;
/** The two lines that a counterexample usually has below its axis. */
const FOOTNOTE_HEIGHT = 44;

export function chooseDimensions(scene: Scene, format: Format, givenWidth?: number): Dimensions {
  const { window, names, label, cuts } = scene;
  const { run, arrows } = window;
  const widest = Math.max(...names.map((_, node) => textWidth(formatNodeName(run, names, node), FONT_SIZE)));
  // A traitor's marker needs space beside its name.
  const left = Math.ceil(widest) + (run.byzantine.length > 0 ? 26 : 18);
  const steps = isExplored(run) ? spaceSteps(scene) : null;
  const times = new Set([...run.events.map(({ time }) => time), ...arrows.map(({ to }) => to.x)]);
  const crowd =
    format === 'compact' && steps === null ? Math.max(40 * times.size, 50 * run.messages.length) : MAX_WIDTH;
  const noteHeights = measureNotes(scene, format);
  // The bottom row is needed for several cuts, or for one whose upper end may be outside the window.
  const cutRows = {
    top: cuts.length > 0 ? CUT_ROW : 0,
    bottom: cuts.length >= (window.isPart ? 1 : 2) ? CUT_ROW : 0,
  };
  const roundRow = scene.rounds.length > 0 ? ROUND_ROW : 0;
  const top = Math.max(44, (noteHeights[0] ?? 0) + 20) + cutRows.top + roundRow;
  const foot = Math.max(46, (noteHeights.at(-1) ?? 0) + 26) + cutRows.bottom;
  const tallSpan = TALL.height - top - foot - (isExplored(run) ? FOOTNOTE_HEIGHT : 0);
  const fontSize = steps === null && format === 'compact' ? FONT_SIZE : SMALL_FONT;
  const spacing = Math.max(
    computeSpacing(run, label, steps === null ? FONT_SIZE : SMALL_FONT),
    format === 'tall' ? Math.min(TALL.spacing, Math.floor(tallSpan / (run.nodes - 1))) : 0,
    ...noteHeights.map((height) => (height > 0 ? height + 62 : 0)),
  );
  const endings = scene.showsEnd ? scene.fates.map((fate) => END_LABELS[fate] ?? '') : [];
  const endTexts = endings.map((text) =>
    spacing < MIN_SPACING_FOR_TWO_LINES ? text : text.replace(' ', '\n'),
  );
  const right = Math.max(RIGHT, ...endTexts.map((text) => Math.ceil(measureEndLabel(text).width) + 8));
  const width = givenWidth ?? Math.min(MAX_WIDTH, Math.max(WIDTH - RIGHT, left + crowd) + right);
  if (givenWidth !== undefined)
    checkNumber('width of spaceTime()', givenWidth, left + MIN_PLOT_WIDTH + RIGHT);
  const plotWidth = width - left - right;
  const breaks =
    steps === null ? [] : findRowBreaks(steps, plotWidth - LEADING_SPACE - TRAILING_SPACE, scene);
  const rowHeight = top + spacing * (run.nodes - 1) + foot;
  return {
    width,
    left,
    right,
    endTexts,
    plotWidth,
    spacing,
    top,
    foot,
    cutRows,
    roundRow,
    clock: scene.clock,
    rowHeight,
    fontSize,
    steps,
    pauses: scene.pauses,
    breaks,
  };
}

/** Returns the height of each node's tallest note. Marks and loops usually fit as it is, so only a tall diagram grows for long ones. */
function measureNotes({ names, notes, window }: Scene, format: Format): number[] {
  const heights = names.map(() => 0);
  for (const { kind, text, x, y, quote } of notes) {
    const lines = text.split('\n').length;
    if ((kind === 'mark' || kind === 'self') && (lines === 1 || format !== 'tall')) continue;
    if ((quote || kind === 'self') && (lines > MAX_NOTE_LINES || x < window.from || x > window.to)) continue;
    // Half a line clears a ring or a loop.
    const height = Math.round(1.3 * SMALL_FONT * (lines + (kind === 'state' ? 0 : 0.5)));
    heights[y] = Math.max(heights[y] ?? 0, height);
  }
  return heights;
}

function measureEndLabel(text: string): { width: number; height: number } {
  const lines = text.split('\n');
  return {
    width: Math.max(...lines.map((line) => textWidth(line, SMALL_FONT))) + 2 * END_LABEL_INSET,
    height: 1.3 * SMALL_FONT * lines.length + 2 * END_LABEL_INSET,
  };
}

/**
 * With up to three nodes, the distance between their lines leaves space for the longest label. With up to five, the
 * diagram must still fit a laptop's screen together with its legend, slider and caption.
 */
function computeSpacing({ nodes, messages }: Run, label: (message: Value) => string, size: number): number {
  const longest = messages.reduce((most, { message }) => Math.max(most, textWidth(label(message), size)), 0);
  if (nodes <= 3 && longest === 0) return 72;
  if (nodes <= 3)
    return Math.min(
      size < FONT_SIZE ? 140 : 190,
      Math.max(nodes === 3 ? 110 : 130, Math.round(longest) + 50),
    );
  if (nodes === 4) return 96;
  if (nodes === 5) return 84;
  return nodes <= 6 ? (size < FONT_SIZE ? 104 : 84) : Math.min(60, Math.max(30, 840 / nodes));
}

/**
 * Converts between a row's (ms, node) coordinates, pixels, and the figure's axes. The axes are (ms, node) too,
 * unless the steps are unevenly spaced: then x is in pixels, and y continues through the rows. After a shortened pause,
 * x is less than the time.
 */
export class PixelLayout {
  readonly size: Dimensions;
  /** The times at which the node lines begin and end. */
  readonly from: number;
  readonly end: number;
  /** The time at the left edge, slightly before `from`. */
  readonly start: number;
  /** The distance from the top of the first row, in pixels. */
  readonly offset: number;
  private readonly locate: (time: number) => number;
  private readonly findTime: (position: number) => number;

  constructor(
    size: Dimensions,
    { run, from, to, endsEarly }: TimeWindow,
    row: number,
    cuts: readonly AnalysedCut[],
  ) {
    const { steps, pauses } = size;
    this.size = size;
    this.from = from;
    this.offset = row * (size.rowHeight + AXIS_HEIGHT);
    this.locate = (time) => (steps === null ? locateTime(pauses, time) : locateStep(steps, time));
    this.findTime = (position) =>
      steps === null ? findTimeAt(pauses, position) : findStepAt(steps, position);
    const span = this.locate(to) - this.locate(from);
    const [lead, tail] =
      steps === null ? [0.03, 0.06] : [LEADING_SPACE / size.plotWidth, TRAILING_SPACE / size.plotWidth];
    const leading = from > 0 ? 1 : Math.max(1, countLeadingCuts(run, cuts));
    this.start = this.findTime(this.locate(from) - lead * leading * span);
    // If the window ends before the run, the lines stop at its edge.
    this.end = endsEarly ? to : this.findTime(this.locate(to) + tail * span);
  }

  px({ x, y }: Point): Point {
    const { left, plotWidth, top, spacing } = this.size;
    const [low, high] = [this.locate(this.start), this.locate(this.end)];
    return {
      x: left + ((this.locate(x) - low) / (high - low)) * plotWidth,
      y: this.offset + top + y * spacing,
    };
  }

  /** The inverse of `px`. */
  unproject({ x, y }: Point): Point {
    const { left, plotWidth, top, spacing } = this.size;
    const [low, high] = [this.locate(this.start), this.locate(this.end)];
    return {
      x: this.findTime(low + ((x - left) / plotWidth) * (high - low)),
      y: (y - this.offset - top) / spacing,
    };
  }

  /** Converts (ms, node) coordinates to those of the axes. */
  toAxes(point: Point): Point {
    if (this.size.steps === null) return { ...point, x: this.locate(point.x) };
    const y = point.y + this.offset / this.size.spacing;
    return { x: Math.round(100 * this.px(point).x) / 100, y: Math.round(1e4 * y) / 1e4 };
  }

  /** Converts a trace from (ms, node) coordinates to those of the axes. */
  convertTrace(trace: PlotlyPart): PlotlyPart {
    if (this.size.steps === null && this.size.pauses.length === 0) return trace;
    const { x, y } = trace as { x: (number | null)[]; y: number[] };
    const points = x.map((time, i) => (time === null ? null : this.toAxes({ x: time, y: y[i] as number })));
    return { ...trace, x: points.map((one) => one?.x ?? null), y: points.map((one) => one?.y ?? null) };
  }

  /** How far cuts extend beyond the first and last node, in units of the node spacing. */
  get reach(): { readonly above: number; readonly below: number } {
    const { top, foot, cutRows, roundRow, spacing } = this.size;
    return {
      above: (top - cutRows.top - roundRow - 4) / spacing,
      below: (foot - cutRows.bottom - 4) / spacing,
    };
  }

  /** The horizontal limits for cut labels and the y of their rows, in pixels. */
  get cutLabelArea() {
    const { width, rowHeight, cutRows, roundRow } = this.size;
    const bottom = cutRows.bottom > 0 ? this.offset + rowHeight - CUT_ROW / 2 - 2 : null;
    return { left: 4, right: width - 4, top: this.offset + roundRow + CUT_ROW / 2 + 2, bottom };
  }

  /** The labels at the ends of the nodes' lines. Only the last row has them. */
  get endLabels(): (Box & { readonly text: string })[] {
    const { endTexts, breaks, rowHeight } = this.size;
    if (this.offset < breaks.length * (rowHeight + AXIS_HEIGHT)) return [];
    return endTexts.flatMap((text, node) => {
      const { x, y } = this.px({ x: this.end, y: node });
      const size = measureEndLabel(text);
      return text === '' ? [] : { text, x: x + size.width / 2, y, ...size, angle: 0 };
    });
  }

  /** The region that labels must stay in. */
  get region(): Region {
    const { width, rowHeight, cutRows, roundRow } = this.size;
    const bottom = this.offset + rowHeight - 6 - cutRows.bottom;
    return { left: 4, top: this.offset + 4 + roundRow + cutRows.top, right: width - 4, bottom };
  }

  shows(time: number): boolean {
    return time >= this.start && time <= this.end;
  }

  /** A text annotation at a box in pixels. */
  text(
    box: Point & Partial<Box>,
    text: string,
    colour: string,
    size: number,
    more: PlotlyPart = {},
  ): PlotlyPart {
    // Plotly omits an annotation that is anchored beyond an end of its axis.
    const inset = box.x - this.size.left;
    const beyond = Math.max(0, Math.ceil(inset - this.size.plotWidth)) + Math.min(0, Math.floor(inset));
    const xshift = more.xref ? 0 : beyond;
    return {
      text: escapeLines(text),
      showarrow: false,
      xref: 'x',
      yref: 'y',
      ...this.toAxes(this.unproject({ x: box.x - xshift, y: box.y })),
      ...(xshift !== 0 && { xshift }),
      xanchor: 'center',
      yanchor: 'middle',
      textangle: Math.round(((box.angle ?? 0) * 180_000) / Math.PI) / 1000,
      font: { size, color: colour },
      ...more,
    };
  }
}

/*
 * Steps have an order but no duration, so each gets the width that its arrows and notes need. A run that is still
 * too wide continues in further rows.
 */

/** Minimum distances in pixels: between any two steps, two events of one node, and the ends of an arrow. */
const STEP_DISTANCES = { step: 21, sameNode: 32, arrow: 64, lie: 64 };
/** In a run that proceeds in rounds, what different nodes do at once lines up in a column. */
const COLUMN_DISTANCES = { step: 0.5, sameNode: 24, arrow: 120, lie: 56 };
/** In an attack, the distances between steps at different times, and between the beginnings of two rounds. */
const CLOCK_DISTANCES = { moment: 24, round: 28 };
/** In an attack, each lie needs room for its label. */
const LABELLED_LIE = 96;
/** Up to this many steps are evenly spaced in one row. */
const MAX_EVEN = 11;
/** Beyond this many steps, the rows would fill several pages. */
const MAX_SPACED_STEPS = 150;
const MAX_STEPS_IN_COLUMNS = 400;
/** How far a row may be compressed to avoid another one. */
const SQUEEZE = 0.76;
/** How far a break may move from equal rows, as a fraction of a row. */
const MAX_SHIFT = 0.25;

/** The positions of consecutive steps, in pixels before a row is scaled to its width. */
interface StepSpacing {
  readonly first: number;
  readonly positions: readonly number[];
}

/** Returns null if the steps should be evenly spaced. */
function spaceSteps({ window, notes, isAttack, rounds, clock }: Scene): StepSpacing | null {
  const { run, from, to } = window;
  const inColumns = clock !== undefined || hasRounds(run);
  if (
    (to - from <= MAX_EVEN && clock === undefined) ||
    to - from > (inColumns ? MAX_STEPS_IN_COLUMNS : MAX_SPACED_STEPS)
  )
    return null;
  const minimum = inColumns
    ? { ...COLUMN_DISTANCES, ...(isAttack && { lie: LABELLED_LIE }) }
    : STEP_DISTANCES;
  const first = Math.floor(from);
  const positions: number[] = [];
  const at = (step: number) => positions[step - first] ?? -Infinity;
  const measure = (step: number, node: number) =>
    Math.max(
      0,
      ...notes
        .filter(({ x, y }) => x === step && y === node)
        .flatMap(({ text }) => text.split('\n').map((line) => textWidth(line, SMALL_FONT))),
    );
  for (let step = first; step <= Math.ceil(to); step++) {
    const node = run.events.find(({ time }) => time === step)?.node ?? -1;
    const own = run.events.filter((event) => event.node === node && event.time < step);
    const noted = own.findLast(({ time }) => measure(time, node) > 0)?.time;
    const width = measure(step, node);
    const previousRound = rounds[rounds.findIndex((round) => round.from === step) - 1];
    positions.push(
      Math.max(
        0,
        at(step - 1) + (clock?.[step] === clock?.[step - 1] ? minimum.step : CLOCK_DISTANCES.moment),
        at(previousRound?.from ?? -1) + CLOCK_DISTANCES.round,
        at(own.at(-1)?.time ?? -1) + minimum.sameNode,
        // Notes can go on either side of the line and off centre, so they need only part of their width.
        noted !== undefined && width > 0 ? at(noted) + 0.35 * (width + measure(noted, node)) : 0,
        ...run.messages
          .filter((one) => (one.arrived ?? one.lostAt) === step)
          .map(({ sent, sentBy }) => at(sent) + (sentBy === null ? minimum.lie : minimum.arrow)),
      ),
    );
  }
  return { first, positions };
}

/** Whether traitors inject messages, or the same timer fires at three nodes in a row, or twice at two. */
function hasRounds({ events, messages }: Run): boolean {
  const together = events.filter((event, i) => {
    const next = events[i + 1];
    return (
      event.kind === 'timer' && next?.kind === 'timer' && next.name === event.name && next.node !== event.node
    );
  });
  return together.length >= 2 || messages.some(({ sentBy }) => sentBy === null);
}

/**
 * Returns the times, each midway between two steps, at which to begin a new row of `width` pixels. The rows are
 * about equally long, and break where they cut the fewest arrows.
 */
function findRowBreaks({ first, positions }: StepSpacing, width: number, { window, clock }: Scene): number[] {
  const { messages } = window.run;
  const total = positions.at(-1) as number;
  const rows = Math.ceil((SQUEEZE * total) / width);
  return Array.from({ length: Math.max(0, rows - 1) }, (_, row) => {
    const costs = positions.slice(1).map((position, i) => {
      const time = first + i + 0.5;
      const cut = messages.filter(({ sent, arrived }) => sent < time && (arrived ?? 0) > time).length;
      const rowsOff = Math.abs((rows * position) / total - (row + 1));
      const splitsColumn =
        clock !== undefined && position - (positions[i] as number) < CLOCK_DISTANCES.moment;
      return cut + (splitsColumn ? 10 : 0) + (rowsOff > MAX_SHIFT ? 1000 : 2) * rowsOff;
    });
    return first + costs.indexOf(Math.min(...costs)) + 0.5;
  });
}

/** The position of any time, by linear interpolation. */
function locateStep({ first, positions }: StepSpacing, time: number): number {
  const i = Math.min(Math.max(Math.floor(time - first), 0), positions.length - 2);
  const [left, right] = [positions[i] as number, positions[i + 1] as number];
  return left + (time - first - i) * (right - left);
}

/** The inverse of `locateStep`. */
function findStepAt({ first, positions }: StepSpacing, position: number): number {
  const i = Math.min(
    Math.max(
      positions.findLastIndex((one) => one <= position),
      0,
    ),
    positions.length - 2,
  );
  const [left, right] = [positions[i] as number, positions[i + 1] as number];
  return first + i + (position - left) / (right - left);
}
