import type { Run } from '../../../engines/simulate/run.js';
import { formatValue } from '../../../util/argument-checks.js';
import { ArgumentError } from '../../../util/errors.js';
import { formatList } from '../../../util/format-list.js';
import type { Figure } from '../../core/figure.js';
import { slugify } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import { FIGURE_OPTIONS, type FigureOptions, parseStyle } from '../../core/options.js';
import { describeRunSource } from '../../core/provenance.js';
import { FAINT, HAIRLINE, INK, LINE, PAPER, WIDTH } from '../../core/theme.js';
import { resolveNodeNames } from '../../narration/node-names.js';
import { createDiagram } from '../create-diagram.js';
import { DrawingBuilder } from './drawing-builder.js';
import { drawSmallRun, SHARED_VIEW } from './mini-space-time.js';

/** The part of the result of `covering` that `coveringRing` draws. */
export interface Covered {
  readonly ring: readonly { readonly id: number; readonly input: 0 | 1; readonly decided: unknown }[];
  readonly scenarios: readonly { readonly loyal: readonly number[] }[];
  readonly shown: number | null;
  readonly run: Run | null;
}

export interface CoveringRingOptions extends FigureOptions {
  /** Node names of one or two letters each. Default: the node numbers. */
  readonly names?: readonly string[];
  /** Names the figure's files. Default: the system's name and '-ring'. */
  readonly name?: string;
}

const HEIGHT = 380;
const CENTRE: Point = { x: 185, y: HEIGHT / 2 };
const RADIUS = 100;

/**
 * Draws the ring with which `covering` defeats a protocol, next to the real run. Each of three arcs marks
 * nodes that see the same as in a real system whose other nodes are traitors. The blue arc is the run on the
 * right.
 *
 * @param found a result of `covering` that has a run
 * @throws ArgumentError if `found` has no ring or run or `names` does not have one item per node, or for an
 *   unknown option
 * @example
 * const found = covering(phaseKingNode(1, 2), { nodes: 3, traitors: 1 });
 * coveringRing(found, { names: ['A', 'B', 'C'] }).name   // 'protocol-ring'
 */
export function coveringRing(found: Covered, options: CoveringRingOptions = {}): Figure {
  const { ring, scenarios, shown: arc, run } = (found ?? {}) as Partial<Covered>;
  if (!Array.isArray(ring) || ring.length === 0 || !scenarios || run == null || typeof arc !== 'number') {
    throw new ArgumentError(
      `coveringRing needs a result of covering() that has a ring and a run, but was given ${formatValue(found)} without them.`,
    );
  }
  const style = parseStyle('coveringRing', options, ['names', 'name', ...FIGURE_OPTIONS]);
  const names = resolveNodeNames(
    run.nodes,
    options.names ?? Array.from({ length: run.nodes }, (_, id) => `${id}`),
  );
  const drawing = new DrawingBuilder();
  const spot = (at: number, radius: number): Point => {
    const angle = (2 * Math.PI * (at - (ring.length / 2 - 1) / 2)) / ring.length;
    return { x: CENTRE.x + radius * Math.sin(angle), y: CENTRE.y - radius * Math.cos(angle) };
  };
  // `begin` and `length` are measured in ring positions.
  const traceArc = (begin: number, length: number, radius: number): Point[] =>
    Array.from({ length: 65 }, (_, i) => spot(begin + (length * i) / 64, radius));

  // With more than three scenarios, draw only the arc of the run shown and its neighbours.
  drawing.line({ meta: 'ring', colour: FAINT, width: HAIRLINE }, ...traceArc(0, ring.length, RADIUS));
  const around = scenarios.length <= 3 ? [...scenarios.keys()] : [arc - 1, arc, arc + 1];
  for (const [i, which] of around.entries()) {
    const loyal = scenarios.at(which % scenarios.length)?.loyal ?? [];
    const begin = loyal.find((at) => !loyal.includes((at + ring.length - 1) % ring.length)) ?? 0;
    const isShown = which === arc;
    const look = isShown
      ? { meta: 'same', colour: SHARED_VIEW.colour, width: 2 * LINE }
      : { meta: 'scenario', colour: INK, width: HAIRLINE };
    drawing.line(look, ...traceArc(begin - 0.3, loyal.length - 0.4, RADIUS + 32 + 14 * i));
  }
  const size = Math.min(36, (4.4 * RADIUS) / ring.length);
  for (const [at, { id, input, decided }] of ring.entries()) {
    const isShown = scenarios[arc]?.loyal.includes(at) === true;
    const look = {
      meta: `input ${input}`,
      colour: isShown ? SHARED_VIEW.colour : INK,
      symbol: input === 1 ? 'square' : 'circle',
    };
    drawing.mark({ ...look, size, fill: PAPER }, spot(at, RADIUS));
    if (size < 24) continue;
    drawing.text(names[id] as string, spot(at, RADIUS), isShown ? SHARED_VIEW.text : INK);
    drawing.text(formatDecision(decided), spot(at, RADIUS - 38), isShown ? SHARED_VIEW.text : FAINT);
  }

  // The real run.
  const [left, top, width, height] = [390, 60, WIDTH - 410, HEIGHT - 120];
  const loyal = [...names.keys()].filter((id) => !run.byzantine.includes(id));
  const until =
    Math.max(1, ...run.events.filter(({ decided }) => decided !== undefined).map(({ time }) => time)) + 0.5;
  const place = drawSmallRun(drawing, { run, left, top, width, height, until, coloured: loyal });
  for (const [id, name] of names.entries()) {
    const { x } = place(id, 0);
    const isLoyal = loyal.includes(id);
    drawing.text(name, { x, y: top - 20 }, isLoyal ? SHARED_VIEW.text : FAINT);
    if (width / run.nodes < 50) continue;
    drawing.text(
      isLoyal ? formatDecision(run.end.nodes[id]?.decided) : 'traitor',
      { x, y: top + height + 22 },
      isLoyal ? SHARED_VIEW.text : FAINT,
    );
  }

  const decisions = loyal.map((id) => `${names[id]} decides ${formatDecision(run.end.nodes[id]?.decided)}`);
  const traitors = run.byzantine.map((id) => names[id] as string);
  return createDiagram(style, {
    sources: [describeRunSource(run)],
    needsColour: true,
    name: options.name ?? slugify(`${run.system} ring`),
    ...drawing.build(WIDTH, HEIGHT),
    alt:
      `On the left a ring of ${ring.length} nodes, copies of ${run.nodes}, with arcs around it that overlap. ` +
      `On the right the real run of one of them: ${formatList(traitors) || 'nobody'} as traitor; ${formatList(decisions)}.`,
    caption:
      'Left: the ring; circles have the input 0, squares 1; inside is what each decides. In each arc all looks as in the real system. ' +
      'Right: the real run of the blue arc, time from top to bottom. What is blue is the same in both.',
    rows: ring.map(({ id, input, decided }, at) => ({
      place: at,
      node: names[id] as string,
      input,
      decided: formatDecision(decided),
      shown: scenarios[arc]?.loyal.includes(at) ? 'yes' : 'no',
    })),
  });
}

const formatDecision = (decided: unknown): string => (decided === undefined ? '–' : String(decided));
