/** The table that opens the class page: a row for each student. */
import { escapeMarkup } from '../../figures/core/format-text.js';
import { distinct, groupBy } from '../../util/collections.js';
import {
  awaitsMark,
  compareNames,
  findPossible,
  type Gradebook,
  type GradebookRow,
  isFinal,
  sumPossible,
} from './gradebook.js';
import { sumColumn } from './gradebook-csv.js';

/** Renders the table, and the banner under which the page's script shows one student's answers. */
export function renderClassTable(
  { grades, students, handouts }: Gradebook,
  linkStudent: (student: string) => string | undefined,
): string {
  const names = handouts.map(({ name }) => name);
  const byStudent = groupBy(
    grades.filter(({ notebook }) => names.includes(notebook)),
    ({ student }) => student,
  );
  const possible = names.map((name) => ({ name, of: findPossible(grades, name) }));
  const titles = [...possible, { name: 'Total', of: sumPossible(possible) }].map(
    ({ name, of }) => `<th scope="col" class="number">${escapeMarkup(name)}<small>of ${of}</small></th>`,
  );
  const rows = students
    .toSorted((a, b) => compareNames(a.name, b.name))
    .map(({ name }) => {
      const own = byStudent.get(name) ?? [];
      const sheets = names.map((notebook) => own.filter((grade) => grade.notebook === notebook));
      const describeEach = (describe: (sheet: readonly GradebookRow[]) => string): string =>
        sheets
          .map(
            (sheet, i) =>
              describe(sheet) &&
              `<div>${escapeMarkup(`${names.length > 1 ? `${names[i]}: ` : ''}${describe(sheet)}`)}</div>`,
          )
          .join('');
      const link = `<a href="#answers" data-student="${escapeMarkup(name)}" data-feedback="${escapeMarkup(linkStudent(name) ?? '')}">${escapeMarkup(name)}</a>`;
      return `<tr><th scope="row" dir="auto">${link}</th>${[...sheets, own].map(renderSum).join('')}<td>${describeEach(describeLateness)}</td><td class="reasons">${describeEach(explainOpenTotal)}</td></tr>`;
    });
  return `<div class="class-table" role="region" aria-label="Students"><table>
<thead><tr><th scope="col">Student</th>${titles.join('')}<th scope="col">Days late</th><th scope="col">Open because of</th></tr></thead>
<tbody>${rows.join('\n')}</tbody></table></div>
<p class="hint">Choose a name to see that student's answers. <kbd>↑</kbd> and <kbd>↓</kbd> move between names. The table changes when you grade again.</p>
<p id="answers" tabindex="-1" hidden><strong></strong> <a target="_blank">Feedback page, with all answers</a> <button>Show all students</button></p>`;
}

function renderSum(grades: readonly GradebookRow[]): string {
  const sum = sumColumn(grades);
  if (sum === null) return '<td class="number open">open</td>';
  const isMissing = grades.length > 0 && grades.every(({ verdict }) => verdict === 'missing');
  return `<td class="number">${sum}${isMissing ? '<small>missing</small>' : ''}</td>`;
}

function describeLateness(grades: readonly GradebookRow[]): string {
  if (grades.some(({ lateUnknown }) => lateUnknown)) return 'unknown';
  return String(Math.max(0, ...grades.map(({ late = 0 }) => late)) || '');
}

function explainOpenTotal(grades: readonly GradebookRow[]): string {
  const open = grades.filter((grade) => !isFinal(grade));
  const unmarked = distinct(open.filter(awaitsMark).map(({ assignment }) => assignment));
  const reasons = [
    unmarked.length > 0 && `your mark for ${unmarked.join(', ')}`,
    open.some(({ lateUnknown }) => lateUnknown) && 'unknown days late',
    open.some(({ unmatched }) => unmatched) && 'an upload that is unmatched or missing',
    open.some(({ notDue }) => notDue) && 'work that is not due yet',
  ];
  return reasons.filter(Boolean).join('; ');
}
