/**
 * Keeps the working directory beside the notebook. On the disk, a folder that was moved to the trash and replaced looks
 * like one that was renamed and whose name was reused. Only the front end knows which notebook is open, so without its
 * word the kernel stays in its folder, and warns if the notebook may be elsewhere.
 */
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, isAbsolute, join } from 'node:path';

interface Entry {
  readonly path: string;
  /** The device and inode, which survive a renaming. Undefined if there is no such entry. */
  readonly id: string | undefined;
}

let folder: Entry | undefined;
/** Where the notebook was last known to be. Not every client names its file. */
let lastSeen: { readonly folder: string; readonly file: Entry | undefined } | undefined;

/** Returns the present path of the notebook's folder, or else its last known one. */
export function locateNotebookFolder(): string {
  if (!folder) {
    folder = readEntry(process.cwd());
    const name = basename(process.env.JPY_SESSION_NAME ?? '');
    const file = name.endsWith('.ipynb') ? readEntry(join(folder.path, name)) : undefined;
    lastSeen = { folder: folder.path, file: file?.id ? file : undefined };
  }
  const id = identify(folder.path);
  if (id === folder.id) return folder.path;
  // A cell may have changed to a subfolder.
  for (let path = findWorkingDirectory(); path && path !== dirname(path); path = dirname(path)) {
    if (identify(path) !== folder.id) continue;
    folder = { ...folder, path };
    return path;
  }
  // It has been replaced by a folder of the same name.
  if (id !== undefined) folder = { ...folder, id };
  return folder.path;
}

/**
 * Changes to the folder of the notebook that the front end has open, unless that is already the notebook's folder.
 *
 * @param reported the notebook's path, in which Jupyter abbreviates the home directory as `~`
 */
export function followNotebook(reported: string): void {
  const path = reported.replace(/^~(?=[\\/])/, homedir);
  // The front end does not notice what another program moves or deletes.
  if (!isAbsolute(path) || !existsSync(path)) return;
  try {
    if (identify(dirname(path)) !== identify(locateNotebookFolder())) {
      process.chdir(dirname(path));
      folder = readEntry(process.cwd());
    }
    const present = locateNotebookFolder();
    lastSeen = { folder: present, file: readEntry(join(present, basename(path))) };
  } catch {
    // The kernel stays where it is, and `describeStrayFolder` says so.
  }
}

/** Returns a warning if the folder has moved, or the notebook has left it, since they were last seen together. */
export function describeStrayFolder(): string | undefined {
  const present = locateNotebookFolder();
  // A cell learns that the folder is gone when it uses a file.
  if (!lastSeen || !existsSync(present)) return undefined;
  const hasMoved = present !== lastSeen.folder;
  if (!hasMoved && !(lastSeen.file && hasLeft(lastSeen.file))) return undefined;
  return (
    `Warning: ${hasMoved ? `the folder ${lastSeen.folder} has moved` : 'the notebook has left its folder'}. ` +
    `Files are read and saved in ${present}. ` +
    'To use the files beside the notebook, shut down the kernel and open the notebook again.\n'
  );
}

/** A notebook that was only renamed is still in its folder. */
function hasLeft({ path, id }: Entry): boolean {
  if (existsSync(path)) return false;
  try {
    return !readdirSync(dirname(path)).some((name) => identify(join(dirname(path), name)) === id);
  } catch {
    return true;
  }
}

/** Brings `process.cwd()`, which Node caches, and with it `path.resolve`, up to date. */
export function refreshWorkingDirectory(): void {
  try {
    // A deleted folder may have been replaced by one of the same name, as by unpacking an archive.
    process.chdir(findWorkingDirectory() ? '.' : process.cwd());
    // Cached again now, because it cannot be read once the folder is deleted.
    process.cwd();
  } catch {
    // The folder is gone, which a cell learns when it uses a file.
  }
}

function findWorkingDirectory(): string | undefined {
  try {
    return realpathSync.native('.');
  } catch {
    return undefined;
  }
}

const readEntry = (path: string): Entry => ({ path, id: identify(path) });

function identify(path: string): string | undefined {
  try {
    const { dev, ino } = statSync(path, { bigint: true });
    return `${dev}:${ino}`;
  } catch {
    return undefined;
  }
}
