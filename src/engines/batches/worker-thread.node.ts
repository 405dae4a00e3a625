/* The entry point of each thread in the worker pool. */
import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { workerData } from 'node:worker_threads';
import { formatThrown } from '../../util/arguments/user-values.js';
import { importProgram } from '../closures/library-modules.js';
import type { Reply, Request, ThreadSetup } from './worker-pool.node.js';

const { port, sent, idleMs } = workerData as ThreadSetup;

/** Output is dropped, because the main thread prints that of its own batches. */
globalThis.console = new Console(new Writable({ write: (_, __, done) => done() }));

type Work = (batch: unknown) => unknown;

let work: Promise<Work>;

async function handle(request: Request): Promise<void> {
  if ('program' in request) {
    work = importProgram(request.program).then((begin) => (begin as () => Work)());
    // A failure to load is reported with each batch.
    await work.catch(() => undefined);
    return;
  }
  const { job, id, batch } = request;
  try {
    port.postMessage({ job, id, result: (await work)(batch) } satisfies Reply);
  } catch (error) {
    port.postMessage({ job, id, error: formatThrown(error) } satisfies Reply);
  }
}

/** It stays negative however many requests the pool then counts. */
const ENDED = -(2n ** 63n);

let handled = 0n;
/** It runs in this thread, so that the memory is freed even while a long cell blocks the main thread. */
const idleTimer = setTimeout(() => {
  // A request may be running or on its way. In a worker, `exit` ends only the thread.
  if (Atomics.compareExchange(sent, 0, handled, ENDED) === handled) process.exit(0);
}, idleMs);

port.on('message', async (request: Request) => {
  await handle(request);
  handled += 1n;
  idleTimer.refresh();
});
