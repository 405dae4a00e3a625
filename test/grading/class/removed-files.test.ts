/* A course counts a file that it has graded as if it were still there. */
import { readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { renderStudentPage } from '../../../src/grading/feedback/student-page.js';
import { type Gradebook, isFinal } from '../../../src/grading/gradebook/gradebook.js';
import { formatCanvasCsv } from '../../../src/grading/gradebook/gradebook-csv.js';
import { createCourse, generals, HEADER, moodle, paxos, regrade, solved } from './grade-class.js';
import { downloadWorksheet, PROFILE_ZONE } from './moodle-double.js';
import { grader } from './stand-in.js';
import { type Files, notebook, writeFiles } from './support.js';
import { createCourse as createWrittenCourse, homework } from './written-course.js';

const SETTINGS = {
  timeZone: 'UTC',
  due: { generals: '2021-02-01', paxos: '2021-02-08' },
  late: { lostPerDay: 0.1 },
};
const configure = (more = {}): Files => ({ 'course.json': JSON.stringify({ ...SETTINGS, ...more }) });
const remove = (course: string, path: string): void =>
  rmSync(join(course, 'submitted', path), { recursive: true });
const move = (course: string, from: string, to: string): void =>
  renameSync(join(course, 'submitted', from), join(course, 'submitted', to));
const handIn = (folder: string, content: string, time: string): Files => ({
  [`submitted/${folder}/hw.ipynb`]: content,
  [`submitted/${folder}/timestamp.txt`]: time,
});

/** Ada has 5 points. Bob has the same file, two days late. */
async function gradeFirstWeek(more = {}) {
  const course = createCourse({}, { ...configure(more), 'class.csv': 'Name\nada\nbob\n' });
  const files = {
    ...handIn('ada', solved, '2021-02-01 10:00'),
    ...handIn('bob', solved, '2021-02-03 10:00'),
  };
  expect((await regrade(course, files)).totals).toEqual(['ada,5,5', 'bob,4,4']);
  return course;
}

test("clearing the submissions keeps the grades, although the next week's files have the same paths", async () => {
  const course = await gradeFirstWeek();
  for (const student of ['ada', 'bob']) remove(course, student);
  writeFiles(course, {
    ...handIn('ada', paxos, '2021-02-08 10:00'),
    ...handIn('bob', paxos, '2021-02-09 10:00'),
  });
  for (const _ of ['first run', 'second run']) {
    const { totals, changes, kept, recalled } = await regrade(course);
    expect([totals, changes, kept]).toEqual([['ada,5,2,7', 'bob,4,1.8,5.8'], [], []]);
    expect(recalled).toEqual([
      expect.stringMatching(/^ada, generals: 5 of 5/),
      expect.stringMatching(/^bob, generals: 4 of 5/),
    ]);
  }
});

test('the grades of two weeks stay once both files with the same path are gone', async () => {
  const course = await gradeFirstWeek();
  remove(course, 'bob');
  await regrade(course, handIn('bob', paxos, '2021-02-09 10:00'));
  remove(course, 'bob');
  for (const _ of ['first run', 'second run'])
    expect(await regrade(course)).toMatchObject({
      totals: expect.arrayContaining(['bob,4,1.8,5.8']),
      changes: [],
    });
});

test.each<[string, Files, number]>([
  ['nothing', {}, 4],
  ['an extension', { 'overrides.csv': `${HEADER}bob,generals,,,1\n` }, 4.5],
  ['a waiver', { 'overrides.csv': `${HEADER}bob,generals,,,,0\n` }, 5],
  ['a mark', { 'overrides.csv': `${HEADER}bob,generals,4.1,1\n` }, 3.2],
  ['other points', configure({ points: { bothAttack: 10 } }), 4],
])('the grade of a removed file follows a change of %s', async (_, files, points) => {
  const course = await gradeFirstWeek();
  remove(course, 'bob');
  const results = await regrade(course, files);
  expect(results.totals).toContain(`bob,${points},${points}`);
  expect(renderStudentPage('bob', results)).toContain(`${points} of 5 points`);
  expect(renderStudentPage('bob', results)).toContain('check.acknowledge(right)');
});

test('a grade outlasts a later copy of its notebook that no run has graded', async () => {
  const course = await gradeFirstWeek();
  await regrade(
    course,
    { 'submitted/bob/hw.ipynb': `${solved}\n`, 'submitted/bob/next.ipynb': paxos },
    { notebooks: ['paxos'] },
  );
  remove(course, 'bob');
  expect((await regrade(course, {}, { notebooks: ['generals'] })).totals).toContain('bob,4,4');
});

test('a grade that stayed under a stricter version also outlasts its file', async () => {
  const course = await gradeFirstWeek();
  const stricter: typeof grader = {
    grade: async (job) =>
      (await grader.grade(job)).map((one) => ({ ...one, verdict: 'wrong' as const, points: 0 })),
  };
  await regrade(course, {}, { grader: stricter });
  remove(course, 'bob');
  expect((await regrade(course, {}, { grader: stricter, regrade: true })).totals).toContain('bob,4,4');
});

test('an unmarked answer stays open, and can be read and marked without its file', async () => {
  const { folder } = createWrittenCourse({ 'submitted/ada/hw.ipynb': homework('Any two intersect.') });
  await regrade(folder);
  remove(folder, 'ada');
  const open = await regrade(folder);
  expect(open.totals).toEqual(['ada,-,-,#W.2']);
  expect(renderStudentPage('ada', open)).toMatch(/Why\?.*Any two intersect/s);
  expect((await regrade(folder, { 'overrides.csv': `${HEADER}ada,hw,W.2,3\n` })).totals).toEqual(['ada,3,3']);
});

test('a removed PDF keeps its notebook open, until the notebook itself is there', async () => {
  const course = createCourse({ 'ada/hw.ipynb': solved, 'bob/generals.pdf': '%PDF' });
  await regrade(course);
  remove(course, 'bob');
  expect((await regrade(course)).totals).toContainEqual(expect.stringMatching(/^bob,-,-/));
  const { totals, skipped } = await regrade(course, { 'submitted/bob/hw.ipynb': generals });
  expect([totals, skipped]).toEqual([['ada,5,5', 'bob,2,2'], {}]);
});

test.each([
  ['no roster', '{}', ['bob,3,3']],
  ['a roster', '{ "students": "class.csv", "due": { "hw": "2021-02-01 UTC" } }', ['bob,3,3', 'ada,0,0']],
])('with %s, a grade and its mark move with their file', async (_, settings, totals) => {
  const { folder } = createWrittenCourse({
    'course.json': settings,
    'class.csv': 'Name\nada\nbob\n',
    'submitted/ada/hw.ipynb': homework('Because.'),
    'overrides.csv': `${HEADER}ada,hw,W.2,3\n`,
  });
  await regrade(folder);
  move(folder, 'ada', 'bob');
  for (const _ of ['first run', 'second run'])
    expect(await regrade(folder)).toMatchObject({ totals, recalled: [] });
});

test.each([
  [{}, ['ada,5,5']],
  [{ students: 'class.csv' }, ['ada,5,5', 'bob,0,0']],
])('forgetting removes a grade with its marks, once its file is gone (%j)', async (settings, totals) => {
  const course = await gradeFirstWeek(settings);
  await regrade(course, {
    'overrides.csv': `${HEADER}ada,generals,4.1,2\nbob,generals,4.1,1,,,Close\nbob,generals,,,1\n`,
  });
  await expect(regrade(course, {}, { forget: 'bob' })).rejects.toThrow('Remove the file');
  remove(course, 'bob');
  expect((await regrade(course, {}, { forget: 'bob' })).totals).toEqual(totals);
  expect(await regrade(course)).toMatchObject({ totals, recalled: [] });
  expect(readFileSync(join(course, 'overrides.csv'), 'utf8')).toContain('ada,generals,4.1,2');
});

test('a new download from Canvas that lacks a student keeps her grade and her id', async () => {
  const course = createCourse(
    { 'submissions/ada_5101_901_hw.ipynb': solved, 'submissions/bob_5102_902_hw.ipynb': solved },
    configure(),
  );
  await regrade(course);
  remove(course, 'submissions/ada_5101_901_hw.ipynb');
  move(course, 'submissions', 'submissions (1)');
  const results = await regrade(course);
  expect(formatCanvasCsv(results)).toContain('ada,5101,,,,5\nbob,5102,,,,5\n');
  expect(results.recalled).toHaveLength(1);
});

test.each(['kept', 'cleared'])(
  "the term's run needs no earlier worksheet if the downloads are %s",
  async (how) => {
    const course = createCourse({}, configure({ timeZone: PROFILE_ZONE }));
    // Each is two days late, and Bob has an extension of one.
    for (const [week, notebook, content, day] of [
      [1, 'generals', solved, '03'],
      [2, 'paxos', paxos, '10'],
    ] as const) {
      const submitted = `2021-02-${day}T15:00Z`;
      const participants = [
        { id: 10 * week, name: 'Ada Quill', submitted },
        { id: 10 * week + 1, name: 'Bob Renn', submitted, extension: `2021-02-${day}T02:00Z` },
      ];
      const folder = how === 'kept' ? `week-${week}` : 'download';
      const files = participants.map(({ id, name }) => [
        `submitted/${folder}/${moodle(name, id)}/hw.ipynb`,
        content,
      ]);
      const worksheet = { 'worksheet.csv': downloadWorksheet({ participants, maximum: 5 }) };
      await regrade(
        course,
        { ...Object.fromEntries(files), ...worksheet },
        { notebooks: [notebook], students: join(course, 'worksheet.csv') },
      );
      if (how === 'cleared') remove(course, folder);
    }
    expect(await regrade(course)).toMatchObject({
      totals: ['Ada Quill,4,1.6,5.6', 'Bob Renn,4.5,1.8,6.3'],
      kept: [],
      changes: [],
    });
    const { totals } = await regrade(course, { 'overrides.csv': `${HEADER}Ada Quill,generals,4.1,1\n` });
    expect(totals[0]).toBe('Ada Quill,3.2,1.6,4.8');
  },
);

test.each([
  'generals/solutions/generals.ipynb',
  'generals/generals-Copy1.ipynb',
  'generals/solved.ipynb',
  'solutions/generals.ipynb',
  'generals-solved.ipynb',
  'solutions/generals/generals.ipynb',
])('a solved copy in source/%s does not stop grading', async (path) => {
  const course = createCourse({ 'ada/hw.ipynb': solved }, { [`source/${path}`]: solved });
  expect((await regrade(course, {}, { notebooks: ['generals'] })).totals).toEqual(['ada,5,5']);
});

describe('a file that is not a notebook', () => {
  /** Ada's answer to W.2 is in these files, and has a mark of 3. */
  async function markFirstWeek(files: Files): Promise<string> {
    const { folder } = createWrittenCourse({
      'course.json': '{ "due": { "hw": "2021-02-01 UTC", "paxos": "2021-02-08 UTC" } }',
      'source/paxos/paxos.ipynb': notebook(['check.isQuorum(f);']),
      'submitted/bob/hw.ipynb': homework(undefined, { question: 'Why not?' }),
      ...files,
    });
    await regrade(folder, {}, { notebooks: ['hw'] });
    const overrides = { 'overrides.csv': `${HEADER}ada,hw,W.2,3\nada,hw,4.1,0\n` };
    expect((await regrade(folder, overrides, { notebooks: ['hw'] })).totals[0]).toMatch(/^ada,3,3/);
    return folder;
  }
  const PHOTO = { 'submitted/ada/hw.ipynb': homework(), 'submitted/ada/proof.jpg': 'first' };

  test.each<[string, Files, string]>([
    ['a photo, and its notebook', PHOTO, 'ada'],
    ['a photo alone', PHOTO, 'ada/proof.jpg'],
    ['a PDF that stood in for the notebook', { 'submitted/ada/hw.pdf': '%PDF' }, 'ada'],
  ])('keeps its mark if the teacher removes %s', async (_, files, path) => {
    const course = await markFirstWeek(files);
    remove(course, path);
    for (const _ of ['first run', 'second run'])
      expect(await regrade(course, {}, { notebooks: ['hw'] })).toMatchObject({
        totals: expect.arrayContaining([expect.stringMatching(/^ada,3,3/)]),
        kept: [],
      });
    expect((await regrade(course, {}, { notebooks: ['hw'], regrade: true })).changes).toEqual([]);
  });

  test.each(['proof.jpg', 'other.jpg'])(
    "leaves a cleared week's mark alone, if it is the next week's %s",
    async (name) => {
      const course = await markFirstWeek(PHOTO);
      remove(course, 'ada');
      writeFiles(course, { 'submitted/ada/hw.ipynb': paxos, [`submitted/ada/${name}`]: 'second' });
      for (const _ of ['first run', 'second run'])
        expect((await regrade(course)).totals).toContainEqual(expect.stringMatching(/^ada,3,2,5/));
      remove(course, 'ada');
      expect((await regrade(course)).totals).toContainEqual(expect.stringMatching(/^ada,3,2,5/));
    },
  );

  test.each(['hw.pdf', 'scan.jpg'])(
    'keeps the next week open, if %s is all that a student handed in',
    async (name) => {
      const course = await gradeFirstWeek();
      remove(course, 'bob');
      const { totals } = await regrade(
        course,
        { ...handIn('ada', paxos, '2021-02-08 10:00'), [`submitted/bob/${name}`]: 'scan' },
        { notebooks: ['paxos'] },
      );
      expect(totals).toContainEqual(expect.stringMatching(/^bob,-,-/));
    },
  );
});

test("a group's grade is forgotten under the group's name, and not under a member's", async () => {
  const course = createCourse(
    { 'Red/hw.ipynb': solved, 'Blue/hw.ipynb': generals },
    {
      ...configure({ students: 'class.csv', late: undefined }),
      'class.csv': 'Name,Group\nada,Red\nbob,Red\ncy,Blue\n',
      'overrides.csv': `${HEADER}Red,generals,4.1,1\nada,generals,4.1,2\n`,
    },
  );
  await regrade(course);
  remove(course, 'Red');
  await expect(regrade(course, {}, { forget: 'ada' })).rejects.toThrow('--forget "Red"');
  expect((await regrade(course)).totals).toContain('bob,4,4');
  expect((await regrade(course, {}, { forget: 'Red' })).totals).toEqual(['cy,2,2', 'ada,0,0', 'bob,0,0']);
});

test('a grade is forgotten under the present name of a renamed notebook', async () => {
  const course = createCourse({ 'ada/hw.ipynb': solved, 'bob/hw.ipynb': generals });
  await regrade(course);
  remove(course, 'bob');
  renameSync(join(course, 'source/generals/generals.ipynb'), join(course, 'source/first.ipynb'));
  expect((await regrade(course, {}, { forget: 'bob', notebooks: ['first'] })).totals).toEqual(['ada,5,5']);
});

test.each(['generals-retake/generals-retake.ipynb', 'review/quiz.ipynb', 'generals2.ipynb'])(
  'source/%s is no copy, although it repeats an assignment',
  async (path) => {
    const course = createCourse({ 'ada/hw.ipynb': solved }, { [`source/${path}`]: generals });
    expect((await regrade(course)).allNotebooks).toContain(basename(path, '.ipynb'));
  },
);

describe("two files that were in each other's folders", () => {
  const ESSAYS = [homework('By Ada.'), homework('By Bob.')] as const;
  const MARKS = `${HEADER}ada,hw,W.2,1,,,For Bob\nbob,,W.2,3\n`;
  const DEADLINE = { timeZone: PROFILE_ZONE, due: { hw: '2021-02-01' }, late: { lostPerDay: 0.1 } };
  // Bob is two days late.
  const participants = [
    { id: 11, name: 'ada', submitted: '2021-02-01T15:00Z' },
    { id: 12, name: 'bob', submitted: '2021-02-03T15:00Z' },
  ];
  const LAYOUTS = {
    folders: (ada: string, bob: string): Files => ({
      ...handIn('ada', ada, '2021-02-01 10:00'),
      ...handIn('bob', bob, '2021-02-03 10:00'),
    }),
    Moodle: (ada: string, bob: string): Files => ({
      [`submitted/${moodle('ada', 11)}/hw.ipynb`]: ada,
      [`submitted/${moodle('bob', 12)}/hw.ipynb`]: bob,
    }),
  };

  async function markAndExchange(layout: keyof typeof LAYOUTS) {
    const { folder } = createWrittenCourse({
      'course.json': JSON.stringify(DEADLINE),
      'worksheet.csv': downloadWorksheet({ participants, maximum: 6 }),
      ...LAYOUTS[layout](ESSAYS[1], ESSAYS[0]),
    });
    const options = layout === 'Moodle' ? { students: join(folder, 'worksheet.csv') } : {};
    await regrade(folder, {}, options);
    expect(listPoints(await regrade(folder, { 'overrides.csv': MARKS }, options))).toEqual([1, 2.4]);
    for (const name of readdirSync(join(folder, 'submitted'))) remove(folder, name);
    await regrade(folder);
    writeFiles(folder, LAYOUTS[layout](...ESSAYS));
    return { folder, options };
  }
  const listPoints = ({ grades }: Gradebook) =>
    grades
      .filter(({ id }) => id === 'W.2')
      .sort((a, b) => a.student.localeCompare(b.student))
      .map((grade) => (isFinal(grade) ? grade.points : 'open'));

  test.each([
    ['folders', false],
    ['Moodle', false],
    ['Moodle', true],
  ] as const)(
    "take their marks along, and get their own student's time (%s, worksheet: %s)",
    async (layout, hasWorksheet) => {
      const { folder, options } = await markAndExchange(layout);
      for (const _ of ['first run', 'second run']) {
        const results = await regrade(folder, {}, hasWorksheet ? options : {});
        expect([listPoints(results), results.recalled]).toEqual([[3, 0.8], []]);
        expect(renderStudentPage('bob', results)).toContain('For Bob');
        expect(renderStudentPage('ada', results)).not.toContain('For Bob');
      }
    },
  );

  test('have their marks under the right names in the overrides, where they can be corrected', async () => {
    const { folder } = await markAndExchange('folders');
    await regrade(folder);
    const rows = readFileSync(join(folder, 'overrides.csv'), 'utf8');
    const corrected = rows.replace(/^(ada,hw,#?W\.2),3/m, '$1,4');
    expect(listPoints(await regrade(folder, { 'overrides.csv': corrected }))).toEqual([4, 0.8]);
  });

  test('await the teacher if the marks were exchanged too', async () => {
    const { folder } = await markAndExchange('folders');
    const results = await regrade(folder, { 'overrides.csv': `${HEADER}ada,hw,W.2,3\nbob,hw,W.2,1\n` });
    expect(listPoints(results)).toEqual(['open', 'open']);
  });

  test("differ from a resubmitted copy of another student's removed file, who keeps the grade", async () => {
    const { folder } = await markAndExchange('Moodle');
    remove(folder, moodle('bob', 12));
    expect(listPoints(await regrade(folder))).toEqual(['open', 2.4]);
  });
});
