import type { Run } from '../../../engines/simulate/run.js';
import { checkArray } from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { checkRun, resolveNodeNames } from '../../core/check-arguments.js';
import { formatQuantity, slugify } from '../../core/format-text.js';
import { FIGURE_OPTIONS, type FigureOptions, parseOptions } from '../../core/options.js';
import { describeRunSource } from '../../core/provenance.js';
import { FAINT, HAIRLINE, INK, WIDTH } from '../../core/theme.js';
import type { Figure } from '../../figure/figure.js';
import { createDiagram } from '../create-diagram.js';
import { DrawingBuilder } from './drawing-builder.js';
import { drawSmallRun, SHARED_VIEW } from './mini-space-time.js';

/** One run in the chain that `lastMessage` returns. */
export interface ChainedRun {
  readonly inputs: readonly number[];
  /** The number of messages that arrive; all later ones are lost. */
  readonly arrive: number;
  /** The node that cannot distinguish this run from the previous one; null for the first run. */
  readonly same: number | null;
  readonly attacks: readonly boolean[];
  readonly run: Run;
}

export interface ChainOfRunsOptions extends FigureOptions {
  /** The two generals' names, of one or two letters each. Default: A and B. */
  readonly names?: readonly string[];
  /** Names the figure's files. Default: the system's name and '-chain'. */
  readonly name?: string;
}

/** The number of runs that fit one below the other. */
const MAX_RUNS = 6;
/** The distance between a run's two lines. Lengths are in pixels. */
const LINE_GAP = 50;
const ROW_HEIGHT = 88;
const LEFT_MARGIN = 140;
const RIGHT_MARGIN = 150;

/**
 * Draws the chain of runs with which `lastMessage` defeats a protocol, one below the other. The blue general
 * cannot distinguish a run from the one above it. No message arrives after the dashed line.
 *
 * @param found the result of `lastMessage`
 * @throws ArgumentError if `found` has no chain or `names` does not have two items, or for an unknown option
 * @example
 * const figure = chainOfRuns(lastMessage(general(3)));
 * show(figure);
 * figure.name                               // 'plan-chain'
 * figure.rows.map(({ attack }) => attack)   // ['A and B', 'A']
 */
export function chainOfRuns(
  found: { readonly chain: readonly ChainedRun[] },
  options: ChainOfRunsOptions = {},
): Figure {
  const chain = checkArray(
    'The chain of chainOfRuns',
    (found as typeof found | undefined)?.chain,
  ) as readonly ChainedRun[];
  const [first] = chain;
  if (first === undefined)
    throw new ArgumentError(
      'chainOfRuns needs at least one run, but the chain is empty. Pass a result of lastMessage that has a chain.',
    );
  for (const { run } of chain) checkRun('chainOfRuns', run);
  const style = parseOptions('chainOfRuns', options, { names: {}, name: {}, ...FIGURE_OPTIONS });
  const names = resolveNodeNames(2, options.names ?? ['A', 'B']);
  const whoAttacks = ({ attacks }: ChainedRun) =>
    names.filter((_, node) => attacks[node]).join(' and ') || 'nobody';

  // Of a long chain, show the first two runs and the last ones, where the protocol fails.
  const panels =
    chain.length <= MAX_RUNS ? [...chain] : [...chain.slice(0, 2), null, ...chain.slice(3 - MAX_RUNS)];
  const until = findEndTime(panels.flatMap((one) => one?.run ?? []));
  const drawing = new DrawingBuilder();
  for (const [i, one] of panels.entries()) {
    const top = 18 + ROW_HEIGHT * i;
    const middle = top + LINE_GAP / 2;
    if (one === null) {
      drawing.text('…', { x: WIDTH / 2, y: middle });
      continue;
    }
    const coloured = one.same === null ? [] : [one.same];
    const width = WIDTH - LEFT_MARGIN - RIGHT_MARGIN;
    const end =
      10 +
      drawSmallRun(drawing, {
        run: one.run,
        left: LEFT_MARGIN,
        top,
        width,
        height: LINE_GAP,
        until,
        coloured,
      });
    const dashed = { meta: 'end', colour: FAINT, width: HAIRLINE, dash: '6px,5px' };
    drawing.line(dashed, { x: end, y: top - 10 }, { x: end, y: top + LINE_GAP + 10 });
    const arrivals = one.arrive === 0 ? 'none arrives' : `${one.arrive} arrive${one.arrive === 1 ? 's' : ''}`;
    drawing.text(arrivals, { x: 4, y: middle }, INK, 'left');
    for (const [node, name] of names.entries()) {
      const colour = one.inputs[node] !== 1 ? FAINT : node === one.same ? SHARED_VIEW.text : INK;
      drawing.text(name, { x: LEFT_MARGIN - 8, y: top + node * LINE_GAP }, colour, 'right');
    }
    const attack = whoAttacks(one);
    const outcome = one.attacks.every(Boolean)
      ? 'both attack'
      : attack === 'nobody'
        ? 'neither attacks'
        : `only ${attack} attacks`;
    drawing.text(outcome, { x: WIDTH - RIGHT_MARGIN + 10, y: middle }, INK, 'left');
  }
  const last = chain.at(-1) as ChainedRun;
  return createDiagram(style, {
    sources: chain.map(({ run }) => describeRunSource(run)),
    needsColour: true,
    name: options.name ?? slugify(`${first.run.system} chain`),
    ...drawing.build(WIDTH, ROW_HEIGHT * panels.length),
    alt:
      `A chain of ${formatQuantity(chain.length, 'run')} of two generals. Each run loses the last message that arrived in the previous run, and all later messages. ` +
      `In the first ${whoAttacks(first)} attack${whoAttacks(first).includes(' ') ? '' : 's'}, in the last ${whoAttacks(last)}.`,
    caption:
      'Time runs from left to right; simultaneous copies are staggered. Blue: same view as in the run above. Dashed line: no later message arrives. Star: decision. Grey name: input 0 (retreat).',
    rows: chain.map((one, i) => ({
      run: i + 1,
      arrive: one.arrive,
      inputs: one.inputs.join(' '),
      same: one.same === null ? null : (names[one.same] as string),
      attack: whoAttacks(one),
    })),
  });
}

/** The end of the time axis: just after the last delivery or decision in any of the runs. */
function findEndTime(runs: readonly Run[]): number {
  const times = runs.flatMap(({ events, messages }) => [
    ...events.filter(({ decided }) => decided !== undefined).map(({ time }) => time),
    ...messages.map(({ arrived }) => arrived ?? 0),
  ]);
  return Math.max(1, ...times) + 1;
}
