/** Jupyter saves by copying a notebook to `.~NAME`, and then writing over the original. */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { type Cell, getSource } from '../../src/jupyter/notebook.js';
import { type FolderOptions, updateFolder } from '../../src/updates/update-folder.node.js';
import { isNote } from '../../src/updates/update-notes.js';
import { code, createNotebook, text } from './sample-notebooks.js';

let folder: string;
/** The last complete save, with an answer, an added cell, and a game in the output of an unedited cell. */
let saved: string;

const locate = (name: string): string => join(folder, 'work', name);
const read = (name: string): string => readFileSync(locate(name), 'utf8');
const readCells = (name = 'lab.ipynb'): Cell[] =>
  JSON.parse(read(name)).cells.filter((cell: Cell) => !isNote(cell));
const readBackups = (): string[] => readdirSync(locate('backups')).map((name) => read(`backups/${name}`));
const listSources = (title = '# Sums'): string[] => [
  title,
  'play(sum);',
  'check.sum(42);',
  'My remark',
  'The end',
];

async function update(
  { title = '# Sums', name = 'lab.ipynb' } = {},
  options: FolderOptions = {},
): Promise<string> {
  const cells = [
    text('title', title),
    code('game', 'play(sum);'),
    code('answer', 'check.sum(todo());'),
    text('end', 'The end'),
  ];
  writeFileSync(join(folder, name), JSON.stringify(createNotebook(...cells)));
  const messages: string[] = [];
  await updateFolder(join(folder, name), locate(''), options, (message) => messages.push(message));
  return messages.join('\n');
}

function interruptSave(written: string, name = 'lab.ipynb'): void {
  writeFileSync(locate(`.~${name}`), saved);
  writeFileSync(locate(name), written);
}

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorumlab-save-'));
  mkdirSync(locate(''));
  await update();
  const { cells, ...rest } = JSON.parse(read('lab.ipynb').replace('todo()', '42'));
  cells[1].outputs = [{ output_type: 'stream', name: 'stdout', text: ['You win'] }];
  cells.splice(3, 0, text('mine', 'My remark'));
  saved = JSON.stringify({ cells, ...rest }, null, 1);
  return () => rmSync(folder, { recursive: true, force: true });
});

test('an emptied notebook gets back its answers and outputs, and the intact file moves to the backups', async () => {
  interruptSave('');
  expect(await update()).toContain('was repaired, with 2 cells of yours');
  expect(readCells().map(getSource)).toEqual(listSources());
  expect(read('lab.ipynb')).toMatch(/interrupted.*You win/s);
  expect(readBackups()).toContain(saved);
  expect(existsSync(locate('.~lab.ipynb'))).toBe(false);
  expect(await update()).toBe('');
});

test('a copy that an editor saved in a code page is updated, and its bytes are backed up', async () => {
  const bytes = Buffer.from(saved.replace('My remark', 'My résumé'), 'latin1');
  writeFileSync(locate('lab.ipynb'), bytes);
  await update({ title: '# More sums' });
  expect(readCells().map(getSource).slice(0, 3)).toEqual(listSources('# More sums').slice(0, 3));
  expect(readdirSync(locate('backups')).map((name) => readFileSync(locate(`backups/${name}`)))).toEqual([
    bytes,
  ]);
});

test('wherever the save is cut off, the answers and a new release are merged without duplicates', async () => {
  for (let length = 1; length < saved.length; length += 13) {
    interruptSave(saved.slice(0, length));
    await update({ title: '# New sums' });
    expect(readCells().map(getSource), `${length}`).toEqual(listSources('# New sums'));
    expect(JSON.parse(read('lab.ipynb')).cells.filter(isNote), `${length}`).toHaveLength(1);
  }
});

test('a newer answer in the damaged file is kept too', async () => {
  const damaged = saved.replace('sum(42)', 'sum(43)').slice(0, -20);
  interruptSave(damaged);
  await update();
  expect(read('lab.ipynb')).toMatch(/sum\(42\).*sum\(43\)/s);
  expect(readBackups()).toEqual([saved, damaged]);
});

test('a save that was complete wins over the leftover file', async () => {
  interruptSave(saved.replace('sum(42)', 'sum(43)'));
  await update({ title: '# New sums' });
  expect(read('lab.ipynb').match(/sum\(\d+\)/g)).toEqual(['sum(43)']);
});

test('if both files are damaged, the answers of either are salvaged', async () => {
  saved = saved.slice(0, -20);
  interruptSave('');
  await update();
  expect(readCells().map(getSource)).toEqual(listSources());
});

test.each([
  ['the student', 'mine.ipynb', 'lab.ipynb', 'mine.ipynb'],
  ['the release', 'lab.ipynb', 'sums.ipynb', 'sums.ipynb'],
])('a notebook that %s has renamed is restored', async (_, copy, name, result) => {
  rmSync(locate('lab.ipynb'));
  interruptSave('', copy);
  await update({ name });
  expect(readCells(result).map(getSource)).toEqual(listSources());
  expect(readdirSync(locate('')).filter((one) => one.endsWith('.ipynb'))).toEqual([result]);
});

test.each(['reset', 'deleted'])(
  'a damaged notebook that is %s starts afresh, with the intact file as a backup',
  async (how) => {
    interruptSave('');
    if (how === 'deleted') rmSync(locate('lab.ipynb'));
    expect(await update({}, how === 'reset' ? { reset: 'lab' } : {})).toContain('backups');
    expect(read('lab.ipynb')).toContain('todo()');
    expect(readBackups()).toContain(saved);
  },
);
