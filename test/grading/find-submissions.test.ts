import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findNestedDownloads, findSubmissions } from '../../src/grading/find-submissions.node.js';
import { folderWith } from '../support/temp-folder.js';

const found = (...paths: readonly string[]) => {
  const folder = folderWith(Object.fromEntries(paths.map((path) => [join('all', path), ''])));
  return findSubmissions(join(folder, 'all')).map(({ student, notebook, canvas }) =>
    [student, notebook, canvas].filter(Boolean).join(' | '),
  );
};

test('a folder for each student, with notebooks anywhere in it', () => {
  expect(found('ada/a.ipynb', 'ada/more/b.ipynb', 'bob_12/a.ipynb', 'notes.ipynb')).toEqual([
    'ada | a',
    'ada | b',
    'bob_12 | a',
  ]);
  expect(() => found('notes.ipynb')).toThrow(/a subfolder named after the student/);
});

test('what Moodle packs: a student has another number in each of its assignments', () => {
  const [one, two] = ['Ada Lovelace_11_assignsubmission_file', 'Ada Lovelace_22_assignsubmission_file_'];
  expect(found(`${one}/a.ipynb`, `${two}/b.ipynb`)).toEqual(['Ada Lovelace | a', 'Ada Lovelace | b']);
  // Two students with one name.
  expect(found(`${one}/a.ipynb`, `${two}/a.ipynb`)).toEqual([`${one} | a`, `${two} | a`]);
});

test('what Canvas packs: files, named after the student, with two numbers', () => {
  expect(
    found(
      'lovelaceada_5176_90210_04-two-generals.ipynb',
      'lovelaceada_LATE_5176_90211_06-paxos-1.ipynb',
      'smithbob_5177_90212_04-two-generals.ipynb',
      'smithbob_5178_90213_06-paxos.ipynb',
    ),
  ).toEqual([
    'lovelaceada | 04-two-generals | 5176',
    'lovelaceada | 06-paxos-1 | 5176',
    'smithbob_5177 | 04-two-generals | 5177',
    'smithbob_5178 | 06-paxos | 5178',
  ]);
});

test('a pack that was unpacked into a folder of its own is noticed', () => {
  const folder = folderWith({
    'submissions/lovelaceada_5176_90210_a.ipynb': '',
    'CS1-Two generals-9/Ada Lovelace_11_assignsubmission_file/a.ipynb': '',
    'ada/a.ipynb': '',
    'ada/bob_1_2_a.ipynb': '',
    'eve/more/a.ipynb': '',
    'smithbob_5177_90212_a.ipynb': '',
  });
  expect(findNestedDownloads(folder)).toEqual(['CS1-Two generals-9', 'submissions']);
});
