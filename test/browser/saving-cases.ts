/** What students do to their notebooks without ever saving. The cases about the storage run in JupyterLab and on the site. */
import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import type { Locator, Page } from 'playwright-core';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { ANSWER_PLACEHOLDER } from '../../src/assignments/authoring/notebook-text.ts';
import { NAME_PLACEHOLDER } from '../../src/assignments/shared/per-student-cases.ts';
import { PROMPT } from '../../src/grading/cells/remove-secrets.ts';
import { openDocument } from './jupyterlab-fixture.ts';
import { cellAt, choose } from './notebook-helpers.ts';

const CONTENTS = 'jupyterapp.serviceManager.contents';
const CONTEXT = 'jupyterapp.shell.currentWidget.context';

/** A notebook saves without its usual pause when the mouse leaves the page. */
const moveMouseOut = (page: Page) =>
  page.evaluate("void document.documentElement.dispatchEvent(new Event('mouseleave'))");

/** Gives a save the time to happen, for the tests that expect none. */
export async function waitForPossibleSave(page: Page): Promise<void> {
  await moveMouseOut(page);
  await pause(1000);
}

/** Without a graphics card, a blinking cursor keeps a processor busy. A click also waits for a sliding notice. */
export const stopAnimations = (page: Page) =>
  page.addStyleTag({
    content:
      '.cm-cursorLayer { animation: none !important } .Toastify * { animation-duration: 1ms !important }',
  });

/** Keeps the open notebook from being saved for as long as its page lives, as a slow save would. */
export const blockSaves = (page: Page) =>
  page.evaluate(
    `new Promise((granted) => navigator.locks.request('quorumlab:' + ${CONTEXT}.path, () => new Promise(() => granted())))`,
  );

export const createNotebook = (source: string, cell: object = { outputs: [], execution_count: null }) => ({
  cells: [{ cell_type: 'code', id: 'answer', metadata: {}, source, ...cell }],
  metadata: { kernelspec: { name: 'quorumlab', display_name: 'TypeScript (Quorumlab)' } },
  nbformat: 4,
  nbformat_minor: 5,
});

/** A notebook of code cells, each of which has its id as a comment. */
export const createCells = (...ids: string[]) => ({
  ...createNotebook(''),
  cells: ids.flatMap((id) => createNotebook(`// ${id}`, { id, outputs: [], execution_count: null }).cells),
});

/** Calls a method of the page's contents manager. */
export const callContents = <T>(page: Page, method: string, ...args: unknown[]): Promise<T> =>
  page.evaluate<T>(`${CONTENTS}.${method}(...${JSON.stringify(args)})`);

export const readFile = async (page: Page, path: string): Promise<string> =>
  (
    await callContents<{ content: string }>(page, 'get', path, {
      type: 'file',
      format: 'text',
      content: true,
    })
  ).content;

export const listFiles = (page: Page, folder: string): Promise<string[]> =>
  callContents<{ content: { path: string }[] }>(page, 'get', folder, { content: true }).then(
    ({ content }) => content.map(({ path }) => path).sort(),
    () => [],
  );

/** Types at the end of a code cell. Collapsed cells do not count. */
export async function typeText(page: Page, text: string, index = 0): Promise<void> {
  const editor = page.locator('.jp-CodeCell .cm-editor').nth(index);
  await editor.locator('.cm-content').click();
  await editor.and(page.locator('.cm-focused')).waitFor();
  await page.keyboard.press('Control+End');
  await page.keyboard.type(text);
}

export const waitUntilSaved = (page: Page) =>
  expect.poll(() => moveMouseOut(page).then(() => page.evaluate(`${CONTEXT}.model.dirty`))).toBe(false);

export const findNotice = (page: Page, text: string | RegExp): Locator =>
  page.locator('.Toastify__toast', { hasText: text });

export const listSources = (page: Page): Promise<string[]> =>
  page.evaluate(`${CONTEXT}.model.sharedModel.cells.map((cell) => cell.source)`);

export const parseSources = (file: string): string[] =>
  JSON.parse(file).cells.map(({ source }: { source: string | string[] }) => [source].flat().join(''));

export const runCommand = (page: Page, command: string): Promise<void> =>
  page.evaluate(`void jupyterapp.commands.execute('${command}')`);

/** Playwright keeps all pages in view. This keeps one from following the file, as in the background, although it takes keys. */
export async function hideTab(page: Page): Promise<() => Promise<void>> {
  await page.evaluate("void Object.defineProperty(document, 'hidden', { value: true, configurable: true })");
  const show = () => page.evaluate<void>("delete document.hidden, void dispatchEvent(new Event('focus'))");
  onTestFinished(show);
  return show;
}

/** Restores the newest entry whose label matches, from the dialog that is open or opening. */
export async function chooseRemoval(page: Page, label: string | RegExp): Promise<void> {
  const dialog = page.locator('.jp-Dialog');
  await dialog.getByRole('option', { name: label }).first().click();
  await dialog.getByRole('button', { name: 'Restore' }).click();
  await dialog.waitFor({ state: 'detached' });
}

export async function restore(page: Page, label: string | RegExp): Promise<void> {
  await choose(page, 'File', 'quorumlab:restore-removed-cells');
  await chooseRemoval(page, label);
}

/** Uploads a file into the file browser's folder, over one of the same name. */
export async function uploadOver(page: Page, name: string, buffer: Buffer): Promise<void> {
  await page.locator('.jp-DirListing-item', { hasText: name }).waitFor();
  const chooser = page.waitForEvent('filechooser');
  await page.locator('[data-jp-item-name=uploader]').click();
  await (await chooser).setFiles({ name, mimeType: 'application/json', buffer });
  await page.getByRole('button', { name: 'Overwrite' }).click();
}

export async function download(page: Page, start: () => Promise<unknown>) {
  const [file] = await Promise.all([page.waitForEvent('download'), start()]);
  return { name: file.suggestedFilename(), bytes: readFileSync(await file.path()) };
}

export interface SavingSetup {
  /** Returns JupyterLab in the browser's first or second tab. It opens a tab again that has been closed. */
  getTab(index: number): Promise<Page>;
  /** Makes the tab's saves fail for lack of space, and returns the function that frees it. */
  fillStorage(page: Page, path: string): Promise<() => Promise<unknown>>;
  /** Whether to add the cases that are about the editor, for which the site has the same code as JupyterLab. */
  readonly testsEditor: boolean;
}

export function describeSaving({ getTab, fillStorage, testsEditor }: SavingSetup): void {
  let count = 0;
  let folder: string;
  let path: string;
  let first: Page;

  const write = (file: string, content: object) =>
    callContents(first, 'save', file, { type: 'notebook', format: 'json', content });
  const read = (file = path) => readFile(first, file);
  const listBackups = () => listFiles(first, `${folder}/backups`);
  const readBackups = async () => Promise.all((await listBackups()).map((file) => read(file)));

  async function open(index: number, file = path): Promise<Page> {
    const page = await getTab(index);
    await openDocument(page, file, { kernelPreference: { shouldStart: false, canStart: false } });
    await page.evaluate(`${CONTEXT}.ready`);
    // Earlier notices would cover the notebook.
    await page.evaluate(
      "for (const button of document.querySelectorAll('.jp-Notification-Toast-Close')) button.click()",
    );
    return page;
  }

  async function answer(page: Page, text: string, index = 0): Promise<void> {
    await typeText(page, text, index);
    await waitUntilSaved(page);
  }

  /** Opens a new notebook in the first tab. Each cell has its id as a comment. */
  async function start(...ids: string[]): Promise<void> {
    await write(path, createCells(...ids));
    await open(0);
  }

  /** Changes the first tab's cells and closes its notebook before a save, with the effect of closing the page. */
  const abandon = (change: string) =>
    first.evaluate(`{
      const { sharedModel } = ${CONTEXT}.model;
      ${change};
      dispatchEvent(new Event('pagehide'));
      const kept = { ...localStorage };
      jupyterapp.shell.currentWidget.dispose();
      Object.assign(localStorage, kept);
    }`);

  const readSources = async (file = path) => parseSources(await read(file));
  const expectSaved = (sources: string[], page = first) =>
    expect.poll(() => moveMouseOut(page).then(() => readSources())).toEqual(sources);
  const waitUntilClosed = () =>
    expect.poll(() => first.evaluate('jupyterapp.shell.currentWidget?.context?.path')).not.toBe(path);
  const countNotices = (page: Page) => page.locator('.Toastify__toast, .jp-Dialog').count();

  /** Returns the entries of Restore Removed Cells, without their times. */
  async function listRemovals(): Promise<string[]> {
    await choose(first, 'File', 'quorumlab:restore-removed-cells');
    const dialog = first.locator('.jp-Dialog');
    await dialog.waitFor();
    const rows = await dialog.getByRole('option').allTextContents();
    await dialog
      .getByRole('button', { name: /^(Cancel|Ok)$/i })
      .last()
      .click();
    await dialog.waitFor({ state: 'detached' });
    return rows.map((row) => row.replace(/^.*? · /, ''));
  }

  async function upload(source: string, metadata: object = {}): Promise<void> {
    await first.evaluate(`jupyterapp.commands.execute('filebrowser:go-to-path', { path: '${folder}' })`);
    const notebook = createNotebook(source, { id: 'start', metadata, outputs: [], execution_count: null });
    await uploadOver(first, `${folder}.ipynb`, Buffer.from(JSON.stringify(notebook)));
  }

  beforeEach(async () => {
    count += 1;
    folder = `case${count}`;
    path = `${folder}/${folder}.ipynb`;
    first = await getTab(0);
    await callContents(first, 'save', folder, { type: 'directory', format: 'json' });
  });

  describe('one tab', () => {
    test('saves what is typed, then stops saving, and makes no backup of itself', async () => {
      await start('start');
      await typeText(first, ' one');
      await expect.poll(read).toContain('// start one');
      await first.keyboard.type(' two');
      await first.evaluate(
        `Promise.all([${CONTEXT}.save(), ${CONTEXT}.save(), ${CONTEXT}.rename('new.ipynb')])`,
      );
      await answer(first, ' three');
      const renamed = `${folder}/new.ipynb`;
      expect(await read(renamed)).toContain('// start one two three');
      const saved = await callContents(first, 'get', renamed, { content: false });
      await waitForPossibleSave(first);
      expect(await callContents(first, 'get', renamed, { content: false })).toEqual(saved);
      expect(await listFiles(first, folder)).toEqual([renamed]);
    });

    test('saves an output that changes silently during a save, as a game does', async () => {
      await start('start');
      const output = { output_type: 'display_data', metadata: {}, data: { 'text/plain': 'a move' } };
      await first.evaluate(`{
        const { model, saveState } = ${CONTEXT};
        const move = () => model.sharedModel.cells[0].updateOutputs(0, 0, [${JSON.stringify(output)}], 'silent-change');
        const onStart = () => (saveState.disconnect(onStart), setTimeout(move));
        saveState.connect(onStart);
      }`);
      await typeText(first, ' one');
      await expect.poll(read).toContain('a move');
    });

    test('opens a notebook for the first time although the storage is full', async () => {
      const unopened = `${folder}/unopened.ipynb`;
      await write(unopened, createNotebook('// earlier work'));
      const free = await fillStorage(first, unopened);
      onTestFinished(async () => void (await free()));
      await open(0, unopened);
      await waitForPossibleSave(first);
      expect(await first.locator('.jp-Dialog').count()).toBe(0);
      await first.locator('.cm-content', { hasText: 'earlier work' }).waitFor();
    });

    test('reports a full storage until a save succeeds, takes no keys for that, and offers a download', async () => {
      await start('start');
      const free = await fillStorage(first, path);
      onTestFinished(async () => void (await free()));
      await typeText(first, ' one');
      const notice = findNotice(first, `${folder}.ipynb is not saved. The storage is full.`);
      await notice.waitFor();
      await first.keyboard.type(' two three');
      const clicked = await notice.elementHandle();
      const copy = await download(first, () => notice.getByText('Download a copy').click());
      expect(copy.name).toBe(`${folder}.ipynb`);
      expect(JSON.parse(String(copy.bytes)).cells[0].source).toBe('// start one two three');
      // The button closes the notice, and the next attempt brings a new one, which may already be there.
      await expect.poll(() => clicked?.evaluate(({ isConnected }) => isConnected)).toBe(false);
      await moveMouseOut(first);
      await notice.waitFor();
      expect(await first.locator('.jp-Dialog').count()).toBe(0);
      expect(await first.evaluate(`${CONTEXT}.model.dirty`)).toBe(true);
      await free();
      await notice.waitFor({ state: 'detached' });
      await waitUntilSaved(first);
      expect(await read()).toContain('// start one two three');
      expect(await listBackups()).toEqual([]);
    });
  });

  describe('Restore Removed Cells', () => {
    test('puts back one replaced digit after a rename and a new visit, and leaves later work alone', async () => {
      await start('start');
      await answer(first, '\n7');
      await first.keyboard.press('Backspace');
      await waitUntilSaved(first);
      await first.keyboard.press('Control+Home');
      await first.keyboard.type('// later');
      await first.evaluate(`${CONTEXT}.rename('new.ipynb')`);
      await waitUntilSaved(first);
      path = `${folder}/new.ipynb`;
      await open(0);
      await restore(first, /Text: 7$/);
      await expectSaved(['// later// start\n7']);
    });

    // The site has the same code for this, so only a release repeats it there.
    test('puts deleted cells back in their places, with words that no save has seen', {
      tags: testsEditor ? [] : ['release'],
    }, async () => {
      await start('a', 'b', 'c', 'd');
      await first.evaluate(`{
        const { sharedModel } = ${CONTEXT}.model;
        sharedModel.cells[2].updateSource(4, 4, ' last words');
        sharedModel.deleteCellRange(1, 3);
      }`);
      await answer(first, ' later');
      expect(await readSources()).toEqual(['// a later', '// d']);
      await restore(first, 'Deleted cells (2)');
      await expectSaved(['// a later', '// b', '// c last words', '// d']);
    });

    test('keeps a pasted picture once, and shows it in every restored version', async () => {
      const pixel = 'R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7';
      const attachments = { 'proof.gif': { 'image/gif': pixel } };
      const link = '![](attachment:proof.gif)';
      await write(path, createNotebook(`${link} one`, { cell_type: 'markdown', attachments }));
      const edit = (source: string) => `${CONTEXT}.model.sharedModel.cells[0].setSource('${source}');`;
      await open(0);
      for (const word of ['two', 'three'])
        await first.evaluate(`${edit(`${link} ${word}`)} ${CONTEXT}.save()`);
      // On a new visit, and with a version that no save sees.
      await open(0);
      await first.evaluate(`${edit(`${link} four`)} ${edit('no picture')} ${CONTEXT}.save()`);
      expect((await readBackups()).join().split(pixel).length - 1).toBe(1);
      for (const backup of await listBackups())
        expect(await callContents(first, 'listCheckpoints', backup)).toEqual([]);

      expect(await read()).not.toContain(pixel);
      await open(0);
      await restore(first, /four/);
      await expect.poll(read).toContain(pixel);
      await runCommand(first, 'notebook:render-all-markdown');
      const image = first.locator('.jp-MarkdownOutput img');
      await expect.poll(() => image.evaluate((node: HTMLImageElement) => node.naturalWidth)).toBe(1);
    });

    test('follows a notebook that is renamed over another, also with its outputs', async () => {
      const other = `${folder}/other.ipynb`;
      for (const [file, id] of [
        [other, 'replaced'],
        [path, 'mine'],
      ] as const) {
        const outputs = [{ output_type: 'stream', name: 'stdout', text: 'printed' }];
        const cells = [
          ...createNotebook(`// ${id}`, { id, outputs, execution_count: 1 }).cells,
          ...createCells(`${id}-proof`).cells,
        ];
        await write(file, { ...createCells(), cells });
        await open(0, file);
        await first.evaluate(`{
          const { model } = ${CONTEXT};
          model.cells.get(0).clearExecution();
          model.sharedModel.deleteCell(1);
          ${CONTEXT}.save();
        }`);
      }
      // The steps of JupyterLab's `overwrite`.
      const temporary = `${other}.${crypto.randomUUID()}`;
      await callContents(first, 'rename', path, temporary);
      await callContents(first, 'delete', other);
      await callContents(first, 'rename', temporary, other);
      path = other;
      await open(0);
      await restore(first, 'Deleted cell: // mine-proof');
      await restore(first, 'Output: // mine');
      await expectSaved(['// mine', '// mine-proof']);
      await expect.poll(read).toContain('printed');
    });

    test('keeps only the last cleared output of a cell, and leaves its text alone', async () => {
      await start('start');
      for (const text of ['first run', 'second run', 'third run']) {
        const output = { output_type: 'stream', name: 'stdout', text };
        await first.evaluate(
          `${CONTEXT}.model.cells.get(0).outputs.add(${JSON.stringify(output)}), ${CONTEXT}.save()`,
        );
        await first.evaluate(
          `jupyterapp.commands.execute('notebook:clear-all-cell-outputs').then(() => ${CONTEXT}.save())`,
        );
      }
      expect((await readBackups()).map((text) => text.match(/\w+ run/g))).toEqual([['third run']]);
      await answer(first, ' later');
      await restore(first, 'Output: // start');
      await waitUntilSaved(first);
      expect(await read()).toContain('third run');
      expect(await readSources()).toEqual(['// start later']);
    });
  });

  describe('several tabs', () => {
    test('that take turns end with every answer in the file, without a notice or a backup', async () => {
      await start('a', 'b');
      const second = await open(1);
      await answer(first, ' A1 ä✓😀');
      await second.locator('.cm-content', { hasText: 'A1 ä✓😀' }).waitFor();
      const showFirst = await hideTab(first);
      await answer(second, ' B1');
      await answer(second, ' B2', 1);
      await showFirst();
      await first.locator('.cm-content', { hasText: 'B2' }).waitFor();
      await answer(first, ' A2', 1);
      expect(await readSources()).toEqual(['// a A1 ä✓😀 B1', '// b B2 A2']);
      expect([await countNotices(first), await countNotices(second)]).toEqual([0, 0]);
      expect(await listBackups()).toEqual([]);
    });

    test('that save at the same moment keep both texts', async () => {
      await start('start');
      const tabs = [first, await open(1)];
      for (const tab of tabs) await hideTab(tab);
      const save = (i: number) =>
        `${CONTEXT}.model.sharedModel.cells[0].setSource('text ${i}'), ${CONTEXT}.save()`;
      await Promise.all(tabs.map((tab, i) => tab.evaluate(save(i))));
      expect((await readSources())[0]?.split('\n').sort()).toEqual(['text 0', 'text 1']);
    });

    test('follow a rename, and bring no old file back', async () => {
      await start('a', 'b');
      const second = await open(1);
      await hideTab(second);
      await answer(first, ' AAA');
      await second.evaluate(`${CONTEXT}.rename('new.ipynb')`);
      await answer(first, ' again');
      await answer(second, ' BBB', 1);
      expect(await readSources(`${folder}/new.ipynb`)).toEqual(['// a AAA again', '// b BBB']);
      expect(await listFiles(first, folder)).not.toContain(path);
    });

    test('download what the tab shows at once', async () => {
      await start('start');
      await typeText(first, ' AAA');
      const { bytes } = await download(first, () => runCommand(first, 'docmanager:download'));
      expect(parseSources(String(bytes))).toEqual(['// start AAA']);
      await waitUntilSaved(first);
    });

    test('merge a notebook whose cells have no ids', { tags: ['release'] }, async () => {
      const { cells, ...rest } = createCells('a', 'b');
      path = `${folder}/old.ipynb`;
      await write(path, { ...rest, nbformat_minor: 4, cells: cells.map(({ id: _, ...cell }) => cell) });
      const second = await open(1);
      await hideTab(second);
      await answer(await open(0), ' AAA');
      await answer(second, ' BBB', 1);
      expect(await readSources()).toEqual(['// a AAA', '// b BBB']);
    });
  });

  describe('a file operation', () => {
    test('that uploads over an open notebook shows the upload, and offers the replaced answer', async () => {
      await start('start');
      await answer(first, ' AAA');
      await upload('// uploaded ä✓');
      await first.locator('.cm-content', { hasText: '// uploaded ä✓' }).waitFor();
      expect(await readSources()).toEqual(['// uploaded ä✓']);
      const whole = (await listBackups()).filter((file) => !file.includes('.removed.'));
      expect(await Promise.all(whole.map(readSources))).toEqual([['// start AAA']]);
      await findNotice(first, `has replaced some of your work in ${folder}.ipynb`)
        .getByText('Restore…')
        .click();
      await chooseRemoval(first, 'Text: // start AAA');
      await expectSaved(['// start AAA\n// uploaded ä✓']);
    });

    test('that uploads in chunks survives typing in the open notebook', async () => {
      await start('start');
      await answer(first, ' AAA');
      const padding = 'x'.repeat(1_200_000);
      await upload('// uploaded', { padding });
      await first.locator('.cm-content', { hasText: '// uploaded' }).waitFor();
      await answer(first, ' again');
      expect(await readSources()).toEqual(['// uploaded again']);
      expect((await read()).includes(padding)).toBe(true);
    });

    test('that deletes an open notebook keeps a backup, and typing brings the file back', async () => {
      await start('start');
      await answer(first, ' AAA');
      await callContents(await getTab(1), 'delete', path);
      expect(await readBackups()).toEqual([expect.stringContaining('// start AAA')]);
      await answer(first, ' again');
      expect(await read()).toContain('// start AAA again');
    });

    test('that duplicates an open notebook includes the words that were just typed', async () => {
      await start('start');
      const copy = await first.evaluate<string>(`{
        ${CONTEXT}.model.sharedModel.cells[0].setSource('// last words');
        ${CONTENTS}.copy('${path}', '${folder}').then(({ path }) => path);
      }`);
      expect(await readSources(copy)).toEqual(['// last words']);
    });

    test('that deletes a blank notebook or a backup keeps nothing', async () => {
      await write(path, createCells('start'));
      await write(`${folder}/blank.ipynb`, createNotebook(''));
      for (const file of [`${folder}/blank.ipynb`, path]) await callContents(first, 'delete', file);
      const backups = await listBackups();
      expect(backups).toHaveLength(1);
      await callContents(first, 'delete', backups[0]);
      expect(await listBackups()).toEqual([]);
    });

    test('that saves as another notebook keeps a backup of that, and opens the new file', async () => {
      await start('start');
      const other = `${folder}/other.ipynb`;
      await write(other, createNotebook('// other'));
      await choose(first, 'File', 'docmanager:save-as');
      await first.locator('.jp-Dialog input').fill(other);
      await first.keyboard.press('Enter');
      await first.getByRole('button', { name: 'Overwrite' }).click();
      const listOpen = "[...jupyterapp.shell.widgets('main')].flatMap(({ context }) => context?.path ?? [])";
      await expect.poll(() => first.evaluate(listOpen)).toEqual([other]);
      expect(await first.locator('.jp-Dialog').count()).toBe(0);
      expect(await readBackups()).toEqual([expect.stringContaining('// other')]);
    });

    test('that reverts to a checkpoint keeps a backup', async () => {
      await start('start');
      await first.evaluate(`${CONTEXT}.createCheckpoint()`);
      await answer(first, ' AAA');
      await first.evaluate(`${CONTEXT}.restoreCheckpoint().then(() => ${CONTEXT}.revert())`);
      await answer(first, ' BBB');
      expect(await read()).toContain('// start BBB');
      // The whole file, and the text that its cell has lost.
      expect(await Promise.all((await listBackups()).map(readSources))).toEqual([
        ['// start AAA'],
        ['// start AAA'],
      ]);
    });
  });

  describe('text that an open page has not saved', () => {
    test('stays out of a new tab, which saves it once that page has crashed', async () => {
      await write(path, createCells('a'));
      const second = await open(1);
      const free = await fillStorage(second, path);
      onTestFinished(async () => void (await free()));
      await second.evaluate(`${CONTEXT}.model.sharedModel.cells[0].setSource('// a mine')`);
      await findNotice(second, 'is not saved').waitFor();
      await open(0);
      await waitForPossibleSave(first);
      expect(await listSources(first)).toEqual(['// a']);
      // A page that crashes leaves the storage as it is.
      await second.evaluate(`{
        const kept = { ...localStorage };
        jupyterapp.shell.currentWidget.dispose();
        Object.assign(localStorage, kept);
      }`);
      const returnToTab = () => first.evaluate("dispatchEvent(new Event('focus'))");
      await expect.poll(() => returnToTab().then(() => read())).toContain('// a mine');
    });
  });

  describe('text that a closed page has not saved', () => {
    test('follows a rename, is merged with later changes, and brings no outputs', async () => {
      await start('a', 'b', 'c');
      const output = { output_type: 'stream', name: 'stdout', text: 'printed' };
      await abandon(`
        sharedModel.cells[0].setSource('// a slip');
        sharedModel.cells[0].setSource('// a mine');
        sharedModel.cells[0].setOutputs([${JSON.stringify(output)}]);
        sharedModel.deleteCell(1);
        sharedModel.insertCell(2, { cell_type: 'markdown', source: 'new' })`);
      await write(path, createCells('first', 'a', 'b', 'c'));
      await callContents(first, 'rename', folder, `${folder}-moved`);
      path = `${folder}-moved/${folder}.ipynb`;
      await open(0);
      await expectSaved(['// first', '// a mine', '// c', 'new']);
      expect(await read()).not.toContain('printed');
      await restore(first, 'Text: // a slip');
    });

    test('is saved by another tab that has the notebook open', async () => {
      await start('a');
      const second = await open(1);
      await blockSaves(second);
      await typeText(second, ' last words');
      second.once('dialog', (prompt) => prompt.accept());
      await second.close({ runBeforeUnload: true });
      await expectSaved(['// a last words']);
    });
  });

  describe('closing a notebook', () => {
    test('saves the last words without a question, also while a cell keeps printing', async () => {
      await start('a');
      await first.evaluate(`{
        const panel = jupyterapp.shell.currentWidget;
        const cell = panel.model.cells.get(0);
        cell.executionState = 'running';
        const print = () => cell.outputs.add({ output_type: 'stream', name: 'stdout', text: '.' });
        panel.context.saveState.connect((_, state) => state === 'started' && queueMicrotask(print));
        cell.sharedModel.setSource('// last words');
        panel.close();
      }`);
      await waitUntilClosed();
      expect(await readSources()).toEqual(['// last words']);
    });
  });

  if (!testsEditor) return;

  describe('the editor of one tab', () => {
    test('saves while the changes never pause', async () => {
      await start('start');
      const cell = `${CONTEXT}.model.sharedModel.cells[0]`;
      const timer = await first.evaluate(`setInterval(() => ${cell}.updateSource(0, 0, 'x'), 100)`);
      onTestFinished(() => first.evaluate<void>(`clearInterval(${timer})`));
      await expect.poll(read).toContain('x// start');
    });

    test('keeps a pasted image while its link is cut out, but leaves it out of the file', async () => {
      const link = '![](attachment:plot.png)';
      const attachments = { 'plot.png': { 'image/png': 'UElDVFVSRQ==' } };
      await write(`${folder}/image.ipynb`, createNotebook(link, { cell_type: 'markdown', attachments }));
      await open(0, `${folder}/image.ipynb`);
      for (const source of ['cut', link]) {
        await first.evaluate(`${CONTEXT}.model.sharedModel.cells[0].setSource('${source}')`);
        await waitUntilSaved(first);
        expect((await read(`${folder}/image.ipynb`)).includes('UElDVFVSRQ==')).toBe(source === link);
      }
    });
  });

  describe('the list of removed cells', () => {
    test('has no cell that was cut and pasted, even after a correction', async () => {
      const text = createNotebook('My porof', { id: 'text', cell_type: 'markdown' });
      await write(path, { ...text, cells: [...text.cells, ...createCells('a', 'b').cells] });
      await open(0);
      for (const command of ['cut-cell', 'paste-cell-below', 'paste-cell-below'])
        await first.evaluate(
          `jupyterapp.commands.execute('notebook:${command}').then(() => ${CONTEXT}.save())`,
        );
      // The second paste is a copy.
      const ids = await first.evaluate(`${CONTEXT}.model.sharedModel.cells.map(({ id }) => id)`);
      expect(ids).toEqual(['a', 'text', expect.not.stringMatching(/^text$/), 'b']);
      expect(await listRemovals()).toEqual([]);
      await first.evaluate(`${CONTEXT}.model.sharedModel.cells[1].setSource('My proof')`);
      expect(await listRemovals()).toEqual(['Text: My porof']);
    });

    test("has none of the handout's placeholders, but any other text that went with one", async () => {
      const edits = [
        [`**Answer 1.**\n\n${ANSWER_PLACEHOLDER}`, '**Answer 1.**\n\nA majority.'],
        [`function f() {\n  ${PROMPT}\n  return todo();\n}`, 'function f() {\n  throw 1\n}'],
        [`const name = '${NAME_PLACEHOLDER}';`, "const name = 'Ada';"],
        ['const guess = null; // yours: 0 to 1', 'const guess = 0.5; // yours: 0 to 1'],
        ['const n = todo();\ncheck.size(n);', 'const n = 4;'],
      ];
      const cells = edits.flatMap(([source], i) => ({ ...createCells(`c${i}`).cells[0], source }));
      await write(path, { ...createCells(), cells });
      await open(0);
      for (const [i, [, source]] of edits.entries())
        await first.evaluate(`${CONTEXT}.model.sharedModel.cells[${i}].setSource(${JSON.stringify(source)})`);
      expect(await listRemovals()).toEqual(['Text: const n = todo(); check.size(n);']);
    });

    test('goes further back each time that its first entry is chosen', { tags: ['release'] }, async () => {
      await start('a', 'b');
      for (const index of [0, 1])
        await first.evaluate(
          `${CONTEXT}.model.sharedModel.cells[${index}].setSource('slip'), ${CONTEXT}.save()`,
        );
      for (const _ of [0, 1]) await restore(first, /./);
      await expectSaved(['// a\nslip', '// b\nslip']);
    });

    test('offers a deleted correction that only lacks a sign of an earlier answer', async () => {
      await start('a', 'b');
      const change = (code: string) =>
        first.evaluate(`${CONTEXT}.model.sharedModel.${code}, ${CONTEXT}.save()`);
      await change("cells[0].setSource('x = -1')");
      await change('deleteCell(0)');
      await restore(first, 'Deleted cell: x = -1');
      await change("cells[0].setSource('x = 1')");
      await change('deleteCell(0)');
      await restore(first, 'Deleted cell: x = 1');
      await expectSaved(['x = 1', '// b']);
    });

    test('lists each loss once, by its words, and keeps the text that has replaced it', async () => {
      await start('a');
      const opening = 'Two generals '.repeat(10);
      for (const source of [`${opening}never agree`, opening, `${opening}never agree at all`, 'oops'])
        await first.evaluate(
          `${CONTEXT}.model.sharedModel.cells[0].setSource('${source}'), ${CONTEXT}.save()`,
        );
      await choose(first, 'File', 'quorumlab:restore-removed-cells');
      const rows = first.locator('.jp-Dialog').getByRole('option');
      await expect
        .poll(() => rows.allTextContents())
        .toEqual([expect.stringContaining('Text: Two generals'), expect.stringMatching(/Text: \/\/ a$/)]);
      await chooseRemoval(first, 'Two generals');
      await expectSaved([`${opening}never agree at all\noops`]);

      const notice = findNotice(first, 'two versions of some lines');
      await notice.waitFor();
      await first.evaluate(`${CONTEXT}.model.sharedModel.cells[0].setSource('${opening}never agree')`);
      await waitUntilSaved(first);
      await notice.waitFor({ state: 'detached' });
      await restore(first, 'Text: … generals never agree at all oops');
    });

    test('has text that was overtyped before any save, and keeps both versions', {
      tags: ['release'],
    }, async () => {
      await start('start');
      await typeText(first, ' 42');
      await first.keyboard.press('Control+a');
      await first.keyboard.type('oops');
      await restore(first, 'Text: // start 42');
      await findNotice(first, 'two versions of some lines').waitFor();
      await expectSaved(['// start 42\noops']);
    });
  });

  describe('the editors of several tabs', () => {
    test('keep both versions of a line, lead to its cell, and say so until one is deleted', async () => {
      await start('a', 'b');
      const second = await open(1);
      await hideTab(second);
      await answer(first, ' AAA', 1);
      await typeText(second, ' BBB', 1);
      const notice = findNotice(second, `A cell in ${folder}.ipynb now has two versions of some lines`);
      await notice.waitFor();
      await second.keyboard.type(' and more');
      await expectSaved(['// a', '// b AAA\n// b BBB and more'], second);
      await findNotice(first, 'two versions of some lines').waitFor();
      await answer(second, ' elsewhere');
      await notice.getByText('Edit the cell').click();
      await cellAt(second, 1).locator('.cm-focused').waitFor();
      for (const key of ['Control+Home', 'Shift+ArrowDown', 'Delete']) await second.keyboard.press(key);
      await expectSaved(['// a elsewhere', '// b BBB and more'], second);
      await expect.poll(() => countNotices(first)).toBe(0);
    });

    test("follow added, moved and deleted cells, and keep the cursor and each tab's undo history", async () => {
      await start('a', 'b', 'c', 'd');
      const second = await open(1);
      await answer(first, '\nmine', 2);
      await second.locator('.cm-content', { hasText: 'mine' }).waitFor();
      await second.evaluate(`{
        const { sharedModel } = ${CONTEXT}.model;
        sharedModel.cells[2].updateSource(0, 0, 'theirs\\n');
        sharedModel.moveCell(3, 0);
        sharedModel.deleteCell(1);
        sharedModel.insertCell(1, { cell_type: 'markdown', source: 'new' });
      }`);
      await expect.poll(() => listSources(first)).toEqual(['// d', 'new', '// b', 'theirs\n// c\nmine']);
      await first.keyboard.type('!');
      expect((await listSources(first))[3]).toBe('theirs\n// c\nmine!');
      // On a slow machine, each key is a step of its own.
      for (const _ of '\nmine!') await first.keyboard.press('Control+z');
      await expectSaved(['// d', 'new', '// b', 'theirs\n// c']);
    });

    test('keep the cursor in a cell that is moved, converted or deleted while it is edited', async () => {
      await start('a', 'b', 'c', 'd');
      await answer(first, ' !', 3);
      await first.keyboard.press('ArrowLeft');
      /** Changes the file as another tab would, and types as soon as the first tab has seen that. */
      async function typeAfter(cells: object[], text: string): Promise<void> {
        const file = { type: 'notebook', format: 'json', content: { ...createCells(), cells } };
        await first.evaluate(`new Promise((done) => {
          ${CONTEXT}.model.cells.changed.connect(() => done());
          ${CONTENTS}.save('${path}', ${JSON.stringify(file)});
        })`);
        await first.keyboard.type(text);
      }
      const [a, b, c, d] = createCells('a', 'b', 'c', 'd').cells as [object, object, object, object];
      // In command mode, x would cut a cell.
      await typeAfter([a, { ...d, source: 'top\n// d !' }, b, c], 'x1');
      await expectSaved(['// a', 'top\n// d x1!', '// b', '// c']);
      await typeAfter(
        [a, { id: 'd', cell_type: 'markdown', metadata: {}, source: 'top\n// d x1!' }, b, c],
        'x2',
      );
      await expectSaved(['// a', 'top\n// d x1x2!', '// b', '// c']);
      await typeAfter([a, b, c], '');
      expect(await listSources(first)).toEqual(['// a', '// b', '// c']);
      await first.keyboard.type('x3');
      await expectSaved(['// a', 'top\n// d x1x2x3!', '// b', '// c']);
    });

    test("save a background tab's output together with the other tab's answer", async () => {
      await start('start');
      const second = await open(1);
      await hideTab(second);
      await answer(first, ' AAA');
      await second.evaluate(
        `${CONTEXT}.model.cells.get(0).outputs.add({ output_type: 'stream', name: 'stdout', text: 'late' })`,
      );
      await waitUntilSaved(second);
      expect(await read()).toContain('late');
      expect(await readSources()).toEqual(['// start AAA']);
    });
  });

  describe('unsaved text', () => {
    test('stays out of a notebook that has been reset since, and can be restored', async () => {
      await start('a');
      await answer(first, ' saved');
      await abandon("sharedModel.cells[0].updateSource(10, 10, ' unsaved')");
      await start('a');
      const notice = findNotice(first, 'has changed since a tab was closed with unsaved text');
      await notice.getByText('Restore…').click();
      expect(await listSources(first)).toEqual(['// a']);
      await chooseRemoval(first, 'Text: // a saved unsaved');
      await expectSaved(['// a saved unsaved']);
    });

    test('does not come back once the student has discarded it', async () => {
      await start('a');
      const free = await fillStorage(first, path);
      onTestFinished(async () => void (await free()));
      await typeText(first, ' unwanted');
      await moveMouseOut(first);
      await findNotice(first, 'is not saved').waitFor();
      await first.evaluate('jupyterapp.shell.currentWidget.close()');
      const discard = first.getByRole('button', { name: 'Discard' });
      await discard.waitFor();
      await free();
      await waitForPossibleSave(first);
      await discard.click();
      await waitUntilClosed();
      await answer(await open(0), ' wanted');
      expect(await readSources()).toEqual(['// a wanted']);
    });
  });
}

/** Scrolls through the open notebook, cell by cell. */
export const readWholeNotebook = (page: Page): Promise<void> =>
  page.evaluate(`(async () => {
    const { content } = jupyterapp.shell.currentWidget;
    for (const { node } of content.widgets) {
      node.scrollIntoView();
      await new Promise(requestAnimationFrame);
    }
  })()`);
