// A named import would be an alias, for which engines refuse every handler that can reach it.
import crypto from 'node:crypto';
import { existsSync } from 'node:fs';
import {
  access,
  constants,
  mkdir,
  open,
  readdir,
  readlink,
  realpath,
  rename,
  rm,
  stat,
} from 'node:fs/promises';
import { hostname } from 'node:os';
import { dirname, isAbsolute, join, resolve, win32 } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { ArgumentError } from '../arguments/errors.js';

/**
 * Writes a file atomically: readers see the old or the complete new content, even if the disk fills up or the
 * process is killed. The content goes to a temporary file, which is synced and renamed. Missing folders are
 * created, stale temporary files are removed, and permissions and symbolic links (even dangling ones) are
 * preserved. A write-protected file is not replaced.
 *
 * `write-file-atomic` is not used because it calls write once and treats a partial write as success.
 *
 * @throws ArgumentError if the file cannot be written
 */
export async function writeFileAtomically(path: string, content: string | Uint8Array): Promise<void> {
  await explainFailure(path, async () => {
    const target = await prepareTarget(path);
    const mode = await stat(target).then(
      (old) => old.mode & 0o777,
      () => undefined,
    );
    await removeLeftovers(dirname(target));
    const temporary = join(
      dirname(target),
      `${TEMP_PREFIX}${process.pid}-${crypto.randomUUID()}${TEMP_SUFFIX}`,
    );
    try {
      const file = await open(temporary, 'wx');
      try {
        // File systems without permissions, such as /mnt/c in WSL, give all files one mode and may refuse chmod.
        if (mode !== undefined && mode !== ((await file.stat()).mode & 0o777)) await file.chmod(mode);
        await file.writeFile(content);
        await file.sync();
      } finally {
        await file.close();
      }
      await retryWhileLocked(() => rename(temporary, target));
    } catch (error) {
      // A later write removes it, if this fails too.
      await removeFile(temporary).catch(() => undefined);
      throw error;
    }
  });
}

/**
 * Creates a file's folder and checks that the file could be written, so that a long job can fail early.
 *
 * @throws ArgumentError if it could not
 */
export async function ensureWritable(path: string): Promise<void> {
  await explainFailure(path, async () => {
    await access(dirname(await prepareTarget(path)), constants.W_OK);
  });
}

/**
 * Renames a file, replacing any at `to`.
 *
 * @throws ArgumentError if that fails
 */
export function moveFile(from: string, to: string): Promise<void> {
  return explainFailure(to, () => retryWhileLocked(() => rename(from, to)));
}

/**
 * Removes a file, if it exists.
 *
 * @throws ArgumentError if that fails
 */
export function removeFile(path: string): Promise<void> {
  return explainFailure(path, () => retryWhileLocked(() => rm(path, { force: true })), 'removed');
}

/** How Windows and WSL report a file that another program has open. */
const LOCK_CODES = ['EPERM', 'EACCES', 'EBUSY'];
const RETRY_DELAYS_MS = [10, 20, 40, 80, 160, 320, 640];

/** Retries for about a second, because virus scanners and OneDrive briefly lock a file that has changed. */
async function retryWhileLocked(change: () => Promise<void>): Promise<void> {
  for (let attempt = 0; ; attempt += 1) {
    try {
      return await change();
    } catch (error) {
      if (!LOCK_CODES.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
      const delay = RETRY_DELAYS_MS[attempt];
      if (delay === undefined) throw new Error(LOCKED, { cause: error });
      await setTimeout(delay);
    }
  }
}

/** Creates a file's folder, and returns the path that a write must replace. */
async function prepareTarget(path: string): Promise<string> {
  if (process.platform === 'win32') checkWindowsNames(path);
  const target = await resolveLinks(path);
  await makeFolder(dirname(target));
  // Windows would report a folder as a locked file.
  if (await isFolder(target)) throw Object.assign(new Error(), { code: 'EISDIR' });
  // Renaming ignores the permissions of the file that it replaces.
  if (await isProtected(target))
    throw new Error('it is write-protected. Choose another name, or make the file writable.');
  return target;
}

/** A file that nobody may write is protected from root too, whom `access` never refuses. */
async function isProtected(path: string): Promise<boolean> {
  try {
    await access(path, constants.W_OK);
    return ((await stat(path)).mode & 0o222) === 0;
  } catch (error) {
    return ['EACCES', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '') && existsSync(path);
  }
}

/** In UTF-16 code units, for each name in a path. */
const MAX_WINDOWS_NAME = 255;

/** Windows reports these names as missing folders, or creates files that Explorer cannot open or delete. */
function checkWindowsNames(path: string): void {
  for (const name of path.slice(win32.parse(path).root.length).split(/[\\/]/)) {
    if (name.length > MAX_WINDOWS_NAME) throw Object.assign(new Error(), { code: 'ENAMETOOLONG' });
    const [character] = /[<>:"|?*]/.exec(name) ?? [];
    if (character !== undefined)
      throw new Error(`Windows does not allow ${character} in a name. Choose another one.`);
    if (/^(con|prn|aux|nul|com[1-9]|lpt[1-9]) *(\.|$)/i.test(name))
      throw new Error(`Windows reserves the name '${name}' for a device. Choose another one.`);
  }
}

// A temporary file's name holds the process id and host name of its writer.
const TEMP_PREFIX = '.quorumlab-';
const TEMP_SUFFIX = `@${hostname()}.tmp`;

/**
 * Removes the temporary files of dead processes. Those of other hosts stay, because their writers cannot be
 * checked.
 */
async function removeLeftovers(folder: string): Promise<void> {
  const names = await readdir(folder).catch(() => []);
  const left = names.filter(
    (name) =>
      name.startsWith(TEMP_PREFIX) &&
      name.endsWith(TEMP_SUFFIX) &&
      !isRunning(Number.parseInt(name.slice(TEMP_PREFIX.length), 10)),
  );
  await Promise.all(left.map((name) => rm(join(folder, name), { force: true }).catch(() => undefined)));
}

function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM means that it runs as another user.
    return (error as NodeJS.ErrnoException).code !== 'ESRCH';
  }
}

/** Node caches `process.cwd()`, which is wrong once the folder has been renamed or moved. */
async function locateWorkingDirectory(): Promise<string> {
  try {
    // A deleted folder may have been replaced by one of the same name.
    return await realpath('.').catch(() => realpath(process.cwd()));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    throw new Error(
      'the working directory has been deleted or moved to another drive. In a notebook, shut down the kernel and open the notebook again.',
    );
  }
}

/** Like `realpath`, but also follows a link whose target does not exist yet. */
async function resolveLinks(path: string): Promise<string> {
  let target = resolve(isAbsolute(path) ? '' : await locateWorkingDirectory(), path);
  for (;;) {
    try {
      return await realpath(target);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    }
    const link = await readlink(target).catch(() => null);
    if (link === null) return target;
    target = resolve(await realpath(dirname(target)), link);
  }
}

/** Node's `recursive` option loops forever in a folder that exists but rejects new entries, such as /proc. */
async function makeFolder(folder: string): Promise<void> {
  if (await isFolder(folder)) return;
  if (dirname(folder) !== folder) await makeFolder(dirname(folder));
  await mkdir(folder).catch(async (error: unknown) => {
    // Another process may have created it meanwhile.
    if (!(await isFolder(folder))) throw error;
  });
}

const isFolder = (path: string): Promise<boolean> =>
  stat(path).then(
    (found) => found.isDirectory(),
    () => false,
  );

async function explainFailure(path: string, write: () => Promise<void>, verb = 'written'): Promise<void> {
  try {
    await write();
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new ArgumentError(`'${path}' cannot be ${verb}: ${REASONS[code ?? ''] ?? message}`, {
      cause: error,
    });
  }
}

const LOCKED =
  'it is open in another program, or is protected. Close it there or check its permissions, and try again.';

/** The problem and its fix, by error code. */
const REASONS: Readonly<Record<string, string>> = {
  EACCES: 'you have no write permission for its folder. Choose another folder.',
  EPERM:
    'you have no write permission for the file or its folder. Check whether another program has it open.',
  EBUSY: 'it is open in another program. Close it there and try again.',
  EROFS: 'its file system is read-only. Choose another folder.',
  EISDIR: 'it is a folder. Add a file name to the path.',
  ENOTDIR: 'a folder in its path is a file. Choose another path.',
  EEXIST: 'a folder in its path is a file. Choose another path.',
  ELOOP: 'it is a symbolic link that points to itself. Remove the link.',
  ENAMETOOLONG: 'its name is too long. Choose a shorter one.',
  EFBIG: 'the file is too large for this disk.',
  ENOSPC: 'the disk is full. Free some space and try again.',
  EDQUOT: 'your disk quota is used up. Free some space and try again.',
  ENOENT: 'its folder does not exist and cannot be created. Choose another path.',
};
