import { escapeMarkup, formatQuantity } from '../../figures/core/format-text.js';
import { enableMath } from '../../jupyter/html-bundle.js';
import { renderMessage } from '../../notebook/display-feedback.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { listCountedFiles } from '../gradebook/counted-versions.js';
import {
  type FileReport,
  findEnding,
  type Gradebook,
  type GradebookRow,
  isFinal,
  isPending,
  listSources,
  sumPoints,
  sumPossible,
} from '../gradebook/gradebook.js';
import {
  renderGrade,
  renderList,
  renderNumberedCode,
  renderPage,
  renderQuestion,
  renderVersion,
} from '../gradebook/html-page.js';
import { formatLateness } from '../gradebook/review.js';
import type { Override } from '../settings/override-rows.js';

/** Leaves room for a suffix in the 255 bytes that file systems allow, at up to four bytes per character. */
const MAX_NAME = 60;

/** Makes a student's name valid as that of a file, on every file system. */
export function toFileName(name: string): string {
  const safe = name.replace(/[\p{Cc}/\\:*?"<>|]|^\.|^(?=(con|prn|aux|nul|com\d|lpt\d) *(\.|$))/giu, '_');
  return new TextEncoder().encode(safe).length > 4 * MAX_NAME ? [...safe].slice(0, MAX_NAME).join('') : safe;
}

/** Gives each student a file name that is distinct on every file system. */
export function nameStudentPages({ students }: Pick<Gradebook, 'students'>): Map<string, string> {
  const taken = new Set<string>();
  return new Map(
    students.map(({ name }) => {
      const base = toFileName(name);
      let file = base;
      for (let copy = 2; taken.has(file.toLowerCase()); copy++) file = `${base} (${copy})`;
      taken.add(file.toLowerCase());
      return [name, `${file}.html`];
    }),
  );
}

/** Renders a student's feedback page. */
export function renderStudentPage(
  student: string,
  gradebook: Pick<Gradebook, 'grades' | 'overrides' | 'files' | 'answerStyle' | 'typeset' | 'questions'>,
): string {
  const grades = gradebook.grades.filter((grade) => grade.student === student);
  const names = new Set([student, ...grades.map(({ group }) => group)]);
  const general = gradebook.overrides.filter((row) => names.has(row.student) && row.id === undefined);
  const byNotebook = groupBy(grades, ({ notebook }) => notebook);
  const ownFiles = gradebook.files.filter((file) => names.has(file.student));
  const renderComments = (rows: readonly Override[]): string =>
    rows.map(({ comment }) => renderComment(comment)).join('');
  const sections = [...byNotebook].map(([notebook, own]) => {
    const comments = renderComments(general.filter((row) => row.notebook === notebook));
    const [first] = own as [GradebookRow];
    const isAbsent = own.every(
      (one) => one.verdict === 'missing' && isFinal(one) && !one.comment && one.message === first.message,
    );
    const answers = isAbsent
      ? [`<p>${renderMessage(first.message)}</p>`]
      : own.filter(hasFeedback).map((grade) => renderAnswer(grade, own, ownFiles, gradebook.questions));
    const rule = own.find(({ lateRule }) => lateRule)?.lateRule;
    const subtotal = own.some(({ of }) => of > 0)
      ? `<p class="subtotal">${summarize(own)}${rule ? ` ${escapeMarkup(rule)}` : ''}</p>\n`
      : '';
    return `<h2>${escapeMarkup(notebook)}</h2>\n${subtotal}${comments}${answers.join('\n')}`;
  });
  const comments = renderComments(general.filter(({ notebook }) => !byNotebook.has(notebook as string)));
  const marked = new Set(grades.filter(({ verdict }) => verdict === 'set by teacher').flatMap(listSources));
  const files = renderUngradedFiles(ownFiles.filter(({ path }) => !marked.has(path)));
  return renderPage(student, `<p>${summarize(grades)}</p>\n${files}${comments}${sections.join('\n')}`, {
    answerStyle: gradebook.answerStyle,
    typeset: gradebook.typeset,
  });
}

function summarize(grades: readonly GradebookRow[]): string {
  const counted = grades.filter(({ notDue }) => !notDue);
  if (counted.length === 0 && grades.length > 0) return 'Nothing is due yet.';
  const total = `${sumPoints(counted)} of ${sumPossible(counted)} points`;
  const open = counted.filter(isPending);
  return open.length > 0
    ? `${total} so far. Answers worth ${sumPossible(open)} more await your teacher.`
    : `${total}.`;
}

/** A student who can still hand in another version must not learn what a hidden check tests. */
function withholdHiddenCheck(grade: GradebookRow): GradebookRow {
  const { html: _, mistake: __, ...rest } = grade;
  const message = 'The automatic feedback is about a hidden check, so it is withheld until your deadline.';
  return grade.isBeforeDeadline ? { ...rest, message } : grade;
}

/** Nothing needs to be said about an optional exercise that the student left alone. */
const hasFeedback = ({ of, verdict, comment }: GradebookRow): boolean =>
  of > 0 || verdict !== 'not started' || comment !== undefined;

function renderUngradedFiles(files: readonly FileReport[]): string {
  const lines = files
    .filter(({ status }) => status === 'not graded')
    .map(({ path, reason }) => `${path}: ${reason}`);
  return lines.length === 0
    ? ''
    : `<div class="pending"><p>These files could not be graded. The grader reads only notebooks (.ipynb).</p>${renderList(lines)}</div>\n`;
}

function renderAnswer(
  grade: GradebookRow,
  all: readonly GradebookRow[],
  files: readonly FileReport[],
  questions: Gradebook['questions'],
): string {
  const { id, comment, answer, verdict } = grade;
  // An earlier copy may use a number for another assignment than the handout does.
  const isAmbiguous = all.some((other) => other.assignment === grade.assignment && other.id !== id);
  const assignment = isAmbiguous ? `${grade.assignment} (${id})` : grade.assignment;
  const heading = assignment === '' ? '' : `<h3>Assignment ${escapeMarkup(assignment)}</h3>\n`;
  const code = answer === undefined || verdict === 'not started' ? '' : renderNumberedCode(answer);
  return `${heading}${renderQuestion(grade.question, questions)}${code}${renderFeedback(withholdHiddenCheck(grade))}${renderCounted(grade, files)}${renderLateness(grade)}${renderComment(comment)}${renderWrittenAnswer(grade)}`;
}

/** Shows the points before the late penalty, which `renderLateness` then deducts. */
function renderFeedback(grade: GradebookRow): string {
  const { verdict, of, message, mistake } = grade;
  switch (findEnding(grade).kind) {
    case 'not due': {
      const hint =
        verdict === 'missing' || verdict === 'not started' ? '' : ` ${renderMessage(message, mistake)}`;
      return `<p><strong>Not due yet</strong> (up to ${of} points).${hint}</p>`;
    }
    case 'unmatched':
    case 'awaits mark':
      return `<p class="pending"><strong>Awaits your teacher</strong> (up to ${of} points). ${renderMessage(message)}</p>`;
    case 'late unknown':
    case 'final':
      return renderGrade({ ...grade, points: grade.pointsBeforePenalty ?? grade.points });
  }
}

/** Names the file that an answer's points are for, if the student has handed in several versions. */
function renderCounted(grade: GradebookRow, files: readonly FileReport[]): string {
  const counted = listCountedFiles(grade);
  const versions = new Set([
    ...files
      .filter((one) => one.status === 'graded' && one.notebook === grade.notebook)
      .map(({ path }) => path),
    ...(grade.review?.versions ?? []).map(({ file }) => file),
    ...counted,
  ]);
  if (versions.size < 2 || counted.length === 0) return '';
  const label =
    counted.length > 1
      ? 'Versions that counted together, with one mark'
      : `Version that ${isFinal(grade) ? 'counted' : 'counts so far'}`;
  return `\n<p>${label}: ${escapeMarkup(counted.join(', '))}.</p>`;
}

function renderWrittenAnswer(grade: GradebookRow): string {
  const { review, verdict } = grade;
  if (review?.rubric === undefined || verdict === 'not started') return '';
  const counted = review.versions.length > 1 ? listCountedFiles(grade) : [];
  return review.versions
    .map((version) => {
      const { file, late } = version;
      const outcome = counted.includes(file) ? '<strong>Counted</strong>' : 'Not counted';
      const label = counted.length > 0 ? `${outcome}: ` : '';
      const lateness = late && review.versions.length > 1 ? ` (${formatLateness(late).toLowerCase()})` : '';
      return `\n<p class="file">${label}${escapeMarkup(file)}${lateness}</p>\n${renderVersion(version)}`;
    })
    .join('');
}

const renderComment = (comment: string | undefined): string =>
  comment === undefined
    ? ''
    : `\n<p class="note"><strong>Your teacher:</strong> ${enableMath(escapeMarkup(comment))}</p>\n`;

function renderLateness(grade: GradebookRow): string {
  const { late = 0, lateUnknown, points } = grade;
  if (lateUnknown !== undefined)
    return '\n<p class="pending">The points are not final: your teacher has yet to enter when you handed this in.</p>';
  if (late === 0) return '';
  const days = formatLateness(late);
  return `\n<p>${grade.pointsBeforePenalty === undefined ? days : `${days}: ${formatQuantity(points, 'point')} after the penalty`}.</p>`;
}
