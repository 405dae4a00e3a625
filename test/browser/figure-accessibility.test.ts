/** Live figures with a keyboard and a screen reader: real key presses, and Chromium's own accessibility tree. */
// @module-tag browser
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { livePlot } from '../../src/figures/core/to-plotly.js';
import {
  challenge,
  curve,
  distribution,
  generals,
  markdown,
  orderTree,
  panels,
  paxosRound,
  playGenerals,
  run,
  sliders,
  spaceTime,
  table,
  twoGenerals,
} from '../../src/index.js';
import { displaySymbol } from '../../src/jupyter/display.js';
import { python, root } from '../notebooks/load-notebooks.js';
import { PATIENCE } from '../patience.js';
import { type Lab, startLab } from './jupyterlab-fixture.js';
import { openBrowser } from './launch-browser.js';
import {
  cellAt,
  changeTheme,
  downloadSvg,
  exportAs,
  run as runCell,
  writeNotebook,
} from './notebook-helpers.js';

const PLOT = 'application/vnd.plotly.v1+json';
const PIXEL =
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==';

const diagram = spaceTime(run(twoGenerals({ messages: 2, loss: 0 }), { lose: [2] }), {
  names: ['<A>', 'B & C'],
});
const FIRST_STEP = '1. <A> starts and sends Propose(number 1) to B & C.';
const tree = orderTree(run(generals({ nodes: 4, depth: 1, order: 1 })), { lieutenant: 1 });
const chart = curve(
  [
    { nodes: 3, quorum: 2 },
    { nodes: 77, quorum: 39 },
  ],
  { x: 'nodes', y: 'quorum' },
);

/** Three equal lines with markers, and three without markers of their own. */
const coinciding = panels([
  curve(
    [...'ABC'].flatMap((protocol) => [1, 2, 3].map((nodes) => ({ protocol, nodes, cost: nodes }))),
    { x: 'nodes', y: 'cost' },
  ),
  distribution({ A: [1, 2], B: [1, 2], C: [1, 2] }, 'latency'),
]);

/** Dollar signs in a line's label, a column's name, a title and a layout's own text, and quotation marks. */
const dollars = curve(
  ['Paxos ($n=3$)', '$$x$$', 'the "eager" rule'].flatMap((protocol, i) =>
    [1, 2].map((x) => ({ protocol, 'size $s$': x, y: x + i })),
  ),
  {
    x: 'size $s$',
    y: 'y',
    by: 'protocol',
    title: 'From $5 to $9',
    layout: { annotations: [{ text: 'Own $a$', x: 1.5, y: 2 }] },
  },
);

async function expectDollars(figure: Locator): Promise<void> {
  for (const text of ['Paxos ($n=3$)', '$$x$$', 'the "eager" rule', 'Size $s$', 'From $5 to $9', 'Own $a$'])
    await figure.locator('svg text', { hasText: text }).first().waitFor({ state: 'visible' });
}

let folder: string;
beforeAll(() => {
  mkdirSync(join(root, 'artifacts'), { recursive: true });
  folder = mkdtempSync(join(root, 'artifacts', 'accessibility-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Writes a notebook with one stored output in each cell. */
function writeOutputs(file: string, bundles: readonly object[], source = ''): string {
  const cells = bundles.map((data, i) => ({
    cell_type: 'code',
    id: `cell-${i}`,
    source,
    metadata: {},
    execution_count: null,
    outputs: [{ output_type: 'display_data', metadata: {}, data }],
  }));
  const metadata = { kernelspec: { name: 'quorumlab', display_name: 'TypeScript (Quorumlab)' } };
  writeFileSync(join(folder, file), JSON.stringify({ cells, metadata, nbformat: 4, nbformat_minor: 5 }));
  return file;
}

/** What a screen reader finds in the first element that matches `selector`, as lines of `role: name`. */
async function readTree(page: Page, selector: string): Promise<string[]> {
  const session = await page.context().newCDPSession(page);
  const expression = `document.querySelector(${JSON.stringify(selector)})`;
  const { result } = await session.send('Runtime.evaluate', { expression });
  const { nodes } = await session.send('Accessibility.queryAXTree', { objectId: result.objectId! });
  await session.detach();
  return nodes
    .filter(({ ignored, name, role }) => !ignored && name?.value && role?.value !== 'InlineTextBox')
    .map(({ role, name }) => `${role?.value}: ${name?.value}`);
}

const withoutButtons = (lines: string[]) => lines.filter((line) => !line.startsWith('button'));
const isFocused = (element: Locator) => element.evaluate((one) => one === document.activeElement);
const findRing = (figure: Locator) => figure.locator('.shapelayer path[style*="rgb(208, 0, 0)"]');

/** Returns WCAG's contrast ratio of the lightest and the darkest pixel of a plot's download icon, as it is displayed. */
async function measureIconContrast(figure: Locator): Promise<number> {
  // The toolbar appears with the focus, which another button gets so that its ring is not measured.
  await figure.locator('.modebar-btn').first().focus();
  const icon = figure.getByRole('button', { name: 'Download plot as an SVG' }).locator('svg');
  const png = await icon.screenshot({ animations: 'disabled' });
  const greys = await figure.page().evaluate(
    async (bytes) => {
      const image = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
      const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d')!;
      canvas.drawImage(image, 0, 0);
      return [...canvas.getImageData(0, 0, image.width, image.height).data].filter((_, i) => i % 4 === 1);
    },
    [...png],
  );
  const luminances = greys
    .map((grey) => grey / 255)
    .map((share) => (share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4));
  return (Math.max(...luminances) + 0.05) / (Math.min(...luminances) + 0.05);
}

/** Steps to the start of `diagram` and back with the keyboard, from its focused slider. */
async function expectSteps(page: Page, figure: Locator): Promise<void> {
  const slider = figure.getByRole('slider', { name: 'Step through', exact: true });
  expect(await isFocused(slider)).toBe(true);
  expect(await slider.getAttribute('aria-valuetext')).toBe('All steps');
  await page.keyboard.press('Home');
  expect(await slider.getAttribute('aria-valuetext')).toBe(FIRST_STEP);
  expect(await figure.locator('output').textContent()).toBe(FIRST_STEP);
  await findRing(figure).waitFor();
  for (const [key, step] of Object.entries({ ArrowRight: 2, ArrowUp: 3, ArrowDown: 2, ArrowLeft: 1 })) {
    await page.keyboard.press(key);
    expect(await slider.getAttribute('aria-valuetext')).toMatch(new RegExp(`^${step}\\. `));
  }
  await page.keyboard.press('End');
  await findRing(figure).waitFor({ state: 'detached' });
  expect(await isFocused(slider)).toBe(true);
  // Plotly's own slider is not drawn as well.
  expect(await figure.locator('.slider-rail-rect').count()).toBe(0);
}

/** Checks on one device, as on a laptop with a touch screen, that a finger scrolls the page and a mouse zooms. */
async function expectSwipeToScroll(figure: Locator): Promise<void> {
  const page = figure.page();
  const area = figure.locator('.nsewdrag');
  const findCentre = async () => {
    const { x, y, width, height } = (await area.boundingBox())!;
    return { x: x + width / 2, y: y + height / 2 };
  };
  const readTicks = () => figure.locator('.ytick').allTextContents();
  const [start, ticks] = [await findCentre(), await readTicks()];
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setTouchEmulationEnabled', { enabled: true });
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [start] });
  // The finger rests at the end, so that the page does not coast.
  for (const distance of [20, 40, 60, 80, 80, 80]) {
    const touchPoints = [{ x: start.x, y: start.y - distance }];
    await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints });
    await page.waitForTimeout(100);
  }
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  expect(await readTicks()).toEqual(ticks);
  await expect.poll(async () => (await findCentre()).y).toBeLessThan(start.y - 30);

  const { x, y } = await findCentre();
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 60, y + 40, { steps: 3 });
  await page.mouse.up();
  await expect.poll(readTicks).not.toEqual(ticks);
  await session.detach();
}

describe('in JupyterLab', () => {
  const bundles = [
    { [PLOT]: livePlot(chart), 'text/plain': chart.alt },
    // Earlier releases stored a PNG with each plot that JupyterLab had drawn.
    { [PLOT]: livePlot(diagram), 'text/plain': diagram.alt, 'image/png': PIXEL },
    { [PLOT]: livePlot(tree), 'text/plain': tree.alt },
    { [PLOT]: { data: [{ y: [1, 2] }], layout: {} }, 'text/plain': 'Only in the plain text.' },
    { [PLOT]: { data: [{ y: [1, 2] }], layout: { title: { text: 'Another library' } } } },
    { [PLOT]: livePlot(coinciding), 'text/plain': coinciding.alt },
  ];
  let lab: Lab;
  let page: Page;
  const treeOf = (cell: number) =>
    readTree(page, `.jp-Cell[data-windowed-list-index="${cell}"] .jp-OutputArea-output`);
  const scrollTo = async (cell: number): Promise<Locator> => {
    await cellAt(page, cell).scrollIntoViewIfNeeded();
    return cellAt(page, cell);
  };

  beforeAll(async () => {
    lab = await startLab(folder);
    page = await lab.open(writeOutputs('stored.ipynb', bundles), { kernel: 'shared' });
    await page.locator('.main-svg[role=img]').nth(3).waitFor({ state: 'attached' });
  });
  afterAll(() => lab?.close());

  test('a stored figure is one image with its alternative text, without tick labels', async () => {
    await scrollTo(0);
    expect(withoutButtons(await treeOf(0))).toEqual([`image: ${chart.alt}`, 'toolbar: Figure tools']);
    await scrollTo(1);
    expect(await treeOf(1)).toEqual(
      expect.arrayContaining([`image: ${diagram.alt}`, 'slider: Step through']),
    );
    await scrollTo(3);
    expect(await treeOf(3)).toContain('image: Only in the plain text.');
  });

  test('a plot without any description keeps its text', async () => {
    await (await scrollTo(4)).getByText('Another library').waitFor();
    expect(await treeOf(4)).toContain('StaticText: Another library');
  });

  test('hovering over a marker of coinciding lines names its own line', async () => {
    const cell = await scrollTo(5);
    for (const panel of ['xy', 'x2y2']) {
      const markers = cell.locator(`.subplot.${panel} .point[style^="opacity: 1"]`);
      await expect.poll(() => markers.count()).toBe(3);
      for (const [i, line] of [...'ABC'].entries()) {
        // Plotly's own layer lies above the markers, and receives the pointer.
        await markers.nth(i).hover({ force: true });
        await expect.poll(() => cell.locator('.hoverlayer').textContent()).toMatch(new RegExp(`^${line}, `));
      }
    }
  });

  test('the toolbar is one tab stop, in which the arrow keys reach every button and Enter presses it', async () => {
    const cell = await scrollTo(0);
    const buttons = await cell.locator('.modebar-btn').all();
    expect(buttons.length).toBeGreaterThan(5);
    await buttons[0]!.focus();
    for (const button of [...buttons.slice(1), buttons[0]!]) {
      await page.keyboard.press('ArrowRight');
      expect(await isFocused(button)).toBe(true);
    }
    const readTicks = () => cell.locator('.xtick').allTextContents();
    const before = await readTicks();
    await cell.getByRole('button', { name: 'Zoom in' }).press('Enter');
    await expect.poll(readTicks).not.toEqual(before);
    await page.keyboard.press('Home');
    await page.keyboard.press('Tab');
    expect(await cell.locator('.modebar-btn:focus').count()).toBe(0);
  });

  test('the download icon has a contrast of 3:1 in both themes', async () => {
    const cell = await scrollTo(0);
    for (const theme of ['JupyterLab Dark', 'JupyterLab Light']) {
      await changeTheme(page, theme);
      expect(await measureIconContrast(cell), theme).toBeGreaterThanOrEqual(3);
    }
  });

  test('Tab reaches a step slider, whose keys do not select another cell', async () => {
    const cell = await scrollTo(1);
    await cell.locator('.modebar-btn').first().focus();
    await page.keyboard.press('Tab');
    await expectSteps(page, cell);
    expect(await cell.getAttribute('class')).toContain('jp-mod-active');
  });

  test('the slider of an order tree names its steps and hides the later votes', async () => {
    const cell = await scrollTo(2);
    const countTraces = () => cell.locator('.scatterlayer .trace').count();
    const all = await countTraces();
    await cell.getByRole('slider').press('Home');
    expect(await cell.getByRole('slider').getAttribute('aria-valuetext')).toBe('received, step 1 of 2');
    await expect.poll(countTraces).toBe(all - 1);
  });

  test("a saved notebook keeps plotly's slider, for front ends without the extension", async () => {
    await cellAt(page, 1).getByRole('slider').press('Home');
    await page.evaluate("jupyterapp.commands.execute('docmanager:save').then(() => {})");
    const { cells, metadata } = JSON.parse(readFileSync(join(folder, 'stored.ipynb'), 'utf8'));
    // Only JupyterLab writes this.
    expect(metadata).toHaveProperty('language_info');
    expect(cells[1].outputs[0].data[PLOT]).toEqual(livePlot(diagram));
    expect(cells[1].outputs[0].data[PLOT].layout.sliders).toHaveLength(1);
  });

  test('a figure that replaces another in its output brings its own name and slider', async () => {
    await page.evaluate(
      `jupyterapp.shell.currentWidget.content.widgets[0].model.outputs.get(0).setData(${JSON.stringify({ data: bundles[2] })})`,
    );
    const cell = await scrollTo(0);
    await cell.getByRole('slider').waitFor();
    const images = (await treeOf(0)).filter((line) => line.startsWith('image'));
    expect(images).toEqual([`image: ${tree.alt}`]);
  });

  test('a stored plot is its named picture until it comes into view, as it does with the focus', async () => {
    const stored = { ...bundles[0], 'image/svg+xml': await chart.svg() };
    const file = writeOutputs('long.ipynb', [stored, { 'text/plain': 'line\n'.repeat(100) }, stored]);
    await lab.open(file, { kernel: 'shared' });
    await cellAt(page, 0).locator('.main-svg[role=img]').waitFor();
    const picture = cellAt(page, 2).locator('.ql-stand-in');
    expect(await picture.getAttribute('alt')).toBe(chart.alt);
    expect(await cellAt(page, 2).locator('.main-svg').count()).toBe(0);
    await picture.focus();
    await cellAt(page, 2).locator('.modebar-btn:focus').waitFor();
    expect(await picture.count()).toBe(0);
  });

  test('text with dollar signs stays visible once MathJax is loaded, also in a downloaded SVG', async () => {
    const formula = { 'text/latex': '$x^2$' };
    await lab.open(writeOutputs('dollars.ipynb', [formula, { 'text/plain': '' }]), { kernel: 'shared' });
    await page.locator('mjx-container').first().waitFor();
    await page.evaluate(
      `jupyterapp.shell.currentWidget.content.widgets[1].model.outputs.get(0).setData(${JSON.stringify({ data: { [PLOT]: livePlot(dollars) } })})`,
    );
    const cell = await scrollTo(1);
    await expectDollars(cell);
    expect((await downloadSvg(cell)).text).toContain('Paxos ($n=3$)');
  });

  describe('a stored notebook with every kind of output', () => {
    const FORMULAS = ['from $5 to $9', '$$x$$', '\\(y\\)', '\\[z\\]'];
    const isUnsaved = () => page.evaluate('jupyterapp.shell.currentWidget.context.model.dirty');
    const readPngs = (): boolean[] =>
      JSON.parse(readFileSync(join(folder, 'read.ipynb'), 'utf8'))
        .cells.slice(0, 4)
        .map(({ outputs }: { outputs: { data: object }[] }) => 'image/png' in outputs[0]!.data);

    beforeAll(async () => {
      const shown = [
        table(FORMULAS.map((text) => ({ 'cost in $ per $': text }))),
        markdown('$x^2$'),
        challenge('lone attack'),
        playGenerals({ nodes: 3, depth: 1, traitors: [0] }),
        sliders(paxosRound, { nodes: [3, 5] }, { outcomes: ['success'] }),
      ];
      const stored = [
        { ...bundles[0], 'image/svg+xml': await chart.svg() },
        ...[bundles[1]!, bundles[2]!, bundles[4]!],
        ...(await Promise.all(shown.map((value) => value[displaySymbol]()))),
      ];
      await lab.open(writeOutputs('read.ipynb', stored));
      await cellAt(page, 0).locator('.main-svg[role=img]').waitFor();
    });

    test('scrolls when a finger swipes over a plot, which a mouse still zooms', () =>
      expectSwipeToScroll(cellAt(page, 0)));

    test("shows a table's dollar signs and backslashes as they are", async () => {
      await (await scrollTo(5)).locator('mjx-container').waitFor();
      const cell = await scrollTo(4);
      expect(await cell.locator('th, td').allTextContents()).toEqual(['cost in $ per $', ...FORMULAS]);
    });

    test('stays saved while its kernel starts and it is read', async () => {
      for (let cell = 0; cell < 9; cell++) {
        await scrollTo(cell);
        if (cell < 4) await cellAt(page, cell).locator('.main-svg').first().waitFor();
      }
      await page.waitForFunction("jupyterapp.shell.currentWidget.model.getMetadata('language_info').version");
      expect(await isUnsaved()).toBe(false);
      expect(readFileSync(join(folder, 'read.ipynb'), 'utf8')).not.toContain('language_info');
    });

    test('is exported with a picture of each plot, and gains one only where it had none', async () => {
      const { bytes } = await exportAs(page, 'Markdown');
      // The archive lists a file for each picture.
      expect(new Set(String(bytes).match(/_\d_0\.(svg|png)/g))).toEqual(
        new Set(['_0_0.svg', '_1_0.png', '_2_0.png', '_3_0.png']),
      );
      expect(readPngs()).toEqual([false, true, true, true]);
      expect(await isUnsaved()).toBe(false);
    });
  });

  // Windows does not let a working directory move.
  test.skipIf(process.platform === 'win32')(
    'a file is saved beside the open notebook, after its folder has been moved away and replaced',
    async () => {
      const unpack = (): void => {
        mkdirSync(join(folder, 'week1'));
        writeNotebook(folder, 'week1/lab.ipynb', [
          "(await import('node:fs')).writeFileSync('result.csv', '')",
        ]);
      };
      unpack();
      await lab.open('week1/lab.ipynb');
      renameSync(join(folder, 'week1'), join(folder, 'discarded'));
      unpack();
      await runCell(page, 0);
      expect(existsSync(join(folder, 'week1/result.csv'))).toBe(true);
      expect(await cellAt(page, 0).locator('.jp-OutputArea-output').count()).toBe(0);
    },
  );

  test('a game saves its PDF beside a notebook that has moved since its last cell ran', async () => {
    for (const name of ['before', 'after']) mkdirSync(join(folder, name));
    writeNotebook(folder, 'before/game.ipynb', [
      `import { inRounds, play, system } from 'quorumlab';
const role = inRounds({ rounds: 1, values: [0, 1], send: (me, round, node) => node.input, receive: (me, heard, round, node) => node.decide(heard[0] ?? 0) });
play(system({ nodes: 3, role }), { traitors: 1 })`,
    ]);
    await lab.open('before/game.ipynb');
    await runCell(page, 0);
    await page.getByRole('button', { name: 'Save as PDF' }).waitFor();
    await page.evaluate("jupyterapp.serviceManager.contents.rename('before/game.ipynb', 'after/game.ipynb')");
    await page.getByRole('button', { name: 'Save as PDF' }).click();
    await page.getByText('Saved as').first().waitFor();
    expect(['before/out', 'after/out'].map((path) => existsSync(join(folder, path)))).toEqual([false, true]);
  });
});

describe('in a page without a kernel', () => {
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    browser = await openBrowser();
    page = await browser.newPage();
    page.setDefaultTimeout(PATIENCE);
  });
  afterAll(() => browser?.close());

  async function showWidget(widget: { [displaySymbol](): unknown }): Promise<void> {
    const bundle = (await widget[displaySymbol]()) as Record<string, string>;
    await page.goto('about:blank');
    await page.setContent(`<body>${bundle['text/html']}</body>`);
    await page.locator('.ql-page').waitFor();
  }

  test('a saved HTML figure has a name and two tab stops: its toolbar and its slider', async () => {
    await page.goto(pathToFileURL(await diagram.save(join(folder, 'diagram.html'))).href);
    await page.getByRole('slider').waitFor();
    expect(withoutButtons(await readTree(page, '#plot'))).toEqual([
      `image: ${diagram.alt}`,
      'toolbar: Figure tools',
    ]);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Tab');
    await expectSteps(page, page.locator('figure'));
  });

  test("the icons of a figure's toolbar are no images of their own", async () => {
    await page.goto(pathToFileURL(await chart.save(join(folder, 'icons.html'))).href);
    await page.locator('.main-svg[role=img]').waitFor();
    expect(await page.locator('.modebar-btn svg').count()).toBeGreaterThan(5);
    expect(await page.getByRole('img').count()).toBe(1);
  });

  test('a saved HTML figure shows text with dollar signs and quotation marks', async () => {
    await page.goto(pathToFileURL(await dollars.save(join(folder, 'dollars.html'))).href);
    await expectDollars(page.locator('#plot'));
  });

  test('a swipe over a saved HTML figure scrolls the page, and a mouse still zooms', async () => {
    await page.goto(pathToFileURL(await chart.save(join(folder, 'swipe.html'))).href);
    await page.addStyleTag({ content: 'body { height: 300vh; }' });
    await page.locator('.main-svg[role=img]').waitFor();
    await expectSwipeToScroll(page.locator('figure'));
  });

  test('the toolbar of a saved HTML figure downloads the same SVG as `save`', async () => {
    await page.goto(pathToFileURL(await chart.save(join(folder, 'chart.html'))).href);
    const downloaded = await downloadSvg(page.locator('figure'));
    expect(downloaded).toEqual({ name: `${chart.name}.svg`, text: await chart.svg() });
  });

  test('the download icon of a saved HTML figure has a contrast of 3:1', async () => {
    await page.goto(pathToFileURL(await chart.save(join(folder, 'icon.html'))).href);
    expect(await measureIconContrast(page.locator('figure'))).toBeGreaterThanOrEqual(3);
  });

  test('a diagram on a slide has a name, and its slider announces each step', async () => {
    const bundle = {
      [PLOT]: livePlot(diagram),
      'image/svg+xml': await diagram.svg(),
      'text/plain': diagram.alt,
    };
    const notebook = join(folder, writeOutputs('talk.ipynb', [bundle]));
    await promisify(execFile)(join(dirname(python), 'jupyter-nbconvert'), ['--to', 'slides', notebook]);
    await page.goto(pathToFileURL(join(folder, 'talk.slides.html')).href);
    await page.waitForFunction('globalThis.Reveal?.isReady()');
    await page.getByRole('slider').focus();
    await expectSteps(page, page.locator('figure'));
    expect(await readTree(page, '.picture')).toEqual([`image: ${diagram.alt}`]);
  });

  test('sliders() announces values instead of indices, and names its chart', async () => {
    await showWidget(sliders(paxosRound, { nodes: [3, 5] }, { outcomes: ['success'] }));
    const nodes = page.getByRole('slider', { name: 'nodes', exact: true });
    expect(await nodes.getAttribute('aria-valuetext')).toBe('3');
    expect(await page.getByRole('slider', { name: 'loss' }).getAttribute('aria-valuetext')).toBe('20%');
    await nodes.press('ArrowRight');
    expect(await nodes.getAttribute('aria-valuetext')).toBe('5');
    expect(await readTree(page, '.ql-sliders svg')).toEqual([
      'image: Line chart of the probability of success against message loss, for 5 nodes.',
    ]);
  });

  test('the trees of playGenerals() are named, and so is each order in them', async () => {
    await showWidget(playGenerals({ nodes: 3, depth: 1, traitors: [0] }));
    expect((await readTree(page, '.trees svg')).sort()).toEqual([
      'button: 0 said 1',
      'group: Tree of the orders that lieutenant 1 received',
      'image: 2 says that 0 said 1',
      'image: The majority is 1',
    ]);
  });

  test("a game's diagram has a name that follows the moves", async () => {
    await showWidget(challenge('lone attack'));
    const readName = async () => (await readTree(page, 'svg.lines')).join('\n');
    await page.locator('.asks').click();
    await page.locator('.said').getByText('the shortest way').waitFor();
    expect(await readName()).toBe(
      'image: Space-time diagram of 2 nodes after 0 moves. Messages: 0 delivered, 0 lost, 0 in transit.',
    );
    // A starts, two of the three messages arrive, and the last is lost.
    for (let move = 0; move < 4; move++) await page.keyboard.press('ArrowRight');
    await expect.poll(readName).toMatch(/after 4 moves\. Messages: 2 delivered, 1 lost, 0 in transit\.$/);
  });
});
