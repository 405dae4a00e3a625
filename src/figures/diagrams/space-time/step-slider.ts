import type { RunMessage } from '../../../engines/simulate/run.js';
import type { Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeMarkup, formatQuantity } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import type { Margin } from '../../core/margins.js';
import { textWidth } from '../../core/text-layout.js';
import { INK, PAPER } from '../../core/theme.js';
import { isExplored } from '../../core/time-axis.js';
import { describeMessage } from '../../narration/describe-value.js';
import { mergeLateStarts } from '../../narration/late-starts.js';
import { omitSignatures } from '../../narration/message-labels.js';
import { narrateRun, type Sentence } from '../../narration/narrate-run.js';
import { drawSlider, SLIDER_HEIGHT } from '../create-diagram.js';
import type { ArrangedRow } from './arrange-row.js';
import { createFieldSelector } from './event-notes.js';
import type { ArrangedScene } from './lay-out-scene.js';

/*
 * A slider that steps through a run. Plotly frames would store the whole figure for each step, so a step only
 * moves two elements, which are hidden in saved pictures: a curtain over the future, and a ring around the
 * current event.
 */

/** With more steps, the slider cannot select each one, and the notebook becomes large. */
const MAX_STEPS = 400;
const RING_RADIUS = 15;
const TEXT_SIZE = 16;
const LINE_HEIGHT = 1.3 * TEXT_SIZE;
/** Longer sentences are truncated. */
const MAX_LINES = 3;
/** Space for plotly's toolbar above a legend. */
const TOOLBAR_HEIGHT = 26;

/** A step's number and text, its position on the axes, and the row that shows it. */
interface SliderStep extends Point {
  readonly number: number;
  readonly text: string;
  readonly row: number;
  /** The x at which the curtain begins. */
  readonly now: number;
}

/**
 * Lists a step for each sentence in the rows, located at its node or at the end of its message's arrow. If the axis
 * counts steps, the slider has the same ones: a scripted step can take several sentences.
 */
export function listSliderSteps({ run, rows, names, label, given, options }: ArrangedScene): SliderStep[] {
  const describe = given.label === undefined ? (one: Value) => describeMessage(omitSignatures(one)) : label;
  const selectFields = createFieldSelector(run, options.state);
  const sentences = narrateRun(mergeLateStarts(run), names, describe, selectFields);
  const steps = groupBy(sentences.entries(), ([i, { time }]) => (isExplored(run) ? time : i) + 1);
  const ends = rows.map(
    ({ window, paths }) => new Map(window.run.messages.map((one, i) => [one, paths[i]?.at(-1)])),
  );
  return [...steps].flatMap(([number, entries]) => {
    const own = entries.map(([, sentence]) => sentence);
    const { event, messages, time } = own[0] as Sentence;
    const row = rows.findIndex(({ window }) => time >= window.from && time <= window.to);
    const pixels = rows[row]?.pixels;
    if (pixels === undefined) return [];
    const at = event === null ? ends[row]?.get(messages[0] as RunMessage) : { x: event.time, y: event.node };
    const now = pixels.toAxes({ x: time, y: 0 }).x;
    const text = own.map((sentence) => sentence.text).join(' ');
    return [{ number, text, row, now, ...pixels.toAxes(at ?? { x: time, y: messages[0]?.to ?? 0 }) }];
  });
}

/** A curtain for each row, initially hidden. It is an annotation, because nothing else can cover the arrow labels. */
export function createCurtains(rows: readonly ArrangedRow[]): PlotlyPart[] {
  return rows.map(({ pixels: { size, offset } }) => ({
    visible: false,
    name: 'curtain',
    text: ' ',
    showarrow: false,
    xref: 'x',
    yref: 'paper',
    x: 0,
    y: 1,
    xanchor: 'left',
    yanchor: 'top',
    xshift: RING_RADIUS + 2,
    yshift: -offset,
    width: size.plotWidth + size.right,
    height: size.rowHeight,
    bgcolor: PAPER,
    opacity: 0.86,
    borderpad: 0,
  }));
}

/** The ring, initially hidden. */
export function createRing(): PlotlyPart {
  return {
    visible: false,
    name: 'ring',
    type: 'circle',
    xsizemode: 'pixel',
    ysizemode: 'pixel',
    xanchor: 0,
    yanchor: 0,
    x0: -RING_RADIUS,
    x1: RING_RADIUS,
    y0: -RING_RADIUS,
    y1: RING_RADIUS,
    line: { color: '#d00000', width: 3 },
  };
}

/**
 * The layout overrides that add the slider and its sentence; undefined if there are too few or too many
 * steps.
 *
 * @param layout must have the curtains as its last annotations and the ring as its last shape
 */
export function createStepSlider(stops: readonly SliderStep[], layout: PlotlyPart): PlotlyPart | undefined {
  if (stops.length < 2 || stops.length > MAX_STEPS) return undefined;
  const { width, height, margin } = layout as { width: number; height: number; margin: Margin };
  const curtains = (layout.annotations as PlotlyPart[]).flatMap(({ name }, i) =>
    name === 'curtain' ? [`annotations[${i}]`] : [],
  );
  const [leftEdge] = (layout.xaxis as { range: number[] }).range;
  /** Covers a row from `now` on, and all later rows. */
  const cover = (row: number, now?: number) =>
    Object.fromEntries(
      curtains.flatMap((curtain, i): [string, unknown][] => [
        [`${curtain}.visible`, i >= row],
        ...(i < row ? [] : [[`${curtain}.x`, i === row ? now : leftEdge] as [string, unknown]]),
      ]),
    );
  const ring = `shapes[${(layout.shapes as unknown[]).length - 1}]`;
  const room = width - margin.l - margin.r;
  const sentences = [
    ...stops.map(({ number, text }) => `${number}. ${text}`),
    formatQuantity(stops.length, 'step'),
  ].map((text) => wrapLines(text, room));
  const lines = Math.max(...sentences.map(({ length }) => length));
  // Pad to the same number of lines, because plotly shifts a title by its line count.
  const texts = sentences.map((wrapped) =>
    Array.from({ length: lines }, (_, i) => escapeMarkup(wrapped[i] ?? '\u00a0')).join('<br>'),
  );
  const all = texts.at(-1);
  const steps = stops.map(({ number, row, now, x, y }, i) => ({
    label: String(number),
    method: 'relayout',
    args: [
      {
        ...cover(row, now),
        [`${ring}.xanchor`]: x,
        [`${ring}.yanchor`]: y,
        [`${ring}.visible`]: true,
        'title.text': texts[i],
      },
    ],
  }));
  const whole = {
    label: 'all',
    method: 'relayout',
    args: [{ ...cover(curtains.length), [`${ring}.visible`]: false, 'title.text': all }],
  };
  const top = margin.t > 0 ? TOOLBAR_HEIGHT : 0;
  const more = SLIDER_HEIGHT + lines * LINE_HEIGHT;
  const place = { x: 0, len: 1, y: -margin.b / (height - margin.t - margin.b) };
  return {
    height: height + more + top,
    // With autoexpand, plotly would reserve this space twice and shrink the plot.
    margin: { ...margin, t: margin.t + top, b: margin.b + more, autoexpand: false },
    sliders: [drawSlider([...steps, whole], place, 4)],
    title: {
      text: all,
      x: 0,
      xref: 'paper',
      xanchor: 'left',
      y: 1 - (top + height + SLIDER_HEIGHT) / (height + more + top),
      yref: 'container',
      yanchor: 'top',
      // Plotly anchors a single line by its top, and several by their first baseline.
      pad: { t: lines > 1 ? TEXT_SIZE : 0 },
      font: { size: TEXT_SIZE, color: INK },
    },
  };
}

/** Wraps text to `width`, and truncates it to MAX_LINES. */
function wrapLines(text: string, width: number): string[] {
  const lines = [''];
  for (const word of text.split(' ')) {
    const longer = lines.at(-1) === '' ? word : `${lines.at(-1)} ${word}`;
    if (textWidth(longer, TEXT_SIZE) <= width || lines.at(-1) === '') lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES - 1), `${lines[MAX_LINES - 1]} …`] : lines;
}
