/** Worker threads need the built library. */
// @module-tag long
import { consistency, fuzz, phaseKing, unanimity } from 'quorumlab';
import { expect, test } from 'vitest';
import { chooseByTier } from '../../support/release-tier.js';
import { waitForWorkers } from '../batches/wait-for-workers.js';
import { allowEveryFault } from '../models/planted-bugs.js';
import twoPhaseCommit, { properties } from '../models/two-phase-commit.js';

test('the result does not depend on the number of workers', () => {
  const batches = waitForWorkers();
  const options = {
    properties,
    faults: allowEveryFault(twoPhaseCommit({})),
    seed: 5,
    limits: { steps: 30_000 },
  };
  const [alone, shared] = [1, 2].map((workers) =>
    fuzz(twoPhaseCommit({ bug: 'counts-twice' }), { ...options, workers }),
  );
  expect(shared).toEqual(alone);
  expect(alone?.properties.map(({ verdict }) => verdict)).toContain('violated');
  expect(batches.answered).toBeGreaterThan(0);
});

test('nor do the coverage and the count of decided runs in a search with traitors', () => {
  const batches = waitForWorkers();
  const options = {
    properties: [consistency, unanimity],
    timing: 'synchronous',
    faults: { byzantine: 1 },
  } as const;
  const [alone, shared] = [1, 2].map((workers) =>
    fuzz(phaseKing({ nodes: 5 }), {
      ...options,
      limits: { steps: chooseByTier({ ci: 50_000, release: 150_000 }) },
      workers,
    }),
  );
  expect(shared).toEqual(alone);
  expect(batches.answered).toBeGreaterThan(0);
});
