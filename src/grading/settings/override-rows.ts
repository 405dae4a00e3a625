import { csvFormatRows } from 'd3-dsv';
import { ArgumentError } from '../../util/arguments/errors.js';
import { splitCsv } from '../../util/text/split-csv.js';
import { normalizeName } from '../text/student-names.js';

export const OVERRIDE_COLUMNS = [
  'student',
  'notebook',
  'assignment',
  'points',
  'extension',
  'days late',
  'comment',
] as const;

/** The class page adds a column that says which answer a mark is for. */
export const ALL_COLUMNS = [...OVERRIDE_COLUMNS, 'answer id'] as const;

export type Column = (typeof ALL_COLUMNS)[number];

/** A row of the teacher's overrides file. */
export interface Override {
  readonly student: string;
  /** Undefined for a row about all notebooks. */
  readonly notebook: string | undefined;
  /** The assignment's id. Undefined for a row about a whole notebook. */
  readonly id: string | undefined;
  /** The points before any late penalty. */
  readonly points: number | undefined;
  /** A number of days, or a new deadline. */
  readonly extension: number | Date | undefined;
  readonly daysLate: number | undefined;
  readonly comment: string | undefined;
  /** The fingerprints of the answer that was marked. Undefined for a row that was typed by hand. */
  readonly answerId: readonly string[] | undefined;
  /** The key of the row's student, notebook and assignment, as they are spelled in it. */
  readonly spelling: string;
}

/** What a row is about. */
export type RowTarget = Pick<Override, 'student' | 'notebook' | 'id'>;

export const formatRowKey = ({ student, notebook, id }: RowTarget): string =>
  JSON.stringify([student, notebook ?? '', id ?? '']);

export function parseRowKey(key: string) {
  const [student, notebook, id] = JSON.parse(key) as [string, string, string];
  return { student, notebook, id };
}

/** Returns what a row is about, as it is spelled there. */
export const readTarget = ({ student, notebook, assignment }: Record<Column, string>): RowTarget => ({
  student,
  notebook,
  id: assignment,
});

/** Escapes text that a spreadsheet would run as a formula. */
export const escapeFormula = (text: string): string => (/^[=+\-@\t\r]/.test(text) ? `'${text}` : text);

export const unescapeFormula = (text: string): string => text.replace(/^'(?=[=+\-@])/, '');

/** Formats a row for the overrides file. Missing cells are empty. */
export const formatOverrideRow = (
  cells: Partial<Record<(typeof OVERRIDE_COLUMNS)[number], string>>,
): string => csvFormatRows([OVERRIDE_COLUMNS.map((column) => escapeFormula(cells[column] ?? ''))]);

/** Without one, Excel reads and saves a file in a code page. So even a file that has no accents yet needs it. */
export const addByteOrderMark = (text: string): string => `\ufeff${text}`;

/** `none` is for a mark that was given although nothing was handed in. */
export const formatAnswerId = (fingerprints: readonly string[]): string => fingerprints.join(' ') || 'none';

const FINGERPRINT = /^([ab][\da-f]{10}|c[\da-f]{10}(-[\da-f]{10}){2}|d([\da-f]{10})?(-[\da-f]{10}){2})$/;

export const isAnswerId = (text: string): boolean =>
  text === 'none' || text.split(' ').every((one) => FINGERPRINT.test(one));

/** Parses a number of at least 0, also with a decimal comma. Returns undefined for '', and NaN for other text. */
export function parseAmount(text: string, unit: RegExp): number | undefined {
  if (text === '') return undefined;
  const number = text.replace(unit, '').replace(',', '.');
  return /^\+?(\d+\.?\d*|\.\d+)$/.test(number) ? Number(number) : Number.NaN;
}

export const POINTS_UNIT = /\s*(points?|pts?)$/i;
export const DAYS_UNIT = /\s*d(ays?)?$/i;

export const normalizeTitle = (title: string): string => normalizeName(title.replace(/[_-]/g, ' '));

const splitRow = (text: string): readonly string[] => splitCsv('the pasted row', text, ',')[0]?.cells ?? [];

/** A row from the grader's output ends up in one cell if it is pasted into a spreadsheet, or among semicolons. */
export const isPasted = ([first = '', ...others]: readonly string[]): boolean =>
  others.every((cell) => cell === '') && splitRow(first).length > 3;

/**
 * Gives the cells of a row the names of their columns.
 *
 * @throws ArgumentError if there are more cells than columns, or a decimal comma may have split a number
 */
export function nameCells(
  cells: readonly string[],
  titles: readonly string[],
  separator = ',',
): Record<Column, string> {
  if (isPasted(cells)) return nameSplitCells(splitRow(cells[0] as string), OVERRIDE_COLUMNS, ',');
  return nameSplitCells(cells, titles, separator);
}

const UNITS = new Map([
  ['points', POINTS_UNIT],
  ['extension', DAYS_UNIT],
  ['days late', DAYS_UNIT],
]);

/** Refuses `1,5` without quotes, unless the row has one cell for each column and the 5 fits its own. */
function checkDecimalCommas(cells: readonly string[], titles: readonly string[]): void {
  for (const [i, title] of titles.entries()) {
    const unit = UNITS.get(title);
    const [whole = '', fraction = '', next = ''] = cells.slice(i);
    if (unit === undefined || !/^\d+,\d+$/.test(`${whole},${fraction.replace(unit, '')}`)) continue;
    const nextUnit = UNITS.get(titles[i + 1] ?? '');
    // Points never share a row with an extension or days late.
    const fitsNext = titles[i + 1] !== 'comment' && !(title === 'points' && nextUnit !== undefined);
    if (cells.length === titles.length && fitsNext) continue;
    // As one number, it would move the next cell under a title that it does not fit.
    if (nextUnit !== undefined && Number.isNaN(parseAmount(next, nextUnit))) continue;
    throw new ArgumentError(
      `${whole},${fraction} under ${title} may be one number or two cells. Write ${whole}.${fraction} for one number. For two cells, write ${whole}.0,${fraction}.`,
    );
  }
}

function nameSplitCells(
  cells: readonly string[],
  titles: readonly string[],
  separator: string,
): Record<Column, string> {
  if (separator === ',') checkDecimalCommas(cells, titles);
  const row = Object.fromEntries(ALL_COLUMNS.map((column) => [column, cells[titles.indexOf(column)] ?? '']));
  // In an editor, people do not quote a comment that contains commas. It then runs on into the following cells.
  const endsWithId = titles.at(-1) === 'answer id';
  const canRunOn = titles.at(endsWithId ? -2 : -1) === 'comment' && row.comment !== '';
  const extra = cells.slice(canRunOn && endsWithId ? titles.length - 1 : titles.length).filter(Boolean);
  if (canRunOn && endsWithId)
    row['answer id'] = isAnswerId(extra.at(-1) ?? '') ? (extra.pop() as string) : '';
  if (extra.length > 0 && !canRunOn)
    throw new ArgumentError(
      'there are more cells than columns. Put quotes around a cell that contains a comma.',
    );
  return { ...row, comment: [row.comment, ...extra].join(', ') } as Record<Column, string>;
}
