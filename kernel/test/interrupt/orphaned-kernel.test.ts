/** A kernel that cannot see Jupyter when it starts is either an orphan, or in another PID namespace. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, type TestContext, test } from 'vitest';
import { kernelCommand } from '../../../scripts/lib/kernel-command.mjs';
import { addForRelease } from '../../../test/support/release-tier.js';
import { freePorts } from '../support/free-ports.js';
import { evaluate, NO_EXECVE, startKernelWith } from '../windows/windows-traits.js';

/** Longer than a kernel waits for a missing Jupyter to connect. */
const PAST_DEADLINE_MS = 4500;

const findDeadProcess = (): string => String(spawnSync(process.execPath, ['--version']).pid);

/** Starts a kernel to which nobody connects. `wrapper` is a command that runs it. */
async function startAlone(
  { onTestFinished }: TestContext,
  traits: readonly string[],
  jupyter: string,
  wrapper: readonly string[] = [],
): Promise<ChildProcess> {
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-orphan-'));
  const file = join(folder, 'connection.json');
  const [shell_port, control_port, iopub_port, stdin_port, hb_port] = await freePorts(5);
  const ports = { shell_port, control_port, iopub_port, stdin_port, hb_port };
  writeFileSync(file, JSON.stringify({ transport: 'tcp', ip: '127.0.0.1', key: 'key', ...ports }));
  const [node, ...args] = kernelCommand(process.execPath, resolve(import.meta.dirname, '../../..'), file);
  const preload = `data:text/javascript,${encodeURIComponent(traits.join('\n'))}`;
  const [program = node, ...rest] = [...wrapper, node, '--import', preload, ...args];
  const kernel = spawn(program, rest, { env: { ...process.env, JPY_PARENT_PID: jupyter } });
  onTestFinished(() => {
    kernel.kill('SIGKILL');
    rmSync(folder, { recursive: true, force: true });
  });
  return kernel;
}

// On Windows, the kernel watches its parent process, which here is the test.
describe
  .runIf(process.platform !== 'win32')
  .for([
    { how: 'directly', traits: [] },
    ...addForRelease({ how: 'through a launcher', traits: [NO_EXECVE] }),
  ])('a kernel that is started $how', ({ traits }) => {
  test('exits if Jupyter has ended during its start', async (context) => {
    const kernel = await startAlone(context, traits, findDeadProcess());
    const [code, signal] = await once(kernel, 'close');
    // A launcher reports the signal in its exit code.
    context.expect(['SIGKILL', 128 + 9]).toContain(signal ?? code);
  });

  test('serves a Jupyter whose process it cannot see, and shuts down when asked', async (context) => {
    const kernel = await startKernelWith(traits, { env: { JPY_PARENT_PID: findDeadProcess() } });
    context.onTestFinished(() => kernel.close());
    await sleep(PAST_DEADLINE_MS);
    context.expect(await evaluate(kernel, '6 * 7')).toBe('42');
    const exit = once(kernel.process, 'exit');
    await kernel.ask('shutdown_request', {}, 'control');
    context.expect(await exit).toEqual([0, null]);
  });
});

test.for([
  { proc: 'the outer', options: [] },
  { proc: 'its own', options: ['--mount-proc'] },
])(
  'a kernel in a new PID namespace with $proc /proc waits for a late client',
  { tags: ['release'] },
  async ({ options }, context) => {
    const unshare = ['--map-root-user', '--pid', '--kill-child', ...options];
    context.skip(
      spawnSync('unshare', [...unshare, 'true']).status !== 0,
      'PID namespaces are not available.',
    );
    // The first process of a namespace cannot kill itself, so a shell takes that place.
    const wrapper = ['unshare', ...unshare, 'sh', '-c', '"$@"; exit', 'sh'];
    const kernel = await startAlone(context, [], String(process.pid), wrapper);
    await sleep(2 * PAST_DEADLINE_MS);
    context.expect(kernel.exitCode).toBeNull();
  },
);
