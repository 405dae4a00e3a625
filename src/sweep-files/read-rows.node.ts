import {
  checkArray,
  checkOptionNames,
  checkString,
  formatValue,
  invalidArgument,
} from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { expandPath } from '../util/files/user-path.js';
import { decodeFile } from '../util/text/decode-text.js';
import { checkTotals } from './reader/check-totals.js';
import { findTable } from './reader/find-table.js';
import { parseColumns } from './reader/parse-columns.js';
import { isParquet, readBytes } from './reader/read-file.node.js';

/** A row of a CSV file. The compiler cannot know the file's columns, so it accepts any use of them. */
// biome-ignore lint/suspicious/noExplicitAny: `row.nodes > 3` must compile without a cast.
export type FileRow = { [column: string]: any };

export interface ReadRowsOptions {
  /** The decimal mark. Default: the one that the file's numbers show. */
  readonly decimal?: '.' | ',';
  /** The columns to keep as text, such as labels of which some look like numbers. */
  readonly text?: readonly string[];
}

/** Each cell is an object while it is read, so the limit is lower than that of a sweep. */
const MAX_MEGABYTES = 20;

/**
 * Reads a CSV file, as spreadsheets, pandas and `table` save it, into rows for the charts and for `table`. The header names the
 * columns. A column holds numbers, booleans or text. `25%` is 0.25, and a missing number, such as an empty cell or NA, is NaN.
 *
 * The separator is a tab, a semicolon, a comma or `|`: the one that splits the most consecutive lines, unless a first line such as
 * `sep=;` names it. Without any of them, spaces separate the columns, as in the files of NumPy and gnuplot, if all lines have as many
 * words and some are numbers. The encoding is UTF-8, or UTF-16 with a byte order mark. In Excel, save as "CSV UTF-8".
 *
 * | In the file | Result |
 * | --- | --- |
 * | a title above the header, empty rows and columns, spaces around a field | left out |
 * | `# ` before the header, as NumPy writes it | dropped; quote the name to keep it |
 * | an empty line in a file of one column | a missing value |
 * | the unnamed index of pandas or R | left out if it counts the rows from 0 or 1; otherwise the column `index` |
 * | `0,25`, `25%`, `2.5E-01`, `1,250.5`, `inf` | numbers |
 * | `True`, `FALSE` | booleans |
 * | an empty cell, `NaN`, `NA`, `#N/A`, `None`, `null` or a dash | `NaN` among numbers; `null` among booleans; unchanged among text |
 * | `1,250`, or `1.250` between semicolons or tabs | read as the file's other numbers suggest, or as the option `decimal` says |
 * | dates, and numbers that all have a unit such as `12 ms` | text |
 *
 * @param path relative to the notebook, or to the working directory of a script. The file may have up to 20 MB.
 * @throws ArgumentError if the file cannot be read or is not Unicode, a row does not match the header, a word stands in a column
 *   of numbers, a number can be read in two ways, or the last row holds totals; it names the line and the column
 * @example
 * await table([{ nodes: 3, time: 12.5 }, { nodes: 5, time: 14 }]).save('measured.csv');
 * const rows = readRows('measured.csv');
 * rows.map((row) => row.time)   // [12.5, 14]
 * show(curve(rows, { x: 'nodes', y: 'time' }));
 */
export function readRows<Row extends object = FileRow>(path: string, options: ReadRowsOptions = {}): Row[] {
  const file = expandPath(checkString('path of readRows()', path));
  checkOptionNames('readRows()', options, ['decimal', 'text']);
  const { decimal, text = [] } = options;
  if (decimal !== undefined && decimal !== '.' && decimal !== ',')
    throw invalidArgument('decimal of readRows()', "'.' or ','", decimal);
  checkArray('text of readRows()', text);

  const table = findTable(file, readText(file));
  const headings = table.columns.map(({ heading }) => heading);
  for (const name of text) {
    if (headings.includes(name)) continue;
    throw new ArgumentError(
      `\`text\` of readRows() names ${formatValue(name)}, but the columns of ${file} are ${headings.join(', ')}.`,
    );
  }
  const columns = parseColumns(file, table, text, decimal);
  checkTotals(file, table, columns, text);
  return (columns[0] ?? []).map(
    (_, row) => Object.fromEntries(headings.map((heading, i) => [heading, columns[i]?.[row]])) as Row,
  );
}

function readText(file: string): string {
  const bytes = readBytes(file, 'file', MAX_MEGABYTES);
  const text = isParquet(bytes) ? undefined : decodeFile(file, bytes);
  if (text !== undefined && !/^\s*(\[\s*)?\{\s*"/.test(text)) return text;
  throw new ArgumentError(
    `${file} is not a CSV file. Save the table as CSV in UTF-8. To load a sweep from JSON or Parquet, use recorded.`,
  );
}
