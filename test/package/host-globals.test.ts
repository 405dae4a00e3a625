/** The library leaves the program that imports it unchanged. Each test needs a fresh process. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { quorumlab, root } from '../cli/run-cli.js';

const ENTRIES = Object.keys(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).exports)
  .filter((path) => !/\*|\.json$/.test(path))
  .map((path) => path.replace('.', 'quorumlab'));

/** Runs a module, and returns the JSON that it prints. */
async function evaluate(program: string, ...flags: string[]): Promise<unknown> {
  const args = [...flags, '--input-type=module', '--eval', program];
  return JSON.parse((await promisify(execFile)(process.execPath, args, { cwd: root })).stdout);
}

test('neither importing an entry nor running an engine leaves a change in the globals or in the modules of Node', async () => {
  const changes = await evaluate(`
    import { watchHost } from './test/support/snapshot-host.mjs';
    const listChanges = watchHost();
    const changes = {};
    // The root entry comes last, because it loads most others.
    for (const entry of ${JSON.stringify(ENTRIES.toReversed())}) {
      await import(entry);
      changes[entry] = listChanges();
    }
    const { explore, fuzz, paxosRound, run, sample, solve } = await import('quorumlab');
    for (const engine of [run, sample, solve, explore]) engine(paxosRound({ nodes: 2 }));
    fuzz(paxosRound({ nodes: 2 }), { limits: { steps: 100 } });
    changes.engines = listChanges();
    Error.stackTraceLimit += 1;
    changes.control = listChanges();
    console.log(JSON.stringify(changes));`);
  expect(changes).toEqual({
    ...Object.fromEntries(ENTRIES.map((entry) => [entry, []])),
    engines: [],
    control: ['globalThis.Error.stackTraceLimit'],
  });
});

test('with frozen intrinsics, every entry loads, and the engines give the same results and refuse the same handlers', async () => {
  const program = `
    for (const entry of ${JSON.stringify(ENTRIES)}) await import(entry);
    const { explore, fuzz, paxosRound, run, runUnwatched, sample, solve, system } = await import('quorumlab');
    const round = paxosRound({ nodes: 3, loss: 0.2 });
    const { success, warning = null } = sample(round, { trials: 1000, workers: 2 });
    const uses = [
      () => Math.random(), () => Date.now(), () => new Date(), () => performance.now(),
      () => new Date(0).constructor === Date || null.crash, () => runUnwatched(() => Math.random()),
    ];
    const verdicts = uses.map((use) => {
      try {
        return run(system({ nodes: 1, role: { start: () => (use(), {}) } })).finished;
      } catch (error) {
        return /must not (draw|read)/.exec(error.message)[1];
      }
    });
    const results = [success.count, solve(round).success, explore(round, { faults: {} }).states, fuzz(round, { faults: { lose: 'any' }, limits: { steps: 100 } }).steps];
    console.log(JSON.stringify({ results, warning, verdicts }));`;
  const [usual, frozen] = await Promise.all([evaluate(program), evaluate(program, '--frozen-intrinsics')]);
  expect(frozen).toEqual(usual);
  expect(frozen).toMatchObject({ warning: null, verdicts: ['draw', 'read', 'read', 'read', true, true] });
});

/** Writes a protocol whose handler evaluates `use`. The search for aliases does not look behind a proxy. */
async function writeProtocol(use: string): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorumlab-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, 'protocol.mjs');
  await writeFile(
    file,
    `import { randomInt } from 'node:crypto';
    import { runUnwatched, system } from 'quorumlab';
    const hidden = new Proxy(randomInt, {});
    export default () => system({ nodes: 1, role: { start: () => (${use}, {}) }, outcomes: { done: () => true } });`,
  );
  return file;
}

test.each([['sample', '--trials', '10', '--workers', '1'], ['explore']])(
  'the command line watches every alias: %s',
  async (command, ...flags) => {
    const { stderr } = await quorumlab([command, await writeProtocol('hidden(6)'), ...flags]);
    expect(stderr).toContain('called crypto.randomInt().');
  },
);

test('a worker thread watches every alias, and honours runUnwatched', async () => {
  const runBatch = async (use: string) =>
    evaluate(`
      import { pathToFileURL } from 'node:url';
      import Tinypool from 'tinypool';
      const pool = new Tinypool({ filename: new URL('parallel/batch-worker.node.js', import.meta.resolve('quorumlab')).href, minThreads: 1, maxThreads: 1, execArgv: [] });
      const source = pathToFileURL(${JSON.stringify(await writeProtocol(use))}).href;
      console.log(JSON.stringify(await pool.run({ source, given: {}, options: { point: 0, from: 0, trials: 5 } })));
      await pool.destroy();`);
  expect(JSON.stringify(await runBatch('hidden(6)'))).toContain('called crypto.randomInt().');
  expect(await runBatch('runUnwatched(() => hidden(6))')).toMatchObject({
    counts: [{ outcomes: { done: 5 } }],
  });
});
