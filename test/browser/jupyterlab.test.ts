/** End-to-end tests in JupyterLab: running notebooks, using widgets, answering prompts and restarting. */
// @module-tag browser
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, strFromU8, unzipSync } from 'fflate';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { sample } from '../../src/engines/simulate/sample.js';
import { paxosRound } from '../../src/experiments/paxos/paxos.js';
import { type Cell, getSource } from '../../src/jupyter/notebook.js';
import { folder as committed, notebooks, root, runInBrowser } from '../notebooks/load-notebooks.js';
import { PATIENCE } from '../patience.js';
import { chooseByTier, runsReleaseTier } from '../support/release-tier.js';
import { readPackedFile } from '../support/releases.js';
import { type Lab, openDocument, runAllCells, startLab, waitUntilRestored } from './jupyterlab-fixture.js';
import {
  cellAt,
  choose,
  ended,
  exportAs,
  findChoice,
  listLabelled,
  openExportMenu,
  outputs,
  outputsOf,
  prompt,
  recordAnnouncements,
  run,
  save,
  start,
  withoutOutputs,
  writeNotebook,
} from './notebook-helpers.js';
import { describeRunningCells } from './running-cells.js';

const artifacts = join(root, 'artifacts');
let lab: Lab;
let folder: string;

beforeAll(async () => {
  mkdirSync(artifacts, { recursive: true });
  // Inside the project, where cells find the library.
  folder = mkdtempSync(join(artifacts, 'live-'));
  lab = await startLab(folder, { rehearse: runsReleaseTier });
});

afterAll(async () => {
  await lab?.close();
  rmSync(folder, { recursive: true, force: true });
});

/** Describes the open tabs, the outputs and the page's last errors, for a CI log that has no screenshots. */
async function describePage(page: Page): Promise<string> {
  const shown = await page
    .locator('.lm-DockPanel-tabBar li, .jp-Dialog, .jp-OutputArea-output')
    .allTextContents();
  const logged = (await page.consoleMessages()).filter((message) => message.type() === 'error');
  const errors = [...logged.map((message) => message.text()), ...(await page.pageErrors()).map(String)];
  const list = (texts: string[]) => texts.slice(-10).map((text) => `  ${text.slice(0, 200)}`);
  return ['The page shows:', ...list(shown), 'Its errors:', ...list(errors)].join('\n');
}

/** Saves a screenshot for manual inspection, whether or not the test passes. */
async function withScreenshot(page: Page, name: string, test: () => Promise<void>): Promise<void> {
  try {
    await test();
  } catch (cause) {
    throw new Error(`The step '${name}' failed. ${await describePage(page).catch(String)}`, { cause });
  } finally {
    await page.screenshot({ path: join(artifacts, `${name}.png`) });
  }
}

/** Returns the execution count of a cell that has run. */
async function readCount(page: Page, index: number): Promise<number> {
  return Number(/\d+/.exec((await prompt(page, index).textContent()) ?? '')?.[0]);
}

/** Checks that no cell failed or warned, and that each plot has visible lines or points, at a legible size. */
async function expectLegiblePlots(page: Page): Promise<void> {
  expect(await page.locator('[data-mime-type="application/vnd.jupyter.error"]').count()).toBe(0);
  expect(await page.locator('[data-mime-type="application/vnd.jupyter.stderr"]').count()).toBe(0);
  for (const plot of await page.locator('.js-plotly-plot').all()) {
    await plot.locator('.scatterlayer .trace path').first().waitFor({ state: 'attached' });
    const { width, height, scale } = await plot.evaluate((one: HTMLElement) => ({
      width: one.offsetWidth,
      height: one.offsetHeight,
      scale: one.getBoundingClientRect().width / one.offsetWidth,
    }));
    expect(width).toBeGreaterThan(300);
    expect(height).toBeGreaterThan(150);
    expect(scale).toBeGreaterThan(0.5);
  }
}

// This comes first, so that the shared kernel is still new.
test.each(runInBrowser)(
  '%s runs in JupyterLab without errors, shows every plot, and reproduces its committed outputs',
  async (name) => {
    const cells = notebooks.find(({ file }) => file === name)?.cells ?? [];
    const expected = cells
      .flatMap((cell) => cell.outputs)
      .filter(({ data }) => data?.['application/vnd.plotly.v1+json'] !== undefined).length;
    const page = await lab.open(withoutOutputs(folder, name), { kernel: 'shared' });
    const plots = page.locator('.js-plotly-plot');
    expect(await plots.count()).toBe(0);

    await withScreenshot(page, name.replace(/\.ipynb$/, ''), async () => {
      await runAllCells(page, cells.filter((cell) => cell.cell_type === 'code').length);
      await expect.poll(() => plots.count()).toBe(expected);
    });

    expect(await page.locator('.jp-NotebookPanel-toolbar .jp-Toolbar-kernelName').textContent()).toContain(
      'Quorumlab',
    );
    await expectLegiblePlots(page);
    expect(await listLabelled(page)).toEqual([]);

    await save(page);
    expect(outputsOf(join(folder, name))).toEqual(outputsOf(join(committed, name)));
  },
);

test('a state graph, a counterexample diagram and a heat map are rendered at a legible size', async () => {
  const cell = `
import { consistency, explore, heatMap, referencePaxos, show, spaceTime, stateGraph, sweep, twoGenerals } from 'quorumlab';
show(stateGraph(explore(twoGenerals({ messages: 2 }), { faults: { lose: 'any' } })));
const unsafe = referencePaxos({ leaders: 2, acceptors: 2, mutant: 'half-quorum' });
show(spaceTime(explore(unsafe, { properties: [consistency] }).properties[0].run!));
show(heatMap(sweep(twoGenerals, { messages: [1, 2], loss: [0.1, 0.5] }, { trials: 100 })));`;
  const page = await lab.open(writeNotebook(folder, 'search.ipynb', [cell]), { kernel: 'shared' });
  await withScreenshot(page, 'search', async () => {
    await run(page, 0);
    await expect.poll(() => page.locator('.js-plotly-plot').count()).toBe(3);
    await expectLegiblePlots(page);
  });
});

const slider = `
import { paxosRound, sample, widget } from 'quorumlab';
const esm = \`export default { render({ model, el }) {
  el.innerHTML = '<input type="range" min="0" max="1" step="0.1"><output></output><div></div>';
  const [input, output, picture] = el.children;
  const draw = () => {
    input.value = model.get('loss');
    output.textContent = 'loss ' + model.get('loss') + ', success ' + model.get('success');
    picture.innerHTML = model.get('svg');
    picture.title = new TextDecoder().decode(model.get('bytes'));
  };
  input.oninput = () => { model.set('loss', Number(input.value)); model.save_changes(); };
  model.on('change', draw);
  model.on('msg:custom', (content) => { el.dataset.said = content.said; model.send({ heard: content.said }); });
  draw();
} }\`;
const state = { loss: 0, success: 1, svg: '', bytes: new TextEncoder().encode('0 of 1') };
const round = widget({ esm, css: 'output { color: rgb(120, 0, 60); }', state });
round.on('loss', (loss) => {
  const { rate } = sample(paxosRound({ nodes: 5, loss }), { trials: 10_000, seed: 7 }).success;
  const bar = \`<rect width="\${300 * rate}" height="20" fill="steelblue"/>\`;
  const bytes = new TextEncoder().encode(\`loss \${loss}\`);
  round.set({ success: rate, svg: \`<svg width="300" height="20">\${bar}</svg>\`, bytes });
});
round.onMessage((content) => console.log('the page', content));
round`;

/** Returns an element's box once it is uncovered and at rest. Raw mouse events do not wait for that. */
async function measureAtRest(element: Locator) {
  await element.hover({ trial: true });
  const box = await element.boundingBox();
  if (!box) throw new Error(`${element} is not visible.`);
  return box;
}

/** Drags the slider's thumb, as a reader does. */
async function drag(page: Page, from: number, to: number): Promise<void> {
  const box = await measureAtRest(page.locator('.jp-OutputArea input[type=range]'));
  // The middle of the thumb stays inside, by half of its width.
  const at = (value: number) => box.x + 8 + value * (box.width - 16);
  await page.mouse.move(at(from), box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(at(to), box.y + box.height / 2, { steps: 5 });
  await page.mouse.up();
}

test('moving a slider recomputes in the kernel and updates the widget', async () => {
  const cells = [slider, 'round.set({ loss: 0.5 });', "round.send({ said: 'hello' });", 'round.get("loss")'];
  // Not the shared kernel: a reload may reopen the previous notebook, and only one connection receives a kernel's comms.
  const page = await lab.open(writeNotebook(folder, 'slider.ipynb', cells));
  const rate = (loss: number) =>
    sample(paxosRound({ nodes: 5, loss }), { trials: 10_000, seed: 7 }).success.rate;
  const output = page.locator('.jp-OutputArea output');
  const bar = page.locator('.jp-OutputArea svg rect');
  await withScreenshot(page, 'widget', async () => {
    await run(page, 0);
    await expect.poll(() => output.textContent()).toBe('loss 0, success 1');
    expect(await output.evaluate((one) => getComputedStyle(one).color)).toBe('rgb(120, 0, 60)');

    await drag(page, 0, 0.2);
    await expect.poll(() => output.textContent()).toBe(`loss 0.2, success ${rate(0.2)}`);
    await expect.poll(() => bar.getAttribute('width')).toBe(String(300 * rate(0.2)));
    expect(await page.locator('.jp-OutputArea [title="loss 0.2"]').count()).toBe(1);

    // The kernel sets the value.
    await run(page, 1);
    await expect.poll(() => output.textContent()).toBe(`loss 0.5, success ${rate(0.5)}`);
    expect(await page.locator('.jp-OutputArea input[type=range]').inputValue()).toBe('0.5');

    // A round trip of custom messages.
    await run(page, 2);
    await page.locator('[data-said="hello"]').waitFor();
    await outputs(page, 0).filter({ hasText: "the page { heard: 'hello' }" }).waitFor();
  });

  // After a reload, the widget shows its current state and still responds.
  await save(page);
  await page.reload();
  await withScreenshot(page, 'widget-reloaded', async () => {
    await waitUntilRestored(page);
    await expect.poll(() => output.textContent()).toBe(`loss 0.5, success ${rate(0.5)}`);
    await drag(page, 0.5, 0.4);
    await expect.poll(() => output.textContent()).toBe(`loss 0.4, success ${rate(0.4)}`);
    await run(page, 3);
    await expect.poll(() => outputs(page, 3).textContent()).toBe('0.4');
  });
});

test('moves played in the game widget are available to later cells', async () => {
  const cells = [
    `import { challenge, explain, replay } from 'quorumlab';
const game = challenge('half is enough');
game`,
    "game.moves.map(({ move }) => move).join(' ')",
    'game.run.outcomes.consistency',
  ];
  const page = await lab.open(writeNotebook(folder, 'play.ipynb', cells), { kernel: 'shared' });
  /** The kernel writes the caption of the stored output. */
  const readCaption = () =>
    page.evaluate("jupyterapp.shell.currentWidget.model.toJSON().cells[0].outputs[0].data['text/plain']");
  await withScreenshot(page, 'play', async () => {
    await run(page, 0);
    await page.locator('.ql-game .choice .go').first().click();
    await page.locator('.ql-game .lose:visible').first().click();
    await page.locator('.ql-game .said').filter({ hasText: 'is lost' }).waitFor();
    await expect.poll(readCaption).toContain('Moves played: 2');
    // Keys must not reach JupyterLab, where x would cut the cell.
    await page.keyboard.press('ArrowLeft');
    // JupyterLab holds a widget's update back until the kernel has handled the previous one, so a cell could overtake it.
    await expect.poll(readCaption).toContain('Moves played: 1');
    // Shortcuts must reach it, although the board has the focus.
    await page.evaluate(
      'jupyterapp.commands.commandExecuted.connect((_, { id }) => { globalThis.commands = [...(globalThis.commands ?? []), id]; })',
    );
    await page.keyboard.press('ControlOrMeta+s');
    await expect.poll(() => page.evaluate('globalThis.commands')).toContain('docmanager:save');
    await run(page, 1);
    await expect.poll(() => outputs(page, 1).textContent()).toBe("'start'");
    await page.locator('.ql-game .asks').click();
    await page
      .locator('.ql-game .said')
      .filter({ hasText: 'Yes, the shortest way takes 9 more moves' })
      .waitFor();
    await page.keyboard.press('End');
    await page
      .locator('.ql-game .ended')
      .filter({ hasText: 'You won in 10 moves, the fewest possible' })
      .waitFor();
    await run(page, 2);
    await expect.poll(() => outputs(page, 2).textContent()).toBe('false');
  });
});

test('cells are queued while the kernel starts, and widgets work after a slow start or without a kernel', async () => {
  const file = writeNotebook(folder, 'next-day.ipynb', [
    "import { challenge, playGenerals, sliders, twoGenerals } from 'quorumlab';\nchallenge('lone attack')",
    'playGenerals({ nodes: 3, depth: 1, traitors: [2] })',
    'sliders(twoGenerals, { messages: [2] })',
  ]);
  const page = await lab.start();
  // anywidget's limit expires at once, as if the page had been busy for 2 s.
  await page.evaluate(`globalThis.timeout = AbortSignal.timeout;
    AbortSignal.timeout = (ms) => timeout.call(AbortSignal, ms === 2000 ? 0 : ms)`);
  let release = (): void => {};
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/api/sessions?*', async (route) => {
    if (route.request().method() === 'POST') await held;
    await route.continue();
  });
  await openDocument(page, file);
  await cellAt(page, 0).locator('.cm-content').click();
  await cellAt(page, 0).locator('.cm-focused').waitFor();
  for (const index of [0, 1, 2]) {
    await page
      .locator(`.jp-CodeCell.jp-mod-active:has-text("${['lone attack', 'depth', 'messages'][index]}")`)
      .waitFor();
    await page.keyboard.press('Shift+Enter');
    await prompt(page, index).filter({ hasText: '[*]' }).waitFor();
  }
  release();
  await ended(page, 2);
  await page.unrouteAll({ behavior: 'wait' });
  expect(await prompt(page, 2).textContent()).toBe('[3]:');

  const game = page.locator('.ql-game:visible').first();
  const click = (label: string, button = '.go') =>
    game.locator('.choice', { hasText: label }).first().locator(button).click();
  await click('start');
  await game.locator('.said', { hasText: 'General A starts' }).waitFor();
  await page.evaluate('AbortSignal.timeout = timeout');
  // The limit really has expired: anywidget's own handler rejects messages.
  const delivery = page.evaluate(`(async () => {
    const [view] = jupyterapp.shell.currentWidget.content.widgets[0].outputArea.widgets[0].widgets[1].widgets;
    await view._view.model._handle_comm_msg({ content: { data: {} } });
  })()`);
  await expect(delivery).rejects.toThrow('Failed to initialize model');
  await expect
    .poll(() => page.evaluate('JSON.stringify(jupyterapp.shell.currentWidget.model.toJSON().cells[0])'))
    .toContain('image/svg+xml');

  await save(page);
  await page.evaluate('jupyterapp.shell.currentWidget.sessionContext.shutdown()');
  const win = async (): Promise<void> => {
    await game.locator('.said', { hasText: 'General A starts' }).waitFor();
    await game.locator('.asks').click();
    await game.locator('.said', { hasText: 'the shortest way takes 3 more moves' }).waitFor();
    await page.keyboard.press('End');
    await game.locator('.ended', { hasText: 'You won in 4 moves, the fewest possible' }).waitFor();
  };
  await page.locator('.jp-RenderedHTML .ql-game').waitFor();
  await win();

  await save(page);
  await openDocument(page, file, { kernelPreference: { shouldStart: false, canStart: false } });
  await withScreenshot(page, 'next-day', () => game.locator('.won').waitFor());
  await page.locator('.ql-generals .told').click();
  await page.locator('.ql-generals .won').waitFor();
  await page.locator('.ql-sliders input').first().fill('50');
  await page.locator('.ql-sliders', { hasText: /25\s?%/ }).waitFor();
  await save(page);

  // A game that release d3982ea saved, in a notebook with a new kernel.
  const old = JSON.parse(
    strFromU8(gunzipSync(readFileSync(join(root, 'test/stored/d3982ea/game-output.json.gz')))),
  );
  await openDocument(page, file);
  await page.locator('.jp-Toolbar-kernelName:has-text("Quorumlab")').waitFor();
  await page.evaluate(
    `jupyterapp.shell.currentWidget.model.cells.get(0).outputs.fromJSON([${JSON.stringify(old)}])`,
  );
  await page.locator('.ql-game.unplayed').waitFor();
  await click('start');
  await click('Propose', '.lose');
  await game.locator('.said', { hasText: 'is lost' }).waitFor();
});

test('a report exported from the menu shows the name that the student typed into the notebook', {
  tags: ['release'],
}, async () => {
  const file = writeNotebook(folder, 'named.ipynb', ['1']);
  const notebook = JSON.parse(readFileSync(join(folder, file), 'utf8'));
  const source = '**Name:** *Write your name here.*';
  notebook.cells.unshift({ cell_type: 'markdown', id: 'name', metadata: {}, source });
  writeFileSync(join(folder, file), JSON.stringify(notebook));
  const page = await lab.open(file, { kernel: 'shared' });
  await run(page, 0);
  await page.locator('.jp-MarkdownCell:visible .jp-RenderedMarkdown').dblclick();
  await page.locator('.jp-MarkdownCell:visible .cm-content').fill('**Name:** Ada Lovelace');

  const word = unzipSync((await exportAs(page, 'Word')).bytes);
  expect(strFromU8(word['word/document.xml'] as Uint8Array)).toMatch(/"Subtitle"[^A]*Ada Lovelace/);
  expect((await exportAs(page, 'PDF')).bytes.toString('latin1')).toMatch(/\/Author\s*\(Ada Lovelace\)/);
});

test("the export menu offers a PDF of the student's answers, without the chapter's text", async () => {
  const file = '04-two-generals.ipynb';
  const notebook = JSON.parse(readFileSync(join(committed, file), 'utf8'));
  // CI omits the sections before the assignments, which take seconds to render.
  const cells: Cell[] = notebook.cells;
  const assignments = cells.findIndex((cell) => getSource(cell).startsWith('## Assignments'));
  notebook.cells = cells.slice(chooseByTier({ ci: assignments, release: 0 }));
  notebook.cells.push({ cell_type: 'markdown', id: 'mine', metadata: {}, source: '## My own findings' });
  writeFileSync(join(folder, `my ${file}`), JSON.stringify(notebook));
  const page = await lab.open(`my ${file}`, { kernel: 'shared' });

  const { name, bytes } = await exportAs(page, 'PDF of my answers');
  expect(name).toBe('my 04-two-generals-answers.pdf');
  const bookmarks = bytes
    .toString('latin1')
    .match(/\/Title\s*\(.*?\)/g)
    ?.join();
  expect(bookmarks).toContain('My own findings');
  expect(JSON.stringify(notebook)).toContain('## Summary');
  expect(bookmarks).not.toContain('Summary');
});

/** The tests cannot read a PDF's text, so they ask for the same report of the saved file as HTML. */
function reportAsHtml(file: string, ...flags: string[]): { html: string; warnings: string } {
  const out = join(folder, 'report.html');
  const command = [join(root, 'dist/cli/main.js'), 'report', join(folder, file), '--out', out, ...flags];
  const { stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  return { html: readFileSync(out, 'utf8'), warnings: stderr };
}

test('the table of my answers counts a tick only until its answer is changed', async () => {
  const answer =
    "import { check } from 'quorumlab';\ncheck.allRecorded((n, loss) => (1 - loss) ** (n * (n - 1)))";
  const file = writeNotebook(folder, 'changed.ipynb', [answer]);
  const page = await lab.open(file, { kernel: 'shared' });
  const exportTotal = async (): Promise<string | undefined> => {
    await exportAs(page, 'PDF of my answers');
    return /Total.*?(\d+ of \d+)/s.exec(reportAsHtml(file, '--answers').html)?.[1];
  };
  await run(page, 0);
  expect(await exportTotal()).toBe('2 of 2');
  await cellAt(page, 0).locator('.cm-content').fill(answer.replace('n - 1', 'n + 1'));
  expect(await exportTotal()).toBe('0 of 2');
});

test('a report of a file that was saved while its last cell ran warns, and has no placeholder', async () => {
  const file = writeNotebook(folder, 'running.ipynb', [
    `import { compare, lossCurve, paxosRound, show } from 'quorumlab';
show(lossCurve(compare(paxosRound, { nodes: 3, loss: [0, 0.2, 0.4] }, { trials: 200, workers: 1 })));
console.log('first ' + 'half');
for (;;);`,
  ]);
  const page = await lab.open(file, { kernel: 'shared' });
  await start(page, 0);
  await expect.poll(() => readFileSync(join(folder, file), 'utf8')).toContain('first half');
  const { html, warnings } = reportAsHtml(file);
  await choose(page, 'Kernel', 'kernelmenu:interrupt');
  await ended(page, 0);
  expect(warnings).toMatch(/cell 1.*still running when the notebook was saved/);
  expect(html).not.toContain('Rendering…');
});

test("a student's widget state is saved, and the export menu includes it in reports", async () => {
  const file = writeNotebook(folder, 'my report é.ipynb', [
    "import { challenge, markdown, playGenerals, sliders, twoGenerals } from 'quorumlab';\nchallenge('lone attack')",
    'playGenerals({ nodes: 3, depth: 1, traitors: [2] })',
    'sliders(twoGenerals, { messages: [2] })',
    String.raw`markdown('$\\nosuchcommand$')`,
  ]);
  const page = await lab.open(file, { kernel: 'shared' });
  /** Saves, and returns one representation of the output of a cell. */
  const saved = async (cell: number, type: string): Promise<string> => {
    await save(page);
    const { cells } = JSON.parse(readFileSync(join(folder, file), 'utf8'));
    return cells[cell].outputs[0].data[type]?.join('') ?? '';
  };
  const picture = (cell: number) => expect.poll(() => saved(cell, 'image/svg+xml'), { interval: 500 });

  await run(page, 0);
  await page.locator('.ql-game .asks').click();
  await page
    .locator('.ql-game .said')
    .filter({ hasText: 'Yes, the shortest way takes 4 more moves' })
    .waitFor();
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => saved(0, 'text/plain')).toContain('Moves played: 1.');
  await picture(0).toContain('Propose');
  // Storing the picture has not rebuilt the widget: it still has the focus and the remaining moves.
  await page.keyboard.press('End');
  await picture(0).toContain('decides to attack');
  await run(page, 1);
  await page.locator('.ql-generals .told').click();
  await picture(1).toContain('Lieutenant 1 retreats');
  await run(page, 2);
  await page.locator('.ql-sliders input').first().fill('50');
  // Both attack only if both messages arrive.
  await expect.poll(() => saved(2, 'text/plain')).toContain('both 25%');
  await picture(2).toContain('Message loss');

  const entries = await openExportMenu(page);
  expect(await entries.allTextContents()).toEqual([
    'PDF',
    'PDF of my answers',
    'Word',
    'HTML',
    'Markdown',
    'Reveal.js Slides',
    'Executable Script',
  ]);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');

  const pdf = await exportAs(page, 'PDF');
  expect(pdf.name).toBe('my report é.pdf');
  expect(pdf.bytes.toString('latin1')).toMatch(/^%PDF-.*%%EOF\s*$/s);
  const html = (await exportAs(page, 'HTML')).bytes.toString();
  expect(html.match(/<figure>/g)).toHaveLength(3);
  expect(html).toContain('Moves played: 4');
  expect(html).not.toContain('data-ql-');
  const archive = unzipSync((await exportAs(page, 'Markdown')).bytes);
  expect(Object.keys(archive).filter((name) => name.endsWith('.svg'))).toHaveLength(3);
  expect(strFromU8(archive['my report é.md'] as Uint8Array)).not.toContain('<script');
  expect((await exportAs(page, 'Reveal.js Slides')).bytes.toString()).not.toContain('src="https:');

  // With a warning, the file is still downloaded, and a tab names the cell.
  await run(page, 3);
  const word = unzipSync((await exportAs(page, 'Word')).bytes);
  expect(strFromU8(word['word/document.xml'] as Uint8Array)).toContain('Moves played: 4');
  const tab = page.context().pages().at(-1) as Page;
  expect(await tab.locator('li').textContent()).toMatch(/cell 4.*nosuchcommand/i);
  await tab.close();
});

describe('in a browser that, like WebKit, blocks a tab that is opened after a save, until the next click or key', () => {
  let page: Page;
  const findOffer = () => page.getByRole('dialog', { name: /Export blocked.ipynb.*blocked the tab/ });
  const edit = (source: string) =>
    page.evaluate(
      `jupyterapp.shell.currentWidget.model.cells.get(0).sharedModel.setSource(${JSON.stringify(source)})`,
    );

  const toggleAutosave = () => page.evaluate("jupyterapp.commands.execute('docmanager:toggle-autosave')");

  beforeAll(async () => {
    page = await lab.open(writeNotebook(folder, 'blocked.ipynb', ['1']), { kernel: 'shared' });
    // Each export has to come before its edit is saved.
    await toggleAutosave();
    await page.evaluate(`{
      const { open } = (window.unrestricted = { open: window.open });
      let hasGesture = false;
      for (const type of ['mouseup', 'keydown']) addEventListener(type, () => (hasGesture = true), true);
      jupyterapp.shell.currentWidget.context.saveState.connect(() => (hasGesture = false));
      window.open = (...args) => (hasGesture ? open(...args) : null);
    }`);
  });
  afterAll(async () => {
    await page.evaluate('void Object.assign(window, unrestricted)');
    await toggleAutosave();
  });

  test('an export after an edit offers a button that has the focus, and a saved notebook needs none', async () => {
    await edit('const edited = 2;');
    const exported = exportAs(page, 'Executable Script');
    await findOffer().locator('button:focus', { hasText: 'Export' }).waitFor();
    await page.keyboard.press('Enter');
    expect(String((await exported).bytes)).toContain('const edited = 2;');

    expect(String((await exportAs(page, 'Executable Script')).bytes)).toContain('const edited = 2;');
    expect(await findOffer().count()).toBe(0);
  });

  test('the offer stays after a click beside it, until it is declined', async () => {
    await edit('const edited = 3;');
    await (await openExportMenu(page)).getByText('PDF', { exact: true }).click();
    await findOffer().waitFor();
    await page.mouse.click(5, 500);
    await findOffer().getByRole('button', { name: 'Cancel' }).click();
    await findOffer().waitFor({ state: 'detached' });
  });

  test("the button's tab has the export's options and warnings, and no access to JupyterLab", async () => {
    const output = {
      output_type: 'display_data',
      metadata: {},
      data: { 'text/markdown': '$\\nosuchcommand$' },
    };
    await page.evaluate(
      `jupyterapp.shell.currentWidget.model.cells.get(0).outputs.fromJSON([${JSON.stringify(output)}])`,
    );
    await edit('const edited = 4;');
    const exported = exportAs(page, 'HTML');
    await findOffer().getByRole('button', { name: 'Export' }).click();
    expect((await exported).name).toBe('blocked.html');
    const tab = page.context().pages().at(-1) as Page;
    expect(await tab.locator('li').textContent()).toMatch(/cell 1.*nosuchcommand/i);
    expect(new URL(tab.url()).searchParams.get('sanitize_html')).toBe('true');
    expect(await tab.evaluate('window.opener')).toBeNull();
    await tab.close();
  });
});

test("an error in a widget's module is shown in its output area", async () => {
  const made = (name: string, esm: string) =>
    `import { widget as ${name} } from 'quorumlab';\n${name}({ esm: ${JSON.stringify(esm)}, state: {} })`;
  const cells = [
    made('a', "export default { render() { throw new RangeError('no such node'); } }"),
    made('b', 'export default { render( }'),
    made('c', "export default async () => ({ render({ el }) { el.textContent = 'a function, drawn'; } })"),
    made('d', 'export default {}'),
  ];
  const page = await lab.open(writeNotebook(folder, 'mistakes.ipynb', cells), { kernel: 'shared' });
  await withScreenshot(page, 'widget-mistakes', async () => {
    for (const i of cells.keys()) await run(page, i);
    const failed = "This widget's module failed in the page: ";
    await outputs(page, 0)
      .filter({ hasText: `${failed}RangeError: no such node` })
      .waitFor();
    await outputs(page, 1)
      .filter({ hasText: `${failed}SyntaxError: ` })
      .waitFor();
    await outputs(page, 2).filter({ hasText: 'a function, drawn' }).waitFor();
    await outputs(page, 3)
      .filter({ hasText: `${failed}TypeError: render is not a function` })
      .waitFor();
  });
});

test('prompt() shows an input box, resumes the cell when answered, and can be interrupted', async () => {
  const ask = "const name = prompt('Who proposes?'); name + ' proposes'";
  const page = await lab.open(writeNotebook(folder, 'prompt.ipynb', [ask, '6 * 7']), { kernel: 'shared' });
  const question = page.locator('.jp-Stdin');
  await withScreenshot(page, 'prompt', async () => {
    await start(page, 0);
    await question.waitFor();
    expect(await question.locator('.jp-Stdin-prompt').textContent()).toContain('Who proposes?');
    await question.locator('input').fill('node 3');
    await page.keyboard.press('Enter');
    await outputs(page, 0).filter({ hasText: 'node 3 proposes' }).waitFor();
  });
  await start(page, 0);
  await question.waitFor();
  await withScreenshot(page, 'prompt-interrupted', async () => {
    await choose(page, 'Kernel', 'kernelmenu:interrupt');
    await outputs(page, 0).filter({ hasText: 'Interrupted' }).waitFor();
    // JupyterLab keeps the input box, as it does for Python. A late answer is harmless.
    await question.locator('input').fill('late');
    await page.keyboard.press('Enter');
    // The error is shown before the cell ends, and a cell that is sent in between is aborted with it.
    await ended(page, 0);
    await run(page, 1);
    await expect.poll(() => outputs(page, 1).textContent()).toBe('42');
  });
});

describe('in a notebook that is stopped', () => {
  let page: Page;
  beforeAll(async () => {
    page = await lab.open(writeNotebook(folder, 'stopped.ipynb', ['']), { kernel: 'shared' });
  });

  describeRunningCells(() => page, 'PDF');
});

test('an output is labelled when a line behind it changes, also in a new kernel, until it is made again', async () => {
  const cells = ['const size = 2;', 'console.log(size);', '3 * size', "'unrelated'", 'console.log(1);'];
  const file = writeNotebook(folder, 'outdated.ipynb', cells);
  let page = await lab.open(file, { kernel: 'shared' });
  await runAllCells(page, cells.length);
  // The display that carries the stamp of printed text takes no space.
  const measureText = async () => (await cellAt(page, 4).locator('.jp-OutputArea').boundingBox())?.height;
  const height = await measureText();
  const text = 'jupyterapp.shell.currentWidget.content.widgets[4].model.outputs';
  expect(await page.evaluate(`${text}.get(1).data`)).toEqual({});
  await page.evaluate(`${text}.remove(1)`);
  expect(await measureText()).toBe(height);

  await cellAt(page, 0).locator('.cm-content').fill('const size = 5;');
  expect(await listLabelled(page)).toEqual([]);
  await cellAt(page, 3).locator('.cm-content').click();
  await expect.poll(() => listLabelled(page)).toEqual([1, 2]);
  expect(await cellAt(page, 1).getByRole('note').textContent()).toMatch(
    /^Out of date\..*Run this cell again/,
  );
  await save(page);
  expect(readFileSync(join(folder, file), 'utf8')).not.toContain('Out of date');

  copyFileSync(join(folder, file), join(folder, 'next-day.ipynb'));
  page = await lab.open('next-day.ipynb');
  await expect.poll(() => listLabelled(page)).toEqual([1, 2]);
  await start(page, 2);
  await outputs(page, 2).filter({ hasText: '15' }).waitFor();
  await expect.poll(() => listLabelled(page)).toEqual([1]);
  const report = (await exportAs(page, 'HTML')).bytes.toString();
  expect(report.match(/Out of date/g)).toHaveLength(1);

  await cellAt(page, 0).locator('.cm-content').fill('const size = 2; // as before');
  await page.keyboard.press('Escape');
  await expect.poll(() => listLabelled(page)).toEqual([2]);
});

test('an output created with newDisplay() is updated in place, even from another cell', async () => {
  const cell = `
import { html, newDisplay } from 'quorumlab';
const place = newDisplay();
console.log('below');
for (let done = 1; done <= 20; done++) {
  place.update(html(\`<b>\${done} of 20</b>\`));
  await new Promise((resume) => setTimeout(resume, 20));
}`;
  const page = await lab.open(
    writeNotebook(folder, 'display.ipynb', [cell, 'place.update("from another cell")']),
    { kernel: 'shared' },
  );
  await withScreenshot(page, 'display', async () => {
    await run(page, 0);
    await expect.poll(() => outputs(page, 0).allInnerTexts()).toEqual(['below\n', '20 of 20']);
    await run(page, 1);
    await expect.poll(() => outputs(page, 0).allInnerTexts()).toEqual(['below\n', 'from another cell']);
    expect(await outputs(page, 1).count()).toBe(0);
  });
});

test('the page stays responsive after a cell prints 200,000 lines', { tags: ['release'] }, async () => {
  const cells = ["for (let i = 0; i < 200_000; i++) console.log('line', i);", '6 * 7'];
  const page = await lab.open(writeNotebook(folder, 'lines.ipynb', cells), { kernel: 'shared' });
  await withScreenshot(page, 'lines', async () => {
    await run(page, 0);
    await outputs(page, 0).filter({ hasText: 'line 0\nline 1\n' }).waitFor();
    await cellAt(page, 1).locator('.cm-content').click();
    await cellAt(page, 1).locator('.cm-focused').waitFor();
    await page.keyboard.press('End');
    await page.keyboard.type(' + 1');
    await page.keyboard.press('Control+Enter');
    await outputs(page, 1).filter({ hasText: '43' }).waitFor();
  });
});

test('a screen reader is told each verdict with its points, also when it repeats, and an error', async () => {
  const cells = [
    `import { check, show } from 'quorumlab';
console.log('not announced');
show(check.clusterPlan(() => ({ forCrashes: 9, forTraitors: 13, percent: 24 })));
check.clusterPlan(() => ({ forCrashes: 8, forTraitors: 12, percent: 24 }));`,
    "throw new RangeError('too few nodes\\nsecond line');",
  ];
  const page = await lab.open(writeNotebook(folder, 'announced.ipynb', cells), { kernel: 'shared' });
  const listAnnounced = await recordAnnouncements(page);
  const verdicts = [
    expect.stringMatching(/^right \(assignment S\.1, 3 of 3 points\)\. All three/),
    expect.stringMatching(
      /^partly right \(assignment S\.1, 1 of 3 points\)\. .*forCrashes is not 8.*forTraitors is not 12/,
    ),
  ];
  await start(page, 0);
  await expect.poll(listAnnounced).toEqual(verdicts);
  await choose(page, 'Run', 'runmenu:run-all');
  await expect.poll(listAnnounced).toEqual([...verdicts, ...verdicts, 'RangeError: too few nodes']);
});

test('a screen reader is told each warning once, whether it is printed or part of a result', async () => {
  const cells = [
    `import { curve } from 'quorumlab';
console.log('Warning: only printed');
console.error('no warning');
curve([{ nodes: 3, rate: 50 }, { nodes: 5, rate: 60 }], { x: 'nodes', y: 'rate', percent: true });`,
    `console.warn('Warning: too few trials.\\n  Use more.');
console.warn('Warning: repeated.');
({ [Symbol.for('Jupyter.display')]: () => ({ 'text/plain': 'A result.\\nWarning: repeated.\\nWarning: only in the result.' }) });`,
    `import { paxos, sample } from 'quorumlab';
[3, 5].map((nodes) => sample(paxos({ nodes, loss: 0.2 }), { trials: 20, limits: { events: 8 } }));`,
    'for (let i = 1; i <= 7; i++) console.warn("Warning: number " + i + ".");',
  ];
  const page = await lab.open(writeNotebook(folder, 'warned.ipynb', cells), { kernel: 'shared' });
  const listAnnounced = await recordAnnouncements(page);
  await choose(page, 'Run', 'runmenu:run-all');
  await expect
    .poll(listAnnounced)
    .toEqual([
      expect.stringMatching(/^Warning: With `percent`, .* Or remove that option\.$/),
      'Warning: too few trials. Use more.',
      'Warning: repeated.',
      'Warning: only in the result.',
      expect.stringMatching(/^Warning: \d+ of 20 trials were cut off/),
      expect.stringMatching(/^Warning: All 20 trials were cut off/),
      ...[1, 2, 3, 4, 5].map((i) => `Warning: number ${i}.`),
      "The cell's output has 7 warnings in all.",
    ]);
});

describe('a guess', () => {
  /** Returns a guess whose judge is the cell at `judge`. */
  const createGuess = (name: string, judge: number, choices?: unknown[]) => ({
    source: `const ${name} = null; // yours`,
    metadata: { quorumlab: { choices, judgedBy: `cell-${judge}` } },
  });
  const createJudge = (...args: string[]) => `import { guessed } from 'quorumlab';\nguessed(${args.join()});`;
  const CELLS = 'jupyterapp.shell.currentWidget.model.sharedModel';
  const openCells = (file: string, cells: Parameters<typeof writeNotebook>[2]) =>
    lab.open(writeNotebook(folder, file, cells), { kernel: 'shared' });

  test('of each kind is answered by a click, by the keyboard or by typing, and its verdict is announced', async () => {
    const quoted = "it's\n'; throw 1; '";
    const page = await openCells('guesses.ipynb', [
      createGuess('word', 1, ['yes', 'no', quoted, ['no choice']]),
      createJudge('word', "'no'"),
      createGuess('few', 3, [0, 1, 2]),
      createJudge('few', '0'),
      createGuess('share', 5, [0, 0.5, 1]),
      createJudge('share', '0.53', "{ unit: '%' }"),
      createGuess('count', 7),
      createJudge('count', '20'),
    ]);
    const listAnnounced = await recordAnnouncements(page);
    const expectVerdict = async (judge: number, verdict: string) => {
      await expect.poll(async () => (await listAnnounced()).at(-1)).toBe(verdict);
      expect(await outputs(page, judge).last().textContent()).toBe(verdict);
    };

    await findChoice(cellAt(page, 0), 'yes').click();
    await expectVerdict(1, 'Not so: you said yes, and it is no.');
    expect(await page.evaluate(`${CELLS}.cells[0].source`)).toBe("const word = 'yes'; // yours");
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expectVerdict(1, 'Right: it is no.');
    expect(await page.locator('.ql-choices [aria-pressed="true"]').allTextContents()).toEqual(['no']);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Space');
    await expect.poll(() => outputs(page, 1).textContent()).toContain(`you said ${quoted}, and`);
    expect(await cellAt(page, 0).locator('.ql-choices button').count()).toBe(3);

    await findChoice(cellAt(page, 2), '0').click();
    await expectVerdict(3, 'Right: it is 0.');
    await findChoice(cellAt(page, 4), '0.5').click();
    await expectVerdict(5, 'Close: you said 50.0%, and it is 53.0%.');
    await page.evaluate(`${CELLS}.cells[6].setSource('const count = 5 // yours')`);
    await start(page, 6);
    await expectVerdict(7, 'Not so: you said 5, and it is 20.');
  });

  test('that 1.11.0 stored has its buttons, also in a second view, and gets a verdict of the same form', async () => {
    const stored = readPackedFile<{ outputs: { metadata: object }[] }[]>(
      'e9f1177c',
      'guess-notebook.json.gz',
    );
    const file = writeNotebook(folder, 'stored-guess.ipynb', []);
    writeFileSync(join(folder, 'stored-guess.ipynb'), JSON.stringify(stored));
    const page = await lab.open(file, { kernel: 'shared' });
    const listAnnounced = await recordAnnouncements(page);
    const pressed = page.locator('.ql-choices [aria-pressed="true"]');
    await expect.poll(() => pressed.allTextContents()).toEqual(['yes']);

    await findChoice(cellAt(page, 0), 'no').click();
    await expect.poll(listAnnounced).toEqual(['Right: it is no.']);
    expect(await page.evaluate(`${CELLS}.cells[1].outputs[0].metadata`)).toMatchObject(
      stored.cells![1]!.outputs[0]!.metadata,
    );

    await page.evaluate("void jupyterapp.commands.execute('docmanager:clone')");
    await expect.poll(() => pressed.allTextContents()).toEqual(['no', 'no']);
  });

  test('runs only its judge: not while it is empty or below the judge, and not twice in Run All', async () => {
    const page = await openCells('judges.ipynb', [
      createGuess('bit', 2, [0, 1]),
      "'a cell of the student';",
      createJudge('bit', '1'),
      "'the end';",
    ]);
    const listAnnounced = await recordAnnouncements(page);
    const listRun = () =>
      page.evaluate(`${CELLS}.cells.filter((cell) => cell.execution_count !== null).map(({ id }) => id)`);
    // The kernel runs cells in order, so the last one shows that nothing else is pending.
    const runLast = async () => {
      await page.evaluate(`${CELLS}.cells[3].execution_count = null`);
      await run(page, 3);
    };

    await run(page, 0);
    await runLast();
    expect(await listRun()).toEqual(['cell-0', 'cell-3']);

    await findChoice(cellAt(page, 0), '1').click();
    await ended(page, 2);
    expect(await listRun()).toEqual(['cell-0', 'cell-2', 'cell-3']);

    const before = await readCount(page, 2);
    await page.evaluate("jupyterapp.commands.execute('notebook:run-all-cells')");
    await runLast();
    expect(await readCount(page, 3)).toBe(before + 5);

    await page.evaluate('jupyterapp.shell.currentWidget.content.moveCell(0, 2)');
    await findChoice(cellAt(page, 2), '0').click();
    await expect.poll(() => readCount(page, 2)).toBe(before + 6);
    await runLast();
    expect(await readCount(page, 3)).toBe(before + 7);
    expect(await listAnnounced()).toEqual(['Right: it is 1.', 'Right: it is 1.']);
  });
});

test('an error is shown in colour, with its source line and a caret', async () => {
  const cells = [
    "function promised(round: number): number {\n  if (round > 2) throw new RangeError('no such round');\n  return round;\n}",
    'const rounds = [1, 2, 3];\nrounds.map(promised)',
    "const loss: number = '20 %';",
    "console.error('a warning'); throw new Error('outer', { cause: new TypeError('inner') });",
  ];
  const page = await lab.open(writeNotebook(folder, 'errors.ipynb', cells), { kernel: 'shared' });
  await run(page, 0);
  const count = await readCount(page, 0);
  await withScreenshot(page, 'errors', async () => {
    for (const i of [1, 2, 3]) await run(page, i);
    const error = outputs(page, 1);
    await expect.poll(() => error.textContent()).toContain('RangeError: no such round');
    await expect.poll(() => error.textContent()).toContain(`Cell [${count}], line 2`);
    await expect.poll(() => error.textContent()).toMatch(/\n *\| +\^/);
    // The error's name is coloured, and no escape sequence is left.
    const name = error.locator('.ansi-red-fg, .ansi-red-intense-fg').first();
    expect(await name.textContent()).toBe('RangeError');
    expect(await error.textContent()).not.toMatch(/\[\d+m/);
    await expect
      .poll(() => outputs(page, 2).textContent())
      .toContain("Type 'string' is not assignable to type 'number'");
    await expect.poll(async () => (await outputs(page, 3).allInnerTexts()).join('\n')).toContain('inner');
  });
});

test("a diagram's slider steps through the run with one sentence per step", async () => {
  const cell = `
import { run, spaceTime, twoGenerals } from 'quorumlab';
spaceTime(run(twoGenerals({ messages: 2, loss: 0 }), { lose: [2] }))`;
  const page = await lab.open(writeNotebook(folder, 'steps.ipynb', [cell]), { kernel: 'shared' });
  await withScreenshot(page, 'steps', async () => {
    await run(page, 0);
    const sentence = page.locator('.jp-OutputArea .step-slider output');
    await sentence.filter({ hasText: /^4 steps$/ }).waitFor();
    const rail = page.locator('.jp-OutputArea .step-slider input');
    const clickRail = async (share: number): Promise<void> => {
      const box = await measureAtRest(rail);
      await page.mouse.click(box.x + 1 + share * (box.width - 2), box.y + box.height / 2);
    };
    await clickRail(0);
    await sentence.filter({ hasText: '1. Node 0 starts and sends Propose(number 1) to node 1.' }).waitFor();
    // The slider has five positions: four steps, and the whole run.
    await clickRail(0.75);
    await sentence.filter({ hasText: '4. The message Acknowledge(number 2)' }).waitFor();
  });
});

test('a figure shrinks to fit a narrow window, and downloads as a high-resolution PNG named after the figure', async () => {
  const cell = `
import { Figure } from 'quorumlab';
const data = [{ x: [0, 1, 2], y: [1, 3, 2], text: ['first', 'second', 'third'], hoverinfo: 'text' }];
new Figure({ name: 'my-plot', data, layout: { width: 640, height: 400 }, alt: '', caption: '', rows: [] })`;
  const page = await lab.open(writeNotebook(folder, 'narrow.ipynb', [cell, '']), { kernel: 'shared' });
  const measure = (selector: string) =>
    page
      .locator(selector)
      .first()
      .evaluate((one) => one.getBoundingClientRect().toJSON() as DOMRect);
  await run(page, 0);
  await page.locator('.scatterlayer .point').first().waitFor();
  await withScreenshot(page, 'narrow', async () => {
    for (const width of [820, 700]) {
      await page.setViewportSize({ width, height: 900 });
      // JupyterLab lays out its panels over several frames, and the figure follows each of them.
      await vi.waitFor(async () => {
        const paper = await measure('.svg-container');
        const area = await measure('.jp-OutputArea');
        expect(paper.right).toBeLessThan(width);
        expect(paper.width / paper.height).toBeCloseTo(640 / 400);
        expect(area.height - paper.height).toBeLessThan(30);
      }, PATIENCE);
    }
    await measureAtRest(page.locator('.svg-container'));
    const point = await measure('.scatterlayer .point:last-child');
    await page.mouse.move(point.x + point.width / 2, point.y + point.height / 2);
    await page.locator('.hoverlayer').getByText('third').waitFor();
  });
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.click('.modebar-btn[data-title^="Download plot as a PNG"]'),
  ]);
  expect(download.suggestedFilename()).toBe('my-plot.png');
  const png = readFileSync(await download.path());
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([3 * 640, 3 * 400]);
  await page.setViewportSize({ width: 1280, height: 900 });
  await expect.poll(async () => (await measure('.svg-container')).width).toBe(640);
});

test("feedback typesets the teacher's mathematics, and shows the student's text as it is", async () => {
  writeNotebook(folder, 'mathematics.ipynb', [
    `import { assignment, check } from 'quorumlab';
assignment<string>({
  name: 'least',
  points: 1,
  checks: (answer) => 'You said: ' + answer,
  mistakes: [{ when: () => true, message: 'You need $n > 3f$.' }],
  hints: ['Recall that $f < n/3$.'],
});
check.least('from $5 to $9');`,
  ]);
  const page = await lab.open('mathematics.ipynb', { kernel: 'shared' });
  await run(page, 0);
  await withScreenshot(page, 'mathematics', async () => {
    const output = page.locator('.jp-OutputArea-output');
    await expect.poll(() => output.locator('mjx-container').count()).toBe(2);
    await output.getByText('Hint 1').click();
    await output.locator('details mjx-container').waitFor();
    expect(await output.textContent()).toContain('You said: from $5 to $9');
  });
});

// This comes last, because the tests after it would have to load the library into the shared kernel again.
test('Restart Kernel and Run All Cells starts a new process and resets the execution counts', async () => {
  const cells = ['const born = process.pid;', 'console.log(born === process.pid, process.pid)'];
  const page = await lab.open(writeNotebook(folder, 'restart.ipynb', cells), { kernel: 'shared' });
  await run(page, 0);
  const count = await readCount(page, 0);
  await run(page, 1);
  // JupyterLab adds an output's element first, and its text in a later animation frame.
  const before = await outputs(page, 1).filter({ hasText: /\d/ }).textContent();
  await run(page, 1);
  await expect.poll(() => prompt(page, 1).first().textContent()).toBe(`[${count + 2}]:`);
  await choose(page, 'Run', 'runmenu:restart-and-run-all');
  await page.click('.jp-Dialog button:has-text("Restart")');
  await withScreenshot(page, 'restarted', async () => {
    await expect.poll(() => prompt(page, 1).first().textContent()).toBe('[2]:');
    const after = await outputs(page, 1).filter({ hasText: /\d/ }).textContent();
    expect(after).toMatch(/^true \d+/);
    expect(after).not.toBe(before);
  });
});
