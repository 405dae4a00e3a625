/**
 * Relaunches the kernel with the Node options that it needs. A kernelspec cannot carry them: they depend on the
 * version of Node, which may be upgraded after the kernelspec was written, and Node rejects an unknown option.
 */
import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { canUseSnapshot, listSnapshotArguments } from './snapshot/snapshot-files.js';
import { listAddressLimitOptions } from './util/address-limit.js';
import { watchParent } from './util/watch-parent.js';

/** Node aborts on a corrupt async stack after a callback is terminated, unless it tracks contexts as Node 24 does. */
const ASYNC_CONTEXT_OPTIONS =
  Number.parseInt(process.versions.node, 10) < 24 ? ['--experimental-async-context-frame'] : [];
/** Each cell allocates a new compiler program. A larger young generation means fewer full garbage collections. */
const HEAP_OPTIONS = ['--min-semi-space-size=32', '--max-semi-space-size=32'];
const OPTIONS = [...ASYNC_CONTEXT_OPTIONS, ...HEAP_OPTIONS];

export function hasNodeOptions(): boolean {
  return OPTIONS.every((option) => process.execArgv.includes(option));
}

/** Replaces this process with the kernel. Where that is impossible, as on Windows, runs the kernel as a child. */
export function relaunchWithNodeOptions(): void {
  const [node, ...command] = process.argv as [string, ...string[]];
  const options = [...process.execArgv, ...OPTIONS, ...listAddressLimitOptions()];
  if (canUseSnapshot)
    process.execve?.(node, [node, ...options, ...listSnapshotArguments(), ...command], process.env);
  else runAsChild(node, [...options, ...command]);
}

/** Runs the kernel as a child process. Each of the two processes exits when the other does. */
function runAsChild(node: string, args: readonly string[]): void {
  // The kernel watches this process, which in turn watches Jupyter.
  const env = { ...process.env, JPY_PARENT_PID: String(process.pid) };
  const kernel = spawn(node, args, { env, stdio: 'inherit', windowsHide: true });
  watchParent();
  // Ctrl-C and Jupyter signal the whole process group, so the kernel gets its own copy. Forwarding would kill it on
  // Windows.
  process.on('SIGINT', () => {});
  kernel.on('exit', (code, signal) => process.exit(signal === null ? code : 128 + constants.signals[signal]));
}
