/* Checks the shape of a CSV file's header and rows. */
import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { type CsvRow, isBlank } from '../../util/text/split-csv.js';

export function checkHeadings(file: string, { line }: CsvRow, headings: readonly string[]): void {
  const seen = new Set<string>();
  for (const heading of headings) {
    if (seen.has(heading)) {
      throw new ArgumentError(
        `${file}, line ${line}: the column ${formatValue(heading)} appears twice. Remove one of them.`,
      );
    }
    seen.add(heading);
  }
}

/** @param minFields the number of columns that a record may not omit */
export function checkFieldCount(
  file: string,
  { line, cells }: CsvRow,
  columns: readonly string[],
  minFields: number,
  separator: string,
): void {
  const isShort = cells.length < minFields;
  if (!isShort && isBlank(cells.slice(columns.length))) return;
  const heading = formatValue(
    isShort ? columns.slice(cells.length).find(Boolean) : columns.findLast(Boolean),
  );
  throw new ArgumentError(
    `${file}, line ${line}: expected ${columns.length} fields, but ${formatValue(cells.join(separator))} has ${cells.length}. ` +
      `It ${isShort ? 'ends before the column' : 'goes on after the last column,'} ${heading}. ` +
      `Complete or remove the line, and quote any value that contains ${JSON.stringify(separator)}.`,
  );
}
