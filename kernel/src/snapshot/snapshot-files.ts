/**
 * Locates the V8 snapshot in which the compiler is loaded and the standard declarations are parsed, which is most of
 * the start-up time. Without a valid snapshot, the kernel starts normally.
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

/** Whether a file in the kernel's folder belongs to the snapshot of another version of Node. */
export const isOfOtherNode = (file: string): boolean =>
  /^snapshot-v\d/.test(file) && !file.startsWith(`snapshot-${process.version}-`);

/** Windows cannot replace a running process. */
export const canUseSnapshot = process.platform !== 'win32' && process.execve !== undefined;

/** Returns the arguments that make Node start the kernel from the snapshot, or none if there is no valid one. */
export function listSnapshotArguments(): string[] {
  return isSnapshotValid() ? ['--snapshot-blob', snapshotFile, fileURLToPath(distUrl('start.cjs'))] : [];
}

function isSnapshotValid(): boolean {
  if (!existsSync(stampsFile) || !existsSync(snapshotFile)) return false;
  const stamps = JSON.parse(readFileSync(stampsFile, 'utf8')) as Record<string, string>;
  // A snapshot that was copied with the kernel's folder still refers to the old location.
  if (!Object.hasOwn(stamps, ownTypes)) return false;
  return Object.entries(stamps).every(([path, stamp]) => stampFile(path).stamp === stamp);
}
