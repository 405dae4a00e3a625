import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { zipSync } from 'fflate';
import { folderWith } from '../../support/temp-folder.js';

export type Files = { readonly [path: string]: string | Uint8Array };

/** Creates a notebook from the sources of code cells, or from whole cells. */
export const notebook = (cells: readonly (string | object)[], metadata = {}): string =>
  JSON.stringify({
    cells: cells.map((cell) => (typeof cell === 'string' ? { cell_type: 'code', source: cell } : cell)),
    metadata,
    nbformat: 4,
  });

export const zip = (files: Files): Uint8Array =>
  zipSync(Object.fromEntries(Object.entries(files).map(([path, content]) => [path, Buffer.from(content)])));

export function writeFiles(folder: string, files: Files): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

/** Like `folderWith`, but also for binary files. */
export function createFolder(files: Files): string {
  const folder = folderWith({});
  writeFiles(folder, files);
  return folder;
}
