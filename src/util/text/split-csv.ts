/* Splits the text of a table into rows: rosters, overrides, sweeps and users' own data. */
import { CsvError, parse } from 'csv-parse/sync';
import { groupBy } from '../algorithms/collections.js';
import { ArgumentError } from '../arguments/errors.js';

export interface CsvRow {
  /** The line on which the row starts, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** In order of preference: names and decimal numbers contain commas, but rarely tabs or semicolons. */
const SEPARATORS = ['\t', ';', ',', '|'];

/** The separator is looked for in this many characters. */
const HEAD_LENGTH = 100_000;

/** Python's csv module writes the first on Windows, unless the file is opened with newline=''. */
const LINE_ENDINGS = ['\r\r\n', '\r\n', '\n', '\r'];
export const LINE_ENDING = new RegExp(LINE_ENDINGS.join('|'));

/** Matches the first line with which a file names its separator for Excel, without the line ending. */
export const SEPARATOR_HINT = /^"?sep=([^"\r\n])"?[\t;,]*(?=[\r\n])/i;

/**
 * Returns the separator that a `sep=` line names, or else the one between the known titles of the header, or else the one that
 * splits the most consecutive lines. Without a header to tip that balance, it is the one that splits off the most cells.
 * Returns undefined if no line has one.
 *
 * @param titles those that the header may have, in lower case, or null if there is no header
 */
export function findSeparator(text: string, titles: readonly string[] | null = []): string | undefined {
  const named = SEPARATOR_HINT.exec(text)?.[1];
  if (named !== undefined) return named;
  const lines = text
    .slice(0, HEAD_LENGTH)
    .replace(/"[^"]*"/g, (quoted) => quoted.replace(/["\t;,|\r\n]/g, ' '))
    .split(LINE_ENDING)
    .filter((line) => /[^\s;,|]/.test(line));
  for (const line of lines) {
    const countTitles = (separator: string): number =>
      line.split(separator).filter((cell) => titles?.includes(cell.trim().toLowerCase())).length;
    const between = SEPARATORS.find((separator) => countTitles(separator) > 1);
    if (between !== undefined) return between;
  }
  // A spreadsheet may pad every line with a separator that separates nothing.
  const candidates = SEPARATORS.filter((separator) =>
    lines.some((line) => line.split(separator).some((cell, i) => i > 0 && cell.trim() !== '')),
  );
  if (titles === null) return candidates.sort((a, b) => countCells(lines, b) - countCells(lines, a))[0];
  return candidates
    .map((separator) => ({ separator, ...countSplitLines(lines, separator) }))
    .sort((a, b) => b.longestRun - a.longestRun || b.total - a.total)[0]?.separator;
}

/** Counts the cells that a separator splits off lines of equal width. */
function countCells(lines: readonly string[], separator: string): number {
  const byWidth = groupBy(lines, (line) => line.split(separator).length);
  return Math.max(...[...byWidth].map(([width, same]) => (width - 1) * same.length));
}

/** Comments do not count. */
function countSplitLines(lines: readonly string[], separator: string): { longestRun: number; total: number } {
  let [longestRun, run, total] = [0, 0, 0];
  for (const line of lines.filter((one) => !one.startsWith('# '))) {
    run = line.includes(separator) ? run + 1 : 0;
    longestRun = Math.max(longestRun, run);
    if (run > 0) total++;
  }
  return { longestRun, total };
}

/**
 * Splits CSV into rows, including the empty ones. A `sep=` line counts as empty. A quote that does not enclose a whole cell,
 * as in `"Good" idea`, is kept as text.
 *
 * @param file the file's name, for errors
 * @param options.keepSpaces whether the spaces around a cell are part of it
 * @throws ArgumentError if a quote is not closed
 */
export function splitCsv(
  file: string,
  text: string,
  separator: string,
  { keepSpaces = false } = {},
): CsvRow[] {
  const rows: CsvRow[] = [];
  let line = 1;
  const refuseOpenQuote = (): never => {
    throw new ArgumentError(
      `${file}, line ${line}: a cell starts with a quote ("), but does not end with one. Close the quote, and double any quote inside the cell.`,
    );
  };
  const readCell = (parsed: string): string => {
    // The parser keeps the quotes of a cell if anything follows them, even a space.
    const cell = keepSpaces ? parsed : parsed.replace(/^"(.*)"\s+$/s, '$1');
    // After a forgotten quote, a cell runs on through other rows, up to the quote that opens another cell.
    if (parsed.startsWith('"') && LINE_ENDING.test(cell) && !text.includes(quote(cell))) refuseOpenQuote();
    return keepSpaces ? cell : cell.trim();
  };
  try {
    parse(text.replace(SEPARATOR_HINT, ''), {
      delimiter: separator,
      record_delimiter: LINE_ENDINGS,
      relax_column_count: true,
      relax_quotes: true,
      ltrim: !keepSpaces,
      on_record: (cells: string[]) => {
        rows.push({ line, cells: cells.map(readCell) });
        // The parser's own count takes a CRLF inside a cell for two lines.
        line += cells.join().split(LINE_ENDING).length;
        return null;
      },
    });
  } catch (error) {
    if (error instanceof CsvError) refuseOpenQuote();
    throw error;
  }
  return rows;
}

const quote = (cell: string): string => `"${cell.replaceAll('"', '""')}"`;

export const isBlank = (cells: readonly string[]): boolean => cells.every((cell) => cell.trim() === '');
