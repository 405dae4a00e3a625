/* The entry point of each thread in the worker pool. */
import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { type MessagePort, workerData } from 'node:worker_threads';
import { formatThrown } from '../../util/user-values.js';
import { importProgram } from './serializer/library-modules.js';
import type { Reply, Request } from './worker-pool.node.js';

const port = workerData as MessagePort;

/** Output is dropped, because the main thread prints that of its own batches. */
globalThis.console = new Console(new Writable({ write: (_, __, done) => done() }));

type Work = (batch: unknown) => unknown;

let work: Promise<Work>;

port.on('message', async (request: Request) => {
  if ('program' in request) {
    work = importProgram(request.program).then((begin) => (begin as () => Work)());
    // A failure to load is reported with each batch.
    work.catch(() => undefined);
    return;
  }
  const { job, id, batch } = request;
  try {
    port.postMessage({ job, id, result: (await work)(batch) } satisfies Reply);
  } catch (error) {
    port.postMessage({ job, id, error: formatThrown(error) } satisfies Reply);
  }
});
