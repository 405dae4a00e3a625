import type { BreadthFirstSearch } from '../../../../dist/engines/explore/breadth-first-search.js';
import type {
  ParallelSearch,
  SearchWorkers,
} from '../../../../dist/engines/explore/workers/parallel-search.js';

/** The number of 5 ms waits for the other threads to start: ten minutes in total. */
const TURNS = 120_000;

/**
 * Waits until all threads have started, and continues a search with them.
 *
 * @throws Error if they do not start
 */
export function withWorkers(pool: SearchWorkers, search: BreadthFirstSearch): ParallelSearch {
  const never = new Int32Array(new SharedArrayBuffer(4));
  for (let turn = 0; turn < TURNS; turn++) {
    const joined = pool.join(search);
    if (joined !== search) return joined as ParallelSearch;
    // Sleep, so that the starting threads get the processor.
    Atomics.wait(never, 0, 0, 5);
  }
  throw new Error('the other threads have not come up');
}
