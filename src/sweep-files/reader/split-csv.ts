/* Splits CSV text into records, and checks their shape. */
import { dsvFormat } from 'd3-dsv';
import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/** In order of preference: names and decimal numbers contain commas, but rarely tabs or semicolons. */
export const DELIMITERS = ['\t', ';', ',', '|'];

/** The header is looked for in this many characters. */
export const HEAD_LENGTH = 100_000;

export interface CsvRecord {
  /** For errors: 'line 5'. */
  readonly location: string;
  readonly fields: readonly string[];
  /** Whether it is the file's first record, and begins with a quote. */
  readonly isQuotedStart?: boolean;
}

export const isBlank = (fields: readonly string[]): boolean => fields.every((field) => field.trim() === '');

const countLines = (text: string): number => text.split(/\r\n?|\n/).length;

export function splitRecords(text: string, delimiter: string): CsvRecord[] {
  let line = 1;
  return dsvFormat(delimiter).parseRows(text, (fields) => {
    const location = `line ${line}`;
    line += countLines(fields.join());
    return { location, fields };
  });
}

/**
 * Removes the spaces around quoted fields, with which d3-dsv would not see the quotes.
 *
 * @param onStrayQuote is told the line of a quote that does not enclose a whole field. It is removed, because d3-dsv would merge rows after it.
 */
export function trimQuotedFields(
  text: string,
  delimiter: string,
  onStrayQuote?: (line: number) => void,
): string {
  const boundary = `[${delimiter}\\r\\n]`;
  const quoted = new RegExp(`(^|${boundary}) *"(?:([^"]*(?:""[^"]*)*") *(?=${boundary}|$))?`, 'g');
  return text.replace(quoted, (_, before: string, rest: string | undefined, offset: number) => {
    if (rest !== undefined) return `${before}"${rest}`;
    onStrayQuote?.(countLines(text.slice(0, offset) + before));
    return before;
  });
}

export function checkHeadings(file: string, { location }: CsvRecord, headings: readonly string[]): void {
  const seen = new Set<string>();
  for (const heading of headings) {
    if (seen.has(heading)) {
      throw new ArgumentError(
        `${file}, ${location}: the column ${formatValue(heading)} appears twice. Remove one of them.`,
      );
    }
    seen.add(heading);
  }
}

/** @param minFields the number of columns that a record may not omit */
export function checkFieldCount(
  file: string,
  { location, fields }: CsvRecord,
  columns: readonly string[],
  minFields: number,
  delimiter: string,
): void {
  const isShort = fields.length < minFields;
  if (!isShort && isBlank(fields.slice(columns.length))) return;
  const heading = formatValue(
    isShort ? columns.slice(fields.length).find(Boolean) : columns.findLast(Boolean),
  );
  throw new ArgumentError(
    `${file}, ${location}: expected ${columns.length} fields, but ${formatValue(fields.join(delimiter))} has ${fields.length}. ` +
      `It ${isShort ? 'ends before the column' : 'goes on after the last column,'} ${heading}. ` +
      `Complete or remove the line, and quote any value that contains ${JSON.stringify(delimiter)}.`,
  );
}
