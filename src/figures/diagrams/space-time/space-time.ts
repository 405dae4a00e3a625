import type { Run } from '../../../engines/simulate/run.js';
import type { Cut, TimedCut } from '../../../experiments/snapshots/consistent-cut.js';
import { checkArray } from '../../../util/argument-checks.js';
import { ArgumentError } from '../../../util/errors.js';
import { checkRun } from '../../core/check-arguments.js';
import type { Figure } from '../../core/figure.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { slugify } from '../../core/format-text.js';
import { distanceTo } from '../../core/geometry.js';
import { FIGURE_OPTIONS, type FigureOptions, parseStyle } from '../../core/options.js';
import { describeRunSource } from '../../core/provenance.js';
import { FONT_SIZE, INK, seriesStyle } from '../../core/theme.js';
import { describeMessage, messageLabel } from '../../narration/describe-value.js';
import { createLabeller, type Labelling } from '../../narration/message-labels.js';
import { resolveNodeNames } from '../../narration/node-names.js';
import { createDiagram } from '../create-diagram.js';
import { placeTexts } from '../label-placement.js';
import { type AnalysedCut, analyseCuts } from './analyse-cuts.js';
import { formatAltText, formatCaption } from './captions.js';
import { tabulateRun } from './csv-rows.js';
import { drawCutBands } from './cut-bands.js';
import { describeCrossings, describeCut, formatCutKey, formatCutLabel } from './cut-captions.js';
import { type CutEnd, placeCutLabels } from './cut-label-placement.js';
import { buildCutLine, type CutTimes, computeCutTimes, drawCuts, getCutStyle } from './cut-lines.js';
import { buildMarks, drawMarks, drawNodeLines, drawTraitorMarks } from './event-markers.js';
import {
  type Arrow,
  buildArrows,
  drawArrows,
  drawHoverPoints,
  drawLegendEntry,
  getMessageType,
} from './message-arrows.js';
import { PixelLayout } from './pixel-layout.js';
import { createCurtain, createRing, createStepSlider, listSliderSteps } from './step-slider.js';
import { selectWindow, type TimeWindow } from './time-window.js';

/** More events and messages than this are unreadable, and would block a browser for minutes. */
const MAX_DRAWN = 20_000;

export interface SpaceTimeOptions extends FigureOptions {
  /** The title of the time axis. Default: 'Time (ms)' or 'Step'. */
  readonly xTitle?: string;
  /** One name per node. Default: 'node 0', 'node 1', … */
  readonly names?: readonly string[];
  /**
   * A function from a message to its arrow's label, or the field that holds the label; '' for none. Default:
   * the type and primitive fields, such as 'Collect 1'.
   */
  readonly label?: Labelling;
  /**
   * Message types in the order in which they get colours and dashes, to keep styles consistent across
   * diagrams. Default: the order in which they are first sent.
   */
  readonly types?: readonly string[];
  /**
   * The start of the time window in ms, or the number of steps to skip in a run from `explore`. Default: 0.
   * Arrows are clipped at the edges.
   */
  readonly from?: number;
  /** The end of the time window, in the same unit as `from`. Default: the end of the run. */
  readonly to?: number;
  /**
   * Cuts to draw over the run, by name, such as `{ 'snapshot 1': snapshotOf(run, 1).cut }`. A cut gives, for
   * each node, the index of its first event after the cut, or null if there is none. A timed cut, such as
   * `snapshotOf(run, 1)` or `cutAt(run, [1, 2])`, crosses each node's line at the given time.
   */
  readonly cuts?: { readonly [name: string]: Cut | TimedCut };
  /** Names the figure's files. Default: the system's name and '-run'. */
  readonly name?: string;
}

/**
 * Draws the space-time diagram of a run: a line for each node, with time (ms) running left to right, and an
 * arrow for each message. A lost message ends in a cross. In JupyterLab, a run of at most 400 steps gets a
 * slider that describes each step as `explain` does.
 *
 * A cut is a line from top to bottom. Without times, it passes midway between each node's last event before
 * the cut and its first one after it. Messages in flight at the cut are highlighted with a band. A cut is
 * inconsistent if a message is received before it but sent after it; the cut is then dashed, red and
 * labelled, and that message gets a red band.
 *
 * Source: L. Lamport, "Time, clocks, and the ordering of events in a distributed system", CACM 21 (1978).
 *
 * @throws ArgumentError for an invalid run, cut or `names`, an unknown option, an empty time window, or a run
 *   that is too long to draw
 * @example
 * const one = run(twoGenerals({ messages: 3 }), { lose: [3] });
 * spaceTime(one, { names: ['General A', 'General B'] }).name   // 'two-generals-run'
 * // Events: A starts, and sends; B starts; B gets the first letter; A gets the second.
 * spaceTime(one, { cuts: { late: [3, 2] } }).alt.includes('In the channels: Propose 1 from node 0')   // true
 */
export function spaceTime(run: Run, options: SpaceTimeOptions = {}): Figure {
  checkRun('spaceTime', run);
  const style = parseStyle('spaceTime', options, [
    'names',
    'label',
    'types',
    'from',
    'to',
    'cuts',
    'name',
    'xTitle',
    ...FIGURE_OPTIONS,
  ]);
  const label = createLabeller(options.label ?? messageLabel);
  const window = selectWindow(run, buildArrows(run), options.from, options.to);
  checkLength(run, window);
  const names = resolveNodeNames(run.nodes, options.names);
  const cuts = analyseCuts(run, options.cuts ?? {});
  const { run: part, arrows } = window;
  const pixels = new PixelLayout(window, names, label, cuts);
  const sent = [...new Set(part.messages.map(({ message }) => getMessageType(message)))];
  const types = [...new Set([...(checkArray('types', options.types ?? []) as readonly string[]), ...sent])];
  const marks = buildMarks(part);
  const { above, below } = pixels.reach;
  const cutTimes = computeCutTimes(run, cuts, Math.min(pixels.start, 0), Math.max(pixels.end, window.length));
  const cutLines = cutTimes.map((times) => buildCutLine(times, above, below));

  const markLabels = marks.flatMap(({ text, ...at }) => (text === null ? [] : [{ text, at: pixels.px(at) }]));
  const arrowLabels = part.messages.map(({ message, sent }, i) => ({
    text: label(message),
    arrow: pixels.segment(arrows[i] as Arrow),
    group: JSON.stringify([message, sent]),
    type: types.indexOf(getMessageType(message)),
  }));
  const places = placeTexts(arrowLabels, markLabels, pixels.scene(part, arrows, marks, cutLines));
  const annotations = [
    ...arrowLabels.flatMap(({ text, type }, i) => {
      const box = places.arrows[i] ?? null;
      return box === null ? [] : [pixels.text(box, text, seriesStyle(type).text)];
    }),
    ...markLabels.flatMap(({ text }, i) => {
      const box = places.marks[i] ?? null;
      if (box === null) return [];
      const coversArrow = arrowLabels.some(({ arrow }) => distanceTo(box, arrow) === 0);
      return [pixels.text(box, text, INK, coversArrow)];
    }),
    ...drawCutLabels(cuts, cutTimes, pixels),
  ];
  // A legend is needed if some message type has no label.
  const named = new Set(arrowLabels.flatMap(({ type }, i) => (places.arrows[i] ? [type] : [])));
  const legend = named.size < sent.length;
  const layout = pixels.layout(
    names,
    part,
    [...annotations, createCurtain(pixels.room)],
    [...pixels.edges(window), createRing()],
    legend ? sent : [],
  );
  const words = options.label === undefined ? describeMessage : label;
  const live = createStepSlider(listSliderSteps(run, window, names, words), layout);
  const cutTexts = cuts.map((cut) => describeCut(cut, names, label));
  return createDiagram(style, {
    sources: [describeRunSource(run)],
    needsColour: cuts.length > 0,
    name: options.name ?? slugify(`${run.system} run`),
    data: [
      ...drawCutBands(part, arrows, cuts, cutTimes, (spot) => pixels.px(spot)),
      ...drawNodeLines(run, pixels.from, pixels.end),
      ...drawCuts(cuts, cutLines, cutTexts),
      ...types.flatMap((type, i) => drawArrows(part, arrows, type, i)),
      ...(legend ? types.map(drawLegendEntry).filter((_, i) => sent.includes(types[i] as string)) : []),
      ...drawMarks(marks),
      ...drawTraitorMarks(run, pixels.from),
      drawHoverPoints(part, run.events, arrows, names, (message) => describeCrossings(cuts, message)),
    ],
    layout,
    ...(live === undefined ? {} : { live }),
    alt: [formatAltText(window, names, label), ...cutTexts].join(' '),
    caption: [formatCaption(window, names, marks), ...cutTexts, ...formatCutKey(cuts)].join(' '),
    rows: tabulateRun(part, run.events, cuts),
  });
}

function drawCutLabels(cuts: readonly AnalysedCut[], cutTimes: CutTimes, pixels: PixelLayout): PlotlyPart[] {
  const inPicture = (time: number | undefined) =>
    time !== undefined && pixels.shows(time) ? pixels.px({ x: time, y: 0 }).x : null;
  const ends = cuts.map((cut, i) => ({
    text: formatCutLabel(cut),
    top: inPicture(cutTimes[i]?.[0]),
    bottom: inPicture(cutTimes[i]?.at(-1)),
  }));
  return placeCutLabels(ends, pixels.nameRoom, FONT_SIZE).flatMap((box, i) =>
    box === null
      ? []
      : [pixels.text(box, (ends[i] as CutEnd).text, getCutStyle(cuts[i] as AnalysedCut).colour)],
  );
}

function checkLength(run: Run, { run: { events, messages } }: TimeWindow): void {
  if (events.length + messages.length <= MAX_DRAWN) return;
  throw new ArgumentError(
    `This run has ${events.length} events and ${messages.length} messages${run.finished ? '' : ', and was cut off'}, but spaceTime can draw at most ${MAX_DRAWN} in total. ` +
      'Draw its beginning with run(system, { limits: { events: 100 } }) or spaceTime(run, { to: 10 }).',
  );
}
