import { availableParallelism } from 'node:os';
import Tinypool from 'tinypool';
import { known, piecesOf, type Stretch, split } from '../engines/batches/batch-planner.js';
import { MAX_WORKERS } from '../engines/batches/sync-driver.js';
import {
  areCountsEqual,
  createMismatch,
  splitHead,
  type TrialRange,
  WorkerAudit,
} from '../engines/batches/worker-audit.js';
import { workerExecArgv } from '../engines/batches/worker-exec-argv.node.js';
import { addCounts, type Counts, type SampleOptions } from '../engines/simulate/sample.js';
import { isFileSource, type Source } from '../loader/load-protocol.node.js';
import { checkInteger } from '../util/argument-checks.js';
import { runMuted } from '../util/mute-console.js';
import type { Found, ParameterValues, Part } from './batch-worker.node.js';
import type { Checkpoint } from './checkpoint.node.js';
import { Sums } from './ordered-sums.js';
import { deserializeError } from './serialize-error.js';

export interface ParallelOptions {
  /** How many threads count. Default: one for each core, fewer where there is little to do. */
  readonly workers?: number | undefined;
  /** Told now and then how many trials of how many are counted. */
  readonly onProgress?: ((done: number, of: number) => void) | undefined;
  /**
   * A file that keeps finished parts while it counts, and from which the next call with the same question goes on. It is left
   * there at the end: delete it when the result is safe.
   */
  readonly checkpoint?: string | undefined;
  /**
   * Where other machines count: the address of a Redis or Valkey, `redis://…`, on which workers wait (`quorumlab worker`), or the
   * name of an environment variable that has it. It needs the packages bullmq and ioredis.
   */
  readonly queue?: string | undefined;
  /** Told of what does not stop the counting, such as a full disk. Default: a warning of Node's. */
  readonly onWarning?: ((text: string) => void) | undefined;
}

export interface StoppableOptions extends ParallelOptions {
  /**
   * Stops the simulation early. A sample then covers the trials finished so far, as if `trials` had been smaller. A sweep
   * saves its checkpoint and rejects with the signal's reason.
   */
  readonly signal?: AbortSignal | undefined;
}

/** How long one thread counts alone, in ms, to see how long all of it will take. */
const ALONE = 1000;

/** A thread has to start and to compile; what takes less than so many ms is done before that pays. */
const WORTH_THREADS = 2000;

/** The trials of a point are counted in parts of at most this many, so that no thread is long alone at the end. */
const LARGEST_PART = 250_000;

/** And of about so many ms, as one that is stopped in the middle is lost. */
const LONGEST_PART = 2000;

/** Nobody knows how many others count: so many parts are handed out at once. */
const MOST_REMOTE = 256;

/** And parts last so many ms at least, as each has to be carried there and back. */
const SHORTEST_REMOTE = 200;

/** Simulates a batch in a worker thread or on another machine. */
export type Counter = (part: Part) => Promise<Found>;

/** Trials of a point, for the random numbers of the point with this number. */
export interface Asked {
  readonly given: ParameterValues;
  readonly point: number;
  /** Default: from the first trial on, as many as the options say. */
  readonly from?: number;
  readonly trials?: number;
}

/** The protocol to simulate. */
export interface Workload {
  /** Runs the caller's own protocol on this thread. Workers are audited against it. */
  readonly simulate: (range: TrialRange) => Counts;
  /** What workers load. Without it, everything runs on this thread. */
  readonly source: Source | undefined;
}

/** How it is counted. None of it changes what is found. */
export interface Ways extends Pick<StoppableOptions, 'workers' | 'onProgress' | 'signal'> {
  /** Its parts are not counted again, and new ones are added to it. */
  readonly checkpoint?: Checkpoint | undefined;
  /** Counts instead of threads here. */
  readonly remote?: Counter | undefined;
}

/**
 * The counts of each point, put together from parts; where it is stopped, of the first trials of each, or none.
 *
 * @throws WorkerMismatch if a worker's result differs from this thread's
 */
export async function countAll(
  { simulate, source }: Workload,
  points: readonly Asked[],
  options: SampleOptions,
  { workers, onProgress, signal, checkpoint, remote }: Ways,
): Promise<Counts[]> {
  const byDefault = checkInteger('trials', options.trials ?? 10_000, 1);
  const asked = source === undefined ? 1 : workers;
  const wanted = points.map(({ from = 0, trials = byDefault }, index) => ({ index, from, trials }));
  const sums = new Sums(wanted);
  const tell = () => onProgress?.(sums.total - sums.left, sums.total);
  let left = wanted.flatMap((stretch) => {
    const { point } = points[stretch.index] as Asked;
    const before = known(stretch, checkpoint?.counted.get(point) ?? []);
    for (const { from, counts } of before.taken) sums.take(stretch.index, from, counts);
    return before.left;
  });
  if (sums.left < sums.total) tell();

  let pool: Tinypool | undefined;
  const pooled = (threads: number): Counter => {
    pool ??= new Tinypool({
      filename: new URL('./batch-worker.node.js', import.meta.url).href,
      minThreads: 1,
      maxThreads: threads,
      // A protocol file that reads the arguments must see the caller's.
      argv: process.argv.slice(2),
      ...workerExecArgv(),
    });
    return (part) => (pool as Tinypool).run(part);
  };
  // A handler of somebody's file may never return: then this thread would not hear that it is to stop.
  const isApart = signal !== undefined && source !== undefined && isFileSource(source);
  const alone = isApart ? pooled(asked ?? availableParallelism()) : undefined;

  const audit = new WorkerAudit(simulate, areCountsEqual);
  const accept = (found: Found, range: TrialRange): Counts => {
    if ('counts' in found) {
      audit.checkResult(found.worker, splitHead(range)[0], found.counts[0] as Counts);
      return found.counts.reduce((a, b) => addCounts(a, b));
    }
    if (found.isSandboxError) throw deserializeError(found.failure);
    // An error of the protocol itself is thrown here too.
    runMuted(() => simulate(range));
    throw createMismatch(`only a worker failed (${found.failure.message})`);
  };
  /** Set when this call ends, after which batches still in flight are dropped. */
  let isClosed = false;
  /** @param counter undefined for this thread */
  const count = async ({ index, from, trials }: Stretch, counter: Counter | undefined): Promise<void> => {
    const { given, point } = points[index] as Asked;
    const range = { point, from, trials };
    const found = await (counter && source
      ? counter({ source, given, options: { ...options, ...range } })
      : turn());
    if (isClosed) return;
    const counts = found ? accept(found, range) : simulate(range);
    checkpoint?.keep({ point, from, counts });
    sums.take(index, from, counts);
    tell();
  };
  const countThem = async (): Promise<void> => {
    let threads = asked ?? 1;
    let perTrial = 0;
    // What may be stopped, or killed, has to be in short parts, so it is asked how long they take.
    if (threads === 1 || signal !== undefined || checkpoint !== undefined || remote !== undefined) {
      let began = performance.now();
      const timings: number[] = [];
      // Others may begin as soon as it is known how long the later trials take.
      const enough = (size: number) => (remote !== undefined && size >= 1024 ? SHORTEST_REMOTE : ALONE);
      for (let size = 16; left.length > 0 && performance.now() - began < enough(size); size *= 2) {
        const [next, ...others] = left as [Stretch, ...Stretch[]];
        const [now, ...later] = split(next, size);
        left = [...later, ...others];
        const before = performance.now();
        await count(now, alone);
        if (signal?.aborted) return;
        // The first batch may include starting a thread and loading a file, which says nothing about the trials.
        if (timings.length === 0) began = performance.now();
        timings.push((performance.now() - before) / now.trials);
        // One stalled or very short batch must not make all later ones tiny.
        perTrial = Math.min(...timings.slice(-3));
      }
      if (asked === undefined && sums.left * perTrial > WORTH_THREADS) {
        threads = Math.min(availableParallelism(), MAX_WORKERS);
      }
    }
    const lanes = remote === undefined ? threads : MOST_REMOTE;
    // Where nobody knows how long a trial takes, the parts are many.
    const share = sums.left / ((perTrial > 0 ? 4 : 32) * lanes);
    const least = remote === undefined ? 1 : SHORTEST_REMOTE / perTrial;
    const size = Math.min(LARGEST_PART, LONGEST_PART / perTrial, Math.max(least, share));
    const parts = piecesOf(left, 2 ** Math.max(0, Math.ceil(Math.log2(size))));
    const counter = remote ?? (threads === 1 ? alone : pooled(threads));
    const countOn = async (): Promise<void> => {
      for (let part = parts.next(); !part.done && !isClosed && !signal?.aborted; part = parts.next())
        await count(part.value, counter);
    };
    await Promise.all(Array.from({ length: lanes }, countOn));
  };

  try {
    await Promise.race([countThem(), ...(signal === undefined ? [] : [abortOf(signal)])]);
  } finally {
    isClosed = true;
    checkpoint?.write();
    await pool?.destroy();
  }
  return sums.ofStretches;
}

/** Lets whoever waits for the event loop have its turn: a signal, above all. */
const turn = () => new Promise<void>((done) => setImmediate(done));

const abortOf = (signal: AbortSignal) =>
  new Promise<void>((done) => {
    if (signal.aborted) done();
    else signal.addEventListener('abort', () => done(), { once: true });
  });
