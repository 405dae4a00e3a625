/** The rendering thread ends when it is idle, and no request is lost when it does. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { PATIENCE } from '../../test/patience.js';

/** Shortens the thread's idle time, and sets a shared flag when the thread is about to end. */
const PRELOAD = `
import { getEnvironmentData, isMainThread } from 'node:worker_threads';
if (!isMainThread) {
  const { setTimeout } = globalThis;
  globalThis.setTimeout = (callback, delay) => setTimeout(callback, delay >= 10_000 ? 200 : delay);
  process.on('exit', () => {
    const ended = getEnvironmentData('ended');
    Atomics.store(ended, 0, 1);
    Atomics.notify(ended, 0);
  });
}`;

const PROGRAM = `
import { once } from 'node:events';
import { setEnvironmentData } from 'node:worker_threads';
import { pdf } from ${JSON.stringify(new URL('../dist/index.js', import.meta.url))};
const ended = new Int32Array(new SharedArrayBuffer(4));
setEnvironmentData('ended', ended);
const workers = [];
process.on('worker', (worker) => workers.push({ worker, exited: once(worker, 'exit') }));
const drawing = { name: 'line', data: [{ y: [1, 2] }], layout: {}, alt: 'A line.', caption: 'A line.' };
const render = async () => Buffer.from(await pdf(drawing, { width: 300, height: 200 }));

const first = await render();
// While the main thread is blocked, it cannot learn that the worker has ended, and sends it the next request.
Atomics.wait(ended, 0, 0);
const raced = await render();
workers[1].worker.ref();
await workers[1].exited;
const later = await render();
console.log(JSON.stringify({ threads: workers.length, same: [raced.equals(first), later.equals(first)] }));`;

test('a request gets the same file when it arrives as the thread ends, or afterwards', async () => {
  const preload = `data:text/javascript,${encodeURIComponent(PRELOAD)}`;
  const args = ['--import', preload, '--input-type=module', '--eval', PROGRAM];
  const { stdout } = await promisify(execFile)(process.execPath, args, { timeout: PATIENCE });
  expect(JSON.parse(stdout)).toEqual({ threads: 3, same: [true, true] });
});
