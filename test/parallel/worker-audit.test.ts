/** Workers import a protocol's file themselves, so only re-simulation can show that they got something else. */
// @module-tag long
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sweepInParallel } from '../../dist/parallel.node.js';
import { quorumlab } from '../cli/run-cli.js';
import { folderWith, GREETING } from '../support/temp-folder.js';

/** A file whose loss rate is the expression `inWorker` in every thread but the caller's. */
const writeProtocol = (inWorker: string) =>
  folderWith({
    'greet.ts': `import { isMainThread } from 'node:worker_threads';\n${GREETING}
      export default ({ loss = 0.5 } = {}) =>
        system({ nodes: 3, role: greeting, network: { loss: isMainThread ? loss : ${inWorker} }, outcomes });`,
  });

test.each([
  ['gets different results from the main thread at every grid point', '1', 'a worker got a different result'],
  [
    'gets a different result from the main thread at the last grid point only',
    'loss === 0.5 ? 1 : loss',
    'of point 2',
  ],
  [
    'throws an error that the main thread cannot reproduce',
    'missing',
    'a worker threw an error that this thread could not reproduce (missing is not defined)',
  ],
])('a sweep discards the counts of a worker that %s', async (_, inWorker, finding) => {
  const folder = writeProtocol(inWorker);
  const run = (options: object) =>
    sweepInParallel(
      join(folder, 'greet.ts'),
      { loss: [0, 0.2, 0.5] },
      { precision: 0.02, onWarning() {}, ...options },
    );
  const { points } = await run({ workers: 1 });
  const warning = expect.stringContaining(finding);
  expect(await run({ workers: 2 })).toMatchObject({ points, warning });

  // With a signal, even the first batches run in a worker. None of them may remain in the checkpoint.
  const checkpoint = join(folder, 'greet.part');
  expect(await run({ workers: 2, checkpoint, signal: new AbortController().signal })).toMatchObject({
    points,
    warning,
  });
  expect((await run({ workers: 1, checkpoint })).points).toEqual(points);
});

test("the command line prints the correct count and warns once if a worker's result differs", async () => {
  const file = join(writeProtocol('1'), 'greet.ts');
  const { code, stdout, stderr } = await quorumlab(['sample', file, '--loss', '0', '--trials', '999']);
  expect(code).toBe(0);
  expect(stdout).toMatch(/met.*\b999\b/);
  expect((stdout + stderr).match(/Running on one thread/g)).toHaveLength(1);
});
