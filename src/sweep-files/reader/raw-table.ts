import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { quoteString } from '../../util/format-text.js';
import type { Provenance } from '../tabulate-sweep.js';

/** A number where the format has types; otherwise text, which is '' for an empty cell. */
export type Cell = number | string;

export interface TableRow {
  /** For errors: 'line 5' or 'row 4'. */
  readonly location: string;
  readonly cells: ReadonlyMap<string, Cell>;
}

/** The content of a sweep file of any format, before its values are checked. */
export interface Table {
  readonly file: string;
  readonly headings: readonly string[];
  readonly rows: readonly TableRow[];
  readonly decimalMark: '.' | ',';
  readonly provenance: Provenance | undefined;
  /** The file that the provenance comes from, if that is a separate one. */
  readonly metadataFile?: string;
}

export const RESTORE = 'Restore the file, or run the sweep again.';

export const getCell = ({ cells }: TableRow, heading: string): Cell => cells.get(heading) ?? '';

/** @throws ArgumentError that names the line, the value and the fix */
export function rejectCell(
  { file }: Pick<Table, 'file'>,
  row: TableRow,
  heading: string,
  expected: string,
  fix = 'Correct the row, or run the sweep again.',
): never {
  const cell = getCell(row, heading);
  throw new ArgumentError(
    `${file}, ${row.location}: ${heading} must be ${expected}, but is ${cell === '' ? 'empty' : formatValue(cell)}. ${fix}`,
  );
}

/** What to do when the rows disagree with the provenance. */
export const suggestMetadataFix = ({ metadataFile }: Table): string =>
  metadataFile === undefined
    ? RESTORE
    : `Restore the table or, if you changed it on purpose, remove ${metadataFile}.`;

export const suggestReadRows = (file: string): string =>
  `To read any other table, use readRows(${quoteString(file)}).`;
