/* The script of the class page. Its selectors name elements that a rendered answer cannot contain. */
import { indexOverrides } from '../../settings/edit-overrides.js';
import type { PageData } from '../page-data.js';
import { MarkForm } from './mark-form.js';
import { OverridesFile } from './overrides-file.js';
import { CourseStorage } from './storage.js';
import { watchStudentFilter } from './student-filter.js';

const data: PageData = JSON.parse(
  document.querySelector('script[type="application/json"]')?.textContent ?? '',
);
const storage = new CourseStorage(data.course, data.formerCourse);
/** Tells the tabs of other runs that they are out of date, before this page settles their drafts. */
const RUN_KEY = 'run';
storage.write(RUN_KEY, data.run);
let isOutdated = false;
const file = new OverridesFile(data.overrides);
const elements = document.querySelectorAll<HTMLFormElement>('article.card > form');
const forms = data.items.map((item, i) => new MarkForm(elements[i] as HTMLFormElement, item, storage, data));
const awaited = forms.filter(({ item }) => item.isAwaited);
const groups = [...document.querySelectorAll('details.group')].map((group) => ({
  count: group.querySelector(':scope > summary > .count') as HTMLElement,
  members: forms.filter(({ card }) => card.parentElement === group),
}));

const showStudent = watchStudentFilter(forms);

const toolbar = document.querySelector('body > nav') as HTMLElement;
const findControl = <Control extends HTMLElement>(name: string): Control =>
  toolbar.querySelector(`[data-control="${name}"]`) as Control;

const countMarked = (some: readonly MarkForm[]): number => some.filter(({ isMarked }) => isMarked).length;
const countUnsaved = (): number => forms.filter(({ state }) => state === 'edited').length;

function showProgress(): void {
  const [marked, unsaved] = [countMarked(awaited), countUnsaved()];
  Object.assign(findControl('bar'), {
    max: awaited.length || 1,
    value: awaited.length > 0 ? marked : Number(data.openTotals === 0),
  });
  const withoutMarks = data.openTotals === 0 ? 'All marked' : `Open totals: ${data.openTotals}`;
  findControl('progress').textContent =
    awaited.length > 0 ? `${marked} of ${awaited.length} marked` : withoutMarks;
  findControl('unsaved').textContent = unsaved > 0 ? `${unsaved} not saved` : '';
  findControl<HTMLButtonElement>('next').disabled = marked === awaited.length;
  for (const { count, members } of groups)
    count.textContent = `${countMarked(members)} of ${members.length} marked`;
  if (!storage.isDurable && unsaved > 0)
    showMessage('This browser does not keep what you type. Save before you reload or close the page.', true);
}

function showMessage(text: string, isProblem = false): void {
  const message = findControl('message');
  message.textContent = text;
  message.classList.toggle('problem', isProblem);
}

/** Goes to the next answer that needs a number, or to the button that saves if there is none. */
function focusNext(after: number): void {
  const order = [...forms.slice(after + 1), ...forms.slice(0, after + 1)];
  const next = order.find(({ item, isMarked, card }) => item.isAwaited && !isMarked && !card.hidden);
  (next ?? findControl(file.canWrite ? 'save' : 'download')).focus();
}

function reveal(form: MarkForm | undefined): void {
  if (form?.card.hidden) showStudent(undefined);
  form?.focus();
}

const COLUMNS = ['points', 'days late', 'comment'] as const;

/** Makes each card show what the file has, so that "Saved" is true of the whole page. */
function showFile(text: string): void {
  const find = indexOverrides(text, file.name);
  for (const form of forms) {
    const { item } = form;
    const [amounts, comments] =
      item.of === undefined ? [find(item, 'days late'), []] : [find(item, 'points'), find(item, 'comment')];
    // The file's mark for an earlier version is not this card's, and the grader asks about two rows that disagree.
    if ((item.earlier && form.state === undefined) || amounts.length > 1 || comments.length > 1) continue;
    form.adopt({ amount: amounts[0] ?? '', comment: comments[0] ?? '' });
  }
}

async function save(how: 'written' | 'downloaded'): Promise<void> {
  if (isOutdated) return;
  const invalid = forms.find(({ isInvalid }) => isInvalid);
  if (invalid) {
    reveal(invalid);
    return showMessage(`Nothing was saved. Correct the number for ${invalid.item.student} first.`, true);
  }
  const disputed = forms.find(({ hasConflict }) => hasConflict);
  if (disputed) {
    reveal(disputed);
    return showMessage(
      `Nothing was saved. First, choose between the two marks for ${disputed.item.student}.`,
      true,
    );
  }
  const undecided = forms.filter(({ needsChoice }) => needsChoice);
  const students = [...new Set(undecided.map(({ item }) => item.student))].join('; ');
  const request = `under "The points are for", choose a version for ${students}`;
  const drafts = forms.filter(({ state, needsChoice }) => state !== undefined && !needsChoice);
  const isNew = ({ state }: MarkForm): boolean => state !== 'written';
  let saves = drafts.map((form) => ({ form, ...form.prepareSave() }));
  if (undecided.length > 0 && !drafts.some(isNew)) {
    reveal(undecided[0]);
    return showMessage(`Nothing was saved. First, ${request}.`, true);
  }
  if (how === 'downloaded' && saves.length === 0) return showMessage('There are no new marks to download.');
  // A mark that was written before may have been corrected in the file, or may have gone into a copy of the course.
  const listEdits = (text: string) => {
    const find = indexOverrides(text, file.name);
    saves = saves.filter(
      ({ form }) => isNew(form) || COLUMNS.every((column) => find(form.item, column).length === 0),
    );
    return saves.map(({ edit }) => edit);
  };
  let written: string | undefined;
  try {
    if (how === 'written') written = await file.write(listEdits);
    else file.download(saves.map(({ edit }) => edit));
  } catch (error) {
    const { name, message } = error as Error;
    return showMessage(`Nothing was saved. ${name === 'AbortError' ? '' : message}`, true);
  }
  for (const { form, confirm } of saves) confirm(isNew(form) ? how : 'written');
  if (written !== undefined) showFile(written);
  showProgress();
  const done =
    how === 'written'
      ? `Saved ${file.name}. Grade again to update the results.`
      : (toolbar.dataset.afterDownload ?? '');
  if (undecided.length === 0) return showMessage(done);
  const count = undecided.length === 1 ? '1 mark was' : `${undecided.length} marks were`;
  showMessage(`${count} left out: ${request}, and save again. ${done}`, true);
  reveal(undecided[0]);
}

let lastFocused = -1;
for (const [i, element] of elements.entries()) {
  element.addEventListener('focusin', () => {
    lastFocused = i;
  });
  element.addEventListener('input', () => {
    showMessage('');
    showProgress();
  });
  element.addEventListener('submit', (event) => event.preventDefault());
  element.addEventListener('keydown', (event) => {
    const form = forms[i] as MarkForm;
    const { target } = event;
    const advances = target instanceof HTMLInputElement || event.ctrlKey || event.metaKey;
    const hasChosen = target instanceof HTMLSelectElement && target.value !== '';
    if (event.key !== 'Enter' || event.isComposing || !(advances || hasChosen)) return;
    event.preventDefault();
    // After a choice, stay on the card, which now says what the points are worth.
    if (form.needsChoice || !advances) form.focusField();
    else if (!form.isInvalid) focusNext(i);
  });
}

for (const details of document.querySelectorAll<HTMLDetailsElement>('.work > details[data-work]')) {
  const insertCells = (): void => {
    const template = document.querySelector<HTMLTemplateElement>(
      `template[data-work="${details.dataset.work}"]`,
    );
    if (template) details.append(template.content.cloneNode(true));
  };
  details.addEventListener('toggle', insertCells, { once: true });
}

findControl('next').addEventListener('click', () => focusNext(lastFocused));
findControl('save').addEventListener('click', () => void save('written'));
findControl('download').addEventListener('click', () => void save('downloaded'));
findControl('save').hidden = !file.canWrite;
findControl(file.canWrite ? 'save' : 'download').classList.add('primary');

addEventListener('keydown', (event) => {
  if (event.key !== 's' || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  void save(file.canWrite ? 'written' : 'downloaded');
});
addEventListener('beforeunload', (event) => {
  if (!storage.isDurable && countUnsaved() > 0) event.preventDefault();
});
storage.watch((changed) => {
  if (changed === RUN_KEY && storage.read(RUN_KEY) !== data.run) {
    isOutdated = true;
    for (const form of forms) form.disable();
    for (const button of toolbar.querySelectorAll('button')) button.disabled = true;
    showMessage('The class has been graded again. Reload this page to go on; your marks are kept.', true);
  }
  if (isOutdated) return;
  forms.find(({ key }) => key === changed)?.restore();
  showProgress();
});
showProgress();
