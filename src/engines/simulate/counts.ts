import { type Histogram, mergeHistograms } from '../../stats/histogram.js';
import type { Tally } from './simulation.js';

/** The counts behind a sample. Those of two parts of it add up. */
export interface Counts {
  readonly trials: number;
  readonly outcomes: { readonly [name: string]: number };
  /** What the system's measures gave. */
  readonly measures: { readonly [name: string]: Histogram };
  readonly traffic: Tally;
  /** Trials in which a node that is not Byzantine decided twice, and differently. */
  readonly violations: number;
  /** Trials that were cut off. They count by the state that they had reached. */
  readonly unfinished: number;
  /** The handlers that were found to depend on key order, sorted; absent if there are none. */
  readonly keyOrder?: readonly string[];
}

/** The sum of two parts of a sample. */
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
