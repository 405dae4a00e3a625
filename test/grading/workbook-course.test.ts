// @module-tag long
import { expect, test } from 'vitest';
import { notebooks } from '../notebooks/load-notebooks.js';
import { listStatedPoints, setUpWorkbookCourse } from './workbook-course.js';

const { listReleased, readRelease, expectFullPoints } = setUpWorkbookCourse('whole', 'sheets');

const chapters = notebooks
  .map(({ file }) => file)
  .filter((file) => !file.startsWith('lab-') && Object.keys(listStatedPoints([file])).length > 0);

test.each(['whole', 'sheets'])(
  'correct answers to every chapter assignment earn full points in the "%s" release',
  async (release) => {
    await expectFullPoints(release, chapters);
  },
);

test('--sheets releases the labs unchanged', () => {
  const labs = listReleased('whole').filter((file) => !chapters.includes(file));
  expect(labs).toEqual(['lab-1-paxos.ipynb', 'lab-2-byzantine.ipynb']);
  for (const file of labs) expect(readRelease('sheets', file)).toEqual(readRelease('whole', file));
});
