import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { foldSpoiler } from '../../src/assignments/authoring/notebook-text.js';
import { hideGuessResults } from '../../src/grading/cells/hide-guess-results.js';
import { type Cell, getSource, type Notebook } from '../../src/jupyter/notebook.js';
import { planUpdate, type Update } from '../../src/updates/plan-update.js';
import { stampRelease } from '../../src/updates/release-stamp.js';
import { updateFolder } from '../../src/updates/update-folder.node.js';
import { isNote } from '../../src/updates/update-notes.js';
import { notebooks } from '../notebooks/load-notebooks.js';
import { code, createNotebook, text, update as updateCopy } from './sample-notebooks.js';

const shown = (id: string, source: string): Cell => ({
  ...code(id, source),
  outputs: [{ output_type: 'stream', name: 'stdout', text: id }],
});
const original = createNotebook(
  shown('before', 'run();'),
  text('question', '**Guess.** How many?'),
  code('guess', 'const count = null; // yours: a number'),
  shown('result', 'guessed(count, 1 + 1);'),
  text('explanation', 'It is two.'),
  text('reason', 'One and one make two.'),
  text('next', '## Next'),
  shown('after', 'sample();'),
);
const edit = (notebook: Notebook, id: string, source: string): Notebook => ({
  ...notebook,
  cells: notebook.cells.map((cell) => (cell.id === id ? { ...cell, source } : cell)),
});

const foldedApart = edit(
  edit(original, 'explanation', foldSpoiler('It is two.')),
  'reason',
  foldSpoiler('One and one make two.'),
);

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorumlab-guesses-'));
  return () => rmSync(folder, { recursive: true, force: true });
});

/** Updates `copy` from the original, and lists the cells that show an output, and those that are folded. */
async function update(copy?: Notebook) {
  for (const [name, notebook] of Object.entries({ notebooks: original, work: copy })) {
    mkdirSync(join(folder, name));
    if (notebook) writeFileSync(join(folder, name, '01.ipynb'), JSON.stringify(notebook));
  }
  await updateFolder(join(folder, 'notebooks'), join(folder, 'work'), {}, () => {});
  const { cells }: Notebook = JSON.parse(readFileSync(join(folder, 'work', '01.ipynb'), 'utf8'));
  // The explanation and its reason share a fold.
  expect(cells.map(({ id }) => id)).toEqual(original.cells.flatMap(({ id }) => (id === 'reason' ? [] : id)));
  expect(cells.map(getSource)).toContain(foldSpoiler('It is two.\n\nOne and one make two.'));
  const list = (isListed: (cell: Cell) => unknown) => cells.filter(isListed).map(({ id }) => id);
  return {
    outputs: list(({ outputs }) => outputs?.length),
    folded: list((cell) => getSource(cell).startsWith('<details>')),
  };
}

test.each([
  ['a new copy', undefined],
  ['a copy that an earlier version made', stampRelease(original)],
  ['a plain copy of the original', original],
  ['a copy with a fold per cell', stampRelease(foldedApart)],
  ['a copy with a fold per cell and no stamp', foldedApart],
])('%s shows neither the result of a guess nor its explanation', async (_, copy) => {
  expect(await update(copy)).toEqual({ outputs: ['before', 'after'], folded: ['explanation'] });
});

test.each([
  ['has guessed', 'guess', 'const count = 3; // yours: a number'],
  ['has edited its cell', 'result', 'guessed(count, 2 + 2);'],
])('a student who %s keeps the result', async (_, id, source) => {
  const { outputs } = await update(edit(stampRelease(original), id, source));
  expect(outputs).toEqual(['before', 'result', 'after']);
});

test.each([
  [
    'stay if its comment changes',
    'const count = null; // yours: 0 to 3',
    'const count = 3; // yours: 0 to 3',
    0,
  ],
  [
    'get a note if its name changes',
    'const sum = null; // yours: a number',
    'const count = 3; // yours: a number',
    1,
  ],
])('lines that a student has added around a guess %s', async (_, released, expected, notes) => {
  const surround = (guess: string) => `// My reason.\n${guess}\nconsole.log(count);`;
  const copy = edit(stampRelease(original), 'guess', surround('const count = 3; // yours: a number'));
  const { cells } = await updateCopy(copy, edit(original, 'guess', released));
  expect(getSource(cells.find(({ id }) => id === 'guess')!)).toBe(surround(expected));
  expect(cells.filter(isNote)).toHaveLength(notes);
});

test('a cell in which a student has guessed twice stays as it is', async () => {
  const source = 'const count = 2; // yours: first try\nconst count = 3; // yours: a number';
  const copy = edit(stampRelease(original), 'guess', source);
  const { cells } = await updateCopy(copy, edit(original, 'guess', 'const count = null; // yours: 0 to 3'));
  expect(getSource(cells.find(({ id }) => id === 'guess')!)).toBe(source);
});

test("a student's note in the second of two folds survives their merging", async () => {
  const note = foldSpoiler('One and one make two. Ask about this.');
  const copy = JSON.stringify(edit(stampRelease(foldedApart), 'reason', note));
  const plan = await planUpdate({ release: hideGuessResults(original), copy, loadHistory: async () => [] });
  expect((plan as Update).notebook.cells.map(getSource)).toContain(note);
});

test('a question that shares a cell with the second fold keeps that cell', () => {
  const question = '**A.1 (2 points).** Why?';
  const { cells } = hideGuessResults(edit(original, 'reason', `Add them.\n\n${question}`));
  expect(cells.slice(4, 6).map((cell) => [cell.id, getSource(cell)])).toEqual([
    ['explanation', foldSpoiler('It is two.\n\nAdd them.')],
    ['reason', question],
  ]);
});

test.each([
  ['05', 'overwrite-run', 'overwrite-read'],
  ['08', 'endless-code', 'fair-run'],
])(
  'a copy of %s shows neither the run that wins its game nor the text about it',
  (chapter, picture, text) => {
    const { cells } = hideGuessResults(
      notebooks.find(({ file }) => file.startsWith(`${chapter}-`)) as never as Notebook,
    );
    expect(cells.find(({ id }) => id === picture)).toMatchObject({
      outputs: [],
      metadata: { jupyter: { source_hidden: true } },
    });
    expect(getSource(cells.find(({ id }) => id === text)!)).toMatch(/^<details>/);
  },
);

test.each([
  ['01', 'marker-repair'],
  ['03', 'relaying-repair'],
])('in a copy of %s, the repair does not show the run that wins the game above it', (chapter, repair) => {
  const { cells } = hideGuessResults(
    notebooks.find(({ file }) => file.startsWith(`${chapter}-`)) as never as Notebook,
  );
  expect(cells.find(({ id }) => id === repair)?.outputs).toEqual([]);
});

test.each(notebooks)('a copy of $file shows no result of a guess', (notebook) => {
  const copy = hideGuessResults(notebook as never as Notebook);
  expect(JSON.stringify(copy.cells.map(({ outputs }) => outputs))).not.toMatch(/"Result: /);
  expect(copy.cells.map(getSource).join('')).not.toMatch(/<\/details>\s*<details><summary>Run the cell/);
  expect(hideGuessResults(copy)).toEqual(copy);
});

test.each([
  ['is graded', 'Your answer.', { nbgrader: { solution: true, grade: true, points: 2, grade_id: 'why' } }],
  ['asks for an answer', '*Write your answer here.*', {}],
  ['is a note for the speaker', 'Pause here.', { slideshow: { slide_type: 'notes' } }],
])('a cell that %s is not merged into the fold above it', (_, source, metadata) => {
  const at = original.cells.findIndex(({ id }) => id === 'explanation');
  const cells = original.cells.toSpliced(at + 1, 0, { ...text('own', source), metadata });
  expect(hideGuessResults({ ...original, cells }).cells.find(({ id }) => id === 'own')).toMatchObject({
    metadata,
  });
});
