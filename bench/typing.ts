/* Measures the CPU time of the page's main thread while a student types in the largest notebook, without and with autosave. */
import { copyFileSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { startLab } from '../test/browser/jupyterlab-fixture.ts';
import { openSite } from '../test/site/site-driver.ts';
import { root, site } from '../web/build/paths.mjs';
import { median } from './median.ts';
import { printRow } from './print-row.ts';

const NOTEBOOK = '0-one-sitting.ipynb';
const PHRASE = ' // a majority is enough';
const ROUNDS = 5;
const KEY_DELAY_MS = 120;
/** Long enough for a save. */
const PAUSE_MS = 4000;

export async function benchTyping(): Promise<void> {
  if (!existsSync(join(site, 'index.html')))
    throw new Error('The site has not been built. Run `npm run site` first.');
  printRow('CPU milliseconds', 'per key', 'per pause');
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-typing-'));
  copyFileSync(join(root, 'notebooks', NOTEBOOK), join(folder, NOTEBOOK));
  const lab = await startLab(folder);
  await measureTyping('JupyterLab', await lab.open(NOTEBOOK)).finally(() => lab.close());
  rmSync(folder, { recursive: true });
  const served = await openSite();
  await measureTyping('the site', await served.open(NOTEBOOK)).finally(() => served.close());
}

async function measureTyping(name: string, page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  async function readCpuMs(): Promise<number> {
    const { metrics } = await session.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN);
  }
  async function typePhrase(): Promise<{ key: number; pause: number }> {
    const start = await readCpuMs();
    await page.keyboard.type(PHRASE, { delay: KEY_DELAY_MS });
    const typed = await readCpuMs();
    await page.waitForTimeout(PAUSE_MS);
    return { key: (typed - start) / PHRASE.length, pause: (await readCpuMs()) - typed };
  }

  await page.locator('.jp-CodeCell .cm-content').first().click();
  await page.keyboard.press('Control+End');
  // The first phrase warms up.
  await typePhrase();
  const rounds = [];
  for (let round = 0; round < 2 * ROUNDS; round++) {
    await page.evaluate("jupyterapp.commands.execute('docmanager:toggle-autosave')");
    rounds.push({ autosave: round % 2 === 1, ...(await typePhrase()) });
  }
  for (const autosave of [false, true]) {
    const own = rounds.filter((round) => round.autosave === autosave);
    const label = `${name}, ${autosave ? 'with' : 'without'} autosave`;
    printRow(label, median(own.map(({ key }) => key)), median(own.map(({ pause }) => pause)));
  }
}
