/*
 * Runs in each thread of the worker pool. The build makes one file of it and all that it imports, and programs find the engine in it, so
 * that a thread need not load the library.
 */
import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { type MessagePort, workerData } from 'node:worker_threads';
import { importProgram } from './serializer/import-program.js';
import { ENGINE } from './serializer/library-modules.js';
import type { Reply, Request } from './worker-pool.node.js';

export * from './worker-exports.js';

const port = workerData as MessagePort;

/** The first thread prints what its own parts print; that is enough. */
globalThis.console = new Console(new Writable({ write: (_, __, done) => done() }));

type Work = (batch: unknown) => unknown;

let work: Promise<Work>;

port.on('message', async (request: Request) => {
  if ('program' in request) {
    work = importProgram(request.program, placeOf).then((begin) => (begin as () => Work)());
    // A failure to load is reported with each batch.
    work.catch(() => undefined);
    return;
  }
  const { job, id, batch } = request;
  try {
    port.postMessage({ job, id, result: (await work)(batch) } satisfies Reply);
  } catch (error) {
    port.postMessage({ job, id, error: String(error) } satisfies Reply);
  }
});

const placeOf = (module: string): string =>
  module === ENGINE ? import.meta.url : import.meta.resolve(module);
