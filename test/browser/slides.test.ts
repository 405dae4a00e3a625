/** A notebook as slides and as a page, made by nbconvert, without a kernel and without the internet. */
// @module-tag browser
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { foldSpoiler } from '../../src/assignments/authoring/notebook-text.js';
import { folder, notebooks, python, root } from '../notebooks/load-notebooks.js';
import { PATIENCE } from '../patience.js';
import { chooseByTier } from '../support/release-tier.js';
import { openBrowser } from './launch-browser.js';

const NOTEBOOK = '04-two-generals';
const CHAPTERS = notebooks.filter(({ file }) => chooseByTier({ ci: /^0[04]?-/, release: /^\d/ }).test(file));

const text = (source: string, slide_type?: string) => ({
  cell_type: 'markdown',
  metadata: slide_type ? { slideshow: { slide_type } } : {},
  source,
});
const code = (...data: object[]) => ({
  cell_type: 'code',
  metadata: {},
  source: '1',
  execution_count: 1,
  outputs: data.map((one) => ({ output_type: 'display_data', metadata: {}, data: one })),
});
const saving = (source: string, output: object) => ({ ...code(), source, outputs: [output] });
const result = (value: string) => ({
  output_type: 'execute_result',
  execution_count: 1,
  metadata: {},
  data: { 'text/plain': value },
});
const SAMPLES = {
  saved: [
    text('## Files'),
    saving('await plot.save("out/one.svg"); // <b> & "c"', result("'out/one.svg'")),
    saving(
      'await Promise.all(names.map((name) => plot.save(name)));',
      result("[ 'out/a.png', 'out/b.pdf' ]"),
    ),
    saving('console.log(await plot.save(name));', {
      output_type: 'stream',
      name: 'stdout',
      text: 'out/printed.svg\nSee also notes.md\n',
    }),
    saving('await plot.save(name);\nrate;', result('0.75')),
    saving('name;', result("'input.csv'")),
  ],
  lecture: [
    text('# A lecture\n\n**Does it work?**\n\nAbout an hour.'),
    text('## 1 Loss\n\nFirst this.'),
    code({ 'image/svg+xml': '<svg xmlns="http://www.w3.org/2000/svg" width="400" height="200"/>' }),
    text('**Figure 1.1.** Half of 2.5 is lost. The rest arrives.\n\nThen that.'),
    text('> **Theorem (loss).** Nothing helps.\n\n*Proof.* Obvious.'),
    text('**Guess.** How many?'),
    code(),
    code({ 'text/plain': 'Result: 2.' }),
    text(foldSpoiler('Two, because of the loss.')),
    text('## 2 In practice\n\nOnly prose.'),
    text('### Prove or refute\n\n**Claim 1.** All arrive.\n\n<details>\n\n**False.**\n\n</details>'),
    text('## Assignments\n\n**1.1 (2 points).** Not in the lecture.'),
  ],
  text: [
    text('## Quorums\n\nThey intersect.', 'slide'),
    text('Always.'),
    text('Say why.', 'notes'),
    text('A new slide.', 'slide'),
  ],
};

let browser: Browser;
let outputFolder: string;
const requests: string[] = [];
const errors: string[] = [];

beforeAll(async () => {
  // Not in /tmp, which a browser installed as a snap cannot read.
  mkdirSync(join(root, 'artifacts'), { recursive: true });
  outputFolder = mkdtempSync(join(root, 'artifacts', 'slides-'));
  const nbconvert = (to: string, files: string[]) =>
    promisify(execFile)(
      join(dirname(python), 'jupyter-nbconvert'),
      ['--to', to, '--output-dir', outputFolder, ...files],
      { cwd: root },
    );
  const samples = Object.entries(SAMPLES).map(([name, cells]) => {
    const file = join(outputFolder, `${name}.ipynb`);
    writeFileSync(file, JSON.stringify({ nbformat: 4, nbformat_minor: 4, metadata: {}, cells }));
    return file;
  });
  const chapter = JSON.parse(readFileSync(join(folder, `${NOTEBOOK}.ipynb`), 'utf8'));
  // CI converts only the cells with games, because the whole chapter takes longer.
  const games = chapter.cells.filter((cell: object) => JSON.stringify(cell).includes('data-ql-'));
  const gameFile = join(outputFolder, 'game.ipynb');
  writeFileSync(
    gameFile,
    JSON.stringify({ ...chapter, cells: chooseByTier({ ci: games, release: chapter.cells }) }),
  );
  [browser] = await Promise.all([
    openBrowser(),
    nbconvert('slides', [...CHAPTERS.map(({ file }) => join(folder, file)), ...samples]),
    nbconvert('html', [gameFile]),
  ]);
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

/** A notebook may have stored its game with an earlier release. */
const GAME = '.ql-game, .ql-play';

/** Wins the notebook's game by playing the hinted moves. */
async function winLoneAttack(page: Page): Promise<string> {
  const play = page.locator(GAME);
  await play.locator('.asks').click();
  await play.locator('.said').filter({ hasText: 'Yes, the shortest way takes 5 more moves' }).waitFor();
  for (let move = 0; move < 5; move++) await page.keyboard.press('ArrowRight');
  return (await play.locator('.ended').textContent()) ?? '';
}

async function openSlides(name: string): Promise<Page> {
  const page = await openExport(`${name}.slides.html`);
  await page.waitForFunction('globalThis.Reveal?.isReady()');
  return page;
}

/** Visits each slide, and returns what the audience sees on it, with its notes. */
const readSlides = (page: Page) =>
  page.$$eval('.slides > section', async (slides) => {
    const seen = [];
    for (const [index, slide] of slides.entries()) {
      (globalThis as unknown as { Reveal: { slide(index: number): void } }).Reveal.slide(index);
      // Sliders and tables of rounds are drawn after the page has loaded, so they are fitted in the frames after their slide appears.
      if (slide.querySelector('.ql-sliders, .ql-rounds'))
        for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
      const body = slide.querySelector('.body') as HTMLElement;
      const prose = [...body.querySelectorAll<HTMLElement>('p, li')].filter((one) => !one.closest('.widget'));
      const cells = [...body.querySelectorAll('td')].filter((one) => !one.closest('.widget'));
      const sizes = [...prose, ...cells].map((one) => Number.parseFloat(getComputedStyle(one).fontSize));
      const picture = body.querySelector('.frame')?.getBoundingClientRect();
      seen.push({
        title: body.querySelector<HTMLElement>('h1, h2')?.textContent.trim() ?? '',
        text: prose.map(({ textContent }) => textContent.trim()).join(' '),
        notes: slide.querySelector('aside.notes')?.textContent ?? '',
        overflows: slide.scrollHeight > slide.clientHeight || slide.scrollWidth > slide.clientWidth,
        smallest: Math.min(99, ...sizes),
        picture: picture && { width: picture.width, height: picture.height },
        hasGame: body.querySelector('.ql-game, .ql-play') !== null,
      });
    }
    return seen;
  });

test.each(CHAPTERS)(
  'the slides of $file have titles, fit the screen, and show every figure',
  async (chapter) => {
    const page = await openSlides(basename(chapter.file, '.ipynb'));
    const slides = await readSlides(page);
    for (const { title, text, overflows, smallest, picture } of slides) {
      expect(title, text).toMatch(/\p{L}/u);
      expect.soft(overflows, title).toBe(false);
      expect.soft(smallest, title).toBeGreaterThanOrEqual(20);
      expect.soft(text.split(/\s+/).length, title).toBeLessThanOrEqual(120);
      if (picture) expect.soft(picture.width >= 700 || picture.height >= 450, title).toBe(true);
    }
    const end = chapter.cells.findIndex(({ source }) => source.startsWith('## Assignments'));
    const sources = chapter.cells.slice(0, end === -1 ? undefined : end).map(({ source }) => source);
    const figures = sources.join('\n').match(/(?<=^\*\*)Figure (\w+\.)?\d+\./gm) ?? [];
    const notes = slides.flatMap(({ picture, notes }) => (picture ? notes : [])).join(' ');
    for (const figure of figures) expect(notes).toContain(figure);
    expect(await page.locator('.slides').textContent()).not.toMatch(/not started \(assignment/);
    expect([requests, errors]).toEqual([[], []]);
    await page.close();
  },
);

test('prose becomes notes, a caption gives the title, and a guess comes before its result', async () => {
  expect(await readSlides(await openSlides('lecture'))).toMatchObject([
    { title: 'A lecture', text: 'Does it work?', notes: 'About an hour.' },
    {
      title: 'Half of 2.5 is lost',
      text: '',
      notes: expect.stringMatching(/^First this\.Figure 1\.1.*Then that\.$/),
    },
    { title: 'Theorem (loss)', text: 'Nothing helps.', notes: 'Proof. Obvious.' },
    { title: 'Guess', text: 'How many?' },
    { title: 'Guess', text: 'How many?', notes: 'Two, because of the loss.' },
    { title: '2 In practice', text: '', notes: 'Only prose.' },
    { title: 'Claim 1', text: 'All arrive.', notes: expect.stringContaining('False.') },
  ]);
});

test('a notebook without captioned figures keeps its text on the slides', async () => {
  expect(await readSlides(await openSlides('text'))).toMatchObject([
    { title: 'Quorums', text: 'They intersect. Always.', notes: 'Say why.' },
    { title: 'Quorums', text: 'A new slide.' },
  ]);
});

test('slides leave out the paths that save returns, and keep other outputs', async () => {
  const page = await openSlides('saved');
  const outputs = await page.locator('.slides .jp-OutputArea-child').allTextContents();
  expect(outputs.map((output) => output.trim())).toEqual(['See also notes.md', '0.75', "'input.csv'"]);
  await page.close();
});

test("S opens the speaker's notes, offline", async () => {
  const page = await openSlides('lecture');
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
  await speaker.getByText('About an hour.').waitFor({ timeout: PATIENCE });
  await Promise.all([speaker.close(), page.close()]);
  expect([requests, errors]).toEqual([[], []]);
});

test('a game on a slide can be played, and its arrow keys do not change the slide', async () => {
  const page = await openSlides(NOTEBOOK);
  await page.evaluate(`Reveal.slide(${(await readSlides(page)).findIndex(({ hasGame }) => hasGame)})`);
  expect(await winLoneAttack(page)).toMatch(/^You won in 5 moves/);
  expect(await page.locator('.slides > .present').locator(GAME).count()).toBe(1);
  await page.screenshot({ path: join(root, 'artifacts', 'slide.png') });
  expect(await page.locator('math').count()).toBeGreaterThan(5);
});

test('on a slide, the arrow keys step through a diagram and Space advances to the next slide', async () => {
  const page = await openSlides(NOTEBOOK);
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
  expect(await winLoneAttack(await openExport('game.html'))).toMatch(/^You won in 5 moves/);
});

test('the slides of the first notebook keep all its games, also the tables that are drawn late', async () => {
  const sitting = CHAPTERS.find(({ file }) => file.startsWith('0-'))!;
  const page = await openSlides(basename(sitting.file, '.ipynb'));
  const games = sitting.cells.filter(({ source }) => source.includes("challenge('"));
  expect(games.length).toBeGreaterThan(0);
  await expect.poll(() => page.locator('.slides .widget .ql-page .story').count()).toBe(games.length);
  await page.close();
});
