import { statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ArgumentError } from '../util/arguments/errors.js';
import { IGNORED, listFiles } from '../util/files/release-files.node.js';
import { readIfPresent } from './update-copy.node.js';

/**
 * Reads a release: a folder, a zip file or one notebook.
 *
 * @returns the content of each file, by its relative path with `/` as separator
 * @throws ArgumentError if it cannot be read or has no notebook
 */
export async function readRelease(path: string): Promise<Map<string, Uint8Array>> {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined)
    throw new ArgumentError(`'${path}' does not exist. Name a folder, a zip file or a notebook.`);
  const files = stats.isDirectory()
    ? listFiles(path).map((name): File => [name, read(join(path, name))])
    : /\.zip$/i.test(path)
      ? await unzip(path)
      : [[basename(path), read(path)] satisfies File];
  if (!files.some(([name]) => name.endsWith('.ipynb')))
    throw new ArgumentError(`There is no notebook in '${path}'. Name a folder, a zip file or a notebook.`);
  return new Map(files.sort(([a], [b]) => (a < b ? -1 : 1)));
}

type File = [name: string, content: Uint8Array];

const read = (path: string): Uint8Array => readIfPresent(path) ?? new Uint8Array();

async function unzip(path: string): Promise<File[]> {
  const { unzipSync } = await import('fflate');
  let files: File[];
  try {
    files = Object.entries(unzipSync(read(path)))
      .map(([name, content]): File => [name.replaceAll('\\', '/'), content])
      .filter(([name]) => !IGNORED.test(name) && !name.endsWith('/'));
  } catch (error) {
    throw new ArgumentError(`'${path}' cannot be unpacked (${(error as Error).message}). Download it again.`);
  }
  // Zipping a folder puts its name before every path.
  const [top = ''] = /^[^/]*\//.exec(files[0]?.[0] ?? '') ?? [];
  const isWrapped = files.every(([name]) => name.startsWith(top));
  return isWrapped ? files.map(([name, content]) => [name.slice(top.length), content]) : files;
}
