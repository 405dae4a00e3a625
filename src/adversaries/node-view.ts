import type { Run } from '../engines/simulate/run.js';
import type { Value } from '../model/values/value.js';

/** An event as its node observes it. */
export interface Observation {
  readonly time: number;
  readonly what: readonly Value[];
}

/**
 * Returns everything that a node observed, in order. Its behaviour is a function of this view, so it acts the same in
 * two runs with the same view. All three proofs rely on that.
 */
export const viewOf = ({ events }: Run, node: number): readonly Observation[] =>
  events
    .filter((event) => event.node === node)
    .map(({ time, kind, from = null, message = null, name = null, face = null }) => ({
      time,
      what: [kind, from, message, name, face],
    }));
