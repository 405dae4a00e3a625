import { isUtf8 } from 'node:buffer';
import { lstatSync, readdirSync, readFileSync, realpathSync, type Stats, statSync } from 'node:fs';
import { resolve, sep } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { crc32 } from 'node:zlib';
import yauzl from 'yauzl';
import { ArgumentError } from '../../util/arguments/errors.js';
import { isNotebookName, isZipName } from './file-names.js';

/** A file among the submissions, or a folder that was not opened. It has either `read` or `problem`. */
export interface ListedFile {
  /** The path below the folder of submissions. A zip file counts as a folder. */
  readonly parts: readonly string[];
  readonly isFolder?: boolean;
  readonly read?: () => Promise<Uint8Array>;
  /** Why the file is not read. */
  readonly problem?: string;
  /** Computes the CRC-32 of the contents, also of a file that is not read. Returns undefined if that fails. */
  readonly checksum?: () => number | undefined;
  /** Whether a program created it, so that nobody needs to be told. */
  readonly isClutter?: boolean;
}

const MB = 1_000_000;

const LIMITS = {
  fileBytes: 200 * MB,
  /** A zip file directly among the submissions, which may be a whole download. */
  zipBytes: 2_000 * MB,
  /** What one zip file may unpack to, with the zip files inside it. */
  unpackedBytes: 4_000 * MB,
  /** The same for a zip file inside another, so that one student cannot use up a download's allowance. */
  nestedBytes: 400 * MB,
  /** Beyond `nestedBytes`, a zip file may unpack to this multiple of its size, so that a small one cannot fill the memory. */
  ratio: 20,
  zipEntries: 100_000,
  nestedEntries: 10_000,
  zipDepth: 3,
  folderDepth: 32,
};

const CLUTTER = /^(\..*|backups|__MACOSX|__pycache__|node_modules|Thumbs\.db|desktop\.ini)$/i;

/** Browsers and editors also save notebooks as `.json`, as `.txt` or without an extension. */
const isWorthReading = (name: string): boolean =>
  isNotebookName(name) || isZipName(name) || /\.(txt|json)$/i.test(name) || !/\.\w{1,8}$/.test(name);

/** A hidden notebook is somebody's work, unless it is the metadata that macOS writes next to a file. */
const isClutter = (name: string): boolean =>
  CLUTTER.test(name) && (name.startsWith('._') || !/.\.ipynb$/i.test(name));

const skipClutter = (parts: readonly string[], isFolder: boolean): ListedFile => ({
  parts,
  isFolder,
  isClutter: true,
  problem: 'It is a hidden file, a checkpoint, a backup or other data of a program.',
});

/**
 * Lists everything in a folder or zip file, sorted by name, and looks into zip files. Nothing is written to disk.
 *
 * @param exclude paths to leave out: the grader's own results
 * @throws ArgumentError if `root` itself cannot be read
 */
export async function listFiles(root: string, exclude: readonly string[] = []): Promise<ListedFile[]> {
  const excluded = new Set(exclude.map((path) => resolve(path)));
  const top = Buffer.from(resolve(root));

  async function listPath(path: Buffer, parts: readonly string[]): Promise<ListedFile[]> {
    if (excluded.has(path.toString())) return [];
    const name = parts.at(-1) as string;
    let stats = lstatSync(path);
    if (isClutter(name)) return [skipClutter(parts, stats.isDirectory())];
    if (stats.isSymbolicLink()) {
      if (parts.length > 1) return [{ parts, problem: INNER_LINK }];
      const [target, own] = [path, top].map((one) => realpathSync(one) + sep) as [string, string];
      if (target.startsWith(own) || own.startsWith(target))
        return [{ parts, problem: 'It is a link back to the submissions.' }];
      stats = statSync(path);
    }
    if (!stats.isDirectory()) return listDiskFile(path, parts, stats);
    if (parts.length > LIMITS.folderDepth) return [{ parts, isFolder: true, problem: TOO_DEEP }];
    const files = await listFolder(path, parts);
    return files.length > 0
      ? files
      : [{ parts, isFolder: true, isClutter: true, problem: 'The folder is empty.' }];
  }

  async function listFolder(folder: Buffer, above: readonly string[]): Promise<ListedFile[]> {
    const files: ListedFile[][] = [];
    // Names stay bytes, because a file whose name is not UTF-8 cannot be opened through a string.
    for (const name of readdirSync(folder, { encoding: 'buffer' }).sort(Buffer.compare)) {
      const parts = [...above, name.toString(isUtf8(name) ? 'utf8' : 'latin1')];
      const listing = listPath(Buffer.concat([folder, Buffer.from(sep), name]), parts);
      files.push(await listing.catch((error: unknown) => [{ parts, problem: describeFailure(error) }]));
    }
    return files.flat();
  }

  try {
    if (isZipName(root) && statSync(top).isFile()) return await listZip(readFileSync(top), [], []);
    return await listFolder(top, []);
  } catch (error) {
    throw new ArgumentError(`'${root}' cannot be read: ${(error as Error).message}.`);
  }
}

export const NOT_A_NOTEBOOK = 'It is not a notebook.';
const INNER_LINK =
  "It is a link inside a submission, and could point to another student's work. Replace it with a copy to grade it.";
const TOO_DEEP = 'It is nested too deeply. Move its notebooks up.';

export const describeFailure = (error: unknown): string =>
  `It cannot be read: ${(error as Error).message.replace(/\.$/, '')}.`;

function listDiskFile(
  path: Buffer,
  parts: readonly string[],
  stats: Stats,
): Promise<ListedFile[]> | ListedFile[] {
  if (!stats.isFile()) return [{ parts, problem: 'It is not a regular file.' }];
  let crc: number | undefined;
  const checksum = (): number | undefined => {
    try {
      crc ??= crc32(readFileSync(path));
      return crc;
    } catch {
      return undefined;
    }
  };
  return listFile(parts, { size: stats.size, read: async () => readFileSync(path), checksum }, []);
}

/** What a zip file may still unpack. */
interface Allowance {
  bytes: number;
  entries: number;
}

/** @param allowances one for each zip file around this file */
async function listFile(
  parts: readonly string[],
  { size, read, checksum }: Pick<ZipEntry, 'size' | 'read' | 'checksum'>,
  allowances: readonly Allowance[],
): Promise<ListedFile[]> {
  const name = parts.at(-1) as string;
  const skip = (problem: string): ListedFile[] => [{ parts, problem, checksum }];
  if (/\.(rar|7z|tar|t?gz|bz2|xz)$/i.test(name))
    return skip('Only zip archives are opened. Unpack it to grade it.');
  if (/\.ipynb\.bak$/i.test(name))
    return [{ parts, problem: "It is a backup. Remove '.bak' from its name to grade it." }];
  if (!isWorthReading(name)) return skip(NOT_A_NOTEBOOK);
  const limit = isZipName(name) && allowances.length === 0 ? LIMITS.zipBytes : LIMITS.fileBytes;
  if (size > limit)
    return skip(
      `It is larger than ${limit / MB} MB. ${isZipName(name) ? 'Unpack it' : 'Clear its outputs'} to grade it.`,
    );
  if (allowances.some(({ bytes }) => bytes < size))
    return skip('Its zip file unpacks to too much data. Unpack it to grade it.');
  for (const allowance of allowances) allowance.bytes -= size;
  try {
    // Students rename a zip file when a platform accepts only notebooks.
    const bytes = await read();
    if (!isZipName(name) && !isZip(bytes)) return [{ parts, read, checksum }];
    if (allowances.length >= LIMITS.zipDepth) return skip(TOO_DEEP);
    const files = await listZip(bytes, parts, allowances);
    return files.length > 0 ? files : skip('The zip file is empty.');
  } catch (error) {
    return skip(describeFailure(error));
  }
}

async function listZip(
  bytes: Buffer,
  above: readonly string[],
  outer: readonly Allowance[],
): Promise<ListedFile[]> {
  const allowances = [
    ...outer,
    outer.length === 0
      ? {
          bytes: Math.min(LIMITS.unpackedBytes, LIMITS.nestedBytes + LIMITS.ratio * bytes.length),
          entries: LIMITS.zipEntries,
        }
      : { bytes: LIMITS.nestedBytes, entries: LIMITS.nestedEntries },
  ];
  const entries = await readZip(bytes, Math.min(...allowances.map(({ entries }) => entries)));
  for (const allowance of allowances) allowance.entries -= entries.length;
  entries.sort((a, b) => (a.name < b.name ? -1 : Number(a.name > b.name)));
  const files: ListedFile[][] = [];
  const clutter = new Set<string>();
  for (const [i, entry] of entries.entries()) {
    const inner = entry.name.split('/').filter((part) => part !== '' && part !== '.');
    const parts = [...above, ...inner];
    const at = inner.findIndex(isClutter);
    if (inner.length === 0) continue;
    if (inner.includes('..') || /^(\/|[a-z]:\/)/i.test(entry.name)) {
      files.push([{ parts: [...above, entry.name], problem: 'Its path leads out of the zip file.' }]);
    } else if (at !== -1) {
      const path = inner.slice(0, at + 1);
      if (!clutter.has(path.join('/'))) files.push([skipClutter([...above, ...path], at + 1 < inner.length)]);
      clutter.add(path.join('/'));
    } else if (entry.name.endsWith('/')) {
      if (!entries[i + 1]?.name.startsWith(entry.name))
        files.push([{ parts, isFolder: true, isClutter: true, problem: 'The folder is empty.' }]);
    } else if (entry.isLink) files.push([{ parts, problem: INNER_LINK }]);
    else if (parts.length > LIMITS.folderDepth) files.push([{ parts, problem: TOO_DEEP }]);
    else files.push(await listFile(parts, entry, allowances));
  }
  return files.flat();
}

interface ZipEntry {
  /** The path inside the archive. It is never used as a path on disk. */
  readonly name: string;
  /** The unpacked size that the archive declares. `read` fails as soon as the data exceeds it. */
  readonly size: number;
  readonly isLink: boolean;
  readonly read: () => Promise<Buffer>;
  readonly checksum: () => number | undefined;
}

const isZip = (bytes: Buffer): boolean => /^504b(0304|0506)/.test(bytes.toString('hex', 0, 4));

const [FILE_TYPE, SYMBOLIC_LINK] = [0o170000, 0o120000];

/** Lists the entries of a zip file without unpacking them. Rejects if it is damaged or has more than `maxEntries`. */
async function readZip(bytes: Buffer, maxEntries: number): Promise<ZipEntry[]> {
  // With `decodeStrings`, one entry with an unsafe path would hide all the others.
  const zip = await yauzl.fromBufferPromise(bytes, { decodeStrings: false });
  if (zip.entryCount > maxEntries) throw new Error('it has too many entries');
  const entries: ZipEntry[] = [];
  for await (const entry of zip.eachEntry()) {
    entries.push({
      name: decodeName(entry),
      size: entry.uncompressedSize,
      isLink: ((entry.externalFileAttributes >>> 16) & FILE_TYPE) === SYMBOLIC_LINK,
      checksum: () => entry.crc32,
      read: async () => {
        if (entry.isEncrypted()) throw new Error('it is protected by a password');
        const content = await buffer(await zip.openReadStreamPromise(entry));
        if (crc32(content) !== entry.crc32) throw new Error('its checksum is wrong');
        return content;
      },
    });
  }
  return entries;
}

/** macOS writes UTF-8 without saying so. Other names are in code page 437, as the format specifies. */
const decodeName = ({ fileNameRaw, generalPurposeBitFlag, extraFields }: yauzl.Entry): string =>
  isUtf8(fileNameRaw)
    ? fileNameRaw.toString().replaceAll('\\', '/')
    : yauzl.getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false);
