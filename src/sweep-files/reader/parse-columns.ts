/* Gives each column of a CSV file one type: numbers, booleans or text. */
import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { TextCell, TextColumn, TextTable } from './find-table.js';
import { parseNumber } from './parse-number.js';

export type DecimalMark = '.' | ',';
type Value = number | boolean | string | null;

const MARKS = ['.', ','] as const;
const MARK_NAMES = { '.': 'point', ',': 'comma' } as const;

/** As pandas, R, spreadsheets and people write that there is no value. */
const MISSING = /^(|[-–—]|-?(nan|NaN|NAN)|NA|#?N\/A|n\/a|<NA>|None|null|NULL)$/;
const INFINITY = /^[+-]?(inf|infinity|∞)$/i;
/** Spreadsheets write these in the user's language. */
const TRUE = /^(true|wahr|vrai|verdadero)$/i;
const FALSE = /^(false|falsch|faux|falso)$/i;
/** It would pass for a number with points between its thousands. */
const IP_ADDRESS = /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(?!$)|$)){4}$/;

function readValue(text: string, mark: DecimalMark): number | undefined {
  if (INFINITY.test(text)) return text.startsWith('-') ? -Infinity : Infinity;
  return IP_ADDRESS.test(text) ? undefined : parseNumber(text, mark)?.value;
}

const isNumber = (text: string): boolean => MARKS.some((mark) => readValue(text, mark) !== undefined);
const isBoolean = (text: string): boolean => TRUE.test(text) || FALSE.test(text);

/**
 * Returns the values of each column.
 *
 * @param textColumns the headings of the columns that stay text
 * @throws ArgumentError for a cell that does not have the type of its column, or a number that can be read in two ways
 */
export function parseColumns(
  file: string,
  { columns, separator }: TextTable,
  textColumns: readonly string[],
  givenMark: DecimalMark | undefined,
): Value[][] {
  const typed = columns.filter(({ heading }) => !textColumns.includes(heading));
  const numeric = typed.filter((column) => isColumnOf(isNumber, column));
  const mark = givenMark ?? detectDecimalMark(file, numeric, separator);
  return columns.map((column) => {
    if (numeric.includes(column)) return parseNumbers(file, column, mark);
    if (typed.includes(column) && isColumnOf(isBoolean, column)) return parseBooleans(file, column);
    return column.cells.map(({ text }) => text);
  });
}

/** Counts each other word once, so that numbers among many cells that say 'timeout' are still numbers. */
function isColumnOf(hasType: (text: string) => boolean, { cells }: TextColumn): boolean {
  const words = new Set<string>();
  let count = 0;
  for (const { text } of cells) {
    if (hasType(text)) count++;
    else if (!MISSING.test(text)) words.add(text);
  }
  return count >= words.size;
}

function rejectText(file: string, { heading }: TextColumn, { line, text }: TextCell, problem: string): never {
  throw new ArgumentError(
    `${file}, line ${line}, column ${formatValue(heading)}: ${formatValue(text)} ${problem}`,
  );
}

const suggestText = ({ heading }: TextColumn): string =>
  `To read the column as text, add the option { text: [${formatValue(heading)}] }.`;

const suggestCorrection = (column: TextColumn): string =>
  `Correct the cell, or leave it empty if there is no value. ${suggestText(column)}`;

/** Different 64-bit ids or times in nanoseconds would become the same number. JavaScript itself writes large numbers rounded. */
const losesDigits = (text: string, value: number): boolean =>
  /^-?\d{16,}$/.test(text) && BigInt(text) !== BigInt(value) && text !== String(value);

function parseNumbers(file: string, column: TextColumn, mark: DecimalMark): number[] {
  const hasPercentages = column.cells.some(({ text }) => text.endsWith('%'));
  return column.cells.map((cell) => {
    if (MISSING.test(cell.text)) return Number.NaN;
    const value = readValue(cell.text, mark);
    if (value === undefined) {
      const reason = isNumber(cell.text) ? ` with a decimal ${MARK_NAMES[mark]}, which this file uses` : '';
      rejectText(file, column, cell, `is not a number${reason}. ${suggestCorrection(column)}`);
    }
    if (losesDigits(cell.text, value))
      rejectText(file, column, cell, `has more digits than a number can hold. ${suggestText(column)}`);
    if (hasPercentages && !cell.text.endsWith('%') && value !== 0)
      rejectText(
        file,
        column,
        cell,
        'has no % sign, but other cells of the column do. Give all or none of them one.',
      );
    return value;
  });
}

function parseBooleans(file: string, column: TextColumn): (boolean | null)[] {
  return column.cells.map((cell) => {
    if (MISSING.test(cell.text)) return null;
    if (isBoolean(cell.text)) return TRUE.test(cell.text);
    return rejectText(file, column, cell, `is neither true nor false. ${suggestCorrection(column)}`);
  });
}

/** Takes the mark from the numbers that can be read in only one way, such as 0,25. They decide what 1,250 means. */
function detectDecimalMark(file: string, columns: readonly TextColumn[], separator = ','): DecimalMark {
  const votes = { '.': 0, ',': 0 };
  const ambiguous: { column: TextColumn; cell: TextCell }[] = [];
  for (const column of columns) {
    for (const cell of column.cells.filter(({ text }) => /[.,]/.test(text))) {
      const [point, comma] = MARKS.map((mark) => readValue(cell.text, mark));
      if (point === comma) continue;
      if (point === undefined) votes[',']++;
      else if (comma === undefined) votes['.']++;
      else ambiguous.push({ column, cell });
    }
  }
  // If the file has both marks, the cells with the rarer one are reported later.
  const mark = votes[','] > votes['.'] ? ',' : '.';
  // Between commas, 1.250 has a decimal point, and a field such as "1,2" is too weak a sign of the contrary.
  const withPoint = separator === ',' ? ambiguous.find(({ cell }) => cell.text.includes('.')) : undefined;
  const hasEvidence = votes[mark] > 0 || withPoint !== undefined;
  const first = mark === ',' ? withPoint : hasEvidence ? undefined : ambiguous[0];
  if (first === undefined) return mark;
  const [point, comma] = MARKS.map((mark) => readValue(first.cell.text, mark));
  const fix = `Add the option { decimal: '.' } for ${point}, or { decimal: ',' } for ${comma}.`;
  return rejectText(file, first.column, first.cell, `can be read in two ways. ${fix}`);
}
