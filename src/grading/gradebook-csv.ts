import { csvFormat, csvFormatRows } from 'd3-dsv';
import { escapeMarkup } from '../figures/core/format-text.js';
import { groupBy } from '../util/group-by.js';
import type { Grade } from './grade-cell.node.js';
import type { CourseGrade } from './grade-course.node.js';
import { findSimilarAnswers } from './similarity.js';

/** A row for each student and assignment. */
export function formatGradesCsv(grades: readonly CourseGrade[]): string {
  return `${csvFormat(
    grades.map(({ student, notebook, assignment, points, of, verdict, message, late }) => ({
      student: asText(student),
      notebook: asText(notebook),
      assignment,
      points,
      possible: of,
      verdict,
      mistake: verdict === 'right' ? '' : asText(message),
      ...(late === undefined ? {} : { 'days late': late }),
    })),
  )}\n`;
}

/**
 * A row for each student, and a column for each notebook: what Moodle and others import.
 *
 * @param addressOf adds a column with e-mail addresses. Who has none is left out: Moodle takes no file with somebody it does not know.
 */
export function formatTotalsCsv(
  grades: readonly CourseGrade[],
  addressOf?: (student: string) => string | null,
): string {
  const notebooks = notebooksOf(grades);
  const rows = [...groupBy(grades, ({ student }) => student)].flatMap(([student, own]) => {
    const address = addressOf?.(student);
    if (address === null) return [];
    const names = address === undefined ? [student] : [student, address];
    return [[...names.map(asName), ...inNotebooks(notebooks, own, pointsOf), pointsOf(own)]];
  });
  const names = addressOf === undefined ? ['student'] : ['student', 'email'];
  return csvOf([[...names, ...notebooks.map(asName), 'total'], ...rows]);
}

/**
 * The same as Canvas imports it. It looks for these five columns in this order, knows students by their number or else their login, and
 * makes an assignment for each new column, with the points of the second row.
 *
 * @param numbers those of students, where they are known
 */
export function formatCanvasCsv(
  grades: readonly CourseGrade[],
  numbers: ReadonlyMap<string, string | undefined> = new Map(),
): string {
  const notebooks = notebooksOf(grades);
  const students = [...groupBy(grades, ({ student }) => student)];
  /** What can be had in a notebook: whoever has not handed it all in has less to show. */
  const most = notebooks.map((_, i) =>
    Math.max(
      ...students.map(
        ([, own]) => inNotebooks(notebooks, own, (all) => all.reduce((sum, { of }) => sum + of, 0))[i] ?? 0,
      ),
    ),
  );
  return csvOf([
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', ...notebooks.map(asName)],
    ['Points Possible', '', '', '', '', ...most],
    ...students.map(([student, own]) => {
      const number = numbers.get(student);
      const known = number === undefined ? ['', '', asName(student)] : [number, '', ''];
      return [asName(student), ...known, '', ...inNotebooks(notebooks, own, pointsOf)];
    }),
  ]);
}

/** Rows of cells, and no objects: those would have notebooks called 1 and 2 before all other columns. */
const csvOf = (rows: readonly (readonly (string | number)[])[]): string =>
  `${csvFormatRows(rows.map((row) => row.map(String)))}\n`;

const notebooksOf = (grades: readonly CourseGrade[]): string[] =>
  [...new Set(grades.map(({ notebook }) => notebook))].sort();

/** A student's number for each notebook. */
const inNotebooks = (
  notebooks: readonly string[],
  own: readonly CourseGrade[],
  value: (grades: readonly CourseGrade[]) => number,
): number[] => notebooks.map((notebook) => value(own.filter((one) => one.notebook === notebook)));

/** Late ones have hundredths. */
const pointsOf = (grades: readonly CourseGrade[]): number =>
  Math.round(100 * grades.reduce((sum, { points }) => sum + points, 0)) / 100;

/** A spreadsheet takes what begins so for a formula. */
const asText = (text: string): string => (/^[=+\-@\t\r]/.test(text) ? `'${text}` : text);

/** A platform knows `+49123` and `@ada` by exactly these names, and without brackets and the like a formula does nothing. */
const asName = (name: string): string => (/^[+\-@][\p{L}\p{N}._@+-]*$/u.test(name) ? name : asText(name));

const page = (title: string, body: string): string =>
  `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:">
<title>${title}</title>
<style>
body { font: 16px/1.5 system-ui, sans-serif; max-width: 60em; margin: 2em auto; padding: 0 1em; }
table { border-collapse: collapse; }
td, th { border-bottom: 1px solid #ccc; padding: .3em .8em; text-align: left; vertical-align: top; }
.number { text-align: right; white-space: nowrap; }
img { max-width: 100%; }
.beside { display: flex; gap: 1em; overflow-x: auto; }
.beside figure { flex: 1 0 20em; margin: 0; min-width: 0; }
pre { background: #f7f7f7; padding: .6em; white-space: pre-wrap; font-size: 13px; }
</style>
<h1>${title}</h1>
${body}
`;

/** For the teacher: what went wrong, and how often. */
export function renderClassPage(grades: readonly CourseGrade[]): string {
  const students = new Set(grades.map(({ student }) => student)).size;
  const assignments = groupBy(
    grades,
    ({ notebook, assignment }) => `${notebook}: ${assignment || 'unreadable'}`,
  );
  const sections = [...assignments].sort(byName).map(([name, all]) => {
    const mistakes = [
      ...groupBy(all, ({ verdict, message }) => `${verdict}\n${verdict === 'right' ? '' : message}`),
    ]
      .map(([, same]) => same as [CourseGrade, ...CourseGrade[]])
      .sort((a, b) => b.length - a.length)
      .map(([{ verdict, message }, ...others]) => {
        const said = verdict === 'right' ? '' : escapeMarkup(message);
        return `<tr><td class="number">${others.length + 1} of ${all.length}</td><td>${verdict}</td><td>${said}</td></tr>`;
      });
    return `<h2>${escapeMarkup(name)}</h2>\n<table>${mistakes.join('\n')}</table>`;
  });
  return page(
    'What the class has handed in',
    `<p>${students} students.</p>\n${sections.join('\n')}\n${alikeSection(grades)}`,
  );
}

/** More beside each other cannot be read. */
const MOST_BESIDE = 3;

/** Answers that are the same but for names, side by side. */
function alikeSection(grades: readonly CourseGrade[]): string {
  const groups = findSimilarAnswers(grades);
  if (groups.length === 0) return '';
  const shown = groups.map((group) => {
    const [{ assignment }] = group as [CourseGrade];
    const beside = group
      .slice(0, MOST_BESIDE)
      .map(
        ({ student, answer = '' }) =>
          `<figure><figcaption><strong>${escapeMarkup(student)}</strong></figcaption><pre>${escapeMarkup(answer)}</pre></figure>`,
      );
    const others = group.slice(MOST_BESIDE).map(({ student }) => escapeMarkup(student));
    return `<h3>Assignment ${escapeMarkup(assignment)}, ${group.length} students</h3>
<div class="beside">${beside.join('')}</div>${others.length === 0 ? '' : `\n<p>And: ${others.join(', ')}.</p>`}`;
  });
  return `<h2>The same but for names</h2>
<p>This is a hint, and no verdict. Two students may well have the same idea, have worked together as they were allowed to, or have
read the same book. Look at the answers, and ask them.</p>
${shown.join('\n')}`;
}

const byName = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number =>
  a.localeCompare(b, 'en', { numeric: true });

/** For a student: each assignment with what the check has to say. */
export function renderStudentPage(student: string, grades: readonly CourseGrade[]): string {
  const of = grades.reduce((sum, one) => sum + one.of, 0);
  const sections = grades.map(
    (grade) =>
      `<h2>${escapeMarkup(grade.notebook)}${grade.assignment && `, assignment ${escapeMarkup(grade.assignment)}`}</h2>\n` +
      `${renderGrade(grade)}${lateness(grade)}`,
  );
  return page(escapeMarkup(student), `<p>${pointsOf(grades)} of ${of} points.</p>\n${sections.join('\n')}`);
}

/** What the check has to say: with the run that shows it, where there is one. */
export const renderGrade = ({
  verdict,
  points,
  of,
  message,
  html,
}: Omit<Grade, 'verdict'> & { readonly verdict: string }): string =>
  html ?? `<p><strong>${verdict}</strong> (${points} of ${of} points). ${escapeMarkup(message)}</p>`;

const lateness = ({ late = 0, points }: CourseGrade): string =>
  late === 0 ? '' : `\n<p>${late} ${late === 1 ? 'day' : 'days'} late: ${points} points count.</p>`;
