/** Worker threads inherit Node's options, and fail to start if those include `--input-type`. */
// @module-tag long
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { root } from '../cli/run-cli.js';

const OPTIONS = ['--max-old-space-size=2000', '--conditions', 'mine', '--input-type', 'module'];

/** Returns the output of a program. It must wait for its worker, or a failure to start would go unnoticed. */
async function runProgram(program: string): Promise<string> {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [...OPTIONS, '-e', program], {
    cwd: root,
  });
  return (stdout + stderr).trim();
}

test("explore's worker threads start in a script run with node -e --input-type", async () => {
  expect(
    await runProgram(`
      import { startThreads } from './dist/engines/explore/workers/threads.node.js';
      const threads = startThreads(2);
      while (!threads.areReady()) await new Promise((go) => setTimeout(go, 10));
      threads.end();
      console.log('ready');`),
  ).toBe('ready');
});

test('pool workers in a node -e script inherit --conditions, but not --input-type', async () => {
  expect(
    await runProgram(`
      import { startPool } from './dist/engines/batches/worker-pool.node.js';
      const pool = startPool("export default () => () => process.execArgv.join(' ')", 1);
      pool.submit(0, 0);
      let done;
      while (!([done] = pool.collect()).length) await new Promise((go) => setTimeout(go, 10));
      console.log(done.result);`),
  ).toBe('--conditions mine');
});

test('parallel sampling and SVG export work in a node -e script', async () => {
  expect(
    await runProgram(`
      import { sampleInParallel } from 'quorumlab/parallel';
      import { svg } from 'quorumlab-export';
      const { trials } = await sampleInParallel('paxos', {}, { trials: 1000, workers: 2 });
      const drawing = { name: 'line', data: [{ y: [1, 2] }], layout: {}, alt: 'A line' };
      console.log(trials, (await svg(drawing, { width: 300, height: 200 })).includes('<svg'));`),
  ).toBe('1000 true');
});
