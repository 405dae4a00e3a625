import type { Run } from '../../engines/simulate/run.js';
import {
  buildOrderTree,
  type OrderSubtree,
  type ReceivedOrder,
} from '../../experiments/byzantine/order-tree.js';
import { checkInteger } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { checkRun } from '../core/check-arguments.js';
import type { Figure } from '../core/figure.js';
import type { PlotlyPart } from '../core/figure-types.js';
import { escapeMarkup, formatQuantity, slugify } from '../core/format-text.js';
import { FIGURE_OPTIONS, type FigureOptions, parseStyle } from '../core/options.js';
import { describeRunSource } from '../core/provenance.js';
import { applyTheme, FONT_SIZE, HAIRLINE, INK, PAPER, WIDTH } from '../core/theme.js';
import { resolveNodeNames } from '../narration/node-names.js';
import { createDiagram } from './create-diagram.js';

export interface OrderTreeOptions extends FigureOptions {
  /** The node number of the lieutenant whose tree is drawn. */
  readonly lieutenant: number;
  /** One name per node. Default: 'node 0', 'node 1', … */
  readonly names?: readonly string[];
  /** Names the figure's files. Default: the system's name and '-orders'. */
  readonly name?: string;
}

/** The space above the root for the decision, in pixels. */
const TOP = 50;
/** In pixels: the largest marker, the level spacing, the smallest leaf spacing, and the space for leaf labels. */
const [LARGEST, LEVEL, LEAST, FOOT] = [34, 92, 32, 62];
const WIDEST = 840;
const LIE = '#8c1c13';
const LIE_GROUND = '#fbd9c3';
const FOLDED = '#e3eef6';

/** A positioned node of the tree: a majority vote or a received order. */
interface Placed {
  readonly x: number;
  readonly y: number;
  /** Null for a majority. */
  readonly told: ReceivedOrder | null;
  readonly bit: number;
  readonly parts: readonly Placed[];
  readonly path: readonly number[];
}

/**
 * Draws the tree of orders that a lieutenant received in a run of OM(m), and the majority votes that lead to
 * its decision. A circle is a received order, labelled with the node that relayed it: under "2", the label 3
 * means "3 says that 2 says". A square is the majority of its children, and the root is the decision. Lies
 * are red and labelled. In JupyterLab, a slider reveals the votes from the bottom up.
 *
 * @param run a run of the oral-messages protocol
 * @throws ArgumentError for a run of another protocol, an invalid `lieutenant`, an unknown option, or more
 *   orders than fit
 * @example
 * const liar = (general: AnyRole) => lying(general, (bit) => 1 - bit);
 * const figure = orderTree(run(generals({ nodes: 4, depth: 1, order: 1, traitors: { 3: liar } })), { lieutenant: 1 });
 * figure.rows.map(({ said, by, lie }) => [said, by, lie])   // [[1, '0', 'no'], [1, '0 2', 'no'], [0, '0 3', 'yes']]
 */
export function orderTree(run: Run, options: OrderTreeOptions): Figure {
  checkRun('orderTree', run);
  const style = parseStyle('orderTree', options, ['lieutenant', 'names', 'name', ...FIGURE_OPTIONS]);
  const lieutenant = checkInteger('lieutenant of orderTree', options.lieutenant, 1, run.nodes - 1);
  const names = resolveNodeNames(run.nodes, options.names);
  const vote = buildOrderTree(run, lieutenant);
  const leaves = leavesOf(vote);
  const depth = depthOf(vote);
  if (leaves * LEAST > WIDEST) {
    throw new ArgumentError(
      `${names[lieutenant]} was told ${leaves} orders; there is room for ${Math.floor(WIDEST / LEAST)}. Take fewer nodes, or less depth.`,
    );
  }
  const width = Math.max(WIDTH, leaves * LEAST);
  const spacing = Math.min(130, width / leaves);
  const size = Math.min(LARGEST, spacing - 4);
  const left = (width - leaves * spacing) / 2;
  const height = TOP + depth * LEVEL + LARGEST + FOOT;
  let next = 0;
  const placed = (one: OrderSubtree, level: number): Placed => {
    const leaf = (at: number): Placed => ({
      x: left + (next++ + 0.5) * spacing,
      y: TOP + at * LEVEL,
      ...{ told: one.told, bit: one.told.bit, parts: [], path: one.told.path },
    });
    if (one.others.length === 0) return leaf(level);
    const parts = [leaf(level + 1), ...one.others.map((other) => placed(other, level + 1))];
    const middle = ((parts[0] as Placed).x + (parts.at(-1) as Placed).x) / 2;
    return { x: middle, y: TOP + level * LEVEL, told: null, bit: one.bit, parts, path: one.told.path };
  };
  const root = placed(vote, 0);
  const all = everything(root);
  const told = all.filter((one): one is Placed & { told: ReceivedOrder } => one.told !== null);
  const majorities = all.filter((one) => one.told === null);
  const levels = [...new Set(majorities.map(({ y }) => y))].sort((a, b) => b - a);
  const said = (one: ReceivedOrder) => sentenceOf(one, names);

  const layout = applyTheme({
    width,
    height,
    margin: { l: 0, r: 0, t: 0, b: 0 },
    xaxis: { visible: false, range: [0, width], fixedrange: true },
    yaxis: { visible: false, range: [height, 0], fixedrange: true },
    annotations: [
      ...told.map(({ x, y, told: { path, lie, silent } }) => ({
        text: `${path.at(-1)}${lie ? `<br><span style="color:${LIE}">lie</span>` : silent ? '<br>–' : ''}`,
        ...{
          x,
          y: y + size / 2 + 4,
          xref: 'x',
          yref: 'y',
          showarrow: false,
          yanchor: 'top',
          font: { size: FONT_SIZE, color: INK },
        },
      })),
      {
        text: escapeMarkup(`${names[lieutenant]} ${root.bit === 1 ? 'attacks' : 'retreats'}`),
        ...{
          x: root.x,
          y: root.y - size / 2 - 4,
          xref: 'x',
          yref: 'y',
          showarrow: false,
          yanchor: 'bottom',
          font: { size: FONT_SIZE, color: INK },
        },
      },
    ],
  });
  const data: PlotlyPart[] = [
    edges(all),
    marks(
      size,
      'heard',
      told.filter((one) => !one.told.lie),
      'circle',
      PAPER,
      INK,
      (one) => said(one.told as ReceivedOrder),
    ),
    marks(
      size,
      'lie',
      told.filter((one) => one.told.lie),
      'circle',
      LIE_GROUND,
      LIE,
      (one) => said(one.told as ReceivedOrder),
    ),
    ...levels.map((y) =>
      marks(
        size,
        'majority',
        majorities.filter((one) => one.y === y),
        'square',
        FOLDED,
        INK,
        (one) => `majority of ${one.parts.map(({ bit }) => bit).join(', ')}: ${one.bit}`,
      ),
    ),
  ].filter((trace) => (trace.x as readonly unknown[]).length > 0);
  const lies = told.filter((one) => one.told.lie).length;
  return createDiagram(style, {
    sources: [describeRunSource(run)],
    name: options.name ?? slugify(`${run.system} orders`),
    data,
    layout,
    live: folding(data, layout, root),
    alt:
      `Tree of the ${formatQuantity(told.length, 'order')} that ${names[lieutenant]} was told, with majorities folded upwards in ${formatQuantity(levels.length, 'level')}. ` +
      `${lies === 0 ? 'None is a lie' : `${lies} ${lies === 1 ? 'is a lie' : 'are lies'}`}, and ${names[lieutenant]} ${root.bit === 1 ? 'attacks (1)' : 'retreats (0)'}.`,
    caption: `Circles: orders as ${names[lieutenant]} heard them, over the number of who said it. Squares: majorities.`,
    rows: told.map((one) => ({
      said: one.bit,
      by: one.told.path.join(' '),
      lie: one.told.lie ? 'yes' : 'no',
    })),
  });
}

const leavesOf = ({ others }: OrderSubtree): number =>
  others.reduce((sum, other) => sum + leavesOf(other), 1);
const depthOf = ({ others }: OrderSubtree): number =>
  others.length === 0 ? 0 : 1 + Math.max(...others.map(depthOf));
const everything = (one: Placed): Placed[] => [one, ...one.parts.flatMap(everything)];

/** `node 3 says that node 2 says that node 0 said 1`. */
function sentenceOf({ path, bit, silent, lie }: ReceivedOrder, names: readonly string[]): string {
  const [commander, ...others] = path.map((node) => names[node]);
  const way = others
    .reverse()
    .map((name) => `${name} says that `)
    .join('');
  return `${way}${commander} said ${bit}${silent ? ' (nothing was heard)' : ''}${lie ? ': a lie' : ''}`;
}

const edges = (all: readonly Placed[]): PlotlyPart => {
  const lines = all.flatMap((one) => one.parts.map((part) => [one, part] as const));
  return {
    type: 'scatter',
    mode: 'lines',
    meta: 'edges',
    showlegend: false,
    hoverinfo: 'skip',
    line: { color: '#8a8a8a', width: HAIRLINE },
    x: lines.flatMap(([from, to]) => [from.x, to.x, null]),
    y: lines.flatMap(([from, to]) => [from.y, to.y, null]),
  };
};

const marks = (
  size: number,
  meta: string,
  those: readonly Placed[],
  symbol: string,
  ground: string,
  colour: string,
  hover: (one: Placed) => string,
): PlotlyPart => ({
  type: 'scatter',
  mode: 'markers+text',
  meta,
  showlegend: false,
  cliponaxis: false,
  x: those.map(({ x }) => x),
  y: those.map(({ y }) => y),
  text: those.map(({ bit }) => String(bit)),
  textposition: 'middle center',
  textfont: { size: FONT_SIZE, color: colour },
  marker: { symbol, size, color: ground, opacity: 1, line: { color: colour, width: HAIRLINE } },
  hoverinfo: 'text',
  hovertext: those.map((one) => escapeMarkup(hover(one))),
});

/** A slider that shows the received orders first, then adds one level of majorities per step. */
function folding(data: readonly PlotlyPart[], layout: PlotlyPart, root: Placed): PlotlyPart {
  const { height } = layout as { height: number };
  const more = 84;
  const isMajority = data.map(({ meta }) => meta === 'majority');
  const levels = isMajority.filter(Boolean).length;
  const answer = (layout.annotations as unknown[]).length - 1;
  const steps = Array.from({ length: levels + 1 }, (_, level) => {
    let seen = 0;
    return {
      label: level === 0 ? 'heard' : level === levels ? 'obeyed' : `folded ${level}`,
      method: 'update',
      args: [
        { visible: isMajority.map((majority) => !majority || seen++ < level) },
        { [`annotations[${answer}].visible`]: level === levels },
      ],
    };
  });
  return root.told !== null
    ? {}
    : {
        height: height + more,
        margin: { l: 0, r: 0, t: 0, b: more, autoexpand: false },
        sliders: [
          {
            ...{ active: levels, steps, x: 0.1, len: 0.8, y: 0, xanchor: 'left', yanchor: 'top' },
            ...{
              pad: { l: 0, r: 0, t: 10, b: 0 },
              currentvalue: { visible: false },
              font: { size: 14, color: INK },
            },
            ...{ tickcolor: INK, bgcolor: '#f4f4f4', bordercolor: INK },
          },
        ],
      };
}
