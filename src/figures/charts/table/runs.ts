/* Summarizes the runs that share a point. */
import { wilson } from '../../../stats/confidence-interval.js';
import { createHistogram, describeHistogram, summarizeValues } from '../../../stats/histogram.js';
import { sum } from '../../../util/algorithms/collections.js';
import { selectStatistic } from '../percentiles.js';
import { readNumber, type Value } from '../row-formula.js';

/**
 * Averages the runs at each point.
 *
 * @param points the values of the runs at each point
 * @param mayBeRates whether runs that are all 0 or 1 are outcomes, whose mean is a rate
 * @param statistic 'median' or a percentile such as 'p95', to take in place of the mean
 */
export function averageRuns(
  points: readonly (readonly Value[])[],
  mayBeRates: boolean,
  statistic = 'mean',
): Value[] {
  const numbers = points.flat().filter((value) => typeof value === 'number');
  const areOutcomes =
    mayBeRates &&
    points.some((runs) => runs.length > 1) &&
    numbers.every((value) => value === 0 || value === 1);
  return points.map((runs) => {
    const present = runs.filter((value) => value !== null);
    const [first = null] = present;
    if (statistic !== 'mean' && typeof first === 'number')
      return (
        selectStatistic(describeHistogram(createHistogram(present.map(readNumber)), 0.95), statistic) ?? null
      );
    if (areOutcomes && typeof first === 'number') return wilson(sum(present.map(readNumber)), present.length);
    return runs.length > 1 && first !== null ? summarizeValues(present.map(readNumber)) : first;
  });
}
