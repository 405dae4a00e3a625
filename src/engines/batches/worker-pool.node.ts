import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { limitThreadReservation } from '../../util/address-space.js';
import { chooseWorkerCount, type WorkerCount } from '../../util/worker-count.js';
import type { TrialRange } from './batch-planner.js';
import { type SerializedClosure, serializeClosure } from './serializer/closure-serializer.node.js';
import { listWorkerNames } from './serializer/library-names.node.js';
import { SerializationError } from './serializer/serialization-error.js';
import { workerExecArgv } from './worker-exec-argv.node.js';

/** Worker threads that process batches. No method blocks. */
export interface WorkerPool<Batch, Result> {
  /** False once a later pool has loaded its own program into the same threads. This pool is then unusable. */
  readonly isCurrent: () => boolean;
  /** Whether a worker would otherwise be idle soon. */
  readonly hasCapacity: () => boolean;
  readonly submit: (id: number, batch: Batch) => void;
  /** Returns the batches finished since the last call. One that failed has `error` instead of `result`. */
  readonly collect: () => (Reply<Result> & { readonly worker: number })[];
}

/** A worker gets the program of a job first, then its batches. */
export type Request =
  | { readonly job: number; readonly program: string }
  | { readonly job: number; readonly id: number; readonly batch: unknown };

export interface Reply<Result = unknown> {
  readonly job: number;
  readonly id: number;
  readonly result?: Result;
  readonly error?: string;
}

/** Batches queued per worker: enough to last until the caller, which is busy itself, submits more. */
const QUEUE_LENGTH = 3;

/** Threads are reused because their code is already optimized. They do not keep the process alive. */
const ports: MessagePort[] = [];

let latestJob = 0;

/**
 * Serializes a task for `startPool`.
 *
 * @param begin called once in each worker; it returns the function that simulates a range
 * @returns the task, or the reason why it cannot be serialized
 */
export function serializeTask<Range = TrialRange>(
  begin: () => (range: Range) => unknown,
): SerializedClosure | string {
  const beginWorker = () => {
    const simulate = begin();
    return (ranges: readonly Range[]) => ranges.map(simulate);
  };
  try {
    return serializeClosure(beginWorker, {}, listWorkerNames());
  } catch (error) {
    if (error instanceof SerializationError) return error.message;
    throw error;
  }
}

/** Decides how many of the requested threads to use, including the calling one. */
export const fitThreads = (requested: number): WorkerCount =>
  chooseWorkerCount('simulation', requested, 1 + ports.length);

/** Loads a serialized task into `size` workers. */
export function startPool<Batch, Result>(program: string, size: number): WorkerPool<Batch, Result> {
  while (ports.length < size) ports.push(startThread());
  const job = ++latestJob;
  const workers = ports.slice(0, size).map((port) => ({ port, queued: 0 }));
  for (const { port } of workers) port.postMessage({ job, program } satisfies Request);
  const findIdlest = () => workers.reduce((a, b) => (b.queued < a.queued ? b : a));
  return {
    isCurrent: () => job === latestJob,
    hasCapacity: () => findIdlest().queued < QUEUE_LENGTH,
    submit: (id, batch) => {
      const worker = findIdlest();
      worker.queued += 1;
      worker.port.postMessage({ job, id, batch } satisfies Request);
    },
    collect: () =>
      workers.flatMap((worker, index) => {
        const replies = receiveReplies<Result>(worker.port).filter((reply) => reply.job === job);
        worker.queued -= replies.length;
        return replies.map((reply) => ({ ...reply, worker: index }));
      }),
  };
}

function startThread(): MessagePort {
  const { port1, port2 } = new MessageChannel();
  const worker = new Worker(new URL('./worker-thread.node.js', import.meta.url), {
    // The kernel lets threads of this name run on when their cell is interrupted.
    name: 'outlives its cell',
    workerData: port2,
    transferList: [port2],
    ...workerExecArgv(),
    ...limitThreadReservation(),
  });
  worker.unref();
  port1.unref();
  return port1;
}

function receiveReplies<Result>(port: MessagePort): Reply<Result>[] {
  const replies: Reply<Result>[] = [];
  for (let next = receiveMessageOnPort(port); next !== undefined; next = receiveMessageOnPort(port))
    replies.push(next.message as Reply<Result>);
  return replies;
}
