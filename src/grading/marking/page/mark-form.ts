import { describeWorth, type WorthNote } from '../../gradebook/mark-worth.js';
import { hasChangedFigureOrDependency, hasNewFigure } from '../../gradebook/marked-figures.js';
import { isCovered, joinAnswerIds, selectChosen } from '../../gradebook/review.js';
import type { Cells } from '../../settings/edit-overrides.js';
import { DAYS_UNIT, formatAnswerId, POINTS_UNIT, parseAmount } from '../../settings/override-rows.js';
import { type DownloadedMark, getRevision } from '../marks-file.js';
import type { FieldValues, MarkingItem, PageData } from '../page-data.js';
import { createId } from './overrides-file.js';
import type { CourseStorage } from './storage.js';

/** What the teacher has entered, until a later run finds it in the overrides file. */
interface Draft extends FieldValues {
  readonly id: string;
  /** What the overrides file said when the draft was begun, and then each earlier save. Only these values may be overwritten. */
  readonly replaces: readonly FieldValues[];
  /** The fingerprints of the answer that was on the page, starting with the version that counts. */
  readonly answerId: readonly string[];
  /** Whether the marker chose that version. Up to 1.8.0, a page chose one by default, and its drafts lack this. */
  readonly isChosen?: boolean;
  /** What the overrides file said at the time. */
  readonly filed: FieldValues;
  /** A download may never have reached the grader. */
  readonly state: 'edited' | 'downloaded' | 'written';
  /** The run on whose page it was last saved, even if it has been edited since. */
  readonly savedIn?: string | undefined;
}

/** Turns a draft into its next revision, which may overwrite what has been saved of it. */
const revise = (draft: Draft, { amount, comment }: FieldValues = draft): Draft => ({
  ...draft,
  state: 'edited',
  replaces: [...draft.replaces, { amount, comment }],
});

/** The fields of one card. Every edit is stored at once. */
export class MarkForm {
  readonly item: MarkingItem;
  readonly key: string;
  readonly card: HTMLElement;
  private readonly storage: CourseStorage;
  private readonly run: string;
  private readonly amount: HTMLInputElement;
  private readonly comment: HTMLTextAreaElement | null;
  private readonly version: HTMLSelectElement | null;
  private readonly problemLine: HTMLElement;
  private readonly worth: HTMLElement | null;
  private draft: Draft | undefined;
  /** What the overrides file says, as far as this page knows. */
  private filed: FieldValues;

  constructor(
    form: HTMLFormElement,
    item: MarkingItem,
    storage: CourseStorage,
    { run, overrides }: PageData,
  ) {
    this.item = item;
    this.filed = item.filed;
    this.key = item.key;
    this.card = form.parentElement as HTMLElement;
    this.storage = storage;
    this.run = run;
    this.amount = form.querySelector('input') as HTMLInputElement;
    this.comment = form.querySelector('textarea');
    this.version = form.querySelector('select');
    this.problemLine = form.querySelector('.problem') as HTMLElement;
    this.worth = form.querySelector('.worth');
    form.addEventListener('input', () => this.recordEdit());
    form.addEventListener('click', ({ target }) => {
      if (!(target instanceof HTMLButtonElement)) return;
      if (target.name === 'quick') this.amount.value = target.value;
      else if (target.name === 'theirs') this.fill(this.filed, item.filedVersion);
      else if (target.name === 'mine') this.focusField();
      else if (item.earlier) this.fill(item.earlier, item.earlierVersion ?? this.chosen);
      this.amount.focus({ preventScroll: true });
      this.amount.dispatchEvent(new Event('input', { bubbles: true }));
    });
    this.settleDraft(overrides.merged ?? {});
    this.restore();
  }

  get isInvalid(): boolean {
    return this.findProblem() !== '';
  }

  /** Whether the file has received another mark since the draft was begun. The marker must decide between them. */
  get hasConflict(): boolean {
    const { draft, filed } = this;
    if (draft?.state !== 'edited' || (filed.amount === '' && filed.comment === '')) return false;
    return ![draft, ...draft.replaces].some((values) => this.isSame(values, filed));
  }

  /** Whether points have been entered, but not the version that they are for. Such a mark cannot be saved. */
  get needsChoice(): boolean {
    return this.draft !== undefined && this.hasAmount && this.version !== null && this.chosen === undefined;
  }

  get isMarked(): boolean {
    return this.hasAmount && !this.isInvalid && !this.needsChoice && !this.hasConflict;
  }

  private get hasAmount(): boolean {
    return this.amount.value.trim() !== '';
  }

  /** The index of the version in the menu. */
  private get chosen(): number | undefined {
    return this.version?.value ? Number(this.version.value) : undefined;
  }

  /** Undefined if the fields show what the grader has read. */
  get state(): Draft['state'] | undefined {
    return this.draft?.state;
  }

  /** Shows the stored draft, or else the mark from the overrides file. */
  restore(): void {
    const stored = this.readDraft();
    this.draft = stored && this.isCurrent(stored) ? stored : undefined;
    this.fill(this.draft ?? this.filed, this.draft ? this.findVersion(this.draft) : this.item.filedVersion);
    this.refresh();
    if (stored && !this.draft) {
      const entered = [stored.amount, stored.comment].filter(Boolean).join(', ');
      this.problemLine.textContent = `The answer has changed since you entered this, which is not in the overrides file: ${entered}`;
    }
  }

  focus(): void {
    const group = this.card.closest('details');
    if (group) group.open = true;
    this.card.scrollIntoView({ block: 'start' });
    this.focusField();
  }

  /** Moves the focus to the field that is due, without scrolling. */
  focusField(): void {
    // The points come first, because a digit typed into the menu would choose "3 days late".
    const field = this.needsChoice && !this.isInvalid ? this.version : this.amount;
    field?.focus({ preventScroll: true });
    if (field === this.amount) this.amount.select();
  }

  /** Returns the edit of the overrides file, and a function to call once the file is saved. */
  prepareSave(): { readonly edit: DownloadedMark; readonly confirm: (state: Draft['state']) => void } {
    const draft = this.draft as Draft;
    const { student, notebook, id, of, spellings, earlier } = this.item;
    const { filed } = this;
    const cells = this.formatCells(draft);
    if (of !== undefined)
      cells['answer id'] = cells.points || cells.comment ? formatAnswerId(draft.answerId) : '';
    const replaces = draft.replaces.map((values) => this.formatCells(values));
    const confirm = (state: Draft['state']): void => {
      // The teacher may have typed on while the file was being written.
      const latest = this.draft ?? { ...draft, ...filed };
      const next = latest === draft ? { ...draft, state } : revise(latest, draft);
      this.store({ ...next, filed, savedIn: this.run });
    };
    const isReopened = earlier !== undefined;
    return {
      edit: { student, notebook, id, cells, replaces, isReopened, spellings, draftId: draft.id },
      confirm,
    };
  }

  /** Shows what the file has after a save, if somebody has edited this mark there. */
  adopt(values: FieldValues): void {
    const shown = { amount: this.amount.value, comment: this.comment?.value ?? '' };
    if (this.state === 'edited' || this.isSame(values, shown)) return;
    this.filed = values;
    this.storage.write(this.key, undefined);
    this.restore();
  }

  /** Makes the fields read-only. */
  disable(): void {
    for (const field of this.card.querySelectorAll(':scope > form :is(input, textarea, select, button)'))
      field.setAttribute('disabled', '');
  }

  /** Compares a draft from the page of an earlier run with what this run has found in the overrides file. */
  private settleDraft(merged: Readonly<Record<string, number>>): void {
    const draft = this.readDraft();
    if (draft === undefined || draft.savedIn === this.run) return;
    const { filed, earlier } = this.item;
    const wasSaved = draft.state !== 'edited';
    // A saved draft gives way to a later edit of the file.
    const isObsolete = this.isCurrent(draft)
      ? this.isFiled(draft) || (wasSaved && !this.isSame(draft.filed, filed))
      : filed.amount !== '' || (earlier !== undefined && this.isSame(draft, earlier));
    const isMerged = (merged[draft.id] ?? 0) >= getRevision(draft);
    if (isObsolete || isMerged) this.storage.write(this.key, undefined);
    else if (wasSaved) this.storage.write(this.key, revise(draft));
  }

  private recordEdit(): void {
    const {
      filed,
      item: { versions },
    } = this;
    const { id, replaces } =
      this.draft && this.state !== 'edited' ? revise(this.draft) : (this.draft ?? this.beginDraft());
    const draft: Draft = {
      id,
      // The card has shown the other mark, so this edit may replace it.
      replaces: this.hasConflict ? [...replaces, filed] : replaces,
      amount: this.amount.value,
      comment: this.comment?.value ?? '',
      answerId: joinAnswerIds(versions, this.chosen),
      isChosen: this.chosen !== undefined,
      filed,
      state: 'edited',
      savedIn: this.draft?.savedIn,
    };
    this.store(this.isFiled(draft) && draft.savedIn !== this.run ? undefined : draft);
    // On a laptop, a long rubric pushes these lines below the window.
    const needsAttention = this.needsChoice || this.worth?.querySelector('.loss');
    if (needsAttention && document.activeElement !== this.comment)
      this.worth?.scrollIntoView({ block: 'nearest' });
  }

  private beginDraft(): Pick<Draft, 'id' | 'replaces'> {
    return {
      id: createId(),
      replaces: [this.filed === this.item.filed ? (this.item.earlier ?? this.filed) : this.filed],
    };
  }

  /** The drafts of pages up to 2.0.0 lack `id` and `replaces`. */
  private readDraft(): Draft | undefined {
    const stored = this.storage.read<Draft>(this.key);
    return stored && { ...this.beginDraft(), ...stored };
  }

  private formatCells({ amount, comment }: FieldValues): Cells {
    const number = String(this.parse(amount) ?? '');
    return this.item.of === undefined ? { 'days late': number } : { points: number, comment: comment.trim() };
  }

  private store(draft: Draft | undefined): void {
    this.draft = draft;
    this.storage.write(this.key, draft);
    this.refresh();
  }

  private fill({ amount, comment }: FieldValues, version: number | undefined): void {
    this.amount.value = amount;
    if (this.version) this.version.value = String(version ?? '');
    if (this.comment) this.comment.value = comment;
  }

  private refresh(): void {
    const problem = this.findProblem();
    const message = problem || (this.needsChoice ? 'Choose the version that the points are for.' : '');
    // A screen reader repeats an alert each time that it is written.
    if (this.problemLine.textContent !== message) this.problemLine.textContent = message;
    this.showConflict();
    this.version?.setAttribute('aria-invalid', String(this.needsChoice));
    this.showWorth();
    this.amount.setCustomValidity(problem);
    this.amount.setAttribute('aria-invalid', String(problem !== ''));
    this.card.dataset.state = message || this.hasConflict ? 'invalid' : this.isMarked ? 'marked' : 'open';
    const status = this.card.querySelector(':scope > header > .status') as HTMLElement;
    const saved = this.state === 'downloaded' ? 'Downloaded' : 'Saved';
    status.textContent = this.state === 'edited' ? 'Not saved' : this.isMarked ? saved : '';
  }

  private showConflict(): void {
    this.card.querySelector(':scope > form > .conflict')?.remove();
    if (!this.hasConflict) return;
    const other = [this.filed.amount, this.filed.comment].filter(Boolean).join(', ');
    const note = Object.assign(document.createElement('p'), { className: 'earlier conflict' });
    const createButton = (name: string, textContent: string) =>
      Object.assign(document.createElement('button'), { type: 'button', name, textContent });
    note.append(
      `The overrides file has received another mark since you entered yours: ${other}\n`,
      createButton('theirs', 'Use that mark'),
      ' ',
      createButton('mine', 'Keep mine'),
    );
    this.problemLine.after(note);
  }

  private showWorth(): void {
    const notes = this.listWorthNotes();
    if (this.worth === null || this.worth.textContent === notes.map(({ text }) => text).join('')) return;
    this.worth.replaceChildren(
      ...notes.map(({ text, isWarning }) =>
        Object.assign(document.createElement('p'), { textContent: text, className: isWarning ? 'loss' : '' }),
      ),
    );
  }

  private listWorthNotes(): WorthNote[] {
    const { stakes, earlier } = this.item;
    const points = this.isInvalid ? undefined : this.parse(this.amount.value);
    // Without a draft, the points are those of the saved mark, whose version is listed first.
    const notes = describeWorth(stakes, points, this.version && this.draft ? this.chosen : 0);
    if (this.state !== 'edited' || this.hasAmount || !earlier?.amount) return notes;
    const text = 'Saving without points removes the earlier mark, and leaves the grade open.';
    return [...notes, { text, isWarning: true }];
  }

  private findProblem(): string {
    const { of } = this.item;
    const amount = this.parse(this.amount.value) ?? 0;
    if (of === undefined) return Number.isInteger(amount) ? '' : 'Enter a whole number of days.';
    return amount <= of ? '' : `Enter a number from 0 to ${of}.`;
  }

  private parse(text: string): number | undefined {
    return parseAmount(text.trim(), this.item.of === undefined ? DAYS_UNIT : POINTS_UNIT);
  }

  /** Returns undefined unless the marker has chosen among the versions that this page shows. */
  private findVersion({ answerId, isChosen }: Draft): number | undefined {
    const { versions, figures, filedVersion } = this.item;
    if (!(isChosen ?? filedVersion !== undefined) || hasNewFigure(figures, answerId)) return undefined;
    const [chosen] = selectChosen(versions, (id) => id, answerId);
    return chosen && versions.indexOf(chosen);
  }

  private isCurrent({ answerId }: Draft): boolean {
    return (
      isCovered(this.item.versions.flat(), answerId) &&
      !hasChangedFigureOrDependency(this.item.figures, answerId)
    );
  }

  private isFiled(draft: Draft): boolean {
    const {
      filed,
      item: { filedVersion },
    } = this;
    // The choice of a version means nothing without points.
    const chosen = this.version && filed.amount !== '' ? this.findVersion(draft) : undefined;
    return this.isSame(draft, filed) && (chosen === undefined || chosen === filedVersion);
  }

  private isSame(a: FieldValues, b: FieldValues): boolean {
    return this.parse(a.amount) === this.parse(b.amount) && a.comment.trim() === b.comment.trim();
  }
}
