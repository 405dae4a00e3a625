/**
 * The snapshot from which the kernel starts: V8's memory with the compiler loaded and the declarations of JavaScript and Node
 * parsed, which takes longer than all the rest of a start. Without one that fits, the kernel starts as any program does.
 */
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { cachedDataVersionTag } from 'node:v8';
import { distUrl } from '../dist-url.js';
import { stampFile } from '../util/file-changes.js';

/** It fits one version of Node, and of V8 with its options and what it knows of the processor. */
const name = `snapshot-${process.version}-${cachedDataVersionTag()}`;
export const snapshotFile = fileURLToPath(distUrl(`${name}.blob`));
/** What the files that it was made from looked like. */
export const stampsFile = fileURLToPath(distUrl(`${name}.json`));
const ownTypes = fileURLToPath(distUrl('types/cell/index.d.ts'));
/** Is there while one is made without anybody looking on. */
export const buildLockFolder = `${snapshotFile}.begun`;

/** Windows has no way to put one process in the place of another. */
export const canUseSnapshot = process.platform !== 'win32' && process.execve !== undefined;

/**
 * Where a callback is ended by force, Node 22 loses count of its callbacks and ends itself, unless it keeps their contexts
 * as Node 24 does.
 */
const CONTEXTS = process.version.startsWith('v22.') ? ['--experimental-async-context-frame'] : [];
/** Each cell makes the compiler a new program: with more room for new objects, V8 looks less often for old ones. */
const ROOM = ['--min-semi-space-size=32', '--max-semi-space-size=32'];

/** Goes on in a process with these options, in the place of this one, where that can be; and from the snapshot, if it fits. */
export function restartFromSnapshot(): void {
  const options = [...CONTEXTS, ...ROOM];
  if (!canUseSnapshot || options.every((option) => process.execArgv.includes(option))) return;
  const [node, main, ...args] = process.argv as [string, string, ...string[]];
  const start = [main];
  // It need not look again.
  if (fits()) start.unshift('--snapshot-blob', snapshotFile, fileURLToPath(distUrl('start.cjs')));
  process.execve?.(node, [node, ...process.execArgv, ...options, ...start, ...args], process.env);
}

function fits(): boolean {
  if (!existsSync(stampsFile) || !existsSync(snapshotFile)) return false;
  const stamps = JSON.parse(readFileSync(stampsFile, 'utf8')) as Record<string, string>;
  // Copied with the kernel's folder, it would use the files of the old one.
  if (!Object.hasOwn(stamps, ownTypes)) return false;
  return Object.entries(stamps).every(([path, stamp]) => stampFile(path).stamp === stamp);
}
