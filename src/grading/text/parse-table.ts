import { type CsvRow, findSeparator, isBlank, splitCsv } from '../../util/text/split-csv.js';

export interface Table {
  /** The rows that are not blank, with trimmed cells. */
  readonly rows: CsvRow[];
  readonly separator: string;
}

/**
 * Parses CSV with any common separator.
 *
 * @param path the file's name, for errors
 * @param titles those that the header may have, if they are known, or null if there is no header
 * @throws ArgumentError if a quote is not closed
 */
export function parseTable(text: string, path: string, titles?: readonly string[] | null): Table {
  const separator = findSeparator(text, titles) ?? ',';
  return { rows: splitCsv(path, text, separator).filter(({ cells }) => !isBlank(cells)), separator };
}
