/** A handout's guess is empty, has the buttons of its comment, and is judged by the first cell below that names it. */
import { expect, test } from 'vitest';
import { parseChoices } from '../../../src/grading/cells/guess-choices.js';
import { checkGuesses } from '../../../src/grading/cells/reset-guesses.js';
import { createStudentCopy } from '../../../src/grading/cells/student-copy.js';
import { type Cell, getSource, type Notebook } from '../../../src/jupyter/notebook.js';
import { stampRelease } from '../../../src/updates/release-stamp.js';
import { createNotebook, readOldNotebooks, text, update } from '../../updates/sample-notebooks.js';
import { createJudge, describeGuess, EDITED_GUESSES, pasteGuess, STORED_VERDICT } from './edited-guesses.js';

test.each(EDITED_GUESSES)('a handout follows the text of an edited guess: $name', (edited) => {
  const { cells, expected, warning } = edited;
  const handout = createStudentCopy(createNotebook(...cells));
  expect(describeGuess(handout, cells[0]?.id)).toEqual(expected);
  expect(checkGuesses(handout)).toEqual(warning ? [expect.stringMatching(warning)] : []);
  expect(JSON.stringify(handout)).not.toContain(STORED_VERDICT);
  expect(createStudentCopy(handout)).toEqual(handout);
});

test.each([
  '1,000 or 2,000',
  '25% or 50%',
  '‘yes’ or ‘no’',
  'yes/no',
  'true or false',
  "a name, such as 'own bit'",
  '0-4',
  '4 to 2',
  '0 to 100',
  '0 to 10 in steps of 5',
  'a number from 0 to 1',
  'a fraction from 0 to 0.5',
])('the comment "%s" gets a warning instead of buttons', (offer) => {
  expect(parseChoices(offer)).toEqual({ problem: expect.stringContaining(offer) });
});

test.each(['', 'a number from 1', 'a time in ms, up to 250', "the leader's rounds"])(
  'the comment "%s" asks for an open number',
  (offer) => expect(parseChoices(offer)).toEqual({}),
);

test('a list of words needs no spaces after its commas', () => {
  expect(parseChoices("'a','b' or 'c'")).toEqual({ choices: ['a', 'b', 'c'] });
});

test.each(['// Yours', '//yours'])('an answered guess that is marked %s gets a warning', (mark) => {
  const source = createNotebook(pasteGuess('n', `const n = 5; ${mark}: 1 or 5`), createJudge('n'));
  expect(checkGuesses(createStudentCopy(source))).toEqual([expect.stringContaining('handed out as it is')]);
});

test('a judge gets an id in a notebook of format 4.4', () => {
  const cells = [pasteGuess('', 'const old = 1; // yours: 1 or 5'), createJudge('old')];
  const source = { nbformat_minor: 4, cells: cells.map(({ id: _, ...cell }) => cell as Cell) };
  const handout = stampRelease(createStudentCopy(source));
  const [guess, judge] = handout.cells;
  expect(describeGuess(handout, guess?.id).judgedBy).toBe(judge?.id);
});

const release = (source: Notebook): Notebook => stampRelease(createStudentCopy(source), { course: true });

test("a corrected handout keeps a student's answer, and replaces its buttons and judge", async () => {
  const first = release(createNotebook(pasteGuess('n', 'const n = 1; // yours: 1 or 5'), createJudge('n')));
  const answered = JSON.stringify(first).replace('const n = null;', 'const n = 5;');
  const corrected = release(createNotebook(pasteGuess('n', 'const n = 1; // yours: a number')));
  const { cells } = await update(answered, corrected);
  expect(cells.map(getSource)).toEqual(['const n = 5; // yours: a number']);
  expect(cells[0]?.metadata).toEqual({ quorumlab: {} });
});

test("an update removes the empty cell that a solution left in an earlier handout, but keeps a student's text in it", async () => {
  const create = (source: string): Notebook =>
    createNotebook(text('game', 'Play.'), text('solution', source));
  const earlier = JSON.stringify(stampRelease(create(''), { course: true }));
  const corrected = release(create('<details><summary>Solution</summary>Lie.</details>'));
  expect((await update(earlier, corrected)).cells.map(getSource)).toEqual(['Play.']);
  const noted = earlier.replace('"source":""', '"source":"My note."');
  expect((await update(noted, corrected)).cells.map(getSource)).toContain('My note.');
});

test('a course of 1.11.0 gets its buttons in the order of the comments, and its answered copies update without a note', async () => {
  let reordered = 0;
  for (const notebook of Object.values(readOldNotebooks('e9f1177c'))) {
    const handout = createStudentCopy(notebook);
    expect(checkGuesses(handout)).toEqual([]);
    // That release handed out the metadata as they were.
    const cells = handout.cells.map((cell) => ({
      ...cell,
      metadata: notebook.cells.find(({ id }) => id === cell.id)?.metadata,
    }));
    const earlier = stampRelease({ ...handout, cells } as Notebook, { course: true });
    const answer = (source: string): string => source.replaceAll('null; // yours', '7; // yours');
    const updated = await update(answer(JSON.stringify(earlier)), release(notebook));
    expect(updated.cells.map(getSource)).toEqual(handout.cells.map(getSource).map(answer));
    for (const { id } of handout.cells.filter((cell) => getSource(cell).includes('// yours'))) {
      const [before, after] = [describeGuess(earlier, id), describeGuess(updated, id)];
      expect(after.judgedBy).toBe(before.judgedBy);
      expect([after.choices].flat().sort()).toEqual([before.choices].flat().sort());
      if (String(after.choices) !== String(before.choices)) reordered += 1;
    }
  }
  expect(reordered).toBe(5);
});
