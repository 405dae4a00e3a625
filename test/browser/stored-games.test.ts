/** Games that are played from their stored outputs in JupyterLab. Nobody presses Ctrl+S. */
// @module-tag browser
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { challenge, playGenerals } from '../../src/index.js';
import { displaySymbol } from '../../src/jupyter/display.js';
import { writeFiles } from '../grading/class/support.js';
import { root } from '../notebooks/load-notebooks.js';
import { readPackedFile } from '../support/releases.js';
import { type Lab, openDocument, startLab, waitUntilRestored } from './jupyterlab-fixture.js';
import { cellAt, exportAs, run, writeNotebook } from './notebook-helpers.js';
import { findNotice, listFiles, readFile, restore, waitUntilSaved } from './saving-cases.js';
import { findCell, MODEL, saveCells, waitUntilStored, winBoard } from './stored-games.js';

let folder: string;
let lab: Lab;
let page: Page;

beforeAll(async () => {
  mkdirSync(join(root, 'artifacts'), { recursive: true });
  folder = mkdtempSync(join(root, 'artifacts', 'games-'));
  lab = await startLab(folder);
  page = await lab.start();
});

afterAll(async () => {
  await lab?.close();
  rmSync(folder, { recursive: true, force: true });
});

async function openWithoutKernel(file: string): Promise<void> {
  await openDocument(page, file, { kernelPreference: { shouldStart: false, canStart: false } });
  await page.evaluate('jupyterapp.shell.currentWidget.context.ready');
}

async function openCells(file: string, ...cells: object[]): Promise<void> {
  await saveCells(page, file, cells);
  await openWithoutKernel(file);
}

const createCell = (data: object): object => ({
  cell_type: 'code',
  source: '',
  execution_count: 1,
  outputs: [{ output_type: 'display_data', data, metadata: {} }],
});
const storeGame = async (game: { [displaySymbol](): object }) => createCell(await game[displaySymbol]());
const findGame = (index: number) => cellAt(page, index).locator('.ql-page:visible');
const readOutput = (file: string) => JSON.parse(readFileSync(join(folder, file), 'utf8')).cells[0].outputs[0];

test("wins in the workbook's stored games survive a reload, and a report draws them", async () => {
  const file = 'wins.ipynb';
  await openCells(
    file,
    findCell('0', 'generals-game'),
    findCell('0', 'traitor-game'),
    findCell('00', 'own-run'),
    await storeGame(playGenerals({ nodes: 3, depth: 1, traitors: [2] })),
    findCell('0', 'timeout-game'),
  );
  const before = await page.evaluate(`${MODEL}.toString()`);
  for (const index of [4, 3, 2, 1, 0]) {
    await page.evaluate(`jupyterapp.shell.currentWidget.content.scrollToItem(${index})`);
    await findGame(index).hover();
  }
  // Asking for a hint is no move either.
  await findGame(0).getByRole('button', { name: 'Can I win?' }).click();
  await findGame(0).locator('.said', { hasText: 'Yes' }).waitFor();
  expect(await page.evaluate(`[${MODEL}.dirty, ${MODEL}.toString()]`)).toEqual([false, before]);

  await winBoard(findGame(0));
  await findGame(1).locator('[data-key="2 2 1"]').click();
  await findGame(2).getByRole('button', { name: 'Can I win?' }).click();
  await findGame(3).locator('.told').click();
  await waitUntilStored(page, 'Lies told: 1.');
  expect(await page.getByText('These moves are not saved').count()).toBe(0);

  await page.reload();
  await waitUntilRestored(page);
  for (const index of [3, 2, 1, 0]) {
    await page.evaluate(`jupyterapp.shell.currentWidget.content.scrollToItem(${index})`);
    await findGame(index).locator('.won').waitFor();
  }
  await page.screenshot({ path: join(root, 'artifacts', 'stored-games.png') });

  const word = strFromU8(unzipSync((await exportAs(page, 'Word')).bytes)['word/document.xml']!);
  expect(word.match(/<w:drawing>/g)).toHaveLength(5);
  expect(word).toContain('Moves played: 4. You won in 4 moves, the fewest possible');
  expect(word).toContain('A starts with attack, but B decides retreat');
  // Only the game that nobody has played.
  expect(word.replace(/<[^>]*>/g, '').match(/Run this cell to play/g)).toHaveLength(1);
});

test('a game that was run is continued after its kernel has gone, and loses its earlier picture', async () => {
  const source = "import { challenge } from 'quorumlab';\nchallenge('lone attack')";
  const file = writeNotebook(folder, 'continued.ipynb', [source]);
  await lab.open(file);
  await run(page, 0);
  await waitUntilStored(page, 'The opening position');
  const opening = readOutput(file).data;
  expect(readOutput(file).metadata).not.toHaveProperty('quorumlab_played');
  expect([opening['image/svg+xml']].flat().join('')).toContain('General A');

  // The stored HTML shows the picture where scripts do not run, and otherwise only the game.
  for (const javaScriptEnabled of [false, true]) {
    const viewer = await page.context().browser()!.newPage({ javaScriptEnabled });
    await viewer.setContent([opening['text/html']].flat().join(''));
    await viewer
      .locator(javaScriptEnabled ? '.ql-game .choice .go' : 'img')
      .first()
      .waitFor();
    expect(await viewer.locator('img').count()).toBe(javaScriptEnabled ? 0 : 1);
    await viewer.close();
  }

  await findGame(0).locator('.choice .go').first().click();
  await waitUntilStored(page, 'Moves played: 1.');
  await expect.poll(() => page.evaluate(`${MODEL}.toString().includes('image/svg+xml')`)).toBe(true);
  const { metadata } = readOutput(file);

  // First in the page that has seen the kernel end, and then in one that never had it.
  await page.evaluate('jupyterapp.shell.currentWidget.sessionContext.shutdown()');
  await page.locator('.jp-RenderedHTML .ql-game .choice .go', { hasText: 'Propose' }).click();
  await waitUntilStored(page, 'Moves played: 2.');
  expect(await cellAt(page, 0).locator('img').count()).toBe(0);
  await openWithoutKernel(file);
  await winBoard(findGame(0));
  await waitUntilStored(page, 'You won in 4 moves');
  await openWithoutKernel(file);
  await findGame(0).locator('.won').waitFor();

  expect(metadata).toEqual({ quorumlab_played: true, quorumlab_stamp: expect.any(String) });
  expect(readOutput(file).metadata).toEqual(metadata);
  expect(readOutput(file).data).not.toHaveProperty('image/svg+xml');
  expect(JSON.stringify(readOutput(file).data)).not.toContain('<img');
});

test('running or clearing a played game keeps its last move for restoring, and an unplayed one is not kept', async () => {
  mkdirSync(join(folder, 'again'));
  const source = "import { challenge } from 'quorumlab';\nchallenge('lone attack')";
  await saveCells(page, 'again/sheet.ipynb', [
    { ...(await storeGame(challenge('lone attack'))), source },
    { cell_type: 'code', source: '// My answer', execution_count: null, outputs: [] },
  ]);
  await lab.open('again/sheet.ipynb');
  const listGames = async () =>
    (await listFiles(page, 'again/backups')).filter((file) => file.includes('.removed.'));
  const readBackups = async () => Promise.all((await listGames()).map((file) => readFile(page, file)));

  // Shift+Enter comes before the win is saved.
  await winBoard(findGame(0));
  await run(page, 0);
  await waitUntilStored(page, 'Run this cell to play');
  await run(page, 0);
  await waitUntilSaved(page);
  expect(await readBackups()).toEqual([expect.stringContaining('You won in 4 moves')]);

  await findGame(0).locator('.choice .go').first().click();
  await waitUntilStored(page, 'Moves played: 1.');
  await page.evaluate("jupyterapp.commands.execute('notebook:clear-all-cell-outputs')");
  await waitUntilSaved(page);
  const backups = (await readBackups()).join();
  expect(backups).toMatch(/Moves played: 4.*Moves played: 1/s);
  expect(backups).not.toContain('My answer');

  await findNotice(page, 'A game in sheet.ipynb was reset').getByText('Restore…').click();
  await page.getByRole('option', { name: 'Played game' }).last().click();
  await page.getByRole('button', { name: 'Restore', exact: true }).click();
  await findGame(0).locator('.won').waitFor();
  await waitUntilStored(page, 'You won in 4 moves');

  // The backup is an ordinary notebook too.
  await openWithoutKernel((await listGames())[0]!);
  await findGame(0).locator('.won').waitFor();
  await page.screenshot({ path: join(root, 'artifacts', 'erased-game.png') });
});

test('Start again keeps the win of a board and of a table, with and without a kernel, for after a reload', async () => {
  const names = ['lone attack', 'three generals'] as const;
  const live = names.map((name) => ({
    cell_type: 'code',
    source: `/* live ${name} */ import { challenge } from 'quorumlab';\nchallenge('${name}')`,
    execution_count: null,
    outputs: [],
  }));
  const stored = [
    { ...findCell('0', 'generals-game'), source: '/* stored board */' },
    { ...findCell('0', 'traitor-game'), source: '/* stored table */' },
  ];
  const labels = [...names.map((name) => `live ${name}`), 'stored board', 'stored table'];
  const reveal = async (index: number) => {
    await page.evaluate(`jupyterapp.shell.currentWidget.content.scrollToItem(${index})`);
    return findGame(index);
  };
  await saveCells(page, 'restarted.ipynb', [...live, ...stored]);
  await lab.open('restarted.ipynb');
  for (const index of labels.keys()) {
    const game = await reveal(index);
    if (index < live.length) await run(page, index);
    if (index % 2 === 0) await winBoard(game);
    else await game.locator('[data-key="2 2 1"]').click();
    await game.locator('.won').waitFor();
    // The win also counts if the player has first gone back.
    if (index === 2) await game.getByRole('button', { name: 'Back' }).click();
    await game.getByRole('button', { name: 'Start again' }).click();
    await game.locator('.won').waitFor({ state: 'detached' });
    // Wins that one save finds would share an entry of the list.
    await waitUntilSaved(page);
  }

  // The kernel outlives the page, and has its games at the start.
  await page.reload();
  await waitUntilRestored(page);
  for (const [index, label] of labels.entries()) {
    await restore(page, `Won game: /* ${label} */`);
    await (await reveal(index)).locator('.won').waitFor();
  }
  await waitUntilSaved(page);
  await openWithoutKernel('restarted.ipynb');
  for (const index of labels.keys()) await (await reveal(index)).locator('.won').waitFor();
});

test("a challenge's repair is stored with the attack that led to it, and a second view follows each move", async () => {
  const file = 'repair.ipynb';
  await openCells(file, await storeGame(challenge('money from nowhere')));
  await winBoard(findGame(0));
  await findGame(0).locator('.repair').click();
  await waitUntilStored(page, '\\"isShown\\":true');

  await openWithoutKernel(file);
  await findGame(0).locator('.ended', { hasText: 'Your attack fails' }).waitFor();
  await page.evaluate("jupyterapp.commands.execute('docmanager:clone').then(() => {})");
  const [first, second] = [0, 1].map((i) => page.locator('.jp-NotebookPanel').nth(i).locator('.ql-game'));
  await second!.getByRole('button', { name: 'Undo the repair' }).click();
  await first!.locator('.ended', { hasText: 'You won in 5 moves' }).waitFor();
  await waitUntilStored(page, 'You won in 5 moves');
});

const readStored = (release: string, file: string) => readPackedFile<string>(release, `${file}.json.gz`);

test.each([
  ['0.1.0', 'board', readStored('d3982ea', 'game-output').data],
  ['1.5.0', 'table', { 'text/html': readStored('2e1f1040', 'table-of-rounds').html }],
  ['1.7.0', 'table', { 'text/html': readStored('1492f71f', 'tables-of-rounds').flood }],
  ['1.8.0', 'table', { 'text/html': readStored('83156bf6', 'challenge-table').html }],
  ['1.9.0', 'board', { 'text/html': readStored('766dd7e3', 'games').board }],
  ['1.9.0', 'table', { 'text/html': readStored('766dd7e3', 'games').table }],
])('release %s stored a %s that opens unchanged, and now keeps a win', async (release, kind, data) => {
  const file = `${kind}-${release}.ipynb`;
  await openCells(file, createCell(data as object));
  await findGame(0).waitFor();
  expect(await page.evaluate(`${MODEL}.dirty`)).toBe(false);
  if (kind === 'board') await winBoard(findGame(0));
  else await findGame(0).getByRole('button', { name: 'Can I win?' }).click();
  await waitUntilStored(page, kind === 'board' ? 'You won' : 'This violates');
  await openWithoutKernel(file);
  await findGame(0).locator('.won').waitFor();
});

test('a game in a backup of 2.0.0 opens as it was won, and unchanged', async () => {
  const cells = readPackedFile<object[]>('89d26a80', 'played-games.json.gz').cells!;
  await openCells('backup.ipynb', ...cells);
  await findGame(0).locator('.ended', { hasText: 'You won in 4 moves' }).waitFor();
  expect(await page.evaluate(`${MODEL}.dirty`)).toBe(false);
});

test('the pictures, the won game and the removed text that 3.1.0 stored come back', async () => {
  const files = readPackedFile<string>('e1d181e7', 'removed-games.json.gz');
  // After this edit no server trusts the notebook, so only the games' pictures are shown.
  writeFiles(folder, { ...files, 'kept.ipynb': files['kept.ipynb']!.replace('no picture', 'no image') });
  await openWithoutKernel('kept.ipynb');
  for (const index of [0, 1]) await cellAt(page, index).locator('.jp-OutputArea img').waitFor();

  // This version of the text has only the fingerprint of its picture.
  await restore(page, /two/);
  await waitUntilStored(page, 'proof.gif) two');
  await restore(page, 'Won game: /* lone attack */');
  await waitUntilStored(page, 'You won in 4 moves');
  const { cells } = JSON.parse(readFileSync(join(folder, 'kept.ipynb'), 'utf8'));
  const text = cells.find(({ source }: { source: string[] }) => source.join('').includes(' two'));
  expect(text.attachments['proof.gif']).toHaveProperty(['image/gif']);
});

test('an update merges a notebook in which a stored game was won, and the win is still there', async () => {
  const release = join(folder, 'release');
  mkdirSync(release);
  const publish = (intro: string): void => {
    const cells = [
      { cell_type: 'markdown', id: 'intro', metadata: {}, source: intro },
      findCell('0', 'generals-game'),
    ];
    writeFileSync(
      join(release, 'updated.ipynb'),
      JSON.stringify({ cells, metadata: {}, nbformat: 4, nbformat_minor: 5 }),
    );
    execFileSync(process.execPath, [join(root, 'dist/cli/main.js'), 'update', release, '--to', folder]);
  };
  /** `npm start` trusts a copy and its updates, but this server does not. */
  const trustAndOpen = async (): Promise<void> => {
    await page.evaluate(`{
      const { contents } = jupyterapp.serviceManager;
      contents.get('updated.ipynb', { content: true }).then(({ content }) => {
        content.cells[1].metadata.trusted = true;
        return contents.save('updated.ipynb', { type: 'notebook', format: 'json', content });
      });
    }`);
    await openWithoutKernel('updated.ipynb');
  };
  publish('A misprint');
  await trustAndOpen();
  await winBoard(findGame(0));
  await waitUntilStored(page, 'You won in 4 moves');
  publish('A correction');
  await trustAndOpen();
  await page.locator('p', { hasText: 'A correction' }).waitFor();
  await findGame(0).locator('.won').waitFor();
});
