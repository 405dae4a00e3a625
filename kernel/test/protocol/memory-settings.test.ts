/** The kernel's memory settings take effect, and yield to the user's own. */
import { spawn } from 'node:child_process';
import { getHeapStatistics } from 'node:v8';
import { expect, onTestFinished, test } from 'vitest';
import { Client } from '../support/kernel-client.js';
import { evaluate } from '../windows/windows-traits.js';

async function startKernel(env: Record<string, string> = {}, options: string[] = []): Promise<Client> {
  const kernel = await Client.start({
    env,
    start: (node, args, spawnOptions) => spawn(node, [...options, ...args], spawnOptions),
  });
  onTestFinished(() => kernel.close());
  return kernel;
}

/** Allocates objects that live long enough to be promoted, and returns the largest sizes that the heap reached, in MB. */
async function measureHeap(kernel: Client): Promise<{ young: number; growth: number; limit: number }> {
  const printed = await evaluate(
    kernel,
    `import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8';
    const sizeOf = (name: string) => getHeapSpaceStatistics().find((space) => space.space_name === name)!.space_size;
    const recent: number[][][] = [];
    const start = sizeOf('old_space');
    let [young, old] = [0, 0];
    for (let batch = 0; batch < 1500; batch++) {
      recent[batch % 50] = Array.from({ length: 100 }, () => new Array(500).fill(batch));
      young = Math.max(young, sizeOf('new_space'));
      old = Math.max(old, sizeOf('old_space'));
    }
    const limit = getHeapStatistics().heap_size_limit;
    JSON.stringify({ young: young / 2 ** 20, growth: (old - start) / 2 ** 20, limit: limit / 2 ** 20 })`,
  );
  return JSON.parse(printed.slice(1, -1));
}

test("the heap stays small without a lower limit, unless the user's options say otherwise", async () => {
  const usual = await measureHeap(await startKernel());
  const ownGrowth = await measureHeap(await startKernel({}, ['--heap-growing-percent=500']));
  const ownSemiSpace = await measureHeap(await startKernel({ NODE_OPTIONS: '--max_semi_space_size=64' }));
  expect(usual.young).toBeLessThanOrEqual(2 * 8);
  expect(ownSemiSpace.young).toBeGreaterThan(2 * 8);
  expect(usual.growth).toBeLessThan(ownGrowth.growth / 2);
  // The limit includes the young generation, which is at most three semi-spaces of 64 MB.
  expect(usual.limit).toBeGreaterThan(getHeapStatistics().heap_size_limit / 2 ** 20 - 3 * 64);
});

test.runIf(process.platform === 'linux')('glibc gets two arenas, unless the user has chosen', async () => {
  const read = async (env: Record<string, string>) =>
    evaluate(await startKernel(env), 'process.env.MALLOC_ARENA_MAX');
  expect(await read({})).toBe(`'${process.env.MALLOC_ARENA_MAX ?? 2}'`);
  expect(await read({ MALLOC_ARENA_MAX: '5' })).toBe("'5'");
});

test('a kernel that a cell starts would get the settings too', async () => {
  expect(await evaluate(await startKernel(), "'QUORUMLAB_RELAUNCHED' in process.env")).toBe('false');
});
