import type { Run, RunEvent, RunMessage } from '../../../engines/simulate/run.js';
import type { Value } from '../../../model/value.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeLines, escapeMarkup } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import { HAIRLINE, INK, seriesStyle } from '../../core/theme.js';
import { describeMessage } from '../../narration/describe-value.js';
import { getTimeAxis, type TimeAxis } from '../time-axis.js';
import { formatStateChange } from './event-markers.js';

const LINE = 3;
const CROSS = 14;
/** The distance from an arrowhead to the centre of its target. */
const STANDOFF = 4.5;
/** Fractions of its path at which a lost message may end. The first that is clear of all node lines is used. */
const LOST_AT = [0.6, 0.55, 0.65, 0.5, 0.7, 0.45];

export const getMessageType = (message: Value): string => (message as { readonly type: string }).type;

/** An arrow in (ms, node) coordinates. `begins` and `ends` are set if the time window clipped it. */
export interface Arrow {
  readonly from: Point;
  readonly to: Point;
  readonly begins?: 'before';
  readonly ends?: 'after';
}

export function buildArrows(run: Run): Arrow[] {
  const delay = computeMedianDelay(run);
  return run.messages.map((message) => {
    const from = { x: message.sent, y: message.from };
    if (message.arrived !== null) return { from, to: { x: message.arrived, y: message.to } };
    // If the time of the loss is known, the cross goes there.
    const along = (part: number) => ({
      x: message.lostAt ?? message.sent + part * delay,
      y: message.from + part * (message.to - message.from),
    });
    const clear = LOST_AT.find((part) => Math.abs(along(part).y - Math.round(along(part).y)) > 0.25);
    return { from, to: along(clear ?? 0.6) };
  });
}

/** The median delay in this run, or 1 ms if no message arrived. */
function computeMedianDelay(run: Run): number {
  const delays = run.messages
    .flatMap(({ sent, arrived }) => (arrived === null ? [] : [arrived - sent]))
    .sort((a, b) => a - b);
  return delays[Math.floor(delays.length / 2)] ?? 1;
}

/** The traces for one message type. Arrows end in a head, a cross (lost) or a ring (in flight). */
export function drawArrows(run: Run, arrows: readonly Arrow[], type: string, i: number): PlotlyPart[] {
  const { colour, dash } = seriesStyle(i);
  const items = run.messages.flatMap((message, j) =>
    getMessageType(message.message) === type ? [{ message, arrow: arrows[j] as Arrow }] : [],
  );
  const traces: PlotlyPart[] = [];
  const common = {
    type: 'scatter',
    name: escapeMarkup(type),
    legendgroup: type,
    hoverinfo: 'skip',
    cliponaxis: false,
  };
  const ending = (fate: (message: RunMessage) => boolean) =>
    items.filter(({ message, arrow }) => arrow.ends === undefined && fate(message));
  const ends = [
    ['arrived', ending(({ arrived }) => arrived !== null), 'arrow', 17, colour, 0],
    ['lost', ending(({ lost }) => lost), 'x-thin', CROSS, INK, 4],
    [
      'under way',
      ending(({ lost, arrived }) => !lost && arrived === null),
      'circle-open',
      10,
      colour,
      HAIRLINE,
    ],
    ['cut', items.filter(({ arrow }) => arrow.ends === 'after'), 'circle', 0, colour, 0],
  ] as const;
  for (const [fate, messages, symbol, size, color, width] of ends) {
    if (messages.length === 0) continue;
    const head = fate === 'arrived';
    traces.push({
      ...common,
      meta: fate,
      mode: 'lines+markers',
      showlegend: false,
      x: messages.flatMap(({ arrow }) => [arrow.from.x, arrow.to.x, null]),
      y: messages.flatMap(({ arrow }) => [arrow.from.y, arrow.to.y, null]),
      line: { color: colour, width: LINE, dash },
      marker: {
        symbol,
        size: messages.flatMap(() => [0, size, 0]),
        color,
        opacity: 1,
        line: { color, width },
        ...(head ? { angleref: 'previous', standoff: STANDOFF } : {}),
      },
    });
  }
  return traces;
}

/** An empty trace whose legend entry shows only the line, without heads or crosses. */
export function drawLegendEntry(type: string, i: number): PlotlyPart {
  const { colour, dash } = seriesStyle(i);
  return {
    type: 'scatter',
    mode: 'lines',
    meta: 'legend',
    name: escapeMarkup(type),
    legendgroup: type,
    x: [null],
    y: [null],
    line: { color: colour, width: LINE, dash },
  };
}

/**
 * Invisible points that give an arrow hover text along its whole length.
 *
 * @param events those of the whole run
 * @param more additional lines of hover text for a message
 */
export function drawHoverPoints(
  run: Run,
  events: readonly RunEvent[],
  arrows: readonly Arrow[],
  names: readonly string[],
  more: (message: RunMessage) => readonly string[],
): PlotlyPart {
  const places = [0.25, 0.5, 0.75];
  const spots = arrows.flatMap(({ from, to }) =>
    places.map((t) => ({ x: from.x + t * (to.x - from.x), y: from.y + t * (to.y - from.y) })),
  );
  return {
    type: 'scatter',
    mode: 'markers',
    meta: 'hover',
    name: 'messages',
    showlegend: false,
    x: spots.map(({ x }) => x),
    y: spots.map(({ y }) => y),
    marker: { size: 12, opacity: 0 },
    hoverinfo: 'text',
    hovertext: run.messages.flatMap((message) =>
      places.map(() =>
        escapeLines(
          [...formatMessageHover(message, events, names, getTimeAxis(run)), ...more(message)].join('\n'),
        ),
      ),
    ),
  };
}

function formatMessageHover(
  message: RunMessage,
  events: readonly RunEvent[],
  names: readonly string[],
  { moment }: TimeAxis,
): string[] {
  const fate = message.lost
    ? `lost${message.lostAt === undefined ? '' : ` at ${moment(message.lostAt)}`}`
    : message.arrived === null
      ? 'still under way'
      : `arrives at ${moment(message.arrived)}`;
  const caused = message.receivedBy === null ? undefined : events[message.receivedBy];
  return [
    `message ${message.number}: ${describeMessage(message.message)}`,
    `${names[message.from]} to ${names[message.to]}, sent at ${moment(message.sent)}, ${fate}`,
    ...(caused === undefined ? [] : formatStateChange(caused)),
  ];
}
