/*
 * The pool of worker threads that `sync-driver.ts`, `spare-cores.ts` and `fuzz/lookahead.ts` share. They reach it
 * through `load-worker-pool.ts`, and each thread runs `worker-thread.node.ts`.
 *
 * Threads cannot share functions. So `serializeTask` turns a function, and the variables that it captures, into a
 * string: the *program*. `startPool` begins a *job* by sending that to each worker, and the caller then submits batches
 * of work as plain data. The caller is synchronous code that does not return to the event loop, so it polls for the
 * replies.
 */

import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { limitThreadReservation } from '../../util/resources/address-space.js';
import {
  chooseWorkerCount,
  countStartableThreads,
  type WorkerCount,
} from '../../util/resources/worker-count.js';
import { type SerializedClosure, serializeClosure } from '../closures/closure-serializer.node.js';
import { listWorkerNames } from '../closures/library-names.node.js';
import { SerializationError } from '../closures/serialization-error.js';
import type { TrialRange } from './batch-planner.js';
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

interface Thread {
  readonly port: MessagePort;
  /**
   * The number of requests sent to the thread, which makes it negative when it ends. It is in shared memory, because the caller is
   * synchronous and would not see an `exit` event.
   */
  readonly sent: BigInt64Array;
}

export interface ThreadSetup extends Thread {
  readonly idleMs: number;
}

/** A new thread takes about a second to start, so an idle one waits for a reader who is adjusting an experiment. */
const IDLE_MS = 30_000;

/** Batches queued per worker: enough to last until the caller, which is busy itself, submits more. */
const QUEUE_LENGTH = 3;

/** Threads are reused because their code is already optimized. They end when idle, and do not keep the process alive. */
const threads: Thread[] = [];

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
  chooseWorkerCount('simulation', requested, 1 + threads.filter(isRunning).length);

/**
 * Loads a serialized task into `size` workers. A thread that has ended, for example while the job was paused, is replaced when
 * it is next needed.
 *
 * @param idleMs how long a new thread waits for work before it ends
 */
export function startPool<Batch, Result>(
  program: string,
  size: number,
  idleMs = IDLE_MS,
): WorkerPool<Batch, Result> {
  const job = ++latestJob;
  const load = (index: number): { thread: Thread; queued: number } => {
    let thread = threads[index];
    while (thread === undefined || !trySend(thread, { job, program })) {
      thread?.port.close();
      thread = startThread(idleMs);
      threads[index] = thread;
    }
    return { thread, queued: 0 };
  };
  const workers = Array.from({ length: size }, (_, index) => load(index));
  const findIdlest = () => workers.reduce((a, b) => (b.queued < a.queued ? b : a));
  return {
    isCurrent: () => job === latestJob,
    hasCapacity: () => findIdlest().queued < QUEUE_LENGTH,
    submit: (id, batch) => {
      const worker = findIdlest();
      // Without room for a new thread, the batch stays unanswered, and the caller runs it itself.
      while (!trySend(worker.thread, { job, id, batch }) && countStartableThreads('simulation') > 0)
        Object.assign(worker, load(workers.indexOf(worker)));
      worker.queued += 1;
    },
    collect: () =>
      workers.flatMap((worker, index) => {
        const replies = receiveReplies<Result>(worker.thread.port).filter((reply) => reply.job === job);
        worker.queued -= replies.length;
        return replies.map((reply) => ({ ...reply, worker: index }));
      }),
  };
}

function startThread(idleMs: number): Thread {
  const { port1, port2 } = new MessageChannel();
  const sent = new BigInt64Array(new SharedArrayBuffer(8));
  const worker = new Worker(new URL('./worker-thread.node.js', import.meta.url), {
    // The kernel lets threads of this name run on when their cell is interrupted.
    name: 'outlives its cell',
    workerData: { port: port2, sent, idleMs } satisfies ThreadSetup,
    transferList: [port2],
    ...workerExecArgv(),
    ...limitThreadReservation(),
  });
  worker.unref();
  port1.unref();
  return { port: port1, sent };
}

const isRunning = ({ sent }: Thread): boolean => Atomics.load(sent, 0) >= 0;

/** Sends a request, unless the thread has ended. Counting it first keeps the thread from ending before it arrives. */
function trySend({ port, sent }: Thread, request: Request): boolean {
  if (Atomics.add(sent, 0, 1n) < 0) return false;
  port.postMessage(request);
  return true;
}

function receiveReplies<Result>(port: MessagePort): Reply<Result>[] {
  const replies: Reply<Result>[] = [];
  for (let next = receiveMessageOnPort(port); next !== undefined; next = receiveMessageOnPort(port))
    replies.push(next.message as Reply<Result>);
  return replies;
}
