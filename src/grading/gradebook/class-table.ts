/** The table that opens the class page: a row for each student. */
import { escapeMarkup } from '../../figures/core/format-text.js';
import { distinct, groupBy } from '../../util/algorithms/collections.js';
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
import { differInPossiblePoints } from './possible-points.js';

/** Renders the table, and the banner under which the page's script shows one student's answers. */
export function renderClassTable(
  { grades, students, handouts }: Gradebook,
  linkStudent: (student: string) => string | undefined,
): string {
  const names = handouts.map(({ name }) => name);
  const counted = grades.filter(({ notebook }) => names.includes(notebook));
  const byStudent = groupBy(counted, ({ student }) => student);
  const notebooks = names.map((name) => ({
    name,
    of: findPossible(counted, name),
    isMixed: differInPossiblePoints(counted, name),
  }));
  const total = {
    name: 'Total',
    of: sumPossible(notebooks),
    isMixed: notebooks.some(({ isMixed }) => isMixed),
  };
  const columns = [...notebooks, total];
  const titles = columns.map(
    ({ name, of, isMixed }) =>
      `<th scope="col" class="number">${escapeMarkup(name)}${isMixed ? '' : renderMaximum(of)}</th>`,
  );
  const rows = students
    .toSorted((a, b) => compareNames(a.name, b.name))
    .map(({ name }) => {
      const own = byStudent.get(name) ?? [];
      const sheets = names.map((notebook) => own.filter((grade) => grade.notebook === notebook));
      const describeEach = (describe: (sheet: readonly GradebookRow[]) => string): string =>
        sheets
          .map(describe)
          .map(
            (text, i) =>
              text && `<div>${escapeMarkup(`${names.length > 1 ? `${names[i]}: ` : ''}${text}`)}</div>`,
          )
          .join('');
      const sums = [...sheets, own].map((sheet, i) => renderSum(sheet, columns[i]?.isMixed === true));
      const link = `<a href="#answers" data-student="${escapeMarkup(name)}" data-feedback="${escapeMarkup(linkStudent(name) ?? '')}">${escapeMarkup(name)}</a>`;
      return `<tr><th scope="row" dir="auto">${link}</th>${sums.join('')}<td>${describeEach(describeLateness)}</td><td class="reasons">${describeEach(explainOpenTotal)}</td></tr>`;
    });
  return `<div class="class-table" role="region" aria-label="Students"><table>
<thead><tr><th scope="col">Student</th>${titles.join('')}<th scope="col">Days late</th><th scope="col">Open because of</th></tr></thead>
<tbody>${rows.join('\n')}</tbody></table></div>
<p class="hint">Choose a name to see that student's answers. <kbd>↑</kbd> and <kbd>↓</kbd> move between names. The table changes when you grade again.</p>
<p id="answers" tabindex="-1" hidden><strong></strong> <a target="_blank">Feedback page, with all answers</a> <button>Show all students</button></p>`;
}

const renderMaximum = (of: number): string => `<small>of ${of}</small>`;

/** @param isMixed whether the column's students have different possible points, so that its title has none */
function renderSum(grades: readonly GradebookRow[], isMixed: boolean): string {
  const maximum = isMixed ? renderMaximum(sumPossible(grades)) : '';
  const sum = sumColumn(grades);
  if (sum === null) return `<td class="number open">open${maximum}</td>`;
  const isMissing = grades.length > 0 && grades.every(({ verdict }) => verdict === 'missing');
  return `<td class="number">${sum}${maximum}${isMissing ? '<small>missing</small>' : ''}</td>`;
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
