/** Writes marks into the text of an overrides file. The class page runs this in the browser. */
import { dsvFormat } from 'd3-dsv';
import { ArgumentError } from '../../util/errors.js';
import { SEPARATOR_HINT } from '../../util/split-csv.js';
import { normalizeName } from '../submissions/student-names.js';
import {
  ALL_COLUMNS,
  type Column,
  escapeFormula,
  formatRowKey,
  isPasted,
  nameCells,
  normalizeTitle,
  type RowTarget,
  readTarget,
  unescapeFormula,
} from './override-rows.js';
import { parseTable } from './parse-table.js';

export interface OverrideEdit extends RowTarget {
  /** The new text of these columns. */
  readonly cells: Partial<Record<Column, string>>;
  /** How the rows that the grader has seen spell this target. */
  readonly spellings: readonly string[];
}

/**
 * Applies edits to the rows that they are about, and appends the others. All other rows and columns, the title and the
 * separator stay as they are.
 *
 * @param name the file's name, for errors
 * @throws ArgumentError if the text is not a table of overrides
 */
export function editOverrides(text: string, name: string, edits: readonly OverrideEdit[]): string {
  const table = parseTable(text.trim() === '' ? ALL_COLUMNS.join() : text, name, ALL_COLUMNS);
  const lines = table.rows.map(({ cells }) => [...cells]);
  const at = lines.findIndex((cells) => cells.map(normalizeTitle).includes('student'));
  const header = lines[at];
  if (header === undefined) throw new ArgumentError(`'${name}' has no column named student.`);
  const oldTitles = header.map(normalizeTitle);
  const body = lines.slice(at + 1).filter((cells) => cells.map(normalizeTitle).join() !== oldTitles.join());

  const isNeeded = (column: Column): boolean =>
    !['extension', 'days late'].includes(column) ||
    body.some(isPasted) ||
    edits.some(({ cells }) => column in cells);
  const added = ALL_COLUMNS.filter((column) => !oldTitles.includes(column) && isNeeded(column));
  const titles = [...oldTitles, ...added];
  const write = (row: string[], cells: OverrideEdit['cells']): void => {
    for (const [column, value] of Object.entries(cells))
      if (titles.includes(column)) row[titles.indexOf(column)] = value;
  };
  const rows = body.map((cells) => {
    const named = nameCells(cells, oldTitles, table.separator);
    const row = titles.map((_, i) => (isPasted(cells) ? '' : (cells[i] ?? '')));
    write(row, named);
    return { row, spelling: formatRowKey(readTarget(named)), key: normalizeKey(readTarget(named)) };
  });

  for (const edit of edits) {
    const { student, notebook = '', id, cells, spellings } = edit;
    const key = normalizeKey(edit);
    // A row that names an assignment need not name its notebook.
    const keys = id ? [key, normalizeKey({ student, notebook: '', id })] : [key];
    const [first, ...others] = rows.filter(
      (one) => keys.includes(one.key) || spellings.includes(one.spelling),
    );
    const row = first?.row ?? titles.map(() => '');
    if (first === undefined) {
      write(row, escapeCells({ student, notebook, assignment: id ? `#${id}` : '' }));
      rows.push({ row, spelling: '', key });
    }
    write(row, escapeCells(cells));
    // The grader refuses two rows that disagree.
    for (const other of others)
      write(
        other.row,
        mapCells(cells, () => ''),
      );
  }

  const all = [...lines.slice(0, at), [...header, ...added], ...rows.map(({ row }) => row)];
  const hint = SEPARATOR_HINT.exec(text)?.[0] ?? '';
  return `${hint && `${hint}\n`}${dsvFormat(table.separator).formatRows(all)}\n`;
}

/** Recognizes the usual spellings in a row that was typed after the page was made. */
const normalizeKey = ({ student, notebook = '', id = '' }: RowTarget): string =>
  formatRowKey({
    student: unescapeFormula(student).normalize(),
    notebook: normalizeName(unescapeFormula(notebook).replace(/\.ipynb$/i, '')),
    id: id.replace(/^#/, ''),
  });

const mapCells = (cells: OverrideEdit['cells'], map: (text: string) => string): OverrideEdit['cells'] =>
  Object.fromEntries(Object.entries(cells).map(([column, text]) => [column, map(text)]));

const escapeCells = (cells: OverrideEdit['cells']): OverrideEdit['cells'] =>
  mapCells(cells, (text) => escapeFormula(text.trim()));
