import { stdout } from 'node:process';
import { Worker } from 'node:worker_threads';
import { deserializeError } from '../../parallel/serialize-error.js';
import { limitThreadReservation } from '../../util/resources/address-space.js';
import { countStartableThreads } from '../../util/resources/worker-count.js';
import { CommandError, EXIT_INCOMPLETE } from '../command-error.js';
import { getExitCode } from '../interrupt-signal.js';
import type { Target } from '../load-target.js';
import { createProgressLine } from '../progress-line.js';
import { runSearch } from './run-search.js';
import type { SearchOutput, SearchProgress, SearchRequest } from './search-request.js';
import type { SearchMessage, SearchTask } from './search-thread.js';

/** How long to wait for partial results after Ctrl-C. A search normally responds many times a second. */
const INTERRUPT_TIMEOUT_MS = 5_000;

/** Runs `explore`, `fuzz` or `tolerance`, and prints its report. */
export async function printSearch(target: Target, request: SearchRequest): Promise<void> {
  // Built in this thread too, to reject invalid parameters early and to locate errors in its handlers.
  target.protocol(request.given);
  const search =
    target.isFile && countStartableThreads('simulation') > 0 ? searchInWorker : searchInMainThread;
  const { text, stopped, open } = await searchUntilInterrupted(request, search);
  stdout.write(text);
  if (stopped !== '') throw new CommandError(stopped, getExitCode('SIGINT'));
  if (open !== '') throw new CommandError(open, EXIT_INCOMPLETE);
}

/** Runs a search that reports its progress, and stops when `stopFlag[0]` is 1. */
type Search = (
  request: SearchRequest,
  stopFlag: Int32Array,
  onProgress: (progress: SearchProgress) => void,
) => Promise<SearchOutput>;

/** Runs a search with a progress line. Returns partial results after Ctrl-C. */
async function searchUntilInterrupted(request: SearchRequest, search: Search): Promise<SearchOutput> {
  const line = createProgressLine();
  const stopFlag = new Int32Array(new SharedArrayBuffer(4));
  let abandon = () => {};
  let timeout: NodeJS.Timeout | undefined;
  const interrupt = () => {
    if (Atomics.exchange(stopFlag, 0, 1) === 1) abandon();
    else timeout = setTimeout(abandon, INTERRUPT_TIMEOUT_MS);
  };
  process.on('SIGINT', interrupt);
  try {
    const found = search(request, stopFlag, (progress) => {
      line.draw(progress.line);
      // What follows, such as a liveness search, cannot be interrupted, so let Ctrl-C end the process.
      if (progress.isLast) process.off('SIGINT', interrupt);
    });
    const abandoned = new Promise<never>((_, fail) => {
      abandon = () =>
        fail(
          new CommandError(
            'The search was interrupted in the middle of a step. Check your handlers for an infinite loop.',
            getExitCode('SIGINT'),
          ),
        );
    });
    return await Promise.race([found, abandoned]);
  } finally {
    process.off('SIGINT', interrupt);
    clearTimeout(timeout);
    line.clear();
  }
}

/** Searches in this thread, yielding to the event loop so that signals are handled. */
const searchInMainThread: Search = (request, stopFlag, onProgress) =>
  runSearch(request, async (progress) => {
    onProgress(progress);
    await new Promise((resume) => setImmediate(resume));
    return Atomics.load(stopFlag, 0) === 1;
  });

/** Searches in a worker thread, so that Ctrl-C works even if a user's handler never returns. */
const searchInWorker: Search = (request, stopFlag, onProgress) =>
  new Promise((done, fail) => {
    const workerData: SearchTask = { ...request, stopFlag };
    const worker = new Worker(new URL('./search-thread.js', import.meta.url), {
      workerData,
      ...limitThreadReservation(),
    });
    worker.on('error', fail);
    worker.on('message', (message: SearchMessage) => {
      if ('progress' in message) onProgress(message.progress);
      else if ('output' in message) done(message.output);
      else fail(deserializeError(message.failure));
    });
  });
