/** Replaces `parallel-search.ts` in web pages, where a search has one thread. */
import { ArgumentError } from '../../../util/arguments/errors.js';
import type { BreadthFirstSearch } from '../breadth-first-search.js';

export class SingleThreadRequired extends Error {}

export class ParallelSearch {}

export class SearchWorkers {
  constructor(count: number) {
    if (count > 1)
      throw new ArgumentError('explore can use several workers only in Node.js. Set `workers` to 1.');
  }

  join(search: BreadthFirstSearch): BreadthFirstSearch {
    return search;
  }

  end(): void {}
}
