/** Tests of running and skipped cells, which JupyterLab and the site share. */
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { choose, ended, outputs, start } from './notebook-helpers.js';

const MODEL = 'jupyterapp.shell.currentWidget.model';
const ENDLESS = "console.log('computing');\nfor (;;);";

/** @param getPage returns a page with an idle notebook, whose cells the tests replace */
export function describeRunningCells(getPage: () => Page): void {
  const replaceCells = (...sources: string[]) =>
    getPage().evaluate(`{
      const { sharedModel } = ${MODEL};
      const { length } = sharedModel.cells;
      sharedModel.insertCells(0, ${JSON.stringify(sources.map((source) => ({ cell_type: 'code', source })))});
      sharedModel.deleteCellRange(${sources.length}, ${sources.length} + length);
    }`);
  const waitUntilComputing = (index: number) =>
    outputs(getPage(), index).filter({ hasText: 'computing' }).waitFor();
  const interrupt = () => choose(getPage(), 'Kernel', 'kernelmenu:interrupt');

  async function expectSkipped(...indexes: number[]): Promise<void> {
    const readCells = () =>
      getPage().evaluate(`${JSON.stringify(indexes)}.map((index) => {
        const { executionState, executionCount, outputs } = ${MODEL}.cells.get(index);
        return [executionState, executionCount, outputs.length];
      })`);
    await expect.poll(readCells).toEqual(indexes.map(() => ['idle', null, 0]));
  }

  describe('a running cell', () => {
    test('shows three plots, and the text after them, while it computes', async () => {
      const page = getPage();
      await replaceCells(`import { Figure, show } from 'quorumlab';
for (const top of [3, 5, 7]) show(new Figure({ data: [{ y: [0, top] }], layout: { height: 150 } }));
${ENDLESS}`);
      await start(page, 0);
      await waitUntilComputing(0);
      await expect.poll(() => page.locator('.js-plotly-plot').count()).toBe(3);
      await interrupt();
      await ended(page, 0);
      await expect.poll(() => page.locator('.js-plotly-plot').count()).toBe(3);
    });

    test('that is interrupted during Run All leaves the later cells without a number or an error', async () => {
      await replaceCells('1', ENDLESS, '3', '4');
      await choose(getPage(), 'Run', 'runmenu:run-all');
      await waitUntilComputing(1);
      await interrupt();
      await ended(getPage(), 1);
      await expectSkipped(2, 3);
    });

    test('that fails leaves a cell that was queued behind it idle, and without a number', async () => {
      const page = getPage();
      await replaceCells(
        "await new Promise((go) => setTimeout(go, 3000));\nthrow new Error('no');",
        '2',
        '3',
      );
      // Each cell is run by a command of its own, as with Shift+Enter.
      await page.evaluate(`for (const index of [0, 1]) {
        jupyterapp.shell.currentWidget.content.activeCellIndex = index;
        void jupyterapp.commands.execute('notebook:run-cell');
      }`);
      await ended(page, 0);
      await expectSkipped(1);
      await start(page, 2);
      await expect.poll(() => outputs(page, 2).allTextContents()).toEqual(['3']);
    });
  });
}
