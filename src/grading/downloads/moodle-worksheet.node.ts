/* The layout of the grading worksheet follows Moodle's mod/assign/gradingtable.php. */
import type { CsvRow } from '../../util/text/split-csv.js';
import { stripIntroduction } from '../settings/translate-time.node.js';
import { splitWords } from '../text/student-names.js';

/** The grading worksheet of one Moodle assignment. */
export interface Worksheet {
  readonly path: string;
  readonly header: readonly string[];
  /** Whether it was named for this run, and not only in `course.json`. */
  readonly isRequested: boolean;
  /**
   * The index of each column, or -1. `graded` is the time of the last grade, which Moodle's upload requires. `unknownDate`
   * has dates that may be deadlines.
   */
  readonly columns: Readonly<Record<Column | 'unknownDate', number>>;
  readonly rows: readonly WorksheetRow[];
}

export interface WorksheetRow extends CsvRow {
  /** The student's id in this assignment. */
  readonly id: string;
  /** When the submission was last changed, in the site's language. Undefined if there is none. */
  readonly submitted: string | undefined;
  /** Whether the status says by how much the submission is late. */
  readonly isLate: boolean;
  /** Whether the student has uploaded files, but has not submitted them. */
  readonly isDraft: boolean;
  /** The end of the student's extension, in the site's language. */
  readonly extension: string | undefined;
  /** The due date of the student's override or else of the assignment. Moodle writes it only if anybody has an override. */
  readonly due: string | undefined;
  readonly group: string | undefined;
  /** Whether the grade is locked or overridden in Moodle's gradebook. Undefined if the cell is not understood. */
  readonly isLocked: boolean | undefined;
}

/** The columns' titles in common languages. In any other, the order and contents of the columns identify them. */
const TITLES = {
  id: /^(identifier|identifiant|identificador)$/,
  status: /^(status|statut|estado|stato)$/,
  due: /^(due date|falligkeitsdatum)$/,
  group: /^(group|gruppe|groupe|grupo|gruppo|groep|grupa|grupp|grup|skupina|ryhma|csoport|группа|група)$/,
  grade: /^(grade|bewertung|note|calificacion)$/,
  maximum: /^(maximum grade|bestwertung|note maximale|calificacion maxima)$/,
  changeable: /^grade can be changed$/,
  submitted:
    /^(last modified submission|zuletzt geandert abgabe|derniere modification travail remis|ultima modificacion entrega)$/,
  graded:
    /^(last modified grade|zuletzt geandert bewertung|derniere modification note|ultima modificacion calificacion)$/,
};
type Column = keyof typeof TITLES;

/** Matches `Participant 5176` in any language. */
const IDENTIFIER = /^\p{L}\D*(\d+)$/u;
const NUMBER = /^\d+([.,]\d+)?$/;
const hasDate = (text: string): boolean => /\p{Nd}{4}/u.test(text);
const hasDuration = (text: string): boolean => /\d\s*\p{L}/u.test(text);

/** Separates the parts of `Submitted for grading - 3 days late - Extension granted until: 5 February 2027, 9:30 AM`. */
const STATUS_SEPARATOR = /\s[-–—](?:\s|$)/;
const listNotes = (status: string): string[] => status.split(STATUS_SEPARATOR).slice(1);

/** Recognizes a time in any language, readable or not: a clock and two more numbers, which are not a note in a status. */
const isTime = (text: string): boolean =>
  /\p{Nd}\s?[:.h時时시]\s?\p{Nd}{2}/u.test(text) &&
  (text.match(/\p{Nd}+/gu) ?? []).length >= 4 &&
  /\p{Nd}/u.test(text.split(STATUS_SEPARATOR)[0] ?? '');

const YES = new Set(
  splitWords('yes ja oui sí sim bai kyllä jah taip tak ano da igen да так ναι evet ya はい 是 예 네'),
);
const NO = new Set(
  splitWords(
    'no nein non não nee ez nej nei ei ne nie nem nu нет не ні όχι hayır tidak いいえ 否 아니오 아니요',
  ),
);

/** Finds the worksheets in a table: none, one, or several that were pasted below each other. */
export function findWorksheets(path: string, table: readonly CsvRow[], isRequested: boolean): Worksheet[] {
  const titled = table.map(({ cells }) => cells.findIndex((cell) => TITLES.id.test(cell.toLowerCase())));
  const id = titled.find((column) => column !== -1) ?? 0;
  const isStudent = (row: CsvRow | undefined): boolean => IDENTIFIER.test(row?.cells[id] ?? '');
  const countFilled = ({ cells }: CsvRow): number => cells.filter(Boolean).length;
  // In an unknown language, the header is the fullest row that is about nobody. A title or a guest's row has fewer cells.
  const [fullest] = table
    .slice(0, Math.max(table.findLastIndex(isStudent), 0))
    .filter((row) => countFilled(row) > 2 && !isStudent(row) && !row.cells.some((cell) => cell.includes('@')))
    .sort((a, b) => countFilled(b) - countFilled(a));
  const first = table[titled.indexOf(id)] ?? fullest;
  const starts = [...table.keys()].filter(
    (i) => first !== undefined && table[i]?.cells[id] === first.cells[id],
  );
  return starts.flatMap((start, i) => {
    const header = (table[start] as CsvRow).cells;
    const rows = table.slice(start + 1, starts[i + 1]).filter(isStudent);
    const columns = rows.length === 0 ? undefined : findColumns(header, rows, id);
    if (columns === undefined) return [];
    const parsed = rows.map((row) => parseRow(row, columns));
    return { path, header, isRequested, columns, rows: parsed };
  });
}

/**
 * Moodle's order, with optional columns in brackets: identifier, [name, address], status, [opening, due and cut-off date],
 * [group], [marker], grade, maximum, [workflow], whether the grade can be changed, submitted, [text], graded, [comments].
 */
function findColumns(
  header: readonly string[],
  rows: readonly CsvRow[],
  id: number,
): Worksheet['columns'] | undefined {
  const titles = header.map((title) => splitWords(title).join(' '));
  const listCells = (column: number): string[] => rows.map(({ cells }) => cells[column] ?? '');
  const all = [...header.keys()];
  const isTimeCell = (cell: string): boolean => cell === '-' || isTime(cell);
  // One damaged or blank cell must not hide the times of the other students. A column with both holds free text.
  const times = all.filter((column) => {
    const others = listCells(column).filter((cell) => !isTimeCell(cell));
    return others.length < rows.length && !(others.includes('') && others.some(Boolean));
  });
  // The maximum is the same in every row, and stands between the grade and a column of words.
  const isMaximum = (column: number): boolean =>
    column < (times.at(-1) ?? 0) &&
    listCells(column).every((cell, _, [first]) => cell === first && NUMBER.test(cell)) &&
    listCells(column - 1).every((cell) => cell === '' || NUMBER.test(cell)) &&
    listCells(column + 1).every((cell) => /^\p{L}\D*$/u.test(cell));
  const find = (column: Column, otherwise = -1): number => {
    const titled = titles.findIndex((title) => TITLES[column].test(title));
    return titled === -1 ? otherwise : titled;
  };
  const maximum = find('maximum', all.findLast(isMaximum));
  if (maximum === -1 && find('submitted') === -1 && find('graded') === -1) return undefined;
  const grade = find('grade', maximum === -1 ? -1 : maximum - 1);
  const after = all.filter((column) => column > Math.max(grade, maximum));
  const later = after.filter((column) => times.includes(column) && column !== find('submitted'));
  // Online text and comments may mention a time too.
  const clean =
    later.findLast((column) => listCells(column).every(isTimeCell)) ??
    later.findLast((column) => listCells(column).filter(Boolean).every(isTimeCell));
  const graded = find('graded', clean !== later[0] || find('submitted') !== -1 ? clean : later.at(-1));
  const submitted = find(
    'submitted',
    after.find(
      (column) => column < graded && listCells(column).some((cell) => cell === '-' || /\p{Nd}/u.test(cell)),
    ),
  );

  const before = all.filter((column) => column > id && column < grade);
  const dated = before.filter((column) => listCells(column).some(isTime));
  const mayHoldDates = (column: number): boolean =>
    column < grade && (dated.includes(column) || listCells(column).every((cell) => cell === ''));
  // The titles of the three dates mislead: the Spanish `Fecha límite` is the cut-off, and the French `Date limite` is not.
  const opening = before.find((column) => {
    const three = [column, column + 1, column + 2];
    return three.every(mayHoldDates) && three.some((one) => dated.includes(one));
  });
  const findNotes = (test: (note: string) => boolean): number | undefined =>
    before.find((column) => listCells(column).flatMap(listNotes).some(test));
  const status = find(
    'status',
    opening === undefined ? (findNotes(isTime) ?? findNotes(hasDuration)) : opening - 1,
  );
  const due = find('due', opening === undefined ? -1 : opening + 1);
  return {
    id,
    status,
    due,
    unknownDate:
      due === -1 && titles[id] !== 'identifier' ? (dated.find((column) => column > status) ?? -1) : -1,
    group: find('group'),
    grade,
    maximum,
    changeable: find(
      'changeable',
      after.find((column) => column === submitted - 1),
    ),
    submitted,
    graded,
  };
}

function parseRow(row: CsvRow, columns: Worksheet['columns']): WorksheetRow {
  const read = (column: Column): string => row.cells[columns[column]] ?? '';
  const submitted = /^-?$/.test(read('submitted')) ? undefined : read('submitted');
  const notes = listNotes(read('status'));
  const extension = notes.find((note) => hasDate(note) || isTime(note));
  const changeable = splitWords(read('changeable')).join(' ');
  return {
    ...row,
    id: IDENTIFIER.exec(read('id'))?.[1] as string,
    submitted,
    isLate: submitted !== undefined && notes.some((note) => hasDuration(note) && note !== extension),
    isDraft: /^(draft|entwurf|brouillon|borrador)\b/i.test(read('status')),
    extension: extension && stripIntroduction(extension.trim()),
    due: /^-?$/.test(read('due')) ? undefined : read('due'),
    group: read('group') || undefined,
    isLocked: changeable === '' || YES.has(changeable) ? false : NO.has(changeable) || undefined,
  };
}

/** Returns the assignment's maximum grade, or undefined if it is graded on a scale. */
export function readMaximum({ rows, columns }: Worksheet): number | undefined {
  const text = rows[0]?.cells[columns.maximum] ?? '';
  return NUMBER.test(text) ? Number(text.replace(',', '.')) : undefined;
}
