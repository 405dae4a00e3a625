/**
 * Restarts the process from a V8 snapshot in which the compiler is loaded and the standard declarations are parsed,
 * which is most of the start-up time. Without a valid snapshot, the kernel starts normally.
 */
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { cachedDataVersionTag } from 'node:v8';
import { distUrl } from '../dist-url.js';
import { stampFile } from '../util/file-changes.js';

/** A snapshot is specific to the Node version, the V8 flags and the CPU features. */
const name = `snapshot-${process.version}-${cachedDataVersionTag()}`;
export const snapshotFile = fileURLToPath(distUrl(`${name}.blob`));
/** Records the stamps of the files that the snapshot was built from. */
export const stampsFile = fileURLToPath(distUrl(`${name}.json`));
const ownTypes = fileURLToPath(distUrl('types/cell/index.d.ts'));
/** Exists during a background build, and after a failed one. */
export const buildLockFolder = `${snapshotFile}.begun`;

/** Windows cannot replace a running process. */
export const canUseSnapshot = process.platform !== 'win32' && process.execve !== undefined;

/**
 * Node 22 aborts on a corrupt async stack after a callback is terminated, unless it tracks contexts as Node 24 does.
 */
const ASYNC_CONTEXT_OPTIONS = process.version.startsWith('v22.')
  ? ['--experimental-async-context-frame']
  : [];
/** Each cell allocates a new compiler program. A larger young generation means fewer full garbage collections. */
const HEAP_OPTIONS = ['--min-semi-space-size=32', '--max-semi-space-size=32'];

/**
 * Replaces this process with one that has our Node options and uses the snapshot, if that is valid. Returns if this is
 * unnecessary or impossible.
 */
export function restartFromSnapshot(): void {
  const options = [...ASYNC_CONTEXT_OPTIONS, ...HEAP_OPTIONS];
  if (!canUseSnapshot || options.every((option) => process.execArgv.includes(option))) return;
  const [node, main, ...args] = process.argv as [string, string, ...string[]];
  const start = [main];
  if (isSnapshotValid()) start.unshift('--snapshot-blob', snapshotFile, fileURLToPath(distUrl('start.cjs')));
  process.execve?.(node, [node, ...process.execArgv, ...options, ...start, ...args], process.env);
}

function isSnapshotValid(): boolean {
  if (!existsSync(stampsFile) || !existsSync(snapshotFile)) return false;
  const stamps = JSON.parse(readFileSync(stampsFile, 'utf8')) as Record<string, string>;
  // A snapshot that was copied with the kernel's folder still refers to the old location.
  if (!Object.hasOwn(stamps, ownTypes)) return false;
  return Object.entries(stamps).every(([path, stamp]) => stampFile(path).stamp === stamp);
}
