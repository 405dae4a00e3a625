import { dsvFormat } from 'd3-dsv';
import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { parseHeading, RESULTS } from '../columns.js';
import { unescapeFormula } from '../format-csv.js';
import { parseMetadata } from './parse-json.js';
import { parseNumber } from './parse-number.js';
import { getCell, RESTORE, rejectCell, suggestReadRows, type Table, type TableRow } from './raw-table.js';
import {
  type CsvRecord,
  checkFieldCount,
  checkHeadings,
  DELIMITERS,
  HEAD_LENGTH,
  isBlank,
  splitRecords,
} from './split-csv.js';

/** Parses a CSV file as we wrote it, or as a spreadsheet saved it again. */
export function parseCsvTable(file: string, content: string, metadata?: string): Table {
  const text = content.replace(/^\uFEFF/, '');
  const { delimiter, index } = findHeader(file, text);
  const [header, ...records] = splitRecords(text, delimiter).slice(index) as [CsvRecord, ...CsvRecord[]];
  // Spaces may be part of a name, so they are removed only if our own headings have them too.
  const isPadded = Object.keys(RESULTS).some(
    (name) => !header.fields.includes(name) && header.fields.some((field) => field.trim() === name),
  );
  const clean = (field: string): string => unescapeFormula(isPadded ? field.trim() : field);
  const columns = restoreCase(header.fields.map(clean));
  // A column without a heading is padding, or the row index of pandas or R.
  const headings = columns.filter((heading) => heading.trim() !== '');
  checkHeadings(file, header, headings);
  // Some programs omit an empty last field, which `exact` often is.
  const minFields = columns.findLastIndex((heading) => heading !== '' && heading !== 'exact') + 1;
  const rows = records
    .filter(({ fields }) => !isBlank(fields))
    .map((record): TableRow => {
      checkFieldCount(file, record, columns, minFields, delimiter);
      const { location, fields } = record;
      return { location, cells: new Map(columns.map((heading, i) => [heading, clean(fields[i] ?? '')])) };
    });
  const decimalMark = detectDecimalMark({ file, headings, rows }, delimiter);
  const metadataFile = `${file}-metadata.json`;
  const provenance = metadata === undefined ? undefined : parseMetadata(metadataFile, metadata);
  return { file, headings, rows: trimStraySpaces(rows, provenance), decimalMark, provenance, metadataFile };
}

/** Removes the spaces around a name that the metadata or another row spells without them. */
function trimStraySpaces(rows: readonly TableRow[], provenance: Table['provenance']): TableRow[] {
  const names = new Set<unknown>([
    ...(provenance?.outcomes ?? []),
    ...Object.values(provenance?.parameters ?? {}).flat(),
    ...rows.flatMap(({ cells }) => [...cells.values()].filter((cell) => cell === String(cell).trim())),
  ]);
  const trim = (text: string): string =>
    !names.has(text) && text.trim() !== '' && names.has(text.trim()) ? text.trim() : text;
  return rows.map(({ location, cells }) => ({
    location,
    cells: new Map(Array.from(cells, ([heading, cell]) => [heading, trim(String(cell))])),
  }));
}

/** The header is the record with the most of our headings. A title or Excel's `sep=;` may precede it. */
function findHeader(file: string, text: string): { delimiter: string; index: number } {
  if (text.trim() === '') throw new ArgumentError(`${file} is empty. ${RESTORE}`);
  let best = { delimiter: ',', index: 0, matches: 0 };
  for (const delimiter of DELIMITERS) {
    for (const [index, fields] of dsvFormat(delimiter).parseRows(text.slice(0, HEAD_LENGTH)).entries()) {
      const names = fields.map((field) => field.trim().toLowerCase());
      const matches = Object.keys(RESULTS).filter((name) => names.includes(name)).length;
      if (matches > best.matches) best = { delimiter, index, matches };
    }
  }
  if (best.matches > 1) return best;
  throw new ArgumentError(
    `${file}, line 1: expected a header with the columns outcome, count and trials, but found ` +
      `${formatValue(text.split(/[\r\n]/, 1)[0])}. Give a file written by quorumlab sweep or saveSweep. ${suggestReadRows(file)}`,
  );
}

/** Undoes the capitalization of a header, which shows in the heading `outcome`. */
function restoreCase(headings: readonly string[]): readonly string[] {
  return headings.includes('outcome') ? headings : headings.map((heading) => heading.toLowerCase());
}

/** Chooses the mark with which more results are numbers. If that is a tie, no value may depend on the choice. */
function detectDecimalMark(
  table: Pick<Table, 'file' | 'headings' | 'rows'>,
  delimiter: string,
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
  const votes = countVotes(numeric) || (delimiter === ',' ? 1 : countVotes(headings));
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
