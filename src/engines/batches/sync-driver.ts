/** Drives the batch planner for `sample`, `sweep` and `measure`. The calling thread simulates too, and never waits for a worker. */

import { drain } from '../../util/algorithms/drain-generator.js';
import { checkInteger } from '../../util/arguments/argument-checks.js';
import { MAX_WORKERS } from '../../util/resources/worker-count.js';
import { type Batch, BatchPlanner, type TrialRange } from './batch-planner.js';
import { loadWorkerPool } from './load-worker-pool.js';
import {
  createUnreproducedError,
  FallbackPolicy,
  type JobResult,
  splitHead,
  WorkerAudit,
} from './worker-policy.js';
import type { WorkerPool } from './worker-pool.node.js';

/** The work that is split into batches. */
export interface BatchTask<Result> {
  /** Called once in each thread. It returns the function that simulates a range, which may keep a cache. */
  readonly begin: () => (range: TrialRange) => Result;
  readonly add: (a: Result, b: Result) => Result;
  readonly isEqual: (a: Result, b: Result) => boolean;
}

/** The progress of a simulation: `done` trials out of `of`. */
export interface TrialsDone {
  readonly done: number;
  readonly of: number;
  /** The number of finished points. */
  readonly stretches: number;
  /** The estimated time until the job ends. Absent in its first half second. */
  readonly secondsLeft?: number;
  /** Present while the estimate rests on the first points alone, which are often the smallest. */
  readonly mayTakeLonger?: true;
}

export interface BatchProgress extends TrialsDone {
  /** The trials that the calling thread has simulated itself. */
  readonly doneHere: number;
}

/** Simulates ranges of trials, and returns the result of each. */
export type SimulateRanges<Result> = (ranges: readonly TrialRange[]) => Generator<BatchProgress, Result[]>;

/** A worker receives a batch split by `splitHead`, and returns a result for each piece. */
type Pool<Result> = WorkerPool<readonly TrialRange[], readonly Result[]>;

/** The target duration of a batch: short enough to stay responsive, and long enough to be worth a message. */
const BATCH_MS = 25;

/** No worker starts before this time, so that short jobs need none. */
const WARM_UP_MS = 20;

const FIRST_BATCH_SIZE = 64;

/**
 * The size of a batch comes from earlier trials, but those of a new point may be far slower. So this thread simulates a batch in
 * slices, of which each point's first has one trial, and the others take about this long at most.
 */
const SLICE_MS = 4 * BATCH_MS;

/** A batch that is this many batches overdue is simulated here, because its worker may have died. */
const MAX_LAG = 256;

/** Runs `job` with up to `workers` threads, or on this thread alone if {@link FallbackPolicy} says so. */
export function* runWithWorkers<Result, Output>(
  task: BatchTask<Result>,
  workers: number,
  job: (simulate: SimulateRanges<Result>) => Generator<TrialsDone, Output>,
): Generator<TrialsDone, JobResult<Output>> {
  checkInteger('workers', workers, 1, MAX_WORKERS);
  const policy = new FallbackPolicy();
  const threads = workers > 1 ? loadWorkerPool() : undefined;
  const copy = threads?.serializeTask(task.begin);
  if (copy !== undefined) policy.recordCopy(copy);
  if (threads !== undefined && typeof copy === 'object') {
    const startPool = (): Pool<Result> | null => {
      const count = policy.recordCount(threads.fitThreads(workers));
      return count > 1 && policy.permitWorkers() ? threads.startPool(copy.program, count - 1) : null;
    };
    try {
      const result = yield* job((ranges) => runBatches(task, ranges, startPool));
      if (policy.acceptResult()) return { result, warning: policy.allWarnings };
    } catch (error) {
      policy.recoverFrom(error);
    }
  }
  const result = yield* job((ranges) => runBatches(task, ranges, () => null));
  return { result, warning: policy.allWarnings };
}

/**
 * Simulates the ranges in batches, and yields after each of its own. Timing decides only which thread runs which batch.
 *
 * @param startPool returns null if there are to be no workers
 * @throws the error of the first trial that fails, or WorkerMismatch if a worker's result differs from this thread's
 */
function* runBatches<Result>(
  { begin, add, isEqual }: BatchTask<Result>,
  ranges: readonly TrialRange[],
  startPool: () => Pool<Result> | null,
): Generator<BatchProgress, Result[]> {
  const started = performance.now();
  const simulate = begin();
  const planner = new BatchPlanner(ranges, add);
  const audit = new WorkerAudit();
  /** The unfinished batches, by id. Ids are in trial order. */
  const inFlight = new Map<number, Batch>();
  let pool: Pool<Result> | null | undefined;
  let size = FIRST_BATCH_SIZE;
  let nextId = 0;
  let doneHere = 0;
  let slice = { point: -1, size: 1 };

  const openBatch = (): number | undefined => {
    const batch = planner.nextBatch(size);
    if (batch === undefined) return undefined;
    inFlight.set(nextId, batch);
    return nextId++;
  };
  const getProgress = (): BatchProgress => ({
    done: planner.done,
    doneHere,
    of: planner.total,
    stretches: planner.completeRanges,
  });
  /** Simulates the next slice of a batch, and returns its trials and duration. */
  const runSlice = (id: number, batch: Batch, done: number): { trials: number; ms: number } => {
    const limit = slice.point === batch.point ? slice.size : 1;
    const part = { ...batch, from: batch.from + done, trials: Math.min(limit, batch.trials - done) };
    const before = performance.now();
    try {
      planner.complete(part, simulate(part));
    } catch (error) {
      // An earlier batch may fail too, and then its error is the one to report.
      for (const [otherId, other] of inFlight) if (otherId < id) simulate(other);
      throw error;
    }
    const ms = performance.now() - before;
    doneHere += part.trials;
    slice = { point: batch.point, size: Math.max(1, Math.floor((part.trials * SLICE_MS) / ms)) };
    return { trials: part.trials, ms };
  };
  const runHere = function* (id: number): Generator<BatchProgress, void> {
    const batch = inFlight.get(id) as Batch;
    let batchMs = 0;
    for (let done = 0; done < batch.trials; ) {
      if (batchMs > SLICE_MS) yield getProgress();
      const { trials, ms } = runSlice(id, batch, done);
      done += trials;
      batchMs += ms;
    }
    inFlight.delete(id);
    planner.recordDuration(batch, batchMs);
    size = Math.min(size * 4, BATCH_MS / planner.msPerTrial);
  };
  const exchangeBatches = (pool: Pool<Result>): void => {
    for (const { id, worker, result, error } of pool.collect()) {
      const batch = inFlight.get(id);
      if (batch === undefined) continue;
      if (result === undefined) {
        drain(runHere(id));
        throw createUnreproducedError(error);
      }
      audit.checkHead(worker, batch, (head) => isEqual(simulate(head), result[0] as Result));
      planner.complete(
        batch,
        result.reduce((a, b) => add(a, b)),
      );
      inFlight.delete(id);
    }
    while (pool.hasCapacity()) {
      const id = openBatch();
      if (id === undefined) break;
      pool.submit(id, splitHead(inFlight.get(id) as Batch));
    }
  };

  while (planner.done < planner.total) {
    // Another job may have taken over the threads while this one was paused.
    if (pool && !pool.isCurrent()) pool = undefined;
    const isLong = performance.now() - started > WARM_UP_MS && planner.total - planner.done > 2 * size;
    // Only finished trials show whether the protocol modifies what it captures, however long `begin` took.
    if (pool === undefined && isLong && planner.done > 0) pool = startPool();
    if (pool) exchangeBatches(pool);
    const [oldest = nextId] = inFlight.keys();
    // When no new batch is left, take over the one that the workers would reach last.
    const id = nextId - oldest > MAX_LAG ? oldest : (openBatch() ?? [...inFlight.keys()].at(-1));
    if (id !== undefined) yield* runHere(id);
    yield getProgress();
  }
  return planner.sums;
}
