import type { Seed } from '../engines/simulate/random-streams.js';
import type { Sample } from '../engines/simulate/sample.js';
import type { Parameters } from '../model/system.js';
import type { Estimate } from '../stats/confidence-interval.js';
import type { Provenance } from './tabulate-sweep.js';

/** What a file keeps of a sample besides its estimates. */
export interface RecordedDetails
  extends Pick<Sample, 'outcomes' | 'measured' | 'trials' | 'unfinished' | 'violations' | 'until'> {}

/** One point of a recorded sweep. */
export interface RecordedPoint {
  readonly parameters: Parameters;
  /** What was counted, by outcome, and the measures in `measured`. */
  readonly sample: { readonly [outcome: string]: Estimate } & RecordedDetails;
  /** The exact probabilities, to twelve digits. */
  readonly exact: { readonly [outcome: string]: number };
}

/** A sweep loaded from a file, and how it was made. */
export interface RecordedSweep {
  /** Present if the file has rounded numbers, missing rows, or columns that were ignored. */
  readonly warning?: string;
  /** The experiment's name; without metadata, the file's. */
  readonly name: string;
  /** The parameters that vary. */
  readonly varied: readonly string[];
  readonly outcomes: readonly string[];
  readonly points: readonly RecordedPoint[];
  /** At each point; with `precision`, the most that a point might take. */
  readonly trials: number;
  /** Without metadata, 'unknown'. */
  readonly seed: Seed;
  /** When each trial was judged, in ms, if not at its end. */
  readonly until?: number;
  readonly provenance: Provenance;
}
