import type { Run } from '../../../engines/simulate/run.js';
import { checkArray } from '../../../util/argument-checks.js';
import { ArgumentError } from '../../../util/errors.js';
import { checkRun } from '../../core/check-arguments.js';
import type { Figure } from '../../core/figure.js';
import { formatQuantity, slugify } from '../../core/format-text.js';
import { FIGURE_OPTIONS, type FigureOptions, parseStyle } from '../../core/options.js';
import { describeRunSource } from '../../core/provenance.js';
import { FAINT, HAIRLINE, INK, WIDTH } from '../../core/theme.js';
import { resolveNodeNames } from '../../narration/node-names.js';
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

/** The number of runs that fit side by side. */
const MAX_RUNS = 6;
const [TOP, HEIGHT, BOTTOM] = [72, 210, 46];

/**
 * Draws the chain of runs with which `lastMessage` defeats a protocol, side by side, with time running
 * downwards. The blue general cannot distinguish a run from the one to its left. Messages below the dashed
 * line are lost.
 *
 * @param found the result of `lastMessage`
 * @throws ArgumentError if `found` has no chain or `names` does not have two items, or for an unknown option
 * @example
 * const found = lastMessage(general(3));
 * chainOfRuns(found).name                               // 'plan-chain'
 * chainOfRuns(found).rows.map(({ attack }) => attack)   // ['A and B', 'A']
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
  const style = parseStyle('chainOfRuns', options, ['names', 'name', ...FIGURE_OPTIONS]);
  const names = resolveNodeNames(2, options.names ?? ['A', 'B']);
  const whoAttacks = ({ attacks }: ChainedRun) =>
    names.filter((_, node) => attacks[node]).join(' and ') || 'nobody';

  // Of a long chain, show the first two runs and the last ones, where the protocol fails.
  const panels =
    chain.length <= MAX_RUNS ? [...chain] : [...chain.slice(0, 2), null, ...chain.slice(3 - MAX_RUNS)];
  const until = findEndTime(panels.flatMap((one) => one?.run ?? []));
  const drawing = new DrawingBuilder();
  const width = Math.min(WIDTH / panels.length, 160);
  for (const [i, one] of panels.entries()) {
    const left = (WIDTH - width * panels.length) / 2 + width * i;
    const middle = left + width / 2;
    if (one === null) {
      drawing.text('…', { x: middle, y: TOP + HEIGHT / 2 });
      continue;
    }
    const coloured = one.same === null ? [] : [one.same];
    const place = drawSmallRun(drawing, {
      run: one.run,
      left: left + 4,
      top: TOP,
      width: width - 8,
      height: HEIGHT,
      until,
      coloured,
    });
    const last = Math.max(0, ...one.run.messages.map(({ arrived }) => arrived ?? 0));
    const end = place(0, last + until / 60).y;
    drawing.line(
      { meta: 'end', colour: FAINT, width: HAIRLINE, dash: '6px,5px' },
      { x: left + 8, y: end },
      { x: left + width - 8, y: end },
    );
    drawing.text(one.arrive === 0 ? 'none' : `${one.arrive} arrive${one.arrive === 1 ? 's' : ''}`, {
      x: middle,
      y: 18,
    });
    for (const [node, name] of names.entries()) {
      const isSame = node === one.same;
      drawing.text(
        name,
        { x: place(node, 0).x, y: 48 },
        one.inputs[node] === 1 ? (isSame ? SHARED_VIEW.text : INK) : FAINT,
      );
    }
    const attack = whoAttacks(one);
    drawing.text(one.attacks.every(Boolean) ? 'both' : attack === 'nobody' ? 'nobody' : `only ${attack}`, {
      x: middle,
      y: TOP + HEIGHT + 24,
    });
  }
  const last = chain.at(-1) as ChainedRun;
  return createDiagram(style, {
    sources: chain.map(({ run }) => describeRunSource(run)),
    needsColour: true,
    name: options.name ?? slugify(`${first.run.system} chain`),
    ...drawing.build(WIDTH, TOP + HEIGHT + BOTTOM),
    alt:
      `A chain of ${formatQuantity(chain.length, 'run')} of two generals side by side, in each of which the last message that arrived in the one before is lost, and all after it. ` +
      `In the first ${whoAttacks(first)} attack${whoAttacks(first).includes(' ') ? '' : 's'}, in the last ${whoAttacks(last)}.`,
    caption:
      'Blue: as in the run to the left. Below the dashed line nothing arrives. A dot: attacks. At the bottom: who does. A grey name: does not want to.',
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
