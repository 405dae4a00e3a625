/** What students do to their notebooks without ever saving. The same cases run in JupyterLab and on the site. */
import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import type { Locator, Page } from 'playwright-core';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { openDocument } from './jupyterlab-fixture.ts';
import { choose } from './notebook-helpers.ts';

const CONTENTS = 'jupyterapp.serviceManager.contents';
const CONTEXT = 'jupyterapp.shell.currentWidget.context';

/** Longer than a change waits for its save, for the tests that expect none. */
export const waitForPossibleSave = () => pause(2500);

export const createNotebook = (source: string, cell: object = { outputs: [], execution_count: null }) => ({
  cells: [{ cell_type: 'code', id: 'answer', metadata: {}, source, ...cell }],
  metadata: { kernelspec: { name: 'quorumlab', display_name: 'TypeScript (Quorumlab)' } },
  nbformat: 4,
  nbformat_minor: 5,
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

/** Types at the end of the first cell. */
export async function typeText(page: Page, text: string): Promise<void> {
  await page.locator('.jp-CodeCell .cm-content').first().click();
  await page.locator('.jp-CodeCell .cm-focused').waitFor();
  await page.keyboard.press('Control+End');
  await page.keyboard.type(text);
}

export const waitUntilSaved = (page: Page) =>
  expect.poll(() => page.evaluate(`${CONTEXT}.model.dirty`)).toBe(false);

export const findNotice = (page: Page, text: string | RegExp): Locator =>
  page.locator('.Toastify__toast', { hasText: text });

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
  /** Returns JupyterLab in the browser's first, second or third tab. */
  getTab(index: number): Promise<Page>;
  /** Makes the tab's saves fail for lack of space, and returns the function that frees it. */
  fillStorage(page: Page, path: string): Promise<() => Promise<unknown>>;
}

export function describeSaving({ getTab, fillStorage }: SavingSetup): void {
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

  async function answer(page: Page, text: string): Promise<void> {
    await typeText(page, text);
    await waitUntilSaved(page);
  }

  async function upload(source: string): Promise<void> {
    await first.evaluate(`jupyterapp.commands.execute('filebrowser:go-to-path', { path: '${folder}' })`);
    await uploadOver(first, `${folder}.ipynb`, Buffer.from(JSON.stringify(createNotebook(source))));
  }

  beforeEach(async () => {
    count += 1;
    folder = `case${count}`;
    path = `${folder}/${folder}.ipynb`;
    first = await getTab(0);
    await callContents(first, 'save', folder, { type: 'directory', format: 'json' });
    await write(path, createNotebook('// start'));
    await open(0);
  });

  describe('one tab', () => {
    test('saves what is typed, then stops saving, and makes no backup of itself', async () => {
      await answer(first, ' one');
      await typeText(first, ' two');
      await first.evaluate(
        `Promise.all([${CONTEXT}.save(), ${CONTEXT}.save(), ${CONTEXT}.rename('new.ipynb')])`,
      );
      await answer(first, ' three');
      const renamed = `${folder}/new.ipynb`;
      expect(await read(renamed)).toContain('// start one two three');
      const saved = await callContents(first, 'get', renamed, { content: false });
      await waitForPossibleSave();
      expect(await callContents(first, 'get', renamed, { content: false })).toEqual(saved);
      expect(await listFiles(first, folder)).toEqual([renamed]);
    });

    test('saves while the changes never pause', async () => {
      const cell = `${CONTEXT}.model.sharedModel.cells[0]`;
      const timer = await first.evaluate(`setInterval(() => ${cell}.updateSource(0, 0, 'x'), 100)`);
      onTestFinished(() => first.evaluate<void>(`clearInterval(${timer})`));
      await expect.poll(read).toContain('x// start');
    });

    test('saves an output that changes silently during a save, as a game does', async () => {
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

    test('opens a notebook for the first time although the storage is full', async () => {
      const unopened = `${folder}/unopened.ipynb`;
      await write(unopened, createNotebook('// earlier work'));
      const free = await fillStorage(first, unopened);
      onTestFinished(async () => void (await free()));
      await open(0, unopened);
      await waitForPossibleSave();
      expect(await first.locator('.jp-Dialog').count()).toBe(0);
      await first.locator('.cm-content', { hasText: 'earlier work' }).waitFor();
    });

    test('reports a full storage until a save succeeds, takes no keys for that, and offers a download', async () => {
      const free = await fillStorage(first, path);
      onTestFinished(async () => void (await free()));
      await typeText(first, ' one');
      const notice = findNotice(first, `${folder}.ipynb is not saved. The storage is full.`);
      await notice.waitFor();
      await first.keyboard.type(' two three');
      const copy = await download(first, () => notice.getByText('Download a copy').click());
      expect(copy.name).toBe(`${folder}.ipynb`);
      expect(JSON.parse(String(copy.bytes)).cells[0].source).toBe('// start one two three');
      // The button closes the notice, and the next attempt brings it back.
      await waitForPossibleSave();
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

  describe('several tabs', () => {
    test('keep both texts, without a dialog, and the notice opens the other version', async () => {
      const second = await open(1);
      await answer(first, ' AAA ä✓');
      await typeText(second, ' BBB');
      const notice = findNotice(second, `${folder}.ipynb was also changed elsewhere`);
      await notice.waitFor();
      await second.keyboard.type(' and more words');
      await waitUntilSaved(second);
      expect(await read()).toContain('// start BBB and more words');
      expect(await readBackups()).toEqual([expect.stringContaining('// start AAA ä✓')]);
      await notice.getByText('Open that version').click();
      await second.locator('.cm-content', { hasText: 'AAA ä✓' }).waitFor();
    });

    test("download what the tab shows at once, and not the other tab's file", async () => {
      const second = await open(1);
      await answer(first, ' AAA');
      await typeText(second, ' BBB');
      const { bytes } = await download(second, () =>
        second.evaluate("jupyterapp.commands.execute('docmanager:download')"),
      );
      expect(JSON.parse(String(bytes)).cells[0].source).toBe('// start BBB');
      await waitUntilSaved(second);
    });

    test('that take turns leave one backup each, with all that was typed', async () => {
      const tabs = [first, await open(1), await open(2)];
      for (const turn of [1, 2, 3])
        for (const [i, tab] of tabs.entries()) await answer(tab, ` ${'ABC'[i]}${turn}`);
      expect(await read()).toContain('// start C1 C2 C3');
      expect(await readBackups()).toEqual([
        expect.stringContaining('// start A1 A2 A3'),
        expect.stringContaining('// start B1 B2 B3'),
      ]);
    });

    test('that save at the same moment keep both texts', async () => {
      const tabs = [first, await open(1)];
      const save = (i: number) =>
        `${CONTEXT}.model.sharedModel.cells[0].setSource('text ${i}'), ${CONTEXT}.save()`;
      await Promise.all(tabs.map((tab, i) => tab.evaluate(save(i))));
      const files = [await read(), ...(await readBackups())];
      expect(files.map((text) => /text \d/.exec(text)?.[0]).sort()).toEqual(['text 0', 'text 1']);
    });

    test('leave a backup alone in which the student has worked', async () => {
      const second = await open(1);
      await answer(first, ' AAA');
      await answer(second, ' BBB');
      await answer(await open(1, (await listBackups())[0]), ' in the backup');
      await answer(first, ' again');
      expect((await readBackups()).join()).toMatch(/AAA in the backup.*BBB|BBB.*AAA in the backup/s);
    });

    test('keep the newer text when a stale tab renames the notebook', async () => {
      const second = await open(1);
      await answer(first, ' AAA');
      await second.evaluate(`${CONTEXT}.rename('new.ipynb')`);
      await answer(second, ' BBB');
      expect(await read(`${folder}/new.ipynb`)).toContain('// start BBB');
      expect(await readBackups()).toEqual([expect.stringContaining('// start AAA')]);
      await answer(first, ' again');
      expect(await read()).toContain('// start AAA again');
    });

    test('offer the new version in a stale tab, which then needs no backup', async () => {
      const second = await open(1);
      await answer(first, ' AAA');
      // Playwright gives all pages the focus at once.
      await second.evaluate("dispatchEvent(new Event('focus'))");
      await findNotice(second, `${folder}.ipynb was changed elsewhere`)
        .getByText('Load the new version')
        .click();
      await second.locator('.cm-content', { hasText: 'AAA' }).waitFor();
      await answer(second, ' BBB');
      expect(await read()).toContain('// start AAA BBB');
      expect(await listBackups()).toEqual([]);
    });

    test('do not let an output in a stale background tab displace an answer', async () => {
      const second = await open(1);
      await answer(first, ' AAA');
      await second.evaluate('void (document.hasFocus = () => false)');
      onTestFinished(() => second.evaluate<void>('void delete document.hasFocus'));
      await second.evaluate(
        `${CONTEXT}.model.cells.get(0).outputs.add({ output_type: 'stream', name: 'stdout', text: 'late' })`,
      );
      await waitForPossibleSave();
      expect(await second.evaluate(`${CONTEXT}.model.dirty`)).toBe(true);
      expect(await read()).toContain('// start AAA');
    });
  });

  describe('a file operation', () => {
    test('that uploads over an open notebook keeps a backup, and offers the upload', async () => {
      await answer(first, ' AAA');
      await upload('// uploaded ä✓');
      await findNotice(first, `${folder}.ipynb was changed elsewhere`)
        .getByText('Load the new version')
        .click();
      await first.locator('.cm-content', { hasText: '// uploaded ä✓' }).waitFor();
      expect(await readBackups()).toEqual([expect.stringContaining('// start AAA')]);
    });

    test('that uploads in chunks survives typing in the open notebook', async () => {
      await answer(first, ' AAA');
      const large = `// uploaded ${'x'.repeat(1_200_000)}`;
      await upload(large);
      await expect.poll(async () => (await read().catch(() => '')).includes(large)).toBe(true);
      await answer(first, ' again');
      expect(await read()).toContain('// start AAA again');
      expect((await readBackups()).map((text) => text.includes(large))).toEqual([true]);
    });

    test('that deletes an open notebook keeps a backup, and typing brings the file back', async () => {
      await answer(first, ' AAA');
      await callContents(await getTab(1), 'delete', path);
      expect(await readBackups()).toEqual([expect.stringContaining('// start AAA')]);
      await answer(first, ' again');
      expect(await read()).toContain('// start AAA again');
    });

    test('that deletes a blank notebook or a backup keeps nothing', async () => {
      await write(`${folder}/blank.ipynb`, createNotebook(''));
      for (const file of [`${folder}/blank.ipynb`, path]) await callContents(first, 'delete', file);
      const backups = await listBackups();
      expect(backups).toHaveLength(1);
      await callContents(first, 'delete', backups[0]);
      expect(await listBackups()).toEqual([]);
    });

    test('that saves as another notebook keeps a backup of that, and opens the new file', async () => {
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
      await first.evaluate(`${CONTEXT}.createCheckpoint()`);
      await answer(first, ' AAA');
      await first.evaluate(`${CONTEXT}.restoreCheckpoint().then(() => ${CONTEXT}.revert())`);
      await answer(first, ' BBB');
      expect(await read()).toContain('// start BBB');
      expect(await readBackups()).toEqual([expect.stringContaining('// start AAA')]);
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
