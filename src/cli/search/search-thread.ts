import { parentPort, workerData } from 'node:worker_threads';
import { type SerializedError, serializeError } from '../../parallel/serialize-error.js';
import { keepSourcesWrapped } from '../../util/side-effects/nondeterminism.js';
import { runSearch } from './run-search.js';
import type { SearchOutput, SearchProgress, SearchRequest } from './search-request.js';

// The worker thread that searches a protocol file. It is started by print-search.ts.

export interface SearchTask extends SearchRequest {
  /** Element 0 is set to 1 to stop the search. */
  readonly stopFlag: Int32Array;
}

export type SearchMessage =
  | { readonly progress: SearchProgress }
  | { readonly output: SearchOutput }
  | { readonly failure: SerializedError };

const post = (message: SearchMessage): void => parentPort?.postMessage(message);
const { stopFlag, ...request } = workerData as SearchTask;

keepSourcesWrapped();
try {
  const output = await runSearch(request, (progress) => {
    post({ progress });
    return Atomics.load(stopFlag, 0) === 1;
  });
  post({ output });
} catch (error) {
  post({ failure: serializeError(error) });
}
