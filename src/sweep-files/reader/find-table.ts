/* Finds the header and the rows in a CSV file whose columns are not known in advance. */

import { groupBy } from '../../util/algorithms/collections.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { printWarning } from '../../util/cells/warn-in-cell.js';
import { type CsvRow, findSeparator, isBlank, LINE_ENDING, splitCsv } from '../../util/text/split-csv.js';
import { nameFreeColumn, unescapeFormula } from '../format-csv.js';
import { checkFieldCount, checkHeadings } from './check-shape.js';
import { parseNumber } from './parse-number.js';

export interface TextCell {
  readonly line: number;
  readonly text: string;
}

export interface TextColumn {
  readonly heading: string;
  readonly cells: readonly TextCell[];
}

export interface TextTable {
  readonly columns: readonly TextColumn[];
  /** Undefined if the file has a single column. */
  readonly separator: string | undefined;
}

interface CsvRecord extends CsvRow {
  /** Whether it is the file's first record, and begins with a quote. */
  readonly isQuotedStart: boolean;
}

/** Does not occur in text, so it leaves each line whole. */
const NO_SEPARATOR = '\0';

/** @throws ArgumentError if there is no header or no row, or a row does not match the header */
export function findTable(file: string, text: string): TextTable {
  const { all, separator } = splitTable(file, text);
  const filled = dropBlank(all);
  const start = findHeader(filled);
  const header = filled[start];
  if (header === undefined) throw new ArgumentError(`${file} is empty. Save the table again, as CSV.`);
  checkTitle(file, filled.slice(0, start + 1));
  // In a single column, an empty line is an empty cell.
  const records = separator === undefined ? all.slice(all.indexOf(header) + 1) : filled.slice(start + 1);
  if (header.cells[0] !== '' && header.cells.every((field) => field === '' || isNumber(field))) {
    throw new ArgumentError(
      `${file}, line ${header.line}: expected the names of the columns, but found only numbers. Add a first line such as nodes${separator ?? ','}time.`,
    );
  }
  if (records.length === 0)
    throw new ArgumentError(`${file} has no rows below its header, which is on line ${header.line}.`);
  for (const record of records) {
    if (separator === undefined) checkSingleField(file, record);
    else checkFieldCount(file, record, header.cells, measureWidth(header), separator);
  }
  const columns = listColumns(file, header, records);
  checkHeadings(
    file,
    header,
    columns.map(({ heading }) => heading),
  );
  return { columns, separator };
}

/** A file whose header is not split has a single column, and its commas are decimal marks or text. */
function splitTable(file: string, text: string): { all: CsvRecord[]; separator: string | undefined } {
  const separator = findSeparator(text);
  if (separator !== undefined) {
    const all = readRecords(file, text, separator);
    const filled = dropBlank(all);
    if (filled[findHeader(filled)]?.cells.length !== 1) return { all, separator };
  }
  const spaced = splitAtSpaces(text);
  if (spaced !== undefined) return { all: spaced, separator: ' ' };
  return { all: readRecords(file, trimLastLines(file, text), NO_SEPARATOR), separator: undefined };
}

const UNIT = /^([mµμun]?s|secs?|seconds?|min|[kKMG]i?B|B|bytes?|%)$/;

/** Returns the records if the header and all rows have as many words, and some column holds numbers that are not followed by their unit. */
function splitAtSpaces(text: string): CsvRecord[] | undefined {
  const records = dropBlank(
    text.split(LINE_ENDING).map((line, i) => ({
      line: i + 1,
      // The sign of a comment stays with the word that follows it.
      cells: (line.match(/^ *# +[^ ]+|"[^"]*"|[^ ]+/g) ?? []).map((word) =>
        word.trim().replace(/^"(.*)"$/, '$1'),
      ),
      isQuotedStart: false,
    })),
  );
  const start = findHeader(records);
  const width = records[start]?.cells.length ?? 0;
  const rows = records.slice(start + 1).filter(({ cells }) => !cells[0]?.startsWith('#'));
  if (width < 2 || rows.some(({ cells }) => cells.length !== width)) return undefined;
  // As in '3 nodes' or 'run 1', a word that every row repeats belongs to its number.
  const isRepeatedWord = (column: number): boolean =>
    rows.every(({ cells }) => cells[column] === rows[0]?.cells[column] && !isNumber(cells[column] ?? ''));
  if (width === 2 && rows.length > 1 && [0, 1].some(isRepeatedWord)) return undefined;
  const holdsNumbers = (column: number): boolean =>
    rows.some(({ cells }) => isNumber(cells[column] ?? '') && !UNIT.test(cells[column + 1] ?? ''));
  const hasNumbers = Array.from({ length: width }, (_, column) => holdsNumbers(column)).includes(true);
  return hasNumbers ? [...records.slice(0, start + 1), ...rows] : undefined;
}

/** Empty lines at the end of a single column may be padding or missing values. */
function trimLastLines(file: string, text: string): string {
  const trimmed = text.trimEnd();
  if (/\n\s*\n|\r\s*\r(?!\n)/.test(text.slice(trimmed.length)))
    printWarning(
      `The empty lines at the end of ${file} are left out. If they are runs without a value, write NaN in each.`,
    );
  return `${trimmed}\n`;
}

function readRecords(file: string, text: string, separator: string): CsvRecord[] {
  return splitCsv(file, text, separator).map(({ line, cells }, i) => ({
    line,
    cells: cells.map(unescapeFormula),
    isQuotedStart: i === 0 && /^ *"/.test(text),
  }));
}

/** NumPy writes its header as a comment. The sign is part of a name if it is quoted, or if another name starts with it too. */
const isCommentedOut = ({ cells: [first = '', ...others], isQuotedStart }: CsvRecord): boolean =>
  /^#( |$)/.test(first) && !isQuotedStart && !others.some((field) => field.startsWith('#'));

const dropBlank = (records: readonly CsvRecord[]): CsvRecord[] =>
  records.filter(({ cells }) => !isBlank(cells));

const isNumber = (field: string): boolean =>
  (parseNumber(field, '.') ?? parseNumber(field, ',')) !== undefined;

/** Counts the fields up to the last one that is not empty. */
const measureWidth = ({ cells }: CsvRecord): number => cells.findLastIndex((field) => field !== '') + 1;

/** Returns the index of the header. Titles and comments may precede it, which are narrower than the table or start with #. */
function findHeader(records: readonly CsvRecord[]): number {
  const [usual = []] = [...groupBy(records, measureWidth).values()].sort((a, b) => b.length - a.length);
  const width = usual[0] === undefined ? 0 : measureWidth(usual[0]);
  const hasNumber = (record: CsvRecord | undefined): boolean => record?.cells.some(isNumber) ?? true;
  const isComment = (record: CsvRecord, i: number): boolean =>
    isCommentedOut(record) && !hasNumber(records[i + 1]);
  const index = records.findIndex((record, i) => measureWidth(record) >= width && !isComment(record, i));
  if (index <= 0) return 0;
  // Rows may be wider than their header by mistake, and must not pass for it.
  const { cells } = records[index] as CsvRecord;
  const isBelowTitle =
    width > 2 && measureWidth(records[index - 1] as CsvRecord) === 1 && !isNumber(cells[0] ?? '');
  // Without numbers, only padding tells a title of several fields from a header that is too short.
  const above = records[index - 1] as CsvRecord;
  const mayBeRow =
    hasNumber(records[index]) ||
    (!records.some(hasNumber) && measureWidth(above) > 1 && above.cells.length < width);
  return mayBeRow && !isBelowTitle ? index - 1 : index;
}

/**
 * A program that has gained a column may go on appending to its file. Its first table must not be skipped as a title.
 *
 * @param records those up to the header
 */
function checkTitle(file: string, records: readonly CsvRecord[]): void {
  const header = records.at(-1) as CsvRecord;
  const above = records.slice(0, -1);
  const first = above.find((record, i) => {
    const next = above[i + 1];
    if (next === undefined || next.cells[0]?.startsWith('#')) return false;
    const isHeader = !record.cells.some(isNumber) && measureWidth(record) >= measureWidth(next);
    return (
      isHeader && (next.cells.some(isNumber) || record.cells.every((name) => header.cells.includes(name)))
    );
  });
  if (first !== undefined || above.some(({ cells }) => cells.length > 1 && cells.every(isNumber))) {
    throw new ArgumentError(
      `${file}, line ${header.line}: a second table with other columns starts here. Put each table in a file of its own. If the lines above are only notes, remove them or start each with #.`,
    );
  }
  // Several lines of words may be a title or a table.
  if (above.filter(({ cells }) => !cells[0]?.startsWith('#')).length > 1) {
    printWarning(
      `The lines above line ${header.line} of ${file} are left out. If they are a table, put it in a file of its own. If they are notes, start each with #.`,
    );
  }
}

/** In a file with spaces between its fields, `3 100` would pass for a number with a thousands separator. */
function checkSingleField(file: string, { line, cells: [text = ''] }: CsvRecord): void {
  if (!/\d +[-.]?\d/.test(text) || !text.split(/ +/).some(isNumber)) return;
  throw new ArgumentError(
    `${file}, line ${line}: ${formatValue(text)} seems to have spaces between its fields, but the header and the rows have different numbers of them. Separate them with commas, semicolons or tabs.`,
  );
}

/** Leaves out empty padding, and the row numbers of pandas and R. Any other row labels become the column `index`. */
function listColumns(file: string, header: CsvRecord, records: readonly CsvRecord[]): TextColumn[] {
  const isUnnamed = (heading: string): boolean => /^(Unnamed: \d+(\.\d+)?)?$/.test(heading);
  const taken = [...header.cells];
  const firstNamed = header.cells.findIndex((heading) => !isUnnamed(heading));
  return header.cells.flatMap((heading, i) => {
    const cells = records.map(({ line, cells }) => ({ line, text: cells[i] ?? '' }));
    // In '# of nodes', the sign is a word.
    if (!isUnnamed(heading))
      return [
        { heading: i === 0 && isCommentedOut(header) ? heading.replace(/^# +(?!of )/, '') : heading, cells },
      ];
    const filled = cells.find(({ text }) => text !== '');
    if (filled === undefined) return [];
    if (i < firstNamed) {
      const isCounter = [0, 1].some((first) => cells.every(({ text }, row) => text === String(first + row)));
      if (isCounter) return [];
      taken.push(nameFreeColumn('index', taken));
      return [{ heading: taken.at(-1) as string, cells }];
    }
    throw new ArgumentError(
      `${file}, line ${filled.line}: column ${i + 1} holds ${formatValue(filled.text)}, but has no name on line ${header.line}. Name the column, or remove the value.`,
    );
  });
}
