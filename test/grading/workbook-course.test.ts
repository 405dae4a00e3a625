// @module-tag long
import { expect, test } from 'vitest';
import { notebooks } from '../notebooks/load-notebooks.js';
import { chooseByTier } from '../support/release-tier.js';
import { listStatedPoints, setUpWorkbookCourse } from './workbook-course.js';

const { listReleased, readRelease, expectFullPoints } = setUpWorkbookCourse('whole', 'sheets');

const chapters = notebooks
  .map(({ file }) => file)
  .filter((file) => !file.startsWith('lab-') && Object.keys(listStatedPoints([file])).length > 0);

test('correct answers to every chapter assignment earn full points in the "whole" release', async () => {
  await expectFullPoints('whole', chapters);
});

const sheets = chooseByTier({ ci: chapters.slice(0, 3), release: chapters });

test(`correct answers to ${sheets.length} chapters earn full points in the "sheets" release`, async () => {
  await expectFullPoints('sheets', sheets);
});

test('--sheets releases the labs unchanged', () => {
  const labs = listReleased('whole').filter((file) => !chapters.includes(file));
  expect(labs).toEqual(['lab-1-paxos.ipynb', 'lab-2-byzantine.ipynb']);
  for (const file of labs) expect(readRelease('sheets', file)).toEqual(readRelease('whole', file));
});
