/* The script of the class page. Its selectors name elements that a rendered answer cannot contain. */
import type { PageData } from '../page-data.js';
import { MarkForm } from './mark-form.js';
import { OverridesFile } from './overrides-file.js';
import { CourseStorage } from './storage.js';

const data: PageData = JSON.parse(
  document.querySelector('script[type="application/json"]')?.textContent ?? '',
);
const storage = new CourseStorage(data.course);
const file = new OverridesFile(data.overrides);
const elements = document.querySelectorAll<HTMLFormElement>('article.card > form');
const forms = data.items.map((item, i) => new MarkForm(elements[i] as HTMLFormElement, item, storage, data));
const awaited = forms.filter(({ item }) => item.isAwaited);
const groups = [...document.querySelectorAll('details.group')].map((group) => ({
  count: group.querySelector(':scope > summary > .count') as HTMLElement,
  members: forms.filter(({ card }) => card.parentElement === group),
}));

const toolbar = document.querySelector('body > nav') as HTMLElement;
const findControl = <Control extends HTMLElement>(name: string): Control =>
  toolbar.querySelector(`[data-control="${name}"]`) as Control;

const countMarked = (some: readonly MarkForm[]): number => some.filter(({ isMarked }) => isMarked).length;
const countUnsaved = (): number => forms.filter(({ state }) => state === 'edited').length;

function showProgress(): void {
  const [marked, unsaved] = [countMarked(awaited), countUnsaved()];
  Object.assign(findControl('bar'), { max: awaited.length || 1, value: awaited.length > 0 ? marked : 1 });
  findControl('progress').textContent =
    awaited.length > 0 ? `${marked} of ${awaited.length} marked` : 'All marked';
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
  const next = order.find(({ item, isMarked }) => item.isAwaited && !isMarked);
  (next ?? findControl(file.canWrite ? 'save' : 'download')).focus();
}

async function save(how: 'written' | 'downloaded'): Promise<void> {
  const invalid = forms.find(({ isInvalid }) => isInvalid);
  if (invalid) {
    invalid.focus();
    return showMessage(`Nothing was saved. Correct the number for ${invalid.item.student} first.`, true);
  }
  const undecided = forms.filter(({ needsChoice }) => needsChoice);
  const students = [...new Set(undecided.map(({ item }) => item.student))].join('; ');
  const request = `under "The points are for", choose a version for ${students}`;
  // What has been written is in the file already, and may have been corrected there since.
  const saves = forms
    .filter(({ state, needsChoice }) => state !== undefined && state !== 'written' && !needsChoice)
    .map((form) => form.prepareSave());
  if (undecided.length > 0 && saves.length === 0) {
    undecided[0]?.focus();
    return showMessage(`Nothing was saved. First, ${request}.`, true);
  }
  if (how === 'downloaded' && saves.length === 0) return showMessage('There are no new marks to download.');
  const edits = saves.map(({ edit }) => edit);
  try {
    if (how === 'written') await file.write(edits);
    else file.download(edits);
  } catch (error) {
    const { name, message } = error as Error;
    return showMessage(`Nothing was saved. ${name === 'AbortError' ? '' : message}`, true);
  }
  for (const { confirm } of saves) confirm(how);
  showProgress();
  const done =
    how === 'written'
      ? `Saved ${file.name}. Grade again to update the results.`
      : (toolbar.dataset.afterDownload ?? '');
  if (undecided.length === 0) return showMessage(done);
  const count = undecided.length === 1 ? '1 mark was' : `${undecided.length} marks were`;
  showMessage(`${count} left out: ${request}, and save again. ${done}`, true);
  undecided[0]?.focus();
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
  forms.find(({ key }) => key === changed)?.restore();
  showProgress();
});
showProgress();
