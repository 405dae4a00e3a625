import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { folder as committed, EMBEDDED_ASSETS } from '../notebooks/load-notebooks.js';
import { PATIENCE } from '../patience.js';

/* Creates notebooks for tests, and operates their cells through JupyterLab's interface. */

/** Writes a notebook of code cells into `folder`. A cell is given by its source, or by that and its metadata. */
export function writeNotebook(
  folder: string,
  file: string,
  cells: readonly (string | { source: string; metadata: object })[],
): string {
  const notebook = {
    cells: cells.map((cell, i) => ({
      cell_type: 'code',
      id: `cell-${i}`,
      ...(typeof cell === 'string' ? { source: cell, metadata: {} } : cell),
      outputs: [],
      execution_count: null,
    })),
    metadata: { kernelspec: { name: 'quorumlab', display_name: 'TypeScript (Quorumlab)' } },
    nbformat: 4,
    nbformat_minor: 5,
  };
  writeFileSync(join(folder, file), JSON.stringify(notebook));
  return file;
}

/**
 * Writes a student's copy of a workbook notebook into `folder`. It has no outputs, so any output comes from the test's
 * run.
 */
export function withoutOutputs(folder: string, file: string): string {
  const notebook = JSON.parse(readFileSync(join(committed, file), 'utf8'));
  for (const cell of notebook.cells) {
    if (cell.cell_type === 'code') Object.assign(cell, { outputs: [], execution_count: null });
  }
  writeFileSync(join(folder, file), JSON.stringify(notebook));
  return file;
}

/** Presses a figure's SVG button with the keyboard, and returns the downloaded file. */
export async function downloadSvg(figure: Locator): Promise<{ name: string; text: string }> {
  const started = figure.page().waitForEvent('download', { timeout: PATIENCE });
  await figure.getByRole('button', { name: 'Download plot as an SVG' }).press('Enter');
  const download = await started;
  return { name: download.suggestedFilename(), text: readFileSync(await download.path(), 'utf8') };
}

const WIDGET = 'application/vnd.jupyter.widget-view+json';

/**
 * The normalized outputs of each cell. Text may be stored as a list of lines, JupyterLab adds an image to each plot,
 * only its runs have stamps, and widget IDs vary.
 */
export function outputsOf(path: string): unknown[] {
  const { cells } = JSON.parse(readFileSync(path, 'utf8'), (key, value) => {
    if (key === 'quorumlab_stamp') return undefined;
    if (value?.['application/vnd.plotly.v1+json']) return { ...value, 'image/png': undefined };
    if (value?.[WIDGET]) return { ...value, [WIDGET]: undefined };
    const isText = Array.isArray(value) && value.every((line) => typeof line === 'string');
    const whole = isText ? value.join('') : value;
    return typeof whole === 'string' ? whole.replaceAll(EMBEDDED_ASSETS, '') : whole;
  });
  // A progress bar below other output leaves an empty one, but only on a machine that is slow enough to show it.
  const isShown = ({ data }: { data?: object }): boolean =>
    !['{"text/plain":""}', '{}'].includes(JSON.stringify(data));
  return cells.map(({ id, outputs }: { id: string; outputs?: { data?: object }[] }) => ({
    id,
    outputs: Array.isArray(outputs) ? outputs.filter(isShown) : [],
  }));
}

/** The code cell at `index`, from 0. */
export const cellAt = (page: Page, index: number): Locator => page.locator('.jp-CodeCell').nth(index);

/** The output area of the cell at `index`. */
export const outputs = (page: Page, index: number): Locator =>
  cellAt(page, index).locator('.jp-OutputArea-output');

/** Lists the indexes of the code cells that show the label "Out of date". */
export const listLabelled = (page: Page): Promise<number[]> =>
  page
    .locator('.jp-CodeCell')
    .evaluateAll((cells) => cells.flatMap((cell, i) => (cell.querySelector('.ql-outdated') ? i : [])));

/**
 * Records what is added to the live region of the verdicts, which is what a screen reader is given to read.
 * @returns a function that lists the additions so far
 */
export async function recordAnnouncements(page: Page): Promise<() => Promise<string[]>> {
  const heard = await page.getByRole('log', { name: 'Results of the last run' }).evaluateHandle((region) => {
    const texts: string[] = [];
    new MutationObserver((changes) => {
      for (const { addedNodes } of changes) for (const node of addedNodes) texts.push(node.textContent ?? '');
    }).observe(region, { childList: true });
    return texts;
  });
  return () => heard.jsonValue();
}

/** Finds a button of the guess in `cell`. */
export const findChoice = (cell: Locator, name: string): Locator =>
  cell.getByRole('group', { name: 'Your guess' }).getByRole('button', { name, exact: true });

/** The prompt of a cell: `[*]:` while it runs, `[3]:` afterwards. */
export const prompt = (page: Page, index: number): Locator => cellAt(page, index).locator('.jp-InputPrompt');

/** Starts a cell, as a reader does. */
export async function start(page: Page, index: number): Promise<void> {
  await cellAt(page, index).locator('.cm-content').click();
  // On a busy machine the keys could otherwise arrive before the focus.
  await cellAt(page, index).locator('.cm-focused').waitFor();
  await page.keyboard.press('Control+Enter');
}

/** Runs a cell, and waits until the page shows that it ended. */
export async function run(page: Page, index: number): Promise<void> {
  await start(page, index);
  await ended(page, index);
}

export async function ended(page: Page, index: number): Promise<void> {
  await prompt(page, index)
    .filter({ hasText: /\[\d+\]/ })
    .waitFor();
}

/** Saves the notebook, and waits until the server has written it. */
export async function save(page: Page): Promise<void> {
  await page.evaluate('jupyterapp.shell.currentWidget.context.save()');
}

/** Chooses a command from the menu bar. */
export async function choose(page: Page, menu: string, command: string): Promise<void> {
  await page.click(`.lm-MenuBar-item:has-text("${menu}")`);
  await page.click(`.lm-Menu-item[data-command="${command}"]`);
}

export async function changeTheme(page: Page, theme: string): Promise<void> {
  await page.evaluate(`jupyterapp.commands.execute('apputils:change-theme', { theme: '${theme}' })`);
  await page.locator(`body[data-jp-theme-name="${theme}"]`).waitFor({ state: 'attached' });
  await page.locator('#jupyterlab-splash').waitFor({ state: 'detached' });
}

/** Opens File > Save and Export Notebook As, and returns its entries. */
export async function openExportMenu(page: Page): Promise<Locator> {
  await page.click('.lm-MenuBar-item:has-text("File")');
  await page.click('.lm-Menu-item:has-text("Save and Export Notebook As")');
  const entries = page.locator('[data-command="notebook:export-to-format"] .lm-Menu-itemLabel');
  await entries.first().waitFor();
  return entries;
}

/** Exports from the menu with the default options, and returns the downloaded file. */
export async function exportAs(page: Page, entry: string): Promise<{ name: string; bytes: Buffer }> {
  const entries = await openExportMenu(page);
  // The download may belong to a new tab.
  const started = page.context().waitForEvent('download', { timeout: PATIENCE });
  await entries.getByText(entry, { exact: true }).click();
  if (entry === 'HTML') await page.click('.jp-Dialog .jp-mod-accept');
  const download = await started;
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}
