/** A student stops JupyterLab, comes back, and runs one cell. */
// @module-tag browser
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { getSource, type Notebook } from '../../src/jupyter/notebook.js';
import { called } from '../cli/run-cli.js';
import { answerCell } from '../grading/stub-answers.js';
import { root } from '../notebooks/load-notebooks.js';
import { startLab } from './jupyterlab-fixture.js';
import { POLLING_MS } from './launch-browser.js';
import { save } from './notebook-helpers.js';

const FILE = '03b-three-phase-commit.ipynb';
const NOTEBOOK = 'jupyterapp.shell.currentWidget.content';
/** The winning squares of each game, as round, sender and receiver. */
const WINS = { 'abort-play': ['2 0 0'], 'hasty-play': ['2 0 0', '2 0 1', '5 1 1'] };

async function selectCell(page: Page, id: string): Promise<Locator> {
  await page.evaluate(`(async () => {
    ${NOTEBOOK}.activeCellIndex = ${NOTEBOOK}.widgets.findIndex(({ model }) => model.id === '${id}');
    await ${NOTEBOOK}.scrollToItem(${NOTEBOOK}.activeCellIndex);
  })()`);
  return page.locator('.jp-Cell.jp-mod-active');
}

test('after a new start, one keystroke gives the verdict on 3b.1, and the games are still won', async () => {
  const artifacts = join(root, 'artifacts');
  mkdirSync(artifacts, { recursive: true });
  const folder = mkdtempSync(join(artifacts, 'evening-'));
  const path = join(folder, FILE);
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const readCell = (id: string) =>
    (JSON.parse(readFileSync(path, 'utf8')) as Notebook).cells.find((cell) => cell.id === id)!;
  async function spendEvening(work: (page: Page) => Promise<void>): Promise<void> {
    expect((await called(['update', join(root, 'notebooks', FILE), '--to', path], folder)).code).toBe(0);
    // In CI, no other test in JupyterLab has kernels that rehearse.
    const lab = await startLab(folder, { rehearse: true });
    try {
      const page = await lab.open(FILE);
      await work(page);
      await save(page);
    } finally {
      await lab.close();
    }
  }

  await spendEvening(async (page) => {
    // `npm start` marks its copies as trusted.
    await page.evaluate(`for (const cell of ${NOTEBOOK}.model.cells) cell.trusted = true`);
    for (const [id, keys] of Object.entries(WINS)) {
      const game = await selectCell(page, id);
      await page.evaluate("jupyterapp.commands.execute('notebook:run-cell')");
      const readPicture = () =>
        page.evaluate<string>(
          `String(${NOTEBOOK}.activeCell.model.toJSON().outputs.at(-1).data['image/svg+xml'] ?? '')`,
        );
      for (const key of keys) {
        // The kernel stores a move in the output before it draws its picture.
        const before = await readPicture();
        await game.locator(`[data-key="${key}"]`).click();
        await expect
          .poll(async () => ['', before].includes(await readPicture()), { interval: POLLING_MS })
          .toBe(false);
      }
      await game.locator('.won').waitFor();
    }
    await selectCell(page, 'design-answer');
    const answer = getSource(answerCell(readCell('design-answer'), 'right'));
    await page.evaluate(`${NOTEBOOK}.activeCell.model.sharedModel.setSource(${JSON.stringify(answer)})`);
  });

  await spendEvening(async (page) => {
    const answer = await selectCell(page, 'design-answer');
    await answer.locator('.cm-content').click();
    await answer.locator('.cm-focused').waitFor();
    await page.keyboard.press('Control+Enter');
    const outputs = answer.locator('.jp-OutputArea-output');
    await outputs.filter({ hasText: /points|Error/ }).scrollIntoViewIfNeeded();
    await page.screenshot({ path: join(artifacts, 'next-evening.png') });
    expect((await outputs.allTextContents()).join()).toMatch(/^Ran first.*right.*4 of 4 points/s);
    for (const id of Object.keys(WINS)) await (await selectCell(page, id)).locator('.won').waitFor();
  });
  // The file, from which reports and marks are made, has neither the note nor the remains of a progress bar.
  expect(readCell('design-answer').outputs?.map((output) => JSON.stringify(output))).toEqual([
    expect.stringContaining('4 of 4'),
  ]);
});
