import { findUnproven, printNotice } from '../engines/results/unproven-results.js';
import { formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { expandPath } from '../util/user-path.js';
import { assembleSweep } from './reader/assemble-sweep.js';
import { parseCsvTable } from './reader/parse-csv.js';
import { parseJsonTable } from './reader/parse-json.js';
import { parseParquetTable } from './reader/parse-parquet.node.js';
import type { RecordedSweep } from './recorded-types.js';

/** A function, because `import.meta.url` is not a usable base in a browser script. */
const getDataFolder = (): URL => new URL('../../data/', import.meta.url);

/** Loads `node:fs` on demand, because the library's entry point must also load in a browser. */
function loadFs(): typeof import('node:fs') {
  const fs = globalThis.process?.getBuiltinModule?.('node:fs');
  if (fs !== undefined) return fs;
  throw new ArgumentError('recorded reads files from disk, so it works only in Node.js.');
}

/** The names of the sweeps in `data/`. */
export function recordedNames(): string[] {
  return loadFs()
    .readdirSync(getDataFolder())
    .filter((file) => file.endsWith('.csv'))
    .map((file) => file.slice(0, -'.csv'.length))
    .sort();
}

/**
 * Loads a saved sweep, which `lossCurve` can plot. A CSV also loads without its metadata file, and after a spreadsheet has
 * saved it.
 *
 * @param name the path of a CSV, JSON or Parquet file, or the name of a sweep in `data/`, such as 'paxos-round'
 * @throws ArgumentError if there is no such sweep, or the file is damaged or ambiguous; it names the line and the value
 * @example
 * const sizes = recorded('paxos-round');
 * sizes.trials   // 1000000
 * const there = sizes.points.find(({ parameters }) => parameters.nodes === 5 && parameters.loss === 0.2);
 * there!.sample.success.rate   // about 0.746
 */
export function recorded(name: string): RecordedSweep {
  const names = recordedNames();
  if (names.includes(name)) {
    const read = (file: string): string => loadFs().readFileSync(new URL(file, getDataFolder()), 'utf8');
    return parseRecorded(`data/${name}.csv`, read(`${name}.csv`), read(`${name}.csv-metadata.json`));
  }
  const path = typeof name === 'string' ? expandPath(name) : '';
  if (/\.\w+$/.test(path) || loadFs().existsSync(path)) {
    const sweep = loadSweepFile(path);
    printNotice(sweep.points.flatMap(({ sample }) => findUnproven(sample)));
    return sweep;
  }
  throw new ArgumentError(
    `There is no recorded sweep ${formatValue(name)}. The built-in ones are ${names.join(', ')}. To load your own, give its path, such as 'out/sweep.csv'.`,
  );
}

/** Parses the text of a CSV file and of its metadata file. */
export function parseRecorded(file: string, csv: string, metadata?: string): RecordedSweep {
  return assembleSweep(parseCsvTable(file, csv, metadata));
}

/** Loads a sweep file. The content decides the format, since `--format` allows any extension. */
export function loadSweepFile(path: string): RecordedSweep {
  const bytes = readBytes(path);
  const signature = String.fromCharCode(...bytes.subarray(0, 4));
  if (signature === 'PAR1') return assembleSweep(parseParquetTable(path, bytes));
  if (WORKBOOK_SIGNATURES.includes(signature)) {
    throw new ArgumentError(
      `${path} is a spreadsheet workbook or an archive. Save the sheet as CSV, and load that.`,
    );
  }
  const text = decodeText(bytes);
  if (/\.json$/i.test(path) || /^\s*\{\s*"/.test(text)) return assembleSweep(parseJsonTable(path, text));
  const metadata = `${path}-metadata.json`;
  return parseRecorded(
    path,
    text,
    loadFs().existsSync(metadata) ? decodeText(readBytes(metadata)) : undefined,
  );
}

/** Of .xlsx and .ods, and of .xls. */
const WORKBOOK_SIGNATURES = ['PK\x03\x04', '\xD0\xCF\x11\xE0'];
const MAX_MEGABYTES = 200;

function readBytes(path: string): Uint8Array {
  try {
    const stats = loadFs().statSync(path);
    if (!stats.isFile()) throw new Error('it is not a file');
    if (stats.size > MAX_MEGABYTES * 1e6)
      throw new Error(`it is larger than the limit of ${MAX_MEGABYTES} MB`);
    return loadFs().readFileSync(path);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason =
      code === 'ENOENT' ? `there is no such file (the working directory is ${process.cwd()})` : message;
    throw new ArgumentError(`The sweep '${path}' cannot be read: ${reason}.`, { cause: error });
  }
}

/** Excel and PowerShell write UTF-16 with a byte order mark, or Windows-1252, as well as UTF-8. */
function decodeText(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder('utf-16le').decode(bytes);
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return new TextDecoder('utf-16be').decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}
