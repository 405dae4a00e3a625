import type { Move } from '../../../engines/state-space/moves.js';
import { formatValue } from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { resolveNodeNames } from '../../core/check-arguments.js';
import { formatNumeral, formatQuantity } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import { FIGURE_OPTIONS, type FigureOptions, parseOptions, type Style } from '../../core/options.js';
import { BIVALENT, FAINT, HAIRLINE, INK, LINE, seriesStyle, WIDTH } from '../../core/theme.js';
import type { Figure } from '../../figure/figure.js';
import { formatArrowLabel } from '../../narration/message-labels.js';
import { createDiagram } from '../create-diagram.js';
import { describeTransition } from '../state-graph/captions.js';
import { layOutGraph } from '../state-graph/layout.js';
import { DrawingBuilder, type Stroke } from './drawing-builder.js';

type Valence = 'none' | '0' | '1' | 'both';

/** The part of the result of `bivalence` that `valences` draws. */
export interface WithValences {
  readonly valences: {
    readonly valence: readonly Valence[];
    readonly next: readonly (readonly number[])[];
    readonly moves?: readonly (readonly Move[])[];
    readonly path: readonly number[];
  } | null;
  /** The node that crashes, before the last `circle` steps of the path. */
  readonly crashed?: number | null;
  readonly circle?: number;
  readonly inputs?: readonly number[];
  readonly undecided: {
    readonly stages: readonly {
      readonly at: number;
      readonly toZero: readonly unknown[];
      readonly toOne: readonly unknown[];
    }[];
  } | null;
  readonly steps: number;
}

export interface ValencesOptions extends FigureOptions {
  /** One name per node. Default: 'node 0', 'node 1', … */
  readonly names?: readonly string[];
  /** Names the figure's files. Default: 'valences'. */
  readonly name?: string;
}

/** The style of each valence. 0 and 1 have the colours of those bits in a space-time diagram. */
const STYLES: Record<Valence, { colour: string; text: string; symbol: string; label: string }> = {
  both: { ...BIVALENT, text: INK, label: 'bivalent' },
  '0': { ...seriesStyle(0), label: '0-valent' },
  '1': { ...seriesStyle(1), symbol: 'diamond', label: '1-valent' },
  none: { colour: FAINT, text: FAINT, symbol: 'x', label: 'no decision reachable' },
};

const TRANSITION_COLOUR = '#c9c9c9';
const UNDECIDED_RUN_COLOUR = '#444444';

/** Larger graphs are unreadable. */
const MAX_CONFIGURATIONS = 300;
/** Further critical steps are counted instead of named. */
const MAX_CRITICAL = 6;
const KEY_ROW = 23;

/**
 * Draws the decisions that remain reachable, as found by `bivalence`. A finite protocol gives a graph of its
 * configurations, with the initial one on the left and the undecided run as a thick line. Otherwise the
 * figure shows the schedule that keeps the protocol undecided, with branches that lead to 0 and to 1.
 *
 * @param found the result of `bivalence`
 * @throws ArgumentError if `found` has neither configurations nor a schedule, or more than 300
 *   configurations, or for an unknown option
 * @example
 * const stuck = valences(bivalence(leaderDecides, { nodes: 3 }));
 * show(stuck);
 * stuck.rows[0]   // { configuration: 0, valence: '0', path: 'yes' }
 * const undecided = valences(bivalence(paxosLedBy(2), { nodes: 3, steps: 50 }));
 * show(undecided);
 * undecided.rows[0].steps   // 0
 */
export function valences(found: WithValences, options: ValencesOptions = {}): Figure {
  const style = parseOptions('valences()', options, { names: {}, name: {}, ...FIGURE_OPTIONS });
  const { valences: all, undecided } = (found ?? {}) as Partial<WithValences>;
  const name = options.name ?? 'valences';
  if (all)
    return drawGraph(all, found, resolveNodeNames(found.inputs?.length ?? 0, options.names), name, style);
  if (undecided) return drawSchedule(undecided, (found as WithValences).steps, name, style);
  throw new ArgumentError(
    `valences() needs a result of bivalence() that has configurations or an undecided schedule, but was given ${formatValue(found)} with neither.`,
  );
}

function drawGraph(
  { valence, next, moves, path }: NonNullable<WithValences['valences']>,
  { crashed = null, circle = 0 }: WithValences,
  names: readonly string[],
  name: string,
  style: Style,
): Figure {
  if (valence.length > MAX_CONFIGURATIONS) {
    throw new ArgumentError(
      `There are ${formatNumeral(valence.length)} configurations, but valences() can draw at most ${MAX_CONFIGURATIONS}. Use fewer nodes.`,
    );
  }
  const depth = [0];
  for (const from of depth.keys())
    for (const to of next[from] ?? []) depth[to] ??= (depth[from] as number) + 1;
  const edges = next.flatMap((items, from) => items.filter((to) => to !== from).map((to) => ({ from, to })));
  const { states, routes, columns, rows } = layOutGraph({
    states: valence.map((_, i) => ({ depth: depth[i] ?? 0 })),
    edges,
  });
  const height = Math.min(460, 90 + 34 * rows);
  const px = ({ x, y }: Point): Point => ({
    x: 26 + ((WIDTH - 52) * x) / Math.max(1, columns - 1),
    y: 62 + ((height - 84) * (y + 0.5)) / rows,
  });
  const drawing = new DrawingBuilder();
  const critical = new Map<string, Stroke>();
  for (const [i, route] of routes.entries()) {
    const { from, to } = edges[i] as (typeof edges)[number];
    const spots = route ?? [states[from] as Point, states[to] as Point];
    const after = valence[to] as Valence;
    const move = moves?.[from]?.[next[from]?.indexOf(to) ?? 0];
    const isCritical = valence[from] === 'both' && (after === '0' || after === '1');
    const stroke = isCritical
      ? {
          meta: 'critical',
          colour: STYLES[after].colour,
          width: HAIRLINE,
          dash: after === '0' ? '6px,3px' : 'solid',
        }
      : { meta: 'next', colour: TRANSITION_COLOUR, width: HAIRLINE / 2 };
    drawing.line(stroke, ...spots.map(px));
    if (!isCritical || move === undefined) continue;
    const text = `Critical step to ${after}: ${describeTransition(move, { names, label: formatArrowLabel })}`;
    critical.set(text, stroke);
  }
  const runStroke = { meta: 'run', colour: UNDECIDED_RUN_COLOUR, width: 2 * LINE };
  drawing.line(runStroke, ...path.map((at) => px(states[at] as Point)));
  for (const [i, spot] of states.entries()) {
    const { colour, symbol } = STYLES[valence[i] as Valence];
    drawing.mark(
      { meta: valence[i] as Valence, colour, symbol, size: valence.length > 100 ? 8 : 12 },
      px(spot),
    );
  }
  drawKey(drawing, [...new Set(valence)]);
  const crash = crashed === null ? '' : `; ${names[crashed] ?? `node ${crashed}`} crashes at the ring`;
  if (crashed !== null) {
    const at = px(states[path.at(-1 - circle) as number] as Point);
    drawing.mark({ meta: 'crash', colour: INK, symbol: 'circle-open', size: 26 }, at);
  }
  const steps = [...critical].sort(([a], [b]) => (a < b ? -1 : 1));
  const legend: (readonly [string, Stroke | null])[] = [
    [`A run that does not terminate${crash}`, runStroke],
    ...steps.slice(0, MAX_CRITICAL),
    ...(steps.length > MAX_CRITICAL
      ? [[`and ${formatQuantity(steps.length - MAX_CRITICAL, 'more critical step')}`, null] as const]
      : []),
  ];
  for (const [i, [text, stroke]] of legend.entries()) {
    const y = height + 8 + KEY_ROW * i;
    if (stroke !== null) drawing.line(stroke, { x: 14, y }, { x: 48, y });
    drawing.text(text, { x: 56, y }, INK, 'left', 16);
  }
  const counts = Object.entries(STYLES).map(
    ([kind, { label }]) => `${valence.filter((one) => one === kind).length} ${label}`,
  );
  return createDiagram(style, {
    needsColour: true,
    name,
    ...drawing.build(WIDTH, height + KEY_ROW * legend.length),
    alt: `A graph of ${formatQuantity(valence.length, 'configuration')}, the initial one at the left, marked by valence: ${counts.join(', ')}. A thick line shows a run that does not terminate${crash}.`,
    caption: `All ${formatNumeral(valence.length)} configurations, by valence. A critical step leads from a bivalent configuration to a univalent one. Thick line: a run in which some correct node never decides${crash}.`,
    rows: valence.map((one, i) => ({
      configuration: i,
      valence: one,
      path: path.includes(i) ? 'yes' : 'no',
    })),
  });
}

function drawKey(drawing: DrawingBuilder, kinds: readonly Valence[]): void {
  for (const [i, kind] of (Object.keys(STYLES) as Valence[]).filter((one) => kinds.includes(one)).entries()) {
    const { colour, text, symbol, label } = STYLES[kind];
    drawing.mark({ meta: 'key', colour, symbol, size: 12 }, { x: 22 + 120 * i, y: 22 });
    drawing.text(label, { x: 35 + 120 * i, y: 22 }, text, 'left');
  }
}

/** The number of branch points drawn before the last. */
const BRANCHES = 9;

function drawSchedule(
  { stages }: NonNullable<WithValences['undecided']>,
  steps: number,
  name: string,
  style: Style,
): Figure {
  const [height, left, right] = [300, 30, WIDTH - 250];
  const middle = height / 2;
  const x = (at: number) => left + ((right - left) * at) / Math.max(1, steps);
  const drawing = new DrawingBuilder();
  const spaced = Array.from(
    { length: BRANCHES },
    (_, i) => stages[Math.floor((i * stages.length) / BRANCHES)],
  );
  const last = stages.at(-1) as (typeof stages)[number];
  drawing.line(
    { meta: 'schedule', colour: INK, width: 2 * LINE },
    { x: left, y: middle },
    { x: right, y: middle },
  );
  for (const stage of new Set([...spaced, last])) {
    if (stage === undefined) continue;
    const isLast = stage === last;
    for (const [value, route, side] of [
      ['1', stage.toOne, -1],
      ['0', stage.toZero, 1],
    ] as const) {
      const { colour, text, symbol } = STYLES[value];
      const end = { x: x(stage.at) + (isLast ? 60 : 22), y: middle + side * (isLast ? 95 : 48) };
      drawing.line(
        { meta: `to ${value}`, colour, width: isLast ? 1.5 * LINE : HAIRLINE },
        { x: x(stage.at), y: middle },
        end,
      );
      drawing.mark({ meta: value, colour, symbol, size: isLast ? 16 : 9 }, end);
      if (isLast)
        drawing.text(
          `${value} after ${formatQuantity(route.length, 'step')}`,
          { x: end.x + 14, y: end.y },
          text,
          'left',
        );
    }
  }
  drawing.text(`undecided for ${formatNumeral(steps)} steps`, { x: left, y: height - 18 }, INK, 'left');
  return createDiagram(style, {
    needsColour: true,
    name,
    ...drawing.build(WIDTH, height),
    alt: `A line for a schedule of ${formatQuantity(steps, 'step')}, in which nothing is decided. Continuations branch off it to the decisions 0 and 1; from its end they take ${last.toZero.length} and ${last.toOne.length} steps.`,
    caption: `The schedule keeps the protocol undecided. At its end, as at earlier points, one continuation decides 0 and another decides 1, after the number of steps shown.`,
    rows: stages.map(({ at, toZero, toOne }) => ({ steps: at, 'to 0': toZero.length, 'to 1': toOne.length })),
  });
}
