import type { Run } from '../../engines/simulate/run.js';
import {
  buildOrderTree,
  isCommanderSilent,
  type OrderSubtree,
  type ReceivedOrder,
} from '../../experiments/byzantine/order-tree.js';
import type { NodeEnd } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { checkInteger } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { checkRun, chooseNames, resolveNodeNames } from '../core/check-arguments.js';
import type { PlotlyPart } from '../core/figure-types.js';
import {
  capitalize,
  escapeLines,
  escapeMarkup,
  formatQuantity,
  slugify,
  truncate,
} from '../core/format-text.js';
import { FIGURE_OPTIONS, type FigureOptions, parseOptions } from '../core/options.js';
import { describeRunSource } from '../core/provenance.js';
import { textWidth } from '../core/text-layout.js';
import {
  applyTheme,
  FONT_SIZE,
  HAIRLINE,
  INK,
  MAX_WIDTH,
  PAPER,
  pixelCanvas,
  TRAITOR,
  WIDTH,
} from '../core/theme.js';
import { createPathTrace, createTrace } from '../core/traces.js';
import type { Figure } from '../figure/figure.js';
import { describeValue } from '../narration/describe-value.js';
import { formatOrder } from '../narration/message-labels.js';
import { createDiagram, drawSlider, drawText, SLIDER_HEIGHT } from './create-diagram.js';
import { countLeaves, layOutOrderTree, measureDepth, type PlacedNode } from './order-tree-layout.js';

export interface OrderTreeOptions extends FigureOptions {
  /** The node number of the lieutenant whose tree is drawn. */
  readonly lieutenant: number;
  /** One name per node. Default: those of `scriptedRun`, or 'node 0', 'node 1', … */
  readonly names?: readonly string[];
  /** Names the figure's files. Default: the system's name and '-orders'. */
  readonly name?: string;
}

/** The space above the root for the decision, in pixels. */
const TOP = 64;
const MAX_MARKER_SIZE = 34;
const LEVEL_HEIGHT = 92;
const MIN_LEAF_SPACING = 32;
/** The space for the labels of the leaves. */
const FOOTER_HEIGHT = 88;
/** The size of a marker that has room for the word 'retreat'. */
const WORD_MARKER_SIZE = 62;
const SMALL_FONT = 16;
/** In characters. */
const MAX_DECISION_LENGTH = 20;

/** The gap between the orders of two votes, as a fraction of the leaf spacing. */
const VOTE_GAP = 0.5;

const STYLES = {
  heard: { symbol: 'circle', fill: PAPER, colour: INK },
  lie: { symbol: 'circle', fill: '#fbd9c3', colour: TRAITOR },
  majority: { symbol: 'square', fill: '#e3eef6', colour: INK },
};

type TreeNode = PlacedNode<ReceivedOrder>;

/**
 * Draws the tree of orders that a lieutenant received in a run of OM(m), and the majority votes that lead to
 * its decision. A circle is a received order, labelled with the node that relayed it. A square is the majority
 * of its children: the result for the lieutenant named beside it, or at the root the decision.
 * A traitor's altered orders are red and labelled as lies; a
 * commander who sends different orders equivocates. In JupyterLab, a slider reveals the votes from the bottom up.
 *
 * An order that has not arrived when the lieutenant decides counts as 0, and has a dash. If the lieutenant's decision is
 * not the majority at the root, or it has not decided, the figure states both.
 *
 * @param run a run of the oral-messages protocol: the library's, or your own with messages `{ type: 'Order', path, bit }`
 * @throws ArgumentError for a run of another protocol, an invalid `lieutenant`, an unknown option, or more
 *   orders than fit
 * @example
 * const liar = (general: AnyRole) => lying(general, (bit) => 1 - bit);
 * const figure = orderTree(run(generals({ nodes: 4, depth: 1, order: 1, traitors: { 3: liar } })), { lieutenant: 1 });
 * show(figure);
 * figure.rows.map(({ said, by, lie }) => [said, by, lie])   // [[1, '0', 'no'], [1, '0 2', 'no'], [0, '0 3', 'yes']]
 */
export function orderTree(run: Run, options: OrderTreeOptions): Figure {
  checkRun('orderTree', run);
  const style = parseOptions('orderTree', options, {
    lieutenant: {},
    names: {},
    name: {},
    ...FIGURE_OPTIONS,
  });
  const lieutenant = checkInteger('lieutenant of orderTree', options.lieutenant, 1, run.nodes - 1);
  const names = resolveNodeNames(run.nodes, chooseNames(run, options.names));
  const whole = buildOrderTree(run, lieutenant);
  // Up to version 1.11.0, the tree of a silent commander lacked a level, so such a run must fit with one level fewer.
  const isCropped = !isDrawable(whole) && isCommanderSilent(run);
  const vote = isCropped ? cropTree(whole, measureDepth(whole) - 1) : whole;
  const leaves = countLeaves(vote);
  const depth = measureDepth(vote);
  if (!isDrawable(vote)) {
    throw new ArgumentError(
      `${names[lieutenant]} received ${countLeaves(whole)} orders, but orderTree can draw at most ${Math.floor(MAX_WIDTH / MIN_LEAF_SPACING)}. Use fewer nodes or a smaller depth.`,
    );
  }
  // A gap separates the orders of one vote from those of the next. The commander's order is on another level.
  const gaps = vote.others.filter(({ others }) => others.length > 0).length;
  const slots = leaves + gaps * VOTE_GAP;
  const width = Math.min(MAX_WIDTH, Math.max(WIDTH, slots * MIN_LEAF_SPACING));
  const spacing = Math.min(130, width / slots);
  const size = spacing >= WORD_MARKER_SIZE + 8 ? WORD_MARKER_SIZE : Math.min(MAX_MARKER_SIZE, spacing - 4);
  const levelHeight = LEVEL_HEIGHT + Math.max(0, size - MAX_MARKER_SIZE);
  const left = (width - slots * spacing) / 2;
  const height = TOP + depth * levelHeight + size / 2 + FOOTER_HEIGHT;
  const root = layOutOrderTree(
    vote,
    { left, top: TOP, leafSpacing: spacing, levelHeight, voteGap: VOTE_GAP },
    ({ told }) => ({ order: told, bit: told.bit }),
  );
  const all = flattenTree(root);
  const orders = all.filter((one): one is TreeNode & { order: ReceivedOrder } => one.order !== null);
  const lies = orders.filter(({ order }) => order.lie);
  const altered = lies.filter(({ order }) => order.path.length > 1).length;
  const equivocation = altered < lies.length ? `${names[0]} equivocates` : '';
  const majorities = all.filter(({ order }) => order === null).sort((a, b) => b.y - a.y);
  const subVotes = root.children.filter(({ order }) => order === null);
  const levels = [...groupBy(majorities, ({ y }) => y).values()];

  const { decided } = run.end.nodes[lieutenant] as NodeEnd;
  const majority = root.bit === 1 ? 1 : 0;
  const obeys = readOrder(decided) === majority;
  const deed = `${names[lieutenant]} ${describeDecision(decided)}`;
  const decision = obeys ? deed : `the majority is ${formatOrder(majority)}, but ${deed}`;
  const late = orders.filter(({ order }) => order.late).length;
  const remarks = [
    ...(isCropped
      ? ['The orders of the last round count in the votes, but there is no room to draw them.']
      : []),
    ...(late === 0
      ? []
      : [
          `${formatQuantity(late, 'order')} arrived after the decision, and count${late === 1 ? 's' : ''} as retreat (–).`,
        ]),
    ...(obeys ? [] : [`${capitalize(decision)}.`]),
  ];
  const small = { size: SMALL_FONT, color: INK };
  const pickFitting = (...texts: string[]) =>
    texts.find((text) => textWidth(text, SMALL_FONT) <= spacing - 2) ?? (texts.at(-1) as string);
  const key = [
    'Circle: order received, above its sender. Square: majority.',
    ...(size < WORD_MARKER_SIZE ? ['1: attack. 0: retreat.'] : []),
    ...(equivocation && depth < 2 && pickFitting('equivocates', '') === '' ? ['≠: equivocation.'] : []),
  ].join(' ');
  const layout = applyTheme({
    ...pixelCanvas(width, height),
    annotations: [
      ...orders.map(({ x, y, order: { path, lie, silent } }) => {
        const sender = path.at(-1) as number;
        const name = names[sender] as string;
        // In a deep tree, the commander's order has no neighbouring leaf, so there is room for whole words above it.
        const hasRoomAbove = depth >= 2 && path.length === 1;
        const fault =
          path.length > 1 ? 'lie' : hasRoomAbove ? 'equivocates' : pickFitting('equivocates', '≠');
        const note = lie ? `<br><span style="color:${TRAITOR}">${fault}</span>` : silent ? '<br>–' : '';
        if (hasRoomAbove) {
          const at = { x: Math.max(4, x - size), y: y - size / 2 - 8 };
          const anchors = { xanchor: 'left', yanchor: 'bottom' };
          return { ...drawText(escapeMarkup(name) + note, at, INK, anchors), font: small };
        }
        const text = escapeMarkup(pickFitting(`from ${name}`, name, `#${sender}`)) + note;
        return { ...drawText(text, { x, y: y + size / 2 + 4 }, INK, { yanchor: 'top' }), font: small };
      }),
      ...subVotes.map(({ x, y, children }) => {
        const id = children[0]?.order?.path.at(-1) as number;
        const subject = names[id] as string;
        const left = x + size / 2 + 4;
        // At the right edge, the label takes two lines, and then only the node's number.
        const forms = [[`for ${subject}`], ['for', subject], ['for', `#${id}`]];
        const lines =
          forms.find((form) => form.every((line) => left + textWidth(line, SMALL_FONT) <= width)) ?? forms[2];
        return {
          ...drawText(escapeLines((lines ?? []).join('\n')), { x: left, y: y - 8 }, INK, {
            xanchor: 'left',
            yanchor: 'top',
          }),
          font: small,
        };
      }),
      { ...drawText(escapeMarkup(key), { x: 4, y: height - 14 }, INK, { xanchor: 'left' }), font: small },
      drawText(escapeMarkup(decision), { x: obeys ? root.x : width / 2, y: root.y - size / 2 - 4 }, INK, {
        yanchor: 'bottom',
      }),
    ],
  });
  const truths = orders.filter(({ order }) => !order.lie);
  const data: PlotlyPart[] = [
    drawEdges(all),
    drawNodes('heard', truths, size, names),
    drawNodes('lie', lies, size, names),
    ...levels.map((level) => drawNodes('majority', level, size, names)),
  ].filter((trace) => (trace.x as readonly unknown[]).length > 0);
  return createDiagram(style, {
    sources: [describeRunSource(run)],
    name: options.name ?? slugify(`${run.system} orders`),
    data,
    layout,
    live: levels.length === 0 ? {} : createSlider(data, layout),
    alt:
      `Tree of the ${formatQuantity(orders.length, 'order')} that ${names[lieutenant]} received, with majority votes on ${formatQuantity(levels.length, 'level')}. ` +
      `${altered === 0 ? 'No relayed order is a lie' : `${formatQuantity(altered, 'relayed order')} ${altered === 1 ? 'is a lie' : 'are lies'}`}, ${equivocation && `${equivocation}, `}and ${decision}${obeys ? ` (${majority})` : ''}.`,
    caption: [`The orders that ${names[lieutenant]} received.`, key, ...remarks].join(' '),
    rows: orders.map(({ bit, order }) => ({
      said: bit,
      by: order.path.join(' '),
      lie: order.lie ? 'yes' : 'no',
    })),
  });
}

const isDrawable = (tree: OrderSubtree): boolean => countLeaves(tree) * MIN_LEAF_SPACING <= MAX_WIDTH;

const cropTree = (tree: OrderSubtree, depth: number): OrderSubtree => ({
  ...tree,
  others: depth === 0 ? [] : tree.others.map((other) => cropTree(other, depth - 1)),
});

/** Returns the order that a decision stands for, or undefined if it is another value. */
const readOrder = (decided: Value | undefined): number | undefined =>
  [0, 1].find((bit) => decided === bit || decided === (bit === 1) || decided === formatOrder(bit));

function describeDecision(decided: Value | undefined): string {
  if (decided === undefined) return 'has not decided';
  const order = readOrder(decided);
  if (order === undefined) return `decides ${truncate(describeValue(decided), MAX_DECISION_LENGTH)}`;
  return order === 1 ? 'attacks' : 'retreats';
}

const flattenTree = (one: TreeNode): TreeNode[] => [one, ...one.children.flatMap(flattenTree)];

/** `node 3 says that node 2 says that node 0 said 1`. */
function describeOrder({ path, bit, silent, late, lie }: ReceivedOrder, names: readonly string[]): string {
  const [commander, ...others] = path.map((node) => names[node]);
  const way = others
    .reverse()
    .map((name) => `${name} says that `)
    .join('');
  const absence = late ? ' (the message arrived after the decision)' : ' (no message arrived)';
  return `${way}${commander} said ${bit}${silent ? absence : ''}${lie ? (path.length > 1 ? ': a lie' : ': others received a different order') : ''}`;
}

const drawEdges = (all: readonly TreeNode[]): PlotlyPart => {
  const lines = all.flatMap((one) => one.children.map((part) => [one, part] as const));
  return createPathTrace(lines, {
    mode: 'lines',
    meta: 'edges',
    showlegend: false,
    line: { color: '#8a8a8a', width: HAIRLINE },
  });
};

function drawNodes(
  meta: keyof typeof STYLES,
  items: readonly TreeNode[],
  size: number,
  names: readonly string[],
): PlotlyPart {
  const { symbol, fill, colour } = STYLES[meta];
  const describe = ({ order, children, bit }: TreeNode): string =>
    order ? describeOrder(order, names) : `majority of ${children.map(({ bit }) => bit).join(', ')}: ${bit}`;
  return createTrace(items, {
    mode: 'markers+text',
    meta,
    showlegend: false,
    cliponaxis: false,
    text: items.map(({ bit }) => (size < WORD_MARKER_SIZE ? String(bit) : formatOrder(bit))),
    textposition: 'middle center',
    textfont: { size: size < WORD_MARKER_SIZE ? FONT_SIZE : SMALL_FONT, color: colour },
    marker: { symbol, size, color: fill, opacity: 1, line: { color: colour, width: HAIRLINE } },
    hovertext: items.map((one) => escapeMarkup(describe(one))),
  });
}

/** A slider that shows the received orders first, then adds one level of majorities per step. */
function createSlider(data: readonly PlotlyPart[], layout: PlotlyPart): PlotlyPart {
  const { height } = layout as { height: number };
  const isMajority = data.map(({ meta }) => meta === 'majority');
  const levels = isMajority.filter(Boolean).length;
  const answer = (layout.annotations as unknown[]).length - 1;
  const steps = Array.from({ length: levels + 1 }, (_, level) => {
    let seen = 0;
    return {
      label: level === 0 ? 'received' : level === levels ? 'decided' : `vote ${level}`,
      method: 'update',
      args: [
        { visible: isMajority.map((majority) => !majority || seen++ < level) },
        { [`annotations[${answer}].visible`]: level === levels },
      ],
    };
  });
  return {
    height: height + SLIDER_HEIGHT,
    margin: { l: 0, r: 0, t: 0, b: SLIDER_HEIGHT, autoexpand: false },
    sliders: [drawSlider(steps, { x: 0.1, len: 0.8, y: 0 }, 10)],
  };
}
