import { parentPort, workerData } from 'node:worker_threads';
import type { ExploreProgress } from '../engines/explore/explore.js';
import { type SerializedError, serializeError } from '../parallel/serialize-error.js';
import { type ExploreOutput, type ExploreRequest, runExploration } from './run-exploration.js';

// The thread that searches what is in a file; explore.ts starts it, and hears what it has to say.

export interface ExploreTask extends ExploreRequest {
  /** Its only word is 1 when the search is to stop. */
  readonly stopping: Int32Array;
}

export type ExploreMessage =
  | { readonly progress: ExploreProgress }
  | { readonly explored: ExploreOutput }
  | { readonly failure: SerializedError };

const say = (said: ExploreMessage): void => parentPort?.postMessage(said);
const { stopping, ...toExplore } = workerData as ExploreTask;

try {
  const found = await runExploration(toExplore, (progress) => {
    say({ progress });
    return Atomics.load(stopping, 0) === 1;
  });
  say({ explored: found });
} catch (error) {
  say({ failure: serializeError(error) });
}
