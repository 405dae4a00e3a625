import { sha256 } from '@noble/hashes/sha2.js';
import { formatAssignment } from '../../assignments/editions/editions.js';
import { escapeMarkup, formatQuantity } from '../../figures/core/format-text.js';
import { renderMessage } from '../../notebook/display-feedback.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { renderClassTable } from '../gradebook/class-table.js';
import { groupVersions, listCountedFiles } from '../gradebook/counted-versions.js';
import {
  type CourseGrade,
  collapseGroups,
  type Gradebook,
  groupByAssignment,
} from '../gradebook/gradebook.js';
import { listOpenTotals } from '../gradebook/gradebook-csv.js';
import { renderCode, renderList, renderPage } from '../gradebook/html-page.js';
import { AnswerCards } from '../marking/answer-cards.js';
import { css, script } from '../marking/marking-bundle.js';
import type { PageData } from '../marking/page-data.js';
import {
  formatChange,
  formatKept,
  HOW_TO_FORGET,
  HOW_TO_REGRADE,
  STILL_SHOWN,
} from '../record/changed-grades.js';
import { findSimilarAnswers } from './similar-answers.js';

export interface ClassPageOptions extends Pick<PageData, 'course' | 'formerCourse' | 'run' | 'overrides'> {
  /** The full path of the overrides file, if the grader has one. */
  readonly overridesPath: string | undefined;
  /** Returns the URL of a student's feedback page, if it is written. */
  readonly linkStudent: (student: string) => string | undefined;
}

/** Renders the teacher's page: the students' totals, the changed grades, what awaits the teacher, what was not graded, and the common mistakes. */
export function renderClassPage(results: Gradebook, options: ClassPageOptions): string {
  const gradebook = { ...results, grades: collapseGroups(results) };
  const { grades, students, files } = gradebook;
  const graded = files.filter(({ status }) => status === 'graded').length;
  const cards = new AnswerCards(gradebook, options.linkStudent);
  const marking = cards.render();
  const openTotals = listOpenTotals(results).length;
  const { course, formerCourse = course, run, overrides } = options;
  const sections = [
    `<p>${formatQuantity(students.length, 'student')}, ${formatQuantity(graded, 'notebook')} graded.${renderProblemLink(gradebook)}</p>`,
    renderToolbar(options),
    renderClassTable(results, options.linkStudent),
    renderChanges(gradebook),
    marking,
    renderKept(gradebook),
    renderRecalled(gradebook),
    renderProblems(gradebook),
    renderVersions(gradebook),
    renderMistakes(grades),
    renderSimilarAnswers(grades),
    renderScript({ course, formerCourse, openTotals, run, overrides, items: cards.items }),
  ];
  return renderPage('Class results', sections.filter(Boolean).join('\n'), {
    answerStyle: gradebook.answerStyle,
    typeset: gradebook.typeset,
    style: css,
    scriptHash: btoa(String.fromCharCode(...sha256(new TextEncoder().encode(script)))),
  });
}

const renderChanges = ({ changes }: Gradebook): string =>
  changes.length === 0
    ? ''
    : `<h2>Changed grades (${changes.length})</h2>\n<p>These were final. ${STILL_SHOWN}</p>\n${renderList(changes.map(formatChange))}`;

const renderKept = ({ kept }: Gradebook): string =>
  kept.length === 0
    ? ''
    : `<h2>Final grades that stay (${kept.length})</h2>\n<p>New work would be graded differently. ${HOW_TO_REGRADE}</p>\n${renderList(kept.map(formatKept))}`;

const renderRecalled = ({ recalled }: Gradebook): string =>
  recalled.length === 0
    ? ''
    : `<h2>Grades whose files are gone (${recalled.length})</h2>\n<details><summary>These stay as they were recorded. ${HOW_TO_FORGET}</summary>${renderList(recalled)}</details>`;

function renderToolbar({ overrides, overridesPath }: ClassPageOptions): string {
  const name = escapeMarkup(overrides.name);
  const path = escapeMarkup(overridesPath ?? '');
  const afterDownload =
    overridesPath === undefined
      ? `Move the download into a folder of yours, and grade again with --overrides FOLDER/${name}. The grader creates that file.`
      : `Move the download into the folder of ${path}, and grade again. The grader merges it into that file.`;
  return `<noscript><p class="pending">Marking on this page needs JavaScript.</p></noscript>
<nav aria-label="Marking" data-after-download="${afterDownload}">
<progress data-control="bar"></progress><strong data-control="progress"></strong>
<button data-control="next">Next unmarked</button>
<span data-control="unsaved"></span>
<button data-control="download">Download new marks</button>
<button data-control="save" title="Choose ${path}" hidden>Save to ${name}</button>
<p data-control="message" role="status"></p>
</nav>`;
}

/** Without `<`, no text in the data can end its element. */
const renderScript = (data: PageData): string =>
  `<script type="application/json">${JSON.stringify(data).replaceAll('<', '\\u003c')}</script>
<script type="module">${script}</script>`;

/** The problems come after the answers, which may fill hundreds of screens. */
function renderProblemLink({ files, warnings }: Gradebook): string {
  const skipped = files.filter(({ status }) => status === 'not graded').length;
  const counts = [
    skipped > 0 && `${formatQuantity(skipped, 'file')} not graded`,
    warnings.length > 0 && formatQuantity(warnings.length, 'warning'),
  ].filter(Boolean);
  return counts.length === 0 ? '' : ` <a href="#problems">${counts.join(', ')}</a>.`;
}

function renderProblems({ files, warnings }: Gradebook): string {
  const rows = files
    .filter(({ status }) => status === 'not graded')
    .map(
      ({ path, student, reason }) =>
        `<tr><td>${[path, student, reason].map(escapeMarkup).join('</td><td>')}</td></tr>`,
    );
  const items = warnings.map((warning) => `<li>${escapeMarkup(warning)}</li>`);
  return [
    '<a id="problems"></a>',
    rows.length > 0 &&
      `<h2>Files that were not graded</h2>\n<table><tr><th>File</th><th>Student</th><th>Reason</th></tr>\n${rows.join('\n')}</table>`,
    items.length > 0 && `<h2>Warnings</h2>\n<ul>${items.join('\n')}</ul>`,
  ]
    .filter(Boolean)
    .join('\n');
}

/** Says which file counted for which assignments. The table is folded, since whole folders repeat every earlier notebook. */
function renderVersions({ files, grades }: Gradebook): string {
  const versions = groupVersions(files).flat();
  if (versions.length === 0) return '';
  const counted = groupBy(
    grades.flatMap((grade) => listCountedFiles(grade).map((path) => ({ path, grade }))),
    ({ path }) => path,
  );
  const rows = versions.map(({ student, notebook, path }) => {
    const assignments = new Set(counted.get(path)?.map(({ grade }) => grade.assignment));
    const cells = [student, notebook, path, [...assignments].join(', ') || 'none'];
    return `<tr><td>${cells.map(escapeMarkup).join('</td><td>')}</td></tr>`;
  });
  return `<h2>Several versions</h2>
<details><summary>Which file counted for each assignment</summary>
<p>An answer that is blank or awaits your mark is not listed.</p>
<table><tr><th>Student</th><th>Notebook</th><th>File</th><th>Counted for</th></tr>
${rows.join('\n')}</table></details>`;
}

function renderMistakes(grades: readonly CourseGrade[]): string {
  const sections = groupByAssignment(grades.filter(({ assignment }) => assignment !== '')).map(
    ([name, all]) => {
      const formatFeedback = ({ verdict, message, mistake }: CourseGrade): string =>
        `<td>${verdict}</td><td>${verdict === 'right' ? '' : renderMessage(message, mistake)}</td>`;
      const mistakes = [...groupBy(all, formatFeedback)]
        .sort(([, a], [, b]) => b.length - a.length)
        .map(([cells, same]) => `<tr><td class="number">${same.length} of ${all.length}</td>${cells}</tr>`);
      return `<h3>${escapeMarkup(name)}</h3>\n<table>${mistakes.join('\n')}</table>`;
    },
  );
  return `<h2>Verdicts and mistakes</h2>\n${sections.join('\n')}`;
}

/** More columns would be unreadable. */
const MAX_SIDE_BY_SIDE = 3;

/** Renders similar answers side by side. */
function renderSimilarAnswers(grades: Gradebook['grades']): string {
  // Right repairs of one generated protocol are identical, which is no sign of copying.
  const groups = findSimilarAnswers(grades.filter(({ review }) => !review?.isIndividual));
  if (groups.length === 0) return '';
  const sections = groups.map((group) => {
    const assignment = formatAssignment(group[0] as CourseGrade);
    const figures = group
      .slice(0, MAX_SIDE_BY_SIDE)
      .map(
        ({ student, answer = '' }) =>
          `<figure><figcaption><strong>${escapeMarkup(student)}</strong></figcaption>${renderCode(answer)}</figure>`,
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
