import { SearchWorkers as NoWorkers } from '../../../../dist/engines/explore/workers/parallel-search.page.js';

export * from '../../../../dist/engines/explore/workers/parallel-search.page.js';

/** Ignores `workers`, so that a notebook written for Node gives the same result on the site. */
export class SearchWorkers extends NoWorkers {
  constructor() {
    super(1);
  }
}
