/* Lab 1 of 5e66c656 calls its checks, which are now retired, in cells of their own. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { getSource, type Notebook } from '../../src/jupyter/notebook.js';
import { listAssignments } from '../../src/updates/match-cells.js';
import { stampRelease } from '../../src/updates/release-stamp.js';
import { isNote } from '../../src/updates/update-notes.js';
import { readOldNotebooks, text, update } from './sample-notebooks.js';

const old = stampRelease(readOldNotebooks('5e66c656')['lab-1-paxos.ipynb']!);
const release: Notebook = JSON.parse(
  readFileSync(new URL('../../notebooks/lab-1-paxos.ipynb', import.meta.url), 'utf8'),
);

const edit = (id: string, source: string): Notebook => ({
  ...old,
  cells: old.cells.map((cell) => (cell.id === id ? { ...cell, source } : cell)),
});
const listRetired = ({ cells }: Notebook): string[] =>
  cells.flatMap(listAssignments).filter((name) => name.startsWith('paxos'));

test('an untouched copy keeps no cell of the earlier edition', async () => {
  expect((await update(old, release)).cells.map(getSource)).toEqual(release.cells.map(getSource));
});

test.each([
  ['my-paxos', 'const myPaxos = {};', ['paxosBasic', 'paxosSafety', 'paxosRecovery', 'paxosLiveness']],
  ['my-store', 'const myStore = machine({ unfinished', ['paxosStore']],
  ['imports', "import { check, todo } from 'quorumlab';", []],
])(
  'an edit of %s keeps only the checks of that answer, also in later updates',
  async (id, source, checks) => {
    const first = await update(edit(id, source), release);
    expect(listRetired(first)).toEqual(checks);
    const second = await update(first, { ...release, cells: [text('news', 'News'), ...release.cells] });
    expect(listRetired(second)).toEqual(checks);
    expect(second.cells.filter(isNote)).toEqual(first.cells.filter(isNote));
  },
);
