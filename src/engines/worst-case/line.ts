/* A line is the unit of the search: the points of one protocol that differ only in their loss. */
import type { SpareCores } from '../batches/spare-cores.js';
import type { KnownSteps } from '../trials/known-steps.js';
import type { Warn, Work } from '../trials/scenario.js';
import type { Recipe, Setup } from '../trials/set-up.js';
import type { Strategy } from '../trials/settings.js';
import { type RateResult, type RateTask, runRateTask } from './rate-tasks.js';

export interface Line {
  /** The most faulty nodes that the search may choose. Under the strategy 'crash', they crash instead of lying. */
  readonly traitors: number;
  readonly strategy: Strategy;
  /** The setup at each loss rate, in the order of the grid. A *point* of the line is an index in that order. */
  readonly setups: ReadonlyMap<number, Setup>;
  /**
   * The setup at rate 0, even if the grid lacks that rate.
   *
   * If the grid has no `loss` at all, `setups` has the single key 0, and both that setup and this one keep any loss that the system has
   * of its own. So only `system.network.loss` says whether messages can be lost.
   */
  readonly lossless: Setup;
  /**
   * Whether to search for lies that break the protocol without loss. It needs `isAttackable` and the strategy 'strongest'. It is false
   * for a built-in protocol within its proven number of faults, where no such attack exists. The search for crashes ignores it.
   */
  readonly isSearched: boolean;
  /** Whether it is an unchanged built-in protocol within its proven number of faults, so that no crash makes it fail without loss. */
  readonly withstandsCrashes: boolean;
  /** Whether the grid has `traitors`, and `explainObstacle` finds nothing that keeps the adversary from the system. Scripts need it. */
  readonly isAttackable: boolean;
  /** Whether the loss rates share the table of rounds and the searches' transitions. The step cache has a stricter rule: `shareCache`. */
  readonly sharesHandlers: boolean;
  /** The steps that all loss rates share. `findWorstCases` sets it. */
  readonly knownSteps?: KnownSteps | undefined;
  readonly recipe: Recipe;
  readonly warn: Warn;
}

/** Whether a line has more than one scenario, so that its work is not known in advance. */
export const needsSearch = ({ traitors, isSearched, lossless }: Line): boolean =>
  traitors > 0 || isSearched || lossless.values !== null;

/** Each rate that is searched is more than this multiple of the previous one. */
const RATE_FACTOR = 2.5;

/**
 * Lists the loss rates at which all scenarios are tried, from 0 upwards, even if the grid lacks 0. The other rates try only the
 * winners.
 */
export function listSearchRates({ setups }: Line): number[] {
  const chosen = [0];
  for (const loss of [...setups.keys()].sort((a, b) => a - b))
    if (loss > RATE_FACTOR * (chosen.at(-1) as number)) chosen.push(loss);
  return chosen;
}

/** Inputs that are harmless at low rates can be the worst at high ones, so casts and scripts are also tried at the highest. */
export const listCastRates = (line: Line): number[] => [
  ...new Set([...listSearchRates(line), Math.max(...line.setups.keys())]),
];

export type RateCores = SpareCores<RateTask, RateResult>;

/** Runs tasks here or on spare cores, and prints their warnings. */
export function* runTasks(
  { setups, lossless, warn, knownSteps }: Line,
  cores: RateCores,
  tasks: readonly RateTask[],
): Work<RateResult[]> {
  cores.offer(tasks);
  const results: RateResult[] = [];
  for (const [index, task] of tasks.entries()) {
    const work = cores.complete(index, runRateTask(task, setups.get(task.loss) ?? lossless, knownSteps));
    let reported = 0;
    let step = work.next();
    for (; !step.done; step = work.next()) {
      reported += step.value;
      yield step.value;
    }
    // A worker may have done the rest.
    yield step.value.trials - reported;
    for (const [topic, text] of step.value.warnings) warn(text, topic);
    results.push(step.value);
  }
  return results;
}
