import { runSystems } from '../../../engines/results/result-provenance.js';
import type { Run, RunEvent } from '../../../engines/simulate/run.js';
import { canonicalJson } from '../../../model/values/value.js';
import { formatValue } from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { formatList } from '../../../util/text/format-text.js';
import { formatPanelLabel } from '../../charts/panel-grid.js';
import { checkRun, chooseNames, resolveNodeNames } from '../../core/check-arguments.js';
import type { Point } from '../../core/geometry.js';
import { FIGURE_OPTIONS, type FigureOptions, parseOptions } from '../../core/options.js';
import { describeRunSource } from '../../core/provenance.js';
import { textWidth } from '../../core/text-layout.js';
import { FAINT, HAIRLINE, INK, isPlain, MAX_WIDTH, PAPER } from '../../core/theme.js';
import type { Figure } from '../../figure/figure.js';
import { describeValue } from '../../narration/describe-value.js';
import { createLabeller, formatArrowLabel, type Labelling } from '../../narration/message-labels.js';
import { createDiagram } from '../create-diagram.js';
import { DrawingBuilder } from './drawing-builder.js';
import { drawSmallRun, SHARED_VIEW } from './mini-space-time.js';

export interface CompareViewsOptions extends FigureOptions {
  /** One name per node. Default: those of `scriptedRun`, or 'node 0', 'node 1', … */
  readonly names?: readonly string[];
  /** A function from a message to its label, or the field that holds the label. Default: the type and values. */
  readonly label?: Labelling;
  /** Names the figure's files. Default: 'views'. */
  readonly name?: string;
}

/** The y of the first node's line. Lengths are in pixels. */
const TOP = 72;
const LINE_GAP = 95;
const TEXT_HEIGHT = 26;
const NOTE_SIZE = 17;
/** The share of a panel that the events fill. The rest leaves room for the last note. */
const FILLED = 0.82;

const EVENT_MARKS: Partial<Record<RunEvent['kind'], { symbol: string; note: string; fill?: string }>> = {
  crash: { symbol: 'octagon', note: 'crashes' },
  recover: { symbol: 'octagon', note: 'recovers', fill: PAPER },
  timer: { symbol: 'hourglass', note: 'timeout' },
};

/**
 * Draws two or three short runs side by side, and highlights each node that cannot distinguish a run from its
 * neighbour. Such a node does not crash, and has the same input, events and states in both. The times of the events are
 * not compared, because a node has no clock.
 *
 * @param runs the runs, by title
 * @throws ArgumentError unless there are two or three runs with the same number of nodes, or for an unknown option
 * @example
 * const pair = system({ nodes: 2, role: waitForAll, inputs: [0, 1] });
 * const runs = { 'Nothing is lost': run(pair), 'A vote is lost': run(pair, { lose: [1] }) };
 * const figure = compareViews(runs, { names: ['A', 'B'] });
 * show(figure);
 * figure.caption   // 'A cannot distinguish (a) from (b).'
 */
export function compareViews(
  runs: { readonly [title: string]: Run },
  options: CompareViewsOptions = {},
): Figure {
  const style = parseOptions('compareViews()', options, {
    names: {},
    label: {},
    name: {},
    ...FIGURE_OPTIONS,
  });
  const all = checkRuns(runs);
  const titles = Object.keys(runs);
  const names = resolveNodeNames((all[0] as Run).nodes, chooseNames(all[0] as Run, options.names));
  const label = createLabeller(options.label ?? formatArrowLabel);
  const sharing = all.slice(1).map((run, i) => findSharedViews(all[i] as Run, run));
  const findings = sharing.map((nodes, i) => {
    const who = nodes.length === 0 ? 'Every node that stays up can' : `${listNames(nodes, names)} cannot`;
    return `${who} distinguish ${formatPanelLabel(i)} from ${formatPanelLabel(i + 1)}.`;
  });

  const drawing = new DrawingBuilder();
  const panelWidth = MAX_WIDTH / all.length;
  const indent = 22 + Math.max(...names.map((name) => textWidth(name, NOTE_SIZE)));
  const width = panelWidth - indent - 16;
  const height = LINE_GAP * (names.length - 1);
  const lastTime = Math.max(...all.map(({ events }) => events.at(-1)?.time ?? 0)) || 1;
  const until = lastTime / FILLED;
  for (const [i, run] of all.entries()) {
    const left = i * panelWidth + indent;
    const place = (node: number, time: number): Point => ({
      x: left + (width * time) / until,
      y: TOP + LINE_GAP * node,
    });
    drawing.text(`${formatPanelLabel(i)} ${titles[i]}`, { x: i * panelWidth + 8, y: 16 }, INK, 'left');
    for (const [node, name] of names.entries())
      drawing.text(name, { x: left - 12, y: place(node, 0).y }, INK, 'right', NOTE_SIZE);
    const coloured = [...(sharing[i - 1] ?? []), ...(sharing[i] ?? [])];
    // Messages that reach a crashed node affect nobody's view.
    const messages = run.messages.filter(({ lost, receivedBy }) => lost || receivedBy !== null);
    drawSmallRun(drawing, {
      run: { ...run, messages },
      left,
      top: TOP,
      width,
      height,
      until,
      coloured,
      label,
    });
    drawInTransit(drawing, run, place, until);
    drawNotes(drawing, run, place);
  }
  const footer = TOP + height + 62;
  for (const [i, finding] of findings.entries())
    drawing.text(finding, { x: panelWidth * (i + 1), y: footer + i * TEXT_HEIGHT }, SHARED_VIEW.text);
  const key = formatKey(all);
  const keyY = footer + findings.length * TEXT_HEIGHT;
  if (key !== '') drawing.text(key, { x: 8, y: keyY + 4 }, INK, 'left', NOTE_SIZE);

  const headings = titles.map((title, i) => `${formatPanelLabel(i)} ${title}`);
  return createDiagram(style, {
    name: options.name ?? 'views',
    ...drawing.build(MAX_WIDTH, key === '' ? keyY : keyY + TEXT_HEIGHT),
    alt: `Runs side by side, with time from left to right: ${headings.join('; ')}. ${findings.join(' ')}`,
    caption: findings.join(' '),
    rows: all.flatMap(({ events }, i) =>
      events.map(({ time, node, kind }) => ({ run: titles[i] as string, time, node, event: kind })),
    ),
    sources: all.map(describeRunSource),
  });
}

/** Explains the ends of undelivered messages, if there are any. */
function formatKey(runs: readonly Run[]): string {
  const undelivered = runs.flatMap(({ messages }) => messages.filter(({ arrived }) => arrived === null));
  return [
    ...(undelivered.some(({ lost }) => lost) ? ['A cross marks a lost message.'] : []),
    ...(undelivered.some(({ lost }) => !lost) ? ['An open diamond marks a message in transit.'] : []),
  ].join(' ');
}

const listNames = (nodes: readonly number[], names: readonly string[]): string =>
  formatList(nodes.map((node) => names[node] as string));

function checkRuns(runs: unknown): Run[] {
  const all = isPlain(runs) ? (Object.values(runs) as Run[]) : [];
  if (all.length < 2 || all.length > 3) {
    throw new ArgumentError(
      `compareViews() needs two or three runs by title, such as { Slow: first, Crashed: second }, but was given ${formatValue(runs)}.`,
    );
  }
  for (const run of all) checkRun('compareViews()', run);
  const sizes = all.map(({ nodes }) => nodes);
  if (new Set(sizes).size > 1) {
    throw new ArgumentError(
      `The runs of compareViews() must have the same number of nodes, but have ${formatList(sizes.map(String))}.`,
    );
  }
  return all;
}

/** Returns the nodes that stay up in both runs and cannot distinguish them. */
function findSharedViews(first: Run, second: Run): number[] {
  return Array.from({ length: first.nodes }, (_, node) => node).filter((node) => {
    const view = encodeView(first, node);
    return view !== null && view === encodeView(second, node);
  });
}

/** Encodes all that a node observes in a run, or returns null if it crashes. */
function encodeView(run: Run, node: number): string | null {
  const own = run.events.filter((event) => event.node === node);
  if (own.some(({ kind }) => kind === 'crash')) return null;
  const input = runSystems.get(run.events)?.inputs[node] ?? null;
  const observed = own.map(({ kind, from, message, name, face, after, decided }) =>
    [kind, from, message, name, face, after, decided].map((part) => part ?? null),
  );
  return canonicalJson([input, observed], 'a view');
}

type Place = (node: number, time: number) => Point;

function drawInTransit(drawing: DrawingBuilder, { messages }: Run, place: Place, until: number): void {
  for (const { from, to, sent, lost, arrived } of messages) {
    if (lost || arrived !== null) continue;
    const end = place(from + 0.7 * (to - from), 0.97 * until);
    drawing.line({ meta: 'in transit', colour: FAINT, width: HAIRLINE }, place(from, sent), end);
    drawing.mark({ meta: 'in transit', colour: FAINT, symbol: 'diamond', size: 11, fill: PAPER }, end);
  }
}

/** Marks crashes and timeouts, and writes them and the decisions above the first line or below the others. */
function drawNotes(drawing: DrawingBuilder, { events }: Run, place: Place): void {
  for (const { node, time, kind, decided } of events) {
    const spot = place(node, time);
    const mark = EVENT_MARKS[kind];
    // A decision already has its star.
    if (mark && decided === undefined)
      drawing.mark({ meta: kind, colour: INK, symbol: mark.symbol, size: 15, fill: mark.fill ?? INK }, spot);
    const note = decided === undefined ? mark?.note : `decides ${describeValue(decided)}`;
    if (note === undefined) continue;
    const beside = { x: spot.x, y: spot.y + (node === 0 ? -22 : 22) };
    drawing.text(note, beside, INK, time === 0 ? 'left' : 'center', NOTE_SIZE);
  }
}
