/* Finds the header and the rows in a CSV file whose columns are not known in advance. */
import { formatValue } from '../../util/argument-checks.js';
import { groupBy } from '../../util/collections.js';
import { ArgumentError } from '../../util/errors.js';
import { printWarning } from '../../util/warn-in-cell.js';
import { nameFreeColumn, unescapeFormula } from '../format-csv.js';
import { parseNumber } from './parse-number.js';
import {
  type CsvRecord,
  checkFieldCount,
  checkHeadings,
  DELIMITERS,
  HEAD_LENGTH,
  isBlank,
  splitRecords,
  trimQuotedFields,
} from './split-csv.js';

export interface TextCell {
  readonly location: string;
  readonly text: string;
}

export interface TextColumn {
  readonly heading: string;
  readonly cells: readonly TextCell[];
}

export interface TextTable {
  readonly columns: readonly TextColumn[];
  /** Undefined if the file has a single column. */
  readonly delimiter: string | undefined;
}

/** Does not occur in text, so it leaves each line whole. */
const NO_DELIMITER = '\0';

/** @throws ArgumentError if there is no header or no row, or a row does not match the header */
export function findTable(file: string, content: string): TextTable {
  // Excel's way of naming the delimiter. Its line break stays, so that the lines keep their numbers.
  const [hint = '', named] = /^"?sep=([\t;,|: ])"?[\t;,]*(?=[\r\n])/i.exec(content) ?? [];
  // Python's csv module ends lines in this way on Windows, unless the file is opened with newline=''.
  const text = content.slice(hint.length).replaceAll('\r\r\n', '\n');
  const delimiter = named ?? detectDelimiter(text.slice(0, HEAD_LENGTH));
  const all = readRecords(
    delimiter === undefined ? trimLastLines(file, text) : text,
    delimiter ?? NO_DELIMITER,
    (line) => {
      throw new ArgumentError(
        `${file}, line ${line}: a field starts with a quote ("), but does not end with one. Close the quote, and double any quote inside the field.`,
      );
    },
  );
  const filled = dropBlank(all);
  const start = findHeader(filled);
  const header = filled[start];
  if (header === undefined) throw new ArgumentError(`${file} is empty. Save the table again, as CSV.`);
  checkTitle(file, filled.slice(0, start + 1));
  // In a single column, an empty line is an empty cell.
  const records = delimiter === undefined ? all.slice(all.indexOf(header) + 1) : filled.slice(start + 1);
  if (header.fields[0] !== '' && header.fields.every((field) => field === '' || isNumber(field))) {
    throw new ArgumentError(
      `${file}, ${header.location}: expected the names of the columns, but found only numbers. Add a first line such as nodes${delimiter ?? ','}time.`,
    );
  }
  if (records.length === 0)
    throw new ArgumentError(`${file} has no rows below its header, which is on ${header.location}.`);
  for (const record of records) {
    if (delimiter === undefined) checkSingleField(file, record);
    else checkFieldCount(file, record, header.fields, measureWidth(header), delimiter);
  }
  const columns = listColumns(file, header, records);
  checkHeadings(
    file,
    header,
    columns.map(({ heading }) => heading),
  );
  return { columns, delimiter };
}

/** Empty lines at the end of a single column may be padding or missing values. */
function trimLastLines(file: string, text: string): string {
  const trimmed = text.trimEnd();
  if (/\n\s*\n|\r\s*\r/.test(text.slice(trimmed.length)))
    printWarning(
      `The empty lines at the end of ${file} are left out. If they are runs without a value, write NaN in each.`,
    );
  return `${trimmed}\n`;
}

/** Returns the records without the spaces around their fields. */
function readRecords(text: string, delimiter: string, onStrayQuote?: (line: number) => void): CsvRecord[] {
  const trimmed = trimQuotedFields(text, delimiter, onStrayQuote);
  return splitRecords(trimmed, delimiter).map(({ location, fields }, i) => ({
    location,
    fields: fields.map((field) => unescapeFormula(field.trim())),
    isQuotedStart: i === 0 && trimmed.startsWith('"'),
  }));
}

/** NumPy writes its header as a comment. The sign is part of a name if it is quoted, or if another name starts with it too. */
const isCommentedOut = ({ fields: [first = '', ...others], isQuotedStart }: CsvRecord): boolean =>
  /^#( |$)/.test(first) && !isQuotedStart && !others.some((field) => field.startsWith('#'));

const dropBlank = (records: readonly CsvRecord[]): CsvRecord[] =>
  records.filter(({ fields }) => !isBlank(fields));

const isNumber = (field: string): boolean =>
  (parseNumber(field, '.') ?? parseNumber(field, ',')) !== undefined;

/** Counts the fields up to the last one that is not empty. */
const measureWidth = ({ fields }: CsvRecord): number => fields.findLastIndex((field) => field !== '') + 1;

/** Chooses the delimiter that splits the header, and gives the most records as many fields. */
function detectDelimiter(head: string): string | undefined {
  const scores = DELIMITERS.map((delimiter) => {
    const records = dropBlank(readRecords(head, delimiter));
    const table = records.slice(findHeader(records));
    const width = table[0]?.fields.length ?? 0;
    return width > 1 ? table.filter(({ fields }) => fields.length === width).length : 0;
  });
  const best = Math.max(...scores);
  return best === 0 ? undefined : DELIMITERS[scores.indexOf(best)];
}

/** Returns the index of the header. Titles and comments may precede it, which are narrower than the table or start with #. */
function findHeader(records: readonly CsvRecord[]): number {
  const [usual = []] = [...groupBy(records, measureWidth).values()].sort((a, b) => b.length - a.length);
  const width = usual[0] === undefined ? 0 : measureWidth(usual[0]);
  const hasNumber = (record: CsvRecord | undefined): boolean => record?.fields.some(isNumber) ?? true;
  const isComment = (record: CsvRecord, i: number): boolean =>
    isCommentedOut(record) && !hasNumber(records[i + 1]);
  const index = records.findIndex((record, i) => measureWidth(record) >= width && !isComment(record, i));
  if (index <= 0) return 0;
  // Rows may be wider than their header by mistake, and must not pass for it.
  const { fields } = records[index] as CsvRecord;
  const isBelowTitle =
    width > 2 && measureWidth(records[index - 1] as CsvRecord) === 1 && !isNumber(fields[0] ?? '');
  // Without numbers, only padding tells a title of several fields from a header that is too short.
  const above = records[index - 1] as CsvRecord;
  const mayBeRow =
    hasNumber(records[index]) ||
    (!records.some(hasNumber) && measureWidth(above) > 1 && above.fields.length < width);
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
    if (next === undefined || next.fields[0]?.startsWith('#')) return false;
    const isHeader = !record.fields.some(isNumber) && measureWidth(record) >= measureWidth(next);
    return (
      isHeader && (next.fields.some(isNumber) || record.fields.every((name) => header.fields.includes(name)))
    );
  });
  if (first !== undefined || above.some(({ fields }) => fields.length > 1 && fields.every(isNumber))) {
    throw new ArgumentError(
      `${file}, ${header.location}: a second table with other columns starts here. Put each table in a file of its own. If the lines above are only notes, remove them or start each with #.`,
    );
  }
  // Several lines of words may be a title or a table.
  if (above.filter(({ fields }) => !fields[0]?.startsWith('#')).length > 1) {
    printWarning(
      `The lines above ${header.location} of ${file} are left out. If they are a table, put it in a file of its own. If they are notes, start each with #.`,
    );
  }
}

/** In a file with spaces between its fields, `3 100` would pass for a number with a thousands separator. */
function checkSingleField(file: string, { location, fields: [text = ''] }: CsvRecord): void {
  if (!/\d +[-.]?\d/.test(text) || !text.split(/ +/).some(isNumber)) return;
  throw new ArgumentError(
    `${file}, ${location}: ${formatValue(text)} seems to have spaces between its fields. Separate them with commas, semicolons or tabs.`,
  );
}

/** Leaves out empty padding, and the row numbers of pandas and R. Any other row labels become the column `index`. */
function listColumns(file: string, header: CsvRecord, records: readonly CsvRecord[]): TextColumn[] {
  const isUnnamed = (heading: string): boolean => /^(Unnamed: \d+(\.\d+)?)?$/.test(heading);
  const taken = [...header.fields];
  const firstNamed = header.fields.findIndex((heading) => !isUnnamed(heading));
  return header.fields.flatMap((heading, i) => {
    const cells = records.map(({ location, fields }) => ({ location, text: fields[i] ?? '' }));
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
      `${file}, ${filled.location}: column ${i + 1} holds ${formatValue(filled.text)}, but has no name on ${header.location}. Name the column, or remove the value.`,
    );
  });
}
