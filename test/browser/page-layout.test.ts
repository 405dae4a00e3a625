/** The size and font of prose and figures in JupyterLab on a laptop's screen, and the toolbar's SVG download. */
// @module-tag browser
import { copyFileSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { chooseStartPath } from '../../scripts/lib/last-notebook.mjs';
import { resolvePaths } from '../../scripts/lib/paths.mjs';
import { ANSWER_PLACEHOLDER } from '../../src/assignments/authoring/notebook-text.js';
import { FONT, FONT_SIZE } from '../../src/figures/core/theme.js';
import { livePlot } from '../../src/figures/core/to-plotly.js';
import { Figure, roundTable, run } from '../../src/index.js';
import { renderImage } from '../../src/notebook/display-run.js';
import { folder as committed, notebooks, root } from '../notebooks/load-notebooks.js';
import { readLinks } from '../support/markdown-links.mjs';
import { floodMin } from '../support/round-protocols.js';
import { type Lab, openDocument, startLab } from './jupyterlab-fixture.js';
import {
  cellAt as codeCellAt,
  downloadSvg,
  outputs,
  run as runCell,
  start,
  writeNotebook,
} from './notebook-helpers.js';

const PLOT = 'application/vnd.plotly.v1+json';
const PROSE_SIZE = 16;

function createChart(name: string, height: number, more: object = {}): Figure {
  const title = { text: 'p<sup>2</sup> of <b>all</b> runs<br>and a second line' };
  return new Figure({
    name,
    data: [{ x: [0, 5, 10], y: [1, 3, 2], text: ['first', 'second', 'third'], hoverinfo: 'text' }],
    layout: { width: 640, height, font: { family: FONT, size: FONT_SIZE }, title, ...more },
    alt: `The chart ${name}.`,
    caption: '',
    rows: [],
  });
}

const chart = createChart('usual', 400);
const tallTable = roundTable(run(floodMin(12)({ nodes: 7 })));
const sliders = [{ steps: ['start', 'end'].map((label) => ({ label, method: 'relayout', args: [{}] })) }];

let folder: string;
let lab: Lab;
let page: Page;

beforeAll(async () => {
  mkdirSync(join(root, 'artifacts'), { recursive: true });
  folder = mkdtempSync(join(root, 'artifacts', 'layout-'));
  lab = await startLab(folder);
  page = await lab.start();
  await page.setViewportSize({ width: 1366, height: 768 });
});

afterAll(async () => {
  await lab?.close();
  rmSync(folder, { recursive: true, force: true });
});

const measure = (element: Locator) =>
  element.evaluate((one) => one.getBoundingClientRect().toJSON() as DOMRect);
const measurePane = () => measure(page.locator('.jp-Notebook:visible'));
const execute = (command: string, options: object) =>
  page.evaluate(`jupyterapp.commands.execute('${command}', ${JSON.stringify(options)}).then(() => {})`);

describe('long printed text', () => {
  const boxAt = (index: number) => outputs(page, index).first();
  const readScroll = (box: Locator) =>
    box.evaluate((one) => ({
      above: one.scrollTop,
      below: Math.round(one.scrollHeight - one.scrollTop - one.clientHeight),
    }));
  /** Lets the first cell print its next lines. */
  const release = (step: number) => writeFileSync(join(folder, `step-${step}`), '');

  beforeAll(async () => {
    const cells = [
      `import { existsSync } from 'node:fs';
for (const step of [1, 2, 3]) {
  while (!existsSync(\`${JSON.stringify(folder).slice(1, -1)}/step-\${step}\`)) await new Promise((resume) => setTimeout(resume, 20));
  for (let line = 1; line <= 100; line++) console.log('step', step, 'line', line);
}`,
      'Object.fromEntries(Array.from({ length: 100 }, (_, i) => [i, i]))',
      "console.log('short')",
    ];
    await lab.open(writeNotebook(folder, 'long.ipynb', cells), { kernel: 'shared' });
  });

  test("scrolls in a box that follows a running cell's newest lines, until the keyboard scrolls it up", async () => {
    const box = boxAt(0);
    await start(page, 0);
    for (const step of [1, 2]) {
      release(step);
      await box.getByText(`step ${step} line 100`).waitFor();
      await expect
        .poll(() => readScroll(box))
        .toEqual({ above: expect.toSatisfy((top) => top > 0), below: 0 });
    }
    expect((await measure(box)).height).toBeLessThan((await measurePane()).height);

    await codeCellAt(page, 0).locator('.cm-content').press('Escape');
    const hasFocus = () => box.evaluate((one) => one === document.activeElement);
    for (let presses = 0; presses < 20 && !(await hasFocus()); presses++) await page.keyboard.press('Tab');
    expect(await hasFocus()).toBe(true);
    await page.keyboard.press('Home');
    await expect.poll(async () => (await readScroll(box)).above).toBe(0);
    release(3);
    await box.getByText('step 3 line 100').waitFor();
    expect((await readScroll(box)).above).toBe(0);
    await page.keyboard.press('ArrowDown');
    await expect.poll(async () => (await readScroll(box)).above).toBeGreaterThan(0);
    expect(await page.evaluate('jupyterapp.shell.currentWidget.content.activeCellIndex')).toBe(0);
  });

  test('shows the beginning of a long value, and adds no stop for Tab to a short output', async () => {
    for (const index of [1, 2]) await runCell(page, index);
    await expect
      .poll(() => readScroll(boxAt(1)))
      .toEqual({ above: 0, below: expect.toSatisfy((rest) => rest > 0) });
    await boxAt(2).getByText('short').waitFor();
    expect(await Promise.all([1, 2].map((index) => boxAt(index).getAttribute('tabindex')))).toEqual([
      '0',
      null,
    ]);
  });
});

describe('in a notebook with figures and captions', () => {
  const cellAt = (index: number) => page.locator('.jp-Cell').nth(index);
  /** Each output is followed by its caption. */
  const captionOf = (index: number) => cellAt(2 * index + 1).locator('.jp-RenderedMarkdown p');
  const pictureOf = (index: number) => cellAt(2 * index).locator('.svg-container, .jp-RenderedHTML img');

  async function scrollTo(index: number): Promise<Locator> {
    await cellAt(2 * index).scrollIntoViewIfNeeded();
    await pictureOf(index).waitFor();
    return cellAt(2 * index);
  }

  /** The size on screen of the text of a figure that is 640 pixels wide. */
  async function measureText(index: number): Promise<number> {
    await scrollTo(index);
    return (FONT_SIZE * (await measure(pictureOf(index))).width) / 640;
  }

  beforeAll(async () => {
    const bundles = [
      { [PLOT]: livePlot(chart), 'image/svg+xml': await chart.svg() },
      { 'text/html': await renderImage(chart) },
      { [PLOT]: livePlot(createChart('tall', 680)) },
      { [PLOT]: livePlot(createChart('steps', 570, { sliders })) },
      { [PLOT]: livePlot(createChart('endless', 3000)) },
      { [PLOT]: livePlot(tallTable) },
      { 'text/html': await renderImage(tallTable) },
    ];
    const caption = `**Figure 1.** ${'A majority of the nodes must answer before the round can succeed. '.repeat(5)}`;
    const cells = bundles.flatMap((data, i) => [
      {
        cell_type: 'code',
        id: `figure-${i}`,
        source: '',
        metadata: {},
        execution_count: null,
        outputs: [{ output_type: 'display_data', metadata: {}, data }],
      },
      { cell_type: 'markdown', id: `caption-${i}`, source: caption, metadata: {} },
    ]);
    const metadata = { kernelspec: { name: 'quorumlab', display_name: 'TypeScript (Quorumlab)' } };
    writeFileSync(
      join(folder, 'sizes.ipynb'),
      JSON.stringify({ cells, metadata, nbformat: 4, nbformat_minor: 5 }),
    );
    await lab.open('sizes.ipynb', { kernel: 'shared' });
  });

  test('a plot and a picture in feedback have text of the size of the prose', async () => {
    expect(await captionOf(0).evaluate((one) => getComputedStyle(one).fontSize)).toBe(`${PROSE_SIZE}px`);
    for (const index of [0, 1]) await expect.poll(() => measureText(index)).toBeCloseTo(PROSE_SIZE, 1);
  });

  test('prose and plots are drawn in the bundled font', async () => {
    await scrollTo(0);
    const session = await page.context().newCDPSession(page);
    await session.send('DOM.enable');
    await session.send('CSS.enable');
    for (const selector of ['.xtick text', '.jp-RenderedMarkdown p']) {
      const { root: document } = await session.send('DOM.getDocument');
      const { nodeId } = await session.send('DOM.querySelector', { nodeId: document.nodeId, selector });
      await expect
        .poll(async () => (await session.send('CSS.getPlatformFontsForNode', { nodeId })).fonts)
        .toContainEqual(
          expect.objectContaining({
            familyName: expect.stringContaining('Source Sans 3'),
            isCustomFont: true,
          }),
        );
    }
    await session.detach();
  });

  test('a line of prose has 60 to 100 characters', async () => {
    await captionOf(0).scrollIntoViewIfNeeded();
    const perLine = await captionOf(0).evaluate(
      (one) =>
        (one.textContent ?? '').length /
        (one.clientHeight / Number.parseFloat(getComputedStyle(one).lineHeight)),
    );
    expect(perLine).toBeGreaterThan(60);
    expect(perLine).toBeLessThan(100);
  });

  test.each([
    ['a tall chart', 2],
    ['a tall figure with a step slider', 3],
  ])('%s and its caption fit the pane', async (_, index) => {
    await scrollTo(index);
    await captionOf(index).scrollIntoViewIfNeeded();
    const { height } = await measurePane();
    await expect
      .poll(async () => (await measure(captionOf(index))).bottom - (await measure(pictureOf(index))).top)
      .toSatisfy((used: number) => used > 0.8 * height && used < height);
  });

  test('a figure that cannot fit keeps legible text', async () => {
    await expect.poll(() => measureText(4)).toBeCloseTo(0.85 * PROSE_SIZE, 1);
  });

  test.each([
    ['as a plot', 5],
    ['below a map or in feedback', 6],
  ])('a tall table of rounds keeps text of the size of the prose, %s', async (_, index) => {
    await expect
      .poll(async () => ((await measureText(index)) * 640) / Number(tallTable.layout.width))
      .toBeCloseTo(PROSE_SIZE, 0);
    expect((await measure(pictureOf(index))).height).toBeGreaterThan((await measurePane()).height);
  });

  test('hovering and dragging in a scaled plot act on the points under the mouse', async () => {
    const cell = await scrollTo(2);
    await pictureOf(2).hover({ trial: true });
    const middle = await measure(cell.locator('.scatterlayer .point').nth(1));
    const last = await measure(cell.locator('.scatterlayer .point').nth(2));
    await page.mouse.move(middle.x + middle.width / 2, middle.y + middle.height / 2);
    await cell.locator('.hoverlayer').getByText('second').waitFor();
    await page.mouse.down();
    await page.mouse.move(last.x + last.width / 2, last.y + last.height / 2, { steps: 5 });
    await page.mouse.up();
    const readRange = () =>
      cell
        .locator('.js-plotly-plot')
        .evaluate((one) => (one as unknown as { layout: { xaxis: { range: number[] } } }).layout.xaxis.range);
    await expect.poll(readRange).toEqual([expect.closeTo(5, 0), expect.closeTo(10, 0)]);
  });

  test('the toolbar lies above the plot, where it covers nothing and the mouse reaches it', async () => {
    const cell = await scrollTo(0);
    await cell.locator('.modebar-btn').last().hover();
    const toolbar = await measure(cell.locator('.modebar'));
    expect(toolbar.bottom).toBeLessThan((await measure(pictureOf(0))).top + 0.5);
    expect(toolbar.top).toBeGreaterThanOrEqual((await measure(cell.locator('.ql-figure'))).top);
  });

  test('the toolbar downloads the same SVG as `save`', async () => {
    expect(await downloadSvg(await scrollTo(0))).toEqual({ name: 'usual.svg', text: await chart.svg() });
  });

  test('without a stored picture, the downloaded SVG has its fonts, and its text is where `save` puts it', async () => {
    const { name, text } = await downloadSvg(await scrollTo(2));
    expect(name).toBe('tall.svg');
    expect(text.match(/(?<=@font-face\{[^}]*font-weight:)\d+/g)).toEqual(['400', '700']);
    expect(text).not.toContain(' dy=');
    const readTitle = (svg: string) =>
      page.evaluate((source) => {
        const texts = new DOMParser().parseFromString(source, 'image/svg+xml').querySelectorAll('text');
        const title = [...texts].find(({ textContent }) => textContent?.includes('second line'));
        return [...(title?.querySelectorAll('tspan[y]') ?? [])].flatMap((span) =>
          ['x', 'y'].map((attribute) => Number(span.getAttribute(attribute))),
        );
      }, svg);
    const saved = await readTitle(await createChart('tall', 680).svg());
    const downloaded = await readTitle(text);
    expect(saved.length).toBeGreaterThan(4);
    expect(downloaded).toHaveLength(saved.length);
    for (const [i, position] of saved.entries()) expect(Math.abs(position - downloaded[i]!)).toBeLessThan(2);
  });

  test('Presentation Mode enlarges prose by a quarter', async () => {
    const readSize = () => captionOf(0).evaluate((one) => Number.parseFloat(getComputedStyle(one).fontSize));
    await execute('application:toggle-presentation-mode', {});
    await expect.poll(readSize).toBe(1.25 * PROSE_SIZE);
    await execute('application:toggle-presentation-mode', {});
    await expect.poll(readSize).toBe(PROSE_SIZE);
  });

  test("figures follow the user's font size, which the dark theme keeps", async () => {
    await execute('apputils:decr-font-size', { key: 'content-font-size1' });
    await expect.poll(() => measureText(0)).toBeCloseTo(PROSE_SIZE - 1, 1);
    await execute('apputils:change-theme', { theme: 'JupyterLab Dark' });
    const plot = cellAt(0).locator('.js-plotly-plot');
    await expect.poll(() => plot.evaluate((one) => getComputedStyle(one).filter)).toContain('invert');
    expect(await captionOf(0).evaluate((one) => getComputedStyle(one).font)).toMatch(
      /^15px .*"Source Sans 3"/,
    );
    await execute('apputils:incr-font-size', { key: 'content-font-size1' });
    await expect.poll(() => measureText(0)).toBeCloseTo(PROSE_SIZE, 1);
  });
});

test('the first notebook opens on the two generals, whose first button is on the first screen', async () => {
  const file = '0-one-sitting.ipynb';
  copyFileSync(join(committed, file), join(folder, file));
  await lab.open(file, { kernel: 'shared' });
  const cell = page.locator('.jp-CodeCell').first();
  await cell.locator('.jp-InputPlaceholder').waitFor();
  const { height, bottom } = await measurePane();
  expect((await measure(cell.locator('.jp-InputPlaceholder'))).top).toBeLessThan(bottom);
  // A click on the collapsed code would expand it.
  await cell.locator('.jp-InputPlaceholder .jp-Placeholder-prompt').click();
  await execute('notebook:run-cell', {});
  await cell.locator('.go:enabled').first().waitFor();
  expect(await cell.locator('.title b').first().textContent()).toBe('general A');
  const button = await measure(cell.locator('.go:enabled').first());
  expect(button.top + button.height - (await measure(page.locator('.jp-Cell').first())).top).toBeLessThan(
    height,
  );
  expect((await measure(cell)).height).toBeLessThan(height);
});

test("the file browser shows a notebook's whole name", async () => {
  const file = '06-paxos-algorithm.ipynb';
  copyFileSync(join(committed, file), join(folder, file));
  await execute('filebrowser:refresh', {});
  const name = page.locator('.jp-DirListing-itemText', { hasText: file });
  expect(await name.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
  expect((await measure(name)).width).toBeGreaterThan(0);
});

describe('on a page of 1366 by 657 pixels', () => {
  beforeAll(() => page.setViewportSize({ width: 1366, height: 657 }));

  let opened = 0;
  /** Opens cells in a trusted notebook without a kernel, and returns its name. */
  async function openCells(...cells: object[]): Promise<string> {
    const file = `laptop-${++opened}.ipynb`;
    const trusted = cells.map((cell, i) => ({ ...cell, id: `cell-${i}`, metadata: { trusted: true } }));
    const content = { cells: trusted, metadata: {}, nbformat: 4, nbformat_minor: 5 };
    const model = JSON.stringify({ type: 'notebook', format: 'json', content });
    await page.evaluate(`jupyterapp.serviceManager.contents.save('${file}', ${model})`);
    await openDocument(page, file, { kernelPreference: { shouldStart: false, canStart: false } });
    return file;
  }

  const listCells = (chapter: string) => notebooks.find(({ file }) => file.startsWith(`${chapter}-`))!.cells;
  const openOutputs = ({ outputs }: { outputs: unknown }) =>
    openCells({ cell_type: 'code', source: '', execution_count: 1, outputs });
  const openTexts = (...sources: string[]) =>
    openCells(...sources.map((source) => ({ cell_type: 'markdown', source })));
  const readSources = () =>
    page.evaluate('jupyterapp.shell.currentWidget.model.toJSON().cells.map((cell) => cell.source)');

  test('the labels of Figure 6.1 have at least 11 pixels', async () => {
    await openOutputs(listCells('06').find(({ outputs }) => outputs?.[0]?.data?.[PLOT])!);
    const plot = page.locator('.js-plotly-plot[style*="scale"]');
    await plot.locator('text').first().waitFor();
    const sizes = await plot.evaluate((one: HTMLElement) => {
      const scale = one.getBoundingClientRect().width / one.offsetWidth;
      return [...one.querySelectorAll('text')].map(
        (text) => scale * Number.parseFloat(getComputedStyle(text).fontSize),
      );
    });
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(11);
  });

  // A key is a message's round, sender and receiver.
  test.each([
    ['03b', 'abort-play', ['2 0 0']],
    ['03b', 'hasty-play', ['2 0 0', '2 0 1', '5 1 1']],
    ['09', 'overrule-play', ['1 0 3', '1 0 4', '3 0 3', '3 0 4']],
  ])('in notebook %s, the game %s is won without scrolling its table', async (chapter, id, keys) => {
    await openOutputs(listCells(chapter).find((cell) => cell.id === id)!);
    const board = page.locator('.board');
    await board.waitFor();
    await page.evaluate('document.fonts.ready');
    for (const key of keys) {
      const square = page.locator(`[data-key="${key}"]`);
      const round = await measure(page.locator('.strip', { has: square }));
      expect(round.right).toBeLessThanOrEqual((await measure(page.locator('th.decision'))).left);
      expect(await board.evaluate((one) => [one.scrollLeft, one.scrollHeight - one.clientHeight])).toEqual([
        0, 0,
      ]);
      await square.click();
    }
    const banner = await measure(page.locator('.won'));
    expect(banner.bottom - (await measure(board)).top).toBeLessThan((await measurePane()).height);
  });

  test.each(['click', 'dblclick'] as const)(
    'after a %s on an unanswered cell, typing replaces its placeholder',
    async (action) => {
      await openTexts('Why?', `**Answer 9.3.**\n\n${ANSWER_PLACEHOLDER}`, 'The end');
      await page.locator('.jp-RenderedMarkdown em')[action]();
      await page.keyboard.type('For example, add');
      expect(await readSources()).toEqual(['Why?', '**Answer 9.3.**\n\nFor example, add', 'The end']);
    },
  );

  test('after a double click on a written answer, typing continues it, and another selects a word', async () => {
    await openTexts('Why?', '**Answer 9.3.**\n\nNever sure.', 'The end');
    await page.locator('.jp-RenderedMarkdown p', { hasText: 'Never' }).dblclick();
    await page.keyboard.type(' For example');
    expect(await readSources()).toEqual(['Why?', '**Answer 9.3.**\n\nNever sure. For example', 'The end']);
    await page.locator('.cm-line:visible', { hasText: 'Never' }).dblclick({ position: { x: 15, y: 8 } });
    await page.keyboard.type('Not');
    expect(await readSources()).toContain('**Answer 9.3.**\n\nNot sure. For example');
  });

  test('a click opens the placeholder under it, but neither a hint nor other text', async () => {
    const question = `<details><summary>Hint</summary>Count.</details>\n\n(a) ${ANSWER_PLACEHOLDER}\n\n(b) `;
    await openTexts('Why?', question + ANSWER_PLACEHOLDER);
    const rendered = page.locator('.jp-RenderedMarkdown');
    for (const text of ['Why?', 'Hint']) {
      await rendered.getByText(text).click();
      expect(await page.evaluate('jupyterapp.shell.currentWidget.content.mode')).toBe('command');
    }
    await rendered.locator('em').last().click();
    await page.keyboard.type('Two');
    expect(await readSources()).toEqual(['Why?', `${question}Two`]);
  });

  test("an opening's links arrive at their headings, although another open notebook has the same ones", async () => {
    const kernelPreference = { shouldStart: false, canStart: false };
    await openTexts('## Assignments', '## 8 Your experiment');
    const path = '09-byzantine-failures.ipynb';
    copyFileSync(join(committed, path), join(folder, path));
    await execute('docmanager:open', { path, options: { mode: 'tab-after' }, kernelPreference });
    const notebook = page.locator('.jp-Notebook:visible');
    for (const [link, title] of [
      ['plot against message loss', '8 Your experiment'],
      ['assignments', 'Assignments'],
    ]) {
      await notebook.locator('.jp-Cell').first().getByRole('link', { name: link!, exact: true }).click();
      const heading = notebook.locator('h2', { hasText: title! });
      const measureOffset = async () => Math.abs((await measure(heading)).top - (await measurePane()).top);
      await expect.poll(measureOffset).toBeLessThan(100);
    }
  });

  describe('a link to a section', () => {
    const SPACE = 'More.\n\n'.repeat(60);
    const linksToOtherFiles = notebooks
      .flatMap(({ file }) => readLinks(join(committed, file)))
      .filter((link) => link.indexOf('#') > 0);
    const simplify = (text: string) => text.toLowerCase().replace(/[^a-z0-9]/g, '');
    /** Lists the anchors at the top of the document, or all that are in view if it cannot scroll further. */
    const listArrivals = async () =>
      (await page.evaluateHandle<HTMLElement>('jupyterapp.shell.currentWidget.node')).evaluate((pane) => {
        const { top, bottom } = pane.getBoundingClientRect();
        const preview = pane.querySelector('.jp-MarkdownViewer .jp-RenderedMarkdown');
        const isAtEnd = preview && preview.scrollTop + preview.clientHeight >= preview.scrollHeight - 1;
        return [...pane.querySelectorAll<HTMLElement>('[data-jupyter-id]')]
          .filter((one) => one.checkVisibility())
          .filter((one) => {
            const { y } = one.getBoundingClientRect();
            return y > top - 5 && y < (isAtEnd ? bottom : top + 130);
          })
          .map((one) => one.dataset.jupyterId ?? '');
      });
    const click = (name: string) => page.getByRole('link', { name, exact: true }).click();

    beforeAll(() => {
      for (const path of ['README.md', 'docs', 'notebooks'])
        cpSync(join(root, path), join(folder, path), { recursive: true });
    });

    test.each([...new Set(linksToOtherFiles)])('of another file arrives: %s', async (link) => {
      await openTexts(`[there](notebooks/${link})`);
      // The link has its handler once its address has been resolved.
      await page.locator('a[href*="/files/"]').click();
      const anchor = simplify(link.slice(link.indexOf('#')));
      await expect.poll(async () => (await listArrivals()).map(simplify)).toContain(anchor);
    });

    const SECTIONS = ['[exact](#C++) [loose](#übung-zwei)', '## C', '## C++', '## Übung zwei', 'The end.'];
    test.each([
      ['exact', 'C++'],
      ['loose', 'Übung-zwei'],
    ])('of the same file arrives by its %s spelling, in a notebook and in the preview', async (link, id) => {
      const [links = '', ...rest] = SECTIONS.map((text) => `${text}\n\n${SPACE}`);
      await openTexts(links, rest.join(''));
      await click(link);
      await expect.poll(listArrivals).toEqual([id]);

      writeFileSync(join(folder, 'sections.md'), links + rest.join(''));
      await openDocument(page, 'sections.md', { factory: 'Markdown Preview' });
      await click(link);
      await expect.poll(listArrivals).toEqual([id]);
    });
  });

  test.each([
    ['aname', '<a name="aname"></a>Here'],
    ['hn', '## Here <a name="hn"></a>'],
    ['here-1', `## Here\n\n${'More.\n\n'.repeat(60)}## Here`],
    ['here', 'Here\n---'],
    ['here', '<h2>Here</h2>'],
    ['here', '> ## Here'],
    ['here--there', '## Here &amp; there'],
    ['infold', '<details><summary>Fold</summary>\n\n<a id="infold"></a>Here\n\n</details>'],
  ])(
    'the link #%s arrives at its target (%#), in a cell that is far from the window',
    async (anchor, target) => {
      const space = 'More.\n\n'.repeat(60);
      await openTexts(`[go](#${anchor})`, space, space, `${space}${target}\n\n${space}`);
      await page.getByRole('link', { name: 'go', exact: true }).click();
      const place = page.locator('.jp-RenderedMarkdown').getByText(/^Here/).last();
      await place.waitFor();
      await expect
        .poll(async () => Math.abs((await measure(place)).top - (await measurePane()).top))
        .toBeLessThan(130);
    },
  );

  test('a link to a footnote arrives too', async () => {
    await openTexts('A claim.[1](#note)', 'More.\n\n'.repeat(60), '<span id="note">The footnote.</span>');
    const footnote = page.locator('.jp-RenderedMarkdown').getByText('The footnote.');
    await footnote.waitFor();
    await page.getByRole('link', { name: '1', exact: true }).click();
    await expect.poll(async () => (await measure(footnote)).top).toBeLessThan((await measurePane()).bottom);
  });

  test('the next start finds the last notebook in the layout that JupyterLab saves', async () => {
    const findStart = () => chooseStartPath({ ...resolvePaths(folder), jupyterState: lab.home });
    const first = await openTexts('First');
    const second = await openTexts('Second');
    await execute('docmanager:open', {
      path: first,
      kernelPreference: { shouldStart: false, canStart: false },
    });
    await page.locator('.lm-TabBar-tab', { hasText: second }).click();
    await expect.poll(findStart).toBe(second);
    await execute('docmanager:open', { path: first });
    await expect.poll(findStart).toBe(first);
    await page.evaluate("jupyterapp.shell.currentWidget.context.rename('renamed.ipynb')");
    await expect.poll(findStart).toBe('renamed.ipynb');
    const third = await openTexts('Third');
    await execute('application:close-all', {});
    await expect.poll(findStart).toBe(third);
  });
});
