import { ArgumentError } from '../../util/arguments/errors.js';

/** Of .xlsx, .ods and .numbers, and of .xls. */
const WORKBOOK_SIGNATURES = ['PK\x03\x04', '\xD0\xCF\x11\xE0'];
/** Loading takes about 25 times as much memory, and must fit into 4 GB. */
const MAX_MEGABYTES = 100;

/** Loads `node:fs` on demand, because the library's entry point must also load in a browser. */
export function loadFs(): typeof import('node:fs') {
  const fs = globalThis.process?.getBuiltinModule?.('node:fs');
  if (fs !== undefined) return fs;
  throw new ArgumentError('Reading a file with recorded or readRows works only in Node.js.');
}

const readSignature = (bytes: Uint8Array): string => String.fromCharCode(...bytes.subarray(0, 4));

export const isParquet = (bytes: Uint8Array): boolean => readSignature(bytes) === 'PAR1';

/**
 * @param kind what errors call the file
 * @throws ArgumentError if the file is missing, too large or a spreadsheet workbook
 */
export function readBytes(path: string, kind: 'sweep' | 'file', maxMegabytes = MAX_MEGABYTES): Uint8Array {
  const fs = loadFs();
  let bytes: Uint8Array;
  try {
    const stats = fs.statSync(path);
    if (!stats.isFile()) throw new Error('it is not a file');
    if (stats.size > maxMegabytes * 1e6) throw new Error(`it is larger than the limit of ${maxMegabytes} MB`);
    bytes = fs.readFileSync(path);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason =
      code === 'ENOENT' ? `there is no such file (the working directory is ${process.cwd()})` : message;
    throw new ArgumentError(`The ${kind} '${path}' cannot be read: ${reason}.`, { cause: error });
  }
  if (!WORKBOOK_SIGNATURES.includes(readSignature(bytes))) return bytes;
  throw new ArgumentError(
    `${path} is a spreadsheet workbook or an archive. Save the sheet as CSV, and load that.`,
  );
}
