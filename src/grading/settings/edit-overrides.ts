/** Writes marks into the text of an overrides file. The class page runs this in the browser, and the grader on its downloads. */

import { dsvFormat } from 'd3-dsv';
import { distinct, groupBy } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { SEPARATOR_HINT } from '../../util/text/split-csv.js';
import { parseTable } from '../text/parse-table.js';
import { normalizeName } from '../text/student-names.js';
import {
  ALL_COLUMNS,
  type Column,
  DAYS_UNIT,
  escapeFormula,
  formatRowKey,
  isPasted,
  nameCells,
  normalizeTitle,
  type Override,
  POINTS_UNIT,
  parseAmount,
  type RowTarget,
  readTarget,
  unescapeFormula,
} from './override-rows.js';

export type Cells = Partial<Record<Column, string>>;

export interface OverrideEdit extends RowTarget {
  /** The new text of these columns. */
  readonly cells: Cells;
  /** The values that the marker has seen in them: the file's, and then each one that they saved earlier. */
  readonly replaces: readonly Cells[];
  /** Whether the file's mark was for an earlier version of the answer. Entering the same points is then a decision too. */
  readonly isReopened?: boolean;
  /** How the rows that the grader has seen spell this target. */
  readonly spellings: readonly string[];
}

/** Creates the edit that replaces some cells of a row that the grader has read. */
export const createEdit = (row: Override, cells: Cells): OverrideEdit => ({
  ...row,
  cells,
  replaces: [
    { points: String(row.points ?? ''), 'days late': String(row.daysLate ?? ''), comment: row.comment ?? '' },
  ],
  spellings: [row.spelling],
});

/**
 * Applies edits to the rows that they are about, and appends the others. All other rows and columns, the title and the
 * separator stay as they are. An edit that contradicts a value which its marker has not seen gets a second row, so that the
 * grader asks which one to keep.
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
  const body = table.rows
    .slice(at + 1)
    .filter(({ cells }) => cells.map(normalizeTitle).join() !== oldTitles.join());

  const isNeeded = (column: Column): boolean =>
    !['extension', 'days late'].includes(column) ||
    body.some(({ cells }) => isPasted(cells)) ||
    edits.some(({ cells }) => column in cells);
  const added = ALL_COLUMNS.filter((column) => !oldTitles.includes(column) && isNeeded(column));
  const titles = [...oldTitles, ...added];
  const write = (row: string[], cells: Cells): void => {
    for (const [column, value] of Object.entries(cells))
      if (titles.includes(column)) row[titles.indexOf(column)] = value;
  };
  const rows = body.map(({ line, cells }) => {
    const named = locateError(name, line, () => nameCells(cells, oldTitles, table.separator));
    const row = titles.map((_, i) => (isPasted(cells) ? '' : (cells[i] ?? '')));
    write(row, named);
    return { row, spelling: formatRowKey(readTarget(named)), key: normalizeKey(readTarget(named)) };
  });

  for (const edit of edits) {
    const { student, notebook = '', id, spellings } = edit;
    const key = normalizeKey(edit);
    const keys = listKeys(edit);
    const matching = rows.filter((one) => keys.includes(one.key) || spellings.includes(one.spelling));
    const present = matching.map(({ row }) => Object.fromEntries(titles.map((title, i) => [title, row[i]])));
    const cells = matching.length === 0 ? undefined : mergeCells(edit, present);
    const [first, ...others] = matching;
    if (first === undefined || cells === undefined) {
      const row = titles.map(() => '');
      write(row, escapeCells({ student, notebook, assignment: id ? `#${id}` : '', ...edit.cells }));
      if (Object.values(edit.cells).some(Boolean)) rows.push({ row, spelling: '', key });
      continue;
    }
    write(first.row, escapeCells(cells));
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

function readRows(text: string, name: string): Record<Column, string>[] {
  if (text.trim() === '') return [];
  const { rows, separator } = parseTable(text, name, ALL_COLUMNS);
  const at = rows.findIndex(({ cells }) => cells.map(normalizeTitle).includes('student'));
  const titles = rows[at]?.cells.map(normalizeTitle) ?? [];
  return rows
    .slice(at + 1)
    .filter(({ cells }) => at !== -1 && cells.map(normalizeTitle).join() !== titles.join())
    .map(({ line, cells }) => locateError(name, line, () => nameCells(cells, titles, separator)));
}

/** Lists what the rows of an overrides file are about, as they spell it. */
export const listRowTargets = (text: string, name: string): RowTarget[] =>
  readRows(text, name)
    .map(readTarget)
    .filter(({ student }) => student !== '');

/** Returns a function that lists the values which an overrides file has for a target in one column. */
export function indexOverrides(
  text: string,
  name: string,
): (target: Omit<OverrideEdit, 'cells' | 'replaces'>, column: Column) => string[] {
  const rows = readRows(text, name);
  const byKey = groupBy(rows, (row) => normalizeKey(readTarget(row)));
  const bySpelling = groupBy(rows, (row) => formatRowKey(readTarget(row)));
  return (target, column) => {
    const matching = [
      ...listKeys(target).map((key) => byKey.get(key)),
      ...target.spellings.map((key) => bySpelling.get(key)),
    ];
    return distinct(matching.flatMap((some = []) => some.map((row) => readCell(row, column)))).filter(
      Boolean,
    );
  };
}

/** A row that names an assignment need not name its notebook. */
const listKeys = (target: RowTarget): string[] =>
  (target.id ? [target, { ...target, notebook: '' }] : [target]).map(normalizeKey);

function locateError<Value>(name: string, line: number, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof ArgumentError)) throw error;
    throw new ArgumentError(`In '${name}': line ${line}: ${error.message}`);
  }
}

/** Combines an edit with what was typed into its rows meanwhile. Returns undefined if both set a cell to different values. */
function mergeCells(
  { cells, replaces, isReopened }: OverrideEdit,
  rows: readonly Cells[],
): Cells | undefined {
  const presentId = rows.find(({ points }) => points)?.['answer id'] ?? '';
  // Once this version has points, they are no longer the earlier mark, even if they equal it.
  const isMarkedAgain = isReopened && presentId === cells['answer id'];
  const merged = { ...cells };
  for (const column of ['points', 'days late', 'comment'] as const) {
    if (!(column in cells)) continue;
    const wanted = readCell(cells, column);
    const seen = replaces
      .slice(isMarkedAgain && column === 'points' ? 1 : 0)
      .map((one) => readCell(one, column));
    const [present = '', another] = new Set(rows.map((row) => readCell(row, column)).filter(Boolean));
    if (another !== undefined) return undefined;
    if (seen.includes(present)) continue;

    if (present === wanted) {
      // Equal points for different versions of the answer may be worth different grades.
      if (column === 'points' && presentId !== '' && presentId !== cells['answer id']) return undefined;
    } else if (wanted === '' || (seen.length > 0 && seen.every((value) => value === wanted))) {
      merged[column] = present;
      if (column === 'points') merged['answer id'] = presentId;
    } else if (present !== '') return undefined;
  }
  return merged;
}

/** Reads a cell in one spelling, since a spreadsheet may have turned 2.5 into 2,50. */
function readCell(cells: Cells, column: Column): string {
  const text = (cells[column] ?? '').trim();
  if (column === 'comment') return unescapeFormula(text);
  const amount = parseAmount(text, column === 'points' ? POINTS_UNIT : DAYS_UNIT);
  return Number.isFinite(amount) ? String(amount) : text;
}

/** Recognizes the usual spellings in a row that was typed after the page was made. */
const normalizeKey = ({ student, notebook = '', id = '' }: RowTarget): string =>
  formatRowKey({
    student: unescapeFormula(student).normalize(),
    notebook: normalizeName(unescapeFormula(notebook).replace(/\.ipynb$/i, '')),
    id: id.replace(/^#/, ''),
  });

const mapCells = (cells: Cells, map: (text: string) => string): Cells =>
  Object.fromEntries(Object.entries(cells).map(([column, text]) => [column, map(text)]));

const escapeCells = (cells: Cells): Cells => mapCells(cells, (text) => escapeFormula(text.trim()));
