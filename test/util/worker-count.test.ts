/** The number of workers follows the cores and the memory. The machine is simulated. */
import fs from 'node:fs';
import os from 'node:os';
import { afterEach, expect, test, vi } from 'vitest';
import { chooseWorkerCount } from '../../src/util/resources/worker-count.js';

const MB = 2 ** 20;
const RSS = 100 * MB;

function simulateMachine({
  cores = 16,
  total = 65_536,
  container = 0,
  available = 65_536,
  hub = '',
  cpuLimit = '',
  cached = 0,
}) {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('linux');
  vi.spyOn(os, 'availableParallelism').mockReturnValue(cores);
  vi.spyOn(os, 'totalmem').mockReturnValue(total * MB);
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(container * MB);
  vi.spyOn(process, 'availableMemory').mockReturnValue(available * MB);
  vi.spyOn(process.memoryUsage, 'rss').mockReturnValue(RSS);
  vi.spyOn(fs, 'readFileSync').mockImplementation((path) =>
    String(path).endsWith('memory.stat') ? `anon 1\ninactive_file ${cached * MB}\nactive_file 0\n` : '',
  );
  vi.stubEnv('MEM_LIMIT', hub);
  vi.stubEnv('CPU_LIMIT', cpuLimit);
}

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

const countByDefault = (machine: object, kind = 'simulation' as const) => {
  simulateMachine(machine);
  return chooseWorkerCount(kind, undefined).count;
};

test('starts one worker per core if memory is plentiful', () => {
  expect(countByDefault({})).toBe(16);
  expect(countByDefault({ container: 2 ** 44 })).toBe(16);
  expect(countByDefault({ hub: 'not a number' })).toBe(16);
});

test.each([
  ['2', 2],
  ['2.5', 2],
  ['0.5', 1],
  ['64', 16],
  ['0', 16],
  ['-1', 16],
  ['many', 16],
])(
  "under JupyterHub's CPU_LIMIT=%s, starts %i workers of any kind, or as many as requested",
  (cpuLimit, count) => {
    simulateMachine({ cpuLimit });
    for (const kind of ['simulation', 'grading', 'queue'] as const) {
      expect(chooseWorkerCount(kind, undefined)).toEqual({ count });
      expect(chooseWorkerCount(kind, 8)).toEqual({ count: 8 });
    }
  },
);

test.each([
  ['a container', { container: 1024 }],
  ['JupyterHub', { hub: String(1024 * MB) }],
  ['a small machine', { total: 1024 }],
  ['other processes', { container: 8192, available: 924 }],
])('fits threads of 100 MB into the gigabyte that %s leaves', (_, machine) => {
  const count = countByDefault(machine);
  expect(count).toBeGreaterThan(3);
  expect(RSS + count * 100 * MB).toBeLessThan(1024 * MB);
});

test("counts a container's cached files as available", () => {
  expect(countByDefault({ container: 4096, available: 10 })).toBe(1);
  expect(countByDefault({ container: 4096, available: 10, cached: 3500 })).toBe(16);
});

test.each([
  ['2', '0::/job', '/sys/fs/cgroup/job', ''],
  ['1, as under Slurm', '4:memory:/job\n0::/', '/sys/fs/cgroup/memory/job', 'total_'],
  ['1, as in Docker', '4:memory:/docker/abc\n0::/', '/sys/fs/cgroup/memory', 'total_'],
])('finds the cached files of its own group in cgroups version %s', (_, groups, folder, prefix) => {
  simulateMachine({ container: 4096, available: 10 });
  const files: Record<string, string> = {
    '/proc/self/cgroup': groups,
    '/sys/fs/cgroup/memory/memory.stat': 'active_file 0\ntotal_active_file 0\n',
    [`${folder}/memory.stat`]: `inactive_file ${1024 * MB}\n${prefix}active_file ${1024 * MB}\n${prefix && `total_inactive_file ${1024 * MB}\n`}`,
  };
  vi.mocked(fs.readFileSync).mockImplementation((path) => files[String(path)] ?? '');
  // 2 GB, less the caller's reserve, in threads of 128 MB.
  expect(chooseWorkerCount('simulation', undefined).count).toBe(15);
});

test('starts fewer grading processes than threads, and always one', () => {
  simulateMachine({ container: 1024 });
  expect(chooseWorkerCount('grading', undefined).count).toBeLessThan(
    chooseWorkerCount('simulation', undefined).count,
  );
  simulateMachine({ container: 64 });
  for (const kind of ['simulation', 'explore', 'grading', 'queue'] as const)
    expect(chooseWorkerCount(kind, undefined)).toEqual({ count: 1 });
});

test('keeps a requested number that is unlikely to fit, and suggests one that gets no warning', () => {
  simulateMachine({ container: 1024 });
  const { count, warning = '' } = chooseWorkerCount('simulation', 16);
  expect(count).toBe(16);
  const suggested = Number(/Set `workers` to (\d+)/.exec(warning)?.[1]);
  expect(chooseWorkerCount('simulation', suggested)).toEqual({ count: suggested });
});

test('does not warn about threads that are already running', () => {
  simulateMachine({ container: 128 });
  expect(chooseWorkerCount('simulation', 4, 4)).toEqual({ count: 4 });
});
