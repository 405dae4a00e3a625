/**
 * Chooses the folder for cached bytecode. Node's default is in the shared temporary folder, where another account can
 * put code of its own. The command line, the kernel and the exporter are installed separately, so each has a copy of this file.
 */
import { lstatSync, mkdirSync, realpathSync } from 'node:fs';
import nodeModule from 'node:module';
import { homedir, tmpdir } from 'node:os';
import { basename, dirname, isAbsolute, join } from 'node:path';

const WRITABLE_BY_OTHERS = 0o022;
/** In a folder with this bit, such as /tmp, only an entry's owner can replace it. */
const STICKY = 0o1000;

/** Makes later starts faster, if there is a private folder. Node 20 has no compile cache. */
export function enablePrivateCompileCache(): void {
  const folder = nodeModule.enableCompileCache === undefined ? undefined : prepareCacheFolder();
  if (folder !== undefined) nodeModule.enableCompileCache(folder);
}

/** Returns the real path of a folder that no other account can write to or replace, or undefined if there is none. */
export function prepareCacheFolder(): string | undefined {
  if (process.env.NODE_DISABLE_COMPILE_CACHE !== undefined) return undefined;
  const inHome = tryMakePrivate(homedir, join('.quorumlab', 'compile-cache'));
  // Node cannot read a folder's owner on Windows. The profile is private there, but TEMP may be shared.
  if (process.platform === 'win32') return inHome;
  return inHome ?? tryMakePrivate(tmpdir, `quorumlab-compile-cache-${process.geteuid?.()}`);
}

function tryMakePrivate(locateParent: () => string, name: string): string | undefined {
  try {
    const parent = locateParent();
    if (!isAbsolute(parent)) return undefined;
    const isWindows = process.platform === 'win32';
    // Create nothing in another account's home, which `sudo` may leave in HOME.
    if (!isWindows && !isProtected(realpathSync(parent))) return undefined;
    const path = join(parent, name);
    mkdirSync(path, { recursive: true, mode: 0o700 });
    if (isWindows) return path;
    // Links are resolved first, so that the folder that is checked is the one that is used.
    const real = join(realpathSync(dirname(path)), basename(path));
    // An open folder is not repaired, because it may already hold another account's files.
    const found = lstatSync(real);
    const isPrivate =
      found.isDirectory() && found.uid === process.geteuid?.() && (found.mode & 0o777) === 0o700;
    return isPrivate && isProtected(real) ? real : undefined;
  } catch {
    // The home may be missing or read-only, which only costs time.
    return undefined;
  }
}

/** Checks that only this user and root can replace what is in a folder, and in each folder above it. */
function isProtected(folder: string): boolean {
  const { uid, mode } = lstatSync(folder);
  if (uid !== 0 && uid !== process.geteuid?.()) return false;
  if (mode & WRITABLE_BY_OTHERS && !(mode & STICKY)) return false;
  return dirname(folder) === folder || isProtected(dirname(folder));
}
