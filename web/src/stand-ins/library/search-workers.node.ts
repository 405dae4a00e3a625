import type { Threads } from '../../../../dist/engines/explore/workers/threads.node.js';

/** A search asks for threads, and begins without them; in a page they never come. It finds the same. */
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
