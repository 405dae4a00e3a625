/** The drawn messages of a game: clicking them, pointing at them, and their motion. */
// @module-tag browser
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { challenge } from '../../src/index.js';
import { PATIENCE } from '../patience.js';
import { openBrowser } from './launch-browser.js';

let browser: Browser;
beforeAll(async () => {
  browser = await openBrowser();
});
afterAll(() => browser?.close());

/** Opens a challenge after the first moves of its shortest win. */
async function openChallenge(
  name: Parameters<typeof challenge>[0],
  moves: number,
  { style = '', ...options }: BrowserContextOptions & { style?: string } = {},
): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 950, height: 1100 }, ...options });
  onTestFinished(() => page.close());
  page.setDefaultTimeout(PATIENCE);
  await page.setContent(`<!doctype html><main style="${style}">${challenge(name).html}</main>`);
  await page.click('.asks');
  await page.locator('.said', { hasText: 'shortest' }).waitFor();
  for (let move = 0; move < moves; move++) await page.keyboard.press('ArrowRight');
  return page;
}

/** Returns points of the window that lie on the arrows, at some shares of their lengths. */
const listPoints = (page: Page, arrows: string, shares: number[]) =>
  page.locator(`${arrows} .line`).evaluateAll(
    (lines: SVGPathElement[], shares) =>
      lines.flatMap((line) =>
        shares.map((share) => {
          const point = line.getPointAtLength(share * line.getTotalLength());
          const { x, y } = point.matrixTransform(line.getScreenCTM()!);
          return { number: line.parentElement!.dataset.number, x, y };
        }),
      ),
    shares,
  );

const listDelivered = (page: Page) =>
  page.locator('.arrived').evaluateAll((all: SVGElement[]) => all.map(({ dataset }) => dataset.number));

const countMoves = (page: Page) => page.locator('.ways .past').count();

test.each([
  ['a page', ''],
  ['a scaled page, as on a slide', 'transform: scale(0.8); transform-origin: 0 0'],
])('in %s, a click on one of six crowded arrows delivers that message', async (_, style) => {
  const page = await openChallenge('half is enough', 6, { style });
  const before = await listDelivered(page);
  const points = await listPoints(page, '.flying', [0.3, 0.5, 0.7, 0.9]);
  expect(points).toHaveLength(24);
  for (const { number, x, y } of points) {
    await page.mouse.click(x, y);
    expect((await listDelivered(page)).filter((one) => !before.includes(one))).toEqual([number]);
    await page.keyboard.press('ArrowLeft');
  }
});

test.each([950, 360])('at %i px, each arrow ends level with its own button', async (width) => {
  const page = await openChallenge('half is enough', 6, { viewport: { width, height: 1100 } });
  const heads = await listPoints(page, '.flying', [1]);
  expect(new Set(heads.map(({ y }) => y)).size).toBe(6);
  for (const { number, y } of heads) {
    const button = (await page.locator(`[data-numbers~="${number}"]`).boundingBox())!;
    expect(Math.abs(y - button.y - button.height / 2)).toBeLessThan(button.height / 2);
  }
});

test('pointing at an arrow or at its button highlights both, and leaving them ends that', async () => {
  const page = await openChallenge('half is enough', 2);
  const readHighlights = () =>
    page.$$eval('.hot', (all: HTMLElement[]) => all.map(({ dataset }) => dataset.number ?? dataset.numbers));
  for (const { number, x, y } of await listPoints(page, '.flying', [0.8])) {
    await page.mouse.move(x, y);
    expect(await readHighlights()).toEqual([number, number]);
    await page.hover('.goal');
    expect(await readHighlights()).toEqual([]);
    await page.hover(`[data-numbers~="${number}"] .go`);
    expect(await readHighlights()).toEqual([number, number]);
  }
});

test('a click on empty space, a card or a delivered message does nothing, and one on a label delivers', async () => {
  const page = await openChallenge('lone attack', 2);
  const [delivered] = await listPoints(page, '.arrived', [0.5]);
  await page.mouse.click(delivered!.x, delivered!.y);
  await page
    .locator('.room')
    .last()
    .click({ force: true, position: { x: 5, y: 0 } });
  await page.locator('.node').first().click();
  expect(await countMoves(page)).toBe(2);
  await page.locator('.label', { hasText: 'Acknowledge' }).click({ force: true });
  expect(await countMoves(page)).toBe(3);
});

test('a click on a message that cannot arrive yet only says why', async () => {
  const page = await openChallenge('slow or dead', 1);
  const [point] = await listPoints(page, '.flying', [0.5]);
  await page.mouse.click(point!.x, point!.y);
  expect(await countMoves(page)).toBe(1);
  expect(await page.textContent('.would')).toBe('Deputy has not started yet.');
});

test('on a phone, one tap on an arrow delivers its message', async () => {
  const page = await openChallenge('lone attack', 1, {
    hasTouch: true,
    viewport: { width: 360, height: 740 },
  });
  const [point] = await listPoints(page, '.flying', [0.5]);
  await page.touchscreen.tap(point!.x, point!.y);
  expect(await listDelivered(page)).toEqual([point!.number]);
});

test.each([
  ['no-preference', true],
  ['reduce', false],
] as const)(
  'a move is animated unless motion is reduced (%s), and the next move never waits',
  async (reducedMotion, isAnimated) => {
    const page = await openChallenge('lone attack', 1, { reducedMotion });
    // Within one task, no animation can have ended.
    const seen = await page.evaluate(() => {
      document.querySelector<HTMLElement>('.go')?.click();
      const isAnimated = document.getAnimations().length > 0;
      document.querySelector<HTMLElement>('.go')?.click();
      return { isAnimated, delivered: document.querySelectorAll('.arrived').length };
    });
    expect(seen).toEqual({ isAnimated, delivered: 2 });
  },
);

test("a screen reader hears the change that a challenge's narration leaves to the card", async () => {
  const page = await openChallenge('half is enough', 6);
  const spoken = page.locator('[aria-live] .spoken');
  expect(await spoken.textContent()).toContain('leader 2 now shows: proposes coffee');
  expect((await spoken.boundingBox())?.width).toBe(1);
  expect(await page.locator('[aria-live]').ariaSnapshot()).toMatch(/Leader 2 receives .* proposes coffee/);
});

test('on a phone, a tap on crowded arrows never delivers another message unconfirmed', async () => {
  const page = await openChallenge('half is enough', 6, {
    hasTouch: true,
    viewport: { width: 360, height: 1100 },
  });
  const before = await listDelivered(page);
  let delivered = 0;
  for (const { number, x, y } of await listPoints(page, '.flying', [0.7, 0.9])) {
    await page.touchscreen.tap(x, y);
    const arrived = (await listDelivered(page)).filter((one) => !before.includes(one));
    expect([[], [number]]).toContainEqual(arrived);
    delivered += arrived.length;
    // Stepping back and forth also withdraws the request for confirmation.
    for (const moves of [5, 6]) await page.locator('.ways button').nth(moves).dispatchEvent('click');
  }
  expect(delivered).toBeGreaterThan(0);
});
