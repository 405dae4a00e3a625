/*
 * Implements the option `workers` of `fuzz`, by running batches (`batches.ts`) ahead of the search. It only ever
 * reports that a batch found nothing. The search (`search.ts`) runs all other batches itself, in order, so its result
 * does not depend on the number of workers or on their timing.
 *
 * For example, if workers report that batches 1 and 2 are clean, and a worker meets a violation in batch 3, the search
 * adds the counts of 1 and 2 to its own, runs batch 3 again, and finds the violation itself.
 */

import { deepEqual } from '../../model/values/value.js';
import { drain } from '../../util/algorithms/drain-generator.js';
import { loadWorkerPool } from '../batches/load-worker-pool.js';
import { createMismatch, type FallbackPolicy, WorkerAudit } from '../batches/worker-policy.js';
import type { WorkerPool } from '../batches/worker-pool.node.js';
import type { Problem } from '../question/problem.js';
import { type Batch, type CleanBatch, createBatchRunner, createFuzzRunner, runBatch } from './batches.js';
import { countRunsPerBatch } from './options.js';
import type { Paced, Pacer } from './pacer.js';
import type { Runner } from './runner.js';

/** The limit on batches that are finished before their turn. */
const MAX_AHEAD = 256;

type Pool = WorkerPool<readonly Batch[], readonly (CleanBatch | null)[]>;

export class Lookahead {
  private readonly pool: Pool;
  private readonly runsPerBatch: number;
  private readonly runner: Runner;
  /** The batches that were handed out, by number. `result` is undefined until it arrives. */
  private readonly ahead = new Map<number, { readonly batch: Batch; result?: CleanBatch | null }>();
  /** The number of the batch behind each request. */
  private readonly requests = new Map<number, number>();
  private readonly audit = new WorkerAudit();
  private open: readonly number[] = [];
  private nextBatch = 0;
  private nextRequest = 0;

  /** Starts the workers. Returns null in a web page, if none fits, or if the policy does not permit them. */
  static start(problem: Problem, workers: number, policy: FallbackPolicy, pacer: Pacer): Lookahead | null {
    const threads = loadWorkerPool();
    if (threads === undefined) return null;
    const count = policy.recordCount(threads.fitThreads(workers));
    if (count === 1) return null;
    const copy = threads.serializeTask(() => createBatchRunner(problem));
    policy.recordCopy(copy);
    if (typeof copy === 'string' || !policy.permitWorkers()) return null;
    return new Lookahead(problem, threads.startPool(copy.program, count - 1), pacer);
  }

  private constructor(problem: Problem, pool: Pool, pacer: Pacer) {
    this.pool = pool;
    this.runsPerBatch = countRunsPerBatch(problem);
    this.runner = createFuzzRunner(problem, pacer);
  }

  /**
   * Returns the summary of a batch if it is known to find nothing, or else null. Batches must be asked for in order.
   *
   * @throws WorkerMismatch if a worker's result differs from this thread's
   */
  *take(number: number, open: readonly number[]): Paced<CleanBatch | null> {
    // Another job may have taken over the threads while this one was paused.
    if (!this.pool.isCurrent()) return null;
    if (open !== this.open) {
      this.ahead.clear();
      this.requests.clear();
      this.open = open;
      this.nextBatch = number;
    }
    this.nextBatch = Math.max(this.nextBatch, number + 1);
    this.exchange();
    const wanted = this.ahead.get(number);
    // While a worker is busy with it, this thread runs a later batch instead of waiting.
    for (let i = 0; i < 2 && wanted && wanted.result === undefined && this.ahead.size < MAX_AHEAD; i++) {
      const later = this.openBatch();
      later.result = yield* runBatch(this.runner, later.batch);
      if (!this.pool.isCurrent() || this.runner.pacer.stop !== null) return null;
      this.exchange();
    }
    this.ahead.delete(number);
    return wanted?.result ?? null;
  }

  private openBatch(): { readonly batch: Batch; result?: CleanBatch | null } {
    const entry = {
      batch: { from: this.nextBatch * this.runsPerBatch, runs: this.runsPerBatch, open: this.open },
    };
    this.ahead.set(this.nextBatch++, entry);
    return entry;
  }

  private exchange(): void {
    for (const { id, worker, result, error } of this.pool.collect()) {
      if (result === undefined) throw createMismatch(`a worker threw an error (${error})`);
      const entry = this.ahead.get(this.requests.get(id) ?? -1);
      this.requests.delete(id);
      if (entry === undefined) continue;
      const summary = result[0] ?? null;
      entry.result = summary;
      if (summary === null) continue;
      this.audit.check(worker, 0, `the runs from ${entry.batch.from}`, () => {
        const here = drain(runBatch(this.runner, entry.batch));
        return this.runner.pacer.stop !== null || deepEqual(here?.steps, summary.steps);
      });
    }
    while (this.pool.hasCapacity() && this.ahead.size < MAX_AHEAD) {
      this.requests.set(this.nextRequest, this.nextBatch);
      this.pool.submit(this.nextRequest++, [this.openBatch().batch]);
    }
  }
}
