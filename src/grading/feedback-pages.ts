import { escapeMarkup } from '../figures/core/format-text.js';
import { groupBy } from '../util/group-by.js';
import type { Grade } from './grade-cell.node.js';
import type { CourseGrade } from './grade-course.node.js';
import { sumPoints, sumPossible } from './gradebook-csv.js';
import { findSimilarAnswers } from './similar-answers.js';

const renderPage = (title: string, body: string): string =>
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

/** Renders the teacher's summary: how often each mistake was made. */
export function renderClassPage(grades: readonly CourseGrade[]): string {
  const students = new Set(grades.map(({ student }) => student)).size;
  const assignments = groupBy(
    grades,
    ({ notebook, assignment }) => `${notebook}: ${assignment || 'unreadable'}`,
  );
  const sections = [...assignments].sort(byName).map(([name, all]) => {
    const formatFeedback = ({ verdict, message }: CourseGrade): string =>
      `<td>${verdict}</td><td>${verdict === 'right' ? '' : escapeMarkup(message)}</td>`;
    const mistakes = [...groupBy(all, formatFeedback)]
      .sort(([, a], [, b]) => b.length - a.length)
      .map(([cells, same]) => `<tr><td class="number">${same.length} of ${all.length}</td>${cells}</tr>`);
    return `<h2>${escapeMarkup(name)}</h2>\n<table>${mistakes.join('\n')}</table>`;
  });
  return renderPage(
    'Class results',
    `<p>${students} students.</p>\n${sections.join('\n')}\n${renderSimilarAnswers(grades)}`,
  );
}

/** More columns would be unreadable. */
const MAX_SIDE_BY_SIDE = 3;

/** Renders similar answers side by side. */
function renderSimilarAnswers(grades: readonly CourseGrade[]): string {
  const groups = findSimilarAnswers(grades);
  if (groups.length === 0) return '';
  const sections = groups.map((group) => {
    const [{ assignment }] = group as [CourseGrade];
    const figures = group
      .slice(0, MAX_SIDE_BY_SIDE)
      .map(
        ({ student, answer = '' }) =>
          `<figure><figcaption><strong>${escapeMarkup(student)}</strong></figcaption><pre>${escapeMarkup(answer)}</pre></figure>`,
      );
    const others = group.slice(MAX_SIDE_BY_SIDE).map(({ student }) => escapeMarkup(student));
    return `<h3>Assignment ${escapeMarkup(assignment)}, ${group.length} students</h3>
<div class="beside">${figures.join('')}</div>${others.length === 0 ? '' : `\n<p>Also: ${others.join(', ')}.</p>`}`;
  });
  return `<h2>Answers that differ only in identifier names</h2>
<p>This is not proof of copying. Two students may have had the same idea, worked together with permission, or used the same book.
Read the answers and talk to the students.</p>
${sections.join('\n')}`;
}

const byName = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number =>
  a.localeCompare(b, 'en', { numeric: true });

/** Renders a student's feedback page. */
export function renderStudentPage(student: string, grades: readonly CourseGrade[]): string {
  const sections = grades.map(
    (grade) =>
      `<h2>${escapeMarkup(grade.notebook)}${grade.assignment && `, assignment ${escapeMarkup(grade.assignment)}`}</h2>\n` +
      `${renderGrade(grade)}${renderLateness(grade)}`,
  );
  return renderPage(
    escapeMarkup(student),
    `<p>${sumPoints(grades)} of ${sumPossible(grades)} points.</p>\n${sections.join('\n')}`,
  );
}

/** Renders the feedback for one answer, with the figure of the failing run if there is one. */
export const renderGrade = ({ verdict, points, of, message, html }: Grade | CourseGrade): string =>
  html ?? `<p><strong>${verdict}</strong> (${points} of ${of} points). ${escapeMarkup(message)}</p>`;

const renderLateness = ({ late = 0, points }: CourseGrade): string =>
  late === 0
    ? ''
    : `\n<p>${late} ${late === 1 ? 'day' : 'days'} late: ${points} points after the penalty.</p>`;
