import type { Estimate } from '../../../stats/confidence-interval.js';
import type { ChartAxis } from './chart-types.js';
import { roundValue } from './ticks.js';

export const FAILURE_AXIS: ChartAxis = { title: 'Failure probability', low: 0, high: 1 };

/** Exact probabilities are kept to twelve decimals, so a smaller complement would be mostly rounding error. */
const RESOLUTION = 1e-11;

export const complementExact = (probability: number): number =>
  1 - probability < RESOLUTION ? 0 : Number((1 - probability).toFixed(12));

/** The estimate for the trials in which the outcome did not occur. */
export function complementEstimate(estimate: Estimate): Estimate {
  const { count, trials, low, high } = estimate;
  const failures = trials - count;
  return {
    ...estimate,
    count: failures,
    rate: failures / trials,
    low: roundValue(1 - high),
    high: roundValue(1 - low),
  };
}

export const nameFailure = (outcome: string): string =>
  outcome === 'success' ? 'failure' : `not ${outcome}`;
