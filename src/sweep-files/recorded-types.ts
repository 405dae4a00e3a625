import type { Seed } from '../engines/random/random-streams.js';
import type { Sample } from '../engines/simulate/sample.js';
import type { Parameters } from '../model/system.js';
import type { Estimate } from '../stats/confidence-interval.js';
import type { Provenance } from './tabulate-sweep.js';

/** The fields of a loaded sample other than its estimates. */
export interface RecordedDetails
  extends Pick<Sample, 'outcomes' | 'measured' | 'trials' | 'unfinished' | 'violations' | 'until'> {}

/** One point of a recorded sweep. */
export interface RecordedPoint {
  readonly parameters: Parameters;
  /** An estimate for each outcome, and the measures in `measured`. */
  readonly sample: { readonly [outcome: string]: Estimate } & RecordedDetails;
  /** The exact probabilities, to twelve digits. */
  readonly exact: { readonly [outcome: string]: number };
}

/** A sweep loaded from a file, with its provenance. */
export interface RecordedSweep {
  /** Present if the file has rounded numbers, missing rows, columns that were ignored, or no failure outside the proven range. */
  readonly warning?: string;
  /** The experiment's name; without metadata, the file's. */
  readonly name: string;
  /** The parameters that vary. */
  readonly varied: readonly string[];
  readonly outcomes: readonly string[];
  readonly points: readonly RecordedPoint[];
  /** Trials per point; with `precision`, the maximum. */
  readonly trials: number;
  /** Without metadata, 'unknown'. */
  readonly seed: Seed;
  /** The time in ms at which each trial was evaluated, if not at its end. */
  readonly until?: number;
  readonly provenance: Provenance;
}
