/** Which notebooks the JupyterLab of `npm start` trusts, with real updates, git and Jupyter's own signatures. */
// @module-tag git
import { execFileSync, spawn } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { environment } from '../../scripts/lib/child-environment.mjs';
import { places } from '../../scripts/lib/paths.mjs';
import type { Cell, Notebook } from '../../src/jupyter/notebook.js';
import { updateFolder } from '../../src/updates/update-folder.node.js';
import { folderWith } from '../support/temp-folder.js';
import { code, createNotebook, text } from '../updates/sample-notebooks.js';

const [FIRST, SECOND] = ['01-first.ipynb', '01b-second.ipynb'];
const [COPY, OTHER_COPY] = [`work/${FIRST}`, `work/${SECOND}`];
const PLOT = { 'application/vnd.plotly.v1+json': { data: [] } };

const withOutput = (cell: Cell, data: object): Cell => ({
  ...cell,
  outputs: [{ output_type: 'display_data', metadata: {}, data }],
});
const withMetadata = (cell: Cell, metadata: object): Cell => ({
  ...cell,
  outputs: cell.outputs?.map((output) => ({ ...(output as object), metadata })) ?? [],
});
const withScript = (cell: Cell, script: string): Cell =>
  withOutput(cell, { 'text/html': ['<script>\n', `${script}</script>`] });
const game = withScript(code('game', 'play()'), 'released()');
const plot = withOutput(code('plot', 'curve()'), PLOT);
const stub = code('stub', 'check.sum(todo());');
const answer = withScript(code('stub', 'check.sum(42);'), 'unknown()');
const added = withScript(code('added', 'playAgain()'), 'added()');
const intro = text('intro', 'Zoë');

let root: string;
/** Opens a notebook, and returns whether it is trusted. */
let open: (path: string, action?: 'trust' | 'lock') => Promise<boolean>;

beforeAll(() => {
  const python = spawn(places.python, [join(import.meta.dirname, 'open_notebooks.py')], {
    env: environment(),
  });
  let errors = '';
  python.stderr.on('data', (chunk) => {
    errors += chunk;
  });
  const answers = createInterface(python.stdout)[Symbol.asyncIterator]();
  open = async (path, action) => {
    python.stdin.write(`${JSON.stringify({ root, path, action: action ?? 'open' })}\n`);
    const { done, value } = await answers.next();
    if (done) throw new Error(errors);
    return JSON.parse(value);
  };
  return () => void python.stdin.end();
});

const git = (...args: string[]) =>
  execFileSync('git', ['-c', 'user.name=T', '-c', 'user.email=t@example.org', ...args], {
    cwd: root,
    stdio: 'pipe',
  });
const read = (path: string): Notebook => JSON.parse(readFileSync(join(root, path), 'utf8'));
const write = (path: string, notebook: Notebook) => writeFileSync(join(root, path), JSON.stringify(notebook));
const update = () => updateFolder(join(root, 'notebooks'), join(root, 'work'), {}, () => {});

/** Replaces the cell with the same id, or appends it. */
function putCell(path: string, cell: Cell): void {
  const notebook = read(path);
  const index = notebook.cells.findIndex(({ id }) => id === cell.id);
  write(path, {
    ...notebook,
    cells: index < 0 ? [...notebook.cells, cell] : notebook.cells.with(index, cell),
  });
}

/** Commits a version of the workbook, and updates the copies. */
async function release(first: Cell[], second: Cell[] = []): Promise<void> {
  write(`notebooks/${FIRST}`, createNotebook(intro, ...first));
  write(`notebooks/${SECOND}`, createNotebook(text('title', 'Second'), code('setup', 'setUp()'), ...second));
  git('add', 'notebooks');
  git('commit', '--no-gpg-sign', '-m', 'Release');
  expect(await update()).toBe(0);
}

beforeEach(async () => {
  root = folderWith({ 'notebooks/README.md': `[First](${FIRST}) [Second](${SECOND})` });
  git('init');
  await release([game, plot, stub]);
});

describe('a copy is trusted', () => {
  test('when it is new', async () => {
    expect(await open(COPY)).toBe(true);
  });

  test('with the stamps that copying adds, also to printed text', async () => {
    const printing = {
      ...code('text', 'log()'),
      outputs: [{ output_type: 'stream', name: 'stdout', text: 'a' }],
    };
    await release([game, plot, stub, printing]);
    expect(JSON.stringify(read(COPY)).match(/quorumlab_stamp/g)).toHaveLength(3);
    expect(await open(COPY)).toBe(true);
  });

  test('with the outputs of an earlier version, a written answer, and the image that JupyterLab adds to a plot', async () => {
    putCell(COPY, text('mine', 'It needs n<f.'));
    putCell(COPY, withOutput(plot, { ...PLOT, 'image/png': 'AAAA' }));
    await release([withScript(game, 'newer()'), plot, stub, added]);
    expect(JSON.stringify(read(COPY))).toMatch(/released\(\).*added\(\)/);
    expect(await open(COPY)).toBe(true);
  });

  test.each([COPY, 'work/mine [1].v2.ipynb'])(
    'after two updates, if %s was trusted before them',
    async (path) => {
      putCell(COPY, answer);
      renameSync(join(root, COPY), join(root, path));
      await open(path, 'trust');
      await release([game, plot, stub, added]);
      await release([game, stub, added]);
      writeFileSync(join(root, 'work/backups/01-first.9999-01-01.1.ipynb.bak'), '{"cells": [');
      expect(JSON.stringify(read(path))).toMatch(/unknown\(\).*added\(\)/);
      expect(await open(path)).toBe(true);
    },
  );
});

test.each([true, false])(
  'an answer that moves to another copy passes on the trust of its own: %s',
  async (isTrusted) => {
    putCell(COPY, answer);
    if (isTrusted) await open(COPY, 'trust');
    expect(await open(OTHER_COPY)).toBe(true);
    await release([game, plot], [stub]);
    expect(JSON.stringify(read(OTHER_COPY))).toContain('unknown()');
    expect(await open(OTHER_COPY)).toBe(isTrusted);
  },
);

describe('a copy is not trusted', () => {
  const widgets = { 'application/vnd.jupyter.widget-state+json': { state: {} } };
  test.each<[string, () => void]>([
    ['one unknown output', () => putCell(COPY, answer)],
    ['HTML added to a plot', () => putCell(COPY, withOutput(plot, { ...PLOT, 'text/html': '<p>' }))],
    ['a stamp on an unknown output', () => putCell(COPY, withMetadata(answer, { quorumlab_stamp: '1.a' }))],
    [
      'other metadata beside a stamp',
      () => putCell(COPY, withMetadata(game, { quorumlab_stamp: '1.a', isolated: true })),
    ],
    [
      'an empty display with other metadata',
      () => putCell(COPY, withMetadata(withOutput(stub, {}), { isolated: true })),
    ],
    ['a button for a command', () => putCell(COPY, text('mine', '<button DATA-commandlinker-command="a">'))],
    ['widget state', () => write(COPY, { ...read(COPY), metadata: { ...read(COPY).metadata, widgets } })],
    ['a claim to be trusted', () => putCell(COPY, { ...answer, metadata: { trusted: true } })],
  ])('with %s, before or after an update', async (_, change) => {
    expect(await open(COPY)).toBe(true);
    change();
    expect(await open(COPY)).toBe(false);
    await release([game, plot, stub, added]);
    expect(await open(COPY)).toBe(false);
  });

  test('with an output from an edited original', async () => {
    putCell(`notebooks/${FIRST}`, answer);
    await update();
    expect(JSON.stringify(read(COPY))).toContain('unknown()');
    expect(await open(COPY)).toBe(false);
  });

  test('while the database of signatures is locked, but it opens', async () => {
    expect(await open(COPY, 'lock')).toBe(false);
    expect(await open(COPY)).toBe(true);
  });
});

test("a submission is not trusted, even if it has only the workbook's outputs", async () => {
  putCell(COPY, text('mine', 'By Alice'));
  mkdirSync(join(root, 'work', 'class'));
  const paths = ['work/alice.ipynb', `work/class/${FIRST}`, FIRST];
  for (const path of paths) copyFileSync(join(root, COPY), join(root, path));
  for (const path of paths) expect(await open(path), path).toBe(false);
});

test.each(['with', 'without'])('a download in notebooks/ or work/ is not trusted, %s git', async (mode) => {
  if (mode === 'without') rmSync(join(root, '.git'), { recursive: true });
  write('notebooks/download.ipynb', createNotebook(text('a', 'Download'), answer));
  write('work/no-outputs.ipynb', createNotebook(code('b', 'unknown()')));
  await update();
  expect(await open('work/download.ipynb')).toBe(false);
  expect(await open('work/no-outputs.ipynb')).toBe(false);
  expect(await open(COPY)).toBe(true);
});
