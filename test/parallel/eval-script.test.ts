/** Threads inherit Node's options, and `--input-type` is one with which they refuse to start. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { root } from '../cli/run-cli.js';

const OPTIONS = ['--max-old-space-size=2000', '--conditions', 'mine', '--input-type', 'module'];

/** What a program prints that waits until the thread has answered or ended: only then is its failure heard. */
async function printed(program: string): Promise<string> {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [...OPTIONS, '-e', program], {
    cwd: root,
  });
  return (stdout + stderr).trim();
}

test('a search has its threads', async () => {
  expect(
    await printed(`
      import { startThreads } from './dist/engines/explore/workers/threads.node.js';
      const threads = startThreads(2);
      while (!threads.areReady()) await new Promise((go) => setTimeout(go, 10));
      threads.end();
      console.log('ready');`),
  ).toBe('ready');
});

test('the threads of `workers` start, and load modules as the program does', async () => {
  expect(
    await printed(`
      import { startPool } from './dist/engines/batches/worker-pool.node.js';
      const pool = startPool("export default () => () => process.execArgv.join(' ')", 1);
      pool.submit(0, 0);
      let done;
      while (!([done] = pool.collect()).length) await new Promise((go) => setTimeout(go, 10));
      console.log(done.result);`),
  ).toBe('--conditions mine');
});

test('trials are counted in parallel, and a plot is drawn', async () => {
  expect(
    await printed(`
      import { sampleInParallel } from 'quorumlab/parallel';
      import { svg } from 'quorumlab-export';
      const { trials } = await sampleInParallel('paxos', {}, { trials: 1000, workers: 2 });
      const drawing = { name: 'line', data: [{ y: [1, 2] }], layout: {}, alt: 'A line' };
      console.log(trials, (await svg(drawing, { width: 300, height: 200 })).includes('<svg'));`),
  ).toBe('1000 true');
});
