/** Tests of running and skipped cells, which JupyterLab and the site share. */
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { choose, ended, openExportMenu, outputs, start } from './notebook-helpers.js';

const MODEL = 'jupyterapp.shell.currentWidget.model';
const ENDLESS = "console.log('computing');\nfor (;;);";

/**
 * @param getPage returns a page with an idle notebook, whose cells the tests replace
 * @param reportEntry an entry of the export menu that makes a report
 */
export function describeRunningCells(getPage: () => Page, reportEntry: string): void {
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

  test('myPoints() counts a tick that has just appeared, and none whose cell is out of date', async () => {
    const page = getPage();
    // Under another name, and queued before the tick exists.
    const tally = "import { myPoints as tally } from 'quorumlab';\ntally()";
    // On the site, a built-in assignment would belong to its chapter, and this notebook would have no row.
    const answer = `import { assignment, check } from 'quorumlab';
assignment({ name: 'sum', points: 1, checks: (sum: number) => sum === 7 });
check.sum(3 + 4)`;
    const readTotal = async (index: number): Promise<number> => {
      const total = outputs(page, index).locator('tr').last();
      return Number.parseFloat((await total.locator('td').nth(1).textContent()) ?? '');
    };
    await replaceCells(tally, answer, tally);
    await choose(page, 'Run', 'runmenu:run-all');
    await ended(page, 2);
    const before = await readTotal(0);
    expect(await readTotal(2)).toBe(before + 1);

    await page.evaluate(
      `${MODEL}.cells.get(1).sharedModel.setSource(${JSON.stringify(answer.replace('3 + 4', '3 + 5'))})`,
    );
    await start(page, 2);
    await outputs(page, 2).filter({ hasText: '(out of date)' }).waitFor();
    expect(await readTotal(2)).toBe(before);
  });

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

    test('keeps a report from being exported, and a dialog says why', async () => {
      const page = getPage();
      await replaceCells(ENDLESS);
      await start(page, 0);
      await waitUntilComputing(0);
      const files: unknown[] = [];
      const record = (file: unknown) => void files.push(file);
      page.on('popup', record).on('download', record);
      await (await openExportMenu(page)).getByText(reportEntry, { exact: true }).click();
      const dialog = page.locator('.jp-Dialog', { hasText: 'A cell is still running' });
      await dialog.getByRole('button', { name: 'Ok' }).click();
      await interrupt();
      await ended(page, 0);
      page.off('popup', record).off('download', record);
      expect(files).toEqual([]);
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
