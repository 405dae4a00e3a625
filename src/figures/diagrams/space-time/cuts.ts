import type { Run, RunMessage } from '../../../engines/simulate/run.js';
import {
  type Cut,
  checkPerNodeArray,
  crossing,
  orphans,
  type TimedCut,
} from '../../../experiments/snapshots/consistent-cut.js';
import type { Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import {
  checkInteger,
  checkNumber,
  checkString,
  formatValue,
} from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { capitalize, escapeLines, escapeMarkup } from '../../core/format-text.js';
import { type Box, boxesOverlap, type Point } from '../../core/geometry.js';
import { placeGreedily } from '../../core/label-search.js';
import { textWidth } from '../../core/text-layout.js';
import { type CutStyle, cutStyle } from '../../core/theme.js';
import { createTrace } from '../../core/traces.js';
import { getMessageType } from '../../narration/message-labels.js';

/** A validated cut, with the messages that cross it. */
export interface AnalysedCut {
  readonly name: string;
  readonly cut: Cut;
  /** For a timed cut, when it crosses each node, in ms; null for a node that never reached it. */
  readonly at?: TimedCut['at'];
  /** The states that a snapshot recorded; undefined for a node that recorded none. */
  readonly states?: readonly (Value | undefined)[];
  /** The messages in flight: sent before the cut and not received before it. */
  readonly channel: readonly RunMessage[];
  /** The messages received before the cut but sent after it. A consistent cut has none. */
  readonly orphans: readonly RunMessage[];
}

/**
 * Validates the option `cuts` and finds the messages that cross each cut.
 *
 * @throws ArgumentError unless each cut gives, for every node, one of that node's own events or null
 */
export function analyseCuts(run: Run, given: unknown): AnalysedCut[] {
  if (typeof given !== 'object' || given === null || Array.isArray(given)) {
    throw new ArgumentError(
      `\`cuts\` of spaceTime must be an object that maps names to cuts, such as { 'snapshot 1': snapshotOf(run, 1).cut }, but is ${formatValue(given)}.`,
    );
  }
  return Object.entries(given).map(([name, one]) => {
    const parts = hasParts(one) ? one : null;
    const cut = validateCut(run, checkString('The name of a cut', name), parts?.cut ?? one);
    const at =
      parts?.at !== undefined &&
      checkPerNodeArray(`at of the cut ${formatValue(name)}`, run.nodes, parts.at).map(validateTime);
    const states = Array.isArray(parts?.states) ? parts.states : null;
    return {
      name,
      cut,
      channel: crossing(run, cut),
      orphans: orphans(run, cut),
      ...(at && { at }),
      ...(states && { states }),
    };
  });
}

const hasParts = (given: unknown): given is Pick<AnalysedCut, 'cut' | 'at' | 'states'> =>
  typeof given === 'object' && given !== null && 'cut' in given;

const validateTime = (ms: unknown): number | null => (ms === null ? null : checkNumber('at of a cut', ms, 0));

function validateCut({ nodes, events }: Run, name: string, given: unknown): Cut {
  const what = `The cut ${formatValue(name)}`;
  return checkPerNodeArray(what, nodes, given).map((place, node) => {
    if (place === null) return null;
    const where = `${what} at node ${node}`;
    const index = checkInteger(where, place, 0, events.length - 1);
    const owner = events[index]?.node;
    if (owner === node) return index;
    const next = events.find((event) => event.node === node && event.index > index)?.index;
    const fix =
      next === undefined
        ? `Use null, because node ${node} has no later event.`
        : `Its next event is ${next}.`;
    throw new ArgumentError(
      `${where} must be an event of node ${node}, but event ${index} belongs to node ${owner}. ${fix}`,
    );
  });
}

/** Counts the cuts that precede some node's first event, and so need space on the left. */
export function countLeadingCuts({ events, nodes }: Run, cuts: readonly AnalysedCut[]): number {
  const first = Array.from({ length: nodes }, (_, id) => events.find(({ node }) => node === id)?.index);
  return cuts.filter(({ cut }) => cut.some((place, node) => place === first[node])).length;
}

/*
 * A cut is a smooth curve that is vertical at each node's line. That shows which events it separates, and
 * distinguishes it from an arrow.
 */

const LINE_WIDTH = 4;
/** The number of segments between two nodes. */
const SEGMENTS = 32;

/** For each cut, the times at which it crosses the nodes' lines. */
export type CutTimes = readonly (readonly number[])[];

/**
 * Computes where cuts cross the nodes' lines. A timed cut uses its own times. Others pass midway between a
 * node's last event before the cut and its first one after it, or through their marker if they are
 * simultaneous. A single cut is straight if possible. Several cuts in one gap are spaced evenly, in their
 * overall order.
 *
 * @param run the whole run
 * @param from the start of the node lines, just before the first event
 * @param to their end, just after the last
 */
export function computeCutTimes(run: Run, cuts: readonly AnalysedCut[], from: number, to: number): CutTimes {
  return placeBetweenEvents(run, cuts, from, to).map(
    (times, i) => cuts[i]?.at?.map((ms) => Math.min(ms ?? to, to)) ?? times,
  );
}

function placeBetweenEvents(run: Run, cuts: readonly AnalysedCut[], from: number, to: number): CutTimes {
  const gaps = cuts.map(({ cut }) =>
    cut.map((place, node): readonly [number, number] => {
      const own = run.events.filter((event) => event.node === node);
      const next = place === null ? own.length : own.findIndex(({ index }) => index === place);
      return [own[next - 1]?.time ?? from, own[next]?.time ?? to];
    }),
  );
  const [only = []] = gaps;
  const [low, high] = [Math.max(...only.map(([last]) => last)), Math.min(...only.map(([, first]) => first))];
  if (gaps.length === 1 && low < high) return [only.map(() => (low + high) / 2)];
  const middle = gaps.map((gap) => gap.reduce((sum, [last, first]) => sum + last + first, 0));
  const goesFirst = (i: number, j: number) =>
    middle[i] === middle[j] ? i < j : (middle[i] as number) < (middle[j] as number);
  return gaps.map((gap, i) =>
    gap.map(([last, first], node) => {
      const place = (j: number) => cuts[j]?.cut[node];
      const sharing = cuts.flatMap((_, j) => (place(j) === place(i) ? [j] : []));
      const rank = 1 + sharing.filter((j) => goesFirst(j, i)).length;
      return last + (rank / (sharing.length + 1)) * (first - last);
    }),
  );
}

/** The time of a cut's curve at height `y`, where node i is at y = i. */
export function interpolateCutTime(cutTimes: readonly number[], y: number): number {
  const height = Math.min(Math.max(y, 0), cutTimes.length - 1);
  const node = Math.floor(height);
  const above = cutTimes[node] as number;
  const t = height - node;
  // Smoothstep interpolation, which is vertical at both ends.
  return above + t * t * (3 - 2 * t) * ((cutTimes[node + 1] ?? above) - above);
}

/** The points of a cut's curve, which extends `above` the first node's line and `below` the last. */
export function buildCutLine(cutTimes: readonly number[], above: number, below: number): Point[] {
  const last = cutTimes.length - 1;
  const between = Array.from({ length: last * SEGMENTS + 1 }, (_, i) => i / SEGMENTS);
  return [-above, ...between, last + below].map((y) => ({ x: interpolateCutTime(cutTimes, y), y }));
}

/** The traces of the cuts, with `descriptions` as hover text. */
export function drawCuts(
  cuts: readonly AnalysedCut[],
  drawn: readonly (readonly Point[])[],
  descriptions: readonly string[],
): PlotlyPart[] {
  return cuts.map((cut, i) => {
    const { colour, dash } = getCutStyle(cut);
    return createTrace(drawn[i] as readonly Point[], {
      mode: 'lines',
      meta: 'cut line',
      name: escapeMarkup(cut.name),
      showlegend: false,
      // Wrap the hover text so that it fits the page.
      hovertext: escapeLines((descriptions[i] as string).replace(/([:;.]) /g, '$1\n')),
      // Simplifying would give the curve corners.
      line: { color: colour, width: LINE_WIDTH, dash, simplify: false },
    });
  });
}

export const getCutStyle = ({ orphans }: AnalysedCut): CutStyle => cutStyle(orphans.length === 0);

/** A cut's label, and the x of its two ends in pixels; null for an end outside the window. */
export interface CutEnd {
  readonly text: string;
  readonly top: number | null;
  readonly bottom: number | null;
}

/** Horizontal offsets of a label from its cut, as fractions of its width, best first. */
const LABEL_OFFSETS = [0, 0.2, -0.2, 0.35, -0.35, 0.5, -0.5];

/**
 * Places each cut's label above its line, or below it if the top is taken. A label that does not fit is
 * omitted; the hover text still has it.
 *
 * @param room the horizontal limits and the y of the two label rows, in pixels
 */
export function placeCutLabels(
  ends: readonly CutEnd[],
  room: {
    readonly left: number;
    readonly right: number;
    readonly top: number;
    readonly bottom: number | null;
  },
  size: number,
): (Box | null)[] {
  const candidates = ends.map(({ text, top, bottom }): Box[] => {
    const width = textWidth(text, size);
    const listBoxes = (x: number | null, y: number | null): Box[] =>
      x === null || y === null
        ? []
        : LABEL_OFFSETS.map((share) => ({ x: x + share * width, y, width, height: size, angle: 0 }));
    return [...listBoxes(top, room.top), ...listBoxes(bottom, room.bottom)].filter(
      ({ x }) => x - width / 2 >= room.left && x + width / 2 <= room.right,
    );
  });
  return placeGreedily(candidates, (box, other) => boxesOverlap({ ...box, width: box.width + 16 }, other));
}

/** Further messages are counted instead of named. */
const MAX_NAMED = 4;

/** The label states inconsistency too, so that it does not depend on colour. */
export const formatCutLabel = ({ name, orphans }: AnalysedCut): string =>
  orphans.length === 0 ? name : `${name}: inconsistent`;

/** Describes whether a cut is consistent, and which messages cross it. */
export function describeCut(
  { name, channel, orphans }: AnalysedCut,
  names: readonly string[],
  label: (message: Value) => string,
): string {
  // Fall back to the type if the label is empty.
  const called = (message: Value) => label(message) || getMessageType(message);
  // Join with semicolons, because labels contain commas.
  const describeAll = (messages: readonly RunMessage[], words: (message: RunMessage) => string): string => {
    const named = Array.from(groupBy(messages.slice(0, MAX_NAMED), words), ([text, { length }]) =>
      length > 1 ? `${text}, ${length === 2 ? 'twice' : `${length} times`}` : text,
    );
    return [
      ...named,
      ...(messages.length > MAX_NAMED ? [`and ${messages.length - MAX_NAMED} more`] : []),
    ].join('; ');
  };
  const held = describeAll(
    channel,
    ({ message, from, to }) => `${called(message)} from ${names[from]} to ${names[to]}`,
  );
  const inChannels = channel.length === 0 ? 'no message is in transit.' : `in transit: ${held}.`;
  if (orphans.length === 0) {
    return `The cut “${name}” is consistent: no message is received before it and sent after it. ${capitalize(inChannels)}`;
  }
  const wrong = describeAll(
    orphans,
    ({ message, from, to }) =>
      `${names[to]} has received ${called(message)} from ${names[from]}, which has not sent it yet`,
  );
  return `The cut “${name}” is inconsistent: ${wrong}. ${capitalize(inChannels)}`;
}

export type KeyEntry = readonly [symbol: string, meaning: string, isDrawn: boolean];

/** The caption's key to cut lines and bands. */
export function listCutSymbols(cuts: readonly AnalysedCut[]): KeyEntry[] {
  const [right, wrong] = [cutStyle(true).called, cutStyle(false).called];
  const hasOrphans = cuts.some(({ orphans }) => orphans.length > 0);
  return [
    [`a solid ${right} line`, 'a consistent cut', cuts.some(({ orphans }) => orphans.length === 0)],
    [`a dashed ${wrong} line`, 'an inconsistent cut', hasOrphans],
    [`a ${right} band`, 'a message in transit at a cut', cuts.some(({ channel }) => channel.length > 0)],
    [`a ${wrong} band`, 'a message received before a cut and sent after it', hasOrphans],
  ];
}

/** A line of hover text for each cut that a message crosses. */
export const describeCrossings = (cuts: readonly AnalysedCut[], message: RunMessage): string[] =>
  cuts.flatMap(({ name, channel, orphans }) => [
    ...(channel.includes(message) ? [`in transit at the cut “${name}”`] : []),
    ...(orphans.includes(message) ? [`received before the cut “${name}”, but sent after it`] : []),
  ]);
