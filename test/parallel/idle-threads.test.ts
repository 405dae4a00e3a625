/** The threads of the worker pool are limited in number, and end when idle. This tests the built library, which they import. */
// In a shared worker, the library's pool would still have the threads of earlier files.
// @module-tag isolated
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import threads from 'node:worker_threads';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { fitThreads, startPool, type WorkerPool } from '../../dist/engines/batches/worker-pool.node.js';
import { compare, oralMessages } from '../../dist/index.js';
import { waitForWorkers } from '../engines/batches/wait-for-workers.js';
import { PATIENCE } from '../patience.js';

const IDLE_MS = 100;
/** Doubles a number, and tells which thread did. Loading it, and each batch, take longer than the idle time. */
const PROGRAM = `
  await new Promise((resume) => setTimeout(resume, ${3 * IDLE_MS}));
  export default () => (n) => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ${3 * IDLE_MS});
    return { doubled: 2 * n, thread: process.getBuiltinModule('node:worker_threads').threadId };
  };`;

type Pool = WorkerPool<number, { doubled: number; thread: number }>;

const { Worker } = threads;
let started: threads.Worker[];

beforeEach(() => {
  started = [];
  threads.Worker = class extends Worker {
    constructor(...args: ConstructorParameters<typeof Worker>) {
      super(...args);
      started.push(this);
    }
  };
  syncBuiltinESMExports();
});
afterEach(() => {
  threads.Worker = Worker;
  syncBuiltinESMExports();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

function runBatch(pool: Pool, n: number) {
  pool.submit(n, n);
  return vi.waitUntil(() => pool.collect()[0]?.result, PATIENCE);
}

const waitForExits = () => vi.waitUntil(() => started.every(({ threadId }) => threadId === -1), PATIENCE);

test('idle threads end, and a paused job and a later job both get new ones', async () => {
  const pool: Pool = startPool(PROGRAM, 2, IDLE_MS);
  const first = await runBatch(pool, 1);
  expect([first.doubled, started.length]).toEqual([2, 2]);
  await waitForExits();
  const resumed = await runBatch(pool, 2);
  expect(resumed.doubled).toBe(4);
  expect(resumed.thread).not.toBe(first.thread);
  await waitForExits();
  expect((await runBatch(startPool(PROGRAM, 1, IDLE_MS), 3)).doubled).toBe(6);
  await waitForExits();
  // Threads that have ended need room again.
  vi.stubEnv('MEM_LIMIT', '1');
  expect(fitThreads(2).warning).toContain('Set `workers` to 1');
});

test('compare starts at most three threads unless asked for more, and none under CPU_LIMIT=1', () => {
  vi.spyOn(console, 'warn').mockImplementation(() => {});
  vi.spyOn(os, 'availableParallelism').mockReturnValue(16);
  vi.spyOn(os, 'totalmem').mockReturnValue(2 ** 36);
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(0);
  vi.spyOn(process, 'availableMemory').mockReturnValue(2 ** 36);
  vi.stubEnv('MEM_LIMIT', '');
  waitForWorkers();
  const run = (cpuLimit: string, options = {}) => {
    vi.stubEnv('CPU_LIMIT', cpuLimit);
    const grid = { nodes: 4, traitors: [0, 1], loss: [0, 0.1, 0.3] };
    const rows = compare(oralMessages, grid, { trials: 60, plans: 6, limits: { steps: 2_000 }, ...options });
    return { rows: JSON.stringify(rows), threads: started.length };
  };
  const { rows, threads: alone } = run('1');
  expect(alone).toBe(0);
  expect(run('')).toEqual({ rows, threads: 3 });
  expect(run('1', { workers: 5 })).toEqual({ rows, threads: 4 });
});
