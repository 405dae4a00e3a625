/**
 * Relaunches the kernel with the Node options that it needs. A kernelspec cannot carry them: they depend on the
 * version of Node, which may be upgraded after the kernelspec was written, and Node rejects an unknown option.
 */
import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { addAllocatorSettings, listHeapOptions } from './memory-settings.js';
import { canUseSnapshot, listSnapshotArguments } from './snapshot/snapshot-files.js';
import { listAddressLimitOptions } from './util/address-limit.js';
import { isJupyterMissing, watchParent } from './util/watch-parent.js';

/** Node aborts on a corrupt async stack after a callback is terminated, unless it tracks contexts as Node 24 does. */
const ASYNC_CONTEXT_OPTIONS =
  Number.parseInt(process.versions.node, 10) < 24 ? ['--experimental-async-context-frame'] : [];

export function isRelaunched(): boolean {
  return process.env.QUORUMLAB_RELAUNCHED !== undefined;
}

/** Replaces this process with the kernel. Where that is impossible, as on Windows, runs the kernel as a child. */
export function relaunchWithNodeOptions(): void {
  const [node, ...command] = process.argv as [string, ...string[]];
  const options = [
    ...process.execArgv,
    ...ASYNC_CONTEXT_OPTIONS,
    ...listHeapOptions(),
    ...listAddressLimitOptions(),
  ];
  const env = { ...addAllocatorSettings(process.env), QUORUMLAB_RELAUNCHED: '1' };
  if (canUseSnapshot) process.execve?.(node, [node, ...options, ...listSnapshotArguments(), ...command], env);
  else runAsChild(node, [...options, ...command], env);
}

/** Runs the kernel as a child process. Each of the two processes exits when the other does. */
function runAsChild(node: string, args: readonly string[], inherited: NodeJS.ProcessEnv): void {
  // The kernel watches this process, which in turn watches Jupyter.
  watchParent();
  const env = {
    ...inherited,
    JPY_PARENT_PID: String(process.pid),
    QUORUMLAB_JUPYTER_MISSING: isJupyterMissing() ? '1' : undefined,
  };
  const kernel = spawn(node, args, { env, stdio: 'inherit', windowsHide: true });
  // Ctrl-C and Jupyter signal the whole process group, so the kernel gets its own copy. Forwarding would kill it on
  // Windows.
  process.on('SIGINT', () => {});
  kernel.on('exit', (code, signal) => process.exit(signal === null ? code : 128 + constants.signals[signal]));
}
