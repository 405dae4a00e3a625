import type { Exploration } from '../../../engines/explore/explore.js';
import {
  buildStateGraph,
  findDepthWithin,
  getSearchSetup,
  type SearchSetup,
  type StateGraph,
} from '../../../engines/explore/state-graph.js';
import type { Value } from '../../../model/values/value.js';
import { formatValue, invalidArgument } from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { resolveNodeNames, suggestMissingCall } from '../../core/check-arguments.js';
import type { Row } from '../../core/figure-types.js';
import { formatNumeral, slugify } from '../../core/format-text.js';
import { FIGURE_OPTIONS, type FigureOptions, type OptionTable, parseOptions } from '../../core/options.js';
import { applyTheme } from '../../core/theme.js';
import type { Figure } from '../../figure/figure.js';
import { describeMessage, messageLabel } from '../../narration/describe-value.js';
import { createLabeller } from '../../narration/message-labels.js';
import { createDiagram } from '../create-diagram.js';
import {
  describeTransition,
  formatAltText,
  formatCaption,
  formatEdgeHover,
  formatEdgeLabel,
  formatFaultKey,
  formatStateHover,
  isFault,
  type Labels,
} from './captions.js';
import { type Classes, classifyByDecision, classifyByValency } from './classify-states.js';
import {
  drawDecisiveEdges,
  drawEdgeHoverPoints,
  drawEdgeLabels,
  drawEdges,
  drawInitialArrow,
  drawStates,
  groupDecisiveEdges,
} from './draw.js';
import { layOutGraph, PixelLayout } from './layout.js';

/** Larger graphs are unreadable. */
const MAX_STATES = 300;

export interface StateGraphOptions extends FigureOptions {
  /**
   * Colours states by the values decided so far (the default), or by valency: the decisions that are still
   * reachable. Valency needs a complete exploration. It also marks the arrows that leave the bivalent states, if
   * they have at most four different labels.
   */
  readonly colour?: 'decided' | 'valency';
  /** One name per node. Default: 'node 0', 'node 1', … */
  readonly names?: readonly string[];
  /** Gives a message's label. Default: the type and primitive fields, such as 'Collect 1'. */
  readonly label?: (message: Value) => string;
  /** Names the figure's files. Default: the system's name and '-states'. */
  readonly name?: string;
}

const OPTIONS: OptionTable<StateGraphOptions> = {
  colour: { check: checkColouring },
  names: {},
  label: {},
  name: {},
  ...FIGURE_OPTIONS,
};

function checkColouring(name: string, value: unknown): void {
  if (value === 'decided' || value === 'valency') return;
  throw invalidArgument(`${name} of stateGraph`, "'decided' or 'valency'", value);
}

/**
 * Draws the states that `explore` visited, at most 300, with the initial state on the left and an arrow for
 * each transition. Terminal states have a ring. Colours show the values decided so far, and red marks
 * disagreement. In JupyterLab, hovering over a state shows each node's state and the messages in flight.
 *
 * @param exploration the object that `explore` returned, not a copy
 * @throws ArgumentError for more than 300 states; a search that stopped partway through a level, or used
 *   `symmetry` or `partialOrder`; valency in an incomplete search; or an invalid argument or option
 * @example
 * const all = explore(referencePaxos({ leaders: 1, acceptors: 2 }), { faults: { lose: 'any' } });
 * const figure = stateGraph(all, { names: ['leader', 'acceptor A', 'acceptor B'] });
 * show(figure);
 * figure.name                                                   // 'reference-paxos-states'
 * figure.rows.filter(({ what }) => what === 'state').length     // 50
 */
export function stateGraph(exploration: Exploration, options: StateGraphOptions = {}): Figure {
  const searched = requireSearchSetup(exploration);
  const style = parseOptions('stateGraph', options, OPTIONS);
  const { colour = 'decided' } = options;
  const { system } = searched;
  const names = resolveNodeNames(system.nodes, options.names);
  const short = { names, label: createLabeller(options.label ?? messageLabel) };
  const labels = { names, label: options.label === undefined ? describeMessage : short.label };
  checkDrawable(exploration, searched, colour);
  const graph = buildStateGraph(searched, exploration);
  const classes = colour === 'valency' ? classifyByValency(graph) : classifyByDecision(graph);
  const faults = formatFaultKey(graph);
  const decisive = groupDecisiveEdges(graph.edges, classes, (edge) => formatEdgeLabel(edge, short));
  const pixels = new PixelLayout(layOutGraph(graph), graph.edges, [
    ...classes.classes.map(({ name }) => name),
    'terminal',
    faults,
    ...decisive.keys(),
  ]);
  const { width, height, above } = pixels;
  return createDiagram(style, {
    needsColour: true,
    name: options.name ?? slugify(`${exploration.system} states`),
    data: [
      ...drawDecisiveEdges(decisive, pixels),
      ...drawEdges(graph, pixels, faults),
      drawInitialArrow(pixels),
      drawEdgeHoverPoints(graph, pixels, (edge) => formatEdgeHover(edge, labels)),
      ...drawStates(graph, classes, pixels, (i, group) => formatStateHover(i, graph, system, group, labels)),
    ],
    layout: applyTheme({
      width,
      height,
      margin: { l: 0, r: 0, t: above, b: 0 },
      showlegend: true,
      legend: { orientation: 'h', x: 0.02, xanchor: 'left', y: 1, yanchor: 'bottom', itemsizing: 'constant' },
      xaxis: { visible: false, range: [0, width] },
      yaxis: { visible: false, range: [height, above] },
      annotations: drawEdgeLabels(graph.edges, pixels, (edge) => formatEdgeLabel(edge, short)),
    }),
    alt: formatAltText(exploration, graph, classes),
    caption: formatCaption(exploration, graph, searched),
    rows: tabulateGraph(graph, classes, labels),
  });
}

function requireSearchSetup(exploration: unknown): SearchSetup {
  const searched =
    typeof exploration === 'object' && exploration !== null
      ? getSearchSetup(exploration as Exploration)
      : undefined;
  if (searched !== undefined) return searched;
  const copied = typeof (exploration as Partial<Exploration> | null | undefined)?.states === 'number';
  throw new ArgumentError(
    `stateGraph takes the object that explore returns, such as explore(twoGenerals({ messages: 3 })), but was given ${copied ? 'a copy of one' : formatValue(exploration)}.${suggestMissingCall(exploration, 'explore')}`,
  );
}

function checkDrawable(exploration: Exploration, searched: SearchSetup, colour: 'decided' | 'valency'): void {
  const { states, complete, stopped } = exploration;
  if (!searched.isWhole) {
    throw new ArgumentError(
      'stateGraph needs every transition, but this search skipped some. Explore without reduce.symmetry and reduce.partialOrder.',
    );
  }
  if (states > MAX_STATES) {
    const { depth, states: within } = findDepthWithin(searched, MAX_STATES);
    const losses = searched.rules.lose > 0 && !searched.system.network.fifo;
    throw new ArgumentError(
      `This graph has ${complete ? '' : 'at least '}${formatNumeral(states)} states, but stateGraph can draw at most ${MAX_STATES}. ` +
        `Use fewer nodes, or limit the depth: explore(system, { limits: { depth: ${depth} } }) has ${formatNumeral(within)} states.` +
        (losses
          ? ' To skip losses that cannot matter, use explore(system, { reduce: { dropDead: true } }).'
          : ''),
    );
  }
  if (stopped === 'states' || stopped === 'interrupted') {
    throw new ArgumentError(
      `This search ${stopped === 'states' ? `reached its state limit after ${formatNumeral(states)} states` : 'was interrupted'}, so its last level may be incomplete. ` +
        'Limit the depth instead: explore(system, { limits: { depth: 5 } }).',
    );
  }
  if (colour === 'valency' && !complete) {
    throw new ArgumentError(
      "Colouring by valency needs every reachable state, but this search is incomplete. Explore without limits or properties that stop it early, or use colour: 'decided'.",
    );
  }
}

const COLUMNS = [
  'what',
  'state',
  'to',
  'depth',
  'class',
  'decided',
  'nodes',
  'underWay',
  'expanded',
  'move',
  'fault',
];
/** Gives every row the same columns, in the same order. */
const EMPTY_ROW: Row = Object.fromEntries(COLUMNS.map((column) => [column, null]));

/** A row for each state and each transition. */
function tabulateGraph({ states, edges }: StateGraph, { classByState }: Classes, labels: Labels): Row[] {
  return [
    ...states.map(({ depth, locals, decided, underWay, expanded }, i) => ({
      what: 'state',
      state: i,
      depth,
      class: classByState[i]?.name ?? null,
      decided: JSON.stringify(decided),
      nodes: JSON.stringify(locals.map(({ state }) => state)),
      underWay: JSON.stringify(underWay),
      expanded: String(expanded),
    })),
    ...edges.flatMap((edge) =>
      edge.moves.map((move) => ({
        what: 'transition',
        state: edge.from,
        to: edge.to,
        move: describeTransition(move, labels),
        fault: String(isFault({ ...edge, moves: [move] })),
      })),
    ),
  ].map((row) => ({ ...EMPTY_ROW, ...row }));
}
