/** Drives the batch planner for `quorumlab/parallel`: in a thread pool or on a queue, with checkpoints and cancellation. */

import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import Tinypool from 'tinypool';
import { type Batch, BatchPlanner, type TrialRange } from '../engines/batches/batch-planner.js';
import { workerExecArgv } from '../engines/batches/worker-exec-argv.node.js';
import {
  createUnreproducedError,
  type FallbackPolicy,
  WorkerAudit,
} from '../engines/batches/worker-policy.js';
import { areCountsEqual } from '../engines/simulate/count-outcomes.js';
import {
  addCounts,
  addStage,
  type Counts,
  planStage,
  type SampleOptions,
} from '../engines/simulate/sample.js';
import { isFileSource, type Source } from '../loader/load-protocol.node.js';
import { limitThreadReservation } from '../util/resources/address-space.js';
import { chooseWorkerCount, countStartableThreads } from '../util/resources/worker-count.js';
import { runMuted } from '../util/side-effects/mute-console.js';
import type { BatchReply, BatchRequest, ParameterValues } from './batch-worker.node.js';
import type { Checkpoint } from './checkpoint.node.js';
import { deserializeError } from './serialize-error.js';

/**
 * The options that `sampleInParallel` and `sweepInParallel` accept in addition to those of `sample`.
 *
 * A checkpoint belongs to one protocol, with its parameters, seed, `until` and event limit. A protocol file is compared
 * together with the files that it imports, and npm packages by name only. Before resuming, two stored batches are
 * simulated again, or at least one for each point after an upgrade of Quorumlab. If their counts differ, the checkpoint
 * is refused and kept. For a protocol passed as a value, this is the only check after an upgrade, or if it cannot be
 * serialized; a warning then says so.
 */
export interface ParallelOptions {
  /** The number of threads. Default: one per core, as far as memory allows, or a single thread for a short job. */
  readonly workers?: number | undefined;
  /** Called after each batch with the number of finished trials and the total. */
  readonly onProgress?: ((done: number, of: number) => void) | undefined;
  /**
   * A file to which finished batches are appended about once a second, so that the same call, or one with more
   * `trials`, can resume. Delete it once you have stored the result.
   */
  readonly checkpoint?: string | undefined;
  /**
   * Distributes the batches to `quorumlab worker` processes through Redis or Valkey. It is a `redis://…` address, or the name of
   * an environment variable that holds one. It needs the packages bullmq and ioredis.
   */
  readonly queue?: string | undefined;
  /** Receives problems that do not stop the job, such as a full disk. Default: `process.emitWarning`. */
  readonly onWarning?: ((text: string) => void) | undefined;
}

export interface StoppableOptions extends ParallelOptions {
  /**
   * Stops the simulation early. A sample then covers the trials finished so far, as if `trials` had been smaller. A sweep
   * saves its checkpoint and rejects with the signal's reason.
   */
  readonly signal?: AbortSignal | undefined;
}

/** How long batches are timed on one thread before the rest is planned. */
const CALIBRATION_MS = 1000;

/** By default, a job shorter than this gets no more threads, because they need time to start and compile. */
const MIN_PARALLEL_MS = 2000;

/** Keeps one thread from running long after the others have finished. */
const MAX_BATCH_TRIALS = 250_000;

/** Limits the work that is lost when a batch is aborted. */
const MAX_BATCH_MS = 2000;

/** The number of batches in flight on a queue, whose number of workers is unknown. */
const MAX_REMOTE_BATCHES = 256;

/** Amortizes the round trip to a remote worker. */
const MIN_REMOTE_BATCH_MS = 200;

/** Simulates a batch in a worker thread or on another machine. */
export type BatchRunner = (request: BatchRequest) => Promise<BatchReply>;

export interface Workload {
  /** Runs the caller's own protocol on this thread. Workers are audited against it. */
  readonly simulate: (range: TrialRange) => Counts;
  /** What workers load. Without it, everything runs on this thread. */
  readonly source: Source | undefined;
  /** The parameters of each point, by its number. */
  readonly parameters: ReadonlyMap<number, ParameterValues>;
}

/** How a job is executed. None of this affects the counts. */
interface Execution extends Pick<StoppableOptions, 'workers' | 'onProgress' | 'signal'> {
  readonly policy: FallbackPolicy;
  readonly checkpoint?: Checkpoint | undefined;
  /** Replaces the local thread pool. */
  readonly remote?: BatchRunner | undefined;
}

/**
 * Simulates every point, in the same stages as `sample`. After an abort, a point has the counts of its first trials, or none.
 *
 * @throws WorkerMismatch if a worker's result differs from this thread's
 */
export async function simulatePoints(
  workload: Workload,
  { precision, confidence = 0.95, ...options }: SampleOptions,
  execution: Execution,
): Promise<Counts[]> {
  const points = [...workload.parameters.keys()];
  const sums: Counts[] = [];
  for (;;) {
    const stage = planStage(points, sums, 0, { precision, confidence, trials: options.trials });
    if (stage.length === 0 || execution.signal?.aborted) return sums;
    const before = sums.reduce((sum, { trials }) => sum + trials, 0);
    const onProgress = (done: number, of: number) => execution.onProgress?.(before + done, before + of);
    addStage(sums, stage, await runBatches(workload, stage, options, { ...execution, onProgress }));
  }
}

async function runBatches(
  { simulate, source, parameters }: Workload,
  ranges: readonly TrialRange[],
  options: SampleOptions,
  { workers: requested, policy, onProgress, signal, checkpoint, remote }: Execution,
): Promise<Counts[]> {
  const workers = source === undefined ? 1 : requested;
  const maxThreads = policy.recordCount(chooseWorkerCount('simulation', workers));
  const planner = new BatchPlanner(ranges, addCounts, (point) => checkpoint?.batches.get(point) ?? []);
  if (planner.done > 0) onProgress?.(planner.done, planner.total);

  let pool: Tinypool | undefined;
  const usePool = (): BatchRunner => {
    pool ??= new Tinypool({
      filename: new URL('./batch-worker.node.js', import.meta.url).href,
      minThreads: 1,
      maxThreads,
      // A protocol file that reads the arguments must see the caller's.
      argv: process.argv.slice(2),
      ...workerExecArgv(),
      ...limitThreadReservation(),
    });
    return (request) => (pool as Tinypool).run(request);
  };
  // A handler in a user's file may never return. On this thread, it would block the abort signal.
  const needsIsolation = signal !== undefined && source !== undefined && isFileSource(source);
  const serialRunner = needsIsolation && countStartableThreads('simulation') > 0 ? usePool() : undefined;

  const audit = new WorkerAudit();
  const accept = (reply: BatchReply, range: TrialRange): Counts => {
    if ('counts' in reply) {
      audit.checkHead(reply.worker, range, (head) =>
        areCountsEqual(simulate(head), reply.counts[0] as Counts),
      );
      return reply.counts.reduce((a, b) => addCounts(a, b));
    }
    if (reply.isSandboxError) throw deserializeError(reply.failure);
    // An error of the protocol itself is thrown here too.
    runMuted(() => simulate(range));
    throw createUnreproducedError(reply.failure.message);
  };
  /** Set when this call ends, after which batches still in flight are dropped. */
  let isClosed = false;
  const nextBatch = (size: number) => (isClosed || signal?.aborted ? undefined : planner.nextBatch(size));
  /** Without a runner, the batch runs on this thread, after the event loop has had a turn to deliver signals. */
  const runBatch = async (batch: Batch, runner: BatchRunner | undefined): Promise<void> => {
    const { index, ...range } = batch;
    const given = parameters.get(range.point) as ParameterValues;
    const reply = await (runner && source
      ? runner({ source, given, options: { ...options, ...range } })
      : setImmediate(undefined));
    if (isClosed) return;
    const counts = reply ? accept(reply, range) : simulate(range);
    checkpoint?.append({ point: range.point, from: range.from, counts });
    planner.complete(batch, counts);
    onProgress?.(planner.done, planner.total);
  };

  const calibrate = async (): Promise<void> => {
    let started = performance.now();
    for (let size = 16; ; size *= 2) {
      // Remote workers should start as soon as the batches are large enough to give a good estimate.
      const duration = remote !== undefined && size >= 1024 ? MIN_REMOTE_BATCH_MS : CALIBRATION_MS;
      const batch = performance.now() - started < duration ? nextBatch(size) : undefined;
      if (batch === undefined) return;
      const before = performance.now();
      await runBatch(batch, serialRunner);
      // The first batch may include starting a thread and loading a file, which says nothing about the trials.
      if (size === 16) started = performance.now();
      planner.recordDuration(batch, performance.now() - before);
    }
  };
  const runAll = async (): Promise<void> => {
    // Timing is needed to choose the number of threads, and to keep batches short if the job can be interrupted.
    if (workers === undefined || maxThreads === 1 || signal || checkpoint || remote) await calibrate();
    const { msPerTrial } = planner;
    const remaining = planner.total - planner.done;
    if (isClosed || signal?.aborted || remaining === 0) return;
    const isLong = remaining * msPerTrial > MIN_PARALLEL_MS;
    const threads = workers !== undefined || isLong ? maxThreads : 1;
    const lanes = remote === undefined ? threads : MAX_REMOTE_BATCHES;
    // Without timing, use more batches per lane.
    const share = remaining / ((msPerTrial > 0 ? 4 : 32) * lanes);
    const minimum = remote === undefined ? 1 : MIN_REMOTE_BATCH_MS / msPerTrial;
    const size = Math.min(MAX_BATCH_TRIALS, MAX_BATCH_MS / msPerTrial, Math.max(minimum, share));
    const runner = remote ?? (threads === 1 ? serialRunner : usePool());
    const runLane = async (): Promise<void> => {
      for (let batch = nextBatch(size); batch !== undefined; batch = nextBatch(size))
        await runBatch(batch, runner);
    };
    await Promise.all(Array.from({ length: lanes }, runLane));
  };

  try {
    // The signal may already have been aborted by `onProgress`, in which case `runAll` returns at once.
    await Promise.race([runAll(), ...(signal === undefined ? [] : [once(signal, 'abort')])]);
  } finally {
    isClosed = true;
    checkpoint?.write();
    await pool?.destroy();
  }
  return planner.sums;
}
