import type { Run } from '../engines/simulate/run.js';
import type { Value } from '../model/value.js';

/** Something that a node has seen. */
export interface Observation {
  readonly time: number;
  readonly what: readonly Value[];
}

/**
 * All that a node has seen, in order. What it does is a function of this, so where a node sees the same in two runs, it does the
 * same in both: the step on which every one of these proofs rests.
 */
export const viewOf = ({ events }: Run, node: number): readonly Observation[] =>
  events
    .filter((event) => event.node === node)
    .map(({ time, kind, from = null, message = null, name = null, face = null }) => ({
      time,
      what: [kind, from, message, name, face],
    }));
