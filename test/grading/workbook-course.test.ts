// @module-tag long
import { expect, test } from 'vitest';
import { type Cell, getSource } from '../../src/jupyter/notebook.js';
import { splitStatements } from '../../src/syntax/typescript-statements.js';
import { notebooks } from '../notebooks/load-notebooks.js';
import { PATIENCE } from '../patience.js';
import { chooseByTier, runsReleaseTier } from '../support/release-tier.js';
import { listStatedPoints, type Origin, setUpWorkbookCourse } from './workbook-course.js';

const ORIGINS = ['start', 'whole', 'sheets'] as const;
const { listReleased, readRelease, answerCopies } = setUpWorkbookCourse(ORIGINS);

const chapters = notebooks
  .map(({ file }) => file)
  .filter((file) => !file.startsWith('lab-') && Object.keys(listStatedPoints([file])).length > 0);

const labs = ['lab-1-paxos.ipynb', 'lab-2-byzantine.ipynb'];
const GENERALS = '04-two-generals.ipynb';

/** A course with every chapter takes minutes on a slow machine, which may also be busy. */
const ALL_CHAPTERS = { timeout: 6 * PATIENCE };

// An answer can change what the later cells of its chapter do, which neither a sheet nor the stored outputs show.
const FOLLOWED: Record<Origin, string[]> = {
  start: chooseByTier({ ci: [GENERALS], release: chapters }),
  whole: [],
  sheets: chooseByTier({ ci: [], release: chapters }),
};

const GRADED: Record<Origin, string[]> = {
  start: [],
  whole: chooseByTier({ ci: ['05-paxos-idea.ipynb'], release: chapters }),
  sheets: chooseByTier({ ci: chapters.slice(0, 3), release: [] }),
};

const listOrigins = (files: Record<Origin, string[]>) => ORIGINS.filter((origin) => files[origin].length > 0);

test.each(ORIGINS)(
  `the copies from "%s" export only the student's cells as the student's, and update, without a warning`,
  async (origin) => {
    const files = runsReleaseTier ? [...chapters, ...labs] : [GENERALS, 'lab-2-byzantine.ipynb'];
    const copies = answerCopies(
      origin,
      files.filter((file) => !FOLLOWED[origin].includes(file)),
    );
    await copies.exportAnswers();
    await copies.update();
  },
);

test.each(listOrigins(FOLLOWED))(
  'the copies from "%s" run, export and update, and get the verdicts and diagrams in a course that they get in the kernel',
  ALL_CHAPTERS,
  async (origin) => {
    const copies = answerCopies(origin, FOLLOWED[origin]);
    await copies.run();
    await copies.exportAnswers();
    await copies.update();
    await copies.grade();
  },
);

test.each(listOrigins(GRADED))(
  'a course grades untouched, wrong and right answers to the chapters of the "%s" release',
  ALL_CHAPTERS,
  (origin) => answerCopies(origin, GRADED[origin]).grade(),
);

test('the copies from "start" have the code that notebooks/outputs.test.ts runs', () => {
  const listCode = (cells: readonly Cell[]) =>
    cells.filter(({ cell_type }) => cell_type === 'code').map(getSource);
  for (const { file, cells } of notebooks.filter((one) => [...chapters, ...labs].includes(one.file)))
    expect(listCode(readRelease('start', file).cells), file).toEqual(listCode(cells));
});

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
