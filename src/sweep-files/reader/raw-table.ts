import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { quoteString } from '../../util/text/format-text.js';
import type { Provenance } from '../tabulate-sweep.js';

/** A number where the format has types; otherwise text, which is '' for an empty cell. */
export type Cell = number | string;

/** What the rows of a file share. */
export interface RowLayout {
  /** What errors call a row. */
  readonly unit: 'line' | 'row';
  /** The index of each heading's cell. */
  readonly columns: ReadonlyMap<string, number>;
}

/** A file may have a million rows, so each holds no more than its cells. */
export interface TableRow {
  readonly layout: RowLayout;
  /** Its line or its number, from 1. */
  readonly position: number;
  readonly cells: readonly Cell[];
}

export const createLayout = (unit: RowLayout['unit'], headings: readonly string[]): RowLayout => ({
  unit,
  columns: new Map(headings.map((heading, i) => [heading, i])),
});

/** For errors: 'line 5' or 'row 4'. */
export const locateRow = ({ layout, position }: TableRow): string => `${layout.unit} ${position}`;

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

export const getCell = ({ layout, cells }: TableRow, heading: string): Cell =>
  cells[layout.columns.get(heading) ?? cells.length] ?? '';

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
    `${file}, ${locateRow(row)}: ${heading} must be ${expected}, but is ${cell === '' ? 'empty' : formatValue(cell)}. ${fix}`,
  );
}

/** What to do when the rows disagree with the provenance. */
export const suggestMetadataFix = ({ metadataFile }: Table): string =>
  metadataFile === undefined
    ? RESTORE
    : `Restore the table or, if you changed it on purpose, remove ${metadataFile}.`;

export const suggestReadRows = (file: string): string =>
  `To read any other table, use readRows(${quoteString(file)}).`;
