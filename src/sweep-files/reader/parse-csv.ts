import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { type CsvRow, findSeparator, isBlank, splitCsv } from '../../util/text/split-csv.js';
import { parseHeading, RESULTS } from '../columns.js';
import { unescapeFormula } from '../format-csv.js';
import { checkFieldCount, checkHeadings } from './check-shape.js';
import { parseMetadata } from './parse-json.js';
import { parseNumber } from './parse-number.js';
import {
  createLayout,
  getCell,
  RESTORE,
  rejectCell,
  suggestReadRows,
  type Table,
  type TableRow,
} from './raw-table.js';

/** Parses a CSV file as we wrote it, or as a spreadsheet saved it again. */
export function parseCsvTable(file: string, text: string, metadata?: string): Table {
  const separator = findSeparator(text, Object.keys(RESULTS)) ?? ',';
  const all = splitCsv(file, text, separator, { keepSpaces: true }).filter(({ cells }) => !isBlank(cells));
  const header = findHeader(file, all, separator);
  // Spaces may be part of a name, so they are removed only if our own headings have them too.
  const isPadded = Object.keys(RESULTS).some(
    (name) => !header.cells.includes(name) && header.cells.some((cell) => cell.trim() === name),
  );
  const clean = (cell: string): string => unescapeFormula(isPadded ? cell.trim() : cell);
  const columns = restoreCase(header.cells.map(clean));
  // A column without a heading is padding, or the row index of pandas or R.
  const headings = columns.filter((heading) => heading.trim() !== '');
  checkHeadings(file, header, headings);
  // Some programs omit an empty last field, which `exact` often is.
  const minFields = columns.findLastIndex((heading) => heading !== '' && heading !== 'exact') + 1;
  const layout = createLayout('line', columns);
  const rows = all.slice(all.indexOf(header) + 1).map((row) => {
    checkFieldCount(file, row, columns, minFields, separator);
    return { layout, position: row.line, cells: row.cells.map(clean) };
  });
  const decimalMark = detectDecimalMark({ file, headings, rows }, separator);
  const metadataFile = `${file}-metadata.json`;
  const provenance = metadata === undefined ? undefined : parseMetadata(metadataFile, metadata);
  trimStraySpaces(rows, provenance);
  return { file, headings, rows, decimalMark, provenance, metadataFile };
}

/** Removes the spaces around a name that the metadata or another row spells without them. */
function trimStraySpaces(
  rows: readonly { readonly cells: string[] }[],
  provenance: Table['provenance'],
): void {
  const isPadded = (cell: string): boolean => cell !== cell.trim() && cell.trim() !== '';
  const padded = rows.filter(({ cells }) => cells.some(isPadded));
  const wanted = new Set(padded.flatMap(({ cells }) => cells.filter(isPadded).map((cell) => cell.trim())));
  const names = new Set<unknown>([
    ...(provenance?.outcomes ?? []),
    ...Object.values(provenance?.parameters ?? {}).flat(),
    ...rows.flatMap(({ cells }) => cells.filter((cell) => wanted.has(cell))),
  ]);
  for (const { cells } of padded) {
    for (const [i, cell] of cells.entries())
      if (isPadded(cell) && !names.has(cell) && names.has(cell.trim())) cells[i] = cell.trim();
  }
}

/** A header has at least two of our headings. A title may precede it. */
function findHeader(file: string, rows: readonly CsvRow[], separator: string): CsvRow {
  const [first] = rows;
  if (first === undefined) throw new ArgumentError(`${file} is empty. ${RESTORE}`);
  const header = rows.find(
    ({ cells }) => cells.filter((cell) => Object.hasOwn(RESULTS, cell.trim().toLowerCase())).length > 1,
  );
  if (header !== undefined) return header;
  throw new ArgumentError(
    `${file}, line ${first.line}: expected a header with the columns outcome, count and trials, but found ` +
      `${formatValue(first.cells.join(separator))}. Give a file written by quorumlab sweep or saveSweep. ${suggestReadRows(file)}`,
  );
}

/** Undoes the capitalization of a header, which shows in the heading `outcome`. */
function restoreCase(headings: readonly string[]): readonly string[] {
  return headings.includes('outcome') ? headings : headings.map((heading) => heading.toLowerCase());
}

/** Chooses the mark with which more results are numbers. If that is a tie, no value may depend on the choice. */
function detectDecimalMark(
  table: Pick<Table, 'file' | 'headings' | 'rows'>,
  separator: string,
): Table['decimalMark'] {
  const { headings, rows } = table;
  const numeric = headings.filter(
    (heading) => heading !== 'outcome' && parseHeading(heading).kind !== 'parameter',
  );
  const readBothWays = (row: TableRow, heading: string) =>
    (['.', ','] as const).map((mark) => parseNumber(getCell(row, heading), mark)?.value);
  const countVotes = (columns: readonly string[]): number => {
    let votes = 0;
    for (const row of rows) {
      for (const heading of columns) {
        const [point, comma] = readBothWays(row, heading);
        votes += Number(point !== undefined) - Number(comma !== undefined);
      }
    }
    return votes;
  };
  const votes = countVotes(numeric) || (separator === ',' ? 1 : countVotes(headings));
  if (votes !== 0) return votes > 0 ? '.' : ',';
  for (const row of rows) {
    for (const heading of headings) {
      const [point, comma] = readBothWays(row, heading);
      if (point === comma || point === undefined || comma === undefined) continue;
      const fix = `It may mean ${point} or ${comma}: save the file with commas between fields and with decimal points.`;
      rejectCell(table, row, heading, 'an unambiguous number', fix);
    }
  }
  return '.';
}
