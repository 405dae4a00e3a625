/** Operates a saved interactive run by mouse and keyboard, in a page without a kernel. */
// @module-tag browser
import { join } from 'node:path';
import { build } from 'esbuild';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { css } from '../../dist/widgets/game/game-bundle.js';
import { challenges } from '../../src/widgets/game/challenges.js';
import { root } from '../notebooks/load-notebooks.js';
import { PATIENCE } from '../patience.js';
import { addForRelease } from '../support/release-tier.js';
import { openBrowser } from './launch-browser.js';

const source = join(root, 'src');
let browser: Browser;
let page: Page;
let script: string;
const requests: string[] = [];
const errors: string[] = [];

async function openGamePage(options: BrowserContextOptions): Promise<Page> {
  const made = await browser.newPage(options);
  made.setDefaultTimeout(PATIENCE);
  made.on('request', (request) => requests.push(request.url()));
  made.on('pageerror', ({ message }) => errors.push(message));
  await made.setContent(`<style>${css}</style><main></main>`);
  await made.addScriptTag({ type: 'module', content: script });
  await made.waitForFunction('globalThis.begin');
  return made;
}

beforeAll(async () => {
  const { outputFiles } = await build({
    stdin: {
      contents: `
        import { gameOf } from './play/game.js';
        import { createChallengeGame, describeChallenge } from './widgets/game/challenges.js';
        import { mountGame } from './widgets/game/page/run-without-kernel.js';
        import { consistency } from './engines/properties/properties.js';
        import { referencePaxos } from './experiments/paxos/reference-paxos.js';
        import { setTimer } from './model/actions.js';
        import { system as createSystem } from './model/system.js';
        const system = referencePaxos({ leaders: 2, acceptors: 2, mutant: 'half-quorum' });
        globalThis.challenge = (name) => 
          mountGame(document.querySelector('main'), createChallengeGame(name), [], '', describeChallenge(name));
        globalThis.showLongState = () => {
          const fields = (value) => Object.fromEntries([...'abcdefghijklmnopqrst'].map((name) => [name + 'Field', value]));
          const role = {
            start: () => [{ ...fields(0), inner: fields(0), log: [] }, setTimer('go', 1)],
            timer: { go: (me) => {
              console.log('<i>going</i>');
              return { ...fields(1), inner: { ...me.inner, cField: 2 }, log: Array(30).fill('entry') };
            } },
          };
          const moves = [{ move: 'start', node: 0 }, { move: 'timer', node: 0, name: 'go' }];
          mountGame(document.querySelector('main'), gameOf(createSystem({ nodes: 1, role }), {}), moves);
        };
        globalThis.begin = (faults) => {
          const game = gameOf(system, { faults, properties: [consistency] });
          globalThis.model = mountGame(document.querySelector('main'), game, []);
        };`,
      resolveDir: source,
      loader: 'ts',
    },
    bundle: true,
    write: false,
    format: 'esm',
    logLevel: 'error',
    external: ['node:*'],
  });
  script = outputFiles[0]?.text ?? '';
  browser = await openBrowser();
  page = await openGamePage({ viewport: { width: 900, height: 700 } });
});
afterAll(() => browser?.close());
beforeEach(async () => {
  await page.evaluate("begin({ lose: 'any' })");
});

const choice = (label: string, place = 0) => page.locator('.choice').filter({ hasText: label }).nth(place);
/** The first button of a Collect of this round. */
const collect = (round: number) =>
  page.locator('.choice', { hasText: new RegExp(`^Collect.*round ${round}`) }).first();
const moves = () =>
  page.evaluate(
    "model.get('moves').map(({ move, from, to }) => [move, from, to].filter((one) => one !== undefined).join(' '))",
  );
const readNarration = () => page.locator('.said').textContent();

test('clicking in the game widget delivers and drops messages, and undoes and redoes moves', async () => {
  await choice('start').locator('.go').click();
  await collect(1).locator('.go').hover();
  expect(await page.locator('.would').textContent()).toMatch(/^Next: Node 2 receives Collect\(round 1\)/);
  // Hovering over a message highlights it in flight.
  expect(await page.locator('.flying.hot').count()).toBe(1);
  await collect(1).locator('.go').click();
  await collect(1).locator('.lose').click();
  expect(await moves()).toEqual(['start', 'deliver 0 2', 'lose 0 3']);
  expect(await readNarration()).toBe('The message Collect(round 1) from node 0 to node 3 is lost.');
  await page.click('.undo');
  await page.click('.undo');
  expect(await moves()).toEqual(['start']);
  await page.click('.redo');
  expect(await moves()).toEqual(['start', 'deliver 0 2']);
  // Go back to an earlier point. The undone moves are marked.
  await page.locator('.event circle').first().click();
  expect(await moves()).toEqual(['start']);
  await page.locator('.ways button').last().click();
  expect(await moves()).toHaveLength(3);
});

test('the keyboard plays, undoes and redoes moves, and key events do not reach the surrounding page', async () => {
  await page.evaluate('globalThis.heard = []; document.body.onkeydown = ({ key }) => heard.push(key)');
  await choice('start').locator('.go').focus();
  await page.keyboard.press('Enter');
  // The focus stays among the choices.
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('x');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  expect(await moves()).toHaveLength(3);
  expect(((await moves()) as string[])[1]).toMatch(/^lose 0/);
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  expect(await moves()).toEqual(['start']);
  await page.keyboard.press('ArrowRight');
  expect(await moves()).toHaveLength(2);
  await page.keyboard.press('Home');
  expect(await moves()).toEqual([]);
  expect(await page.evaluate('heard')).toEqual([]);
  // The widget keeps the keyboard even if the focused button disappears.
  await choice('start').locator('.go').click();
  await collect(1).locator('.lose').click();
  await page.keyboard.press('ArrowLeft');
  expect(await moves()).toEqual(['start']);
  await page.click('.undo');
  await page.keyboard.press('ArrowRight');
  expect(await moves()).toEqual(['start']);
  expect(await page.evaluate('heard')).toEqual([]);
});

test('the game widget offers crashes, recoveries and duplication only as far as `faults` allows', async () => {
  await page.evaluate('begin({ duplicate: 1, crash: 1, recover: 1 })');
  await choice('start').locator('.go').click();
  expect(await collect(1).locator('.lose').isVisible()).toBe(false);
  await collect(1).locator('.twice').click();
  expect(await collect(1).locator('b').textContent()).toBe('Collect (2)');
  await page.locator('button.crash:visible').last().click();
  expect(await page.locator('.lane .down:visible').count()).toBe(1);
  expect(await page.locator('button.crash:visible').count()).toBe(0);
  await choice('recover').locator('.go').click();
  expect(await moves()).toEqual(['start', 'duplicate 0 2', 'crash', 'recover']);
});

test('the hint finds a shortest path to a violation, which the End key plays', async () => {
  await choice('start').locator('.go').click();
  await page.keyboard.press('w');
  await expect
    .poll(readNarration)
    .toMatch(/^Yes, the shortest way takes 9 more moves \([\d,]+ states searched\)/);
  await page.keyboard.press('End');
  expect(await page.locator('.ended').textContent()).toMatch(
    /^You won in 10 moves: you broke 'consistency' \(node 0 decides 1, but node 1 decides 2\)$/,
  );
  expect(await page.locator('.decided:visible').allTextContents()).toContain('decides 1');
  // The end of a game hides its buttons, until the player asks for them.
  expect(await page.locator('.choice').count()).toBe(0);
  await page.click('.play-on');
  expect(await page.locator('.choice:visible').count()).toBeGreaterThan(0);
});

test('buttons keep their positions when a move is played', async () => {
  await choice('start', 0).locator('.go').click();
  await choice('start', 0).locator('.go').click();
  const other = collect(2).locator('.go');
  const before = await other.boundingBox();
  await collect(1).locator('.go').click();
  expect(await other.boundingBox()).toEqual(before);
  const controls = page.locator('.steps');
  const wide = { x: 0, width: 0 };
  const place = await controls.boundingBox();
  await other.click();
  expect({ ...(await controls.boundingBox()), ...wide }).toEqual({ ...place, ...wide });
});

test('winning a challenge shows whether the fewest possible moves were used, and only then says why it was won', async () => {
  await page.evaluate("challenge('lone attack')");
  for (const label of ['start', 'start', 'Propose', 'Acknowledge']) {
    if (await choice(label).count()) await choice(label).locator('.go').click();
  }
  const controls = await page.locator('.steps').boundingBox();
  const { why } = challenges['lone attack'];
  expect(await page.locator('.ql-game').textContent()).not.toContain(why);
  await page.locator('.lose:visible').click();
  expect(await page.locator('.ended').textContent()).toMatch(/^You won in 4 moves, the fewest possible/);
  expect(await page.locator('.steps').boundingBox()).toEqual(controls);
  expect(await readNarration()).toBe(why);
  expect(await page.locator('.badge').allTextContents()).toEqual(['decides to attack', 'stays home']);
});

test('a game is silent until it is used, and then announces a win before its reason', async () => {
  await page.evaluate("challenge('lone attack')");
  const region = page.locator('[aria-live], [role=status]');
  expect(await region.allTextContents()).toEqual(['']);
  await choice('start').locator('.go').click();
  expect(await region.textContent()).toMatch(/^General A starts and sends Propose/);
  for (const label of ['Propose', 'Acknowledge']) await choice(label).locator('.go').click();
  await page.locator('.lose:visible').click();
  expect(await region.textContent()).toMatch(/^You won in 4 moves/);
  expect(await region.textContent()).toContain(challenges['lone attack'].why);
  expect(await region.getAttribute('aria-live')).toBe('assertive');
  // Without a name, a screen reader would read the whole game when it gets the focus.
  expect(await page.getByRole('group', { name: 'Game' }).and(page.locator(':focus')).count()).toBe(1);
  await page.keyboard.press('ArrowLeft');
  expect(await region.textContent()).not.toContain('You won');
  expect(await region.getAttribute('aria-live')).toBe('polite');
});

test('Tab leads from the chosen message to its Duplicate and Lose, and then leaves the choices', async () => {
  await page.evaluate("begin({ lose: 'any', duplicate: 1 })");
  await choice('start').locator('.go').click();
  await collect(1).locator('.go').focus();
  await page.keyboard.press('ArrowDown');
  const readFocus = () => page.locator(':focus').getAttribute('aria-label');
  await page.keyboard.press('Tab');
  expect(await readFocus()).toMatch(/^Duplicate Collect/);
  await page.keyboard.press('Tab');
  expect(await readFocus()).toMatch(/^Lose Collect/);
  expect(await page.locator('.choice:has([tabindex="0"])').count()).toBe(1);
  await page.keyboard.press('Enter');
  expect(await moves()).toEqual(['start', 'lose 0 3']);
});

test('a game without a further move says so, and can be started again', async () => {
  await page.evaluate("challenge('lone attack')");
  await choice('start').locator('.go').click();
  await page.locator('.lose:visible').click();
  expect(await page.locator('.ended').textContent()).toContain('Start again');
  await page.getByRole('button', { name: 'Start again' }).click();
  expect(await page.locator('.ended').textContent()).toBe('');
  expect(await page.locator('.go').allInnerTexts()).toEqual(['start']);
});

test('the timer that wins looks like any other button, and takes one click', async () => {
  await page.evaluate("challenge('slow or dead')");
  for (let node = 0; node < 2; node++) await choice('start').locator('.go').click();
  const readLook = (label: string) =>
    choice(label)
      .locator('b')
      .evaluate((one) => [getComputedStyle(one).color, getComputedStyle(one).fontWeight]);
  expect(await readLook('stop waiting')).toEqual(await readLook('Decision'));
  await choice('stop waiting').locator('.go').click();
  expect(await page.locator('.ended').textContent()).toMatch(/^You won in 3 moves/);
});

test.each(['lone attack', 'money from nowhere', 'half is enough', 'an overlap is not enough'])(
  "at the end of '%s', every message that has arrived or was lost has a label",
  async (name) => {
    await page.evaluate(`challenge('${name}')`);
    await page.click('.asks');
    await expect.poll(readNarration).toContain('the shortest way');
    await page.keyboard.press('End');
    const labels = await page.locator('.label.message').filter({ hasNotText: 'on its way' }).count();
    expect(labels).toBeGreaterThan(1);
    expect(labels).toBe(await page.locator('.arrow:not(.flying)').count());
  },
);

test('the keys are listed once one is used, and only while they reach the game', async () => {
  expect(await page.locator('.keys').isVisible()).toBe(false);
  await page.click('.said');
  expect(await page.locator('.keys').isVisible()).toBe(false);
  await page.keyboard.press('Home');
  expect(await page.locator('.keys').isVisible()).toBe(true);
  await page.evaluate('document.activeElement.blur()');
  expect(await page.locator('.keys').isVisible()).toBe(false);
});

test.each([390, ...addForRelease(900)])(
  'at a width of %i px, the buttons of every challenge keep their positions during a game',
  async (width) => {
    await page.setViewportSize({ width, height: 700 });
    for (const name of Object.keys(challenges)) {
      await page.evaluate(`challenge(${JSON.stringify(name)})`);
      const moved = await page.evaluate((isNarrow) => {
        const measure = (): Map<HTMLElement, string> =>
          new Map(
            [...document.querySelectorAll<HTMLElement>('.choice, .crash:not([hidden]), .steps > button')].map(
              (one) => {
                const { x, y } = one.getBoundingClientRect();
                // On a phone, a lane may have to grow for its state, which moves the lanes below.
                const top = (isNarrow && one.closest('.lane')?.getBoundingClientRect().y) || -scrollY;
                return [one, `${x} ${Math.round(y - top) + (one.parentElement?.scrollTop ?? 0)}`];
              },
            ),
          );
        return Array.from({ length: 16 }, (_, move) => {
          const before = measure();
          const buttons = document.querySelectorAll<HTMLElement>('.go:enabled:not([aria-disabled=true])');
          buttons[(move * 7) % buttons.length]?.click();
          const changed = [...measure()].filter(([one, place]) => (before.get(one) ?? place) !== place);
          return changed.map(([one]) => `move ${move}: ${one.textContent}`);
        }).flat();
      }, width < 650);
      expect(moved, name).toEqual([]);
    }
    await page.setViewportSize({ width: 900, height: 700 });
  },
);

test.each([900, 390])(
  'at a width of %i px, a large node state is not clipped, and a long description of the move scrolls',
  async (width) => {
    await page.setViewportSize({ width, height: 700 });
    await page.evaluate('showLongState()');
    const clipped = await page
      .locator('.node, .state span, .printed')
      .evaluateAll(
        (all) =>
          all.filter((one) => one.scrollHeight > one.clientHeight || one.scrollWidth > one.clientWidth)
            .length,
      );
    expect(clipped).toBe(0);
    await page.locator('.said').hover();
    await page.mouse.wheel(0, 20);
    await expect.poll(() => page.locator('.said').evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
    expect(await page.locator('.state span').count()).toBe(41);
    expect(await page.locator('.group ~ .new').allTextContents()).toEqual(['cField 0 2']);
    expect(await page.locator('.printed').textContent()).toBe('<i>going</i>');
    await page.setViewportSize({ width: 900, height: 700 });
  },
);

test('on a touch screen, the first tap previews a move and the second plays it', async () => {
  const phone = await openGamePage({ hasTouch: true, viewport: { width: 390, height: 800 } });
  await phone.evaluate('begin({})');
  const start = phone.locator('.choice .go').first();
  await start.tap();
  expect(await phone.locator('.would').textContent()).toMatch(/^Next: Node 0 starts/);
  expect(await phone.evaluate("model.get('moves').length")).toBe(0);
  await start.tap();
  expect(await phone.evaluate("model.get('moves').length")).toBe(1);
  // What can happen next fits beside the picture.
  const width = await phone.evaluate('document.documentElement.scrollWidth');
  expect(width).toBe(390);
  await phone.close();
});

test('the page makes no network requests and throws no errors', () => {
  expect(requests).toEqual([]);
  expect(errors).toEqual([]);
});
