import type { Threads } from '../../../../dist/engines/explore/workers/threads.node.js';

/** Returns workers that never become ready. The search then runs on one thread, with the same result. */
export function startThreads(count: number): Threads {
  return {
    count,
    control: new Int32Array(),
    areReady: () => false,
    tell: () => {},
    begin: () => {},
    wait: () => undefined,
    end: () => {},
  };
}
