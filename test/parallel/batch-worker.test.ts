// @module-tag long
import { expect, test } from 'vitest';
import runBatch from '../../src/parallel/batch-worker.node.js';

test('a worker does not carry the time limit of one job over to the next', async () => {
  const run = (limit: object) =>
    runBatch({
      source: 'paxos-round',
      given: { loss: 0 },
      options: { point: 0, from: 0, trials: 10, ...limit },
    });
  // A round without loss takes 4 ms.
  expect(await run({ until: 1 })).toMatchObject({ counts: [{ outcomes: { success: 0 } }] });
  expect(await run({})).toMatchObject({ counts: [{ outcomes: { success: 10 } }] });
  expect(await run({ limits: { events: 1 } })).toMatchObject({ counts: [{ unfinished: 10 }] });
});
