import { csvFormat, csvFormatRows } from 'd3-dsv';
import { groupBy } from '../util/group-by.js';
import type { CourseGrade } from './grade-course.node.js';

/** Formats one row per student and assignment. */
export function formatGradesCsv(grades: readonly CourseGrade[]): string {
  return `${csvFormat(
    grades.map(({ student, notebook, assignment, points, of, verdict, message, late }) => ({
      student: escapeFormula(student),
      notebook: escapeFormula(notebook),
      assignment,
      points,
      possible: of,
      verdict,
      mistake: verdict === 'right' ? '' : escapeFormula(message),
      ...(late === undefined ? {} : { 'days late': late }),
    })),
  )}\n`;
}

/**
 * Formats one row per student and one column per notebook, for Moodle and other platforms.
 *
 * @param addressOf adds a column of email addresses. Students without one are omitted, because Moodle rejects unknown
 * users.
 */
export function formatTotalsCsv(
  grades: readonly CourseGrade[],
  addressOf?: (student: string) => string | null,
): string {
  const notebooks = listNotebooks(grades);
  const rows = [...groupBy(grades, ({ student }) => student)].flatMap(([student, own]) => {
    const address = addressOf?.(student);
    if (address === null) return [];
    const names = address === undefined ? [student] : [student, address];
    return [[...names.map(escapeName), ...sumByNotebook(notebooks, own), sumPoints(own)]];
  });
  const names = addressOf === undefined ? ['student'] : ['student', 'email'];
  return formatRows([[...names, ...notebooks.map(escapeName), 'total'], ...rows]);
}

/**
 * Formats the totals for Canvas. It requires these five columns in this order, identifies students by id or else by
 * login, and creates an assignment for each new column, with the maximum points from the second row.
 *
 * @param canvasIds the students' Canvas ids, where known
 */
export function formatCanvasCsv(
  grades: readonly CourseGrade[],
  canvasIds: ReadonlyMap<string, string | undefined> = new Map(),
): string {
  const notebooks = listNotebooks(grades);
  const students = [...groupBy(grades, ({ student }) => student)];
  /** The points possible in each notebook. Incomplete submissions show fewer. */
  const maxPoints = notebooks.map((notebook) =>
    Math.max(...students.map(([, own]) => sumPossible(selectNotebook(own, notebook)))),
  );
  return formatRows([
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', ...notebooks.map(escapeName)],
    ['Points Possible', '', '', '', '', ...maxPoints],
    ...students.map(([student, own]) => {
      const id = canvasIds.get(student);
      const known = id === undefined ? ['', '', escapeName(student)] : [id, '', ''];
      return [escapeName(student), ...known, '', ...sumByNotebook(notebooks, own)];
    }),
  ]);
}

/** Takes arrays, because objects would sort notebooks with numeric names before the other columns. */
const formatRows = (rows: readonly (readonly (string | number)[])[]): string =>
  `${csvFormatRows(rows.map((row) => row.map(String)))}\n`;

const listNotebooks = (grades: readonly CourseGrade[]): string[] =>
  [...new Set(grades.map(({ notebook }) => notebook))].sort();

const selectNotebook = (grades: readonly CourseGrade[], notebook: string): CourseGrade[] =>
  grades.filter((grade) => grade.notebook === notebook);

const sumByNotebook = (notebooks: readonly string[], own: readonly CourseGrade[]): number[] =>
  notebooks.map((notebook) => sumPoints(selectNotebook(own, notebook)));

export const sumPossible = (grades: readonly CourseGrade[]): number =>
  grades.reduce((sum, { of }) => sum + of, 0);

/** Sums the points to two decimals, the precision of late penalties. */
export const sumPoints = (grades: readonly CourseGrade[]): number =>
  Math.round(100 * grades.reduce((sum, { points }) => sum + points, 0)) / 100;

/** Escapes text that a spreadsheet would run as a formula. */
const escapeFormula = (text: string): string => (/^[=+\-@\t\r]/.test(text) ? `'${text}` : text);

/** Keeps names such as `+49123` and `@ada`, which platforms match exactly. Without brackets, a formula is harmless. */
const escapeName = (name: string): string =>
  /^[+\-@][\p{L}\p{N}._@+-]*$/u.test(name) ? name : escapeFormula(name);
