/* The tests of the reading edition. site.test.ts runs them, so that the site is built only once. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { listNotebooks } from '../../web/build/copy-notebooks.mjs';
import { site as folder, root } from '../../web/build/paths.mjs';
import { loadAxe } from '../browser/audit-page.ts';
import { POLLING_MS } from '../browser/launch-browser.ts';
import { winBoard } from '../browser/stored-games.ts';
import { PATIENCE } from '../patience.ts';
import type { Site } from './site-driver.js';

const PHONE = { width: 360, height: 844 };
const LAPTOP = { width: 1280, height: 720 };
const DESKTOP = { width: 1366, height: 850 };
const UNFOLD = "for (const fold of document.querySelectorAll('details')) fold.open = true";

const chapters = listNotebooks().map((file) => ({
  file,
  address: file.replace(/^notebooks(.*)ipynb$/, 'chapters$1html'),
}));
const read = (address: string): string => readFileSync(join(folder, address), 'utf8');
const weigh = (address: string): number => gzipSync(readFileSync(join(folder, address))).length;
const withoutScripts = (html: string): string => html.replace(/<script\b[^>]*>.*?<\/script>/gs, '');

/** Removes folds from the innermost outwards, because a guess's result may contain folded code. */
function withoutFolds(html: string): string {
  const rest = html.replace(/<details(?:(?!<details).)*?<\/details>/gs, '');
  return rest === html ? html : withoutFolds(rest);
}

const isInView = (heading: Locator): Promise<boolean> =>
  heading.evaluate((element) => {
    const { top } = element.getBoundingClientRect();
    return top >= 0 && top < innerHeight;
  });

/** Lists the games whose board, which is a drawing or a table, has no room in which to show. */
const listHiddenBoards = (page: Page): Promise<string[]> =>
  page.$$eval('.widget .ql-page', (games) =>
    games
      .filter((game) => {
        const board = game.querySelector('svg, table');
        const boxes = [board, board?.parentElement].map((element) => element?.getBoundingClientRect());
        return boxes.some((box) => !box || Math.min(box.width, box.height) < 50);
      })
      .map(({ className }) => className),
  );

/** @param isLong whether the browser visits every chapter */
export function describeReadingEdition(getSite: () => Site, isLong: boolean): void {
  describe('the reading edition', () => {
    let page: Page;
    /** The files that the current page has requested, relative to the site's root. */
    let requested: string[] = [];
    const problems: string[] = [];

    beforeAll(async () => {
      page = await getSite().context.newPage();
      page.setDefaultTimeout(PATIENCE);
      page.on('request', (request) => {
        const [, path] = request.url().split(`${getSite().url}/`);
        if (path !== undefined) requested.push(path);
      });
      page.on('pageerror', ({ message }) => problems.push(`${page.url()}: ${message}`));
      page.on('console', (line) => line.type() === 'error' && problems.push(`${page.url()}: ${line.text()}`));
    });
    afterAll(() => page.close());

    const waitForApp = () => page.waitForFunction("document.querySelector('#app').__vue_app__");
    async function visit(address: string, viewport = DESKTOP, colorScheme: 'light' | 'dark' = 'light') {
      // The previous page would go on loading its pictures and widgets, which would count as the next one's.
      await page.goto('about:blank');
      await page.setViewportSize(viewport);
      await page.emulateMedia({ colorScheme });
      requested = [];
      await page.goto(`${getSite().url}/${address}`);
      await waitForApp();
    }

    test('has no dead links or anchors, and every link is relative', () => {
      const pages = ['chapters', 'docs', 'source']
        .flatMap((part) =>
          readdirSync(join(folder, part), { recursive: true }).map((name) =>
            join(folder, part, String(name)),
          ),
        )
        .filter((file) => file.endsWith('.html'));
      const texts = new Map(
        [join(folder, 'index.html'), ...pages].map((file) => [
          file,
          withoutScripts(readFileSync(file, 'utf8')),
        ]),
      );
      const dead = [...texts].flatMap(([file, html]) =>
        Array.from(
          html.matchAll(/ (?:href|src)="(?!https?:|mailto:|data:)([^"]*)"/g),
          ([, link = '']) => link,
        )
          .filter((link) => {
            const url = new URL(link, pathToFileURL(file));
            const target = fileURLToPath(url).replace(/[/\\]$/, '$&index.html');
            const opened = url.searchParams.get('path');
            if (!existsSync(target) || (opened && !existsSync(join(folder, 'files', opened)))) return true;
            return (
              url.hash !== '' &&
              !texts.get(target)?.includes(` id="${decodeURIComponent(url.hash.slice(1))}"`)
            );
          })
          .map((link) => `${file}: ${link}`),
      );
      expect(texts.size).toBeGreaterThan(chapters.length);
      expect(dead).toEqual([]);
    });

    test('scrolls to a linked heading even if the font arrives late', async () => {
      const slow = await getSite().context.newPage();
      onTestFinished(() => slow.close());
      // The worst order: the font comes after the page's code has run, and before its next frame.
      await slow.route('**/*.woff2', async (route) => {
        await slow.waitForFunction('globalThis.__VITEPRESS__', undefined, { polling: POLLING_MS });
        await setTimeout(1000);
        await route.continue();
      });
      await slow.addInitScript(`{
        const request = requestAnimationFrame;
        requestAnimationFrame = (callback) => document.fonts.ready.then(() => request(callback));
      }`);
      await slow.goto(`${getSite().url}/docs/grading-reference.html#the-sandbox`);
      await slow.waitForFunction("document.querySelector('#app').__vue_app__");
      for (let frame = 0; frame < 3; frame++) await slow.evaluate('new Promise(requestAnimationFrame)');
      expect(await isInView(slow.locator('#the-sandbox'))).toBe(true);
    });

    test('has a front page with an interactive plot and a keyboard-operable game, which work without Jupyter', async () => {
      await visit('');
      const loss = page.getByRole('slider', { name: 'loss' });
      await loss.press('Home');
      expect(await page.textContent('.ql-sliders .reading')).toContain('success 100%');
      await loss.press('End');
      expect(await page.textContent('.ql-sliders .reading')).toContain('success 0%');

      // Start, deliver two messages, and lose the third.
      await page.locator('.ql-game .go:visible').first().focus();
      for (const key of ['Enter', 'Enter', 'Enter', 'x']) await page.keyboard.press(key);
      await page
        .locator('.ql-game')
        .getByText(/won|broken/i)
        .first()
        .waitFor();
      expect(requested.filter((path) => !/^($|assets\/|figures\/|vp-icons)/.test(path))).toEqual([]);
    });

    test.each(chapters)('$address has its figures, widgets and PDF, and no spoilers', ({ file, address }) => {
      type Stored = {
        metadata: { jupyter?: { source_hidden?: boolean } };
        outputs?: { data?: Record<string, unknown> }[];
      };
      const cells: Stored[] = JSON.parse(readFileSync(join(root, file), 'utf8')).cells;
      const bundles = cells.flatMap(({ outputs = [] }) => outputs.map(({ data = {} }) => data));
      const plots = bundles.filter((data) => data['application/vnd.plotly.v1+json']);
      const widgets = bundles.filter((data) => String(data['text/html']).startsWith('<div data-ql-'));
      const html = withoutScripts(read(address));
      expect(html.split('<figure').length - 1).toBeGreaterThanOrEqual(plots.length);
      expect(html.split('<div data-ql-').length - 1).toBe(widgets.length);
      const collapsed = cells.filter(({ metadata }) => metadata.jupyter?.source_hidden);
      expect(html.match(/<summary>Code(: |<)/g) ?? []).toHaveLength(collapsed.length);
      expect(html.includes('○ not started')).toBe(false);
      const unfolded = withoutFolds(html);
      expect(unfolded.match(/<p><strong>(Result|Not so|Right|Close)<\/strong>: .*/g)).toBeNull();
      expect(read(address.replace(/html$/, 'pdf')).slice(0, 5)).toBe('%PDF-');
    });

    const hasGame = ({ file }: { file: string }): boolean =>
      readFileSync(join(root, file), 'utf8').includes('<div data-ql-');
    test.each(chapters.filter((chapter) => isLong || hasGame(chapter)))(
      '$address stays under 500 kB, and is legible, with the board of each game, on a phone and on a laptop',
      async ({ address }) => {
        await visit(address, PHONE);
        const first = page.locator('figure img:visible').first();
        await first.scrollIntoViewIfNeeded();
        await first.evaluate((image: HTMLImageElement) => image.decode());
        expect(
          [...new Set(requested)].reduce((sum, path) => sum + weigh(path), 0),
          address,
        ).toBeLessThan(500_000);

        await page.evaluate(UNFOLD);
        await expect.poll(() => page.locator('.widget:not(:has(.ql-page))').count()).toBe(0);
        expect(await page.evaluate('document.documentElement.scrollWidth'), address).toBe(PHONE.width);
        const labelSizes = await page.$$eval('figure[style] img', (images) =>
          images.map(
            (image) =>
              image.clientWidth / Number.parseFloat(getComputedStyle(image).getPropertyValue('--unit')),
          ),
        );
        expect(labelSizes.filter(Number.isFinite).length, address).toBeGreaterThan(0);
        expect(Math.min(...labelSizes), address).toBeGreaterThan(8.9);

        expect(await listHiddenBoards(page)).toEqual([]);

        await page.setViewportSize(LAPTOP);
        expect(await listHiddenBoards(page)).toEqual([]);
        const scrolling = await page.$$eval('main :is(pre, figure > .scroll)', (blocks) =>
          blocks
            .filter((block) => block.scrollWidth > block.clientWidth)
            .map(({ outerHTML }) => outerHTML.slice(0, 200)),
        );
        expect(scrolling, address).toEqual([]);
      },
    );

    test("a game's arrows have their fields on a laptop, and only their names on a phone", async () => {
      await visit('chapters/04-two-generals.html', PHONE);
      const game = page.locator('.ql-game');
      await winBoard(game);
      const [names, fields] = [
        game.locator('.label.message text:first-child:visible'),
        game.locator('.label.message text + text:visible'),
      ];
      expect(await names.count()).toBeGreaterThan(0);
      expect(await fields.count()).toBe(0);
      await page.setViewportSize(LAPTOP);
      await fields.first().waitFor();
    });

    test('a button copies an example of the manual', async () => {
      await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
      await visit('docs/administration/hosting.html');
      await page.getByRole('button', { name: 'Copy code' }).first().click();
      await page.locator('button.copied').waitFor();
      const [, example = ''] =
        /```\n(.*?)\n *```/s.exec(readFileSync(join(root, 'docs/administration/hosting.md'), 'utf8')) ?? [];
      expect(await page.evaluate('navigator.clipboard.readText()')).toBe(example.replace(/^ +/gm, ''));
    });

    test('the copy button covers no code, on a laptop or a phone', async () => {
      await visit('docs/administration/hosting.html');
      for (const viewport of [LAPTOP, PHONE]) {
        await page.setViewportSize(viewport);
        const gaps = await page.$$eval('pre.code', (blocks) =>
          blocks.map((block) => {
            const button = block.parentElement!.querySelector('button.copy')!;
            return button.getBoundingClientRect().left - block.getBoundingClientRect().right;
          }),
        );
        expect(gaps.length).toBeGreaterThan(0);
        expect(Math.min(...gaps)).toBeGreaterThanOrEqual(0);
      }
    });

    test("search lists the student guide first, and still finds a teacher's page", async () => {
      await visit('docs/administration/hosting.html');
      await page.keyboard.press('Control+k');
      const first = page.locator('.VPLocalSearchBox a.result').first();
      for (const [query, address] of [
        ['upload', '/docs/students.html'],
        ['upload moodle worksheet', '/docs/grading.html'],
      ] as const) {
        await page.locator('#localsearch-input').fill(query);
        await expect.poll(() => first.getAttribute('href')).toContain(address);
      }
    });

    test("lets the keyboard step through a diagram without changing the diagram's size", async () => {
      await visit('chapters/04-two-generals.html', PHONE);
      const figure = page.locator('figure:has(.steps)').first();
      await figure.getByRole('slider').press('Home');
      await figure.getByText(/^1\. .*General A/).waitFor();
      await figure.getByRole('slider').press('ArrowRight');
      await figure.getByText(/^2\. .*General B/).waitFor();
      const measureOffset = async (): Promise<number> => {
        const picture = (await figure.locator('img').boundingBox())!;
        const plot = (await figure.locator('.main-svg').first().boundingBox())!;
        const keys = ['x', 'y', 'width', 'height'] as const;
        return Math.max(...keys.map((key) => Math.abs(plot[key] - picture[key])));
      };
      // The plot is scaled in the next frame.
      await expect.poll(measureOffset).toBeLessThan(0.5);
      // The ring around the current event.
      expect(await figure.locator('.shapelayer path[style*="rgb(208, 0, 0)"]').count()).toBe(1);
    });

    test('search and its results can be operated by keyboard', async () => {
      await visit('source/web/index.html');
      // Vue would evaluate this.
      expect(await page.textContent('main')).toContain('{{ 1 + 1 }}');
      await page.keyboard.press('Control+k');
      await page.locator('#localsearch-input').fill('two generals');
      const result = page.locator('.VPLocalSearchBox a.result.selected');
      const target = await result.evaluate((link: HTMLAnchorElement) => link.href);
      expect(target).toContain(`${getSite().url}/chapters/`);
      await page.keyboard.press('Enter');
      await page.waitForURL(target);
      await waitForApp();
      await page.locator('.VPDocAsideOutline a').nth(1).press('Enter');
      await page.waitForURL((url) => url.href !== target);
      await page.goBack();
      expect(await page.locator('main math').count()).toBeGreaterThan(0);
    });

    const light = (address: string) => ({ address, viewport: DESKTOP, scheme: 'light' }) as const;
    const dark = (address: string) => ({ address, viewport: PHONE, scheme: 'dark' }) as const;
    const all = ['index.html', 'docs/administration/hosting.html', ...chapters.map(({ address }) => address)];
    // Chapter 10 is the shortest one with a game and a step slider.
    const audits = isLong
      ? [...all.map(light), ...all.map(dark)]
      : [light('index.html'), dark('chapters/10-practice.html')];
    test.each(audits)(
      'axe finds no serious accessibility violation in $address with the $scheme theme',
      async ({ address, viewport, scheme }) => {
        await visit(address, viewport, scheme);
        await page.evaluate(UNFOLD);
        await loadAxe(page);
        const serious =
          await page.evaluate(`axe.run({ resultTypes: ['violations'] }).then(({ violations }) => violations
        .filter(({ impact }) => impact === 'serious' || impact === 'critical')
        .flatMap(({ id, nodes }) => nodes.slice(0, 3).map(({ html }) => id + ': ' + html.slice(0, 200))))`);
        expect(serious).toEqual([]);
      },
    );

    test('reported no browser error on any page visited', () => {
      expect(problems).toEqual([]);
    });
  });
}
