/** Where a process cannot replace itself, the kernel gets its Node options by running as a child of a launcher. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { isAlive } from '../../src/util/process-alive.js';
import type { Client } from '../support/kernel-client.js';
import { evaluate, NO_EXECVE, startKernelWith } from './windows-traits.js';

async function startKernel(env: Record<string, string> = {}): Promise<{ kernel: Client; pid: number }> {
  const kernel = await startKernelWith([NO_EXECVE], { env });
  onTestFinished(() => kernel.close());
  return { kernel, pid: Number(await evaluate(kernel, 'process.pid')) };
}

test('the launcher process starts the kernel with the required Node options, and exits when the kernel shuts down', async () => {
  const { kernel } = await startKernel();
  expect(await evaluate(kernel, "process.execArgv.join(' ')")).toMatch(
    /--no-force-async-hooks-checks.*--max-semi-space-size/,
  );
  const exit = once(kernel.process, 'exit');
  await kernel.ask('shutdown_request', {}, 'control');
  expect(await exit).toEqual([0, null]);
});

test.runIf(process.platform !== 'win32')(
  'the launcher survives SIGINT, and reports the signal that killed the kernel',
  async () => {
    const { kernel, pid } = await startKernel();
    const exit = once(kernel.process, 'exit');
    kernel.process.kill('SIGINT');
    expect(await evaluate(kernel, '6 * 7')).toBe('42');
    process.kill(pid, 'SIGKILL');
    expect(await exit).toEqual([128 + 9, null]);
  },
);

test('a busy kernel exits when its launcher process is killed, even without JPY_PARENT_PID', async () => {
  const { kernel, pid } = await startKernel({ JPY_PARENT_PID: '' });
  const cell = await kernel.begin('console.log("started"); for (;;) {}');
  await kernel.until(() => kernel.printed(cell) !== '');
  kernel.process.kill('SIGKILL');
  await expect.poll(() => isAlive(pid)).toBe(false);
});

test.runIf(process.platform !== 'win32')('the launcher and the kernel exit when Jupyter does', async () => {
  const jupyter = spawn(process.execPath, ['--eval', 'process.stdin.resume()']);
  onTestFinished(() => void jupyter.kill());
  const { kernel, pid } = await startKernel({ JPY_PARENT_PID: String(jupyter.pid) });
  const exit = once(kernel.process, 'exit');
  jupyter.kill();
  await exit;
  await expect.poll(() => isAlive(pid)).toBe(false);
});
