import type { Run } from '../../../engines/simulate/run.js';
import type { Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import { checkChoice, formatValue } from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { formatList } from '../../../util/text/format-text.js';
import { resolveNodeNames } from '../../core/check-arguments.js';
import { slugify } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import { FIGURE_OPTIONS, type FigureOptions, parseOptions } from '../../core/options.js';
import { describeRunSource } from '../../core/provenance.js';
import { FAINT, HAIRLINE, INK, LINE, PAPER, TRAITOR, WIDTH } from '../../core/theme.js';
import type { Figure } from '../../figure/figure.js';
import { formatCompact, listFieldsRoundFirst } from '../../narration/describe-value.js';
import { createLabeller, getMessageType, type Labelling } from '../../narration/message-labels.js';
import { createDiagram } from '../create-diagram.js';
import { DrawingBuilder } from './drawing-builder.js';
import { drawSmallRun, SHARED_VIEW } from './mini-space-time.js';

/** The part of the result of `covering` that `coveringRing` draws. */
export interface Covered {
  readonly ring: readonly { readonly id: number; readonly input: 0 | 1 | null; readonly decided: unknown }[];
  readonly scenarios: readonly { readonly loyal: readonly number[]; readonly broken?: unknown }[];
  readonly shown: number | null;
  readonly run: Run | null;
}

export interface CoveringRingOptions extends FigureOptions {
  /** Node names of one or two letters each. Default: A, B, C, … */
  readonly names?: readonly string[];
  /** A function from a message to its label, or the field that holds the label. Default: the message's values. */
  readonly label?: Labelling;
  /**
   * Draws only the ring or only the three scenarios, as a proof needs them: without the decisions of any particular
   * protocol. Default: both, with the decisions and the run that violates a condition.
   */
  readonly part?: 'ring' | 'scenarios';
  /** Names the figure's files. Default: the system's name and '-ring'. */
  readonly name?: string;
}

/** In pixels. The ring and the real run share the upper part, and the scenarios stand side by side below. */
const CENTRE: Point = { x: 172, y: 172 };
const RADIUS = 98;
const NODE_SIZE = 44;
const SCENARIOS_TOP = 362;
const HEIGHT = 610;
/** The heights of the ring and of the scenarios when each is drawn alone, with the key. */
const PART_HEIGHTS = { ring: 380, scenarios: 244 };

const INPUT_SYMBOLS = { 0: 'circle', 1: 'square', none: 'hexagon' };

/** A scenario as it is drawn. */
interface Arc {
  readonly number: number;
  /** The ring positions of its loyal nodes, clockwise. */
  readonly places: readonly number[];
  readonly isShown: boolean;
  /** Null if the decisions are not drawn. */
  readonly isBroken: boolean | null;
  /** What the problem demands of its loyal nodes. */
  readonly demand: string;
}

/**
 * Draws the ring with which `covering` defeats a protocol. The copies of node A are called A0, A1, and so on. Each of
 * three numbered arcs marks nodes that see the same as in a real system whose other nodes are traitors. These three
 * scenarios are drawn below the ring, and the run of the blue one beside it. A node's shape shows its input, which a
 * lieutenant lacks.
 *
 * @param found a result of `covering` that has a run
 * @throws ArgumentError if `found` has no ring or run or `names` does not have one item per node, or for an
 *   unknown option
 * @example
 * const found = covering(phaseKingNode(1, 2), { nodes: 3, traitors: 1 });
 * const figure = coveringRing(found, { names: ['A', 'B', 'C'] });
 * show(figure);
 * figure.name   // 'protocol-ring'
 */
export function coveringRing(found: Covered, options: CoveringRingOptions = {}): Figure {
  const { ring, scenarios, shown: arc, run } = (found ?? {}) as Partial<Covered>;
  if (!Array.isArray(ring) || ring.length === 0 || !scenarios || run == null || typeof arc !== 'number') {
    throw new ArgumentError(
      `coveringRing needs a result of covering() that has a ring and a run, but was given ${formatValue(found)} without them.`,
    );
  }
  const style = parseOptions('coveringRing', options, {
    names: {},
    label: {},
    part: {},
    name: {},
    ...FIGURE_OPTIONS,
  });
  const names = resolveNodeNames(
    run.nodes,
    options.names ??
      Array.from({ length: run.nodes }, (_, id) =>
        run.nodes <= 26 ? String.fromCharCode(65 + id) : `${id}`,
      ),
  );
  const drawing = new DrawingBuilder();
  const arcs = listArcs(found, arc);
  const nameCopy = (at: number): string => {
    const place = (at + ring.length) % ring.length;
    const name = names[ring[place]?.id as number] as string;
    return `${name}${/\d$/.test(name) ? '.' : ''}${Math.floor(place / run.nodes)}`;
  };
  const common = { sources: [describeRunSource(run)], name: options.name ?? slugify(`${run.system} ring`) };
  const hasLieutenants = ring.some(({ input }) => input === null);
  const inputKey = `Circle: input 0. Square: input 1.${hasLieutenants ? ' Hexagon: no input.' : ''}`;
  const demands = arcs
    .map(({ places, demand }) => `${formatList(places.map(nameCopy))} ${demand}`)
    .join('; ');

  if (options.part !== undefined) {
    const part = checkChoice('part of coveringRing', options.part, ['ring', 'scenarios']);
    const neutral = arcs.map((one) => ({ ...one, isShown: false, isBroken: null }));
    if (part === 'ring') drawRing(drawing, ring, neutral, nameCopy, { ...CENTRE, x: WIDTH / 2 });
    else for (const one of neutral) drawScenario(drawing, ring, one, names, nameCopy, 20);
    drawing.text(inputKey, { x: WIDTH / 2, y: PART_HEIGHTS[part] - 14 }, INK, 'center', 16);
    const description =
      part === 'ring'
        ? `A ring of ${ring.length} nodes: ${formatList([...ring.keys()].map(nameCopy))}. Three overlapping arcs mark the nodes of the three scenarios.`
        : `Three real systems, in each of which traitors imitate the rest of the ring. ${demands}.`;
    return createDiagram(style, {
      ...common,
      ...drawing.build(WIDTH, PART_HEIGHTS[part]),
      alt: description,
      caption: `${description} ${inputKey}`,
      rows: ring.map(({ id, input }, at) => ({ place: at, node: names[id] as string, input })),
    });
  }

  drawRing(drawing, ring, arcs, nameCopy, CENTRE);
  for (const one of arcs) drawScenario(drawing, ring, one, names, nameCopy, SCENARIOS_TOP);
  const shown = arcs.find(({ isShown }) => isShown);
  drawing.text(`The run of scenario ${shown?.number}`, { x: 500, y: 40 }, SHARED_VIEW.text);
  drawRealRun(drawing, run, names, createLabeller(options.label ?? formatPayload));
  const key = `${inputKey} Inner number: decision.`;
  drawing.text(key, { x: WIDTH / 2, y: HEIGHT - 14 }, INK, 'center', 16);

  const loyal = [...names.keys()].filter((id) => !run.byzantine.includes(id));
  const decisions = loyal.map((id) => `${names[id]} decides ${formatDecision(run.end.nodes[id]?.decided)}`);
  const traitors = run.byzantine.map((id) => names[id] as string);
  return createDiagram(style, {
    ...common,
    needsColour: true,
    ...drawing.build(WIDTH, HEIGHT),
    alt:
      `On the left is a ring of ${ring.length} nodes, built from copies of the ${run.nodes} real ones, with overlapping arcs. ` +
      `Below are their scenarios: ${demands}. ` +
      `On the right is the real run of one arc: ${formatList(traitors) || 'nobody'} as traitor; ${formatList(decisions)}.`,
    caption:
      `Left: the ring. Circles have input 0 and squares input 1${hasLieutenants ? ', and hexagons are lieutenants, which have none' : ''}; the inner numbers are decisions. ` +
      'The nodes of each arc cannot distinguish the ring from a real system, which is drawn below. ' +
      'Right: the real run of the blue arc, with time from left to right. Blue nodes receive the same messages in both.',
    rows: ring.map(({ id, input, decided }, at) => ({
      place: at,
      node: names[id] as string,
      input,
      decided: formatDecision(decided),
      shown: scenarios[arc]?.loyal.includes(at) ? 'yes' : 'no',
    })),
  });
}

/** Lists the scenarios to draw. Of more than three, these are the one whose run is shown and its neighbours. */
function listArcs({ ring, scenarios }: Covered, shown: number): Arc[] {
  const isWeak = scenarios.length > 3;
  return (isWeak ? [shown - 1, shown, shown + 1] : [...scenarios.keys()]).map((which, i) => {
    const { loyal = [], broken = null } = scenarios.at(which % scenarios.length) ?? {};
    const members = loyal.flatMap((at) => ring[at] ?? []);
    const inputs = new Set(members.flatMap(({ input }) => input ?? []));
    const demand = !isWeak && inputs.size === 1 ? `must decide ${[...inputs][0]}` : 'must agree';
    return { number: i + 1, places: loyal, isShown: which === shown, isBroken: broken !== null, demand };
  });
}

/** With several traitors, the ring joins three groups of nodes, and the members of a group are drawn together. */
const getGroup = ({ id }: Covered['ring'][number]): number => id % 3;

function drawRing(
  drawing: DrawingBuilder,
  ring: Covered['ring'],
  arcs: readonly Arc[],
  nameCopy: (at: number) => string,
  centre: Point,
): void {
  const hasDecisions = arcs.some(({ isBroken }) => isBroken !== null);
  const copySize = 1 + Math.max(...ring.map(({ id }) => id));
  const rank = (at: number): number =>
    3 * Math.floor(at / copySize) + getGroup(ring[at] as Covered['ring'][number]);
  const clockwise = [...ring.keys()].sort((a, b) => rank(a) - rank(b));
  const locate = (slot: number, radius: number): Point => {
    const angle = (2 * Math.PI * (slot - (ring.length / 2 - 1) / 2)) / ring.length;
    return { x: centre.x + radius * Math.sin(angle), y: centre.y - radius * Math.cos(angle) };
  };
  const traceArc = (begin: number, length: number, radius: number): Point[] =>
    Array.from({ length: 65 }, (_, i) => locate(begin + (length * i) / 64, radius));

  drawing.line({ meta: 'ring', colour: FAINT, width: HAIRLINE }, ...traceArc(0, ring.length, RADIUS));
  for (const { number, places, isShown } of arcs) {
    const begin = clockwise.indexOf(places[0] as number);
    const radius = RADIUS + (number % 2 === 0 ? 46 : 35);
    const look = isShown
      ? { meta: 'same', colour: SHARED_VIEW.colour, width: 2 * LINE }
      : { meta: 'scenario', colour: INK, width: HAIRLINE };
    drawing.line(look, ...traceArc(begin - 0.2, places.length - 0.6, radius));
    const middle = locate(begin + (places.length - 1) / 2, RADIUS + 61);
    drawing.text(String(number), middle, isShown ? SHARED_VIEW.text : INK);
  }
  const size = Math.min(NODE_SIZE, (4.6 * RADIUS) / ring.length);
  for (const [slot, at] of clockwise.entries()) {
    const { input, decided } = ring[at] as Covered['ring'][number];
    const isShown = arcs.some((arc) => arc.isShown && arc.places.includes(at));
    drawCopy(drawing, locate(slot, RADIUS), { input, size, isShown, name: size < 30 ? '' : nameCopy(at) });
    if (hasDecisions && size >= 30)
      drawing.text(formatDecision(decided), locate(slot, RADIUS - 42), isShown ? SHARED_VIEW.text : INK);
  }
}

function drawCopy(
  drawing: DrawingBuilder,
  at: Point,
  { input, size, isShown, name }: { input: 0 | 1 | null; size: number; isShown: boolean; name: string },
): void {
  const colour = isShown ? SHARED_VIEW.colour : INK;
  const symbol = INPUT_SYMBOLS[input ?? 'none'];
  drawing.mark({ meta: `input ${input ?? 'none'}`, colour, symbol, size, fill: PAPER }, at);
  if (name !== '') drawing.text(name, at, isShown ? SHARED_VIEW.text : INK);
}

/** Draws a real system as a triangle: the traitors on top, and the copy that they imitate towards each loyal group. */
function drawScenario(
  drawing: DrawingBuilder,
  ring: Covered['ring'],
  { number, places, isShown, isBroken, demand }: Arc,
  names: readonly string[],
  nameCopy: (at: number) => string,
  y: number,
): void {
  const x = (WIDTH * (number - 0.5)) / 3;
  const ink = isShown ? SHARED_VIEW.text : INK;
  const getNode = (at: number) => ring[at] as Covered['ring'][number];
  const abbreviate = (all: readonly string[]): string => `${all[0] ?? '–'}${all.length > 1 ? '…' : ''}`;
  const groups = [...groupBy(places, (at) => getGroup(getNode(at))).values()];
  const traitors = names.filter((_, id) => !places.some((at) => getNode(at).id === id));
  const top = { x, y: y + 36 };
  const corners = groups.map((_, i) => ({
    x: x + 104 * (i - (groups.length - 1) / 2),
    y: y + 130,
  }));

  drawing.text(`Scenario ${number}`, { x, y }, ink);
  drawing.line({ meta: 'channel', colour: INK, width: HAIRLINE }, ...corners);
  drawing.mark({ meta: 'traitor', colour: TRAITOR, symbol: 'triangle-down', size: 44, fill: PAPER }, top);
  drawing.text(abbreviate(traitors), top, TRAITOR);
  drawing.text(
    traitors.length > 1 ? 'traitors' : 'traitor',
    { x: x + 32, y: top.y - 4 },
    TRAITOR,
    'left',
    16,
  );
  for (const [i, group] of groups.entries()) {
    const [corner, first] = [corners[i] as Point, group[0] as number];
    drawing.line({ meta: 'imitated', colour: TRAITOR, width: HAIRLINE, dash: '4px,4px' }, top, corner);
    const name = abbreviate(group.map(nameCopy));
    drawCopy(drawing, corner, { input: getNode(first).input, size: NODE_SIZE + 4, isShown, name });
    if (names.length !== 3) continue;
    const side = i === 0 ? -1 : 1;
    const beside = { x: x + 34 * side, y: top.y + 46 };
    drawing.text(`as ${nameCopy(first + side)}`, beside, TRAITOR, i === 0 ? 'right' : 'left');
  }
  drawing.text(demand, { x, y: y + 174 }, ink);
  if (isBroken === null) return;
  drawing.text(isBroken ? 'violated' : 'satisfied', { x, y: y + 198 }, isBroken ? TRAITOR : FAINT);
}

function drawRealRun(
  drawing: DrawingBuilder,
  run: Run,
  names: readonly string[],
  label: (message: Value) => string,
): void {
  const [left, top, width, height] = [386, 84, 180, 210];
  const loyal = [...names.keys()].filter((id) => !run.byzantine.includes(id));
  const decisionTimes = run.events.filter(({ decided }) => decided !== undefined).map(({ time }) => time);
  const until = Math.max(1, ...decisionTimes) + 0.2;
  drawSmallRun(drawing, { run, left, top, width, height, until, coloured: loyal, label });
  for (const [id, name] of names.entries()) {
    const y = top + (height * id) / Math.max(1, run.nodes - 1);
    const colour = loyal.includes(id) ? SHARED_VIEW.text : TRAITOR;
    const decided = run.end.nodes[id]?.decided;
    const outcome = decided === undefined ? 'never\ndecides' : `decides\n${formatDecision(decided)}`;
    drawing.text(name, { x: left - 8, y }, colour, 'right');
    drawing.text(loyal.includes(id) ? outcome : 'traitor', { x: left + width + 8, y }, colour, 'left', 16);
  }
}

function formatPayload(message: Value): string {
  const values = listFieldsRoundFirst(message).flatMap(([name, value]) =>
    name === 'type' ? [] : [formatCompact(value)],
  );
  return values.join(', ') || getMessageType(message);
}

const formatDecision = (decided: unknown): string =>
  decided === undefined ? '–' : formatCompact(decided as Value);
