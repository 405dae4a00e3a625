import { checkPrecision, countRemainingTrials, type Precision } from '../../stats/sample-size.js';
import { checkInteger } from '../../util/argument-checks.js';
import type { Stretch } from '../batches/sync-driver.js';
import { addCounts, type Counts } from './counts.js';

/** Trials of a point that are to be counted next. */
export interface StageStretch extends Stretch {
  /** Which of the points it is. */
  readonly index: number;
}

/**
 * What is to be counted next: at first the trials of all points; with `precision`, then as many of each point as its counts so far
 * ask for. None where all are counted.
 *
 * @param from the number of the first trial
 */
export function planStage(
  points: readonly number[],
  sums: readonly Counts[],
  from: number,
  {
    precision,
    confidence,
    trials,
  }: Omit<Precision, 'precision'> & { readonly precision: number | undefined },
): StageStretch[] {
  if (trials !== undefined) checkInteger('trials', trials, 1);
  if (precision !== undefined) checkPrecision(precision);
  return points.flatMap((point, index) => {
    const { outcomes, trials: counted } = sums[index] ?? { outcomes: {}, trials: 0 };
    const more =
      precision === undefined
        ? (trials ?? 10_000) - counted
        : countRemainingTrials(outcomes, counted, { precision, confidence, trials });
    return more > 0 ? [{ point, index, from: from + counted, trials: more }] : [];
  });
}

/** Adds what was found in a stage. Stopped in the middle of it, some stretches have nothing. */
export function addStage(
  sums: Counts[],
  stage: readonly StageStretch[],
  found: readonly (Counts | undefined)[],
): void {
  for (const [i, { index }] of stage.entries()) {
    const [sum, more] = [sums[index], found[i]];
    if (more !== undefined) sums[index] = sum === undefined ? more : addCounts(sum, more);
  }
}
