import { findUnproven, printNotice } from '../engines/built-ins/unproven-results.js';
import { formatValue } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { expandPath } from '../util/files/user-path.js';
import { decodeFile } from '../util/text/decode-text.js';
import { assembleSweep } from './reader/assemble-sweep.js';
import { parseCsvTable } from './reader/parse-csv.js';
import { parseJsonTable } from './reader/parse-json.js';
import { parseParquetTable } from './reader/parse-parquet.node.js';
import { isParquet, loadFs, readBytes } from './reader/read-file.node.js';
import type { RecordedSweep } from './recorded-types.js';

/** A function, because `import.meta.url` is not a usable base in a browser script. */
const getDataFolder = (): URL => new URL('../../data/', import.meta.url);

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
 * saved it. For any other table, use `readRows`.
 *
 * Without metadata, the parameters are the columns before `outcome`, and `until` is absent. Numeric parameters are then sorted,
 * and other values and the outcomes keep the order of the rows. With metadata, rounded parameters are restored.
 *
 * A file may have up to 100 MB and 1,500,000 rows. Parquet must be uncompressed, or compressed with Snappy.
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
  const given = typeof name === 'string' ? `'${name}'` : formatValue(name);
  throw new ArgumentError(
    `There is no recorded sweep ${given}. The built-in ones are ${names.join(', ')}. To load your own, give its path, such as 'out/sweep.csv'.`,
  );
}

/** Parses the text of a CSV file and of its metadata file. */
export function parseRecorded(file: string, csv: string, metadata?: string): RecordedSweep {
  return assembleSweep(parseCsvTable(file, csv, metadata));
}

/** Loads a sweep file. The content decides the format, since `--format` allows any extension. */
export function loadSweepFile(path: string): RecordedSweep {
  const bytes = readBytes(path, 'sweep');
  if (isParquet(bytes)) return assembleSweep(parseParquetTable(path, bytes));
  const text = decodeFile(path, bytes);
  if (/\.json$/i.test(path) || /^\s*\{\s*"/.test(text)) return assembleSweep(parseJsonTable(path, text));
  const metadata = `${path}-metadata.json`;
  return parseRecorded(
    path,
    text,
    loadFs().existsSync(metadata) ? decodeFile(metadata, readBytes(metadata, 'sweep')) : undefined,
  );
}
