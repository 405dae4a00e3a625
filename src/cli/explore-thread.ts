import { parentPort, workerData } from 'node:worker_threads';
import type { ExploreProgress } from '../engines/explore/explore.js';
import { type SerializedError, serializeError } from '../parallel/serialize-error.js';
import { type ExploreOutput, type ExploreRequest, runExploration } from './run-exploration.js';

// The worker thread that explores a protocol file. It is started by commands/explore.ts.

export interface ExploreTask extends ExploreRequest {
  /** Element 0 is set to 1 to stop the search. */
  readonly stopFlag: Int32Array;
}

export type ExploreMessage =
  | { readonly progress: ExploreProgress }
  | { readonly output: ExploreOutput }
  | { readonly failure: SerializedError };

const post = (message: ExploreMessage): void => parentPort?.postMessage(message);
const { stopFlag, ...request } = workerData as ExploreTask;

try {
  const output = await runExploration(request, (progress) => {
    post({ progress });
    return Atomics.load(stopFlag, 0) === 1;
  });
  post({ output });
} catch (error) {
  post({ failure: serializeError(error) });
}
