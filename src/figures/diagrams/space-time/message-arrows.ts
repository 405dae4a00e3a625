import { createPartitionTest } from '../../../engines/faults/partitions.js';
import { NEVER_LEFT } from '../../../engines/results/list-steps.js';
import type { Run, RunEvent, RunMessage } from '../../../engines/simulate/run.js';
import type { Partition } from '../../../model/network.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeMarkup, truncate } from '../../core/format-text.js';
import { findPointOnPath, type Point } from '../../core/geometry.js';
import { INK, PAPER, type SeriesStyle, TRAITOR } from '../../core/theme.js';
import { getTimeAxis, isExplored, type TimeAxis } from '../../core/time-axis.js';
import { createLegendTrace, createPathTrace, createTrace, placeAtEnd } from '../../core/traces.js';
import { describeMessage } from '../../narration/describe-value.js';
import { omitSignatures } from '../../narration/message-labels.js';
import { MAX_ARROWS } from '../label-placement.js';
import { formatStateChange } from './event-markers.js';
import { listBorders } from './intervals.js';

const LINE = 3;
const THIN_LINE = 2;
/** The share of white in the colour of an arrow that recedes. It must stay legible in print. */
export const RECEDING_WHITE = 0.3;
const LIE_BAND = '#f8d7d2';
export const LIE_LEGEND = 'sent by a traitor';
const CROSS = 14;
/** The width of a band under an arrow. */
const BAND = 14;
/** The distance from an arrowhead to the centre of its target. */
const STANDOFF = 4.5;
/** Where a message that does not arrive may end, best first, as fractions of the last gap before its receiver. */
const ENDS_AT = [0.6, 0.55, 0.65, 0.5, 0.7, 0.45, 0.75, 0.4, 0.8, 0.33, 0.26];
/** A message that never left ends this far from its sender, as a part of the gap between two nodes. */
const BESIDE_SENDER = [0.3, 0.4, 0.2];
/** A message that is dropped at the moment of a crash ends this share of a gap early, or the octagon would hide its cross. */
const SHORT_OF_CRASH = 0.4;
/** Factors for the delay that such a message is drawn with. It has no true one. */
const SLOWER = [1, 1.3, 0.7, 1.6, 0.45];

/** An arrow in (ms, node) coordinates. `begins` and `ends` are set if the time window clipped it. */
export interface Arrow {
  readonly from: Point;
  readonly to: Point;
  /** Other places at which a message that does not arrive may end. */
  readonly alternatives?: readonly Point[];
  readonly begins?: 'before';
  readonly ends?: 'after';
}

/** A message with its arrow, and the path that the arrow takes in (ms, node) coordinates. */
export interface DrawnMessage {
  readonly message: RunMessage;
  readonly arrow: Arrow;
  readonly path: readonly Point[];
}

/** Whether a message reaches a node that is down, and so is never received. */
export const isDropped = ({ arrived, receivedBy }: RunMessage): boolean =>
  arrived !== null && receivedBy === null;

/** Whether a message is lost, in the network or at a node that is down. */
export const endsInCross = (message: RunMessage): boolean => message.lost || isDropped(message);

export function buildArrows(run: Run, partitions: readonly Partition[]): Arrow[] {
  const delay = isExplored(run) ? 1.5 : computeMedianDelay(run);
  const lastTime = run.events.reduce((last, { time }) => Math.max(last, time), 0);
  const edge = run.stoppedAt ?? lastTime + 0.6 * delay;
  const crashes = new Set(
    run.events.filter(({ kind }) => kind === 'crash').map(({ node, time }) => `${node} ${time}`),
  );
  return run.messages.map((message) => {
    const from = { x: message.sent, y: message.from };
    const distance = message.to - message.from;
    if (message.arrived !== null) {
      const meetsCrash = isDropped(message) && crashes.has(`${message.to} ${message.arrived}`);
      return {
        from,
        to: { x: message.arrived, y: message.to - (meetsCrash ? SHORT_OF_CRASH * Math.sign(distance) : 0) },
      };
    }
    // Ending next to the receiver's line shows whom the message was for.
    const nearReceiver = ENDS_AT.map((part) => 1 - (1 - part) / Math.max(1, Math.abs(distance)));
    if (!message.lost && message.sent < edge) {
      // A message in transit outlasts every event, so it extends to the right edge.
      const progress = Math.min(1, (edge - message.sent) / (0.5 * delay));
      const heights = nearReceiver.map((part) => message.from + progress * part * distance);
      const offLines = heights.filter((y) => Math.abs(y - Math.round(y)) > 0.15);
      const [to, ...alternatives] = (offLines.length > 0 ? offLines : heights).map((y) => ({ x: edge, y }));
      return { from, to: to as Point, alternatives };
    }
    const parts = message.unsent
      ? BESIDE_SENDER.map((part) => part / Math.abs(distance))
      : (listPartsInBands(message, partitions, run.nodes) ?? nearReceiver);
    // If the time of the loss is known, the cross goes there.
    const [to, ...alternatives] = (message.lostAt === undefined ? SLOWER : [1]).flatMap((factor) =>
      parts.map((part) => ({
        x: message.lostAt ?? message.sent + part * factor * delay,
        y: message.from + part * distance,
      })),
    );
    return { from, to: to as Point, alternatives };
  });
}

/** For a message that a partition drops, the fractions of its way at which it is inside the first band. */
function listPartsInBands(
  message: RunMessage,
  partitions: readonly Partition[],
  nodes: number,
): number[] | null {
  const { from, to, sent, lost, lostAt = sent } = message;
  const dropping = partitions.find((one) =>
    createPartitionTest({ nodes, network: { partitions: [one] } })?.(from, to, lostAt),
  );
  if (!lost || dropping === undefined) return null;
  const crossed = listBorders(dropping, nodes).filter(
    (y) => y > Math.min(from, to) && y < Math.max(from, to),
  );
  const border = (from < to ? crossed[0] : crossed.at(-1)) as number;
  return [0, -0.12, 0.12].map((aside) => (border + aside - from) / (to - from));
}

/** The median delay in this run, or 1 ms if no message arrived. */
export function computeMedianDelay(run: Run): number {
  const delays = run.messages
    .flatMap(({ sent, arrived }) => (arrived === null ? [] : [arrived - sent]))
    .sort((a, b) => a - b);
  return delays[Math.floor(delays.length / 2)] ?? 1;
}

/** The traces for one group of messages. Arrows end in a head, a cross (lost) or an open head (in transit). */
export function drawArrows(
  items: readonly DrawnMessage[],
  group: string,
  style: SeriesStyle,
  recedes = false,
): PlotlyPart[] {
  const shade = (colour: string) => (recedes ? lighten(colour, RECEDING_WHITE) : colour);
  const colour = shade(style.colour);
  const scale = recedes ? 0.75 : 1;
  const traces: PlotlyPart[] = [];
  const ending = (fate: (message: RunMessage) => boolean) =>
    items.filter(({ message, arrow }) => arrow.ends === undefined && fate(message));
  const ends = [
    ['arrived', ending(({ receivedBy }) => receivedBy !== null), 'arrow', 17, colour, 0],
    ['lost', ending(endsInCross), 'x-thin', CROSS, shade(INK), 4],
    ['under way', ending(({ lost, arrived }) => !lost && arrived === null), 'arrow', 15, colour, 2],
    ['cut', items.filter(({ arrow }) => arrow.ends === 'after'), 'circle', 0, colour, 0],
  ] as const;
  for (const [fate, messages, symbol, size, color, width] of ends) {
    if (messages.length === 0) continue;
    const paths = messages.map(({ path }) => path);
    // Plotly shortens a line at every point that has a marker or a standoff.
    const atEnds = (value: number) => paths.flatMap((path) => placeAtEnd(path, value));
    traces.push(
      createPathTrace(paths, {
        meta: fate,
        mode: 'lines+markers',
        name: escapeMarkup(group),
        legendgroup: group,
        showlegend: false,
        cliponaxis: false,
        line: { color: colour, width: recedes ? THIN_LINE : LINE, dash: style.dash, simplify: false },
        marker: {
          symbol,
          size: atEnds(scale * size),
          color: fate === 'under way' ? PAPER : color,
          opacity: 1,
          line: { color, width: scale * width },
          ...(symbol === 'arrow' && { angleref: 'previous' }),
          ...(fate === 'arrived' && { standoff: atEnds(STANDOFF) }),
        },
      }),
    );
  }
  return traces;
}

/** Mixes a colour of the form '#rrggbb' with a share of white. */
export function lighten(colour: string, share: number): string {
  return colour.replace(/[\da-f]{2}/gi, (hex) => {
    const channel = Number.parseInt(hex, 16);
    return Math.round(channel + share * (255 - channel))
      .toString(16)
      .padStart(2, '0');
  });
}

const LIE_MARKER = { symbol: 'triangle-down', size: 13, color: TRAITOR, opacity: 1 };

export const drawLieBands = (lies: readonly DrawnMessage[]): PlotlyPart[] =>
  drawBand(
    'lie',
    lies.map(({ path }) => path),
    LIE_BAND,
    11,
  );

/** A small triangle where each of a traitor's messages starts. */
export function drawLieMarks(lies: readonly DrawnMessage[]): PlotlyPart[] {
  const starts = lies.filter(({ arrow }) => arrow.begins === undefined).map(({ arrow }) => arrow.from);
  if (starts.length === 0) return [];
  return [
    createTrace(starts, {
      mode: 'markers',
      meta: 'lie start',
      showlegend: false,
      cliponaxis: false,
      marker: LIE_MARKER,
    }),
  ];
}

export function drawLieLegend(hasBands: boolean): PlotlyPart {
  return createLegendTrace({
    mode: hasBands ? 'lines+markers' : 'markers',
    meta: 'legend',
    name: LIE_LEGEND,
    line: { color: LIE_BAND, width: 11 },
    marker: LIE_MARKER,
  });
}

/** Plain lines along paths, by default as wide bands to go under arrows. */
export function drawBand(
  meta: string,
  paths: readonly (readonly Point[])[],
  color: string,
  width = BAND,
): PlotlyPart[] {
  if (paths.length === 0) return [];
  // Simplifying would straighten the band under a curved arrow.
  const line = { color, width, simplify: false };
  return [createPathTrace(paths, { mode: 'lines', meta, name: meta, showlegend: false, line })];
}

/** An empty trace whose legend entry shows only the line, without heads or crosses. */
export function drawLegendEntry(group: string, { colour, dash }: SeriesStyle): PlotlyPart {
  return createLegendTrace({
    mode: 'lines',
    meta: 'legend',
    name: escapeMarkup(group),
    legendgroup: group,
    line: { color: colour, width: LINE, dash },
  });
}

/**
 * Invisible points that give an arrow hover text along its whole length.
 *
 * @param run the whole run
 * @param more additional lines of hover text for a message
 */
export function drawHoverPoints(
  items: readonly DrawnMessage[],
  run: Run,
  names: readonly string[],
  more: (message: RunMessage) => readonly string[],
): PlotlyPart {
  // Each point takes time to render, and in a crowd no arrow can be picked out.
  const places = items.length > MAX_ARROWS ? [0.5] : [0.25, 0.5, 0.75];
  const points = items.flatMap(({ path }) => places.map((t) => findPointOnPath(path, t)));
  return createTrace(points, {
    mode: 'markers',
    meta: 'hover',
    name: 'messages',
    showlegend: false,
    marker: { size: 12, opacity: 0 },
    hover: items.flatMap(({ message }) => {
      const lines = [...formatMessageHover(message, run.events, names, getTimeAxis(run)), ...more(message)];
      return places.map(() => lines.join('\n'));
    }),
  });
}

function formatMessageHover(
  message: RunMessage,
  events: readonly RunEvent[],
  names: readonly string[],
  { moment }: TimeAxis,
): string[] {
  const fate = message.lost
    ? message.unsent
      ? NEVER_LEFT
      : `lost${message.lostAt === undefined ? '' : ` at ${moment(message.lostAt)}`}`
    : message.arrived === null
      ? 'still in transit'
      : `${isDropped(message) ? 'reaches a node that is down' : 'arrives'} at ${moment(message.arrived)}`;
  const caused = message.receivedBy === null ? undefined : events[message.receivedBy];
  return [
    `message ${message.number}: ${truncate(describeMessage(omitSignatures(message.message)), 110)}`,
    `${names[message.from]} to ${names[message.to]}, sent at ${moment(message.sent)}, ${fate}`,
    ...(caused === undefined ? [] : formatStateChange(caused)),
  ];
}
