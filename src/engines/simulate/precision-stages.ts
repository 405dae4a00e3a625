import { checkPrecision, countRemainingTrials, type Precision } from '../../stats/sample-size.js';
import { checkInteger } from '../../util/argument-checks.js';
import type { TrialRange } from '../batches/batch-planner.js';
import { addCounts, type Counts } from './add-counts.js';

/** The trials that one point needs in a stage. */
export interface StageRange extends TrialRange {
  /** The position of the point in `points`. */
  readonly index: number;
}

/**
 * Plans the next stage of sampling, which is empty when the job is done. Without `precision` there is one stage. With
 * it, the counts so far determine how many more trials each point needs.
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
): StageRange[] {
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

/** Adds the results of a stage to `sums`. Some are missing if the stage was aborted. */
export function addStage(
  sums: Counts[],
  stage: readonly StageRange[],
  results: readonly (Counts | undefined)[],
): void {
  for (const [i, { index }] of stage.entries()) {
    const [sum, more] = [sums[index], results[i]];
    if (more !== undefined) sums[index] = sum === undefined ? more : addCounts(sum, more);
  }
}
