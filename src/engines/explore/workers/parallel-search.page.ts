/** What stands for `team.ts` in a page, where one thread searches. */
import { ArgumentError } from '../../../util/errors.js';
import type { Search } from '../breadth-first-search.js';

export class SingleThreadRequired extends Error {}

export class ParallelSearch {}

export class SearchWorkers {
  /** @throws ArgumentError for more than one thread */
  constructor(count: number) {
    if (count > 1)
      throw new ArgumentError('explore can use several workers only in Node.js. Set workers to 1.');
  }

  join(search: Search): Search {
    return search;
  }

  end(): void {}
}
