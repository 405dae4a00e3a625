/** Saving in JupyterLab, with the settings that students have. */
// @module-tag browser
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { called } from '../cli/run-cli.js';
import { root } from '../notebooks/load-notebooks.js';
import { PATIENCE } from '../patience.js';
import { folderWith } from '../support/temp-folder.js';
import { type LabServer, openDocument, startServer, waitUntilRestored } from './jupyterlab-fixture.js';
import { openBrowser, POLLING_MS } from './launch-browser.js';
import { run } from './notebook-helpers.js';
import {
  createNotebook,
  describeSaving,
  findNotice,
  readWholeNotebook,
  typeText,
  waitForPossibleSave,
  waitUntilSaved,
} from './saving-cases.js';

let folder: string;
let server: LabServer;
let browser: Browser;
let profile: BrowserContext;
const tabs: Page[] = [];

beforeAll(async () => {
  mkdirSync(join(root, 'artifacts'), { recursive: true });
  // Inside the project, where cells find the library.
  folder = mkdtempSync(join(root, 'artifacts', 'saving-'));
  browser = await openBrowser();
  server = await startServer(folder, { rehearse: false });
  profile = await browser.newContext({ viewport: { width: 1000, height: 700 } });
  profile.setDefaultTimeout(PATIENCE);
});

afterAll(async () => {
  await browser?.close();
  await server?.close();
  rmSync(folder, { recursive: true, force: true });
});

async function getTab(index: number): Promise<Page> {
  if (tabs[index]) return tabs[index];
  const page = await profile.newPage();
  await page.goto(`${server.address.origin}/lab/workspaces/tab${index}?${server.address.searchParams}`);
  await waitUntilRestored(page);
  tabs[index] = page;
  return page;
}

/** Answers as the server does on a full disk, and leaves its files: one cut off, and the previous version beside it. */
async function fillStorage(page: Page, path: string) {
  const file = join(folder, path);
  const address = `**/api/contents/${path}*`;
  await page.route(address, (route) => {
    if (route.request().method() !== 'PUT') return route.continue();
    writeFileSync(join(dirname(file), `.~${basename(file)}`), readFileSync(file));
    writeFileSync(file, '{"cells": [');
    const message = `Unexpected error while saving file: ${path} [Errno 28] No space left on device`;
    return route.fulfill({ status: 500, json: { message } });
  });
  return () => page.unroute(address);
}

const read = (...path: string[]): string => readFileSync(join(folder, ...path), 'utf8');

describe('in JupyterLab', () => describeSaving({ getTab, fillStorage }));

test('opening and reading a chapter does not change its file', async () => {
  const file = '0-one-sitting.ipynb';
  expect((await called(['update', join(root, 'notebooks', file), '--to', file], folder)).code).toBe(0);
  const before = read(file);
  const page = await getTab(0);
  await openDocument(page, file);
  await page.waitForFunction(
    'jupyterapp.shell.currentWidget.sessionContext.session?.kernel?.info',
    undefined,
    {
      polling: POLLING_MS,
    },
  );
  await readWholeNotebook(page);
  await waitForPossibleSave();
  expect(read(file) === before).toBe(true);
});

test('an update while the server is away loses nothing that an open tab has', async () => {
  const release = (text: string) => {
    const notebook = createNotebook('// answer');
    const cells = [...notebook.cells, { cell_type: 'markdown', id: 'text', metadata: {}, source: text }];
    return join(folderWith({ 'sheet.ipynb': JSON.stringify({ ...notebook, cells }) }), 'sheet.ipynb');
  };
  const update = async (text: string) =>
    expect((await called(['update', release(text), '--to', 'work/sheet.ipynb'], folder)).code).toBe(0);
  await update('First edition');
  const page = await getTab(0);
  await openDocument(page, 'work/sheet.ipynb');
  await typeText(page, ' before');
  await waitUntilSaved(page);

  await page.route('**/api/contents/**', (route) => route.abort());
  await page.keyboard.type(' during');
  await findNotice(page, 'sheet.ipynb is not saved. The server does not answer.').waitFor();
  await update('Second edition');
  await page.unroute('**/api/contents/**');
  await waitUntilSaved(page);
  const backups = readdirSync(join(folder, 'work', 'backups')).filter((name) => name.endsWith('.ipynb'));
  expect(backups.map((name) => read('work', 'backups', name))).toEqual([
    expect.stringContaining('Second edition'),
  ]);

  await update('Second edition');
  expect(read('work', 'sheet.ipynb')).toMatch(/answer before during.*Second edition/s);
});

test('myPoints() has no row for a backup', async () => {
  mkdirSync(join(folder, 'points', 'backups'), { recursive: true });
  const copy = (file: string, to: string) =>
    writeFileSync(join(folder, 'points', to), readFileSync(join(root, 'notebooks', file)));
  copy('00-start-here.ipynb', 'counted.ipynb');
  copy('04-two-generals.ipynb', 'backups/replaced.ipynb');
  const notebook = createNotebook("import { myPoints } from 'quorumlab';\nmyPoints();");
  writeFileSync(join(folder, 'points', 'total.ipynb'), JSON.stringify(notebook));
  const page = await getTab(0);
  await openDocument(page, 'points/total.ipynb');
  await run(page, 0);
  const table = await page.locator('.jp-OutputArea table').textContent();
  expect(table).toContain('counted');
  expect(table).not.toContain('replaced');
});

test('File > New > Notebook starts our kernel without a question', async () => {
  const page = await getTab(0);
  await page.evaluate("for (const widget of [...jupyterapp.shell.widgets('main')]) widget.dispose()");
  await page.click('.lm-MenuBar-item:has-text("File")');
  await page.locator('.lm-Menu-itemLabel').getByText('New', { exact: true }).click();
  await page.click('.lm-Menu-item[data-command="notebook:create-new"]');
  await page.waitForSelector('.jp-Toolbar-kernelName:has-text("Quorumlab")');
  expect(await page.locator('.jp-Dialog').count()).toBe(0);
});
