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
import { spaceTimeAlt, spaceTimeCaption } from './captions.js';
import { tabulateRun } from './csv-rows.js';
import { cutBands } from './cut-bands.js';
import { cutKeys, cutLabel, describeCut, messageAtCuts } from './cut-captions.js';
import { type CutEnd, placeCutLabels } from './cut-label-placement.js';
import { buildCutLine, type CutTimes, computeCutTimes, cutTraces, styleOf } from './cut-lines.js';
import { buildMarks, markTraces, nodeLines, traitorMarks } from './event-markers.js';
import { type Arrow, arrowTraces, buildArrows, hoverTrace, legendEntry, typeOf } from './message-arrows.js';
import { PixelLayout } from './pixel-layout.js';
import { createCurtain, createRing, createStepSlider, listSliderSteps } from './step-slider.js';
import { selectWindow, type TimeWindow } from './time-window.js';

/** More than this is no picture any more, and would keep a page busy for minutes. */
const MOST_DRAWN = 20_000;

export interface SpaceTimeOptions extends FigureOptions {
  /** Default: 'Time (ms)' or 'Step'. */
  readonly xTitle?: string;
  /** What the nodes are called, one name each. Default: 'node 0', 'node 1', … */
  readonly names?: readonly string[];
  /**
   * The short text of a message's arrow, as a function of the message, or the name of the field that has it; '' for none.
   * Default: its type and its plain fields, such as 'Collect 1'.
   */
  readonly label?: Labelling;
  /**
   * Types of messages in the order of their colours and dashes, so that a type looks alike in several diagrams. Default: as
   * they are first sent.
   */
  readonly types?: readonly string[];
  /**
   * Shows the run from this time on, in ms; of a run that `explore` found, in steps before. Default: from its
   * beginning. Arrows are cut where they cross the edge.
   */
  readonly from?: number;
  /** Shows the run until then, likewise. Default: to its end. */
  readonly to?: number;
  /**
   * Cuts of the run to draw over it, by their names, such as `{ 'snapshot 1': snapshotOf(run, 1).cut }`: for each node the
   * index of its first event after the cut, or null where it has none. What has times, too, as `snapshotOf(run, 1)` itself
   * and `cutAt(run, [1, 2])`, is drawn where it passes each node at its time.
   */
  readonly cuts?: { readonly [name: string]: Cut | TimedCut };
  /** Names the figure's files. Default: the system's name and '-run'. */
  readonly name?: string;
}

/**
 * The space-time diagram of a run: a line for each node, time from left to right (ms), an arrow
 * from where a message was sent to where it arrived, or to a cross where it was lost. In JupyterLab a slider under it
 * steps through what happens, told in a sentence each, as `explain` tells it; more than 400 of them have none.
 *
 * A cut is a line from top to bottom. Where it has no times it passes each node's line in the middle between the node's last event before the
 * cut and its first after it. Under the messages that cross it there is a band: they are in a channel there. Where a
 * message was received before the cut and sent after it, the cut is not consistent: it is dashed, of another colour and
 * called so, and that message has a band of that colour.
 *
 * Source: L. Lamport, "Time, clocks, and the ordering of events in a distributed system", CACM 21 (1978).
 *
 * @throws ArgumentError for what is no run, an unknown option, names that are not one a node, times between which
 *   nothing happens, what is no cut of this run, or a run too long to draw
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
  const sheet = new PixelLayout(window, names, label, cuts);
  const sent = [...new Set(part.messages.map(({ message }) => typeOf(message)))];
  const types = [...new Set([...(checkArray('types', options.types ?? []) as readonly string[]), ...sent])];
  const marks = buildMarks(part);
  const { above, below } = sheet.reach;
  const passages = computeCutTimes(run, cuts, Math.min(sheet.start, 0), Math.max(sheet.end, window.length));
  const cutLines = passages.map((times) => buildCutLine(times, above, below));

  const worded = marks.flatMap(({ text, ...at }) => (text === null ? [] : [{ text, at: sheet.px(at) }]));
  const told = part.messages.map(({ message, sent }, i) => ({
    text: label(message),
    arrow: sheet.segment(arrows[i] as Arrow),
    group: JSON.stringify([message, sent]),
    type: types.indexOf(typeOf(message)),
  }));
  const places = placeTexts(told, worded, sheet.scene(part, arrows, marks, cutLines));
  const annotations = [
    ...told.flatMap(({ text, type }, i) => {
      const box = places.arrows[i] ?? null;
      return box === null ? [] : [sheet.text(box, text, seriesStyle(type).text)];
    }),
    ...worded.flatMap(({ text }, i) => {
      const box = places.marks[i] ?? null;
      if (box === null) return [];
      return [
        sheet.text(
          box,
          text,
          INK,
          told.some(({ arrow }) => distanceTo(box, arrow) === 0),
        ),
      ];
    }),
    ...cutNames(cuts, passages, sheet),
  ];
  // Types that no label names are named by a legend.
  const named = new Set(told.flatMap(({ type }, i) => (places.arrows[i] ? [type] : [])));
  const legend = named.size < sent.length;
  const edges = window.isPart || window.endsEarly ? sheet.edges(window) : [];
  const layout = sheet.layout(
    names,
    part,
    [...annotations, createCurtain(sheet.room)],
    [...edges, createRing()],
    legend ? sent : [],
  );
  const words = options.label === undefined ? describeMessage : label;
  const live = createStepSlider(listSliderSteps(run, window, names, words), layout);
  const said = cuts.map((cut) => describeCut(cut, names, label));
  return createDiagram(style, {
    sources: [describeRunSource(run)],
    needsColour: cuts.length > 0,
    name: options.name ?? slugify(`${run.system} run`),
    data: [
      ...cutBands(part, arrows, cuts, passages, (spot) => sheet.px(spot)),
      ...nodeLines(run, sheet.from, sheet.end),
      ...cutTraces(cuts, cutLines, said),
      ...types.flatMap((type, i) => arrowTraces(part, arrows, type, i)),
      ...(legend ? types.map(legendEntry).filter((_, i) => sent.includes(types[i] as string)) : []),
      ...markTraces(marks),
      ...traitorMarks(run, sheet.from),
      hoverTrace(part, run.events, arrows, names, (message) => messageAtCuts(cuts, message)),
    ],
    layout,
    ...(live === undefined ? {} : { live }),
    alt: [spaceTimeAlt(window, names, label), ...said].join(' '),
    caption: [spaceTimeCaption(window, names, marks), ...said, ...cutKeys(cuts)].join(' '),
    rows: tabulateRun(part, run.events, cuts),
  });
}

function cutNames(cuts: readonly AnalysedCut[], passages: CutTimes, sheet: PixelLayout): PlotlyPart[] {
  const inPicture = (time: number | undefined) =>
    time !== undefined && sheet.shows(time) ? sheet.px({ x: time, y: 0 }).x : null;
  const ends = cuts.map((cut, i) => ({
    text: cutLabel(cut),
    top: inPicture(passages[i]?.[0]),
    bottom: inPicture(passages[i]?.at(-1)),
  }));
  return placeCutLabels(ends, sheet.nameRoom, FONT_SIZE).flatMap((box, i) =>
    box === null ? [] : [sheet.text(box, (ends[i] as CutEnd).text, styleOf(cuts[i] as AnalysedCut).colour)],
  );
}

function checkLength(run: Run, { run: { events, messages } }: TimeWindow): void {
  if (events.length + messages.length <= MOST_DRAWN) return;
  throw new ArgumentError(
    `This run has ${events.length} events and ${messages.length} messages${run.finished ? '' : ', and was cut off'}; ` +
      `a diagram can show ${MOST_DRAWN} in all. Draw its beginning: run(system, { maxEvents: 100 }), or spaceTime(run, { to: 10 }).`,
  );
}
