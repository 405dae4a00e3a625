/** The part of the class page where the teacher marks: each answer beside its rubric and its fields. */

import { getLastingName } from '../../assignments/editions/editions.js';
import { INDIVIDUAL_RUBRIC } from '../../assignments/problems/homework.js';
import { escapeMarkup, formatQuantity } from '../../figures/core/format-text.js';
import { enableMath } from '../../jupyter/html-bundle.js';
import { renderMessage } from '../../notebook/display-feedback.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { listCountedFiles } from '../gradebook/counted-versions.js';
import {
  awaitsMark,
  formatAnswerKey,
  type Gradebook,
  type GradebookRow,
  groupByAssignment,
  isWrongCode,
  listUnknownLateness,
} from '../gradebook/gradebook.js';
import { renderCells, renderQuestion, renderVersion } from '../gradebook/html-page.js';
import type { Stake } from '../gradebook/mark-worth.js';
import {
  type AnswerVersion,
  createAnswerId,
  differInLateness,
  formatLateness,
  isCovered,
  joinAnswerIds,
  listFigures,
  listFingerprints,
  type Mark,
  type Review,
  WRITTEN,
} from '../gradebook/review.js';
import { formatRowKey, type Override, type RowTarget } from '../settings/override-rows.js';
import type { FieldValues, MarkingItem } from './page-data.js';

/** The characters of all answers together. A browser cannot open a much larger page, nor can Node build it. */
const MAX_TOTAL_LENGTH = 200_000_000;
/** More buttons would be slower to use than the field. */
const MAX_QUICK_POINTS = 10;

/** Renders the cards of one page, and collects an item for each of their forms. */
export class AnswerCards {
  readonly items: MarkingItem[] = [];
  private readonly grades: readonly GradebookRow[];
  private readonly remedies: readonly string[];
  private readonly rows: ReadonlyMap<string, Override[]>;
  private readonly linkStudent: (student: string) => string | undefined;
  private readonly ownCells = new Map<string, { readonly id: number; readonly html: string }>();
  private readonly members: ReadonlyMap<string, readonly { readonly name: string }[]>;
  private readonly questions: Gradebook['questions'];
  private readonly maxLength: number;

  constructor(
    { grades, overrides, remedies, students, questions }: Gradebook,
    linkStudent: (student: string) => string | undefined,
  ) {
    this.grades = grades;
    this.remedies = remedies;
    this.questions = questions;
    this.members = groupBy(
      students.flatMap(({ name, uploads }) =>
        uploads.flatMap(({ group }) => (group === undefined ? [] : { name, group })),
      ),
      ({ group }) => group,
    );
    this.rows = groupBy(overrides, formatAnswerKey);
    this.linkStudent = linkStudent;
    const lengths = grades
      .flatMap(({ review }) => [...(review?.versions ?? []), ...(review?.unplaced ?? [])])
      .map((one) => renderVersion(one).length);
    const total = lengths.reduce((sum, length) => sum + length, 0);
    this.maxLength = total > MAX_TOTAL_LENGTH ? MAX_TOTAL_LENGTH / lengths.length : Infinity;
  }

  render(): string {
    const reviewed = this.grades.filter(({ review }) => review !== undefined);
    const awaited = reviewed.filter(awaitsMark);
    const stopped = reviewed.filter(({ verdict }) => verdict === 'stopped');
    const blank = reviewed.filter(isBlank);
    const wrong = reviewed.filter(isWrongCode);
    const marked = reviewed.filter(
      (grade) => !awaitsMark(grade) && grade.verdict !== 'stopped' && !isBlank(grade) && !isWrongCode(grade),
    );
    const untimed = listUnknownLateness(this.grades);
    const count = awaited.length + untimed.length;
    const sections = [
      ...this.remedies.map((text) => `<p class="pending">${escapeMarkup(text)}</p>`),
      count === 0 ? '<p>No answer awaits you.</p>' : `<h2>Awaiting you (${count})</h2>\n${INSTRUCTIONS}`,
      this.renderAssignments(awaited, true),
      untimed.length > 0 &&
        renderGroup('Days late', untimed.map((grade) => this.renderLateness(grade)).join('\n'), true),
      // The grader cannot tell a slow answer from an endless one.
      stopped.length > 0 &&
        '<h2>Stopped answers</h2>\n<p>These exceeded a limit and have 0 points. Mark any that is only slow.</p>',
      this.renderAssignments(stopped, true),
      blank.length > 0 &&
        '<h2>Blank answers</h2>\n<p>These have 0 points. Mark any that the student covered in another answer.</p>',
      this.renderAssignments(blank, false),
      wrong.length > 0 &&
        `<h2>Wrong code (${wrong.length})</h2>\n<p>These have their automatic points. Mark any that deserves partial credit.</p>`,
      this.renderAssignments(wrong, false),
      marked.length > 0 && `<h2>Already marked (${marked.length})</h2>`,
      this.renderAssignments(marked, false),
      ...[...this.ownCells.values()].map(({ id, html }) => `<template data-work="${id}">${html}</template>`),
    ];
    return sections.filter(Boolean).join('\n');
  }

  private renderAssignments(grades: readonly GradebookRow[], isOpen: boolean): string {
    return groupByAssignment(grades)
      .map(([name, all]) => {
        const review = all.find((grade) => grade.review?.question?.length)?.review;
        const question = review
          ? `<div class="question answer">${review.questionHtml ?? renderCells(review.question ?? [])}</div>\n`
          : renderQuestion(this.findCommonQuestion(all[0] as GradebookRow), this.questions);
        // An answer in a file that could not be graded has no rubric of its own.
        const other = all.find((grade) => grade.review?.rubric)?.review;
        const rubric = other?.isIndividual ? INDIVIDUAL_RUBRIC : other?.rubric;
        const cards = all.map((grade) =>
          this.renderAnswer(grade, { ...(grade.review as Review), rubric: grade.review?.rubric ?? rubric }),
        );
        return renderGroup(
          `${name} (${formatQuantity(all[0]?.of ?? 0, 'point')})`,
          question + cards.join('\n'),
          isOpen,
        );
      })
      .join('\n');
  }

  /** Finds the question that most students' copies have. One student may have edited it, or have an individual one. */
  private findCommonQuestion({ notebook, id }: GradebookRow): string | undefined {
    const asked = this.grades.filter((one) => one.notebook === notebook && one.id === id && one.question);
    const byText = groupBy(asked, ({ question }) => question);
    return [...byText].find(([, same]) => 2 * same.length > asked.length)?.[0];
  }

  private renderAnswer(grade: GradebookRow, review: Review): string {
    const { student, notebook, id, of } = grade;
    const { versions, unplaced = [], rubric, mark, earlier } = review;
    const ids = (versions.length > 0 ? versions : unplaced).map((one) => createAnswerId([one, ...unplaced]));
    const earlierVersion = versions.findIndex(({ file }) => file === review.earlierFile);
    const stakes = listStakes(review, ids);
    this.addItem(
      { student, notebook, id },
      {
        // Pages of earlier releases stored their drafts under the number.
        key: formatRowKey({ student, notebook, id: getLastingName(grade) }),
        of,
        versions: ids,
        figures: listFigures(versions),
        filed: toFieldValues(mark),
        earlier: earlier && toFieldValues(earlier),
        filedVersion: review.isChosen ? 0 : undefined,
        earlierVersion: earlierVersion < 0 ? undefined : earlierVersion,
        stakes,
        isAwaited: awaitsMark(grade),
      },
    );
    const count = versions.length > 1 ? `<span class="tag">${versions.length} versions</span>` : '';
    const counted = versions.length > 1 ? listCountedFiles(grade) : [];
    const work = versions.map((version) => this.renderWork(version, counted.includes(version.file)));
    if (review.notes) work.push(`<pre class="notes">${escapeMarkup(review.notes)}</pre>`);
    if (unplaced.length > 0)
      work.push(
        '<p><strong>Other work that may hold this answer</strong></p>',
        ...unplaced.map((one) => this.renderWork(one)),
      );
    const form = [
      rubric && `<p class="rubric"><strong>Rubric</strong>\n${enableMath(escapeMarkup(rubric))}</p>`,
      renderAutomatic(grade, review),
      earlier &&
        renderEarlier(earlier, of, review.earlierFile === undefined && versions.some(({ late }) => late)),
      renderLaterWork(versions, unplaced),
      renderVersionChoice(versions),
      renderAmount('Points', `of ${of}`, of),
      stakes.length > 0 ? '<div class="worth" aria-live="polite" aria-atomic="true"></div>' : '',
      '<label class="comment">Comment <textarea name="comment" rows="3" dir="auto"></textarea></label>',
    ];
    return this.renderCard(student, count, work.join('\n') || '<p>Nothing was handed in.</p>', form);
  }

  private renderLateness({ student, notebook, lateUnknown = '' }: GradebookRow): string {
    this.addItem(
      { student, notebook, id: undefined },
      {
        key: formatRowKey({ student, notebook, id: undefined }),
        of: undefined,
        versions: [],
        figures: [],
        filed: toFieldValues(undefined),
        earlier: undefined,
        filedVersion: undefined,
        earlierVersion: undefined,
        stakes: [],
        isAwaited: true,
      },
    );
    const work = `<p>${escapeMarkup(`${notebook}: ${lateUnknown}`)}</p>`;
    return this.renderCard(student, '', work, [renderAmount('Days late', '0 for on time')]);
  }

  private addItem(
    target: RowTarget,
    item: Omit<MarkingItem, keyof RowTarget | 'spellings' | 'members'>,
  ): void {
    const spellings = (this.rows.get(formatAnswerKey(target)) ?? []).map(({ spelling }) => spelling);
    const members = [target.student, ...(this.members.get(target.student) ?? []).map(({ name }) => name)];
    this.items.push({ ...target, ...item, spellings, members });
  }

  private renderCard(
    student: string,
    tag: string,
    work: string,
    form: readonly (string | undefined)[],
  ): string {
    const page = this.linkStudent(student);
    const link =
      page === undefined
        ? ''
        : `<a href="${escapeMarkup(page)}" target="_blank" tabindex="-1">Feedback page</a>`;
    return `<article class="card" aria-label="${escapeMarkup(student)}">
<header><h4 dir="auto">${escapeMarkup(student)}</h4>${tag}<span class="tag status"></span>${link}</header>
<div class="work">${work}</div>
<form autocomplete="off" novalidate>${form.filter(Boolean).join('\n')}</form>
</article>`;
  }

  private renderWork(version: AnswerVersion, isCounted = false): string {
    const { file, late, cells, ownCells } = version;
    const lateness = late ? ` <span class="tag late">${formatLateness(late)}</span>` : '';
    const counted = isCounted ? ' <span class="tag">Counted</span>' : '';
    const heading = `<p class="file">${escapeMarkup(file)}${lateness}${counted}</p>`;
    const html = renderVersion(version);
    const answer =
      html.length > this.maxLength
        ? html.replace(
            /<img [^>]*>/g,
            "<em>[This figure is too large for this page. See the student's feedback page.]</em>",
          )
        : html.replaceAll('<img ', '<img loading="lazy" ');
    const body = cells.length > 0 ? answer : '<p>Open this file to read the answer.</p>';
    if (ownCells.length === 0) return heading + body;
    // The answers of one notebook share these cells, and the script inserts them on demand.
    const own = this.ownCells.get(file) ?? { id: this.ownCells.size, html: renderCells(ownCells) };
    this.ownCells.set(file, own);
    return `${heading}${body}<details data-work="${own.id}"><summary>All cells that differ from the handout</summary></details>`;
  }
}

const isBlank = ({ verdict, review }: GradebookRow): boolean =>
  verdict === 'not started' && review?.isSkipped === true;

/** Asks the grader's own rule how late each choice on a card would be. */
function listStakes({ versions, forecasts = [], earlier }: Review, ids: MarkingItem['versions']): Stake[] {
  const hasMenu = differInLateness(versions);
  // An answer that was not handed in has no version, but may have days late.
  const choices = Array.from({ length: ids.length || 1 }, (_, i) =>
    joinAnswerIds(ids, hasMenu ? i : undefined),
  );
  const stakes = forecasts.map(({ findLateness, ...stake }) => ({
    ...stake,
    lateness: choices.map(findLateness),
  }));
  const isLate = stakes.some(({ lateness }) => lateness.some(({ late, isUnknown }) => late > 0 || isUnknown));
  return isLate || earlier?.points !== undefined ? stakes : [];
}

const INSTRUCTIONS = `<p class="hint">Type the points before any late penalty. <kbd>Enter</kbd> goes to the next unmarked answer, as does
<kbd>Ctrl</kbd>+<kbd>Enter</kbd> in a comment. This browser keeps what you type. When you are done, save and grade again.</p>`;

const renderGroup = (title: string, body: string, isOpen: boolean): string =>
  `<details class="group"${isOpen ? ' open' : ''}><summary><h3>${escapeMarkup(title)}</h3><span class="count"></span></summary>\n${body}\n</details>`;

const toFieldValues = (mark: Mark | undefined): FieldValues => ({
  amount: String(mark?.points ?? ''),
  comment: mark?.comment ?? '',
});

/** Renders why the answer is here, and what the checks found. */
function renderAutomatic({ of, suggestion, mistake }: GradebookRow, { automatic }: Review): string {
  const renderFinding = (title: string, verdict: string, points: number, text: string): string =>
    `<p class="finding"><strong>${title}: ${escapeMarkup(verdict)}, ${points} of ${of}</strong>\n${renderMessage(text, mistake)}</p>`;
  const { verdict = '', points = 0, message = WRITTEN } = automatic ?? {};
  if (message === WRITTEN) return '';
  if (verdict === 'missing' || verdict === 'unreadable')
    return `<p class="finding">${escapeMarkup(message)}</p>`;
  if (verdict !== 'by hand') return renderFinding('Automatic verdict', verdict, points, message);
  const certain = points > 0 ? ` Another attempt earns ${formatQuantity(points, 'point')}.` : '';
  const found = suggestion
    ? renderFinding('The checks suggest', suggestion.verdict, suggestion.points, suggestion.feedback)
    : '';
  return `<p class="finding">${escapeMarkup(message)}${certain}</p>${found}`;
}

function renderEarlier({ points, comment }: Mark, of: number, isReplaced: boolean): string {
  const lines = [
    '<strong>The answer has changed since you marked it</strong>',
    points !== undefined && `Earlier mark: ${points} of ${of}`,
    comment && `Earlier comment: ${escapeMarkup(comment)}`,
    isReplaced &&
      points !== undefined &&
      'The version that you marked is no longer among the submissions. To let it count, put it back and grade again.',
    '<button type="button" name="keep">Keep this mark</button>',
  ];
  return `<p class="earlier">${lines.filter(Boolean).join('\n')}</p>`;
}

/** The penalty is that of a version, so it misses unplaced work that arrived after all of them. */
function renderLaterWork(versions: readonly AnswerVersion[], unplaced: readonly AnswerVersion[]): string {
  const countDays = ({ late = 0 }: AnswerVersion): number => (late === 'unknown' ? Infinity : late);
  const latest = Math.max(0, ...versions.map(countDays));
  const timely = unplaced.filter((one) => countDays(one) <= latest);
  return isCovered(listFingerprints(unplaced), listFingerprints(timely))
    ? ''
    : '<p class="finding">Check the lateness of the other work. It adds no penalty, so deduct any from the points yourself.</p>';
}

/** The choice matters only if the versions have different penalties. */
function renderVersionChoice(versions: readonly AnswerVersion[]): string {
  if (!differInLateness(versions)) return '';
  const options = versions.map(
    ({ file, late }, i) =>
      `<option value="${i}">${late ? formatLateness(late) : 'On time'}: ${escapeMarkup(file)}</option>`,
  );
  return `<label>The points are for <select name="version"><option value="" disabled>Choose a version</option>${options.join('')}</select></label>`;
}

function renderAmount(label: string, note: string, of?: number): string {
  const steps =
    of !== undefined && of <= MAX_QUICK_POINTS ? [...new Set([...Array(Math.ceil(of)).keys(), of])] : [];
  const buttons = steps.map(
    (points) => `<button type="button" name="quick" value="${points}" tabindex="-1">${points}</button>`,
  );
  return `<div class="amount"><label>${label} <input name="amount" inputmode="decimal" size="4"></label> ${note}
<span class="quick">${buttons.join('')}</span></div><p class="problem" role="alert"></p>`;
}
