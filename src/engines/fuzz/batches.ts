/*
 * Executes a batch of consecutive runs of `fuzz`, usually on a worker thread, for `lookahead.ts`. A batch is *clean* if
 * none of its runs settles a property, throws or is abandoned. Only a clean batch has a result: a summary of what the
 * search would have counted if it had executed those runs itself.
 */

import { drain } from '../../util/algorithms/drain-generator.js';
import { silenceHandlers } from '../../util/side-effects/mute-console.js';
import type { Problem } from '../question/problem.js';
import { type Paced, Pacer } from './pacer.js';
import { type Notice, type Runner, UntimedRunner } from './runner.js';
import { TimedRunner } from './timed/timed-runner.js';

export const createFuzzRunner = (problem: Problem, pacer: Pacer): UntimedRunner | TimedRunner =>
  problem.timed === null ? new UntimedRunner(problem, pacer) : new TimedRunner(problem, pacer);

/** Consecutive runs, and the indices of the properties that they check. */
export interface Batch {
  readonly from: number;
  readonly runs: number;
  readonly open: readonly number[];
}

/** What some runs exercised, as plain data. */
export interface Usage {
  /** The node and the name of each handler that was due. */
  readonly handled: readonly (readonly [node: number, handler: string])[];
  readonly sent: readonly (readonly [from: number, to: number, type: string])[];
  readonly keyOrder: readonly string[];
  /** The most values that one node decided. */
  readonly decisions: number;
  readonly notices: readonly Notice[];
}

/** The summary of a batch in which no run found anything. */
export interface CleanBatch {
  /** The steps of each run. */
  readonly steps: readonly number[];
  /** The number of loyal nodes that decided in each run. */
  readonly deciders: readonly number[];
  readonly usage: Usage;
}

/** Returns what a runner has exercised since the last call. */
export function takeUsage(runner: Runner): Usage {
  const { kinds } = runner.cache.events;
  const usage: Usage = {
    handled: kinds.filter((kind) => kind.wasHandled).map(({ node, handler }) => [node, handler]),
    sent: kinds.filter((kind) => kind.wasSent).map(({ from, node, name }) => [from, node, name]),
    keyOrder: [...runner.keyOrder],
    decisions: runner.decisions,
    notices: [...runner.notices.values()],
  };
  for (const kind of kinds) kind.wasHandled = kind.wasSent = false;
  runner.keyOrder.clear();
  runner.notices.clear();
  runner.decisions = 0;
  return usage;
}

/** Returns null for a batch that the search must run itself, because it has a finding or was stopped. */
export function* runBatch(runner: Runner, { from, runs, open }: Batch): Paced<CleanBatch | null> {
  const steps: number[] = [];
  const deciders: number[] = [];
  for (let run = from; run < from + runs; run++) {
    const result = yield* runner.runPaced(run, open, Number.POSITIVE_INFINITY);
    const hasFinding = result.witnesses.length > 0 || result.failure !== null || result.isUnfinished;
    if (hasFinding || runner.pacer.stop !== null) break;
    steps.push(result.steps);
    deciders.push(result.deciders);
  }
  const usage = takeUsage(runner);
  return steps.length === runs ? { steps, deciders, usage } : null;
}

/** Creates a worker's function. */
export function createBatchRunner(problem: Problem): (batch: Batch) => CleanBatch | null {
  const runner = createFuzzRunner(problem, new Pacer());
  return (batch) => silenceHandlers(() => drain(runBatch(runner, batch)));
}
