// @module-tag long
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it, vi } from 'vitest';
import { root } from '../cli/run-cli.js';
import { folderWith, GREETING } from '../support/temp-folder.js';

// These modules import users' files, which needs Node's own loader.
const built = <Module>(path: string): Promise<Module> =>
  import(pathToFileURL(join(root, 'dist', `${path}.js`)).href);
const { portable } = await built<typeof import('../../src/loader/source-for-remote-workers.node.js')>(
  'loader/source-for-remote-workers.node',
);
const { default: runBatch } = await built<typeof import('../../src/parallel/batch-worker.node.js')>(
  'parallel/batch-worker.node',
);
const { default: runSandboxedBatch } = await built<
  typeof import('../../src/parallel/sandboxed-batch-worker.node.js')
>('parallel/sandboxed-batch-worker.node');

const SYSTEM = 'system({ nodes, role: greeting, network: { loss }, outcomes })';
const options = { trials: 500, seed: 4, point: 0, from: 0 };

describe('a protocol that is serialized for a remote worker', () => {
  it.each([
    ['one file', { 'greet.ts': `${GREETING} export default ({ nodes = 3, loss = 0.5 } = {}) => ${SYSTEM};` }],
    [
      'several files, with the loss rate applied to the network',
      {
        'greet.ts': `${GREETING} import { loss } from './loss.js'; export default ({ nodes = 3 } = {}) => ${SYSTEM};`,
        'loss.ts': 'export const loss = 0.2;',
      },
    ],
    [
      'a file that exports a system',
      { 'greet.ts': `${GREETING} const [nodes, loss] = [3, 0]; export default ${SYSTEM};` },
    ],
  ])(
    'produces the same counts as the original, inside and outside the sandbox, if it consists of %s',
    async (_, files) => {
      const source = pathToFileURL(join(folderWith(files), 'greet.ts')).href;
      const sent = await portable(source);
      const given = { loss: 0.4 };
      const here = await runBatch({ source, given, options });
      expect('counts' in here && here.counts.reduce((sum, { trials }) => sum + trials, 0)).toBe(500);
      expect(await runBatch({ source: sent, given, options })).toEqual(here);
      expect(await runSandboxedBatch({ source: sent, given, options })).toEqual(here);
    },
  );

  it("uses the caller's environment variables", async () => {
    const text = `${GREETING} const [nodes, loss] = [3, Number(process.env.GREETING_LOSS ?? 0)]; export default ${SYSTEM};`;
    vi.stubEnv('GREETING_LOSS', '1');
    const source = await portable(pathToFileURL(join(folderWith({ 'greet.ts': text }), 'greet.ts')).href);
    vi.unstubAllEnvs();
    const allLost = { outcomes: { met: 0 } };
    expect(await runBatch({ source, given: {}, options })).toMatchObject({ counts: [allLost, allLost] });
  });

  it('is rejected if it captures a value that cannot be serialized', async () => {
    const folder = folderWith({
      'greet.ts': `${GREETING} import { loss } from './loss.js'; const nodes = 2; let calls = 0;
        export default () => { calls++; return ${SYSTEM}; };`,
      'loss.ts': 'export const loss = 0.2;',
    });
    await expect(portable(pathToFileURL(join(folder, 'greet.ts')).href)).rejects.toThrow(
      /'calls' .* is modified/,
    );
  });
});

describe('the sandbox', () => {
  const role =
    "import { role, system } from 'quorumlab'; export default system({ nodes: 2, role: role({ start: () =>";
  it.each([
    [
      'an endless loop',
      `${role} { for (;;); } }) })`,
      'Your code ran too long. Check it for an infinite loop.',
    ],
    [
      'access to `process`',
      'export default process.exit(3)',
      'process is not available in the sandbox of a worker.',
    ],
    [
      'access to the file system',
      "import fs from 'node:fs'; export default fs.readdirSync('.')",
      'node:fs is not available',
    ],
    [
      'use of a built-in experiment',
      "import { paxos } from 'quorumlab'; export default () => paxos()",
      'paxos is not available',
    ],
    [
      'a system with too many nodes',
      `${role} ({}) }), nodes: 1e9 })`,
      '`nodes` must be a whole number from 1 to 10000',
    ],
    [
      'a default export that is not a protocol',
      'export default 5',
      'The default export is 5, but must be a system',
    ],
  ])('reports an error for %s', async (_, program, message) => {
    expect(await runSandboxedBatch({ source: { program }, given: {}, options })).toEqual({
      isSandboxError: true,
      failure: expect.objectContaining({ name: 'ArgumentError', message: expect.stringContaining(message) }),
    });
  });
});
