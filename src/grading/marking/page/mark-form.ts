import type { OverrideEdit } from '../../settings/edit-overrides.js';
import { DAYS_UNIT, formatAnswerId, POINTS_UNIT, parseAmount } from '../../settings/override-rows.js';
import { hasChangedFigure } from '../marked-figures.js';
import type { FieldValues, MarkingItem } from '../page-data.js';
import { isCovered, joinAnswerIds, selectChosen } from '../review.js';
import type { CourseStorage } from './storage.js';

/** What the teacher has entered, until a later run finds it in the overrides file. */
interface Draft extends FieldValues {
  /** The fingerprints of the answer that was on the page, starting with the version that counts. */
  readonly answerId: readonly string[];
  /** What the overrides file said at the time. */
  readonly filed: FieldValues;
  /** A download may never have replaced the overrides file. */
  readonly state: 'edited' | 'downloaded' | 'written';
  /** The run on whose page it was last saved, even if it has been edited since. */
  readonly savedIn?: string | undefined;
}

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
  private draft: Draft | undefined;

  constructor(form: HTMLFormElement, item: MarkingItem, storage: CourseStorage, run: string) {
    this.item = item;
    this.key = item.key;
    this.card = form.parentElement as HTMLElement;
    this.storage = storage;
    this.run = run;
    this.amount = form.querySelector('input') as HTMLInputElement;
    this.comment = form.querySelector('textarea');
    this.version = form.querySelector('select');
    this.problemLine = form.querySelector('.problem') as HTMLElement;
    form.addEventListener('input', () => this.recordEdit());
    form.addEventListener('click', ({ target }) => {
      if (!(target instanceof HTMLButtonElement)) return;
      if (target.name === 'quick') this.amount.value = target.value;
      else if (item.earlier) this.fill(item.earlier);
      this.amount.focus({ preventScroll: true });
      this.amount.dispatchEvent(new Event('input', { bubbles: true }));
    });
    this.settleDraft();
    this.restore();
  }

  get isInvalid(): boolean {
    return this.findProblem() !== '';
  }

  get isMarked(): boolean {
    return this.amount.value.trim() !== '' && !this.isInvalid;
  }

  /** Undefined if the fields show what the grader has read. */
  get state(): Draft['state'] | undefined {
    return this.draft?.state;
  }

  /** Shows the stored draft, or else the mark from the overrides file. */
  restore(): void {
    const stored = this.storage.read<Draft>(this.key);
    this.draft = stored && this.isCurrent(stored) ? stored : undefined;
    this.fill(this.draft ?? this.item.filed);
    if (this.version) this.version.selectedIndex = this.findVersion(this.draft);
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
    this.amount.focus({ preventScroll: true });
    this.amount.select();
  }

  /** Returns the edit of the overrides file, and a function to call once the file is saved. */
  prepareSave(): { readonly edit: OverrideEdit; readonly confirm: (state: Draft['state']) => void } {
    const draft = this.draft as Draft;
    const { of } = this.item;
    const amount = String(this.parse(draft.amount) ?? '');
    const isEmpty = amount === '' && draft.comment.trim() === '';
    const answerId = isEmpty ? '' : formatAnswerId(draft.answerId);
    const cells =
      of === undefined
        ? { 'days late': amount }
        : { points: amount, comment: draft.comment, 'answer id': answerId };
    const confirm = (state: Draft['state']): void => {
      // The teacher may have typed on while the file was being written.
      const latest = this.draft ?? { ...draft, ...this.item.filed, state: 'edited' };
      const isSaved = latest === draft;
      this.store({ ...latest, ...(isSaved && { state }), filed: this.item.filed, savedIn: this.run });
    };
    return { edit: { ...this.item, cells }, confirm };
  }

  /** Compares a draft from the page of an earlier run with what this run has found in the overrides file. */
  private settleDraft(): void {
    const draft = this.storage.read<Draft>(this.key);
    if (draft === undefined || draft.savedIn === this.run) return;
    const { filed, earlier } = this.item;
    const wasSaved = draft.state !== 'edited';
    // A saved draft gives way to a later edit of the file.
    const isObsolete = this.isCurrent(draft)
      ? this.isFiled(draft) || (wasSaved && !this.isSame(draft.filed, filed))
      : filed.amount !== '' || (earlier !== undefined && this.isSame(draft, earlier));
    if (isObsolete) this.storage.write(this.key, undefined);
    else if (wasSaved) this.storage.write(this.key, { ...draft, state: 'edited' });
  }

  private recordEdit(): void {
    const { versions, filed } = this.item;
    const draft: Draft = {
      amount: this.amount.value,
      comment: this.comment?.value ?? '',
      answerId: joinAnswerIds(versions, this.version?.selectedIndex ?? 0),
      filed,
      state: 'edited',
      savedIn: this.draft?.savedIn,
    };
    this.store(this.isFiled(draft) && draft.savedIn !== this.run ? undefined : draft);
  }

  private store(draft: Draft | undefined): void {
    this.draft = draft;
    this.storage.write(this.key, draft);
    this.refresh();
  }

  private fill({ amount, comment }: FieldValues): void {
    this.amount.value = amount;
    if (this.comment) this.comment.value = comment;
  }

  private refresh(): void {
    const problem = this.findProblem();
    this.problemLine.textContent = problem;
    this.amount.setCustomValidity(problem);
    this.amount.setAttribute('aria-invalid', String(problem !== ''));
    this.card.dataset.state = problem ? 'invalid' : this.isMarked ? 'marked' : 'open';
    const status = this.card.querySelector(':scope > header > .status') as HTMLElement;
    status.textContent = this.state === 'edited' ? 'Not saved' : this.isMarked ? 'Saved' : '';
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

  private findVersion(draft: Draft | undefined): number {
    const { versions } = this.item;
    const [chosen] = selectChosen(versions, (id) => id, draft?.answerId);
    return chosen === undefined ? 0 : versions.indexOf(chosen);
  }

  private isCurrent({ answerId }: Draft): boolean {
    return isCovered(this.item.versions.flat(), answerId) && !hasChangedFigure(this.item.figures, answerId);
  }

  private isFiled(draft: Draft): boolean {
    return this.isSame(draft, this.item.filed) && (this.version === null || this.findVersion(draft) === 0);
  }

  private isSame(a: FieldValues, b: FieldValues): boolean {
    return this.parse(a.amount) === this.parse(b.amount) && a.comment.trim() === b.comment.trim();
  }
}
