// @module-tag browser
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { devices, type Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { hideGuessResults } from '../../src/grading/cells/hide-guess-results.js';
import { getSource, type Notebook } from '../../src/jupyter/notebook.js';
import { stampRelease } from '../../src/updates/release-stamp.js';
import { POLLING_MS } from '../browser/launch-browser.js';
import {
  choose,
  downloadSvg,
  exportAs,
  findChoice,
  recordAnnouncements,
} from '../browser/notebook-helpers.js';
import { describeRunningCells } from '../browser/running-cells.js';
import { findCell, saveCells, waitUntilStored, winBoard } from '../browser/stored-games.js';
import { type Cell, notebooks, root } from '../notebooks/load-notebooks.js';
import { PATIENCE } from '../patience.ts';
import { readPackedFile } from '../support/releases.js';
import { answerOldNotebook, OLD_ANSWER } from '../updates/sample-notebooks.js';
import { differences } from './compare-outputs.js';
import { describeLicencesPage, expectLicencesInHelpMenu } from './licences-page.js';
import { describeReadingEdition } from './reading-edition.js';
import { describeSavingOnSite } from './saving.js';
import { openSite, runAll, runCode, type Site } from './site-driver.js';

/** `npm run site -- --check` runs all notebooks, and also tests interrupts through shared memory. */
const isLong = process.env.QUORUMLAB_SITE === 'all';

const STORAGE_WARNING = /may delete your work.*File > Download\.$/;

let site: Site;
/** Requests to other servers than the site's. */
const externalRequests: string[] = [];

beforeAll(async () => {
  execFileSync(process.execPath, [join(root, 'web', 'build', 'site.mjs')], { stdio: 'pipe' });
  site = await openSite({ isolated: isLong });
  site.context.on('request', (request) => {
    const { origin } = new URL(request.url());
    // A data: URL has no origin.
    if (origin !== 'null' && origin !== new URL(site.url).origin) externalRequests.push(request.url());
  });
});
afterAll(() => site?.close());

describeReadingEdition(() => site, isLong);
describeLicencesPage(() => site);
describeSavingOnSite();

/** The assignment that the student answers. */
const ASSIGNMENT = {
  notebook: '00-start-here',
  id: 'countMessages',
  solution: "count + (count === 1 ? ' message' : ' messages')",
  points: 1,
};

/** The student's notebook and its page, reused because loading JupyterLite takes as long as running a notebook. */
const chapter = notebooks.find(({ file }) => file === `${ASSIGNMENT.notebook}.ipynb`)!;
let page: Page;

describe('running a notebook on the site', () => {
  const chosen = notebooks.filter((one) => one !== chapter && (isLong || /^(0|05|09a)-/.test(one.file)));
  // The lecture in one sitting uses the most engines, and 05 and 09a add longer searches. CI runs the student's chapter, below.
  test.each(chosen)(
    'reproduces the committed outputs of $file',
    { tags: ['release'] },
    async ({ file, cells }) => {
      const opened = await site.open(file);
      onTestFinished(() => opened.close());
      expect(differences(cells, await runAll(opened))).toEqual([]);
    },
  );
});

describe('a student', () => {
  // Each test continues on the page of the one before, so after a failure the rest would only wait in vain.
  let hasFailed = false;
  beforeEach(({ skip, onTestFailed }) => {
    skip(hasFailed, 'An earlier step of the student has failed.');
    onTestFailed(async () => {
      hasFailed = true;
      await page.close();
    });
  });

  const answerCell = chapter.cells.findIndex(({ source }) => source.includes(`check.${ASSIGNMENT.id}(`));
  const ANSWER = chapter.cells[answerCell]!.source.replace('todo()', ASSIGNMENT.solution);
  const model = 'jupyterapp.shell.currentWidget.content.model';
  const getSources = () =>
    page.evaluate<string[]>(`${model}.sharedModel.cells.map((cell) => cell.getSource())`);
  const list = (folder: string) =>
    page.evaluate<string[]>(
      `jupyterapp.serviceManager.contents.get('${folder}', { content: true }).then(({ content }) => content.map(({ path }) => path))`,
    );
  const read = (path: string) =>
    page.evaluate<string>(
      `jupyterapp.serviceManager.contents.get(${JSON.stringify(path)}, { content: true }).then(({ content }) => JSON.stringify(content))`,
    );
  const getPublishedFile = () => join(root, 'site', 'files', 'notebooks', chapter.file);
  let published: string;
  const correct = (word: string): string => {
    const notebook = JSON.parse(published);
    notebook.cells[0].source = `${chapter.cells[0]?.source} ${word}`;
    return JSON.stringify(stampRelease(notebook));
  };
  beforeAll(() => {
    published = readFileSync(getPublishedFile(), 'utf8');
    return () => writeFileSync(getPublishedFile(), published);
  });

  const listWholeBackups = async () =>
    (await list('notebooks/backups')).filter((path) => !/\.(removed|outputs)\./.test(path));

  test('keeps an answer when the site publishes a corrected notebook, and gets its points when the download is graded', async () => {
    page = await site.context.newPage();
    page.setDefaultTimeout(PATIENCE);
    await page.goto(`${site.url}/`);
    await page.click(`.chapters a[href*="${ASSIGNMENT.notebook}"]`);
    await page.getByRole('link', { name: 'Open as a notebook' }).click();
    await site.ready(page);
    // Nothing has run yet.
    await page.locator('.jp-OutputArea-output').first().scrollIntoViewIfNeeded();
    await page.locator('.js-plotly-plot .main-svg').first().waitFor();
    await page.getByText('Trusted', { exact: true }).waitFor();

    await page.evaluate(`{
        const { content } = jupyterapp.shell.currentWidget;
        content.activeCellIndex = ${answerCell};
        content.scrollToItem(${answerCell});
      }`);
    const cell = page.locator('.jp-CodeCell.jp-mod-active');
    await cell.locator('.cm-content').fill(ANSWER);
    const listAnnounced = await recordAnnouncements(page);
    await page.keyboard.press('Control+Enter');
    await cell.getByText('✓ right').waitFor();
    await expect
      .poll(listAnnounced)
      .toEqual([
        expect.stringMatching(
          `^right \\(assignment .*, ${ASSIGNMENT.points} of ${ASSIGNMENT.points} points?\\)`,
        ),
      ]);
    expect(await page.getByText(STORAGE_WARNING).count()).toBe(0);
    await page.evaluate("jupyterapp.commands.execute('docmanager:save')");

    // The site of d3982ea renamed a reader's copy when its notebook changed.
    const renamed = 'notebooks/04-two-generals (mine, 2026-12-24 1a2b).ipynb';
    await page.evaluate(
      `jupyterapp.serviceManager.contents.save('${renamed}', { type: 'notebook', format: 'json', content: ${JSON.stringify(answerOldNotebook())} })`,
    );
    await page.evaluate(`{
        const { contents } = jupyterapp.serviceManager;
        contents.get('notebooks/${chapter.file}', { content: true }).then(({ content }) =>
          contents.save('notebooks/ada.ipynb', { type: 'notebook', format: 'json', content }));
      }`);
    writeFileSync(getPublishedFile(), correct('corrected'));
    await page.reload();
    await site.ready(page);

    const expected = hideGuessResults(chapter as never as Notebook)
      .cells.map(getSource)
      .with(answerCell, ANSWER);
    expect(await getSources()).toEqual(expected.with(0, `${expected[0]} corrected`));
    await page.getByText(`${chapter.file} was updated, with 1 cell of yours.`).waitFor();
    await page.getByText('04-two-generals.ipynb was updated, with 1 cell of yours.').waitFor();
    expect(await read('notebooks/04-two-generals.ipynb')).toContain(OLD_ANSWER);
    // A copy under a name of the reader's own gets the correction too.
    await page.getByText('ada.ipynb was updated, with 1 cell of yours.').waitFor();
    await page.evaluate("jupyterapp.serviceManager.contents.delete('notebooks/ada.ipynb')");
    // myPoints counts the notebooks of this folder.
    const counted = (await list('notebooks')).filter((path) => path.endsWith('.ipynb'));
    expect(counted.sort()).toEqual(notebooks.map(({ file }) => `notebooks/${file}`).sort());
    const backups = await listWholeBackups();
    expect(
      backups.filter((path) => path.includes(ASSIGNMENT.notebook) || path.includes('(mine')),
    ).toHaveLength(2);

    const { name, bytes } = await exportAs(page, 'Notebook (ipynb)');
    const grades = gradeSubmission(name, bytes);
    expect(grades.filter(({ points }) => points > 0)).toMatchObject([
      { student: 'ada', id: ASSIGNMENT.id, points: ASSIGNMENT.points, verdict: 'right' },
    ]);
    expect(grades.length).toBeGreaterThan(1);
  });

  test('can import a corrected notebook from a file without losing an answer', async () => {
    const chooser = page.waitForEvent('filechooser');
    await choose(page, 'File', 'quorumlab:update-notebook');
    const buffer = Buffer.from(correct('again'));
    await (await chooser).setFiles({ name: 'download.ipynb', mimeType: 'application/json', buffer });
    await expect.poll(async () => (await getSources())[0]).toMatch(/ again$/);
    expect(await getSources()).toContain(ANSWER);
  });

  test('can reset a notebook, and finds the previous answer in a backup', async () => {
    await choose(page, 'File', 'quorumlab:reset-notebook');
    await page.click('.jp-Dialog button:has-text("Reset")');
    await expect.poll(getSources).not.toContain(ANSWER);
    expect((await getSources())[0]).toMatch(/ corrected$/);
    const backups = (await listWholeBackups()).filter((path) => path.includes(ASSIGNMENT.notebook));
    expect(await read(backups.sort().at(-1)!)).toContain(ASSIGNMENT.solution);
  });
});

describe('in a notebook on the site', () => {
  beforeAll(async () => {
    // The student's tests may have failed, or not have been selected.
    if (page === undefined || page.isClosed()) page = await site.open(chapter.file);
  });

  test('running the notebook reproduces its committed outputs', async () => {
    expect(differences(chapter.cells, await runAll(page))).toEqual([]);
  });

  test('an error in a handler is reported with its source line, the run that led to it, and its console output', async () => {
    const feedback = await runCode(
      page,
      `import { check, explore, send, system } from 'quorumlab';
      const readSlot = (me: any) => (console.log('reading'), me.slots[0]);
      const faulty = { start: ({ id }: any) => [{}, send(id, { type: 'Request' })], on: { Request: (me: any) => readSlot(me) } };
      check.paxosBasic(faulty)`,
    );
    expect(feedback).toEqual([
      expect.stringMatching(/Cell \[\d+\], line 2, .* in readSlot\n.*Space-time diagram.*\| reading/s),
    ]);
    expect(await runCode(page, 'explore(system({ nodes: 1, role: faulty }))')).toEqual([
      expect.stringContaining('The run that led to the error'),
      expect.stringContaining('| reading'),
    ]);
  });

  test('a protocol, a system and a result show a summary, and a cell draws ten runs unasked', async () => {
    const shown = await runCode(
      page,
      `import { paxosRound, run, sample, show, solve, sweep } from 'quorumlab';
      const three = paxosRound({ nodes: 3 });
      for (const value of [paxosRound, three, sample(three), solve(three), sweep(paxosRound, { loss: [0.1] })]) show(value);
      run(three)`,
    );
    const beginnings = [
      'The protocol',
      'A system',
      'A sample',
      'The exact solution',
      'Message loss',
      'A run',
    ];
    expect(shown).toEqual([
      ...beginnings.map((text) => expect.stringMatching(new RegExp(`^${text}.*\\nNext`, 's'))),
      expect.stringMatching(/^Space-time diagram/),
    ]);
    const loop = await runCode(page, 'for (let seed = 0; seed < 11; seed++) show(run(three, { seed }));');
    expect(loop.filter((text) => text.startsWith('Space-time diagram'))).toHaveLength(10);
    expect(loop.at(-1)).toContain('only 10 diagrams');
  });

  test('a loop of equal random runs gets one warning, and a loop over trials none', async () => {
    await runCode(page, "import { paxosRound, run } from 'quorumlab';");
    const loop = async (options: string) =>
      (
        await runCode(page, `for (let i = 0; i < 30; i++) await run(paxosRound({ loss: 0.3 }), ${options});`)
      ).join();
    expect((await loop('{}')).match(/calls of run had the same seed and trial/g)).toHaveLength(1);
    expect(await loop('{ trial: i }')).not.toContain('Warning');
  });

  test('an infinite loop can be interrupted, and the variables are kept', async () => {
    await runCode(page, 'let rounds = 0; const kept = 42;');
    const loop = "for (;;) try { for (;;) if (++rounds === 1) console.log('looping'); } catch {}";
    const stopped = await runCode(page, loop, { interrupt: true });
    expect(stopped).toEqual(['looping\n', 'The cell was interrupted.']);
    expect(await runCode(page, '[kept, rounds > 0]')).toEqual(['[ 42, true ]']);
  });

  test('a link to the glossary opens its page', async () => {
    await page.evaluate(`{
      const { content } = jupyterapp.shell.currentWidget;
      content.model.sharedModel.cells[0].setSource('[words](../docs/glossary.md)');
      content.scrollToItem(0);
    }`);
    const popup = page.waitForEvent('popup');
    await page.getByRole('link', { name: 'words', exact: true }).click();
    const opened = await popup;
    await opened.getByRole('heading', { name: 'Glossary', level: 1 }).waitFor();
    expect(opened.url().split('#')[0]).toBe(`${site.url}/docs/glossary.html`);
    await opened.close();
  });

  test('the Help menu opens the licences page', () => expectLicencesInHelpMenu(site, page));

  test('File > Print and the export menu output the whole notebook, with every figure', async () => {
    const notebook = JSON.parse((await exportAs(page, 'Notebook (ipynb)')).bytes.toString());
    expect(notebook.cells).toHaveLength(chapter.cells.length);
    const script = (await exportAs(page, 'Executable Script')).bytes.toString();
    expect(script).toContain(chapter.cells.findLast(({ cell_type }) => cell_type === 'code')?.source);

    // The report's code is fetched only now.
    const requested = page.waitForRequest('**/report.js');
    const downloaded = (await exportAs(page, 'Printable Page (HTML)')).bytes.toString();
    await requested;
    expect(await page.locator('.jp-Dialog').allTextContents()).toEqual([]);
    await choose(page, 'File', 'apputils:print');
    const printed = await page.locator('#quorumlab-print').getAttribute('srcdoc');
    const figures = chapter.cells
      .flatMap(({ outputs }) => outputs)
      .filter(({ data }) => data?.['image/svg+xml']);
    const lastHeading = chapter.cells.flatMap(({ source }) => source.match(/(?<=^## ).*/gm) ?? []).at(-1);
    for (const html of [printed, downloaded]) {
      expect(html?.match(/<figure>/g)).toHaveLength(figures.length);
      expect(html).toContain(`>${lastHeading}</h2>`);
    }
  });

  test("an output is labelled while a line behind it differs, and a run gives the stamps of the site's own file", async () => {
    const { cells } = await page.evaluate<Notebook>('jupyterapp.shell.currentWidget.content.model.toJSON()');
    const file = readFileSync(join(root, 'site', 'files', 'notebooks', chapter.file), 'utf8');
    const listStamps = (text: string) => text.match(/(?<="quorumlab_stamp":")[^"]+/g) ?? [];
    expect(listStamps(file).length).toBeGreaterThan(5);
    expect(listStamps(JSON.stringify(cells))).toEqual(expect.arrayContaining(listStamps(file)));

    const index = cells.findIndex(({ outputs }) => outputs?.length);
    const source = getSource(cells[index]!);
    const setSource = (text: string) =>
      page.evaluate(`{
        const { content } = jupyterapp.shell.currentWidget;
        content.mode = 'command';
        content.model.sharedModel.cells[${index}].setSource(${JSON.stringify(text)});
        content.scrollToItem(${index});
      }`);
    const label = page.getByRole('note').filter({ hasText: 'Out of date' });
    expect(await label.count()).toBe(0);
    await setSource(`${source}\nconsole.log('more');`);
    await label.waitFor();
    expect((await exportAs(page, 'Printable Page (HTML)')).bytes.toString()).toContain('Out of date');
    await page.locator('.jp-Dialog', { hasText: 'out of date' }).locator('.jp-mod-accept').click();
    await setSource(source);
    await label.waitFor({ state: 'detached' });
  });

  test("a report warns of LaTeX in a figure's label, and names the cell without a number", async () => {
    const notebook = 'jupyterapp.shell.currentWidget.content';
    const source = `// Cubes
(await import('quorumlab')).curve([{ x: 0, y: 0 }, { x: 1, y: 1 }], { x: 'x', y: 'y', yTitle: '$q^3$' })`;
    await page.evaluate(`(async () => {
      ${notebook}.model.sharedModel.insertCell(0, ${JSON.stringify({ cell_type: 'code', source })});
      ${notebook}.activeCellIndex = 0;
      await jupyterapp.commands.execute('notebook:run-cell');
    })()`);
    await exportAs(page, 'Printable Page (HTML)');
    const dialog = page.locator('.jp-Dialog');
    expect(await dialog.textContent()).toMatch(/The cell "\/\/ Cubes.*LaTeX in a label .*'\$q\^3\$'/);
    await dialog.locator('.jp-mod-accept').click();
    await page.evaluate(`${notebook}.model.sharedModel.deleteCell(0)`);
  });

  test('a figure is saved at the requested physical size, and a glyph missing from the PDF font causes a warning', async () => {
    const printed = await runCode(
      page,
      `import { curve as drawCurve } from 'quorumlab';
const sized = drawCurve([{ x: 0, y: 0 }, { x: 1, y: 1 }], { x: 'x', y: 'y', xTitle: 'loss 丢', layout: { title: { text: 'p<sup>2</sup><br>below' } } });
await sized.save('sized.png', { width: '4in', height: '3in', dpi: 150 });
for (const path of ['sized.svg', 'sized.pdf']) await sized.save(path, { width: '4in', height: '3in' });`,
    );
    expect(printed.join('')).toMatch(/^Warning: sized\.pdf: .* cannot show '丢'\./);
    const read = async (path: string): Promise<Buffer> => {
      const { content, format } = await page.evaluate<{ content: string; format: string }>(
        `jupyterapp.serviceManager.contents.get('notebooks/${path}', { content: true })`,
      );
      return Buffer.from(content, format === 'base64' ? 'base64' : 'utf8');
    };
    const png = await read('sized.png');
    expect([16, 20, 41].map((at) => png.readUInt32BE(at))).toEqual([600, 450, Math.round(150 / 0.0254)]);
    expect(String(await read('sized.svg'))).toContain('width="101.6mm" height="76.2mm"');
    // LibreOffice would print shifted lines on top of each other.
    expect(String(await read('sized.svg'))).not.toContain(' dy=');
    const box = /MediaBox \[0 0 (\S+) (\S+)\]/.exec(String(await read('sized.pdf')));
    expect(box?.slice(1).map(Number)).toEqual([expect.closeTo(4 * 72), expect.closeTo(3 * 72)]);
  });

  test("Plotly.newPlot draws a type of trace that the library's charts do not use, and a Figure saves it", async () => {
    const notebook = 'jupyterapp.shell.currentWidget.content';
    const source = `import Plotly from 'plotly.js-dist-min';
const boxes: Plotly.Data[] = [{ type: 'box', y: [1, 2, 4] }];
Plotly.newPlot('plot', boxes, { title: 'Times' });`;
    await page.evaluate(`(async () => {
      ${notebook}.model.sharedModel.insertCell(0, ${JSON.stringify({ cell_type: 'code', source })});
      ${notebook}.activeCellIndex = 0;
      await ${notebook}.scrollToItem(0);
      await jupyterapp.commands.execute('notebook:run-cell');
    })()`);
    const outputs = page.locator('.jp-Cell.jp-mod-active .jp-OutputArea-output');
    await outputs.locator('.boxlayer path.box').waitFor();
    expect(await outputs.count()).toBe(1);
    await page.evaluate(`${notebook}.model.sharedModel.deleteCell(0)`);

    const saving =
      "(await new (await import('quorumlab')).Figure({ data: boxes }).svg()).includes('boxlayer')";
    expect(await runCode(page, saving)).toEqual(['true']);
    expect(await runCode(page, "Plotly.toImage('plot')")).toEqual([
      expect.stringContaining(".save('plot.png')"),
    ]);
    // This advice comes from the compiler, which may still be loading.
    await expect
      .poll(() => runCode(page, "import Other from 'plotly.js-dist';\nOther"))
      .toEqual([expect.stringContaining('You do not need it')]);
  });

  test('save writes beside the notebook, where readRows and recorded find the files', async () => {
    const printed = await runCode(
      page,
      `import * as files from 'quorumlab';
await files.table([{ name: 'Räft €', time: 1.5 }]).save('out/mine.csv');
await files.table([{ time: 2 }]).save('../top.csv');
await files.saveSweep(files.sweep(files.paxosRound, { loss: [0, 1] }, { trials: 7, seed: 5 }), 'out/swept.csv');
JSON.parse(JSON.stringify([files.readRows('./out/mine.csv'), files.readRows('/top.csv'), files.recorded('out/swept.csv').seed]))`,
    );
    expect(printed).toEqual(["[ [ { name: 'Räft €', time: 1.5 } ], [ { time: 2 } ], 5 ]"]);
    for (const path of ['notebooks/out/mine.csv', 'top.csv'])
      expect(await page.evaluate(`jupyterapp.serviceManager.contents.get('${path}')`)).toMatchObject({
        path,
      });
    expect(await runCode(page, "files.readRows('mine.csv')")).toEqual([
      expect.stringContaining("the file browser has no 'notebooks/mine.csv'"),
    ]);
    expect(await runCode(page, "files.recorded('out/mine.csv')")).toEqual([
      expect.stringContaining("readRows('out/mine.csv')"),
    ]);
  });

  test('save follows a notebook that is moved to another folder', async () => {
    const path = await page.evaluate('jupyterapp.shell.currentWidget.context.path');
    const move = (from: unknown, to: unknown) =>
      page.evaluate(`jupyterapp.serviceManager.contents.rename('${from}', '${to}').then(() => {})`);
    await move(path, 'moved.ipynb');
    await runCode(page, "await (await import('quorumlab')).table([{ a: 1 }]).save('beside.csv');");
    await move('moved.ipynb', path);
    expect(await page.evaluate("jupyterapp.serviceManager.contents.get('beside.csv')")).toMatchObject({
      path: 'beside.csv',
    });
  });

  test('readRows reads a file that the student has uploaded, as Excel saves "CSV UTF-8"', async () => {
    const opened = site.context.waitForEvent('page');
    await choose(page, 'View', 'application:open-tree');
    const browser = await opened;
    onTestFinished(() => browser.close());
    await browser.locator('.jp-DirListing-item', { hasText: '00-start-here' }).waitFor();
    const chooser = browser.waitForEvent('filechooser');
    await browser.getByText('Upload', { exact: true }).click();
    const buffer = Buffer.from('\ufeffname;time\r\nRäft;1,5\r\n');
    await (await chooser).setFiles({ name: 'measured.csv', mimeType: 'text/csv', buffer });
    await browser.locator('.jp-DirListing-item', { hasText: 'measured.csv' }).waitFor();

    const code =
      "import { readRows } from 'quorumlab';\nreadRows('measured.csv').map((row) => row.name + 2 * row.time)";
    expect((await runCode(page, code)).join()).toContain("[ 'Räft3' ]");
    const importing = async () => (await runCode(page, "import rows from './measured.csv';\nrows")).join();
    expect(await importing()).toContain('Read it with readRows');
  });

  test('a table that is saved over a sweep does not inherit its seed', async () => {
    const code = `import { paxosRound, recorded, saveSweep, sweep, table } from 'quorumlab';
      await saveSweep(sweep(paxosRound, { loss: [0.1] }, { trials: 10, seed: 7 }), 'again.csv');
      const seedBefore = recorded('again.csv').seed;
      await table([{ loss: 0.1, outcome: 'success', count: 1, trials: 2 }]).save('again.csv');
      [seedBefore, recorded('again.csv').seed]`;
    expect(await runCode(page, code)).toEqual(["[ 7, 'unknown' ]"]);
  });

  test('errors and warnings explain common mistakes, as in the Node kernel', async () => {
    const explain = async (code: string) => (await runCode(page, code)).join('\n');
    await expect.poll(() => explain('0.9 ^ 3')).toContain('write 0.9 ** 3');
    await runCode(page, 'const sizes = [3, 4], size = 7;');
    expect(await explain('3 in sizes')).toMatch(/^Warning: in line 1, .* sizes\.includes\(3\)\n+false$/s);
    expect(await explain('const halved = size // 2')).toContain('Math.floor(size / 2)');
    expect(await explain('len(sizes)')).toContain('Write sizes.length');
    expect(await explain('const drink = “tea”;')).toContain('curly quote');
    expect(await runCode(page, 'const step = (me: Missing1): Missing2 => missing3(me)')).toEqual([
      expect.stringMatching(/run the cells above this one first/i),
    ]);
    expect(await runCode(page, "await new Promise((go) => setTimeout(go, 1)); 'awake'")).toEqual(["'awake'"]);
    const traceback = await page.evaluate(`jupyterapp.shell.currentWidget.sessionContext.session.kernel
      .requestExecute({ code: '[1, null].filter((v) => v !== null).map((v) => v * 2)' }).done
      .then(({ content }) => content.traceback.join())`);
    expect(traceback).toContain('v is NonNullable<typeof v>');
    await explain('const quorum = () => 5; const isEnough = (votes: number) => votes >= quorum();');
    expect(await explain('const quorum = () => 3;')).toContain('`isEnough` still uses the `quorum` of Cell');
  });

  test('an error about the library names a call that works, as in the Node kernel', async () => {
    const explain = (code: string): Promise<string> =>
      page.evaluate(`jupyterapp.shell.currentWidget.sessionContext.session.kernel
        .requestExecute({ code: ${JSON.stringify(code)} }).done.then(({ content }) => JSON.stringify(content))`);
    const mainCall = "table(rows).save('x.csv')";
    await expect.poll(() => explain('help')).toContain(mainCall);
    await runCode(page, "import { compare, paxos } from 'quorumlab';");
    expect(await explain('compare(paxos)')).toMatch(/This call works:.*compare\(paxos, /);
    expect(await explain('paxos().run()')).toContain('Write run(paxos())');
    for (const code of ["import { plot } from 'quorumlab';", 'compare(paxos, { loss: 0 }).plot()', 'plot?']) {
      expect(await explain(code)).toContain(mainCall);
    }
  });

  test('a cell gets the lines above that it needs, as in JupyterLab, and an answer opens on one click', async () => {
    const sources = [
      "import { challenge, range, type Run } from 'quorumlab';\nconst steps = range(1, 2, 1);\nconsole.log('above');",
      "steps.push(7);\nconst unplayed = challenge('three generals');",
      'const noRun: Run | null = null;\nsteps',
      'unplayed.script',
    ];
    const cells = [
      { cell_type: 'markdown', source: '*Write your answer here.*' },
      ...sources.map((source) => ({ cell_type: 'code', source })),
    ];
    const notebook = 'jupyterapp.shell.currentWidget.content';
    const runCell = (index: number) =>
      page.evaluate(`(async () => {
        ${notebook}.activeCellIndex = ${index};
        await jupyterapp.commands.execute('notebook:run-cell');
        return ${notebook}.activeCell.model.outputs.toJSON().map((one) => one.evalue ?? one.text ?? one.data['text/plain']);
      })()`);
    await page.evaluate(`void ${notebook}.model.sharedModel.insertCells(0, ${JSON.stringify(cells)})`);
    expect(await runCell(3)).toEqual([expect.stringMatching(/^Ran first.* steps/), '[ 1, 2, 7 ]']);
    expect(await runCell(4)).toContainEqual(expect.stringMatching(/line 2 of .* creates a game/));
    await page.evaluate(`${notebook}.widgets[0].rendered = true; ${notebook}.scrollToItem(0)`);
    await page.locator('.jp-Cell').first().locator('em').click();
    await page.keyboard.type('For example');
    expect(await page.evaluate(`${notebook}.widgets[0].model.sharedModel.source`)).toBe('For example');
    await page.evaluate(`${notebook}.model.sharedModel.deleteCellRange(0, ${cells.length})`);
  });

  test('a warning is announced', async () => {
    const cell = { cell_type: 'code', source: "console.warn('Warning: too few trials.');" };
    const notebook = 'jupyterapp.shell.currentWidget.content';
    const listAnnounced = await recordAnnouncements(page);
    await page.evaluate(
      `${notebook}.model.sharedModel.insertCell(0, ${JSON.stringify(cell)}); ${notebook}.scrollToItem(0)`,
    );
    await page.locator('.jp-Cell').first().locator('.cm-content').click();
    await page.keyboard.press('Control+Enter');
    await expect.poll(listAnnounced).toEqual(['Warning: too few trials.']);
    await page.evaluate(`${notebook}.model.sharedModel.deleteCell(0)`);
  });

  test('a click on a guess shows its verdict, and announces it', async () => {
    const quorumlab = { choices: ['yes', 'no'], judgedBy: 'judge' };
    const cells = [
      { cell_type: 'code', source: 'const isSafe = null; // yours', metadata: { quorumlab } },
      {
        cell_type: 'code',
        id: 'judge',
        source: "import { guessed } from 'quorumlab';\nguessed(isSafe, 'no');",
      },
    ];
    const notebook = 'jupyterapp.shell.currentWidget.content';
    const listAnnounced = await recordAnnouncements(page);
    await page.evaluate(
      `${notebook}.model.sharedModel.insertCells(0, ${JSON.stringify(cells)}); ${notebook}.scrollToItem(0)`,
    );
    await findChoice(page.locator('.jp-Cell').first(), 'no').click();
    await expect.poll(listAnnounced).toEqual(['Right: it is no.']);
    await page.evaluate(`${notebook}.model.sharedModel.deleteCellRange(0, ${cells.length})`);
  });

  test('a protocol in rounds is proved against crashes, and told from a lucky one under loss', async () => {
    const printed = await runCode(
      page,
      `import * as quorum from 'quorumlab';
      const flooding = () => quorum.system({ nodes: 3, role: quorum.inRounds({
        rounds: 2,
        values: [0, 1],
        state: ({ input }) => ({ least: input }),
        send: (me) => me.least,
        receive(me, heard, round, node) {
          if (heard.includes(0)) me.least = 0;
          if (round === 2) node.decide(me.least);
        },
      }) });
      console.log(quorum.tolerance(flooding, { nodes: [3], traitors: [1] }, { strategy: 'crash' })[0].proved);
      console.log(quorum.lossCurve(quorum.compare(flooding, { loss: [0, 0.001] })).caption);`,
    );
    expect(JSON.stringify(printed)).toMatch(/true.*An unsafe run exists.*is not safe/s);
  });

  test('a machine() handler may loop and print, but may not call Math.random()', async () => {
    const printed = await runCode(
      page,
      `import * as library from 'quorumlab';
const { random: draw } = Math;
for (const isRandom of [false, true]) {
  const counter = library.machine<{ sum: number }, never>({
    state: () => ({ sum: 0 }),
    start(me) {
      // Long enough for the kernel to poll for an interrupt, which reads the clock.
      for (let i = 0; i < 1e6; i++) me.sum += 1;
      if (isRandom) draw();
      else console.log('counted', me.sum);
    },
  });
  try {
    library.run(library.system({ nodes: 1, role: counter }));
  } catch (error) {
    console.log((error as Error).message);
  }
}`,
    );
    expect(printed.join('')).toMatch(/^counted 1000000\nNode 0, start: called Math\.random\(\)/);
  });

  test('explore accepts `workers: 2` and falls back to one thread', async () => {
    const printed = await runCode(
      page,
      `import { explore as search, referencePaxos as model } from 'quorumlab';
console.log(search(model({ leaders: 1, acceptors: 3 }), { workers: 2 }).states);`,
    );
    expect(printed.join('').trim()).toBe('210');
  });

  test("prose and figures have the workbook's font, which the toolbar's SVG embeds", async () => {
    const figure = page.locator('.ql-figure:visible').last();
    await figure.scrollIntoViewIfNeeded();
    const { text } = await downloadSvg(figure);
    expect(text).toMatch(/@font-face\{font-family:'Source Sans 3';[^}]*data:font\/woff2;base64,d09GMg/);
    expect(text).not.toContain(' dy=');
    const prose = page.locator('.jp-RenderedMarkdown p').first();
    expect(await prose.evaluate((one) => getComputedStyle(one).font)).toMatch(/^16px .*"Source Sans 3"/);
  });

  test('a figure shrinks to fit a narrow window', async () => {
    await page.setViewportSize({ width: 450, height: 600 });
    const paper = page.locator('.svg-container:visible').last();
    const findRightEdge = async () => {
      await paper.scrollIntoViewIfNeeded();
      return paper.evaluate((one) => one.getBoundingClientRect().right);
    };
    await expect.poll(findRightEdge).toSatisfy((right: number) => right > 300 && right < 450);
    await page.setViewportSize({ width: 800, height: 600 });
  });

  test('the dark theme inverts the colours of figures', async () => {
    const filter = "getComputedStyle(document.querySelector('.js-plotly-plot')).filter";
    expect(await page.evaluate(filter)).toBe('none');
    await page.evaluate("document.body.dataset.jpThemeLight = 'false'");
    expect(await page.evaluate(filter)).toContain('invert');
    await page.evaluate("document.body.dataset.jpThemeLight = 'true'");
  });
});

describe('in a notebook that opens at a section', () => {
  let opened: Page;
  beforeAll(async () => {
    opened = await site.open('09a-three-generals.ipynb#fault-bounds-by-model', { hasCompiler: false });
    return () => opened.close();
  });

  test("the link arrives, although it has GitHub's spelling", async () => {
    const heading = opened.locator('h2', { hasText: 'Fault bounds by model' });
    await expect.poll(async () => (await heading.boundingBox())?.y).toSatisfy((y) => y > 0 && y < 200);
  });

  describeRunningCells(() => opened, 'Printable Page (HTML)');

  test('Restart Kernel and Run All Cells survives a poll of the running kernels', async () => {
    const notebook = 'jupyterapp.shell.currentWidget';
    await opened.evaluate(`(() => {
      const { sharedModel } = ${notebook}.model;
      sharedModel.insertCell(0, { cell_type: 'code', source: '6 * 7' });
      sharedModel.deleteCellRange(1, sharedModel.cells.length);
      const { kernel } = ${notebook}.sessionContext.session;
      // JupyterLab polls every ten seconds. This poll comes while the new worker loads.
      globalThis.statusAfterPoll = new Promise((resolve) =>
        kernel.statusChanged.connect((_, status) => {
          if (status === 'restarting')
            jupyterapp.serviceManager.kernels.refreshRunning().then(() => resolve(kernel.status));
        }));
    })()`);
    await choose(opened, 'Run', 'runmenu:restart-and-run-all');
    await opened.locator('.jp-Dialog .jp-mod-accept').click();
    expect(await opened.evaluate('statusAfterPoll')).not.toBe('dead');
    await opened.locator('.jp-OutputArea-output', { hasText: '42' }).waitFor();
  });

  test('wins in stored games, also in one of release 1.9.0, survive a reload, and a report draws them', async () => {
    const data = { 'text/html': readPackedFile<string>('766dd7e3', 'games.json.gz').table };
    const old = {
      ...findCell('0', 'traitor-game'),
      outputs: [{ output_type: 'display_data', data, metadata: {} }],
    };
    await saveCells(opened, 'games.ipynb', [findCell('0', 'generals-game'), old]);
    await opened.goto(`${site.url}/notebooks/index.html?path=games.ipynb`);
    await winBoard(opened.locator('.ql-game'));
    await opened.locator('[data-key="2 2 1"]').click();
    await waitUntilStored(opened, 'This violates');

    await opened.reload();
    await expect.poll(() => opened.locator('.ql-page .won').count()).toBe(2);
    const report = (await exportAs(opened, 'Printable Page (HTML)')).bytes.toString();
    expect(report.match(/<figure>/g)).toHaveLength(2);
    expect(report).toContain('You won in 4 moves');
  });
});

describe('before the kernel has started', () => {
  let fresh: Page;
  let releaseKernel = (): void => {};

  beforeAll(async () => {
    const { userAgent } = devices['Desktop Safari'];
    // A service worker would answer the requests that are held here.
    fresh = await site.context.browser()!.newPage({ userAgent, serviceWorkers: 'block' });
    fresh.setDefaultTimeout(PATIENCE);
    const held = new Promise<void>((resolve) => {
      releaseKernel = resolve;
    });
    // The compiler stays unavailable, as in a student's first seconds.
    await fresh.route('**/compiler.js', () => {});
    await fresh.route('**/worker.js', (route) => held.then(() => route.continue()));
    // One cell stands in for the chapter, whose text and figures take seconds to render.
    const path = 'notebooks/03-fault-tolerance.ipynb';
    const notebook = JSON.parse(readFileSync(join(root, 'site', 'files', path), 'utf8'));
    const first = notebook.cells.find(({ cell_type }: Cell) => cell_type === 'code');
    // A collapsed cell would show no prompt.
    const cells = [{ ...first, metadata: {}, outputs: [] }];
    await fresh.route(`**/files/${path}*`, (route) => route.fulfill({ json: { ...notebook, cells } }));
    await fresh.goto(`${site.url}/notebooks/index.html?path=${path}`);
  });
  afterAll(() => fresh?.close());

  test("a notebook tells Safari's user to download the work, which that browser may delete", async () => {
    await fresh.getByRole('alert').getByText(STORAGE_WARNING).click({ trial: true });
  });

  test('a cell that is run is queued', async () => {
    await fresh.waitForFunction('globalThis.jupyterapp?.shell.currentWidget?.context?.isReady', undefined, {
      polling: POLLING_MS,
    });
    const outputs = fresh.evaluate(`(async () => {
      const { content } = jupyterapp.shell.currentWidget;
      content.activeCellIndex = content.widgets.findIndex(({ model }) => model.type === 'code');
      const { model } = content.activeCell;
      model.sharedModel.setSource('check.isQuorum(answer)');
      await jupyterapp.commands.execute('notebook:run-cell-and-select-next');
      return model.outputs.toJSON().map(({ evalue }) => evalue);
    })()`);
    await fresh.locator('.jp-InputPrompt', { hasText: '[*]' }).waitFor({ state: 'attached' });
    releaseKernel();
    expect(await outputs).toEqual([expect.stringMatching(/run the cells above this one first/i)]);
  });
});

test("a link to the site's root with a ?path= query redirects to that file in JupyterLab", async () => {
  // This tab closes with the browser: Chromium may never answer a request to close a tab that is still navigating.
  const tab = await site.context.newPage();
  tab.setDefaultTimeout(PATIENCE);
  await tab.goto(`${site.url}/?path=docs/glossary.md`, { waitUntil: 'commit' });
  await tab.waitForURL(`${site.url}/lab/index.html?path=docs/glossary.md`, { waitUntil: 'commit' });
  if (isLong) await tab.locator('.jp-MarkdownViewer h1', { hasText: 'Glossary' }).waitFor();
});

test("the page's script repeats neither the kernel's parsers nor the recorded sweeps", () => {
  const script = readFileSync(join(root, 'site/extensions/quorumlab-lite/static/remoteEntry.js'), 'utf8');
  const signs = ['ecmaVersion', 'disableESTransforms', 'two-generals.csv'];
  expect(signs.filter((sign) => script.includes(sign))).toEqual([]);
});

test('the site makes no requests to other servers', () => {
  expect(externalRequests).toEqual([]);
});

/** Runs `quorumlab grade` on one student's file. */
function gradeSubmission(name: string, bytes: Buffer): { points: number }[] {
  const cwd = mkdtempSync(join(tmpdir(), 'quorumlab-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, 'submitted', 'ada'), { recursive: true });
  writeFileSync(join(cwd, 'submitted', 'ada', name), bytes);
  const command = [join(root, 'scripts', 'quorumlab.mjs'), 'grade', 'submitted', '--out', 'grades.json'];
  execFileSync(process.execPath, command, { cwd, stdio: 'pipe' });
  return JSON.parse(readFileSync(join(cwd, 'grades.json'), 'utf8'));
}
