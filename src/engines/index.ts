/**
 * Ways to look at a protocol: run, sample, sweep, measure, solve and explore it.
 *
 * @packageDocumentation
 */

export { conflictIn } from './conflict.js';
export { type EveryRun, type EveryRunOptions, everyRun } from './every-run.js';
export type { Coverage } from './explore/coverage.js';
export {
  type Exploration,
  type ExploreOptions,
  type ExploreProgress,
  explore,
  exploreSteps,
  type Verdict,
} from './explore/explore.js';
export { type Minimized, minimize } from './explore/minimize.js';
export type { Move } from './explore/move.js';
export { possibleMoves } from './explore/possible-moves.js';
export {
  always,
  consistency,
  decides,
  decisionsIn,
  eventually,
  type Property,
  sometimes,
  termination,
  validity,
} from './explore/properties.js';
export type { ReduceOptions } from './explore/reduce.js';
export { replay } from './explore/replay.js';
export type { ExploreFaults } from './explore/rules.js';
export { historyOf, type TimedCall } from './history.js';
export type { RunLimits } from './limits.js';
export { type LinearizeOptions, linearize } from './linearize.js';
export { type MeasureOptions, measure } from './measure.js';
export { linearizable, type ObservedOptions, observed } from './observed.js';
export type { Seed } from './random.js';
export { type Rare, type RareOptions, rare } from './rare.js';
export { type Run, type RunEvent, type RunMessage, type RunOptions, run } from './run.js';
export { type Sample, type SampleOptions, sample, sampleSteps } from './sample.js';
export type { Tally } from './simulation.js';
export { type Counts, type Happening, messagesSent } from './solve/counts.js';
export type { Crossing } from './solve/crossings.js';
export type { CurveTerm, CurveValue, ExactCurve, Solution } from './solve/solution.js';
export {
  type Solved,
  type SolveOptions,
  solve,
  solveSteps,
} from './solve/solve.js';
export type { SolveProgress } from './solve/walk.js';
export {
  type Build,
  type Grid,
  gridPoints,
  range,
  type Sweep,
  type SweepOptions,
  type SweepPoint,
  type SweepProgress,
  sweep,
  sweepSteps,
} from './sweep.js';
