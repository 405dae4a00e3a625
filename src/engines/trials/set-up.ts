/* Adds what the trials of `compare` need to the question of a built system. Refuses the faults that it cannot take. */

import { longestDelay } from '../../model/network.js';
import type { End, Parameters, System } from '../../model/system.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatList } from '../../util/text/format-text.js';
import { buildSystem, type FaultySystem } from '../builders/build-system.js';
import type { ComparedProtocol } from '../builders/grid.js';
import { specifications } from '../built-ins/specification.js';
import { isDownThroughout } from '../faults/faulty-nodes.js';
import type { FaultOption } from '../faults/supported-faults.js';
import { resolveQuestion } from '../question/question.js';
import type { CallTraits, Question } from '../question/record.js';
import type { ProbeLimits } from '../simulate/check-setup.js';
import type { Settings, Strategy } from './settings.js';

/** Everything that determines the trials at one point, apart from the traitors. */
export interface Setup extends Question, Partial<Pick<FaultySystem, 'added' | 'gridNodes'>> {
  readonly settings: Settings;
  /** As in `BuiltSystem`. It cannot be read from `system`, which has been built again for the grid. */
  readonly lacksProvenRange?: boolean | undefined;
  /**
   * For a protocol that never falls silent, the number of events that a run without loss needs (see `survey.ts`). Its runs are then
   * measured at their first success, and cut off at multiples of this. Null if they are measured at their end or at the user's `until`.
   *
   * A protocol that stops without loss may go on for ever with it. `TrialRunner` then sets a horizon in its own copy of the setup, so
   * `Totals.horizon` is the one that a row's trials have used.
   */
  readonly horizon: number | null;
  /** Set while the search is for the most unsafe runs, and not for the fewest successes. */
  readonly seeksHarm?: boolean | undefined;
  /**
   * The number of events at which a run is cut off under `givesUp`. Undefined for a built-in protocol, or if the user limits the runs.
   */
  readonly longestWait?: number | undefined;
  /**
   * Whether to cut off a run at `longestWait` if it has not succeeded, and some node has not decided. `TrialRunner` sets it in its own
   * copy of the setup, once several such runs have reached the event limit. It is never true together with a `horizon`.
   */
  readonly givesUp?: boolean;
  /** If present, it is called with the nodes after the last event at each time. The trials then cannot run a round at a time. */
  readonly watch?: (end: End) => void;
  /** Present if the protocol's function draws random numbers. It builds the setup of one trial, and `system` is only an example. */
  readonly redraw?: ((point: number, trial: number) => Setup) | undefined;
}

/** The arguments of `buildSetup` for a line. A `Setup` holds functions, so a worker gets this plain data and builds its own. */
export interface Recipe {
  readonly label: string;
  /** It has `loss` only if the grid does. */
  readonly point: Parameters;
  readonly strategy: Strategy;
  readonly conditions: CallTraits;
  readonly horizon: number | null;
  readonly longestWait: number | undefined;
  readonly seeksHarm?: boolean;
}

const CONDUCTS = { strongest: 'lies', random: 'lies', silent: 'silence', crash: 'crashes' } as const;

/** @param drawn selects the system of one trial, if the protocol's function draws random numbers */
export function buildSetup(
  protocol: ComparedProtocol,
  recipe: Recipe,
  loss: number,
  settings: Settings,
  drawn?: { readonly draw: string; readonly added: FaultySystem['added'] },
): Setup {
  const { point, strategy, conditions, horizon, longestWait, seeksHarm } = recipe;
  const { system, lacksProvenRange, isDrawn, added, gridNodes } = buildSystem(
    protocol,
    'loss' in point ? { ...point, loss } : point,
    drawn,
  );
  const redraw = (stream: number, trial: number): Setup =>
    buildSetup(protocol, recipe, loss, settings, {
      draw: `system ${settings.seed}/${stream}/${trial}`,
      added,
    });
  const own = strategy === 'strongest' ? settings : { ...settings, malformed: false };
  return {
    ...setUp(system, own, conditions, CONDUCTS[strategy]),
    lacksProvenRange,
    added,
    gridNodes,
    horizon,
    longestWait,
    seeksHarm,
    redraw: isDrawn && !drawn ? redraw : undefined,
  };
}

/** Returns the setup on which one trial runs. */
export function drawSetup(setup: Setup, point: number, trial: number): Setup {
  if (!setup.redraw) return setup;
  const { system, criterion } = setup.redraw(point, trial);
  if (system.nodes !== setup.system.nodes)
    throw new ArgumentError(
      'The function draws the number of nodes. List the sizes in the grid, as `nodes`.',
    );
  return { ...setup, system, criterion, redraw: undefined };
}

/** Refuses a search for the worst traitors or inputs, which needs the same system in every trial. */
export function checkDrawsApply({ redraw, values, settings }: Setup, hasTraitors: boolean): void {
  if (!redraw || (!hasTraitors && values === null)) return;
  const remedy = hasTraitors
    ? 'traitors. To keep the draws, remove `traitors` from the grid, and give the system a traitor that you script, as in faults: { byzantine: { 0: lying(role, (bit) => 1 - bit) } }. For nodes that say nothing, write `down` in place of `traitors`'
    : `inputs. ${settings.values ? 'Remove the option `values`, and give' : 'Give'} the system its \`inputs\`, which may be drawn too`;
  throw new ArgumentError(
    `Your function calls Math.random(), so each trial has another system, and compare() cannot search for the worst ${remedy}. To search one draw, make it before the function.`,
  );
}

export function setUp(
  built: System,
  settings: Settings,
  conditions: CallTraits,
  conduct?: Question['conduct'],
): Setup {
  const system = { ...built, until: settings.until ?? built.until };
  const question = resolveQuestion(system, { ...settings, conduct }, conditions, readProbeLimits(settings));
  return { ...question, settings, horizon: null };
}

/** Returns the limits of the call, which every probe keeps. */
export const readProbeLimits = ({ until, limits }: Settings): ProbeLimits => ({
  until,
  maxEvents: limits.events,
});

const OWN_TRAITORS = 'traitors of its own';

/** Says why the adversary cannot attack a system as it is. Null if it can. Crashes alone suit any network. */
export function explainObstacle({ network, faults, outcomes }: System, onlyCrashes = false): string | null {
  const specification = specifications.get(outcomes);
  if (specification && !specification.timing)
    return '`traitors` cannot be applied, because this experiment defines success only for nodes that follow the protocol. Use `crashed` or `down` for nodes that stop, or a protocol such as oralMessages, phaseKing or paxos.';
  const obstacles: Record<FaultOption, string | false> = {
    loss: typeof network.loss !== 'number' && 'a loss rate for each link',
    delay: longestDelay(network.delay) === 0 && 'a delay of 0',
    lifetime: network.lifetime < Infinity && 'a message lifetime',
    fifo: network.fifo && 'FIFO channels',
    duplication: network.duplication > 0 && 'duplication',
    partitions: network.partitions.length > 0 && 'partitions',
    crash: !faults.crash.every(isDownThroughout) && 'crashes other than of nodes that are down throughout',
    byzantine: Object.keys(faults.byzantine).length > 0 && OWN_TRAITORS,
  };
  const relevant = onlyCrashes ? [obstacles.crash] : Object.values(obstacles);
  const found = relevant.filter((text) => text !== false);
  if (found.length === 0) return null;
  const advice = found.includes(OWN_TRAITORS)
    ? 'Remove `traitors` from the grid. To vary your own, use a parameter of another name, such as `liars`.'
    : 'Remove that from the system, or `traitors` from the grid.';
  return `\`traitors\` cannot be applied to a system with ${formatList(found)}. ${advice}`;
}

export function checkTraitorsApply(system: System, onlyCrashes = false): void {
  const obstacle = explainObstacle(system, onlyCrashes);
  if (obstacle !== null) throw new ArgumentError(obstacle);
}
