// @module-tag long
import { describe, expect, test } from 'vitest';
import { getSource } from '../../src/jupyter/notebook.js';
import { splitStatements } from '../../src/syntax/typescript-statements.js';
import { notebooks } from '../notebooks/load-notebooks.js';
import { chooseByTier } from '../support/release-tier.js';
import { listStatedPoints, setUpWorkbookCourse } from './workbook-course.js';

const { listReleased, readRelease, answerCopies } = setUpWorkbookCourse('start', 'whole', 'sheets');

const chapters = notebooks
  .map(({ file }) => file)
  .filter((file) => !file.startsWith('lab-') && Object.keys(listStatedPoints([file])).length > 0);

const labs = ['lab-1-paxos.ipynb', 'lab-2-byzantine.ipynb'];
const GENERALS = '04-two-generals.ipynb';

describe.each(['start', 'whole', 'sheets'] as const)('the copies from "%s"', (origin) => {
  const exported = chooseByTier({ ci: [GENERALS, 'lab-2-byzantine.ipynb'], release: [...chapters, ...labs] });

  test("export only the student's cells as the student's, and update, without a warning", async () => {
    const copies = answerCopies(origin, exported);
    await copies.exportAnswers();
    await copies.update();
  });

  const followed = chooseByTier({
    ci: origin === 'start' ? [GENERALS] : [],
    release: origin === 'whole' ? [GENERALS] : chapters,
  });

  test.each(followed)(
    'of %s get the verdicts and diagrams in a course that they get in the kernel',
    async (file) => {
      const copies = answerCopies(origin, [file]);
      await copies.run();
      await copies.exportAnswers();
      await copies.update();
      await copies.grade();
    },
  );
});

test.each([
  ['whole', chooseByTier({ ci: ['05-paxos-idea.ipynb'], release: chapters })],
  ['sheets', chapters.slice(0, 3)],
] as const)(
  'a course grades untouched, wrong and right answers to the chapters of the "%s" release',
  async (origin, files) => {
    await answerCopies(origin, files).grade();
  },
);

test.each(chapters)('no cell of the sheet for %s declares a name twice', (file) => {
  for (const cell of readRelease('sheets', file).cells.filter(({ cell_type }) => cell_type === 'code')) {
    const names = splitStatements(getSource(cell)).flatMap(({ declares }) => declares);
    expect(names).toEqual([...new Set(names)]);
  }
});

test('--sheets releases the labs unchanged', () => {
  expect(listReleased('whole').filter((file) => !chapters.includes(file))).toEqual(labs);
  for (const file of labs) expect(readRelease('sheets', file)).toEqual(readRelease('whole', file));
});
