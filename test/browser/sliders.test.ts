/** The sliders and the Byzantine generals widget, in a page without a kernel. */
// @module-tag browser
import { join } from 'node:path';
import { build } from 'esbuild';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { css } from '../../dist/widgets/sliders/sliders-bundle.js';
import { paxosRound, playGenerals, sliders } from '../../src/index.js';
import { displaySymbol } from '../../src/jupyter/display.js';
import { solveCurves } from '../../src/widgets/sliders/sliders.js';
import type { SlidersState } from '../../src/widgets/sliders/static-figure.js';
import { root } from '../notebooks/load-notebooks.js';
import { PATIENCE } from '../patience.js';
import { openBrowser } from './launch-browser.js';

let browser: Browser;
beforeAll(async () => {
  browser = await openBrowser();
});
afterAll(() => browser?.close());

const source = join(root, 'src', 'widgets', 'sliders', 'page');

test('the sliders widget plots the exact probabilities, and moving a slider updates the curve and the displayed value', async () => {
  const data = solveCurves(paxosRound, { nodes: [3, 5] });
  for (const nodes of [3, 5]) {
    for (const [i, share] of (data.curves[nodes]?.rows[0] ?? []).entries()) {
      expect(share).toBeCloseTo(paxosRound({ nodes, loss: i / 100 }).exact.success as number, 12);
    }
  }
  const state: SlidersState = { data, values: sliders(paxosRound, { nodes: [3, 5] }).values };
  const { outputFiles } = await build({
    stdin: {
      contents: `import page, { createLocalModel } from './index.js';
        const state = ${JSON.stringify(state)};
        globalThis.state = state;
        page.render({ model: createLocalModel(state), el: document.querySelector('main') });`,
      resolveDir: source,
      loader: 'ts',
    },
    bundle: true,
    write: false,
    format: 'esm',
  });
  const page = await browser.newPage();
  page.setDefaultTimeout(PATIENCE);
  await page.setContent(`<style>${css}</style><main></main>`);
  await page.addScriptTag({ type: 'module', content: outputFiles[0]?.text ?? '' });
  const reading = () => page.locator('.reading').textContent();
  const shown = (nodes: number, loss: number) =>
    `${Number((100 * (paxosRound({ nodes, loss }).exact.success as number)).toFixed(1))}%`;
  expect(await reading()).toBe(`20% lost, 3 nodes:success ${shown(3, 0.2)}`);
  const curve = page.locator('.curve:not(.before)');
  const before = await curve.getAttribute('d');
  await page.locator('input').nth(1).fill('1');
  expect(await reading()).toBe(`20% lost, 5 nodes:success ${shown(5, 0.2)}`);
  expect(await curve.getAttribute('d')).not.toBe(before);
  expect(await page.locator('.curve.before').getAttribute('d')).toBe(before);
  await page.locator('input').first().focus();
  await page.keyboard.press('ArrowRight');
  expect(await reading()).toBe(`21% lost, 5 nodes:success ${shown(5, 0.21)}`);
  expect(await page.evaluate('state.values')).toEqual({ loss: 0.21, nodes: 5 });
  await page.screenshot({ path: join(root, 'artifacts', 'sliders.png') });
});

test('two saved widgets work on one page without a kernel', async () => {
  const shown = [
    playGenerals({ nodes: 3, depth: 1, traitors: [0] }),
    sliders(paxosRound, { nodes: [3] }),
  ].map((one) => one[displaySymbol]());
  const pages = (await Promise.all(shown)).map((data) => data['text/html']);
  const page = await browser.newPage();
  page.setDefaultTimeout(PATIENCE);
  await page.setContent(`<body>${pages.join('')}</body>`);
  const verdict = page.locator('.verdict');
  await verdict.filter({ hasText: 'The loyal lieutenants agree.' }).waitFor();
  const readAnnounced = () => page.locator('[aria-live]').allTextContents();
  await page.locator('.ql-sliders').waitFor();
  expect(await readAnnounced()).toEqual(['', '']);
  // The commander tells one lieutenant to retreat: by mouse, and by keyboard back and again.
  const orderButton = page.locator('.told').first();
  await orderButton.click();
  expect(await verdict.textContent()).toBe('The commander is a traitor. The loyal lieutenants agree.');
  expect(await page.locator('figcaption').allTextContents()).toEqual([
    'Lieutenant 1 retreats',
    'Lieutenant 2 retreats',
  ]);
  await page.keyboard.press('Enter');
  expect(await page.locator('figcaption').allTextContents()).toEqual([
    'Lieutenant 1 attacks',
    'Lieutenant 2 attacks',
  ]);
  expect(await page.locator('.ql-sliders .reading').textContent()).toContain('20% lost');
  await page.getByRole('slider').first().press('ArrowRight');
  expect(await readAnnounced()).toEqual([
    await verdict.textContent(),
    expect.stringMatching(/^21% lost.*: success \d/),
  ]);
});
