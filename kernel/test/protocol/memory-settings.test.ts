/** The kernel's memory settings take effect, and yield to the user's own. */
import { spawn } from 'node:child_process';
import { getHeapStatistics } from 'node:v8';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { Client } from '../support/kernel-client.js';
import { evaluate } from '../windows/windows-traits.js';

/** A kernel without settings of the user's. No test changes its options. */
let plain: Client;
beforeAll(async () => {
  plain = await Client.start();
});
afterAll(() => plain.close());

async function startKernel(env: Record<string, string> = {}, options: string[] = []): Promise<Client> {
  const kernel = await Client.start({
    env,
    start: (node, args, spawnOptions) => spawn(node, [...options, ...args], spawnOptions),
  });
  onTestFinished(() => kernel.close());
  return kernel;
}

/**
 * Allocates objects that survive for a while, and measures the heap in MB. The young generation's size is a median,
 * because V8 lets it exceed its maximum during a full collection.
 */
async function measureHeap(kernel: Client): Promise<{ young: number; limit: number }> {
  const printed = await evaluate(
    kernel,
    `import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8';
    const recent: number[][][] = [];
    const sizes: number[] = [];
    for (let batch = 0; batch < 1500; batch++) {
      recent[batch % 50] = Array.from({ length: 100 }, () => new Array(500).fill(batch));
      sizes.push(getHeapSpaceStatistics().find((space) => space.space_name === 'new_space')!.space_size);
    }
    const young = sizes.sort((a, b) => a - b)[sizes.length / 2]!;
    JSON.stringify({ young: young / 2 ** 20, limit: getHeapStatistics().heap_size_limit / 2 ** 20 })`,
  );
  return JSON.parse(printed.slice(1, -1));
}

test("the young generation is bounded without a lower heap limit, unless the user's options say otherwise", async () => {
  const usual = await measureHeap(plain);
  const own = await measureHeap(await startKernel({ NODE_OPTIONS: '--max_semi_space_size=4' }));
  expect(usual.young).toBeLessThanOrEqual(2 * 32);
  expect(own.young).toBeLessThanOrEqual(2 * 4);
  expect(usual.young).toBeGreaterThan(2 * 4);
  // The limit includes the young generation, which is at most three semi-spaces of 64 MB.
  expect(usual.limit).toBeGreaterThan(getHeapStatistics().heap_size_limit / 2 ** 20 - 3 * 64);
});

/**
 * Checks the option through V8's hash of its options, which changes only if one gets a new value. How far the heap really
 * grows also depends on the machine's load.
 */
async function hasHeapGrowth(percent: number, options: string[] = []): Promise<boolean> {
  const printed = await evaluate(
    await startKernel({}, options),
    `import { cachedDataVersionTag, setFlagsFromString } from 'node:v8';
    const before = cachedDataVersionTag();
    setFlagsFromString('--heap-growing-percent=${percent}');
    cachedDataVersionTag() === before`,
  );
  return printed === 'true';
}

test("garbage is collected once the heap has grown by 40%, unless the user's options say otherwise", async () => {
  expect(await hasHeapGrowth(40)).toBe(true);
  expect(await hasHeapGrowth(500)).toBe(false);
  expect(await hasHeapGrowth(500, ['--heap-growing-percent=500'])).toBe(true);
});

test('a thread can choose a smaller young generation than the main thread has', async () => {
  const printed = await evaluate(
    plain,
    `import { once } from 'node:events';
    import { Worker } from 'node:worker_threads';
    const program = "require('node:worker_threads').parentPort.postMessage(require('node:v8').getHeapStatistics().heap_size_limit)";
    const resourceLimits = { maxYoungGenerationSizeMb: 12, maxOldGenerationSizeMb: 100 };
    (await once(new Worker(program, { eval: true, resourceLimits }), 'message'))[0] / 2 ** 20`,
  );
  expect(Number(printed)).toBe(112);
});

test.runIf(process.platform === 'linux')('glibc gets two arenas, unless the user has chosen', async () => {
  const read = (kernel: Client) => evaluate(kernel, 'process.env.MALLOC_ARENA_MAX');
  expect(await read(plain)).toBe(`'${process.env.MALLOC_ARENA_MAX ?? 2}'`);
  expect(await read(await startKernel({ MALLOC_ARENA_MAX: '5' }))).toBe("'5'");
});

test('a kernel that a cell starts would get the settings too', async () => {
  expect(await evaluate(plain, "'QUORUMLAB_RELAUNCHED' in process.env")).toBe('false');
});
