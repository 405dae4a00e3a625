/* Grading merges the downloads of the class page into the overrides: each mark once, and never over what its marker did not see. */
import { chmodSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { addBelow, createCopy, createEssayCourse } from './essay-course.js';

const HEADER = 'student,notebook,assignment,points,extension,days late,comment\n';

/** A mark for Ada's E.3. `history` is what the page showed, followed by each number of points that the marker saved. */
function createMark(history: readonly string[], draftId = 'kim') {
  const values = history.map((points) => ({ points, comment: '' }));
  const target = { student: 'ada', notebook: 'hw', id: 'E.3', spellings: [] };
  return { ...target, draftId, cells: values.at(-1), replaces: values.slice(0, -1) };
}

const formatDownload = (marks: readonly object[], overrides = 'overrides.csv'): string =>
  JSON.stringify({ format: 1, overrides, marks });

function setUp(rows = '') {
  const course = createEssayCourse({
    'submitted/ada/hw.ipynb': createCopy(addBelow('answer-3', 'By majority.')),
    'overrides.csv': HEADER + rows,
  });
  const path = join(course.folder, 'overrides.csv');
  return {
    ...course,
    path,
    download: (name: string, ...marks: object[]) => course.write(`${name}.marks`, formatDownload(marks)),
    edit: (from: string, to: string) => writeFileSync(path, readFileSync(path, 'utf8').replace(from, to)),
    gradeAnswer: async (options = {}) => (await course.grade(options)).points[2],
    listWaiting: () => readdirSync(course.folder).filter((name) => name.endsWith('.marks')),
  };
}

test('a download joins the rows that were typed since grading, and is then moved away', async () => {
  const { download, grade, path, listWaiting } = setUp('ada,hw,,,3,,Ill\n');
  download('kim', createMark(['', '2']));
  const { points, warnings } = await grade();
  expect(points[2]).toBe(2);
  expect(readFileSync(path, 'utf8')).toMatch(/^\ufeffstudent,.*\nada,hw,,,3,,Ill,\nada,hw,#E\.3,2,,,,\n$/);
  expect(warnings.join()).toMatch(/Merged 1 new mark .* kim\.marks/);
  expect(listWaiting()).toEqual([]);
});

test.each([
  ['corrected', '#E.3,3', 3],
  ['cleared', '#E.3,', 'open'],
])('a repeated download does not bring back a mark that was %s in the overrides', async (_, row, points) => {
  const { download, edit, gradeAnswer } = setUp();
  download('kim', createMark(['', '2']));
  await gradeAnswer();
  edit('#E.3,2', row);
  // Another week's download of the same name does not erase the record.
  download('kim');
  await gradeAnswer();
  download('kim (1)', createMark(['', '2']));
  expect(await gradeAnswer()).toBe(points);
});

test.each([
  ['together', [['b', 'a']]],
  ['in order', [['b'], ['a']]],
  ['in reverse order', [['a'], ['b']]],
  ['without the first', [['a']]],
])("a marker's last correction counts if the downloads arrive %s", async (_, runs) => {
  for (const [last, expected] of [
    ['3', 3],
    ['', 'open'],
  ] as const) {
    const { download, gradeAnswer } = setUp('ada,hw,#E.3,1\n');
    for (const names of runs) {
      for (const name of names) download(name, createMark(name === 'a' ? ['1', '2', last] : ['1', '2']));
      await gradeAnswer();
    }
    expect(await gradeAnswer()).toBe(expected);
  }
});

test('two markers who disagree get a row each, and grading stops until one is deleted', async () => {
  const { download, edit, gradeAnswer } = setUp();
  download('kim', createMark(['', '2']));
  download('lee', createMark(['', '3'], 'lee'));
  await expect(gradeAnswer()).rejects.toThrow(/line 3: line 2 already sets the points of ada .* Keep one/);
  edit('ada,hw,#E.3,3,,,,\n', '');
  expect(await gradeAnswer()).toBe(2);
});

test.each([
  [
    'is not Unicode',
    Buffer.from(`${HEADER}ada,hw,,,3,,B\xb3\xb9d\n`, 'latin1'),
    /line 2: .*"CSV UTF-8"/,
    0o644,
  ],
  ['has an ambiguous row', Buffer.from(`${HEADER}ada,hw,#E.2,1,5\n`), /line 2: 1,5 under points/, 0o644],
  ['cannot be written', Buffer.from(HEADER), /write-protected/, 0o444],
])('if the overrides file %s, it stays as it is, and the download waits', async (_, bytes, message, mode) => {
  const { download, grade, path, listWaiting } = setUp();
  writeFileSync(path, bytes);
  chmodSync(path, mode);
  download('kim', createMark(['', '2']));
  await expect(grade()).rejects.toThrow(message);
  expect(readFileSync(path)).toEqual(bytes);
  expect(listWaiting()).toEqual(['kim.marks']);
});

test.each([
  ['is cut off', formatDownload([createMark(['', '2'])]).slice(0, -3)],
  ['lacks the cells of a mark', formatDownload([{ ...createMark(['', '2']), cells: undefined }])],
  ['has a later format', JSON.stringify({ format: 2, marks: [] })],
])('a download that %s is refused', async (_, content) => {
  const { write, grade } = setUp();
  write('kim.marks', content);
  await expect(grade()).rejects.toThrow(/kim\.marks.* download the marks again/);
});

test('a download waits for the overrides file that it was made for, and creates it', async () => {
  const { write, folder, grade, gradeAnswer } = setUp();
  write('kim.marks', formatDownload([createMark(['', '2'])], 'resit.csv'));
  const { points, warnings } = await grade();
  expect(points[2]).toBe('open');
  expect(warnings.join()).toMatch(/kim\.marks was not merged.* resit\.csv/);
  expect(await gradeAnswer({ overrides: join(folder, 'resit.csv') })).toBe(2);
});

test("a file of marks among the students' files is never merged", async () => {
  const { write, folder, grade } = setUp();
  write('submitted/overrides.csv', HEADER);
  write('submitted/ada.marks', formatDownload([createMark(['', '4'])]));
  const { grades, warnings } = await grade({ overrides: join(folder, 'submitted/overrides.csv') });
  expect(grades.filter(({ points }) => points === 4)).toEqual([]);
  expect(warnings.join()).toContain('No marks were merged');
  expect(existsSync(join(folder, 'submitted/ada.marks'))).toBe(true);
});
