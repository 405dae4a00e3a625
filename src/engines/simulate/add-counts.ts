import { type Histogram, mergeHistograms } from '../../stats/histogram.js';
import type { Tally } from './simulation.js';

/** The raw counts of a sample, or of a batch of its trials. */
export interface Counts {
  readonly trials: number;
  readonly outcomes: { readonly [name: string]: number };
  /** A histogram for each of the system's measures. */
  readonly measures: { readonly [name: string]: Histogram };
  readonly traffic: Tally;
  /** The number of trials in which a non-Byzantine node decided two different values. */
  readonly violations: number;
  /** The number of trials that were cut off. They are evaluated in the state that they reached. */
  readonly unfinished: number;
  /** The handlers that were found to depend on key order, sorted; absent if there are none. */
  readonly keyOrder?: readonly string[];
}

/** Adds the counts of two batches. */
export function addCounts(a: Counts, b: Counts): Counts {
  const sums = Object.entries(a.outcomes).map(([name, count]) => [name, count + (b.outcomes[name] ?? 0)]);
  const keyOrder = [...new Set([...(a.keyOrder ?? []), ...(b.keyOrder ?? [])])].sort();
  return {
    trials: a.trials + b.trials,
    outcomes: Object.fromEntries(sums),
    measures: Object.fromEntries(
      Object.entries(a.measures).map(([name, histogram]) => [
        name,
        mergeHistograms(histogram, b.measures[name] ?? {}),
      ]),
    ),
    traffic: {
      sent: a.traffic.sent + b.traffic.sent,
      lost: a.traffic.lost + b.traffic.lost,
      delivered: a.traffic.delivered + b.traffic.delivered,
    },
    violations: a.violations + b.violations,
    unfinished: a.unfinished + b.unfinished,
    ...(keyOrder.length > 0 && { keyOrder }),
  };
}
