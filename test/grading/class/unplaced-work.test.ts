/* Everything that a student handed in is accounted for. */
// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  addBelow,
  append,
  createCopy,
  createEssayCourse,
  LATER,
  MISPLACEMENTS,
  replace,
  reword,
  solve,
} from './essay-course.js';
import { downloadWorksheet, nameFolder, PROFILE_ZONE } from './moodle-double.js';
import { type Files, notebook } from './support.js';
import { text } from './written-course.js';

const ADA = 'submitted/ada/hw.ipynb';
const MARK = { 'overrides.csv': 'student,assignment,points\nada,E.3,3\n' };

test.each(Object.entries(MISPLACEMENTS))(
  'a written answer %s is shown to the marker, and needs a new mark if it changes',
  async (_, place) => {
    const { grade, write } = createEssayCourse({ [ADA]: createCopy(solve, place('Ask a majority.')) });
    const { points, readCard } = await grade();
    expect(points[2]).toBe('open');
    expect(readCard('ada', 'E.3')).toContain('Ask a majority.');
    write('overrides.csv', MARK['overrides.csv']);
    expect((await grade()).points[2]).toBe(3);
    write(ADA, createCopy(solve, place('Ask everybody.')));
    expect((await grade()).points[2]).toBe('open');
  },
);

test.each([
  ['file/answers.pdf', ''],
  ['file/hw.docx', ''],
  ['file/photos/1.jpg', ''],
  ['file/README.md', 'Ask a majority.'],
  ['file/notes.ipynb', notebook([text('Ask a majority.')])],
  ['onlinetext/onlinetext.html', ''],
])('%s leaves blank written answers open, and is named on their cards', async (path, content) => {
  const { points, readCard } = await createEssayCourse({
    'submitted/week/ada_1_assignsubmission_file/hw.ipynb': createCopy(solve),
    [`submitted/week/ada_1_assignsubmission_${path}`]: content,
  }).grade();
  expect(points).toEqual([4, 'open', 'open']);
  expect(readCard('ada', 'E.3')).toContain(path);
});

test("a blank answer is a final 0 beside a guess, another answer, files that were handed out, and another notebook's files", async () => {
  const readme = readFileSync(join(import.meta.dirname, '../../../notebooks/README.md'), 'utf8');
  const { points, files, readCard } = await createEssayCourse({
    [ADA]: createCopy(solve, replace('null', '3'), append('answer-2', 'They overlap.')),
    'source/hw/data.csv': '1,2\n',
    'submitted/ada/data.csv': '1,2\n',
    'submitted/ada/README.md': readme.replaceAll('\n', '\r\n'),
    'submitted/ada/untitled.ipynb': notebook(['']),
    'submitted/ada/week-2/a.ipynb': LATER,
    'submitted/ada/week-2/photo.jpg': '',
  }).grade({ notebooks: ['hw'] });
  expect(points).toEqual([4, 'open', 0]);
  expect(readCard('ada', 'E.3')).toContain('name="amount"');
  expect(files.slice(0, 3)).toMatchObject([
    { status: 'ignored', reason: expect.stringContaining('handed out') },
    { status: 'ignored', reason: expect.stringContaining('handed out') },
    { status: 'graded', reason: expect.stringMatching(/no answer: 2\.$/) },
  ]);
});

test('a photo in a whole folder does not make a later notebook count as started', async () => {
  const { handouts } = await createEssayCourse({
    [ADA]: createCopy(solve),
    'submitted/ada/a.ipynb': LATER,
    'submitted/ada/photo.jpg': '',
  }).grade();
  expect(handouts.map(({ name }) => name)).toEqual(['hw']);
});

test('a misplaced answer has the lateness of its own copy, not that of a blank draft', async () => {
  const { points } = await createEssayCourse({
    'course.json': '{"due":{"hw":"2020-01-01 UTC"},"late":{"lostPerDay":0.5}}',
    'submitted/ada/1/hw.ipynb': createCopy(solve),
    'submitted/ada/1/timestamp.txt': '2020-01-01 09:00 UTC',
    'submitted/ada/2/hw.ipynb': createCopy(solve, addBelow('end', 'Ask a majority.')),
    'submitted/ada/2/timestamp.txt': '2020-01-02 09:00 UTC',
    ...MARK,
  }).grade();
  expect(points[2]).toBe(1.5);
});

describe('work outside an answer that was on time', () => {
  const answered = append('answer-3', 'See the proof.');
  const continued = createCopy(solve, answered, addBelow('end', 'The proof: ask a majority.'));
  const NOTE = 'Check the lateness';
  const grade = (files: Files) =>
    createEssayCourse({
      'course.json': '{"due":{"hw":"2020-01-01 UTC"},"late":{"lostPerDay":0.5}}',
      'submitted/ada/1/hw.ipynb': createCopy(solve, answered),
      'submitted/ada/1/timestamp.txt': '2020-01-01 09:00 UTC',
      'submitted/ada/2/timestamp.txt': '2020-01-02 09:00 UTC',
      ...files,
    }).grade();

  test.each([
    ['a photo', { 'submitted/ada/2/proof.jpg': '' }],
    [
      'a photo beside the same notebook',
      { 'submitted/ada/2/proof.jpg': '', 'submitted/ada/2/hw.ipynb': createCopy(solve, answered) },
    ],
    ['another cell', { 'submitted/ada/2/hw.ipynb': continued }],
  ])('is shown to be late if it came later, as %s', async (_, files) => {
    const card = (await grade(files)).readCard('ada', 'E.3');
    expect(card).toContain('1 day late');
    expect(card).toContain(NOTE);
  });

  test.each([
    ['came with it', { 'submitted/ada/1/proof.jpg': '' }],
    [
      'was only handed in again',
      { 'submitted/ada/1/hw.ipynb': continued, 'submitted/ada/2/hw.ipynb': continued },
    ],
  ])('is not called later if it %s', async (_, files) => {
    const card = (await grade(files)).readCard('ada', 'E.3');
    expect(card).toContain('Other work');
    expect(card).not.toContain(NOTE);
  });
});

test("an attachment has the lateness of its upload in Moodle's worksheet, which the answer's penalty covers", async () => {
  const ada = { id: 11, name: 'ada', submitted: '2021-02-12T09:30:00-03:00' };
  const assignment = { maximum: 12, due: '2021-02-10T23:59:00-03:00', participants: [ada] };
  const upload = `submitted/week/${nameFolder(assignment, ada)}`;
  const { readCard } = await createEssayCourse({
    'course.json': JSON.stringify({
      timeZone: PROFILE_ZONE,
      students: 'week.csv',
      due: { hw: '2021-02-10' },
      late: { lostPerDay: 0.1 },
    }),
    'week.csv': downloadWorksheet(assignment),
    [`${upload}/hw.ipynb`]: createCopy(solve, append('answer-3', 'See the photo.')),
    [`${upload}/proof.jpg`]: '',
  }).grade();
  const card = readCard('ada', 'E.3');
  expect(card).toMatch(/hw\.ipynb <span[^>]*>2 days late.*proof\.jpg <span[^>]*>2 days late/s);
  expect(card).not.toContain('Check the lateness');
});

test('a mark is reopened when an attachment arrives or changes', async () => {
  const { grade, write } = createEssayCourse({
    [ADA]: createCopy(append('answer-3', 'See the PDF.')),
    ...MARK,
  });
  expect((await grade()).points[2]).toBe(3);
  for (const points of [1, 2]) {
    write('submitted/ada/answers.pdf', `Version ${points}`);
    expect((await grade()).points[2]).toBe('open');
    write('overrides.csv', `student,assignment,points\nada,E.3,${points}\n`);
    expect((await grade()).points[2]).toBe(points);
  }
});

test('a mark from a release that ignored attachments holds until the attachment changes', async () => {
  const { grade, write } = createEssayCourse({ [ADA]: createCopy(append('answer-3', 'See the PDF.')) });
  const shown = (await grade()).grades[2]?.review?.versions[0]?.fingerprints;
  write('overrides.marked.json', JSON.stringify({ format: 2, answers: { '["ada","hw","E.3"]': { shown } } }));
  write('overrides.csv', `student,assignment,points,answer id\nada,E.3,3,${shown}\n`);
  write('submitted/ada/answers.pdf', 'First.');
  expect([(await grade()).points[2], (await grade()).points[2]]).toEqual([3, 3]);
  write('submitted/ada/answers.pdf', 'Second.');
  expect((await grade()).points[2]).toBe('open');
});

test.each([
  ['the copy records its release', false],
  ['an earlier run has seen the handout', true],
])("the teacher's earlier wording is not the student's work if %s", async (_, isBare) => {
  const submit = (copy: string): string => (isBare ? notebook(JSON.parse(copy).cells) : copy);
  const { grade, write } = createEssayCourse({
    [ADA]: submit(createCopy(append('answer-2', 'So.'), addBelow('answer-3', 'Ask a majority.'))),
    'submitted/bob/hw.ipynb': submit(createCopy(solve)),
    ...MARK,
  });
  if (isBare) await grade();
  write('source/hw/hw.ipynb', createCopy(reword));
  expect((await grade()).points).toEqual([0, 'open', 3, 4, 0, 0]);
});
