/** A notebook as slides and as a page, made by nbconvert, without a kernel and without the internet. */
// @module-tag browser
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { folder, python, root } from '../notebooks/load-notebooks.js';
import { PATIENCE } from '../patience.js';
import { openBrowser } from './launch-browser.js';

const NOTEBOOK = '04-two-generals';
let browser: Browser;
let outputFolder: string;
const requests: string[] = [];
const errors: string[] = [];

beforeAll(async () => {
  // Not in /tmp, which a browser installed as a snap cannot read.
  mkdirSync(join(root, 'artifacts'), { recursive: true });
  outputFolder = mkdtempSync(join(root, 'artifacts', 'slides-'));
  const nbconvert = (to: string) =>
    promisify(execFile)(
      join(dirname(python), 'jupyter-nbconvert'),
      ['--to', to, '--output-dir', outputFolder, join(folder, `${NOTEBOOK}.ipynb`)],
      { cwd: root },
    );
  [browser] = await Promise.all([openBrowser(), nbconvert('slides'), nbconvert('html')]);
});
afterAll(async () => {
  await browser?.close();
  rmSync(outputFolder, { recursive: true, force: true });
});

async function openExport(file: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  page.setDefaultTimeout(PATIENCE);
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.route(/^https?:/, (route) => {
    requests.push(route.request().url());
    return route.abort();
  });
  await page.goto(pathToFileURL(join(outputFolder, file)).href);
  return page;
}

/** Wins `challenge('lone attack')` by playing the hinted moves. */
async function winLoneAttack(page: Page): Promise<string> {
  const play = page.locator('.ql-play');
  await play.locator('.asks').click();
  await play.locator('.said').filter({ hasText: 'Yes, the shortest way takes 4 more moves' }).waitFor();
  for (let move = 0; move < 4; move++) await page.keyboard.press('ArrowRight');
  return (await play.locator('.ended').textContent()) ?? '';
}

test('exported slides start at headings, fit the screen, are legible, and contain a playable game widget', async () => {
  const page = await openExport(`${NOTEBOOK}.slides.html`);
  await page.waitForFunction('globalThis.Reveal?.isReady()');
  const count = (await page.evaluate('Reveal.getTotalSlides()')) as number;
  expect(count).toBeGreaterThan(20);
  let played = '';
  for (let slide = 0; slide < count; slide++) {
    const seen = await page.evaluate(() => {
      const shown = document.querySelector('.slides > .present') as HTMLElement;
      const sizes = [...shown.querySelectorAll('p, li, td')].map((one) =>
        one.closest('.ql-play') ? 99 : Number.parseFloat(getComputedStyle(one).fontSize),
      );
      const figures = [...shown.querySelectorAll<HTMLImageElement>('.picture img')];
      return {
        about: shown.textContent?.trim().slice(0, 60),
        headings: shown.querySelectorAll('h1, h2, h3').length,
        beginsWithHeading: shown.querySelector('.body > :first-child:is(h1, h2, h3)') !== null,
        hidden: Math.max(0, shown.scrollHeight - shown.clientHeight, shown.scrollWidth - shown.clientWidth),
        smallest: Math.min(99, ...sizes),
        figures: figures.every((image) => {
          const { width, height } = image.getBoundingClientRect();
          return width >= 700 || height >= 500;
        }),
        strayCaptions: [...shown.querySelectorAll('.body > p:not(.widget ~ *)')].filter(({ textContent }) =>
          /^Figure [\w.]+\. /.test(textContent ?? ''),
        ).length,
        openCode: shown.querySelectorAll('details.code[open]').length,
        hasPlay: shown.querySelector('.ql-play') !== null,
      };
    });
    expect(seen, seen.about).toMatchObject({ hidden: 0, figures: true, strayCaptions: 0, openCode: 0 });
    expect(seen.headings, seen.about).toBe(seen.beginsWithHeading ? 1 : 0);
    expect(seen.smallest, seen.about).toBeGreaterThanOrEqual(20);
    if (seen.hasPlay) {
      played = await winLoneAttack(page);
      // The widget handled the arrow keys, so the slide did not change.
      expect(await page.locator('.slides > .present .ql-play').count()).toBe(1);
      await page.screenshot({ path: join(root, 'artifacts', 'slide.png') });
    }
    await page.evaluate('Reveal.next()');
  }
  expect(played).toMatch(/^You won in 4 moves/);
  expect(await page.locator('math').count()).toBeGreaterThan(5);
  expect(await page.locator('.slides').textContent()).not.toMatch(/not started \(assignment/);
  expect(requests).toEqual([]);
  expect(errors).toEqual([]);
});

test('on a slide, the arrow keys step through a diagram and Space advances to the next slide', async () => {
  const page = await openExport(`${NOTEBOOK}.slides.html`);
  await page.waitForFunction('globalThis.Reveal?.isReady()');
  const index = await page.$$eval('.slides > section', (slides) =>
    slides.findIndex((slide) => slide.querySelector('.step-slider')),
  );
  await page.evaluate(`Reveal.slide(${index})`);
  const slide = page.locator('.slides > .present');
  await slide.getByRole('slider').press('Home');
  await page.keyboard.press('ArrowRight');
  await slide.locator('output').getByText(/^2\. /).waitFor();
  const picture = await slide.locator('.picture img').boundingBox();
  const plot = await slide.locator('.main-svg').first().boundingBox();
  expect(plot?.width).toBeCloseTo(picture?.width ?? 0, 0);
  await page.keyboard.press('Space');
  expect(await page.evaluate('Reveal.getIndices().h')).toBe(index + 1);
  expect(errors).toEqual([]);
});

test('exported slides have the licence of every package that their template includes', async () => {
  const template = readFileSync(join(root, 'scripts', 'nbconvert', 'slides', 'index.html.j2'), 'utf8');
  const packages = Array.from(
    template.matchAll(/include_\w+\('(?!static\/|slides\/)([^/']+)\//g),
    ([, name]) => name,
  );
  expect(packages).toContain('katex');
  const page = await openExport(`${NOTEBOOK}.slides.html`);
  const licences = await page.textContent('#licences');
  for (const name of packages) {
    expect(licences).toContain(readFileSync(join(root, 'node_modules', `${name}`, 'LICENSE'), 'utf8').trim());
  }
  await page.close();
});

test('the game in an exported HTML page works offline', async () => {
  expect(await winLoneAttack(await openExport(`${NOTEBOOK}.html`))).toMatch(/^You won in 4 moves/);
});
