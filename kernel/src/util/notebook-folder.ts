/** Follows the notebook's folder when it is renamed or moved. The working directory moves with it, but Node caches its path. */
import { realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

let folder: { readonly path: string; readonly id: string | undefined } | undefined;

/** Returns the present path of the folder in which the kernel started, or else its last known one. */
export function locateNotebookFolder(): string {
  folder ??= { path: process.cwd(), id: identify('.') };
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

/** Brings `process.cwd()`, and with it `path.resolve`, up to date. */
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

function identify(path: string): string | undefined {
  try {
    const { dev, ino } = statSync(path, { bigint: true });
    return `${dev}:${ino}`;
  } catch {
    return undefined;
  }
}
