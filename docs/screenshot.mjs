#!/usr/bin/env node
// Regenerates the README's picture of JupyterLab, and that of play.md, by playing their games. Needs Chromium.
import { copyFile, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startServer, waitUntilRestored } from '../test/browser/jupyterlab-fixture.ts';
import { openBrowser } from '../test/browser/launch-browser.ts';
import { PATIENCE } from '../test/patience.ts';

/** @typedef {import('playwright-core').Page} Page */

const NOTEBOOK = '0-one-sitting.ipynb';
const GAME_CELL = 'majority-game';
/** Narrow, so that the text stays legible in the README's column. */
const WIDTH = 1100;
/** The space above and below the game, in pixels. */
const MARGIN = 4;
const EXAMPLE_MOVES = 7;

/**
 * Runs the game's cell, so that the picture shows the built library and not a stored output. Returns the game.
 * @param {Page} page
 */
async function startGame(page) {
  await page.waitForSelector('.jp-Notebook-ExecutionIndicator[data-status="idle"]');
  await page.evaluate(`{
    const notebook = jupyterapp.shell.currentWidget.content;
    notebook.activeCellIndex = notebook.widgets.findIndex(({ model }) => model.id === '${GAME_CELL}');
    jupyterapp.shell.collapseLeft();
    jupyterapp.commands.execute('notebook:run-cell').then(() => notebook.scrollToCell(notebook.activeCell));
  }`);
  return page.locator('.jp-Cell.jp-mod-active .ql-game');
}

/**
 * Replaces the active cell with the first example of play.md, and plays the beginning of its shortest win.
 * @param {import('playwright-core').Locator} game
 */
async function playExample(game) {
  const manual = await readFile(join(import.meta.dirname, 'play.md'), 'utf8');
  const source = /^```ts\r?\n(.*?)^```/ms.exec(manual)?.[1];
  await game.page().evaluate(`{
    jupyterapp.shell.currentWidget.content.activeCell.model.sharedModel.setSource(${JSON.stringify(source)});
    jupyterapp.commands.execute('notebook:run-cell');
  }`);
  await game.locator('.lane').nth(4).waitFor();
  await game.locator('.asks').click();
  for (let move = 1; move <= EXAMPLE_MOVES; move++) {
    await game.locator('.redo').click();
    await game.locator(`.lines[aria-label*="after ${move} move"]`).waitFor();
  }
}

/**
 * Wins by following the hint, and replays the win against real Paxos.
 * @param {import('playwright-core').Locator} game
 */
async function replayWin(game) {
  await game.locator('.asks').click();
  await game.locator('.redo:enabled:not([aria-disabled="true"])').waitFor();
  await game.page().keyboard.press('End');
  await game.locator('.repair').click();
  await game.locator('.safeguard', { hasText: 'adopts tea' }).first().waitFor();
}

/**
 * Scrolls the game to the top of the notebook, and returns the part of the window that ends below it. A lower window
 * would shrink the game.
 * @param {import('playwright-core').Locator} game
 */
async function frameGame(game) {
  const page = game.page();
  // The focus would show the list of keys, and the pointer a preview.
  await page.evaluate('document.activeElement.blur()');
  await page.mouse.move(0, 0);
  await game.evaluate((element, margin) => {
    const scroller = /** @type {Element} */ (element.closest('.jp-WindowedPanel-outer'));
    scroller.scrollTop += element.getBoundingClientRect().top - scroller.getBoundingClientRect().top - margin;
  }, MARGIN);
  // Lets the last move's animation end.
  await page.waitForTimeout(1000);
  const { bottom } = await game.evaluate((element) => element.getBoundingClientRect().toJSON());
  return { x: 0, y: 0, width: WIDTH, height: Math.ceil(bottom + MARGIN) };
}

const browser = await openBrowser();
const folder = await mkdtemp(join(tmpdir(), 'quorumlab-screenshot-'));
await copyFile(join(import.meta.dirname, '..', 'notebooks', NOTEBOOK), join(folder, NOTEBOOK));
const { address, close } = await startServer(folder);
try {
  const page = await browser.newPage({ viewport: { width: WIDTH, height: 900 }, deviceScaleFactor: 1.5 });
  page.setDefaultTimeout(PATIENCE);
  await page.goto(`${address.origin}/lab/tree/${NOTEBOOK}?reset&${address.searchParams}`);
  await waitUntilRestored(page);
  const game = await startGame(page);
  await replayWin(game);
  const clip = await frameGame(game);
  await page.screenshot({ path: join(import.meta.dirname, 'notebook.png'), clip });
  await playExample(game);
  await frameGame(game);
  await game.screenshot({ path: join(import.meta.dirname, 'play.png') });
} finally {
  await browser.close();
  await close();
  await rm(folder, { recursive: true, force: true });
}
